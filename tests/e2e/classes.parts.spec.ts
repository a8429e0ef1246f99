/** A lab is assigned in weekly parts, and its page agrees with the class's page about them. */
import { expect, type Page } from "@playwright/test";
import { dayMs, toLocalTime } from "@/lib/classes/basics/time";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as goals } from "@/lib/i18n/messages/goals";
import { submit } from "./helpers/api";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { manifestOf, referenceOf } from "./helpers/lab";
import { mainButton, pressMain } from "./helpers/main-button";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const viewport = { width: 1366, height: 650 };
const queue = referenceOf("workqueue")["queue.ts"]!;

function createPart(stages: string, dueInDays: number) {
  const due = toLocalTime(Date.now() + dueInDays * dayMs, "UTC");
  return { item: `lab:workqueue:${stages}`, due, points: 5, latePenalty: 100 };
}

const barOf = (page: Page) => page.getByRole("complementary", { name: grades.lab.label });
const spokenBy = (page: Page, text: string) => page.getByRole("status").filter({ hasText: text });

test("a closed part leads only if the due one needs its code, and a verified week is done", async ({
  classroom,
  newPage,
}) => {
  await classroom.act("assign", createPart("two-sets.alone,waiting,queue.alone", -3));
  await classroom.act("assign", createPart("closing,shutdown.alone", 3));
  await classroom.act("assign", createPart("delaying", 10));
  const page = await newPage({ viewport });
  await classroom.enroll(page.request, "Ada");
  await preferPlainEditor(page);
  const dueLine = barOf(page).locator("p").first();
  const needsClosed = barOf(page).getByText(goals.needsClosed([4, 5], [1, 2, 3]));

  await page.goto("/en/labs/workqueue");
  await expect(needsClosed).toBeVisible();
  await expect(dueLine).toContainText("stages 4–5");
  await expect(page.getByRole("heading", { name: /^Stage 1 · / })).toBeInViewport();

  await replaceFile(page, "queue.ts", queue);
  await pressMain(page, "Run");
  await expect(
    spokenBy(page, `${goals.notSubmitted([4, 5])}. ${goals.needsSubmission}`),
  ).toBeAttached();
  await expect(needsClosed).toHaveCount(0);

  await pressMain(page, /Submit/);
  const results = page.locator("#workspace-results");
  await expect(results.getByText(goals.weekDone)).toBeInViewport();
  await expect(spokenBy(page, `5 of 5 points. ${goals.weekDone}`)).toBeAttached();
  await expect(results.locator('[data-status="failed"]')).toHaveCount(0);
  await expect(dueLine).toContainText("stages 4–5");

  await page.goto(`/en${classroom.path}`);
  await pressMain(page, /stages 6–7/);
  await expect(dueLine).toContainText("stages 6–7");
  await expect(page.getByRole("heading", { name: /^Stage 6 · / })).toBeAttached();
});

test("only code that was changed and run after a rejection is called not submitted", async ({
  classroom,
  newPage,
}) => {
  await classroom.act("assign", { item: "stage:workqueue:queue", points: 5 });
  const page = await newPage({ viewport });
  await classroom.enroll(page.request, "Ada");
  await preferPlainEditor(page);
  // Only a hidden test adds this item.
  const subtle = queue.replace("add(item: T): void {", '$&\n    if (item === "false") return;');
  await submit(page.request, { ...manifestOf("workqueue").starter, "queue.ts": subtle });
  const label = page.getByText(goals.unsubmitted, { exact: true });

  async function run(code: string, outcome: string): Promise<void> {
    await page.goto("/en/labs/workqueue");
    await expect(page.getByText(goals.failed).first()).toBeAttached();
    await replaceFile(page, "queue.ts", code);
    await button(page, "Run").click();
    await expect(spokenBy(page, outcome)).toBeAttached();
  }

  await run(subtle, "still doesn’t pass on the server");
  await expect(label).toHaveCount(0);
  await page.goto(`/en${classroom.path}`);
  await expect(mainButton(page)).toHaveText([/^Continue/]);
  await expect(label).toHaveCount(0);

  await run(queue, goals.needsSubmission);
  await expect(label).toBeVisible();
  await page.goto(`/en${classroom.path}`);
  await expect(label).toBeVisible();
  await pressMain(page, /Submit/);
  await expect(
    page.locator("#workspace-results").getByText(/verified, 5 of 5 points/),
  ).toBeVisible();
});
