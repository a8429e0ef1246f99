import path from "node:path";
import { decodeText } from "./decode";
import { listFiles } from "./files";
import { FileSnapshot } from "./snapshot";

/** Something that a result was computed from: a file, a folder's listing, or another result. */
export interface Input {
  readonly isStale: boolean;
}

export interface CachedFile extends Input {
  readonly bytes: Uint8Array | null;
  text(): string | null;
}

export interface CachedListing extends Input {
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
    entry = {
      name,
      bytes,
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
    entry = {
      name,
      files,
      isStale: false,
      isCurrent: () => list().join("\0") === files.join("\0"),
    };
    this.#listings.set(key, entry);
    return entry;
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
