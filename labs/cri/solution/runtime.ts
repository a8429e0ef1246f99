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

/**
 * The part of a high-level runtime that runs pods, as in containerd (internal/cri/server) and
 * CRI-O. It manages pods, images and networks, and passes each container to a low-level runtime as
 * a bundle. Its state is in memory, so it does not survive a restart.
 */
export class ContainerRuntime implements RuntimeService {
  protected readonly parts: RuntimeParts;
  readonly #sandboxes = new Map<string, Sandbox>();
  readonly #containers = new Map<string, Container>();

  constructor(parts: RuntimeParts) {
    this.parts = parts;
  }

  /**
   * Records the sandbox before setting it up, so that a repeated call cannot create a second one.
   */
  async runPodSandbox(config: PodSandboxConfig, runtimeHandler = ""): Promise<string> {
    const { clock, newId, network, handlers } = this.parts;
    const oci = handlers[runtimeHandler];
    if (oci === undefined)
      throw new RpcError("INVALID_ARGUMENT", `no runtime for "${runtimeHandler}" is configured`);
    reserve(this.#sandboxes.values(), nameOfSandbox, config);
    const id = newId();
    const createdAt = clock.now();
    const sandbox: Sandbox = { id, config, createdAt, oci, ready: false, ip: "", netns: "" };
    this.#sandboxes.set(id, sandbox);
    try {
      const own = networkOf(config) === "POD" ? await network.setUp(id) : {};
      Object.assign(sandbox, own, { ready: true });
    } catch (error) {
      await network.tearDown(id);
      this.#sandboxes.delete(id);
      throw error;
    }
    return id;
  }

  async stopPodSandbox(id: string): Promise<void> {
    const sandbox = this.#sandboxes.get(id);
    if (sandbox === undefined) return;
    await Promise.all(this.#inside(id).map((container) => this.stopContainer(container.id, 0)));
    await this.parts.network.tearDown(id);
    Object.assign(sandbox, { ready: false, ip: "" });
  }

  async removePodSandbox(id: string): Promise<void> {
    await this.stopPodSandbox(id);
    await Promise.all(this.#inside(id).map((container) => this.removeContainer(container.id)));
    this.#sandboxes.delete(id);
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

  async createContainer(podSandboxId: string, config: ContainerConfig): Promise<string> {
    const sandbox = this.#sandbox(podSandboxId);
    const image = this.parts.images.find(config.image.image);
    if (image === undefined)
      throw new RpcError("NOT_FOUND", `image "${config.image.image}" is not on the node`);
    reserve(this.#inside(podSandboxId), nameOfContainer, config);
    const id = this.parts.newId();
    await sandbox.oci.create(id, bundleOf(image, config, sandbox.netns));
    const createdAt = this.parts.clock.now();
    this.#containers.set(id, { id, sandbox, config, imageRef: image.id, createdAt });
    return id;
  }

  async startContainer(id: string): Promise<void> {
    const { sandbox } = this.container(id);
    if (!sandbox.ready)
      throw new RpcError("FAILED_PRECONDITION", `sandbox "${sandbox.id}" is not ready`);
    await sandbox.oci.start(id);
  }

  /** Sends SIGTERM and waits up to `timeout` ms. Then sends SIGKILL, which cannot be ignored. */
  async stopContainer(id: string, timeout: number): Promise<void> {
    const oci = this.#containers.get(id)?.sandbox.oci;
    if (oci === undefined || !this.#runs(id)) return;
    const ended = oci.wait(id);
    if (timeout > 0) {
      await oci.kill(id, "SIGTERM");
      await Promise.race([ended, this.parts.clock.sleep(timeout)]);
    }
    if (this.#runs(id)) await oci.kill(id, "SIGKILL");
    await ended;
  }

  async removeContainer(id: string): Promise<void> {
    await this.stopContainer(id, 0);
    // Look up the container only after it has stopped, so that two overlapping calls do not both
    // delete it.
    const container = this.#containers.get(id);
    this.#containers.delete(id);
    await container?.sandbox.oci.delete(id);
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
