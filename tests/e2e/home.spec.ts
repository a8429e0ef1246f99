import { expect, test, type Page } from "@playwright/test";
import { smallClusterWords } from "@/cluster/ui/small-cluster/words";
import { en as text } from "@/lib/i18n/messages/home";
import { en as missions } from "@/lib/i18n/messages/missions";
import { en as review } from "@/lib/i18n/messages/daily-review";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { seedProgress } from "./helpers/progress-page";
import { screenOf } from "./helpers/terminal";

const words = smallClusterWords.en;
const phone = { width: 390, height: 844 };
const clusterOf = (page: Page) => page.getByRole("group", { name: words.label });

/** The sum of all layout shifts since the document was loaded. */
function layoutShift(page: Page): Promise<number> {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: "layout-shift", buffered: true });
    const shifts = observer.takeRecords() as unknown as { value: number }[];
    return shifts.reduce((sum, { value }) => sum + value, 0);
  });
}

test("a newcomer breaks the cluster on a phone's first screen, and goes on to fix an incident", async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.clock.install();
  const html = await (await page.goto("/en"))?.text();
  expect(html).toContain(words.ready(6, 7));
  const cluster = clusterOf(page);
  const button = (name: string | RegExp) => cluster.getByRole("button", { name });
  await expect(cluster).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("link", { name: "Start here" })).toBeInViewport();

  await test.step("with reduced motion, nothing moves by itself", async () => {
    await expect(button(words.play)).toBeEnabled();
    await page.clock.runFor(10_000);
    await expect(cluster).toContainText(words.ready(6, 7));
  });

  await test.step("a deleted pod is replaced, and the keyboard keeps its place", async () => {
    await button(/^Delete web-a/).press("Enter");
    await expect(cluster.locator(":focus")).toHaveCount(1);
    await expect(cluster).toContainText(words.ready(7, 7));
    await expect(button(/^Delete web-a/)).toHaveCount(0);
    await expect(cluster.getByRole("status")).toContainText("kubelet started");
  });

  await test.step("a node's pods are replaced on the others, but not while paused", async () => {
    const node = cluster.getByRole("group", { name: "node-2" });
    await button(words.pause).click();
    await node.getByRole("switch").click();
    await page.clock.runFor(10_000);
    await expect(node.getByRole("button", { name: /Unknown/ }).first()).toBeVisible();
    await button(words.play).click();
    await expect(cluster).toContainText(words.ready(7, 7));
    await expect(node.getByRole("button", { name: /^Delete/ })).toHaveCount(0);
  });

  await test.step("the door to fixing leads to a terminal, and to no code", async () => {
    await page.getByRole("link", { name: text.doors.fix.action }).click();
    // The page adds the seed as soon as it runs, so the URL without one is too brief to wait for.
    await expect(page).toHaveURL(/\/en\/missions\/[a-z-]+\?seed=\d+$/);
    await expect(screenOf(page)).toBeAttached();
    const path = new URL(page.url()).pathname;
    await page.goto("/en/missions");
    const card = page.getByRole("listitem").filter({ has: page.locator(`a[href="${path}"]`) });
    await expect(card).toBeVisible();
    await expect(card).not.toContainText(missions.needsCode);
  });
});

test("a returning learner sees Continue and the review first, and the page does not jump", async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.goto("/en/progress");
  await seedProgress(page, { lessons: ["scheduler"], stages: ["reconcile-loop/missing"] });
  const next = page.getByRole("link", { name: /^Continue/ });
  const href = await next.getAttribute("href");

  await test.step("after following a link, and before any module has loaded", async () => {
    await hydrated(next);
    await page.evaluate(() => document.documentElement.removeAttribute("data-returning"));
    await page.locator('header a[href="/en"]').click();
    await expect(page.getByText(text.welcome)).toBeInViewport();
    await page.route("**/_next/**/*.js", (route) => route.abort());
    await page.reload();
    await expect(page.getByText(text.welcome)).toBeInViewport();
    await expect(page.getByRole("link", { name: "Start here" })).toHaveCount(0);
    await page.unroute("**/_next/**/*.js");
  });

  await page.addInitScript(() => {
    // Playwright's own clock would replace the timers and the performance timeline too.
    const now = Date.now.bind(Date);
    Date.now = () => now() + 3 * 86_400_000;
  });
  await page.reload();
  await expect(next).toBeInViewport();
  await expect(page.getByRole("region", { name: review.offer.title })).toBeInViewport({ ratio: 1 });
  await expect(next).toHaveAttribute("href", href ?? "");
  // The cluster repairs itself without being asked.
  await expect(clusterOf(page)).toContainText(words.ready(7, 7));
  expect(await layoutShift(page)).toBeLessThan(0.005);
  await clusterOf(page).getByRole("button", { name: words.pause }).click();
  await expectAccessibleInBothThemes(page);
});

test("the course's page has its sections, and is cached and listed", async ({ page }) => {
  for (const id of ["map", "tracks", "contents", "module-node"]) {
    await page.goto(`/en/course#${id}`);
    await expect(page.locator(`#${id}`)).toBeInViewport();
  }
  await expect(page.locator('header [aria-current="page"]')).toHaveAttribute("href", "/en/course");
  expect((await page.request.get("/en/course")).headers().etag).toMatch(/^W\//);
  expect(await (await page.request.get("/sitemap.xml")).text()).toContain("/en/course</loc>");
});

test("the home page has its sections in order, and features the real outages", async ({ page }) => {
  async function expectOutages(): Promise<void> {
    const links = page.getByRole("region", { name: missions.outages.title }).getByRole("link");
    await expect(links).toHaveCount(4);
    await expect(links.first()).toHaveAccessibleName(/OpenAI/);
    await expect(links.first()).toHaveAttribute("href", "/en/missions/locked-out");
  }
  await page.goto("/en");
  await expectOutages();

  await test.step("a link that looks like a button keeps its label's color on hover", async () => {
    const link = page.getByRole("link", { name: "Start here" });
    const [color, background] = await link.evaluate((element) => {
      const style = getComputedStyle(element);
      return [style.color, style.backgroundColor] as const;
    });
    await link.hover();
    await expect(link).not.toHaveCSS("background-color", background);
    await expect(link).toHaveCSS("color", color);
  });

  await test.step("the five-minute mission and three tracks come before the hard missions", async () => {
    const headings = page.getByRole("main").getByRole("heading", { level: 2 });
    await expect(headings).toContainText([
      text.doors.title,
      text.tracks.title,
      missions.outages.title,
    ]);
    const tracks = page.getByRole("region", { name: text.tracks.title });
    await expect(tracks.getByRole("listitem")).toHaveCount(3);
    await tracks.getByRole("link", { name: /^See all \d+ tracks/ }).click();
    await expect(page.locator("#tracks")).toBeInViewport();
  });

  await test.step("the list of missions features the outages too", async () => {
    await page.goto("/en/missions");
    await expectOutages();
  });
});
