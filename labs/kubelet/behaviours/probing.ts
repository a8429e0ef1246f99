import { checkReturnType, booleanType } from "@/labs/world/testing/return-type";
import type { Container, Pod, PodStatus, Probe } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { Context, Modules } from "./student";

export type ProbeType = ConstructorParameters<Modules["probe_worker"]["ProbeWorker"]>[0]["type"];

export interface Seen {
  readonly id?: string;
  readonly state?: "running" | "waiting" | "terminated";
  readonly started?: boolean;
  readonly phase?: "Pending" | "Running" | "Succeeded" | "Failed";
  readonly exitCode?: number;
  /** Whether its status is among those of the init containers. */
  readonly sidecar?: boolean;
}

/** A worker that is told by hand what there is to see, and what the container answers. */
export class Probing {
  readonly #t: Context;
  readonly #sim;
  readonly #results;
  readonly #worker;
  readonly #type: ProbeType;
  #status: PodStatus | undefined;
  #answer: "success" | "failure" = "success";
  #id = "";
  /** How often the container was really asked. */
  asked = 0;

  constructor(t: Context, type: ProbeType, probe: Probe = {}, pod: Pod = {}) {
    this.#t = t;
    this.#type = type;
    this.#sim = t.sim();
    this.#results = new t.student.probe_results.ProbeResults();
    const container: Container = {
      name: "app",
      [`${type}Probe`]: { successThreshold: 1, failureThreshold: 1, ...probe },
    };
    this.#worker = new t.student.probe_worker.ProbeWorker({
      type,
      pod: { ...pod, spec: { containers: [container], ...pod.spec } },
      container,
      clock: this.#sim.clock,
      podStatus: () => this.#status,
      probe: async () => {
        this.asked++;
        return this.#answer;
      },
      results: this.#results,
    });
  }

  /** What the kubelet now knows of the container. It has started at this moment, if it runs. */
  see(seen: Seen = {}): this {
    const { id = "c1", state = "running", phase = "Running", exitCode = 1, sidecar = false } = seen;
    const started = "started" in seen ? seen.started : true;
    const states = {
      running: { startedAt: timestamp(this.#sim.now) },
      waiting: {},
      terminated: { exitCode },
    };
    this.#id = id;
    const own = {
      name: "app",
      containerID: id,
      state: { [state]: states[state] },
      started,
      ready: false,
      restartCount: 0,
      image: "web:1",
      imageID: "sha256:a1",
    };
    const other = { ...own, name: "app-log", containerID: "other" };
    this.#status = sidecar
      ? { phase, containerStatuses: [other], initContainerStatuses: [own] }
      : { phase, containerStatuses: [other, own] };
    return this;
  }

  /** The pod has a status, but none of its containers has. */
  seeNoContainer(): this {
    this.#status = { phase: "Pending" };
    return this;
  }

  resultOf(id: string): string {
    return this.#results.get(id) ?? "none";
  }

  /** One period after the other, with these answers: + is success, - failure. Returns the result after each. */
  async answers(answers: string): Promise<string> {
    const results: string[] = [];
    for (const answer of answers) {
      this.#answer = answer === "+" ? "success" : "failure";
      const goesOn = checkReturnType(this.#t, "doProbe", booleanType, await this.#worker.doProbe());
      const result = this.resultOf(this.#id);
      this.#sim.state("kubelet", { probe: this.#type, container: this.#id, result });
      results.push(goesOn ? result : `${result}, and ends`);
      await this.#sim.advance(1_000);
    }
    return results.join(" ");
  }
}
