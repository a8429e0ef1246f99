/**
 * Measures the height of each figure of a running site, in the course's languages and at each width of `roomSteps`,
 * and writes it to labs/figure-room.json. Lessons reserve that height until the figure has loaded.
 */
import { writeFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { getLanguages } from "@/lib/content/languages";
import { projectPath } from "@/lib/content/files/root";
import { readText } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { columnSteps, pageSteps } from "@/lib/ui/mdx/room-steps";
import { launchChromium } from "../../dev-tools/chromium";
import { showFigure } from "../../dev-tools/show-figure";

/** Widths of a frame in rem: in a window of 320 pixels, and in a lesson's full column. */
const narrowest = 17.875;
const widest = 38.125;
/** The width of a frame that fills the page, and the narrowest window in which a frame leaves the column, in rem. */
const fullPage = 74.875;
const firstWideWindow = 58;

const file = projectPath("labs", "figure-room.json");
const heightsByFigure = JSON.parse(readText(file) ?? "{}") as Record<
  string,
  Record<string, number[]>
>;

export default async function main(site: string, named: readonly string[]): Promise<void> {
  const browser = await launchChromium();
  const page = await browser.newPage();
  try {
    for (const locale of await getLanguages()) {
      for (const lesson of named.length > 0 ? named : await listLessons(page, site, locale))
        await measure(page, site, locale, lesson);
    }
  } finally {
    await browser.close();
  }
  const sorted = Object.entries(heightsByFigure).sort(([a], [b]) => a.localeCompare(b));
  writeFileSync(
    file,
    `{\n${sorted.map(([name, heights]) => `  ${JSON.stringify(name)}: ${JSON.stringify(heights)}`).join(",\n")}\n}\n`,
  );
}

async function listLessons(page: Page, site: string, locale: string): Promise<string[]> {
  await page.goto(`${site}/${locale}/course`);
  const links = await page
    .locator(`a[href^="/${locale}/learn/"]`)
    .evaluateAll((all) => all.map((link) => link.getAttribute("href")?.split("/").at(-1) ?? ""));
  return [...new Set(links)];
}

async function measure(page: Page, site: string, locale: Locale, lesson: string): Promise<void> {
  await page.setViewportSize({ width: 1280, height: 900 });
  await page.goto(`${site}/${locale}/learn/${lesson}`);
  for (const figure of await page.locator("article figure[data-figure]").all()) {
    const name = (await figure.getAttribute("data-figure")) ?? "";
    await showFigure(figure);
    const wide = await figure.evaluate((it) => it.closest("[data-wide-figure]") !== null);
    (heightsByFigure[name] ??= {})[locale] = [
      ...(await measureRanges(figure, [narrowest, ...columnSteps.slice(1), widest], 0)),
      ...(wide ? await measureRanges(figure, [...pageSteps, fullPage], firstWideWindow) : []),
    ];
    console.log(lesson, locale, name, ...(heightsByFigure[name]?.[locale] ?? []));
  }
}

/**
 * Returns a height for each range between two widths in rem (16 pixels). A figure may get shorter or
 * taller as it widens, so the greater of the two heights counts.
 */
async function measureRanges(
  frame: Locator,
  widths: readonly number[],
  minWindowWidth: number,
): Promise<number[]> {
  const heights: number[] = [];
  for (const width of widths) heights.push(await heightAt(frame, width * 16, minWindowWidth * 16));
  return heights.slice(1).map((height, step) => Math.max(height, heights[step] ?? 0));
}

/**
 * Widens the window until the frame has this width. Returns the figure's height once that has been
 * stable for ten frames.
 */
async function heightAt(frame: Locator, width: number, minWindowWidth: number): Promise<number> {
  let window = Math.max(width, minWindowWidth);
  for (let missing = 1, before = 0; missing > 0; window += missing) {
    await frame.page().setViewportSize({ width: window, height: 900 });
    const frameWidth = await frame.evaluate((it) => it.clientWidth);
    // A frame inside another box, such as a prediction, never reaches the column's full width.
    missing = frameWidth === before ? 0 : width - frameWidth;
    before = frameWidth;
  }
  return frame.locator("> [data-state]").evaluate(async (body: HTMLElement) => {
    body.style.minBlockSize = "0";
    let before = 0;
    let stableFrames = 0;
    while (stableFrames < 10) {
      await new Promise(requestAnimationFrame);
      stableFrames = body.offsetHeight === before ? stableFrames + 1 : 0;
      before = body.offsetHeight;
    }
    body.style.minBlockSize = "";
    return before;
  });
}
