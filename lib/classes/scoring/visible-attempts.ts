/** Reads the part of each student's transcript that a class may see. */
import { batches } from "../basics/batches";
import type { ClassRow, ClassSite, Member } from "../model/access";
import { type Attempt, attemptsIn, type LabSummaries, summarize } from "./summary";
import { readTranscripts } from "./transcripts";

export const userIdsOf = (students: readonly Member[]): string[] =>
  students.flatMap(({ userId }) => userId ?? []);

/** A class sees nothing that a student did after they left it, or after it was archived. */
export const visibleUntil = (classRow: ClassRow, student: Member): number =>
  Math.min(classRow.archivedAt?.getTime() ?? Infinity, student.leftAt?.getTime() ?? Infinity);

/** The attempts that the class may see, by user id, oldest first. */
export async function loadAttempts(
  site: ClassSite,
  classRow: ClassRow,
  students: readonly Member[],
  lab?: string,
): Promise<Map<string, Attempt[]>> {
  const until = new Map(
    students.map((student) => [student.userId, visibleUntil(classRow, student)]),
  );
  const found = new Map<string, Attempt[]>();
  for (const batch of batches(userIdsOf(students), 250))
    for (const [userId, attempts] of await readTranscripts(site, batch, "attempts"))
      found.set(
        userId,
        attemptsIn(classRow.id, attempts, site.disregardedGrades).filter(
          (each) => each.at <= (until.get(userId) ?? 0) && (!lab || each.lab === lab),
        ),
      );
  return found;
}

/** Summarizes the same attempts for each lab, by user id. */
export async function loadSummaries(
  site: ClassSite,
  classRow: ClassRow,
  students: readonly Member[],
): Promise<Map<string, LabSummaries>> {
  // A transcript's summary has all of a student's own work, and none of this class's re-grades.
  const hasRegrades = await site.db.regrade.findFirst({ where: { classId: classRow.id } });
  const current = students.filter(
    (each) => !hasRegrades && visibleUntil(classRow, each) === Infinity,
  );
  const others = students.filter((student) => !current.includes(student));
  const summaries = await readTranscripts(site, userIdsOf(current), "labs");
  for (const [userId, attempts] of await loadAttempts(site, classRow, others))
    summaries.set(userId, summarize(attempts));
  return summaries;
}
