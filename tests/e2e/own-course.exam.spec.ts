import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test } from "@playwright/test";
import { stringify } from "yaml";
import { examWords } from "@/cluster/ui/exam/words";
import type { ExamPaper } from "@/lib/contract/exam";
import { en as words } from "@/lib/i18n/messages/class-exams";
import { en as t } from "@/lib/i18n/messages/classes";
import { en as changes } from "@/lib/i18n/messages/course-changes";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount, post } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { createClassroom, inMinutes } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { button, confirmDialog, follow, openDialog, press } from "./helpers/controls";

const sitting = examWords.en;
const { setup, solutions } = words;
const phone = { width: 390, height: 844 };

let course: string;
const writeContent = (file: string, text: string) =>
  writeFileSync(path.join(course, "content", file), text);

/** Writes 100 questions. Only the first has several right options, which are `primes`. */
function writeQuiz(primes: readonly string[]): void {
  const listOptions = (key: readonly string[]) =>
    ["two", "six", "five"].map((id) => ({
      id,
      text: id,
      correct: key.includes(id),
      explanation: "Count.",
    }));
  const questions = [
    { id: "primes", kind: "multiple", prompt: "Which are prime?", options: listOptions(primes) },
    ...Array.from({ length: 99 }, (_, n) => ({
      id: `minus-${n}`,
      prompt: `What is ${n + 2} minus ${n}?`,
      options: listOptions(["two"]),
    })),
  ].map((question) => ({ ...question, examOnly: true }));
  writeContent("math/numbers/quiz.yaml", stringify({ questions }));
}

test.beforeAll(() => {
  course = mkdtempSync(path.join(tmpdir(), "reconcile-exam-"));
  mkdirSync(path.join(course, "content/math/numbers"), { recursive: true });
  writeContent(
    "course.yaml",
    "modules:\n  - { id: math, title: Math, lessons: [{ id: numbers }] }\n",
  );
  writeContent("math/numbers/en.md", "# Numbers\n\nSome numbers are prime.\n");
  writeQuiz(["two", "six"]);
});
test.afterAll(() => {
  stopCommands();
  rmSync(course, { recursive: true, force: true, maxRetries: 10 });
});

test("an instructor asks 100 questions, repairs a key, and releases the solutions", async ({
  browser,
}) => {
  const port = await freePort();
  const baseURL = `http://localhost:${port}`;
  const env = {
    COURSE_DIR: course,
    PORT: port,
    DATA_DIR: path.join(course, "data"),
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };
  const runCommand = (name: string) =>
    startCommand(path.resolve("scripts/reconcile.mjs"), [name], course, env);
  const printed = await runCommand("start").prints("is ready");
  const laptop = await browser.newContext({ baseURL, viewport: { width: 1366, height: 650 } });
  const mobile = await browser.newContext({ baseURL, viewport: phone, hasTouch: true });
  const teacher = await laptop.newPage();
  const student = await mobile.newPage();
  const adminToken = /token:\s+(\S+)/.exec(printed)?.[1];
  await createAccount(teacher.request, { name: "Grace", adminToken });
  const classroom = await createClassroom(teacher.request);
  await classroom.enroll(student.request, "Ada");
  const ada = teacher.getByRole("row", { name: /^Ada/ });

  await test.step("one pool asks them all", async () => {
    await teacher.goto(`/en${classroom.path}/exams/new`);
    await teacher.getByLabel(setup.opens, { exact: true }).fill(inMinutes(0));
    await teacher.getByLabel(setup.needsRoomCode).uncheck();
    await teacher.getByLabel(setup.wholeCourse).check();
    await teacher.getByLabel(setup.count).fill("100");
    await teacher.getByLabel(setup.pointsEach).fill("1");
    await expect(teacher.getByText(setup.pool(100, 100))).toBeVisible();
    await press(teacher, setup.submit);
    await expect(teacher.getByText(solutions.hidden.withheld)).toBeVisible();
  });
  const examUrl = teacher.url();

  await test.step("a student on a phone jumps to a question, and chooses two options", async () => {
    await student.goto(examUrl);
    await expect(student.getByText(sitting.anyOrder)).toBeVisible();
    await expect(student.getByRole("main")).not.toContainText("cluster");
    const { tasks } = await post<ExamPaper>(student.request, examUrl.replace("/en/", "/api/"), {});
    const { number } = tasks.find((task) => task.kind === "question" && task.question.several)!;
    await student.goto(examUrl);
    await button(student, sitting.allTasks(0, 100)).tap();
    await expectAccessible(student);
    await student.getByRole("button", { name: new RegExp(`^${sitting.task(number)} `) }).tap();
    for (const name of ["six", "five", "two", "six"])
      await student.getByRole("checkbox", { name }).tap();
    await expect(student.getByText(sitting.saved)).toBeVisible();
    await student.reload();
    await expect(student.getByRole("checkbox", { checked: true })).toHaveCount(2);
    await expect(button(student, sitting.allTasks(1, 100))).toBeVisible();
    await openDialog(student, sitting.handIn);
    await confirmDialog(student, sitting.handInNow);
  });

  await test.step("publishing the right key leads to its repair", async () => {
    writeQuiz(["two", "five"]);
    const notice = changes.question.key("“Which are prime?” (numbers/primes)");
    await runCommand("update").ends(0, notice);
    // Students in the room may see the exam's page until it closes.
    await teacher.reload();
    await expect(teacher.getByText(changes.changedQuestions(1))).toBeVisible();
    await expect(teacher.getByText(notice)).toBeHidden();
    await follow(teacher, t.edit);
    await teacher.getByLabel(setup.opens, { exact: true }).fill(inMinutes(-120));
    await press(teacher, t.save);
    await expect(ada).toContainText("0/100");
    await expect(teacher.getByText(notice)).toBeVisible();
    await teacher.goto(`/en${classroom.path}/assignments`);
    await openDialog(teacher, `${words.correction.correct} · Which are prime?`);
    await confirmDialog(teacher, t.save);
    await expect(teacher.getByText(notice)).toHaveCount(0);
    // The only question with a right answer is on the last page.
    await teacher.goto(`${examUrl}?results=5`);
    await expect(teacher.getByRole("row", { name: "Which are prime?" })).toContainText("100%");
    await follow(teacher, "Which are prime?");
    await expect(ada).toContainText(`1/1 · ${words.correction.applied["new-key"]}`);
    await expect(button(teacher, `${words.correction.correct} · Which are prime?`)).toBeVisible();
    await follow(teacher, `${words.results.paper} · Ada`);
    await expect(teacher.getByText(words.results.losses).getByRole("link")).toHaveCount(99);
  });

  await test.step("the student sees the solutions only after Release", async () => {
    await student.reload();
    await expect(student.getByText(sitting.resultsLater.withheld)).toBeVisible();
    await teacher.goto(examUrl);
    await openDialog(teacher, solutions.release);
    await confirmDialog(teacher, solutions.release);
    await expect(student.getByText(sitting.score(1, 100))).toBeVisible();
    await expect(student.getByRole("checkbox", { checked: true })).toHaveCount(2);
  });

  await test.step("a make-up and the next exam warn of the released answers", async () => {
    await teacher.setViewportSize(phone);
    await ada.getByRole("rowheader").evaluate((cell) => cell.scrollIntoView({ block: "center" }));
    await expect(button(teacher, `${words.makeUp.title} · Ada`)).toBeInViewport({ ratio: 1 });
    await openDialog(teacher, `${words.makeUp.title} · Ada`);
    await expect(teacher.getByText(words.makeUp.released)).toBeVisible();
    await teacher.goto(`/en${classroom.path}/exams/new`);
    await press(teacher, setup.add.question);
    await teacher.getByText(setup.pool(1, 0)).click();
    await teacher.getByLabel(setup.allOf("Math")).check();
    await expect(teacher.getByText(setup.releasedPool(100))).toBeVisible();
  });
  await Promise.all([laptop.close(), mobile.close()]);
});
