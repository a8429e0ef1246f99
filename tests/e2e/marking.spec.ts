import { expect, type Page } from "@playwright/test";
import { en as errors } from "@/lib/i18n/messages/class-errors";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as marking } from "@/lib/i18n/messages/class-marking";
import { en as t } from "@/lib/i18n/messages/classes";
import { en as importing } from "@/lib/i18n/messages/mark-import";
import { en as roster } from "@/lib/i18n/messages/roster";
import { en as numbers } from "@/lib/i18n/messages/number-field";
import { gbk } from "../helpers/gbk";
import { expectAccessibleFromTop, expectAccessibleInBothThemes } from "./helpers/axe";
import { exportRows } from "./helpers/classroom";
import { confirmDialog, follow, openDialog, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";

const { column, sheet, weights } = marking;
const classmates = Array.from({ length: 7 }, (_, index) => `Student ${index + 2}`);

const labeled = (page: Page, label: string) => page.getByLabel(label, { exact: true });
const rowOf = (page: Page, name: string) =>
  page.getByRole("row").filter({ has: page.getByRole("link", { name, exact: true }) });

test("an oral check: set up, marked by keyboard, weighted and exported", async ({
  page,
  classroom,
  newPage,
}) => {
  const tia = await newPage();
  const ada = await newPage();
  const home = `/en${classroom.path}`;
  await classroom.enroll(tia.request, "Tia", "assistant");
  await classroom.enroll(ada.request, "Ada");
  for (const name of classmates) await classroom.act("invite", { name, role: "student" });
  await classroom.act("assign", { item: "lab:workqueue", due: "2020-01-01T00:00", points: 10 });

  await test.step("the instructor adds a column with a rubric, and sets weights", async () => {
    await page.goto(`${home}/assignments`);
    await openDialog(page, column.add);
    await labeled(page, column.name).fill("Oral");
    await labeled(page, column.due).fill("2020-03-01T12:00");
    await labeled(page, column.criterion(1)).fill("Explains");
    await labeled(page, column.points(1)).fill("6");
    await press(page, column.addCriterion);
    await expect(labeled(page, column.criterion(2))).toBeFocused();
    await page.keyboard.type("Predicts");
    await labeled(page, column.points(2)).fill("4");
    await page.getByRole("checkbox", { name: column.assistants }).check();
    await confirmDialog(page, column.submit);
    await expect(rowOf(page, "Oral")).toContainText(column.assistantsMark);

    await follow(page, weights.title);
    const categories = [
      { name: "Labs", weight: "40", kind: "Labs and stages" },
      { name: "Orals", weight: "60", kind: "Hand-marked columns" },
    ];
    for (const [index, { name, weight, kind }] of categories.entries()) {
      await press(page, weights.add);
      await labeled(page, weights.name(index + 1)).fill(name);
      await labeled(page, weights.weightOf(index + 1)).fill(weight);
      // Every kind of work starts in the first category.
      await expect(page.getByText(weights.unused(name))).toHaveCount(index);
      await labeled(page, kind).selectOption({ label: name });
      await expect(page.getByText(weights.unused(name))).toHaveCount(0);
    }
    await page.reload();
    await expect(page.getByText(forms.restored)).toBeVisible();
    await labeled(page, weights.weightOf(1)).fill("");
    await page.keyboard.type("40,0");
    await page.keyboard.press("ArrowUp");
    await expect(labeled(page, weights.weightOf(1))).toHaveValue("40,0");
    await press(page, t.save);
    await expect(page.getByText(t.saved)).toBeVisible();
    await expectAccessibleFromTop(page);
  });

  const first = (on: Page) => labeled(on, sheet.field("Explains", 6, "Ada"));

  await test.step("an assistant marks the class without the mouse", async () => {
    await tia.goto(`${home}/assignments`);
    await follow(tia, sheet.title);
    await expect(first(tia)).toBeEditable();
    await first(tia).fill("7");
    await tia.keyboard.press("Enter");
    await expect(rowOf(tia, "Ada")).toContainText(
      sheet.invalid("Explains", numbers.expected(0, 6, 2)),
    );
    await tia.keyboard.press("Escape");
    for (const key of ["5", "Tab", "3", "Tab", ..."Clear", "Enter"]) await tia.keyboard.press(key);
    for (const key of classmates.flatMap(() => ["4", "Tab", "2", "Enter"]))
      await tia.keyboard.press(key);
    await expect(tia.getByText(sheet.progress(8, 8))).toBeVisible();
    await expect(rowOf(tia, "Student 8")).toContainText("6/10");
    await tia.evaluate(() => scrollTo(0, 0));
    await expectAccessibleInBothThemes(tia);
  });

  await test.step("a score is not overwritten unseen, and can be undone", async () => {
    await page.goto(home);
    await rowOf(page, "Ada")
      .getByRole("link", { name: `${t.status.marked} · 8/10` })
      .click();
    await expect(first(page)).toBeFocused();
    await first(tia).fill("1");
    await first(page).fill("6");
    await page.keyboard.press("Enter");
    await expect(rowOf(page, "Ada")).toContainText("9/10");
    await first(tia).press("Enter");
    await expect(rowOf(tia, "Ada")).toContainText(sheet.conflict);
    const asked = tia.waitForEvent("dialog").then(async (dialog) => {
      await dialog.dismiss();
      return dialog.type();
    });
    await tia.getByRole("link", { name: "Ada", exact: true }).click({ noWaitAfter: true });
    expect(await asked).toBe("beforeunload");
    await tia.setViewportSize({ width: 375, height: 667 });
    await rowOf(tia, "Ada").scrollIntoViewIfNeeded();
    await expect(tia.getByText(sheet.conflict)).toBeInViewport({ ratio: 1 });
    await press(tia, forms.conflict.theirs);
    await expect(first(tia)).toHaveValue("6");
    await openDialog(page, `${grades.adjust.undo} · Ada`);
    await confirmDialog(page, grades.adjust.undo);
    await expect(rowOf(page, "Ada")).toContainText("8/10");
  });

  await test.step("the student and the export have the weighted total", async () => {
    await ada.goto(home);
    await expect(ada.getByText(`${weights.total} 48%`)).toBeVisible();
    await expect(ada.getByText(new RegExp(`^${t.table.total} \\d`))).toHaveCount(0);
    const oral = ada.getByRole("row").filter({ hasText: column.kind });
    await expect(oral).toContainText("Explains 5/6");
    await expect(oral).toContainText("Clear");
    await expectAccessibleFromTop(ada);
    await follow(page, t.nav.gradebook);
    expect((await exportRows(page, "short"))[0]).toMatchObject({
      Name: "Ada",
      "Weighted total": "48",
      "Orals (60%)": "80",
      "Oral (10)": "8",
    });
  });
});

test("a typed score survives the Back button, and a tab that is closed offline", async ({
  page,
  classroom,
}) => {
  await classroom.act("invite", { name: "Ada", role: "student" });
  await classroom.act("add-column", { name: "Oral", rubric: [{ name: "Explains", points: 20 }] });
  const score = (on: Page) => labeled(on, sheet.field("Explains", 20, "Ada"));
  await page.goto(`/en${classroom.path}/assignments`);
  await expect(page.getByRole("button", { name: column.add })).toBeEnabled();
  await follow(page, sheet.title);
  await score(page).fill("17");
  const url = page.url();
  const saved = page.waitForResponse("**/mark");
  await page.goBack();
  expect((await saved).ok()).toBe(true);

  const tab = await page.context().newPage();
  await tab.route("**/mark", (route) => route.abort("internetdisconnected"));
  await tab.goto(url);
  await expect(score(tab)).toHaveValue("17");
  await score(tab).fill("9,5");
  await tab.keyboard.press("Enter");
  await expect(rowOf(tab, "Ada")).toContainText(forms.offline);
  await tab.close();

  await page.goto(url);
  await expect(rowOf(page, "Ada")).toContainText(sheet.restored);
  await expect(score(page)).toHaveValue("9,5");
  await press(page, sheet.saveRestored);
  await expect(rowOf(page, "Ada")).toContainText("9.5/20");
});

test("a paper exam's scores are imported from a file, and corrected by pasting", async ({
  page,
  classroom,
}) => {
  const invite = (name: string, studentNumber: string) =>
    classroom.act<{ id: string }>("invite", { name, studentNumber, role: "student" });
  const ada = await invite("Ada", "0027001");
  await invite("张伟", "0027002");
  const rubric = [{ name: "Answers", points: 20 }];
  const { id } = await classroom.act<{ id: string }>("add-column", {
    name: "Paper",
    rubric,
    due: "2020-03-01T00:00",
  });
  await page.goto(`/en${classroom.path}/assignments/${id}/marks`);
  const dialog = page.getByRole("dialog");

  await openDialog(page, importing.title);
  const buffer = gbk("学号;姓名;平时;期中\n27001;Ada;3;17,5\n27002;张伟;4;缺考\n27009;李娜;5;9");
  await labeled(page, importing.file).setInputFiles({
    name: "a.csv",
    mimeType: "text/csv",
    buffer,
  });
  await expect(dialog).toContainText(importing.chooseFirst);
  await labeled(page, importing.scoreColumn("Answers", 20)).selectOption({ label: "期中" });
  await expect(dialog.getByRole("row", { name: "张伟" })).toContainText(
    importing.problems["not-a-number"],
  );
  await expect(dialog.getByRole("row", { name: "李娜" })).toContainText(importing.problems.unknown);
  await expectAccessibleInBothThemes(page);
  await page.setViewportSize({ width: 375, height: 667 });
  const table = await dialog.getByRole("table").boundingBox();
  expect.soft(table!.x + table!.width).toBeLessThan(375);

  await classroom.act("mark", {
    assignmentId: id,
    memberId: ada.id,
    marks: [{ ...rubric[0], score: 12 }],
  });
  await press(page, importing.submit(1, 2));
  await expect(dialog.getByText(errors["marks-changed"])).toBeInViewport();
  await expect(dialog).toContainText("12 → 17.5");
  const popup = await dialog.elementHandle();
  await confirmDialog(page, importing.submit(1, 2));
  // The removed element still has the content with which it faded out.
  expect(await popup!.textContent()).toContain("12 → 17.5");
  await expect(labeled(page, sheet.field("Answers", 20, "Ada"))).toHaveValue("17.5");

  await openDialog(page, importing.title);
  await labeled(page, importing.paste).fill("张伟\t55%\n");
  await press(page, importing.preview);
  await dialog.getByLabel(forms.reason).fill("Sat it on Friday");
  await confirmDialog(page, importing.submit(1, 0));
  await follow(page, t.nav.history);
  await expect(page.getByRole("row", { name: "Sat it on Friday" })).toContainText("张伟");
  await follow(page, t.nav.gradebook);
  await expect(rowOf(page, "张伟")).toContainText("11/20");

  await page.goto(`/en${classroom.path}/assignments/${id}/marks`);
  await openDialog(page, importing.title);
  await labeled(page, importing.paste).fill("Student,ID,Score\nAda,90001,1\n张伟,90002,2");
  await press(page, importing.preview);
  await expect(dialog.getByText(importing.problems.mismatch)).toHaveCount(2);
  await labeled(page, roster.kinds.studentNumber).selectOption({ label: importing.unused });
  await confirmDialog(page, importing.submit(2, 0));
  await expect(labeled(page, sheet.field("Answers", 20, "Ada"))).toHaveValue("1");
  await page.getByRole("button", { name: importing.undo }).click();
  await confirmDialog(page, importing.undo);
  await expect(labeled(page, sheet.field("Answers", 20, "Ada"))).toHaveValue("17.5");
  await expect(labeled(page, sheet.field("Answers", 20, "张伟"))).toHaveValue("11");
});
