import type { ClassSite } from "@/lib/classes/model/access";
import { createCatalog } from "@/lib/classes/model/catalog";
import { readRoster, readScores } from "@/lib/classes/spreadsheets/reader-process";
import { secrets } from "@/lib/config";
import type { Database } from "@/lib/db";
import { gradeIsGenuine } from "@/lib/progress/signature";

/**
 * Opens the site so that a command can read a class's results. They do not depend on the course, but with
 * another key than the site's they would all read as missing, so that is refused.
 */
export async function openClassSite(db: Database): Promise<ClassSite> {
  const gradeKey = secrets().grade;
  const latest = await db.grade.findMany({
    include: { submission: { select: { userId: true, lab: true, filesHash: true } } },
    orderBy: { createdAt: "desc" },
    take: 3,
  });
  const verifies = ({ submission, ...grade }: (typeof latest)[number]): boolean =>
    gradeIsGenuine(gradeKey, { ...submission, ...grade }, grade.signature);
  if (latest.length > 0 && !latest.some(verifies)) {
    throw new Error(
      "Nothing was changed, because the site's grades were signed with another key than this command has. Run it with the site's GRADE_SECRET or DATA_DIR.",
    );
  }
  return { db, gradeKey, catalog: createCatalog([]), readRoster, readScores };
}
