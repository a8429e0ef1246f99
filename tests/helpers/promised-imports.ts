import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import publicImports from "../ops/public-imports.json" with { type: "json" };
import copiedImports from "../ops/v1.6/lesson-imports.json" with { type: "json" };

type Installation = "checkout" | "package";

/**
 * Returns a module that re-exports every name that a course may import.
 * Modules share names, so each name gets its module's number.
 */
export function promisedImports(installation: Installation): string {
  // The package has neither `lib/ui` nor the `view` folders, because it cannot build figures.
  return Object.entries({ ...publicImports, ...copiedImports })
    .filter(([source]) => installation === "checkout" || !/\/(ui|view)\//.test(source))
    .map(([source, names], index) => {
      const renamed = names.replace(/\w+(?=,|$)/g, (name) => `${name} as ${name}_${index}`);
      return `export { ${renamed} } from "${source}";`;
    })
    .join("\n");
}

/** Bundles and evaluates those imports as a lab's build would, in a checkout or an installed package. */
export async function loadPromisedImports(
  root: string,
  installation: Installation,
): Promise<Record<string, unknown>> {
  const folder = mkdtempSync(path.join(tmpdir(), "reconcile-imports-"));
  const outfile = path.join(folder, "imports.mjs");
  try {
    await build({
      stdin: { contents: promisedImports(installation), resolveDir: root, loader: "ts" },
      bundle: true,
      format: "esm",
      outfile,
      logLevel: "silent",
    });
    return (await import(pathToFileURL(outfile).href)) as Record<string, unknown>;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
