import type { SourceFiles } from "@/lib/contract/report";

/** The given paths, followed by every file that imports one of them, directly or through other files. */
export function withImporters(files: SourceFiles, paths: readonly string[]): ReadonlySet<string> {
  const imports = Object.entries(files).map(([path, text]) => ({
    path,
    modules: [...text.matchAll(/["'](\.\.?\/[^"'\n]+)["']/g)].map(([, name = ""]) =>
      moduleOf(name),
    ),
  }));
  const found = new Set(paths);
  // The loop also visits the paths that it adds.
  for (const imported of found) {
    for (const { path, modules } of imports)
      if (modules.includes(moduleOf(imported))) found.add(path);
  }
  return found;
}

/** A file's name without its folder and extension. */
function moduleOf(path: string): string {
  return path.replace(/^.*\/|\.m?[jt]s$/g, "");
}
