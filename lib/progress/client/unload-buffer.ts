import { randomId } from "@/lib/browser/random-id";
import { storageName } from "@/lib/browser/site-url";
import type { KeptWhy } from "@/lib/contract/work";
import type { Stores } from "./storage";

export interface Words extends Pick<Stores["drafts"], "files" | "starter" | "lineage" | "writer"> {
  /** When they were written. */
  readonly at: number;
  /** Texts that a reset or the like took away, and that the history did not have yet. */
  readonly replaced?: readonly (Words & { readonly why: KeptWhy })[];
}

/**
 * The text of pages that went before their database had it. localStorage is the one place that has taken a text when a
 * page's last event is over; the next page that opens the lab finds it here.
 */
export interface UnloadBuffer {
  /** Returns false if the browser has no room. */
  keep(words: Words): boolean;
  /** Words of any page, oldest first; those that cannot be read are nobody's. */
  find(): readonly Words[];
  /** Removes this page's words, and those it has found. */
  forget(): void;
}

const prefix = storageName("reconcile-last-words:");

/** The labs of which an owner's pages have left words. */
export function labsWithBufferedEdits(owner: string | null): readonly string[] {
  const start = `${prefix}${owner ?? ""}:`;
  return [...new Set(localKeys(start).map((key) => key.slice(start.length, key.lastIndexOf(":"))))];
}

/** The keys in localStorage that have this prefix. There are none if the browser refuses storage. */
export function localKeys(start: string, store = attempt(() => localStorage, undefined)): string[] {
  const all = (): string[] =>
    Array.from({ length: store?.length ?? 0 }, (_, index) => store?.key(index) ?? "");
  return attempt(all, []).filter((key) => key.startsWith(start));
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
  const start = `${prefix}${owner ?? ""}:${lab}:`;
  // Two tabs that go together leave words each.
  const own = `${start}${randomId()}`;
  /** The texts that this page has stored or read, by key. */
  const known = new Map<string, string | null>();

  const store = attempt(() => localStorage, undefined);
  const carefully = <T>(work: (at: Storage) => T, otherwise: T): T =>
    store ? attempt(() => work(store), otherwise) : otherwise;

  function drop(at: Storage): void {
    // Another page may have stored a newer text under its key since.
    for (const [key, text] of known) if (at.getItem(key) === text) at.removeItem(key);
    known.clear();
  }
  return {
    keep: (words) =>
      carefully((at) => {
        try {
          at.setItem(own, JSON.stringify(words));
        } catch {
          // Where all of it finds no room, the newest text may.
          at.setItem(own, JSON.stringify({ ...words, replaced: undefined }));
        }
        known.delete(own);
        drop(at);
        known.set(own, at.getItem(own));
        return true;
      }, false),
    find: () =>
      carefully((at) => {
        const keys = localKeys(start, at);
        for (const key of keys) known.set(key, at.getItem(key));
        return keys.flatMap((key) => read(known.get(key) ?? null)).sort((a, b) => a.at - b.at);
      }, []),
    forget: () => {
      if (known.size > 0) carefully(drop, undefined);
    },
  };
}

function read(text: string | null): readonly Words[] {
  try {
    const { files, at, replaced = [], ...rest } = JSON.parse(text ?? "") as Partial<Words>;
    const whole =
      typeof files === "object" &&
      files !== null &&
      Object.values(files).every((source) => typeof source === "string") &&
      typeof at === "number";
    return whole ? [{ ...rest, files, at, replaced }] : [];
  } catch {
    return [];
  }
}
