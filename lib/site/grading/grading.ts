import { allLabs } from "../labs";
import type { ProcessMetrics } from "@/lib/admin/metrics";
import { staysInFastLane } from "@/lib/classes/work/exam-replays";
import { environment, secrets } from "@/lib/config";
import { processCounts, replayProcesses, thisMachine } from "@/lib/config/machine";
import { courseHas, getCourse } from "@/lib/content";
import type { Report } from "@/lib/contract/report";
import { isCourseChange } from "@/lib/contract/report-stops";
import { checkThisDatabase, type Database } from "@/lib/db";
import { createGraderPool, type GraderPool } from "@/lib/grader/server/pool";
import { type GradingQueue, regradeTimeouts, startGradingQueue } from "@/lib/progress";
import { embeddedDispatcher, pgBossDispatcher } from "@/lib/progress/dispatch";
import { jobKinds } from "@/lib/progress/job-kinds";
import { defaultMaxAttempts, reportUngraded } from "@/lib/progress/queue";
import type { GradingJob } from "@/lib/progress/record";
import { isOneOfMany } from "../one-of-many";
import { GraderHealth } from "./grader-health";
import { announceChange } from "./events";
import { spareCores } from "./spare-cores";
import { stallCheckMs, StallWatch } from "./stall-watch";
import { findGradable } from "../gradable";

export interface Grading {
  readonly queue: GradingQueue;
  /** Absent in a process that only serves pages. */
  readonly watch: GraderHealth | undefined;
  readonly stall: StallWatch;
  /** Stops grading. Running submissions go back to the queue. */
  close(): Promise<void>;
}

/** How often a process that serves no pages polls the queue, since no request wakes it. */
const remotePollMs = 100;

/** Connects this process to the queue, with `size` graders. With none, it only enqueues. */
export async function startGrading(
  db: Database,
  size: number,
  metrics: ProcessMetrics | undefined,
): Promise<Grading> {
  const env = environment();
  const labs = await allLabs();

  const replaySize = Math.min(size, replayProcesses(env));
  const pool = createGraderPool({ size, replaySize });
  const kinds = jobKinds(labs.map(({ id }) => id));

  const watch = new GraderHealth(() => runTrialGrade(pool));

  const servesPages = processCounts(env).web === 1;
  const queue = await startGradingQueue({
    db,
    gradeKey: secrets().grade,
    concurrency: size,
    // Replays without processes of their own leave one grader to labs, if there are several.
    replays: { concurrency: replaySize || (size > 1 ? size - 1 : size), kinds },
    dispatcher:
      env.queue === "pg-boss"
        ? await pgBossDispatcher(db, env.database.url, kinds)
        : embeddedDispatcher,
    ...(size > 0 && !servesPages && { pollMs: remotePollMs }),
    ...(servesPages && { room: spareCores(thisMachine().cores) }),
    onChange: announceChange,
    isCostly: async (report, { submissionId }) =>
      Boolean((await findGradable(report.lab))?.isCostly(report)) &&
      !(await staysInFastLane(db, submissionId, report)),
    grade: async (job, signal) => {
      const { lab, files, seed, slowLane, userId } = job;
      const gradable = await findGradable(lab);
      if (!gradable) return reportMissingLab(job);

      const report = await gradable.grade(pool, { files, seed, slowLane, signal }, { db, userId });
      watch.note(ownFailure(report));
      metrics?.grades.observe({ verdict: report.verdict }, report.realMs / 1000);
      return report;
    },
  });

  if (size > 0) {
    // A child's first grade would otherwise wait for the compiler to load.
    pool.warm();
    void watch.try();
    void regradeOldTimeouts(db, queue);
  }

  const stall = new StallWatch(() => queue.waitingMs(), checkThisDatabase);
  const stallTimer = setInterval(() => void stall.check(), stallCheckMs).unref();

  return {
    queue,
    stall,
    watch: size > 0 ? watch : undefined,
    async close() {
      clearInterval(stallTimer);
      await queue.close();
      await pool.close();
    },
  };
}

/** Resolves to the reason if the pool cannot grade. */
async function runTrialGrade(pool: GraderPool): Promise<string | undefined> {
  const [lab] = await allLabs();
  // A course without labs has nothing to try, and is healthy.
  if (!lab) return courseHas(await getCourse("en")).labs ? "No lab has been built." : undefined;

  const only = lab.tests.slice(0, 1).map((test) => test.id);
  return ownFailure(await pool.grade({ lab: lab.id, files: lab.starter, seed: 1, only }));
}

/** Resolves to the reason if this version cannot grade. It needs no database. */
export async function tryGrading(): Promise<string | undefined> {
  const pool = createGraderPool({ size: 1 });
  return runTrialGrade(pool).finally(() => pool.close());
}

/** During a rolling update, a later attempt may reach a grader that has the lab. */
function reportMissingLab(job: GradingJob): Report {
  if (isOneOfMany() && job.attempts < defaultMaxAttempts)
    throw new Error(`This process has no lab or mission "${job.lab}".`);
  return reportUngraded(job, { code: "withdrawn" });
}

/**
 * Queues the submissions that an earlier version failed by a timeout. Runs once, in the background.
 */
async function regradeOldTimeouts(db: Database, queue: GradingQueue): Promise<void> {
  try {
    const count = await regradeTimeouts(db);
    if (count === 0) return;
    console.log(`Regrading ${count} submissions that timed out in an earlier version.`);
    queue.wake();
  } catch (error) {
    console.error(
      "Could not queue the submissions that timed out in an earlier version. The next start will try again.",
      error,
    );
  }
}

/** The error message, if the grade failed through our fault and not the student's. */
function ownFailure({ verdict, stop }: Report): string | undefined {
  return verdict === "error" && stop?.code !== "cancelled" && !isCourseChange(stop)
    ? (stop?.message ?? stop?.code ?? "unknown")
    : undefined;
}
