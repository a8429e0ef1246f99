import { deepEqual, newControllerRef, type Deployment, type ReplicaSet } from "@reconcile/api";
import { limitsOf } from "./limits";
import {
  annotationsOf,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
  resized,
  revisionAnnotation,
  revisionHistoryAnnotation,
  revisionOf,
  sizeOf,
  sum,
} from "./objects";
import { isComplete } from "./progress";
import { expiredReplicaSets, findNewReplicaSet, revisionFor } from "./revisions";
import { nextStatus, untilDeadline } from "./status";
import { nextStep } from "./sync";
import { hashLabel, templateHash } from "./templates";

export const deploymentKind = { group: "apps", version: "v1", kind: "Deployment" };

/** The cached objects for one Deployment. */
export interface Observed {
  readonly deployment: Deployment;
  readonly replicaSets: readonly ReplicaSet[];
  /** Returns how many of a ReplicaSet's pods haven't exited yet, including terminating ones. */
  readonly livePods: (set: ReplicaSet) => number;
  readonly now: number;
}

/** The writes of one sync, in the order they are sent. */
export interface Writes {
  readonly create: readonly ReplicaSet[];
  readonly update: readonly ReplicaSet[];
  readonly remove: readonly ReplicaSet[];
  /** The Deployment with its new status and revision; undefined if neither has changed. */
  readonly deployment: Deployment | undefined;
  /** When to sync again even without an event, in ms. */
  readonly requeueAfter: number | undefined;
}

/**
 * Runs one sync of the Deployment controller: calls your functions, and turns their results into
 * API writes.
 */
export function syncDeployment({ deployment, replicaSets, livePods, now }: Observed): Writes {
  const found = findNewReplicaSet(deployment, replicaSets);
  const oldSets = replicaSets.filter((set) => nameOf(set) !== nameOf(found));
  const oldPods = sum(oldSets, (set) => Math.max(livePods(set), set.status?.replicas ?? 0));
  const first = nextStep(deployment, found, oldSets, oldPods);
  const draft = first.action === "create" && !found ? newReplicaSet(deployment) : undefined;
  const step = draft ? nextStep(deployment, draft, oldSets, oldPods) : first;
  if (step.action === "create")
    throw new Error('nextStep returned "create", but the new ReplicaSet already exists');

  const withNextSize = (set: ReplicaSet) => {
    const next = step.replicaSets.find((other) => nameOf(other) === nameOf(set)) ?? set;
    return sizeOf(set) === 0 && sizeOf(next) === 0 ? set : scaled(deployment, set, sizeOf(next));
  };
  const current = found ?? draft;
  const newSet = current && promoted(deployment, withNextSize(current), oldSets);
  const nextOld = oldSets.map(withNextSize);
  const status = nextStatus({ deployment, newSet, oldSets: nextOld, action: first.action, now });
  const revision = newSet && { [revisionAnnotation]: String(revisionOf(newSet)) };
  const next = { ...(revision ? annotated(deployment, revision) : deployment), status };
  const idle = deployment.spec?.paused || isComplete(deployment, status);
  return {
    create: newSet && draft ? [newSet] : [],
    update: [
      ...(newSet && found && differs(newSet, found) ? [newSet] : []),
      ...nextOld.filter((set, i) => differs(set, oldSets[i])),
    ],
    remove: idle ? expiredReplicaSets(deployment, nextOld) : [],
    deployment: deepEqual([status, next.metadata], [deployment.status, deployment.metadata])
      ? undefined
      : next,
    requeueAfter: untilDeadline(next, now),
  };
}

/** The name comes from the template, so a repeated sync can't create a second ReplicaSet. */
function newReplicaSet(deployment: Deployment): ReplicaSet {
  const { template = {}, selector } = deployment.spec ?? {};
  const hash = templateHash(template, deployment.status?.collisionCount);
  const labels = { ...template.metadata?.labels, [hashLabel]: hash };
  return {
    metadata: {
      name: `${nameOf(deployment).slice(0, 252 - hash.length)}-${hash}`,
      labels,
      ownerReferences: [newControllerRef(deployment, deploymentKind)],
    },
    spec: {
      replicas: 0,
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, [hashLabel]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  };
}

/**
 * Records the Deployment size that this ReplicaSet was scaled for, so that a later sync can detect
 * a change to `spec.replicas`.
 */
function scaled(deployment: Deployment, set: ReplicaSet, size: number): ReplicaSet {
  return annotated(resized(set, size), {
    [desiredReplicasAnnotation]: String(sizeOf(deployment)),
    [maxReplicasAnnotation]: String(sizeOf(deployment) + limitsOf(deployment).surge),
  });
}

/**
 * Sets the new ReplicaSet's revision, and copies the Deployment's annotations and `minReadySeconds`
 * to it.
 */
function promoted(
  deployment: Deployment,
  set: ReplicaSet,
  oldSets: readonly ReplicaSet[],
): ReplicaSet {
  const revision = revisionFor(set, oldSets);
  const annotations = annotationsOf(deployment).shared;
  annotations[revisionAnnotation] = String(revision);
  if (revisionOf(set) > 0 && revisionOf(set) !== revision) {
    const history = set.metadata?.annotations?.[revisionHistoryAnnotation]?.split(",") ?? [];
    annotations[revisionHistoryAnnotation] = [...history.slice(-300), revisionOf(set)].join();
  }
  const minReadySeconds = deployment.spec?.minReadySeconds;
  return { ...annotated(set, annotations), spec: { selector: {}, ...set.spec, minReadySeconds } };
}

function annotated<T extends Deployment | ReplicaSet>(object: T, added: Record<string, string>): T {
  const annotations = { ...object.metadata?.annotations, ...added };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

function differs(a: ReplicaSet, b: ReplicaSet = {}): boolean {
  return (
    sizeOf(a) !== sizeOf(b) ||
    a.spec?.minReadySeconds !== b.spec?.minReadySeconds ||
    !deepEqual(a.metadata?.annotations, b.metadata?.annotations)
  );
}

function nameOf(object: Deployment | ReplicaSet | undefined): string {
  return object?.metadata?.name ?? "";
}
