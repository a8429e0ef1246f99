/**
 * `v1.5/` holds two sites, a work file and a browser's records, written by the code of commit
 * 75a15a31b. Its grader made every verdict. Never regenerate these files: every release has to open
 * exactly these.
 *
 * The class has the first five weeks of the first track, for which the planner has split the work
 * queue and the informer. The first week was due a day before the first report. Each paper of the
 * exam has eight generated questions, among them `delta-order`, `delayed-key`, `relist-report` and
 * `follower-commit`. Everybody has submitted the reference of `reconcile-loop`.
 *
 * - Ada submitted the work queue's reference, and the informer's first part.
 * - Jun wrote the work queue's first part himself, and then added the reference's `delaying.ts`.
 * - Mira has finished that first part in her browser. She has an extension, and misses the exam.
 * - Lei has a mistake in it, and an override. He has not handed in his paper.
 */
import { expect, it, vi } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { examContent } from "@/lib/site/exam-content";
import { expectSameReports, reportOn } from "./released-report";
import { asJson, describeRelease, expectWorkFile, totalsOf } from "./released-site";
import { expectAnswers, expectSameAfterUpgrade, type ReportedWithAnswers } from "./released-term";

// The routes check signatures with the sites' own key.
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

async function expectScores(teacher: Scope, reported: ReportedWithAnswers): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    Ada: "35.3/37",
    Jun: "15.3/17",
    Mira: "5.4/6",
    Lei: "11.4/17",
  });
  await expectAnswers(teacher, reported);

  // Today's generators may draw other questions, but not for the papers that exist.
  const upgraded = await expectSameAfterUpgrade({ ...teacher, examContent }, reported);
  expect(asJson((await reportOn(upgraded)).papers)).toMatchObject(reported.during.papers);
}

describeRelease({ folder: "v1.5", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.5"));
