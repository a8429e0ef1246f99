import path from "node:path";
import { expect } from "@playwright/test";
import definition from "@/labs/workqueue/lab";
import { en as goalWords } from "@/lib/i18n/messages/goals";
import { messages } from "@/lib/i18n/messages";
import { en as words } from "@/lib/i18n/messages/break-it";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import { labSources } from "@/lib/lab-folder/sources";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button, follow, press } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { manifestOf, showTab } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const folder = path.join(import.meta.dirname, "../../labs/workqueue");
const { bugs, component, starter } = readBreakIt(labSources(folder, definition))!;
const title = words.title(component.en);
const { workspace } = messages.en;

test.use({ viewport: { width: 1366, height: 768 } });

test("a student exposes their own bug, and the instructor sees the score and the bug", async ({
  page: teacher,
  classroom,
  newPage,
}) => {
  const student = await newPage();
  const results = student.locator("#workspace-results");
  await classroom.act("assign", { item: "break-it:workqueue", points: 7 });
  await classroom.enroll(student.request, "Ada");

  await test.step("the assignment leads to the exercise, which asks first", async () => {
    await preferPlainEditor(student);
    await student.goto(`/en${classroom.path}`);
    await student.getByRole("link", { name: title }).first().click();
    const lab = manifestOf("workqueue").title.en;
    await expect(student.getByText(words.start.spoiler(lab))).toBeVisible();
    await expect(student.getByText(words.start.recorded(lab))).toHaveCount(0);
    await press(student, words.start.button);
    await expect(student.getByRole("textbox", { name: "test.ts" })).toHaveValue(
      starter["test.ts"]!,
    );
  });

  const own = await student.request.get("/en/labs/workqueue/break-it/own");
  const { lab } = (await own.json()) as { lab: { built: { en: string } } };
  const bug = bugs.find(({ debrief }) => debrief.en === lab.built.en)!;
  const lesson = bug.debrief.en.replaceAll("`", "");

  await test.step("the example does not expose the bug", async () => {
    await press(student, workspace.run.run);
    await expect(results).toContainText("does not expose its bug yet");
    await expect(student.getByText(lesson)).toHaveCount(0);
    await showTab(student, workspace.guide.task);
    await press(student, "delaying.ts");
    await expect(student.getByRole("textbox", { name: "delaying.ts" })).toHaveValue(
      /class DelayingQueue/,
    );
    await expectAccessibleInBothThemes(student);
  });

  await test.step("the right test passes, here and on the server", async () => {
    await replaceFile(student, "test.ts", bug.test);
    await press(student, workspace.run.run);
    await expect(results).toContainText(lesson);
    await press(student, workspace.submit.submit);
    await expect(results).toContainText(goalWords.wholeLab);
    await expect(results.getByRole("button", { name: "Next bug" })).toBeVisible();
  });

  await test.step("a reload keeps the test, and a practice bug has its own", async () => {
    await student.reload();
    await expect(student.getByRole("textbox", { name: "test.ts" })).toHaveValue(bug.test);
    await student.getByRole("combobox", { name: words.bugs.label, exact: true }).click();
    await student.getByRole("option", { name: words.bugs.numbered(2) }).click();
    await expect(student.getByText(words.bugs.practiceNote)).toBeVisible();
    await expect(button(student, workspace.submit.submit)).toHaveCount(0);
    await expect(student.getByRole("textbox", { name: "test.ts" })).toHaveValue(
      starter["test.ts"]!,
    );
  });

  await test.step("the instructor sees the score, and can open the student's version", async () => {
    const listed = await student.request.get("/api/submissions");
    const { submissions } = (await listed.json()) as { submissions: { id: string }[] };
    await teacher.goto(`/en${classroom.path}/attempts/${submissions[0]!.id}`);
    await expect(teacher.getByText("7/7")).toBeVisible();
    await expect(teacher.getByText(words.staff.bug(bug.number))).toBeVisible();
    await follow(teacher, words.staff.open);
    await press(teacher, words.start.button);
    await expect(
      teacher.getByRole("combobox", { name: words.bugs.label, exact: true }),
    ).toContainText(words.bugs.numbered(bug.number));
  });
});
