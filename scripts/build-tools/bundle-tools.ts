import path from "node:path";
import type { BuildOptions, Plugin } from "esbuild";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";
import { toolFile } from "./project";

/** The launcher's files find the platform by their own location, so they stay where they are. */
const launcherStays: Plugin = {
  name: "launcher-stays",
  setup: (bundler) =>
    bundler.onResolve({ filter: /^(\.|@\/).*\.mjs$/ }, ({ path: file, resolveDir }) => {
      const name = path.relative(root, path.resolve(resolveDir, file.replace(/^@/, root)));
      return name.startsWith("scripts")
        ? { path: `../../${name.replaceAll(path.sep, "/")}`, external: true }
        : undefined;
    }),
};

/** @param entries paths in scripts/, without their extension. Each becomes a program in build/tools */
export function bundleTools(
  entries: readonly string[],
  { plugins = [], ...options }: BuildOptions,
): Promise<void> {
  return bundleCommands({
    entryPoints: Object.fromEntries(
      entries.map((entry) => [path.basename(entry), path.join(root, "scripts", `${entry}.ts`)]),
    ),
    outdir: toolFile(""),
    external: ["esbuild"],
    plugins: [launcherStays, ...plugins],
    ...options,
  });
}
