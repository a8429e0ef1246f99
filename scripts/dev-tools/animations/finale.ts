/** An animation of the first track's finale: `kubectl apply` on a student's parts, and a failover. */
import type { Page } from "@playwright/test";
import { finaleWords } from "@/cluster/ui/finale/words";
import { button } from "@/tests/e2e/helpers/controls";
import { finishTrack } from "@/tests/e2e/helpers/finished-track";
import { preferPlainEditor } from "@/tests/e2e/helpers/plain-editor";
import { centralLabs } from "@/tests/first-track/track";
import { expect, type Recording } from "./recording";

/** The text of a wider page would be hard to read in GitHub's column. */
const viewport = { width: 1280, height: 660 };

export async function recordFinale({ page, locale, hold }: Recording): Promise<void> {
  const words = finaleWords[locale];
  const main = page.locator("[data-main]");
  const title = page.locator("[aria-live] h2");

  async function advance(milliseconds: number): Promise<void> {
    const before = await title.innerText();
    await main.click();
    await expect(title).not.toHaveText(before);
    await page.mouse.move(0, 0);
    await hold(milliseconds);
  }

  await page.setViewportSize(viewport);
  await finishTrack(page);
  await runTests(page);
  await page.goto(`/${locale}/labs/cluster/finale`);
  await expect(main).toContainText("kubectl apply");
  await hold(2500);
  for (let stop = 0; stop < 6; stop++) await advance(2600);

  await button(page, words.open("selectHost()", "select_host.ts")).click();
  await expect(page.getByRole("dialog").locator("mark")).toBeVisible();
  await hold(2400);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();

  await advance(2200);
  await advance(2000);
  await page.locator("[data-choices=answers] input").nth(1).check();
  await hold(1200);
  await advance(2000);
  await advance(3500);
}

/** Runs each lab's tests, as a student has. Otherwise the finale says that each part comes from a draft. */
async function runTests(page: Page): Promise<void> {
  // The results offer the cluster once the files that passed are stored.
  const offer = page.locator('#workspace-results a[href*="/labs/cluster?lab="]');
  await preferPlainEditor(page);
  for (const { id } of centralLabs) {
    await page.goto(`/en/labs/${id}`);
    await page.locator("#workspace-editor textarea:visible").press("ControlOrMeta+Enter");
    await expect(offer.first()).toBeVisible();
  }
}
