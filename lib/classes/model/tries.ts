/**
 * A student has a number of tries at each question of a problem set. A check uses one, and says only
 * whether the answer is right. The last try is the answer that stays saved, and needs no button.
 */
import { createJsonReader } from "@/lib/db/json-column";

/** An answer, with the time at which it reached the server. */
export interface Try {
  readonly option: string;
  readonly at: number;
}

const readColumn = createJsonReader<Try[]>("Draw.checks");

/** Returns the checked answers, oldest first. */
export function readChecks(json: string | null): Try[] {
  return json === null ? [] : readColumn(json);
}
