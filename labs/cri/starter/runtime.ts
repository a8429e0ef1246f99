import {
  RpcError,
  type CRIContainer,
  type CRIContainerStatus,
  type Clock,
  type ContainerConfig,
  type ContainerFilter,
  type OCIRuntime,
  type PodNetwork,
  type PodSandbox,
  type PodSandboxConfig,
  type PodSandboxFilter,
  type PodSandboxStatus,
  type RuntimeService,
} from "@reconcile/api";
import { bundleOf } from "./bundle";
import type { Images } from "./images";

/** The runtime's dependencies. */
export interface RuntimeParts {
  readonly clock: Clock;
  /** Generates a new id for a sandbox or a container. */
  readonly newId: () => string;
  readonly images: Images;
  readonly network: PodNetwork;
  /** The low-level runtimes, keyed by handler name. "" is the default. */
  readonly handlers: Readonly<Record<string, OCIRuntime>>;
}

interface Sandbox {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly createdAt: number;
  /** The low-level runtime for all of the pod's containers. */
  readonly oci: OCIRuntime;
  /** True from when the sandbox is set up until it is stopped. */
  ready: boolean;
  ip: string;
  netns: string;
}

interface Container {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly config: ContainerConfig;
  readonly imageRef: string;
  readonly createdAt: number;
}

const states = {
  created: "CONTAINER_CREATED",
  running: "CONTAINER_RUNNING",
  stopped: "CONTAINER_EXITED",
} as const;

/**
 * Returns the pod's network mode. `NODE` means that it uses the node's network instead of its own.
 */
const networkOf = ({ linux }: PodSandboxConfig) =>
  linux?.securityContext.namespaceOptions.network ?? "POD";

/** The part of a high-level runtime that runs pods. The read-only methods are given. */
export class ContainerRuntime implements RuntimeService {
  protected readonly parts: RuntimeParts;
  readonly #sandboxes = new Map<string, Sandbox>();
  readonly #containers = new Map<string, Container>();

  constructor(parts: RuntimeParts) {
    this.parts = parts;
  }

  /** Stage 7. Creates a pod's sandbox, and returns its id. */
  async runPodSandbox(config: PodSandboxConfig, runtimeHandler = ""): Promise<string> {
    throw new Error("not written yet: ContainerRuntime.runPodSandbox");
  }

  /** Stage 9. Kills all containers in the sandbox, and releases its network. */
  async stopPodSandbox(id: string): Promise<void> {
    throw new Error("not written yet: ContainerRuntime.stopPodSandbox");
  }

  /** Stage 10. Removes a sandbox with its containers, even if they are running. */
  async removePodSandbox(id: string): Promise<void> {
    throw new Error("not written yet: ContainerRuntime.removePodSandbox");
  }

  async podSandboxStatus(id: string): Promise<PodSandboxStatus> {
    const sandbox = this.#sandbox(id);
    const options = { network: networkOf(sandbox.config) };
    return {
      ...shownSandbox(sandbox),
      network: { ip: sandbox.ip },
      ...(sandbox.config.linux && { linux: { namespaces: { options } } }),
    };
  }

  async listPodSandbox(filter: PodSandboxFilter = {}): Promise<PodSandbox[]> {
    return [...this.#sandboxes.values()]
      .map(shownSandbox)
      .filter((sandbox) => matches(sandbox, filter));
  }

  /** Stage 8. Creates a container in the sandbox's low-level runtime, and returns its id. */
  async createContainer(podSandboxId: string, config: ContainerConfig): Promise<string> {
    throw new Error("not written yet: ContainerRuntime.createContainer");
  }

  /** Stage 8. Starts a container that has been created. */
  async startContainer(id: string): Promise<void> {
    throw new Error("not written yet: ContainerRuntime.startContainer");
  }

  /** Stage 9. Sends SIGTERM, and then SIGKILL after `timeout` ms. */
  async stopContainer(id: string, timeout: number): Promise<void> {
    throw new Error("not written yet: ContainerRuntime.stopContainer");
  }

  /** Stage 10. Removes a container, even if it is running. */
  async removeContainer(id: string): Promise<void> {
    throw new Error("not written yet: ContainerRuntime.removeContainer");
  }

  async containerStatus(id: string): Promise<CRIContainerStatus> {
    const container = this.container(id);
    const { podSandboxId: _, ...shown } = shownContainer(container);
    const { startedAt, finishedAt, exitCode } = container.sandbox.oci.state(id);
    return { ...shown, startedAt, finishedAt, exitCode };
  }

  async listContainers(filter: ContainerFilter = {}): Promise<CRIContainer[]> {
    const { podSandboxId } = filter;
    return [...this.#containers.values()]
      .map(shownContainer)
      .filter(
        (container) =>
          matches(container, filter) &&
          (podSandboxId === undefined || podSandboxId === container.podSandboxId),
      );
  }

  #runs(id: string): boolean {
    return this.#containers.get(id)?.sandbox.oci.state(id).status === "running";
  }

  #inside(podSandboxId: string): Container[] {
    return [...this.#containers.values()].filter(({ sandbox }) => sandbox.id === podSandboxId);
  }

  #sandbox(id: string): Sandbox {
    const sandbox = this.#sandboxes.get(id);
    if (sandbox === undefined) throw new RpcError("NOT_FOUND", `sandbox "${id}": not found`);
    return sandbox;
  }

  protected container(id: string): Container {
    const container = this.#containers.get(id);
    if (container === undefined) throw new RpcError("NOT_FOUND", `container "${id}": not found`);
    return container;
  }
}

/**
 * Throws if one of `others` has the same name as the new sandbox or container. The name includes
 * the attempt number, so a duplicate means a repeated call.
 */
function reserve<C>(
  others: Iterable<{ readonly id: string; readonly config: C }>,
  nameOf: (config: C) => string,
  config: C,
): void {
  const name = nameOf(config);
  for (const other of others)
    if (nameOf(other.config) === name)
      throw new RpcError("ALREADY_EXISTS", `name "${name}" is reserved for "${other.id}"`);
}

const nameOfSandbox = ({ metadata: { name, namespace, uid, attempt } }: PodSandboxConfig) =>
  [name, namespace, uid, attempt].join("_");

const nameOfContainer = ({ metadata: { name, attempt } }: ContainerConfig) => `${name}_${attempt}`;

function shownSandbox({ id, config, createdAt, ready }: Sandbox): PodSandbox {
  const { metadata, labels = {}, annotations = {} } = config;
  const state = ready ? "SANDBOX_READY" : "SANDBOX_NOTREADY";
  return { id, metadata, state, createdAt, labels, annotations };
}

function shownContainer({ id, sandbox, config, imageRef, createdAt }: Container): CRIContainer {
  const { metadata, image, labels = {}, annotations = {} } = config;
  const state = states[sandbox.oci.state(id).status];
  return {
    id,
    podSandboxId: sandbox.id,
    metadata,
    image,
    imageRef,
    state,
    createdAt,
    labels,
    annotations,
  };
}

/** Whether all fields and labels of the filter match. */
function matches(
  { id, state, labels }: PodSandbox | CRIContainer,
  filter: PodSandboxFilter | ContainerFilter,
): boolean {
  return (
    (filter.id ?? id) === id &&
    (filter.state ?? state) === state &&
    Object.entries(filter.labelSelector ?? {}).every(([key, value]) => labels[key] === value)
  );
}
