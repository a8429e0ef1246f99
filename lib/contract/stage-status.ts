/** The one rule that says what a student has finished. Every page and command displays its result. */
import { type Evidence, type EvidenceByLab, evidenceOf, wholeLab } from "./evidence";
import type { StageReference } from "./split-stages";

/** `verified`: it has passed on the server. `passed`: it has passed only in a browser. */
export type PassStatus = "verified" | "passed";

/**
 * A pass is never taken away. A stage is `added` if the student passed the whole lab before it had
 * this stage. They have not done it, but no goal waits for it.
 */
export type StageStatus = PassStatus | "added" | "open";

export interface LabStatus {
  /** The status of each stage by its id, in the order of the given stages. */
  readonly stages: ReadonlyMap<string, StageStatus>;
  /** The ids of the stages that have passed, anywhere. */
  readonly done: readonly string[];
  /** Those of `done` that have passed only in other versions of the lab. */
  readonly outdated: readonly string[];
  /** Set if the whole lab has passed. As in a class, the stages of different runs don't add up to that. */
  readonly pass: PassStatus | undefined;
  /** Whether a single run has passed the whole lab. */
  readonly hasPassedAtOnce: boolean;
  /** Every stage has passed, but the lab has not, because no run has passed them together. */
  readonly hasPassedSeparately: boolean;
}

export interface StatusLab {
  readonly stages: readonly StageReference[];
  /** Without it, no stage is outdated. */
  readonly version?: string;
}

export function computeStatus(lab: StatusLab, evidence: readonly Evidence[]): LabStatus {
  const passes = evidence.filter(({ result }) => result !== "failed");
  const labPasses = passes.filter(({ stage }) => stage === wholeLab);
  const stagePasses = passes.filter((pass) => lab.stages.some((stage) => covers(pass, stage)));
  // The first releases recorded no stages in a browser, and an author may rename all of them.
  // A pass of the lab then stands for each of today's stages.
  const blanketPasses = labPasses.filter(
    (labPass) => !stagePasses.some((pass) => wasKnownAt(pass, labPass)),
  );
  const stages = new Map<string, StageStatus>();
  const done: string[] = [];
  const outdated: string[] = [];
  for (const stage of lab.stages) {
    const coveringPasses = [...stagePasses.filter((pass) => covers(pass, stage)), ...blanketPasses];
    const status = findBestPass(coveringPasses);
    stages.set(stage.id, status ?? (labPasses.length > 0 ? "added" : "open"));
    if (!status) continue;
    done.push(stage.id);
    const isCurrent = coveringPasses.some(
      ({ labVersion }) => labVersion === (lab.version ?? labVersion),
    );
    if (!isCurrent) outdated.push(stage.id);
  }

  const pass = findBestPass(labPasses) ?? findEarlyBrowserPass(lab, stagePasses);
  const areAllDone = done.length > 0 && done.length === lab.stages.length;
  const hasPassedSeparately = areAllDone && pass === undefined;
  return {
    stages,
    done,
    outdated,
    pass,
    hasPassedAtOnce: labPasses.length > 0,
    hasPassedSeparately,
  };
}

/** Before release 1.4, an account stored a browser's pass of a lab only as passes of all its stages. */
function findEarlyBrowserPass(lab: StatusLab, passes: readonly Evidence[]): PassStatus | undefined {
  const inBrowser = passes.filter(({ source }) => source === "browser");
  const isEarly = inBrowser.some(({ labVersion }) => labVersion === "");
  const hasAll = lab.stages.every((stage) => inBrowser.some((pass) => covers(pass, stage)));
  return isEarly && hasAll ? "passed" : undefined;
}

/** A pass of a stage also counts for the stages that were split from it. */
function covers({ stage, result }: Evidence, { id, splitFrom }: StageReference): boolean {
  return stage === id || (stage === splitFrom && result === "passed");
}

/** Earlier releases stored a run's stages a moment after its pass of the lab. */
const sameRunMs = 60_000;

function wasKnownAt(stagePass: Evidence, labPass: Evidence): boolean {
  return stagePass.source === labPass.source && stagePass.at <= labPass.at + sameRunMs;
}

function findBestPass(passes: readonly Evidence[]): PassStatus | undefined {
  if (passes.length === 0) return undefined;
  return passes.some(({ source }) => source === "server") ? "verified" : "passed";
}

/** The status of one lab, from all of a student's evidence. */
export function computeLabStatus(
  lab: StatusLab & { readonly id: string },
  all: EvidenceByLab,
): LabStatus {
  return computeStatus(lab, evidenceOf(all, lab.id));
}

/** The status of work whose stages don't matter to the caller, such as a mission. */
export const findPass = (evidence: readonly Evidence[]): PassStatus | undefined =>
  computeStatus({ stages: [] }, evidence).pass;

/** Whether none of these stages is left to do. */
export function areFinished(status: LabStatus, stages: readonly string[]): boolean {
  return stages.every((id) => (status.stages.get(id) ?? "open") !== "open");
}

/** Whether none of the lab's stages is left to do, even if they have passed in different runs. */
export function areAllFinished(status: LabStatus): boolean {
  return status.pass !== undefined || status.hasPassedSeparately;
}
