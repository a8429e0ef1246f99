import { readFileSync } from "node:fs";
import path from "node:path";
import { expect } from "@playwright/test";
import definition from "@/labs/workqueue/lab";
import { dayMs, toLocalTime } from "@/lib/classes/basics/time";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as insights } from "@/lib/i18n/messages/class-insights";
import { en as plan } from "@/lib/i18n/messages/class-plan";
import { en as syllabus } from "@/lib/i18n/messages/class-syllabus";
import { en as t } from "@/lib/i18n/messages/classes";
import { labSources } from "@/lib/lab-folder/sources";
import { submit } from "./helpers/api";
import { expectAccessibleFromTop, expectAccessibleInBothThemes } from "./helpers/axe";
import { exportRows } from "./helpers/classroom";
import { confirmDialog, follow, openDialog, press, rowOf } from "./helpers/controls";
import { preferPlainEditor } from "./helpers/plain-editor";
import { createTestWithServerPerFile } from "./helpers/server-per-file";
import { withoutTypeScript } from "./helpers/without-typescript";

const test = createTestWithServerPerFile();
const lab = labSources(path.join(import.meta.dirname, "..", "..", "labs", "workqueue"), definition);
const title = definition.title.en;
const { adjust } = grades;

test.use({ viewport: { width: 1366, height: 768 } });

test("a term: planned, graded, exported and copied", async ({ page, classroom, newPage }) => {
  const home = `/en${classroom.path}`;

  await test.step("the whole course is planned over twelve weeks", async () => {
    await page.goto(home);
    await follow(page, plan.title);
    await page.getByLabel(plan.source).selectOption("");
    await page.getByLabel(plan.wholeCourse).check();
    await page.getByLabel(plan.start).fill("2099-01-05");
    await expect(page.getByLabel(t.assignments.penalty)).toHaveValue("100");
    await page.getByLabel(t.assignments.penalty).fill("10");
    await expect(page.getByRole("rowheader", { name: /^Week \d+$/ })).toHaveCount(12);
    await page.getByLabel(`${plan.points} · ${title}`).fill("50");
    await page.getByLabel(`${plan.week} · ${title}`).selectOption(plan.period(1, 1));
    await expect(page.getByLabel(`${plan.week} · ${title}`)).toBeFocused();
    await expectAccessibleFromTop(page);
    await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
    await expect(page.getByRole("row").filter({ hasText: title })).toContainText("Jan 11, 2099");
    await openDialog(page, `${t.edit} · ${title}`);
    await page.getByLabel(t.work.due).fill(toLocalTime(Date.now() - 1.5 * dayMs, "UTC"));
    await confirmDialog(page, t.save);
  });

  await test.step("the lab page shows a student their late score", async () => {
    const student = await newPage();
    await classroom.enroll(student.request, "Ada");
    await submit(student.request, lab.solution);
    await preferPlainEditor(student);
    await withoutTypeScript(student);
    await student.goto("/en/labs/workqueue");
    const bar = student.getByRole("complementary", { name: grades.lab.label });
    await expect(bar).toContainText(`${grades.lab.partial} · ${grades.lab.points(40, 50)}`);
    await student.close();
  });

  await test.step("an override, an excuse and an undo reach the table and the export", async () => {
    const total = page.getByText(new RegExp(`^${t.table.total} \\d`));
    await page.goto(home);
    await expect(page.locator('td[data-status="late-reference"]')).toHaveText("40≈");
    await follow(page, "Ada");
    await openDialog(page, `${adjust.override} · Ada · ${title}`);
    await page.getByRole("textbox", { name: t.work.score }).fill("４５，０");
    await page.getByLabel(adjust.reason).fill("Power cut");
    await confirmDialog(page, t.save);
    await expect(total).toContainText("45/50");
    await openDialog(page, `${adjust.excuse} · Ada · ${title}`);
    await page.getByLabel(adjust.reason).fill("Wrong student");
    await confirmDialog(page, adjust.excuse);
    await expect(total).toContainText("0/0");
    await openDialog(page, `${adjust.undo} · Ada · ${title}`);
    await confirmDialog(page, adjust.undo);
    await expect(total).toContainText("45/50");
    await follow(page, t.nav.gradebook);
    await expect(page.getByRole("link", { name: t.work.overridden })).toHaveText("45*≈");
    await expectAccessibleInBothThemes(page);
    expect(await exportRows(page, "short")).toMatchObject([
      { Name: "Ada", Total: "45", Maximum: "50", Percent: "90", [`${title} (50)`]: "45" },
    ]);
  });

  await test.step("every assignment is extended at once", async () => {
    await follow(page, t.nav.assignments);
    await follow(page, grades.extend.title);
    await page.getByRole("checkbox", { name: "Ada", exact: true }).check();
    await page.getByLabel("Select all").last().check();
    await page.getByLabel(grades.extend.days).fill("3");
    await press(page, grades.extend.submit);
    // Less than full points count only from the new due date, so the form asks first.
    await press(page, forms.anyway);
    await expect(page.getByText(t.saved)).toBeVisible();
    await expectAccessibleFromTop(page);
  });

  await test.step("an assistant sees the work, and nothing that changes it", async () => {
    const assistant = await newPage();
    await classroom.enroll(assistant.request, "Tia", "assistant");
    await assistant.goto(home);
    await expect(assistant.getByRole("link", { name: t.nav.people, exact: true })).toHaveCount(0);
    await assistant.getByRole("link", { name: /^Done · 45\/50/ }).click();
    await expect(assistant.getByRole("button", { name: /^Comment on line/ }).first()).toBeVisible();
    await expect(assistant.getByRole("button", { name: adjust.override })).toHaveCount(0);
  });

  await test.step("the class is copied to the next term", async () => {
    await follow(page, t.nav.settings);
    await expect(page.getByRole("button", { name: t.settings.copySubmit })).toBeEnabled();
    await page.getByLabel(t.settings.copyName).fill("Spring");
    await page.getByLabel(t.settings.firstDue).fill("2098-03-02");
    await press(page, t.settings.copySubmit);
    await expect(page.getByRole("heading", { name: "Spring" })).toBeVisible();
    await expect(page.getByRole("row").filter({ hasText: title })).toContainText("Mar 2, 2098");
  });
});

test("two sections: one plan, their own due dates, and one column", async ({
  page,
  classroom,
  newPage,
}) => {
  const home = `/en${classroom.path}`;
  const ada = await newPage();
  const bo = await newPage();
  await classroom.enroll(ada.request, "Ada", "student", "A");
  await classroom.enroll(bo.request, "Bo", "student", "B");
  await classroom.act("invite", { name: "Cy", role: "student" });

  await test.step("the planner is filled in once", async () => {
    await page.goto(`${home}/plan`);
    await page.getByLabel(plan.source).selectOption("");
    await page.getByLabel(plan.wholeCourse).check();
    await page.getByLabel(plan.start).fill("2099-01-05");
    await page.getByLabel(plan.bySection).check();
    await page.getByLabel(`${plan.weekday} · A`).selectOption("Tuesday");
    await page.getByLabel(`${plan.weekday} · B`).selectOption("Thursday");
    await page.getByLabel(`${plan.time} · B`).fill("18:00");
    await page.getByLabel(`${plan.points} · ${title}`).fill("50");
    await page.getByLabel(`${plan.week} · ${title}`).selectOption(plan.period(1, 1));
    const due = page.getByLabel(`${plan.due} · ${plan.period(1, 1)} · B`);
    await expect(due).toHaveValue("2099-01-08");
    await due.fill("2099-01-09");
    await page.reload();
    await expect(due).toHaveValue("2099-01-09");
    await expectAccessibleFromTop(page);
    await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
    await openDialog(page, `${t.edit} · ${title} · A, B`);
    await expect(page.getByLabel(`${t.work.due} · B`)).toHaveValue("2099-01-09T18:00");
  });

  await test.step("each student sees their section's date", async () => {
    await ada.goto(home);
    await expect(rowOf(ada, title)).toContainText("Jan 6, 2099");
    await bo.goto(home);
    await expect(rowOf(bo, title)).toContainText("Jan 9, 2099");
  });

  await test.step("one column has both scores, and a cell opens the student's own assignment", async () => {
    await submit(ada.request, lab.solution);
    await submit(bo.request, lab.solution);
    await classroom.act("assign", { item: "stage:workqueue:queue" });
    await page.goto(home);
    const heading = page.getByRole("link", { name: title, exact: true });
    await expect(heading).toHaveAttribute("title", /\[A\] Due Jan 6.*\[B\] Due Jan 9/);
    const cells = page.getByRole("link", { name: /^Done · 50\/50/ });
    await expect(cells).toHaveCount(2);
    await expect(page.getByText(grades.notices.gaps)).toHaveCount(0);
    const rows = await exportRows(page, "short");
    expect(rows.map((row) => row[`${title} [B] (50)`])).toEqual(["", "50", ""]);
    const links = await cells.evaluateAll((all) => all.map((link) => link.getAttribute("href")));
    const assignmentIds = links.map((href) => href?.split("?assignment=")[1]);
    expect(new Set(assignmentIds).size).toBe(2);
    await cells.last().click();
    await expect(page.getByRole("heading", { name: `Bo · ${title}`, exact: true })).toBeVisible();
  });

  await test.step("the help page lists the lab once", async () => {
    await follow(page, t.nav.help);
    await expect(page.getByRole("heading", { name: insights.help.tests })).toBeVisible();
    await expect(
      page.locator("option", { hasText: new RegExp(`^${title}( · [AB])?$`) }),
    ).toHaveCount(1);
  });

  await test.step("a copy has the sections of its own term", async () => {
    await follow(page, t.nav.settings);
    await expect(page.getByRole("button", { name: t.settings.copySubmit })).toBeEnabled();
    await page.getByLabel(t.settings.firstDue).fill("2100-03-02");
    await page.getByLabel(t.settings.newSection("B")).fill("Wednesday");
    await press(page, t.settings.copySubmit);
    const rows = page.getByRole("row").filter({ hasText: "Wednesday" });
    await expect(rows.first()).toContainText("Mar 5");
  });
});

test("a range of stages is one row, with a date for each section", async ({ page, classroom }) => {
  for (const section of ["A", "B", "C"])
    await classroom.act("invite", { name: `Student ${section}`, role: "student", section });
  const part = `${title} · stages 3–6`;
  const row = page.getByRole("row").filter({ hasText: part });
  const dueOf = (section: string) => page.getByLabel(`${t.work.due} · ${section}`);
  await page.goto(`/en${classroom.path}/assignments`);

  await test.step("it is assigned in one dialog", async () => {
    await openDialog(page, t.assignments.add);
    await page.getByLabel(t.assignments.item).selectOption("lab:workqueue");
    await page.getByLabel(t.assignments.lastStage).selectOption({ index: 5 });
    await page.getByLabel(t.assignments.firstStage).selectOption({ index: 2 });
    await page.getByLabel(t.person.section).selectOption({ label: t.assignments.eachSection });
    await dueOf("A").fill("2099-01-06T12:00");
    await dueOf("B").fill("2099-01-08T12:00");
    await expectAccessibleFromTop(page);
    await confirmDialog(page, t.assignments.submit);
    await expect(row).toHaveText(/A · Jan 6.*B · Jan 8.*C · –/);
  });

  await test.step("one edit moves two dates", async () => {
    await openDialog(page, `${t.edit} · ${part} · A, B, C`);
    await dueOf("A").fill("2099-01-13T12:00");
    await dueOf("C").fill("2099-01-15T12:00");
    await confirmDialog(page, t.save);
    await expect(row).toHaveText(/A · Jan 13.*B · Jan 8.*C · Jan 15/);
  });

  await test.step("a section with other points gets its own row", async () => {
    await openDialog(page, `${t.edit} · ${part} · A, B, C`);
    await page.getByLabel(t.person.section).selectOption("C");
    await page.getByLabel(t.assignments.points).fill("77");
    await confirmDialog(page, t.save);
    await expect(row).toHaveText([/A · Jan 13.*B · Jan 8/, /Jan 15.*77/]);
  });

  await test.step("removing the shared row leaves that section's", async () => {
    await openDialog(page, `${t.remove} · ${part} · A, B`);
    await confirmDialog(page, t.remove);
    await expect(row).toHaveText([/Jan 15.*77/]);
  });
});

test("an instructor adapts the sample syllabus in a file, and assigns it", async ({
  page,
  classroom,
}) => {
  const points = page.getByLabel(`${plan.points} · ${title}`, { exact: true });
  const refusal = page.getByRole("alert").filter({ hasText: syllabus.refused("fall.yaml") });
  async function upload(text: string): Promise<void> {
    const input = page.getByLabel(syllabus.load);
    await expect(input).toBeEnabled();
    await input.setInputFiles({
      name: "fall.yaml",
      mimeType: "text/yaml",
      buffer: Buffer.from(text),
    });
  }
  await page.goto(`/en${classroom.path}/plan`);

  const saved = await test.step("the sample is edited and saved", async () => {
    await page
      .getByLabel(plan.source)
      .selectOption({ label: syllabus.option(syllabus.sample, 12) });
    await expect(page.getByRole("rowheader", { name: /^Week \d+ · / })).toHaveCount(12);
    await expect(page.getByText(syllabus.missing)).toHaveCount(0);
    await points.fill("77");
    const [download] = await Promise.all([
      page.waitForEvent("download"),
      press(page, syllabus.save),
    ]);
    return readFileSync(await download.path(), "utf8");
  });

  await test.step("a bad file is refused with its line, and an unknown id is named", async () => {
    await page.reload();
    await upload(saved.replace("topic:", "topik:"));
    await expect(refusal).toContainText("Line 2: There is no field “topik”");
    await upload(saved.replace("lesson: etcd", "lesson: etdc"));
    await expect(page.getByText("Week 2: lesson “etdc” (did you mean “etcd”?)")).toBeVisible();
    await expect(refusal).toHaveCount(0);
    await expectAccessibleFromTop(page);
  });

  await test.step("the corrected file becomes the term's assignments", async () => {
    await upload(saved);
    await expect(page.getByText(syllabus.missing)).toHaveCount(0);
    await expect(points).toHaveValue("77");
    await page.getByLabel(plan.start).fill("2099-01-05");
    await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
    await expect(page).toHaveURL(/\/assignments$/);
    const row = page.getByRole("row").filter({ hasText: title }).filter({ hasText: "77" });
    await expect(row).toContainText("Feb 1, 2099");
  });
});
