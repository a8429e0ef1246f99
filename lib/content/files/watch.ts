import path from "node:path";
import { processState } from "@/lib/config/process-state";
import { FileCache } from "./file-cache";
import { readPreviewFailures } from "./preview-failures";
import { projectRoot } from "./root";
import { watchFolders } from "./watch-folders";

/** `npm run dev` writes this file when it has rebuilt the labs. */
export const labsRebuiltFile = "build/sandbox/rebuilt";

const intervalMs = 500;

/** The files that pages have read, and the open pages that want to hear of edits to them. */
export class WatchedContent {
  readonly files: FileCache;
  readonly #listeners = new Set<() => void>();
  readonly #findsEdits: boolean;
  /** It starts at the time, so that an open page also refreshes after a restart. */
  #revision = Date.now();
  #stopWatching: (() => void) | undefined;

  /** @param findsEdits false if the owner calls {@link announce} after each edit */
  constructor(root: string, { findsEdits = true } = {}) {
    this.files = new FileCache(root);
    this.#findsEdits = findsEdits;
  }

  /** Grows with each edit that is noticed. */
  get revision(): number {
    return this.#revision;
  }

  /** Looks for edits now, and tells the open pages if there are any. */
  refresh(): void {
    const changed = this.files.refresh();
    // Reading these files puts them into the cache, so that the next refresh notices their change.
    this.files.file(labsRebuiltFile);
    readPreviewFailures(this.files);
    // A lab's manifest is written before its bundles, so pages wait for the end of the build.
    if (changed.some((name) => !name.startsWith("build/labs/"))) this.#notifyListeners();
  }

  /** Makes the open pages refresh, whether or not a file has changed. */
  announce(): void {
    this.files.refresh();
    this.#notifyListeners();
  }

  /** Calls back after each new revision. Returns a function that unsubscribes. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    if (this.#findsEdits) {
      const folders = ["content", "labs", path.dirname(labsRebuiltFile)].map((folder) =>
        path.join(/* turbopackIgnore: true */ this.files.root, folder),
      );
      this.#stopWatching ??= watchFolders(folders, intervalMs, () => this.refresh());
    }
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#stopWatching?.();
      this.#stopWatching = undefined;
    };
  }

  #notifyListeners(): void {
    this.#revision += 1;
    for (const listener of this.#listeners) listener();
  }
}

/** The one instance that pages and routes share. */
export function watchedContent(): WatchedContent {
  return (processState.watchedContent ??= new WatchedContent(projectRoot()));
}
