import {
  DockerError,
  type Clock,
  type DockerClient,
  type DockerContainer,
  type DockerContainerConfig,
  type DockerImage,
  type DockerListOptions,
  type Json,
} from "@reconcile/api";
import { ContainerProcess } from "./container-process";
import { ImageStore, repositoryOf, withTag, type OfferedImage, type StoredImage } from "./images";
import { AddressPool, hasLabels, idMaker } from "./node-parts";

interface Container {
  readonly id: string;
  readonly name: string;
  readonly config: DockerContainerConfig;
  readonly imageId: string;
  readonly process: ContainerProcess;
  /** Its own; a container that shares a network has none. */
  address: string;
}

const shares = "container:";

/**
 * An engine that behaves like Docker's where an adapter for the kubelet would notice: there are no pods, a container can share the network of another,
 * `docker ps` leaves out what has ended, and stopping what does not run is fine while an unknown id is a 404. Images in use can be removed.
 */
export class DockerEngine implements DockerClient {
  readonly #clock: Clock;
  readonly #images: ImageStore;
  readonly #containers = new Map<string, Container>();
  readonly #addresses = new AddressPool();
  readonly #newId = idMaker(1);

  /** @param present images that are on the node already */
  constructor(clock: Clock, registry: readonly OfferedImage[], present: readonly string[] = []) {
    this.#clock = clock;
    this.#images = new ImageStore(registry);
    for (const image of present) this.#images.pull(image);
  }

  async createContainer(name: string, config: DockerContainerConfig): Promise<string> {
    const image = this.#imageOf(config.image);
    const other = [...this.#containers.values()].find((one) => one.name === name);
    if (other !== undefined) {
      throw new DockerError(
        409,
        `Conflict. The container name "/${name}" is already in use by container "${other.id}".`,
      );
    }
    const shared = sharedBy(config);
    if (shared !== undefined) this.#find(shared);
    const id = this.#newId();
    const process = new ContainerProcess(this.#clock, image.program);
    this.#containers.set(id, { id, name, config, imageId: image.id, process, address: "" });
    return id;
  }

  async startContainer(id: string): Promise<void> {
    const container = this.#find(id);
    if (container.process.state === "running") return;
    const shared = sharedBy(container.config);
    if (shared === undefined) container.address = this.#addresses.take();
    else if (this.#containers.get(shared)?.process.state !== "running")
      throw new DockerError(409, `cannot join network of a non running container: ${shared}`);
    container.process.start();
  }

  async stopContainer(id: string, timeout: number): Promise<void> {
    await this.#find(id).process.stop(timeout);
    this.#release(id);
  }

  async removeContainer(id: string, { force = false } = {}): Promise<void> {
    const { process, name } = this.#find(id);
    if (process.state === "running" && !force) {
      throw new DockerError(
        409,
        `cannot remove container "/${name}": container is running: stop the container before removing or force remove`,
      );
    }
    process.kill();
    this.#release(id);
    this.#containers.delete(id);
  }

  async inspectContainer(id: string): Promise<DockerContainer> {
    return this.#shown(this.#find(id));
  }

  async listContainers({ all = false, labels }: DockerListOptions = {}): Promise<
    DockerContainer[]
  > {
    return [...this.#containers.values()]
      .map((container) => this.#shown(container))
      .filter(
        (container) =>
          (all || container.state === "running") && hasLabels(container.labels, labels),
      );
  }

  async pullImage(image: string): Promise<void> {
    if (this.#images.pull(image) === undefined)
      throw new DockerError(404, `manifest for ${withTag(image)} not found: manifest unknown`);
  }

  async inspectImage(image: string): Promise<DockerImage> {
    return shownImage(this.#imageOf(image));
  }

  async listImages(): Promise<DockerImage[]> {
    return this.#images.list().map(shownImage);
  }

  async removeImage(name: string): Promise<void> {
    const image = this.#imageOf(name);
    const names = [...image.repoTags, ...image.repoDigests];
    if (name === image.id) {
      if (new Set(names.map(repositoryOf)).size > 1) {
        throw new DockerError(
          409,
          `conflict: unable to delete ${name} (must be forced) - image is referenced in multiple repositories`,
        );
      }
      return this.#images.remove(image);
    }
    const ref = withTag(name);
    image.repoTags.delete(ref);
    // With its last tag a repository loses the digest, too.
    const repository = repositoryOf(ref);
    if (![...image.repoTags].some((tag) => repositoryOf(tag) === repository))
      image.repoDigests.delete(`${repository}@${image.id}`);
    if (image.repoTags.size + image.repoDigests.size === 0) this.#images.remove(image);
  }

  /** What runs on the node, for the trace. */
  show(): Json {
    const containers = [...this.#containers.values()].map((container) => {
      const { id, name, image, state, ipAddress } = this.#shown(container);
      const sandbox = sharedBy(container.config);
      return {
        id,
        name,
        image,
        state,
        ip: ipAddress,
        ...(sandbox === undefined ? {} : { sandbox }),
      };
    });
    return { containers };
  }

  #find(id: string): Container {
    const container = this.#containers.get(id);
    if (container === undefined) throw new DockerError(404, `No such container: ${id}`);
    return container;
  }

  #imageOf(name: string): StoredImage {
    const image = this.#images.find(name);
    if (image === undefined) throw new DockerError(404, `No such image: ${withTag(name)}`);
    return image;
  }

  #release(id: string): void {
    const container = this.#containers.get(id);
    if (container === undefined || container.address === "") return;
    this.#addresses.give(container.address);
    container.address = "";
  }

  #shown({ id, name, config, imageId, process, address }: Container): DockerContainer {
    const shared = sharedBy(config);
    const running = process.state === "running";
    return {
      id,
      name,
      image: config.image,
      imageId,
      state: process.state,
      exitCode: process.exitCode,
      createdAt: process.createdAt,
      startedAt: process.startedAt,
      finishedAt: process.finishedAt,
      labels: { ...config.labels },
      networkMode: config.networkMode ?? "bridge",
      ipAddress: !running
        ? ""
        : shared === undefined
          ? address
          : (this.#containers.get(shared)?.address ?? ""),
    };
  }
}

/** The container whose network this one shares. */
function sharedBy({ networkMode = "" }: DockerContainerConfig): string | undefined {
  return networkMode.startsWith(shares) ? networkMode.slice(shares.length) : undefined;
}

function shownImage({ id, repoTags, repoDigests, user }: StoredImage): DockerImage {
  return { id, repoTags: [...repoTags], repoDigests: [...repoDigests], user };
}
