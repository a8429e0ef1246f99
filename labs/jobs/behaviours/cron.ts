import { deepCopy } from "@reconcile/api";
import type { CronJob, CronJobSpec } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { SchedulePlan } from "@/lib/grader/harness/api";
import { frozen } from "@/labs/world/testing/given";
import { at, clockOf, CronStore, every, hour, newCronJob } from "../play/cron-store";
import type { CronApi } from "../solution/cron";
import { nameOf, newJob, referenceTo } from "../solution/objects";
import { isRejected, tracer, unavailable } from "./scene";
import type { Builder, Context } from "./student";

/** The result of `dueTime` for an hourly CronJob, as a time of day. */
export function dueAt(
  t: Context,
  now: string,
  last?: string,
  spec: Partial<CronJobSpec> = {},
): unknown {
  const cronJob = frozen(newCronJob(spec, last ? { lastScheduleTime: timestamp(at(last)) } : {}));
  const due = t.student.cron.dueTime(cronJob, every(hour), at(now));
  return typeof due === "number" && Number.isFinite(due) ? clockOf(due) : due;
}

function expectDue(
  t: Context,
  now: string,
  last: string | undefined,
  due: string | undefined,
  spec: Partial<CronJobSpec> = {},
) {
  const more = Object.keys(spec).length > 0 ? ` ${JSON.stringify(spec)}` : "";
  t.expect(dueAt(t, now, last, spec), {
    en: `An hourly CronJob${more} was created at 00:30, and ${last ? `last scheduled for ${last}` : "has never run"}. At ${now}, dueTime returned the wrong time`,
    zh: `每小时运行的 CronJob${more} 创建于 00:30，${last ? `上次的计划时间是 ${last}` : "还没有运行过"}。在 ${now}，dueTime 返回的时间不对`,
  }).toBe(due);
}

/** A CronJob whose earlier runs are still active. */
export async function storeWith(
  t: Context,
  concurrencyPolicy: CronJobSpec["concurrencyPolicy"],
  ...running: string[]
): Promise<CronStore> {
  const store = new CronStore(newCronJob({ concurrencyPolicy }));
  for (const time of running) {
    await store.createJob(newJob(store.cronJob, `backup-at-${time}`, at(time)));
    store.cronJob.status = {
      active: store.jobs.map(referenceTo),
      lastScheduleTime: timestamp(at(time)),
    };
  }
  const trace = tracer(t);
  store.onChange = (event) => trace(() => ({ event, ...store.books() }));
  store.onChange("start");
  return store;
}

/** Calls `startRun` as the given sync does, in a process that has just started. */
export function start(
  t: Context,
  store: CronStore,
  time: string,
  api: CronApi = store,
  cronJob: CronJob = store.cronJob,
): Promise<void> {
  const active = store.jobs.filter((job) =>
    cronJob.status?.active?.some(({ uid }) => uid === job.metadata?.uid),
  );
  return t.afresh().cron.startRun(deepCopy(cronJob), at(time), deepCopy(active), api);
}

const outages: SchedulePlan = {
  count: 3,
  processes: ["controller"],
  until: 7.9 * hour,
  faults: {
    horizon: 7 * hour,
    count: 12,
    kinds: ["crash"],
    maxDown: 1,
    duration: { min: 1000, max: 2000 },
  },
  maxRuns: 20,
};

export function cronTests(lab: Builder): void {
  lab.test(
    "cron.due",
    {
      en: "A run is due from its scheduled time on, once",
      zh: "到了计划时间，这次运行才到期，且只到期一次",
    },
    (t) => {
      expectDue(t, "00:59:59", undefined, undefined);
      expectDue(t, "01:00", undefined, "01:00");
      expectDue(t, "01:20", undefined, "01:00");
      expectDue(t, "01:00", "01:00", undefined);
      expectDue(t, "02:59", "02:00", undefined);
      expectDue(t, "03:00:05", "02:00", "03:00");
      expectDue(t, "03:00:05", "02:00", undefined, { suspend: true });
    },
  );

  lab.test(
    "cron.missed",
    { en: "Of several missed runs, only the latest is due", zh: "错过多次运行时，只补最近的一次" },
    (t) => {
      expectDue(t, "05:40", "02:00", "05:00");
      expectDue(t, "05:00", undefined, "05:00");
      const cronJob = frozen(newCronJob({ schedule: "* * * * *" }));
      t.expect(t.student.cron.dueTime(cronJob, every(60_000), at("03:00:30")), {
        en: "A CronJob that runs every minute has missed 150 runs. At 03:00:30, dueTime should return 03:00, in ms",
        zh: "每分钟运行的 CronJob 错过了 150 次。在 03:00:30，dueTime 应该返回 03:00 对应的毫秒数",
      }).toBe(at("03:00"));
    },
  );

  lab.test(
    "cron.deadline",
    { en: "A run that is too late is skipped", zh: "延误太久的运行会被跳过" },
    (t) => {
      const spec = { startingDeadlineSeconds: 600 };
      expectDue(t, "05:09:59", "02:00", "05:00", spec);
      expectDue(t, "05:10", "02:00", undefined, spec);
      expectDue(t, "05:40", "02:00", undefined, spec);
      expectDue(t, "05:05", "05:00", undefined, spec);
      expectDue(t, "00:35", undefined, undefined, { startingDeadlineSeconds: 7200 });
      expectDue(t, "05:00:01", "04:00", undefined, { startingDeadlineSeconds: 0 });
    },
  );

  lab.test(
    "cron.starts",
    {
      en: "A run creates a Job, and the status records it",
      zh: "一次运行创建一个 Job，并记入状态",
    },
    async (t) => {
      const store = await storeWith(t, "Allow", "01:00");
      const lastSuccessfulTime = timestamp(0);
      store.cronJob.status!.lastSuccessfulTime = lastSuccessfulTime;
      const before = deepCopy({ cronJob: store.cronJob, active: store.jobs });
      const cache = deepCopy(before);
      await t.student.cron.startRun(cache.cronJob, at("02:00"), cache.active, store);
      t.expect(store.books(), {
        en: "The policy is Allow, and the Job of 01:00 is still active. After startRun for 02:00, the Jobs or the status are wrong",
        zh: "策略为 Allow，01:00 的 Job 还在运行。为 02:00 调用 startRun 之后，Job 或状态不对",
      }).toEqual({
        jobs: ["01:00", "02:00"],
        active: ["01:00", "02:00"],
        lastScheduleTime: "02:00",
      });
      t.expect(nameOf(store.jobs[1]!), {
        en: "The Job's name should be the CronJob's name, a hyphen, and the scheduled time in Unix minutes",
        zh: "Job 的名字应该是 CronJob 的名字、连字符，再加上计划时间的 Unix 分钟数",
      }).toBe("backup-29453880");
      t.expect(store.cronJob.status?.lastSuccessfulTime, {
        en: "startRun should keep status.lastSuccessfulTime",
        zh: "startRun 应该保留 status.lastSuccessfulTime",
      }).toBe(lastSuccessfulTime);
      t.expect(cache, {
        en: "startRun changed its arguments, which belong to the informer's cache",
        zh: "startRun 修改了传入的对象，而它们属于 Informer 的缓存",
      }).toEqual(before);
    },
  );

  lab.test(
    "cron.forbid",
    {
      en: "With Forbid, the run waits for the active Job",
      zh: "策略为 Forbid 时，要等正在运行的 Job 结束",
    },
    async (t) => {
      const busy = await storeWith(t, "Forbid", "01:00");
      await start(t, busy, "02:00");
      t.expect(busy.books(), {
        en: "The policy is Forbid, and the Job of 01:00 is still active. startRun for 02:00 should change nothing, so that the run stays due",
        zh: "策略为 Forbid，01:00 的 Job 还在运行。为 02:00 调用 startRun 不应该有任何改动，这样这次运行以后还能补上",
      }).toEqual({ jobs: ["01:00"], active: ["01:00"], lastScheduleTime: "01:00" });
      const idle = await storeWith(t, "Forbid");
      await start(t, idle, "02:00");
      t.expect(idle.runs, {
        en: "The policy is Forbid, and no Job is active. The run of 02:00 should start",
        zh: "策略为 Forbid，没有正在运行的 Job。02:00 的运行应该启动",
      }).toEqual(["02:00"]);
    },
  );

  lab.test(
    "cron.replace",
    {
      en: "With Replace, the active Jobs are deleted first",
      zh: "策略为 Replace 时，先删除正在运行的 Job",
    },
    async (t) => {
      const store = await storeWith(t, "Replace", "01:00", "02:00");
      await start(t, store, "03:00");
      t.expect(store.books(), {
        en: "The policy is Replace, and two Jobs are active. After startRun for 03:00, only the new Job should be left",
        zh: "策略为 Replace，有两个 Job 还在运行。为 03:00 调用 startRun 之后，应该只剩下新的 Job",
      }).toEqual({ jobs: ["03:00"], active: ["03:00"], lastScheduleTime: "03:00" });
    },
  );

  lab.test(
    "cron.any-failure",
    {
      en: "Whichever request fails, the run starts exactly once",
      zh: "无论哪个请求失败，这次运行都恰好启动一次",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const store = await storeWith(t, "Replace", "01:00");
          t.expect(
            (await isRejected(start(t, store, "02:00", calls.wrap("api", store, unavailable)))) ||
              store.books().lastScheduleTime === "02:00",
            {
              en: "startRun did not record the run of 02:00, so it should reject to get a retry. Whether it did either",
              zh: "startRun 没有记录 02:00 的运行，就应该 reject，以便重试。它是否做到了其中之一",
            },
          ).toBe(true);
          if (store.books().lastScheduleTime !== "02:00") await start(t, store, "02:00");
          t.expect(
            { ...store.books(), created: store.runs, mostAtOnce: store.mostAtOnce },
            {
              en: "The run of 02:00 replaces that of 01:00. If the status did not show it yet, a new controller tried again. The run should have started once, after the old Job was deleted",
              zh: "02:00 的运行要替换 01:00 的。如果状态里还没有记录，新的控制器会再试一次。这次运行应该在旧 Job 删除之后恰好启动一次",
            },
          ).toEqual({
            jobs: ["02:00"],
            active: ["02:00"],
            lastScheduleTime: "02:00",
            created: ["01:00", "02:00"],
            mostAtOnce: 1,
          });
        },
        { lostResponses: /create|update|delete/ },
      ),
  );

  lab.test(
    "cron.lookup-fails",
    {
      en: "A Job from before a crash is recorded once it can be read",
      zh: "崩溃前创建的 Job，读到之后要补记到状态里",
    },
    async (t) => {
      const store = await storeWith(t, "Allow", "01:00");
      await store.createJob(newJob(store.cronJob, "backup-29453880", at("02:00")));
      const api: CronApi = {
        createJob: (job) => store.createJob(job),
        getJob: () => Promise.reject(unavailable()),
        deleteJob: (job) => store.deleteJob(job),
        updateStatus: (cronJob) => store.updateStatus(cronJob),
      };
      t.expect(await isRejected(start(t, store, "02:00", api)), {
        en: "An earlier controller created the Job of 02:00 and crashed. Now getJob fails, so startRun should reject to get a retry. Whether it rejected",
        zh: "上一个控制器创建 02:00 的 Job 之后崩溃了。现在 getJob 失败，startRun 应该 reject，以便重试。它是否 reject",
      }).toBe(true);
      await start(t, store, "02:00");
      t.expect(store.books(), {
        en: "getJob works again. startRun should record the existing Job of 02:00 beside that of 01:00",
        zh: "getJob 恢复了。startRun 应该把已有的 02:00 的 Job 记入状态，并保留 01:00 的那个",
      }).toEqual({
        jobs: ["01:00", "02:00"],
        active: ["01:00", "02:00"],
        lastScheduleTime: "02:00",
      });
    },
  );

  lab.test(
    "cron.name-taken",
    {
      en: "Somebody else's Job with the run's name is left alone",
      zh: "同名的 Job 属于别人时，不去动它",
    },
    async (t) => {
      const store = await storeWith(t, "Allow");
      const earlier = { ...store.cronJob, metadata: { name: "backup", uid: "uid-earlier" } };
      await store.createJob(newJob(earlier, "backup-29453880", at("02:00")));
      await start(t, store, "02:00");
      t.expect(store.books(), {
        en: "The name of the run of 02:00 is taken by a Job that another owner controls. startRun should change nothing",
        zh: "02:00 这次运行的名字已被占用，而那个 Job 归别的属主控制。startRun 不应该有任何改动",
      }).toEqual({ jobs: ["02:00"], active: [], lastScheduleTime: null });
    },
  );

  lab.test(
    "cron.crashes",
    {
      en: "Every run starts once, although the controller keeps crashing",
      zh: "控制器不断崩溃，每次运行仍恰好启动一次",
    },
    (t) =>
      t.schedules(outages, async (schedule, sim) => {
        const store = new CronStore(newCronJob());
        store.onChange = (event) => sim.state("apiserver", { event, ...store.books() });
        sim.spawn("controller", async ({ clock }) => {
          const { syncCronJob } = t.afresh().cron_sync;
          // Responses are slow, so that many crashes come between two writes.
          const slow = <T>(response: Promise<T>) => response.finally(() => clock.sleep(6 * 60_000));
          for (let delay = hour; ; await clock.sleep(delay)) {
            await syncCronJob(deepCopy(store.cronJob), store.jobs, every(hour), {
              now: () => clock.now(),
              createJob: (job) => slow(store.createJob(job)),
              getJob: (name) => store.getJob(name),
              deleteJob: (job) => store.deleteJob(job),
              updateStatus: (cronJob) => store.updateStatus(cronJob),
              syncAfter: (ms) => void (delay = Math.min(ms, hour / 2)),
              record: () => {},
            });
          }
        });
        sim.inject(schedule.faults);
        await sim.run({ until: outages.until, maxEvents: 500 });
        const runs = Array.from({ length: 7 }, (_, i) => clockOf((i + 1) * hour));
        t.expect(
          { created: store.runs, active: store.books().active },
          {
            en: "The controller of an hourly CronJob crashed often, each time for a moment. Each hour should have one Job, and the status should list them all",
            zh: "每小时运行的 CronJob，它的控制器多次崩溃，每次都很快恢复。每个整点应该恰好有一个 Job，而且都列在状态里",
          },
        ).toEqual({ created: runs, active: runs });
      }),
  );
}
