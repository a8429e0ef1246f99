/** A student asks from the lab, the staff see their run, and one answer reaches the class. */
import { expect, type Page } from "@playwright/test";
import { en as attempts } from "@/lib/i18n/messages/class-attempt";
import { en as words } from "@/lib/i18n/messages/class-help";
import { en as labels } from "@/lib/i18n/messages/class-help-labels";
import { post, submit } from "./helpers/api";
import { expectAccessible } from "./helpers/axe";
import { button, follow } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { referenceOf } from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";

const reference = referenceOf("workqueue");
const withQueue = (from: string, to: string) => ({
  ...reference,
  "queue.ts": reference["queue.ts"]!.replace(from, to),
});
const openFailure = (page: Page) => page.locator("[data-status=failed] > details[open]:visible");

test("a question leads the staff to its failure, and their answer back to the lab", async ({
  page,
  newPage,
  classroom,
}) => {
  const wrong = withQueue("return this.queue.length;", "return this.queue.length + 41;");
  const student = await newPage();
  await classroom.act("assign", { item: "lab:workqueue" });
  await classroom.enroll(student.request, "Ada");
  await Promise.all([page, student].map((each) => preferPlainEditor(each)));

  await test.step("the student asks beside a failure", async () => {
    await student.goto("/en/labs/workqueue");
    await replaceFile(student, "queue.ts", wrong["queue.ts"]);
    await student.keyboard.press("ControlOrMeta+Enter");
    await openFailure(student).getByRole("button", { name: labels.ask }).click();
    await expect(student.getByRole("textbox", { name: words.ask.label })).toBeFocused();
    await student.keyboard.type("Why is `<len>` wrong?");
    await student.reload();
    await student.getByRole("tab", { name: labels.ask, exact: true }).click();
    await expect(student.getByRole("textbox", { name: words.ask.label })).toHaveValue(/wrong/);
    await expect(student.getByText(/^About the failure of/)).toBeVisible();
    await button(student, words.ask.send).click();
    await expect(student.getByText(words.thread.waiting)).toBeVisible();
    await expectAccessible(student);
    await student.goto("/en/course");
  });

  await test.step("the queue leads to the run, whose edits are saved nowhere", async () => {
    await page.goto(`/en${classroom.path}/help`);
    await button(page, words.thread.claim).click();
    await expect(page.getByText(words.thread.claimedByYou)).toBeVisible();
    await expectAccessible(page);
    await page.locator('td a[href*="/questions/"]').click();
    await expect(openFailure(page).locator("[data-comparison]")).toContainText("4");

    await button(page, words.notes.add).click();
    await page.getByRole("textbox", { name: words.notes.text }).fill("Count only the queue.");
    await button(page, words.notes.save).click();
    await expect(openFailure(page).getByRole("note")).toContainText("Count only the queue.");
    await replaceFile(page, "queue.ts", reference["queue.ts"]!);
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect(page.locator("nav [data-done]").first()).toBeAttached();

    await button(page, attempts.attempt.reply).click();
    await page.getByRole("textbox", { name: attempts.attempt.reply }).fill("Look at `len`.");
    await button(page, attempts.attempt.sendReply).click();
    await expect(page.getByRole("note").filter({ hasText: "Look at len." })).toBeVisible();
    await expectAccessible(page);
    expect(await (await page.request.get("/api/drafts/workqueue")).json()).toMatchObject({
      draft: null,
    });
  });

  await test.step("any page leads the student to the reply, and the failure has the note", async () => {
    await student.reload();
    await follow(student, "Unread messages: 1");
    await expect(student.getByRole("note").filter({ hasText: "Look at len." })).toBeVisible();
    await expect(student.getByRole("link", { name: /^Unread messages/ })).toHaveCount(0);
    await button(student, words.thread.close).click();
    await expect(student.getByText(words.thread.closed, { exact: true })).toBeVisible();
    await student.keyboard.press("ControlOrMeta+Enter");
    await expect(openFailure(student).getByRole("note")).toContainText("Count only the queue.");
  });
});

test("the staff read a hidden test's failure on the submission's one page", async ({
  page,
  classroom,
  request,
}) => {
  const wrong = withQueue(
    "  add(item: T): void {\n",
    '$&if (item === "false") item = "falsefalse" as T;\n',
  );
  await classroom.act("assign", { item: "lab:workqueue" });
  await classroom.enroll(request, "Dan Reed");
  await submit(request, wrong);
  const { submission } = await post<{ submission: { id: string } }>(request, "/api/submissions", {
    lab: "workqueue",
    files: wrong,
  });
  await preferPlainEditor(page);

  await page.goto(`/en/progress/submissions/${submission.id}`);
  await expect(page).toHaveURL(`/en${classroom.path}/attempts/${submission.id}`);
  await expect(page.getByRole("group", { name: attempts.attempt.report })).toContainText(
    "falsefalse",
  );

  await follow(page, "Dan Reed");
  await follow(page, words.preview.open);
  await expect(page.getByText(words.preview.text)).toBeVisible();
  await expect(page.getByRole("main").getByRole("button")).toHaveCount(0);

  await page.goto(`/en${classroom.path}/help/week`);
  await expect(page.getByRole("listitem").filter({ hasText: "1 student" })).toBeVisible();
  await page.getByRole("link", { name: words.week.openRun }).click();
  await expect(openFailure(page)).toContainText("falsefalse");
  await expect(page.locator("body")).not.toContainText("Dan Reed");
});
