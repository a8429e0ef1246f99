/**
 * Turns a student's work in an exam into the gradebook's cell. An exam is either a list of tasks or
 * a single mission, which is an incident to fix in a simulated cluster.
 */
import type { TaskResult } from "@/lib/contract/exam";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { isPastDue } from "../basics/time";
import type { TimedExamAssignment } from "../model/assignments";
import { phaseOf } from "../model/exam-clock";
import { countsInTotal } from "./counting";
import type { ExamWork } from "./exam-work";
import { missionWork } from "./mission-runs";
import { type ClassClock, type PendingReason, type Result, resultOf, type Work } from "./result";
import { isInTime } from "./task-results";

/** The instructor's override or excuse, and when the student first opened a withheld solution. */
type Circumstances = Pick<Work, "adjustment" | "openedReferenceAt">;

/**
 * In an exam of a single mission, the student sees the verdict at once. So a pass counts at once
 * too.
 */
function singleMissionResult(
  assignment: TimedExamAssignment,
  { clock: { dueAt, closesAt }, sitting, tasks, runs }: ExamWork,
  { adjustment, openedReferenceAt }: Circumstances,
  classClock: ClassClock,
): Result {
  const deadline = { dueAt, acceptedUntil: sitting?.acceptedUntil ?? null };
  // Late work that an instructor has accepted counts as if it had arrived at the due time.
  const countedRuns = runs.map((run) => {
    const isAcceptedLate = isPastDue(run.receivedAt, dueAt) && isInTime(run.receivedAt, deadline);
    return isAcceptedLate ? { ...run, receivedAt: dueAt } : run;
  });
  const terms = { ...assignment, dueAt };
  const [task] = tasks;
  const isDecidedByStaff = task?.isSet === true || task?.correction !== undefined;
  // The staff can set the task's score, or correct a faulty task, for example with full credit. The
  // task's score then acts as an override, unless the whole exam already has one.
  const decidedScore = isDecidedByStaff ? scoreOfTasks(tasks) : undefined;
  const work = {
    ...missionWork(countedRuns, { dueAt, isExam: true }, classClock.now),
    adjustment: adjustment ?? decidedScore,
    openedReferenceAt,
  };
  const result = resultOf(terms, work, classClock);
  // A student's own time can end early, but for the total, the exam is due when it closes.
  const isDue = classClock.isTermOver === true || isPastDue(classClock.now, closesAt);
  return isDue || result.score >= result.maximum ? result : { ...result, counts: false };
}

/** The states of a task in which its score is not final. The first that applies is reported. */
const holds = ["verifying", "unverified", "offline"] as const;

export function findTaskHold(tasks: readonly TaskResult[]): PendingReason | undefined {
  return holds.find((each) => tasks.some(({ state }) => state === each));
}

const resultsByKind = { exam: resultOfTasks, "mission-exam": singleMissionResult };

/**
 * The gradebook's cell for an exam. A make-up is a second sitting for one student. The cell shows
 * the make-up's dates as soon as it is scheduled, but the earlier sitting's score stays in the
 * total until the make-up's own score counts.
 */
export function examResult(
  assignment: TimedExamAssignment,
  work: ExamWork,
  circumstances: Circumstances,
  classClock: ClassClock,
): Result {
  const { makeUp, earlier } = work;
  const computeResult = (sitting: ExamWork) =>
    resultsByKind[assignment.kind](assignment, sitting, circumstances, classClock);
  let result = computeResult(work);
  if (earlier && !result.counts) {
    const { basis, counts, score } = computeResult(earlier);
    if (counts) result = { ...result, basis, counts, score };
  }
  const { opensAt, closesAt } = (makeUp ?? work).clock;
  const dated = { ...result, dueAt: closesAt, extended: closesAt !== assignment.dueAt };
  if (!makeUp) return dated;
  const withMakeUp = { ...dated, makeUpOpensAt: opensAt };
  if (makeUp.startedAt !== null) return withMakeUp;
  // The student still has the make-up to do, unless an instructor has decided the score.
  return { ...withMakeUp, settled: circumstances.adjustment !== undefined };
}

/**
 * Computes the result of an exam that is a list of tasks. Students see this result too, and a score
 * would reveal which answers are right. So it has no score until the exam has closed, both for the
 * student's section and for the student, who may have extra time.
 */
function resultOfTasks(
  assignment: TimedExamAssignment,
  { clock, tasks }: ExamWork,
  { adjustment }: Circumstances,
  classClock: ClassClock,
): Result {
  const { now, isTermOver = false } = classClock;
  const unstarted = resultOf({ ...assignment, dueAt: clock.closesAt }, { adjustment }, classClock);
  if (clock.endsAt === undefined) return unstarted;

  const hasEnded = phaseOf(clock, now) === "ended";
  const hasClosed =
    isTermOver || (isPastDue(now, clock.closesAt) && isPastDue(now, assignment.dueAt));
  const countedTasks = tasks.filter(({ isDropped }) => !isDropped);
  const hold = findTaskHold(countedTasks);
  const earned = hasClosed ? scoreOfTasks(tasks) : 0;
  const progress = hasEnded ? "done" : "started";
  const started: Result = {
    ...unstarted,
    status: adjustment === "excused" ? "excused" : progress,
    counts: countsInTotal({
      isDue: hasClosed,
      hasFullPoints: unstarted.score > 0 && unstarted.score >= unstarted.maximum,
      isExcused: adjustment === "excused",
    }),
    earned,
    attempts: 1,
    settled: hasEnded || unstarted.settled,
    doneAt: hasEnded ? clock.endsAt : undefined,
  };
  if (adjustment !== undefined) return started;
  if (!hasClosed) return { ...started, basis: "pending" };
  const scored: Result = { ...started, basis: "work", score: earned };
  if (hold === undefined) return scored;
  return { ...scored, hold, status: hold === "verifying" ? "started" : "review" };
}
