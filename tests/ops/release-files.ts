/** Reads the files in a release's folder, without loading the database's code. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";

export const pathOf = (folder: string, name = ""): string =>
  path.join(import.meta.dirname, folder, name);

export const fixture = (folder: string, name: string): Buffer =>
  gunzipSync(readFileSync(pathOf(folder, `${name}.gz`)));
