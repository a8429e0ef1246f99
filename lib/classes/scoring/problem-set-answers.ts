/** Scores a question of a problem set by the best of the student's tries. */
import { greatest } from "d3-array";
import type { TaskResult } from "@/lib/contract/exam";
import { type AnswerKey, answerProblem, isRightAnswer, isSameAnswer } from "@/lib/contract/marking";
import { daysLate, isPastDue } from "../basics/time";
import { readChecks, type Try } from "../model/tries";

/** The columns of a draw that hold a student's answers. */
export interface Answers {
  readonly answer: string | null;
  readonly answeredAt: Date | null;
  /** In a problem set: when the answer arrived, if that was after the due date. */
  readonly savedAt: Date | null;
  /** An answer that was given in time, but arrived after the student's time. */
  readonly lateAnswer: string | null;
  /** See ../model/tries.ts. */
  readonly checks: string | null;
}

type Earned = Pick<
  TaskResult,
  "state" | "share" | "shareWithLateWork" | "answer" | "lateAnswer" | "tries"
>;

export interface HomeworkTerms {
  /** The student's own due date, and the end of the late days that follow it. */
  readonly dueAt: number;
  readonly closesAt: number;
  readonly lateDays: number;
  readonly latePenalty: number;
  readonly timeZone: string;
  /**
   * Whether the student can no longer change their late answers. Until then those earn nothing, or
   * the student could try each option and watch their score.
   */
  readonly isFinal: boolean;
}

/** The percentage of its points that an answer loses if it arrives at this time. */
function findPenalty(at: number, terms: HomeworkTerms): number {
  if (isPastDue(at, terms.closesAt)) return 100;
  // When the clocks go forward, the last hour before the closing is on one more calendar day.
  const days = Math.min(daysLate(at, terms.dueAt, terms.timeZone), terms.lateDays);
  return Math.min(100, days * terms.latePenalty);
}

/** An answer with the time from which its lateness follows, under today's due date. */
type DatedAnswer = Pick<Try, "option" | "at">;

function dateTry({ option, at, wasLate }: Try, { dueAt }: HomeworkTerms): DatedAnswer {
  return { option, at: wasLate ? at : Math.min(at, dueAt) };
}

function findStored({ answer, savedAt, answeredAt }: Answers, terms: HomeworkTerms) {
  if (!answer) return undefined;
  const at = (savedAt ?? answeredAt)?.getTime() ?? 0;
  return dateTry({ option: answer, at, wasLate: savedAt !== null }, terms);
}

/** @param isDelayedAccepted whether `lateAnswer`, which was given offline, counts as on time */
export function scoreTries(
  draw: Answers,
  key: AnswerKey,
  terms: HomeworkTerms,
  isDelayedAccepted: boolean,
): Earned {
  const shareOf = ({ option, at }: DatedAnswer): number =>
    isRightAnswer(key, option) ? (100 - findPenalty(at, terms)) / 100 : 0;
  const checks = readChecks(draw.checks).map((each) => dateTry(each, terms));
  const delayed = draw.lateAnswer ? { option: draw.lateAnswer, at: terms.dueAt } : undefined;
  const saved = isDelayedAccepted ? delayed : findStored(draw, terms);

  const isChecked = checks.some(({ option }) => isSameAnswer(key, option, saved?.option));
  const isChangeable = saved !== undefined && isPastDue(saved.at, terms.dueAt) && !terms.isFinal;
  const counted = saved && !isChangeable ? [...checks, saved] : checks;
  // Of equally good tries, the latest is shown.
  const best = greatest(counted.toReversed(), shareOf);
  const shown = best ?? saved;
  const share = best ? shareOf(best) : 0;
  const isSolved = checks.some(({ option }) => isRightAnswer(key, option));

  const shareWithLateWork = Math.max(share, delayed ? shareOf(delayed) : 0);
  const earned: Earned = shown
    ? {
        state: isChangeable && !isChecked ? "open" : "graded",
        share,
        shareWithLateWork,
        answer: shown.option,
        tries: {
          used: checks.length + (saved && !isChecked ? 1 : 0),
          at: shown.at,
          verdict: findVerdict(isSolved, isChecked || !saved),
          isUnreadable: answerProblem(key, shown.option) !== undefined,
          penalty: isRightAnswer(key, shown.option) ? findPenalty(shown.at, terms) : 0,
        },
      }
    : { state: "unanswered", share, shareWithLateWork };
  if (!delayed || isDelayedAccepted) return earned;
  return { ...earned, state: "offline", lateAnswer: delayed.option };
}

function findVerdict(isSolved: boolean, isChecked: boolean): "right" | "wrong" | undefined {
  if (isSolved) return "right";
  return isChecked ? "wrong" : undefined;
}
