import type { Site } from "../access";
import { loadExams } from "../exams/pools";

export interface LostEntries {
  /** Each is `mission:<id>` or `question:<id>`. */
  readonly entries: readonly string[];
  /** A task has nothing left to draw. */
  readonly cannotStart: boolean;
}

/** The entries of a class's exam pools that the course no longer has, by exam id. */
export async function lostEntries(
  { db, examContent }: Site,
  classId: string,
): Promise<Map<string, LostEntries>> {
  const found = new Map<string, LostEntries>();
  if (!examContent) return found;
  for (const exam of await loadExams(db, classId)) {
    const generators = new Set((await examContent.generators()).map(({ id }) => id));
    const entries = new Set<string>();
    let cannotStart = false;
    for (const { kind, pool } of exam.tasks.filter(({ isDropped }) => !isDropped)) {
      for (const id of pool)
        if (!(kind === "mission" ? await examContent.mission(id) : generators.has(id)))
          entries.add(`${kind}:${id}`);
      cannotStart ||= pool.every((id) => entries.has(`${kind}:${id}`));
    }
    if (entries.size > 0) found.set(exam.id, { entries: [...entries], cannotStart });
  }
  return found;
}
