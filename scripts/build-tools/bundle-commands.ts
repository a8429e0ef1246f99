import type { BuildOptions } from "esbuild";
import { bundle } from "@/lib/config/bundle.mjs";
import { writeFileAtomic } from "@/lib/files";

/** Bundles programs for Node with the packages that they import, each to `<outdir>/<name>.mjs`. */
export async function bundleCommands(options: BuildOptions): Promise<void> {
  const { outputFiles } = await bundle({
    outExtension: { ".js": ".mjs" },
    bundle: true,
    minify: true,
    platform: "node",
    format: "esm",
    target: "node20",
    logLevel: "error",
    // Bundled CommonJS needs these.
    banner: {
      js: 'import { createRequire as nodeRequire } from "node:module"; const require = nodeRequire(import.meta.url), __filename = import.meta.filename, __dirname = import.meta.dirname;',
    },
    ...options,
    write: false,
  });
  // A running site may share these files as hard links, so they are replaced and not overwritten.
  for (const file of outputFiles) writeFileAtomic(file.path, file.contents);
}
