import { expect, type Page } from "@playwright/test";
import { examWords } from "@/cluster/ui/exam/words";
import type { ExamPaper } from "@/lib/contract/exam";
import { en as words } from "@/lib/i18n/messages/class-exams";
import { en as forms } from "@/lib/i18n/messages/class-forms";
import { en as missions } from "@/lib/i18n/messages/class-missions";
import { en as t } from "@/lib/i18n/messages/classes";
import { en as lesson } from "@/lib/i18n/messages/lesson";
import { post } from "./helpers/api";
import { expectAccessible, expectAccessibleFromTop } from "./helpers/axe";
import { inMinutes } from "./helpers/classroom";
import { button, confirmDialog, follow, openDialog, press, rowOf } from "./helpers/controls";
import { createTestWithServerPerFile } from "./helpers/server-per-file";

const test = createTestWithServerPerFile();
const sitting = examWords.en;
const { setup } = words;
const title = "Midterm";

test.use({ viewport: { width: 1366, height: 768 } });

test("a student contests a quiz's question, which gets full credit before its solution is released", async ({
  page: teacher,
  request: other,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const assistant = await newPage();
  await classroom.enroll(student.request, "Ada");
  await classroom.enroll(other, "Linus");
  await classroom.enroll(assistant.request, "Tia", "assistant");
  const source = "workqueue/add-while-processing";
  const settings = {
    title,
    timeLimit: 60,
    tasks: [{ kind: "question", points: 10, pool: [source] }],
  };
  const { id: examId } = await classroom.act<{ id: string }>("save-exam", {
    ...settings,
    solutions: "withheld",
    times: [{ opens: inMinutes(0) }],
  });
  const examUrl = `/en${classroom.path}/exams/${examId}`;
  async function comment(page: Page, text: string): Promise<void> {
    await openDialog(page, t.attempt.form.add);
    await page.getByRole("dialog").getByRole("textbox").fill(text);
    await confirmDialog(page, t.attempt.form.send);
    await expect(page.getByRole("note").filter({ hasText: text })).toBeVisible();
  }
  await student.goto(examUrl);
  await press(student, sitting.start);
  await expect(student.getByRole("radio")).toHaveCount(4);

  await assistant.goto(examUrl);
  await assistant.getByPlaceholder(t.table.searchHint).fill("linus");
  await press(assistant, t.table.apply);
  await expect(rowOf(assistant, "Ada")).toHaveCount(0);
  await openDialog(assistant, `${missions.extraTime} · Linus`);
  await assistant.getByLabel(missions.extraMinutes).fill("5");
  await assistant.getByLabel(forms.reason).fill("Broken laptop");
  await confirmDialog(assistant, t.save);

  await classroom.act("save-exam", { ...settings, examId, times: [{ opens: inMinutes(-120) }] });
  await expect(student.getByText(sitting.resultsLater.withheld)).toBeVisible();
  await follow(student, sitting.ask);
  await comment(student, "No option <b>fits</b>.");
  await expectAccessibleFromTop(student);

  await teacher.goto(`/en${classroom.path}/help`);
  await rowOf(teacher, "Ada").getByRole("link", { name: title }).click();
  await teacher.getByRole("textbox", { name: t.attempt.reply }).fill("You are right.");
  await press(teacher, t.attempt.sendReply);
  await expect(teacher.getByRole("note").filter({ hasText: "You are right." })).toBeVisible();
  await follow(teacher, title);
  await openDialog(
    teacher,
    `${words.correction.correct} · A worker is reconciling default/web. Meanwhile three events…`,
  );
  await teacher.getByLabel(words.correction.fields.label).selectOption("full-credit");
  await confirmDialog(teacher, t.save);
  await openDialog(teacher, words.solutions.release);
  await expect(teacher.getByText(words.solutions.waiting("Linus"))).toBeVisible();
  await confirmDialog(teacher, words.solutions.release);
  await teacher.getByText(`${t.nav.history} · 5`).click();
  await expect(teacher.getByRole("row", { name: "Broken laptop" })).toContainText("Tia");
  const csv = await teacher.getByRole("link", { name: words.export }).getAttribute("href");
  expect(await (await teacher.request.get(csv!)).text()).toMatch(
    new RegExp(`,${source}\\s+Ada,.*,10\\s`),
  );

  await student.reload();
  await expect(student.getByText("You are right.")).toBeVisible();
  await expect(student.getByText("10/10")).toBeVisible();
  await follow(student, title);
  await expect(student.getByText(sitting.changed["full-credit"])).toBeVisible();
  // Nobody has confirmed the key, so the student must not learn it as the right answer.
  await expect(student.getByText("no answer is marked as right")).toBeVisible();
  await expect(student.getByText(lesson.quiz.optionRight, { exact: true })).toHaveCount(0);
});

test("a closed exam opens on its worst question, whose key the instructor corrects there", async ({
  page: teacher,
  request: other,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  await teacher.setViewportSize({ width: 1366, height: 650 });
  const pool = ["workqueue/add-while-processing", "workqueue/missing-done"];
  const settings = {
    title,
    timeLimit: 60,
    needsRoomCode: true,
    solutions: "after-close",
    tasks: [{ kind: "question", count: 2, points: 10, pool }],
  };
  const { id: examId } = await classroom.act<{ id: string }>("save-exam", {
    ...settings,
    needsRoomCode: false,
    solutions: "after-make-ups",
    times: [{ opens: inMinutes(0) }],
  });
  const path = `${classroom.path}/exams/${examId}`;
  const disputed = /once a timeout has passed/;
  // Everybody gets full credit for the other question, and Ada chooses the disputed option.
  for (const name of ["Ada", "B", "C", "D", "E", "F", "G", "H"]) {
    const client = name === "Ada" ? student.request : other;
    await classroom.enroll(client, name);
    const { standing, tasks } = await post<ExamPaper>(client, `/api${path}`, {});
    const answers = tasks.flatMap((task) => {
      const options = task.kind === "question" ? task.question.options : [];
      const chosen = options.filter(({ text }) => name === "Ada" && disputed.test(text.en));
      return chosen.map(({ id }) => ({ taskId: task.id, option: id, answeredAt: Date.now() }));
    });
    await client.put(`/api${path}`, { data: { sittingId: standing.sittingId, answers } });
  }
  await classroom.act("correct-entry", { examId, source: pool[0], correction: "full-credit" });
  await teacher.goto(`/en${path}`);
  await expect(teacher.getByRole("link", { name: words.results.show })).toBeVisible();
  await expect(teacher.getByText(disputed)).toHaveCount(0);
  await classroom.act("save-exam", { ...settings, examId, times: [{ opens: inMinutes(-120) }] });

  await teacher.reload();
  const results = teacher.getByRole("table").first();
  const worst = results.getByRole("row").nth(1);
  const choice = worst.getByRole("listitem").filter({ hasText: disputed });
  await expect(choice).toBeInViewport({ ratio: 1 });
  await expect(choice).toHaveText(/^1/);
  await expect(worst).toContainText(words.results.checkKey);
  await expect(teacher.getByText(words.code.replace)).toHaveCount(0);
  await expect(teacher.getByText(words.code.project)).toHaveCount(0);
  await expect(teacher.getByRole("heading", { name: setup.tasks })).toHaveCount(0);
  await expectAccessibleFromTop(teacher);

  const dialog = teacher.getByRole("dialog");
  await worst.getByRole("button").click();
  await dialog.getByRole("checkbox", { name: disputed }).check();
  await expect(dialog.getByRole("checkbox", { checked: true })).toHaveCount(2);
  await expect(dialog.getByText(forms.secretReasonHint)).toBeAttached();
  await expectAccessible(dialog);
  await confirmDialog(teacher, t.save);
  await expect(choice).toContainText(words.results.verdicts.right);
  await teacher.getByText(`${t.nav.history} · 4`).click();
  await expect(teacher.getByRole("row", { name: /^Key corrected/ })).toContainText(
    /Key now: .* or /,
  );

  await student.goto(`/en${path}`);
  await expect(student.getByText(sitting.score(20, 20))).toBeVisible();
  const question = student.getByRole("group").filter({ hasText: disputed });
  await expect(question.getByText(lesson.quiz.optionRight, { exact: true })).toHaveCount(2);
  await expect(question.getByText(lesson.quiz.wrong)).toHaveCount(0);

  // Undoing the full credit lowers eight scores, whose list is longer than the dialog.
  await results.getByRole("row").nth(2).getByRole("button").click();
  await dialog.getByLabel(words.correction.fields.label).selectOption("none");
  await button(dialog, t.save).click();
  await expect(dialog.getByText("If you confirm, 8 scores fall.")).toBeVisible();
  await expect(dialog.getByText("Ada ·")).toBeInViewport();
  await expect(button(dialog, forms.anyway)).toBeInViewport({ ratio: 1 });
  await confirmDialog(teacher, forms.anyway);
  await expect(rowOf(teacher, "Ada")).toContainText("10/20");
});
