/** The sign-up form, for tests that are about it. Others call `createAccount`. */
import { expect, type Page } from "@playwright/test";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import * as guestWork from "@/lib/i18n/messages/guest-work";
import { newCredentials } from "./api";
import { confirmDialog } from "./controls";

interface Choices {
  /** Says in the form that the guest's work in this browser is the new account's. */
  readonly ownsGuestWork?: boolean;
}

/**
 * Makes an account on the English page, and waits until the form has led on: to `next`, if that is
 * given.
 */
export async function signUp(
  page: Page,
  { next, ...choices }: Choices & { next?: string } = {},
): Promise<void> {
  await page.goto(`/en/sign-up${next ? `?next=${next}` : ""}`);
  await fillSignUp(page, "en", choices);
  await expect(page).toHaveURL(next ?? /^(?!.*sign-up)/);
}

/** Fills in and sends the sign-up form that the page shows. */
export async function fillSignUp(
  page: Page,
  locale: Locale,
  { ownsGuestWork }: Choices = {},
): Promise<void> {
  const { account } = messages[locale];
  const { email, password } = newCredentials();
  await page.getByLabel(account.name, { exact: true }).fill("Ada");
  await page.getByLabel(account.email, { exact: true }).fill(email);
  await page.getByLabel(account.password, { exact: true }).fill(password);
  if (ownsGuestWork) await page.getByLabel(guestWork[locale].claim).check();
  await page.getByRole("button", { name: account.signUp.submit }).click();
}

/** Says yes in the dialog that an account gets if it was not made with the form. */
export const claimGuestWork = (page: Page): Promise<void> => confirmDialog(page, guestWork.en.yes);
