import type { ClassSite } from "@/lib/classes/model/access";
import { createCatalog } from "@/lib/classes/model/catalog";
import { readRoster, readScores } from "@/lib/classes/spreadsheets/reader-process";
import { secrets } from "@/lib/config";
import type { Database } from "@/lib/db";
import { fitsLatestGrades } from "@/lib/progress/latest-grades";

/**
 * Opens the site so that a command can read a class's results. They do not depend on the course, but with
 * another key than the site's they would all read as missing, so that is refused.
 */
export async function openClassSite(db: Database): Promise<ClassSite> {
  const gradeKey = secrets().grade;
  if (!(await fitsLatestGrades(db, gradeKey))) {
    throw new Error(
      "Nothing was changed, because the site's grades were signed with another key than this command has. Run it with the site's GRADE_SECRET or DATA_DIR.",
    );
  }
  return { db, gradeKey, catalog: createCatalog([]), readRoster, readScores };
}
