import type { ProcessHandle, Simulation } from "@/lib/sim";
import { ObjectStore } from "@/labs/world/apiserver/object-store";
import { prefixOf } from "@/labs/world/apiserver/strategy";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import type { OfferedImage } from "@/labs/world/runtime/images";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { RemoteApi, World } from "@/labs/world/world";
import type { Capabilities, Container, Json, Pod } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import type { Modules } from "./student";

type NewKubelet = Modules["new_kubelet"]["newKubelet"];
type Options = Parameters<NewKubelet>[0];

/** What the registries offer; what the images' programs do stands in their names. */
export const registry: readonly OfferedImage[] = [
  { digest: "sha256:a1", refs: ["web:1"] },
  { digest: "sha256:a2", refs: ["web:2"] },
  { digest: "sha256:b1", refs: ["job:1"], program: { exitsAfter: 3_000 } },
  { digest: "sha256:b2", refs: ["fails:1"], program: { exitsAfter: 500, exitCode: 1 } },
  { digest: "sha256:c1", refs: ["slow:1"], program: { stopsAfter: 4_000 } },
  { digest: "sha256:c2", refs: ["stubborn:1"], program: { stopsAfter: Infinity } },
];

export interface NodeOptions {
  /** Made anew for each life of the kubelet. */
  readonly newKubelet: () => NewKubelet;
  readonly sources?: Options["sources"];
  readonly measure?: Options["measure"];
  readonly probe?: Options["probe"];
}

/** One node: the processes `apiserver`, `kubelet` and `containerd`. Containers outlive the kubelet. */
export class NodeWorld {
  readonly sim: Simulation;
  readonly world: World;
  readonly runtime: CriRuntime;
  readonly kubelet: ProcessHandle<KubeletProcess>;
  /** Manifests in the node's folder for static pods. */
  files: readonly Pod[] = [];

  constructor(sim: Simulation, options: NodeOptions) {
    this.sim = sim;
    const store = new ObjectStore();
    this.world = new World(sim, { store, show: () => phasesOf(store) });
    let runtime: CriRuntime | undefined;
    const containerd = sim.spawn(
      "containerd",
      ({ clock }) => {
        runtime ??= new CriRuntime(clock, registry);
        return { start() {} };
      },
      { observe: () => runtime?.show() ?? null },
    );
    this.runtime = noting(runtime!, () => containerd.observe());
    this.kubelet = sim.spawn(
      "kubelet",
      (cap) => new KubeletProcess(cap, options, this.runtime, () => this.files),
      { observe: (kubelet) => kubelet.show() },
    );
  }

  /** The API server's pod, with the status that the kubelet has reported. */
  pod(name: string): Pod | undefined {
    return this.world.objects<Pod>("pods").find(({ metadata }) => metadata?.name === name);
  }

  /** Names of the containers that run on the node. */
  async running(): Promise<string[]> {
    const containers = await this.runtime.listContainers({ state: "CONTAINER_RUNNING" });
    return containers.map(({ metadata }) => metadata.name).sort();
  }

  async create(pod: Pod): Promise<void> {
    this.sim.note(`kubectl apply: pod ${pod.metadata?.name}`);
    await this.world.client.pods().create(pod);
  }

  async delete(name: string, gracePeriodSeconds?: number): Promise<void> {
    this.sim.note(`kubectl delete pod ${name}`);
    const options = gracePeriodSeconds === undefined ? {} : { gracePeriodSeconds };
    await this.world.client.pods().delete(name, options);
  }

  /** A file in the folder for static pods has come, gone or changed. */
  setFiles(files: readonly Pod[]): void {
    this.files = files;
    this.kubelet.component?.running.kubelet.update("file", frozen(files));
  }
}

/** Each pod's phase as the API server has it. */
function phasesOf(store: ObjectStore): Json {
  const pods = store
    .range(prefixOf({ group: "", resource: "pods" }))
    .map(({ value }) => JSON.parse(value) as Pod);
  return pods.map(({ metadata, status }) => ({
    name: metadata?.name ?? "",
    phase: status?.phase ?? "",
  }));
}

/** A pod on this node, whose containers are given as `name: image`. */
export function podOf(
  name: string,
  containers: Readonly<Record<string, string>>,
  { spec, ...more }: Partial<Pod> = {},
): Pod {
  return {
    ...more,
    metadata: { name, ...more.metadata },
    spec: {
      nodeName: "node-1",
      containers: containersOf(containers),
      terminationGracePeriodSeconds: 30,
      ...spec,
    },
  };
}

export function containersOf(images: Readonly<Record<string, string>>): Container[] {
  return Object.entries(images).map(([name, image]) => ({ name, image }));
}

/**
 * A runtime whose deeds are seen: `after` is called when a call has done something, `onCall` when it is over. Calls that only look are left alone.
 */
export function noting(
  runtime: CriRuntime,
  after: () => void,
  onCall: (name: string, args: readonly unknown[], result: unknown) => void = () => {},
): CriRuntime {
  return new Proxy(runtime, {
    get(target, name) {
      const method = target[name as keyof CriRuntime] as unknown as (...args: unknown[]) => unknown;
      if (/^(list|show|podSandboxStatus|containerStatus|imageStatus)/.test(String(name)))
        return method.bind(target);
      return async (...args: unknown[]) => {
        const call = method.apply(target, args);
        after();
        const result = await call;
        after();
        onCall(String(name), args, result);
        return result;
      };
    },
  });
}

/** The kubelet's process: a stream of pods from the API server, and the student's kubelet. */
class KubeletProcess {
  readonly running: ReturnType<NewKubelet>;
  readonly #api: RemoteApi;
  readonly #capabilities: Capabilities;
  readonly #files: () => readonly Pod[];
  readonly #sources: readonly string[];
  readonly #pods = new Map<string, Pod>();

  constructor(
    cap: Capabilities,
    { newKubelet, sources = ["api"], measure, probe }: NodeOptions,
    runtime: CriRuntime,
    files: () => readonly Pod[],
  ) {
    this.#capabilities = cap;
    this.#files = files;
    this.#sources = sources;
    this.#api = new RemoteApi(cap);
    this.running = newKubelet()({
      clock: cap.clock,
      nodeName: "node-1",
      runtime,
      images: runtime,
      pods: (namespace) => this.#api.client.pods(namespace),
      sources,
      ...(measure && { measure }),
      ...(probe && { probe }),
      record: (pod, reason, message) =>
        cap.log.info(`${pod.metadata?.name}: ${reason}`, { message }),
    });
  }

  async start(): Promise<void> {
    if (this.#sources.includes("file")) this.running.kubelet.update("file", frozen(this.#files()));
    await Promise.all([this.running.run(), this.#follow()]);
  }

  onMessage(from: string, message: Json): void {
    this.#api.onMessage(from, message);
  }

  /** What the kubelet thinks of its pods. */
  show(): Json {
    return {
      pods: [...this.#pods.values()].map((pod) => {
        const status = this.running.statuses.statusOf(pod);
        const { phase, reason, conditions = [], containerStatuses = [] } = status;
        return {
          name: pod.metadata?.name ?? "",
          phase: phase ?? "",
          reason: reason ?? "",
          ending: pod.metadata?.deletionTimestamp !== undefined,
          conditions: conditions.map(({ type, status }) => ({ type, status })),
          waiting: [...(status.initContainerStatuses ?? []), ...containerStatuses].flatMap(
            ({ name, state }) =>
              state?.waiting ? [{ name, reason: state.waiting.reason ?? "" }] : [],
          ),
        };
      }),
    };
  }

  /** Lists and watches this node's pods, and begins anew when that ends. */
  async #follow(): Promise<void> {
    const pods = this.#api.client.pods("");
    const here = { fieldSelector: "spec.nodeName=node-1" };
    for (;;) {
      try {
        const { items, metadata } = await pods.list(here);
        this.#pods.clear();
        for (const pod of items) this.#pods.set(pod.metadata?.uid ?? "", pod);
        this.#tell();
        const watch = await pods.watch({
          ...here,
          resourceVersion: metadata?.resourceVersion ?? "",
        });
        for (let event = await watch.next(); event !== undefined; event = await watch.next()) {
          const { uid = "" } = (event.object as Pod).metadata ?? {};
          if (event.type === "DELETED") this.#pods.delete(uid);
          else if (event.type !== "ERROR") this.#pods.set(uid, event.object as Pod);
          this.#tell();
        }
      } catch {
        // The API server is away. The pods run on.
      }
      await this.#capabilities.clock.sleep(1_000);
    }
  }

  #tell(): void {
    this.running.kubelet.update("api", Object.freeze([...this.#pods.values()]));
  }
}

/** A timestamp of the API as seconds of virtual time. */
export function secondsOf(text: string | undefined): number {
  return text === undefined ? NaN : timeOf(text) / 1_000;
}
