import { deepCopy, type Deployment, type PodTemplateSpec, type ReplicaSet } from "@reconcile/api";
import { annotationsOf, oldestFirst, revisionOf, sizeOf } from "./objects";
import { equalTemplates, hashLabel } from "./templates";

export function findNewReplicaSet(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
): ReplicaSet | undefined {
  const wanted = templateOf(deployment);
  return oldestFirst(sets.filter((set) => equalTemplates(templateOf(set), wanted)))[0];
}

export function revisionFor(newSet: ReplicaSet, oldSets: readonly ReplicaSet[]): number {
  return Math.max(1, revisionOf(newSet), ...oldSets.map((set) => revisionOf(set) + 1));
}

export function expiredReplicaSets(
  deployment: Deployment,
  oldSets: readonly ReplicaSet[],
): ReplicaSet[] {
  return highestFirst(oldSets.filter(({ metadata }) => !metadata?.deletionTimestamp))
    .slice(deployment.spec?.revisionHistoryLimit ?? 10)
    .filter((set) => sizeOf(set) === 0 && !set.status?.replicas)
    .filter(
      ({ metadata, status }) => (status?.observedGeneration ?? 0) >= (metadata?.generation ?? 0),
    );
}

export function rollback(
  deployment: Deployment,
  sets: readonly ReplicaSet[],
  toRevision = 0,
): Deployment {
  if (deployment.spec?.paused) throw new Error("cannot roll back a paused Deployment");
  const target =
    toRevision === 0 ? highestFirst(sets)[1] : sets.find((set) => revisionOf(set) === toRevision);
  if (!target) throw new Error(`cannot find revision ${toRevision || "before the current one"}`);
  const annotations = { ...annotationsOf(target).shared, ...annotationsOf(deployment).own };
  return deepCopy({
    ...deployment,
    metadata: { ...deployment.metadata, annotations },
    spec: { selector: {}, ...deployment.spec, template: templateOf(target) },
  });
}

function highestFirst(sets: readonly ReplicaSet[]): ReplicaSet[] {
  return oldestFirst(sets)
    .sort((a, b) => revisionOf(a) - revisionOf(b))
    .reverse();
}

/** The pod template without the hash label. */
function templateOf({ spec }: Deployment | ReplicaSet): PodTemplateSpec {
  const template = spec?.template ?? {};
  if (!template.metadata?.labels) return template;
  const { [hashLabel]: _, ...labels } = template.metadata.labels;
  return { ...template, metadata: { ...template.metadata, labels } };
}
