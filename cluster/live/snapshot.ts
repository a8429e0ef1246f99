import type { Lease, Node, Pod, RaftRole } from "@reconcile/api";
import { microTime } from "@/labs/leader-lease/solution/micro_time";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { nodeStatusText, podStatusText } from "@/cluster/basics/printers/status";
import { parseTime } from "@/cluster/basics/time";
import type { ActiveFault } from "./faults";
import type { FlightRecorder } from "./flight-recorder";
import type { LiveCluster } from "./live-cluster";
import { etcdLeader, memberStatus } from "./live-etcd";

export interface ShownPod {
  readonly name: string;
  readonly namespace: string;
  readonly status: string;
  readonly state: "ready" | "starting" | "failing" | "ending";
}

/** The first few pods of a node, and how many it has. */
export interface PodGroup {
  readonly pods: readonly ShownPod[];
  readonly count: number;
}

export interface ShownMember {
  readonly name: string;
  /** Absent while the member is down. A `deposed` member believes that it leads, but has been replaced. */
  readonly raft?: {
    readonly role: RaftRole | "deposed";
    readonly term: number;
    readonly commitIndex: number;
  };
}

/** What the drawing shows. Its size doesn't grow with the cluster. */
export interface Snapshot {
  readonly now: number;
  /** In a mission that hides its faults, the state of the processes is left out. */
  readonly showsOnlySymptoms?: true;
  readonly processes: readonly {
    readonly name: string;
    readonly running: boolean;
    readonly leads: boolean;
  }[];
  /** Empty if etcd has only one member. */
  readonly etcdMembers: readonly ShownMember[];
  readonly nodes: readonly (PodGroup & { readonly name: string; readonly status: string })[];
  readonly unscheduled: PodGroup;
  readonly totals: { readonly nodes: number; readonly pods: number; readonly ready: number };
  readonly hollowNodes: number;
  readonly faults: readonly ActiveFault[];
  readonly lastError: FlightRecorder["lastError"];
}

const shownNodes = 6;
const shownPods = 24;

export function shownPod(pod: Pod): ShownPod {
  const status = podStatusText(pod);
  const state = /Terminating|Completed/.test(status)
    ? "ending"
    : isReady(pod)
      ? "ready"
      : /Err|BackOff|Failed/.test(status)
        ? "failing"
        : "starting";
  const { name = "", namespace = "default" } = pod.metadata ?? {};
  return { name, namespace, status, state };
}

const podSummary = (pod: Pod) => ({
  node: pod.spec?.nodeName ?? "",
  isReady: isReady(pod),
  shown: shownPod(pod),
});

const nodeSummary = (node: Node) => [node.metadata?.name, nodeStatusText(node)] as const;

function shownMember(cluster: LiveCluster["cluster"], name: string): ShownMember {
  const status = memberStatus(cluster, name);
  if (!status) return { name };
  const { role, currentTerm: term, commitIndex } = status;
  const isDeposed = role === "leader" && name !== etcdLeader(cluster);
  return { name, raft: { role: isDeposed ? "deposed" : role, term, commitIndex } };
}

export function snapshotOf({ sim, cluster, stored, faults, recorder }: LiveCluster): Snapshot {
  const pods = stored.map("pods", podSummary);
  const nodes = new Map(stored.map("nodes", nodeSummary));
  const leases = stored.list<Lease>("coordination.k8s.io/leases/kube-system");
  // A lease outlives its holder, and a restarted process is a new candidate.
  const leads = (name: string) => {
    const crash = recorder.journals.get(name)?.findLast(({ text }) => text === "crash");
    return leases.some(
      ({ spec }) =>
        spec?.holderIdentity?.startsWith(`${name}_`) &&
        (!crash || parseTime(spec.renewTime) > parseTime(microTime(crash.time))),
    );
  };
  const groupOn = (node: string): PodGroup => {
    const podsOnNode = pods.filter((pod) => pod.node === node);
    return {
      pods: podsOnNode.slice(0, shownPods).map((pod) => pod.shown),
      count: podsOnNode.length,
    };
  };
  return {
    now: sim.now,
    processes: cluster.processes
      // The processes of nodes that are not drawn are left out.
      .filter((name) => Number(/n(\d+)$/.exec(name)?.[1] ?? 0) <= shownNodes)
      .map((name) => ({
        name,
        running: cluster.process(name).running,
        leads: cluster.process(name).running && leads(name),
      })),
    etcdMembers:
      cluster.etcdMembers.length > 1
        ? cluster.etcdMembers.map((name) => shownMember(cluster, name))
        : [],
    nodes: [...cluster.machines.keys()]
      .slice(0, shownNodes)
      .map((name) => ({ name, status: nodes.get(name) ?? "Unknown", ...groupOn(name) })),
    unscheduled: groupOn(""),
    totals: {
      nodes: nodes.size,
      pods: pods.length,
      ready: pods.filter((pod) => pod.isReady).length,
    },
    hollowNodes: cluster.hollowNodes.size,
    faults: faults.active,
    lastError: recorder.lastError,
  };
}
