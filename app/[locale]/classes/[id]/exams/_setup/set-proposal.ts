/** Proposes the questions of a problem set, for its form and for the term's planner. */
import { groups } from "d3-array";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import type { DraftTask, PoolEntry } from "./draft";

/**
 * Returns each lesson's questions that no other work asks. A public quiz's questions can be looked up,
 * so they stand in only for a lesson that has no hidden ones.
 */
export function proposeByLesson(entries: readonly PoolEntry[]): [lesson: string, PoolEntry[]][] {
  const free = entries.filter(
    ({ kind, proposed, isShared }) => kind === "question" && proposed !== false && !isShared,
  );
  return groups(free, ({ lesson }) => lesson).map(([lesson, own]) => {
    const hasHidden = own.some(({ id, examOnly }) => examOnly && isFixedQuestion(id));
    return [lesson, own.filter(({ isInLesson }) => !(hasHidden && isInLesson))];
  });
}

/** Asks every student all of these questions, for a point each. */
export function askAll(questions: readonly Pick<PoolEntry, "id">[]): DraftTask {
  const pool = questions.map(({ id }) => id);
  return { kind: "question", count: String(pool.length || 1), points: "1", pool };
}
