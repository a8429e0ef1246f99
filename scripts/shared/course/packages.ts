/** Gives a workspace the platform's npm packages, which labs and the cluster import. */
import { existsSync, lstatSync, readlinkSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import { installedList } from "../../launcher/install.mjs";
import { root as platform } from "../../launcher/root.mjs";
import { linkTree } from "../site/link-files";

/** In an installed package, its dependencies are usually beside it. */
const packages = createRequire(path.join(platform, "package.json"))
  .resolve.paths("yaml")!
  .find((folder) => existsSync(path.join(folder, "yaml")))!;

const isLink = (file: string) => lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink();

export function linkPackages(workspace: string): void {
  const target = path.join(workspace, "node_modules");
  if (isLink(target) && path.resolve(readlinkSync(target)) === packages) return;
  rmSync(target, { recursive: true, force: true });
  // On Windows, a junction needs no special rights.
  symlinkSync(packages, target, "junction");
}

/** For Next's bundler, which refuses a symbolic link that leaves the project. */
export function copyPackages(workspace: string): void {
  const target = path.join(workspace, "node_modules");
  const installed = readText(path.join(packages, installedList)) ?? "";
  if (!isLink(target) && readText(path.join(target, installedList)) === installed) return;
  rmSync(target, { recursive: true, force: true });
  linkTree(packages, target, [installedList, ".cache"]);
  // Last, so that an interrupted run starts over.
  writeFileAtomic(path.join(target, installedList), installed);
}
