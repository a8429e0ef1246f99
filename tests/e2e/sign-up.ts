import { randomUUID } from "node:crypto";
import { expect, type Page } from "@playwright/test";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";

/** Makes an account through the form, and waits until it has led on: to `next`, if that is given. */
export async function signUp(
  page: Page,
  { name = "Ada", locale = "en", next }: { name?: string; locale?: Locale; next?: string } = {},
): Promise<{ email: string; password: string }> {
  const { account } = messages[locale];
  const [email, password] = [`${randomUUID()}@example.org`, "tin whistle orbit lamp"];
  await page.goto(`/${locale}/sign-up${next ? `?next=${next}` : ""}`);
  await page.getByLabel(account.name, { exact: true }).fill(name);
  await page.getByLabel(account.email, { exact: true }).fill(email);
  await page.getByLabel(account.password, { exact: true }).fill(password);
  await page.getByRole("button", { name: account.signUp.submit }).click();
  await expect(page).toHaveURL(next ?? /^(?!.*sign-up)/);
  return { email, password };
}
