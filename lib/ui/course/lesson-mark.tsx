import { fill } from "@/lib/i18n/fill";
import { StatusMark } from "../primitives/status-mark";
import { VisuallyHidden } from "../primitives/visually-hidden";
import styles from "./lesson-mark.module.css";

export interface LessonDone {
  read: boolean;
  /** A lab of it passed in this browser. */
  passed: boolean;
  /** A lab of it passed on the server. */
  verified: boolean;
  /** Stages of its labs that the reader has finished. */
  stages: { done: number; all: number };
}

/** Status marks for the reader's progress in a lesson. An untouched lesson has none. */
export function LessonMark({
  done,
  text,
  compact,
}: {
  done: LessonDone;
  text: { read: string; passed: string; verified: string; stages: string };
  compact: boolean;
}) {
  const word = (name: string) => (compact ? <VisuallyHidden>{name}</VisuallyHidden> : name);
  const stages = fill(text.stages, done.stages);
  return (
    <span className={styles.marks} data-compact={compact || undefined}>
      {done.read && (
        <span title={compact ? text.read : undefined}>
          <StatusMark status="passed">{word(text.read)}</StatusMark>
        </span>
      )}
      {done.verified && (
        <span title={compact ? text.verified : undefined}>
          <StatusMark status="verified">{word(text.verified)}</StatusMark>
        </span>
      )}
      {done.stages.done > 0 && !done.passed && !done.verified && (
        <span title={compact ? stages : undefined}>
          <StatusMark status="open">{word(stages)}</StatusMark>
        </span>
      )}
      {done.passed && !done.verified && (
        <span title={compact ? text.passed : undefined}>
          <StatusMark status="local">{word(text.passed)}</StatusMark>
        </span>
      )}
    </span>
  );
}
