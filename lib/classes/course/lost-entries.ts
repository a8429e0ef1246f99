import type { ClassSite } from "../model/access";
import { chooseTaskEntries, findLostEntries } from "../model/available-entries";
import { loadExams } from "../model/exam";

export interface LostEntries {
  /** Each is `mission:<id>` or `question:<id>`. */
  readonly entries: readonly string[];
  /** A task has nothing left to draw. */
  readonly cannotStart: boolean;
}

/** The entries of a class's exam pools that the course no longer has, by exam id. */
export async function loadLostEntries(
  { db, examContent }: ClassSite,
  classId: string,
): Promise<Map<string, LostEntries>> {
  const found = new Map<string, LostEntries>();
  if (!examContent) return found;
  for (const exam of await loadExams(db, classId)) {
    const tasks = exam.tasks.filter(({ isDropped }) => !isDropped);
    const lost = await findLostEntries(examContent, tasks);
    if (lost.size === 0) continue;
    const cannotStart = chooseTaskEntries(tasks, lost).size < tasks.length;
    found.set(exam.id, { entries: [...lost], cannotStart });
  }
  return found;
}
