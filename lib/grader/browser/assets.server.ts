import { readFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { siteUrl } from "@/lib/browser/site-url";
import { projectRoot } from "@/lib/config/root";

/** The content of build/sandbox/index.json, which `scripts/build-tools/sandbox.ts` writes. */
export interface SandboxIndex {
  /** Digest of the page and of the workers' scripts. */
  readonly version: string;
  readonly html: string;
  readonly policy: string;
}

/**
 * The URLs that a page passes to `createBrowserGrader`. Each has a version and can be cached
 * forever.
 */
export interface SandboxUrls {
  readonly frame: string;
  /** The library that the compiler's script needs. */
  readonly typescript: string;
  readonly compiler: string;
  readonly runner: string;
}

/** @throws Error when the sandbox has not been built */
export async function readSandboxIndex(): Promise<SandboxIndex> {
  // Not bundled with the site: the file exists only after the labs are built, and it changes
  // whenever a lab is edited.
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), "build/sandbox/index.json");
  return JSON.parse(readFileSync(file, "utf8")) as SandboxIndex;
}

/** The sandbox of the previous release, which `npm run update` keeps, if it has this version. */
export async function readEarlierSandbox(version: string): Promise<SandboxIndex | undefined> {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), "build/sandbox/earlier.json");
  const index = JSON.parse(await readFile(file, "utf8").catch(() => "{}")) as SandboxIndex;
  return index.version === version ? index : undefined;
}

export function sandboxUrls({ version }: Pick<SandboxIndex, "version">): SandboxUrls {
  const folder = siteUrl(`/_reconcile/sandbox/${version}`);
  return {
    frame: siteUrl(`/sandbox/${version}`),
    typescript: `${folder}/typescript.js`,
    compiler: `${folder}/compiler.js`,
    runner: `${folder}/runner.js`,
  };
}

/** The URLs of the bundle that grades the lessons' exercises, and of its `ExerciseLab`. */
export function exerciseUrls({ version }: Pick<SandboxIndex, "version">): {
  bundleUrl: string;
  labUrl: string;
} {
  const folder = siteUrl(`/_reconcile/sandbox/${version}`);
  return { bundleUrl: `${folder}/exercises.js`, labUrl: `${folder}/exercises.json` };
}

/** The URL of a lab's visible bundle. */
export function labBundleUrl(lab: string, version: string): string {
  return siteUrl(`/_reconcile/labs/${lab}/${version}.js`);
}

/** The URL of the folder that `scripts/build-tools/cluster.ts` publishes. */
export async function clusterAssetsUrl(): Promise<string> {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), "build/cluster/version");
  return siteUrl(`/_reconcile/cluster/${readFileSync(file, "utf8")}`);
}
