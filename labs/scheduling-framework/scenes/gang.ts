import type { PermitPlugin, Pod } from "@reconcile/api";
import { MapCycleState } from "@/labs/scheduler/framework/cycle_state";
import { pod } from "@/labs/world/manifests";
import { scene } from "@/lib/contract/scene";
import { ManualClock } from "@/lib/sim/manual-clock";
import { runPermitPlugins, waitOnPermit } from "../solution/permit";
import { isSuccess, newStatus } from "../solution/status";
import { WaitingPodsMap } from "../solution/waiting_pods";

const gpus = 4;
const jobSize = 3;
const timeout = 10_000;

const jobOf = (one: Pod): string | undefined => one.metadata?.labels?.["job"];

/** Holds a job's pods until its last pod arrives. */
function gangPlugin(waitingPods: WaitingPodsMap): PermitPlugin {
  return {
    name: "Gang",
    permit(_state, next) {
      const allow: (() => void)[] = [];
      waitingPods.iterate((other) => {
        if (jobOf(other.pod) === jobOf(next)) allow.push(() => other.allow("Gang"));
      });
      if (allow.length + 1 < jobSize) return { status: newStatus("Wait"), timeout };
      for (const one of allow) one();
      return undefined;
    },
  };
}

export default scene({
  layout: ["queue queue", "permit bound"],
  phone: ["queue", "permit", "bound"],
  places: {
    queue: { kind: "queue", label: { en: "Queue", zh: "队列" }, slots: 6 },
    permit: { kind: "set", label: { en: "Waiting in Permit", zh: "在 Permit 等待" } },
    bound: { kind: "node", label: { en: "Bound", zh: "已绑定" } },
  },
  controls: {
    permit: {
      label: { en: "Plugin", zh: "插件" },
      options: [
        { value: false, label: { en: "without Permit", zh: "不用 Permit" } },
        { value: true, label: { en: "with Permit", zh: "使用 Permit" } },
      ],
    },
  },
  async run({ show, drain }, { permit }) {
    const clock = new ManualClock();
    const waitingPods = new WaitingPodsMap();
    const plugins = permit ? [gangPlugin(waitingPods)] : [];
    const queue = ["a1", "a2", "b1", "b2", "b3", "a3"];
    const waiting = new Set<string>();
    const bound: string[] = [];
    const free = () => gpus - waiting.size - bound.length;
    const places = () => ({
      queue: { items: [...queue], note: { en: `Free GPUs: ${free()}`, zh: `空闲 GPU：${free()}` } },
      permit: [...waiting],
      bound: [...bound],
    });

    const scheduleNext = async () => {
      const name = queue.shift() ?? "";
      const next = pod(name, { labels: { job: name.charAt(0) } });
      waiting.add(name);
      runPermitPlugins(plugins, clock, waitingPods, new MapCycleState(), next, "n1");
      void waitOnPermit(waitingPods, next).then((status) => {
        waiting.delete(name);
        (isSuccess(status) ? bound : queue).push(name);
      });
      await drain();
      return name;
    };

    show(
      { en: "The pods of jobs a and b are in the queue.", zh: "任务 a 和 b 的 Pod 都在排队。" },
      places(),
    );

    while (free() > 0) {
      const name = await scheduleNext();
      show(
        waiting.has(name)
          ? {
              en: `\`${name}\` reserves a GPU, and waits for the rest of its job.`,
              zh: `\`${name}\` 预留了一块 GPU，等待同一任务的其他 Pod。`,
            }
          : { en: `\`${name}\` gets a GPU, and is bound.`, zh: `\`${name}\` 拿到 GPU，完成绑定。` },
        places(),
      );
      clock.advanceTo(clock.now() + 1000);
    }

    show(
      {
        en: "No GPU is left. Each job holds two, and neither can start.",
        zh: "GPU 分完了。两个任务各占两块，谁也启动不了。",
      },
      { queue: { ...places().queue, tone: "fail" } },
    );
    if (waiting.size === 0) return { bound };

    clock.advanceTo(timeout + 1000);
    await drain();
    show(
      {
        en: "The pods of job a time out first. They give up their GPUs, and return to the queue.",
        zh: "任务 a 的 Pod 先超时，交还 GPU，回到队列。",
      },
      places(),
    );
    const last = await scheduleNext();
    show(
      {
        en: `\`${last}\` gets a GPU. Job b is complete, so all its pods are allowed and bound.`,
        zh: `\`${last}\` 拿到了 GPU。任务 b 到齐，三个 Pod 一起放行并绑定。`,
      },
      places(),
    );
    return { bound };
  },
});
