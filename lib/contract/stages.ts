import type { LabFile, LabManifest } from "./lab";
import type { SourceFiles, TestReport } from "./report";

/**
 * How far a student is with a stage.
 *
 * - `done`: all its tests pass.
 * - `at-work`: the first stage that is not done. Its failures are what to look at.
 * - `begun`: a later stage that the student has worked on and of which a test passes, or one that was done before and is broken now.
 * - `not-begun`: its failures say only that it is still to be written.
 */
export type StageState = "done" | "at-work" | "begun" | "not-begun";

export interface StageResult {
  readonly id: string;
  /** Of each of its tests that students see. */
  readonly tests: readonly TestReport["status"][];
  /** Nothing shows that the student has worked on it. Some tests pass on the starter, or as a side effect of earlier stages. */
  readonly untouched?: boolean;
}

export interface Stages {
  readonly states: ReadonlyMap<string, StageState>;
  /** The stage that this run finished, for the first time, with the one that comes next. */
  readonly finished?: { readonly id: string; readonly next: string };
}

/**
 * What a run says of the stages, in the lab's order. A run that finishes a stage is not yet at work on the next one, whose first failures come with the
 * next run.
 *
 * @param before ids of the stages that were done before this run
 */
export function stagesOf(results: readonly StageResult[], before: readonly string[]): Stages {
  const begun = (stage: StageResult) =>
    (stage.tests.includes("passed") && !stage.untouched) || before.includes(stage.id);
  const current = results.findIndex((stage) => !isDone(stage));
  const last = results[current - 1];
  const next = results[current];
  const finished =
    last && next && !before.includes(last.id) ? { id: last.id, next: next.id } : undefined;
  const states = results.map((stage, index): [string, StageState] => {
    if (isDone(stage)) return [stage.id, "done"];
    if (index === current && !finished) return [stage.id, "at-work"];
    return [stage.id, begun(stage) ? "begun" : "not-begun"];
  });
  return { states: new Map(states), ...(finished && { finished }) };
}

/** Ids of the stages that open a file whose code is no longer the starter's. */
export function touchedStages(
  lab: {
    readonly files: readonly Pick<LabFile, "path" | "stage">[];
    readonly starter: SourceFiles;
  },
  files: SourceFiles,
): ReadonlySet<string> {
  // Comments don't count: the starter has them in either language.
  const code = (text = "") => text.replace(/\/\*[^]*?(?:\*\/|$)|\/\/.*|\s+/g, "");
  return new Set(
    lab.files.flatMap(({ path, stage }) =>
      stage && path in files && code(files[path]) !== code(lab.starter[path]) ? [stage] : [],
    ),
  );
}

/** The stages up to and including the lab's milestone; none if it has no milestone. */
export function milestoneStages({
  groups,
  milestone,
}: Pick<LabManifest, "groups"> & {
  readonly milestone?: { readonly stage: string } | undefined;
}): string[] {
  const ids = groups.map(({ id }) => id);
  return milestone ? ids.slice(0, ids.indexOf(milestone.stage) + 1) : [];
}

/** Minutes to the lab's milestone, and after it. */
export function milestoneMinutes(
  lab: Pick<LabManifest, "groups" | "milestone" | "stages" | "minutes">,
): { readonly first: number; readonly rest: number } | undefined {
  const first = milestoneStages(lab).reduce((sum, id) => sum + (lab.stages[id] ?? 0), 0);
  return first > 0 ? { first, rest: lab.minutes - first } : undefined;
}

export function isDone({ tests }: Pick<StageResult, "tests">): boolean {
  return tests.length > 0 && tests.every((status) => status === "passed");
}

/** "Stage 2" of "Stage 2: later": how instructions, hints and messages name it. */
export function stageName(title: string): string {
  return /^([^:：]+)[:：]/.exec(title)?.[1]?.trim() ?? title;
}
