import { expect } from "@playwright/test";
import type { LessonQuestions } from "@/lib/content/model/types";
import { declarationsNote } from "@/lib/contract/borrowed-files";
import { messages } from "@/lib/i18n/messages";
import { en as lesson } from "@/lib/i18n/messages/lesson";
import { en as withheld } from "@/lib/i18n/messages/withheld";
import { post } from "./helpers/api";
import { inMinutes } from "./helpers/classroom";
import { button } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";
import { createTestWithServerPerFile } from "./helpers/server-per-file";
import { withoutTypeScript } from "./helpers/without-typescript";

const test = createTestWithServerPerFile();
const questionsUrl = "/en/review/questions/workqueue.json";

test("a quiz gives no answer while an exam asks its question, and locked work is marked", async ({
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const guest = await newPage();
  await classroom.enroll(student.request, "Ada");
  const readQuiz = async () =>
    ((await (await guest.request.get(questionsUrl)).json()) as LessonQuestions).quiz;
  const asked = (await readQuiz())[0]!;

  const tasks = [{ kind: "question", points: 10, pool: [`workqueue/${asked.id}`] }];
  const exam = { title: "Midterm", timeLimit: 60, times: [{ opens: inMinutes(0) }], tasks };
  const { id } = await classroom.act<{ id: string }>("save-exam", exam);
  await post(student.request, `/api${classroom.path}/exams/${id}`, {});

  expect(await readQuiz()).toEqual([]);
  const response = await guest.goto("/en/learn/workqueue");
  expect(await response?.text()).not.toMatch(/correct\\?":true/);
  const question = guest.getByRole("group", { name: /^Question 1 of/ });
  await hydrated(question);
  await question.getByRole("radio").first().check();
  await button(question, lesson.quiz.check).click();
  await expect(question.getByRole("status")).toHaveText(lesson.quiz.withheld);

  const times = [{ opens: inMinutes(-120) }];
  await classroom.act("save-exam", { ...exam, examId: id, times });
  await button(question, lesson.quiz.check).click();
  await expect(question.getByText(/^(Correct|Not quite)\.$/)).toBeFocused();

  await classroom.act("assign", { item: "lab:workqueue", due: inMinutes(600) });
  await student.goto("/en/missions");
  const card = student.getByRole("listitem").filter({ hasText: "Scaling has no effect" });
  await expect(card.getByText(withheld.mark)).toBeVisible();
});

test("a later lab shows the source of a borrowed file, or its declarations while that is withheld", async ({
  classroom,
  newPage,
}) => {
  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  await preferPlainEditor(student);
  await withoutTypeScript(student);
  const option = (name: string) => student.getByRole("option", { name });
  const code = student.getByRole("textbox", { name: /votes\.ts/ });
  async function openList(): Promise<void> {
    const button = student.getByLabel(messages.en.workspace.files.label, { exact: true });
    await hydrated(button);
    await button.click();
  }

  await student.goto("/en/labs/raft-log");
  await expect(student.getByRole("textbox", { name: /log\.ts/ })).toBeVisible();
  await openList();
  await option("votes.ts").click();
  await expect(code).toHaveValue(referenceOf("raft-election")["votes.ts"]!);

  await classroom.act("assign", { item: "lab:raft-election", withholdReference: true });
  await Promise.all([student.waitForResponse(/borrowed\.json/), student.reload()]);
  await expect(code).toHaveValue(/^export declare /m);
  expect(await code.inputValue()).toContain(declarationsNote.en);
});
