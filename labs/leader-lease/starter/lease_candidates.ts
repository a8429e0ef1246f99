/**
 * What a candidate says of itself: the parts of a LeaseCandidate object that
 * decide who leads.
 */
export interface LeaseCandidate {
  readonly name: string;
  /**
   * The version that it behaves like. During an upgrade it may be older than
   * `binaryVersion`.
   */
  readonly emulationVersion?: string;
  readonly binaryVersion?: string;
  /** When the object was created, in ms. */
  readonly created: number;
  /** By which rule it wants the leader to be chosen. */
  readonly strategy?: string;
}

/** -1: `a` is the better leader. 1: `b` is. */
export function compareCandidates(a: LeaseCandidate, b: LeaseCandidate): -1 | 1 {
  throw new Error("not written yet: compareCandidates");
}

/** Whether both of its versions can be read. */
export function isValidCandidate(candidate: LeaseCandidate): boolean {
  throw new Error("not written yet: isValidCandidate");
}

/** The candidate that is to lead; undefined if there is none. */
export function pickBestLeader(candidates: readonly LeaseCandidate[]): LeaseCandidate | undefined {
  throw new Error("not written yet: pickBestLeader");
}

/** Whether one of the candidates would be a better leader than the present one. */
export function shouldReelect(
  candidates: readonly LeaseCandidate[],
  leader: LeaseCandidate,
): boolean {
  throw new Error("not written yet: shouldReelect");
}

/**
 * The strategy that the newest candidates want. Throws if they do not agree, or
 * if there are none. Kubernetes reads the list only once, so it also throws if
 * two older candidates disagree before it has seen a newer one. You may do the
 * same.
 */
export function pickBestStrategy(candidates: readonly LeaseCandidate[]): string {
  throw new Error("not written yet: pickBestStrategy");
}
