import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, renameSync, symlinkSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { writeFileAtomic } from "@/lib/files";
import manifest from "@/package.json" with { type: "json" };
import { linkTree } from "@/scripts/shared/site/link-files";

const run = promisify(execFile);

/**
 * Packs the built checkout with npm, and unpacks the file into `folder`'s node_modules. Its declared
 * dependencies are linked in beside it, so the test needs no registry.
 *
 * @returns the paths of the package's files
 */
export async function installPackedFile(folder: string): Promise<string[]> {
  // In the checkout itself, npm would spend half a minute on reading node_modules.
  const copy = path.join(folder, "checkout");
  linkTree(".next/standalone", path.join(copy, ".next/standalone"));
  for (const entry of readdirSync(".", { withFileTypes: true })) {
    if (entry.isFile()) cpSync(entry.name, path.join(copy, entry.name));
    else if (!/^(\.|(node_modules|data|dist|out|test-results)$)/.test(entry.name))
      linkTree(entry.name, path.join(copy, entry.name));
  }
  for (const secret of [".env", "data/reconcile.db"]) writeFileAtomic(path.join(copy, secret), "");
  const { stdout } = await run("npm pack --json --ignore-scripts", {
    cwd: copy,
    shell: true,
    maxBuffer: 64 << 20,
  });
  const [packed] = JSON.parse(stdout) as [{ filename: string; files: { path: string }[] }];

  const packages = path.join(folder, "node_modules");
  for (const name of Object.keys(manifest.dependencies)) {
    mkdirSync(path.dirname(path.join(packages, name)), { recursive: true });
    symlinkSync(path.resolve("node_modules", name), path.join(packages, name), "junction");
  }
  await run("tar", ["-xzf", packed.filename], { cwd: copy });
  renameSync(path.join(copy, "package"), path.join(packages, "reconcile"));
  return packed.files.map((file) => file.path);
}
