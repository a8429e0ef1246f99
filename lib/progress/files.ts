import { hash } from "node:crypto";
import * as z from "zod";
import { studentFileName } from "@/lib/contract/module-ids";
import type { SourceFiles } from "@/lib/contract/report";
import { draftLimits } from "@/lib/contract/work";
import { tryReading } from "@/lib/db/json-column";
import { nulCharacterIn } from "@/lib/i18n/nul-character";
import { TooLarge } from "@/lib/i18n/too-large";

export interface FileLimits {
  readonly bytes: number;
  readonly files: number;
}

/** A file that is no script, such as a mission's recording, has a plain name. */
const plainName = /^[\w-]+(\/[\w-]+)*(\.[\w-]+)*$/;

const isPath = (path: string) =>
  path.length <= draftLimits.path && (studentFileName.test(path) || plainName.test(path));

/** A student's files in a request. {@link checkFiles} checks their size, with clearer errors. */
export const filesSchema = z
  .record(z.string(), z.string())
  .refine((files) => Object.keys(files).length > 0)
  // Only the first wrong path is reported, because each report takes time.
  .superRefine((files, context) => {
    const wrong = Object.keys(files).find((path) => !isPath(path));
    if (wrong !== undefined) context.addIssue({ code: "custom", path: [wrong] });
  });

/** Throws `too-large` or `nul-character`. NUL is refused because PostgreSQL cannot store it as text, and no source has one. */
export function checkFiles(files: SourceFiles, limits: FileLimits = draftLimits): void {
  const entries = Object.entries(files);
  const bytes = entries.reduce((sum, [, text]) => sum + Buffer.byteLength(text), 0);
  if (bytes > limits.bytes) throw new TooLarge("source", limits.bytes, { bytes });
  if (entries.length > limits.files) throw new TooLarge("files", limits.files, { bytes });
  for (const [path, text] of entries) if (text.includes("\0")) throw nulCharacterIn(path);
}

/** The files as text, with their paths in one order: equal files give equal text. */
export function packFiles(files: SourceFiles): string {
  return JSON.stringify(
    Object.fromEntries(Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1))),
  );
}

export function unpackFiles(text: string): SourceFiles {
  return filesSchema.parse(JSON.parse(text));
}

/** Returns undefined if the stored text is damaged, and logs that with `row`, which names its place. */
export function tryUnpackFiles(text: string, row: string): SourceFiles | undefined {
  return tryReading(`the files of ${row}`, () => unpackFiles(text));
}

export function hashPacked(packed: string): string {
  return hash("sha256", packed);
}
