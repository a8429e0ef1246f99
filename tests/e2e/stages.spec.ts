import { expect, test, type Page } from "@playwright/test";
import { readFileSync } from "node:fs";
import path from "node:path";
import { messages } from "@/lib/i18n/messages";
import { runsDatabaseName } from "@/lib/progress/client/database-name";
import { expectAccessible } from "./helpers/axe";
import { chooseStage, showTab, stageMenu, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { openProgressTable, waitForPass } from "./helpers/progress-page";

const words = messages.en.workspace;
const run = (page: Page) => page.getByRole("button", { name: words.run.run, exact: true });
const goOn = (page: Page, stage = 3) =>
  page.getByRole("button", { name: `Continue to Stage ${stage}` });
const solutionOf = (file: string) =>
  readFileSync(path.join(import.meta.dirname, "../../labs/workqueue/solution", file), "utf8");
const solution = solutionOf("queue.ts");

test("a newcomer finishes a stage on the first lesson's first screen, and has a working loop in the lab", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await preferPlainEditor(page);
  const opening = page.getByRole("region", { name: messages.en.lesson.opening.label });
  const result = (id: string) => page.locator(`[data-test="${id}"]`);
  async function write(file: string, before: string, after: string): Promise<void> {
    const editor = page.getByRole("textbox", { name: file });
    await expect(editor).toBeEditable();
    await editor.fill((await editor.inputValue()).replace(before, after));
  }

  await test.step("the figure and the editor are on the first screen", async () => {
    await page.goto("/en");
    await page.getByRole("link", { name: "Start here" }).click();
    await expect(page).toHaveURL(/\/learn\/why-kubernetes$/);
    const told = opening.getByRole("figure").getByRole("status");
    await expect(told).toHaveText(/one is missing. Your code can’t fix that yet/);
    for (const part of [told, opening.getByRole("textbox"), run(page), result("missing.one")])
      await expect(part).toBeInViewport({ ratio: 1 });
  });

  await test.step("a misspelled property is named, with its line", async () => {
    await write("reconcile.ts", "= 0;", "= desired - actual.lenght;");
    await run(page).click();
    await expect(opening.getByRole("alert")).toHaveText(/“lenght”. Did you mean “length”.*line 6/);
  });

  await test.step("Ctrl+S doesn't open the browser's dialog", async () => {
    // dispatchEvent returns false if the page has taken the key.
    const isLeftToBrowser = await opening.getByRole("textbox").evaluate((field) => {
      const mod = /Mac/.test(navigator.platform) ? "metaKey" : "ctrlKey";
      const press = { key: "s", code: "KeyS", [mod]: true, bubbles: true, cancelable: true };
      return field.dispatchEvent(new KeyboardEvent("keydown", press));
    });
    expect(isLeftToBrowser).toBe(false);
  });

  await test.step("one line turns the first test green, and the pod appears", async () => {
    await write("reconcile.ts", "lenght", "length");
    await run(page).click();
    await expect(result("missing.one")).toHaveAttribute("data-status", "passed");
    await expect(opening.getByRole("button", { name: "Delete web-c" })).toBeVisible();
    await expect(opening.getByText(/^Good, \d of 4 tests pass/)).toBeVisible();
    await expect(result("missing.surplus")).toContainText("your delete list is []");
  });

  await test.step("a typing error is named, and the task stays", async () => {
    await write("reconcile.ts", "desired - actual.length;", "Math.max(desired - actual.length, 0;");
    await page.keyboard.press("Control+Enter");
    await expect(opening.getByText("reconcile.ts, line 6")).toBeVisible();
    await expect(opening.getByText("Now the opposite case")).toBeVisible();
    await expect(opening.getByText(/^Good, /)).toHaveCount(0);
  });

  await test.step("when half of a step is done, the task says what is left", async () => {
    await write("reconcile.ts", "Math.max(desired - actual.length, 0;", "desired - actual.length;");
    await write("reconcile.ts", "= [];", "= actual.slice(desired);");
    await run(page).click();
    await expect(opening.getByRole("textbox")).toHaveAccessibleDescription(
      /Your delete list is right.*create: -2/,
    );
  });

  await test.step("a long line scrolls, and the line numbers stay", async () => {
    await write("reconcile.ts", "missing?", `missing${"?".repeat(150)}`);
    await opening
      .getByRole("textbox")
      .evaluate((code) => code.scrollIntoView({ block: "nearest", inline: "end" }));
    await expect(opening.locator('[data-line="3"]')).toBeInViewport({ ratio: 1 });
  });

  await test.step("the lab goes on with the same code, at the next stage", async () => {
    await write(
      "reconcile.ts",
      "desired - actual.length;",
      "Math.max(desired - actual.length, 0);",
    );
    await run(page).click();
    await expect(opening.getByText("Stage 1 done.")).toBeVisible();
    await expectAccessible(page);
    await write("reconcile.ts", "export", "// typed last\nexport");
    await opening.getByRole("link", { name: "Continue in the lab" }).click();
    await expect(page.getByRole("tab", { name: "controller.ts", selected: true })).toBeVisible();
    await expect(page.getByRole("heading", { name: /^Stage 2 · / })).toBeInViewport();
    await expect(page.getByText("Continue to Stage 2", { exact: true })).toHaveCount(0);
    await expect(page.getByRole("button", { name: words.guide.overview })).toBeHidden();
    await expect(page.getByLabel("Code in reconcile.ts")).toHaveValue(
      /^\/\/ typed last[^]*actual\.slice/,
    );
  });

  await test.step("two more lines are a complete success, and the other stages are not begun", async () => {
    await write(
      "controller.ts",
      "// Stage 2: carry out the plan.",
      `for (let i = 0; i < plan.create; i++) await pods.create(newPod(web));
      for (const name of plan.delete) await pods.delete(name);`,
    );
    await run(page).click();
    await expect(
      page.getByRole("heading", { name: "Complete: A working control loop" }),
    ).toBeVisible();
    await expect(page.getByRole("progressbar")).toContainText("Stage 2 3 of 3 tests pass");
    await expect(page.locator('details[data-state="not-begun"]')).toHaveCount(5);
    // Stage 3 has no code of its own, and a comment does not begin it.
    await write("controller.ts", "export", "// tidied up\nexport");
    await expect(page.getByText(words.results.stale)).toBeVisible();
    await run(page).click();
    await expect(page.getByText(words.results.stale)).toBeHidden();
    await expect(run(page)).toBeVisible();
    await goOn(page).click();
    await expect(stageMenu(page)).toContainText("Stage 3");
    await expect(page.getByRole("heading", { name: /^Stage 3 · / })).toBeFocused();
    await expect(goOn(page)).toHaveCount(0);
  });

  await test.step("the next run brings the first failure's picture into view", async () => {
    await run(page).click();
    const picture = result("events.repeated").getByRole("group", { name: words.trace.title });
    await expect(picture.getByRole("figure")).toContainText("Actual 5");
    await expect(result("events.repeated")).toContainText("but it has 5");
    await expect(page.getByRole("progressbar")).toContainText(/Stage 3 \d of 5 tests/);
    await expect(picture.getByRole("figure")).toBeInViewport({ ratio: 1 });
    await expect(result("events.repeated").getByText("but it has 5")).toBeInViewport({ ratio: 1 });
    await expect(result("events.repeated")).toContainText(
      "Your controller got DELETED web-b for the second time and created 1 pod",
    );
  });

  await test.step("a look at the hints leaves the task where it was", async () => {
    const later = page.getByRole("heading", { name: /^Stage 6 · / });
    await showTab(page, words.guide.task);
    await chooseStage(page, "Stage 6:");
    await expect(later).toBeFocused();
    await page.getByRole("tab", { name: words.guide.hints }).click();
    await expect(page.getByRole("heading", { name: "Stage 3", exact: true })).toBeInViewport();
    await page.getByRole("tab", { name: words.guide.task }).click();
    await expect(later).toBeInViewport();
  });

  await test.step("the task stays at its stage when the panes are rearranged", async () => {
    const divider = page.getByRole("separator", { name: words.pane.resizeLeft });
    await page.setViewportSize({ width: 700, height: 768 });
    await expect(divider).toHaveCount(0);
    await page.setViewportSize({ width: 1800, height: 768 });
    await expect(divider).toBeVisible();
    await expect(page.getByRole("heading", { name: /^Stage 6 · / })).toBeInViewport();
  });

  await test.step("for…in is named, with its line and the stage that it broke", async () => {
    await write("controller.ts", "name of plan.delete", "name in plan.delete");
    await run(page).click();
    await expect(result("drift.deletes")).toContainText("No pod is named “0”");
    await expect(page.getByRole("heading", { name: /^Stage 2: / })).toBeInViewport();
    await expect(result("drift.deletes")).toContainText(/Go to controller\.ts, line \d+/);
    await expect(page.locator('[data-state="at-work"]')).toContainText(words.stage.broken);
  });
});

test("a guest finishes a stage, finds it done after a reload, and goes on from the home page", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await preferPlainEditor(page);
  await page.goto("/en");
  await expect(page.getByRole("link", { name: /^Start here/ })).toBeVisible();

  await page.goto("/en/labs/workqueue");
  const editor = page.getByRole("textbox", { name: "queue.ts" });

  await editor.fill(solution);
  await run(page).click();
  await expect(page.getByRole("heading", { name: "Stage 5 complete." })).toBeVisible();
  await expect(page.locator('[data-test="delaying.later"]')).toHaveAttribute(
    "data-status",
    "not-begun",
  );

  await waitForPass(page, "workqueue", "shutdown");
  // The file of a finished stage is open, and the next stage is not begun.
  await page.reload();
  await expect(page.getByRole("tab", { name: "delaying.ts", selected: true })).toBeVisible();
  await expect(stageMenu(page)).toHaveAccessibleName(/\(5 complete\)/);
  await expect(page.getByRole("heading", { name: /^Stage 6 · / })).toBeInViewport();
  await page.getByRole("tab", { name: words.guide.hints }).click();
  await expect(page.getByRole("heading", { name: "Stage 6", exact: true })).toBeInViewport();
  // The offer stands until it is taken.
  await showTab(page, words.pane.results);
  await expect(goOn(page, 6)).toBeVisible();
  await page.getByRole("tab", { name: words.guide.task }).click();
  await chooseStage(page, "Stage 6:");
  await expect(page.getByRole("heading", { name: /^Stage 6 · / })).toBeFocused();
  const delaying = page.getByRole("textbox", { name: "delaying.ts" });
  await delaying.fill(`${await delaying.inputValue()}export const begun = true;`);
  await run(page).click();
  await expect(page.locator('[data-state="at-work"]')).toContainText("Stage 6: delays");
  await expect(page.locator('[data-test="delaying.later"]')).toHaveAttribute(
    "data-status",
    "failed",
  );

  await test.step("the current stage's result comes while a later stage hangs, and finishes nothing", async () => {
    await page.getByRole("textbox", { name: "delaying.ts" }).fill(solutionOf("delaying.ts"));
    await page.getByRole("tab", { name: "rate_limiting.ts" }).click();
    await page
      .getByRole("textbox", { name: "rate_limiting.ts" })
      .fill(
        "const again = (): unknown => Promise.resolve().then(again);\n" +
          "export class RateLimitingQueue { constructor() { again(); } }",
      );
    const early = await runAndStopAtEarlyResult(page);
    expect(early.line).toMatch(/^\s*Stage 6: (\d+) of \1 pass\. Running the rest/);
    expect(early).toMatchObject({ stage: "at-work", statuses: ["passed"], ticks: 5 });
    expect(early.filters).toEqual({ early: "none", previous: "grayscale(1)" });
    await expect(page.getByText(words.results.cancelled)).toBeVisible();
    await expect(page.locator('[data-test="delaying.later"]')).toHaveAttribute(
      "data-status",
      "failed",
    );
  });

  await page.goto("/en/progress");
  await openProgressTable(page);
  await expect(page.getByRole("progressbar")).toHaveAttribute(
    "aria-valuetext",
    /^5 of \d+ stages$/,
  );
  await expect(page.getByRole("row", { name: /work queue/i }).first()).toContainText("not taken");

  await page.goto("/en");
  await page.getByRole("link", { name: "Continue: Build the work queue, Stage 6" }).click();
  await expect(page).toHaveURL(/\/labs\/workqueue$/);
});

test("code that fails after the lab was updated is told of the update, and keeps its stages", async ({
  page,
}) => {
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  const editor = page.getByRole("textbox", { name: "queue.ts" });
  const notice = page.getByText(words.results.labUpdated);
  const wrong = `${solution}\nQueue.prototype.len = () => -1;`;
  await editor.fill(solution);
  await run(page).click();
  await expect(page.getByRole("heading", { name: "Stage 5 complete." })).toBeVisible();
  await expect.poll(() => ageLastRun(page)).toBe(true);

  await page.reload();
  await writeFiles(page, { "queue.ts": wrong });
  await run(page).click();
  await expect(notice).toBeVisible();
  await expect(page.getByText(words.stage.broken)).toHaveCount(0);
  await showTab(page, words.guide.task);
  await expect(page.locator("nav [data-failing]")).toHaveCount(5);

  // Once the stages have passed the new tests, a failure is the student's own change again.
  await editor.fill(solution);
  await run(page).click();
  await expect(notice).toHaveCount(0);
  await editor.fill(wrong);
  await run(page).click();
  await expect(page.getByText(words.stage.broken).first()).toBeVisible();
  await expect(notice).toHaveCount(0);
});

/**
 * Runs the tests, and returns what the page shows beside a stage's early result. The page then
 * presses Stop itself, because a busy test could come after the run has timed out.
 */
function runAndStopAtEarlyResult(page: Page) {
  return run(page).evaluate(async (button: HTMLElement) => {
    button.click();
    let line: Element | null;
    while (!(line = document.querySelector('[data-early-result="slow"]')))
      await new Promise(requestAnimationFrame);
    const tests = document.querySelectorAll<HTMLElement>("[data-early] [data-test]");
    const filterOf = (selector: string) =>
      getComputedStyle(document.querySelector(`#workspace-results ${selector}`)!).filter;
    const shown = {
      filters: { early: filterOf("[data-early]"), previous: filterOf('[data-state="done"]') },
      line: line.textContent,
      stage: document.querySelector<HTMLElement>("[data-early]")?.dataset.state,
      statuses: [...new Set([...tests].map(({ dataset }) => dataset.status))],
      ticks: document.querySelectorAll("nav [data-done]").length,
    };
    button.click();
    return shown;
  });
}

/** Makes the stored run and its evidence those of an earlier version of the lab. False until the page has stored them. */
function ageLastRun(page: Page): Promise<boolean> {
  return page.evaluate(async (name) => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => (request.onsuccess = () => resolve(request.result)));
    const database = await result(indexedDB.open(name));
    const transaction = database.transaction(["runs", "stages"], "readwrite");
    const stored = await result(transaction.objectStore("runs").openCursor());
    if (!stored) return false;
    stored.value.report.labVersion = "earlier";
    stored.update(stored.value);
    const stages = transaction.objectStore("stages");
    for (const record of await result(stages.getAll()))
      stages.put({ ...record, labVersion: "earlier" }, `${record.lab}\n${record.stage}`);
    localStorage.removeItem("reconcile-reader");
    return new Promise<boolean>((resolve) => (transaction.oncomplete = () => resolve(true)));
  }, runsDatabaseName(null));
}
