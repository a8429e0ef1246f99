import { deepCopy, newAlreadyExists, newConflict, newNotFound } from "@reconcile/api";
import type { CronJob, CronJobSpec, CronJobStatus, Job } from "@reconcile/api";
import { timeOf, timestamp } from "@/labs/world/apiserver/timestamp";
import type { CronApi, Schedule } from "../solution/cron";
import { nameOf, uidOf } from "../solution/objects";

export const minute = 60_000;
export const hour = 60 * minute;

/** The time of "14:05" or "14:05:30" on the first day. */
export function at(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.split(":").map(Number);
  return hours * hour + minutes * minute + seconds * 1000;
}

/** The inverse of {@link at}. */
export const clockOf = (time: number): string => timestamp(time).slice(11, 19).replace(/:00$/, "");

export const every =
  (period: number): Schedule =>
  (after) =>
    (Math.floor(after / period) + 1) * period;

/** A CronJob that was created at 00:30. */
export function newCronJob(
  spec: Partial<CronJobSpec> = {},
  status: CronJobStatus = {},
  name = "backup",
): CronJob {
  const creationTimestamp = timestamp(at("00:30"));
  return {
    metadata: { name, uid: `uid-${name}`, resourceVersion: "1", creationTimestamp },
    spec: { schedule: "0 * * * *", concurrencyPolicy: "Allow", jobTemplate: {}, ...spec },
    status,
  };
}

/** The scheduled time that a Job's annotation gives, such as "02:00". */
export const runOf = ({ metadata }: Job): string =>
  clockOf(
    timeOf(
      metadata?.annotations?.["batch.kubernetes.io/cronjob-scheduled-timestamp"] ?? timestamp(0),
    ),
  );

const jobResource = { group: "batch", resource: "jobs" };

/** The API server's copy of one CronJob, and of the Jobs in its namespace. */
export class CronStore implements CronApi {
  cronJob: CronJob;
  jobs: readonly Job[] = [];
  /** The scheduled time of each Job that was ever created. */
  readonly runs: string[] = [];
  /** The most unfinished Jobs that existed at once. */
  mostAtOnce = 0;
  onChange: (event: string) => void = () => {};

  constructor(cronJob: CronJob) {
    this.cronJob = cronJob;
  }

  async createJob(job: Job): Promise<Job> {
    const name = nameOf(job);
    if (this.jobs.some((one) => nameOf(one) === name)) throw newAlreadyExists(jobResource, name);
    const uid = `uid-job-${this.runs.push(runOf(job))}`;
    const stored = deepCopy({ ...job, metadata: { ...job.metadata, namespace: "default", uid } });
    this.jobs = [...this.jobs, stored];
    this.mostAtOnce = Math.max(this.mostAtOnce, this.jobs.filter((one) => !one.status).length);
    this.onChange(`create ${name}`);
    return deepCopy(stored);
  }

  async getJob(name: string): Promise<Job> {
    const job = this.jobs.find((one) => nameOf(one) === name);
    if (!job) throw newNotFound(jobResource, name);
    return deepCopy(job);
  }

  async deleteJob(job: Job): Promise<void> {
    this.jobs = this.jobs.filter((one) => uidOf(one) !== uidOf(job));
    this.onChange(`delete ${nameOf(job)}`);
  }

  async updateStatus({ metadata, status }: CronJob): Promise<CronJob> {
    const { name = "", resourceVersion } = this.cronJob.metadata!;
    if ((metadata?.resourceVersion ?? resourceVersion) !== resourceVersion) {
      throw newConflict(
        { group: "batch", resource: "cronjobs" },
        name,
        "the object has been modified",
      );
    }
    this.cronJob = {
      ...this.cronJob,
      metadata: { ...this.cronJob.metadata, resourceVersion: `${Number(resourceVersion) + 1}` },
      status: deepCopy(status),
    };
    this.onChange("updateStatus");
    return deepCopy(this.cronJob);
  }

  complete(job: Job): void {
    const status = { conditions: [{ type: "Complete", status: "True" as const }] };
    this.jobs = this.jobs.map((one) => (uidOf(one) === uidOf(job) ? { ...one, status } : one));
    this.onChange(`Succeeded ${nameOf(job)}`);
  }

  /** The existing Jobs and those in `status.active`, each by its scheduled time. */
  books() {
    const { active = [], lastScheduleTime } = this.cronJob.status ?? {};
    const jobOf = (uid: string | undefined) => this.jobs.find((job) => uidOf(job) === uid);
    return {
      jobs: this.jobs.map(runOf),
      active: active.map(({ uid }) => (jobOf(uid) ? runOf(jobOf(uid)!) : "NotFound")).sort(),
      lastScheduleTime: lastScheduleTime ? clockOf(timeOf(lastScheduleTime)) : null,
    };
  }
}
