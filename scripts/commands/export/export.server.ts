/**
 * Writes the built site as static files. It is bundled into the server's folder, where
 * main.ts loads it. lib/ui/README.md has the rules that pages must follow.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { projectRoot } from "@/lib/config/root";
import { getLanguages } from "@/lib/content/languages";
import { loadNext } from "@/lib/server/load-next";
import { renderer } from "@/lib/server/render";
import { policyWarnings } from "@/lib/site/reference-policy";
import { copyTree } from "../../build-tools/copy-tree";
import { markerFile } from "./output-folder";
import { crawl } from "./crawl";
import { notFoundPage, rootPage } from "./entry-pages";
import { checkHostLimits, listFiles } from "./host-limits";
import { neededBy, publicFiles } from "./public-files";
import { checkChunks, chunksNamedIn, keepChunks } from "./relocate";

export interface ExportSummary {
  readonly pages: number;
  readonly files: number;
  readonly bytes: number;
  readonly warnings: readonly string[];
}

const built = import.meta.dirname;

/** @param target an empty folder */
export async function exportSite(target: string, publicUrl?: string): Promise<ExportSummary> {
  const copy = (from: string, to: string) => copyTree(from, path.join(target, to));
  const write = (file: string, content: string | Buffer) => {
    mkdirSync(path.dirname(path.join(target, file)), { recursive: true });
    writeFileSync(path.join(target, file), content);
  };
  copy(path.join(built, ".next", "static"), "_next/static");
  const chunksFolder = path.join(target, "_next", "static", "chunks");
  checkChunks(chunksFolder);
  copy(path.join(built, "THIRD-PARTY-LICENSES.txt"), "THIRD-PARTY-LICENSES.txt");
  for (const name of ["LICENSE", "NOTICE"]) copy(path.join(projectRoot(), name), `${name}.txt`);

  // Set before Next starts, so that the site starts without a database and graders.
  globalThis.reconcileStaticSite = { root: "./" };
  const render = renderer(await loadNext({ hostname: "localhost", port: 3000 }));
  const published = publicFiles(path.join(built, "public"));
  const assets = new Set([...listFiles(target).map(({ file }) => file), ...published.keys()]);
  const named = new Set<string>();
  const chunks = new Set<string>();
  const languages = await getLanguages();
  let pages = 0;
  for await (const { file, content, isPage, paths } of crawl(
    render,
    assets,
    publicUrl,
    languages,
  )) {
    write(file, content);
    for (const each of paths) named.add(each);
    if (!isPage) continue;
    pages += 1;
    for (const each of chunksNamedIn(content.toString())) chunks.add(each);
    if (file === `${languages[0]}/index.html`)
      write("index.html", rootPage(content.toString(), languages));
  }
  keepChunks(chunksFolder, chunks);
  const isNeeded = neededBy(named);
  for (const [file, source] of published) if (isNeeded(file)) copy(source, file);
  write("404.html", notFoundPage(markerFile, languages));
  // Otherwise GitHub Pages leaves out the folders whose names start with "_".
  write(".nojekyll", "");

  const files = listFiles(target);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const warnings = [...(await policyWarnings("export")), ...checkHostLimits(files)];
  return { pages, files: files.length, bytes, warnings };
}
