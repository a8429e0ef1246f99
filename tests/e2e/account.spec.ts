import { randomUUID } from "node:crypto";
import { expect, test } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { press } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { signOut } from "./helpers/sign-out";

const password = "quartz lantern biscuit meadow";

test("a sign-out that fails says so, and works at the next attempt", async ({ page, context }) => {
  const { site } = messages.en;
  await createAccount(page.request);
  await page.goto("/en/about");
  await page.getByLabel(`${site.account}: Ada`).click();
  const button = page.getByRole("button", { name: site.signOut });
  await hydrated(button);
  await context.setOffline(true);
  await button.click();
  await expect(page.getByText(site.signOutFailed)).toBeVisible();
  await context.setOffline(false);
  await button.click();
  await expect(page.getByRole("link", { name: site.signIn })).toBeVisible();
});

test("on a shared computer, every session ends with the browser", async ({ page, context }) => {
  const { account, site } = messages.en;
  const choice = page.getByRole("checkbox", { name: account.sharedComputer.label });
  const signInLink = page.getByRole("banner").getByRole("link", { name: site.signIn });
  const lasting = async () =>
    (await context.cookies())
      .filter(({ name, expires }) => /^reader$|session-token/.test(name) && expires !== -1)
      .map(({ name }) => name);
  async function restartBrowser(): Promise<void> {
    await page.goto("about:blank");
    for (const { name, expires } of await context.cookies())
      if (expires === -1) await context.clearCookies({ name });
    await page.goto("/en/about");
  }

  await page.goto("/en/sign-up");
  await choice.check();
  await expectAccessible(page);
  const { email, password: own } = await createAccount(page.request);
  expect(await lasting()).toEqual([]);
  await restartBrowser();

  await signInLink.click();
  await expect(choice).toBeChecked();
  await page.getByLabel(account.email, { exact: true }).fill(email);
  await page.getByLabel(account.password, { exact: true }).fill(own);
  await press(page, account.signIn.submit);
  await expect(page.getByLabel(`${site.account}: Ada`)).toBeVisible();
  expect(await lasting()).toEqual([]);

  await page.goto("/en/settings");
  await expect(choice).toBeChecked();
  await choice.uncheck();
  await expect.poll(lasting).toHaveLength(2);
  await choice.check();
  await expect.poll(lasting).toEqual([]);
  await restartBrowser();
  await expect(signInLink).toBeVisible();
});

test("the server sets a shared computer's cookie, and renews it", async ({ page }) => {
  const cookie = /reconcile-shared=1;.*Max-Age=31536000/;
  const cookiesOf = async (path: string) => (await page.request.get(path)).headers()["set-cookie"];
  await page.goto("/en/sign-in");
  const choosing = page.waitForResponse("/api/viewer");
  await page.getByLabel(messages.en.account.sharedComputer.label).check();
  expect(await (await choosing).headerValue("set-cookie")).toMatch(cookie);
  expect(await cookiesOf("/en/sign-in")).toMatch(cookie);
  // A launch from an LMS has no form, so the session's first page renews the cookie.
  await createAccount(page.request);
  expect(await cookiesOf("/en/about")).toMatch(cookie);
});

test("the page after signing up follows a change of language", async ({ page }) => {
  await page.goto(`/en/sign-up?next=${encodeURIComponent("/en/classes/join?code=en")}`);
  const link = page.getByRole("link", { name: messages.en.site.otherLanguage });
  await hydrated(link);
  await link.click();
  await page.getByRole("main").locator("input[name=name]").fill("Ada");
  await page.locator("input[type=email]").fill(`reader-${randomUUID()}@example.org`);
  await page.locator("input[type=password]").fill("nine green kettles");
  await press(page, messages.zh.account.signUp.submit);
  await expect(page).toHaveURL("/zh/classes/join?code=en");
});

test("an account, from its first to its last minute", async ({ page }) => {
  const email = `reader-${randomUUID()}@example.org`;
  // Sent before the scripts have come, the form would load the page again and lose what was typed.
  const html = await (await page.goto("/en/sign-up"))?.text();
  expect(html).toMatch(/<button disabled="" type="submit"[^>]*>Create account/);
  await page.getByLabel("Name").fill("Ada");
  await page.getByLabel("E-mail").fill(email);
  await page.getByLabel("Password").fill("password12");
  await page.getByRole("button", { name: "Create account" }).click();
  await expect(page.getByLabel("Password")).toBeFocused();
  await expect(page.getByLabel("Password")).toHaveAccessibleDescription(
    /appeared in data breaches/,
  );
  await expect(page.getByLabel("Name")).toHaveValue("Ada");

  await page.getByLabel("Password").fill(password);
  await page.getByRole("button", { name: "Create account" }).click();
  await expect(page).toHaveURL(/\/en\/progress$/);
  await expect(page.getByRole("heading", { name: "No submissions yet" })).toBeVisible();
  await expect(page.getByLabel("Account: Ada")).toBeVisible();
  await expectAccessible(page);

  await page.goto("/en/settings");
  // The menu is complete once the page has come alive; labels of its own select are joined to it then, too.
  await expect(page.getByLabel("Account: Ada")).toBeVisible();
  await expectAccessible(page);
  await page.getByLabel("Name").fill("Ada L.");
  await page.getByRole("button", { name: "Save", exact: true }).click();
  await expect(page.getByLabel("Account: Ada L.")).toBeVisible();

  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save all work" }).click();
  expect((await download).suggestedFilename()).toMatch(/^reconcile-work-.*\.json$/);

  const next = "umbrella falcon grocery seventeen";
  await page.getByLabel("Current password").fill("not this one");
  await page.getByLabel("New password").fill(next);
  await page.getByRole("button", { name: "Change password" }).click();
  await expect(page.getByLabel("Current password")).toHaveAccessibleDescription(
    /Incorrect password/,
  );
  await page.getByLabel("Current password").fill(password);
  await page.getByRole("button", { name: "Change password" }).click();
  await expect(page.getByText("Password changed.")).toBeVisible();

  await signOut(page, "Ada L.");

  // A browser that keeps no cookie: next-auth gets a token back that it does not know.
  await hydrated(page.getByRole("link", { name: "Sign in" }));
  await page.getByRole("link", { name: "Sign in" }).click();
  await expect(page).toHaveURL(/\/en\/sign-in\?next=%2Fen%2Fsettings$/);
  await page.route("**/api/auth/csrf", (route) =>
    route.fulfill({ json: { csrfToken: "0".repeat(64) } }),
  );
  await page.getByLabel("E-mail").fill(email);
  await page.getByLabel("Password").fill(next);
  await page.getByRole("button", { name: "Sign in" }).click();
  await expect(
    page.getByRole("alert").filter({ hasText: "rejected the session cookie" }),
  ).toBeVisible();
  await page.unroute("**/api/auth/csrf");
  await page.getByRole("button", { name: "Sign in" }).click();
  await expect(page).toHaveURL(/\/en\/settings$/);
  await signOut(page, "Ada L.");

  await page.goto("/zh/sign-in?next=/zh/settings");
  await page.getByLabel("邮箱").fill(email);
  await page.getByLabel("密码").fill(password);
  await page.getByRole("button", { name: "登录" }).click();
  await expect(page.getByRole("alert").filter({ hasText: "邮箱或密码不正确" })).toBeVisible();
  await page.getByLabel("密码").fill(next);
  await page.getByRole("button", { name: "登录" }).click();
  await expect(page).toHaveURL("/zh/settings");

  const remove = page.getByRole("button", { name: "删除账号" });
  await hydrated(remove);
  await remove.click();
  await expect(page.getByRole("dialog")).toBeVisible();
  await expectAccessible(page);
  await page.getByRole("dialog").getByLabel("当前密码").fill(next);
  await page.getByRole("button", { name: "永久删除" }).click();
  await expect(page.getByText(messages.zh.account.signIn.deleted)).toBeVisible();
  await expect(page.getByRole("banner").getByRole("link", { name: "登录" })).toBeVisible();
});
