import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { projectPath } from "../files/root";

/** Below public/. */
export const searchFolder = "_reconcile/search";

/** Writes an index into a folder that is named after its content, so browsers can cache it. Returns its URL path. */
export function publishSearch(files: Readonly<Record<string, unknown>>): string {
  const digest = createHash("sha256").update(JSON.stringify(files)).digest("hex").slice(0, 16);
  const folder = projectPath("public", searchFolder, digest);
  mkdirSync(folder, { recursive: true });
  for (const [name, value] of Object.entries(files))
    writeFileSync(path.join(folder, name), JSON.stringify(value));
  return `/${searchFolder}/${digest}/`;
}
