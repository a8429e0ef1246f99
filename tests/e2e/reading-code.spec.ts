import path from "node:path";
import { expect } from "@playwright/test";
import definition from "@/labs/workqueue/lab";
import { en as help } from "@/lib/i18n/messages/class-help";
import { en as insights } from "@/lib/i18n/messages/class-insights";
import { en as t } from "@/lib/i18n/messages/classes";
import { labSources } from "@/lib/lab-folder/sources";
import { submit } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { inMinutes } from "./helpers/classroom";
import { button, follow } from "./helpers/controls";
import { test } from "./helpers/fixtures";

const lab = labSources(path.join(import.meta.dirname, "..", "..", "labs", "workqueue"), definition);
const source = lab.starter["queue.ts"]!.replace(
  'throw new Error("not written yet: Queue.add");',
  "this.#enqueue(item);",
).replace('throw new Error("not written yet: Queue.len");', 'throw new Error("oops");');
const failedLine = source.split("\n").findIndex((line) => line.includes("oops")) + 1;

test("an instructor reads a student's own lines, and comments with the keyboard", async ({
  page,
  classroom,
  request,
}) => {
  await classroom.act("assign", { item: "lab:workqueue" });
  await classroom.enroll(request, "Ada");
  await submit(request, { ...lab.starter, "queue.ts": source });

  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto(`/en${classroom.path}/help`);
  await follow(page, insights.help.blocked(1));
  await expect(page.getByRole("link", { name: help.queue.showAll })).toBeVisible();
  await page
    .getByRole("group", { name: help.queue.title })
    .getByRole("cell")
    .getByRole("link")
    .click();

  const ownLines = page.locator("[data-own] code");
  await expect(ownLines).toHaveText(["this.#enqueue(item);", 'throw new Error("oops");']);
  await expect(ownLines.first()).toBeInViewport();
  await expect(page.getByText("import type { Clock, GetResult")).toBeHidden();
  // Ada submitted without a draft, so the site has no record of her starter.
  await expect(page.getByText(t.attempt.unknownStarter)).toBeVisible();
  await follow(page, t.attempt.showLine("queue.ts", failedLine));
  await expect(page.locator("#failed-line mark")).toBeInViewport();

  const number = button(page, `Comment on line ${failedLine - 1}`);
  const field = page.getByRole("textbox", { name: /^(Comment on line|Reply)/ });
  await expect(number).toBeEnabled();
  await page
    .getByText(/^Starter code, lines 1–/)
    .first()
    .press("Tab");
  await page.keyboard.press("ArrowUp");
  for (const [width, height] of [
    [1366, 650],
    [360, 640],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(number).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(field).toBeFocused();
    await expect(number).toBeInViewport({ ratio: 1 });
    await expect(button(page, t.attempt.form.send)).toBeInViewport();
    const line = await number.boundingBox();
    const form = await field.boundingBox();
    expect(line!.y + line!.height).toBeLessThan(form!.y);
    await page.keyboard.press("End");
    await page.keyboard.type("Why?");
    await page.keyboard.press("Escape");
  }

  await page.keyboard.press("Enter");
  // Axe counts a line's number that has scrolled under the sticky header as too small.
  await page.evaluate(() => scrollTo(0, 0));
  await expectAccessibleInBothThemes(page);
  await button(page, t.attempt.form.send).press("Enter");
  await expect(page.getByRole("note")).toContainText("Why?Why?");
  await expect(number).toBeFocused();

  await button(page, `Reply · Ada · queue.ts:${failedLine - 1}`).press("Enter");
  await field.fill("Count the queue.");
  await button(page, t.attempt.sendReply).press("Enter");
  await expect(page.getByRole("note")).toHaveCount(2);

  await test.step("on a phone, the class's lists need no scrolling sideways", async () => {
    const expectTablesToFit = async () => {
      await expect(page.getByRole("table").first()).toBeVisible();
      for (const table of await page.getByRole("table").all())
        expect((await table.boundingBox())!.width).toBeLessThan(360);
    };
    await classroom.act("assign", { item: "lab:informer", due: inMinutes(-60) });
    for (const list of ["help", "people"]) {
      await page.goto(`/en${classroom.path}/${list}`);
      await expectTablesToFit();
    }
    await follow(page, "Ada");
    await expect(page.getByRole("heading", { name: "Ada", exact: true })).toBeVisible();
    await expectTablesToFit();
  });
});
