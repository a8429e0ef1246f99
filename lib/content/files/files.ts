import { readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import pLimit from "p-limit";
import { decodeText } from "./decode";

/** Reads content by its path from the project's root; tests hand in a map instead of a disk. */
export interface ContentFiles {
  /** The text, or null when there is no such file. Any other failure is thrown: it must not look like missing content. */
  read(file: string): Promise<string | null>;
  /** A file that is no text; null when there is none. */
  readBytes(file: string): Promise<Uint8Array | null>;
  /**
   * Paths of all files below a folder, sorted; empty when there is no such folder.
   * @param depth how many levels to list: 1 is the folder's own files
   */
  list(folder: string, depth?: number): Promise<readonly string[]>;
  /** Only the files of reusing-files.ts have these two. Call them through reuse.ts. */
  reuse?<T>(
    name: string,
    compute: (files: ContentFiles) => Promise<T>,
    given: string,
    canSave?: (value: T) => boolean,
  ): Promise<T>;
  remember?<T>(kind: string, key: string, compute: () => T | Promise<T>): Promise<T>;
}

/** Checks ask for thousands of files at once, and a container may allow only 1,024 to be open. */
const fewAtATime = pLimit(64);

export function diskFiles(root: string): ContentFiles {
  const readBytes = async (file: string) => {
    try {
      return await fewAtATime(() => readFile(path.join(root, file)));
    } catch (error) {
      if (isMissing(error)) return null;
      throw error;
    }
  };
  return {
    readBytes,
    async read(file) {
      const bytes = await readBytes(file);
      return bytes && decodeText(bytes);
    },
    list: async (folder, depth) => listFiles(root, folder, depth),
  };
}

/** See {@link ContentFiles.list}. It is several times faster than Node's recursive `readdir`. */
export function listFiles(root: string, folder: string, depth = Infinity): string[] {
  const found: string[] = [];
  function add(parent: string, levels: number): void {
    try {
      const place = path.join(/* turbopackIgnore: true */ root, parent);
      for (const entry of readdirSync(/* turbopackIgnore: true */ place, { withFileTypes: true })) {
        const name = parent === "." ? entry.name : `${parent}/${entry.name}`;
        if (entry.isFile()) found.push(name);
        else if (entry.isDirectory() && levels > 1) add(name, levels - 1);
      }
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }
  add(path.posix.join(folder, "."), depth);
  return found.sort();
}

export function memoryFiles(files: Readonly<Record<string, string | Uint8Array>>): ContentFiles {
  return {
    read: async (file) => {
      const content = files[file] ?? null;
      return content instanceof Uint8Array ? decodeText(content) : content;
    },
    readBytes: async (file) => {
      const content = files[file] ?? null;
      return typeof content === "string" ? new TextEncoder().encode(content) : content;
    },
    list: async (folder, depth = Infinity) =>
      Object.keys(files)
        .filter((file) => file.startsWith(`${folder}/`))
        .filter((file) => file.slice(folder.length + 1).split("/").length <= depth)
        .sort(),
  };
}

export function isMissing(error: unknown): boolean {
  return (
    error instanceof Error &&
    "code" in error &&
    (error.code === "ENOENT" || error.code === "ENOTDIR")
  );
}
