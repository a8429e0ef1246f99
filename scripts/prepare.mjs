/**
 * npm runs this in every checkout after an install, and before it packs one: for `npm pack`, and for whoever installs from git.
 * Only a package must be built by then; npm says where a package comes from, and says nothing in a checkout.
 */
import { rmSync } from "node:fs";
import { ensureInstalled } from "./launcher/install.mjs";
import { checkNode, handOver } from "./launcher/launch.mjs";
import { say } from "./launcher/output.mjs";

if (process.env.npm_package_resolved) {
  // The install below runs this script too, and must not build.
  delete process.env.npm_package_resolved;
  checkNode();
  await ensureInstalled();
  process.env.COURSE_DIR = "";
  // Only a run of this step removes the drafts that a preview has compiled into build/results.
  rmSync(new URL("../build/steps/lessons", import.meta.url), { force: true });
  await handOver(["build"]);
  say("The package is built. npm now packs it, which takes a few minutes without output …");
}
