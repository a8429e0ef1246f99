import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import path from "node:path";
import { decodeUtf8 } from "@/lib/contract/utf8";

/** SHA-256 over parts, each with its length, as 16 hexadecimal digits. */
export function digest(...parts: readonly (string | Uint8Array)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return hash.digest("hex").slice(0, 16);
}

/** Writes a file atomically, because a server may be reading it. */
export function writeFileAtomic(file: string, content: string | Uint8Array): void {
  mkdirSync(path.dirname(file), { recursive: true });
  const temporary = `${file}.new-${process.pid}`;
  writeFileSync(temporary, content);
  renameSync(temporary, file);
}

/** The content of a file, or undefined if there is none. */
export function readBytes(file: string): Uint8Array<ArrayBuffer> | undefined {
  try {
    return new Uint8Array(readFileSync(file));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

/** Reads a file that must exist, and keeps its line endings. @throws NotUtf8Error */
export function readUtf8(file: string): string {
  return decodeUtf8(readFileSync(file), file);
}

/**
 * Reads text as students get it: without a byte-order mark, and with \n line endings.
 * @throws NotUtf8Error
 */
export function readText(file: string): string | undefined {
  const bytes = readBytes(file);
  return bytes && decodeUtf8(bytes, file).replace(/\r\n?/g, "\n");
}
