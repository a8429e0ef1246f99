import { readFileSync } from "node:fs";
import path from "node:path";
import type { Locator, Page } from "@playwright/test";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import { messages } from "@/lib/i18n/messages";
import { root } from "@/scripts/launcher/root.mjs";
import { hydrated } from "./hydrated";

const read = (...file: string[]): string => readFileSync(path.join(root, ...file), "utf8");

export const manifestOf = (lab: string): LabManifest =>
  JSON.parse(read("build/labs", lab, "manifest.json")) as LabManifest;

/** The reference's version of each file that a student writes, in the order of the tabs. */
export function referenceOf(
  lab: string,
  edit: (text: string) => string = (text) => text,
): SourceFiles {
  return Object.fromEntries(
    manifestOf(lab)
      .files.filter(({ readonly }) => !readonly)
      .map(({ path: file }) => [file, edit(read("labs", lab, "solution", file))]),
  );
}

/** Opens each file's tab in the plain editor, and replaces its text. */
export async function writeFiles(page: Page, files: SourceFiles): Promise<void> {
  // The page comes with the tabs, but they work only once it has its editor.
  await page.locator("#workspace-editor textarea:visible").waitFor();
  for (const [name, text] of Object.entries(files)) {
    await page.getByRole("tab", { name }).click();
    await page.getByRole("textbox", { name }).fill(text);
  }
}

/** Brings a tab of the workspace to the front, such as the task or the results. */
export async function showTab(page: Page, name: string): Promise<void> {
  // The tabs that the server sends are replaced once the page has its editor.
  await page.locator("#workspace-editor textarea").first().waitFor({ state: "attached" });
  await page.getByRole("tab", { name, exact: true }).click();
}

/** Chooses an item of the workspace's menu on an English page. */
export async function chooseTool(page: Page, item: string): Promise<void> {
  await page.getByRole("button", { name: messages.en.workspace.tools.more }).click();
  await page.getByRole("menuitem", { name: item }).click();
}

/** The button that names the task's stage, and opens the list of stages, on an English page. */
export const stageMenu = (page: Page): Locator =>
  page
    .getByRole("navigation", { name: messages.en.workspace.stage.all })
    .locator("[aria-haspopup]");

/** Opens the list of stages, and returns its items. */
export async function listStages(page: Page): Promise<Locator> {
  // The button that the server sends is replaced once the page has its editor.
  await page.locator("#workspace-editor textarea").first().waitFor({ state: "attached" });
  await hydrated(stageMenu(page));
  await stageMenu(page).click();
  return page.getByRole("menuitem");
}

export async function chooseStage(page: Page, title: string | RegExp): Promise<void> {
  const items = await listStages(page);
  await items.filter({ hasText: title }).click();
}

/** Pastes a whole text in the place of what the full editor shows. As typed text, each line would be indented once more. */
export async function paste(page: Page, text: string): Promise<void> {
  await page.locator(".monaco-editor .view-lines").first().click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    document.activeElement?.dispatchEvent(
      new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }),
    );
  }, text);
}
