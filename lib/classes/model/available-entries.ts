/**
 * Each task of an exam has a pool of entries, which are missions or questions. The course can lose
 * one after the exam was set up. This file finds the missing entries, and chooses among the others.
 */
import type { TaskKind } from "@/lib/contract/exam";
import { chooseEntries, hasEnoughEntries } from "@/lib/contract/exam-pools";
import { listEntries, type Task } from "./exam";
import type { ExamContent } from "./exam-content";

/** A mission and a question can have the same id, so an entry needs both fields. */
export interface Entry {
  readonly kind: TaskKind;
  readonly source: string;
}

/** The entries of these tasks' pools that the course does not have. */
export async function listMissingEntries(
  content: ExamContent | undefined,
  tasks: readonly Pick<Task, "kind" | "pool">[],
): Promise<Entry[]> {
  const missing: Entry[] = [];
  for (const source of listEntries(tasks, "mission")) {
    const mission = await content?.mission(source);
    if (mission === undefined) missing.push({ kind: "mission", source });
  }
  const questions = (await content?.generators()) ?? [];
  const questionIds = new Set(questions.map(({ id }) => id));
  for (const source of listEntries(tasks, "question"))
    if (!questionIds.has(source)) missing.push({ kind: "question", source });
  return missing;
}

/**
 * Chooses one student's entry for each task, preferring the start of each pool.
 * @returns the chosen ids, by task id. A task whose pool has nothing left is not in the map
 */
export function chooseTaskEntries(
  tasks: readonly Task[],
  missing: readonly Entry[],
): Map<string, string> {
  // A dropped task is one that no longer counts toward the score. Dropped tasks choose last, so
  // that they cannot use up a question that a counted task needs.
  const counted = tasks.filter(({ isDropped }) => !isDropped);
  const dropped = tasks.filter(({ isDropped }) => isDropped);
  const ordered = [...counted, ...dropped];
  const pools = ordered.map((task) => listAvailable(task, missing));
  const chosen = chooseEntries(pools);

  // An exam that was set up in release 1.1 can have more tasks than questions. Students must still
  // be able to start it, so some of its questions are asked twice.
  const mayRepeat = chosen.includes(undefined) && !hasEnoughEntries(counted);
  const entries = new Map<string, string>();
  for (const [index, task] of ordered.entries()) {
    const pool = pools[index]!;
    const repeated = mayRepeat ? pool[index % pool.length] : undefined;
    const entry = chosen[index] ?? repeated;
    if (entry !== undefined) entries.set(task.id, entry);
  }
  return entries;
}

function listAvailable({ kind, pool }: Task, missing: readonly Entry[]): string[] {
  const missingIds = missing.filter((entry) => entry.kind === kind).map(({ source }) => source);
  return pool.filter((id) => !missingIds.includes(id));
}
