import { isAlreadyExists, type CronJob, type Job } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { syncCronJob } from "@/labs/jobs/solution/cron_sync";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { onChange } from "@/cluster/basics/client/on-change";
import { messageOf } from "@/lib/contract/message-of";
import { parseSchedule } from "../apiserver/registry/batch/cron-schedule";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { controllerKey } from "./controller-ref-manager";
import {
  deleteObject,
  isTerminating,
  nameOf,
  uidOf,
  watched,
  type Watched,
} from "@/cluster/basics/objects/objects";
import { parseTime } from "@/cluster/basics/time";

/** The Unix time of virtual time 0, in ms. Parsed schedules work with Unix times. */
const epoch = parseTime(timestamp(0));

/** Connects `syncCronJob` of the jobs lab to the informers and the API server (pkg/controller/cronjob). */
export class CronJobController extends Controller {
  readonly #cronJobs: Watched<CronJob>;
  readonly #jobs: Watched<Job>;
  readonly #record: RecordEvent;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#record = context.parts.eventRecorder(client, context.clock, "cronjob-controller");
    this.#cronJobs = watched(context.informers, client, "batch", "cronjobs");
    this.#jobs = watched(context.informers, client, "batch", "jobs");
    onChange(this.#cronJobs.informer, (cronJob) => this.enqueue(cronJob));
    onChange(this.#jobs.informer, (job) => {
      const key = controllerKey(job, "CronJob");
      if (key !== undefined) this.queue.add(key);
    });
  }

  protected async reconcile(key: string): Promise<void> {
    const cronJob = this.#cronJobs.informer.getIndexer().getByKey(key);
    if (cronJob?.spec === undefined || isTerminating(cronJob)) return;
    const jobs = this.#jobs.informer.getIndexer().byIndex("byOwner", uidOf(cronJob));
    const schedule = parseSchedule(cronJob.spec.schedule);
    await syncCronJob(cronJob, jobs, (time) => schedule(epoch + time) - epoch, {
      now: () => this.context.clock.now(),
      createJob: (job) => this.#create(cronJob, job),
      getJob: (name) => this.#jobs.clientFor(cronJob).get(name),
      deleteJob: (job) => this.#delete(cronJob, job),
      updateStatus: (next) => this.#cronJobs.clientFor(cronJob).updateStatus(next),
      syncAfter: (delay) => {
        if (delay < Infinity) this.queue.addAfter(key, delay);
      },
      record: (reason, message) => this.#record(cronJob, "Normal", reason, message),
    });
  }

  async #create(cronJob: CronJob, job: Job): Promise<Job> {
    try {
      const sentAt = this.context.clock.now();
      const created = await this.#jobs.clientFor(cronJob).create(job);
      this.#record(cronJob, "Normal", "SuccessfulCreate", `Created job ${nameOf(created)}`, sentAt);
      return created;
    } catch (error) {
      if (!isAlreadyExists(error))
        this.#record(cronJob, "Warning", "FailedCreate", `Error creating job: ${messageOf(error)}`);
      throw error;
    }
  }

  async #delete(cronJob: CronJob, job: Job): Promise<void> {
    const sentAt = this.context.clock.now();
    await deleteObject(this.#jobs, job);
    this.#record(cronJob, "Normal", "SuccessfulDelete", `Deleted job ${nameOf(job)}`, sentAt);
  }
}
