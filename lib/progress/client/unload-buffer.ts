import { randomId } from "@/lib/browser/random-id";
import { storageName } from "@/lib/browser/site-url";
import type { KeptWhy } from "@/lib/contract/work";
import type { AnyDraftRecord } from "./draft-conversion";

export interface BufferedEdit extends Omit<AnyDraftRecord, "savedAt" | "base" | "synced"> {
  /** The time of the edit. */
  readonly at: number;
  /** The texts that a reset or a choice replaced, and that the history did not have yet. */
  readonly replaced?: readonly (BufferedEdit & { readonly why: KeptWhy })[];
}

/**
 * Holds the edits of pages that closed before the database had them. It uses localStorage, whose
 * writes finish within a page's last event. The next page that opens the lab merges them.
 */
export interface UnloadBuffer {
  /** Stores an edit in place of those that this page has stored or found, if there is room. */
  keep(edit: BufferedEdit): void;
  /** Lists the edits of all pages, oldest first. Damaged entries are ignored. */
  find(): readonly BufferedEdit[];
  /** Removes the edits that this page has stored or found. */
  forget(): void;
}

const prefix = storageName("reconcile-last-words:");

/** Lists the labs for which an owner has buffered edits. */
export function labsWithBufferedEdits(owner: string | null): readonly string[] {
  const keyPrefix = `${prefix}${owner ?? ""}:`;
  return [
    ...new Set(
      localKeys(keyPrefix).map((key) => key.slice(keyPrefix.length, key.lastIndexOf(":"))),
    ),
  ];
}

/** The keys in localStorage that have this prefix. There are none if the browser refuses storage. */
export function localKeys(
  keyPrefix: string,
  store = attempt(() => localStorage, undefined),
): string[] {
  const all = (): string[] =>
    Array.from({ length: store?.length ?? 0 }, (_, index) => store?.key(index) ?? "");
  return attempt(all, []).filter((key) => key.startsWith(keyPrefix));
}

/** The browser may refuse storage, or have no room. */
function attempt<T>(work: () => T, otherwise: T): T {
  try {
    return work();
  } catch {
    return otherwise;
  }
}

export function unloadBuffer(owner: string | null, lab: string): UnloadBuffer {
  const keyPrefix = `${prefix}${owner ?? ""}:${lab}:`;
  // Each page has its own key, because two tabs can close together.
  const ownKey = `${keyPrefix}${randomId()}`;
  /** The texts that this page has stored or read, by key. */
  const known = new Map<string, string | null>();

  const store = attempt(() => localStorage, undefined);
  const withStore = <T>(work: (storage: Storage) => T, otherwise: T): T =>
    store ? attempt(() => work(store), otherwise) : otherwise;

  function removeKnown(storage: Storage): void {
    // Another page may have stored a newer text under its key since.
    for (const [key, text] of known) if (storage.getItem(key) === text) storage.removeItem(key);
    known.clear();
  }
  return {
    keep: (edit) =>
      withStore((storage) => {
        try {
          storage.setItem(ownKey, JSON.stringify(edit));
        } catch {
          // The newest text may fit without the replaced ones.
          storage.setItem(ownKey, JSON.stringify({ ...edit, replaced: undefined }));
        }
        known.delete(ownKey);
        removeKnown(storage);
        known.set(ownKey, storage.getItem(ownKey));
      }, undefined),
    find: () =>
      withStore((storage) => {
        const keys = localKeys(keyPrefix, storage);
        for (const key of keys) known.set(key, storage.getItem(key));
        return keys.flatMap((key) => parseEdit(known.get(key) ?? null)).sort((a, b) => a.at - b.at);
      }, []),
    forget: () => {
      if (known.size > 0) withStore(removeKnown, undefined);
    },
  };
}

function parseEdit(text: string | null): readonly BufferedEdit[] {
  try {
    const { files, at, replaced = [], ...rest } = JSON.parse(text ?? "") as Partial<BufferedEdit>;
    const isValid =
      typeof files === "object" &&
      files !== null &&
      Object.values(files).every((source) => typeof source === "string") &&
      typeof at === "number";
    return isValid ? [{ ...rest, files, at, replaced }] : [];
  } catch {
    return [];
  }
}
