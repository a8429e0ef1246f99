import path from "node:path";
import { imagesFolder } from "@/lib/content/mdx/image";
import type { ContentFiles } from "@/lib/content/files/files";
import { builtFile } from "@/lib/content/files/built-files";
import type { LabTexts } from "@/lib/content/model/types";
import { checkContent, type WholeContent } from "@/lib/content/assemble/check-content";
import { readText } from "@/lib/files";
import type { Locale } from "@/lib/i18n/locales";
import { root as platform } from "../launcher/root.mjs";
import { course } from "./project";
import { textRenderer } from "./render-text";

/** Checks and compiles the whole course. */
export async function wholeContent(
  files: ContentFiles,
  { skipsSearch = false } = {},
): Promise<WholeContent> {
  const options = { prebuilt: builtInLabTexts, skipsSearch };
  return checkContent(files, await textRenderer(files), [], options);
}

/** A course takes a built-in lab's texts from the platform's build, unless it replaces one of them. */
function builtInLabTexts(lab: string, locale: Locale): LabTexts | undefined {
  if (!course || course.files.some((file) => file.startsWith(`labs/${lab}/`))) return undefined;
  const text = readText(path.join(platform, builtFile.labTexts(lab, locale)));
  // A text with images is read again, because the course publishes its own copies of them.
  return !text || text.includes(imagesFolder) ? undefined : (JSON.parse(text) as LabTexts);
}

/** Checks some lessons and their labs. */
export async function partOfContent(
  files: ContentFiles,
  ids: readonly string[],
): Promise<WholeContent> {
  return checkContent(files, await textRenderer(files), ids);
}
