/** The work that classes need in the background, which every server process runs in a loop. */
import { setTimeout as sleep } from "node:timers/promises";
import { recordPublished } from "./course/published";
import { recordArrivedGrades } from "./history/record";
import { sendDueGrades } from "./lti/grades";
import type { ClassSite } from "./model/access";
import { refreshStaleGradeCaches } from "./scoring/grade-cache";

const intervalMs = 15_000;

/**
 * Runs until `signal` aborts, and any number of processes may run it at once. It first records
 * which content the course has. Then it regularly refreshes students' stored results (grade caches),
 * adds new grades to the classes' histories, sends grades to learning management systems, and
 * queues unfinished attempts at missions for grading.
 * @param isPublished false if this server shows a preview of the course. Students do not have that
 * content, so it is not recorded
 */
export async function keepClassesCurrent(
  site: () => Promise<ClassSite>,
  replayUnfinished: (signal: AbortSignal) => Promise<void>,
  signal: AbortSignal,
  isPublished: boolean,
): Promise<void> {
  let needsRecording = isPublished;
  while (!signal.aborted) {
    try {
      if (needsRecording) await recordPublished(await site());
      needsRecording = false;
    } catch (error) {
      if (!signal.aborted) console.error("Could not record the course; trying again:", error);
    }
    try {
      await sleep(intervalMs, undefined, { signal, ref: false });
      await refreshStaleGradeCaches(await site(), signal);
      await recordArrivedGrades(await site());
      await sendDueGrades(await site(), Date.now(), signal);
      await replayUnfinished(signal);
    } catch (error) {
      if (!signal.aborted) console.error("Could not update gradebooks; trying again:", error);
    }
  }
}
