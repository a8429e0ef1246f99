/** Adds to the status of a lab's stages what only the workspace knows: whether that code is in the editor. */
import { type Evidence, wholeLab } from "@/lib/contract/evidence";
import { readEvidence } from "@/lib/contract/report-evidence";
import type { Goals } from "@/lib/contract/goal";
import { computeGradeStatus, type GoalVerdict, judgeGoal } from "@/lib/contract/goal-verdict";
import type { SourceFiles } from "@/lib/contract/report";
import { listPassingStages, listVisiblyPassedStages } from "@/lib/contract/report-stages";
import { sameProgram, unwrittenStages } from "@/lib/contract/stage-code";
import { computeStatus, type LabStatus } from "@/lib/contract/stage-status";
import { listFaultyStages } from "@/lib/contract/stages";
import type { FinishedRun } from "@/lib/contract/work";
import type { JudgedSubmission } from "./submission-state";
import type { WorkspaceLab } from "./types";

type Lab = Pick<WorkspaceLab, "version" | "groups" | "files" | "starter" | "lostStages">;

/** The latest submission that passed or failed, with what it means for the student. */
export interface Grade extends JudgedSubmission {
  readonly verdict: GoalVerdict;
  /** The ids of the stages that it passes. */
  readonly passing: readonly string[];
  /** The ids of the stages that the server has passed only in other versions of the lab. */
  readonly outdated: readonly string[];
  /** The ids of the stages in which it has a mistake. New tests don't fail an outdated stage. */
  readonly faulty: readonly string[];
  /** Only outdated stages keep it from its goal. The student's earlier pass stands for those. */
  readonly isCoveredByEarlierPass: boolean;
}

export function readGradeEvidence({ submission }: JudgedSubmission): Evidence[] {
  return readEvidence(submission.report, { source: "server", at: submission.at });
}

/**
 * Leaves out the earlier versions' passes of the stages that a re-grade has failed, and of the whole
 * lab. The workspace then leads the student to those stages again.
 */
export function withoutLostPasses(
  { version, groups, lostStages = [] }: Lab,
  evidence: readonly Evidence[],
): readonly Evidence[] {
  if (lostStages.length === 0) return evidence;
  const lost = groups.filter(({ id }) => lostStages.includes(id));
  const ids = [wholeLab, ...lost.flatMap(({ id, splitFrom }) => [id, splitFrom])];
  return evidence.filter(({ stage, labVersion }) => labVersion === version || !ids.includes(stage));
}

/** @param evidence all of the lab's, including this submission's */
export function judgeSubmission(
  lab: Lab,
  goals: Goals,
  judged: JudgedSubmission,
  evidence: readonly Evidence[],
): Grade {
  const { report } = judged.submission;
  const onServer = evidence.filter(({ source }) => source === "server");
  const { outdated } = computeStatus({ stages: lab.groups, version: lab.version }, onServer);
  const faulty = listFaultyStages(lab, judged.files, report).filter((id) => !outdated.includes(id));
  const graded = computeGradeStatus(lab.groups, report);
  const verdict = judgeGoal(goals, graded, { faulty, submission: judged.submission.id });
  const { left } = verdict;
  const isCoveredByEarlierPass = left.length > 0 && left.every((id) => outdated.includes(id));
  return { ...judged, verdict, passing: graded.done, outdated, faulty, isCoveredByEarlierPass };
}

/**
 * Whether a grade is about the student's current code. An edit alone does not end that: they have
 * to run other code.
 */
export function isGradeCurrent(
  lab: Lab,
  { submission, files: submitted }: JudgedSubmission,
  files: SourceFiles,
  last: FinishedRun | undefined,
): boolean {
  if (submission.report.labVersion !== lab.version) return false;
  return !last || sameProgram(last.files, submitted) || sameProgram(files, submitted);
}

/** The ids of the finished stages whose code is in these files. */
export function listWrittenStages(
  lab: Lab,
  status: LabStatus,
  files: SourceFiles,
  last: FinishedRun | undefined,
  grade: Grade | undefined,
): string[] {
  if (status.done.length === 0) return [];
  const unwritten = listUnwritten(lab, files);
  // A student may solve a stage without the functions that the starter suggests.
  const passedInLastRun = last ? listVisiblyPassedStages(last.report) : [];
  const unwrittenInLastRun = last ? listUnwritten(lab, last.files) : [];
  const solvedOtherwise = unwrittenInLastRun.filter((id) => passedInLastRun.includes(id));
  const submitted = grade && sameProgram(files, grade.files) ? grade.passing : [];
  const isWritten = (id: string): boolean =>
    !unwritten.includes(id) || solvedOtherwise.includes(id) || submitted.includes(id);
  return status.done.filter(isWritten);
}

/** React reads a snapshot several times in each render. */
const unwrittenByText = new WeakMap<SourceFiles, readonly string[]>();

function listUnwritten(lab: Lab, text: SourceFiles): readonly string[] {
  const found = unwrittenByText.get(text) ?? unwrittenStages(lab, text);
  unwrittenByText.set(text, found);
  return found;
}

/** Whether the server has failed a stage that passes in a browser's run of the same code, or the reverse. */
export function isOverruled(browserRun: FinishedRun, serverRun: FinishedRun): boolean {
  if (browserRun.report.labVersion !== serverRun.report.labVersion) return false;
  if (!sameProgram(browserRun.files, serverRun.files)) return false;
  if (browserRun.report.verdict !== serverRun.report.verdict) return true;
  const passing = listPassingStages(serverRun.report);
  return listVisiblyPassedStages(browserRun.report).some((id) => !passing.includes(id));
}
