import type { ReactNode } from "react";

/** A decision quotes values from the student's code, so backticks are its only markup. */
export function markCode(text: string): ReactNode {
  return text.split("`").map((piece, index) =>
    index % 2 ? (
      <code translate="no" key={index}>
        {piece}
      </code>
    ) : (
      piece
    ),
  );
}
