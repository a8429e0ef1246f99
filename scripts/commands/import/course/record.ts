/**
 * A course remembers which note each imported lesson came from. That keeps ids stable, and tells
 * an instructor's edits from what an earlier import wrote. There is an entry for each language of a
 * lesson, and the entries have the order that the notes had.
 */
import { createHash } from "node:crypto";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import * as z from "zod";
import { id } from "@/lib/content/schema/text";
import { readText } from "@/lib/files";
import { locales } from "@/lib/i18n/locales";
import { Refusal } from "../messages";

/** The build ignores hidden files. */
const recordFile = "content/.imported.json";

const entrySchema = z.object({
  id,
  /** The module that the notes gave it, wherever course.yaml has it now. */
  module: id,
  language: z.enum(locales),
  /** Entries from 1.0 lack this, `source` and `moduleTitles`. */
  title: z.string().optional(),
  /** The folder or file that was imported, from the course's folder. */
  source: z.string().optional(),
  /** The note's path from the course's folder. */
  note: z.string(),
  noteDigest: z.string(),
  /** The digests of the files that the import wrote, by their names in the lesson's folder. */
  files: z.record(z.string().regex(/^[^/\\]+$/), z.array(z.string())),
  /** The module's title in the notes. */
  moduleTitles: z.partialRecord(z.enum(locales), z.string()).optional(),
  /** The setting that may keep the note private. */
  doubt: z.string().optional(),
  /** Set if the text's `draft: true` comes from an import, and not from the author. */
  isDraftedByImport: z.literal(true).optional(),
  /** Set until course.yaml lists the lesson. */
  pending: z.boolean().optional(),
});

export type RecordEntry = z.output<typeof entrySchema>;

/** Git may change a text's line endings, which is not an edit. */
export function digestOf(content: Uint8Array | string): string {
  const bytes = Buffer.from(content).toString("latin1").replaceAll("\r\n", "\n");
  return createHash("sha256").update(bytes, "latin1").digest("hex").slice(0, 16);
}

export function readRecord(course: string): RecordEntry[] {
  const file = path.join(course, recordFile);
  try {
    return z.array(entrySchema).parse(JSON.parse(readText(file) ?? "[]"));
  } catch {
    throw new Refusal((messages) => messages.damagedRecord(file));
  }
}

/** Each lesson has one line, so that it is easy to delete and to merge. */
export function writeRecord(course: string, entries: readonly RecordEntry[]): void {
  const file = path.join(course, recordFile);
  const text = `[\n${entries.map((entry) => JSON.stringify(entry)).join(",\n")}\n]\n`;
  if (readText(file) !== text) writeInCourse(course, recordFile, text);
}

/** Writes through one hidden file, so that an interrupted import leaves nothing for the check to find. */
export function writeInCourse(course: string, name: string, content: Buffer | string): void {
  const temporary = path.join(course, "content", ".importing");
  const file = path.join(course, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(temporary, content);
  renameSync(temporary, file);
}
