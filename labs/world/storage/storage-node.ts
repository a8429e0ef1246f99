import { RpcError, type Json, type MountPoint, type Mounter } from "@reconcile/api";
import type { DiskCloud, DiskContents } from "./disk-cloud";

/** A folder with all below it: on a disk, or on the node's own. */
interface Tree {
  readonly contents: DiskContents;
  readonly at: string;
}

interface Mount extends MountPoint {
  readonly tree: Tree;
}

const devices = "/dev/disk/by-id/";
const below = (path: string, folder: string) => path === folder || path.startsWith(`${folder}/`);

/** Folders and mounts of one node. They outlive every process on it. */
export class StorageNode implements Mounter {
  readonly name: string;
  /** The node's own disk: what is written to a folder where nothing is mounted. */
  readonly own: DiskContents = { format: "ext4", fsBytes: 100 * 2 ** 30, files: new Map() };
  readonly #cloud: DiskCloud;
  readonly #folders = new Set<string>();
  #mounts: Mount[] = [];

  constructor(cloud: DiskCloud, name: string) {
    this.name = name;
    this.#cloud = cloud;
    cloud.addNode(name, this);
  }

  /** Whether something of a disk is mounted. */
  uses(diskId: string): boolean {
    const disk = this.#cloud.diskAt(diskId, this.name);
    return this.#mounts.some(({ tree }) => tree.contents === disk?.contents);
  }

  async findDevice(volumeId: string): Promise<string | undefined> {
    return this.#cloud.diskAt(volumeId, this.name) && devices + volumeId;
  }

  async getDiskFormat(device: string): Promise<string | undefined> {
    return this.#disk(device).contents.format;
  }

  async format(device: string, fsType: string): Promise<void> {
    const { contents, sizeBytes } = this.#disk(device);
    contents.files.clear();
    contents.format = fsType;
    contents.fsBytes = sizeBytes;
  }

  async resize(device: string): Promise<void> {
    const { contents, sizeBytes } = this.#disk(device);
    contents.fsBytes = sizeBytes;
  }

  async usage(path: string): Promise<{ totalBytes: number; usedBytes: number }> {
    const { fsBytes, files } = this.#tree(path).contents;
    let usedBytes = 0;
    for (const text of files.values()) usedBytes += text.length;
    return { totalBytes: fsBytes, usedBytes };
  }

  async list(): Promise<MountPoint[]> {
    return this.#mounts.map(({ device, path, opts }) => ({ device, path, opts }));
  }

  async mount(device: string, path: string, opts: readonly string[]): Promise<void> {
    if (!this.exists(path)) throw new RpcError("INTERNAL", `mount: ${path}: no such folder`);
    const bare = device.startsWith(devices);
    if (bare && !opts.includes("bind") && this.#disk(device).contents.format === undefined)
      throw new RpcError("INTERNAL", `mount: ${device} has no file system`);
    const tree = bare ? { contents: this.#disk(device).contents, at: "" } : this.#tree(device);
    this.#mounts.push({ device, path, opts, tree });
  }

  async unmount(path: string): Promise<void> {
    const last = this.#mounts.findLast((mount) => mount.path === path);
    if (last === undefined) throw new RpcError("INTERNAL", `umount: ${path}: not mounted`);
    this.#mounts = this.#mounts.filter((mount) => mount !== last);
  }

  async makeDir(path: string): Promise<void> {
    this.#folders.add(path);
  }

  async removeDir(path: string): Promise<void> {
    if (this.#mounts.some((mount) => mount.path === path))
      throw new RpcError("INTERNAL", `rmdir: ${path}: device or resource busy`);
    this.#folders.delete(path);
  }

  exists(path: string): boolean {
    return this.#folders.has(path);
  }

  /** Folders at which nothing is mounted. */
  get emptyFolders(): string[] {
    return [...this.#folders].filter((path) => !this.#mounts.some((mount) => mount.path === path));
  }

  /** What a program on the node does with a file. */
  write(path: string, text: string): void {
    const { contents, at } = this.#tree(path);
    contents.files.set(at, text);
  }

  read(path: string): string | undefined {
    const { contents, at } = this.#tree(path);
    return contents.files.get(at);
  }

  /** Returns the files of the disk that a path leads to, and the path among them. */
  resolve(path: string): { readonly files: Map<string, string>; readonly path: string } {
    const { contents, at } = this.#tree(path);
    return { files: contents.files, path: at };
  }

  /** For the trace. */
  show(): Json {
    return {
      mounts: this.#mounts.map(({ device, path, opts }) => ({ device, path, opts })),
      folders: this.emptyFolders,
    };
  }

  #disk(device: string): NonNullable<ReturnType<DiskCloud["diskAt"]>> {
    const disk = this.#cloud.diskAt(device.slice(devices.length), this.name);
    if (disk === undefined) throw new RpcError("INTERNAL", `${device}: no such device`);
    return disk;
  }

  /** Where a path leads: the deepest mount above it counts, and of several at one place the last. */
  #tree(path: string): Tree {
    let nearest: Mount | undefined;
    for (const mount of this.#mounts) {
      if (below(path, mount.path) && mount.path.length >= (nearest?.path.length ?? 0))
        nearest = mount;
    }
    if (nearest === undefined) return { contents: this.own, at: path };
    const { tree, path: at } = nearest;
    return { contents: tree.contents, at: tree.at + path.slice(at.length) };
  }
}
