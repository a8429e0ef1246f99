/**
 * `v1.6/` holds two sites, a work file, an export from Settings and a browser's records, written by
 * the code of commit 0b0026c5d. Its graders made every verdict. Never regenerate these files: every
 * release has to open exactly these.
 *
 * Each site has a class in mid-term and an archived one. Both have an imported roster with two
 * sections, the first lab with a date for each section, the work queue with partial credit and no
 * date, a mission, an exam and an oral check. Their weights leave the mission in no category.
 *
 * - Ada joined with her invitation, and has submitted both labs.
 * - Jun joined with the code and his address. He has the work queue's first part. One of his answers
 *   arrived after the exam, and needs review.
 * - Mira joined with the code, her name and her student ID. She missed the exam.
 * - Lei has earned nothing in the work queue, and has not handed in his paper.
 * - Noor and 王芳 have not joined. Several rows of the oral check are empty.
 *
 * Only the class in mid-term has the informer, which is not yet due and whose reference is not
 * withheld. Omar has joined it, although he is not on the roster. It is connected to a Moodle
 * course, through which Lei and the assistant Tia joined. That course has a link to the work queue,
 * a column for each other assignment, and the weighted total. `lmsCourse` says what it held.
 */
import { expect, it, vi } from "vitest";
import { viewerOf } from "@/lib/auth/viewer";
import { listMembers } from "@/lib/classes/actions/members";
import { listChanges } from "@/lib/classes/history/list";
import type { Scope } from "@/lib/classes/model/access";
import { getGradebook } from "@/lib/classes/scoring/gradebook";
import { fixture } from "./release-files";
import { expectSameReports, reportOn, withTodaysFiles } from "./released-report";
import {
  asJson,
  describeRelease,
  expectExport,
  expectWorkFile,
  loadSite,
  newSqlite,
  openSite,
  setDate,
  totalsOf,
} from "./released-site";
import { expectAnswers, type ReportedWithAnswers } from "./released-term";

// The routes check signatures with the sites' own key.
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

interface ReportedOnBoth extends ReportedWithAnswers {
  readonly archived: Pick<ReportedWithAnswers, "during" | "after" | "members" | "history">;
}

async function expectArchivedClass(teacher: Scope, reported: ReportedOnBoth): Promise<void> {
  const { archived } = reported;
  const scope = { ...teacher, classId: archived.during.gradebook.class.id };
  // An archived gradebook's own date is the one on which it was archived.
  for (const moment of ["after", "during"] as const) {
    setDate(reported[moment].gradebook.now);
    expect(asJson(await reportOn(scope))).toMatchObject(withTodaysFiles(archived[moment]));
  }
  expect(totalsOf(await getGradebook(scope))).toEqual({
    Ada: "64/70",
    Jun: "24.09/50",
    Mira: "9/40",
    Lei: "15/40",
    Noor: "0/40",
    王芳: "0/40",
  });
  expect(asJson(await listMembers(scope))).toMatchObject(archived.members);
  expect(asJson(await listChanges(scope))).toMatchObject(archived.history);
}

async function expectScores(teacher: Scope, reported: ReportedOnBoth): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    Ada: "55/70",
    Jun: "29.09/40",
    Mira: "16.5/50",
    Lei: "21/40",
    Noor: "4/50",
    王芳: "0/40",
    Omar: "0/30",
  });
  await expectAnswers(teacher, reported);
  await expectArchivedClass(teacher, reported);
}

describeRelease({ folder: "v1.6", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.6"));

it("still exports all that Mira's file from Settings has", async () => {
  const target = newSqlite();
  await loadSite("v1.6", target);
  const db = await openSite(target);
  const mira = await db.user.findUniqueOrThrow({ where: { email: "mira@example.org" } });
  const exported = JSON.parse(fixture("v1.6", "export.json").toString()) as object;
  await expectExport(db, viewerOf(mira), exported);
});
