/** A partial solution is a lab's part in the cluster, made of the files that a student has finished and the reference's other files. */
import type { TestTools } from "./debugging";
import type { LabFile, TestTitle } from "./lab";
import type { SourceFiles } from "./report";
import type { StageReference } from "./split-stages";
import { findStub, sameCode, stubsOf, type StagedLab } from "./stage-code";

/** A partial solution that has passed its lab's visible tests. It holds none of the reference. */
export interface PartialSolution {
  /** The paths of the student's finished files. */
  readonly own: readonly string[];
  /** Those files, and the starter of the others, which the compiler needs to check imports. */
  readonly files: SourceFiles;
  readonly labVersion: string;
  /** The URL of the cluster's assets. It changes whenever a reference does. */
  readonly assets: string;
}

/** Finished files that fail a later stage's test when the reference does the rest. */
export interface Rejection {
  /** The paths of the files that may have the mistake. */
  readonly files: readonly string[];
  readonly test: TestTitle;
}

/** The student's file that decides the result of a demonstration, or the stage that they must finish before they can watch one. */
export type DemonstrationOffer = ({ readonly file: string } | { readonly neededStage: string }) & {
  /** Its tools run tests on the finished files, together with the reference. */
  readonly rejection?: (Rejection & { readonly tools: TestTools }) | undefined;
};

/** A lab's page opens the failure of its {@link Rejection} if its URL ends with this. */
export const rejectionFragment = "#later-failure";

export interface LabWithFiles {
  readonly groups: readonly { readonly id: string }[];
  readonly files: readonly Omit<LabFile, "from">[];
}

export const listEditable = ({ files }: Pick<StagedLab, "files">): string[] =>
  files.flatMap(({ path, readonly }) => (readonly ? [] : path));

/** The paths of the files that no later stage extends. @param done the ids of the stages whose tests pass */
export function finishedFiles(lab: LabWithFiles, done: readonly string[]): string[] {
  return lab.files
    .filter((file) => !file.readonly && stagesOf(lab, file).every((id) => done.includes(id)))
    .map(({ path }) => path);
}

export interface LabWithMilestone extends LabWithFiles {
  readonly groups: readonly StageReference[];
  /** The id of the milestone's last stage. */
  readonly milestoneStage?: string | undefined;
}

/**
 * The paths of the finished files, or none if the student has not reached the lab's milestone.
 * @param done the ids of the student's finished stages
 */
export function filesAfterMilestone(lab: LabWithMilestone, done: readonly string[]): string[] {
  const stages = lab.groups.map((stage) => stage.id);
  const basics = stages.slice(0, stages.indexOf(lab.milestoneStage ?? "") + 1);
  const isReached = basics.length > 0 && basics.every((stage) => done.includes(stage));
  return isReached ? finishedFiles(lab, done) : [];
}

/** The editable files whose code differs from the starter's. */
export function changedFiles(starter: SourceFiles, draft: SourceFiles): SourceFiles {
  const changed = Object.entries(draft).filter(
    ([path, text]) => path in starter && !sameCode(text, starter[path]),
  );
  return Object.fromEntries(changed);
}

/** The paths of the files that differ from the starter and have none of its stubs left. */
export function listWritten(lab: StagedLab, draft: SourceFiles): string[] {
  const withStubs = stubsOf(lab).flatMap((stub) => (findStub(stub, draft) ? stub.file : []));
  return Object.keys(changedFiles(lab.starter, draft)).filter((path) => !withStubs.includes(path));
}

/** The id of the stage that finishes a file. */
export function finishingStage(lab: LabWithFiles, path: string): string | undefined {
  const file = lab.files.find((one) => one.path === path);
  return file && stagesOf(lab, file).at(-1);
}

/** The first and the last stage that work on a file. */
function stagesOf({ groups }: LabWithFiles, file: LabWithFiles["files"][number]): string[] {
  const first = file.stage ?? groups[0]?.id ?? "";
  return [first, file.lastStage ?? first];
}
