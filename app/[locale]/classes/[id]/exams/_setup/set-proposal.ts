/** Proposes the questions of a problem set, for its form and for the term's planner. */
import { groups } from "d3-array";
import type { DraftTask, PoolEntry } from "./draft";

/** @param asksQuizzes whether to keep the public quizzes, whose answers students can look up */
export function selectAsked<Question extends Pick<PoolEntry, "isInLesson">>(
  questions: readonly Question[],
  asksQuizzes: boolean,
): Question[] {
  return questions.filter(({ isInLesson }) => asksQuizzes || !isInLesson);
}

/** Returns each lesson's questions that no other work asks. */
export function proposeByLesson(
  entries: readonly PoolEntry[],
  asksQuizzes: boolean,
): [lesson: string, PoolEntry[]][] {
  const questions = entries.filter(
    ({ kind, proposed, isShared }) => kind === "question" && proposed !== false && !isShared,
  );
  return groups(selectAsked(questions, asksQuizzes), ({ lesson }) => lesson);
}

/** Asks every student all of these questions, for a point each. */
export function askAll(questions: readonly Pick<PoolEntry, "id">[]): DraftTask {
  const pool = questions.map(({ id }) => id);
  return { kind: "question", count: String(pool.length || 1), points: "1", pool };
}
