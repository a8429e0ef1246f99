/** Selects the results and the files that a reader needs to review an attempt at an assignment. */
import type { Position, Report, SourceFiles, TestReport } from "@/lib/contract/report";
import { findStop, listTestStops } from "@/lib/contract/report-stops";
import { listStageFiles, stageStart } from "@/lib/contract/stage-code";
import { listAssignedStages } from "../model/assigned-stages";
import type { Assignment } from "../model/assignments";
import type { CatalogLab } from "../model/catalog";
import { type StageFailure, withCurrentStages } from "../scoring/failures";
import { judgeAttempt } from "./attempt-verdict";
import type { AttemptDetail } from "./attempts";

export interface AttemptReview {
  /** The part of the report that is about the assigned stages. */
  readonly report: Report;
  readonly failure: StageFailure | undefined;
  /** The test of `failure`. Without one, it is the first test that fails for lack of code. */
  readonly firstTest: TestReport | undefined;
  /** The line of the student's code at which that test failed, or the run ended. */
  readonly at: Position | undefined;
  /** The paths of the files to read, starting with the most relevant. */
  readonly paths: readonly string[];
}

export function reviewAttempt(
  { attempt, files, report: stored }: Pick<AttemptDetail, "attempt" | "files" | "report">,
  assignment: Assignment,
  lab: CatalogLab | undefined,
): AttemptReview {
  const stages = listAssignedStages(assignment);
  const { result, failure } = judgeAttempt(attempt, assignment);
  const fullReport = withCurrentStages(stored, lab);
  // Without its lab, an assignment may not know its stages.
  const tests = fullReport.tests.filter(
    ({ group }) => stages.length === 0 || stages.includes(group),
  );
  if (result === "complete") {
    const report = { ...fullReport, tests, stop: undefined };
    const paths = listFilesOf(stages, lab, files);
    return { report, failure, firstTest: undefined, at: undefined, paths };
  }

  const stoppedTestIds = listTestStops(fullReport).map(({ test }) => test);
  const firstTest = tests.find(({ id, status }) =>
    failure ? id === failure.test : status === "failed" || stoppedTestIds.includes(id),
  );
  const stage = firstTest?.group ?? failure?.stage;
  const shownStages = stage === undefined ? stages : [stage];
  const stop = findStop(fullReport, shownStages);
  const place = firstTest?.failure ? firstTest.failure.at : stop?.at;
  const at = place && Object.hasOwn(files, place.file) ? place : undefined;
  const stageFiles = listFilesOf(shownStages, lab, files);
  // A test can fail inside another stage's file. The failing stage's own file still comes first.
  const startsAtLine = at !== undefined && (!firstTest || stageFiles.includes(at.file));
  const paths = [...(startsAtLine ? [at.file] : []), ...stageFiles, ...(at ? [at.file] : [])];
  return {
    report: { ...fullReport, tests, stop },
    failure,
    firstTest,
    at,
    paths: [...new Set(paths)],
  };
}

/** The files of these stages. Of each stage's files, the one in which its work starts is first. */
function listFilesOf(
  stages: readonly string[],
  lab: CatalogLab | undefined,
  files: SourceFiles,
): string[] {
  if (!lab) return Object.keys(files).slice(0, 1);
  const paths = stages.flatMap((stage) => {
    // The starter still has the stubs and comments that show where a stage belongs.
    const start = stageStart(lab, lab.starter, stage);
    return [...(start ? [start.file] : []), ...listStageFiles(lab, stage)];
  });
  return [...new Set(paths)].filter((path) => Object.hasOwn(files, path));
}
