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

/**
 * The most suspicious type error. One on the failure's stack comes first, then one in the test's
 * files, and among equals a wrong return value. Files of later stages are left out.
 */
export function findSuspect(
  lab: Omit<StagedLab, "starter">,
  { group, failure }: TestReport,
  problems: readonly Problem[],
  files: SourceFiles,
): Suspect | undefined {
  const stack = [failure?.at ?? [], failure?.frames ?? []].flat();
  const indexOf = (stage: string | undefined): number =>
    lab.groups.findIndex(({ id }) => id === stage);

  function countStagesBack({ file }: Problem): number {
    if (stack.some((frame) => frame.file === file)) return 0;
    const stage = lab.files.find(({ path }) => path === file)?.stage;
    return indexOf(group) - indexOf(stage);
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

  const suspects = problems
    .filter(({ severity, habit }) => severity === "error" && !habit)
    .filter((problem) => countStagesBack(problem) >= 0)
    .map(describeProblem);
  suspects.sort(
    (a, b) =>
      Number(b.isOnStack) - Number(a.isOnStack) ||
      countStagesBack(a.problem) - countStagesBack(b.problem) ||
      Number(b.isReturn) - Number(a.isReturn),
  );
  return suspects[0];
}
