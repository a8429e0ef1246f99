import { readdir, readFile } from "node:fs/promises";
import path from "node:path";
import pLimit from "p-limit";
import { decodeText } from "./decode";

/** Reads content by its path from the project's root; tests hand in a map instead of a disk. */
export interface ContentFiles {
  /** The text, or null when there is no such file. Any other failure is thrown: it must not look like missing content. */
  read(file: string): Promise<string | null>;
  /** A file that is no text; null when there is none. */
  readBytes(file: string): Promise<Uint8Array | null>;
  /** Paths of all files below a folder; empty when there is no such folder. */
  list(folder: string): Promise<readonly string[]>;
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
    async list(folder) {
      try {
        const entries = await readdir(path.join(root, folder), {
          recursive: true,
          withFileTypes: true,
        });
        return entries
          .filter((entry) => entry.isFile())
          .map((entry) =>
            path.relative(root, path.join(entry.parentPath, entry.name)).split(path.sep).join("/"),
          )
          .sort();
      } catch (error) {
        if (isMissing(error)) return [];
        throw error;
      }
    },
  };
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
    list: async (folder) =>
      Object.keys(files)
        .filter((file) => file.startsWith(`${folder}/`))
        .sort(),
  };
}

function isMissing(error: unknown): boolean {
  return (
    error instanceof Error &&
    "code" in error &&
    (error.code === "ENOENT" || error.code === "ENOTDIR")
  );
}
