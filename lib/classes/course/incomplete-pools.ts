/** Finds the exams whose pools have missions or questions that the course no longer has. */
import type { ClassSite } from "../model/access";
import { chooseTaskEntries, type Entry, listMissingEntries } from "../model/available-entries";
import { loadExams } from "../model/exam";

export interface IncompletePools {
  readonly missing: readonly Entry[];
  /** A task has nothing left to draw, so students cannot start the exam. */
  readonly cannotStart: boolean;
}

/** Returns the affected exams of a class, by exam id. Dropped tasks are ignored. */
export async function findIncompletePools(
  { db, examContent }: ClassSite,
  classId: string,
): Promise<Map<string, IncompletePools>> {
  const found = new Map<string, IncompletePools>();
  if (!examContent) return found;
  for (const exam of await loadExams(db, classId)) {
    const tasks = exam.tasks.filter(({ isDropped }) => !isDropped);
    const missing = await listMissingEntries(examContent, tasks);
    if (missing.length === 0) continue;
    const cannotStart = chooseTaskEntries(tasks, missing).size < tasks.length;
    found.set(exam.id, { missing, cannotStart });
  }
  return found;
}
