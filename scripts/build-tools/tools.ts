/**
 * Bundles the command line, and the programs that it starts for a course, into build/tools. The
 * package and the images run these bundles, which need only the package's `dependencies`.
 */
import { rmSync } from "node:fs";
import path from "node:path";
import type { Plugin } from "esbuild";
import { writeFileAtomic } from "@/lib/files";
import { compilerDigest } from "@/lib/grader/publish/tool-digests";
import { publisherDigest } from "@/lib/grader/publish/inputs";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";
import { toolFile } from "./project";
import { bundleRenderer, rendererFile } from "./render-text";
import { textCompilerDigest } from "./source-digests";

const entries = [
  "cli/main",
  "shared/course/course",
  "shared/course/preview-server",
  "shared/missions/prover",
  "build-tools/content",
  "build-tools/course-cluster",
  "build-tools/labs-step",
  "build-tools/mistakes",
  "build-tools/test-labs",
  "build-tools/try-labs",
];

const scripts = path.join(root, "scripts");
const outdir = toolFile("");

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

rmSync(outdir, { recursive: true, force: true });
await bundleCommands({
  entryPoints: Object.fromEntries(
    entries.map((entry) => [path.basename(entry), path.join(scripts, `${entry}.ts`)]),
  ),
  outdir,
  splitting: true,
  external: ["esbuild"],
  plugins: [launcherStays],
});
writeFileAtomic(toolFile(rendererFile), await bundleRenderer());
writeFileAtomic(
  toolFile("digests.json"),
  JSON.stringify({
    compiler: compilerDigest(root),
    publisher: publisherDigest(root),
    texts: textCompilerDigest(root),
  }),
);
