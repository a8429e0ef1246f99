import ts from "typescript";
import type { TestLine } from "@/lib/contract/test-sources";
import { listNodes, parseFile } from "@/lib/grader/publish/syntax";

/** A line of a test. */
export interface Place extends TestLine {
  /** The text of the whole file. */
  readonly text: string;
}

/** Finds the call of a method on a line. */
export function findCall(
  { path, text, line }: Place,
  method: string,
): ts.CallExpression | undefined {
  const source = parseFile(path, text);
  const calls = listNodes(source).filter(ts.isCallExpression);
  return calls.find(({ expression }) => {
    const isOnLine = source.getLineAndCharacterOfPosition(expression.end).line + 1 === line;
    return isOnLine && expression.getText().endsWith(`.${method}`);
  });
}

export const nameLine = ({ path, line }: TestLine): string => `${path}:${line}`;

/** Tests share an invariant through a helper, and a loop may give it several names, so its line identifies it. */
export const identifyInvariant = (name: string, at: Place | undefined): string =>
  at ? nameLine(at) : name;
