/**
 * Loads students' work in an assigned mission: the overview, and one attempt with its recording.
 */
import { withRecoveryTime } from "@/lib/contract/recording";
import { readReport } from "@/lib/progress/stored-report";
import { Problem } from "@/lib/i18n/problem";
import { isStaff, requireStudent, type Scope } from "../model/access";
import { getGradingRules } from "../model/draws";
import { readRecording, readSources } from "../model/json-columns";
import { missionIdOf } from "../model/kinds";
import { columnOf, getGradebook, loadGradebook, workOf } from "../scoring/gradebook";
import { loadRuns } from "../scoring/mission-runs";
import { areSolutionsShown } from "../secrecy/exam-solutions";

/**
 * For the staff: each assignment of a mission in this class, with every student's variant and
 * result.
 */
export async function getMissionOverview(scope: Scope, mission: string) {
  const book = await getGradebook(scope);
  const assignments = book.assignments.filter((each) => missionIdOf(each) === mission);
  if (assignments.length === 0) throw new Problem("not-found");
  const seeds = await scope.db.draw.findMany({
    where: { assignmentId: { in: assignments.map(({ id }) => id) } },
    omit: { judging: true },
    orderBy: { createdAt: "asc" },
  });
  const variants = new Map(seeds.map((each) => [`${each.assignmentId} ${each.memberId}`, each]));
  return assignments.flatMap((assignment) =>
    columnOf(book, assignment.id).map((row) => ({
      ...row,
      assignment,
      variant: variants.get(`${assignment.id} ${row.student.id}`),
    })),
  );
}

/** One attempt, for its student and the staff. Undefined if this class has no run with this id. */
export async function findRun(scope: Scope, id: string) {
  const submission = { select: { grade: { select: { report: true } } } } as const;
  const row = await scope.db.missionRun.findFirst({
    where: { id, draw: { assignment: { classId: scope.classId } } },
    include: {
      submission,
      finalReplay: { select: { submission } },
      draw: { include: { sitting: true, assignment: { include: { exam: true } } } },
    },
  });
  if (!row) return undefined;

  const { draw } = row;
  const { me, student } = await requireStudent(scope, { id: draw.memberId });
  // The replay of an exam's task reveals the task's solution. So a student may see it only while
  // the exam's solutions are shown, and only after they have opened their results.
  // An exam of one mission also has an `exam` row, but this rule is only for an exam of tasks.
  const { exam } = draw.assignment;
  if (exam && draw.assignment.kind === "exam" && !isStaff(me)) {
    const hasOpenedResults = draw.sitting !== null && draw.sitting.reviewedAt !== null;
    if (!hasOpenedResults) throw new Problem("not-found");
    const isShown = await areSolutionsShown(scope.db, exam, Date.now());
    if (!isShown) throw new Problem("not-found");
  }

  const book = await loadGradebook(scope, me.class, student);
  const work = workOf(book, book.rows[0]).find(
    ({ assignment }) => assignment.id === draw.assignmentId,
  );
  const runsByStudent = await loadRuns(scope, [student]);
  const ofAssignment = runsByStudent.get(student.id)?.get(draw.assignmentId) ?? [];
  const history = ofAssignment.filter(({ drawId }) => drawId === row.drawId);
  const run = history.find((each) => each.id === id);
  if (!work || !run) throw new Problem("not-found");

  // The server's final replay is shown only if the browser never reported the attempt as complete.
  const replayed = row.submission ? undefined : row.finalReplay?.submission;
  const report = (row.submission ?? replayed)?.grade?.report;

  return {
    ...work,
    student,
    mission: draw.source,
    run,
    history,
    /**
     * The browser never reported the attempt as complete, so the server replayed it with extra time
     * for the last command to take effect. `recording` then includes that time.
     */
    hasFinalReplay: Boolean(replayed),
    recording: replayed
      ? JSON.stringify(withRecoveryTime(readRecording(row.recording)))
      : row.recording,
    sources: readSources(row.sources),
    judging: getGradingRules(draw),
    inputsInTime: row.inputsInTime,
    playedAt: row.playedAt.getTime(),
    report: report === undefined ? undefined : readReport(report),
  };
}

export type RunDetail = NonNullable<Awaited<ReturnType<typeof findRun>>>;
