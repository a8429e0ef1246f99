import { expect, type Page } from "@playwright/test";
import { messages } from "@/lib/i18n/messages";
import { en as course } from "@/lib/i18n/messages/course";
import { createAccount } from "./helpers/api";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import { signOut } from "./helpers/sign-out";

// Pages are the same for everybody; who reads them, and what they have done, comes in afterwards.

const { site } = messages.en;
const lesson = "/en/learn/workqueue";
const menuOf = (page: Page, name: string) => page.getByLabel(`${site.account}: ${name}`);
const readMarks = (page: Page) => page.locator("#contents ~ *").getByText(course.contents.read);

test("each reader finds their own name and marks, on every page and on the first paint", async ({
  page,
  context,
  newPage,
}) => {
  await createAccount(page.request, { name: "Ada" });
  await page.goto(lesson);
  await expect(menuOf(page, "Ada")).toBeVisible();
  await expect(page.getByRole("link", { name: site.signIn })).toBeHidden();
  const mark = page.getByRole("button", { name: messages.en.lesson.read.mark });
  await hydrated(mark);
  // A reload could cut it off, and the next browser would look too early.
  await Promise.all([
    page.waitForResponse((answer) => answer.request().postData()?.includes("readAt") === true),
    mark.click(),
  ]);
  await expect(page.getByText(`✓ ${messages.en.lesson.read.done}`)).toBeVisible();

  await test.step("after following a link, and after loading the page anew", async () => {
    await page.getByRole("banner").getByRole("link", { name: site.course }).click();
    await expect(readMarks(page)).toHaveCount(1);
    await page.reload();
    await expect(readMarks(page)).toHaveCount(1);
    await expect(menuOf(page, "Ada")).toBeVisible();
  });

  await test.step("the name is there before any module has loaded", async () => {
    await page.route("**/_next/**/*.js", (route) => route.abort());
    await page.reload();
    await expect(page.locator("header summary").filter({ hasText: "Ada" })).toBeVisible();
    await page.unroute("**/_next/**/*.js");
  });

  await test.step("in another browser of the same account, once it has signed in", async () => {
    const cookies = (await context.cookies()).filter(({ name }) => name.includes("session-token"));
    const there = await newPage({ storageState: { cookies, origins: [] } });
    await there.goto("/en/course");
    await expect(menuOf(there, "Ada")).toBeVisible();
    await expect(readMarks(there)).toHaveCount(1);
    await there.close();
  });

  await test.step("and nothing of it is left for the next person", async () => {
    await page.reload();
    await signOut(page, "Ada");
    await expect(readMarks(page)).toHaveCount(0);
    await createAccount(page.request, { name: "Grace" });
    await page.goto("/en/course");
    await expect(menuOf(page, "Grace")).toBeVisible();
    await expect(readMarks(page)).toHaveCount(0);
  });
});

test("a link is followed within the open page, with a page from memory", async ({ page }) => {
  await page.goto("/en/course");
  await page.evaluate(() => document.documentElement.setAttribute("data-open", ""));
  for (const path of [lesson, "/en/labs/workqueue"]) {
    const answer = page.waitForResponse((response) => response.url().includes(`${path}?_rsc`));
    const link = page.locator(`main a[href="${path}"]:visible`).first();
    await hydrated(link);
    await link.click();
    expect((await (await answer).allHeaders()).etag).toMatch(/^W\//);
    await expect(page).toHaveURL(new RegExp(`${path}$`));
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  }
  await page.goBack();
  await expect(page).toHaveURL(new RegExp(`${lesson}$`));
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await expect(page.locator("html[data-open]")).toHaveCount(1);
});

test("Back and a reload return to the fold that was being read", async ({ page }) => {
  await page.goto("/en/learn/kubelet");
  await hydrated(page.locator("[data-prediction]").first());
  const folds = page.locator("article details:has(> [data-fold])");
  for (const index of [0, 1, 2]) await folds.nth(index).locator("> summary").click();
  await folds.nth(2).evaluate((fold) => fold.scrollIntoView({ behavior: "instant" }));
  // Playwright's own click would scroll to the link first.
  await page.locator('header a[href="/en/missions"]').first().dispatchEvent("click", { button: 0 });
  await expect(folds).toHaveCount(0);
  for (const comeBack of [() => page.goBack(), () => page.reload()]) {
    await comeBack();
    await expect(folds.nth(2).locator("> [data-fold]")).toBeInViewport();
    await expect(folds.first()).toHaveAttribute("open");
  }
});

test("Back returns to a lesson after a link within it", async ({ page }) => {
  await page.goto(lesson);
  await hydrated(page.locator("[data-prediction]").first());
  await page.locator('main nav a[href="#summary"]:visible').click();
  const summary = page.locator("#summary");
  await expect(summary).toBeInViewport();
  await page.locator('header a[href="/en/missions"]').first().dispatchEvent("click", { button: 0 });
  await expect(summary).toHaveCount(0);
  await page.goBack();
  await expect(summary).toBeInViewport();
  await page.goForward();
  await expect(page).toHaveURL("/en/missions");
  await expect(summary).toHaveCount(0);
});
