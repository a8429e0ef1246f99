import { existsSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import path from "node:path";
import { writeFileAtomic } from "@/lib/files";
import { root } from "@/scripts/launcher/root.mjs";
import { readTree, writeTree } from "@/scripts/shared/course/mirror";
import { linkTree } from "@/scripts/shared/site/link-files";

/** Copies the scripts that the npm package has into a folder. */
export function copyLauncher(target: string): void {
  const entries = readdirSync(path.join(root, "scripts")).filter((name) => name.endsWith(".mjs"));
  writeTree(
    target,
    readTree(
      root,
      ["launcher", ...entries].map((name) => `scripts/${name}`),
    ),
  );
}

/** Makes `target` a package that has the command line, and no site. */
export function copyCommandLine(target: string): void {
  copyLauncher(target);
  writeTree(target, readTree(root, ["package.json"]));
  linkTree(path.join(root, "build", "tools"), path.join(target, "build", "tools"));
}

/** Gives `target` an empty lock file, so that its launcher has nothing to install. */
export function markInstalled(target: string): void {
  for (const file of ["package-lock.json", "node_modules/.package-lock.json"])
    writeFileAtomic(path.join(target, file), JSON.stringify({ packages: {} }));
}

/** Makes `target` an installed checkout with the real commands, in which `standIns` replace some files. */
export function fakeCheckout(target: string, standIns: Readonly<Record<string, string>>): void {
  const link = (name: string) =>
    symlinkSync(path.join(root, name), path.join(target, name), "junction");
  const configuration = readdirSync(root).filter((name) => name.endsWith(".json"));
  writeTree(target, readTree(root, ["scripts", ...configuration]));
  markInstalled(target);
  // A published release runs its commands from these bundles.
  linkTree(path.join(root, "build", "tools"), path.join(target, "build", "tools"));
  mkdirSync(path.join(target, "node_modules", ".cache"));
  const noEditedLabs = {
    "scripts/build-tools/built-in-labs.ts": "export const listEditedLabs = () => [];",
  };
  for (const [file, text] of Object.entries({ ...noEditedLabs, ...standIns }))
    writeFileAtomic(path.join(target, file), text);
  for (const name of ["cluster", "labs", "lib"]) link(name);
  for (const name of readdirSync(path.join(root, "node_modules")))
    if (!existsSync(path.join(target, "node_modules", name))) link(`node_modules/${name}`);
}

/** A stand-in for scripts/build-tools/steps.ts. `list` is the code of its steps. */
export function fakeSteps(list: string): string {
  return `
import { runCompiler } from "./run-node";
export const createScriptRunner = (file, ...args) => () =>
  runCompiler(["scripts/build-tools/run-bundled.mjs", "scripts/build-tools/" + file, ...args], process.cwd());
export const steps = ${list};
export const devSteps = [];
export const labsStep = () => {};
export const stepsFor = (names) => steps.filter(({ name }) => names.includes(name));`;
}
