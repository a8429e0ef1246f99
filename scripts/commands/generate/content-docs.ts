/** Regenerates the tables in the documentation; unit tests fail while they are stale. Part of `npm run generate`. */
import { readFileSync, writeFileSync } from "node:fs";
import { docsFiles, fillDocs } from "@/lib/content/schema/docs";
import { projectPath } from "@/lib/content/files/root";

for (const name of docsFiles) {
  const file = projectPath(name);
  const before = readFileSync(file, "utf8");
  const after = fillDocs(before);
  if (after === before) continue;
  writeFileSync(file, after);
  console.log(`${name} written`);
}
