/**
 * Writes a Brotli copy beside each file of the editor and the sandbox (lib/server/course-files.ts).
 * Brotli's best quality takes seconds for each megabyte, so a server cannot do this on request.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { brotliCompressSync } from "node:zlib";
import { writeFileAtomic } from "@/lib/files";
import { root } from "../launcher/root.mjs";

for (const name of ["monaco", "sandbox"]) {
  const folder = path.join(root, "public", "_reconcile", name);
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name);
    // A folder is named after its files' digest, so a copy is never out of date.
    if (!entry.isFile() || file.endsWith(".br") || existsSync(`${file}.br`)) continue;
    writeFileAtomic(`${file}.br`, brotliCompressSync(readFileSync(file)));
  }
}
