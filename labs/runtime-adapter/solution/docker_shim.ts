import type {
  CRIContainer,
  CRIContainerStatus,
  ContainerConfig,
  ContainerFilter,
  DockerClient,
  PodSandbox,
  PodSandboxConfig,
  PodSandboxFilter,
  PodSandboxStatus,
  RuntimeService,
} from "@reconcile/api";
import * as containers from "./containers";
import * as endings from "./endings";
import * as sandbox from "./sandbox";

/**
 * The adapter that the kubelet calls. It combines your functions from stages 1 to 3. It keeps no
 * state in memory, because only Docker's state survives a kubelet restart.
 */
export class DockerShim implements RuntimeService {
  readonly #docker: DockerClient;

  constructor(docker: DockerClient) {
    this.#docker = docker;
  }

  runPodSandbox(config: PodSandboxConfig): Promise<string> {
    return endings.translated(sandbox.runPodSandbox(this.#docker, config));
  }

  podSandboxStatus(podSandboxId: string): Promise<PodSandboxStatus> {
    return endings.translated(sandbox.podSandboxStatus(this.#docker, podSandboxId));
  }

  listPodSandbox(filter?: PodSandboxFilter): Promise<PodSandbox[]> {
    return endings.translated(sandbox.listPodSandbox(this.#docker, filter));
  }

  createContainer(
    podSandboxId: string,
    config: ContainerConfig,
    sandboxConfig: PodSandboxConfig,
  ): Promise<string> {
    return endings.translated(
      containers.createContainer(this.#docker, podSandboxId, config, sandboxConfig),
    );
  }

  startContainer(containerId: string): Promise<void> {
    return endings.translated(this.#docker.startContainer(containerId));
  }

  containerStatus(containerId: string): Promise<CRIContainerStatus> {
    return endings.translated(containers.containerStatus(this.#docker, containerId));
  }

  listContainers(filter?: ContainerFilter): Promise<CRIContainer[]> {
    return endings.translated(containers.listContainers(this.#docker, filter));
  }

  stopContainer(containerId: string, timeout: number): Promise<void> {
    return endings.translated(endings.stopContainer(this.#docker, containerId, timeout));
  }

  removeContainer(containerId: string): Promise<void> {
    return endings.translated(endings.removeContainer(this.#docker, containerId));
  }

  stopPodSandbox(podSandboxId: string): Promise<void> {
    return endings.translated(endings.stopPodSandbox(this.#docker, podSandboxId));
  }

  removePodSandbox(podSandboxId: string): Promise<void> {
    return endings.translated(endings.removePodSandbox(this.#docker, podSandboxId));
  }
}
