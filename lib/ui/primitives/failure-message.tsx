import type { ReactNode } from "react";
import { Code } from "./code";
import styles from "./failure-message.module.css";
import { WholeNames } from "./whole-names";

/** A string as JSON prints it, which is how a test quotes its input. */
const quoted = /"(?:\\.|[^"\\\n])*"/.source;
/** Text between two single backticks. A backtick in a quoted string does not end it. */
const code = `(?<!\`)\`(?:${quoted}|[^\`"\\n])+\`(?!\`)`;
const quotedOrCode = new RegExp(`(${quoted}|${code})`);

/**
 * Backticks mark code, except within a quoted string, which is shown exactly. Asterisks stay,
 * because a message may quote a pattern or a schedule.
 */
export function FailureMessage({ text }: { readonly text: string }): ReactNode {
  return text.split(quotedOrCode).map((part, index) => {
    if (index % 2 === 0) return <WholeNames key={index} text={part} />;
    return (
      <span key={index} className={styles.exact}>
        {part.startsWith("`") ? <Code>{part.slice(1, -1)}</Code> : <WholeNames text={part} />}
      </span>
    );
  });
}
