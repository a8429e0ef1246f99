import { readFileSync, statSync } from "node:fs";
import { isMissing } from "./files";

/** Two writes this close may get the same timestamp. FAT's granularity is two seconds. */
const granularityMs = 3000;
/** The stamp of a file that does not exist. */
const missing = "missing";

/** A file's content at one moment. */
export class FileSnapshot {
  /** Null if there was no such file. */
  readonly bytes: Buffer | null;
  readonly #path: string;
  #stamp: string | undefined;

  constructor(path: string) {
    this.#path = path;
    // The stamp is taken first, so that a write in between makes it differ.
    this.#stamp = stampOf(path);
    this.bytes = this.#stamp === missing ? null : contentOf(path);
  }

  /** Whether the file still has this content. Like git, it reads only if the metadata leaves a doubt. */
  isCurrent(): boolean {
    const stamp = stampOf(this.#path);
    if (stamp !== undefined && stamp === this.#stamp) return true;
    const bytes = contentOf(this.#path);
    const isSame = bytes && this.bytes ? bytes.equals(this.bytes) : bytes === this.bytes;
    if (isSame) this.#stamp = stamp;
    return isSame;
  }

  /** Whether the file was written between that time and now. */
  wasSavedSince(time: number): boolean {
    if (!this.bytes) return false;
    const stats = statSync(/* turbopackIgnore: true */ this.#path, { throwIfNoEntry: false });
    const changedAt = Math.floor(stats?.ctimeMs ?? 0);
    return changedAt > time && changedAt <= Date.now();
  }
}

/** Undefined if the file is so new that another write might leave its metadata as it is. */
function stampOf(path: string): string | undefined {
  try {
    const stats = statSync(/* turbopackIgnore: true */ path, { throwIfNoEntry: false });
    if (!stats) return missing;
    const { ino, size, mtimeMs, ctimeMs } = stats;
    const isNew = Date.now() - Math.max(mtimeMs, ctimeMs) < granularityMs;
    return isNew ? undefined : `${ino} ${size} ${mtimeMs} ${ctimeMs}`;
  } catch {
    // Reading the file will tell what is wrong.
    return undefined;
  }
}

function contentOf(path: string): Buffer | null {
  try {
    return readFileSync(/* turbopackIgnore: true */ path);
  } catch (error) {
    if (isMissing(error)) return null;
    throw error;
  }
}
