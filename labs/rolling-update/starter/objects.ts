import type { Deployment, DeploymentCondition, DeploymentStatus, ReplicaSet } from "@reconcile/api";

export const revisionAnnotation = "deployment.kubernetes.io/revision";
export const revisionHistoryAnnotation = "deployment.kubernetes.io/revision-history";
export const desiredReplicasAnnotation = "deployment.kubernetes.io/desired-replicas";
export const maxReplicasAnnotation = "deployment.kubernetes.io/max-replicas";

const bookkeeping = [
  revisionAnnotation,
  revisionHistoryAnnotation,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  "kubectl.kubernetes.io/last-applied-configuration",
];

/**
 * The controller's action for one sync. `replicaSets` holds the new sizes. Unchanged ReplicaSets
 * may be left out.
 */
export type Step =
  | { readonly action: "create" }
  | { readonly action: "scale" | "roll"; readonly replicaSets: readonly ReplicaSet[] };

/** A Deployment's status with every count filled in. */
export interface Counts {
  readonly replicas: number;
  readonly updatedReplicas: number;
  readonly readyReplicas: number;
  readonly availableReplicas: number;
}

/** How many pods the object asks for: `spec.replicas`. */
export function sizeOf(object: Deployment | ReplicaSet): number {
  return object.spec?.replicas ?? 1;
}

/**
 * The number of available pods. Right after a scale-down, the status still counts pods that are
 * about to be deleted, so this is capped at `spec.replicas`.
 */
export function availableOf(set: ReplicaSet): number {
  return Math.min(set.status?.availableReplicas ?? 0, sizeOf(set));
}

/** Adds up a value over ReplicaSets, as in `sum(sets, sizeOf)`. */
export function sum(sets: readonly ReplicaSet[], count: (set: ReplicaSet) => number): number {
  return sets.reduce((total, set) => total + count(set), 0);
}

/** Returns a copy with a different size. */
export function resized(set: ReplicaSet, replicas: number): ReplicaSet {
  return { ...set, spec: { selector: {}, ...set.spec, replicas } };
}

/** A sorted copy: by creation time, then by name. */
export function oldestFirst(sets: readonly ReplicaSet[]): ReplicaSet[] {
  const key = ({ metadata }: ReplicaSet) => `${metadata?.creationTimestamp} ${metadata?.name}`;
  return [...sets].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

export function isRollingUpdate(deployment: Deployment): boolean {
  return deployment.spec?.strategy?.type !== "Recreate";
}

/** The number in an annotation; undefined if it is missing or not a number. */
export function annotatedNumber(set: ReplicaSet, annotation: string): number | undefined {
  const text = set.metadata?.annotations?.[annotation] ?? "";
  return /^\d+$/.test(text) ? Number(text) : undefined;
}

/** 0 if the ReplicaSet has no revision yet. */
export function revisionOf(set: ReplicaSet): number {
  return annotatedNumber(set, revisionAnnotation) ?? 0;
}

/**
 * Splits annotations into `shared` ones that belong to a revision, such as the change cause, and
 * the object's `own` bookkeeping annotations.
 */
export function annotationsOf(
  object: Deployment | ReplicaSet,
): Record<"shared" | "own", Record<string, string>> {
  const entries = Object.entries(object.metadata?.annotations ?? {});
  return {
    shared: Object.fromEntries(entries.filter(([key]) => !bookkeeping.includes(key))),
    own: Object.fromEntries(entries.filter(([key]) => bookkeeping.includes(key))),
  };
}

/** The `Progressing` condition, if there is one. */
export function progressOf(status: DeploymentStatus | undefined): DeploymentCondition | undefined {
  return status?.conditions?.find(({ type }) => type === "Progressing");
}

/** `progressDeadlineSeconds` in ms; Infinity if it is unset or 2147483647, which turns it off. */
export function deadlineOf({ spec }: Deployment): number {
  const seconds = spec?.progressDeadlineSeconds;
  return seconds === undefined || seconds === 2_147_483_647 ? Infinity : seconds * 1000;
}
