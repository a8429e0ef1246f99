/**
 * Finds how an attempt fails each stage, and whether the student has begun that stage. A submission
 * runs all of a lab's tests, so most of its failures only say that code is still to be written.
 */
import type { Report, SourceFiles, TestReport } from "@/lib/contract/report";
import { listTrustedTests } from "@/lib/contract/report-stages";
import {
  findStub,
  fingerprintCode,
  isUnstarted,
  listStageFiles,
  sameCode,
  type StagedLab,
  stubBehind,
  stubsOf,
  touchedStages,
} from "@/lib/contract/stage-code";
import { listFaultyStages } from "@/lib/contract/stages";
import type { CatalogLab } from "../model/catalog";
import { type FailureDigests, symptomsOf } from "./symptoms";

/** How an attempt fails a stage. A stage that is certainly not begun has none. */
export interface StageFailure {
  readonly stage: string;
  /** The first test that failed in the student's code, or `stop:<code>` if the run ended before. */
  readonly test: string;
  /** How the stage's tests failed. */
  readonly symptoms?: FailureDigests;
  /** Whether the student has certainly worked on the stage. */
  readonly isBegun: boolean;
  /** A hash of the stage's files. It is set if this attempt alone does not show work on the stage. */
  readonly code?: string;
}

interface Stage {
  readonly id: string;
  readonly tests: readonly TestReport[];
  readonly paths: readonly string[];
  readonly isPassed: boolean;
}

interface Submitted {
  readonly lab: CatalogLab;
  readonly files: SourceFiles;
  readonly report: Report;
  readonly stages: readonly Stage[];
  readonly allSymptoms: FailureDigests;
}

const stopPrefix = "stop:";

/** Puts each test into the stage that has it today, which an older version may have lacked. */
export function withCurrentStages(report: Report, lab: CatalogLab | undefined): Report {
  const stageByTest = new Map(lab?.tests.map(({ id, group }) => [id, group]));
  const order = lab?.groups.map(({ id }) => id) ?? [];
  const moved = report.tests.map((test) => {
    const group = stageByTest.get(test.id) ?? test.group;
    return group === test.group ? test : { ...test, group };
  });
  const tests = moved.toSorted((a, b) => order.indexOf(a.group) - order.indexOf(b.group));
  return { ...report, tests };
}

/** Lists the failures in the order of the lab's stages, with at most one for each stage. */
export function listFailures(graded: Report, lab: CatalogLab, files: SourceFiles): StageFailure[] {
  if (graded.verdict === "passed") return [];
  const report = withCurrentStages(graded, lab);
  const trusted = listTrustedTests(report);
  const stages = lab.groups.map(({ id }): Stage => {
    const tests = trusted.filter(({ group }) => group === id);
    const isPassed = tests.length > 0 && tests.every(({ status }) => status === "passed");
    return { id, tests, isPassed, paths: listStageFiles(lab, id) };
  });
  const submitted = { lab, files, report, stages, allSymptoms: symptomsOf(report) };
  const unpassed = stages.filter(({ isPassed }) => !isPassed);
  // If every test passed, the run broke a limit as a whole.
  if (unpassed.length === 0)
    return stages.map(({ id }) => ({ stage: id, test: nameStop(report), isBegun: true }));
  return unpassed.flatMap((stage) => describeFailure(submitted, stage) ?? []);
}

const nameStop = ({ stop }: Report): string => stopPrefix + (stop?.code ?? "load-error");

function describeFailure(submitted: Submitted, stage: Stage): StageFailure | undefined {
  const { lab, files, report, allSymptoms } = submitted;
  if (isUnstarted(lab, files, stage.id)) return undefined;
  const failed = stage.tests.filter(({ id }) => id in allSymptoms);
  if (failed.length === 0) return describeStop(submitted, stage);
  const test = findOwnFailure(submitted, stage, failed);
  if (!test) return undefined;
  const symptoms = Object.fromEntries(failed.map(({ id }) => [id, allSymptoms[id]!]));
  const failure = { stage: stage.id, test: test.id, symptoms };

  const { earlier, later } = findStagesInSameFiles(submitted, stage);
  const hasMovedOn = later.some((each) => each.isPassed || hasReplacedStub(submitted, each));
  if (hasMovedOn || hasOwnCode(submitted, stage)) return { ...failure, isBegun: true };
  // The stage extends the code of earlier ones, so the student gets to it only after those.
  if (!earlier.every(({ isPassed }) => isPassed)) return undefined;
  if (passesMostTests(stage) || listFaultyStages(lab, files, report).includes(stage.id))
    return { ...failure, isBegun: true };
  return { ...failure, isBegun: false, code: fingerprintCode(files, stage.paths) };
}

function passesMostTests({ tests }: Stage): boolean {
  const visible = tests.filter(({ hidden }) => !hidden);
  return visible.filter(({ status }) => status === "passed").length > visible.length / 2;
}

/** Describes a stage whose tests did not all run, for example because of a syntax error. */
function describeStop(submitted: Submitted, stage: Stage): StageFailure | undefined {
  const { files, report } = submitted;
  if (!report.stop) return undefined;
  const failure = { stage: stage.id, test: nameStop(report) };
  if (hasOwnCode(submitted, stage)) return { ...failure, isBegun: true };
  return { ...failure, isBegun: false, code: fingerprintCode(files, stage.paths) };
}

/** The first failed test that did not just call one of the stage's unwritten functions. */
function findOwnFailure(
  { lab, report }: Submitted,
  stage: Stage,
  failed: readonly TestReport[],
): TestReport | undefined {
  // A hidden test does not report why it failed, so it counts only if no visible one fails.
  const visible = failed.filter(({ hidden }) => !hidden);
  if (visible.length === 0) return failed[0];
  const inWrittenCode = visible.find((test) => stubBehind(test) === undefined);
  // An older version of the lab may have had other unwritten functions.
  if (inWrittenCode || report.labVersion !== lab.version) return inWrittenCode;
  return visible.find((test) => needsEarlierStage(lab, stage.id, test));
}

function needsEarlierStage(lab: StagedLab, stage: string, test: TestReport): boolean {
  const ids = lab.groups.map(({ id }) => id);
  const earlier = ids.slice(0, ids.indexOf(stage));
  const name = stubBehind(test);
  return stubsOf(lab).some((stub) => stub.name === name && earlier.includes(stub.stage));
}

function findStagesInSameFiles({ stages }: Submitted, stage: Stage) {
  const sharesFile = ({ paths }: Stage) => paths.some((path) => stage.paths.includes(path));
  const index = stages.indexOf(stage);
  return {
    earlier: stages.slice(0, index).filter(sharesFile),
    later: stages.slice(index + 1).filter(sharesFile),
  };
}

function hasReplacedStub({ lab, files }: Submitted, { id }: Stage): boolean {
  return stubsOf(lab).some((stub) => stub.stage === id && !findStub(stub, files));
}

/** Whether the student has changed code that no earlier stage asks them to change. */
function hasOwnCode(submitted: Submitted, stage: Stage): boolean {
  const { lab, files } = submitted;
  if (hasReplacedStub(submitted, stage) || touchedStages(lab, files).has(stage.id)) return true;
  const isFirst = findStagesInSameFiles(submitted, stage).earlier.length === 0;
  return isFirst && stage.paths.some((path) => !sameCode(files[path], lab.starter[path]));
}

interface FailedAttempt {
  readonly lab: string;
  readonly regraded?: boolean;
  readonly failures: readonly StageFailure[];
}

/**
 * Decides the failures that one attempt leaves open. A stage is begun if it was the next one in its
 * files in the previous attempt, and the student has changed those files since.
 * @param attempts one student's, oldest first
 */
export function markBegunStages<Attempt extends FailedAttempt>(
  attempts: readonly Attempt[],
): Attempt[] {
  const previousByLab = new Map<string, readonly StageFailure[]>();
  return attempts.map((attempt) => {
    // A re-grade has older code than the attempt before it.
    if (attempt.regraded) return attempt;
    const previous = previousByLab.get(attempt.lab) ?? [];
    const failures = attempt.failures.map((failure) => {
      const before = previous.find(({ stage }) => stage === failure.stage);
      const wasEdited = before !== undefined && (before.isBegun || before.code !== failure.code);
      return wasEdited ? { ...failure, isBegun: true } : failure;
    });
    // A run that ended early does not show which stage is next.
    const tested = failures.filter(({ test }) => !test.startsWith(stopPrefix));
    const ranNoTest = tested.length === 0 && failures.length > 0;
    if (!ranNoTest) previousByLab.set(attempt.lab, tested);
    return { ...attempt, failures };
  });
}

/** The first failure within these stages. A stage that is certainly begun comes before any other. */
export function findFirstFailure(
  { failures }: Pick<FailedAttempt, "failures">,
  stages: readonly string[],
): StageFailure | undefined {
  const within = failures.filter(({ stage }) => stages.includes(stage));
  return within.find(({ isBegun }) => isBegun) ?? within[0];
}
