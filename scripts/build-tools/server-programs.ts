/** Adds the commands to Next's standalone folder. */
import path from "node:path";
import { root } from "../launcher/root.mjs";
import { sourceFiles } from "./project-files";
import { bundleToStandalone } from "./standalone";

/** The code of commands that needs the server's packages, such as the database driver. */
const programs = sourceFiles(root, ["scripts"]).filter((file) => file.endsWith(".server.ts"));

await bundleToStandalone(
  Object.fromEntries(programs.map((file) => [path.basename(file, ".server.ts"), `./${file}`])),
  { splitting: true },
);
