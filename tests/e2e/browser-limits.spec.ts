/** Tests the warnings about unsupported browsers and about Safari deleting stored work. */
import { expect, test } from "@playwright/test";
import { createAccount } from "./helpers/api";
import { preferPlainEditor } from "./helpers/plain-editor";
import { runCommand } from "./helpers/terminal";

test("an old browser is told which versions work, and a current one is not", async ({ page }) => {
  const notice = page.locator("#old-browser");
  await page.goto("/en/about");
  await expect(notice).toBeAttached();
  await expect(notice).toBeHidden();

  // Like Safari 17.3, and none of the site's script files runs.
  await page.addInitScript("delete AbortSignal.any");
  await page.route("**/*.js", (route) => route.abort());
  for (const [locale, title] of Object.entries({ en: "too old", zh: "版本过低" })) {
    await page.goto(`/${locale}/about`);
    await expect(notice).toBeVisible();
    await expect(notice).toContainText(new RegExp(`${title}.*Safari 17\\.4`));
  }
});

test.describe("in Safari", () => {
  test.use({
    userAgent:
      "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.5 Safari/605.1.15",
  });

  test("a guest is reminded each day to back up their work, and does so", async ({ page }) => {
    const reminder = page.getByRole("note").filter({ hasText: "after 7 days" });
    await preferPlainEditor(page);
    await page.goto("/en/labs/workqueue");
    await reminder.getByRole("button", { name: "Remind me tomorrow" }).click();
    await expect(reminder).toBeHidden();

    await page.clock.setSystemTime(Date.now() + 25 * 3_600_000);
    await page.reload();
    await reminder.getByRole("link", { name: "Back up your work" }).click();
    await expect(page.getByText(/^Safari, and every browser on an iPhone/)).toBeVisible();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save all work" }).click();
    expect((await download).suggestedFilename()).toMatch(/^reconcile-work-/);
  });

  test("a guest is warned about reviews and attempts", async ({ page }) => {
    await page.goto("/en/review");
    await expect(page.getByRole("note").filter({ hasText: "deletes your reviews" })).toBeVisible();
    await page.goto("/en/missions/deploy");
    await runCommand(page, "kubectl get nodes");
    await expect(page.getByText("deletes your attempts")).toBeVisible();
  });

  test("an account is not warned about attempts, because it keeps them", async ({ page }) => {
    await createAccount(page.request);
    await page.goto("/en/missions/deploy");
    await runCommand(page, "kubectl apply -f guestbook.yaml", "guestbook created");
    await expect(page.getByText("deletes your attempts")).toBeHidden();
  });
});
