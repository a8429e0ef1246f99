/**
 * Bundles only the commands that a published release runs: `start`, `admin`, `backup` and `restore`.
 * A first start can then publish its release before the step "tools" has bundled all others.
 */
import path from "node:path";
import type { Plugin } from "esbuild";
import { root } from "../launcher/root.mjs";
import { bundleTools } from "./bundle-tools";

const start = path.join(root, "scripts", "commands", "start", "index.ts");

/** A command imports its code when it runs. Of these four, all but `start` get it from the server's folder. */
const withoutOtherCommands: Plugin = {
  name: "without-other-commands",
  setup: (bundler) =>
    bundler.onResolve({ filter: /./ }, ({ kind, importer }) =>
      kind === "dynamic-import" && importer !== start ? { external: true } : undefined,
    ),
};

await bundleTools(["cli/main"], { plugins: [withoutOtherCommands] });
