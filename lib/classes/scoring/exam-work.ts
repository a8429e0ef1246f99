/**
 * Loads students' work in exams. A sitting is one student's attempt at an exam, regular or make-up.
 * It has a draw for each task, which is the question or mission that the student got.
 *
 * A run is one attempt at a mission, and the server grades it by replaying its recording. In a run,
 * the student can give a diagnosis: they name the incident's cause, and quote a line of output as
 * evidence.
 */
import { group } from "d3-array";
import type { TaskResult } from "@/lib/contract/exam";
import type { MissionResult } from "@/lib/contract/mission-score";
import {
  type AcceptedLine,
  findUnrecognizedLine,
  withAcceptedLines,
} from "../model/accepted-lines";
import type { ClassRow, ClassSite, Member } from "../model/access";
import type { Assignment, ExamAssignment } from "../model/assignments";
import { type Exam, loadExams } from "../model/exam";
import {
  classifySittings,
  computeExamClock,
  type ExamClock,
  isMakeUp,
  phaseOf,
  type SittingTimes,
} from "../model/exam-clock";
import { hasPaper } from "../model/kinds";
import type { Run } from "./mission-runs";
import type { HomeworkTerms } from "./problem-set-answers";
import { loadScoredDraws, type ScoredDraw } from "./scored-draws";
import { computeTaskResults, type Deadline } from "./task-results";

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

  /** Once the student has started a make-up: their work in the sitting that it replaces. */
  readonly earlier?: ExamWork | undefined;

  /** Empty until the student starts. */
  readonly tasks: TaskResult[];
  /** The attempts in the sitting that counts. */
  readonly runs: readonly Run[];
  /**
   * The lines that the student quoted for a right cause, but that the mission did not recognize as
   * evidence. An instructor can accept such a line, and it stays in this list afterwards.
   */
  readonly unrecognized: readonly (AcceptedLine & {
    readonly runId: string;
    readonly isBeforeFix: boolean | undefined;
  })[];
}

/**
 * An exam of a single mission earns all points or none, so a run needs no more detail than this.
 */
const allOrNothing = ({ state }: Run): MissionResult => ({
  goals: [],
  reviewPoints: 0,
  isComplete: state === "passed",
});

export type ExamWorkLookup = (
  memberId: string,
  assignment: ExamAssignment,
  now: number,
) => ExamWork;

/**
 * Returns a function that gives one of these members' work in one exam. The caller has checked
 * access.
 * @param assignments the assignments for which the returned function may be called
 * @param runs these members' runs, from `loadRuns`
 */
export async function loadExamWork(
  { db }: ClassSite,
  classRow: ClassRow,
  assignments: readonly Assignment[],
  members: readonly Pick<Member, "id">[],
  runs: ReadonlyMap<string, ReadonlyMap<string, readonly Run[]>> | undefined,
): Promise<ExamWorkLookup> {
  const assignmentIds = assignments.filter(hasPaper).map(({ id }) => id);
  const where = {
    memberId: { in: members.map(({ id }) => id) },
    assignmentId: { in: assignmentIds },
  };
  const hasExam = assignmentIds.length > 0;
  const [exams, extensions, sittings] = await Promise.all([
    hasExam ? loadExams(db, classRow.id) : [],
    hasExam ? db.extension.findMany({ where }) : [],
    hasExam ? db.examSitting.findMany({ where, orderBy: { round: "asc" } }) : [],
  ]);
  const allDraws = await loadScoredDraws(db, sittings);
  const cellOf = (row: { memberId: string; assignmentId: string }) =>
    `${row.memberId} ${row.assignmentId}`;
  const extensionsOf = new Map(extensions.map((row) => [cellOf(row), row.dueAt]));
  const sittingsOf = group(sittings, cellOf);
  const drawsOf = group(allDraws, ({ sittingId }) => sittingId);
  return (memberId, assignment, now) => {
    const cell = cellOf({ memberId, assignmentId: assignment.id });
    const extension = extensionsOf.get(cell);
    const exam = exams.find(({ id }) => id === assignment.exam);
    const ownSittings = sittingsOf.get(cell) ?? [];
    const ownRuns = runs?.get(memberId)?.get(assignment.id) ?? [];

    function loadSitting(sitting: ExamWork["sitting"]): ExamWork {
      const clock = computeExamClock(assignment, extension, sitting);
      const base = { clock, sitting, makeUp: undefined };
      if (!exam || !sitting?.startedAt) return { ...base, tasks: [], runs: [], unrecognized: [] };
      const draws = drawsOf.get(sitting.id) ?? [];
      const homework = findHomeworkTerms(classRow, assignment, clock, now);
      const dueAt = Math.min(clock.dueAt, homework?.dueAt ?? Infinity);
      const deadline = { dueAt, acceptedUntil: sitting.acceptedUntil, homework };
      return { ...base, ...judgeSitting(exam, draws, ownRuns, deadline, now) };
    }

    const { counted, planned } = classifySittings(assignment, extension, ownSittings, now);
    const latest = planned ?? counted;
    if (latest === undefined || !isMakeUp(latest)) return loadSitting(counted);
    const makeUp = { ...latest, clock: computeExamClock(assignment, extension, latest) };
    const started = ownSittings.filter(({ startedAt }) => startedAt !== null);
    const replaced = counted?.startedAt ? started.at(-2) : undefined;
    return { ...loadSitting(counted), makeUp, earlier: replaced && loadSitting(replaced) };
  };
}

/** Returns undefined for an exam with a clock. */
function findHomeworkTerms(
  { timeZone, archivedAt }: ClassRow,
  { lateDays, latePenalty }: ExamAssignment,
  clock: ExamClock,
  now: number,
): HomeworkTerms | undefined {
  const { onTimeDueAt: dueAt, closesAt } = clock;
  if (dueAt === undefined || lateDays === null) return undefined;
  const isFinal = archivedAt !== null || phaseOf(clock, now) === "ended";
  return { dueAt, closesAt, lateDays, latePenalty, timeZone, isFinal };
}

/** A run's result by this exam's rules. In an exam of tasks, it has none until it is replayed. */
function resultInExam(exam: Exam, run: Run, draw: ScoredDraw): MissionResult | undefined {
  if (exam.kind === "mission-exam") return allOrNothing(run);
  if (!run.result) return undefined;
  return withAcceptedLines(run.result, draw, exam.acceptedLines);
}

/** @param allRuns the student's runs in this exam, of any sitting */
function judgeSitting(
  exam: Exam,
  draws: readonly ScoredDraw[],
  allRuns: readonly Run[],
  deadline: Deadline,
  now: number,
): Pick<ExamWork, "tasks" | "runs" | "unrecognized"> {
  const isSingleMission = exam.kind === "mission-exam";
  const judged = allRuns.flatMap((original) => {
    const draw = draws.find(({ id }) => id === original.drawId);
    // A run without one of these draws belongs to another sitting.
    if (!draw) return [];
    const result = resultInExam(exam, original, draw);
    return { draw, original, run: { ...original, result } };
  });
  const runs = judged.map(({ run }) => run);
  const holdsAllLateWork = exam.holdsAllLateWork && !isSingleMission;
  const tasks = computeTaskResults(exam.tasks, draws, runs, { ...deadline, holdsAllLateWork }, now);

  // A student may give a diagnosis in several runs of a task, but only one of them is scored.
  // Accepting a line from another one would change no score, so those lines are not listed.
  const countedTasks = tasks.filter(({ isDropped }) => !isDropped);
  const countedDiagnoses = countedTasks.map(({ missionScore }) => missionScore?.diagnosis);
  const unrecognized = judged.flatMap(({ draw, original, run }) => {
    // The line comes from the original result, so that it stays listed after it has been accepted.
    const line = findUnrecognizedLine(draw, original.result?.diagnosis);
    const isCounted = countedDiagnoses.includes(run.result?.diagnosis);
    if (!line || !isCounted) return [];
    return { ...line, runId: run.id, isBeforeFix: original.result?.diagnosis?.isBeforeFix };
  });
  return { tasks, runs, unrecognized };
}
