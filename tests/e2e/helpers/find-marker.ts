import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";

/** The files below a folder that have a text in their name or content. It looks into the students' package too. */
export function findMarker(folder: string, marker: string): string[] {
  const read = (file: string) =>
    /\.t?gz$/.test(file) ? gunzipSync(readFileSync(file)) : readFileSync(file);

  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .filter((file) => file.includes(marker) || read(file).includes(marker));
}
