import { expect, test } from "@playwright/test";
import { consoleWords } from "@/cluster/ui/common/words";
import { swappableParts } from "@/cluster/ui/parts";
import { en as text } from "@/lib/i18n/messages/progress";
import { en as workspace } from "@/lib/i18n/messages/workspace";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { referenceOf, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { openProgressTable, seedProgress } from "./helpers/progress-page";
import { claimGuestWork } from "./helpers/sign-up";

test("a guest's map lights up, boots as their cluster, and joins their account", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await preferPlainEditor(page);
  const map = page.getByRole("region", { name: text.map.title });
  const part = (name: string) => map.getByRole("link", { name });
  const boot = page.getByRole("link", { name: text.boot });
  const built = part(`${text.map.built}, ${text.local}`);
  const flag = map
    .getByRole("listitem")
    .filter({ has: page.locator('a[href="/en/learn/service"]') })
    .getByRole("link", { name: "Incident solved: Connection refused" });

  await test.step("the empty map invites, and warns where the work is kept", async () => {
    const html = await (await page.goto("/en/progress"))?.text();
    expect(html).toContain(text.invitation.cluster);
    await expect(part(text.map.start)).toBeInViewport();
    await expect(page.getByText(text.rewards.labs.action)).toBeVisible();
    await expect(page.getByText(text.unread).first()).toBeHidden();
    await expect(boot).toHaveCount(0);
    await page.getByRole("link", { name: text.keep }).click();
    await expect(page.getByText(text.guest.expiry)).toBeInViewport();
  });

  await test.step("a lesson, two stages and an incident each show in their place", async () => {
    const stages = ["mvcc-store/index", "mvcc-store/store", "cluster/connection-refused"];
    await seedProgress(page, { lessons: ["informer"], stages });
    await expect(part("Informer")).toHaveAccessibleName(/: read$/);
    await expect(part("6 of 14 stages")).toHaveAttribute("href", "/en/labs/mvcc-store");
    await expect(flag).toBeVisible();
    await expect(boot).toHaveCount(0);
  });

  await test.step("a lab that passes becomes the learner's part", async () => {
    await page.goto("/en/labs/workqueue");
    await writeFiles(page, referenceOf("workqueue"));
    await page.keyboard.press("Control+Enter");
    await expect(page.getByText(workspace.results.allPassed).first()).toBeVisible();
    await page.getByRole("banner").getByRole("link", { name: text.title }).click();
    await expect(built).toHaveAccessibleName(/^Work queue/);
    await expect(built).toContainText(text.map.yours);
    await expect(page.getByRole("link", { name: /^Continue/ })).toBeInViewport();
    await expectAccessibleInBothThemes(page);
  });

  await test.step("the table is one click away, and all of it fits a phone", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await openProgressTable(page);
    await expect(page.getByRole("row", { name: /work queue/i }).first()).toContainText(text.local);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await page.setViewportSize({ width: 1366, height: 768 });
  });

  await test.step("the cluster runs that part", async () => {
    await boot.click();
    await expect(page.getByText(consoleWords.en.yours(1, swappableParts.length))).toBeVisible();
  });

  await test.step("an account has the same map, and no warning", async () => {
    await createAccount(page.request);
    await page.goto("/en/progress");
    await claimGuestWork(page);
    await expect(flag).toBeVisible();
    await expect(part("6 of 14 stages")).toBeVisible();
    await expect(page.getByText(text.guest.title)).toHaveCount(0);
  });
});
