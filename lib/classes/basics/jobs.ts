/** Runs background work so that one failure, such as a damaged row, stops nothing else. */

export interface Job {
  /** Completes "Could not …" in the log, and names the row by its id. */
  readonly description: string;
  readonly run: () => Promise<unknown>;
}

/** Runs the jobs in turn until `signal` aborts. Logs those that fail, and returns them. */
export async function runJobs(jobs: readonly Job[], signal?: AbortSignal): Promise<Job[]> {
  const failed: Job[] = [];
  for (const job of jobs) {
    if (signal?.aborted) break;
    try {
      await job.run();
    } catch (error) {
      failed.push(job);
      if (!signal?.aborted)
        console.error(`Could not ${job.description}; trying again later:`, error);
    }
  }
  return failed;
}

/** Starts a job that may wait long for another system, unless it still runs. The next jobs don't wait for it. */
export function detach(job: Job, signal: AbortSignal): Job {
  let isRunning = false;
  async function run(): Promise<void> {
    if (isRunning) return;
    isRunning = true;
    void runJobs([job], signal).then(() => (isRunning = false));
  }
  return { description: job.description, run };
}
