import { expect } from "@playwright/test";
import { submit } from "./helpers/api";
import { inMinutes } from "./helpers/classroom";
import { test } from "./helpers/fixtures";
import { referenceOf } from "./helpers/lab";
import { expectWholeNumbers, expectWholeNumbersBelow } from "./helpers/whole-numbers";

test("no table of a class cuts a number on a phone", async ({ page, classroom, newPage }) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada Lovelace-Byron", "student", "A");
  await classroom.act("invite", { name: "Bo", section: "B", role: "student" });
  for (const item of ["lab:workqueue", "lesson:informer", "mission:deploy"])
    await classroom.act("assign", { item, due: inMinutes(600) });
  await submit(student.request, referenceOf("workqueue"));
  for (const [name, score, points] of [
    ["Essay on reconciliation", 35.25, 107],
    ["Oral exam", 125.5, 905],
  ] as const) {
    const rubric = [{ name: "Score", points }];
    const column = { name, rubric, due: inMinutes(-600) };
    const { id } = await classroom.act<{ id: string }>("add-column", column);
    const file = btoa(`Name,Score\nAda Lovelace-Byron,${score}`);
    const scores = { assignmentId: id, file };
    const { digest } = await classroom.act<{ digest: string }>("preview-marks", scores);
    await classroom.act("import-marks", { ...scores, digest });
  }

  await page.goto(`/en${classroom.path}`);
  await expect(page.getByRole("cell", { name: /^1\d\d\.75\/1\d{3}$/ })).toBeVisible();
  await expectWholeNumbers(page);

  await classroom.act("set-categories", {
    categories: [
      { name: "Programming assignments", weight: 62.5, kinds: ["lab"] },
      { name: "Everything on paper", weight: 37.5, kinds: ["manual"] },
    ],
  });
  expect(await expectWholeNumbersBelow(page, classroom.path)).toEqual(
    expect.arrayContaining([
      "",
      "/assignments",
      "/assignments/*/marks",
      "/missions/deploy",
      "/students/*",
    ]),
  );
  expect(await expectWholeNumbersBelow(student, classroom.path)).toContain("");
  expect(await expectWholeNumbersBelow(student, "/progress")).toContain("");
});
