import type { Locator, Page } from "@playwright/test";
import { en } from "@/lib/i18n/messages/values";

/** The dots in either editor's margin, beside the lines that ran. */
export function findRanMarks(page: Page): Locator {
  return page.locator("#workspace-editor").locator("[data-ran=true], [class*=ranGlyph]");
}

/** Opens the values of a passed stage's last test, on an English page. */
export async function openValuesOfStage(page: Page, index: number): Promise<void> {
  const stage = page.locator("#workspace-results details[data-state]").nth(index);
  if ((await stage.getAttribute("open")) === null) await stage.locator("> summary").click();
  const test = stage.locator("li[data-status=passed]").last();
  await test.locator("summary").click();
  await test.getByRole("button", { name: en.seeValues }).click();
}
