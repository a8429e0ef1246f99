import type { Variant } from "@/lib/contract/mission-variant";
import { freeBackupName, type WorkItems } from "@/lib/contract/work-items";
import { startingFiles } from "@/cluster/missions/starting-files";
import {
  keepFiles,
  keptFiles,
  unsavedFiles,
  omitFiles,
  type Files,
  type UnsavedFiles,
} from "./kept-files";

/** The changes that bring back a shipped manifest, and keep the edited text beside it. */
export function restoreManifest(name: string, files: Files, shipped: Files): Files {
  const original = shipped[name];
  const text = files[name];
  if (original === undefined || text === undefined || text === original) return {};
  return { [name]: original, [freeBackupName(name, files)]: text };
}

/** The files in the terminal. Those of an empty cluster are shared by all tabs, and those of a mission belong to its attempt. */
export class TerminalFiles {
  readonly #items: WorkItems | undefined;
  #shipped: Files = {};
  /** The items, unless the run keeps its files to itself in `#attemptFiles`. */
  #sharedItems: WorkItems | undefined;
  #attemptFiles: Files = {};
  /** Set during this tab's own write, which `watch` must not report. */
  #isWriting = false;
  /** The shipped files that a command has removed. The next cluster has them again. */
  #removed: string[] = [];
  /** The sandbox's files, while it replays a run that uses the shared ones. */
  #replayedFiles: Files | undefined;

  constructor(items: WorkItems | undefined) {
    this.#items = items;
  }

  get isLoaded(): boolean {
    return this.#items?.state().isLoaded ?? true;
  }

  /** The files that the sandbox starts with. */
  get shipped(): Files {
    return this.#shipped;
  }

  get unsaved(): UnsavedFiles | undefined {
    return this.#sharedItems && unsavedFiles(this.#sharedItems);
  }

  /**
   * @param isNew false for a resumed run. A new mission with only the standard files starts with
   *   the student's version of them
   * @param isCopy whether the run keeps its files to itself, even without a mission
   */
  begin(variant: Variant | undefined, isNew: boolean, isCopy = false): void {
    this.#shipped = startingFiles(variant);
    this.#removed = [];
    const isStandard =
      variant?.kind === "mission" &&
      variant.standardFiles &&
      Object.keys(variant.files).length === 0;
    this.#attemptFiles =
      isStandard && isNew && this.#items ? keptFiles(this.#items) : this.#shipped;
    this.#sharedItems = variant || isCopy ? undefined : this.#items;
    this.#replayedFiles = this.#sharedItems && !isNew ? this.#shipped : undefined;
  }

  /** A replay writes old texts again, which must not replace the shared files. */
  get isReplaying(): boolean {
    return this.#replayedFiles !== undefined;
  }

  noteReplayed(written: Files = {}, removed: readonly string[] = []): void {
    this.#replayedFiles = omitFiles({ ...this.#replayedFiles, ...written }, removed);
  }

  /** Returns the files that the replayed run has left in the sandbox. */
  endReplay(): Files {
    const replayed = this.#replayedFiles ?? {};
    this.#replayedFiles = undefined;
    const files = this.read();
    const unedited = Object.keys(files).filter((name) => files[name] === this.#shipped[name]);
    this.#removed = unedited.filter((name) => !Object.hasOwn(replayed, name));
    return replayed;
  }

  read(): Files {
    return this.#sharedItems
      ? omitFiles(keptFiles(this.#sharedItems), this.#removed)
      : this.#attemptFiles;
  }

  remove(names: readonly string[]): void {
    if (!this.#sharedItems) return void (this.#attemptFiles = omitFiles(this.#attemptFiles, names));
    this.#write(this.#sharedItems, Object.fromEntries(names.map((name) => [name, null])));
    this.#removed.push(...names.filter((name) => Object.hasOwn(this.#shipped, name)));
  }

  save(changed: Files): void {
    this.#removed = this.#removed.filter((name) => !Object.hasOwn(changed, name));
    if (this.#sharedItems) this.#write(this.#sharedItems, changed);
    else this.#attemptFiles = { ...this.#attemptFiles, ...changed };
  }

  /** Calls back when the files are loaded, a write has ended, or another tab has saved. Returns a function that stops it. */
  watch(onChange: () => void): () => void {
    return this.#items?.subscribe(() => this.#isWriting || onChange()) ?? (() => undefined);
  }

  #write(...change: Parameters<typeof keepFiles>): void {
    this.#isWriting = true;
    keepFiles(...change);
    this.#isWriting = false;
  }
}
