/** Writes the modules through which the `SolutionLoader` gets a lab's solution. config.ts imports this. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { transformSync } from "esbuild";
import { moduleTimerNames } from "../../contract/language/timers.ts";
import { toFileName } from "../../contract/module-ids.ts";
import { findSolvedFile, listSolvedModules, toPosix } from "./solved-files.ts";

/** Follows a file's path in the id of its factory. */
export const factoryQuery = "?factory";

/** The default export evaluates the file. Vite serves it, so that Vitest knows its source map. */
export function compileFactory(file: string): { code: string; map: string } {
  const { code, map } = transformSync(readFileSync(file, "utf8"), {
    loader: "ts",
    format: "cjs",
    target: "es2022",
    sourcefile: path.basename(file),
    sourcemap: true,
    keepNames: true,
    // Inside the block, the file may declare a name that is also a timer's.
    banner: `export default function(__timers,module,require){var{${moduleTimerNames.join()}}=__timers;{`,
    footer: "}}",
  });
  return { code, map };
}

/** Writes a lab's `@reconcile/vitest`, which also registers the factories of its solution. */
export function writeSimulateModule(lab: string, adapterFolder: string): string {
  const quote = (file: string): string => JSON.stringify(toPosix(file));
  const factories = listSolvedModules(lab).flatMap((id, index) => [
    `import factory${index} from ${quote(`${findSolvedFile(lab, toFileName(id))}${factoryQuery}`)};`,
    `registerFactory(${JSON.stringify(id)}, factory${index});`,
  ]);
  return [
    `export * from ${quote(path.join(adapterFolder, "simulate.ts"))};`,
    `import { registerFactory } from ${quote(path.join(adapterFolder, "solution-loader.ts"))};`,
    ...factories,
  ].join("\n");
}
