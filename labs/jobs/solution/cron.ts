import { isAlreadyExists, isControlledBy } from "@reconcile/api";
import type { CronJob, Job } from "@reconcile/api";
import { nameOf, newJob, referenceTo, unixMinutes } from "./objects";
import { timeOf, timestamp } from "./timestamp";

/** A parsed cron expression. Returns its first time later than `after`, or Infinity if it has none. */
export type Schedule = (after: number) => number;

/** The requests for one CronJob's namespace. Each can fail, before or after it takes effect. */
export interface CronApi {
  /** Returns the stored Job. Rejects with an AlreadyExists error if its name is taken. */
  createJob(job: Job): Promise<Job>;
  getJob(name: string): Promise<Job>;
  /** Deletes the Job and its pods. Also succeeds if the Job is gone. */
  deleteJob(job: Job): Promise<void>;
  /** Stores the status. Rejects with a conflict if the CronJob has changed since it was read. */
  updateStatus(cronJob: CronJob): Promise<CronJob>;
}

/** The scheduled time of the run to start now, if there is one (pkg/controller/cronjob/utils.go). */
export function dueTime(cronJob: CronJob, schedule: Schedule, now: number): number | undefined {
  const { metadata, spec, status } = cronJob;
  if (spec?.suspend) return undefined;
  const last = timeOf(status?.lastScheduleTime ?? metadata!.creationTimestamp!);
  const tooLate = now - (spec?.startingDeadlineSeconds ?? Infinity) * 1000;
  let due: number | undefined;
  for (let time = schedule(Math.max(last, tooLate)); time <= now; time = schedule(time)) due = time;
  return due;
}

/**
 * Starts the run that is scheduled at `time`, if the concurrency policy allows it, and records it
 * in the CronJob's status.
 *
 * @param active the unfinished Jobs in `status.active`
 */
export async function startRun(
  cronJob: CronJob,
  time: number,
  active: readonly Job[],
  api: CronApi,
): Promise<void> {
  const policy = cronJob.spec?.concurrencyPolicy;
  if (policy === "Forbid" && active.length > 0) return;
  if (policy === "Replace") for (const job of active) await api.deleteJob(job);
  const others = policy === "Replace" ? [] : active;

  // The Job's name works as a lock. Every attempt at this run computes the same name, so only one
  // can create the Job.
  const name = `${nameOf(cronJob)}-${unixMinutes(time)}`;
  const job = await api.createJob(newJob(cronJob, name, time)).catch((error: unknown) => {
    if (!isAlreadyExists(error)) throw error;
    return api.getJob(name);
  });
  if (!isControlledBy(job, cronJob)) return;

  // The status comes last. If it came first, a crash in between would lose the run.
  const started = { active: [...others, job].map(referenceTo), lastScheduleTime: timestamp(time) };
  await api.updateStatus({ ...cronJob, status: { ...cronJob.status, ...started } });
}
