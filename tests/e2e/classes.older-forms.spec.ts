/** An older form never undoes a newer edit. lib/classes/actions/forms tests the rule for each form. */
import { expect, type Page } from "@playwright/test";
import { en as errors } from "@/lib/i18n/messages/class-errors";
import { en as exams } from "@/lib/i18n/messages/class-exams";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as marking } from "@/lib/i18n/messages/class-marking";
import { en as t } from "@/lib/i18n/messages/classes";
import { expectAccessible } from "./helpers/axe";
import { button, confirmDialog, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";

const field = (page: Page, name: string) => page.getByRole("textbox", { name, exact: true });

test("an assignment's dialog saves what was edited, and asks about the same field", async ({
  page,
  classroom,
}) => {
  const terms = { due: "2040-03-02T23:59", points: 10 };
  const { id } = await classroom.act<{ id: string }>("assign", { item: "lab:workqueue", ...terms });
  const row = page.getByRole("row").last();
  const due = page.getByRole("textbox", { name: t.work.due });
  async function editAfter(theirs: object): Promise<void> {
    await button(page, /^Edit · /).click();
    await expect(page.locator('[role="dialog"]:focus-within')).toBeVisible();
    await classroom.act("update-assignment", { assignmentId: id, ...terms, ...theirs });
  }
  await page.goto(`/en${classroom.path}/assignments`);

  await editAfter({ due: "2040-03-09T23:59" });
  await field(page, t.assignments.points).fill("21");
  await confirmDialog(page, t.save);
  await expect(row).toContainText(/Mar 9, 2040.*21/);

  await editAfter({ due: "2040-03-16T23:59", points: 21 });
  await due.fill("2040-03-12T23:59");
  await field(page, t.assignments.points).fill("31");
  await press(page, t.save);
  await expect(page.getByText(errors["edit-conflict"])).toContainText("Due: 2040-03-16 23:59");
  await expectAccessible(page);
  await confirmDialog(page, forms.conflict.theirs);
  await expect(row).toContainText(/Mar 16, 2040.*31/);
});

test("the settings follow the stored values through several saves", async ({ page, classroom }) => {
  const name = page.getByRole("textbox", { name: t.settings.name, exact: true });
  const zone = page.getByLabel(t.settings.timeZone);
  await page.goto(`/en${classroom.path}/settings`);

  await name.fill("Spring");
  await classroom.act("update", { name: "Fall", timeZone: "Asia/Tokyo" });
  await press(page, t.save);
  await expect(zone).toHaveValue("Asia/Tokyo");

  await classroom.act("update", { name: "Winter", timeZone: "Asia/Tokyo" });
  await zone.selectOption("Europe/Rome");
  await page.getByLabel(forms.datesKeep.label).selectOption("moment");
  await press(page, t.save);
  await expect(name).toHaveValue("Winter");
  await expect(zone).toHaveValue("Europe/Rome");
});

test("a new time zone is saved only with an answer about the dates", async ({
  page,
  classroom,
}) => {
  await classroom.act("assign", { item: "lab:workqueue", due: "2040-03-02T23:59" });
  await page.goto(`/en${classroom.path}/settings`);
  await page.getByLabel(t.settings.timeZone).selectOption("Asia/Shanghai");
  await press(page, t.save);
  const question = page.getByLabel(forms.datesKeep.label);
  await expect(question).toBeFocused();

  await question.selectOption("time-of-day");
  await press(page, t.save);
  await expect(question).toHaveCount(0);
  await page.goto(`/en${classroom.path}/assignments`);
  await expect(page.getByRole("row").last()).toContainText(/Mar 2, 2040, 11:59/);
});

test("Weights keeps a colleague's new name, after a save that got no answer too", async ({
  page,
  classroom,
  newPage,
}) => {
  const { weights } = marking;
  const categories = [
    { name: "Homework", weight: 50, kinds: ["lab", "mission"] },
    { name: "Exams", weight: 50, kinds: ["exam"] },
  ];
  await classroom.act("set-categories", { categories });
  const other = await newPage({ storageState: await page.context().storageState() });
  for (const each of [page, other]) await each.goto(`/en${classroom.path}/weights`);
  const name = field(other, weights.name(2));

  await other.route("**/set-categories", (route) => route.fetch().then(() => route.abort()), {
    times: 1,
  });
  await name.fill("Quizzes");
  await press(other, t.save);
  await expect(other.getByText(forms.offline)).toBeVisible();
  await name.fill("Tests");
  await press(other, t.save);
  await expect(other.getByText(t.saved)).toBeVisible();

  const missions = page.getByRole("combobox", { name: weights.kinds["mission"] });
  await missions.selectOption({ label: "Exams" });
  await press(page, t.save);
  await expect(field(page, weights.name(2))).toHaveValue("Tests");
  await expect(missions.locator("option:checked")).toHaveText("Tests");
});

test("an assignment's dialog keeps the date of a section that is no longer chosen", async ({
  page,
  classroom,
}) => {
  const bySection = ["A", "B"].map((section) => ({ section, due: "2040-03-02T23:59" }));
  await classroom.act("assign", { item: "lab:workqueue", bySection });
  await page.goto(`/en${classroom.path}/assignments`);
  await button(page, /^Edit · /).click();
  for (const [section, day] of Object.entries({ A: 11, B: 12 })) {
    await page.getByLabel(t.person.section).selectOption(section);
    await page.getByLabel(`${t.work.due} · ${section}`).fill(`2040-03-${day}T23:59`);
  }
  await confirmDialog(page, t.save);
  await expect(page.getByRole("row").last()).toContainText(/A · Mar 11.*B · Mar 12/);
});

test("an exam's stored draft keeps a newer date, also one from release 1.5", async ({
  page,
  classroom,
}) => {
  const tasks = [{ kind: "question", count: 1, points: 2, pool: ["next-reconcile"] }];
  const exam = { title: "Midterm", timeLimit: 60, times: [{ opens: "2040-04-02T10:00" }], tasks };
  const { id } = await classroom.act<{ id: string }>("save-exam", exam);
  const editPage = `/en${classroom.path}/exams/${id}/edit`;
  const title = field(page, exams.setup.name);
  const opens = field(page, exams.setup.opens);
  async function saveAs(saved: string, choice: string): Promise<void> {
    await press(page, choice);
    await expect(page.getByRole("heading", { name: saved, exact: true })).toBeVisible();
    await page.goto(editPage);
    await expect(title).toBeEnabled();
    await expect(opens).toHaveValue("2040-04-16T10:00");
  }

  await page.goto(editPage);
  await title.fill("Mine");
  const key = await page.evaluate(() =>
    Object.keys(localStorage).find((it) => /form-draft/.test(it)),
  );
  const times = [{ opens: "2040-04-16T10:00" }];
  await classroom.act("save-exam", { ...exam, examId: id, title: "Theirs", times });
  await page.reload();
  await expect(title).toHaveValue("Mine");
  await expect(opens).toHaveValue("2040-04-16T10:00");
  await press(page, t.save);
  await expect(page.getByText(errors["edit-conflict"]).getByRole("listitem")).toHaveText([
    /Theirs/,
  ]);
  await saveAs("Mine", forms.conflict.mine);

  const oldDraft = {
    title: "Kept by 1.5",
    timeLimit: "60",
    needsRoomCode: false,
    times: [{ section: "", opens: "2040-04-02T10:00", closes: "" }],
    tasks: [{ kind: "question", count: "1", points: "2", pool: ["next-reconcile"] }],
  };
  const entry = { key: key!, text: JSON.stringify({ exam: oldDraft }) };
  await page.evaluate((it) => localStorage.setItem(it.key, it.text), entry);
  await page.reload();
  await expect(title).toHaveValue(oldDraft.title);
  await press(page, t.save);
  await expect(page.getByText(forms.conflict.possible)).toContainText("2040-04-16 10:00");
  await opens.fill("2040-04-16T10:00");
  await press(page, t.save);
  await expect(page.getByText(forms.conflict.possible).getByRole("listitem")).toHaveCount(1);
  await saveAs(oldDraft.title, forms.conflict.mine);
});
