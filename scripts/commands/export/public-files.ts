import { existsSync } from "node:fs";
import path from "node:path";
import { listFiles } from "@/lib/content/files/files";
import { projectPath } from "@/lib/content/files/root";

/**
 * The editor and its types, the sandbox, the cluster, each lab's tests, each attachment, and each
 * bundle of an exam's mission. Each is used as a whole.
 */
const toolFolder =
  /^_reconcile\/(monaco|api|sandbox|cluster|(?:labs|files)\/[^/]+|components\/exam-\w+)\//;

/** Only our own server sends these. */
const brotliCopy = /^_reconcile\/(monaco|sandbox)\/.*\.br$/;

/**
 * The files that the server would serve as they are, each with its source. A course's site has some
 * of its own (lib/server/course-files.ts), which replace the built-in ones of that kind.
 *
 * @param builtIn the server's public folder, unless the project has all of those files itself
 */
export function publicFiles(builtIn: string | undefined): Map<string, string> {
  const hasOwn = (...parts: string[]) => existsSync(projectPath("public", "_reconcile", ...parts));
  const isReplaced = (file: string) => {
    const [, kind = ""] = file.split("/");
    if (["images", "components"].includes(kind)) return hasOwn("search");
    return ["search", "cluster"].includes(kind) && hasOwn(kind);
  };
  const filesIn = (folder: string) =>
    listFiles(folder, ".")
      .filter((file) => !brotliCopy.test(file))
      .map((file) => [file, path.join(folder, file)] as const);
  return new Map([
    ...(builtIn ? filesIn(builtIn).filter(([file]) => !isReplaced(file)) : []),
    ...(hasOwn() ? filesIn(projectPath("public")) : []),
  ]);
}

/**
 * Returns a test for whether the export needs a public file. A page gets a tool's URL from `siteUrl`
 * while it renders, so a tool that no page has named is never loaded.
 *
 * @param named the paths that the pages named
 */
export function neededBy(named: Iterable<string>): (file: string) => boolean {
  const toolOf = (file: string) => toolFolder.exec(file)?.[0];
  const used = new Set([...named].map((url) => toolOf(url.slice(1))));
  return (file) => toolOf(file) === undefined || used.has(toolOf(file));
}
