import path from "node:path";
import { compiledTexts } from "@/lib/content/mdx/compile";
import { diskFiles } from "@/lib/content/files/files";
import { projectRoot } from "@/lib/content/files/root";
import type { CompiledMdx } from "@/lib/content/types";
import { checkContent, type WholeContent } from "@/lib/content/check/check-content";
import { readText, writeWhole } from "@/lib/grader/publish/files";
import { textRenderer } from "./render-text";
import { sourceDigests } from "./source-digests";

interface Cache {
  /** Digest of the compiler that made them. */
  readonly compiler: string;
  readonly texts: Readonly<Record<string, CompiledMdx>>;
}

/** Checks and compiles the whole course. Compiling is the slow part, so unchanged texts come from the last run. */
export async function wholeContent(): Promise<WholeContent> {
  const root = projectRoot();
  const file = path.join(root, "build", "compiled-texts.json");
  const compiler = sourceDigests(root)([
    "lib/content",
    "lib/i18n/punctuation.ts",
    "package-lock.json",
  ]);
  const last = JSON.parse(readText(file) ?? "null") as Cache | null;
  const texts = compiledTexts(last?.compiler === compiler ? last.texts : {});
  const content = await checkContent(diskFiles(root), await textRenderer());
  writeWhole(file, JSON.stringify({ compiler, texts } satisfies Cache));
  return content;
}

/** Checks some lessons and their labs. It leaves the cache alone, which has to hold the whole course. */
export async function partOfContent(ids: readonly string[]): Promise<WholeContent> {
  return checkContent(diskFiles(projectRoot()), await textRenderer(), ids);
}
