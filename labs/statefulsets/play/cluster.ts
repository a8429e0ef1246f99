import { newAlreadyExists, newNotFound } from "@reconcile/api";
import type { Capabilities, Pod, StatefulSetSpec } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { isDeliberate } from "@/labs/world/rejections";
import type { Modules } from "../behaviours/student";
import type { ClaimClient } from "../starter/clients";
import { nameOf, revisionLabel, revisionOf } from "../starter/objects";
import { isReady, newSet, podState } from "./fixtures";
import { ControlPlane, Machine, Storage, tick } from "./machines";
import { Store } from "./store";

export const nodes = ["n1", "n2", "n3"];

export interface ClusterOptions {
  readonly spec: Partial<StatefulSetSpec>;
  /** The last stage whose code runs. */
  readonly upTo: "scaling" | "updates" | "fencing";
  /** The age of the controllers' caches, in ms. */
  readonly lag?: number;
}

const claimResource = { group: "", resource: "persistentvolumeclaims" };

/** Runs `round` once a tick. A round that rejects is repeated at the next tick. */
async function everyTick({ clock, log }: Capabilities, round: () => Promise<void>): Promise<void> {
  await clock.sleep(4_000);
  for (;;) {
    try {
      await round();
    } catch (error) {
      if (!isDeliberate(error)) throw error;
      log.warn(error.message);
    }
    await clock.sleep(tick);
  }
}

/** Three nodes, a file server, and a control plane that runs the lab's code. */
export class Cluster {
  readonly store: Store;
  readonly storage = new Storage();
  readonly #sim: Simulation;
  readonly #options: ClusterOptions;

  /** @param load returns the lab's modules for a process that starts */
  constructor(sim: Simulation, load: () => Modules, options: ClusterOptions) {
    this.#sim = sim;
    this.#options = options;
    this.store = new Store(sim, newSet(options.spec), nodes);
    sim.spawn("controller", (capabilities) => {
      const modules = load();
      return everyTick(capabilities, () => this.#sync(capabilities, modules));
    });
    if (options.upTo === "fencing")
      sim.spawn("collector", (capabilities) => this.#collect(capabilities, load()));
    sim.spawn("apiserver", (capabilities) => new ControlPlane(capabilities, this.store));
    const observe = (one: Machine | Storage) => one.show();
    for (const [i, node] of nodes.entries()) {
      sim.spawn(node, (capabilities) => new Machine(capabilities, this.storage, 1_000 * (i + 1)), {
        observe,
      });
    }
    sim.spawn("storage", () => this.storage, { observe });
  }

  /** Cuts a node off from the API server, but not from the storage. The result heals the cut. */
  cut(node: string): () => void {
    return this.#sim.partition([node], ["apiserver"]);
  }

  /** The names of the pods whose containers really run on a node. */
  runningOn(node: string): string[] {
    const machine = this.#sim.process(node).component as Machine | undefined;
    return [...(machine?.containers.values() ?? [])].map(({ pod }) => pod.name);
  }

  /** The stored pods, such as `db-0 v1 Ready`. */
  get pods(): string[] {
    return [...this.store.pods.values()]
      .map((pod) => `${nameOf(pod)} ${revisionOf(pod)} ${podState(pod)}`)
      .sort();
  }

  /** Returns the changes to pods since the previous call, such as `db-0 created`. */
  takeJournal(): string[] {
    return this.store.journal.splice(0).map(({ pod, event }) => `${pod} ${event}`);
  }

  async #sync({ log }: Capabilities, modules: Modules): Promise<void> {
    const { upTo, lag = 0 } = this.#options;
    const { set, revisions, pods } = this.store.cached(lag);
    const { create, remove } =
      upTo === "scaling"
        ? modules.scaling.scale(set, pods, isReady)
        : modules.controller.nextStep(set, pods, revisions, isReady);
    for (const pod of remove) {
      log.info(`delete pod ${nameOf(pod)}`);
      this.store.deletePod(nameOf(pod));
    }
    for (const ordinal of create) {
      await modules.claims.ensureClaims(this.#claims, set, ordinal);
      const revision =
        upTo === "scaling"
          ? revisions.update
          : modules.updates.revisionFor(set, ordinal, revisions);
      const fromTemplate: Pod = {
        metadata: { namespace: "default", labels: { [revisionLabel]: revision } },
        spec: { containers: [{ name: "db", image: revision }] },
      };
      const pod = modules.identity.withIdentity(set, fromTemplate, ordinal);
      log.info(`create pod ${nameOf(pod)}`);
      this.store.createPod(pod);
    }
  }

  readonly #claims: ClaimClient = {
    get: async (name) => {
      const claim = this.store.claims.get(name);
      if (!claim) throw newNotFound(claimResource, name);
      return claim;
    },
    create: async (claim) => {
      if (this.store.claims.has(nameOf(claim)))
        throw newAlreadyExists(claimResource, nameOf(claim));
      this.store.claims.set(nameOf(claim), claim);
    },
  };

  #collect(capabilities: Capabilities, modules: Modules): Promise<void> {
    const collector = new modules.collector.PodCollector({
      getNode: async (name) => this.store.getNode(name),
      deletePod: async (_namespace, name, options) => {
        capabilities.log.info(`delete pod ${name}`, { grace: options.gracePeriodSeconds });
        this.store.deletePod(name, options);
      },
    });
    return everyTick(capabilities, () => {
      const { pods, nodes } = this.store.cached(this.#options.lag ?? 0);
      return collector.collect(pods, nodes, capabilities.clock.now());
    });
  }
}
