/** Limits the exercise to the stages that a student has finished, so that it spoils no later one. */
import type { BreakIt, Bug } from "@/lib/contract/break-it";
import { areAllFinished, areFinished, type LabStatus } from "@/lib/contract/stage-status";
import type { WorkspaceLab } from "@/lib/ui/workspace/types";

export interface Student {
  /** Their status in the lab whose component has the bug. */
  readonly status: LabStatus;
  /** Their track has the exercise as a step. */
  readonly isOnTrack: boolean;
  /** They have finished the stages up to the lab's milestone. */
  readonly hasMilestone: boolean;
  /** A class has assigned the exercise to them. */
  readonly isAssigned: boolean;
}

type StagedBug = Pick<Bug, "neededStages">;

export interface Offer<Offered> {
  readonly bugs: readonly Offered[];
  /** Whether it includes the bug that the server draws, which can be any. */
  readonly hasOwn: boolean;
}

/**
 * An assignment counts only the drawn bug, so a track never keeps that from the student.
 * @param linked the bug that the URL names, as in an instructor's link to a student's version
 */
export function offerBugs<Offered extends StagedBug>(
  all: readonly Offered[],
  { status, isOnTrack, isAssigned }: Student,
  linked?: Offered,
): Offer<Offered> {
  const isReached = (bug: Offered) => !isOnTrack || areFinished(status, bug.neededStages);
  const bugs = all.filter((bug) => isReached(bug) || bug === linked);
  return { bugs, hasOwn: isAssigned || all.every(isReached) };
}

export interface Warnings {
  /** The code may give away stages that the student has yet to write. */
  readonly spoils: boolean;
  /** The server may record the exercise as a view of the reference solution. */
  readonly isRecorded: boolean;
}

/**
 * Which warnings apply to a student before they start. The server draws their own bug from their
 * verified stages, if those have one. They can choose each of the others.
 * @param linked the bug that the URL names
 */
export function findWarnings(
  offered: readonly StagedBug[],
  { status, isAssigned }: Student,
  linked?: StagedBug,
): Warnings {
  const isUnverified = (id: string): boolean =>
    status.pass !== "verified" && status.stages.get(id) !== "verified";
  const isVerified = ({ neededStages }: StagedBug): boolean => !neededStages.some(isUnverified);
  const opensOnVerified = linked ? isVerified(linked) : offered.some(isVerified);

  return {
    spoils: !opensOnVerified && !areAllFinished(status),
    isRecorded: !isAssigned && !offered.every(isVerified),
  };
}

/** The files of unfinished stages. A bug that is in those stages comes with all files. */
export function listHiddenFiles(
  stagesByFile: BreakIt["stagesByFile"],
  { neededStages }: StagedBug,
  { status, isOnTrack, hasMilestone }: Student,
): string[] {
  if (!(isOnTrack || hasMilestone) || !areFinished(status, neededStages)) return [];
  return Object.entries(stagesByFile).flatMap(([file, stages]) =>
    areFinished(status, stages) ? [] : file,
  );
}

export function removeFiles(lab: WorkspaceLab, hidden: readonly string[]): WorkspaceLab {
  const files = lab.files.filter(({ path }) => !hidden.includes(path));
  const starter = Object.entries(lab.starter).filter(([path]) => !hidden.includes(path));
  return { ...lab, files, starter: Object.fromEntries(starter) };
}
