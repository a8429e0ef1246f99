import type { Database } from "@/lib/db";
import { gradeIsGenuine } from "./signature";

/**
 * Whether the key verifies any of the latest grades, or there are none. With another key, every
 * result would read as missing.
 */
export async function fitsLatestGrades(db: Database, gradeKey: string): Promise<boolean> {
  const latest = await db.grade.findMany({
    // An update asks before it migrates the database, so this names only the signed columns.
    select: {
      submissionId: true,
      verdict: true,
      report: true,
      signature: true,
      submission: { select: { userId: true, lab: true, filesHash: true } },
    },
    // An id begins with its time. `createdAt` has no index, so it would read every report.
    orderBy: { submissionId: "desc" },
    take: 3,
  });
  const verifies = ({ submission, ...grade }: (typeof latest)[number]): boolean =>
    gradeIsGenuine(gradeKey, { ...submission, ...grade }, grade.signature);
  return latest.length === 0 || latest.some(verifies);
}
