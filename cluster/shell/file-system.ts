import { CommandError, limited } from "./process";

/** File contents by absolute path within a volume. The path of an empty directory ends with a slash. */
export type Files = Map<string, string>;

/** The part of {@link Files} that a file system uses. */
export interface FileStore extends Pick<Files, "get" | "has" | "delete" | "size"> {
  keys(): Iterable<string>;
  set(path: string, text: string): unknown;
}

export interface Mount {
  readonly path: string;
  readonly files: FileStore;
  /** The file or directory of the volume that is mounted, such as `/logs`. The whole volume if absent. */
  readonly subPath?: string;
  readonly isReadOnly: boolean;
}

const maxFiles = 1_000;

/** Resolves `.`, `..` and a relative path. The root is the empty string. */
export function absolutePath(directory: string, path: string): string {
  const parts: string[] = [];
  for (const part of (path.startsWith("/") ? path : `${directory}/${path}`).split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return parts.map((part) => `/${part}`).join("");
}

const isWithin = (path: string, directory: string) =>
  path === directory || path.startsWith(`${directory}/`);

/** A container's files: its own, with volumes mounted over them. All paths come from {@link absolutePath}. */
export class FileSystem {
  /** The longest path first. */
  readonly #mounts: readonly Mount[];
  /** The outputs of `<(…)` for the commands that are running. */
  readonly #descriptors = new Map<string, string>();
  readonly #onChange: () => void;

  /** @param mounts one of them at the root */
  constructor(mounts: readonly Mount[], onChange = () => {}) {
    this.#onChange = onChange;
    this.#mounts = [...mounts].sort((a, b) => b.path.length - a.path.length);
  }

  /** The same files, for a process whose writes are reported. */
  observed(onChange: () => void): FileSystem {
    return new FileSystem(this.#mounts, onChange);
  }

  /** Undefined unless the path is a file. */
  read(path: string): string | undefined {
    if (path === "/dev/null") return "";
    const { mount, key } = this.#locate(path);
    return this.#descriptors.get(path) ?? mount.files.get(key);
  }

  /** Makes a text readable under /dev/fd until {@link close} is called, and returns its path. */
  open(text: string): string {
    let number = 63;
    while (this.#descriptors.has(`/dev/fd/${number}`)) number++;
    this.#descriptors.set(`/dev/fd/${number}`, text);
    return `/dev/fd/${number}`;
  }

  close(path: string): void {
    this.#descriptors.delete(path);
  }

  /** The names in a directory, sorted. Undefined unless the path is a directory. */
  list(path: string): string[] | undefined {
    if (this.read(path) !== undefined) return undefined;
    const { mount, key } = this.#locate(path);
    const below = (paths: readonly string[], directory: string) =>
      paths
        .filter((one) => isWithin(one, directory))
        .map((one) => one.slice(directory.length + 1).split("/")[0]!);
    const mountPoints = this.#mounts.map((one) => one.path);
    const names = [...below([...mount.files.keys()], key), ...below(mountPoints, path)];
    return names.length > 0 ? [...new Set(names)].filter(Boolean).sort() : undefined;
  }

  exists(path: string): boolean {
    return this.read(path) !== undefined || this.list(path) !== undefined;
  }

  write(path: string, text: string): void {
    if (path === "/dev/null") return;
    if (this.list(path)) throw new CommandError(`can't create ${path || "/"}: Is a directory`);
    if (!this.list(absolutePath(path, "..")))
      throw new CommandError(`can't create ${path}: nonexistent directory`);
    this.#create(path, "", limited(text));
  }

  makeDirectory(path: string): void {
    this.#create(path, "/", "");
  }

  /** Removes a file, or a directory with its contents. */
  remove(path: string): void {
    const { mount, key } = this.#writable(path, "remove");
    for (const one of [...mount.files.keys()]) if (isWithin(one, key)) mount.files.delete(one);
    this.#onChange();
  }

  #create(path: string, suffix: string, text: string): void {
    const { mount, key } = this.#writable(path, "create");
    if (mount.files.size >= maxFiles && !mount.files.has(key))
      throw new CommandError(`can't create ${path}: No space left on device`);
    mount.files.set(key + suffix, text);
    this.#onChange();
  }

  #writable(path: string, verb: string): { mount: Mount; key: string } {
    const place = this.#locate(path);
    if (place.mount.isReadOnly)
      throw new CommandError(`can't ${verb} ${path}: Read-only file system`);
    return place;
  }

  #locate(path: string): { mount: Mount; key: string } {
    const mount = this.#mounts.find((one) => isWithin(path, one.path))!;
    return { mount, key: (mount.subPath ?? "") + path.slice(mount.path.length) };
  }
}
