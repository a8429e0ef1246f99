import type { Locator } from "@playwright/test";

/** Drags a finger from the middle of an element, with real touch events. */
export async function swipe(target: Locator, by: { x?: number; y?: number }): Promise<void> {
  const page = target.page();
  const box = (await target.boundingBox())!;
  const devtools = await page.context().newCDPSession(page);
  const steps = 10;
  // The finger rests for a second before it lifts. Otherwise the page scrolls on, and the next tap only stops that.
  const start = Date.now() / 1000 - 2;
  const send = (type: "touchStart" | "touchMove" | "touchEnd", share: number) =>
    devtools.send("Input.dispatchTouchEvent", {
      type,
      timestamp: start + (type === "touchEnd" ? 2 : share),
      touchPoints:
        type === "touchEnd"
          ? []
          : [
              {
                x: box.x + box.width / 2 + (by.x ?? 0) * share,
                y: box.y + box.height / 2 + (by.y ?? 0) * share,
              },
            ],
    });
  await send("touchStart", 0);
  for (let step = 1; step <= steps; step++) await send("touchMove", step / steps);
  await send("touchEnd", 1);
  await devtools.detach();
}
