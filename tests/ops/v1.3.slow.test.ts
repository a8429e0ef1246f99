/**
 * `v1.3/` holds two sites, a work file, a browser's records, and the six central labs and
 * the tracks, written by the code of commit 72a92d2b. Its grader made every verdict. Never
 * regenerate these files: every release has to open exactly these.
 *
 * The class has the first track in seven weeks, as the planner assigns it, two single stages, a
 * column that is marked by hand, and an exam. The first report is from the sixth week. Everybody
 * has passed `reconcile-loop`.
 *
 * - Ada has finished the whole track, and has submitted each step.
 * - Jun submits from a terminal, so no browser has recorded a stage of his. He is stuck on
 *   `raft-election`, after three attempts with the same mistake.
 * - Mira has finished the work queue and the assigned stages of `informer` and `admission-chain` in
 *   her browser, and has submitted none of them.
 * - Noor and Lei have a half-done draft of each central lab, in English and in Chinese. Noor has
 *   submitted all of hers, and Lei two. Another attempt of Noor's ended in an endless loop.
 */
import { expect, it, vi } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { listBlockedStudents } from "@/lib/classes/reports/help";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { filterFiles } from "@/lib/contract/starter-changes";
import { getDraft, getProgress } from "@/lib/progress";
import { readManifest } from "@/scripts/shared/built-labs";
import { centralLabs } from "./v1.3/labs";
import {
  expectAnswers,
  expectSameAfterUpgrade,
  findUser,
  type ReportedWithAnswers,
} from "./released-term";
import { expectSameReports } from "./released-report";
import { describeRelease, expectWorkFile, totalsOf } from "./released-site";
import { openDraft } from "./v1.2/labs";

// The routes check signatures with the sites' own key.
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

async function expectScores(teacher: Scope, reported: ReportedWithAnswers): Promise<void> {
  const totals = totalsOf(await expectSameReports(teacher, reported));
  expect(totals).toEqual({
    // A mark of 9 out of 10.
    Ada: "188/189",
    // Four labs, two of which have the verdict "failed".
    Jun: "86/119",
    // One lab, and 6 points in the exam.
    Mira: "18/119",
    // Two days late in one lab, an extension in another, and an override.
    Lei: "47.48/119",
    Noor: "61.11/121",
  });
  await expectAnswers(teacher, reported);
  await expectFinishedSteps(teacher);

  const upgraded = await expectSameAfterUpgrade(teacher, reported);
  const book = await getGradebook(upgraded);
  // The release also listed overdue work, and stages that were not begun.
  const stuck = listBlockedStudents(book)
    .filter(({ isStuck }) => isStuck)
    .map(({ student, blocker }) => [student.name, blocker.test]);
  expect(stuck.toSorted(([a], [b]) => a!.localeCompare(b!))).toEqual([
    ["Jun", "campaign.duplicates"],
    ["Noor", "stop:too-slow"],
    // She has written `Raft.campaign`, which is a part of that stage.
    ["Noor", "campaign.timeout"],
  ]);

  await expectHalfDoneDrafts(teacher, "noor@example.org", "en");
  await expectHalfDoneDrafts(teacher, "lei@example.org", "zh");
}

/** The grades have no evidence yet, and the browsers' records have no versions. */
async function expectFinishedSteps(teacher: Scope): Promise<void> {
  async function readStatus(name: string, id: string) {
    const { evidence } = await getProgress(
      teacher.db,
      await findUser(teacher, `${name}@example.org`),
    );
    return computeLabStatus({ id, stages: readManifest(id)!.groups }, evidence);
  }
  const fromTerminal = await readStatus("jun", "admission-chain");
  expect([...fromTerminal.stages.values()].slice(0, 7)).toEqual([
    ...Array(6).fill("verified"),
    "open",
  ]);
  expect((await readStatus("mira", "workqueue")).pass).toBe("passed");
  expect((await readStatus("ada", "workqueue")).pass).toBe("verified");
}

async function expectHalfDoneDrafts(teacher: Scope, email: string, locale: "en" | "zh") {
  const student = await findUser(teacher, email);
  for (const lab of centralLabs) {
    const draft = (await getDraft(teacher.db, student, lab.id))!;
    const given = lab.released.starter[locale];
    const edited = filterFiles(draft.files, (path, text) => path in given && text !== given[path]);
    expect(Object.keys(edited).length).toBeGreaterThan(1);
    expect(openDraft(lab, locale, draft)).toMatchObject(edited);
  }
}

describeRelease({ folder: "v1.3", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.3"));
