/** A student works toward a part of a lab, and every page gives the same verdict on it. */
import { expect, type Page } from "@playwright/test";
import { type Evidence, evidenceOf, wholeLab } from "@/lib/contract/evidence";
import type { SourceFiles } from "@/lib/contract/report";
import { messages } from "@/lib/i18n/messages";
import { en as goalWords } from "@/lib/i18n/messages/goals";
import { createAccount, post } from "./helpers/api";
import { expectAccessibleInBothThemes } from "./helpers/axe";
import { button } from "./helpers/controls";
import { test } from "./helpers/fixtures";
import { hydrated } from "./helpers/hydrated";
import {
  chooseStage,
  chooseTool,
  listStages,
  manifestOf,
  referenceOf,
  showTab,
  writeFiles,
} from "./helpers/lab";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { openProgressTable, waitForPass } from "./helpers/progress-page";

const words = messages.en.workspace;
const viewport = { width: 1366, height: 650 };
const due = "2040-01-01T23:59";
const resultsOf = (page: Page) => page.locator("#workspace-results");

function solve(lab: string, ...paths: string[]): SourceFiles {
  return Object.fromEntries(
    Object.entries(referenceOf(lab)).filter(([path]) => paths.includes(path)),
  );
}

/** The code of the first six stages. */
const admissionBasics = solve(
  "admission-chain",
  "admission_chain.ts",
  "default_toleration_seconds.ts",
  "rules.ts",
  "failure_policy.ts",
);

/** Submits as the terminal does, and waits for the grade. */
async function submitFromTerminal(page: Page, lab: string, written: SourceFiles): Promise<void> {
  const files = { ...manifestOf(lab).starter, ...written };
  const sent = await post<{ submission: { id: string } }>(page.request, "/api/submissions", {
    lab,
    files,
  });
  const readState = async () =>
    (await (await page.request.get(`/api/submissions/${sent.submission.id}`)).json()).submission
      .state;
  await expect.poll(readState).toBe("graded");
}

test("a student hands in assigned stages with the main button, and no page calls that a failure", async ({
  classroom,
  newPage,
}) => {
  const lab = "admission-chain";
  await classroom.act("assign", {
    item: `lab:${lab}:chain,matching,policy`,
    points: 15,
    partialCredit: true,
    due,
  });
  const page = await newPage({ viewport });
  await classroom.enroll(page.request, "Ada");
  await preferPlainEditor(page);
  await page.goto(`/en/labs/${lab}`);
  await expect(page.locator("nav [data-goal]")).toHaveCount(6);
  for (const [file, text] of Object.entries(admissionBasics)) await replaceFile(page, file, text);
  await button(page, words.run.run).click();

  const results = resultsOf(page);
  const submit = button(page, "Submit stages 1–6");
  await expect(submit).toBeInViewport({ ratio: 1 });
  await expect(page.locator("[data-next-step]")).toHaveCount(0);
  expect((await (await page.request.get("/api/submissions")).json()).submissions).toEqual([]);
  await expectAccessibleInBothThemes(page);
  await submit.click();

  async function expectSuccess(): Promise<void> {
    await expect(results.getByText("Stages 1–6 verified, 15 of 15 points")).toBeInViewport();
    await expect(page.getByRole("link", { name: goalWords.toClass })).toBeVisible();
    await expect(button(page, words.save.gradedPassed)).toBeVisible();
    await expect(results.locator('[data-status="failed"]')).toHaveCount(0);
    await expect(submit).toHaveCount(0);
    await expect(results.locator("[data-success]")).toHaveCount(1);
  }
  await expectSuccess();
  await expect(results.getByRole("progressbar")).toContainText(/Stages 1–6 (\d+) of \1 tests pass/);
  await expectAccessibleInBothThemes(page);
  await page.reload();
  await showTab(page, words.pane.results);
  await expect(results.getByText("Stages 1–6 verified, 15 of 15 points")).toBeVisible();

  await page.goto("/en/progress");
  const row = page.getByRole("row").filter({ hasText: "Stages 1–6 verified" });
  await row.getByRole("link").click();
  await expect(page.getByRole("main")).toContainText("6 of 6 stages passed");
  await expect(page.getByRole("main").locator('[data-tone="fail"]')).toHaveCount(0);
});

test("a lab opens on the assigned stages, and a loop in another stage costs nothing", async ({
  classroom,
  newPage,
}) => {
  const assign = (item: string) =>
    classroom.act<{ id: string }>("assign", { item, points: 5, due });
  await assign("stage:informer:indexer");
  const page = await newPage({ viewport });
  await classroom.enroll(page.request, "Ada");
  await preferPlainEditor(page);
  await page.goto("/en/labs/informer");
  await expect(page.getByRole("heading", { name: /^Stage 13 · / })).toBeInViewport();
  await expect(page.getByRole("tab", { name: "indexer.ts", selected: true })).toBeVisible();
  const assigned = (await listStages(page)).filter({ hasText: goalWords.marks.assignment });
  await expect(assigned).toHaveText([/^Stage 13:/, /^Stage 16:/]);
  await page.keyboard.press("Escape");

  const { starter } = manifestOf("informer");
  const looping = starter["reflector.ts"]!.replace(
    /throw new Error\("not written yet: .*/g,
    "for (;;);",
  );
  await writeFiles(page, { ...solve("informer", "indexer.ts"), "reflector.ts": looping });
  await button(page, words.run.run).click();
  await button(page, "Submit stages 13, 16").click();
  await expect(resultsOf(page).getByText("Stages 13, 16 verified, 5 of 5 points")).toBeVisible();
  await expect(resultsOf(page).locator("[data-kind]")).toHaveCount(0);

  const { id } = await assign("lab:informer:queue,process-deltas");
  await classroom.act("assign", {
    item: "stage:informer:reflector",
    points: 5,
    due: "2039-01-01T23:59",
  });
  await page.goto("/en/progress");
  await page.goto(`/en/labs/informer#assignment-${id}`);
  await expect(page.getByRole("heading", { name: /^Stage 9 · / })).toBeInViewport();
});

test("stages from a terminal and from another device count on every page", async ({
  page,
  newPage,
}) => {
  await createAccount(page.request);
  await submitFromTerminal(page, "workqueue", solve("workqueue", "queue.ts", "delaying.ts"));
  await page.goto("/en/progress");
  await openProgressTable(page);
  await expect(page.getByRole("progressbar")).toHaveAttribute("aria-valuetext", "7 of 11 stages");
  await expect(page.getByText(/^Stages 1–7 verified/)).toBeVisible();

  await preferPlainEditor(page);
  await page.goto("/en/labs/workqueue");
  await expect(page.locator("nav [data-done]")).toHaveCount(7);
  await writeFiles(page, referenceOf("workqueue"));
  await button(page, words.run.run).click();
  await expect(page.locator('[data-state="server"]')).toBeVisible();
  async function readStages(): Promise<Evidence[]> {
    const { evidence } = await (await page.request.get("/api/progress")).json();
    return evidenceOf(evidence, "workqueue").filter(
      ({ source, stage }) => source === "browser" && stage !== wholeLab,
    );
  }
  await expect.poll(readStages).toHaveLength(11);

  const phone = await newPage({
    storageState: { cookies: await page.context().cookies(), origins: [] },
  });
  await phone.goto("/en/tracks/five-components");
  await waitForPass(phone, "workqueue");
  await expect(
    phone
      .getByRole("listitem")
      .filter({ hasText: manifestOf("workqueue").title.en })
      .first(),
  ).toContainText("done");
  await phone.goto("/en/labs/cluster/finale");
  const part = phone.locator("[aria-live] li", { hasText: /work queue/i }).locator("[data-author]");
  await expect(part.first()).toHaveAttribute("data-author", "mine");
});

test("a track's stages are verified without a class, whatever the other stages do", async ({
  page,
}) => {
  const lab = "admission-chain";
  await createAccount(page.request);
  await page.goto("/en/tracks/five-components");
  await hydrated(page.locator("[data-next-step]"));
  await page.locator("[data-next-step]").click();
  await submitFromTerminal(page, lab, admissionBasics);
  await preferPlainEditor(page);
  await page.goto(`/en/labs/${lab}`);
  await showTab(page, words.pane.results);
  await expect(resultsOf(page).getByText("Stages 1–6 verified", { exact: true })).toBeVisible();
  await expect(resultsOf(page).locator("[data-next-step]")).toBeVisible();
  await expect(resultsOf(page).locator('[data-status="failed"]')).toHaveCount(0);
});

test("a task warns about a file from an earlier starter, which the student can replace", async ({
  page,
}) => {
  await createAccount(page.request);
  const { starter } = manifestOf("informer");
  const earlier = "export class Reflector {}\n";
  const mine = `${earlier}export const mine = 1;\n`;
  const draft = {
    files: { ...starter, "reflector.ts": mine },
    starter: { ...starter, "reflector.ts": earlier },
    device: "old",
  };
  await page.request.put("/api/drafts/informer", { data: draft, headers: { "if-match": '"0"' } });
  await preferPlainEditor(page);
  await page.goto("/en/labs/informer");
  const warning = page
    .getByRole("note")
    .filter({ hasText: "reflector.ts from an earlier starter" });
  await expect(warning).toBeInViewport();
  await chooseStage(page, "Stage 13:");
  await expect(warning).toHaveCount(0);
  await chooseStage(page, "Stage 1:");
  await button(page, words.starter.compareOrReplace).click();
  await button(page, "Use the new starter for reflector.ts").click();
  await expect(page.getByRole("textbox", { name: "reflector.ts" })).toHaveValue(
    starter["reflector.ts"]!,
  );
  await expect(warning).toHaveCount(0);
  await chooseTool(page, words.tools.history);
  await expect(page.getByRole("dialog")).toContainText("export const mine = 1;");
});
