import {
  RpcError,
  type ContainerConfig,
  type ContainerFilter,
  type CRIContainer,
  type CRIContainerStatus,
  type PodSandboxConfig,
  type PodSandboxFilter,
  type PodSandboxStatus,
  type RuntimeService,
} from "@reconcile/api";
import { matchesFilter } from "@/labs/world/runtime/node-parts";

type Container = CRIContainer & CRIContainerStatus;

/**
 * A runtime without processes, whose sandboxes and containers a test can put into any state.
 * Its ids are readable, such as `sandbox-1` and `new app`.
 */
export class ScriptedRuntime implements RuntimeService {
  readonly sandboxes = new Map<string, PodSandboxStatus>();
  readonly containers = new Map<string, Container>();

  putSandbox(id: string, config: PodSandboxConfig, more: Partial<PodSandboxStatus> = {}): string {
    const { metadata, labels = {}, annotations = {} } = config;
    const network = { ip: "10.244.1.2" };
    const sandbox = { id, metadata, labels, annotations, network, createdAt: 0 };
    this.sandboxes.set(id, { ...sandbox, state: "SANDBOX_READY", ...more });
    return id;
  }

  putContainer(id: string, config: ContainerConfig, more: Partial<Container>): string {
    const { metadata, image, labels = {}, annotations = {} } = config;
    this.containers.set(id, {
      id,
      metadata,
      image,
      labels,
      annotations,
      imageRef: "sha256:a1",
      podSandboxId: "",
      state: "CONTAINER_CREATED",
      createdAt: 0,
      startedAt: 0,
      finishedAt: 0,
      exitCode: 0,
      ...more,
    });
    return id;
  }

  async runPodSandbox(config: PodSandboxConfig): Promise<string> {
    return this.putSandbox(`sandbox-${config.metadata.attempt}`, config);
  }

  async stopPodSandbox(podSandboxId: string): Promise<void> {
    for (const { id } of await this.listContainers({ podSandboxId })) await this.stopContainer(id);
    change(this.sandboxes, podSandboxId, { state: "SANDBOX_NOTREADY", network: { ip: "" } });
  }

  async removePodSandbox(podSandboxId: string): Promise<void> {
    for (const { id } of await this.listContainers({ podSandboxId })) this.containers.delete(id);
    this.sandboxes.delete(podSandboxId);
  }

  async podSandboxStatus(id: string): Promise<PodSandboxStatus> {
    return find(this.sandboxes, id);
  }

  async listPodSandbox(filter: PodSandboxFilter = {}): Promise<PodSandboxStatus[]> {
    return [...this.sandboxes.values()].filter((sandbox) => matchesFilter(sandbox, filter));
  }

  async createContainer(podSandboxId: string, config: ContainerConfig): Promise<string> {
    return this.putContainer(`new ${config.metadata.name}`, config, { podSandboxId });
  }

  async startContainer(id: string): Promise<void> {
    change(this.containers, id, { state: "CONTAINER_RUNNING" });
  }

  async stopContainer(id: string): Promise<void> {
    change(this.containers, id, { state: "CONTAINER_EXITED" });
  }

  async removeContainer(id: string): Promise<void> {
    this.containers.delete(id);
  }

  async listContainers(filter: ContainerFilter = {}): Promise<Container[]> {
    return [...this.containers.values()].filter((container) => matchesFilter(container, filter));
  }

  async containerStatus(id: string): Promise<Container> {
    return find(this.containers, id);
  }
}

function find<T>(records: ReadonlyMap<string, T>, id: string): T {
  const record = records.get(id);
  if (record === undefined) throw new RpcError("NOT_FOUND", `"${id}" does not exist`);
  return record;
}

function change<T>(records: Map<string, T>, id: string, fields: Partial<NoInfer<T>>): void {
  const record = records.get(id);
  if (record !== undefined) records.set(id, { ...record, ...fields });
}
