import {
  findMatchingUntoleratedTaint,
  labelSelectorAsSelector,
  type LabelSelector,
  type Listers,
  type NodeInfo,
  type Pod,
  type PodInfo,
  type TopologySpreadConstraint,
} from "@reconcile/api";
import { nodeMatches } from "./node_match";

type Labels = Readonly<Record<string, string>>;

/** One of a pod's topology spread constraints, in parsed form. */
export interface SpreadConstraint {
  readonly maxSkew: number;
  readonly topologyKey: string;
  readonly minDomains: number;
  /** Does the constraint count this pod? */
  matches(pod: Pod): boolean;
  /** Does the node count, according to nodeAffinityPolicy and nodeTaintsPolicy? */
  includes(nodeInfo: NodeInfo): boolean;
}

/**
 * The default constraints. They apply to pods that have none of their own and belong to a Service,
 * ReplicaSet or StatefulSet (systemDefaultConstraints).
 */
export const systemDefaultConstraints: readonly TopologySpreadConstraint[] = [
  { topologyKey: "kubernetes.io/hostname", whenUnsatisfiable: "ScheduleAnyway", maxSkew: 3 },
  { topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway", maxSkew: 5 },
];

/**
 * Returns the pod's constraints with this `whenUnsatisfiable` action, or the defaults if it has no
 * constraints at all (podtopologyspread/common.go).
 */
export function constraintsOf(
  pod: Pod,
  action: TopologySpreadConstraint["whenUnsatisfiable"],
  listers?: Pick<Listers, "defaultSelector">,
): readonly SpreadConstraint[] {
  const own = pod.spec?.topologySpreadConstraints ?? [];
  if (own.length > 0)
    return own
      .filter((constraint) => constraint.whenUnsatisfiable === action)
      .map((constraint) => ready(pod, constraint, constraint.labelSelector));
  const defaults = systemDefaultConstraints.filter(
    (constraint) => constraint.whenUnsatisfiable === action,
  );
  if (defaults.length === 0) return [];
  const selector = listers?.defaultSelector(pod);
  return selector === undefined
    ? []
    : defaults.map((constraint) => ready(pod, constraint, selector));
}

/** Does the node have the labels of all the constraints? */
export function hasAllTopologies(
  { labels }: NodeInfo,
  constraints: readonly SpreadConstraint[],
): boolean {
  return constraints.every(({ topologyKey }) => labels[topologyKey] !== undefined);
}

/**
 * Counts the pods that match the constraint's selector, are in the same namespace, and are not
 * being deleted.
 */
export function countPods(
  podInfos: readonly PodInfo[],
  constraint: SpreadConstraint,
  namespace: string,
): number {
  let count = 0;
  for (const { pod } of podInfos) {
    if (
      pod.metadata?.deletionTimestamp !== undefined ||
      (pod.metadata?.namespace ?? "") !== namespace
    )
      continue;
    if (constraint.matches(pod)) count += 1;
  }
  return count;
}

const noLabels: Labels = {};

function ready(
  pod: Pod,
  constraint: TopologySpreadConstraint,
  labelSelector: LabelSelector | undefined,
): SpreadConstraint {
  const {
    maxSkew,
    topologyKey,
    minDomains = 1,
    matchLabelKeys = [],
    nodeAffinityPolicy = "Honor",
    nodeTaintsPolicy = "Ignore",
  } = constraint;
  const labels: Labels = pod.metadata?.labels ?? noLabels;
  const own = matchLabelKeys
    .filter((key) => labels[key] !== undefined)
    .map((key) => ({ key, operator: "In" as const, values: [labels[key] ?? ""] }));
  const selector = labelSelectorAsSelector(
    labelSelector && {
      ...labelSelector,
      matchExpressions: [...(labelSelector.matchExpressions ?? []), ...own],
    },
  );
  const tolerations = pod.spec?.tolerations ?? [];
  return {
    maxSkew,
    topologyKey,
    minDomains,
    matches: (other) => selector.matches(other.metadata?.labels ?? noLabels),
    includes: ({ node }) =>
      (nodeAffinityPolicy === "Ignore" || nodeMatches(pod, node)) &&
      (nodeTaintsPolicy === "Ignore" ||
        findMatchingUntoleratedTaint(
          node.spec?.taints ?? [],
          tolerations,
          (taint) => taint.effect !== "PreferNoSchedule",
        ) === undefined),
  };
}
