import type { ReactNode } from "react";
import type { CodeLine } from "@/lib/site/highlighting/tokens";
import code from "@/lib/ui/mdx/code-block.module.css";

/** One line of highlighted code, in the colors of the lessons' listings. */
export function CodeTokens({ line, isMarked }: { line: CodeLine; isMarked?: boolean }): ReactNode {
  const tokens = line.map(([text, kind], index) => (
    <span key={index} className={kind && `tok-${kind}`}>
      {text}
    </span>
  ));
  return (
    <code translate="no" className={code.tokens}>
      {isMarked ? <mark>{tokens}</mark> : tokens}
    </code>
  );
}
