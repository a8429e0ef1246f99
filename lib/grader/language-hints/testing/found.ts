import type { FoundLanguageHint } from "../../../contract/language-hint";
import { compile } from "../../compile";

const lab = {
  files: [{ path: "own.ts" }, { path: "given.ts", readonly: true }],
  starter: { "given.ts": "export class Queue {}\nexport function Make() {}" },
  api: ["deepEqual", "RpcError"],
};

export function findHintsIn(text: string): readonly FoundLanguageHint[] {
  return compile({ "own.ts": text }, lab).habits;
}

export function compiles(text: string): boolean {
  return compile({ "own.ts": text }, lab).ok;
}

/** Applies the first fix again and again, as a student in the editor would. */
export function withFixes(
  text: string,
  find: (text: string) => readonly FoundLanguageHint[] = findHintsIn,
): string {
  let fixed = text;
  for (let round = 0; round < 30; round++) {
    const fix = find(fixed).find((found) => found.fix.length > 0)?.fix;
    if (!fix) break;
    for (const { start, end, text: written } of fix.toReversed())
      fixed = fixed.slice(0, start) + written + fixed.slice(end);
  }
  return fixed;
}
