import path from "node:path";
import { expect, test, type Locator, type Page } from "@playwright/test";
import lab from "@/labs/informer/lab";
import { applyMutant } from "@/lib/grader/mutant";
import { messages } from "@/lib/i18n/messages";
import { traceMessages } from "@/lib/i18n/messages/trace";
import { labSources } from "@/lib/lab-folder/sources";
import { expectAccessible } from "./helpers/axe";
import { showTab } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const { solution, mutants } = labSources(
  path.join(import.meta.dirname, "..", "..", "labs", "informer"),
  lab,
);
const wrong = applyMutant(
  solution,
  mutants.find(({ name }) => name === "version-of-the-list")!,
);
const code = wrong["reflector.ts"]!;
const call = "this.options.listerWatcher.watch({";
const line = code.split("\n").findIndex((text) => text.includes(call)) + 1;
const words = traceMessages.en;
const { workspace } = messages.en;

/** Writes the Reflector with a mistake in stage 2, and runs it. */
async function failSecondStage(page: Page): Promise<Locator> {
  await preferPlainEditor(page);
  await page.goto("/en/labs/informer");
  for (const file of ["reflector.ts", "backoff.ts"]) await replaceFile(page, file, wrong[file]!);
  await page.getByRole("button", { name: workspace.run.run, exact: true }).click();
  return page.locator('[data-test="reflector.events"]');
}

async function tabTo(target: Locator): Promise<void> {
  const isFocused = () => target.evaluate((element) => element === document.activeElement);
  for (let presses = 0; presses < 30 && !(await isFocused()); presses++)
    await target.page().keyboard.press("Tab");
  await expect(target).toBeFocused();
}

/** Docks the trace and steps to the watch request, by keyboard. */
async function selectWatchRequest(failure: Locator): Promise<Locator> {
  const page = failure.page();
  await showTab(page, workspace.pane.results);
  await failure.getByRole("button", { name: workspace.dock.trace }).press("Enter");
  const dock = page.getByRole("region", { name: workspace.pane.dock });
  const lanes = dock.getByRole("slider", { name: words.lanesLabel });
  await expect(dock).toBeFocused();
  await expect(lanes).toBeVisible();
  await tabTo(lanes);
  await page.keyboard.press("Home");
  await expect(lanes).toHaveAttribute("aria-valuetext", /apiserver starts/);
  await expect(dock.getByText(workspace.trace.noLine)).toBeVisible();
  await expect(dock.locator("[data-event-source]")).toHaveCount(0);
  const request = /informer sends a watch request with version "102"/;
  const isThere = async () => request.test((await lanes.getAttribute("aria-valuetext")) ?? "");
  for (let presses = 0; presses < 40 && !(await isThere()); presses++)
    await page.keyboard.press("ArrowRight");
  await expect(lanes).toHaveAttribute("aria-valuetext", request);
  await expect(dock.locator("[data-event-source]")).toContainText(call);
  return dock;
}

async function followLink(dock: Locator, expected: number): Promise<void> {
  const page = dock.page();
  await tabTo(dock.getByRole("button", { name: `Go to reflector.ts, line ${expected}` }));
  await page.keyboard.press("Enter");
  const editor = page.getByRole("textbox", { name: "reflector.ts" });
  await expect(editor).toBeFocused();
  await expect(dock.getByRole("slider", { name: words.lanesLabel })).toBeVisible();
  const cursorLine = await editor.evaluate(
    ({ value, selectionStart }: HTMLTextAreaElement) =>
      value.slice(0, selectionStart).split("\n").length,
  );
  expect(cursorLine).toBe(expected);
}

test("a failure has its trace, and an event leads to the student's line", async ({ page }) => {
  const failure = await failSecondStage(page);
  const editor = page.getByRole("textbox", { name: "reflector.ts" });

  await test.step("the small picture returns to where it opened, and keeps the focus", async () => {
    await failure.getByRole("slider").press("Home");
    await failure.getByRole("button", { name: /^Go to the (failure|end)$/ }).click();
    await expect(failure.getByRole("slider")).toBeFocused();
  });

  await test.step("by keyboard, into a file that is not open", async () => {
    const dock = await selectWatchRequest(failure);
    await expectAccessible(dock);
    await followLink(dock, line);
  });

  await test.step("the link follows its line when lines are added above", async () => {
    await editor.fill(`// one\n// two\n${code}`);
    const dock = await selectWatchRequest(failure);
    await expect(dock).toContainText(`This was line ${line} when the test ran.`);
    await followLink(dock, line + 2);
  });

  await test.step("a line that has changed is quoted, without a link", async () => {
    await editor.fill(code.replace(call, `${call} // changed`));
    const dock = await selectWatchRequest(failure);
    const source = dock.locator("[data-event-source]");
    await expect(source).toContainText(`This was reflector.ts, line ${line}, which you have`);
    await expect(source.getByRole("button")).toHaveCount(0);
    await page.keyboard.press("Escape");
    await expect(failure.getByRole("button", { name: workspace.dock.trace })).toBeFocused();
  });

  await test.step("after a reload, the trace is still that of the code that ran", async () => {
    await page.reload();
    await selectWatchRequest(failure);
    await page.keyboard.press("Escape");
  });

  await test.step("code with a debugger statement runs again only on request", async () => {
    await editor.fill(`${code}\nexport function unused(): void {\n  debugger;\n}\n`);
    await page.getByRole("button", { name: workspace.run.run, exact: true }).click();
    await failure.getByRole("button", { name: workspace.dock.trace }).click();
    const dock = page.getByRole("region", { name: workspace.pane.dock });
    await dock.getByRole("slider").press("End");
    await dock.getByRole("button", { name: workspace.trace.runAgain }).click();
    // Opening the trace anew would cancel a run that has not ended, and ask again.
    const source = dock.locator("[data-event-source]");
    await expect(source.or(dock.getByText(workspace.trace.noLine))).toBeVisible();
    await selectWatchRequest(failure);
  });
});
