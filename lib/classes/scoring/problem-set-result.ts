/** Turns a student's answers to a problem set into the gradebook's cell. */
import { max } from "d3-array";
import { scoreOfTasks } from "@/lib/contract/exam-tasks";
import { isPastDue } from "../basics/time";
import type { ExamAssignment } from "../model/assignments";
import { phaseOf } from "../model/exam-clock";
import { countsInTotal } from "./counting";
import { findTaskHold } from "./exam-result";
import type { ExamWork } from "./exam-work";
import { type ClassClock, type Result, resultOf, type Status, type Work } from "./result";

/**
 * Students see this result too, and a score would reveal which answers are right. So there is none
 * before the student's due date, unless their checks have already shown that every answer is right.
 */
export function problemSetResult(
  assignment: ExamAssignment,
  { clock, tasks }: ExamWork,
  adjustment: Work["adjustment"],
  classClock: ClassClock,
): Result {
  const { now, isTermOver = false } = classClock;
  const unstarted = resultOf(assignment, { adjustment, extension: clock.onTimeDueAt }, classClock);
  if (clock.endsAt === undefined) return unstarted;

  const counted = tasks.filter(({ isDropped }) => !isDropped);
  const isDue = isTermOver || isPastDue(now, unstarted.dueAt);
  const score = scoreOfTasks(tasks);
  const isSolved = counted.every(({ tries }) => tries?.verdict === "right");
  const hasFullPoints = isSolved && score >= assignment.points;
  const earned = isDue || hasFullPoints ? score : 0;

  // A question is unfinished while its number cannot be read, a late answer is not handed in, or a
  // wrong one can be retried in time.
  const isComplete = counted.every(
    ({ tries, state }) =>
      tries && !tries.isUnreadable && state !== "open" && (isDue || tries.verdict !== "wrong"),
  );
  const lastAnswerAt = max(counted, ({ tries }) => tries?.at);
  const isClosed = isTermOver || phaseOf(clock, now) === "ended";
  const doneAt = isComplete || isClosed ? lastAnswerAt : undefined;
  let status: Status = isDue ? "overdue" : "started";
  if (doneAt !== undefined) status = isPastDue(doneAt, unstarted.dueAt) ? "late" : "done";

  const settled = doneAt !== undefined || unstarted.settled;
  const started: Result = { ...unstarted, status, earned, attempts: 1, settled, doneAt };
  if (adjustment === "excused") return { ...started, status: "excused" };
  if (adjustment !== undefined) return { ...started, counts: isDue || unstarted.counts };
  if (!countsInTotal({ isDue, hasFullPoints, isExcused: false })) return started;

  const scored: Result = { ...started, counts: true, basis: "work", score: earned };
  const hold = findTaskHold(counted);
  if (hold) return { ...scored, hold, status: "review" };
  if (status !== "overdue") return scored;
  // Late answers that are not handed in yet will count when the set closes.
  const hasLateAnswers = counted.some(({ state }) => state === "open");
  return { ...scored, basis: "overdue", status: hasLateAnswers ? "started" : status };
}
