/**
 * A student has a number of tries at each question of a problem set. A check uses one, and says only
 * whether the answer is right. The last try is the answer that stays saved, and needs no button.
 */
import { createJsonReader } from "@/lib/db/json-column";

export interface Try {
  readonly option: string;
  readonly at: number;
  /** Whether it was late when it arrived. One that was on time stays so if the due date moves. */
  readonly wasLate: boolean;
}

const readColumn = createJsonReader<Try[]>("Draw.checks");

/** Returns the checked answers, oldest first. */
export function readChecks(json: string | null): Try[] {
  return json === null ? [] : readColumn(json);
}
