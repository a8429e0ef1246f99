/** `.mdx` has the same formulas as `.md`. The patterns here match spans that only look like one. */
import type { Processor } from "unified";
import { remarkFormulas } from "./syntax";

/** A formula cannot contain a component's tag or a comment. */
const jsx = /<\/[A-Za-z]|\/>|<[A-Z]\w+(?:>|\s+\w+=)|\{\/\*/;

/** The second dollar sign starts a shell variable in `$\{A\}/$\{B\}`, `$1/$*` and `$*和$@`. */
const twoVariables = /^\$(?:[^$]+\$\\\{|(?:[A-Z_]{2,}|[\d*@_])[-/,:，\p{Script=Han}]+\$\S)/u;

/** Remark plugin: `remarkFormulas` for MDX. */
export function remarkMdxFormulas(this: Processor): void {
  remarkFormulas.call(this, { accepts: isFormulaInMdx });
}

function isFormulaInMdx(source: string, start: number, end: number): boolean {
  const written = source.slice(start, end);
  // Braces may hold the name of a type, as in \text{List<Pod>}.
  if (jsx.test(written.replace(/\\\w+\{[^{}]*\}/g, ""))) return false;
  return !twoVariables.test(source.slice(start, end + 2));
}
