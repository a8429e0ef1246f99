import { at, clockOf, every, hour, minute, newCronJob } from "@/labs/jobs/public/generators";
import { dueTime } from "@/labs/jobs/solution/cron";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { generator } from "@/lib/contract/generator";

export default generator({
  title: { en: "A CronJob's missed runs", zh: "CronJob 错过的运行" },
  section: "missed",
  variants: ["no deadline", "in time", "too late"],
  draw(random, variant) {
    const last = at("01:00") + random.int(0, 12) * hour;
    const missed = random.int(2, 6);
    const late = random.pick([5, 12, 20, 35, 50]);
    const deadline = variant === "no deadline" ? undefined : random.pick([10, 15, 30, 45]);
    const first = last + hour;
    const latest = last + missed * hour;
    const now = latest + late * minute;
    const startingDeadlineSeconds = deadline && deadline * 60;
    const cronJob = newCronJob({ startingDeadlineSeconds }, { lastScheduleTime: timestamp(last) });
    const due = dueTime(cronJob, every(hour), now);
    if ((due === undefined) !== (variant === "too late")) return undefined;

    const onlyLatest = {
      en: "Of several missed runs, only the latest can start.",
      zh: "错过多次运行时，只有最近的一次可能启动。",
    };
    const reason =
      deadline === undefined
        ? {
            en: "Without a deadline, the latest missed run starts, however late it is.",
            zh: "没有截止时长，最近错过的那一次无论多晚都会启动。",
          }
        : {
            en: `The latest run is ${late} minutes late, and the deadline is ${deadline} minutes, so it ${due ? "starts" : "is skipped"}.`,
            zh: `最近的一次晚了 ${late} 分钟，截止时长是 ${deadline} 分钟，所以它会${due ? "启动" : "被跳过"}。`,
          };
    const only = (time: number) => ({
      value: clockOf(time),
      text: { en: `Only that of ${clockOf(time)}`, zh: `只有 ${clockOf(time)} 的那次` },
    });
    const setting = `\`startingDeadlineSeconds${deadline ? `: ${startingDeadlineSeconds}` : ""}\``;

    return {
      given: [
        {
          en: `A CronJob runs at the start of every hour, and has ${deadline ? "" : "no "}${setting}. Its run of ${clockOf(last)} has finished. Then the controller is down until ${clockOf(now)}.`,
          zh: `一个 CronJob 每个整点运行，${deadline ? "设置了" : "没有设置"} ${setting}。${clockOf(last)} 的运行已经结束，随后控制器宕机，直到 ${clockOf(now)} 才恢复。`,
        },
      ],
      prompt: { en: "Which runs start when it returns?", zh: "控制器恢复时，哪些运行会启动？" },
      answer: due === undefined ? "none" : clockOf(due),
      options: [
        { value: "none", text: { en: "None of them", zh: "一次都不启动" }, reason },
        { ...only(first), reason: onlyLatest },
        { ...only(latest), reason },
        {
          value: "all",
          text: { en: `All ${missed} missed runs`, zh: `错过的 ${missed} 次全部启动` },
          reason: onlyLatest,
        },
      ],
    };
  },
});
