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

/** Returns -1 if `a` is the better leader, and 1 otherwise. */
export function compareCandidates(a: LeaseCandidate, b: LeaseCandidate): -1 | 1 {
  throw new Error("not written yet: compareCandidates");
}

/** Whether both of the candidate's versions can be parsed. */
export function isValidCandidate(candidate: LeaseCandidate): boolean {
  throw new Error("not written yet: isValidCandidate");
}

/** Returns the best valid candidate, or undefined if there is none. */
export function pickBestLeader(candidates: readonly LeaseCandidate[]): LeaseCandidate | undefined {
  throw new Error("not written yet: pickBestLeader");
}

/** Whether any candidate would be a better leader than the current one. */
export function shouldReelect(
  candidates: readonly LeaseCandidate[],
  leader: LeaseCandidate,
): boolean {
  throw new Error("not written yet: shouldReelect");
}

/**
 * Returns the strategy of the newest candidates. Throws if they disagree, or if the list is empty.
 * Kubernetes makes a single pass, so it also throws if two older candidates disagree before it
 * reaches a newer one. You may do the same.
 */
export function pickBestStrategy(candidates: readonly LeaseCandidate[]): string {
  throw new Error("not written yet: pickBestStrategy");
}
