import { hash } from "node:crypto";

/** Identifies some content, and can be part of a file's name. */
export function digestOf(content: string | Uint8Array): string {
  return hash("sha256", content).slice(0, 24);
}
