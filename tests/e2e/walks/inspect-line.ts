import { expect } from "@playwright/test";
import { keptVisits } from "@/lib/contract/inspection";
import * as messages from "@/lib/i18n/messages/values";
import { button } from "../helpers/controls";
import { findRanMarks } from "../helpers/values";
import type { LabWalker } from "./lab-walker";
import { pickVisible } from "./walk";

/** Opens a test's values, and then those of another line that is marked as having run. */
export async function inspectLine(student: LabWalker, choice: number): Promise<string | false> {
  const { page, results } = student;
  const words = messages[student.locale];
  if (!student.ran) return false;
  await student.show("results");
  const test = await pickVisible(results.locator("li[data-test] > details"), choice);
  if (!test) return false;
  if ((await test.getAttribute("open")) === null) await test.locator("> summary").click();
  await test.locator("> div").waitFor();
  const id = await test.locator("..").getAttribute("data-test");
  if (student.lab.tests.some((each) => each.id === id && each.hidden)) {
    await expect(button(test, words.seeValues)).toHaveCount(0);
    return `${id} is hidden`;
  }
  await button(test, words.seeValues).click();
  const view = page.locator("[data-values]");
  await view.or(page.getByText(words.nothingRan)).waitFor();
  if (!(await view.isVisible())) return `${id} ran nothing`;
  await expect(view).not.toContainText(words.differs);
  if ((await view.getAttribute("data-values")) === "stale") return `${id} is out of date`;

  await student.show("editor");
  if (!(await clickMark(student, choice))) return `${id} has no mark in view`;
  const visits = view.locator("[data-visit]");
  await visits.first().waitFor();
  const status = await view.getByRole("status").innerText();
  // The English text has no digit for "once".
  const total = Number(status.replace(/\D/g, "") || 1);
  await expect(visits).toHaveCount(Math.min(total, 2 * keptVisits));
  await expect(visits.last()).toHaveAttribute("data-visit", String(total));
  const field = view.getByRole("textbox", { name: words.visitNumber });
  if (await field.isVisible()) {
    const number = 1 + (choice % total);
    await field.fill(String(number));
    await field.press("Enter");
    await expect(view.locator(`[data-visit="${number}"]`)).toBeFocused();
  }
  await (await pickVisible(visits.first().locator("summary"), choice))?.click();
  return `${id} ${await view.locator("b").first().innerText()}`;
}

/** Clicks one of the marks that the editor shows without scrolling. */
async function clickMark({ page }: LabWalker, choice: number): Promise<boolean> {
  // Monaco draws its margin in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const points = await findRanMarks(page).evaluateAll((marks) =>
    marks.flatMap((mark) => {
      const box = mark.getBoundingClientRect();
      const x = box.x + box.width / 2;
      const y = box.y + box.height / 2;
      return document.elementFromPoint(x, y) === mark ? { x, y } : [];
    }),
  );
  const point = points[choice % points.length];
  if (point) await page.mouse.click(point.x, point.y);
  return point !== undefined;
}
