/** Keeps rendered files for the next export, with lib/content/files/reuse.ts. */
import { rmSync } from "node:fs";
import path from "node:path";
import { projectRoot } from "@/lib/config/root";
import { builtFolder } from "@/lib/content/files/built-files";
import { FileCache } from "@/lib/content/files/file-cache";
import type { ContentFiles } from "@/lib/content/files/files";
import { reuseSaved } from "@/lib/content/files/reuse";
import { reusingFiles } from "@/lib/content/files/reusing-files";
import { SavedResults } from "@/lib/content/files/saved-results";
import { openBuilt } from "@/lib/content/store/built";
import type { ContentStore } from "@/lib/content/store/content-store";
import { digest } from "@/lib/files";
import { refusalsFile } from "@/lib/lab-folder/refusals";
import { sourceDigests } from "../../build-tools/source-digests";
import { servedBuildFolders } from "../../shared/site/served-files";
import type { RenderFile } from "./render-file";

/** Pages get a lab's texts from the built content. Hidden files, such as an editor's, are never read. */
const unreadFile = /\.mdx?$|\/\./;

/**
 * A file is rendered again if content that it has read is different. The server keeps much of what else it
 * reads in memory, where no read can be seen, so every file depends on all of that.
 */
export class SavedRenders {
  /** The site must read its content from here. */
  readonly store: ContentStore = openBuilt((file) => this.#readJson(file));
  readonly #cache = new FileCache(projectRoot());
  readonly #parsed = new Map<string, unknown>();
  readonly #otherInputs = digestOtherInputs();
  readonly #results: SavedResults | undefined;
  /** Notes the reads of the current render. */
  #files: ContentFiles = reusingFiles(this.#cache);

  /** @param folder without one, nothing is saved */
  constructor(folder: string | undefined) {
    this.#results = folder
      ? new SavedResults({ folder, compiler: "", checker: this.#otherInputs })
      : undefined;
  }

  /** @param settings a key for all settings that make a difference to a file */
  wrap(renderFile: RenderFile, settings: string): RenderFile {
    return async (wanted) => {
      const render = async (files: ContentFiles) => {
        this.#files = files;
        return { rendered: await renderFile(wanted), issues: [] };
      };
      // Shared files would keep every result in memory.
      const files = reusingFiles(this.#cache, this.#results);
      return (await reuseSaved(files, `file ${wanted.path}`, render, settings)).rendered;
    };
  }

  /** Deletes what only earlier exports had, such as a lesson that is now a draft. */
  removeUnused(): void {
    this.#results?.removeUnused();
  }

  /** Throws if the export may be a mix of two versions, and then forgets what it has saved. */
  refuseChanges(): void {
    if (this.#cache.refresh().length === 0 && digestOtherInputs() === this.#otherInputs) return;

    if (this.#results) rmSync(this.#results.options.folder, { recursive: true, force: true });
    throw new Error("A lab or the build has changed meanwhile. Export again.");
  }

  /** A first read takes as many steps as a later one, because React orders a page's data by when it is ready. */
  async #readJson(file: string): Promise<unknown> {
    const text = await this.#files.read(file);
    if (!this.#parsed.has(file)) this.#parsed.set(file, JSON.parse(text ?? "null"));
    return this.#parsed.get(file);
  }
}

function digestOtherInputs(): string {
  const built = servedBuildFolders.filter((folder) => folder !== builtFolder);
  const { dirname: server, filename: exporter } = import.meta;

  return digest(
    sourceDigests(projectRoot())(
      ["package.json", "LICENSE", "labs", refusalsFile, ...built],
      unreadFile,
    ),
    sourceDigests(server)([".next/BUILD_ID", path.basename(exporter)]),
    // Dates and numbers are formatted by Node.
    JSON.stringify([process.version, new Intl.DateTimeFormat().resolvedOptions()]),
  );
}
