/**
 * Reads the part of each student's grade cache that a class may see. A grade cache is the stored list
 * of a user's graded attempts, with a summary for each lab.
 */
import { splitIntoBatches } from "../basics/batches";
import type { ClassRow, ClassSite, Member } from "../model/access";
import { type Attempt, attemptsIn, type LabSummaries, summarize } from "./summary";
import { readGradeCaches } from "./grade-cache";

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
  if (students.length === 0) return new Map();
  const untilByUser = new Map(
    students.map((student) => [student.userId, visibleUntil(classRow, student)]),
  );
  const isOfLab = (attempt: Attempt) => !lab || attempt.lab === lab;
  const replaced = await site.db.replacedGrade.findMany({ where: { classId: classRow.id } });
  const replacedIds = new Set(replaced.map(({ submissionId }) => submissionId));
  const markReplaced = (attempt: Attempt): Attempt =>
    replacedIds.has(attempt.id) ? { ...attempt, isReplaced: true } : attempt;
  const found = new Map<string, Attempt[]>();
  for (const batch of splitIntoBatches(userIdsOf(students), 250)) {
    const caches = await readGradeCaches(site, batch, "attempts");
    for (const [userId, attempts] of caches) {
      const until = untilByUser.get(userId) ?? 0;
      const counted = attemptsIn(classRow.id, attempts, site.disregardedGrades);
      const visible = counted.filter(({ at }) => at <= until);
      found.set(userId, visible.filter(isOfLab).map(markReplaced));
    }
  }
  return found;
}

/** Summarizes the same attempts for each lab, by user id. */
export async function loadSummaries(
  site: ClassSite,
  classRow: ClassRow,
  students: readonly Member[],
): Promise<Map<string, LabSummaries>> {
  // The stored summary covers all of a student's own attempts, and none of this class's re-grades.
  // So it does not fit if the class has re-grades, or may not see the student's later attempts. In
  // those cases, the summary is computed from the attempts.
  const anyRegrade = await site.db.regrade.findFirst({ where: { classId: classRow.id } });
  const fitsStoredSummary = (student: Member) =>
    anyRegrade === null && visibleUntil(classRow, student) === Infinity;
  const fitting = students.filter(fitsStoredSummary);
  const others = students.filter((student) => !fitsStoredSummary(student));
  const summaries = await readGradeCaches(site, userIdsOf(fitting), "labs");
  for (const [userId, attempts] of await loadAttempts(site, classRow, others))
    summaries.set(userId, summarize(attempts));
  return summaries;
}
