/** Names the copies of images and attachments in a lesson's folder. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { digestOf } from "../course/record";

/** A file for a lesson's folder. It is read only when it is needed, to save memory. */
export interface LessonFile {
  readonly read: () => Buffer;
  readonly digest: string;
}

export function lessonFile(read: () => Buffer): LessonFile {
  return { read, digest: digestOf(read()) };
}

/** These names have a meaning in a lesson's folder. */
const reserved = /^(?:(?:quiz|mission)\.ya?ml|predictions\.ts|missions|generators)$/;

/** The names in one lesson's folder, which its translations share. */
export class FileNames {
  /** The keys are in lower case, because macOS and Windows ignore a name's case. */
  readonly #files = new Map<string, { readonly name: string; readonly digest: string }>();

  /** @param kept the files in the folder that this import does not replace */
  constructor(kept: readonly string[]) {
    for (const file of kept) {
      const name = path.basename(file);
      this.#files.set(name.toLowerCase(), { name, digest: digestOf(readFileSync(file)) });
    }
  }

  /** The name needs no escapes in a URL, and is valid on every file system. */
  claim(original: string, { digest }: LessonFile): string {
    // The name is split before its extension, which may be double, as in `.tar.gz`.
    const [, start = "", ending = ""] =
      /^(.+?)((?:\.tar)?\.\w+)?$/s.exec(path.basename(original)) ?? [];
    const stem =
      start
        .normalize()
        .match(/[\p{L}\p{N}]+/gu)
        ?.join("-")
        .slice(0, 60) ?? "file";
    for (let count = 1; ; count++) {
      const name = `${stem}${count > 1 ? `-${count}` : ""}${ending.toLowerCase()}`;
      const known = this.#files.get(name.toLowerCase()) ?? { name, digest };
      if (reserved.test(name.toLowerCase()) || known.digest !== digest) continue;
      this.#files.set(name.toLowerCase(), known);
      return known.name;
    }
  }
}
