import { expect, test, type Page } from "@playwright/test";
import { en as words } from "@/lib/i18n/messages/lecture";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { hydrated } from "./helpers/hydrated";
import { expectStoredAnswers } from "./helpers/stored-answers";
import { commandLine, screenOf } from "./helpers/terminal";

const localStorageOf = (page: Page) => page.evaluate(() => JSON.stringify(localStorage));

test("a clicker starts and blanks the lecture, and printing gives the lesson", async ({ page }) => {
  await page.goto("/en/learn/workqueue/present#3");
  await expect(page.locator("[data-screen]:visible")).toBeFocused();
  await page.keyboard.press("F5");
  await expect(page.locator("html:fullscreen")).toBeAttached();

  const blank = page.getByRole("dialog", { name: words.blank });
  for (const key of [".", "PageDown"]) {
    await page.keyboard.press(".");
    await expect(blank).toBeInViewport({ ratio: 1 });
    await page.keyboard.press(key);
    await expect(blank).toBeHidden();
  }
  await expect(page).toHaveURL(/#3$/);

  const pages = (await page.pdf()).toString("latin1").match(/\/Type\s*\/Page\b/g);
  expect(pages?.length).toBeGreaterThan(5);
  await expect(page.locator("article")).toHaveCount(0);
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("article #rate-limiters")).toBeVisible();
  await expect(page.getByRole("main")).toBeHidden();
});

/** Skips whole screens until one has this element. */
async function skipToScreen(page: Page, selector: string): Promise<void> {
  const shown = page.locator("[data-screen]:visible").locator(selector);
  while ((await shown.count()) === 0) await page.keyboard.press("Shift+ArrowRight");
}

test("the clicker steps a scene whose option has the focus, and reaches the end of long code", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const screen = page.locator("[data-screen]:visible");

  await page.goto("/en/learn/apiserver-chain/present#1");
  await expect(screen).toBeFocused();
  await skipToScreen(page, '[data-scene="handler-chain/how-far"]');
  await screen.getByRole("radio").first().focus();
  for (const key of ["ArrowRight", "Space", "ArrowLeft"]) await page.keyboard.press(key);
  await expect(screen.getByText(/^2\/\d+$/)).toBeVisible();
  await expect(screen.getByRole("radio").first()).toBeChecked();

  await page.goto("/en/learn/workqueue/present#1");
  await expect(screen).toBeFocused();
  await skipToScreen(page, "figcaption:has-text('One worker')");
  await expect(screen.locator("pre")).toHaveCSS("font-size", "24px");
  const at = page.url();
  await page.keyboard.press("PageDown");
  if (page.url() !== at) await page.keyboard.press("PageUp");
  await expect(screen.locator(".line").last()).toBeInViewport({ ratio: 1 });
});

test("a lecturer presents a lesson with a clicker, and nobody's progress changes", async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const screen = page.locator("[data-screen]:visible");
  const press = (key: string) => page.keyboard.press(key);
  const number = () => Number(new URL(page.url()).hash.slice(1));
  const skipTo = (selector: string) => skipToScreen(page, selector);
  const prediction = '[data-prediction="adds-during-work"]';
  const explanation = page.getByText("The list stays empty until");

  await test.step("the lecturer has answered a prediction as a reader", async () => {
    await page.goto("/en/learn/workqueue");
    const answer = page.locator(prediction).locator("input");
    await hydrated(answer);
    await answer.fill("1");
    await answer.press("Enter");
    await expectStoredAnswers(page, 1);
    await page.getByRole("link", { name: words.present, exact: true }).click();
    await expect(screen.getByRole("heading", { level: 1 })).toContainText("The work queue");
  });
  const stored = await localStorageOf(page);
  const writes: string[] = [];
  page.on("request", (request) => request.method() === "GET" || writes.push(request.url()));

  await test.step("a scene steps both ways", async () => {
    await skipTo("[data-scene]");
    await expect(page.getByRole("status").first()).toContainText("Merging duplicates");
    await expect(screen.getByText(/^1\/\d+$/)).toBeVisible();
    for (const key of ["ArrowRight", "Space", "PageDown", "ArrowLeft"]) await press(key);
    await expect(screen.getByText(/^3\/\d+$/)).toBeVisible();
    await expectAccessibleInBothThemes(page);
  });

  await test.step("a prediction waits for the next click, also on a later visit", async () => {
    await skipTo(prediction);
    await expect(explanation).toBeHidden();
    await press("PageDown");
    await expect(explanation).toBeVisible();
    for (const key of ["Shift+ArrowLeft", "Shift+ArrowRight"]) await press(key);
    await expect(screen.locator(prediction)).toBeVisible();
    await expect(explanation).toBeHidden();
    await press("PageDown");
    const at = number();
    await page.reload();
    await expect(screen.locator(prediction)).toBeVisible();
    await expect(explanation).toBeHidden();
    await press("Home");
    await expect(screen.getByRole("heading", { level: 1 })).toBeVisible();
    await page.goBack();
    await expect(screen.locator(prediction)).toBeVisible();
    expect(number()).toBe(at);
  });

  await test.step("the terminal keeps its keys and its cluster, and the clicker moves on", async () => {
    await skipTo("button[data-command]");
    const at = number();
    await screen.getByRole("button", { name: /^Run: kubectl create/ }).click();
    await expect(screenOf(page)).toContainText("web created");
    await commandLine(page).pressSequentially("kubectl get deploy");
    await press("ArrowLeft");
    await press("End");
    expect(number()).toBe(at);
    await press("PageDown");
    await expect(screen.locator("[data-prediction]")).toBeVisible();
    await skipTo("button[data-command]");
    await commandLine(page).press("Enter");
    await expect(screenOf(page)).toContainText(/web\s+0\/1/);
  });

  await test.step("Escape leaves the terminal, and then returns to the section", async () => {
    await press("Escape");
    await expect(screen).toBeFocused();
    expect(await localStorageOf(page)).toBe(stored);
    await expectStoredAnswers(page, 1);
    expect(writes).toEqual([]);
    await press("Escape");
    await expect(page).toHaveURL("/en/learn/workqueue#rate-limiters");
    await expect(page.locator(`${prediction} [data-verdict]`)).toHaveAttribute(
      "data-verdict",
      "right",
    );
  });
});
