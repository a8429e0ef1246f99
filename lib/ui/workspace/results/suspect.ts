import { type Coverage, hasRun } from "@/lib/contract/coverage";
import type { Failure, SourceFiles, TestReport } from "@/lib/contract/report";
import type { StagedLab } from "@/lib/contract/stage-code";
import type { Problem } from "../editor/types";

/** A type error that may explain a failed test. */
export interface SuspectedTypeError {
  readonly problem: Problem;
  /** Its line of code. */
  readonly code: string;
  /** Whether the failure's stack passes through that line. */
  readonly isOnStack: boolean;
  /** Whether the error is about a returned value. TypeScript reports those at the keyword, or at an object's key. */
  readonly isReturn: boolean;
  /** Whether the error names the member that the failure is about. */
  readonly namesMember: boolean;
}

export function isTypeError({ severity, habit }: Problem): boolean {
  return severity === "error" && !habit;
}

/** A type error's first line says what does not fit, and its last line says why. */
export function shortenTypeError(message: string): string[] {
  const [first = "", ...reasons] = message.split("\n");
  return [first, ...reasons.slice(-1).map((line) => line.trim())];
}

/** Each pattern matches the printed values of one type. Strings come first, because they may hold any text. */
const printedTypes = [
  /"(?:[^"\\]|\\.)*"/g,
  /\b(?:true|false)\b/g,
  /\bundefined\b/g,
  /\bnull\b/g,
  /\b\d|\bNaN\b/g,
  /\bPromise\b/g,
  /\[/g,
  /\{/g,
];

function listTypes(printed: string): RegExp[] {
  let rest = printed;
  return printedTypes.filter((pattern) => {
    const before = rest;
    rest = rest.replace(pattern, "");
    return rest !== before;
  });
}

/** Whether the test could not use a value, or got one of a type that the expected value lacks. */
function showsWrongType({ thrown, expected, actual }: Partial<Failure> = {}): boolean {
  if (expected === undefined || actual === undefined)
    return thrown?.startsWith("TypeError") ?? false;
  const wanted = listTypes(expected);
  // An empty list says nothing about the type of its items.
  return expected !== "[]" && listTypes(actual).some((type) => !wanted.includes(type));
}

/**
 * The type error that the failure points to. It is on the failure's stack, or it names the missing
 * member, or else it is a wrong return value in a test that got a value of the wrong type. Of those,
 * the nearest to its stage counts.
 */
export function findSuspect(
  lab: Pick<StagedLab, "groups" | "files">,
  { group, failure }: Pick<TestReport, "group" | "failure">,
  errors: readonly Problem[],
  files: SourceFiles,
  coverage: Coverage,
): SuspectedTypeError | undefined {
  const stack = [failure?.at ?? [], failure?.frames ?? []].flat();
  const member = failure?.member;
  const indexOf = (stage: string | undefined): number =>
    lab.groups.findIndex(({ id }) => id === stage);

  function measureDistance({ file }: Problem): number {
    if (stack.some((frame) => frame.file === file)) return 0;
    const stage = lab.files.find(({ path }) => path === file)?.stage;
    return Math.abs(indexOf(group) - indexOf(stage));
  }

  function describeProblem(problem: Problem): SuspectedTypeError {
    const lines = files[problem.file]?.split("\n") ?? [];
    const text = lines[problem.line - 1] ?? "";
    const before = [...lines.slice(0, problem.line - 1), text.slice(0, problem.column - 1)];
    const isInReturnedObject = /\breturn \{[^{}]*$/.test(before.join("\n"));
    return {
      problem,
      code: text.trim(),
      isOnStack: stack.some(({ file, line }) => file === problem.file && line === problem.line),
      isReturn: isInReturnedObject || /^return\b/.test(text.slice(problem.column - 1)),
      namesMember: member !== undefined && problem.message.split(/['“”]/).includes(member),
    };
  }

  const suspects = errors
    .map(describeProblem)
    .filter(
      ({ problem, isOnStack, isReturn, namesMember }) =>
        isOnStack ||
        namesMember ||
        (!member && isReturn && showsWrongType(failure) && hasRun(coverage, problem)),
    );
  suspects.sort(
    (a, b) =>
      Number(b.isOnStack) - Number(a.isOnStack) ||
      measureDistance(a.problem) - measureDistance(b.problem),
  );
  return suspects[0];
}
