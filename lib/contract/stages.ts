import type { LabManifest } from "./lab";
import type { Report, SourceFiles, TestReport } from "./report";
import { listTestStops } from "./report-stops";
import {
  findStub,
  type StagedLab,
  stubBehind,
  stubsOf,
  touchedStages,
  unwrittenStages,
} from "./stage-code";

export { touchedStages };

/**
 * How far a student is with a stage.
 *
 * - `done`: all its tests pass.
 * - `at-work`: the first stage that is not done. Its failures are what to look at.
 * - `begun`: a later stage that the student has worked on, or one that was done before and is broken now.
 * - `not-begun`: its failures say only that it is still to be written.
 */
export type StageState = "done" | "at-work" | "begun" | "not-begun";

export interface StageResult {
  readonly id: string;
  /** The status of each of its visible tests. */
  readonly tests: readonly TestReport["status"][];
  /** The starter gives its code. */
  readonly isGiven?: boolean;
  /** Nothing shows that the student has worked on it. Some tests pass on the starter, or as a side effect of earlier stages. */
  readonly untouched?: boolean;
  /** The student has worked on it, even if none of its tests passes. */
  readonly started?: boolean;
  /** Ids of the tests that fail because of the student's code, and not because a function is still unwritten. */
  readonly realFailures?: readonly string[];
  /** For each test that fails only because an earlier stage is unwritten: that stage's id, by the test's id. */
  readonly needs?: ReadonlyMap<string, string>;
}

/**
 * Sorts the failures of a run by their cause, for `stagesOf`.
 *
 * @param stages the tests of each stage, in the lab's order. Undefined for a test that did not run
 */
export function stageResults(
  lab: StagedLab,
  files: SourceFiles,
  stages: readonly { readonly id: string; readonly tests: readonly (TestReport | undefined)[] }[],
): StageResult[] {
  const touched = touchedStages(lab, files);
  const basicResults = stages.map(({ id, tests }) => ({
    id,
    tests: tests.map((test) => test?.status ?? "not-run"),
    untouched: !touched.has(id),
    ...(lab.groups.some((group) => group.id === id && group.isGiven) && { isGiven: true }),
  }));
  return basicResults.map((stage, index) => {
    const needs = new Map<string, string>();
    const realFailureIds: string[] = [];
    const failed = (stages[index]?.tests ?? []).flatMap((test) =>
      test?.status === "failed" ? test : [],
    );
    // A hidden test does not say why it fails, so it may have run into the same stub.
    const hasHitStub = failed.some((test) => stubBehind(test) !== undefined);
    for (const test of failed) {
      const name = stubBehind(test);
      if (name === undefined && !(test.hidden && hasHitStub)) realFailureIds.push(test.id);
      const owner = stubsOf(lab).find((stub) => stub.name === name)?.stage;
      const ownerIndex = basicResults.findIndex(({ id }) => id === owner);
      // If the stub's own stage passes without it, the stub belongs to a later stage in the same file.
      const needed =
        ownerIndex < 0
          ? undefined
          : basicResults.slice(ownerIndex, index).find((one) => !isDone(one));
      if (needed) needs.set(test.id, needed.id);
    }
    const stubs = stubsOf(lab).filter((stub) => stub.stage === stage.id);
    const somePass = stage.tests.includes("passed");
    // A stage that only extends earlier code has no file to judge by, so the other stages decide.
    const isImpliedByOtherStages =
      !lab.files.some((file) => file.stage === stage.id) &&
      stubs.length === 0 &&
      (basicResults.slice(index + 1).some((one) => isDone(one) && !one.isGiven) ||
        basicResults.every((one) => one === stage || isDone(one)));
    // A given stage only tests the code of the stages before it.
    const isGivenAndReached = stage.isGiven === true && basicResults.slice(0, index).every(isDone);
    const started =
      isGivenAndReached ||
      stubs.some((stub) => !findStub(stub, files)) ||
      (!stage.untouched && (somePass || (stubs.length === 0 && needs.size > 0))) ||
      (isImpliedByOtherStages && somePass);
    return started ? { ...stage, started, realFailures: realFailureIds, needs } : stage;
  });
}

/** The ids of the stages that fail because of a mistake in the student's code, and not for lack of code. */
export function listFaultyStages(lab: StagedLab, files: SourceFiles, report: Report): string[] {
  const stages = lab.groups.map(({ id }) => ({
    id,
    tests: report.tests.filter(({ group }) => group === id),
  }));
  const results = stageResults(lab, files, stages);
  const faulty = stages.filter(({ tests }, index) => {
    const failed = tests.filter(({ status }) => status === "failed");
    const failsOnlyHidden = failed.length > 0 && failed.every(({ hidden }) => hidden);
    const isStopped = listTestStops(report).some((stop) =>
      tests.some((test) => test.id === stop.test),
    );
    return failsOnlyHidden || isStopped || (results[index]?.realFailures ?? []).length > 0;
  });
  return faulty.map(({ id }) => id);
}

export interface Stages {
  readonly states: ReadonlyMap<string, StageState>;
  /** The stage that the student has just finished, with the one that comes next. */
  readonly finished?: { readonly id: string; readonly next: string };
}

/**
 * The stages' results in a run, in the lab's order. A stage is announced as finished in the run
 * that finishes it, and until the student begins the next. A run with a real failure announces no
 * finished stage, because the failure comes first.
 *
 * @param before ids of the stages that were done before this run
 * @param isUnstarted whether the code shows that the student has not begun a stage
 */
export function stagesOf(
  results: readonly StageResult[],
  before: readonly string[],
  isUnstarted: (stage: string) => boolean = () => false,
): Stages {
  const isBegun = (stage: StageResult) =>
    stage.started ||
    (stage.tests.includes("passed") && !stage.untouched) ||
    before.includes(stage.id);
  const current = results.findIndex((stage) => !isDone(stage));
  // A given stage passes together with one that the student wrote, which is the one to announce.
  const last = results.findLast((stage, index) => index < current && !stage.isGiven);
  const next = results[current];
  const hasRealFailure = results.some(({ realFailures = [] }) => realFailures.length > 0);
  const hasBrokenStage = results.some((stage) => before.includes(stage.id) && !isDone(stage));
  const isBetweenStages = next && !hasBrokenStage && isUnstarted(next.id);
  const finished =
    last && next && !hasRealFailure && (isBetweenStages || !before.includes(last.id))
      ? { id: last.id, next: next.id }
      : undefined;
  const states = results.map((stage, index): [string, StageState] => {
    if (isDone(stage)) return [stage.id, "done"];
    if (index === current && !finished) return [stage.id, "at-work"];
    return [stage.id, isBegun(stage) ? "begun" : "not-begun"];
  });
  return { states: new Map(states), ...(finished && { finished }) };
}

/**
 * The id of the first unfinished stage, unless it is certainly unwritten. A stage without a stub may
 * be written though nothing shows it, and its mistake also fails the stages that build on it.
 */
export function findSuspectStage(
  lab: StagedLab,
  files: SourceFiles,
  states: Stages["states"],
): string | undefined {
  const id = [...states.keys()].find((stage) => states.get(stage) === "at-work");
  return id === undefined || unwrittenStages(lab, files).includes(id) ? undefined : id;
}

/** The stages that a student writes up to and including the lab's milestone; none if it has no milestone. */
export function milestoneStages({
  groups,
  milestone,
}: Pick<LabManifest, "groups"> & {
  readonly milestone?: { readonly stage: string } | undefined;
}): string[] {
  const end = groups.findIndex(({ id }) => id === milestone?.stage) + 1;
  return groups.slice(0, end).flatMap(({ id, isGiven }) => (isGiven ? [] : id));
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
