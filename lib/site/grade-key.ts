import path from "node:path";
import { readSecrets } from "@/lib/config/secrets";
import type { Database } from "@/lib/db";
import { fitsLatestGrades } from "@/lib/progress/latest-grades";

/**
 * Checks that the stored grades count under the key with which the site starts. Throws if the
 * right key is in the data folder. A site that has lost it must still be able to start.
 * @returns a warning for the host
 */
export async function checkGradeKey(
  db: Database,
  gradeKey: string,
  dataDir: string,
): Promise<string | undefined> {
  if (await fitsLatestGrades(db, gradeKey)) return undefined;

  const file = path.join(/* turbopackIgnore: true */ dataDir, "secrets.json");
  const generated = readSecrets(file);
  if (generated && (await fitsLatestGrades(db, generated.grade))) {
    throw new Error(
      "GRADE_SECRET is not the key that signed this site's grades, so students would lose their scores for labs and missions.\n" +
        `Remove GRADE_SECRET, or set it to the value of "grade" in ${file}.\n` +
        "To change the key and give up those scores, delete that file.",
    );
  }
  return `The stored grades were signed with another key, so students' scores for labs and missions do not count.\n  Before anybody submits, stop the site, and put back the earlier GRADE_SECRET or ${file}.\n  If you have neither, restoring an earlier backup brings the key back, but loses all work since that backup.`;
}
