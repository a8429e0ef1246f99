/** Checks and compiles all content into build/content, so that the server needs no compiler. Exits 1, with a line an issue, when content is bad. */
import { mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { builtFile, builtFolder } from "@/lib/content/store/built-files";
import { diskFiles } from "@/lib/content/files/files";
import { publishImages } from "@/lib/content/mdx/publish-images";
import { imagesFolder } from "@/lib/content/mdx/image";
import { formatIssues, hasErrors } from "@/lib/content/check/issue";
import { projectPath, projectRoot } from "@/lib/content/files/root";
import { readLanguages } from "@/lib/content/read/languages";
import { publishSearch, searchFolder } from "@/lib/content/search/publish";
import { wholeContent } from "./check-all-content";
import { keepOnly } from "./publish-labs";
import { textCompilerDigest } from "./source-digests";

const files = diskFiles(projectRoot());
const { issues, built, search, images, files: checked } = await wholeContent();
if (issues.length > 0) console.error(formatIssues(issues, await readLanguages(files)));
if (hasErrors(issues)) process.exit(1);

const indexes = projectPath("public", searchFolder);
const indexer = textCompilerDigest(projectRoot());
const names = new Map(
  [...search].map(([locale, source]) => [locale, publishSearch(indexes, source, indexer)]),
);
const folders = Object.fromEntries(
  [...names].map(([locale, name]) => [locale, `/${searchFolder}/${name}/`]),
);

// Written to another folder and then renamed, so that an interrupted build leaves the previous one.
const target = projectPath(builtFolder);
const next = `${target}.next-${process.pid}`;
for (const [file, value] of [...built, [builtFile.search, folders] as const]) {
  const place = path.join(next, path.relative(builtFolder, file));
  mkdirSync(path.dirname(place), { recursive: true });
  writeFileSync(place, JSON.stringify(value));
}
rmSync(target, { recursive: true, force: true });
renameSync(next, target);
keepOnly(indexes, [...names.values()]);
rmSync(projectPath("public", imagesFolder), { recursive: true, force: true });
await publishImages(files, images);
// For check-content.ts, which would find the same.
writeFileSync(
  projectPath("build", "content-check.json"),
  JSON.stringify({ issues, files: checked }),
);
console.log(`${built.size} files in ${builtFolder}`);
