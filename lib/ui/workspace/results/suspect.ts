import { type Coverage, hasRun } from "@/lib/contract/coverage";
import type { SourceFiles, TestReport } from "@/lib/contract/report";
import type { StagedLab } from "@/lib/contract/stage-code";
import type { Problem } from "../editor/types";

/** A type error that may explain a failed test. */
export interface Suspect {
  readonly problem: Problem;
  /** Its line of code. */
  readonly code: string;
  /** Whether the failure's stack passes through that line. */
  readonly isOnStack: boolean;
  /** Whether the error is about a returned value. TypeScript reports those at the keyword. */
  readonly isReturn: boolean;
}

export function isTypeError({ severity, habit }: Problem): boolean {
  return severity === "error" && !habit;
}

/**
 * The most suspicious type error in code that the test ran. One on the failure's stack comes first,
 * then one in the files nearest to the test's stage, and among equals a wrong return value.
 */
export function findSuspect(
  lab: Pick<StagedLab, "groups" | "files">,
  { group, failure }: Pick<TestReport, "group" | "failure">,
  errors: readonly Problem[],
  files: SourceFiles,
  coverage: Coverage,
): Suspect | undefined {
  const stack = [failure?.at ?? [], failure?.frames ?? []].flat();
  const indexOf = (stage: string | undefined): number =>
    lab.groups.findIndex(({ id }) => id === stage);

  function measureDistance({ file }: Problem): number {
    if (stack.some((frame) => frame.file === file)) return 0;
    const stage = lab.files.find(({ path }) => path === file)?.stage;
    return Math.abs(indexOf(group) - indexOf(stage));
  }

  function describeProblem(problem: Problem): Suspect {
    const text = files[problem.file]?.split("\n")[problem.line - 1] ?? "";
    return {
      problem,
      code: text.trim(),
      isOnStack: stack.some(({ file, line }) => file === problem.file && line === problem.line),
      isReturn: /^return\b/.test(text.slice(problem.column - 1)),
    };
  }

  const suspects = errors
    .map(describeProblem)
    .filter(({ problem, isOnStack }) => isOnStack || hasRun(coverage, problem));
  suspects.sort(
    (a, b) =>
      Number(b.isOnStack) - Number(a.isOnStack) ||
      measureDistance(a.problem) - measureDistance(b.problem) ||
      Number(b.isReturn) - Number(a.isReturn),
  );
  return suspects[0];
}
