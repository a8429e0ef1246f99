import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, test, type Page } from "@playwright/test";
import { stringify } from "yaml";
import { examWords } from "@/cluster/ui/exam/words";
import { writeFileAtomic } from "@/lib/files";
import { messages } from "@/lib/i18n/messages";
import { freePort } from "@/scripts/shared/free-port";
import { serveFiles } from "../helpers/file-server";
import { createAccount, post } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { createClassroom, inMinutes } from "./helpers/classroom";
import { startCommand, stopCommands } from "./helpers/command";
import { button, confirmDialog, openDialog } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { expectStoredAnswers } from "./helpers/stored-answers";
import { watchForProblems } from "./helpers/watch-for-problems";

// The tests share one course, and its build.
test.describe.configure({ mode: "default" });

const manifest = `spec:\n  replicas: 3 # ${"a long comment ".repeat(8)}ends`;
const fence = (yaml: string) => `\`\`\`yaml\n${yaml}\n\`\`\``;
const drawImage = (name: string) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="500" height="40"><text x="9" y="25">${name}</text></svg>`;
const writeQuestion = (id: string) => ({
  id,
  examOnly: id === "exam",
  prompt: `Take $2f+1$ pods.\n\n${fence(manifest)}\n\n![Ring](${id}.svg)\n\nWhich status follows?`,
  options: [
    {
      id: "a",
      text: fence("status:\n  ready: 3"),
      correct: true,
      explanation: `Count them.\n\n![Why](${id}-why.svg)`,
    },
    { id: "b", text: "One in which $4n$ pods are `Ready`", explanation: "That is **too many**." },
  ],
});

let course: string;
test.beforeAll(() => {
  course = mkdtempSync(path.join(tmpdir(), "reconcile questions "));
  const write = (file: string, text: string) =>
    writeFileAtomic(path.join(course, "content", file), text);
  write("course.yaml", "modules:\n  - { id: time, title: Time, lessons: [{ id: clocks }] }\n");
  write("time/clocks/en.md", "# Clocks\n\nTwo clocks never agree.\n");
  const questions = ["quiz", "exam"].map(writeQuestion);
  write("time/clocks/quiz.yaml", stringify({ questions }, { lineWidth: 0 }));
  for (const name of ["quiz", "quiz-why", "exam", "exam-why"])
    write(`time/clocks/${name}.svg`, drawImage(name));
});
test.afterAll(() => {
  stopCommands();
  rmSync(course, { recursive: true, force: true, maxRetries: 10 });
});

const runCommand = (args: string[], env = {}) =>
  startCommand(path.resolve("scripts/reconcile.mjs"), args, course, { COURSE_DIR: course, ...env });

async function expectImage(page: Page, name: string): Promise<void> {
  const image = page.getByRole("img", { name, exact: true });
  await image.scrollIntoViewIfNeeded();
  await expect(image).toHaveJSProperty("naturalWidth", 500);
}

/** Checks the prompt, and chooses the right option by a click on its listing. */
async function answerQuestion(page: Page): Promise<void> {
  await hydrated(page.locator("label:has(pre) input"));
  expect(await page.locator("legend pre").innerText()).toBe(manifest);
  await expect(page.locator("legend .katex")).toHaveCSS("font-family", /KaTeX/);
  await expectImage(page, "Ring");
  await page.locator("label pre").click();
  await expect(page.getByRole("radio", { name: /ready: 3/ })).toBeChecked();
}

test("an export shows a question's listing, formula and images in the quiz and the review", async ({
  page,
}) => {
  const out = path.join(course, "out");
  const files = await serveFiles(out, ["/notes/"]);
  const site = `http://localhost:${files.port}/notes/`;
  const problems = watchForProblems(page, site);
  await runCommand(["export", "--url", site]).ends(0, "Exported");
  expect(readdirSync(path.join(out, "_reconcile/images"))).toHaveLength(2);

  await page.setViewportSize({ width: 390, height: 844 });
  for (const [locale, place] of [
    ["en", "learn/clocks"],
    ["zh", "review"],
  ] as const) {
    await page.goto(`${site}${locale}/${place}/`);
    await answerQuestion(page);
    await button(page, messages[locale].lesson.quiz.check).click();
    await expectImage(page, "Why");
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    await expectAccessibleInBothThemes(page);
    // The review asks an answered question again some days later.
    await expectStoredAnswers(page, 1, "/notes/:");
    await page.clock.setSystemTime(Date.now() + 10 * 24 * 3_600_000);
  }
  files.close();
  expect(problems).toEqual([]);
});

test("a private site shows them in an exam, and an explanation's image only afterwards", async ({
  browser,
  request,
}) => {
  const port = await freePort();
  const baseURL = `http://localhost:${port}`;
  const settings = {
    PORT: port,
    DATA_DIR: path.join(course, "data"),
    REQUIRE_SIGN_IN: "1",
    WEB_PROCESSES: "1",
    GRADER_SIZE: "1",
  };
  const printed = await runCommand(["start"], settings).prints("is ready");
  const page = await browser.newPage({ baseURL });
  await createAccount(page.request, { adminToken: /token:\s+(\S+)/.exec(printed)?.[1] });

  await page.goto("/en/learn/clocks");
  await answerQuestion(page);
  const image = await page.getByRole("img", { name: "Ring" }).getAttribute("src");
  await expect(await request.get(baseURL + image, { maxRedirects: 0 })).not.toBeOK();

  const classroom = await createClassroom(page.request);
  const { id } = await classroom.act<{ id: string }>("save-exam", {
    title: "Midterm",
    timeLimit: 60,
    times: [{ opens: inMinutes(0) }],
    tasks: [{ kind: "question", points: 10, pool: ["clocks/exam"] }],
  });
  const exam = `${classroom.path}/exams/${id}`;
  const student = await browser.newPage({ baseURL });
  await classroom.enroll(student.request, "Lin");
  const paper = await post<{ tasks: { id: string }[] }>(student.request, `/api${exam}`, {});
  expect(JSON.stringify(paper)).toContain(btoa(drawImage("exam")));
  expect(JSON.stringify(paper)).not.toContain(btoa(drawImage("exam-why")));
  await student.goto(`/en${exam}/sit`);
  await answerQuestion(student);
  await openDialog(student, examWords.en.handIn);
  await confirmDialog(student, examWords.en.handInNow);

  await page.goto(`/en${exam}/tasks/${paper.tasks[0]!.id}`);
  const row = page.getByRole("row", { name: /Lin/ });
  await expect(row.locator("pre")).toHaveCount(2);
  await row.getByRole("link", { name: / · Lin/ }).click();
  await expectImage(page, "Ring");
  await expectImage(page, "Why");
  await Promise.all([page.close(), student.close()]);
});
