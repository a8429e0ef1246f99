import { expect, type Page } from "@playwright/test";

/** Presses a finale's main button once for each title. */
export async function advanceTo(page: Page, ...titles: string[]): Promise<void> {
  const main = page.locator("[data-main]");
  for (const text of titles) {
    await expect(main).not.toHaveAttribute("aria-busy");
    await main.press("Enter");
    await expect(page.locator("[aria-live] h2")).toContainText(text);
  }
}
