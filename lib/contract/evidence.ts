/** Runs and grades leave evidence. `stage-status.ts` turns it into the status that pages display. */

/** The `stage` of evidence that is about all of a lab's tests in one run. No stage has this id. */
export const wholeLab = ":all";

/**
 * The result of a stage's tests. `passed-alone` means that its own tests passed, but a stage that
 * was split from it failed. Unlike `passed`, it says nothing about those stages.
 */
export type StageOutcome = "passed" | "passed-alone" | "failed";

export interface Evidence {
  readonly stage: string;
  /** Only the server runs hidden tests. Anybody can make up a browser's evidence. */
  readonly source: "browser" | "server";
  /** It is "" in a browser's records from before release 1.4. */
  readonly labVersion: string;
  readonly result: StageOutcome;
  /** In ms since the epoch. */
  readonly at: number;
}

/** All of a student's evidence, by the id of its lab. */
export type EvidenceByLab = Readonly<Record<string, readonly Evidence[]>>;

const none: readonly Evidence[] = [];

export function evidenceOf(all: EvidenceByLab, lab: string): readonly Evidence[] {
  return (Object.hasOwn(all, lab) && all[lab]) || none;
}

/** Joins two passes of a stage. The result has the first time, and the best pass's latest version. */
export function joinPasses(known: Evidence | undefined, later: Evidence): Evidence {
  if (!known) return later;
  const isWeaker = known.result === "passed" && later.result !== "passed";
  const best = isWeaker ? known : later;
  const labVersion = best.labVersion || known.labVersion;
  return { ...best, labVersion, at: Math.min(known.at, later.at) };
}

/**
 * Reduces evidence to one pass for each stage and source. No status changes, because a later
 * failure never takes a pass away.
 * @param evidence oldest first
 */
export function summarizeEvidence(evidence: readonly Evidence[]): Evidence[] {
  const passes = new Map<string, Evidence>();
  for (const entry of evidence) {
    if (entry.result === "failed") continue;
    const key = `${entry.source} ${entry.stage}`;
    passes.set(key, joinPasses(passes.get(key), entry));
  }
  return [...passes.values()];
}

/** Groups evidence by lab, and summarizes each lab's. @param entries oldest first */
export function groupEvidence(
  entries: Iterable<readonly [lab: string, evidence: readonly Evidence[]]>,
): EvidenceByLab {
  const byLab = new Map<string, Evidence[]>();
  for (const [lab, evidence] of entries)
    byLab.set(lab, summarizeEvidence([...(byLab.get(lab) ?? []), ...evidence]));
  return Object.fromEntries([...byLab].filter(([, evidence]) => evidence.length > 0));
}
