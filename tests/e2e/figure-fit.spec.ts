import { expect, test, type Locator, type Page } from "@playwright/test";
import { showFigure } from "@/scripts/dev-tools/show-figure";

const laptop = { width: 1366, height: 768 };
/** A browser's own bars leave this much of that laptop's screen. */
const shortWindow = 650;
const mostControls = 12;
const phone = { width: 390, height: 844 };

for (const locale of ["en", "zh"]) {
  test(`nothing moves while a lesson loads, and every figure fits a laptop's window and a phone's width, with its picture first (${locale})`, async ({
    page,
  }) => {
    // A scene that starts to play moves its items on purpose.
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(`/${locale}/course`);
    const links = await page
      .locator(`a[href^="/${locale}/learn/"]`)
      .evaluateAll((all) => all.map((link) => link.getAttribute("href") ?? ""));
    const header = await page.getByRole("banner").evaluate((it: HTMLElement) => it.offsetHeight);
    await page.addInitScript(recordShifts);
    expect(new Set(links).size).toBeGreaterThan(10);
    let measured = 0;
    for (const [index, lesson] of [...new Set(links)].entries()) {
      // Each lesson is watched in one language and at one width, and each pair of those gets many
      // lessons.
      const isWatched = index % 4 < 2 === (locale === "en");
      await page.setViewportSize(
        isWatched ? { width: index % 2 ? 390 : 1280, height: 800 } : laptop,
      );
      await page.goto(lesson);
      if (isWatched) expect.soft(await shiftsWhileLoading(page), lesson).toEqual([]);

      const figures = await page.locator("article figure:is([data-figure], [data-scene])").all();
      await page.setViewportSize(laptop);
      const onLaptop = [];
      for (const figure of figures) {
        await showFigure(figure);
        onLaptop.push({ figure, large: await measure(figure) });
      }
      await page.setViewportSize(phone);
      for (const { figure, large } of onLaptop) {
        const small = await measure(figure);
        const problems = {
          [`is ${large.height} px high on a laptop`]: large.height > laptop.height - header,
          [`is ${small.height} px high on a phone`]:
            !small.isLarge && small.height > phone.height - header,
          [`opens with ${large.controls} controls`]: large.controls > mostControls,
          [`has a control that ends ${large.controlsEnd} px down`]:
            large.controlsEnd > shortWindow - header,
          "does not use the page's width": large.isLarge && large.width < 1100,
          "is cut off on a laptop": large.isCutOff,
          "is cut off on a phone": small.isCutOff,
          "does not have its picture first": !large.pictureFirst || !small.pictureFirst,
        };
        const found = Object.keys(problems).filter((problem) => problems[problem]);
        expect.soft(found, `${large.name} in ${lesson}`).toEqual([]);
        measured += 1;
      }
    }
    expect(measured).toBeGreaterThan(30);
  });
}

interface LayoutShift extends PerformanceEntry {
  value: number;
  hadRecentInput: boolean;
  sources: { node: Node | null }[];
}

/** Runs in the page, and lists what moves in `window.moved`. */
function recordShifts(): void {
  const moved: string[] = [];
  Object.assign(window, { moved });
  new PerformanceObserver((list) => {
    for (const { value, hadRecentInput, sources } of list.getEntries() as LayoutShift[]) {
      // A font that arrives late may widen a word by a hair. A figure that grows moves half the
      // page.
      if (hadRecentInput || value <= 0.001) continue;
      const texts = sources.map(({ node }) => node?.textContent?.slice(0, 40));
      moved.push(`${value.toFixed(4)} ${texts.join(" | ")}`);
    }
  }).observe({ type: "layout-shift", buffered: true });
}

/** Scrolls through the lesson so that its figures load, and returns what has moved. */
async function shiftsWhileLoading(page: Page): Promise<string[]> {
  for (const figure of await page.locator("figure[data-figure]:visible").all()) {
    await figure.scrollIntoViewIfNeeded();
    await expect(figure.locator("> [data-state=running]")).toBeVisible();
    await expect(figure.getByText(/^(Running the simulation|正在运行模拟)/)).toHaveCount(0);
  }
  await page.locator("#quiz, footer").last().scrollIntoViewIfNeeded();
  return page.evaluate(() => (window as unknown as { moved: string[] }).moved);
}

function measure(figure: Locator) {
  return figure.evaluate(async (frame: HTMLElement) => {
    // Figures redraw themselves one frame after a resize.
    for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame);
    const { top, left, right, width, height } = frame.getBoundingClientRect();
    const content = frame.querySelector(".notranslate")!;
    const [picture, panel] = ["[data-picture]", "[data-panel]"].map((side) =>
      frame.querySelector(side)?.getBoundingClientRect(),
    );
    // The first lesson's loop is as small as a scene, and stays in the text's column.
    const isLarge = ![undefined, "reconcile-loop"].includes(frame.dataset.figure);
    // A pod or a file that can be clicked is a part of the picture.
    const controls = [...frame.querySelectorAll("button, input, select")].filter(
      (control) => isLarge && control.checkVisibility() && !control.closest("[data-picture]"),
    );
    const bottoms = controls.map((control) => control.getBoundingClientRect().bottom - top);
    return {
      controls: controls.length,
      controlsEnd: Math.round(Math.max(0, ...bottoms)),
      name: frame.dataset.figure ?? frame.dataset.scene,
      isLarge,
      width,
      height: Math.round(height),
      isCutOff: left < 0 || right > innerWidth || content.scrollWidth > content.clientWidth,
      pictureFirst:
        !isLarge ||
        (!!picture && !!panel && (picture.right <= panel.left || picture.bottom <= panel.top)),
    };
  });
}
