import { expect, test } from "@playwright/test";
import { createAccount, post } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { expectBriefly } from "./helpers/briefly";
import { hydrated } from "./helpers/hydrated";
import { measureScripts, scriptBudget } from "./helpers/lesson-scripts";
import { openProgressTable } from "./helpers/progress-page";
import { expectStoredAnswers } from "./helpers/stored-answers";

const lesson = "/en/learn/workqueue";

test("a lesson by keyboard and mouse: quiz, mark, contents, terms, code", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(lesson);

  await test.step("the opening is on the first screen, and the objectives are one click away", async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await expect(page.locator("article p").first()).toBeInViewport({ ratio: 1 });
    const objectives = page.getByRole("group").filter({ hasText: "Learning objectives" });
    await expect(objectives.getByRole("listitem")).toHaveCount(0);
    await objectives.getByText("Learning objectives").click();
    await expect(objectives.getByRole("listitem").first()).toBeVisible();
  });

  await test.step("a quiz is answered by keyboard, explains every option, and is remembered", async () => {
    const question = page.getByRole("group", { name: /Question 1 of 4/ });
    await hydrated(question);
    await question.getByRole("button", { name: "Check" }).click();
    await expect(question.getByRole("status")).toHaveText("Choose an answer first.");

    const options = question.getByRole("radio");
    await options.first().focus();
    await page.keyboard.press("Space");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    const verdict = question.getByText(/^(Correct|Not quite)\.$/);
    await expect(verdict).toBeFocused();
    for (const option of await options.all())
      await expect(option).toHaveAccessibleDescription(/correct/);
    await expectAccessible(question);

    await expectStoredAnswers(page, 1);
    await page.reload();
    await expect(options.first()).toBeChecked();
    await expect(verdict).toBeVisible();

    await question.getByRole("button", { name: "Try again" }).click();
    await expect(options.first()).toBeFocused();
    await expect(options.first()).not.toBeChecked();
  });

  await test.step("pressing the mark records that the lesson was read", async () => {
    const mark = page.getByRole("button", { name: "Mark as read" });
    await hydrated(mark);
    await mark.click();
    await expect(page.getByText("✓ Read")).toBeVisible();
    await page.reload();
    await expect(page.getByText("✓ Read")).toBeVisible();
    await expect(mark).toBeHidden();
  });

  await test.step("the table of contents follows the reader", async () => {
    const contents = page.getByRole("navigation", { name: "On this page" }).first();
    const link = contents.getByRole("link").nth(4);
    const id = (await link.getAttribute("href")) ?? "";
    await link.click();
    await expect(page).toHaveURL(`${lesson}${id}`);
    await expect(contents.locator("[aria-current=location]")).toHaveCount(1);
    await expect(contents.locator("[aria-current=location]")).toHaveAttribute("href", id);
    await expect(page.locator(`h2${id}, h3${id}`)).toBeInViewport();
  });

  await test.step("a term's definition opens from the keyboard and closes with Escape", async () => {
    const term = page.locator("article button[popovertarget]").first();
    const definition = page.locator("[popover]:popover-open");
    await term.focus();
    await page.keyboard.press("Enter");
    await expect(definition).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(definition).toHaveCount(0);
  });

  await test.step("code is copied without its line numbers", async () => {
    const block = page.locator("[data-code]").first();
    const copy = block.getByRole("button", { name: "Copy" });
    await expectBriefly(copy, "Copied", () => copy.click());
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
      await block.locator("pre").textContent(),
    );
  });
});

test("a question that repeats a prediction stays only for a reader who has answered it, and so does their score", async ({
  page,
}) => {
  await createAccount(page.request);
  const answeredAt = Date.now() - 60_000;
  const given = {
    "add-while-processing": "one",
    "missing-done": "stuck",
    "earlier-wins": "five",
    limits: "add-after",
    forget: "history",
  };
  const quizAnswers = Object.entries(given).map(([question, option]) => ({
    lesson: "workqueue",
    question,
    options: [option],
    correct: question !== "limits",
    answeredAt,
  }));
  await post(page.request, "/api/progress/merge", { device: "laptop", quizAnswers });
  await page.goto("/en/progress");
  await openProgressTable(page);
  await expect(page.getByRole("row", { name: /work queue/i }).first()).toContainText("4 of 5");
  await page.goto(lesson);
  await expect(
    page.getByRole("group", { name: /Question 1 of 5/ }).locator("input[value=one]"),
  ).toBeChecked();
});

test("a lesson's scripts are within their budget, as the server sends them", async ({ page }) => {
  const sizes = await measureScripts(page, lesson);
  const total = [...sizes.values()].reduce((sum, bytes) => sum + bytes);
  const list = [...sizes].map(([url, bytes]) => `${bytes} ${url}`).join("\n");
  expect(Math.min(...sizes.values()), list).toBeGreaterThan(0);
  expect(total, list).toBeLessThanOrEqual(scriptBudget);
});

test("a figure that has not started is printed as its text, without empty room", async ({
  page,
}) => {
  await page.goto("/en/learn/informer");
  await page.emulateMedia({ media: "print" });
  const unused = await page
    .locator("[data-figure] > [data-state=waiting]")
    .last()
    .evaluate(
      (figure: HTMLElement) => figure.offsetHeight - figure.querySelector("details")!.offsetHeight,
    );
  expect(unused).toBe(0);
});

test("a lesson counts as read when there was time to read it, not when it was scrolled through", async ({
  page,
}) => {
  await page.clock.install();
  await page.goto("/en/learn/resync");
  const mark = page.getByRole("button", { name: "Mark as read" });
  // The time on the screen is counted from then on.
  await hydrated(mark);
  await mark.scrollIntoViewIfNeeded();
  await page.clock.fastForward("01:00");
  await expect(mark).toBeVisible();
  // A quarter of the minutes that it is said to take.
  await page.clock.fastForward("10:00");
  await expect(page.getByText("✓ Read")).toBeVisible();
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });

  test("the text, its figures' words and its terms are all there", async ({ page }) => {
    await page.goto("/zh/learn/workqueue");
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await expect(page.getByText("图的文字说明")).toBeVisible();
    await page.locator("article button[popovertarget]").first().click();
    await expect(page.locator("[popover]:popover-open")).toBeVisible();
  });
});
