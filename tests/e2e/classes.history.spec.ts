import { expect } from "@playwright/test";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as history } from "@/lib/i18n/messages/class-history";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { follow } from "./helpers/controls";
import { test } from "./helpers/fixtures";

test("the history explains a score to the instructor and to the student", async ({
  page,
  newPage,
  classroom,
}) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  for (const name of ["Bob", "Chen", "Dana", "Emre", "Femi"])
    await classroom.act("invite", { name, role: "student" });
  await classroom.act("assign", { item: "lab:workqueue", points: 30, due: "2020-03-01T23:59" });
  await page.goto(`/en${classroom.path}/history`);
  await follow(page, history.allScores(6));
  await follow(page, "Ada");

  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: grades.adjust.override }).click();
  await dialog.getByLabel("Score").fill("24");
  await dialog.getByLabel(grades.adjust.reason).fill("Explained it in person");
  await dialog.getByRole("button", { name: "Save" }).click();
  await page.getByRole("button", { name: grades.adjust.undo }).click();
  await dialog.getByRole("button", { name: grades.adjust.undo }).click();
  await expect(page.getByText("24/30 → 0/30")).toBeVisible();
  await expectAccessibleInBothThemes(page);

  await student.goto(`/en${classroom.path}`);
  await page.goto(`/en${classroom.path}/history`);
  for (const view of [student, page]) {
    await expect(view.getByRole("row").filter({ hasText: "→" })).toHaveText([
      /24\/30 → 0\/30/,
      /0\/30 → 24\/30.*Explained it in person/,
      /No score → 0\/30/,
    ]);
  }
  expect(await student.content()).not.toContain("Femi");
});
