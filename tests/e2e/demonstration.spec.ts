import { expect, test, type Page } from "@playwright/test";
import { demonstrationWords } from "@/cluster/ui/demonstration/words";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { runCommand, screenOf } from "./helpers/terminal";

const words = demonstrationWords.en;
const decisionsOf = (page: Page) =>
  page.getByRole("region", { name: /decided$/ }).getByRole("listitem");
const rowsOf = (page: Page) => screenOf(page).locator("> div");

test("a demonstration's picture follows its decisions, and its tables keep their rows", async ({
  page,
}) => {
  const picture = page.getByRole("figure");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto("/en/labs/cluster?lab=raft-election");

  await test.step("the picture plays by itself, and ends at the present", async () => {
    await expect(picture).toContainText("The cluster at decision");
    await expect(picture).toContainText(words.picture.now);
    await expect(picture).toBeInViewport({ ratio: 1 });
  });

  await test.step("a laptop's terminal has room for 110 columns", async () => {
    await runCommand(page, "printf 'x%.0s' $(seq 110); echo");
    await expect(rowsOf(page).filter({ hasText: /^x{110}/ })).toHaveCount(1);
  });

  await test.step("a wider table scrolls instead of wrapping", async () => {
    await runCommand(page, `echo "NAME$(printf '   COLUMN%.0s' $(seq 15))   LAST"`);
    await expect(rowsOf(page).filter({ hasText: /^NAME.*LAST\s*$/ })).toHaveCount(1);
  });

  await test.step("another file has its own demonstration, whose decisions can be chosen", async () => {
    await page.getByRole("combobox", { name: words.file }).click();
    await page.getByRole("option", { name: "raft.ts" }).click();
    const decision = decisionsOf(page).filter({ hasText: "etcd-1 stepped down" });
    await decision.getByRole("button").click();
    await expect(decision).toHaveAttribute("aria-current", "step");
    await expect(picture.locator('[data-place="etcd-1"] [data-text]').last()).toHaveText(
      "stepped down",
    );
    await expect(button(page, words.picture.play)).toBeVisible();
    await expectAccessibleInBothThemes(page);
  });

  await test.step("a large window is filled", async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await expect.poll(async () => (await picture.boundingBox())!.height).toBeGreaterThan(450);
  });
});

// These have the taller picture, the triangle, and no picture.
for (const lab of ["scheduler", "raft-log", "rolling-update"]) {
  test(`on a phone, the first decision of ${lab} is on the first screen`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`/en/labs/cluster?lab=${lab}`);
    await expect(decisionsOf(page).first().locator("p")).toBeInViewport();
    await screenOf(page).scrollIntoViewIfNeeded();
    await expect(rowsOf(page).filter({ hasText: /^NAME.*(AGE|NODE)\s*$/ })).toHaveCount(1);
    await page.evaluate(() => scrollTo(0, 0));
    await expect(decisionsOf(page).first().locator("p")).toBeInViewport({ ratio: 1 });
    await expect(page.getByText("The cluster at decision")).toHaveCount(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  });
}
