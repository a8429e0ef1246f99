/** Makes Next's standalone folder ready to serve in a checkout. Later steps add the other files that the image and the package need. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmSync,
  unlinkSync,
} from "node:fs";
import path from "node:path";
import { root } from "../launcher/root.mjs";
import { bundleToStandalone, copyToStandalone, standalone } from "./standalone";

copyToStandalone(".next/static");
// The server finds public/_reconcile in the checkout (lib/server/course-files.ts), where other steps still add to it.
const listPublicFiles = (folder: string) =>
  readdirSync(path.join(folder, "public")).filter((name) => name !== "_reconcile");
mkdirSync(path.join(standalone, "public"), { recursive: true });
for (const name of listPublicFiles(standalone))
  rmSync(path.join(standalone, "public", name), { recursive: true });
for (const name of listPublicFiles(root)) copyToStandalone(`public/${name}`);

// Next copies .env, and any file whose name the code mentions. A site's secrets must not end up in a package or an image.
for (const name of [".env", "data", ".releases"])
  rmSync(path.join(standalone, name), { recursive: true, force: true });
// Next uses these packages to optimize images, which next.config.mjs turns off. They are as large as all other files together.
for (const unused of ["sharp", "@img"])
  rmSync(path.join(standalone, "node_modules", unused), { recursive: true, force: true });

// Next's bundles find some packages through symbolic links, and `npm pack` leaves links out. So each link is replaced by its target.
const links = path.join(standalone, ".next", "node_modules");
for (const entry of readdirSync(links, { recursive: true, withFileTypes: true })) {
  if (!entry.isSymbolicLink()) continue;
  const link = path.join(entry.parentPath, entry.name);
  const target = realpathSync(link);
  unlinkSync(link);
  renameSync(target, link);
  // lib/db/schema-engine.ts reads this file by its path and does not import it, so it must stay in its old place.
  const engine = "schema_engine_bg.wasm";
  if (!existsSync(path.join(link, engine))) continue;
  mkdirSync(target);
  renameSync(path.join(link, engine), path.join(target, engine));
}

await bundleToStandalone({
  serve: "./lib/server/serve.ts",
  settings: "./scripts/shared/settings/load.ts",
  supervisor: "./scripts/shared/site/supervisor.ts",
});
