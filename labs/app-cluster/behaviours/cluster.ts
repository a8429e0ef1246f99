import { newServiceUnavailable } from "@reconcile/api";
import type { Calls } from "@/lib/grader/harness/api";
import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type { ApiClient } from "../../world/apiserver/client";
import { RemoteApi, World } from "../../world/world";
import { cardsOf, isWorkload } from "../observe";
import type { Cluster, Manifest, Process, Workload } from "../starter/app";
import { messageOf } from "./scene";
import type { Context } from "./student";

const groups = {
  ConfigMap: "",
  Service: "",
  Deployment: "apps",
  StatefulSet: "apps",
  Job: "batch",
};

export const clientOf = (api: ApiClient, kind: Manifest["kind"]) =>
  api.resource<Manifest>({ group: groups[kind], resource: `${kind.toLowerCase()}s` }, "default");

/**
 * An API server and an installer. A stand-in for the controllers reports each workload ready
 * some time after it's written.
 */
export class TestCluster {
  readonly world: World;
  /** Such as "start api" and "ready api", in order. */
  readonly history: string[] = [];
  /** How long a process takes to become ready; 1,500 ms unless set. */
  readonly startupMs = new Map<string, number>();
  /** The processes whose Jobs fail instead of completing. */
  readonly failingJobs = new Set<string>();
  readonly #t: Context;
  readonly #sim: Simulation;
  readonly #cluster: Cluster;
  readonly #started = new Set<string>();
  #draw = () => {};

  /** @param calls lets the installer's requests fail with a 503 */
  constructor(t: Context, calls?: Calls) {
    this.#t = t;
    this.#sim = t.sim({ network: { delay: 1 } });
    this.world = new World(this.#sim);
    this.#cluster = this.#sim.spawn("installer", (cap) => {
      const api = new RemoteApi(cap);
      return {
        clock: cap.clock,
        random: cap.random,
        client: (kind: Manifest["kind"]) => {
          const client = clientOf(api.client, kind);
          return calls?.wrap(kind, client, () => newServiceUnavailable("etcd is down")) ?? client;
        },
        start() {},
        onMessage: (...delivery: Parameters<RemoteApi["onMessage"]>) =>
          void api.onMessage(...delivery),
      };
    }).component as Cluster;
  }

  get now(): number {
    return this.#sim.now;
  }

  after(ms: number, act: () => Promise<unknown>): void {
    this.#sim.clock.setTimer(ms, async () => void (await act()));
  }

  /** The verbs of the write requests since the last call. */
  takeWrites(): string[] {
    return this.world.requests
      .splice(0)
      .map(({ verb }) => verb)
      .filter((verb) => !["get", "list", "watch"].includes(verb));
  }

  apply(manifest: Manifest): Promise<void> {
    return this.#finish(this.#t.student.apply.apply(this.#cluster, manifest));
  }

  /**
   * Installs the student's plan with 3 s per wave. Resolves to "installed" or an AppError's
   * message.
   */
  async install(processes: readonly Process[]): Promise<string> {
    const waves = frozen(this.#t.student.plan.plan(frozen({ name: "chat", processes })));
    const cards = waves.map((wave) => cardsOf(processes, wave));
    this.#draw = () =>
      this.#sim.state("installer", {
        waves: cards.map((wave) =>
          wave.flatMap((card) => {
            const last = this.history.findLast((line) => line.endsWith(` ${card.name}`));
            return last ? [{ ...card, ready: last.startsWith("ready") }] : [];
          }),
        ),
      });
    this.world.store.follow("controllers", {
      revision: Infinity,
      tell: () => void this.#sim.clock.setTimer(0, () => this.#startChanged()),
    });
    return this.#finish(
      this.#t.student.install.install(this.#cluster, waves, 3000).then(
        () => "installed",
        (error) => messageOf(this.#t, error),
      ),
    );
  }

  #startChanged(): void {
    for (const kind of ["Deployment", "StatefulSet", "Job"] as const) {
      for (const live of this.world
        .objects<Manifest>(`${kind.toLowerCase()}s`, groups[kind])
        .filter(isWorkload)) {
        const version = `${live.metadata?.uid} ${live.metadata?.generation}`;
        if (this.#started.has(version)) continue;
        this.#started.add(version);
        const name = live.spec?.template.spec?.containers[0]?.name ?? "";
        this.#record(`start ${name}`);
        this.#sim.clock.setTimer(this.startupMs.get(name) ?? 1500, async () => {
          const fails = this.failingJobs.has(name);
          const metadata = { ...live.metadata, resourceVersion: "" };
          await clientOf(this.world.client, kind).updateStatus({
            ...withFinalStatus(live, fails),
            metadata,
          });
          this.#record(`${fails ? "failed" : "ready"} ${name}`);
        });
      }
    }
  }

  #record(line: string): void {
    this.history.push(line);
    this.#sim.note(line);
    this.#draw();
  }

  async #finish<T>(work: Promise<T>): Promise<T> {
    let settled = false;
    const settle = () => {
      settled = true;
    };
    work.then(settle, settle);
    await this.#sim.run({ until: () => settled, maxEvents: 1500 });
    if (!settled) {
      this.#t.fail({
        en: "The installer didn't finish. Does it sleep for 1,000 ms between polls, and give up at the deadline?",
        zh: "安装器一直没有结束。两次轮询之间是否等待了 1000 ms？超时后是否会放弃？",
      });
    }
    return work;
  }
}

function withFinalStatus(live: Workload, fails: boolean): Workload {
  if (live.kind === "Job") {
    return {
      ...live,
      status: { conditions: [{ type: fails ? "Failed" : "Complete", status: "True" }] },
    };
  }
  const replicas = live.spec?.replicas ?? 1;
  return {
    ...live,
    status: {
      observedGeneration: live.metadata?.generation ?? 1,
      replicas,
      updatedReplicas: replicas,
      readyReplicas: replicas,
    },
  };
}
