import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, test, type Page } from "@playwright/test";
import lab from "@/labs/workqueue/lab";
import { en as goalWords } from "@/lib/i18n/messages/goals";
import { messages } from "@/lib/i18n/messages";
import { createAccount } from "./helpers/api";
import { expectAccessible, expectAccessibleInBothThemes } from "./helpers/axe";
import { hold } from "./helpers/hold";
import { chooseTool, paste, referenceOf, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { withoutTypeChecker, withoutTypeScript } from "./helpers/without-typescript";

const folder = path.join(import.meta.dirname, "..", "..", "labs", "workqueue");
const mine = lab.files.filter((file) => !file.readonly).map((file) => file.path);
const solution = (file: string) => readFileSync(path.join(folder, "solution", file), "utf8");
const words = messages.en.workspace;
const address = "/en/labs/workqueue";

/** Opens the lab and waits until it can be worked with. */
async function open(page: Page, url = address): Promise<void> {
  await page.goto(url);
  await expect(page.locator(".monaco-editor .view-line").first()).toBeVisible();
}

/** The same with the plain text area. */
async function openPlain(page: Page, url = address): Promise<void> {
  await preferPlainEditor(page);
  await page.goto(url);
  await expect(page.getByRole("textbox", { name: /queue\.ts/ })).toBeVisible();
}

const run = (page: Page) => page.getByRole("button", { name: words.run.run, exact: true });
const firstTest = (page: Page) => page.locator(`[data-test="${lab.startsAt}"]`);

/** The page presses Stop as soon as it is there, because a busy test can come after the run has ended by itself. */
async function runAndStop(page: Page): Promise<void> {
  await run(page).evaluate((button: HTMLElement, stop) => {
    new MutationObserver((_, observer) => {
      if (button.textContent.trim() !== stop) return;
      observer.disconnect();
      setTimeout(() => button.click());
    }).observe(button, { subtree: true, childList: true, characterData: true });
  }, words.run.stop);
  await run(page).click();
}

test("nothing runs on load; a run opens the first failure, types are checked while one types, and the reference's text turns everything green", async ({
  page,
}) => {
  await open(page);
  await expect(page.locator("#workspace-results")).toBeHidden();

  await run(page).click();
  await expect(firstTest(page).locator("> details")).toHaveAttribute("open", "");
  await expect(firstTest(page)).toContainText("not written yet");
  await firstTest(page)
    .getByRole("button", { name: /Go to queue\.ts/ })
    .click();
  await expect(page.locator(".monaco-editor.focused")).toBeVisible();

  await test.step("types are those of the lab's own declarations, without the browser's", async () => {
    await expect(page.getByRole("button", { name: "No problems" })).toBeVisible();
    await paste(
      page,
      'import type { Clock } from "@reconcile/api";\nexport const time = (clock: Clock): string => clock.now();\nexport const where = document;\n',
    );
    await page.getByRole("button", { name: /problems/ }).click();
    await expect(page.locator("#workspace-problem-list")).toContainText(
      "'number' is not assignable to type 'string'",
    );
    await expect(page.locator("#workspace-problem-list")).toContainText(
      "document is not available",
    );
  });
  await test.step("what an input method left in the code is named before a run; everyday TypeScript is no problem", async () => {
    const rest =
      "export class Queue { constructor(private readonly size: number) {} }\nexport enum Kind { A }\n";
    await paste(page, `${rest}export const kind = Kind.A；\n`);
    const named = page
      .locator("#workspace-problem-list")
      .getByRole("button", { name: /“；” is a full-width semicolon/ });
    await expect(named).toContainText("queue.ts:3");
    await paste(page, `${rest}export const kind = Kind.A;\n`);
    await expect(named).toHaveCount(0);
    await expect(page.locator("#workspace-problem-list")).not.toContainText("queue.ts:");
  });

  for (const file of mine) {
    await page.getByRole("tab", { name: file }).click();
    await paste(page, solution(file));
  }
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.getByText(words.results.allPassed, { exact: true })).toBeVisible();
});

test("an endless loop can be stopped, is stopped and named by itself, and the page stays alive", async ({
  page,
}) => {
  await openPlain(page);
  const editor = page.getByRole("textbox", { name: /queue\.ts/ });
  const starter = await editor.inputValue();
  const add = 'throw new Error("not written yet: Queue.add");';
  // Code without a loop runs for a while before it is stopped. This chain keeps no memory meanwhile.
  const endless = starter.replace(
    add,
    "const again = (): void => void Promise.resolve().then(again); again();",
  );
  await editor.fill(endless);
  await runAndStop(page);
  // The header is also there above a submission's results.
  const header = page.locator("#workspace-results header");
  await expect(header.getByText(words.results.cancelledFirst)).toBeVisible();
  await expect(page.getByRole("status").filter({ hasText: words.run.cancelled })).toBeAttached();

  await editor.fill(starter.replace(add, "for (;;) {}"));
  await run(page).click();
  const stopped = page.locator('[data-kind="time"]');
  await expect(stopped).toContainText(messages.en.grading.stop["too-slow"].title);
  await expect(stopped).toContainText("no await is missing");
  const line = starter.split("\n").findIndex((text) => text.includes(add)) + 1;
  await expect(stopped.getByRole("button", { name: `queue.ts, line ${line}` })).toBeVisible();

  await editor.fill(starter);
  await run(page).click();
  await expect(firstTest(page)).toContainText("not written yet");

  // With results in view the running state comes a moment later, and Stop with it.
  await editor.fill(endless);
  await runAndStop(page);
  await expect(page.locator("#workspace-results")).toContainText(words.results.cancelled);
});

test("from load to verdict by keyboard alone, out of the full editor and on; the reference comes when it is asked for", async ({
  page,
}) => {
  const marker = "new Fifo<T>()";
  expect(solution("queue.ts")).toContain(marker);
  expect(await (await page.request.get(address)).text()).not.toContain(marker);
  await withoutTypeChecker(page);
  await open(page);
  await expect(page.locator(".monaco-editor.focused"), "typing works at once").toBeVisible();
  await page.keyboard.press("Shift+F6");
  await expect(page.locator("#workspace-instructions")).toBeFocused();
  await page.keyboard.press("F6");
  await expect(page.locator(".monaco-editor.focused")).toBeVisible();

  // Tab indents here until it is told to leave, and that is always in view.
  await expect(page.getByRole("button", { name: words.edit.tabIndents })).toBeVisible();
  await page.keyboard.press("Control+m");
  await expect(page.getByRole("button", { name: words.edit.tabMoves })).toBeVisible();
  await page.keyboard.press("Tab");
  await expect(page.locator(".monaco-editor.focused")).toBeHidden();

  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(page.getByRole("status").filter({ hasText: /First failure/ })).toBeAttached();
  await page.keyboard.press("F6");
  await page.keyboard.press("F6");
  await expect(
    page.locator("#workspace-results, #workspace-instructions").and(page.locator(":focus")),
  ).toBeVisible();

  await page.reload();
  await expect(page.getByRole("button", { name: words.edit.tabMoves })).toBeVisible();

  await page.locator(".monaco-editor").first().click({ button: "right" });
  const menu = page.locator(".monaco-menu-container > .monaco-scrollable-element");
  await expect(menu).toHaveCSS("background-color", /^rgb\(/);
  await page.keyboard.press("Escape");
  await expect(menu).toBeHidden();

  await chooseTool(page, words.tools.solution);
  await expect(page.getByRole("dialog", { name: words.solution.warnTitle })).toBeVisible();
  await page.getByRole("button", { name: words.solution.show }).click();
  await expect(page.locator(".monaco-diff-editor")).toContainText("Fifo");
});

test("on a slow link one can begin in the plain editor, and take the text to the full one", async ({
  page,
}) => {
  await withoutTypeScript(page);
  const arrive = await hold(page, "**/monaco.js");
  await page.goto(address, { waitUntil: "commit" });
  await page.getByRole("button", { name: words.edit.plainMeanwhile }).click();
  const plain = page.getByRole("textbox", { name: /queue\.ts/ });
  await expect(plain).toBeFocused();
  await plain.fill("// meanwhile\n");
  arrive();
  await page.getByRole("button", { name: words.edit.retry }).click();
  await expect(page.locator(".monaco-editor .view-line").first()).toHaveText(/meanwhile/);
});

test("the text area does what the full editor does: files, problems, formatting", async ({
  page,
}) => {
  await openPlain(page);
  const editor = page.getByRole("textbox", { name: /queue\.ts/ });
  await editor.fill("export  const a=1");
  await page.keyboard.press("Shift+Alt+KeyF");
  await expect(editor).toHaveValue("export const a = 1;\n");

  await editor.fill("export class Queue {\n  add( {}\n}\n");
  await run(page).click();
  await expect(page.locator('[data-kind="compile"]')).toBeVisible();
  await page.getByRole("button", { name: /1 problem/ }).click();
  await page.locator("#workspace-problem-list").getByRole("button").first().click();
  await expect(editor).toBeFocused();

  await page.getByRole("combobox", { name: words.files.label }).click();
  await page.getByRole("option", { name: /heap\.ts/ }).click();
  await expect(page.getByRole("textbox", { name: /heap\.ts/ })).toHaveAttribute("readonly", "");
});

test("a submission's verdict arrives by itself and is found again; an edit elsewhere is kept and asked about", async ({
  page,
}) => {
  await createAccount(page.request);
  await openPlain(page);
  await writeFiles(page, referenceOf(lab.id));
  await expect(page.locator('[data-state="server"]')).toBeVisible();
  await page.getByRole("button", { name: words.submit.submit, exact: true }).click();
  await expect(page.getByText(goalWords.wholeLab, { exact: true })).toBeVisible();
  await expect(page.locator('[data-state="graded"]')).toBeVisible();
  await page.reload();
  await expect(page.locator('[data-state="graded"]')).toBeVisible();

  // The file that was open last is open again.
  await expect(page.getByRole("textbox", { name: mine.at(-1) })).toBeVisible();
  await page.getByRole("tab", { name: "queue.ts" }).click();
  const editor = page.getByRole("textbox", { name: "queue.ts" });

  // Both edits happen while the page cannot reach the account, so neither can follow the other.
  const url = "/api/drafts/workqueue";
  await page.route(`**${url}*`, (route) => route.abort());
  await editor.fill("// from this one\n");
  const { draft } = await (await page.request.get(url)).json();
  const files = { ...draft.files, "queue.ts": "// from the other device\n" };
  const saved = await page.request.put(url, {
    headers: { "if-match": `"${draft.revision}"` },
    data: { files, device: "other" },
  });
  expect(saved.ok()).toBe(true);
  await page.unrouteAll();
  await page.getByRole("alert").getByRole("button", { name: words.save.choose }).click();
  const dialog = page.getByRole("dialog", { name: words.conflict.title });
  await expect(dialog).toContainText("// from this one");
  await expect(dialog).toContainText("// from the other device");
  await dialog.getByRole("button", { name: words.conflict.keepThere }).click();
  await expect(editor).toHaveValue("// from the other device\n");
  await expect(page.locator('[data-state="server"]')).toBeVisible();
});

test("axe finds nothing in a Chinese workspace with its hints, wide or narrow", async ({
  page,
}) => {
  const said = messages.zh.workspace;
  await withoutTypeChecker(page);
  await open(page, "/zh/labs/workqueue");
  await page.getByRole("button", { name: said.run.run, exact: true }).click();
  await expect(firstTest(page)).toContainText("尚未实现");
  await page.getByRole("tab", { name: said.guide.hints }).click();
  const nextHint = page.getByRole("button", { name: said.hints.open.split("{")[0] }).first();
  await nextHint.click();
  await nextHint.click();
  // The hints of the other stages stay closed.
  await expect(page.locator('article[id^="hint-"]')).toHaveCount(2);
  await expectAccessibleInBothThemes(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByRole("tab", { name: said.pane.editor }).click();
  await expectAccessible(page);
});
