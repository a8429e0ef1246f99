import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { stringify } from "yaml";
import { problemSetWords } from "@/cluster/ui/exam/problem-set-words";
import { en as plan } from "@/lib/i18n/messages/class-plan";
import { en as words } from "@/lib/i18n/messages/class-problem-sets";
import { en as t } from "@/lib/i18n/messages/classes";
import { freePort } from "@/scripts/shared/free-port";
import { createAccount } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { createClassroom, inMinutes } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { button, follow, press, rowOf } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";

const paper = problemSetWords.en;
const { setup, terms } = words;
/** The hidden questions' explanations and the numeric key. No response may have them too early. */
const markers = /zebracorn|73519/;

const choice = (id: string, prompt: string, explanation: string) => ({
  id,
  prompt,
  options: ["ready", "blocked", "finished"].map((text) => ({
    id: text,
    text,
    correct: text === "blocked",
    explanation,
  })),
});

const quizzes = {
  processes: [
    choice("waits", "A process waits for the disk. What is its state?", "It cannot run."),
    {
      ...choice("lock", "A thread wants a taken lock. What is its state?", "zebracorn"),
      examOnly: true,
    },
    {
      id: "pages",
      prompt: "How many pages does the table map?",
      answer: 73519,
      explanation: "zebracorn",
      examOnly: true,
    },
  ],
  files: [choice("reads", "A process reads an empty pipe. What is its state?", "It waits.")],
};

let course: string;

test.beforeAll(() => {
  course = mkdtempSync(path.join(tmpdir(), "reconcile-problem-set-"));
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(course, "content", file)), { recursive: true });
    writeFileSync(path.join(course, "content", file), text);
  };
  const lessons = Object.keys(quizzes).map((id) => ({ id }));
  write("course.yaml", stringify({ modules: [{ id: "os", title: "Systems", lessons }] }));
  for (const [id, questions] of Object.entries(quizzes)) {
    write(`os/${id}/en.md`, `# About ${id}\n\nThe kernel manages ${id}.\n`);
    write(`os/${id}/quiz.yaml`, stringify({ questions }));
  }
});
test.afterAll(() => {
  stopCommands();
  rmSync(course, { recursive: true, force: true, maxRetries: 10 });
});

async function expectNoExam(page: Page): Promise<void> {
  await expect(page.getByRole("main")).not.toContainText(/\bexams?\b/i);
  await expect(page).not.toHaveTitle(/exam/i);
}

/** Collects the text of every response that a page gets. */
function recordResponses(page: Page): () => Promise<string> {
  const bodies: Promise<string>[] = [];
  page.on("requestfinished", (request) => {
    const body = request.response().then((response) => response?.text() ?? "");
    bodies.push(body.catch(() => ""));
  });
  return async () => (await Promise.all(bodies)).join("\n");
}

test("a class answers a problem set, and sees no answer before it is due", async ({ browser }) => {
  const port = await freePort();
  const baseURL = `http://localhost:${port}`;
  const env = {
    COURSE_DIR: course,
    PORT: port,
    DATA_DIR: path.join(course, "data"),
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };
  const site = startCommand(path.resolve("scripts/reconcile.mjs"), ["start"], course, env);
  const adminToken = /token:\s+(\S+)/.exec(await site.prints("is ready"))?.[1];
  const laptop = await browser.newContext({ baseURL, viewport: { width: 1366, height: 650 } });
  const mobile = await browser.newContext({ baseURL, viewport: { width: 390, height: 844 } });
  const teacher = await laptop.newPage();
  const student = await mobile.newPage();
  const readResponses = recordResponses(student);
  await createAccount(teacher.request, { name: "Grace", adminToken });
  const classroom = await createClassroom(teacher.request);
  await classroom.enroll(student.request, "Ada");

  await test.step("public questions are asked only if the instructor chooses them", async () => {
    await teacher.goto(`/en${classroom.path}/assignments`);
    await follow(teacher, setup.title);
    await teacher.getByLabel("About files 0 questions").check();
    await expect(teacher.getByText(setup.nothingToPropose)).toBeVisible();
    await teacher.getByLabel(terms.askQuizzes).check();
    await expect(teacher.getByText(setup.quizPool(1))).toBeVisible();
    await teacher.getByLabel(terms.askQuizzes).uncheck();
    await teacher.getByLabel("About files").uncheck();
    await teacher.getByLabel("About processes").check();
    await expect(teacher.getByText(terms.hiddenPool(2))).toBeVisible();
    await teacher.getByLabel(setup.closes, { exact: true }).fill(inMinutes(1440));
    await teacher.getByLabel(terms.tries).fill("2");
    await expectNoExam(teacher);
    await expectAccessible(teacher);
    await press(teacher, setup.submit);
    await expect(teacher.getByText(terms.triesFact(2))).toBeVisible();
  });
  const setUrl = teacher.url();

  await test.step("a student checks an answer, and saves the others", async () => {
    await student.goto(`/en${classroom.path}`);
    const link = student.getByRole("link", { name: "Problem set 1" }).first();
    await hydrated(link);
    await link.click();
    await expect(student.getByText(paper.checks(2))).toBeVisible();
    await expectNoExam(student);
    await press(student, paper.start);
    await student.getByRole("radio", { name: "ready" }).check();
    await press(student, paper.check);
    await expect(student.getByText(paper.wrong)).toBeVisible();
    await student.getByRole("radio", { name: "blocked" }).check();
    await expect(student.getByText(paper.lastTry)).toBeVisible();

    await press(student, paper.next);
    await student.getByRole("textbox").fill("1,500");
    await expect(button(student, paper.check)).toBeDisabled();
    await student.getByRole("textbox").fill("4096");
    await expect(student.getByText(paper.tryOf(1, 2))).toBeVisible();
    await expect(student.getByText(paper.allAnswered)).toBeVisible();
    await expect(student.getByText(paper.saved)).toBeVisible();
    await student.reload();
    await expect(student.getByRole("textbox")).toHaveValue("4096");
    await expectNoExam(student);
    await expectAccessible(student);
  });

  await test.step("nothing reveals an answer, and the lesson's quiz still works", async () => {
    await student.goto("/en/learn/processes");
    await student
      .getByRole("button", { name: /search/i })
      .first()
      .click();
    await student.keyboard.type("kernel");
    await expect(student.getByRole("dialog").getByText("About files").first()).toBeVisible();
    const api = setUrl.replace("/en/", "/api/").replace("problem-sets", "exams");
    const urls = [api, `${api}/review`, `${api}/csv`, "/api/account/export", "/en/review"];
    for (const url of urls)
      expect(await (await student.request.get(url)).text(), url).not.toMatch(markers);
    const quiz = await (await student.request.get("/en/review/questions/processes.json")).text();
    expect(quiz).toContain("It cannot run.");

    const received = quiz + (await readResponses());
    expect(received).toContain("How many pages does the table map?");
    expect(markers.exec(received)?.[0]).toBeUndefined();
  });

  await test.step("the instructor sees the wrong answers", async () => {
    await teacher.reload();
    await expect(teacher.getByRole("main")).not.toContainText(markers);
    await follow(teacher, words.results.show);
    await expect(rowOf(teacher, "How many pages").first()).toContainText(/4,?096/);
    await expect(rowOf(teacher, "Ada")).toContainText(words.students.answered(2, 2));
    await expectNoExam(teacher);
    await expectAccessible(teacher);
  });

  await test.step("after the due date, the student has points and explanations", async () => {
    await follow(teacher, t.edit);
    await teacher.getByLabel(setup.closes, { exact: true }).fill(inMinutes(-2));
    await press(teacher, t.save);
    await expect(teacher.getByText(words.solutions.shown)).toBeVisible();
    await student.goto(setUrl);
    await expect(student.getByText(paper.score(1, 2))).toBeVisible();
    await expect(student.getByRole("main")).toContainText(markers);
    await expectNoExam(student);
  });

  await test.step("the planner gives each week the questions that are left", async () => {
    await teacher.goto(`/en${classroom.path}/plan`);
    await teacher.getByLabel(plan.wholeCourse).check();
    await teacher.getByLabel(plan.lessons).check();
    await teacher.getByLabel(plan.weeks, { exact: true }).fill("2");
    await teacher.getByLabel(plan.sets).check();
    await expect(teacher.getByText(plan.noSets)).toBeVisible();
    await teacher.getByLabel(terms.askQuizzes).check();
    await expect(teacher.getByText(setup.quizPool(2))).toBeVisible();
    await press(teacher, plan.submit(4));
    await expect(rowOf(teacher, plan.setTitle(plan.period(2, 2)))).toBeVisible();
  });
  await Promise.all([laptop.close(), mobile.close()]);
});
