/**
 * npm runs this in every checkout after an install, and before it packs one: for `npm pack`, and for whoever installs from git.
 * Only a package needs a build. npm sets npm_package_resolved for a package, and not in a checkout.
 */
import { ensureInstalled } from "./launcher/install.mjs";
import { handOver } from "./launcher/launch.mjs";
import { fail, say } from "./launcher/output.mjs";
import { scheduleDraftRemoval } from "./launcher/packing.mjs";
import { findLastBuild, root } from "./launcher/root.mjs";

if (process.env.npm_package_resolved) {
  // The install below runs this script too, and must not build.
  delete process.env.npm_package_resolved;
  await ensureInstalled();
  process.env.COURSE_DIR = "";
  scheduleDraftRemoval();
  await handOver(["build"]);
  if (findLastBuild() !== root) {
    fail(
      "npm would pack this checkout's drafts. For a package without them, run: npm run release -- archive",
    );
  }
  say("The package is built. npm now packs it, which takes a few minutes without output …");
}
