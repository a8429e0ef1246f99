/** An animation of the work queue's first stage: the problem, an attempt that loses a change, and the fix. */
import type { Page } from "@playwright/test";
import { fill } from "@/lib/i18n/fill";
import { messages } from "@/lib/i18n/messages";
import * as valueMessages from "@/lib/i18n/messages/values";
import type { MonacoApi } from "@/lib/ui/workspace/editor/themes";
import { button } from "@/tests/e2e/helpers/controls";
import { expect, type Recording } from "./recording";

const viewport = { width: 1280, height: 660 };

/** The student's first bodies of the methods. They forget a change that arrives during the work. */
const attempt = {
  add: [
    "if (this.dirty.has(item)) return;",
    "this.dirty.add(item);",
    "if (!this.processing.has(item)) this.#enqueue(item);",
  ],
  len: ["return this.queue.length;"],
  get: [
    "const item = this.queue.shift();",
    "this.dirty.delete(item);",
    "this.processing.add(item);",
    "return { item, shutdown: false };",
  ],
  done: ["this.processing.delete(item);"],
};
const missingLine = "if (this.dirty.has(item)) this.#enqueue(item);";

export async function recordLab({ page, locale, hold }: Recording): Promise<void> {
  const words = messages[locale].workspace;
  const run = button(page, words.run.run);
  const finished = fill(words.stage.done, { stage: "" }).trim();
  const seeValues = button(page, valueMessages[locale].seeValues).first();

  await page.setViewportSize(viewport);
  await page.goto(`/${locale}/labs/workqueue`);
  await page.locator(".monaco-editor .view-line").first().click();
  await moveCursor(page, await findLine(page, "Queue.add"));
  await hold(5000);

  for (const [method, body] of Object.entries(attempt)) {
    await replaceLine(page, await findLine(page, `Queue.${method}`), body);
    await hold(900);
  }
  await run.click();
  await expect(seeValues).toBeVisible();
  await hold(4500);

  const line = await findLine(page, attempt.done[0]!);
  await seeValues.click();
  await expect(page.locator("[data-visit]").first()).toBeVisible();
  await moveCursor(page, line - 1);
  await page.keyboard.press("ArrowDown");
  await expect(page.locator("[data-values]")).toContainText(`queue.ts:${line}`);
  await hold(3500);
  await page.locator("#workspace-dock").press("Escape");

  await moveCursor(page, line);
  await page.keyboard.press("Enter");
  for (let start = 0; start < missingLine.length; start += 5) {
    await page.keyboard.insertText(missingLine.slice(start, start + 5));
    await hold(150);
  }
  await run.hover();
  await hold(1000);
  await run.click();
  await expect(page.locator("#workspace-results").getByText(finished)).toBeVisible();
  await hold(4000);
}

/** Returns the number of the first line in the editor that has this text. */
function findLine(page: Page, text: string): Promise<number> {
  return page.evaluate((wanted) => {
    const { monaco } = window as unknown as { monaco: MonacoApi };
    const lines = monaco.editor.getEditors()[0]!.getModel()!.getLinesContent();
    return lines.findIndex((line) => line.includes(wanted)) + 1;
  }, text);
}

/** Replaces a line with the statements of a method's body. */
async function replaceLine(page: Page, line: number, statements: string[]): Promise<void> {
  const text = statements.map((statement) => `    ${statement}`).join("\n");
  await moveCursor(page, line);
  await page.evaluate(
    (edit) => {
      const { monaco } = window as unknown as { monaco: MonacoApi };
      const range = new monaco.Range(edit.line, 1, edit.line, Number.MAX_SAFE_INTEGER);
      monaco.editor.getEditors()[0]!.executeEdits("recording", [{ range, text: edit.text }]);
    },
    { line, text },
  );
}

/** Puts the cursor at the end of a line, near the top of the editor. */
function moveCursor(page: Page, line: number): Promise<void> {
  return page.evaluate((lineNumber) => {
    const { monaco } = window as unknown as { monaco: MonacoApi };
    const editor = monaco.editor.getEditors()[0]!;
    editor.focus();
    editor.setPosition({ lineNumber, column: Number.MAX_SAFE_INTEGER });
    editor.setScrollTop(editor.getTopForLineNumber(lineNumber - 5));
  }, line);
}
