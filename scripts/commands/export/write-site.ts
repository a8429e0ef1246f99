/** Writes the built site as static files. It runs in the server's folder. */
import { copyFileSync, mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { processState } from "@/lib/config/process-state";
import { getLanguages, getSearchFolder } from "@/lib/content";
import { listFiles } from "@/lib/content/files/files";
import { projectPath } from "@/lib/content/files/root";
import { folderRecordPath } from "@/lib/search/index-file";
import { loadNext } from "@/lib/server/load-next";
import { type Render, renderer } from "@/lib/server/render";
import { allLabs } from "@/lib/site/labs";
import { policyWarnings, loadSitePolicy } from "@/lib/site/reference-policy";
import { crawl, iconFile } from "./crawl";
import { notFoundPage, rootPage } from "./entry-pages";
import { checkHostLimits, measureFiles } from "./host-limits";
import { markerFile } from "./output-folder";
import { neededBy, publicFiles } from "./public-files";
import { checkChunks, listUnusedChunks } from "./relocate";
import { createFileRenderer } from "./render-file";
import type { SavedRenders } from "./saved-renders";
import { type ExportTask, exportSettings } from "./settings";

export interface ExportSummary {
  readonly pages: number;
  readonly files: number;
  readonly bytes: number;
  readonly warnings: readonly string[];
}

const built = import.meta.dirname;
const nextFolder = path.join(built, ".next");
const chunksFolder = path.join(nextFolder, "static", "chunks");

/** @param target an empty folder */
export async function writeSite(
  target: string,
  { publicUrl, hasAllPublicFiles }: ExportTask,
  saved: SavedRenders,
): Promise<ExportSummary> {
  const write = (file: string, content: string | Buffer) =>
    writeFileSync(prepareFile(target, file), content);
  checkChunks(chunksFolder);

  // Set before Next starts, so that the site starts without a database and graders.
  globalThis.reconcileStaticSite = { root: "./" };
  processState.exportedStore = Promise.resolve(saved.store);
  const settings = Object.entries(process.env).filter(([name]) => exportSettings.test(name));
  // Pages do not read these from the store, so a saved one would not notice a change.
  const languages = await getLanguages();
  const { references, heldLabs } = (processState.exportedPolicy = await loadSitePolicy());
  const policy = [references, ...heldLabs];

  const assets = listAssets(hasAllPublicFiles);
  const renderFile = saved.wrap(
    createFileRenderer(startOnDemand(), new Set([...assets.keys(), iconFile]), publicUrl),
    JSON.stringify([publicUrl, languages, policy, ...settings.map(String).sort()]),
  );

  const named = new Set<string>();
  const chunks = new Set<string>();
  let pages = 0;
  for await (const rendered of crawl(renderFile, new Set(assets.keys()), publicUrl, languages)) {
    write(rendered.file, rendered.content);
    for (const each of rendered.paths) named.add(each);
    for (const each of rendered.chunks) chunks.add(each);
    if (rendered.isPage) pages += 1;
    if (rendered.file === `${languages[0]}/index.html`)
      write("index.html", rootPage(rendered.content.toString(), languages));
  }

  for (const name of listUnusedChunks(chunksFolder, chunks))
    assets.delete(`_next/static/chunks/${name}`);
  const isNeeded = neededBy(named);
  for (const [file, source] of assets)
    if (isNeeded(file)) copyFileSync(source, prepareFile(target, file));

  for (const locale of languages)
    write(folderRecordPath(locale), JSON.stringify(await getSearchFolder(locale)));
  write("404.html", notFoundPage(markerFile, languages));
  // Otherwise GitHub Pages leaves out the folders whose names start with "_".
  write(".nojekyll", "");

  const files = measureFiles(target);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  const warnings = [...(await policyWarnings("export")), ...checkHostLimits(files)];
  return { pages, files: files.length, bytes, warnings };
}

/** The files that an export may copy, each with its source. */
function listAssets(hasAllPublicFiles: boolean): Map<string, string> {
  const licenses = "THIRD-PARTY-LICENSES.txt";

  return new Map([
    ...listFiles(nextFolder, "static").map(
      (file) => [`_next/${file}`, path.join(nextFolder, file)] as const,
    ),
    [licenses, path.join(built, licenses)],
    ["LICENSE.txt", projectPath("LICENSE")],
    ["NOTICE.txt", projectPath("NOTICE")],
    ...publicFiles(hasAllPublicFiles ? undefined : path.join(built, "public")),
  ]);
}

/** Next starts only if a file has to be rendered. */
function startOnDemand(): Render {
  let render: Render | undefined;

  return async (...request) => {
    // A page that had to wait for the labs would order its data in another way.
    await allLabs();
    render ??= renderer(await loadNext({ hostname: "localhost", port: 3000 }));
    return render(...request);
  };
}

/** Creates a file's folder, and returns its path. */
function prepareFile(target: string, file: string): string {
  const place = path.join(target, file);
  mkdirSync(path.dirname(place), { recursive: true });
  return place;
}
