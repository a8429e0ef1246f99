/** The next step that pages suggest, and the way in for readers who write no code. */
import { readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { breakItId } from "@/lib/contract/break-it";
import { openBuilt } from "@/lib/content/store/built";
import { messages } from "@/lib/i18n/messages";
import { centralLabs } from "../first-track/track";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { listStages, referenceOf, showTab, writeFiles } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { seedProgress } from "./helpers/progress-page";
import { commandLine, runCommand } from "./helpers/terminal";

const suggestion = (page: Page) => page.locator("[data-next-step]:visible");
const solutionOf = (file: string) => readFileSync(`labs/reconcile-loop/solution/${file}`, "utf8");
const run = (page: Page) =>
  page.getByRole("button", { name: messages.en.workspace.run.run, exact: true }).click();

/** Every link to the next step leads to `href`: on this page, and on `others` in a second tab. */
async function expectNextStep(page: Page, href: string, others: readonly string[]): Promise<void> {
  const targets = (tab: Page) => () =>
    suggestion(tab).evaluateAll((links) => [
      ...new Set(links.map((link) => link.getAttribute("href"))),
    ]);
  await expect.poll(targets(page)).toEqual([href]);
  const other = await page.context().newPage();
  for (const path of others) {
    await other.goto(path);
    await expect.poll(targets(other), { message: path }).toEqual([href]);
  }
  await other.close();
}

test("every page suggests the same next step, from the first exercise to a passed lab", async ({
  page,
}) => {
  test.slow();
  await preferPlainEditor(page);
  const firstLesson = "/en/learn/why-kubernetes";

  await test.step("after the opening, it is the lesson below", async () => {
    await page.goto(firstLesson);
    const editor = page.getByRole("textbox", { name: "reconcile.ts" });
    await expect(editor).toBeEditable();
    await editor.fill(solutionOf("reconcile.ts"));
    await run(page);
    await page.getByRole("link", { name: "Read the lesson", exact: true }).click();
    await expect(page.locator("#lesson-text article p:visible").first()).toBeInViewport();
    await page.goto("/en/missions");
    await expectNextStep(page, `${firstLesson}#lesson-text`, ["/en", "/en/progress"]);
  });

  await test.step("a whole answered quiz marks the lesson as read, and the lab goes on", async () => {
    await suggestion(page).click();
    const questions = page.locator("#quiz").getByRole("group", { name: /^Question/ });
    await hydrated(questions.first());
    for (const question of await questions.all()) {
      await expect(page.getByRole("button", { name: "Mark as read" })).toBeAttached();
      await question.locator("input").first().check();
      await question.getByRole("button", { name: "Check" }).click();
    }
    await expect(page.getByText("✓ Read")).toBeVisible();
    await expectNextStep(page, "/en/labs/reconcile-loop", ["/en/missions"]);
  });

  await test.step("a finished stage leads to a lesson, and still offers the next stage", async () => {
    await suggestion(page).last().click();
    const editor = page.getByRole("textbox", { name: "controller.ts" });
    await expect(editor).toBeEditable();
    const stage = `for (let i = 0; i < plan.create; i++) await pods.create(newPod(web));
      for (const name of plan.delete) await pods.delete(name);`;
    await editor.fill(
      (await editor.inputValue()).replace("// Stage 2: carry out the plan.", stage),
    );
    await run(page);
    await expectNextStep(page, "/en/learn/kubectl-basics", [firstLesson]);
    await expect(page.getByRole("button", { name: "Continue to Stage 3" })).toBeVisible();
  });

  await test.step("one click skips the lesson on kubectl, and a solved mission leads on", async () => {
    await suggestion(page).click();
    const skip = page.getByRole("link", { name: /skip to: Deploy and expose/ });
    await hydrated(skip);
    await skip.click();
    await runCommand(
      page,
      "kubectl apply -f guestbook.yaml && kubectl rollout status deployment/guestbook" +
        " && kubectl expose deployment guestbook --port=80 --target-port=8080 && sleep 5" +
        " && kubectl scale deployment guestbook --replicas=5 && sleep 30",
    );
    await expectNextStep(page, "/en/learn/kubectl-apply", ["/en/missions"]);
    await expect(page.getByRole("link", { name: /^Another mission/ })).toBeVisible();
  });

  await test.step("passing the whole lab early does not skip the lessons between its stages", async () => {
    await page.goto("/en/labs/reconcile-loop");
    await replaceFile(page, "controller.ts", solutionOf("controller.ts"));
    await run(page);
    await expectNextStep(page, "/en/learn/kubectl-apply", ["/en/progress"]);
  });

  await test.step("a chosen track takes over", async () => {
    await page.goto("/en/tracks/consensus");
    await hydrated(suggestion(page));
    await suggestion(page).click();
    await expect(page).toHaveURL(/\/learn\/etcd$/);
    await page.goto("/en/tracks/consensus");
    await expectNextStep(page, "/en/learn/etcd", ["/en", firstLesson]);
  });
});

test("a track says where the student is, from its first step to its finale", async ({ page }) => {
  test.slow();
  await preferPlainEditor(page);
  await page.setViewportSize({ width: 1366, height: 650 });
  const track = (await openBuilt().course("en")).tracks[0]!;
  const position = (tab: Page, id: string) => {
    const number = track.steps.findLastIndex((step) => step.id === id) + 1;
    return tab.getByRole("link", { name: `Step ${number} of 22 · ${track.title}` });
  };
  const finished = page.getByText(`You have finished the track “${track.title}”.`).first();
  const finale = "/en/labs/cluster/finale";
  const openLab = (tab: Page) => tab.locator("aside").getByRole("link", { name: "Open the lab" });

  await test.step("starting it changes a lesson in another tab, even without the page's scripts", async () => {
    const other = await page.context().newPage();
    await other.route("**/_next/static/**/*.js", (route) => route.abort());
    await other.goto("/en/learn/etcd");
    await expect(openLab(other)).toBeVisible();
    await page.goto("/en/tracks/five-components");
    await expect(page.getByRole("link", { name: "Five parts, one cluster" })).toHaveAttribute(
      "href",
      finale,
    );
    await hydrated(suggestion(page));
    await suggestion(page).click();
    await expect(position(page, "why-kubernetes")).toBeInViewport();
    await expect(position(other, "etcd")).toHaveAttribute("href", "/en/tracks/five-components");
    await expect(openLab(other)).toBeHidden();
    await other.emulateMedia({ media: "print" });
    await expect(position(other, "etcd")).toBeHidden();
    await other.close();
  });

  await test.step("the track's stages of its last lab lead to the finale, without a submission", async () => {
    const earlier = track.steps.slice(0, -1);
    const idsOf = (kind: string) => earlier.flatMap((step) => (step.kind === kind ? step.id : []));
    await page.goto("/en/progress");
    const passes = [...idsOf("lab"), ...idsOf("break-it").map((lab) => breakItId(lab, 1))];
    await seedProgress(page, { lessons: idsOf("lesson"), passes });
    const card = page.getByRole("region", { name: /^Your track/ });
    await expect(card.getByText("21 of 22 steps")).toBeInViewport();
    await suggestion(page).click();
    await expect(position(page, "raft-log")).toBeInViewport();
    await expect((await listStages(page)).filter({ hasText: "· optional" }).first()).toBeVisible();
    await page.keyboard.press("Escape");
    const { written, manifest } = centralLabs.find(({ id }) => id === "raft-log")!;
    for (const [file, text] of Object.entries(written))
      if (text !== manifest.starter[file]) await replaceFile(page, file, text);
    await run(page);
    await expect(finished).toBeInViewport();
    await expect(page.getByText(messages.en.workspace.stage.saved)).toBeVisible();
    await expect(suggestion(page)).toBeInViewport({ ratio: 1 });
    await expectAccessibleInBothThemes(page);
    await expectNextStep(page, finale, [
      "/en/progress",
      "/en/tracks/five-components",
      "/en/learn/raft-log",
    ]);
  });

  await test.step("after a whole lab, the next step is in view, and the header does not repeat it", async () => {
    await page.goto("/en/tracks/operators");
    await hydrated(suggestion(page));
    await suggestion(page).click();
    await page.goto("/en/labs/operator");
    await writeFiles(page, referenceOf("operator"));
    await run(page);
    await expect(suggestion(page)).toBeInViewport({ ratio: 1 });
    const { stage, guide } = messages.en.workspace;
    const shortcut = page.locator("main header").getByRole("link", { name: stage.nextStep });
    await expect(page.getByText(stage.saved)).toBeVisible();
    await expect(shortcut).toHaveCount(0);
    await page.setViewportSize({ width: 1366, height: 650 });
    await expect(page.getByRole("tablist").filter({ hasText: /Task.*Results/ })).toBeVisible();
    await showTab(page, guide.task);
    await expect(shortcut).toBeVisible();
  });

  await test.step("a mission has its step too, and a page outside the track has none", async () => {
    await page.goto("/en/missions/setting-disappears");
    await expect(page.getByRole("link", { name: /^Step 10 of 11/ })).toBeInViewport();
    await page.goto("/en/learn/helm");
    await expect(page.getByRole("link", { name: /^Module \d/ })).toBeVisible();
    await expect(page.getByRole("link", { name: /^Step \d/ })).toHaveCount(0);
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test("the first lesson has a way past its editor", async ({ page }) => {
    await page.goto("/en/learn/why-kubernetes");
    const skip = page.getByRole("link", { name: messages.en.lesson.opening.skip });
    await expect(skip).toBeInViewport({ ratio: 1 });
    await skip.tap();
    await expect(page.locator("#lesson-text article p:visible").first()).toBeInViewport();
    // The next step is the lab, and its card is folded away.
    await expect(suggestion(page).last()).toHaveAttribute("href", "/en/labs/reconcile-loop");
    await expect(page.getByRole("link", { name: messages.en.lesson.lab.open })).toHaveCount(0);
  });

  test("the on-call track begins with exercises that need only taps, and shows no editor", async ({
    page,
  }) => {
    await page.goto("/zh/tracks/on-call");
    await hydrated(suggestion(page));
    await suggestion(page).tap();
    await expect(page).toHaveURL(/\/learn\/kubectl-basics$/);
    const tryIts = page.getByRole("region", { name: /^动手试试/ });
    await expect(tryIts).toHaveCount(4);
    for (const tryIt of await tryIts.all()) {
      const skip = tryIt.getByText(messages.zh.lesson.mdx.predict.skip);
      await hydrated(skip);
      await skip.tap();
      await expect(tryIt.getByRole("button", { name: /^运行：/ }).first()).toBeVisible();
    }
    // The course's check proves that each exercise's commands reach its goal.
    const first = tryIts.first();
    for (const command of await first.getByRole("button", { name: /^运行：/ }).all())
      await command.tap();
    await expect(first.getByText(consoleWords.zh.tryIt.done)).toBeVisible();
    await expect(commandLine(first)).toBeInViewport();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await expectAccessibleInBothThemes(page);

    await page.goto("/zh/learn/why-kubernetes");
    const folded = page.getByText(messages.zh.lesson.opening.folded);
    await expect(folded).toBeVisible();
    const editor = page.getByRole("textbox", { name: "reconcile.ts" });
    await expect(editor).toBeHidden();
    await folded.tap();
    await expect(editor).toBeEditable();
  });
});
