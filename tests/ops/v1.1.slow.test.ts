/**
 * `v1.1/` holds two sites and a work file, written by the code of commit 6f3d182e. Never
 * regenerate these files: every release has to open exactly these.
 *
 * Five students in two sections have a reading, a lab, a column that is marked by hand, and four
 * exams of the instructor's own questions. The class has been copied for the next term.
 *
 * - The midterm has a time for each section, and three tasks that share a pool. A wrong key was
 *   replaced in task 1, earns full credit in task 2, and was not repaired in task 3. Its solutions
 *   wait for make-ups, but are out although Noor missed it. A sixth student sat it and was removed.
 * - The quiz asks one question twice, has a dropped task, and showed its solutions when it closed.
 * - The final withholds its solutions. Jun has sat a make-up, and Noor missed it.
 * - The retest's solutions wait for Noor's make-up, which is scheduled.
 */
import { expect, it } from "vitest";
import { viewerOf } from "@/lib/auth/viewer";
import { listChanges } from "@/lib/classes/history/list";
import type { Scope } from "@/lib/classes/model/access";
import { getDraft } from "@/lib/progress/drafts";
import {
  expectSameReports,
  type Report,
  type Reported,
  reportOn,
  withTodaysFiles,
} from "./released-report";
import { asJson, describeRelease, expectWorkFile, totalsOf } from "./released-site";

interface SixthReported extends Reported {
  readonly copied: Report;
  readonly history: readonly { readonly id: string }[];
  /** By e-mail address. Ada's draft was saved on two devices, and Lei's without a lineage. */
  readonly drafts: Readonly<Record<string, object>>;
}

async function expectScores(teacher: Scope, reported: SixthReported): Promise<void> {
  expect(totalsOf(await expectSameReports(teacher, reported))).toEqual({
    // The new key, and a mark that replaced the assistant's.
    Ada: "94.5/95",
    // A day late with an extension. The wrong key still costs 10 points in task 3.
    Lei: "63/95",
    // Full credit for a wrong answer, and an override whose successor was undone.
    Mira: "57.5/85",
    // An excuse, a task's score that was set, and his make-up.
    Jun: "54.5/65",
    // An override of the quiz.
    Noor: "4/85",
  });

  const nextTerm = { ...teacher, classId: reported.copied.gradebook.class.id };
  expect(asJson(await reportOn(nextTerm))).toMatchObject(withTodaysFiles(reported.copied));

  // That release listed overrides and marks apart from the history.
  const ids = new Set(reported.history.map(({ id }) => id));
  const history = (await listChanges(teacher)).filter(({ id }) => ids.has(id));
  expect(asJson(history)).toMatchObject(reported.history);
  const shown = (await listChanges(teacher)).flatMap(({ adjustments }) => adjustments);
  expect(shown).toHaveLength(await teacher.db.adjustment.count());
  expect(await teacher.db.scoreChange.count()).toBe(0);

  for (const [email, draft] of Object.entries(reported.drafts)) {
    const student = viewerOf(await teacher.db.user.findUniqueOrThrow({ where: { email } }));
    expect(await getDraft(teacher.db, student, "workqueue")).toMatchObject(draft);
  }
}

describeRelease({ folder: "v1.1", given: expect.any(String), expectScores });

it("reads the work file", () => expectWorkFile("v1.1"));
