/** Loads students' sittings with their results, and turns them into the gradebook's cells. */
import { group } from "d3-array";
import type { TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import type { MissionResult } from "@/lib/contract/mission-score";
import { isPastDue } from "../basics/time";
import { type AcceptedLine, unrecognizedLine, withAcceptedLines } from "../model/accepted-lines";
import type { Member, Site } from "../model/access";
import type { Assignment, ExamAssignment } from "../model/assignments";
import { loadExams } from "../model/exam";
import {
  classifySittings,
  clockOf,
  type ExamClock,
  phaseOf,
  type SittingTimes,
  termsOf,
} from "../model/exam-clock";
import { isExam } from "../model/kinds";
import { missionWork, type Run } from "./mission-runs";
import { type ClassClock, type Result, resultOf, type Work } from "./result";
import { loadScoredDraws } from "./scored-draws";
import { isInTime, taskResults } from "./task-results";

export interface ExamWork {
  readonly clock: ExamClock;
  /** The sitting that counts. It is missing until the student starts or gets a make-up. */
  readonly sitting:
    | (SittingTimes & {
        readonly id: string;
        readonly round: number;
        readonly seenAt: Date | null;
        readonly acceptedUntil: Date | null;
      })
    | undefined;
  /** The student's latest make-up, unless they missed it. */
  readonly makeUp: (SittingTimes & { readonly id: string; readonly clock: ExamClock }) | undefined;

  /** Empty until the student starts. */
  readonly tasks: TaskResult[];
  /** The attempts in the sitting that counts. */
  readonly runs: readonly Run[];
  /** The lines that the missions did not recognize as evidence of a right cause, accepted or not. */
  readonly unrecognized: readonly (AcceptedLine & {
    readonly runId: string;
    readonly isBeforeFix: boolean | undefined;
  })[];
}

/** The result of a run that earns all points or none. */
const allOrNothing = ({ state }: Run): MissionResult => ({
  goals: [],
  reviewPoints: 0,
  isComplete: state === "passed",
});

export type WorkOf = (memberId: string, assignment: ExamAssignment, now: number) => ExamWork;

/**
 * Returns a function that gives one of these members' work in one exam. The caller has checked access.
 * @param assignments the only ones for which that function may be called
 * @param runs theirs, from `loadRuns`
 */
export async function loadExamWork(
  { db }: Site,
  classId: string,
  assignments: readonly Assignment[],
  members: readonly Pick<Member, "id">[],
  runs: ReadonlyMap<string, ReadonlyMap<string, readonly Run[]>> | undefined,
): Promise<WorkOf> {
  const assignmentIds = assignments.filter(isExam).map(({ id }) => id);
  const where = {
    memberId: { in: members.map(({ id }) => id) },
    assignmentId: { in: assignmentIds },
  };
  const hasExam = assignmentIds.length > 0;
  const [exams, extensions, sittings] = await Promise.all([
    hasExam ? loadExams(db, classId) : [],
    hasExam ? db.extension.findMany({ where }) : [],
    hasExam ? db.examSitting.findMany({ where, orderBy: { round: "asc" } }) : [],
  ]);
  const draws = await loadScoredDraws(db, sittings);
  const cellOf = (row: { memberId: string; assignmentId: string }) =>
    `${row.memberId} ${row.assignmentId}`;
  const extensionsOf = new Map(extensions.map((row) => [cellOf(row), row.dueAt]));
  const sittingsOf = group(sittings, cellOf);
  const drawsOf = group(draws, ({ sittingId }) => sittingId);
  return (memberId, assignment, now) => {
    const cell = cellOf({ memberId, assignmentId: assignment.id });
    const extension = extensionsOf.get(cell);
    const exam = exams.find(({ id }) => id === assignment.exam);
    const terms = termsOf(assignment, exam);
    const { counted: sitting, planned } = classifySittings(
      terms,
      extension,
      sittingsOf.get(cell) ?? [],
      now,
    );
    const clock = clockOf(terms, extension, sitting);
    const latest = planned ?? sitting;
    const makeUp = latest?.round
      ? { ...latest, clock: clockOf(terms, extension, latest) }
      : undefined;
    const base = { clock, sitting, makeUp };
    if (!exam || !sitting?.startedAt) return { ...base, tasks: [], runs: [], unrecognized: [] };
    const drawn = drawsOf.get(sitting.id) ?? [];
    const judged = (runs?.get(memberId)?.get(assignment.id) ?? []).flatMap((run) => {
      const draw = drawn.find(({ id }) => id === run.drawId);
      if (!draw) return [];
      const result = exam.isAllOrNothing
        ? allOrNothing(run)
        : run.result && withAcceptedLines(run.result, draw, exam.acceptedLines);
      return { draw, original: run, run: { ...run, result } };
    });
    const own = judged.map(({ run }) => run);
    const deadline = {
      dueAt: clock.dueAt,
      acceptedUntil: sitting.acceptedUntil,
      holdsAllLateWork: exam.holdsAllLateWork && !exam.isAllOrNothing,
    };
    const tasks = taskResults(exam.tasks, drawn, own, deadline, now);
    // Of each task's diagnoses, only the one that counts is worth a review.
    const counted = tasks.flatMap((task) => (task.isDropped ? [] : task.missionScore?.diagnosis));
    const unrecognized = judged.flatMap(({ draw, original, run }) => {
      const line = unrecognizedLine(draw, original.result?.diagnosis);
      if (!line || !counted.includes(run.result?.diagnosis)) return [];
      return { ...line, runId: run.id, isBeforeFix: original.result?.diagnosis?.isBeforeFix };
    });
    return { ...base, tasks, runs: own, unrecognized };
  };
}

/** The instructor's override or excuse, and when the student first opened a withheld solution. */
type Circumstances = Pick<Work, "adjustment" | "openedReferenceAt">;

/** A single mission keeps no secret from its student, so a pass counts at once, as in homework. */
function singleMissionResult(
  assignment: ExamAssignment,
  { clock: { dueAt }, sitting, tasks, runs }: ExamWork,
  { adjustment, openedReferenceAt }: Circumstances,
  classClock: ClassClock,
): Result {
  const deadline = { dueAt, acceptedUntil: sitting?.acceptedUntil ?? null };
  const accepted = runs.map((run) =>
    isPastDue(run.receivedAt, dueAt) && isInTime(run.receivedAt, deadline)
      ? { ...run, receivedAt: dueAt }
      : run,
  );
  const terms = { ...assignment, dueAt };
  const work = {
    ...missionWork(accepted, { dueAt, isExam: true }, classClock.now),
    adjustment:
      adjustment ?? (tasks[0]?.isSet || tasks[0]?.correction ? scoreOfTasks(tasks) : undefined),
    openedReferenceAt,
  };
  return resultOf(terms, work, classClock);
}

const holds = ["verifying", "unverified", "offline"] as const;

const resultsByKind = { exam: resultOfTasks, "mission-exam": singleMissionResult };

/** The gradebook's cell for an exam. A make-up sets its dates at once, but its score only when it starts. */
export function examResult(
  assignment: ExamAssignment,
  work: ExamWork,
  circumstances: Circumstances,
  classClock: ClassClock,
): Result {
  const { makeUp } = work;
  const computeResult = resultsByKind[assignment.kind];
  const result = computeResult(assignment, work, circumstances, classClock);
  const { opensAt, closesAt } = (makeUp ?? work).clock;
  return {
    ...result,
    dueAt: closesAt,
    extended: closesAt !== assignment.dueAt,
    ...(makeUp && { makeUpOpensAt: opensAt }),
    ...(makeUp?.startedAt === null && { settled: circumstances.adjustment !== undefined }),
  };
}

/** Students see this result too, so it has no score until the exam has closed for their section and for them. */
function resultOfTasks(
  assignment: ExamAssignment,
  { clock, tasks }: ExamWork,
  { adjustment }: Circumstances,
  classClock: ClassClock,
): Result {
  const { now } = classClock;
  const unstarted = resultOf({ ...assignment, dueAt: clock.closesAt }, { adjustment }, classClock);
  if (clock.endsAt === undefined) return unstarted;

  const hasEnded = phaseOf(clock, now) === "ended";
  const isFinal = isPastDue(now, clock.closesAt) && isPastDue(now, assignment.dueAt);
  const waitsFor = holds.find((each) =>
    tasks.some((task) => !task.isDropped && task.state === each),
  );
  const earned = isFinal && waitsFor !== "verifying" ? scoreOfTasks(tasks) : 0;
  const started: Result = {
    ...unstarted,
    status: adjustment === "excused" ? "excused" : hasEnded ? "done" : "started",
    earned,
    attempts: 1,
    settled: hasEnded || unstarted.settled,
    doneAt: hasEnded ? clock.endsAt : undefined,
  };
  if (adjustment !== undefined) return started;
  if (isFinal && !waitsFor) return { ...started, basis: "work", counts: true, score: earned };
  const pending: Result = { ...started, basis: "pending", counts: false, score: earned };
  if (!isFinal) return pending;
  return {
    ...pending,
    hold: waitsFor,
    status: waitsFor === "verifying" ? "started" : "review",
  };
}
