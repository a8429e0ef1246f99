import { type Dirent, readdirSync, type Stats, statSync } from "node:fs";
import path from "node:path";
import { isMissing } from "@/lib/content/files/files";
import { FileSnapshot } from "@/lib/content/files/snapshot";
import { isOutput } from "./project-files";

/** The content of some files and folders, which is read again only where it has changed. */
export class WatchedTree {
  readonly #root: string;
  readonly #names: readonly string[];
  readonly #matters: (file: string) => boolean;
  #snapshots: Map<string, FileSnapshot> | undefined;

  constructor(root: string, names: readonly string[], matters = (_file: string) => true) {
    this.#root = root;
    this.#names = names;
    this.#matters = matters;
  }

  /** As of the last {@link refresh}. A file keeps its buffer while it is unchanged. */
  get files(): Map<string, Buffer> {
    const all = [...(this.#snapshots ?? [])];
    return new Map(all.flatMap(([file, { bytes }]) => (bytes ? [[file, bytes] as const] : [])));
  }

  /** Whether a file was added, removed or changed. True the first time, and after a failure. */
  refresh(): boolean {
    const before = this.#snapshots;
    this.#snapshots = undefined;
    const now = new Map<string, FileSnapshot>();
    for (const file of filesOf(this.#root, this.#names).filter(this.#matters)) {
      const known = before?.get(file);
      now.set(file, known?.isCurrent() ? known : new FileSnapshot(path.join(this.#root, file)));
    }
    this.#snapshots = now;
    return before?.size !== now.size || [...now].some(([file, one]) => before.get(file) !== one);
  }

  /** Like {@link refresh}, but it waits out a file that cannot be read, such as a locked one. */
  hasChanged(): boolean {
    try {
      return this.refresh();
    } catch {
      return false;
    }
  }
}

/** The named files, and those below the named folders. It follows links, and skips output and hidden files. */
export function filesOf(root: string, names: readonly string[]): string[] {
  const found: string[] = [];
  function add(name: string, listed?: Dirent): void {
    const place = `${root}/${name}`;
    try {
      const kind: Dirent | Stats = !listed || listed.isSymbolicLink() ? statSync(place) : listed;
      if (kind.isFile()) found.push(name);
      if (!kind.isDirectory()) return;
      for (const entry of readdirSync(place, { withFileTypes: true }))
        if (!entry.name.startsWith(".") && !isOutput(`${name}/${entry.name}`))
          add(`${name}/${entry.name}`, entry);
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }
  for (const name of names) add(name);
  return found;
}
