import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { deserialize, serialize } from "node:v8";
import { writeFileAtomic } from "@/lib/files";
import { digestOf } from "./digest";
import type { Place } from "./file-cache";
import { listFiles } from "./files";

export interface SavedResult {
  readonly value: unknown;
  /** A digest of the code, and of the other inputs that are not files. A result with another key replaces it. */
  readonly key?: string;
  /** The files and listings that it was computed from, each with a digest of its content. */
  readonly inputs: readonly (readonly [Place, string])[];
  /** The ids of the saved results that it was computed from. */
  readonly parts: readonly string[];
}

export interface SavedResultsOptions {
  readonly folder: string;
  /** A digest of the code that parses and compiles a text. */
  readonly compiler: string;
  /** A digest of all the code and settings that take part in checking content. */
  readonly checker: string;
  /** The folder of another build, which is only asked for the results of pure computations. */
  readonly fallback?: string | undefined;
  /** Whether to ignore the results that depend on files, so that everything is checked again. */
  readonly checksAll?: boolean | undefined;
}

/** The first word in the names of the results that only the commands `check` and `check-content` use. */
export const checkKind = "check";

/** The results that reuse.ts keeps on disk, one file each. Several processes may share the folder. */
export class SavedResults {
  readonly options: SavedResultsOptions;
  /** Whether this process has taken over a check's result from an earlier one. */
  hasReusedCheck = false;
  readonly #used = new Set<string>();

  constructor(options: SavedResultsOptions) {
    this.options = options;
  }

  /** Returns a result's path in the folder. The first word of its name is its subfolder. */
  idOf(name: string, ...key: string[]): string {
    return `${name.split(" ")[0]}/${digestOf([name, ...key].join("\0"))}`;
  }

  load(id: string, folder = this.options.folder): SavedResult | undefined {
    try {
      const file = path.join(/* turbopackIgnore: true */ folder, id);
      return deserialize(readFileSync(/* turbopackIgnore: true */ file)) as SavedResult;
    } catch {
      // The file is missing, damaged, or from a newer Node. The result is then computed again.
      return undefined;
    }
  }

  save(id: string, result: SavedResult): void {
    writeFileAtomic(
      path.join(/* turbopackIgnore: true */ this.options.folder, id),
      serialize(result),
    );
  }

  markUsed(ids: Iterable<string>): void {
    for (const id of ids) this.#used.add(id);
  }

  /** Removes the results that neither this build nor a check needs. Call it only after reading the whole course. */
  removeUnused(): void {
    const { folder } = this.options;
    for (const id of listFiles(folder, ".")) {
      // Another process may be about to rename its temporary file.
      if (this.#used.has(id) || id.includes(".") || id.startsWith(`${checkKind}/`)) continue;
      rmSync(path.join(/* turbopackIgnore: true */ folder, id), { force: true });
    }
  }
}
