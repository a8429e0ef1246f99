import { compareVersions, parseVersion } from "./versions";

/** The fields of a LeaseCandidate object that determine who leads. */
export interface LeaseCandidate {
  readonly name: string;
  /**
   * The Kubernetes version that the candidate emulates. During an upgrade this may be older than
   * `binaryVersion`.
   */
  readonly emulationVersion?: string;
  readonly binaryVersion?: string;
  /** When the object was created, in ms. */
  readonly created: number;
  /** The election strategy that this candidate requests. */
  readonly strategy?: string;
}

/**
 * Returns -1 if `a` is the better leader, and 1 if `b` is. This file follows
 * pkg/controlplane/controller/leaderelection/election.go.
 */
export function compareCandidates(a: LeaseCandidate, b: LeaseCandidate): -1 | 1 {
  const order =
    compareVersions(a.emulationVersion, b.emulationVersion) ||
    compareVersions(a.binaryVersion, b.binaryVersion);
  return order || (a.created > b.created ? 1 : -1);
}

/** Whether both of the candidate's versions can be parsed. */
export function isValidCandidate({ emulationVersion, binaryVersion }: LeaseCandidate): boolean {
  return parseVersion(emulationVersion) !== undefined && parseVersion(binaryVersion) !== undefined;
}

/** Returns the best valid candidate, or undefined if there is none. */
export function pickBestLeader(candidates: readonly LeaseCandidate[]): LeaseCandidate | undefined {
  let best: LeaseCandidate | undefined;
  for (const candidate of candidates.filter(isValidCandidate))
    if (best === undefined || compareCandidates(best, candidate) > 0) best = candidate;
  return best;
}

/** Whether any candidate would be a better leader than the current one. */
export function shouldReelect(
  candidates: readonly LeaseCandidate[],
  leader: LeaseCandidate,
): boolean {
  const best = pickBestLeader(candidates);
  return best !== undefined && compareCandidates(leader, best) > 0;
}

/**
 * The strategy of the newest candidates. Throws if they do not agree, or if there are none. Like
 * Kubernetes, it also throws if two older candidates disagree before a newer one is seen.
 */
export function pickBestStrategy(candidates: readonly LeaseCandidate[]): string {
  const [first, ...others] = candidates;
  if (first === undefined) throw new Error("there are no candidates");
  let newest = first;
  for (const candidate of others) {
    const order = compareVersions(newest.binaryVersion, candidate.binaryVersion);
    if (order < 0) newest = candidate;
    else if (order === 0 && newest.strategy !== candidate.strategy)
      throw new Error(`${newest.name} and ${candidate.name} want different strategies`);
  }
  return newest.strategy ?? "";
}
