import { cpSync } from "node:fs";

/**
 * Copies a file, or a folder with its contents.
 *
 * Without a filter, Node 22.18 to 24.14 copy in native code that fails on Windows if a path is not
 * ASCII: it copies nothing, or ends the process (https://github.com/nodejs/node/issues/61878).
 *
 * @param {string} from
 * @param {string} to
 * @param {import("node:fs").CopySyncOptions} [options]
 */
export function copyTree(from, to, options = {}) {
  // oxlint-disable-next-line reconcile/one-copy
  cpSync(from, to, { recursive: true, ...options, filter: options.filter ?? (() => true) });
}
