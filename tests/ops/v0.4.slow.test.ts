/**
 * `v0.4/` holds two sites and a work file, written by the code of commit b48df7ae. Their
 * labs and missions are that release's own, and its grader made every verdict. Never regenerate
 * these files: every release has to open exactly these.
 *
 * The class has homework missions, "Break it", a column that is marked by hand, weights and an LMS.
 * Of each kind of exam, one is over and one is running:
 *
 * - "The pipeline gets Forbidden" is a single mission. Ada passed, and Lei did in extra time. Mira
 *   reached one of two goals. Jun's pass arrived after the end, and waits for the instructor.
 * - "期中考试" has four tasks, one of them dropped. Ada and Lei have opened their results. Lei closed
 *   the tab after the fix, Mira's late answer was accepted, and Jun sat a make-up.
 * - "A Deployment without pods" is a single mission, which section B is sitting. Mira has passed.
 * - "Final exam" has three tasks, and section A is sitting it. Jun's replay is still in the queue.
 */
import { expect, it } from "vitest";
import { viewerOf } from "@/lib/auth/viewer";
import { actions } from "@/lib/classes/actions";
import type { Scope } from "@/lib/classes/model/access";
import { missionIdOf } from "@/lib/classes/model/kinds";
import { getExamOverview } from "@/lib/classes/reports/exam-overview";
import { getGradebook, type Gradebook } from "@/lib/classes/scoring/gradebook";
import { startTask } from "@/lib/classes/work/mission-tasks";
import { getStanding } from "@/lib/classes/work/missions";
import { getExamStanding } from "@/lib/classes/work/sitting";
import { expectSameReports, type Reported } from "./released-report";
import { describeRelease, expectWorkFile, totalsOf } from "./released-site";

/** Each timed mission is now an exam with one task, and the running one continues. */
async function expectSingleMissions(teacher: Scope, book: Gradebook): Promise<void> {
  const { db } = teacher;
  const rows = [];
  for (const assignment of book.assignments) {
    if (assignment.kind === "mission-exam")
      rows.push(...(await getExamOverview(teacher, assignment.exam)).rows);
  }
  const started = rows.filter(({ tasks }) => tasks.length > 0);
  expect(started.map((row) => `${row.student.name} ${row.tasks[0]?.state} ${row.score}`)).toEqual([
    "Ada graded 15",
    "Mira graded 0",
    "Jun offline 0",
    "Lei graded 15",
    "Lei open 0",
    "Mira graded 15",
  ]);

  const { student, assignment } = started[4]!;
  const user = await db.user.findUniqueOrThrow({ where: { id: student.userId! } });
  const lei = { ...teacher, viewer: viewerOf(user) };
  const examId = assignment.exam!;
  expect(await getExamStanding(lei, examId)).toMatchObject({
    title: assignment.title[lei.viewer.locale],
    phase: "running",
    needsRoomCode: false,
    singleMission: { owner: `${student.id}/${assignment.id}` },
    endsAt: (await getStanding(lei, missionIdOf(assignment)!)).endsAt,
  });
  const { id: taskId } = await db.examTask.findFirstOrThrow({ where: { examId } });
  const { run, judging } = await startTask(lei, { examId, taskId });
  expect([run?.key, judging?.asksDiagnosis]).toEqual(["run-13", undefined]);

  const jun = { assignmentId: started[2]!.assignment.id, memberId: started[2]!.student.id };
  await actions["accept-late-work"](teacher, jun);
  expect(totalsOf(await getGradebook(teacher))["Jun"]).toBe("56.25/71");
}

async function expectScores(teacher: Scope, reported: Reported): Promise<void> {
  const book = await expectSameReports(teacher, reported);
  expect(totalsOf(book)).toEqual({
    // An override of the homework, and all points in both finished exams.
    Ada: "88/91",
    // The homework a day late, and a fix without a diagnosis.
    Lei: "37/91",
    // A single mission is all or nothing. She keeps both exams of her former section.
    Mira: "27/106",
    // An excuse, an override of his make-up, and a held pass that does not count yet.
    Jun: "41.25/56",
    // She never joined.
    Noor: "0/66",
  });
  await expectSingleMissions(teacher, book);
}

describeRelease({ folder: "v0.4", expectScores });

it("reads the work file", () => expectWorkFile("v0.4"));
