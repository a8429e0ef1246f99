/**
 * `v1.4/` holds two sites, a work file and a browser's records, written by the code of commit
 * 806aa842. Its grader made every verdict. Never regenerate these files: every release has to open
 * exactly these.
 *
 * The class has two sections with their own due days, withheld solutions, and an exam. The work
 * queue is assigned twice: first five of its stages, and then the whole lab without partial credit.
 *
 * - Ada has done everything, including "Break it".
 * - Jun submitted the work queue twice, with mistakes in different stages. He has an override.
 * - Mira has finished the work queue in her browser, and has not submitted it.
 * - Lei submitted Ada's code late, in the other section. She has an extension.
 * - Noor's work queue threw while an unassigned file loaded. Her `raft-log` is half done.
 */
import { expect, it, vi } from "vitest";
import type { Scope } from "@/lib/classes/model/access";
import { expectSameReports } from "./released-report";
import { describeRelease, expectWorkFile, totalsOf } from "./released-site";
import { expectAnswers, expectSameAfterUpgrade, type ReportedWithAnswers } from "./released-term";

// The routes check signatures with the sites' own key.
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

async function expectScores(teacher: Scope, reported: ReportedWithAnswers): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    Ada: "106/106",
    Jun: "26/77",
    Mira: "12/77",
    Lei: "52/77",
    Noor: "12/77",
  });
  await expectAnswers(teacher, reported);
  await expectSameAfterUpgrade(teacher, reported);
}

describeRelease({ folder: "v1.4", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.4"));
