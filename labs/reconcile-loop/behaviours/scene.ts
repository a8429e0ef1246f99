import { InvariantViolation, type ProcessHandle, type Simulation } from "@/lib/sim";
import { StoredObjects } from "@/labs/world/apiserver/stored-objects";
import { requireThis } from "@/labs/world/testing/given";
import { lineOf, World, type WorldOptions } from "@/labs/world/world";
import { newServiceUnavailable, type Json, type Pod, type ReplicaSet } from "@reconcile/api";
import { ControllerProcess } from "./controller-process";
import { failAtEarlyReturn, failAtIndex } from "./slips";
import type { Context } from "./student";

export interface SceneOptions extends Pick<WorldOptions, "collectsGarbage" | "runsPods"> {
  /** Wanted at first. */
  readonly replicas?: number;
  /** There at first: so many of web-a, web-b … */
  readonly pods?: number;
  /** Whether the controller hears of events; without them, the test calls {@link Scene.pass}. */
  readonly watches?: boolean;
  /** Whether the picture marks pods that are not ready. In most tests no pod ever starts. */
  readonly showsReadiness?: boolean;
  /** That of the run unless given. */
  readonly seed?: number;
}

type Target = Parameters<World["faults"]["next"]>[0];

const writing: readonly string[] = ["create", "update", "patch", "delete", "deletecollection"];

/** The ReplicaSet "web", its pods, and the student's controller on the other side of a network. */
export class Scene {
  readonly sim: Simulation;
  readonly world: World;
  readonly #t: Context;
  readonly #process: ProcessHandle<ControllerProcess>;
  readonly #objects: StoredObjects;
  readonly #gotReady: string[] = [];
  readonly #writes: string[] = [];
  #requestsSeen = 0;

  constructor(
    t: Context,
    { watches = true, showsReadiness = false, seed = t.seed, ...options }: SceneOptions,
  ) {
    this.#t = t;
    this.sim = t.sim({ seed });
    let show: () => Json = () => null;
    this.world = new World(this.sim, { ...options, show: () => show() });
    this.#objects = new StoredObjects(this.world.store);
    show = () => this.#show(showsReadiness);
    this.#process = this.sim.spawn(
      "controller",
      (cap) =>
        new ControllerProcess(cap, {
          controller: t.student.controller,
          guard: (client) => requireThis(t, client),
          writes: () => this.writes,
          watches,
          onDelete: (name) => failAtIndex(t, name),
          onEarlyReturn: (caller, request) => failAtEarlyReturn(t, caller, request),
          onEndless: () =>
            t.fail(
              {
                en: "The controller never settles: each pass changes something, and the resulting events trigger another pass. Once the number of pods is right, a pass must change nothing. Its last writes",
                zh: "控制器停不下来：它在一轮中的操作引发事件，这些事件又让它继续操作。Pod 个数符合要求时，一轮循环不应做任何改动。它最后的几次写入",
              },
              { actual: this.writes.slice(-6) },
            ),
        }),
      { observe: (controller) => controller.show() },
    );
  }

  static async of(t: Context, options: SceneOptions = {}): Promise<Scene> {
    const { replicas = 3, pods = 3 } = options;
    const scene = new Scene(t, options);
    await scene.world.client.replicaSets().create(web(replicas));
    for (const letter of "abcdefghij".slice(0, pods)) await scene.addPod(`web-${letter}`);
    scene.world.show();
    await scene.rest();
    return scene;
  }

  get controller(): ControllerProcess {
    return this.#process.component!;
  }

  /** What the controller has written so far: `create pods default`. */
  get writes(): readonly string[] {
    const { requests } = this.world;
    for (const request of requests.slice(this.#requestsSeen))
      if (writing.includes(request.verb)) this.#writes.push(lineOf(request));
    this.#requestsSeen = requests.length;
    return this.#writes.slice();
  }

  /** The pods of the ReplicaSet that are not about to end. */
  get pods(): readonly Pod[] {
    return this.#objects
      .of<Pod>("pods")
      .filter(
        ({ metadata }) =>
          metadata?.labels?.app === "web" && metadata.deletionTimestamp === undefined,
      );
  }

  get names(): readonly string[] {
    return this.pods.map(({ metadata }) => metadata?.name ?? "");
  }

  get replicaSet(): ReplicaSet | undefined {
    return this.#objects.of<ReplicaSet>("replicasets", "apps")[0];
  }

  /** Calls `sync` once. */
  async pass(): Promise<void> {
    await this.sim.drive(() => this.controller.sync());
  }

  /** Time for everything to happen that follows from what was done; too little for the connection's pings, which would fill the picture. */
  async rest(ms = 1_500): Promise<void> {
    await this.sim.advance(ms);
  }

  /** Like {@link rest}, but stops at the request that breaks the rule, so that the trace opens there. The test must then fail. */
  async restWhile(rule: string, mistake: () => string | undefined): Promise<void> {
    this.sim.invariant(rule, mistake);
    await this.rest().catch((error: unknown) => {
      if (!(error instanceof InvariantViolation)) throw error;
    });
  }

  /** A pod that the ReplicaSet owns. */
  async addPod(name: string, labels: Record<string, string> = { app: "web" }): Promise<void> {
    const { metadata, ...pod } = this.#t.student.cluster.newPod(this.replicaSet!);
    const { ownerReferences = [] } = metadata ?? {};
    await this.world.client.pods().create({ ...pod, metadata: { name, labels, ownerReferences } });
  }

  async deletePod(name: string): Promise<void> {
    this.sim.note(`kubectl delete pod ${name}`);
    await this.world.client.pods().delete(name);
    this.world.show();
  }

  /** The ReplicaSet goes at once, its pods when the garbage collector sees that they have no owner. */
  async deleteReplicaSet(): Promise<void> {
    this.sim.note("kubectl delete replicaset web");
    await this.world.client.replicaSets().delete("web", { propagationPolicy: "Background" });
    this.world.show();
  }

  async getReady(name: string): Promise<void> {
    const ready = { type: "Ready", status: "True" };
    const status = { phase: "Running", conditions: [ready] };
    await this.world.client.pods().patch(name, merge, { status }, {}, "status");
    this.#gotReady.push(name);
    this.world.show();
  }

  /** The pod runs, but its readiness probe fails. */
  async failProbe(name: string): Promise<void> {
    const status = { phase: "Running", conditions: [{ type: "Ready", status: "False" }] };
    await this.world.client.pods().patch(name, merge, { status }, {}, "status");
    this.world.show();
  }

  /** The API server answers the next such request with a 503. */
  refuseNext(target: Target): void {
    this.world.faults.next(target, newServiceUnavailable("the server is restarting"));
  }

  async scale(replicas: number): Promise<void> {
    this.sim.note(`kubectl scale replicaset web --replicas=${replicas}`);
    const patch = { spec: { replicas } };
    await this.world.client.replicaSets().patch("web", merge, patch);
    this.world.show();
  }

  /** An event that tells of nothing that matters. */
  async labelPod(name: string): Promise<void> {
    this.sim.note(`kubectl label pod ${name} seen=yes`);
    const patch = { metadata: { labels: { seen: "yes" } } };
    await this.world.client.pods().patch(name, merge, patch);
  }

  async labelReplicaSet(): Promise<void> {
    this.sim.note("kubectl label replicaset web seen=yes");
    const patch = { metadata: { labels: { seen: "yes" } } };
    await this.world.client.replicaSets().patch("web", merge, patch);
  }

  #show(showsReadiness: boolean): Json {
    const pods = this.#objects
      .of<Pod>("pods")
      .filter(({ metadata }) => metadata?.labels?.app === "web");
    const deleted = this.#gotReady.filter(
      (name) => !pods.some((pod) => pod.metadata?.name === name),
    );
    return {
      ...(deleted.length > 0 && { deleted }),
      desired: this.replicaSet?.spec?.replicas ?? null,
      "status.replicas": this.replicaSet?.status?.replicas ?? null,
      pods: pods.map(({ metadata, status }) => ({
        name: metadata?.name ?? "",
        ending: metadata?.deletionTimestamp !== undefined,
        ...(showsReadiness && {
          ready: (status?.conditions ?? []).some(
            (one) => one.type === "Ready" && one.status === "True",
          ),
        }),
      })),
    };
  }
}

const merge = "application/merge-patch+json";

function web(replicas: number): ReplicaSet {
  const labels = { app: "web" };
  return {
    metadata: { name: "web" },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: "web", image: "nginx:1.29" }] },
      },
    },
  };
}
