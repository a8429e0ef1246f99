import type { Deployment, ReplicaSet } from "@reconcile/api";
import { limitsOf } from "./limits";
import {
  annotatedNumber,
  availableOf,
  desiredReplicasAnnotation,
  isRollingUpdate,
  maxReplicasAnnotation,
  oldestFirst,
  resized,
  sizeOf,
  sum,
} from "./objects";

/**
 * Applies a change to `spec.replicas` without advancing the rollout. Returns the resized
 * ReplicaSets (pkg/controller/deployment/sync.go).
 */
export function scale(
  deployment: Deployment,
  newSet: ReplicaSet | undefined,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  throw new Error("not written yet: scale");
}
