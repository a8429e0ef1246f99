import { appendFileSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test, type Page } from "@playwright/test";
import { examWords } from "@/cluster/ui/exam/words";
import { writeFileAtomic } from "@/lib/files";
import { messages } from "@/lib/i18n/messages";
import * as staff from "@/lib/i18n/messages/class-exams";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { createClassroom, inMinutes } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { button, confirmDialog, openDialog } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { expectStoredAnswers } from "./helpers/stored-answers";

const prediction = `
<Predict id="entries" kind="number" answer="1024" unit="entries">

How many entries fit into a page?

---

Each takes four bytes.

</Predict>
`;

const quiz = `questions:
  - id: access
    prompt: How long does an access take?
    answer: 1500
    tolerance: 1%
    unit: ns
    explanation: It reads three tables.
`;

const { check, typed, right } = messages.en.lesson.quiz;
const ambiguous = "“1,500” could mean 1500 or 1.5.";
const answerField = (page: Page) => page.getByRole("textbox", { name: typed });

let course: string;
test.afterAll(() => {
  stopCommands();
  rmSync(course, { recursive: true, force: true, maxRetries: 10 });
});

test("a new course asks for numbers in a lesson, the review and an exam", async ({ browser }) => {
  course = mkdtempSync(path.join(tmpdir(), "reconcile numbers "));
  const PORT = String(await freePort());
  const baseURL = `http://localhost:${PORT}`;
  const env = { PORT, DATA_DIR: path.join(course, "data"), WEB_PROCESSES: "1", GRADER_SIZE: "1" };
  const run = (line: string) =>
    startCommand(path.resolve("scripts/reconcile.mjs"), line.split(" "), course, env);

  await test.step("the check of a new lesson and lab prints only its summary", async () => {
    await run("new course . --language en").ends(0, "Created");
    await run("new lab paging --module week-1").ends(0, "Created");
    await run("new lesson swapping --module week-2").ends(0, "Created");
    const lesson = path.join(course, "content/week-1/paging");
    appendFileSync(path.join(lesson, "en.mdx"), prediction);
    writeFileAtomic(path.join(lesson, "quiz.yaml"), quiz);
    expect(await run("check").ends(0, "passed")).toMatch(/^\d+ passed, 0 failed\n$/);
  });

  const printed = await run("start").prints("is ready");
  const page = await browser.newPage({ baseURL });

  await test.step("an ambiguous number gets a message, and no verdict", async () => {
    await page.goto("/en/learn/paging");
    const guess = page.locator("[data-prediction]");
    await hydrated(guess.getByRole("textbox"));
    await guess.getByRole("textbox").fill("1,024");
    await page.keyboard.press("Enter");
    await expect(guess.getByRole("status")).toContainText("could mean 1024 or 1.024");
    await expect(guess.getByText("Each takes four bytes.")).toBeHidden();
    await guess.getByRole("textbox").fill("１ ０２４ entries");
    await page.keyboard.press("Enter");
    await expect(guess.getByText(messages.en.lesson.mdx.predict.right)).toBeVisible();

    await answerField(page).fill("1,500");
    await button(page.locator("#quiz"), check).click();
    await expect(page.getByText(ambiguous)).toBeVisible();
    await answerField(page).fill("1.5e3 ns");
    await answerField(page).press("Enter");
    await expect(page.locator(":focus")).toHaveText(right);
    await expectAccessibleInBothThemes(page);

    await expectStoredAnswers(page, 2);
    await page.reload();
    await expect(answerField(page)).toHaveValue("1.5e3 ns");
    await expect(page.getByText("1 of 1 correct")).toBeVisible();
  });

  await test.step("the review asks it again", async () => {
    await page.clock.setSystemTime(Date.now() + 10 * 24 * 3_600_000);
    await page.goto("/en/review");
    await answerField(page).fill("500");
    await button(page, check).click();
    await expect(page.getByText("The answer is 1500 ± 15 ns.")).toBeVisible();
    await expect(page.getByText(messages.en.lesson.quiz.wrong)).toBeVisible();
  });

  const teacher = await browser.newPage({ baseURL });
  await createAccount(teacher.request, { adminToken: /token:\s+(\S+)/.exec(printed)?.[1] });
  const classroom = await createClassroom(teacher.request);
  const { id } = await classroom.act<{ id: string }>("save-exam", {
    title: "Midterm",
    timeLimit: 60,
    times: [{ opens: inMinutes(0) }],
    tasks: [{ kind: "question", points: 10, pool: ["paging/access"] }],
  });
  const exam = `/en${classroom.path}/exams/${id}`;
  const student = await browser.newPage({ baseURL });

  await test.step("an exam saves it as it is typed, and counts it as unfinished", async () => {
    const words = examWords.en;
    await classroom.enroll(student.request, "Lin");
    await student.goto(`${exam}/sit`);
    await button(student, words.start).click();
    await answerField(student).pressSequentially("1,500");
    await expect(student.getByText(words.saved, { exact: true })).toBeVisible();
    await student.reload();
    await expect(answerField(student)).toHaveValue("1,500");
    await expect(student.getByText(ambiguous)).toBeVisible();
    await expect(student.getByText(words.progress.unfinished)).toBeVisible();
    await expectAccessibleInBothThemes(student);

    await answerField(student).fill("1/2");
    await expect(student.getByText("Read as 0.5 ns.")).toBeVisible();
    await openDialog(student, words.handIn);
    await confirmDialog(student, words.handInNow);
  });

  await test.step("the instructor sees the wrong number, and makes it the key", async () => {
    const { correction, results } = staff.en;
    await teacher.goto(`${exam}?results=1`);
    const row = teacher.getByRole("row", { name: /How long does an access take/ });
    await expect(row).toContainText("0.5 ns");
    await openDialog(teacher, `${correction.correct} · How long does an access take?`);
    await teacher.getByLabel(correction.fields.answer).fill("0.5");
    await teacher.getByLabel(correction.fields.tolerance).fill("0");
    await confirmDialog(teacher, "Save");
    await expect(row).toContainText(results.fullMarksOf(1, 1));
  });

  await Promise.all([page.close(), teacher.close(), student.close()]);
});
