import { newAlreadyExists, newConflict, newNotFound } from "@reconcile/api";
import type {
  DeleteOptions,
  Node,
  PersistentVolumeClaim,
  Pod,
  StatefulSet,
  StatefulSetSpec,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { isTerminating, nameOf, outOfServiceTaint, revisionOf } from "../starter/objects";
import type { Revisions } from "../starter/objects";
import { isReady, newNode, podState, type NodeState } from "./fixtures";

/** The API server's objects at one time, as a controller's caches hold them. */
export interface Snapshot {
  readonly time: number;
  readonly set: StatefulSet;
  readonly revisions: Revisions;
  readonly pods: readonly Pod[];
  readonly nodes: ReadonlyMap<string, Node>;
}

export interface JournalEntry {
  readonly pod: string;
  readonly event: "created" | "ready" | "terminating" | "gone";
}

const podResource = { group: "", resource: "pods" };

export const claimOf = ({ spec }: Pod): string =>
  spec?.volumes?.[0]?.persistentVolumeClaim?.claimName ?? "";

/** The stored objects of a cluster with one StatefulSet. A revision's name is also its image. */
export class Store {
  readonly pods = new Map<string, Pod>();
  readonly claims = new Map<string, PersistentVolumeClaim>();
  readonly nodeStates = new Map<string, NodeState>();
  /** The changes to pods, in the order in which they really happened. */
  readonly journal: JournalEntry[] = [];
  readonly #sim: Simulation;
  readonly #history: Snapshot[] = [];
  #set: StatefulSet;
  #revisions: Revisions = { current: "v1", update: "v1" };
  #nodes = new Map<string, Node>();
  #uids = 0;

  constructor(sim: Simulation, set: StatefulSet, nodes: readonly string[]) {
    this.#sim = sim;
    this.#set = set;
    for (const name of nodes) {
      this.nodeStates.set(name, "Ready");
      this.#nodes.set(name, newNode(name, "Ready"));
    }
    this.#snapshot();
  }

  /** Returns the objects as they were `lag` ms ago. */
  cached(lag: number): Snapshot {
    const time = this.#sim.now - lag;
    return this.#history.findLast((one) => one.time <= time) ?? this.#history[0]!;
  }

  edit(spec: Partial<StatefulSetSpec>): void {
    this.#set = { ...this.#set, spec: { ...this.#set.spec!, ...spec } };
    this.#commit();
  }

  /** Changes the pod template. The revision `broken` never becomes ready. */
  release(revision: string): void {
    this.#revisions = { ...this.#revisions, update: revision };
    this.#commit();
  }

  setNode(name: string, state: NodeState): void {
    if (this.nodeStates.get(name) === state) return;
    this.nodeStates.set(name, state);
    this.#nodes = new Map(this.#nodes).set(name, newNode(name, state));
    this.#commit();
  }

  /** Adds the out-of-service taint, which also evicts the node's pods. */
  declareOutOfService(node: string): void {
    this.#sim.note(`kubectl taint node ${node} ${outOfServiceTaint}=nodeshutdown:NoExecute`);
    this.setNode(node, "OutOfService");
    for (const pod of this.podsOn(node)) this.deletePod(nameOf(pod));
  }

  getNode(name: string): Node {
    const node = this.#nodes.get(name);
    if (!node) throw newNotFound({ group: "", resource: "nodes" }, name);
    return node;
  }

  podsOn(node: string): Pod[] {
    return [...this.pods.values()].filter((pod) => pod.spec?.nodeName === node);
  }

  createPod({ metadata, spec }: Pod): void {
    const name = metadata?.name ?? "";
    if (this.pods.has(name)) throw newAlreadyExists(podResource, name);
    const uid = `uid-${++this.#uids}`;
    this.#put({ metadata: { ...metadata, uid }, spec, status: { phase: "Pending" } }, "created");
    this.schedule();
  }

  /** Binds each pod that has its claim to the ready node with the fewest pods. */
  schedule(): void {
    for (const pod of this.pods.values()) {
      if (pod.spec?.nodeName || !this.claims.has(claimOf(pod))) continue;
      const [nodeName] = [...this.nodeStates.keys()]
        .filter((node) => this.nodeStates.get(node) === "Ready")
        .sort((a, b) => this.podsOn(a).length - this.podsOn(b).length);
      if (nodeName) this.#put({ ...pod, spec: { ...pod.spec!, nodeName } });
    }
  }

  setReady(pod: Pod, ready: boolean): void {
    if (isReady(pod) === ready) return;
    const conditions = [{ type: "Ready", status: ready ? "True" : "False" }] as const;
    const status = { phase: "Running" as const, conditions: [...conditions] };
    this.#put({ ...pod, status }, ready ? "ready" : undefined);
  }

  deletePod(name: string, { gracePeriodSeconds, preconditions }: DeleteOptions = {}): void {
    const pod = this.pods.get(name);
    if (!pod) throw newNotFound(podResource, name);
    if (preconditions?.uid !== undefined && preconditions.uid !== pod.metadata?.uid)
      throw newConflict(podResource, name, "the UID in the precondition does not match");
    if (gracePeriodSeconds === 0 || !pod.spec?.nodeName) {
      this.pods.delete(name);
      this.journal.push({ pod: name, event: "gone" });
      this.#commit();
    } else if (!isTerminating(pod)) {
      const metadata = { ...pod.metadata, deletionTimestamp: "2026-01-01T00:00:00Z" };
      this.#put({ ...pod, metadata }, "terminating");
    }
  }

  #put(pod: Pod, event?: JournalEntry["event"]): void {
    this.pods.set(nameOf(pod), pod);
    if (event) this.journal.push({ pod: nameOf(pod), event });
    this.#commit();
  }

  #snapshot(): void {
    this.#history.push({
      time: this.#sim.now,
      set: this.#set,
      revisions: this.#revisions,
      pods: [...this.pods.values()],
      nodes: this.#nodes,
    });
  }

  #commit(): void {
    this.#snapshot();
    if (this.#sim.keepsTrace) {
      this.#sim.state("apiserver", {
        nodes: Object.fromEntries(this.nodeStates),
        pods: [...this.pods.values()].map((pod) => ({
          name: nameOf(pod),
          node: pod.spec?.nodeName ?? "",
          revision: revisionOf(pod) ?? "",
          state: podState(pod),
        })),
      });
    }
  }
}
