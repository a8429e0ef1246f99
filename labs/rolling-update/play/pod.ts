import type { Clock, PodSpec, Probe } from "@reconcile/api";
import type { Server } from "../solution/server";
import type { Host, Request } from "../starter/host";
import type { Backend, Outcome } from "./load-balancer";

export type Program = new (host: Host) => Pick<Server, keyof Server>;
export type Phase = "starting" | "ready" | "preStop" | "draining" | "gone";

/** The kubelet always leaves this many ms between SIGTERM and SIGKILL. */
const minimumGracePeriod = 2_000;
/** How many requests a pod queues when they arrive faster than it can take them. */
const backlog = 2;
const serverPort = 8080;

export interface PodOptions {
  readonly name: string;
  readonly spec: PodSpec | undefined;
  readonly clock: Clock;
  /** Without one, the pod is ready as soon as it has warmed up, and ends 2 s after SIGTERM. */
  readonly program: Program | undefined;
  /** In ms. 0 for a pod that was running before the simulation began; Infinity for a broken one. */
  readonly warmUp: number;
  /** Requests a second. */
  readonly capacity: number;
  readonly onChange: (pod: RunningPod) => void;
}

/** A pod as its kubelet runs it: readiness probe, preStop hook, SIGTERM and SIGKILL. */
export class RunningPod implements Backend {
  readonly name: string;
  phase: Phase = "starting";
  readySince = Infinity;
  readonly #options: PodOptions;
  readonly #server: InstanceType<Program> | undefined;
  readonly #open = new Map<
    Request,
    { duration: number; worked: boolean; finish: (outcome: Outcome) => void }
  >();
  #warm = false;
  #listening = true;
  #busyUntil = 0;

  constructor(options: PodOptions) {
    this.name = options.name;
    this.#options = options;
    this.#server = options.program && new options.program(this.#host());
  }

  get active(): boolean {
    return this.phase === "starting" || this.phase === "ready";
  }

  start(): void {
    const { spec, clock, warmUp } = this.#options;
    const probe = spec?.containers[0]?.readinessProbe;
    this.#enter("starting");
    if (this.#server === undefined) return this.#warmUp(() => this.#becomeReady());
    this.#server.start();
    if (warmUp === 0 || probe === undefined) this.#becomeReady();
    else clock.setTimer((probe.initialDelaySeconds ?? 0) * 1000, () => this.#probe(probe, 0));
  }

  delete(): void {
    const { spec, clock } = this.#options;
    const grace = (spec?.terminationGracePeriodSeconds ?? 30) * 1000;
    const hook = Math.min(
      (spec?.containers[0]?.lifecycle?.preStop?.sleep?.seconds ?? 0) * 1000,
      grace,
    );
    this.#enter("preStop");
    clock.setTimer(hook, () => {
      if (this.phase === "gone") return;
      this.#enter("draining");
      this.#server?.onSigterm();
      clock.setTimer(Math.max(this.#server ? grace - hook : 0, minimumGracePeriod), () =>
        this.#end("killed"),
      );
    });
  }

  accept(duration: number, finish: (outcome: Outcome) => void): void {
    if (!this.#listening) return finish("refused");
    if (!this.#warm) return finish("cold");
    const now = this.#options.clock.now();
    const cost = 1000 / this.#options.capacity;
    if (this.#busyUntil > now + backlog * cost) return finish("overloaded");
    this.#busyUntil = Math.max(this.#busyUntil, now) + cost;
    const state = { duration, worked: false, finish };
    const open = this.#open;
    const request: Request = {
      respond() {
        if (open.delete(request)) finish(state.worked ? "served" : "dropped");
      },
    };
    open.set(request, state);
    this.#server?.onRequest(request);
  }

  #host(): Host {
    return {
      warmUp: (done) => this.#warmUp(done),
      work: (request, done) => {
        const state = this.#open.get(request);
        if (state === undefined) return;
        this.#options.clock.setTimer(state.duration, () => {
          state.worked = true;
          if (this.phase !== "gone") done();
        });
      },
      closeListener: () => {
        this.#listening = false;
      },
      exit: () => this.#end("dropped"),
    };
  }

  #warmUp(done: () => void): void {
    const { clock, warmUp } = this.#options;
    const finish = () => {
      this.#warm = true;
      if (this.phase !== "gone") done();
    };
    if (warmUp === 0) finish();
    else if (warmUp < Infinity) clock.setTimer(warmUp, finish);
  }

  /** Probing stops once the pod is ready: nothing in this simulation makes a running server fail. */
  #probe(probe: Probe, successes: number): void {
    if (!this.active) return;
    const port = (probe.tcpSocket ?? probe.httpGet)?.port;
    const named = this.#options.spec?.containers[0]?.ports?.find(({ name }) => name === port);
    const passes =
      (named?.containerPort ?? port) === serverPort &&
      (probe.tcpSocket !== undefined ||
        (probe.httpGet?.path === "/ready" && this.#server?.isReady()));
    const streak = passes ? successes + 1 : 0;
    if (streak >= (probe.successThreshold || 1)) {
      this.#becomeReady();
    } else {
      this.#options.clock.setTimer(Math.max(probe.periodSeconds || 10, 1) * 1000, () =>
        this.#probe(probe, streak),
      );
    }
  }

  #becomeReady(): void {
    if (!this.active) return;
    this.readySince = this.#options.warmUp === 0 ? -Infinity : this.#options.clock.now();
    this.#enter("ready");
  }

  #end(outcome: Outcome): void {
    if (this.phase === "gone") return;
    this.#listening = false;
    for (const { finish } of this.#open.values()) finish(outcome);
    this.#open.clear();
    this.#enter("gone");
  }

  #enter(phase: Phase): void {
    this.phase = phase;
    this.#options.onChange(this);
  }
}
