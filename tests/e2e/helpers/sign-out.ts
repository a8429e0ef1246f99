import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { hydrated } from "./hydrated";

const { site } = messages.en;

/** Signs out through the header's menu, and waits for the reload that follows: it would interrupt the test's next navigation. */
export async function signOut(page: Page, name: string): Promise<void> {
  await page.getByLabel(`${site.account}: ${name}`).click();
  const button = page.getByRole("button", { name: site.signOut, exact: true });
  await hydrated(button);
  await page.waitForLoadState();
  await Promise.all([page.waitForEvent("load"), button.click()]);
  await expect(page.getByRole("banner").getByRole("link", { name: site.signIn })).toBeVisible();
}
