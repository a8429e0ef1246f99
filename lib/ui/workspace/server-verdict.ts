import type { Report, SourceFiles } from "@/lib/contract/report";
import { includesStage, type StageReference } from "@/lib/contract/split-stages";
import { sameProgram } from "@/lib/contract/stage-code";
import type { FinishedRun } from "@/lib/contract/work";
import type { SubmissionState } from "./submission-state";

/**
 * The server's report, if it has failed the student's current code. An edit alone does not end
 * that: the student has to run other code.
 *
 * @param last the latest run in this browser
 */
export function findRejection(
  { judged }: SubmissionState,
  labVersion: string,
  files: SourceFiles,
  last: FinishedRun | undefined,
): Report | undefined {
  if (!judged) return undefined;
  const { report, passedEarlierVersion } = judged.submission;
  if (report.verdict !== "failed" || report.labVersion !== labVersion) return undefined;
  // New tests do not take a recorded pass away.
  if (passedEarlierVersion) return undefined;
  const isCurrent =
    !last || sameProgram(last.files, judged.files) || sameProgram(files, judged.files);
  return isCurrent ? report : undefined;
}

/** Ids of the stages with a test that failed, or that stopped the run. */
export function listFailedStages({ tests, stop }: Report): string[] {
  return tests.flatMap(({ id, group, status }) =>
    status === "failed" || id === stop?.test ? [group] : [],
  );
}

/** Ids of the stages that the lab has gained since a report, which therefore says nothing about them. */
export function listAddedStages(stages: readonly StageReference[], { tests }: Report): string[] {
  const graded = tests.map(({ group }) => group);
  const added = stages.filter((stage) => !includesStage(graded, stage));
  // If the report names none of today's stages, they were renamed, and it stands for the whole lab.
  return added.length < stages.length ? added.map(({ id }) => id) : [];
}

/** Ids of the stages whose visible tests all pass. */
export function listVisiblyPassedStages({ tests }: Report): string[] {
  const visible = tests.filter(({ hidden }) => !hidden);
  const stages = [...new Set(visible.map(({ group }) => group))];
  return stages.filter((id) =>
    visible.every((test) => test.group !== id || test.status === "passed"),
  );
}

/** Whether the server has judged the code of a run differently, as a whole or in a stage. */
export function isOverruled(here: FinishedRun, server: FinishedRun): boolean {
  if (here.report.labVersion !== server.report.labVersion) return false;
  if (!sameProgram(here.files, server.files)) return false;
  if (here.report.verdict !== server.report.verdict) return true;
  const failed = listFailedStages(server.report);
  return listVisiblyPassedStages(here.report).some((id) => failed.includes(id));
}
