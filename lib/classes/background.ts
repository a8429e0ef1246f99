/** The work that classes need in the background, which every server process runs in a loop. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Job, runJobs } from "./basics/jobs";
import { listRuleChanges } from "./course/current-rules";
import { recordPublished } from "./course/published";
import { recordAllArrivedGrades } from "./history/record";
import { sendDueGrades } from "./lti/grades";
import type { ClassSite } from "./model/access";
import { refreshStaleGradeCaches } from "./scoring/grade-cache";

const intervalMs = 15_000;

/**
 * Runs until `signal` aborts, and any number of processes may run it at once. It first records
 * which content the course has. Then it regularly refreshes students' stored results (grade caches),
 * adds new grades to the classes' histories, sends grades to learning management systems, and runs
 * `siteJobs`.
 * @param isPublished false if this server shows a preview of the course. Students do not have that
 * content, so it is not recorded
 */
export async function keepClassesCurrent(
  site: () => Promise<ClassSite>,
  siteJobs: readonly Job[],
  signal: AbortSignal,
  isPublished: boolean,
): Promise<void> {
  let unrecorded: Job[] = [];
  const recordCourse: Job = {
    description: "record the course",
    async run() {
      unrecorded = await recordPublished(await site(), signal);
      unrecorded.push(...(await runJobs(await listRuleChanges(await site()), signal)));
    },
  };
  const regularJobs: Job[] = [
    {
      description: "refresh students' results",
      run: async () => refreshStaleGradeCaches(await site(), signal),
    },
    {
      description: "add new grades to the histories",
      run: async () => recordAllArrivedGrades(await site(), signal),
    },
    {
      description: "send grades to an LMS",
      run: async () => sendDueGrades(await site(), Date.now(), signal),
    },
    ...siteJobs,
  ];
  let firstJobs = isPublished ? [recordCourse] : [];
  while (!signal.aborted) {
    // Only the jobs that have failed are run again.
    unrecorded = await runJobs(unrecorded, signal);
    firstJobs = await runJobs(firstJobs, signal);
    // The sleep rejects only when the signal aborts.
    await sleep(intervalMs, undefined, { signal, ref: false }).catch(() => undefined);
    await runJobs(regularJobs, signal);
  }
}
