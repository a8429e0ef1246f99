import { hash } from "node:crypto";

/**
 * Identifies a question's text, however it is compiled. Papers store the result: keep it stable.
 * @param images the addresses of its images, which change with their content
 */
export function digestText(written: string, images: readonly string[] = []): string {
  return hash("sha256", JSON.stringify([written, ...images]), "base64url");
}
