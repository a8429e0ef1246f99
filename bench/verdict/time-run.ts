import type { Page } from "@playwright/test";

/** The page while a run is timed: milliseconds from the key press to the painted verdict. */
type Watched = typeof window & { verdict?: Promise<number> };

/** Parts of the English messages that earlier releases have too. */
const words = { running: "Running", stale: "has changed since this run", verdictHas: "tests pass" };

/** Runs the tests of a lab that was just edited. Resolves to the milliseconds from the key press to the painted verdict. */
export async function timeRun(page: Page): Promise<number> {
  await page.getByText(words.stale).waitFor();
  // No named function in here: tsx would wrap it in a helper that the page does not have.
  await page.evaluate(({ running, stale, verdictHas }) => {
    (window as Watched).verdict = new Promise<number>((resolve) => {
      const results = document.getElementById("workspace-results")!;
      let pressed = 0;
      // On the window, since the workspace lets its shortcuts go no further.
      window.addEventListener(
        "keydown",
        (event) => {
          if (event.key === "Enter") pressed = event.timeStamp;
        },
        { capture: true },
      );
      new MutationObserver((_changes, observer) => {
        const text = results.textContent ?? "";
        if (
          pressed === 0 ||
          !text.includes(verdictHas) ||
          [...results.querySelectorAll("[role=status]")].some((bar) =>
            bar.textContent.includes(running),
          ) ||
          text.includes(stale)
        )
          return;
        observer.disconnect();
        requestAnimationFrame(() => resolve(performance.now() - pressed));
      }).observe(results, { subtree: true, childList: true, characterData: true });
    });
  }, words);
  await page.keyboard.press("Control+Enter");
  return page.evaluate(() => (window as Watched).verdict ?? Number.NaN);
}
