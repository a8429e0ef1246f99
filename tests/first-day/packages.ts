import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";

interface Lock {
  readonly packages: Record<string, { version: string; os?: string[]; cpu?: string[] }>;
}

/**
 * Puts a checkout's native packages for Windows into npm's cache, which npm under Wine shares. On some
 * machines Wine cannot connect to the registry, and the cache has only the packages that Linux needs.
 */
export function cacheWindowsPackages(checkout: string): void {
  const lock = JSON.parse(readFileSync(path.join(checkout, "package-lock.json"), "utf8")) as Lock;
  const native = Object.entries(lock.packages)
    .filter(([, { os, cpu }]) => os?.length === 1 && os[0] === "win32" && cpu?.includes("x64"))
    .map(([folder, { version }]) => `${folder.split("node_modules/").at(-1)}@${version}`);
  execFileSync("npm", ["cache", "add", ...native], { cwd: checkout, stdio: "inherit" });
}
