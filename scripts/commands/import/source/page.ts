/** Reads a note's file and its front matter. Its Markdown is parsed later, if it becomes a lesson. */
import { readFileSync, statSync } from "node:fs";
import { decodeFile } from "@/lib/i18n/decode";
import { digestOf } from "../course/record";
import type { Skipped } from "../findings";
import { readFrontMatter, unpublishedBy, type ForeignFrontMatter } from "./front-matter";

export interface NoteFile extends ForeignFrontMatter {
  readonly file: string;
  /** The whole text, with \n line endings. */
  readonly text: string;
  readonly lineEnding: string;
  readonly encoding: string;
  readonly digest: string;
}

export interface Page extends NoteFile {
  /** The page's place among its site's pages, without the mark of a language. */
  readonly path: string;
  /** All translations of a page have the same key. */
  readonly key: string;
  /** The language that the file's name or folder states. */
  readonly mark: string | undefined;
}

const largestFile = 50_000_000;

/** A longer text takes minutes to check, and is no lesson. Embedded images don't count. */
export const isTooLong = (text: string): boolean =>
  text.replace(/;base64,[\w+/=]+/g, "").length > 1_000_000;

/** @param isIncluded whether the author wants the note, even if it is marked as a draft */
export function readNoteFile(file: string, isIncluded = false): NoteFile | Skipped {
  let bytes: Buffer;
  try {
    if (statSync(file).size > largestFile) return { file, reason: "large" };
    bytes = readFileSync(file);
  } catch (error) {
    return { file, reason: "unreadable", detail: (error as NodeJS.ErrnoException).code };
  }
  const decoded = decodeFile(bytes);
  if (!decoded) return { file, reason: "unreadable" };
  const text = decoded.text.replace(/\r\n?/g, "\n");
  if (isTooLong(text)) return { file, reason: "large" };
  const frontMatter = readFrontMatter(text);
  const unpublished = unpublishedBy(frontMatter.fields);
  if (unpublished && !isIncluded) return { file, reason: "draft", detail: unpublished };
  const lineEnding = decoded.text.includes("\r\n") ? "\r\n" : "\n";
  const { encoding } = decoded;
  return { ...frontMatter, file, text, lineEnding, encoding, digest: digestOf(bytes) };
}
