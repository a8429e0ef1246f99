/** Search, the glossary, tracks, and what search engines and printers get. */
import { gzipSync } from "node:zlib";
import { expect, test, type Page } from "@playwright/test";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { preferPlainEditor } from "./helpers/plain-editor";

async function visit(page: Page, path: string) {
  await page.goto(path);
  await hydrated(
    page
      .locator("header")
      .first()
      .getByRole("button", { name: /Search|搜索/ }),
  );
}

test("search loads on first use, and leads to a heading with the keyboard", async ({ page }) => {
  const bodies: Promise<Buffer>[] = [];
  await visit(page, "/zh/glossary");
  page.on("response", (response) => bodies.push(response.body()));
  await page.keyboard.press("/");
  await page.keyboard.insertText("污点和容忍");
  const option = page.getByRole("option").first();
  await expect(option.locator("mark").first()).toBeVisible();
  await expect(option).toHaveAttribute("href", "/zh/learn/scheduler#node");
  await page.waitForLoadState("networkidle");
  const sizes = (await Promise.all(bodies)).map((body) => gzipSync(body).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(400_000);
  page.removeAllListeners("response");
  await expectAccessibleInBothThemes(page);

  await page.keyboard.press("ArrowDown");
  await expect(option).toHaveAttribute("aria-selected", "false");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Enter");
  await expect(page.locator("#node")).toBeInViewport();
  await expect(page.getByRole("dialog")).toBeHidden();
});

test("search recovers from a failed download, and opens a lab at the stage found", async ({
  page,
}) => {
  await preferPlainEditor(page);
  await visit(page, "/en/about");
  await page.route("**/index.json", (route) => route.abort(), { times: 1 });
  await page.keyboard.press("Control+k");
  await page.keyboard.insertText("combineProposals");
  await page.getByRole("button", { name: "Try again" }).click();
  await page.getByRole("option", { name: /Stage 6 · The complete decision/ }).click();
  await expect(page.getByRole("heading", { name: /^Stage 6 ·/ })).toBeInViewport();
  await page.locator("#workspace-editor textarea").first().waitFor({ state: "attached" });
  await page.getByRole("button", { name: "More", exact: true }).click();
  await expect(page.getByRole("menuitem", { name: "Report a problem" })).toHaveAttribute(
    "href",
    /stage-decide/,
  );
});

test("a track steers Continue, the next link and the progress page until it is left", async ({
  page,
}) => {
  await visit(page, "/en/course");
  await expect(page.getByText(/^A track takes about \d+ to \d+ hours/)).toBeVisible();
  await page.getByRole("link", { name: "Go on call" }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Go on call");
  await expectAccessibleInBothThemes(page);
  await page.getByRole("link", { name: "Start this track" }).click();
  const next = page.getByRole("link", { name: /^Next step/ });
  await expect(next).toHaveAttribute("href", /deploy$/);
  await visit(page, "/en/learn/why-kubernetes");
  await expect(next).toHaveAttribute("href", /pods-come-back$/);
  await page.getByRole("button", { name: "Mark as read" }).click();
  await expect(page.getByRole("button", { name: "Mark as read" })).toBeHidden();

  await visit(page, "/en");
  await expect(page.getByRole("link", { name: /^Continue/ })).toHaveAttribute(
    "href",
    /pods-come-back$/,
  );
  await visit(page, "/en/progress");
  await expect(page.getByRole("region", { name: /Your track/ })).toContainText(/1 of \d+ steps/);
  await expect(page.getByRole("heading", { level: 3, name: /The scheduler/ })).toBeVisible();
  await page.getByRole("button", { name: "Follow the whole course instead" }).click();
  await visit(page, "/en");
  await expect(page.getByRole("link", { name: /^Continue/ })).toHaveAttribute(
    "href",
    "/en/labs/reconcile-loop",
  );
});

test("a mission has a preview image of its own", async ({ request }) => {
  const html = await (await request.get("/en/missions/drain")).text();
  const [, image = ""] = /property="og:image" content="([^"]*)"/.exec(html) ?? [];
  expect(image).toMatch(/\/en\/missions\/drain\/preview\.png$/);
  expect((await request.get(image)).headers()["content-type"]).toBe("image/png");
});

test("a Chinese mission has the site's preview image", async ({ request }) => {
  const html = await (await request.get("/zh/missions/drain")).text();
  expect(html).toMatch(/property="og:image" content="(https?:\/\/[^/]+)?\/preview\.png"/);
});

test("a lesson has metadata and prerequisites, is in the sitemap, and prints only its text", async ({
  page,
  request,
}) => {
  await visit(page, "/en/learn/raft-log");
  const head = (selector: string) => page.locator(`head ${selector}`);
  await expect(head("link[rel=canonical]")).toHaveAttribute("href", /\/en\/learn\/raft-log$/);
  await expect(head("link[hreflang=zh-CN]")).toHaveAttribute("href", /\/zh\/learn\/raft-log$/);
  await expect(page.locator("meta[property='og:description']")).toHaveAttribute(
    "content",
    /majority of disks/,
  );
  const image = await head("meta[property='og:image']").getAttribute("content");
  expect((await request.get(image ?? "")).headers()["content-type"]).toBe("image/png");
  expect(await (await request.get("/sitemap.xml")).text()).toMatch(
    /<loc>http:[^<]*\/zh\/learn\/raft-log<\/loc>/,
  );
  await expect(page.getByText("Before you start:").getByRole("link")).toHaveAttribute(
    "href",
    "/en/learn/raft-election",
  );
  await expect(page.getByRole("link", { name: "Report a problem" })).toHaveAttribute(
    "href",
    /^mailto:.*raft-log$/,
  );

  await page.emulateMedia({ media: "print" });
  await expect(page.getByRole("navigation")).toHaveCount(0);
  await expect(page.locator("#commit")).toBeVisible();
});

test("the footer leads to the glossary, and a term to its explanation", async ({ page }) => {
  await visit(page, "/en/about");
  await page.locator("footer").getByRole("link", { name: "Glossary" }).click();
  await page.getByLabel("Filter terms").fill("调和");
  await expect(page.locator("#reconcile")).toBeVisible();
  await expect(page.locator("#informer")).toBeHidden();
  await page.getByLabel("Filter terms").fill("INFORMER");
  await page.locator("#informer").getByRole("link").click();
  await expect(page).toHaveURL(/\/en\/learn\//);
  await expect(page.locator("article")).toContainText(/informer/i);
});

test("search leads to a term that the glossary's filter hides", async ({ page }) => {
  await visit(page, "/zh/glossary");
  await page.getByRole("main").getByRole("searchbox").fill("informer");
  await expect(page.locator("#token-bucket")).toBeHidden();
  await page.locator("header").first().getByRole("button", { name: "搜索" }).click();
  await page.getByRole("combobox").fill("令牌桶");
  await page.locator('[role="option"][href$="/glossary#token-bucket"]').click();
  await expect(page.locator("#token-bucket:target")).toBeInViewport();
});
