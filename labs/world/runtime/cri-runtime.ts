import {
  RpcError,
  parseImageUser,
  type CRIContainer,
  type CRIContainerStatus,
  type CRIImage,
  type Clock,
  type ContainerConfig,
  type ContainerFilter,
  type ImageService,
  type ImageSpec,
  type Json,
  type PodSandbox,
  type PodSandboxConfig,
  type PodSandboxFilter,
  type PodSandboxStatus,
  type RuntimeService,
} from "@reconcile/api";
import { ContainerProcess } from "./container-process";
import { ImageStore, type OfferedImage, type StoredImage } from "./images";
import { AddressPool, matchesFilter, idMaker } from "./node-parts";

interface Sandbox {
  readonly id: string;
  readonly config: PodSandboxConfig;
  readonly createdAt: number;
  ready: boolean;
  address: string;
}

interface Container {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly config: ContainerConfig;
  readonly image: StoredImage;
  readonly process: ContainerProcess;
}

const states = {
  created: "CONTAINER_CREATED",
  running: "CONTAINER_RUNNING",
  exited: "CONTAINER_EXITED",
} as const;

/** A runtime that speaks the CRI by itself, as containerd and CRI-O do. */
export class CriRuntime implements RuntimeService, ImageService {
  readonly #clock: Clock;
  readonly #images: ImageStore;
  readonly #sandboxes = new Map<string, Sandbox>();
  readonly #containers = new Map<string, Container>();
  readonly #addresses = new AddressPool();
  readonly #newId = idMaker(2);

  constructor(clock: Clock, registry: readonly OfferedImage[]) {
    this.#clock = clock;
    this.#images = new ImageStore(registry);
  }

  async runPodSandbox(config: PodSandboxConfig): Promise<string> {
    const name = nameOf(config);
    for (const other of this.#sandboxes.values()) {
      if (nameOf(other.config) === name)
        throw new RpcError("ALREADY_EXISTS", `name "${name}" is reserved for "${other.id}"`);
    }
    const id = this.#newId();
    const createdAt = this.#clock.now();
    const address = networkOf(config) === "POD" ? this.#addresses.take() : "";
    this.#sandboxes.set(id, { id, config, createdAt, ready: true, address });
    return id;
  }

  async stopPodSandbox(id: string): Promise<void> {
    const sandbox = this.#sandboxes.get(id);
    if (sandbox === undefined) return;
    for (const { process } of this.#inside(id)) process.kill();
    sandbox.ready = false;
    this.#addresses.give(sandbox.address);
    sandbox.address = "";
  }

  async removePodSandbox(id: string): Promise<void> {
    await this.stopPodSandbox(id);
    for (const container of this.#inside(id)) this.#containers.delete(container.id);
    this.#sandboxes.delete(id);
  }

  async podSandboxStatus(id: string): Promise<PodSandboxStatus> {
    const sandbox = this.#sandbox(id);
    const network = networkOf(sandbox.config);
    return {
      ...shownSandbox(sandbox),
      network: { ip: sandbox.address },
      ...(network === "NODE" && { linux: { namespaces: { options: { network } } } }),
    };
  }

  async listPodSandbox(filter: PodSandboxFilter = {}): Promise<PodSandbox[]> {
    return [...this.#sandboxes.values()]
      .map(shownSandbox)
      .filter((sandbox) => matchesFilter(sandbox, filter));
  }

  async createContainer(sandboxId: string, config: ContainerConfig): Promise<string> {
    const sandbox = this.#sandbox(sandboxId);
    const image = this.#images.find(config.image.image);
    if (image === undefined)
      throw new RpcError("NOT_FOUND", `image "${config.image.image}" is not on the node`);
    const { name, attempt } = config.metadata;
    for (const other of this.#inside(sandboxId)) {
      const { metadata } = other.config;
      if (metadata.name === name && metadata.attempt === attempt) {
        throw new RpcError(
          "ALREADY_EXISTS",
          `name "${name}_${attempt}" is reserved for "${other.id}"`,
        );
      }
    }
    const id = this.#newId();
    const process = new ContainerProcess(this.#clock, image.program);
    this.#containers.set(id, { id, sandbox, config, image, process });
    return id;
  }

  async startContainer(id: string): Promise<void> {
    const { process, sandbox } = this.#container(id);
    if (process.state !== "created")
      throw new RpcError("FAILED_PRECONDITION", `container "${id}" is in ${states[process.state]}`);
    if (!sandbox.ready)
      throw new RpcError("FAILED_PRECONDITION", `sandbox "${sandbox.id}" is not ready`);
    process.start();
  }

  async stopContainer(id: string, timeout: number): Promise<void> {
    await this.#containers.get(id)?.process.stop(timeout);
  }

  async removeContainer(id: string): Promise<void> {
    this.#containers.get(id)?.process.kill();
    this.#containers.delete(id);
  }

  async listContainers(filter: ContainerFilter = {}): Promise<CRIContainer[]> {
    return [...this.#containers.values()]
      .map(shownContainer)
      .filter((container) => matchesFilter(container, filter));
  }

  async containerStatus(id: string): Promise<CRIContainerStatus> {
    const container = this.#container(id);
    const { podSandboxId: _, ...shown } = shownContainer(container);
    const { startedAt, finishedAt, exitCode } = container.process;
    return { ...shown, startedAt, finishedAt, exitCode };
  }

  async listImages(): Promise<CRIImage[]> {
    return this.#images.list().map(shownImage);
  }

  async imageStatus({ image }: ImageSpec): Promise<CRIImage | undefined> {
    const stored = this.#images.find(image);
    return stored && shownImage(stored);
  }

  async pullImage({ image }: ImageSpec): Promise<string> {
    const stored = this.#images.pull(image);
    if (stored === undefined) throw new RpcError("NOT_FOUND", `${image}: not found`);
    return stored.id;
  }

  async removeImage({ image }: ImageSpec): Promise<void> {
    const stored = this.#images.find(image);
    if (stored !== undefined) this.#images.remove(stored);
  }

  /** What runs on the node, for the trace. */
  show(): Json {
    return {
      sandboxes: [...this.#sandboxes.values()].map((sandbox) => ({
        id: sandbox.id,
        name: sandbox.config.metadata.name,
        state: sandbox.ready ? "ready" : "not ready",
        ip: sandbox.address,
      })),
      containers: [...this.#containers.values()].map(({ id, config, process, sandbox }) => ({
        id,
        name: config.metadata.name,
        image: config.image.image,
        state: process.state,
        ip: process.state === "running" ? sandbox.address : "",
        sandbox: sandbox.id,
      })),
    };
  }

  #inside(sandboxId: string): Container[] {
    return [...this.#containers.values()].filter(({ sandbox }) => sandbox.id === sandboxId);
  }

  #sandbox(id: string): Sandbox {
    const sandbox = this.#sandboxes.get(id);
    if (sandbox === undefined) throw new RpcError("NOT_FOUND", `sandbox "${id}": not found`);
    return sandbox;
  }

  #container(id: string): Container {
    const container = this.#containers.get(id);
    if (container === undefined) throw new RpcError("NOT_FOUND", `container "${id}": not found`);
    return container;
  }
}

const networkOf = ({ linux }: PodSandboxConfig) =>
  linux?.securityContext.namespaceOptions.network ?? "POD";

const nameOf = ({ metadata: { name, namespace, uid, attempt } }: PodSandboxConfig) =>
  `${name}_${namespace}_${uid}_${attempt}`;

function shownSandbox({ id, config, createdAt, ready }: Sandbox): PodSandbox {
  const { metadata, labels = {}, annotations = {} } = config;
  const state = ready ? "SANDBOX_READY" : "SANDBOX_NOTREADY";
  return { id, metadata, state, createdAt, labels, annotations };
}

function shownContainer({ id, sandbox, config, image, process }: Container): CRIContainer {
  const { metadata, labels = {}, annotations = {} } = config;
  return {
    id,
    podSandboxId: sandbox.id,
    metadata,
    image: config.image,
    imageRef: image.id,
    state: states[process.state],
    createdAt: process.createdAt,
    labels,
    annotations,
  };
}

function shownImage({ id, repoTags, repoDigests, user }: StoredImage): CRIImage {
  return { id, repoTags: [...repoTags], repoDigests: [...repoDigests], ...parseImageUser(user) };
}
