import { expect, test, type Page } from "@playwright/test";
import { expectAccessibleIn, themeOf } from "./helpers/axe";
import { withoutTypeScript } from "./helpers/without-typescript";

const paths = [
  "",
  "/course",
  "/learn/workqueue",
  "/labs",
  "/labs/workqueue",
  "/progress",
  "/settings",
  "/sign-in",
  "/sign-up",
  "/about",
  "/no-such-page",
];
const languages = { en: "en", zh: "zh-CN" } as const;
const wide = { width: 1440, height: 900 };
const narrow = { width: 390, height: 844 };
/** A page is loaded at the first size, and resized to the second, at which axe checks it. */
const sizes = { en: [wide, narrow], zh: [narrow, wide] } as const;

async function overflow(page: Page): Promise<number> {
  return page.evaluate(
    () => document.documentElement.scrollWidth - document.documentElement.clientWidth,
  );
}

// One browser window for the four looks of a page: what it keeps of the first visit makes the others cheap.
for (const path of paths) {
  test(`${path || "/"} is accessible and fits, in each language and theme, wide and narrow`, async ({
    page,
  }) => {
    await withoutTypeScript(page);
    for (const locale of ["en", "zh"] as const) {
      await page.setViewportSize(sizes[locale][0]);
      await page.goto(`/${locale}${path}`);
      await expect(page.locator("html")).toHaveAttribute("lang", languages[locale]);
      for (const size of sizes[locale]) {
        await test.step(`/${locale}${path}, ${size.width} px`, async () => {
          await page.setViewportSize(size);
          await expect(page.locator("h1")).toHaveCount(1);
          await expect.poll(() => overflow(page)).toBe(0);
        });
      }
      await expectAccessibleIn(page, themeOf[locale]);
    }
  });
}
