import { expect, type Page, test } from "@playwright/test";
import lab from "@/labs/workqueue/lab";
import { en as goalWords } from "@/lib/i18n/messages/goals";
import { messages } from "@/lib/i18n/messages";
import { report, test as testReport } from "@/lib/ui/workspace/testing/reports";
import { createAccount } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { paste, referenceOf, showTab, writeFiles } from "./helpers/lab";
import { preferPlainEditor } from "./helpers/plain-editor";

const words = messages.en.workspace;
const reference = referenceOf("workqueue");
const queue = reference["queue.ts"]!;
// Only a hidden test adds this item.
const wrong = queue.replace("add(item: T): void {", '$& if (item === "false") item = 7 as T;');

test.use({ viewport: { width: 1366, height: 650 } });

/** Adds a newest submission to the server's responses. */
async function addSubmission(page: Page, fields: Record<string, unknown>): Promise<void> {
  const submission = { id: "added", at: Date.now(), ...fields };
  await page.route("**/api/submissions/added", (route) => route.fulfill({ json: { submission } }));
  await page.route(/api\/submissions\?lab=/, async (route) => {
    const response = await route.fetch();
    const { submissions } = (await response.json()) as { submissions: unknown[] };
    await route.fulfill({ json: { submissions: [submission, ...submissions] } });
  });
}

test("a pass stays when the lab gains a stage, but does not complete that stage", async ({
  page,
}) => {
  const earlierStages = Object.keys(lab.stages).slice(0, -1);
  const tests = earlierStages.map((group) => testReport(group, { group }));
  const earlier = report({ lab: lab.id, labVersion: "earlier", tests });
  await createAccount(page.request);
  await preferPlainEditor(page);
  await addSubmission(page, { state: "graded", files: reference, report: earlier });
  await page.goto("/en/labs/workqueue");
  await expect(page.locator("nav [data-done]")).toHaveCount(earlierStages.length);
  await showTab(page, words.pane.results);
  const results = page.locator("#workspace-results");
  await expect(results).toContainText(goalWords.wholeLab);
  await expect(results).toContainText(words.results.addedStages);
  await expect(results).not.toContainText(words.passed.title);

  await button(page, words.run.run).click();
  await expect(results.getByText(words.stage.saved)).toBeVisible();
});

test("stages that pass on the server are complete, although they never ran in this browser", async ({
  page,
}) => {
  await createAccount(page.request);
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  await writeFiles(page, { ...reference, "queue.ts": wrong });
  await button(page, words.submit.submit).click();
  await expect(page.getByText(goalWords.failed, { exact: true })).toBeVisible();
  await expect(page.locator("nav [data-done]")).toHaveCount(10);

  const broken = queue.replace("add(item: T): void {", "$& if (item) return;");
  await writeFiles(page, { "queue.ts": broken });
  await button(page, words.run.run).click();
  await expect(page.getByText(words.stage.broken).first()).toBeVisible();

  // The broken stages still count without that submission.
  await page.route(/api\/submissions\?lab=/, (route) =>
    route.fulfill({ json: { submissions: [] } }),
  );
  await page.reload();
  await expect(page.locator("nav :is([data-done], [data-failing])")).toHaveCount(10);
});

test("the server's verdict wins until other code has run, and its failed test comes first", async ({
  page,
}) => {
  const card = page.locator("#workspace-results").getByText(words.passed.title);
  const claims = card.or(button(page, words.passed.open));
  const rejected = page.getByText(goalWords.failed, { exact: true });
  const ticks = page.locator("nav [data-done]");
  async function expectRejection(): Promise<void> {
    const first = page.locator("[data-test]").first();
    await expect(first).toHaveAttribute("data-test", "hidden.queue-any-item");
    await expect(first).toBeInViewport({ ratio: 1 });
    await expect(rejected).toBeInViewport();
    await expect(claims).toHaveCount(0);
    await expect(ticks).toHaveCount(10);
  }
  await createAccount(page.request);
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  await writeFiles(page, { ...reference, "queue.ts": wrong });
  await button(page, words.run.run).click();
  await expect(claims).toHaveCount(1);
  await button(page, words.submit.submit).click();
  await expectRejection();

  await writeFiles(page, { "queue.ts": `${wrong}// A comment changes nothing.` });
  await button(page, words.run.run).click();
  await expect(page.getByText(words.results.announceRejected)).toBeAttached();
  await expectRejection();
  await page.route("**/api/submissions", (route) => route.abort());
  await button(page, words.submit.submit).click();
  await expect(page.locator("#workspace-results")).toContainText(words.submit.problem.offline);
  await expect(page.locator('[data-test="hidden.queue-any-item"]')).toHaveAttribute(
    "data-status",
    "failed",
  );
  await expect(claims).toHaveCount(0);
  await page.reload();
  await page.unroute("**/api/submissions");
  await showTab(page, words.pane.results);
  await expectRejection();
  await expect(page.getByText(words.results.announceRejected)).toHaveCount(0);
  const passAnnouncement = new RegExp(words.results.announcePassed.replace("{total}", "\\d+"));
  await expect(page.getByText(passAnnouncement)).toHaveCount(0);

  await addSubmission(page, { state: "queued", files: { ...reference, "queue.ts": wrong } });
  await page.reload();
  await showTab(page, words.pane.results);
  await expect(page.locator("#workspace-results")).toContainText(words.submit.queued);
  await expect(ticks).toHaveCount(10);
  await expect(claims).toHaveCount(0);
  await page.unrouteAll();
  await page.reload();
  await showTab(page, words.pane.results);
  await writeFiles(page, { "queue.ts": queue });
  await expectRejection();

  await button(page, words.run.run).click();
  await expect(claims).toHaveCount(1);
  await expect(rejected).toHaveCount(0);
  await expect(ticks).toHaveCount(11);
  await writeFiles(page, { "queue.ts": `${queue}// Submitted without a run.` });
  await expect(page.getByText(words.results.stale)).toBeVisible();
  await button(page, words.submit.submit).click();
  await expect(page.getByText(goalWords.wholeLab, { exact: true })).toBeVisible();
  await expect(page.getByText(words.results.stale)).toHaveCount(0);
});

test("a failure shows the type error that caused it, while the student fixes it", async ({
  page,
}) => {
  const failure = page.locator("[data-test] > details[open]");
  const cause = failure.locator("[data-type-error]");
  await page.goto("/en/labs/workqueue");
  const unrelated = "export const unrelated: string = 1;\n";
  await paste(page, unrelated + queue.replace("return this.queue.length;", 'return "many";'));
  await button(page, words.run.run).click();
  await expect(cause).toContainText(`return "many";${words.results.typeError.wrongReturn}`);
  await expect(cause).toBeInViewport({ ratio: 1 });
  await expectAccessibleInBothThemes(page);
  await cause.getByRole("button", { name: /^Go to queue.ts/ }).click();
  await page.keyboard.type("// ");
  await expect(page.getByText(words.results.stale)).toBeVisible();
  await expect(cause).toBeVisible();
});

test("a failure starts with the test's message, and guesses only about code that ran", async ({
  page,
}) => {
  const files = referenceOf("reconcile-loop");
  const failure = page.locator('[data-test="drift.creates"]');
  const forgetful = files["controller.ts"]!.replace("await pods.create(", "pods.create(");
  const innocent = "export function unused(): string {\n  return 1;\n}\n";
  const line = forgetful.split("\n").findIndex((code) => code.includes("pods.create(")) + 1;
  await page.goto("/en/labs/reconcile-loop");
  await paste(page, innocent + files["reconcile.ts"]!.replace("missing =", "missing: string ="));
  await page.getByRole("tab", { name: "controller.ts" }).click();
  await paste(page, forgetful);
  await button(page, words.run.run).click();

  const guess = failure.locator("[data-missing-awaits]");
  await expect(guess).toContainText(`Is an await missing at controller.ts:${line}?`);
  await expect(failure.locator("details > div > p").first()).not.toContainText("missing at");
  await expect(failure.locator("[data-type-error]")).toHaveCount(0);
  await expect(failure).not.toContainText("return 1;");
  await expectAccessibleInBothThemes(page);
  await guess.getByRole("button", { name: `Go to controller.ts, line ${line}` }).click();
  await expect(page.getByRole("textbox", { name: "controller.ts" })).toBeFocused();
});

test("a failure names an import type that supplies no value, in the plain editor too", async ({
  page,
}) => {
  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  await writeFiles(page, {
    "queue.ts": queue.replace("import { Condition", "import type { Condition"),
  });
  await button(page, words.run.run).click();
  const failure = page.locator("[data-test] > details[open]");
  await expect(failure.getByText("Write import instead of import type.")).toBeInViewport();
  await expect(failure).not.toContainText("misspelled");
});
