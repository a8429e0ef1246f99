import { setTimeout } from "node:timers/promises";
import type { Page } from "@playwright/test";
import { en } from "@/lib/i18n/messages/values";
import { openValuesOfStage } from "@/tests/e2e/helpers/values";

/** Picks some lines in a stage's last test, and returns the ms from each click to its values. */
export async function timeValues(
  page: Page,
  stage: number,
  lines: number,
  pauseMs: number,
): Promise<number[]> {
  await openValuesOfStage(page, stage);
  await page.locator("[data-visit]").first().waitFor();
  const previous = page.getByRole("button", { name: en.previous });
  const times: number[] = [];
  while (times.length < lines && (await previous.isEnabled())) {
    await setTimeout(pauseMs);
    times.push(await previous.evaluate(timeClick));
  }
  await page.locator("#workspace-dock").press("Escape");
  return times;
}

function timeClick(button: HTMLElement): Promise<number> {
  const old = document.querySelector("[data-visit]");
  const clicked = performance.now();
  return new Promise((resolve) => {
    new MutationObserver((_changes, observer) => {
      const shown = document.querySelector("[data-visit]");
      if (!shown || shown === old) return;
      observer.disconnect();
      requestAnimationFrame(() => resolve(performance.now() - clicked));
    }).observe(document.body, { subtree: true, childList: true });
    button.click();
  });
}
