import { expect, type Locator, type Page } from "@playwright/test";
import { hydrated } from "./hydrated";

/** The buttons and links that look like the page's main action. There should be only one. */
export const mainButton = (page: Page): Locator =>
  page.locator('main :is(a, button)[class*="primary"]:visible');

export async function pressMain(page: Page, label: string | RegExp): Promise<void> {
  await expect(mainButton(page)).toHaveText([label]);
  await hydrated(mainButton(page));
  await mainButton(page).click();
}
