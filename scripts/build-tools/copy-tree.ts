import { type CopySyncOptions, cpSync } from "node:fs";

/**
 * Copies a file, or a folder with its contents.
 *
 * Without a filter, Node 22.18 to 24.14 copy in native code that fails on Windows if a path is not
 * ASCII: it copies nothing, or ends the process (https://github.com/nodejs/node/issues/61878).
 */
export function copyTree(from: string, to: string, options: CopySyncOptions = {}): void {
  // oxlint-disable-next-line reconcile/one-copy
  cpSync(from, to, { recursive: true, ...options, filter: options.filter ?? (() => true) });
}
