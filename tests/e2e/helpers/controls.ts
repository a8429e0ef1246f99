import { expect, type Locator, type Page } from "@playwright/test";

export const button = (scope: Page | Locator, name: string | RegExp): Locator =>
  scope.getByRole("button", { name, exact: true });

export const rowOf = (page: Page, name: string): Locator =>
  page.getByRole("row").filter({ has: page.getByRole("rowheader", { name }) });

export const press = (page: Page, name: string): Promise<void> => button(page, name).click();

export const follow = (page: Page, name: string): Promise<void> =>
  page.getByRole("link", { name, exact: true }).click();

/** A dialog takes the focus a moment after it opens, which would interrupt typing. */
export async function openDialog(page: Page, name: string): Promise<void> {
  await press(page, name);
  await expect(page.locator('[role="dialog"]:focus-within')).toBeVisible();
}

export async function confirmDialog(page: Page, name: string): Promise<void> {
  await button(page.getByRole("dialog"), name).click();
  await expect(page.getByRole("dialog")).toHaveCount(0);
}
