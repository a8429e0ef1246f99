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
import { applyTickedKey, type TickedKey } from "../model/ticked-key";

/** By the id of the question. */
export type EarlierKeys = ReadonlyMap<string, TickedKey>;
type NewTask = Pick<Task, "kind" | "points" | "pool">;

/** A query filter for the tasks of the viewer's classes whose corrections have this text. */
const correctedWith = ({ viewer }: Scope, text: string) => ({
  corrections: { contains: JSON.stringify(text) },
  exam: { class: { members: { some: { userId: viewer.id, role: "instructor" } } } },
});

/** The newest corrected key of each of these tasks' questions, in all classes that the viewer teaches. */
export async function loadEarlierKeys(
  scope: Scope,
  tasks: readonly NewTask[],
): Promise<EarlierKeys> {
  const keys = new Map<string, TickedKey>();
  const asked = new Set(listEntries(tasks, "question").filter(isFixedQuestion));
  if (asked.size === 0) return keys;

  const corrected = await scope.db.examTask.findMany({
    where: correctedWith(scope, "tickedKey" satisfies keyof Repair),
    select: { corrections: true },
    orderBy: { id: "asc" },
  });
  for (const { corrections } of corrected) {
    for (const [source, { tickedKey }] of parseRepairs(corrections))
      if (tickedKey && asked.has(source)) keys.set(source, tickedKey);
  }
  for (const [source, key] of keys)
    if (!(await isStillNeeded(scope, source, key))) keys.delete(source);
  return keys;
}

/** Whether the course's key differs from the correction, and has not changed since students drew it. */
async function isStillNeeded(scope: Scope, source: string, key: TickedKey): Promise<boolean> {
  const today = await generateToday(scope.examContent, source);
  const corrected = today && applyTickedKey(key, today);
  if (!corrected || isSameKey(corrected, today.solution)) return false;

  const draw = await scope.db.draw.findFirst({
    where: { source, task: correctedWith(scope, source) },
    orderBy: { id: "desc" },
  });
  const drawn = draw && tryParseDrawnQuestion(draw);
  return !drawn || isSameKey(findKey(source, drawn.question, today), drawn.solution);
}

/** Like `toTaskRows`, with the corrections. Full credit made up for one exam, so it is left behind. */
export function toCorrectedRows(tasks: readonly NewTask[], keys: EarlierKeys) {
  return toTaskRows(tasks).map((row, index) => {
    const repairs = new Map<string, Repair>();
    for (const [source, tickedKey] of keys) {
      if (tasks[index]!.pool.includes(source))
        repairs.set(source, { correction: "new-key", tickedKey });
    }
    return { ...row, corrections: serializeRepairs(repairs) };
  });
}
