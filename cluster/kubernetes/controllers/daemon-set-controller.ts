import {
  deepEqual,
  findMatchingUntoleratedTaint,
  getScaledValueFromIntOrPercent,
  matchesRequiredNodeAffinity,
  metaNamespaceKeyFunc,
} from "@reconcile/api";
import type { DaemonSetStatus, Node, Pod, PodSpec, Taint, Toleration } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { onChange } from "@/cluster/basics/client/on-change";
import { templateGeneration, type DaemonSet } from "../apiserver/registry/apps/daemon-set";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { ControllerHistory, revisionLabel } from "./controller-history";
import {
  isTerminating,
  nameOf,
  watched,
  withoutEmpty,
  type Watched,
} from "@/cluster/basics/objects/objects";
import { PodOwnerController } from "./pod-owner-controller";
import {
  availableIn,
  hasEnded,
  isActive,
  isReady,
  nextAvailableIn,
} from "@/cluster/basics/objects/pod-state";
import { parseTime } from "@/cluster/basics/time";

const kind = { group: "apps", version: "v1", kind: "DaemonSet" };

/** After a pod has failed, the next one of its DaemonSet that fails is kept this long, in ms, so that a kubelet that rejects them causes no hot loop. */
const failedPodDelay = 5_000;

/** One node, as a DaemonSet sees it. */
interface Place {
  readonly node: string;
  /** Whether it should get a pod, and whether a pod that it already has may stay. */
  readonly shouldRun: boolean;
  readonly mayStay: boolean;
  /** Oldest first. */
  readonly pods: readonly Pod[];
}

/** Keeps one pod of each DaemonSet on every node that its template allows (pkg/controller/daemon). */
export class DaemonSetController extends PodOwnerController<DaemonSet> {
  readonly #history: ControllerHistory;
  readonly #nodes: Watched<Node>;
  /** When each DaemonSet may delete failed pods again. */
  readonly #retryAt = new Map<string, number>();

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context, client, kind);
    this.#history = new ControllerHistory(
      watched(context.informers, client, "apps", "controllerrevisions"),
      revisionLabel,
    );
    this.#nodes = watched(context.informers, client, "", "nodes");
    const placement = (node?: Node) => [node?.metadata?.labels, node?.spec?.taints];
    onChange(this.#nodes.informer, (node, old, isDeleted) => {
      const sets = this.owners.informer.getIndexer().list();
      if (sets.length > 0 && (!old || isDeleted || !deepEqual(placement(node), placement(old))))
        for (const set of sets) this.enqueue(set);
    });
  }

  protected async sync(set: DaemonSet, pods: Pod[], isCurrent: boolean): Promise<void> {
    if (isTerminating(set) || !isCurrent) return;
    const { latest, older } = await this.#history.record(this.asOwner(set));
    const hash = latest.metadata?.labels?.[revisionLabel] ?? "";
    const now = this.context.clock.now();
    const spec = withDaemonTolerations(set.spec?.template.spec ?? { containers: [] });
    const places = placesOf(spec, this.#nodes.informer.getIndexer().list(), pods);
    const { create, remove } = nextStep(set, places, hash, now);
    try {
      await this.changePods(set, {
        create: create.map((node) => this.#newPod(set, onNode(spec, node), hash)),
        remove: [...remove, ...this.#endedPods(set, pods, now)],
      });
    } finally {
      await this.updateStatus(set, statusOf(set, places, hash, now));
    }
    this.syncAfter(set, nextAvailableIn(pods, set.spec?.minReadySeconds, now));
    const used = new Set(pods.map(hashOf));
    await this.#history.truncate(
      set,
      older.filter((one) => !used.has(hashOf(one))),
    );
  }

  #newPod(set: DaemonSet, spec: PodSpec, hash: string): Pod {
    const { metadata } = this.podFrom(set, set.spec?.template);
    const labels = {
      ...metadata?.labels,
      [revisionLabel]: hash,
      "pod-template-generation": set.metadata?.annotations?.[templateGeneration] ?? "1",
    };
    return { metadata: { ...metadata, labels }, spec };
  }

  #endedPods(set: DaemonSet, pods: readonly Pod[], now: number): Pod[] {
    const key = metaNamespaceKeyFunc(set);
    const ended = pods.filter((pod) => hasEnded(pod) && !isTerminating(pod));
    const wait = (this.#retryAt.get(key) ?? 0) - now;
    if (wait > 0) {
      if (ended.length > 0) this.syncAfter(set, wait);
      return [];
    }
    if (ended.length > 0) this.#retryAt.set(key, now + failedPodDelay);
    else this.#retryAt.delete(key);
    for (const pod of ended) {
      const message = `Found failed daemon pod ${metaNamespaceKeyFunc(pod)} on node ${nodeOf(pod)}, will try to kill it`;
      this.record(set, "Warning", "FailedDaemonPod", message);
    }
    return ended;
  }
}

const hashOf = ({ metadata }: Pick<Pod, "metadata">) => metadata?.labels?.[revisionLabel];

/** A node's agents have to run on it even while it is cordoned or in trouble. */
function withDaemonTolerations(spec: PodSpec): PodSpec {
  const tolerate = (effect: Taint["effect"], ...problems: string[]): Toleration[] =>
    problems.map((name) => ({ key: `node.kubernetes.io/${name}`, operator: "Exists", effect }));
  const added = [
    ...tolerate("NoExecute", "not-ready", "unreachable"),
    ...tolerate("NoSchedule", "disk-pressure", "memory-pressure", "pid-pressure", "unschedulable"),
    ...(spec.hostNetwork ? tolerate("NoSchedule", "network-unavailable") : []),
  ];
  const own = (spec.tolerations ?? []).filter(
    (one) => !added.some(({ key, effect }) => key === one.key && effect === one.effect),
  );
  return { ...spec, tolerations: [...own, ...added] };
}

/** The scheduler binds the pod, and this affinity leaves it no choice. */
function onNode(spec: PodSpec, node: string): PodSpec {
  const nodeAffinity = {
    ...spec.affinity?.nodeAffinity,
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [
        { matchFields: [{ key: "metadata.name", operator: "In" as const, values: [node] }] },
      ],
    },
  };
  return { ...spec, affinity: { ...spec.affinity, nodeAffinity } };
}

function nodeOf({ spec }: Pod): string {
  const required = spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return spec?.nodeName || (required?.nodeSelectorTerms[0]?.matchFields?.[0]?.values?.[0] ?? "");
}

/** Every node, and the deleted nodes that pods are still meant for. */
function placesOf(spec: PodSpec, nodes: readonly Node[], pods: readonly Pod[]): Place[] {
  const places = new Map<string, Place & { pods: Pod[] }>();
  for (const node of nodes) {
    const name = nameOf(node);
    const fits = (spec.nodeName || name) === name && matchesRequiredNodeAffinity({ spec }, node);
    const tolerates = (effect: string) =>
      !findMatchingUntoleratedTaint(
        node.spec?.taints,
        spec.tolerations,
        (taint) => taint.effect === effect,
      );
    const mayStay = fits && tolerates("NoExecute");
    places.set(name, {
      node: name,
      mayStay,
      shouldRun: mayStay && tolerates("NoSchedule"),
      pods: [],
    });
  }
  const createdAt = ({ metadata }: Pod) => parseTime(metadata?.creationTimestamp);
  for (const pod of [...pods].sort((a, b) => createdAt(a) - createdAt(b))) {
    const node = nodeOf(pod);
    if (!places.has(node)) places.set(node, { node, shouldRun: false, mayStay: false, pods: [] });
    places.get(node)?.pods.push(pod);
  }
  return [...places.values()];
}

/** The nodes that get a pod now, and the running pods to delete. */
function nextStep(
  { spec }: DaemonSet,
  places: readonly Place[],
  hash: string,
  now: number,
): { create: string[]; remove: Pod[] } {
  const step = { create: [] as string[], remove: [] as Pod[] };
  const isAvailable = (pod: Pod) => availableIn(pod, spec?.minReadySeconds, now) === 0;
  const isRolling = spec?.updateStrategy?.type !== "OnDelete";
  const { maxSurge = 0, maxUnavailable = 1 } = spec?.updateStrategy?.rollingUpdate ?? {};
  const desired = places.filter(({ shouldRun }) => shouldRun).length;
  const surge = isRolling ? getScaledValueFromIntOrPercent(maxSurge, desired, true) : 0;
  /** How many more nodes may be in the middle of their update. */
  let room = surge || getScaledValueFromIntOrPercent(maxUnavailable, desired, true) || 1;
  const outdated: { node: string; old: Pod }[] = [];
  for (const { node, shouldRun, mayStay, pods } of places) {
    const active = pods.filter(isActive);
    const updated = active.find((pod) => hashOf(pod) === hash);
    const old = active.find((pod) => hashOf(pod) !== hash);
    const kept = !mayStay ? [] : surge > 0 ? [updated, old] : [active[0]];
    step.remove.push(...active.filter((pod) => !kept.includes(pod)));
    if (!shouldRun) continue;
    if (pods.length === 0) step.create.push(node);
    if (!isRolling) continue;
    if (surge > 0) {
      if (old && updated && (isAvailable(updated) || !isReady(old))) step.remove.push(old);
      else if (old && updated) room--;
      else if (old && !isAvailable(old)) step.create.push(node);
      else if (old) outdated.push({ node, old });
    } else if (active.length !== 1 || !active.every(isAvailable)) {
      room--;
      // It serves nobody, so replacing it costs nothing.
      if (old && active.length === 1) step.remove.push(old);
    } else if (old) outdated.push({ node, old });
  }
  for (const { node, old } of outdated.slice(0, Math.max(0, room))) {
    if (surge > 0) step.create.push(node);
    else step.remove.push(old);
  }
  return step;
}

function statusOf(
  { metadata, spec }: DaemonSet,
  places: readonly Place[],
  hash: string,
  now: number,
): DaemonSetStatus {
  const wanted = places.filter(({ shouldRun }) => shouldRun);
  const scheduled = wanted.flatMap(({ pods }) =>
    pods.filter((pod) => !isTerminating(pod)).slice(0, 1),
  );
  const available = scheduled.filter((pod) => availableIn(pod, spec?.minReadySeconds, now) === 0);
  return {
    currentNumberScheduled: scheduled.length,
    numberMisscheduled: places.filter((one) => !one.shouldRun && one.pods.some(isActive)).length,
    desiredNumberScheduled: wanted.length,
    numberReady: scheduled.filter(isReady).length,
    ...withoutEmpty({
      observedGeneration: metadata?.generation,
      updatedNumberScheduled: scheduled.filter((pod) => hashOf(pod) === hash).length,
      numberAvailable: available.length,
      numberUnavailable: wanted.length - available.length,
    }),
  };
}
