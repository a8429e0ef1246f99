import type { Page, Request } from "@playwright/test";

/** The most compressed JavaScript that a lesson may load before the reader scrolls, in bytes. */
export const scriptBudget = 150_000;

/** Opens a lesson in a page with an empty cache. Returns the bytes that the server sent of each script, by its URL. */
export async function measureScripts(page: Page, url: string): Promise<Map<string, number>> {
  const scripts: Request[] = [];
  page.on("request", (request) => {
    if (request.resourceType() === "script") scripts.push(request);
  });
  await page.goto(url);
  // Next adds this element when the page's effects run, which may request more scripts.
  await page.locator("next-route-announcer").waitFor({ state: "attached" });
  await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve)));
  const sizes = new Map<string, number>();
  // The list may grow while the loop waits for a script.
  for (const script of scripts) sizes.set(script.url(), (await script.sizes()).responseBodySize);
  return sizes;
}
