import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import type { DraftText, KeptCopy, KeptWhy, StorageProblem } from "@/lib/contract/work";
import { joinLineages, type Lineage } from "../lineage";
import { newWriter } from "./device";
import { convertDraftRecord } from "./draft-conversion";
import {
  compareVersions,
  mergeVersions,
  overruleTab,
  rankTabs,
  stampEdit,
  type Version,
  versionOf,
} from "./draft-version";
import type { AccountVersion } from "./drafts-in-account";
import { DraftWriter, encodeCopy } from "./drafts-on-device";
import { type DraftWrite, type Storage, storageProblem, type Stores } from "./storage";
import { type UnloadBuffer, unloadBuffer } from "./unload-buffer";

interface Options {
  readonly owner: string | null;
  readonly lab: string;
  readonly device: string;
  /** This callback runs when a version from elsewhere replaces the text in the editor. */
  readonly onReplaced?: (files: SourceFiles) => void;
}

/** The version that a page shows, and its exchange with the storage that all tabs share. */
export class LocalDraft {
  /** The version in the editor. */
  editorVersion: Version | undefined;
  /** The database's record, as last read or written. */
  record: Stores["drafts"] | undefined;
  /** The reason why the last {@link store} failed. */
  problem: StorageProblem | undefined;
  /** The name under which this page stamps edits. Each of them builds on the one before it. */
  #writer: string;
  /** The replaced texts that the history does not have yet, by key. */
  readonly #pendingCopies = new Map<string, Stores["kept"]>();
  readonly #options: Options;
  readonly #buffer: UnloadBuffer;
  readonly #database: DraftWriter;

  constructor(options: Options) {
    this.#options = options;
    this.#writer = newWriter(options.device);
    this.#buffer = unloadBuffer(options.owner, options.lab);
    this.#database = new DraftWriter(options.lab);
  }

  /** The version in the database. */
  get stored(): Version | undefined {
    return this.record && versionOf(this.record);
  }

  get isStored(): boolean {
    return compareVersions(this.editorVersion, this.stored) === "same";
  }

  /** Makes a new version on top of the editor's, and of the `overruled` one if there is any. */
  edit({ files, starter = this.editorVersion?.starter }: DraftText, overruled?: Lineage): void {
    const lineage = joinLineages(this.editorVersion?.lineage, overruled);
    const baseRevision = this.editorVersion?.baseRevision;
    const version = { files, starter, lineage, baseRevision, savedAt: Date.now() };
    this.editorVersion = stampEdit(version, this.#writer);
  }

  /** Puts the result of a merge into the editor. */
  show(next: Version): void {
    const previous = this.editorVersion;
    const isSameText = sameFiles(previous?.files, next.files);
    // A stored text gets its copy from the tab that overwrites it.
    if (previous && !isSameText && !this.isStored) this.keepCopy(previous, "edit");
    this.editorVersion = next;
    if (isSameText && sameFiles(previous?.starter, next.starter)) return;
    this.#options.onReplaced?.(next.files);
  }

  /** Adds a text to the history with the next {@link store}. */
  keepCopy({ files, savedAt }: Omit<KeptCopy, "why">, why: KeptWhy, browser?: string): void {
    const copy = encodeCopy(this.#options.lab, { files, savedAt, why, browser });
    this.#pendingCopies.set(copy.id, copy);
  }

  /** Puts the editor's version into the unload buffer, because the page may close before a write. */
  writeBuffer(): void {
    if (!this.editorVersion) return;
    const { savedAt: at, ...fields } = versionOf(this.editorVersion);
    const snapshots = [...this.#pendingCopies.values()].filter(({ why }) => why !== "edit");
    const replaced = snapshots.map(({ files, why, savedAt }) => ({ files, why, at: savedAt }));
    this.#buffer.keep({ ...fields, at, replaced, isStamped: true });
  }

  /**
   * Merges the editor's version with the unload buffers and the database, and writes the result.
   * Returns the records that were written. A failure sets {@link problem}.
   */
  async store(storage: Storage, account?: AccountVersion): Promise<DraftWrite> {
    try {
      // A buffer from before 1.1 builds on the revision that the record names.
      this.record ??= await storage.get("drafts", this.#options.lab).catch(() => undefined);
      // A page empties its buffer after it has written the record, so they are read in this order.
      this.#readBuffers();
      // Most calls have nothing to write, and a full disk can still be read.
      const { draft } = this.#mergeRecord(await storage.get("drafts", this.#options.lab), account);
      const hasChanges = draft !== undefined || this.#pendingCopies.size > 0;
      const written = hasChanges
        ? await this.#database.write(storage, (record) => this.#mergeRecord(record, account))
        : {};
      if (storage.kind === "memory") throw new Error("The browser refuses to store data.");
      this.problem = undefined;
      this.record = written.draft ?? this.record;
      for (const { id } of written.copies ?? []) this.#pendingCopies.delete(id);
      if (this.isStored) this.#buffer.forget();
      return written;
    } catch (error) {
      this.problem = storageProblem(error);
      if (storage.kind === "memory") this.record = undefined;
      return {};
    }
  }

  #readBuffers(): void {
    for (const { at, replaced = [], ...fields } of this.#buffer.find()) {
      const base = this.record?.base;
      const version = convertDraftRecord({ ...fields, base, savedAt: at }, this.#options.device);
      this.#receive(version);
      this.keepCopy(version, "edit");
      for (const copy of replaced) this.keepCopy({ ...copy, savedAt: copy.at }, copy.why);
    }
  }

  /** Merges a version from this browser's storage into the editor's. */
  #receive(other: Version): void {
    const merged = mergeVersions(this.editorVersion, other);
    if (merged) return this.show(merged);
    const { device } = this.#options;
    const [winner, loser] = rankTabs(this.editorVersion!, other, device);
    this.keepCopy(loser, "conflict");
    // This page's next edit may not build on its last one.
    if (winner === other) this.#writer = newWriter(device);
    // Without storage, tabs can drift far apart, so the account treats them like two devices.
    this.show(this.problem ? winner : overruleTab(winner, loser, device));
  }

  /** Merges the database's record into the editor's version. Returns the records that it lacks. */
  #mergeRecord(record: Stores["drafts"] | undefined, account?: AccountVersion): DraftWrite {
    const { lab } = this.#options;
    const stored = record && versionOf(record);
    if (stored) this.#receive(stored);
    this.record = record;
    const { editorVersion } = this;
    if (!editorVersion) return {};

    const copies = [...this.#pendingCopies.values()];
    const synced = compareVersions(editorVersion, account) === "same";
    const lacksSyncMark = synced && !record?.synced;
    if (this.isStored && !lacksSyncMark) return { copies };

    // The overwritten text goes into the history, because another tab may still be showing it.
    const isKept = [editorVersion, ...copies].some(({ files }) => sameFiles(files, stored?.files));
    if (stored && !isKept) copies.push(encodeCopy(lab, { ...stored, why: "edit" }));
    const base = account?.revision ?? record?.base ?? 0;
    return { draft: { ...versionOf(editorVersion), lab, base, synced }, copies };
  }
}
