import { randomBytes } from "node:crypto";
import { setMaxListeners } from "node:events";
import { hostname } from "node:os";
import type { Database } from "@/lib/db";
import { ignoreFullDisk } from "@/lib/db/outage";
import type { Report, Stop } from "@/lib/contract/report";
import { isCourseChange } from "@/lib/contract/report-stops";
import {
  claimSubmission,
  isAlive,
  moveToSlowLane,
  putOff,
  releaseClaim,
  releaseDeadClaims,
  renewLease,
} from "./claim";
import { type Dispatcher, embeddedDispatcher } from "./dispatch";
import type { JobKind, JobKinds } from "./job-kinds";
import { type GradingJob, recordGrade } from "./record";

export const defaultMaxAttempts = 5;

export interface GradingQueueOptions {
  readonly db: Database;
  /** Grades a job in the sandbox. A rejection, like the verdict `error`, is our own failure and is tried again. */
  readonly grade: (job: GradingJob, signal: AbortSignal) => Promise<Report>;
  readonly gradeKey: string;
  /** Jobs at a time in this process. */
  readonly concurrency: number;
  /**
   * Further places, for missions' replays. Each kind of job then takes only its own places, so a lab
   * never waits behind an exam's replays. Default: all jobs count as labs.
   */
  readonly replays?: { readonly concurrency: number; readonly kinds: JobKinds };
  /**
   * How many jobs the machine has room for at the moment, not counting those of the slow lane. While
   * it stays 0, only the regular poll starts a job, and only one of each kind at a time.
   * Default: no limit.
   */
  readonly room?: () => number;
  /** The embedded one by default. The queue closes it. */
  readonly dispatcher?: Dispatcher;
  /** Whether a run came close to its limits. The senders of such runs share half of the graders for a while. */
  readonly isCostly?: (report: Report, job: GradingJob) => boolean | Promise<boolean>;
  /** How long a claim lasts without a sign of life of its process. Default 60 s; renewed every third of it. */
  readonly leaseMs?: number;
  /** How often to look for work that nobody woke this process for: another's, or a dead one's. Default 2 s. */
  readonly pollMs?: number;
  /** After so many attempts that ended by our own failure, that is the verdict. */
  readonly maxAttempts?: number;
  /**
   * The delay after the first such attempt. Each further one multiplies it by five. Default 1 s.
   */
  readonly retryMs?: number;
  readonly onChange?: (submissionId: string) => void;
  readonly log?: (message: string, error?: unknown) => void;
}

/** Grades the stored submissions. */
export interface GradingQueue {
  /** Tells the queue that a submission is waiting. */
  wake(submissionId?: string): void;
  /** Resolves when this process has no running job and cannot claim one. */
  whenIdle(): Promise<void>;
  /** How long this process has been trying to claim a job or to record a grade, or 0 if it is not. */
  waitingMs(): number;
  /** Stops claiming jobs, cancels the running ones, and returns them to the queue. */
  close(): Promise<void>;
}

/**
 * A queue on the database: submissions are its entries, a claim is a lease. A process may die at any point: before the
 * grade is recorded the lease runs out and another grades again; after it the submission is done. So each is graded at
 * least once and recorded exactly once.
 */
export async function startGradingQueue(options: GradingQueueOptions): Promise<GradingQueue> {
  const {
    db,
    dispatcher = embeddedDispatcher,
    replays,
    room = () => Infinity,
    leaseMs = 60_000,
    pollMs = 2_000,
    maxAttempts = defaultMaxAttempts,
    retryMs = 1_000,
    log = console.error,
    onChange = () => undefined,
  } = options;

  const owner = `${hostname().replaceAll("/", "_")}/${process.pid}/${randomBytes(6).toString("hex")}`;
  // On a full disk, those claims last until their leases end.
  await releaseDeadClaims(db, owner, isAlive).catch(ignoreFullDisk);

  const places = { lab: options.concurrency, replay: replays?.concurrency ?? 0 };
  const stopping = new AbortController();
  // Each running grade listens.
  setMaxListeners(0, stopping.signal);

  const running = new Map<Promise<void>, GradingJob>();
  let idleWaiters: (() => void)[] = [];
  let claimCount = 0;
  let isStartingJobs = false;
  let mustCheckAgain = false;
  /** When each unfinished use of the database began. A failed claim counts until one succeeds. */
  const waits = new Map<GradingJob | JobKind, number>();
  const failingKinds = new Set<JobKind>();

  const runningOf = (kind: JobKind): GradingJob[] =>
    [...running.values()].filter(({ lab }) => (replays?.kinds.of(lab) ?? "lab") === kind);

  function claim(kind: JobKind, id?: string): Promise<GradingJob | null> {
    // One place stays for others, however many slow submissions a person sends.
    const mostPerPerson = Math.max(1, places[kind] - 1);
    const slowLaneWidth = Math.max(1, Math.floor(places[kind] / 2));
    return claimSubmission(db, `${owner}/${claimCount++}`, leaseMs, new Date(), mostPerPerson, {
      id,
      fastOnly: runningOf(kind).filter((job) => job.slowLane).length >= slowLaneWidth,
      among: replays?.kinds.where(kind),
    });
  }

  /** Returns null if there is no job, or if the queue fails. Logs only the first of several failures. */
  async function take(kind: JobKind): Promise<GradingJob | null> {
    if (!waits.has(kind)) waits.set(kind, performance.now());
    try {
      const job = await dispatcher.take((id) => claim(kind, id), kind);
      waits.delete(kind);
      failingKinds.delete(kind);
      return job;
    } catch (error) {
      if (failingKinds.size === 0) log("grading queue: could not fetch a job; trying again", error);
      failingKinds.add(kind);
      return null;
    }
  }

  function canStart(kind: JobKind, atLeast: number): boolean {
    const runningOfKind = runningOf(kind);
    if (runningOfKind.length >= places[kind] || stopping.signal.aborted) return false;
    // The slow lane is not counted, or one costly job could take the only place.
    const countFastJobs = (jobs: readonly GradingJob[]) =>
      jobs.filter((job) => !job.slowLane).length;
    // Replays get only the room that labs leave.
    const taken = countFastJobs(kind === "lab" ? runningOfKind : [...running.values()]);
    return countFastJobs(runningOfKind) < atLeast || taken < room();
  }

  /**
   * Starts jobs until all places are taken or the queue is empty. If it is called while it is
   * running, it checks the queue once more at its end.
   * @param atLeast how many jobs of each kind may run even if the machine has no room
   */
  async function startJobs(atLeast = 0): Promise<void> {
    if (isStartingJobs) {
      mustCheckAgain = true;
      return;
    }

    isStartingJobs = true;
    do {
      mustCheckAgain = false;
      for (const kind of ["lab", "replay"] as const) {
        while (canStart(kind, atLeast)) {
          const job = await take(kind);
          if (!job) break;
          onChange(job.submissionId);
          const work: Promise<void> = run(job).finally(() => {
            running.delete(work);
            void startJobs();
          });
          running.set(work, job);
        }
      }
    } while (mustCheckAgain && !stopping.signal.aborted);

    isStartingJobs = false;
    if (running.size === 0) {
      for (const resolve of idleWaiters) resolve();
      idleWaiters = [];
    }
  }

  async function run(job: GradingJob): Promise<void> {
    const renewal = setInterval(
      () => void renewLease(db, job, leaseMs).catch(() => undefined),
      leaseMs / 3,
    );
    try {
      // A submission that has taken its process down each time must not do so for ever.
      const report =
        job.attempts > maxAttempts
          ? reportSiteFailure(job, "the grader did not survive this submission")
          : await attempt(job);
      waits.set(job, performance.now());

      if (stopping.signal.aborted && report.verdict === "error") {
        await releaseClaim(db, job);
        return await dispatcher.offer(job.submissionId);
      }

      const isRetryable = report.verdict === "error" && !isCourseChange(report.stop);
      if (isRetryable && job.attempts < maxAttempts) {
        log(
          `grading queue: submission ${job.submissionId}, attempt ${job.attempts} of ${maxAttempts}: ${report.stop?.message ?? "error"}`,
        );
        await putOff(db, job, retryMs * 5 ** (job.attempts - 1));
        await dispatcher.offer(job.submissionId);
        return onChange(job.submissionId);
      }
      if (await options.isCostly?.(report, job)) await moveToSlowLane(db, job.userId);

      const { recorded, diverged } = await recordGrade(db, options.gradeKey, job, report);
      if (recorded && diverged) {
        log(
          `DIVERGENCE: submission ${job.submissionId} (lab ${job.lab}, version ${job.labVersion}): browser ${job.browserTraceHash}, server ${report.traceHash} on ${report.engine}`,
        );
      }
      if (recorded) onChange(job.submissionId);
    } catch (error) {
      // Nothing was recorded; the lease runs out and it is taken up again.
      log(`grading queue: submission ${job.submissionId} could not be recorded`, error);
    } finally {
      clearInterval(renewal);
      waits.delete(job);
    }
  }

  async function attempt(job: GradingJob): Promise<Report> {
    if (job.isDamaged) return reportSiteFailure(job, "the stored files are damaged");
    try {
      return await options.grade(job, stopping.signal);
    } catch (error) {
      return reportSiteFailure(job, error instanceof Error ? error.message : String(error));
    }
  }

  // With little room, a long line of labs would otherwise keep every replay from starting.
  const poll = setInterval(() => void startJobs(1), pollMs);
  poll.unref();
  void startJobs();
  const waitUntilIdle = () =>
    new Promise<void>((resolve) => {
      idleWaiters.push(resolve);
      void startJobs();
    });

  return {
    wake: (submissionId) =>
      void dispatcher.offer(submissionId).then(
        () => startJobs(),
        (error: unknown) =>
          log("grading queue: could not create a job; a grader will find the submission", error),
      ),
    whenIdle: () => dispatcher.offer().then(waitUntilIdle),
    waitingMs: () => Math.max(0, performance.now() - Math.min(...waits.values())),
    close: async () => {
      stopping.abort();
      clearInterval(poll);
      await waitUntilIdle();
      await dispatcher.close();
    },
  };
}

const reportSiteFailure = (job: GradingJob, message: string): Report =>
  reportUngraded(job, { code: "infrastructure", message });

export function reportUngraded(job: GradingJob, stop: Stop): Report {
  return {
    version: 1,
    lab: job.lab,
    labVersion: job.labVersion,
    seed: job.seed,
    verdict: "error",
    stop,
    tests: [],
    traceHash: "",
    virtualMs: 0,
    realMs: 0,
    fuel: 0,
    engine: "none",
  };
}
