import path from "node:path";
import { expect } from "@playwright/test";
import definition from "@/labs/raft-election/lab";
import { en as oral } from "@/lib/i18n/messages/class-oral";
import { labSources } from "@/lib/lab-folder/sources";
import { submit } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { follow, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";

const folder = path.join(import.meta.dirname, "..", "..", "labs", definition.id);
const lab = labSources(folder, definition);
const markup = "<img src=x alt=injected>";
/** The reference, with markup in a comment after each statement. */
const files = Object.fromEntries(
  Object.entries(lab.solution).map(([file, text]) => [
    file,
    text.replace(/^.*;$/gm, (line) =>
      lab.starter[file]?.includes(line) ? line : `${line} // ${markup}`,
    ),
  ]),
);

test.use({ viewport: { width: 1366, height: 768 } });

test("an assistant holds an oral check about a student's own code", async ({
  classroom,
  newPage,
}) => {
  const page = await newPage();
  const student = await newPage();
  const questions = page.getByRole("region", { name: oral.questions });
  const answers = page.getByRole("region", { name: oral.answers });
  const readQuestions = async (): Promise<string> => {
    await expect(page.getByText(oral.ready(4))).toBeVisible();
    return questions.innerText();
  };
  await classroom.act("assign", { item: `lab:${definition.id}` });
  const rubric = [{ name: "Explains", points: 5 }];
  await classroom.act("add-column", { name: "Oral 1", rubric, assistantsMayMark: true });
  await classroom.enroll(student.request, "Ada");
  await submit(student.request, files, definition.id);
  await classroom.enroll(page.request, "Tia", "assistant");

  const first = await test.step("one click gives the questions, without answers", async () => {
    await page.goto(`/en${classroom.path}`);
    await follow(page, "Ada");
    await follow(page, oral.title);
    const text = await readQuestions();
    for (const { ask } of [oral.change, oral.trace, oral.call]) expect(text).toContain(ask);
    expect(text).toContain(markup);
    await expect(page.getByAltText("injected")).toHaveCount(0);
    await expect(answers).toBeHidden();
    return text;
  });

  await test.step("the answers are shown on request, and printed on their own page", async () => {
    await press(page, oral.show);
    await expect(answers).toContainText(/With this change, \d+ of \d+ visible tests fail/);
    await expect(answers.getByRole("article").nth(1)).toContainText(/\w+\.ts:\d+/);
    await expectAccessibleInBothThemes(page);
    await press(page, oral.hide);
    await expect(answers).toBeHidden();
    await page.emulateMedia({ media: "print" });
    await expect(answers).toHaveCSS("break-before", "page");
    await expect(page.getByRole("main").getByRole("button")).toHaveCount(0);
    await page.emulateMedia({ media: "screen" });
  });

  await test.step("a reload keeps the questions, and another draw changes them", async () => {
    await page.reload();
    expect(await readQuestions()).toBe(first);
    await follow(page, oral.other);
    await expect(page.getByText(oral.set(2), { exact: true })).toBeVisible();
    expect(await readQuestions()).not.toBe(first);
  });

  await test.step("the student cannot open the page", async () => {
    expect((await student.goto(page.url()))?.status()).toBe(404);
  });

  await test.step("the marks are one link away", async () => {
    await follow(page, oral.marks("Oral 1"));
    await expect(page).toHaveURL(/\/marks\?student=/);
    await expect(page.getByRole("main")).toContainText("Explains");
  });
});
