/** Keeps the commands' scripts in a folder's package.json. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import {
  addCommands,
  type PackageFile,
  printPackageFile,
  spareNameOf,
} from "@/lib/student-folder/package-file";
import { root } from "../../launcher/root.mjs";

const packageSchema = z.object({ scripts: z.record(z.string(), z.string()).optional() });

/** The folder in which `npm install` has put the commands. Undefined in a checkout. */
function findInstallingFolder(): string | undefined {
  const packages = path.dirname(root);
  const isInstalled = path.basename(packages) === "node_modules";
  return isInstalled && existsSync(path.join(packages, ".bin"))
    ? path.dirname(packages)
    : undefined;
}

/** An npm script finds a package that is installed in a folder above it. Anything else needs a path. */
export function launcherFrom(folder: string): string {
  const installing = findInstallingFolder();
  if (installing && path.join(folder, path.sep).startsWith(path.join(installing, path.sep)))
    return "reconcile";
  const launcher = path.relative(folder, path.join(root, "scripts", "reconcile.mjs"));
  return `node "${launcher.replaceAll(path.sep, "/")}"`;
}

/**
 * Adds the scripts that the folder lacks. A file that is damaged or read-only stays as it is.
 * @param defaults further scripts, for names that are not in use
 * @returns the command line that runs the tests in that folder
 */
export function updateScripts(folder: string, defaults: PackageFile["scripts"] = {}): string {
  const file = path.join(folder, "package.json");
  const launcher = launcherFrom(folder);
  try {
    const text = existsSync(file) ? readFileSync(file, "utf8").trim() : '{"private":true}';
    const before = JSON.parse(text) as PackageFile;
    const scripts = { ...defaults, ...packageSchema.parse(before).scripts };
    const after = addCommands({ ...before, scripts }, launcher);
    if (JSON.stringify(after) !== JSON.stringify(before))
      writeFileSync(file, printPackageFile(after, /^[ \t]+/m.exec(text)?.[0]));
    return after.scripts?.["test"] === `${launcher} test`
      ? "npm test"
      : `npm run ${spareNameOf("test")}`;
  } catch {
    return "npm test";
  }
}

/** After the first command, `npm run` starts all the others. */
export function updateInstallingFolder(): void {
  const folder = findInstallingFolder();
  if (folder) updateScripts(folder);
}
