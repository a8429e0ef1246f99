import type { KeeperErrorCode } from "@reconcile/api";

/** Given. The error for a rejected request: `throw new KeeperException("NoNode", path)`. */
export class KeeperException extends Error {
  readonly code: KeeperErrorCode;

  constructor(code: KeeperErrorCode, path = "") {
    super(`KeeperErrorCode = ${code}${path === "" ? "" : ` for ${path}`}`);
    this.code = code;
  }
}

/** The code of an error; undefined if it is not a KeeperException. */
export function codeOf(error: unknown): KeeperErrorCode | undefined {
  return error instanceof KeeperException ? error.code : undefined;
}
