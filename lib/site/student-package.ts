import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { projectRoot } from "@/lib/config/root";
import { studentPackageName, studentPackagePath } from "@/lib/config/student-package";
import { Problem } from "@/lib/i18n/problem";

/** Responds with the commands for a student's own editor. They include no solution and no hidden test. */
export async function sendStudentPackage(): Promise<Response> {
  const file = path.join(/* turbopackIgnore: true */ projectRoot(), studentPackagePath);
  if (!existsSync(/* turbopackIgnore: true */ file)) throw new Problem("not-found");
  return new Response(await readFile(/* turbopackIgnore: true */ file), {
    headers: {
      "content-type": "application/gzip",
      "content-disposition": `attachment; filename="${studentPackageName}"`,
      "cache-control": "private, no-store",
    },
  });
}
