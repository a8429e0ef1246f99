import { expect, test } from "@playwright/test";
import { showFigure } from "@/scripts/dev-tools/show-figure";
import { expectAccessible } from "./helpers/axe";

test("the work queue's figure can be stepped through by keyboard, and taken over at any step", async ({
  page,
}) => {
  await page.goto("/en/learn/workqueue");
  const figure = page.locator("figure").filter({ hasText: "The queue at work" });
  await showFigure(figure);
  const next = figure.getByRole("button", { name: "Next", exact: true });
  const event = figure.getByRole("status");
  await expect(event).toContainText("is added while a worker has it");

  await figure.getByRole("button", { name: "Step through from the start" }).focus();
  await page.keyboard.press("Enter");
  await expect(event).toContainText("A new queue");
  await expect(next).toBeFocused();
  for (let i = 0; i < 6; i++) await page.keyboard.press("Enter");
  await expect(event).toContainText("is added while a worker has it");
  await expect(figure.getByRole("group", { name: "Worker 1" })).toContainText("a");
  await figure.getByRole("button", { name: "Back" }).click();
  await expect(event).toContainText("Worker 2 gets");

  // From here on the story is the reader's own: what the reference solution makes of it.
  await figure.getByRole("button", { name: "Make your own calls" }).click();
  await figure.getByRole("button", { name: "Worker 2: Fails" }).click();
  await expect(event).toContainText("(failure 1): addRateLimited() makes it wait 5 ms");
  await expect(next).toHaveAttribute("aria-disabled", "true");
  await figure.getByRole("button", { name: "Worker 2: get()" }).click();
  await expect(event).toContainText("The queue is empty, so it waits");
  await figure.getByRole("button", { name: "Skip to the next due item" }).click();
  await expect(event).toContainText("5 ms pass");
  await next.click();
  await expect(event).toContainText("Worker 2 is woken");
  await expect(figure.getByRole("group", { name: "processing" })).toContainText("ab");
  await expectAccessible(figure);

  await figure.getByRole("button", { name: "Start over" }).click();
  await expect(event).toContainText("A new queue");
});

test("a file that a layer hides is downloaded all the same", async ({ page }) => {
  await page.goto("/en/learn/cri");
  const figure = page
    .locator("figure")
    .filter({ hasText: "Layers, and the file system that they make" });
  await showFigure(figure);
  const news = figure.getByRole("status");
  await expect(news).toContainText("Is the password out of the image?");

  await figure.getByRole("button", { name: "Delete srv/.env" }).focus();
  await page.keyboard.press("Enter");
  await expect(news).toContainText("Its own layer got a whiteout");
  await expect(figure.getByRole("button", { name: "Delete srv", exact: true })).toBeFocused();

  await figure.getByRole("button", { name: "Save as a layer" }).click();
  await expect(news).toContainText("A node downloads 27 MB, of which a container sees 26 MB");
  await expectAccessible(figure);
});
