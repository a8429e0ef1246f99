/**
 * Reads and writes the column `ExamTask.corrections`. If one of an exam's missions or questions
 * turns out to be faulty, an instructor can repair it: everybody who got it receives full credit,
 * or is graded with a new key (the set of right options).
 */
import type { Correction } from "@/lib/contract/exam";
import { createJsonReader } from "@/lib/db/json-column";
import type { TickedKey } from "./ticked-key";

export interface Repair {
  readonly correction: Correction;
  /**
   * Set if the instructor chose the right options by ticking them. With full credit, the ticks do
   * not affect scores, and only decide which options students see as right. If a "new-key" repair
   * has no ticks, its key was taken from the course.
   */
  readonly tickedKey?: TickedKey | undefined;
  /**
   * Set if the repair was carried over from another exam: the course's key that it corrects. It
   * applies only to papers that are drawn with that key.
   */
  readonly replacedKey?: TickedKey | undefined;
}

/** A repair without a ticked key is stored as the name of its correction. */
const readColumn = createJsonReader<Record<string, Correction | Repair>>("ExamTask.corrections");

/** Returns the repairs by the id of the mission or question. */
export function parseRepairs(json: string): Map<string, Repair> {
  const repairs = new Map<string, Repair>();
  for (const [source, stored] of Object.entries(readColumn(json)))
    repairs.set(source, typeof stored === "string" ? { correction: stored } : stored);
  return repairs;
}

export function serializeRepairs(repairs: ReadonlyMap<string, Repair>): string {
  const stored: Record<string, Correction | Repair> = {};
  for (const [source, repair] of repairs)
    stored[source] = repair.tickedKey ? repair : repair.correction;
  return JSON.stringify(stored);
}
