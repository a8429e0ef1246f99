import type { ReactNode } from "react";
import styles from "./code.module.css";
import { splitComment } from "./comment-parts";

/** A comment, with its code in backticks or fences shown as code. Nothing in it becomes markup. */
export function CommentText({ text }: { text: string }): ReactNode {
  return (
    <span className={styles.commentText}>
      {splitComment(text).map((part, index) =>
        part.kind === "text" ? (
          <span key={index}>{part.text}</span>
        ) : (
          <code key={index} translate="no" data-kind={part.kind}>
            {part.text}
          </code>
        ),
      )}
    </span>
  );
}
