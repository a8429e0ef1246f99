/** The home page's cluster. The first lab's solution decides how many pods to create or delete, and the scheduler lab's solution picks their nodes. */
import { reconcile } from "@/labs/reconcile-loop/solution/reconcile";
import { leastAllocated } from "@/labs/scheduler/solution/scorers";
import { selectHost } from "@/labs/scheduler/solution/select_host";
import { randomFrom, stream } from "@/lib/sim/random/streams";

export const nodes: readonly string[] = ["node-1", "node-2", "node-3"];
/** The places for pods on each node. */
export const slots: readonly number[] = [0, 1, 2, 3];
export const maxReplicas = 9;

/** A `Deleted` pod counts for nothing. It stays in the picture until the repair is over. */
export type Phase = "Pending" | "Starting" | "Running" | "Unknown" | "Deleted";

export interface Pod {
  readonly name: string;
  readonly phase: Phase;
  /** Missing until the pod is scheduled. */
  readonly place?: { readonly node: string; readonly slot: number };
}

export type Actor = "visitor" | "demo" | "controller" | "scheduler" | "kubelet";

export interface ClusterEvent {
  readonly actor: Actor;
  readonly kind:
    Change["kind"] | "evicted" | "created" | "surplus" | "bound" | "unschedulable" | "started";
  readonly pods?: readonly string[];
  readonly node?: string;
  readonly replicas?: number;
}

export interface Cluster {
  readonly replicas: number;
  readonly pods: readonly Pod[];
  /** The nodes that are switched off. */
  readonly down: readonly string[];
  /** The number of pods ever created. It gives the next one its name. */
  readonly created: number;
  /** The last three events, oldest first. */
  readonly events: readonly ClusterEvent[];
}

export type Change =
  | { readonly kind: "delete"; readonly pod: string }
  | { readonly kind: "stop" | "start"; readonly node: string }
  | { readonly kind: "scale"; readonly replicas: number };

export const livePods = ({ pods }: Cluster): Pod[] =>
  pods.filter(({ phase }) => phase !== "Deleted");

export const podsIn = ({ pods }: Cluster, phase: Phase): Pod[] =>
  pods.filter((pod) => pod.phase === phase);

export const podsOn = (cluster: Cluster, node: string): Pod[] =>
  livePods(cluster).filter(({ place }) => place?.node === node);

const namesOf = (pods: readonly Pod[]): string[] => pods.map(({ name }) => name);

function withPhase(cluster: Cluster, names: readonly string[], phase: Phase): Cluster {
  const pods = cluster.pods
    .map((pod) => (names.includes(pod.name) ? { ...pod, phase } : pod))
    .filter((pod) => pod.place || pod.phase !== "Deleted");
  return { ...cluster, pods };
}

function addEvent(cluster: Cluster, event: ClusterEvent): Cluster {
  return { ...cluster, events: [...cluster.events, event].slice(-3) };
}

/** Applies a change from outside. Nothing is repaired until the next {@link step}. */
export function apply(cluster: Cluster, change: Change, actor: Actor): Cluster {
  const { kind } = change;
  if (kind === "delete") {
    return addEvent(withPhase(cluster, [change.pod], "Deleted"), {
      actor,
      kind,
      pods: [change.pod],
    });
  }
  if (kind === "scale") {
    const replicas = Math.min(Math.max(change.replicas, 0), maxReplicas);
    if (replicas === cluster.replicas) return cluster;
    return addEvent({ ...cluster, replicas }, { actor, kind, replicas });
  }
  const { node } = change;
  const others = cluster.down.filter((name) => name !== node);
  const down = kind === "stop" ? [...others, node] : others;
  const phase = kind === "stop" ? "Unknown" : "Starting";
  const changed = withPhase({ ...cluster, down }, namesOf(podsOn(cluster, node)), phase);
  return addEvent(changed, { actor, kind, node });
}

/** The cluster after one component has acted, or undefined if none has anything to do. */
export function step(cluster: Cluster): Cluster | undefined {
  return (
    evict(cluster) ??
    matchReplicas(cluster) ??
    schedule(cluster) ??
    startPods(cluster) ??
    reportUnschedulable(cluster) ??
    forgetDeleted(cluster)
  );
}

function evict(cluster: Cluster): Cluster | undefined {
  const node = podsIn(cluster, "Unknown")[0]?.place?.node;
  if (node === undefined) return undefined;
  const pods = namesOf(podsOn(cluster, node));
  return addEvent(withPhase(cluster, pods, "Deleted"), {
    actor: "controller",
    kind: "evicted",
    node,
  });
}

function matchReplicas(cluster: Cluster): Cluster | undefined {
  // The reference deletes from the end of the list, so the pods that don't run yet go there.
  const phases = ["Running", "Starting", "Pending"] as const;
  const plan = reconcile(cluster.replicas, namesOf(phases.flatMap((one) => podsIn(cluster, one))));
  const actor = "controller";
  if (plan.delete.length > 0) {
    return addEvent(withPhase(cluster, plan.delete, "Deleted"), {
      actor,
      kind: "surplus",
      pods: plan.delete,
    });
  }
  if (plan.create === 0) return undefined;
  const added = Array.from({ length: plan.create }, (_, index): Pod => ({
    name: podName(cluster.created + index),
    phase: "Pending",
  }));
  return addEvent(
    { ...cluster, pods: [...cluster.pods, ...added], created: cluster.created + added.length },
    { actor, kind: "created", pods: namesOf(added) },
  );
}

/** web-a to web-z, then web-a2 and so on. */
function podName(index: number): string {
  const round = Math.floor(index / 26);
  return `web-${String.fromCharCode(97 + (index % 26))}${round > 0 ? round + 1 : ""}`;
}

function schedule(cluster: Cluster): Cluster | undefined {
  const [pod] = podsIn(cluster, "Pending");
  const scores = nodes
    .map((name) => ({ name, requested: podsOn(cluster, name).length + 1 }))
    .filter(({ name, requested }) => !cluster.down.includes(name) && requested <= slots.length)
    .map(({ name, requested }) => ({
      name,
      totalScore: leastAllocated([requested], [slots.length], [1]),
    }));
  if (!pod || scores.length === 0) return undefined;
  const node = selectHost(
    scores,
    randomFrom(() => stream(cluster.created, pod.name)),
  );
  const isAt = (slot: number) => (other: Pod) =>
    other.place?.node === node && other.place.slot === slot;
  const slot = slots.find((one) => !livePods(cluster).some(isAt(one)))!;
  const pods = cluster.pods
    .filter((other) => !isAt(slot)(other))
    .map((other): Pod =>
      other === pod ? { ...pod, phase: "Starting", place: { node, slot } } : other,
    );
  return addEvent(
    { ...cluster, pods },
    { actor: "scheduler", kind: "bound", pods: [pod.name], node },
  );
}

function startPods(cluster: Cluster): Cluster | undefined {
  const pods = namesOf(podsIn(cluster, "Starting"));
  if (pods.length === 0) return undefined;
  return addEvent(withPhase(cluster, pods, "Running"), { actor: "kubelet", kind: "started", pods });
}

function reportUnschedulable(cluster: Cluster): Cluster | undefined {
  const pods = namesOf(podsIn(cluster, "Pending"));
  if (pods.length === 0 || cluster.events.at(-1)?.kind === "unschedulable") return undefined;
  return addEvent(cluster, { actor: "scheduler", kind: "unschedulable", pods });
}

function forgetDeleted(cluster: Cluster): Cluster | undefined {
  const pods = livePods(cluster);
  return pods.length < cluster.pods.length ? { ...cluster, pods } : undefined;
}

/** Runs the components until none has anything to do. */
export function settle(cluster: Cluster): Cluster {
  const next = step(cluster);
  return next ? settle(next) : cluster;
}

/** The first picture: a pod was deleted, and the controller has just created its replacement. */
export function firstState(): Cluster {
  const healthy = settle({ replicas: 7, pods: [], down: [], created: 0, events: [] });
  return step(apply(healthy, { kind: "delete", pod: "web-c" }, "demo"))!;
}

/** The demo runs until the visitor takes over. It makes one change whenever the cluster is at rest. */
export const demo: readonly Change[] = [
  { kind: "stop", node: "node-2" },
  { kind: "start", node: "node-2" },
  { kind: "scale", replicas: 9 },
  { kind: "stop", node: "node-3" },
  { kind: "start", node: "node-3" },
  { kind: "scale", replicas: 7 },
];
