import { rmSync } from "node:fs";
import path from "node:path";
import { copyTree } from "./copy-tree";
import { root } from "../launcher/root.mjs";
import { bundleCommands } from "./bundle-commands";

/** Next's standalone folder, from which every form of the site is served. */
export const standalone = path.join(root, ".next", "standalone");

/** Replaces the standalone folder's copy of a file or folder of the project. */
export function copyToStandalone(name: string): void {
  rmSync(path.join(standalone, name), { recursive: true, force: true });
  copyTree(path.join(root, name), path.join(standalone, name));
}

/**
 * @param programs each program's name in the standalone folder, with its source file
 * @param splitting whether they share their common code. Only one step may ask for that
 */
export async function bundleToStandalone(
  programs: Readonly<Record<string, string>>,
  { splitting = false } = {},
): Promise<void> {
  await bundleCommands({
    entryPoints: programs,
    absWorkingDir: root,
    outdir: standalone,
    splitting,
    // This leaves out the compiler that lib/content has for development.
    define: { "process.env.NODE_ENV": '"production"' },
    // Next is in the folder already, and the others are native.
    external: ["next", "esbuild", "libsql", "pg-native"],
    // Prisma's adapter imports this client, which lib/db replaces. Its Node version would load libsql even on PostgreSQL.
    alias: { "@libsql/client": "@libsql/client/web" },
  });
}
