import { createHash } from "node:crypto";

/** Identifies some content, and can be part of a file's name. */
export function digestOf(content: string | Uint8Array): string {
  return createHash("sha256").update(content).digest("hex").slice(0, 24);
}
