/** Matches an exam's pools with the missions and questions that the course has now. */
import { chooseEntries, hasEnoughEntries } from "@/lib/contract/exam-pools";
import { listEntries, type Task } from "./exam";
import type { ExamContent } from "./exam-content";

/** The entries that the course lacks, each as `mission:<id>` or `question:<id>`. */
export async function findLostEntries(
  content: ExamContent | undefined,
  tasks: readonly Pick<Task, "kind" | "pool">[],
): Promise<Set<string>> {
  const lost = new Set<string>();
  for (const id of listEntries(tasks, "mission"))
    if (!(await content?.mission(id))) lost.add(`mission:${id}`);
  const questions = new Set((await content?.generators())?.map(({ id }) => id));
  for (const id of listEntries(tasks, "question"))
    if (!questions.has(id)) lost.add(`question:${id}`);
  return lost;
}

/** Chooses an entry for each task that can still get one. Returns the entries by task id. */
export function chooseTaskEntries(
  tasks: readonly Task[],
  lost: ReadonlySet<string>,
): Map<string, string> {
  const counted = tasks.filter(({ isDropped }) => !isDropped);
  const ordered = [...counted, ...tasks.filter(({ isDropped }) => isDropped)];
  const pools = ordered.map(({ kind, pool }) => pool.filter((id) => !lost.has(`${kind}:${id}`)));
  const chosen = chooseEntries(pools);
  // An exam in release 1.1's form can have more tasks than questions, and it must still start.
  const mayRepeat = chosen.includes(undefined) && !hasEnoughEntries(counted);
  const entries = new Map<string, string>();
  for (const [index, pool] of pools.entries()) {
    const entry = chosen[index] ?? (mayRepeat ? pool[index % pool.length] : undefined);
    if (entry !== undefined) entries.set(ordered[index]!.id, entry);
  }
  return entries;
}
