/** Writes built content where the server reads it. A server may be running, so no file is ever missing or partial. */
import { readdirSync, rmSync } from "node:fs";
import path from "node:path";
import { formatIssues, hasErrors, type ContentIssue } from "@/lib/content/issues/issue";
import type { BuiltContent } from "@/lib/content/assemble/overview";
import { diskFiles } from "@/lib/content/files/files";
import { projectRoot } from "@/lib/content/files/root";
import { attachmentsFolder } from "@/lib/content/mdx/attachments";
import { imagesFolder } from "@/lib/content/mdx/image";
import { publishImages } from "@/lib/content/mdx/publish-images";
import { readLanguages } from "@/lib/content/course/languages";
import { publishSearch, searchFolder } from "@/lib/content/search/publish";
import { builtFile, builtFolder } from "@/lib/content/files/built-files";
import { readBytes, writeFileAtomic } from "@/lib/files";
import { keepOnly } from "./publish-labs";
import { textCompilerDigest } from "./source-digests";
import { bundlesFolder } from "@/lib/contract/text-bundle";

/** Prints a line for each issue, and exits with 1 if one is an error. */
export async function exitOnErrors(issues: readonly ContentIssue[]): Promise<void> {
  if (issues.length > 0)
    console.error(formatIssues(issues, await readLanguages(diskFiles(projectRoot()))));
  if (hasErrors(issues)) process.exit(1);
}

/** Adds to the content that is there. Images come first, because a page may name them at once. */
export async function addContent(
  { built, images }: Pick<BuiltContent, "built" | "images">,
  target: string = projectRoot(),
): Promise<void> {
  await publishImages(diskFiles(projectRoot()), images, target);
  for (const [file, value] of built) {
    const json = Buffer.from(JSON.stringify(value));
    const present = readBytes(path.join(target, file));
    if (!present || !json.equals(present)) writeFileAtomic(path.join(target, file), json);
  }
}

/** Writes content and its search index, and then removes what earlier builds wrote. */
export async function replaceContent(
  { built, search, images }: BuiltContent,
  target: string = projectRoot(),
): Promise<void> {
  const inTarget = (...names: string[]) => path.join(target, ...names);
  const indexes = inTarget("public", searchFolder);
  const indexer = textCompilerDigest(projectRoot());
  const names = new Map(
    [...search].map(([locale, source]) => [locale, publishSearch(indexes, source, indexer)]),
  );
  const folders = Object.fromEntries(
    [...names].map(([locale, name]) => [locale, `/${searchFolder}/${name}/`]),
  );
  const all = new Map([...built, [builtFile.search, folders]]);
  await addContent({ built: all, images }, target);

  for (const name of readdirSync(inTarget(builtFolder), { recursive: true, encoding: "utf8" })) {
    const file = `${builtFolder}/${name.replaceAll(path.sep, "/")}`;
    if (file.endsWith(".json") && !all.has(file)) rmSync(inTarget(file), { force: true });
  }
  keepOnly(indexes, [...names.values()]);
  for (const folder of [imagesFolder, attachmentsFolder, bundlesFolder]) {
    keepOnly(
      inTarget("public", folder),
      images.map(({ address }) => path.posix.relative(folder, address).replace(/\/.*/, "")),
    );
  }
}
