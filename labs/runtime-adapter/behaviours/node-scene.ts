import {
  RpcError,
  type Capabilities,
  type ContainerConfig,
  type DockerClient,
  type DockerContainer,
  type ImageService,
  type Json,
  type PodSandboxConfig,
  type RuntimeService,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { CriServer, RemoteRuntime } from "@/labs/world/runtime/cri-server";
import { DockerDaemon, RemoteDocker } from "@/labs/world/runtime/docker-daemon";
import { DockerEngine } from "@/labs/world/runtime/docker-engine";
import type { OfferedImage } from "@/labs/world/runtime/images";
import { frozen } from "@/labs/world/testing/given";
import type { Context } from "./student";

const pause = "registry.k8s.io/pause:3.10";

/** What the registries offer. `stubborn` takes no notice of SIGTERM, `job` ends by itself. */
export const registry: readonly OfferedImage[] = [
  { digest: "sha256:aaaa", refs: [pause] },
  { digest: "sha256:bbbb", refs: ["web:1"] },
  { digest: "sha256:cccc", refs: ["stubborn:1"], program: { stopsAfter: Infinity } },
  { digest: "sha256:dddd", refs: ["job:1"], program: { exitsAfter: 100, exitCode: 3 } },
];

interface NodeOptions {
  /** Images that are on the node already, besides the pause image. */
  readonly images?: readonly string[];
  /** Answers of the engine's that are not its own, such as a failure. */
  readonly instead?: Partial<DockerClient>;
  readonly seed?: number;
}

/** A node: the kubelet's process, in which the student's code runs, and the processes of what runs containers. */
export class NodeScene {
  readonly sim: Simulation;
  /** What the student's code speaks to: on the node of a `shim`, that is the student's own adapter. */
  readonly runtime: RuntimeService;
  readonly images: ImageService;
  readonly docker: DockerClient;
  /** The test's own hand on the engine: at once, without the network. */
  readonly engine: DockerEngine;
  /** The calls of the CRI so far, without those that only look. */
  readonly calls: string[] = [];
  readonly #t: Context;
  /** Sandbox to pod. */
  readonly #pods = new Map<string, string>();

  /** @param path `shim`: the kubelet speaks to Docker through the student's adapter. `cri`: it speaks to containerd, and Docker is there, too */
  constructor(
    t: Context,
    path: "shim" | "cri",
    { images = [], instead = {}, seed = t.seed }: NodeOptions = {},
  ) {
    this.#t = t;
    this.sim = t.sim({ seed });
    this.engine = new DockerEngine(this.sim.clock, registry, [pause, ...images]);
    const engine = withAnswers(this.engine, instead);
    this.sim.spawn("dockerd", (cap) => new DockerDaemon(cap, engine), {
      observe: () => this.engine.show(),
    });
    if (path === "cri") {
      const containerd = new CriRuntime(this.sim.clock, registry);
      for (const image of images) void containerd.pullImage({ image });
      this.sim.spawn("containerd", (cap) => new CriServer(cap, containerd), {
        observe: () => containerd.show(),
      });
    }
    const kubelet = this.sim.spawn("kubelet", (cap) => this.#kubelet(cap, path)).component!;
    this.runtime = this.#noting(kubelet.runtime);
    this.images = this.#noting(kubelet.images);
    this.docker = kubelet.docker;
  }

  #kubelet(cap: Capabilities, path: "shim" | "cri") {
    const docker = new RemoteDocker(cap);
    const containerd = new RemoteRuntime(cap, "containerd");
    const { docker_shim, docker_images } = this.#t.student;
    return {
      start() {},
      docker,
      runtime: path === "shim" ? new docker_shim.DockerShim(docker) : containerd.client,
      images: path === "shim" ? new docker_images.DockerImages(docker) : containerd.client,
      onMessage: (from: string, message: Json) => {
        if (!docker.onMessage(from, message)) containerd.onMessage(from, message);
      },
    };
  }

  /** Keeps the calls that change something. */
  #noting<T extends object>(service: T): T {
    return new Proxy(service, {
      get: (target, name) => {
        const method = target[name as keyof T] as unknown as (...args: unknown[]) => unknown;
        return (...args: unknown[]) => {
          if (!/^list|Status$/.test(String(name))) this.calls.push(String(name));
          return method.apply(target, args);
        };
      },
    });
  }

  /** A call that has to succeed. `what` is shown in the trace. */
  async call<T>(what: string, action: (cri: RuntimeService) => Promise<T>): Promise<T> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action(this.runtime))(), {
      maxEvents: 3_000,
    });
    if (settled.kind === "resolved") return settled.value;
    if (settled.kind !== "rejected") {
      return this.#t.fail({
        en: `${what}: the promise never settles. Is your code waiting for something that never happens?`,
        zh: `${what}：返回的 Promise 一直没有结果。是不是在等待一件永远不会发生的事？`,
      });
    }
    const { error } = settled;
    if (!isRefusal(error)) throw error;
    return this.#t.fail({
      en: `${what} should have succeeded, but failed with ${told(error)}`,
      zh: `${what} 此时应当成功，却失败了：${told(error)}`,
    });
  }

  /** How a call ends: `no error`, or the code of its error. */
  async outcome(what: string, action: (cri: RuntimeService) => Promise<unknown>): Promise<string> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => action(this.runtime))(), {
      maxEvents: 3_000,
    });
    if (settled.kind === "resolved") return "no error";
    if (settled.kind !== "rejected") return "never settled";
    if (!isRefusal(settled.error)) throw settled.error;
    return told(settled.error);
  }

  /** Runs a pod's sandbox. Pods are named by their metadata's name. */
  async sandbox(pod: string): Promise<string> {
    const id = await this.call(`runPodSandbox(${pod})`, (cri) => cri.runPodSandbox(sandboxOf(pod)));
    this.#pods.set(id, pod);
    return id;
  }

  /** Creates a container in a sandbox. */
  container(
    sandbox: string,
    name: string,
    image?: string,
    config?: Partial<ContainerConfig>,
  ): Promise<string> {
    const pod = sandboxOf(this.#pods.get(sandbox) ?? "");
    return this.call(`createContainer(${name})`, (cri) =>
      cri.createContainer(sandbox, containerOf(name, image, config), pod),
    );
  }

  /** A sandbox with these containers, all running. */
  async pod(pod: string, containers: readonly string[]): Promise<string> {
    const sandbox = await this.sandbox(pod);
    for (const name of containers) {
      const id = await this.container(sandbox, name);
      await this.call(`startContainer(${name})`, (cri) => cri.startContainer(id));
    }
    return sandbox;
  }

  /** `docker ps -a`, as the test's own hand sees it. */
  ps(): Promise<DockerContainer[]> {
    return this.engine.listContainers({ all: true });
  }

  /** The same as `pod/container state`; the pause container is called POD. */
  async short(): Promise<string[]> {
    return (await this.ps()).map(shortName);
  }
}

/** `web/app running` */
export function shortName({ name, state }: DockerContainer): string {
  const [, container, pod] = name.split("_");
  return `${pod}/${container} ${state}`;
}

/** Refusals of Docker and of a runtime are told of in tests' words. Anything else is a mistake in the code, and shown as such. */
function isRefusal(error: unknown): error is Error {
  return error instanceof Error && (error instanceof RpcError || error.name === "DockerError");
}

/** `NOT_FOUND`; or what Docker said, if it was not translated. */
function told(error: Error): string {
  return error instanceof RpcError ? error.code : `DockerError: ${error.message}`;
}

function withAnswers(engine: DockerEngine, instead: Partial<DockerClient>): DockerClient {
  return new Proxy<DockerClient>(engine, {
    get(_, name) {
      const key = name as keyof DockerClient;
      return instead[key] ?? engine[key].bind(engine);
    },
  });
}

/** A pod's sandbox, for calls of the CRI. */
export function sandboxOf(name: string, config: Partial<PodSandboxConfig> = {}): PodSandboxConfig {
  return frozen({
    metadata: { name, namespace: "default", uid: `uid-${name}`, attempt: 0 },
    ...config,
  });
}

export function containerOf(
  name: string,
  image = "web:1",
  config: Partial<ContainerConfig> = {},
): ContainerConfig {
  return frozen({ metadata: { name, attempt: 0 }, image: { image }, ...config });
}
