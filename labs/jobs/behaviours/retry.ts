import { checkReturnType, numberType } from "@/labs/world/testing/return-type";
import type { JobSpec, Pod } from "@reconcile/api";
import type { SchedulePlan } from "@/lib/grader/harness/api";
import { frozen } from "@/labs/world/testing/given";
import { JobRun } from "../play/job-run";
import { deleted, newJob, newPod, type Phase } from "../play/store";
import type { Builder, Context } from "./student";

export const onFailure = { spec: { restartPolicy: "OnFailure" as const, containers: [] } };

export function restarted(restartCount: number, phase: Phase = "Running", metadata = {}): Pod {
  const container = { name: "app", image: "app", imageID: "", ready: false, restartCount };
  return { ...newPod("a", phase, metadata), status: { phase, containerStatuses: [container] } };
}

/** Calls `observe` for each pair of lists, and returns `remaining`. All times are in seconds. */
export function waitAfter(t: Context, now: number, ...calls: [number[], number[]][]): number {
  const backoff = new t.student.retries.FailureBackoff();
  const inMs = (times: number[]) => times.map((time) => time * 1000);
  for (const [succeeded, failed] of calls)
    backoff.observe(frozen(inMs(succeeded)), frozen(inMs(failed)));
  return checkReturnType(t, "remaining", numberType, backoff.remaining(now * 1000)) / 1000;
}

export const crashes: SchedulePlan = {
  count: 3,
  processes: ["controller"],
  until: 90_000,
  faults: {
    horizon: 14_000,
    count: 6,
    kinds: ["crash"],
    maxDown: 1,
    duration: { min: 100, max: 600 },
  },
  maxRuns: 20,
};

/** Runs a Job of five completions, whose fourth pod fails, with stale caches and the plan's crashes. */
export function runWithCrashes(t: Context, plan: SchedulePlan): Promise<void> {
  return t.schedules(plan, async (schedule, sim) => {
    const run = new JobRun(sim, {
      job: newJob({ completions: 5, parallelism: 2 }),
      syncer: () => new (t.afresh().job_sync.JobSyncer)(),
      program: (n) => sim.clock.sleep(1000 + 300 * (n % 3)).then(() => n !== 4),
      lag: { job: 200, pods: 900 },
      deletesPods: true,
    });
    sim.inject(schedule.faults);
    await sim.run({ until: schedule.until, maxEvents: 3000 });
    const { succeeded, failed } = run.store.books();
    t.expect(
      {
        result: run.result,
        succeeded,
        failed,
        created: run.starts.length,
        mostAtOnce: run.mostAtOnce,
      },
      {
        en: "The Job needs 5 completions, two at a time, and its fourth pod fails. Finished pods are deleted at once, the caches lag, and the controller crashes. The Job ended differently than it should",
        zh: "Job 需要成功 5 次，每次并行两个，第四个 Pod 会失败。Pod 一结束就被删除，缓存滞后，控制器还会崩溃。Job 的最终结果不对",
      },
    ).toEqual({ result: "Complete", succeeded: 5, failed: 1, created: 6, mostAtOnce: 2 });
  });
}

export function retryTests(lab: Builder): void {
  const expectWanted = (
    t: Context,
    spec: Partial<JobSpec>,
    succeeded: number,
    active: number,
    wanted: number,
  ) =>
    t
      .expect(t.student.retries.wantedActive(frozen(newJob(spec)), succeeded, active), {
        en: `The spec has ${JSON.stringify(spec)}, with ${succeeded} pods succeeded and ${active} active. wantedActive returned the wrong number`,
        zh: `spec 为 ${JSON.stringify(spec)}，已有 ${succeeded} 个 Pod 成功、${active} 个活跃。wantedActive 的返回值不对`,
      })
      .toBe(wanted);

  lab.test(
    "retry.wanted",
    {
      en: "No more pods run than are allowed, or still needed",
      zh: "运行的 Pod 不超过并行度，也不超过还缺的数量",
    },
    (t) => {
      const spec = { completions: 10, parallelism: 3 };
      expectWanted(t, spec, 0, 0, 3);
      expectWanted(t, spec, 7, 1, 3);
      expectWanted(t, spec, 8, 3, 2);
      expectWanted(t, spec, 10, 0, 0);
      expectWanted(t, spec, 11, 1, 0);
      expectWanted(t, { completions: 4 }, 1, 0, 1);
      expectWanted(t, { completions: 4, parallelism: 0 }, 1, 2, 0);
      expectWanted(t, { completions: 0, parallelism: 2 }, 0, 0, 0);
      expectWanted(t, { ...spec, suspend: true }, 0, 3, 0);
    },
  );

  lab.test(
    "retry.work-queue",
    {
      en: "Without completions, the first success ends the creation of pods",
      zh: "没有 completions 时，第一次成功之后不再创建 Pod",
    },
    (t) => {
      expectWanted(t, { parallelism: 4 }, 0, 1, 4);
      expectWanted(t, { parallelism: 4 }, 1, 2, 2);
      expectWanted(t, { parallelism: 4 }, 3, 0, 0);
      expectWanted(t, { parallelism: 4, suspend: true }, 1, 2, 0);
    },
  );

  lab.test(
    "retry.limit",
    {
      en: "backoffLimit counts retries, so one more pod than that may fail",
      zh: "backoffLimit 是重试次数，失败的 Pod 比它多一个才算超限",
    },
    (t) => {
      for (const [backoffLimit, failed, expected] of [
        [2, 2, false],
        [2, 3, true],
        [0, 0, false],
        [0, 1, true],
        [undefined, 6, false],
        [undefined, 7, true],
      ] as const) {
        t.expect(
          t.student.retries.exceedsBackoffLimit(frozen(newJob({ backoffLimit })), failed, []),
          {
            en: `backoffLimit is ${backoffLimit ?? "not set"}, and ${failed} pods have failed. exceedsBackoffLimit returned the wrong result`,
            zh: `backoffLimit ${backoffLimit === undefined ? "未设置" : `为 ${backoffLimit}`}，已有 ${failed} 个 Pod 失败。exceedsBackoffLimit 的返回值不对`,
          },
        ).toBe(expected);
      }
    },
  );

  lab.test(
    "retry.restarts",
    {
      en: "With OnFailure, the restarts of containers count against the limit",
      zh: "restartPolicy 为 OnFailure 时，容器的重启次数也受限制",
    },
    (t) => {
      const check = (
        backoffLimit: number,
        failed: number,
        pods: Pod[],
        expected: boolean,
        restartsInPlace = true,
      ) => {
        const job = frozen(
          newJob({ backoffLimit, ...(restartsInPlace && { template: onFailure }) }),
        );
        const policy = job.spec?.template.spec?.restartPolicy;
        const list = pods
          .map(({ status }) => `${status?.phase} ${status?.containerStatuses?.[0]?.restartCount}`)
          .join(", ");
        t.expect(t.student.retries.exceedsBackoffLimit(job, failed, frozen(pods)), {
          en: `restartPolicy is ${policy}, backoffLimit is ${backoffLimit}, and ${failed} pods have failed. The pods' phases and restarts are [${list}]. exceedsBackoffLimit returned the wrong result`,
          zh: `restartPolicy 为 ${policy}，backoffLimit 为 ${backoffLimit}，已有 ${failed} 个 Pod 失败。各 Pod 的阶段和重启次数是 [${list}]。exceedsBackoffLimit 的返回值不对`,
        }).toBe(expected);
      };
      check(3, 0, [restarted(2)], false);
      check(3, 0, [restarted(2), restarted(1, "Pending")], true);
      check(3, 0, [restarted(3, "Running", deleted)], true);
      check(3, 0, [restarted(2), restarted(5, "Succeeded")], false);
      check(3, 2, [restarted(2)], false);
      check(3, 4, [restarted(0)], true);
      check(0, 0, [restarted(0)], false);
      check(0, 0, [restarted(1)], true);
      check(3, 0, [restarted(5)], false, false);
    },
  );

  lab.test(
    "retry.doubles",
    {
      en: "The delay doubles from 10 seconds to 10 minutes",
      zh: "延迟从 10 秒开始翻倍，最长 10 分钟",
    },
    (t) => {
      for (const [failures, seconds] of [
        [0, 0],
        [1, 10],
        [2, 20],
        [3, 40],
        [6, 320],
        [7, 600],
        [40, 600],
      ] as const) {
        const calls = Array.from({ length: failures }, (): [number[], number[]] => [[], [0]]);
        t.expect(waitAfter(t, 0, ...calls), {
          en: `The number of pods that have just failed in a row is ${failures}. The remaining delay, in seconds, is wrong`,
          zh: `刚刚连续有 ${failures} 个 Pod 失败。剩余的延迟（秒）不对`,
        }).toBe(seconds);
      }
    },
  );

  lab.test(
    "retry.from-failure",
    { en: "The delay runs from the latest failure", zh: "延迟从最近一次失败算起" },
    (t) => {
      for (const [now, seconds] of [
        [105, 40],
        [130, 15],
        [145, 0],
        [500, 0],
      ] as const) {
        t.expect(waitAfter(t, now, [[], [100, 105, 90]], [[], []]), {
          en: `Three pods failed, at 100 s, 105 s and 90 s, and a later call of observe had no news. At ${now} s, the remaining delay, in seconds, is wrong`,
          zh: `三个 Pod 分别在 100 s、105 s 和 90 s 失败，之后的一次 observe 没有新结果。在 ${now} s 时，剩余的延迟（秒）不对`,
        }).toBe(seconds);
      }
    },
  );

  lab.test("retry.reset", { en: "A success resets the delay", zh: "一次成功会让延迟归零" }, (t) => {
    const cases: [number[], number[], number][] = [
      [[50], [], 0],
      [[45], [50], 10],
      [[50], [45], 0],
      [[50], [50], 0],
      [[47, 41], [50, 44, 48], 20],
    ];
    for (const [succeeded, failed, seconds] of cases) {
      t.expect(waitAfter(t, 50, [[], [20, 30, 40]], [succeeded, failed]), {
        en: `Three pods had failed. The next call of observe had successes at [${succeeded}] s and failures at [${failed}] s. At 50 s, the remaining delay, in seconds, is wrong`,
        zh: `此前已有三个 Pod 失败。下一次 observe 传入的成功时间是 [${succeeded}] s，失败时间是 [${failed}] s。在 50 s 时，剩余的延迟（秒）不对`,
      }).toBe(seconds);
    }
    t.expect(waitAfter(t, 50, [[], [49]], [[50], []]), {
      en: "A pod failed at 49 s, and another succeeded at 50 s. At 50 s, the remaining delay, in seconds, is wrong",
      zh: "一个 Pod 在 49 s 时失败，另一个在 50 s 时成功。在 50 s 时，剩余的延迟（秒）不对",
    }).toBe(0);
  });

  lab.test(
    "retry.gives-up",
    {
      en: "A Job that always fails slows down and gives up",
      zh: "一直失败的 Job 会放慢节奏，最后放弃",
    },
    async (t) => {
      const sim = t.sim();
      const run = new JobRun(sim, {
        job: newJob({ completions: 1, backoffLimit: 3 }),
        syncer: () => new t.student.job_sync.JobSyncer(),
        program: async () => false,
        deletesPods: true,
      });
      await sim.run({ until: 300_000, maxEvents: 1000 });
      const gaps = run.starts
        .slice(1)
        .map((time, i) => Math.round((time - run.starts[i]!) / 10_000) * 10);
      t.expect(
        { result: run.result, failed: run.store.books().failed, gaps },
        {
          en: "Every pod fails at once, and backoffLimit is 3. The Job's result, its failed pods, or the seconds between its pods are wrong",
          zh: "每个 Pod 都立即失败，backoffLimit 为 3。Job 的结果、失败的 Pod 数或相邻 Pod 之间的秒数不对",
        },
      ).toEqual({ result: "Failed", failed: 4, gaps: [10, 20, 40] });
    },
  );

  lab.test(
    "retry.whole-job",
    {
      en: "A whole Job survives crashes, stale caches and deleted pods",
      zh: "进程崩溃、缓存过期、Pod 被删，Job 照样正确完成",
    },
    (t) => runWithCrashes(t, crashes),
  );
}
