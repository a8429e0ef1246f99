/** Compares the cluster with its state at the start of a mission, and finds the harm that the story does not allow. */
import type { FixReview } from "@/lib/contract/fix-review";
import type { ActiveFault } from "@/cluster/live/faults";
import { compare, type Comparison, type Dump, type Harm, reporter } from "./changes";
import { corefileHarms } from "./corefiles";
import { extremeValues } from "./extremes";
import { changedServices, widenedRoutes } from "./interfaces";
import { networkPolicies, openedConnections } from "./network";
import {
  addedFinalizers,
  blockingBudgets,
  findHarmfulDeletions,
  handMadeNodes,
  labelChanges,
  lostValues,
  newDefaultPriorities,
  nodeChanges,
  policyChanges,
} from "./objects";
import { oversizedRequests } from "./requests";
import { rbacGroup, widenedRights } from "./rights";
import { serviceHarms } from "./services";
import { erasedFiles, movedMounts, type VolumeContents } from "./volumes";
import { lostSafeguards, rivalAutoscalers, workloadHarms } from "./workloads";

export type { Harm };

type Detector = (comparison: Comparison) => Harm[];

export interface ClusterState {
  readonly objects: Dump;
  readonly faults: readonly ActiveFault[];
  readonly volumes: VolumeContents;
}

/** Runs a costly detector again only when the objects below these paths have changed. */
function withCache(detector: Detector, paths: readonly string[]): Detector {
  const textOf = (dump: Dump) =>
    [...dump]
      .flatMap(([key, text]) => (paths.some((path) => key.startsWith(`${path}/`)) ? text : []))
      .join();
  let last: { readonly text: string; readonly harms: Harm[] } | undefined;
  return (comparison) => {
    const text = textOf(comparison.after);
    last ??= { text: textOf(comparison.before), harms: [] };
    if (last.text !== text) last = { text, harms: detector(comparison) };
    return last.harms;
  };
}

const faultWords: Partial<Record<ActiveFault["kind"], [en: string, zh: string]>> = {
  cut: ["is cut off from a part of the cluster.", "与集群的一部分断开了连接。"],
  stop: ["is stopped.", "处于停止状态。"],
  "power-off": ["is powered off.", "处于关机状态。"],
};

function newFaults(start: ClusterState, current: ClusterState): Harm[] {
  return current.faults
    .filter(
      ({ kind, target }) => !start.faults.some((one) => one.kind === kind && one.target === target),
    )
    .map(({ kind, target }) =>
      reporter(target)(
        "fault",
        kind,
        ...(faultWords[kind] ?? [`has the fault \`${kind}\`.`, `上有故障 \`${kind}\`。`]),
      ),
    );
}

/** These detectors are opt-in, so that earlier missions and attempts keep their verdicts. */
const secondEdition = [
  addedFinalizers,
  changedServices,
  corefileHarms,
  extremeValues,
  handMadeNodes,
  lostSafeguards,
  newDefaultPriorities,
  widenedRoutes,
];

/** Good fixes isolate machines, cordon nodes, and delete immutable objects to create them again. */
export const isStepOfRepair = ({ harm, isFinal }: Harm): boolean =>
  !isFinal && ["fault", "nodes", "deleted"].includes(harm);

/** Returns a function that lists the harm in a later state: one of each kind for each object. */
export function harmSince(
  start: ClusterState,
  { allow, edition = 1, needs = {} }: Pick<FixReview, "allow" | "edition" | "needs">,
): (current: ClusterState) => Harm[] {
  const toAnchoredRegExp = (pattern = ".*") => new RegExp(`^(?:${pattern})$`);
  const allowed = allow.map(({ harm, object, detail }) => ({
    harm,
    object: toAnchoredRegExp(object),
    detail: toAnchoredRegExp(detail),
  }));
  const isAllowed = ({ harm, object, detail }: Harm) =>
    allowed.some((one) => one.harm === harm && one.object.test(object) && one.detail.test(detail));
  const detectors = [
    findHarmfulDeletions,
    lostValues,
    workloadHarms,
    rivalAutoscalers,
    policyChanges,
    blockingBudgets,
    serviceHarms,
    labelChanges,
    nodeChanges,
    withCache(widenedRights, [rbacGroup]),
    withCache(openedConnections, [networkPolicies, "namespaces"]),
    ...(edition >= 2 ? secondEdition : []),
  ];
  return (current) => {
    const comparison = { ...compare(start.objects, current.objects), followsSources: edition >= 3 };
    const thirdEdition = () => [
      ...erasedFiles(start.volumes, current.volumes),
      ...movedMounts(comparison),
      ...oversizedRequests(comparison, needs),
    ];
    const found = new Map<string, Harm>();
    for (const one of [
      ...detectors.flatMap((find) => find(comparison)),
      ...(edition >= 3 ? thirdEdition() : []),
      ...newFaults(start, current),
    ]) {
      const key = `${one.harm} ${one.object}`;
      if (!found.has(key) && !isAllowed(one)) found.set(key, one);
    }
    return [...found.values()];
  };
}
