import type { FlowSchema, Json, PriorityLevelConfiguration } from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { frozen } from "@/labs/world/testing/given";
import type { FlowController } from "../solution/flow_controller";
import { infoOf } from "./schemas";
import type { Context } from "./student";

const names = ["high", "low"] as const;
type Name = (typeof names)[number];

const levels: PriorityLevelConfiguration[] = names.map((name) => ({
  metadata: { name },
  spec: {
    type: "Limited",
    limited: {
      nominalConcurrencyShares: 50,
      lendablePercent: name === "high" ? 80 : 0,
      limitResponse: { type: "Queue", queuing: { queues: 1, handSize: 1, queueLengthLimit: 100 } },
    },
  },
}));

/** The mandatory level catch-all would take seats as well. */
const catchAll: PriorityLevelConfiguration = {
  metadata: { name: "catch-all" },
  spec: {
    type: "Limited",
    limited: { nominalConcurrencyShares: 0, limitResponse: { type: "Reject" } },
  },
};

const schemas: FlowSchema[] = names.map((name) => ({
  metadata: { name },
  spec: {
    priorityLevelConfiguration: { name },
    matchingPrecedence: 100,
    rules: [
      {
        subjects: [{ kind: "User", user: { name } }],
        resourceRules: [{ verbs: ["*"], apiGroups: ["*"], resources: ["*"], clusterScope: true }],
      },
    ],
  },
}));

/** Two priority levels that lend each other seats. Each user has a level of the same name. */
export class LevelScene {
  readonly sim: Simulation;
  readonly #controller: FlowController;
  readonly #executing: Record<Name, number> = { high: 0, low: 0 };
  readonly #waiting: Record<Name, number> = { high: 0, low: 0 };
  #mistake: unknown;

  constructor(t: Context, { seats }: { seats: number }) {
    this.sim = t.sim();
    let controller: FlowController | undefined;
    this.sim.spawn(
      "apiserver",
      ({ clock }) => {
        controller = new t.student.flow_controller.FlowController({
          clock,
          serverConcurrencyLimit: seats,
        });
        controller.configure([...levels, catchAll], schemas);
        controller.start();
        return { start() {} };
      },
      { observe: () => this.#show() },
    );
    this.#controller = controller!;
  }

  /** So many requests of this level are there at any time from now on. Each takes 1.5 s. */
  keep(name: Name, count: number): void {
    this.sim.note(`${name} always has ${count} requests`);
    for (let i = 0; i < count; i++) void this.#repeat(name);
  }

  async #repeat(name: Name): Promise<void> {
    const info = infoOf("GET /api/v1/pods");
    try {
      while (this.#mistake === undefined) {
        this.#waiting[name]++;
        let started = false;
        const outcome = await this.#controller.handle(
          this.#controller.classify(info, frozen({ username: name })),
          frozen({ info, url: "/api/v1/pods", waitLimit: 15_000 }),
          async () => {
            started = true;
            this.#waiting[name]--;
            this.#executing[name]++;
            await this.sim.clock.sleep(1_500);
            this.#executing[name]--;
          },
        );
        if (started) continue;
        this.#waiting[name]--;
        throw new Error(`a request of ${name} ended as ${outcome} and was not carried out`);
      }
    } catch (error) {
      this.#mistake = error;
    }
  }

  async advance(ms: number): Promise<void> {
    await this.sim.advance(ms);
    if (this.#mistake !== undefined) throw this.#mistake;
  }

  executing(): Record<Name, number> {
    return { ...this.#executing };
  }

  #show(): Json {
    return {
      levels: names.map((name) => ({
        name,
        limit: this.#controller?.levels.get(name)?.queues.concurrencyLimit ?? 0,
        executing: this.#executing[name],
        waiting: this.#waiting[name],
      })),
    };
  }
}
