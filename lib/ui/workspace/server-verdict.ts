import type { Report, SourceFiles } from "@/lib/contract/report";
import { listPassingStages, listReportedStages } from "@/lib/contract/report-stages";
import { selectStages, type StageReference } from "@/lib/contract/split-stages";
import { sameProgram } from "@/lib/contract/stage-code";
import type { FinishedRun, Submission } from "@/lib/contract/work";
import type { Judged, SubmissionState } from "./submission-state";

interface VersionedLab {
  readonly version: string;
  readonly groups: readonly StageReference[];
}

/**
 * The server's report, if it has failed the student's current code. An edit alone does not end
 * that: the student has to run other code.
 *
 * @param last the latest run in this browser
 */
export function findRejection(
  { judged }: SubmissionState,
  lab: VersionedLab,
  files: SourceFiles,
  last: FinishedRun | undefined,
): Report | undefined {
  if (!judged) return undefined;
  const { report } = judged.submission;
  if (report.verdict !== "failed" || report.labVersion !== lab.version) return undefined;
  // New tests do not take a recorded pass away, so only an added stage can reject the code then.
  if (judged.submission.passedEarlierVersion && listRejectedStages(lab, judged).length === 0)
    return undefined;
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

/** Ids of the stages that the server has failed, except those that an earlier version's pass covers. */
export function listRejectedStages(lab: VersionedLab, { submission }: Judged): string[] {
  const covered = listOutdatedStages(lab, submission) ?? [];
  return listFailedStages(submission.report).filter((id) => !covered.includes(id));
}

/** Ids of the stages that a failed submission passes, or that an earlier version's pass covers. */
export function listDoneDespiteFailure(lab: VersionedLab, { submission }: Judged): string[] {
  const { report } = submission;
  if (report.verdict !== "failed") return [];
  const outdated = listOutdatedStages(lab, submission) ?? [];
  if (report.labVersion !== lab.version) return outdated;
  return [...outdated, ...listPassingStages(report)];
}

/**
 * Ids of the stages that a pass covers. The lab may have gained others since.
 * @param graded the ids of the stages that the lab had then
 */
export function listCoveredStages(
  stages: readonly StageReference[],
  graded: readonly string[],
): string[] {
  const named = selectStages(stages, graded);
  // If the pass names none of today's stages, they were renamed, and it stands for the whole lab.
  const covered = named.length > 0 ? named : stages;
  return covered.map(({ id }) => id);
}

/** Ids of the stages that were passed only in an earlier version. Undefined if the submission shows no such pass. */
export function listOutdatedStages(
  lab: VersionedLab,
  submission: Submission,
): string[] | undefined {
  if (submission.state !== "graded") return undefined;
  const { report, passedStages } = submission;
  if (report.verdict !== "passed")
    return passedStages && listCoveredStages(lab.groups, passedStages);
  if (report.labVersion === lab.version) return undefined;
  return listCoveredStages(lab.groups, listReportedStages(report));
}

/** Ids of the stages whose visible tests all pass, however the run ended. */
export function listVisiblyPassedStages({ tests }: Report): string[] {
  return listPassingStages({ tests: tests.filter(({ hidden }) => !hidden) });
}

/** Whether the server has judged the code of a run differently, as a whole or in a stage. */
export function isOverruled(here: FinishedRun, server: FinishedRun): boolean {
  if (here.report.labVersion !== server.report.labVersion) return false;
  if (!sameProgram(here.files, server.files)) return false;
  if (here.report.verdict !== server.report.verdict) return true;
  const failed = listFailedStages(server.report);
  return listVisiblyPassedStages(here.report).some((id) => failed.includes(id));
}
