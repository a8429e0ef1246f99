/** Bundles the process that reads roster files (lib/classes/spreadsheets/reader-process.ts starts it). */
import path from "node:path";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";

await bundleCommands({
  entryPoints: ["./lib/classes/spreadsheets/reader.ts"],
  absWorkingDir: root,
  outdir: path.join(root, "build", "roster"),
});
