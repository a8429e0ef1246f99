import type { Page } from "@playwright/test";

/** Holds matching requests back, as a slow network would. Resolves to the function that lets them go. */
export async function hold(page: Page, url: Parameters<Page["route"]>[0]): Promise<() => void> {
  let release = (): void => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => route.continue()));
  return release;
}
