import { frozen } from "@/labs/world/testing/given";
import { tenPercent } from "./scene";
import type { Builder, Context, Modules } from "./student";

export interface Fleet {
  /** The utilization of each ready pod. The target is 50%. */
  readonly usage: readonly number[];
  readonly unready?: number;
  readonly missing?: number;
  readonly current: number;
}

const names = (prefix: string, length: number) =>
  Array.from({ length }, (_, i) => `${prefix}-${i}`);

const ratioOf = (values: ReadonlyMap<string, number>) =>
  [...values.values()].reduce((sum, value) => sum + value, 0) / values.size / 50;

export function replicasOf(
  modules: Modules,
  { usage, unready = 0, missing = 0, current }: Fleet,
): number {
  const groups = frozen({
    ready: new Map(usage.map((value, i) => [`ready-${i}`, value])),
    unready: names("unready", unready),
    missing: names("missing", missing),
  });
  return modules.replica_calculator.replicasForPods(
    current,
    groups,
    { ratio: ratioOf, busy: () => 100 },
    tenPercent(),
  );
}

function expectReplicas(t: Context, fleet: Fleet, expected: number) {
  const { current, unready = 0, missing = 0 } = fleet;
  const usage = fleet.usage.map((value) => `${value}%`);
  t.expect(replicasOf(t.student, fleet), {
    en: `The workload has ${current} replicas and a 50% target. The ready pods' utilization is ${usage.join(", ")}. There are also ${unready} unready and ${missing} missing pods. Result of replicasForPods`,
    zh: `当前有 ${current} 个副本，目标 50%。就绪 Pod 的利用率为 ${usage.join("、")}，另有 ${unready} 个未就绪、${missing} 个缺少采样。replicasForPods 的结果`,
  }).toBe(expected);
}

export function missingTests(lab: Builder): void {
  lab.test(
    "missing.none",
    {
      en: "When every pod has a sample, the ratio alone decides",
      zh: "采样齐全时，直接按比值计算",
    },
    (t) => {
      expectReplicas(t, { current: 2, usage: [80, 90] }, 4);
      expectReplicas(t, { current: 2, usage: [52, 54] }, 2);
      expectReplicas(t, { current: 2, usage: [40, 40, 40] }, 3);
      expectReplicas(t, { current: 6, usage: [100, 100] }, 4);
      expectReplicas(t, { current: 2, usage: [40, 40, 40], unready: 1 }, 3);
    },
  );

  lab.test(
    "missing.up",
    {
      en: "When scaling up, missing and unready pods count as idle",
      zh: "扩容时，缺失和未就绪的 Pod 按空闲算",
    },
    (t) => {
      expectReplicas(t, { current: 3, usage: [110, 110], missing: 1 }, 5);
      expectReplicas(t, { current: 3, usage: [80, 80], missing: 1 }, 3);
      expectReplicas(t, { current: 3, usage: [80, 80], unready: 1 }, 3);
      expectReplicas(t, { current: 4, usage: [150, 150], missing: 1, unready: 1 }, 6);
      expectReplicas(t, { current: 3, usage: [100, 110], missing: 1, unready: 1 }, 3);
      expectReplicas(t, { current: 3, usage: [120, 120], missing: 2, unready: 2 }, 3);
    },
  );

  lab.test(
    "missing.down",
    {
      en: "When scaling down, missing pods count as busy and unready pods don't count",
      zh: "缩容时，缺失的 Pod 按满载算，未就绪的不计入",
    },
    (t) => {
      expectReplicas(t, { current: 4, usage: [10, 10, 10], missing: 1 }, 3);
      expectReplicas(t, { current: 5, usage: [20, 20, 20], unready: 2 }, 2);
      expectReplicas(t, { current: 9, usage: [5, 5, 5, 5], missing: 2, unready: 3 }, 5);
      expectReplicas(t, { current: 9, usage: [20, 20], missing: 1, unready: 3 }, 9);
      expectReplicas(t, { current: 3, usage: [0, 0], missing: 1 }, 2);
    },
  );

  lab.test(
    "missing.flip",
    { en: "Assumed values never reverse the scaling direction", zh: "假设的数据不能让伸缩反向" },
    (t) => {
      expectReplicas(t, { current: 4, usage: [40], missing: 3 }, 4);
      expectReplicas(t, { current: 4, usage: [70], unready: 3 }, 4);
      expectReplicas(t, { current: 4, usage: [50], missing: 3 }, 4);
      expectReplicas(t, { current: 8, usage: [40], missing: 1 }, 8);
      expectReplicas(t, { current: 2, usage: [50], missing: 1, unready: 2 }, 2);
    },
  );

  lab.test(
    "missing.rollout",
    {
      en: "Extra or absent pods during a rollout never reverse the scaling direction",
      zh: "滚动更新时，Pod 数与副本数不一致也不能让伸缩反向",
    },
    (t) => {
      expectReplicas(t, { current: 2, usage: [10, 10], missing: 1 }, 2);
      expectReplicas(t, { current: 6, usage: [90, 90], unready: 1 }, 6);
    },
  );

  lab.test(
    "missing.busy",
    {
      en: "Each missing pod is assumed to report its own target.busy value",
      zh: "每个缺失的 Pod 用它自己的满载值补齐",
    },
    (t) => {
      const busy: Record<string, number> = { small: 10, large: 190 };
      const groups = frozen({
        ready: new Map([
          ["a", 0],
          ["b", 0],
          ["c", 0],
          ["d", 0],
          ["e", 0],
          ["f", 0],
        ]),
        unready: [],
        missing: ["small", "large"],
      });
      const target = { ratio: ratioOf, busy: (pod: string) => busy[pod] ?? 0 };
      t.expect(t.student.replica_calculator.replicasForPods(8, groups, target, tenPercent()), {
        en: "The workload has 8 replicas and a target of 50. Six ready pods report 0. Two pods are missing, and should count as their target.busy values, 10 and 190. Result of replicasForPods",
        zh: "当前有 8 个副本，目标值 50。六个就绪 Pod 的值为 0；另有两个缺少采样，应分别按 target.busy 返回的 10 和 190 计算。replicasForPods 的结果",
      }).toBe(4);
    },
  );

  lab.test(
    "missing.tolerance",
    {
      en: "The tolerance applies to the ratio that includes the assumed values",
      zh: "容差针对的是补全数据之后的比值",
    },
    (t) => {
      const replicas = (usage: number, up: number) =>
        t.student.replica_calculator.replicasForPods(
          2,
          frozen({ ready: new Map([["a", usage]]), unready: [], missing: ["b"] }),
          { ratio: ratioOf, busy: () => 100 },
          frozen({ up, down: 0.1 }),
        );
      for (const [usage, up, expected] of [
        [125, 0.5, 2],
        [105, 0, 3],
      ] as const) {
        t.expect(replicas(usage, up), {
          en: `The workload has 2 replicas, a 50% target and a scale-up tolerance of ${up}. One pod is at ${usage}% and the other is missing. Result of replicasForPods`,
          zh: `当前有 2 个副本，目标 50%，扩容容差 ${up}。一个 Pod 的利用率为 ${usage}%，另一个缺少采样。replicasForPods 的结果`,
        }).toBe(expected);
      }
    },
  );
}
