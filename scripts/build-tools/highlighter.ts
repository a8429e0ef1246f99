/** Bundles the thread that highlights students' code (lib/site/highlighting/highlight.ts starts it). */
import path from "node:path";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";

await bundleCommands({
  entryPoints: { highlighter: "./lib/site/highlighting/worker.ts" },
  absWorkingDir: root,
  outdir: path.join(root, "build", "grader"),
  plugins: [
    {
      // The thread gets only the built-in course's languages, so it never loads the list of all others.
      name: "without-other-languages",
      setup: (build) => build.onResolve({ filter: /^shiki\/langs$/ }, () => ({ external: true })),
    },
  ],
});
