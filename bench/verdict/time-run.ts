import type { Page } from "@playwright/test";

/** Milliseconds from the key press to the frame that shows each result. */
export interface RunTimes {
  /** The current stage's result. Without an early result, it comes with the verdict. */
  readonly stage: number;
  readonly verdict: number;
}

/** The page while a run is timed. */
type Watched = typeof window & { times: Promise<RunTimes> };

/** Parts of the English messages. */
const words = { running: "Running", stale: "has changed since this run", verdictHas: "tests pass" };

/** Runs the tests of a lab that was just edited. */
export async function timeRun(page: Page): Promise<RunTimes> {
  await page.getByText(words.stale).waitFor();
  // No named function in here: tsx would wrap it in a helper that the page does not have.
  await page.evaluate(({ running, stale, verdictHas }) => {
    (window as Watched).times = new Promise<RunTimes>((resolve) => {
      const results = document.getElementById("workspace-results")!;
      let pressed = 0;
      let stage: number | undefined;
      // On the window, since the workspace lets its shortcuts go no further.
      window.addEventListener(
        "keydown",
        (event) => {
          if (event.key === "Enter") pressed = event.timeStamp;
        },
        { capture: true },
      );
      new MutationObserver((_changes, observer) => {
        if (pressed === 0) return;
        if (results.querySelector("[data-early-result]")) {
          requestAnimationFrame(() => (stage ??= performance.now() - pressed));
          return;
        }
        const text = results.textContent ?? "";
        if (
          !text.includes(verdictHas) ||
          [...results.querySelectorAll("[role=status]")].some((bar) =>
            bar.textContent.includes(running),
          ) ||
          text.includes(stale)
        )
          return;
        observer.disconnect();
        requestAnimationFrame(() => {
          const verdict = performance.now() - pressed;
          resolve({ stage: stage ?? verdict, verdict });
        });
      }).observe(results, { subtree: true, childList: true, characterData: true });
    });
  }, words);
  await page.keyboard.press("Control+Enter");
  return page.evaluate(() => (window as Watched).times);
}
