import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { expect, type Locator, type Page } from "@playwright/test";
import type { AxeResults } from "axe-core";

const source = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const allRules = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
const colorRules = ["color-contrast", "link-in-text-block"];

/**
 * Expects axe-core to find nothing on the page as it stands: WCAG 2.2 A and AA, and axe's best practices.
 * The hidden frame in which labs run has no content for people. The page's own policy stays in force: the script is handed
 * over by the browser's debugger, not by a tag.
 *
 * @param scope a part of the page is enough if another test has checked the rest in this state
 */
export async function expectAccessible(scope: Page | Locator, rules = allRules): Promise<void> {
  const isPart = "page" in scope;
  const [page, root] = isPart ? [scope.page(), scope] : [scope, scope.locator(":root")];
  // Next removes the title for a moment after a navigation or a refresh, so this replaces axe's rule.
  await expect(page).toHaveTitle(/\S/);
  // Colours in the middle of a transition are neither the one nor the other.
  await page.waitForFunction(() =>
    document.getAnimations().every((animation) => animation.playState !== "running"),
  );
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(source);
  const violations = await root.evaluate(async (element, runOnly) => {
    const { axe } = window as unknown as {
      axe: { run(context: Node, options: object): Promise<AxeResults> };
    };
    // Axe counts a button that has scrolled under a stage's sticky heading as too small.
    const unstick = new CSSStyleSheet();
    unstick.replaceSync("#workspace-results [data-state] > summary { inset: auto !important }");
    document.adoptedStyleSheets.push(unstick);
    const results = await axe.run(element === document.documentElement ? document : element, {
      runOnly,
      rules: { "document-title": { enabled: false } },
      resultTypes: ["violations"],
      iframes: false,
    });
    document.adoptedStyleSheets.pop();
    return results.violations;
  }, rules);
  const found = violations.flatMap(({ id, help, nodes }) =>
    nodes.map((node) => `${id}: ${help} — ${node.target.join(" ")} — ${node.failureSummary ?? ""}`),
  );
  // The summary of a run shows only the first lines of a failure.
  expect(found, `axe on ${page.url()}: ${found[0]}`).toEqual([]);
}

/** Axe counts a control that has scrolled under the sticky header as too small. */
export async function expectAccessibleFromTop(page: Page): Promise<void> {
  await page.evaluate(() => scrollTo(0, 0));
  await expectAccessible(page);
}

export async function expectAccessibleIn(
  page: Page,
  colorScheme: "light" | "dark",
  rules = allRules,
): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
  await expectAccessible(page, rules);
}

/** A theme changes only colors, so the second one is checked only for those. */
export async function expectAccessibleInBothThemes(page: Page): Promise<void> {
  await expectAccessibleIn(page, "light");
  await expectAccessibleIn(page, "dark", colorRules);
}

/** For a page that is checked in both languages: colors don't depend on the language, so each language takes one theme. */
export const themeOf = { en: "light", zh: "dark" } as const;
