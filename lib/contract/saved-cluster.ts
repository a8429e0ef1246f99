/**
 * The free cluster is saved as attempts. The one that was changed last is the student's cluster, and
 * the others are its history. Only a change moves `playedAt`, so looking at a cluster replaces nothing.
 */
import type { Recording } from "./recording";
import type { AttemptNotes, AttemptStorage, SavedAttempt } from "./saved-attempt";

/** The free cluster's name among the saved attempts. No mission's id has a colon. */
export const freeClusterName = "free:cluster";

export const mostEarlierClusters = 10;

export interface ClusterStorage extends AttemptStorage {
  /** As `list`, but always asks the account. It is cheap enough to call every few seconds. */
  listLatest(): Promise<readonly SavedAttempt[]>;
}

interface Cluster {
  readonly recording: Pick<Recording, "inputs">;
  readonly notes?: AttemptNotes | undefined;
}

type Inputs = Recording["inputs"];

/** The inputs apart from edits of files, which are items and reach every cluster by themselves. */
export const actionsOf = ({ inputs }: Pick<Recording, "inputs">): Inputs =>
  inputs.filter(({ type }) => type !== "save");

const changesOf = ({ recording, notes }: Cluster): Inputs =>
  actionsOf(recording).slice(0, notes?.lastChange);

const branchesOf = ({ notes }: Cluster): Inputs[] =>
  notes?.branches?.map(({ recording }) => actionsOf(recording)) ?? [];

const startsWith = (inputs: Inputs, start: Inputs): boolean =>
  JSON.stringify(inputs.slice(0, start.length)) === JSON.stringify(start);

export const isUnused = (cluster: Cluster): boolean =>
  actionsOf(cluster.recording).length + branchesOf(cluster).length === 0;

/** Whether `cluster` has every change and every branch of `other`. */
export function hasChangesOf(cluster: Cluster, other: Cluster): boolean {
  const branches = branchesOf(cluster);

  return (
    startsWith(changesOf(cluster), changesOf(other)) &&
    branchesOf(other).every((start) => branches.some((branch) => startsWith(branch, start)))
  );
}

/** Whether it also has the commands with which `other` was only looked at. */
export const hasAllOf = (cluster: Cluster, other: Cluster): boolean =>
  hasChangesOf(cluster, other) &&
  startsWith(actionsOf(cluster.recording), actionsOf(other.recording));

/** Of two conflicting versions of a cluster, returns the one that stands for both, if there is one. */
export function joinClusters<Version extends Cluster & Pick<SavedAttempt, "playedAt">>(
  a: Version,
  b: Version,
): Version | undefined {
  // The items' own times would not do, because the account caps them at its clock.
  const [later, earlier] = b.playedAt > a.playedAt ? [b, a] : [a, b];
  if (later.playedAt === earlier.playedAt && hasAllOf(earlier, later)) return earlier;

  return hasChangesOf(later, earlier) ? later : undefined;
}

/** The student's cluster. There is none between a reset and the first save of the new one. */
export const currentCluster = ([newest]: readonly SavedAttempt[]): SavedAttempt | undefined =>
  newest?.isFinished ? undefined : newest;

/**
 * The clusters that the student can return to, without those that a newer one continues. A finished
 * one was left on purpose. Any other has lost a conflict.
 * @param all newest first
 */
export function earlierClusters(all: readonly SavedAttempt[]): SavedAttempt[] {
  const current = currentCluster(all);
  const earlier = all.filter((cluster, index) => {
    const continues = cluster.isFinished ? hasAllOf : hasChangesOf;
    const isContinued = all.slice(0, index).some((newer) => continues(newer, cluster));
    return cluster !== current && !isUnused(cluster) && !isContinued;
  });

  return earlier.slice(0, mostEarlierClusters);
}
