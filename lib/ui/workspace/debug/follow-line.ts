import type { Position } from "@/lib/contract/report";
import { lineDiff } from "../results/line-diff";

const trimLines = (text: string): string => text.replace(/^[ \t]+|[ \t]+$/gm, "");

/**
 * Returns a line's new number after its file has been edited.
 * @returns undefined if the line was deleted, or more than its indentation was changed
 */
export function followLine(at: Position, before: string, after: string): Position | undefined {
  if (before === after) return at;
  let oldLine = 0;
  let newLine = 0;
  // In the diff, "expected" is a line that only `before` has, and "actual" one only in `after`.
  for (const { kind } of lineDiff(trimLines(before), trimLines(after)).flat()) {
    if (kind !== "expected") newLine += 1;
    if (kind === "actual" || ++oldLine < at.line) continue;
    if (kind === "expected") return undefined;
    const text = after.split("\n")[newLine - 1] ?? "";
    return { file: at.file, line: newLine, column: text.search(/\S|$/) + 1 };
  }
  return undefined;
}
