import { expect, test, type Page } from "@playwright/test";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";

const lesson = "learn/kubectl-apply";

function partsOf(page: Page) {
  const stage = page.locator("[data-stage]");
  return {
    stage,
    current: stage.locator("[aria-current=step]"),
    stored: stage.locator("[data-place=etcd] [data-items] > *"),
    section: (id: string) => page.locator(`[data-step=${id}]`),
    async start() {
      await stage.scrollIntoViewIfNeeded();
      await stage.locator("[data-state=running]").waitFor();
    },
    scrollTo: (id: string) => page.locator(`h2#${id}`).evaluate((it) => it.scrollIntoView()),
  };
}

test("a reader follows kubectl apply to the first packet, and breaks the scheduler on the way", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto("/en");
  await page.locator(`main a[href="/en/${lesson}"]`).first().click();
  const { stage, current, stored, section, start, scrollTo } = partsOf(page);

  await test.step("the picture is on the first screen, and follows the text", async () => {
    await expect(stage).toBeInViewport({ ratio: 0.9 });
    await start();
    await scrollTo("request");
    await expect(section("request")).toContainText("deployment.apps/web created");
    await expect(stored).toHaveCount(0);
    await scrollTo("scheduler");
    await expect(current).toHaveAccessibleName("6. Scheduler");
    await expect(stored).toContainText(["Deployment", "ReplicaSet", "Pod"]);
    await expect(section("scheduler")).toContainText("It rejected n1: Insufficient cpu");
    await expect(stage).toBeInViewport({ ratio: 1 });
  });

  await test.step("a switch shows where the chain stops, and works by keyboard", async () => {
    await section("scheduler").locator("summary").focus();
    await page.keyboard.press("Enter");
    await expect(section("scheduler").getByText(/0\/1 +Pending/)).toBeVisible();
    await expect(section("scheduler").locator("mark")).toHaveText("<none>");
    await expect(current).toHaveAccessibleName("6. Scheduler · The chain stops here");
    await expect(stage.getByRole("link", { name: /Never happens/ })).toHaveCount(6);
    await expectAccessibleInBothThemes(page);
  });

  await test.step("later steps do not happen until the switch is off again", async () => {
    await expect(section("scheduler").getByText("It rejected n1")).toBeHidden();
    await scrollTo("ready");
    await expect(section("ready").getByText("A fault prevents this step")).toBeVisible();
    await expect(current).toHaveAccessibleName("6. Scheduler · The chain stops here");
    await scrollTo("scheduler");
    await page.keyboard.press("Enter");
    await expect(section("ready").getByText("A fault prevents this step")).toBeHidden();
    await expect(current).toHaveAccessibleName("6. Scheduler");
  });

  await test.step("the chain leads to the last step", async () => {
    await stage.getByRole("link", { name: "12. First packet" }).click();
    await expect(current).toHaveAccessibleName("12. First packet");
    await expect(section("packet").getByText(/^Hello from web-/)).toBeInViewport();
    await expect(stage.locator("[data-place=n2]")).toContainText("Ready");
    await expect(stage).toBeInViewport({ ratio: 1 });
  });

  await test.step("a prediction is answered, and a link leads on", async () => {
    const answer = page.getByRole("textbox").last();
    await hydrated(answer);
    await answer.fill("0");
    await answer.press("Enter");
    await expect(page.getByText("but it is not on the path")).toBeVisible();
    await section("replicaset").getByRole("link", { name: "work queue" }).click();
    await expect(page).toHaveURL(/\/en\/learn\/workqueue$/);
  });
});

test("on a phone, the picture stays above the step that a link opens", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`/zh/${lesson}#runtime`);
  const { stage, current, section } = partsOf(page);
  await expect(current).toHaveAccessibleName("8. 容器运行时");
  const picture = await stage.boundingBox();
  const heading = await page.locator("#runtime").boundingBox();
  expect(picture!.y + picture!.height, "half the window is left for the text").toBeLessThan(
    844 / 2,
  );
  expect(heading!.y).toBeGreaterThanOrEqual(picture!.y + picture!.height);

  await section("runtime").getByText("写一个不存在的镜像").click();
  await expect(stage).toContainText("链条在这里中断");
  await expect(stage.locator("[data-place=n2]")).toContainText("ImagePullBackOff");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
});

test("without scripts, every step and its failure can be read", async ({ browser, baseURL }) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(`${baseURL}/en/${lesson}`);
  await expect(page.locator("[data-step] [data-break]")).toHaveCount(12);
  const { section } = partsOf(page);
  await section("checks").locator("[data-break] summary").click();
  await expect(
    section("checks")
      .getByText(/User "intern" cannot/)
      .first(),
  ).toBeVisible();
  await context.close();
});
