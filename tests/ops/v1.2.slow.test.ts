/**
 * `v1.2/` holds two sites, a work file, a browser's records, and the six central labs and
 * the tracks, written by the code of commit 0eead07f. Its grader made every verdict. Never
 * regenerate these files: every release has to open exactly these.
 *
 * The class has each of the six labs with partial credit, two single stages of each, a column whose
 * marks were imported, and two exams that ask "2 of these 2".
 *
 * - Ada has passed every lab.
 * - Mira and Lei have a half-done draft of each lab, in English and in Chinese. Mira has submitted
 *   all of hers, and Lei two.
 * - Jun's only attempt is from an "earlier" version of its lab, and waits for a re-grade.
 * - Noor sat the midterm and was removed.
 */
import { expect, it } from "vitest";
import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { viewerOf } from "@/lib/auth/viewer";
import { listCourseProblems } from "@/lib/classes/course/problems";
import { recordPublished } from "@/lib/classes/course/published";
import { listChanges } from "@/lib/classes/history/list";
import type { Scope } from "@/lib/classes/model/access";
import { csvWriters } from "@/lib/classes/reports/csv";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import { examContent } from "@/lib/classes/testing/exams";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { filterFiles } from "@/lib/contract/starter-changes";
import { getDraft, getProgress } from "@/lib/progress";
import { expectSameReports, type Reported } from "./released-report";
import { asJson, describeRelease, expectWorkFile, totalsOf } from "./released-site";
import { currentCatalog, openDraft, partsOf, recutLabs } from "./v1.2/labs";

interface SeventhReported extends Reported {
  readonly history: readonly object[];
}

/** The stages of 1.2 that the half-done drafts passed. */
const passedStages: Readonly<Record<string, readonly string[]>> = {
  workqueue: ["queue", "shutdown"],
  informer: ["indexer", "queue"],
  "raft-election": ["vote"],
  "raft-log": ["follower", "progress"],
  scheduler: ["filter", "fit"],
  "admission-chain": ["chain", "matching"],
};

const resultsOf = ({ rows }: Gradebook) => asJson(rows.map(({ results }) => results));

async function expectScores(teacher: Scope, reported: SeventhReported): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    // An imported mark of 9 out of 10.
    Ada: "279/280",
    // Two days late in one lab, an extension in another, and an override.
    Lei: "57.83/220",
    // One or two stages of each lab, and full credit for a repaired question.
    Mira: "108.8/250",
    // Two of four stages.
    Jun: "20/215",
  });
  expect(asJson(await listChanges(teacher))).toMatchObject(reported.history);

  const upgraded = { ...teacher, catalog: currentCatalog(), examContent };
  await recordPublished(upgraded);
  const book = await getGradebook(upgraded);
  expect(resultsOf(book)).toMatchObject(reported.gradebook.rows.map(({ results }) => results));
  // The exports keep their columns' names, while the pages use today's stage numbers.
  for (const [format, write] of Object.entries(csvWriters))
    expect(write(book, book.rows, "en")).toBe(reported.during.csv[format]);
  const store = book.assignments.find(({ item }) => item === "stage:informer:indexer");
  expect(store?.title.en).toMatch(/^Build the informer · stages \d/);
  // The instructor is offered a re-grade, and is not told that an assignment has lost its stages.
  const problems = await listCourseProblems(upgraded);
  expect(problems.filter(({ kind }) => kind !== "tests")).toEqual([]);

  await expectHalfDoneWork(teacher, "mira@example.org", "en");
  await expectHalfDoneWork(teacher, "lei@example.org", "zh");
}

async function expectHalfDoneWork({ db }: Scope, email: string, locale: "en" | "zh") {
  const student = viewerOf(await db.user.findUniqueOrThrow({ where: { email } }));
  const { evidence } = await getProgress(db, student);
  for (const lab of recutLabs) {
    const { groups, starter } = workspaceLab(lab.current, locale);
    const { done } = computeLabStatus({ id: lab.id, stages: groups }, evidence);
    expect(done).toEqual(partsOf(lab, passedStages[lab.id]!));

    const draft = (await getDraft(db, student, lab.id))!;
    const given = lab.released.starter[locale];
    const edited = filterFiles(draft.files, (path, text) => path in given && text !== given[path]);
    expect(Object.keys(edited).length).toBeGreaterThan(0);
    expect(Object.keys(edited).length).toBeLessThan(Object.keys(given).length);
    expect(openDraft(lab, locale, draft)).toEqual({ ...starter, ...edited });
    // A submission or a copy in the history does not say which starter it had.
    expect(openDraft(lab, locale, { files: draft.files })).toEqual({ ...starter, ...edited });
  }
}

describeRelease({ folder: "v1.2", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.2"));
