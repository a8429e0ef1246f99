/** Bundles browser code of release 1.1 from git's history, for a tab that outlives an upgrade. */
import { execFileSync, spawnSync } from "node:child_process";
import path from "node:path";
import { build, type Plugin } from "esbuild";
import { lacksHistory } from "@/scripts/dev-tools/validate/counts";
import { root } from "@/scripts/launcher/root.mjs";

const commit = "6f3d182e64d10c2f3ab60bc65d25a04edfac3758";

export type Release = "current" | "1.1";

export const hasOldRelease: boolean =
  spawnSync("git", ["cat-file", "-e", commit], { cwd: root }).status === 0;

/** The title of the tests that need the old release. If they are skipped, it says what to do. */
export const oldReleaseTitle: string = hasOldRelease
  ? "beside a tab of release 1.1"
  : `beside a tab of release 1.1: skipped, ${lacksHistory}`;

function runGit(...args: string[]): string {
  return execFileSync("git", args, { cwd: root, encoding: "utf8" });
}

/** Reads the project's own modules from the commit. Packages come from today's node_modules. */
const readFromHistory: Plugin = {
  name: "history",
  setup(bundler) {
    const listing = runGit("ls-tree", "-r", "--name-only", commit, "app", "lib", "tests");
    const files = new Set(listing.split("\n"));
    bundler.onResolve({ filter: /^(@\/|\.)/ }, ({ path: specifier, importer }) => {
      if (importer.includes("node_modules")) return undefined;
      const stem = specifier.startsWith("@/")
        ? specifier.slice(2)
        : path.posix.join(importer, "..", specifier);
      const file = [`${stem}.ts`, `${stem}/index.ts`].find((name) => files.has(name));
      return { path: file ?? stem, namespace: "history" };
    });
    bundler.onLoad({ filter: /./, namespace: "history" }, ({ path: file }) => ({
      contents: runGit("show", `${commit}:${file}`),
      loader: "ts",
      resolveDir: root,
    }));
  },
};

/** Returns the body of a function that runs a release's `module` and returns its exports. */
export async function bundleClient(release: Release, module: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents: `export * from "${module}";`, resolveDir: root },
    plugins: release === "current" ? [] : [readFromHistory],
    bundle: true,
    write: false,
    globalName: "client",
  });
  return `${outputFiles[0]!.text}; return client;`;
}
