import path from "node:path/posix";
import { unescape } from "node:querystring";
import type { ContentFiles } from "../files/files";

export interface ImageName {
  /** From the project's root. It is spelled as on the disk, if the file exists. */
  readonly file: string;
  readonly match: "same" | "other-case" | "none";
}

/**
 * The ways to compare a written name with a file's, strictest first. macOS stores accents
 * decomposed, and puts a narrow no-break space into a screenshot's name. Nobody can see or type that.
 */
const comparisons: readonly (readonly [ImageName["match"], (name: string) => string])[] = [
  ["same", (name) => name],
  ["same", (name) => name.normalize("NFC")],
  ["same", (name) => name.normalize("NFKC")],
  ["other-case", (name) => name.normalize("NFKC").toLowerCase()],
];

/**
 * Finds the file that a relative URL names. It compares with a listing, because file systems differ
 * in which names they take to be the same. The file must be in the same top-level folder as `folder`.
 */
export async function findImage(
  files: ContentFiles,
  folder: string,
  url: string,
): Promise<ImageName> {
  // Some editors percent-encode the name, and others write it as it is. Windows uses backslashes.
  const readings = [unescape(url), url, unescape(url.replace(/\?[^/.]*$|#[^/]*$/, ""))].map(
    (name) => path.join(folder, name.replaceAll("\\", "/")),
  );
  const [written = folder] = readings;
  let parent = folder;
  while (parent.includes("/") && !written.startsWith(`${parent}/`)) parent = path.dirname(parent);
  const existing = await files.list(parent);
  for (const [match, form] of comparisons) {
    for (const reading of readings) {
      const file = existing.find((name) => form(name) === form(reading));
      if (file) return { file, match };
    }
  }
  return { file: written, match: "none" };
}
