import { type CopySyncOptions, cpSync } from "node:fs";

/**
 * Copies a file, or a folder with its contents.
 *
 * Without a filter, Node copies in native code, which has failed on Windows for paths that are not
 * ASCII (https://github.com/nodejs/node/issues/61878).
 */
export function copyTree(from: string, to: string, options: CopySyncOptions = {}): void {
  // oxlint-disable-next-line reconcile/one-copy
  cpSync(from, to, { recursive: true, ...options, filter: options.filter ?? (() => true) });
}
