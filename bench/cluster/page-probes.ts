import type { CDPSession, Page } from "@playwright/test";

/** In seconds: on the wall clock, and of the processor in the browser's renderers. */
export interface Cost {
  readonly seconds: number;
  readonly processor: number;
}

/** Seconds that each renderer has computed. The page and the clusters' workers run in them. */
async function processorTimes(devtools: CDPSession): Promise<Map<number, number>> {
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  const renderers = processInfo.filter(({ type }) => type === "renderer");
  return new Map(renderers.map(({ id, cpuTime }) => [id, cpuTime]));
}

export async function costOf(devtools: CDPSession, action: () => Promise<unknown>): Promise<Cost> {
  const before = await processorTimes(devtools);
  const start = performance.now();
  await action();
  const seconds = (performance.now() - start) / 1000;
  let processor = 0;
  for (const [id, time] of await processorTimes(devtools))
    processor += time - (before.get(id) ?? 0);
  return { seconds, processor };
}

/** Waits in the page itself: Playwright's own polling slows down to twice a second. */
export const shown = (page: Page, selector: string, text: RegExp): Promise<unknown> =>
  page.waitForFunction(
    ([selector, text]) => text.test(document.querySelector(selector)?.textContent ?? ""),
    [selector, text] as const,
    { polling: 20 },
  );
