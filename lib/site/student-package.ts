import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { siteUrl } from "@/lib/browser/site-url";
import { projectRoot } from "@/lib/config/root";
import {
  siteIndexName,
  studentPackageName,
  studentPackagePath,
} from "@/lib/config/student-package";
import { Problem } from "@/lib/i18n/problem";

/** Responds with the commands for a student's own editor. They have no hidden test, and of the references only the compiled code that every browser gets. */
export async function sendStudentPackage(): Promise<Response> {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), studentPackagePath);
  if (!existsSync(/* turbopackIgnore: true */ file)) throw new Problem("not-found");

  // An export has the files that are named while it renders, and the commands need this one.
  siteUrl(`/${siteIndexName}`);
  return new Response(await readFile(/* turbopackIgnore: true */ file), {
    headers: {
      "content-type": "application/gzip",
      "content-disposition": `attachment; filename="${studentPackageName}"`,
      "cache-control": "private, no-store",
    },
  });
}
