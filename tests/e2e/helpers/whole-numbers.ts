/** Checks that a phone shows every number whole. */
import { expect, type Page } from "@playwright/test";

const phoneWidths = [390, 320];

/**
 * Runs in the page. It finds each number that an edge cuts, or that breaks across lines. A table may
 * put a number out of view only if it scrolls by whole columns, and is then tried at many positions.
 */
async function listCutNumbers(): Promise<string[]> {
  const found = new Set<string>();
  const snaps = (box: Element): boolean => getComputedStyle(box).scrollSnapType !== "none";

  /** The part of the screen in which a cell can be seen. Undefined for a text that is only for screen readers. */
  function viewOf(element: Element) {
    const view = { left: 0, right: document.documentElement.clientWidth, isSnapping: false };
    for (let box: Element | null = element; box; box = box.parentElement) {
      if (getComputedStyle(box).overflowX === "visible") continue;
      if (box.clientWidth <= 1) return undefined;
      const { left, right } = box.getBoundingClientRect();
      view.left = Math.max(view.left, left);
      view.right = Math.min(view.right, right);
      view.isSnapping ||= snaps(box);
    }
    const name = element.closest("tr")?.firstElementChild;
    if (name && !name.contains(element) && getComputedStyle(name).position === "sticky")
      view.left = name.getBoundingClientRect().right;
    return view;
  }

  function inspect(root: Element): void {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const node = walker.currentNode as Text;
      const parent = node.parentElement!;
      const isShown = parent.checkVisibility() && !parent.closest("pre, code, [colspan]");
      const view = isShown && /\d/.test(node.data) && viewOf(parent);
      if (!view) continue;

      for (const { 0: text, index } of node.data.matchAll(/\b\d+(\.\d+)?(\/[\d.]+|%|\b)/g)) {
        const range = new Range();
        range.setStart(node, index);
        range.setEnd(node, index + text.length);
        const { left, right } = range.getBoundingClientRect();
        const lines = new Set([...range.getClientRects()].map(({ top }) => Math.round(top)));
        const isWhole = left > view.left - 1 && right < view.right + 1 && lines.size <= 1;
        const isOutOfView = right < view.left + 1 || left > view.right - 1;
        if (!isWhole && !(isOutOfView && view.isSnapping)) found.add(`${text} in "${node.data}"`);
      }
    }
  }

  for (const table of document.querySelectorAll("table")) {
    const scroller = table.parentElement!;
    inspect(table);
    if (!snaps(scroller)) continue;
    for (let left = 0; left < scroller.scrollWidth; left += 50) {
      scroller.scrollTo({ left, behavior: "instant" });
      await new Promise(requestAnimationFrame);
      inspect(table);
    }
    scroller.scrollTo({ left: 0, behavior: "instant" });
  }
  return [...found];
}

/** Checks the page's tables at a phone's widths, and restores the window. */
export async function expectWholeNumbers(page: Page): Promise<void> {
  const size = page.viewportSize()!;
  for (const width of phoneWidths) {
    await page.setViewportSize({ width, height: 844 });
    const cut = await page.evaluate(listCutNumbers);
    expect.soft(cut, `${page.url()} at ${width} px: ${cut[0]}`).toEqual([]);
  }
  await page.setViewportSize(size);
}

/**
 * Follows the links from a page to those below its path, and checks one of each kind, in both
 * languages. Resolves to the kinds that have a table, with `*` for an id.
 */
export async function expectWholeNumbersBelow(page: Page, path: string): Promise<string[]> {
  const root = `/en${path}`;
  const pages = new Map([["", root]]);
  const withTables: string[] = [];

  for (const [kind, url] of pages) {
    await page.goto(url);
    const links = await page
      .locator(`a[href^="${root}/"]`)
      .evaluateAll((all: HTMLAnchorElement[]) => all.map(({ pathname }) => pathname));
    for (const link of links) {
      const linked = link.slice(root.length).replaceAll(/[\w-]{20,}/g, "*");
      if (!pages.has(linked) && !linked.endsWith("/sit")) pages.set(linked, link);
    }
    if ((await page.locator("table").count()) === 0) continue;

    withTables.push(kind);
    await expectWholeNumbers(page);
    await page.goto(url.replace("/en/", "/zh/"));
    await expectWholeNumbers(page);
  }
  return withTables;
}
