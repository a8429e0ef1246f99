import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import type { BuildOptions, OutputFile } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import { writeFileAtomic } from "@/lib/files";

/** The start of the name of each file that `splitting` adds. */
const chunkPrefix = "chunk-";

/**
 * Bundles programs for Node with the packages that they import, each to `<outdir>/<name>.mjs`.
 * The programs can be started at any moment, also if this process is killed.
 */
export async function bundleCommands(options: BuildOptions): Promise<void> {
  const { outputFiles } = await bundle({
    outExtension: { ".js": ".mjs" },
    chunkNames: `${chunkPrefix}[hash]`,
    bundle: true,
    minify: true,
    platform: "node",
    format: "esm",
    target: "node26",
    logLevel: "error",
    // Bundled CommonJS needs these.
    banner: {
      js: 'import { createRequire as nodeRequire } from "node:module"; const require = nodeRequire(import.meta.url), __filename = import.meta.filename, __dirname = import.meta.dirname;',
    },
    ...options,
    write: false,
  });
  const chunks = outputFiles.filter((file) => isChunk(file.path));
  const programs = outputFiles.filter((file) => !isChunk(file.path));

  // A running site may share these files as hard links, so they are replaced and not overwritten.
  for (const file of [...chunks, ...programs]) writeFileAtomic(file.path, file.contents);
  if (options.splitting) removeOtherChunks(options.outdir!, chunks);
}

const isChunk = (file: string): boolean => path.basename(file).startsWith(chunkPrefix);

function removeOtherChunks(folder: string, chunks: readonly OutputFile[]): void {
  const current = new Set(chunks.map((file) => path.basename(file.path)));
  for (const name of readdirSync(folder))
    if (isChunk(name) && !current.has(name)) rmSync(path.join(folder, name));
}
