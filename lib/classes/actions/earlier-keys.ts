/**
 * A key that an instructor has corrected in one exam is still wrong in the course. So a new exam or
 * problem set with that question starts with the same correction, which can be undone as usual.
 */
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { isSameKey } from "@/lib/contract/marking";
import type { Scope } from "../model/access";
import { findKey } from "../model/compare-questions";
import { generateToday, tryParseDrawnQuestion } from "../model/drawn-questions";
import { listEntries, type Task, toTaskRows } from "../model/exam";
import { parseRepairs, type Repair, serializeRepairs } from "../model/repairs";
import { applyTickedKey, type TickedKey, toTickedKey } from "../model/ticked-key";

/** By the id of the question. */
export type EarlierKeys = ReadonlyMap<string, Repair>;
type NewTask = Pick<Task, "kind" | "points" | "pool">;

/** A key that an instructor has ticked in that exam. */
interface Correction {
  readonly examId: string;
  readonly tickedKey: TickedKey;
}

/** For each of these tasks' questions, the key of the newest exam in which it was corrected, in all classes that the viewer teaches. */
export async function loadEarlierKeys(
  scope: Scope,
  tasks: readonly NewTask[],
): Promise<EarlierKeys> {
  const keys = new Map<string, Repair>();
  const asked = new Set(listEntries(tasks, "question").filter(isFixedQuestion));
  if (asked.size === 0) return keys;

  for (const [source, correction] of await loadCorrections(scope)) {
    const repair = asked.has(source) && (await carryOver(scope, source, correction));
    if (repair) keys.set(source, repair);
  }
  return keys;
}

/** The keys that these tasks have, whether they were ticked there or carried over. */
export function listTickedKeys(tasks: readonly Task[]): [string, Repair][] {
  return tasks.flatMap(({ repairs }) => [...repairs]).filter(([, { tickedKey }]) => tickedKey);
}

/** Leaves out the keys that were themselves carried over, because their origin may have been undone. */
async function loadCorrections({ db, viewer }: Scope): Promise<Map<string, Correction>> {
  const tasks = await db.examTask.findMany({
    where: {
      corrections: { contains: JSON.stringify("tickedKey" satisfies keyof Repair) },
      exam: { class: { members: { some: { userId: viewer.id, role: "instructor" } } } },
    },
    select: { examId: true, corrections: true },
    orderBy: { id: "asc" },
  });

  const newest = new Map<string, Correction>();
  for (const { examId, corrections } of tasks) {
    for (const [source, { tickedKey, replacedKey }] of parseRepairs(corrections))
      if (tickedKey && !replacedKey) newest.set(source, { examId, tickedKey });
  }
  return newest;
}

/** Returns undefined if the course's key agrees with the correction, or has changed since students drew it. */
async function carryOver(
  scope: Scope,
  source: string,
  { examId, tickedKey }: Correction,
): Promise<Repair | undefined> {
  const today = await generateToday(scope.examContent, source);
  const corrected = today && applyTickedKey(tickedKey, today);
  if (!corrected || isSameKey(corrected, today.solution)) return undefined;

  const draw = await scope.db.draw.findFirst({
    where: { source, task: { examId } },
    orderBy: { id: "desc" },
  });
  const drawn = draw && tryParseDrawnQuestion(draw);
  if (drawn && !isSameKey(findKey(source, drawn.question, today), drawn.solution)) return undefined;
  return { correction: "new-key", tickedKey, replacedKey: toTickedKey(today) };
}

/** Like `toTaskRows`, with the corrections. Full credit made up for one exam, so it is left behind. */
export function toCorrectedRows(tasks: readonly NewTask[], keys: EarlierKeys) {
  return toTaskRows(tasks).map((row, index) => {
    const repairs = [...keys].filter(([source]) => tasks[index]!.pool.includes(source));
    return { ...row, corrections: serializeRepairs(new Map(repairs)) };
  });
}
