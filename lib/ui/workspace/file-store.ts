import { Listeners } from "@/lib/browser/store";
import { sameFiles, type SourceFiles } from "@/lib/contract/report";
import {
  editedFiles,
  filterFiles,
  type StarterChanges,
  starterChanges,
  type StarterHashes,
  toUnixLines,
} from "@/lib/contract/starter-changes";
import type { DraftText } from "@/lib/contract/work";

export type ReplaceReason = "reset" | "format" | "restore" | "elsewhere";

/** The last replacement of whole files, which can be undone. */
export interface Replaced {
  readonly why: ReplaceReason;
  /** The previous texts of the files that it changed. */
  readonly before: SourceFiles;
}

export interface FileStore {
  get(): SourceFiles;
  /** One file as it is read: the comments of a given one are in the reader's language, line for line. */
  shown(path: string): string;
  /** Shows other texts of read-only files. That is no edit, so listeners are not called. */
  showGiven(texts: SourceFiles): void;
  /** Stored files as the store would hold them, so that they can be compared with {@link get}. */
  fit(files: SourceFiles): SourceFiles;
  /** Shows a stored draft, which may be of an earlier version of the lab. */
  open(draft: DraftText): void;
  /** The draft to store. It keeps the {@link changes} until the student has dismissed them. */
  draft(): DraftText;
  changes(): StarterChanges;
  dismissChanges(): void;
  /** The paths in these versions that are not given files, including those that the lab no longer has. */
  ownPaths(...versions: SourceFiles[]): string[];
  /** Changes one file while the student types. */
  edit(path: string, text: string): void;
  /** Several files at once. What they replace can be brought back with {@link undo} until the next replacement. */
  replace(files: SourceFiles, why: ReplaceReason): void;
  /** Brings back what the last replacement took away. Files that it did not change stay as they are. */
  undo(): void;
  replaced(): Replaced | undefined;
  /** Accepts the last replacement, so that its undo is no longer offered. */
  settle(): void;
  subscribe(listener: () => void): () => void;
}

/** The part of the file store that the editors use. */
export type EditorFiles = Pick<FileStore, "get" | "shown" | "edit" | "subscribe">;

const noChanges: StarterChanges = { removed: {}, earlier: {} };

/**
 * Holds the current text of a lab's files. Editors, runs and drafts all read it from here. Only
 * files that `starter` names exist; read-only ones always hold the starter's text, whatever an older draft says.
 *
 * @param given texts to show of read-only files
 * @param starterHashes identify the stored files that were never edited, which get today's text in the reader's language
 */
export function createFileStore(
  starter: SourceFiles,
  readonly: ReadonlySet<string>,
  given: SourceFiles = {},
  starterHashes: StarterHashes = {},
): FileStore {
  const listeners = new Listeners();
  const currentStarter = fit({});
  let files = currentStarter;
  let shownGiven = given;
  let changes = noChanges;
  /** The starter of the draft that was opened. */
  let openedStarter: SourceFiles = {};
  let replaced: Replaced | undefined;
  /** The texts that today's starter replaced, each with the earlier starter that it began from. */
  const outdated = new Map<string, { text: string | undefined; starter: string }>();

  function fit(from: SourceFiles): SourceFiles {
    const edited = editedFiles({ files: from }, starterHashes);
    return Object.fromEntries(
      Object.entries(starter).map(([path, text]) => [
        path,
        toUnixLines(readonly.has(path) ? text : (edited[path] ?? text)),
      ]),
    );
  }

  function set(next: SourceFiles, nextReplaced: Replaced | undefined): void {
    if (sameFiles(files, next) && replaced === nextReplaced) return;
    updateEarlierStarters(next);
    files = next;
    replaced = nextReplaced;
    listeners.notify();
  }

  /** A file that is reset has the new starter, until an undo brings its previous text back. */
  function updateEarlierStarters(next: SourceFiles): void {
    const earlier = { ...changes.earlier };
    for (const [path, starter] of Object.entries(changes.earlier)) {
      if (next[path] !== currentStarter[path]) continue;
      outdated.set(path, { text: files[path], starter });
      delete earlier[path];
    }
    for (const [path, { text, starter }] of outdated) {
      if (next[path] !== text) continue;
      earlier[path] = starter;
      outdated.delete(path);
    }
    if (!sameFiles(earlier, changes.earlier)) changes = { ...changes, earlier };
  }

  return {
    get: () => files,
    fit,
    shown: (path) => (readonly.has(path) ? shownGiven[path] : undefined) ?? files[path] ?? "",
    showGiven(texts) {
      shownGiven = { ...shownGiven, ...texts };
    },
    open(draft) {
      const next = fit(editedFiles(draft));
      if (!sameFiles(files, next)) files = next;
      replaced = undefined;
      openedStarter = draft.starter ?? {};
      changes = starterChanges(draft, currentStarter, readonly, starterHashes);
      listeners.notify();
    },
    draft: () => ({
      files: { ...files, ...changes.removed },
      starter: {
        ...filterFiles(currentStarter, (path) => !readonly.has(path)),
        ...changes.earlier,
        ...Object.fromEntries(
          Object.keys(changes.removed).map((path) => [path, openedStarter[path] ?? ""]),
        ),
      },
    }),
    changes: () => changes,
    dismissChanges() {
      changes = noChanges;
      listeners.notify();
    },
    ownPaths: (...versions) =>
      [...new Set(versions.flatMap(Object.keys))].filter((path) => !readonly.has(path)),
    edit(path, text) {
      if (files[path] === undefined || readonly.has(path)) return;
      const next = { ...files, [path]: toUnixLines(text) };
      // The editor's own undo may have brought back all that the last replacement took away.
      const isUndone = sameFiles(next, { ...next, ...replaced?.before });
      set(next, isUndone ? undefined : replaced);
    },
    replace(next, why) {
      const fitted = fit(next);
      if (sameFiles(files, fitted)) return;
      const before = filterFiles(files, (path) => files[path] !== fitted[path]);
      set(fitted, { why, before });
    },
    undo: () => set({ ...files, ...replaced?.before }, undefined),
    replaced: () => replaced,
    settle: () => set(files, undefined),
    subscribe: listeners.subscribe,
  };
}
