import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as words } from "@/lib/i18n/messages/break-it";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import { centralLabs } from "@/tests/first-track/track";
import { post } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { press } from "./helpers/controls";
import { finishTrack } from "./helpers/finished-track";
import { test, testWithOwnServer } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { seedProgress } from "./helpers/progress-page";

const informer = centralLabs.find(({ id }) => id === "informer")!;
const trackPage = "/en/tracks/five-components";
const exercisePage = "/en/labs/informer/break-it";
const suggestion = (page: Page) => page.locator("[data-next-step]:visible");
const row = (page: Page) =>
  page.getByRole("listitem").filter({ hasText: /Break it: the informer/ });

/** Chooses the first track, and finishes its stages of the informer. */
async function reachExercise(page: Page): Promise<void> {
  await page.goto(trackPage);
  await hydrated(suggestion(page));
  await suggestion(page).click();
  await page.goto("/en/progress");
  const stages = informer.stages.map((stage) => `informer/${stage}`);
  await seedProgress(page, { lessons: ["why-kubernetes", "etcd", "informer"], stages });
  await expect(suggestion(page)).toHaveAttribute("href", exercisePage);
  await suggestion(page).click();
}

test.use({ viewport: { width: 1366, height: 650 } });

test("a guest finds a bug in the stages that they have done, and goes on", async ({ page }) => {
  await preferPlainEditor(page);
  await reachExercise(page);
  const position = page.getByRole("link", { name: /^Step 10 of 22/ });
  await expect(position).toBeVisible();
  const skip = page.getByRole("link", { name: words.start.skip });
  await expect(skip).toHaveAttribute("href", "/en/learn/scheduler");
  await press(page, words.start.button);
  await expect(page.getByRole("button", { name: "process_deltas.ts" }).first()).toBeVisible();
  await expect(page.getByRole("button", { name: "indexer.ts" })).toHaveCount(0);
  await expect(position).toBeInViewport();

  await replaceFile(page, "test.ts", readBreakIt(informer.sources)!.bugs[0]!.test);
  await press(page, messages.en.workspace.run.run);
  await expect(suggestion(page)).toHaveAttribute("href", "/en/learn/scheduler");
  await expect(suggestion(page)).toBeInViewport();
  await expectAccessibleInBothThemes(page);
  await page.goto(trackPage);
  await expect(row(page)).toContainText("done");
});

test("a track that was finished without the exercises stays finished", async ({ page }) => {
  await finishTrack(page);
  await page.goto(trackPage);
  await expect(page.getByText("You have finished this track.")).toBeVisible();
  await expect(page.getByText("17 of 17 steps · 5 new")).toBeVisible();
  await expect(row(page)).toContainText("new");
});

testWithOwnServer(
  "a withheld exercise shows no code, and the track goes on",
  async ({ classroom, newPage }) => {
    await classroom.act("assign", { item: "lab:informer", withholdReference: true });
    const student = await newPage();
    await classroom.enroll(student.request, "Ada");
    const stages = informer.stages.map((stage) => ({ lab: "informer", stage, doneAt: Date.now() }));
    await post(student.request, "/api/progress/merge", { device: "laptop", stages });
    await student.goto(trackPage);
    await hydrated(suggestion(student));
    await suggestion(student).click();
    await student.goto(exercisePage);
    await expect(student.getByText(/submit work that passes stages \d/)).toBeVisible();
    await expect(student.getByText(words.start.skipped)).toBeVisible();
    await expect(suggestion(student)).not.toHaveAttribute("href", exercisePage);

    const cookies = await student.context().cookies();
    const phone = await newPage({ storageState: { cookies, origins: [] } });
    await expect(async () => {
      const { evidence } = await (await phone.request.get("/api/progress")).json();
      expect(evidence).toHaveProperty(["informer--break-it"]);
    }).toPass();
    await phone.goto(trackPage);
    await expect(row(phone)).toContainText("skipped: withheld");
  },
);
