/**
 * npm runs this in every checkout after an install, and before it packs one: for `npm pack`, and for whoever installs from git.
 * Only a package must be built by then; npm says where a package comes from, and says nothing in a checkout.
 */
import { existsSync } from "node:fs";
import path from "node:path";
import { checkNode, ensureInstalled, fail, root, runScript, say } from "./bootstrap.mjs";

if (process.env.npm_package_resolved) {
  // The install below runs this script too, and must not build.
  delete process.env.npm_package_resolved;
  checkNode();
  // For an installation from git, npm has just installed the build tools itself.
  const fromGit = process.env.npm_command !== "pack";
  if (!fromGit || !existsSync(path.join(root, "node_modules", "tsx"))) await ensureInstalled();
  if ((await runScript("scripts/build.ts", ["--if-changed"])) !== 0)
    fail("The package could not be built (see above).");
  say("The package is built. npm now packs it, which takes a few minutes without output …");
}
