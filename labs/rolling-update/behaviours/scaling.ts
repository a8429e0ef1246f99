import type { Deployment, ReplicaSet } from "@reconcile/api";
import {
  annotatedNumber,
  desiredReplicasAnnotation,
  maxReplicasAnnotation,
} from "../starter/objects";
import { imageOf } from "../play/rollout";
import { expectSizes, recreate, set, web } from "./scene";
import type { Builder, Context } from "./student";

function scaled(
  t: Context,
  deployment: Deployment,
  old: ReplicaSet[],
  newSet: ReplicaSet | undefined,
  expected: Record<string, number>,
): void {
  const sets = newSet ? [...old, newSet] : old;
  const annotations = sets
    .flatMap((each) => {
      const [desired, max] = [desiredReplicasAnnotation, maxReplicasAnnotation].map((name) =>
        annotatedNumber(each, name),
      );
      return max === undefined ? [] : `${imageOf(each)} ${desired}/${max}`;
    })
    .join(", ");
  const newest = newSet && imageOf(newSet);
  expectSizes(
    t,
    deployment,
    sets,
    () => t.student.scaling.scale(deployment, newSet, old),
    expected,
    {
      en: `. New ReplicaSet: ${newest ?? "none"}. Annotations (desired/max): ${annotations || "none"}`,
      zh: `。新 ReplicaSet：${newest ?? "无"}。注解（desired/max）：${annotations || "无"}`,
    },
  );
}

export function scalingTests(lab: Builder): void {
  const ten = { scaledFor: [10, 13] } as const;
  lab.test(
    "scaling.single",
    {
      en: "If only one ReplicaSet has pods, it is scaled to the desired size",
      zh: "只有一个 ReplicaSet 有 Pod 时，直接把它调整到期望值",
    },
    (t) => {
      scaled(t, web(12), [set(1, 0)], set(2, 10), { v1: 0, v2: 12 });
      scaled(t, web(4), [set(1, 10)], set(2, 0), { v1: 4, v2: 0 });
      scaled(t, web(4, 0, 0, recreate), [set(1, 1), set(2, 0)], undefined, { v1: 4, v2: 0 });
      scaled(t, web(0), [set(1, 0)], set(2, 3, { available: 0 }), { v1: 0, v2: 0 });
      scaled(t, web(4), [set(1, 0, { pods: 2 })], set(2, 3, { pods: 0, available: 0 }), {
        v1: 0,
        v2: 4,
      });
    },
  );
  lab.test(
    "scaling.from-zero",
    {
      en: "Scaling from zero grows the new ReplicaSet, or the most recent old one if there is no new one",
      zh: "从零扩容时选新 ReplicaSet，没有就选最晚创建的",
    },
    (t) => {
      scaled(t, web(3), [set(2, 0)], set(1, 0), { v1: 3, v2: 0 });
      scaled(t, web(3), [set(1, 0), set(3, 0), set(2, 0)], undefined, { v1: 0, v2: 0, v3: 3 });
      t.expect(t.student.scaling.scale(web(3), undefined, []), {
        en: "Without any ReplicaSets, scale should return an empty list",
        zh: "没有任何 ReplicaSet 时，scale 应返回空列表",
      }).toEqual([]);
      scaled(t, web(3), [set(2, 0), set(1, 0, { revision: 3 })], undefined, { v1: 0, v2: 3 });
    },
  );
  lab.test(
    "scaling.proportional",
    {
      en: "During a rollout, every ReplicaSet keeps its share",
      zh: "发布途中扩缩容，各 ReplicaSet 保持原来的比例",
    },
    (t) => {
      scaled(t, web(15, 3), [set(1, 8, ten)], set(2, 5, ten), { v1: 11, v2: 7 });
      scaled(t, web(4, 3), [set(1, 8, ten)], set(2, 5, ten), { v1: 4, v2: 3 });
      scaled(t, web(15, 0, 0, recreate), [set(1, 8, ten)], set(2, 5, ten), { v1: 8, v2: 5 });
      scaled(t, web(15, 3), [set(1, 0, ten), set(2, 8, ten), set(3, 5, ten)], undefined, {
        v1: 0,
        v2: 11,
        v3: 7,
      });
      scaled(t, web(20, "30%", 2), [set(1, 8, ten), set(2, 5, ten)], set(3, 0, ten), {
        v1: 16,
        v2: 10,
        v3: 0,
      });
      scaled(t, web(1, 0, 1), [set(1, 8, ten)], set(2, 5, ten), { v1: 1, v2: 0 });
    },
  );
  lab.test(
    "scaling.to-zero",
    { en: "Scaling to zero leaves no surge pods", zh: "缩到零时不留任何超额 Pod" },
    (t) => {
      scaled(t, web(0, 3), [set(1, 8, ten)], set(2, 5, ten), { v1: 0, v2: 0 });
    },
  );
  lab.test(
    "scaling.leftover",
    { en: "Rounding never changes the total", zh: "取整不改变总数" },
    (t) => {
      const one = (version: number) => set(version, 1, { scaledFor: [3, 3] });
      scaled(t, web(4, 0, 1), [one(1), one(2)], one(3), { v1: 1, v2: 1, v3: 2 });
      scaled(t, web(2, 0, 1), [one(1), one(2)], one(3), { v1: 0, v2: 1, v3: 1 });
      scaled(t, web(5, 0, 1), [one(1), one(2)], one(3), { v1: 1, v2: 2, v3: 2 });
      const four = { scaledFor: [4, 4] } as const;
      scaled(t, web(6, 0, 1), [set(1, 3, four)], set(2, 1, four), { v1: 5, v2: 1 });
      scaled(t, web(4, 0, 1), [one(3), one(2)], one(1), { v1: 1, v2: 1, v3: 2 });
      scaled(t, web(2, 0, 1), [one(3), one(2)], one(1), { v1: 0, v2: 1, v3: 1 });
      scaled(t, web(6, 0, 1), [set(1, 1, four)], set(2, 3, four), { v1: 1, v2: 5 });
      scaled(t, web(2, 0, 1), [set(1, 1, four)], set(2, 3, four), { v1: 1, v2: 1 });
      const nine = (version: number) => set(version, 3, { scaledFor: [9, 9] });
      scaled(t, web(7, 0, 1), [nine(1), nine(2)], nine(3), { v1: 2, v2: 2, v3: 3 });
      const nineteen = { scaledFor: [19, 19] } as const;
      scaled(t, web(20, 0, 1), [set(1, 10, nineteen)], set(2, 9, nineteen), { v1: 11, v2: 9 });
    },
  );
  lab.test(
    "scaling.interrupted",
    {
      en: "A ReplicaSet whose max-replicas annotation is up to date isn't scaled twice",
      zh: "max-replicas 注解已经更新的 ReplicaSet 不再重复扩容",
    },
    (t) => {
      scaled(t, web(15, 3), [set(1, 11, { scaledFor: [15, 18] })], set(2, 5, ten), {
        v1: 11,
        v2: 7,
      });
      scaled(t, web(10, 3), [set(1, 8, ten)], set(2, 5, { scaledFor: [7, 10] }), { v1: 8, v2: 5 });
      const done = (version: number) => set(version, 2, { scaledFor: [2, 2], available: 0 });
      scaled(t, web(2, 0, 1), [done(1), done(2)], done(3), { v1: 0, v2: 2, v3: 2 });
      const full = { scaledFor: [10, 10] } as const;
      scaled(t, web(20, 0, 1), [set(1, 4, full)], set(2, 3, full), { v1: 14, v2: 6 });
    },
  );
  lab.test(
    "scaling.saturated",
    {
      en: "Old ReplicaSets are scaled to 0 once the new one is fully available",
      zh: "新 ReplicaSet 全部可用后，旧 Pod 清零",
    },
    (t) => {
      scaled(t, web(10, 3), [set(1, 3, ten)], set(2, 10, ten), { v1: 0, v2: 10 });
      scaled(t, web(10, 3), [set(1, 3, ten)], set(2, 10, { ...ten, available: 7 }), {
        v1: 3,
        v2: 10,
      });
      scaled(t, web(5, 3), [set(1, 8, ten)], set(2, 5, ten), { v1: 5, v2: 3 });
      scaled(t, web(10, 3), [set(1, 2, ten)], set(2, 11, { ...ten, available: 10 }), {
        v1: 2,
        v2: 11,
      });
      scaled(t, web(10, 0, 0, recreate), [set(1, 2, ten), set(2, 1, ten)], set(3, 10, ten), {
        v1: 0,
        v2: 0,
        v3: 10,
      });
    },
  );
}
