import { scene } from "@/lib/contract/scene";
import { at, CronStore, every, hour, newCronJob } from "../play/cron-store";
import { dueTime, startRun } from "../solution/cron";

const times = ["01:00", "02:00", "03:00", "04:00", "05:00"];

export default scene({
  layout: ["schedule schedule", "controller jobs"],
  phone: ["schedule", "controller", "jobs"],
  places: {
    schedule: { kind: "set", label: { en: "Runs without a Job", zh: "还没有 Job 的计划时间" } },
    controller: { kind: "process", label: { en: "CronJob controller", zh: "CronJob 控制器" } },
    jobs: { kind: "set", label: { en: "Jobs", zh: "Job" } },
  },
  links: ["controller > jobs"],
  controls: {
    deadline: {
      label: { en: "Starting deadline", zh: "启动截止时长" },
      options: [
        { value: 0, label: { en: "none", zh: "不设置" } },
        { value: 600, label: { en: "10 minutes", zh: "10 分钟" } },
      ],
    },
  },
  async run({ show }, { deadline }) {
    const store = new CronStore(newCronJob({ startingDeadlineSeconds: deadline || undefined }));
    const drawn = (now: string) => ({
      schedule: times
        .filter((time) => !store.runs.includes(time))
        .map((label) => ({ label, tone: label < now ? ("warn" as const) : ("faded" as const) })),
      jobs: store.runs.map((label) => ({ label, tone: "ok" as const })),
      controller: { note: now },
    });

    const sync = async (now: string) => {
      const time = dueTime(store.cronJob, every(hour), at(now));
      if (time !== undefined) await startRun(store.cronJob, time, [], store);
      return drawn(now);
    };

    show(
      { en: "The CronJob runs every hour.", zh: "这个 CronJob 每小时运行一次。" },
      drawn("00:30"),
    );
    show(
      { en: "The run of 01:00 starts on time.", zh: "01:00 的运行准时启动。" },
      await sync("01:00"),
    );

    show(
      {
        en: "The controller is down for three hours, and misses three runs.",
        zh: "控制器宕机三个小时，错过了三次运行。",
      },
      { ...drawn("04:20"), controller: { tone: "fail", note: { en: "down", zh: "宕机" } } },
    );

    const back = await sync("04:20");
    show(
      store.runs.includes("04:00")
        ? {
            en: "It returns at 04:20, and starts only the latest run, 20 minutes late.",
            zh: "它在 04:20 恢复，只启动最近的那一次，晚了 20 分钟。",
          }
        : {
            en: "It returns at 04:20. Even the latest run is 20 minutes late, so none starts.",
            zh: "它在 04:20 恢复。连最近的一次也晚了 20 分钟，所以一次都不启动。",
          },
      back,
    );

    show(
      {
        en: "The schedule continues. The runs that were skipped during the outage will never start.",
        zh: "之后照常按计划运行。宕机期间跳过的那几次不会再补。",
      },
      await sync("05:00"),
    );
    return store.runs;
  },
});
