import {
  RpcError,
  type Clock,
  type CloudDisk,
  type CloudDisks,
  type CloudSnapshot,
  type Json,
} from "@reconcile/api";

/** What is on a disk: a file system, once it has been formatted, and its files by path. */
export interface DiskContents {
  format?: string;
  /** Size of the file system, which does not grow with its disk. */
  fsBytes: number;
  readonly files: Map<string, string>;
}

interface Disk extends CloudDisk {
  sizeBytes: number;
  performance: CloudDisk["performance"];
  attachments: CloudDisk["attachments"];
  readonly contents: DiskContents;
}

interface Snapshot extends CloudSnapshot {
  readonly contents: DiskContents;
}

/** A node as the cloud needs it: to tell when a disk is torn out from under a mount. */
interface AttachedNode {
  uses(diskId: string): boolean;
}

export interface DiskCloudOptions {
  /** How many disks a node can have at a time. */
  readonly disksPerNode?: number;
}

/** What all disks together may have: 1 PiB. */
const quota = 2 ** 50;

const copyOf = (contents: DiskContents): DiskContents => ({
  ...contents,
  files: new Map(contents.files),
});

/** A cloud's disks. It does what it is told, also what is unwise, and keeps a list of the {@link accidents}. */
export class DiskCloud implements CloudDisks {
  /** Disks that were detached while they were mounted: what was not written yet is lost. */
  readonly accidents: string[] = [];
  /** Disks that two nodes have had at the same time. Most file systems do not survive that. */
  readonly shared = new Set<string>();
  readonly disksPerNode: number;
  readonly #clock: Pick<Clock, "now">;
  readonly #nodes = new Map<string, AttachedNode>();
  readonly #disks = new Map<string, Disk>();
  readonly #snapshots = new Map<string, Snapshot>();
  #made = 0;

  constructor(clock: Pick<Clock, "now">, { disksPerNode = 24 }: DiskCloudOptions = {}) {
    this.#clock = clock;
    this.disksPerNode = disksPerNode;
  }

  addNode(name: string, node: AttachedNode): void {
    this.#nodes.set(name, node);
  }

  /** The machine is no more, and gives its disks back. */
  removeNode(name: string): void {
    this.#nodes.delete(name);
    for (const disk of this.#disks.values())
      disk.attachments = disk.attachments.filter(({ node }) => node !== name);
  }

  /** A disk that is attached to the node, with what is on it. */
  diskAt(diskId: string, node: string): Readonly<Pick<Disk, "contents" | "sizeBytes">> | undefined {
    const disk = this.#disks.get(diskId);
    return disk?.attachments.some((each) => each.node === node) ? disk : undefined;
  }

  /** Returns what is on a disk, whether it is attached or not. */
  contentsOf(diskId: string): DiskContents | undefined {
    return this.#disks.get(diskId)?.contents;
  }

  async listDisks(): Promise<CloudDisk[]> {
    return [...this.#disks.values()].map(shown);
  }

  async getDisk(id: string): Promise<CloudDisk | undefined> {
    const disk = this.#disks.get(id);
    return disk && shown(disk);
  }

  async createDisk(
    name: string,
    { sizeBytes, sourceId, tags = {}, performance = {} }: Parameters<CloudDisks["createDisk"]>[1],
  ): Promise<CloudDisk> {
    for (const disk of this.#disks.values()) {
      if (disk.name === name)
        throw new RpcError("ALREADY_EXISTS", `the name ${name} is taken by ${disk.id}`);
    }
    if (sizeBytes > (await this.freeBytes()))
      throw new RpcError("RESOURCE_EXHAUSTED", "no room for another disk");
    const contents =
      sourceId === undefined
        ? { files: new Map<string, string>(), fsBytes: 0 }
        : copyOf((this.#disks.get(sourceId) ?? this.#snapshot(sourceId)).contents);
    const id = `vol-${++this.#made}`;
    const source = sourceId === undefined ? {} : { sourceId };
    const made = { id, name, sizeBytes, ...source, tags, performance };
    const disk: Disk = { ...made, attachments: [], contents };
    this.#disks.set(id, disk);
    return shown(disk);
  }

  async deleteDisk(id: string): Promise<void> {
    const [attachment] = this.#disk(id).attachments;
    if (attachment !== undefined)
      throw new RpcError("FAILED_PRECONDITION", `${id} is attached to ${attachment.node}`);
    this.#disks.delete(id);
  }

  async resizeDisk(id: string, sizeBytes: number): Promise<void> {
    const disk = this.#disk(id);
    disk.sizeBytes = Math.max(disk.sizeBytes, sizeBytes);
  }

  async setPerformance(id: string, performance: Readonly<Record<string, string>>): Promise<void> {
    const disk = this.#disk(id);
    disk.performance = { ...disk.performance, ...performance };
  }

  async freeBytes(): Promise<number> {
    let free = quota;
    for (const { sizeBytes } of this.#disks.values()) free -= sizeBytes;
    return free;
  }

  async listNodes(): Promise<string[]> {
    return [...this.#nodes.keys()];
  }

  async attachDisk(
    id: string,
    node: string,
    tags: Readonly<Record<string, string>> = {},
  ): Promise<void> {
    const disk = this.#disk(id);
    if (!this.#nodes.has(node)) throw new RpcError("NOT_FOUND", `no node ${node}`);
    if (disk.attachments.some((each) => each.node === node))
      throw new RpcError("ALREADY_EXISTS", `${id} is attached to ${node}`);
    const there = [...this.#disks.values()].filter(({ attachments }) =>
      attachments.some((each) => each.node === node),
    );
    if (there.length >= this.disksPerNode)
      throw new RpcError("RESOURCE_EXHAUSTED", `${node} has ${there.length} disks already`);
    if (disk.attachments.length > 0) this.shared.add(id);
    disk.attachments = [...disk.attachments, { node, tags }];
  }

  async detachDisk(id: string, node: string): Promise<void> {
    const disk = this.#disk(id);
    if (!disk.attachments.some((each) => each.node === node))
      throw new RpcError("NOT_FOUND", `${id} is not attached to ${node}`);
    if (this.#nodes.get(node)?.uses(id)) this.accidents.push(`${id} on ${node}`);
    disk.attachments = disk.attachments.filter((each) => each.node !== node);
  }

  async listSnapshots(): Promise<CloudSnapshot[]> {
    return [...this.#snapshots.values()].map(({ contents: _, ...snapshot }) => snapshot);
  }

  async createSnapshot(name: string, diskId: string): Promise<CloudSnapshot> {
    for (const other of this.#snapshots.values()) {
      if (other.name === name)
        throw new RpcError("ALREADY_EXISTS", `the name ${name} is taken by ${other.id}`);
    }
    const { sizeBytes, contents } = this.#disk(diskId);
    const createdAt = this.#clock.now();
    const snapshot = { id: `snap-${++this.#made}`, name, diskId, sizeBytes, createdAt };
    this.#snapshots.set(snapshot.id, { ...snapshot, contents: copyOf(contents) });
    return snapshot;
  }

  async deleteSnapshot(id: string): Promise<void> {
    this.#snapshot(id);
    this.#snapshots.delete(id);
  }

  /** For the trace. */
  show(): Json {
    return {
      disks: [...this.#disks.values()].map(({ id, name, sizeBytes, attachments }) => ({
        id,
        name,
        sizeBytes,
        nodes: attachments.map(({ node }) => node),
      })),
      accidents: [...this.accidents],
    };
  }

  #disk(id: string): Disk {
    const disk = this.#disks.get(id);
    if (disk === undefined) throw new RpcError("NOT_FOUND", `no disk ${id}`);
    return disk;
  }

  #snapshot(id: string): Snapshot {
    const snapshot = this.#snapshots.get(id);
    if (snapshot === undefined) throw new RpcError("NOT_FOUND", `no snapshot ${id}`);
    return snapshot;
  }
}

function shown({ contents: _, ...disk }: Disk): CloudDisk {
  return disk;
}
