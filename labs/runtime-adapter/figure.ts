import type { DockerClient, ImageService, Json, Pod, RuntimeService } from "@reconcile/api";
import { ManualClock } from "@/lib/sim/manual-clock";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { DockerEngine } from "@/labs/world/runtime/docker-engine";
import type { OfferedImage } from "@/labs/world/runtime/images";
import { pauseImage } from "./solution/convert";
import { DockerImages } from "./solution/docker_images";
import { DockerShim } from "./solution/docker_shim";
import { containerConfigOf, sandboxConfigOf } from "./solution/pod_config";

/** The calls that the kubelet makes for a pod's life, in their order; `start` is before the first. */
export const calls = [
  "start",
  "RunPodSandbox",
  "PullImage",
  "CreateContainer",
  "StartContainer",
  "StopContainer",
  "StopPodSandbox",
  "RemovePodSandbox",
] as const;

export type FigureCall = (typeof calls)[number];

/** One node after a call. */
export interface FigureNode {
  /** What the call became on its way to the container. */
  readonly requests: readonly string[];
  /** What runs there, as the labs' world shows it. */
  readonly state: Json;
  /** What `docker ps` prints on it: names of containers. */
  readonly docker: readonly string[];
}

export interface FigureStep {
  readonly call: FigureCall;
  /** The kubelet up to 1.23, with dockershim and Docker. */
  readonly shim: FigureNode;
  /** The kubelet today, with containerd. */
  readonly cri: FigureNode;
}

const image = "nginx:1.29";
const registry: readonly OfferedImage[] = [
  { digest: "sha256:aaaa", refs: [pauseImage] },
  { digest: "sha256:bbbb", refs: [image] },
];
const container = { name: "app", image };
const pod: Pod = {
  metadata: { name: "web", namespace: "default", uid: "7d4e" },
  spec: { containers: [container] },
};

/** Runs one pod with the lab's reference on Docker, and straight on a CRI runtime: the same calls, side by side. */
export async function runBothPaths(): Promise<FigureStep[]> {
  const clock = new ManualClock();
  const docker = new DockerEngine(clock, registry, [pauseImage]);
  const idle = new DockerEngine(clock, registry);
  const containerd = new CriRuntime(clock, registry);
  const requests: string[] = [];
  const noted = noting(docker, requests);
  const old = new Life(new DockerShim(noted), new DockerImages(noted));
  const today = new Life(containerd, containerd);
  const steps: FigureStep[] = [];
  for (const call of calls) {
    await old.make(call);
    await today.make(call);
    steps.push({
      call,
      shim: { requests: requests.splice(0), state: docker.show(), docker: await ps(docker) },
      cri: {
        requests: call === "start" ? [] : [call],
        state: containerd.show(),
        docker: await ps(idle),
      },
    });
  }
  return steps;
}

async function ps(docker: DockerEngine): Promise<string[]> {
  return (await docker.listContainers()).map(({ name }) => name);
}

/** A pod's life on one runtime, call by call. */
class Life {
  readonly #runtime: RuntimeService;
  readonly #images: ImageService;
  #sandbox = "";
  #container = "";

  constructor(runtime: RuntimeService, images: ImageService) {
    this.#runtime = runtime;
    this.#images = images;
  }

  async make(call: FigureCall): Promise<void> {
    const sandbox = sandboxConfigOf(pod);
    const config = containerConfigOf(pod, container);
    switch (call) {
      case "start":
        return;
      case "RunPodSandbox":
        this.#sandbox = await this.#runtime.runPodSandbox(sandbox);
        return;
      case "PullImage":
        await this.#images.pullImage(config.image);
        return;
      case "CreateContainer":
        this.#container = await this.#runtime.createContainer(this.#sandbox, config, sandbox);
        return;
      case "StartContainer":
        return this.#runtime.startContainer(this.#container);
      case "StopContainer":
        return this.#runtime.stopContainer(this.#container, 30_000);
      case "StopPodSandbox":
        return this.#runtime.stopPodSandbox(this.#sandbox);
      case "RemovePodSandbox":
        return this.#runtime.removePodSandbox(this.#sandbox);
    }
  }
}

/** How Docker's HTTP API names what changes something; what only looks is left out. */
const paths: Partial<Record<keyof DockerClient, string>> = {
  createContainer: "POST /containers/create",
  startContainer: "POST /containers/…/start",
  stopContainer: "POST /containers/…/stop",
  removeContainer: "DELETE /containers/…",
  pullImage: "POST /images/create",
};

function noting(docker: DockerEngine, requests: string[]): DockerClient {
  return new Proxy<DockerClient>(docker, {
    get(_, name) {
      const method = name as keyof DockerClient;
      return (...args: unknown[]) => {
        const path = paths[method];
        if (path !== undefined) requests.push(path);
        return (docker[method] as (...args: unknown[]) => unknown)(...args);
      };
    },
  });
}
