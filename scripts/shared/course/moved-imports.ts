import path from "node:path";
import type { Tree } from "./mirror";

const relativeImport = /\b(?:from|import)\s*\(?\s*["'](\.\.\/[^"']+?)(?:\.tsx?)?["']/g;

/** The platform's folders from which released modules have moved. */
const movedFrom = /^(cluster|labs\/(world|wire|cluster|capstone|[^/]+\/in-cluster))\//;

/**
 * tsconfig.paths.json maps moved modules only for imports that start with `@/`. For each relative import
 * of a moved module in a course's files, this returns a file at the old path that forwards to it.
 */
export function forwardMovedImports(course: Tree, site: Tree): Tree {
  const forwards: Tree = new Map();
  for (const [file, bytes] of course) {
    if (!/\.tsx?$/.test(file)) continue;
    for (const [, source = ""] of String(bytes).matchAll(relativeImport)) {
      const target = path.posix.join(path.posix.dirname(file), source);
      const exists = ["", ".ts", ".tsx", "/index.ts"].some((ending) => site.has(target + ending));
      if (exists || !movedFrom.test(target)) continue;
      // `export *` leaves out a default export, which each lens and figure has.
      const names = /\/view\/(lens|figure\.client)$/.test(target) ? ["*", "{ default }"] : ["*"];
      const lines = names.map((name) => `export ${name} from "@/${target}";\n`);
      forwards.set(`${target}.ts`, Buffer.from(lines.join("")));
    }
  }
  return forwards;
}
