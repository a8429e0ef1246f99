import path from "node:path";
import { FileSnapshot } from "@/lib/content/files/snapshot";
import { sourceFiles } from "./project-files";

/** The content of some files and folders, which is read again only where it has changed. */
export class WatchedTree {
  readonly #root: string;
  readonly #names: readonly string[];
  readonly #isWatched: (file: string) => boolean;
  #snapshots: Map<string, FileSnapshot> | undefined;

  constructor(root: string, names: readonly string[], isWatched = (_file: string) => true) {
    this.#root = root;
    this.#names = names;
    this.#isWatched = isWatched;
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
    const current = new Map<string, FileSnapshot>();
    const listed = sourceFiles(this.#root, this.#names, { hidden: false });
    for (const file of listed.filter(this.#isWatched)) {
      const known = before?.get(file);
      current.set(file, known?.isCurrent() ? known : new FileSnapshot(path.join(this.#root, file)));
    }
    this.#snapshots = current;
    return (
      before?.size !== current.size || [...current].some(([file, one]) => before.get(file) !== one)
    );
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
