import { expect, test, type Locator, type Page } from "@playwright/test";
import { showFigure } from "@/scripts/dev-tools/show-figure";
import { expectAccessible } from "./helpers/axe";

/** The lesson shows this scene once for each design: two that fail, and then the one that works. */
async function twoSets(page: Page): Promise<Locator> {
  await page.goto("/en/learn/workqueue");
  return page.locator('figure[data-scene="workqueue/two-sets"]');
}

const keysIn = (scene: Locator, place: string) =>
  scene.locator(`[data-place=${place}] [data-items] > *`);

test("a scene plays by itself in the middle of the window, and its items move", async ({
  page,
}) => {
  const scene = (await twoSets(page)).first();
  await showFigure(scene);
  const flew = scene.evaluate(async (frame) => {
    const flies = (animation: Animation) =>
      (animation.effect as KeyframeEffect).getKeyframes().some((key) => "translate" in key);
    const worker = frame.querySelector("[data-place=w1]")!;
    frame.scrollIntoView({ block: "center" });
    while (!worker.getAnimations({ subtree: true }).some(flies))
      await new Promise(requestAnimationFrame);
  });
  await flew;
  await expect(scene.getByRole("button", { name: "Play again" })).toBeVisible();
  await expect(scene.locator("[data-say]")).toContainText("Two workers now create pods");
});

test("a scene that the reader leaves midway shows its end again", async ({ page }) => {
  const scene = (await twoSets(page)).first();
  await showFigure(scene);
  await scene.evaluate((frame) => frame.scrollIntoView({ block: "center" }));
  await expect(scene.getByRole("button", { name: "Pause" })).toBeVisible();

  await page.evaluate(() => scrollTo(0, 0));
  await expect(scene.locator("[data-say]")).toContainText("Two workers now create pods");
});

test("a repair begins at the last frame that it shares with the failure, and steps back to its first", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto("/en/learn/workqueue");
  const repair = page.locator('figure[data-scene="workqueue/backoff"]').last();
  await showFigure(repair);

  await repair.getByRole("button", { name: "Next step" }).click();
  await expect(repair.getByText("5/6")).toBeVisible();

  for (let step = 0; step < 4; step++)
    await repair.getByRole("button", { name: "Previous step" }).click();
  await expect(repair.getByText("1/6")).toBeVisible();
});

test("with reduced motion, a scene shows its end, and the reader steps through it by keyboard", async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const scene = (await twoSets(page)).last();
  await expect(scene.locator("[data-say]")).toContainText("the workers never overlapped");
  const height = () => scene.evaluate((frame) => frame.clientHeight);
  const still = await height();
  await showFigure(scene);
  await expect(scene.getByRole("button", { name: "Play", exact: true })).toBeVisible();

  await scene.getByRole("button", { name: "Next step" }).focus();
  for (let step = 0; step < 3; step++) await page.keyboard.press("Enter");
  await expect(scene.locator("[data-say]")).toContainText("stays out of the list");
  await expect(keysIn(scene, "dirty")).toHaveText(["web"]);
  await expect(keysIn(scene, "queue")).toHaveCount(0);
  await expect(scene.getByText("add(web)")).toBeVisible();
  expect(await height()).toBe(still);
  await expectAccessible(scene);

  await scene.getByText("All steps as text").click();
  await expect(scene.getByRole("listitem").last()).toContainText("The change was not lost");
});
