import type { Page } from "@playwright/test";
import { en as words } from "@/lib/i18n/messages/work-file";
import { press } from "./controls";

/** Saves all work on the progress page, and returns the file's path. */
export async function saveWorkFile(page: Page): Promise<string> {
  await page.goto("/en/progress");
  const [download] = await Promise.all([page.waitForEvent("download"), press(page, words.save)]);
  return download.path();
}

/** Loads a work file on the progress page, which must be open. */
export async function loadWorkFile(
  page: Page,
  file: Parameters<Page["setInputFiles"]>[1],
): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), press(page, words.load)]);
  await chooser.setFiles(file);
}
