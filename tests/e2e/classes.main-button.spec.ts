/** A student takes the first weeks of the default plan, and presses only the main button. */
import { expect, type Page } from "@playwright/test";
import { dayMs, toLocalTime } from "@/lib/classes/basics/time";
import type { Classwork, OpenWork } from "@/lib/contract/classwork";
import type { SourceFiles } from "@/lib/contract/report";
import { en as grades } from "@/lib/i18n/messages/class-grades";
import { en as plan } from "@/lib/i18n/messages/class-plan";
import { en as t } from "@/lib/i18n/messages/classes";
import { en as goals } from "@/lib/i18n/messages/goals";
import { readBreakIt } from "@/lib/lab-folder/break-it";
import { labSources } from "@/lib/lab-folder/sources";
import { firstTrack } from "@/tests/first-track/track";
import { listLabSteps, readWrittenFiles } from "@/tests/tracks/steps";
import { follow } from "./helpers/controls";
import { hydrated } from "./helpers/hydrated";
import { manifestOf } from "./helpers/lab";
import { mainButton, pressMain } from "./helpers/main-button";
import { preferPlainEditor, replaceFile } from "./helpers/plain-editor";
import { createTestWithServerPerFile } from "./helpers/server-per-file";

const test = createTestWithServerPerFile();
const sourcesOf = (lab: string) => labSources(`labs/${lab}`, manifestOf(lab));

/**
 * Plans the first track without reading or a late penalty, so that only its first week is overdue.
 * Returns the titles of the first three weeks' work.
 */
async function planTerm(page: Page, home: string): Promise<string[]> {
  await page.goto(`${home}/plan`);
  await hydrated(page.getByLabel(plan.source));
  await page.getByLabel(plan.lessons).uncheck();
  const start = toLocalTime(Date.now() - 9 * dayMs, "UTC").slice(0, 10);
  await page.getByLabel(plan.start).fill(start);
  await page.getByLabel(t.assignments.penalty).fill("0");

  const titles: string[] = [];
  for (const week of await page.getByLabel(`${plan.week} · `).all()) {
    const chosen = await week.locator("option:checked").innerText();
    const label = await week.getAttribute("aria-label");
    if (Number(/^Week (\d+)$/.exec(chosen)?.[1]) <= 3)
      titles.push(label!.slice(`${plan.week} · `.length));
  }

  await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
  await expect(page).toHaveURL(/\/assignments$/);
  return titles;
}

/** An honest student's code for the assignment. The reference alone would raise a flag. */
async function solve(page: Page, { kind, id, code }: OpenWork): Promise<SourceFiles> {
  if (kind === "break-it") {
    const { lab } = await (await page.request.get(`/en/labs/${id}/break-it/own`)).json();
    const { bugs } = readBreakIt(sourcesOf(id))!;
    return { "test.ts": bugs.find(({ debrief }) => debrief.en === lab.built.en)!.test };
  }

  const step = listLabSteps(firstTrack.steps).find(({ lab }) => lab === id)!;
  const written = { ...sourcesOf(id).solution, ...readWrittenFiles(step) };
  const assigned = manifestOf(id).files.filter(
    ({ stage, readonly }) => !readonly && code!.stages.some((each) => each.id === stage),
  );
  return Object.fromEntries(assigned.map(({ path }) => [path, written[path]!]));
}

/** Follows the main button to the work's page. A lab's lesson comes before its first assignment. */
async function goToWork(page: Page, work: OpenWork, reloads: boolean): Promise<void> {
  const href = `/en${work.path}`;
  if (work.kind === "break-it") {
    await expect(mainButton(page)).toHaveAttribute("href", href);
    await mainButton(page).click();
    await expect(page).toHaveURL(href);
    // The student has passed the whole lab, and so is not asked whether to start.
    return;
  }

  await expect(mainButton(page)).toHaveAttribute("href", /\/learn\//);
  await mainButton(page).click();
  await expect(page).toHaveURL(/\/learn\//);
  if (reloads) await page.reload();
  const card = page.locator("[data-next-step]").last();
  await expect(card).toHaveAttribute("href", href);
  await card.click();
  await expect(page).toHaveURL(href);
}

async function handIn(page: Page, work: OpenWork, reloads: boolean): Promise<void> {
  await expect(page.locator("#workspace-editor textarea:visible")).toBeVisible();
  for (const [file, text] of Object.entries(await solve(page, work))) {
    await replaceFile(page, file, text);
  }
  await pressMain(page, "Run");
  await expect(mainButton(page)).toHaveText([/Submit/]);

  if (reloads) await page.reload();
  const bar = page.getByRole("complementary", { name: grades.lab.label });
  await expect(bar).toContainText(goals.unsubmitted);
  await pressMain(page, /Submit/);
  await expect
    .poll(async () => (await listWork(page)).map(({ assignment }) => assignment))
    .not.toContain(work.assignment);
  if (reloads) await page.reload();
}

async function listWork(page: Page): Promise<Classwork["work"]> {
  return (await (await page.request.get("/api/classes/next")).json()).classwork.work;
}

test("a student who is late at first, and then on time, ends with full points and no flag", async ({
  page,
  classroom,
  newPage,
}) => {
  const home = `/en${classroom.path}`;
  const titles = await planTerm(page, home);
  expect(titles.length).toBeGreaterThanOrEqual(3);

  const student = await newPage({ viewport: { width: 1366, height: 650 } });
  await classroom.enroll(student.request, "Ada");
  await preferPlainEditor(student);
  const planned = await listWork(student);
  const firstTitles = planned.slice(0, titles.length).map(({ title }) => title.en);
  expect(firstTitles.toSorted()).toEqual(titles.toSorted());

  // These are a part of one lab, all parts of another, and its exercise.
  const taken = planned.slice(0, planned.findIndex(({ kind }) => kind === "break-it") + 1);
  const statuses = taken.map(({ dueAt }) => (dueAt! < Date.now() ? t.status.late : t.status.done));
  expect(new Set(statuses)).toEqual(new Set([t.status.late, t.status.done]));
  // The pages are reloaded at every turn of a lab's first part, and of the exercise.
  const withReloads = [taken.find(({ id }) => id === "workqueue"), taken.at(-1)];

  await student.goto("/en/progress");
  await expect(mainButton(student)).toHaveText([/^Continue/]);
  for (const work of taken) {
    await test.step(work.title.en, async () => {
      // One submission can complete two parts of a lab, if they are in the same file.
      const [due] = await listWork(student);
      if (due?.assignment !== work.assignment) return;

      const reloads = withReloads.includes(work);
      const isInLab =
        work.kind === "lab" && new URL(student.url()).pathname === `/en/labs/${work.id}`;
      if (!isInLab) await goToWork(student, work, reloads);
      await handIn(student, work, reloads);
    });
  }
  await expect(mainButton(student)).toHaveAttribute("href", "/en/learn/informer");

  await test.step("the instructor sees the points, and no flag", async () => {
    await page.goto(home);
    await follow(page, "Ada");
    for (const [index, { assignment }] of taken.entries()) {
      const cells = page.locator(`tr[id="${assignment}"] td`);
      await expect(cells.nth(1)).toHaveText(statuses[index]!);
      await expect(cells.nth(4)).toHaveText(/^([1-9]\d*)\/\1$/);
    }
    await expect(page.getByText(t.work.openedReference)).toHaveCount(0);
  });
});

test("the default plan has the track's lessons, and ends with its finale", async ({
  page,
  classroom,
  newPage,
}) => {
  const home = `/en${classroom.path}`;
  const finale = 'main a[href="/en/labs/cluster/finale"]';
  await page.goto(`${home}/plan`);
  await hydrated(page.getByLabel(plan.source));
  await expect(page.locator("tbody").last().locator("a")).toHaveAttribute("href", /\/finale$/);
  await page.getByRole("button", { name: /^Create \d+ assignments$/ }).click();
  await expect(page).toHaveURL(/\/assignments$/);

  const student = await newPage();
  await classroom.enroll(student.request, "Ada");
  // Within a week, "Break it" can come after the next lesson.
  const listPages = (steps: readonly { kind: string; id: string }[]) => [
    ...new Set(
      steps.filter(({ kind }) => kind !== "break-it").map(({ kind, id }) => `${kind} ${id}`),
    ),
  ];
  expect(listPages(await listWork(student))).toEqual(listPages(firstTrack.steps));
  await student.goto(home);
  await expect(student.locator(finale)).toBeVisible();
});
