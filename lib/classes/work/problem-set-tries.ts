/** Stores and checks a student's answers to a problem set. ../model/tries.ts says what a try is. */
import type { ProblemSetStanding, QuestionTries } from "@/lib/contract/exam";
import { answerProblem, isRightAnswer, isSameAnswer } from "@/lib/contract/marking";
import type { Database } from "@/lib/db";
import * as messages from "@/lib/i18n/messages/problem-set-refusals";
import { Problem, type ProblemCode } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import { parseDrawnQuestion } from "../model/drawn-questions";
import { phaseOf } from "../model/exam-clock";
import { readChecks } from "../model/tries";
import type { OwnExam } from "./own-exam";

export type DrawRow = Awaited<ReturnType<Database["draw"]["findFirstOrThrow"]>>;

export function refuse(code: ProblemCode, reason: keyof typeof messages.en): Problem {
  return new Problem(code, {}, { en: messages.en[reason], zh: messages.zh[reason] });
}

const isLate = ({ clock }: OwnExam, at: number): boolean =>
  isPastDue(at, clock.onTimeDueAt ?? null);

const timeIfLate = (ownExam: OwnExam, now: number): Date | null =>
  isLate(ownExam, now) ? new Date(now) : null;

/**
 * An answer that is saved at the due date is the student's last try, unless they have checked it. It
 * is then locked, because the score tells them whether it was right.
 */
function describeTries(ownExam: OwnExam, draw: DrawRow, now: number): QuestionTries {
  const { question, solution, corrected } = parseDrawnQuestion(draw)!;
  const checked = readChecks(draw.checks).map(({ option }) => option);
  const isSolved = checked.some((option) => isRightAnswer(corrected ?? solution, option));
  const { answer, savedAt, lateAnswer } = draw;
  const isLastTry =
    Boolean(answer) &&
    !checked.some((option) => isSameAnswer(question, option, answer)) &&
    (savedAt === null || !isLate(ownExam, savedAt.getTime())) &&
    answerProblem(question, answer!) === undefined;
  const isHandedIn = isLate(ownExam, now) && (isLastTry || Boolean(lateAnswer));
  return { checked, isSolved, isLocked: isSolved || isHandedIn };
}

/** Returns undefined for an exam with a clock. */
export async function loadProblemSetStanding(
  db: Database,
  ownExam: OwnExam,
  now: number,
): Promise<ProblemSetStanding | undefined> {
  const { exam, clock, sitting, assignment, me } = ownExam;
  if (exam.tries === null || clock.onTimeDueAt === undefined) return undefined;

  const needsTries = sitting && (exam.tries > 1 || isLate(ownExam, now));
  const mayBeLocked = isLate(ownExam, now) ? {} : { checks: { not: null } };
  const draws = needsTries
    ? await db.draw.findMany({ where: { sittingId: sitting.id, ...mayBeLocked } })
    : [];
  return {
    dueAt: clock.onTimeDueAt,
    isLate: isLate(ownExam, now),
    latePenalty: assignment.latePenalty,
    timeZone: me.class.timeZone,
    tries: exam.tries,
    hasSeenSolutions: Boolean(sitting?.reviewedAt),
    questions: Object.fromEntries(
      draws.map((draw) => [draw.taskId, describeTries(ownExam, draw, now)]),
    ),
  };
}

/**
 * Returns the columns that store an answer, or undefined if the question keeps the one that it has.
 * An answer that was given in time, but arrives after the due date, waits for an instructor's
 * decision. Until then it counts as a late answer, if the question still takes one.
 */
export function planAnswer(
  ownExam: OwnExam,
  draw: DrawRow,
  { answer, answeredAt }: { readonly answer: string; readonly answeredAt: number },
  now: number,
): Partial<DrawRow> | undefined {
  const { isSolved, isLocked } = describeTries(ownExam, draw, now);
  const isRunning = phaseOf(ownExam.clock, now) === "running";
  if (isSolved) return undefined;
  // The same answer keeps its time, so that sending it again does not make it late. A time in the
  // future is from before the clock was set back, and is replaced.
  const keepsTime = Number(draw.savedAt) <= now;
  const { question } = parseDrawnQuestion(draw)!;
  if (isSameAnswer(question, answer, draw.lateAnswer ?? draw.answer) && keepsTime)
    return isRunning && !isLocked && !draw.lateAnswer ? { answer } : {};

  const wasGivenInTime = !isLate(ownExam, answeredAt) && !ownExam.sitting?.reviewedAt;
  const delayed = { lateAnswer: answer, lateAt: new Date(now) };
  if (isRunning && !isLocked) {
    const savedAt = timeIfLate(ownExam, now);
    const review = savedAt && wasGivenInTime ? delayed : { lateAnswer: null, lateAt: null };
    return { answer, savedAt, ...review };
  }
  if (wasGivenInTime) return delayed;
  if (isRunning) return undefined;
  throw refuse("exam-over", "closed");
}

/** Marks an answer now, and uses up a try. Checking the same answer again costs none. */
export async function spendTry(
  db: Database,
  ownExam: OwnExam,
  draw: DrawRow,
  option: string,
  now: number,
): Promise<void> {
  if (ownExam.exam.tries === null || option === "") throw new Problem("bad-request");
  if (phaseOf(ownExam.clock, now) !== "running") throw refuse("exam-over", "closed");
  const { question } = parseDrawnQuestion(draw)!;
  if (answerProblem(question, option) !== undefined) throw refuse("bad-request", "unreadable");

  const { checked, isSolved, isLocked } = describeTries(ownExam, draw, now);
  if (isSolved || checked.some((each) => isSameAnswer(question, each, option))) return;
  if (isLocked || checked.length + 1 >= ownExam.exam.tries) throw refuse("forbidden", "noCheck");

  const checks = JSON.stringify([
    ...readChecks(draw.checks),
    { option, at: now, wasLate: isLate(ownExam, now) },
  ]);
  const isSaved = isSameAnswer(question, option, draw.answer);
  const saved = isSaved ? {} : { answer: option, savedAt: timeIfLate(ownExam, now) };
  const { count } = await db.draw.updateMany({
    where: { id: draw.id, checks: draw.checks },
    data: { ...saved, checks, answeredAt: draw.answeredAt ?? new Date(now) },
  });
  if (count > 0) return;
  // Another request has used a try in the meantime.
  const current = await db.draw.findUniqueOrThrow({ where: { id: draw.id } });
  await spendTry(db, ownExam, current, option, now);
}
