import {
  RpcError,
  type ContainerConfig,
  type Json,
  type OCIRuntime,
  type PodSandboxConfig,
  type Registry,
  type RuntimeService,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { digestOf, ImageRegistry, type LayeredImage } from "@/labs/world/runtime/image-registry";
import { idMaker } from "@/labs/world/runtime/node-parts";
import { LowLevelRuntime } from "@/labs/world/runtime/oci-runtime";
import { NodeNetwork } from "@/labs/world/runtime/pod-network";
import { RegistryServer, RemoteRegistry } from "@/labs/world/runtime/registry-server";
import { wrapped, type Around } from "@/labs/world/wrapped";
import { frozen } from "@/labs/world/testing/given";
import { layerOf } from "../file-lines";
import type { Context, Modules } from "./student";

/** Layers by name. Several images share `base`. What a program does stands in its file. */
const layers = {
  base: layerOf(["bin/", "bin/sh = shell", "etc/", "etc/os-release = base"]),
  web: layerOf(["bin/web = serves"]),
  "web-2": layerOf(["bin/web = serves faster"]),
  stubborn: layerOf(["bin/stubborn = stopsAfter=3600000", "bin/slow = stopsAfter=500"]),
  job: layerOf(["bin/job = exitsAfter=100 exitCode=3"]),
} as const;
type LayerName = keyof typeof layers;

const image = (refs: readonly string[], program: string, ...names: LayerName[]): LayeredImage => ({
  refs: refs.map((ref) => (ref.includes("/") ? ref : `docker.io/library/${ref}`)),
  layers: names.map((name) => layers[name]),
  config: { Entrypoint: [`/bin/${program}`], Env: ["PATH=/bin"] },
});

export const web = image(["web:1", "web:stable", "quay.io/team/web:1"], "web", "base", "web");
export const newerWeb = image(["web:2"], "web", "base", "web-2");
const offered = [
  web,
  newerWeb,
  image(["stubborn:1"], "stubborn", "base", "stubborn"),
  image(["job:1"], "job", "base", "job"),
];

const layerNames = new Map(Object.entries(layers).map(([name, layer]) => [digestOf(layer), name]));

/** Computing digests is costly, so scenes share this registry. Tests must not push to it. */
const usualRegistry = new ImageRegistry(offered);
export const webManifest = usualRegistry.push(web);

interface SceneOptions {
  readonly seed?: number;
  /** For tests that push images. */
  readonly registry?: ImageRegistry;
  /** Runs around each call to the network, and around each call that changes something in a low-level runtime. */
  readonly around?: Around;
}

/** A node with the student's runtime in the process `containerd`, and the registries in another. */
export class NodeScene {
  readonly sim: Simulation;
  readonly network = new NodeNetwork();
  /** The usual low-level runtime, and the one for pods whose RuntimeClass asks for gVisor. */
  readonly runc: LowLevelRuntime;
  readonly runsc: LowLevelRuntime;
  readonly images: InstanceType<Modules["images"]["Images"]>;
  readonly runtime: RuntimeService;
  /** What registries were asked for, in order: `manifest`, `config`, `layer base`. */
  readonly requests: string[] = [];
  /** Layers that cannot be fetched for now, by name. */
  readonly lost = new Set<string>();
  readonly #t: Context;
  #shown = "";

  constructor(t: Context, { seed = t.seed, registry = usualRegistry, around }: SceneOptions = {}) {
    this.#t = t;
    this.sim = t.sim({ seed });
    this.runc = new LowLevelRuntime(this.sim.clock);
    this.runsc = new LowLevelRuntime(this.sim.clock);
    this.sim.spawn("registry", (cap) => new RegistryServer(cap, registry));
    const { component } = this.sim.spawn("containerd", (cap) => {
      const remote = new RemoteRegistry(cap);
      return {
        start() {},
        remote,
        onMessage: (from: string, message: Json) => void remote.onMessage(from, message),
      };
    });
    this.images = new t.student.images.Images(this.#noting(component!.remote));
    this.runtime = new t.student.runtime.ContainerRuntime({
      clock: this.sim.clock,
      newId: idMaker(3),
      images: this.images,
      network: around ? wrapped(this.network, around) : this.network,
      handlers: { "": around ? intercepted(this.runc, around) : this.runc, runsc: this.runsc },
    });
  }

  /** A node on which each call to the network or to runc takes 10 ms. */
  static slow(t: Context): NodeScene {
    const scene: NodeScene = new NodeScene(t, {
      around: async (_call, _args, run) => {
        await scene.sim.clock.sleep(10);
        return run();
      },
    });
    return scene;
  }

  #noting(registry: Registry): Registry {
    return {
      manifest: (repository, tagOrDigest) => {
        this.requests.push("manifest");
        return registry.manifest(repository, tagOrDigest);
      },
      config: (repository, digest) => {
        this.requests.push("config");
        return registry.config(repository, digest);
      },
      layer: async (repository, digest) => {
        const name = layerNames.get(digest) ?? digest;
        this.requests.push(`layer ${name}`);
        if (this.lost.has(name)) throw new RpcError("UNAVAILABLE", "connection reset by peer");
        return registry.layer(repository, digest);
      },
    };
  }

  /** Layers that were fetched since this was asked the last time. */
  fetched(): string[] {
    return this.requests
      .splice(0)
      .filter((request) => request.startsWith("layer "))
      .map((request) => request.slice("layer ".length));
  }

  /** A call that has to succeed. `what` is shown in the trace. */
  async call<T>(what: string, action: () => Promise<T>): Promise<T> {
    const ended = await this.#settle(what, action);
    if ("value" in ended) return ended.value;
    return this.#t.fail({
      en: `${what} should have succeeded, but failed: ${told(ended.error)}`,
      zh: `${what} 此时应当成功，却失败了：${told(ended.error)}`,
    });
  }

  /** How a call ends: `no error`, the code of its error, or `an error`. */
  async outcome(what: string, action: () => Promise<unknown>): Promise<string> {
    const ended = await this.#settle(what, action);
    if ("value" in ended) return "no error";
    return ended.error instanceof RpcError ? ended.error.code : "an error";
  }

  async #settle<T>(
    what: string,
    action: () => Promise<T>,
  ): Promise<{ value: T } | { error: Error }> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action())(), { maxEvents: 3_000 });
    await this.#show();
    if (settled.kind === "resolved") return { value: settled.value };
    if (settled.kind !== "rejected") {
      return this.#t.fail({
        en: `${what}: the promise never settles. Is your code waiting for something that never happens?`,
        zh: `${what}：返回的 Promise 一直没有结果。是不是在等待一件永远不会发生的事？`,
      });
    }
    const { error } = settled;
    // Anything but a refusal is a mistake in the code, and shown as such.
    if (!(error instanceof Error) || !/^(Rpc)?Error$/.test(error.name)) throw error;
    if (error.message.startsWith("not written yet")) throw error;
    return { error };
  }

  /** Puts what the student's runtime lists into the trace. Later stages may be missing. */
  async #show(): Promise<void> {
    const { runtime, images } = this;
    const listed = (async () => ({
      images: (await images.listImages()).map(({ id, repoTags }) => ({
        id: String(id).slice(0, 19),
        names: [...repoTags],
      })),
      sandboxes: (await runtime.listPodSandbox()).map(({ id, metadata, state }) => ({
        id,
        name: metadata.name,
        state: state === "SANDBOX_READY" ? "ready" : "not ready",
        ip: this.network.given.get(id) ?? "",
      })),
      containers: (await runtime.listContainers()).map(({ id, metadata, state, podSandboxId }) => ({
        id,
        name: metadata.name,
        state: state.slice("CONTAINER_".length).toLowerCase(),
        sandbox: podSandboxId,
      })),
    }))();
    const settled = await this.sim.settle(listed);
    if (settled.kind !== "resolved") return;
    const text = JSON.stringify(settled.value);
    if (text !== this.#shown) this.sim.state("containerd", settled.value);
    this.#shown = text;
  }

  pull(name: string): Promise<string> {
    return this.call(`PullImage ${name}`, () => this.images.pullImage({ image: name }));
  }

  /** The names with tags of all images on the node, an image a line. */
  async named(): Promise<string[]> {
    const images = await this.call("ListImages", () => this.images.listImages());
    return images.map(({ repoTags }) => [...repoTags].sort().join(" ")).sort();
  }

  sandbox(pod: string, handler?: string): Promise<string> {
    return this.call(`RunPodSandbox ${pod}`, () =>
      this.runtime.runPodSandbox(sandboxOf(pod), handler),
    );
  }

  /** Pulls the image, and creates and starts a container that is called like it. */
  async container(
    sandbox: string,
    name = "web",
    config?: Partial<ContainerConfig>,
  ): Promise<string> {
    await this.pull(`${name}:1`);
    const id = await this.call(`CreateContainer ${name}`, () =>
      this.runtime.createContainer(sandbox, containerOf(name, config), sandboxOf("")),
    );
    await this.call(`StartContainer ${name}`, () => this.runtime.startContainer(id));
    return id;
  }

  async state(container: string): Promise<string> {
    const { state, exitCode } = await this.call("ContainerStatus", () =>
      this.runtime.containerStatus(container),
    );
    return state === "CONTAINER_EXITED" ? `${state} ${exitCode}` : state;
  }
}

function intercepted(oci: OCIRuntime, around: Around): OCIRuntime {
  const changing = wrapped(oci, around);
  return {
    create: (id, bundle) => changing.create(id, bundle),
    start: (id) => changing.start(id),
    kill: (id, signal) => changing.kill(id, signal),
    delete: (id) => changing.delete(id),
    exec: (id, command) => changing.exec(id, command),
    state: (id) => oci.state(id),
    wait: (id) => oci.wait(id),
  };
}

function told(error: Error): string {
  return error instanceof RpcError ? `${error.code}, ${error.message}` : error.message;
}

export function sandboxOf(name: string, attempt = 0): PodSandboxConfig {
  return frozen({ metadata: { name, namespace: "default", uid: `uid-${name}`, attempt } });
}

export function containerOf(name: string, config: Partial<ContainerConfig> = {}): ContainerConfig {
  return frozen({ metadata: { name, attempt: 0 }, image: { image: `${name}:1` }, ...config });
}
