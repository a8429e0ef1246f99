/** The parts of an exam's page that only a problem set has. */
import { type ReactNode, useState } from "react";
import type { ExamStanding, ProblemSetStanding } from "@/lib/contract/exam";
import type { Question } from "@/lib/contract/generated-question";
import { isSameAnswer } from "@/lib/contract/marking";
import type { Locale } from "@/lib/i18n/locales";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "./exam.module.css";
import { problemSetWords } from "./problem-set-words";
import type { SittingProps } from "./save-status";
import type { SittingState } from "./sitting-state";

interface Props extends SittingProps {
  readonly standing: ExamStanding;
  readonly problemSet: ProblemSetStanding;
}

function formatTime(at: number, locale: Locale, { timeZone }: ProblemSetStanding): string {
  return new Intl.DateTimeFormat(locale, {
    timeZone,
    weekday: "short",
    month: "short",
    day: "numeric",
    hour: "numeric",
    minute: "2-digit",
    timeZoneName: "short",
  }).format(at);
}

function describeLateRule({ locale, standing, problemSet }: Props): string {
  const until = formatTime(standing.closesAt, locale, problemSet);
  return problemSetWords[locale].lateRule(until, problemSet.latePenalty);
}

export function describeDueDate({ locale, problemSet }: Props): string {
  return problemSetWords[locale].due(formatTime(problemSet.dueAt, locale, problemSet));
}

/** The rules that a student reads before they start. */
export function listProblemSetRules(props: Props): string[] {
  const { standing, problemSet } = props;
  const words = problemSetWords[props.locale];
  return [
    describeDueDate(props),
    words.noClock,
    !problemSet.isLate && words.noHandIn,
    problemSet.tries > 1 && words.checks(problemSet.tries),
    standing.closesAt > problemSet.dueAt && describeLateRule(props),
  ].filter((rule) => rule !== false);
}

/** Whether the due date is over, and the student has left a question open. */
export function canAnswerLate({ progress }: SittingState, problemSet: ProblemSetStanding): boolean {
  const isOpen = (id: string) => progress[id] !== "dropped" && !problemSet.questions[id]?.isLocked;
  return problemSet.isLate && Object.keys(progress).some(isOpen);
}

/** Says that answers are late now, or that nothing is left to do. */
export function ProblemSetNotice(props: Props): ReactNode {
  const words = problemSetWords[props.locale];
  const { progress, hasUnsent } = props.state;
  const { isLate } = props.problemSet;
  if (isLate && !canAnswerLate(props.state, props.problemSet)) {
    return (
      <Notice tone="info">
        {words.resultsLater[props.standing.reviewPolicy ?? "after-close"]}
      </Notice>
    );
  }
  if (isLate) return <Notice tone="warn">{describeLateRule(props) + words.lateNote}</Notice>;

  const isDone = Object.values(progress).every((each) => each === "done" || each === "dropped");
  if (!isDone || props.standing.kind === "trial") return null;
  return (
    <StatusMark status={hasUnsent ? "queued" : "passed"} wrap>
      {words.allAnswered}
    </StatusMark>
  );
}

interface TriesProps extends Props {
  readonly taskId: string;
  readonly question: Question;
}

/** Below a question: the verdict on its answer, the tries that are left, and the button that uses one. */
export function Tries({ taskId, question, ...props }: TriesProps): ReactNode {
  const { store, state, locale, problemSet } = props;
  const words = problemSetWords[locale];
  const [isChecking, setChecking] = useState(false);
  const [failure, setFailure] = useState<string>();
  const { checked = [], isSolved = false, isLocked = false } = problemSet.questions[taskId] ?? {};
  const isWrong =
    !isSolved && checked.some((each) => isSameAnswer(question, each, state.answers[taskId]));
  const tryNumber = checked.length + 1;
  const hasTries = problemSet.tries > 1 && !isLocked;
  const isLastTry = tryNumber >= problemSet.tries;

  async function check(): Promise<void> {
    setChecking(true);
    const refusal = await store.check(taskId);
    setFailure(refusal === "offline" ? words.notChecked : refusal?.message);
    setChecking(false);
  }

  return (
    <div className={styles.stack}>
      <div role="status" className={styles.stack}>
        {isSolved && <StatusMark status="passed">{words.right}</StatusMark>}
        {isWrong && <StatusMark status="failed">{words.wrong}</StatusMark>}
        {isLocked && !isSolved && <p className={styles.note}>{words.locked}</p>}
        {hasTries && (
          <p className={styles.note}>
            {isLastTry ? words.lastTry : words.tryOf(tryNumber, problemSet.tries)}
          </p>
        )}
      </div>
      {hasTries && !isLastTry && (
        <Button
          busy={isChecking}
          disabled={state.progress[taskId] !== "done"}
          onClick={() => void check()}
        >
          {words.check}
        </Button>
      )}
      {failure && (
        <Notice tone="warn" role="alert">
          {failure}
        </Notice>
      )}
    </div>
  );
}
