/** A site's global styles are not copied, so the components that rely on them lose colors or sizes. */
import type { Unconverted } from "../findings";
import { textOfFile } from "../source/settings";
import { lineAt } from "./edits";
import type { SharedFile } from "./linking";

const designToken = /^--(?:accent|line|(?:ink|surface|space)-\d+)$/;

/** The first use of each CSS variable that has no fallback, and that none of the files defines. */
export function findMissingVariables(files: readonly SharedFile[]): Unconverted[] {
  const texts = files
    .filter(({ original }) => /\.(?:css|mdx|[jt]sx?)$/.test(original))
    .map(({ original }) => ({ file: original, text: textOfFile(original) }));
  const definitions = texts.flatMap(({ text }) => text.match(/--[\w-]+(?=["']?\s*[:,])/g) ?? []);
  const known = new Set<string>(definitions);
  const missing: Unconverted[] = [];
  for (const { file, text } of texts)
    for (const { 1: name = "", index } of text.matchAll(/var\(\s*(--[\w-]+)\s*\)/g)) {
      if (known.has(name) || designToken.test(name)) continue;
      known.add(name);
      missing.push({ file, line: lineAt(text, index), kind: "style-variable", detail: name });
    }
  return missing;
}
