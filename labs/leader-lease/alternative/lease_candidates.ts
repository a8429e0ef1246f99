import { compareVersions, parseVersion } from "./versions";

export interface LeaseCandidate {
  readonly name: string;
  readonly emulationVersion?: string;
  readonly binaryVersion?: string;
  readonly created: number;
  readonly strategy?: string;
}

export function compareCandidates(a: LeaseCandidate, b: LeaseCandidate): -1 | 1 {
  for (const field of ["emulationVersion", "binaryVersion"] as const) {
    const order = compareVersions(a[field], b[field]);
    if (order !== 0) return order;
  }
  return a.created > b.created ? 1 : -1;
}

export function isValidCandidate({ emulationVersion, binaryVersion }: LeaseCandidate): boolean {
  return [emulationVersion, binaryVersion].every((text) => parseVersion(text) !== undefined);
}

export function pickBestLeader(candidates: readonly LeaseCandidate[]): LeaseCandidate | undefined {
  const valid = candidates.filter(isValidCandidate);
  return valid.find((candidate) => !shouldReelect(valid, candidate));
}

export function shouldReelect(
  candidates: readonly LeaseCandidate[],
  leader: LeaseCandidate,
): boolean {
  return candidates.some(
    (rival) => isValidCandidate(rival) && compareCandidates(leader, rival) > 0,
  );
}

export function pickBestStrategy(candidates: readonly LeaseCandidate[]): string {
  const newest = candidates.filter(({ binaryVersion }) =>
    candidates.every((other) => compareVersions(binaryVersion, other.binaryVersion) >= 0),
  );
  const [chosen, ...others] = new Set(newest.map(({ strategy = "" }) => strategy));
  if (chosen === undefined) throw new Error("there are no candidates");
  if (others.length > 0)
    throw new Error(`the newest candidates disagree: ${[chosen, ...others].join(", ")}`);
  return chosen;
}
