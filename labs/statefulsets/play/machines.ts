import type { Capabilities, Json, StepComponent } from "@reconcile/api";
import { isTerminating, nameOf, revisionOf } from "../starter/objects";
import { claimOf, type Store } from "./store";

/** The period of heartbeats, writes and syncs, in ms. */
export const tick = 5_000;
/** A silent node's pods become unready, and are later evicted. Real clusters wait longer. */
const unreachableAfter = 15_000;
const evictAfter = 25_000;

type Heartbeat = { type: "heartbeat"; ready: string[]; stopped: string[] };
type Assigned = { uid: string; name: string; claim: string; image: string; stop: boolean };
type Assignment = { type: "pods"; pods: Assigned[] };
type Write = { type: "write"; claim: string; index: number };

/** A write that was acknowledged, and then overwritten. `by` and `overwrittenBy` are nodes. */
export type LostWrite = { claim: string; index: number; by: string; overwrittenBy: string };

/** A file server that every node can reach. Like NFS, it accepts writes from several at once. */
export class Storage implements StepComponent {
  /** For each claim, the node that wrote each record. */
  readonly volumes = new Map<string, string[]>();
  readonly lost: LostWrite[] = [];

  onMessage(from: string, message: Json): void {
    const { claim, index } = message as Write;
    const records = this.volumes.get(claim) ?? [];
    this.volumes.set(claim, records);
    const by = records[index];
    if (by !== undefined) this.lost.push({ claim, index, by, overwrittenBy: from });
    records[index] = from;
  }

  show(): Json {
    const volumes = [...this.volumes].map(([claim, records]) => ({
      claim,
      records: records
        .map((by, index) => {
          const lost = this.lost.find((one) => one.claim === claim && one.index === index);
          return { index, by, lost: lost?.by ?? "" };
        })
        .slice(-8),
    }));
    return { lostWrites: this.lost.length, volumes };
  }
}

/** A database. It reads the length of its file once, and then keeps its position in memory. */
interface Container {
  readonly pod: Assigned;
  next: number;
  isStopping: boolean;
}

/** A node, with its kubelet and its containers. A crash of the process is a power failure. */
export class Machine implements StepComponent {
  readonly containers = new Map<string, Container>();
  readonly #capabilities: Capabilities;
  readonly #storage: Storage;
  #stopped: string[] = [];

  constructor(capabilities: Capabilities, storage: Storage, offset: number) {
    this.#capabilities = capabilities;
    this.#storage = storage;
    capabilities.timers.set("tick", offset);
  }

  onTimer(): void {
    const { net, timers } = this.#capabilities;
    const ready: string[] = [];
    for (const [uid, container] of this.containers) {
      if (container.pod.image !== "broken") {
        const write: Write = { type: "write", claim: container.pod.claim, index: container.next++ };
        net.send("storage", write);
        ready.push(uid);
      }
      if (container.isStopping) {
        this.containers.delete(uid);
        this.#stopped.push(uid);
      }
    }
    const heartbeat: Heartbeat = { type: "heartbeat", ready, stopped: this.#stopped };
    net.send("apiserver", heartbeat);
    timers.set("tick", tick);
  }

  onMessage(_from: string, message: Json): void {
    const { pods } = message as Assignment;
    for (const [uid, container] of this.containers)
      container.isStopping = !pods.some((pod) => pod.uid === uid && !pod.stop);
    this.#stopped = [];
    for (const pod of pods) {
      if (this.containers.has(pod.uid)) continue;
      const next = this.#storage.volumes.get(pod.claim)?.length ?? 0;
      if (pod.stop) this.#stopped.push(pod.uid);
      else this.containers.set(pod.uid, { pod, next, isStopping: false });
    }
  }

  show(): Json {
    return { running: [...this.containers.values()].map(({ pod }) => pod.name) };
  }
}

/** The API server's side of the heartbeats, with the node lifecycle controller and the scheduler. */
export class ControlPlane implements StepComponent {
  readonly #capabilities: Capabilities;
  readonly #store: Store;
  readonly #lastHeard = new Map<string, number>();

  constructor(capabilities: Capabilities, store: Store) {
    this.#capabilities = capabilities;
    this.#store = store;
    capabilities.timers.set("tick", tick);
  }

  onTimer(): void {
    const { clock, timers } = this.#capabilities;
    const store = this.#store;
    for (const [node, state] of store.nodeStates) {
      const silence = clock.now() - (this.#lastHeard.get(node) ?? 0);
      if (silence <= unreachableAfter) continue;
      if (state === "Ready") store.setNode(node, "Unreachable");
      for (const pod of store.podsOn(node)) {
        store.setReady(pod, false);
        if (silence > evictAfter) store.deletePod(nameOf(pod));
      }
    }
    store.schedule();
    timers.set("tick", tick);
  }

  onMessage(node: string, message: Json): void {
    const { ready, stopped } = message as Heartbeat;
    const store = this.#store;
    this.#lastHeard.set(node, this.#capabilities.clock.now());
    // The administrator removes the out-of-service taint as soon as the node is back.
    store.setNode(node, "Ready");
    const pods: Assigned[] = [];
    for (const pod of store.podsOn(node)) {
      const uid = pod.metadata?.uid ?? "";
      const name = nameOf(pod);
      const stop = isTerminating(pod);
      if (stopped.includes(uid)) store.deletePod(name, { gracePeriodSeconds: 0 });
      else {
        if (!stop) store.setReady(pod, ready.includes(uid));
        pods.push({ uid, name, stop, claim: claimOf(pod), image: revisionOf(pod) ?? "" });
      }
    }
    const assignment: Assignment = { type: "pods", pods };
    this.#capabilities.net.send(node, assignment);
  }
}
