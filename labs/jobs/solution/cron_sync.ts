import { deepEqual, isNotFound } from "@reconcile/api";
import type { CronJob, Job } from "@reconcile/api";
import { dueTime, startRun, type CronApi, type Schedule } from "./cron";
import {
  conditionOf,
  finishedCondition,
  isTerminating,
  referenceTo,
  uidOf,
  withoutEmpty,
} from "./objects";
import { timeOf, timestamp } from "./timestamp";

/** The parts of the controller that a sync uses: its client, its clock and its work queue. */
export interface CronHost extends CronApi {
  now(): number;
  syncAfter(delay: number): void;
  /** Records an Event for the CronJob. */
  record(reason: string, message: string): void;
}

/**
 * Syncs one CronJob, with your stage 5.
 *
 * @param jobs the cached Jobs that the CronJob owns
 */
export async function syncCronJob(
  cached: CronJob,
  jobs: readonly Job[],
  schedule: Schedule,
  host: CronHost,
): Promise<void> {
  const active = await stillActive(cached, jobs, host);
  const successes = jobs.map((job) => job.status?.completionTime);
  const status = withoutEmpty({
    ...cached.status,
    active: active.map(referenceTo),
    lastSuccessfulTime: [cached.status?.lastSuccessfulTime, ...successes]
      .filter(Boolean)
      .sort()
      .at(-1),
  });
  const cronJob = deepEqual(status, cached.status ?? {})
    ? cached
    : await host.updateStatus({ ...cached, status });
  await trimHistory(jobs, "Complete", cronJob.spec?.successfulJobsHistoryLimit, host);
  await trimHistory(jobs, "Failed", cronJob.spec?.failedJobsHistoryLimit, host);

  const now = host.now();
  if (!cronJob.spec?.suspend) host.syncAfter(nextTime(cronJob, schedule, now) - now);
  const time = dueTime(cronJob, schedule, now);
  if (time !== undefined) await start(cronJob, time, active, host);
}

async function start(
  cronJob: CronJob,
  time: number,
  active: readonly Job[],
  host: CronHost,
): Promise<void> {
  let isStarted = false;
  await startRun(cronJob, time, active, {
    createJob: (job) => host.createJob(job),
    getJob: (name) => host.getJob(name),
    deleteJob: (job) => host.deleteJob(job),
    updateStatus(next) {
      isStarted = true;
      // With `@every`, several runs can fall into one minute, and so share a Job.
      const references = new Map(next.status?.active?.map((one) => [one.uid, one]));
      const status = withoutEmpty({ ...next.status, active: [...references.values()] });
      return host.updateStatus({ ...next, status });
    },
  });
  if (!isStarted && active.length > 0 && cronJob.spec?.concurrencyPolicy === "Forbid")
    host.record(
      "JobAlreadyActive",
      "Not starting job because prior execution is running and concurrency policy is Forbid",
    );
}

/** The Jobs in `status.active` that have not finished. */
async function stillActive(cronJob: CronJob, jobs: readonly Job[], host: CronHost): Promise<Job[]> {
  const active: Job[] = [];
  for (const { name = "", uid } of cronJob.status?.active ?? []) {
    // A new Job may not have reached the cache yet.
    const job =
      jobs.find((one) => uidOf(one) === uid) ??
      (await host.getJob(name).catch((error: unknown) => {
        if (!isNotFound(error)) throw error;
        return undefined;
      }));
    const finished = job && finishedCondition(job);
    if (!job) host.record("MissingJob", `Active job went missing: ${name}`);
    else if (!finished) active.push(job);
    else host.record("SawCompletedJob", `Saw completed job: ${name}, condition: ${finished.type}`);
  }
  return active;
}

/** The first scheduled time in the future. `@every` counts from the last run, and not from now. */
function nextTime({ metadata, status }: CronJob, schedule: Schedule, now: number): number {
  let time = timeOf(status?.lastScheduleTime ?? metadata?.creationTimestamp ?? "");
  do time = schedule(time);
  while (time <= now);
  return time;
}

async function trimHistory(
  jobs: readonly Job[],
  condition: string,
  limit: number | undefined,
  host: CronHost,
): Promise<void> {
  const startOf = ({ status }: Job) => timeOf(status?.startTime ?? timestamp(0));
  const newestFirst = jobs
    .filter((job) => conditionOf(job, condition) && !isTerminating(job))
    .sort((a, b) => startOf(b) - startOf(a));
  for (const job of newestFirst.slice(limit ?? Infinity)) await host.deleteJob(job);
}
