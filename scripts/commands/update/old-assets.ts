/** Gives a release the files that open pages of the previous one may still load. Their names change with their content. */
import { existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { readText, writeFileAtomic } from "@/lib/files";
import { sourceFiles } from "../../build-tools/project-files";
import { linkFile } from "../../shared/site/link-files";

const server = ".next/standalone/";
const assetFolders = [`${server}.next/static`, `${server}public/_reconcile`, "public/_reconcile"];
/** Lists the files that a release has got in this way. It does not pass them on, or releases would grow forever. */
const record = "kept-assets.json";

export function keepOldAssets(old: string, release: string): void {
  const inherited = new Set(JSON.parse(readText(path.join(old, record)) ?? "[]") as string[]);
  const isNew = (file: string) => existsSync(path.join(release, file));
  // A file in public/ would hide one of the same name in the server's folder.
  const kept = sourceFiles(old, assetFolders).filter(
    (file) => !inherited.has(file) && !isNew(file) && !isNew(server + file),
  );

  for (const file of kept) {
    mkdirSync(path.dirname(path.join(release, file)), { recursive: true });
    linkFile(path.join(old, file), path.join(release, file));
  }
  writeFileAtomic(path.join(release, record), JSON.stringify(kept));

  const sandbox = path.join(old, "build/sandbox/index.json");
  if (existsSync(sandbox)) linkFile(sandbox, path.join(release, "build/sandbox/earlier.json"));
}
