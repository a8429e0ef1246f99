/**
 * Completes Next's standalone folder for the image and the package: the published files, the licenses
 * and the commands. A checkout's site may already be running from it (web.ts), and needs only the licenses.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { root } from "../launcher/root.mjs";
import { sourceFiles } from "./project-files";
import { bundleToStandalone, copyToStandalone, standalone } from "./standalone";
import { writeThirdPartyFiles } from "./third-party";

/** The code of commands that needs the server's packages, such as the database driver. */
const programs = sourceFiles(root, ["scripts"]).filter((file) => file.endsWith(".server.ts"));

// The workspace of a course with figures may not have published anything yet.
if (existsSync(path.join(root, "public", "_reconcile"))) copyToStandalone("public/_reconcile");
writeThirdPartyFiles(root, standalone);
await bundleToStandalone(
  Object.fromEntries(programs.map((file) => [path.basename(file, ".server.ts"), `./${file}`])),
);
