import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import type { Credentials } from "./api";
import { press } from "./controls";

const { account } = messages.en;

/** Signs in on the English page, and waits until it has led to `next`. */
export async function signIn(
  page: Page,
  { email, password }: Credentials,
  next: string,
): Promise<void> {
  await page.goto(`/en/sign-in?next=${next}`);
  await page.getByLabel(account.email, { exact: true }).fill(email);
  await page.getByLabel(account.password, { exact: true }).fill(password);
  await press(page, account.signIn.submit);
  await expect(page).toHaveURL(next);
}
