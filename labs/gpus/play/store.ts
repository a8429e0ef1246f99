import type { Node, Pod } from "@reconcile/api";
import type { Json, Simulation } from "@/lib/sim";
import { nameOf } from "../starter/objects";
import type { Allocation, ResourceClaim, ResourceSlice } from "../starter/resources";
import { newClaim, newNode, newPod, newSlice, onNode } from "./fixtures";

export interface Job {
  readonly name: string;
  readonly pods?: number;
  /** The GPUs of each pod. */
  readonly gpus?: number;
  readonly isGang?: boolean;
  /** The time at which its first pod is created, in ms. Another follows each second. */
  readonly at?: number;
  /** The ms for which it runs, once all its pods have a node. */
  readonly runs?: number;
}

export interface Snapshot {
  readonly time: number;
  readonly pods: readonly Pod[];
  readonly claims: readonly ResourceClaim[];
}

/** The API server's objects, and the jobs that run on the nodes. Each pod has a claim with its own name. */
export class Store {
  readonly nodes: readonly Node[];
  readonly slices: readonly ResourceSlice[];
  /** The GPUs that were allocated while another claim had them. */
  readonly collisions: string[] = [];
  readonly states = new Map<string, "waiting" | "running" | "finished">();
  readonly #sim: Simulation;
  readonly #pods = new Map<string, Pod>();
  readonly #claims = new Map<string, ResourceClaim>();
  readonly #jobs = new Map<string, Job>();
  readonly #history: Snapshot[] = [{ time: 0, pods: [], claims: [] }];
  #version = 0;

  /** @param gpus the number of GPUs on each node */
  constructor(sim: Simulation, gpus: readonly number[], jobs: readonly Job[]) {
    this.#sim = sim;
    this.nodes = gpus.map((_, i) => newNode(`n${i + 1}`));
    this.slices = gpus.map((count, i) =>
      newSlice(`n${i + 1}`, Array.from({ length: count }, (_, j) => `gpu-${j}`).join(", ")),
    );
    sim.spawn("apiserver", () => ({}));
    for (const job of jobs) {
      this.states.set(job.name, "waiting");
      for (const [i, name] of podNamesOf(job).entries())
        sim.at((job.at ?? 100) + 1_000 * i, () => this.#create(name, job));
    }
  }

  snapshotAt(time: number): Snapshot {
    return this.#history.findLast((one) => one.time <= time)!;
  }

  /** Adds the finalizer, which is the first of an allocation's two writes. */
  protect(name: string): void {
    const claim = this.#claims.get(name)!;
    const finalizers = ["resource.kubernetes.io/delete-protection"];
    this.#write({ ...claim, metadata: { ...claim.metadata, finalizers } });
  }

  /** Like the real API server, it doesn't check whether the devices are free. */
  allocate(name: string, allocation: Allocation): ResourceClaim {
    for (const { pool, device } of allocation.devices.results ?? []) {
      for (const holder of this.holdersOf(pool, device))
        if (holder !== name) this.collisions.push(`${pool} ${device}: ${holder}, ${name}`);
    }
    return this.#write({ ...this.#claims.get(name)!, status: { allocation } });
  }

  bind(name: string, node: string): void {
    const job = this.#jobs.get(name)!;
    this.#pods.set(name, onNode(this.#pods.get(name)!, node));
    if (podNamesOf(job).every((one) => this.#pods.get(one)?.spec?.nodeName)) {
      this.states.set(job.name, "running");
      this.#sim.at(this.#sim.now + (job.runs ?? 5_000), () => this.#finish(job));
    }
    this.#publish();
  }

  holdersOf(node: string, gpu: string): string[] {
    const isGpu = (one: { pool: string; device: string }) =>
      one.pool === node && one.device === gpu;
    return [...this.#claims.values()]
      .filter(({ status }) => status?.allocation?.devices.results?.some(isGpu))
      .map(nameOf);
  }

  /** The names of the pods that have a node. */
  get bound(): string[] {
    return [...this.#pods.values()]
      .filter((pod) => pod.spec?.nodeName)
      .map(nameOf)
      .sort();
  }

  get pending(): string[] {
    return [...this.#pods.values()].filter((pod) => !pod.spec?.nodeName).map(nameOf);
  }

  #create(name: string, job: Job): void {
    this.#jobs.set(name, job);
    this.#pods.set(name, newPod(name, job.isGang ? (job.pods ?? 1) : undefined));
    this.#write(newClaim(name, job.gpus));
  }

  #finish(job: Job): void {
    this.states.set(job.name, "finished");
    for (const name of podNamesOf(job)) this.#pods.delete(name);
    for (const name of podNamesOf(job)) this.#write({ ...this.#claims.get(name)!, status: {} });
  }

  #write(claim: ResourceClaim): ResourceClaim {
    const metadata = { ...claim.metadata, resourceVersion: String(++this.#version) };
    const written = { ...claim, metadata };
    this.#claims.set(nameOf(claim), written);
    this.#publish();
    return written;
  }

  #publish(): void {
    const pods = [...this.#pods.values()];
    const claims = [...this.#claims.values()];
    this.#history.push({ time: this.#sim.now, pods, claims });
    this.#sim.state("apiserver", this.#show(claims));
  }

  #show(claims: readonly ResourceClaim[]): Json {
    const holders: Record<string, string[]> = {};
    for (const claim of claims) {
      for (const { pool, device } of claim.status?.allocation?.devices.results ?? [])
        (holders[`${pool}/${device}`] ??= []).push(nameOf(claim));
    }
    const gpus = this.slices.flatMap(({ spec: { pool, devices = [] } }) =>
      devices.map(({ name }) => ({
        group: pool.name,
        name,
        holders: holders[`${pool.name}/${name}`] ?? [],
      })),
    );
    return { gpus, pending: this.pending, jobs: Object.fromEntries(this.states) };
  }
}

function podNamesOf({ name, pods }: Job): string[] {
  return pods === undefined ? [name] : Array.from({ length: pods }, (_, i) => `${name}-${i}`);
}
