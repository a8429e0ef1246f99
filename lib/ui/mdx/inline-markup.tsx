import type { ReactNode } from "react";
import { Code } from "../primitives/code";

/** A short text of YAML: `code` between backticks becomes code, *words* between asterisks are stressed, everything else stays as it is. */
export function inlineMarkup(text: string): ReactNode {
  return text.split(/(`[^`]+`|\*(?!\s)[^*`]+(?<!\s)\*)/).map((part, index) => {
    if (index % 2 === 0) return part;
    const inner = part.slice(1, -1);
    return part.startsWith("`") ? <Code key={index}>{inner}</Code> : <em key={index}>{inner}</em>;
  });
}
