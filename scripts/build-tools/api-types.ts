/**
 * Writes build/api/reconcile-api.d.ts: the declarations of the module `@reconcile/api` and of a lab's globals, in one file
 * that needs no other. Editors fetch a copy with comments in the reader's language from
 * public/_reconcile/api. Each copy is named after its digest, and build/api/index.json lists those
 * names.
 */
import { existsSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { globalTypes } from "@/lib/grader/compile/global-types";
import { inChinese } from "@/lib/grader/publish/comments";
import { digest, writeFileAtomic } from "@/lib/files";
import { allTranslations } from "@/lib/grader/publish/translations";
import { flattenDeclarations } from "./api-types/flatten";
import { root } from "../launcher/root.mjs";

/** The text of reconcile-api.d.ts. */
export function apiTypes(): string {
  return [
    "// What lab code may use. Generated from labs/api; do not edit.",
    `declare module "@reconcile/api" {\n${flattenDeclarations({ root, entry: join(root, "labs/api/index.ts") })}}`,
    globalTypes,
  ].join("\n\n");
}

/** @param keepOld whether to leave earlier versions where they are, for pages that are open */
export function buildApiTypes({ keepOld = false } = {}): string {
  const text = apiTypes();
  const texts = { en: text, zh: inChinese(text, allTranslations(root)) };
  const path = join(root, "build/api/reconcile-api.d.ts");
  const published = join(root, "public/_reconcile/api");
  const versions = { en: digest(texts.en), zh: digest(texts.zh) };
  writeFileAtomic(path, text);
  for (const language of ["en", "zh"] as const)
    writeFileAtomic(join(published, `${versions[language]}.txt`), texts[language]);
  writeFileAtomic(join(root, "build/api/index.json"), JSON.stringify(versions));
  for (const name of existsSync(published) && !keepOld ? readdirSync(published) : []) {
    if (!Object.values(versions).some((version) => name === `${version}.txt`))
      rmSync(join(published, name));
  }
  return path;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) console.log(`wrote ${buildApiTypes()}`);
