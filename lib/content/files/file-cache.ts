import path from "node:path";
import { decodeText } from "./decode";
import { digestOf } from "./digest";
import { listFiles } from "./files";
import { FileSnapshot } from "./snapshot";

/** A file, or the listing of a folder. */
export type Place =
  { readonly file: string } | { readonly folder: string; readonly depth: number | undefined };

/** A file or a listing that a result was computed from. */
export interface Source {
  readonly place: Place;
  readonly isStale: boolean;
  /** A digest of its content. */
  digest(): string;
  /** Whether a program that started at that time may have read another version from the disk. */
  hasChangedSince(time: number): boolean;
}

export interface CachedFile extends Source {
  readonly bytes: Uint8Array | null;
  text(): string | null;
}

export interface CachedListing extends Source {
  readonly files: readonly string[];
}

interface Entry {
  /** The path of the file or folder. */
  readonly name: string;
  isStale: boolean;
  isCurrent(): boolean;
}

/** Keeps the files and listings that were asked for, until {@link refresh} finds that they differ. */
export class FileCache {
  readonly root: string;
  readonly #files = new Map<string, Entry & CachedFile>();
  readonly #listings = new Map<string, Entry & CachedListing>();

  constructor(root: string) {
    this.root = root;
  }

  file(name: string): CachedFile {
    let entry = this.#files.get(name);
    if (entry) return entry;
    const snapshot = new FileSnapshot(path.join(/* turbopackIgnore: true */ this.root, name));
    const { bytes } = snapshot;
    let text: string | null = null;
    let cachedDigest: string | undefined;
    entry = {
      name,
      place: { file: name },
      bytes,
      digest: () => (cachedDigest ??= bytes ? digestOf(bytes) : "missing"),
      hasChangedSince: (time) => snapshot.wasSavedSince(time) || !snapshot.isCurrent(),
      text: () => (text ??= bytes && decodeText(bytes)),
      isStale: false,
      isCurrent: () => snapshot.isCurrent(),
    };
    this.#files.set(name, entry);
    return entry;
  }

  listing(name: string, depth?: number): CachedListing {
    const key = `${depth} ${name}`;
    let entry = this.#listings.get(key);
    if (entry) return entry;
    const list = () => listFiles(this.root, name, depth);
    const files = list();
    const names = files.join("\0");
    let cachedDigest: string | undefined;
    entry = {
      name,
      place: { folder: name, depth },
      files,
      digest: () => (cachedDigest ??= digestOf(names)),
      // Computations get a listing only from this cache, so they have all seen this version.
      hasChangedSince: () => false,
      isStale: false,
      isCurrent: () => list().join("\0") === names,
    };
    this.#listings.set(key, entry);
    return entry;
  }

  source(place: Place): Source {
    return "file" in place ? this.file(place.file) : this.listing(place.folder, place.depth);
  }

  /** The paths of the files that were asked for. */
  get fileNames(): string[] {
    return [...this.#files.keys()];
  }

  /** Compares the cache with the disk. It marks and drops what differs, and returns those paths. */
  refresh(): string[] {
    return [...dropChanged(this.#files), ...dropChanged(this.#listings)];
  }
}

function dropChanged(entries: Map<string, Entry>): string[] {
  const changed: string[] = [];
  for (const [key, entry] of entries) {
    try {
      if (entry.isCurrent()) continue;
    } catch {
      // The next reader gets the error.
    }
    entry.isStale = true;
    entries.delete(key);
    changed.push(entry.name);
  }
  return changed;
}
