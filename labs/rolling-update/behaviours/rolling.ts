import type { Deployment, ReplicaSet } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { expectSizes, recreate, set, web } from "./scene";
import type { Builder, Context } from "./student";

type Case = [
  deployment: Deployment,
  old: ReplicaSet[],
  newSet: ReplicaSet,
  expected: Record<string, number>,
  note?: Text,
];

function up(t: Context, ...[deployment, old, newSet, expected, note]: Case): void {
  expectSizes(
    t,
    deployment,
    [...old, newSet],
    () => [t.student.rolling.reconcileNewReplicaSet(deployment, newSet, old)],
    expected,
    note,
  );
}

function down(t: Context, ...[deployment, old, newSet, expected, note]: Case): void {
  expectSizes(
    t,
    deployment,
    [...old, newSet],
    () => t.student.rolling.reconcileOldReplicaSets(deployment, newSet, old),
    expected,
    note,
  );
}

export function rollingTests(lab: Builder): void {
  lab.test(
    "rolling.surge",
    {
      en: "The new ReplicaSet grows as far as maxSurge allows",
      zh: "新 ReplicaSet 在 maxSurge 允许的范围内扩容",
    },
    (t) => {
      up(t, web(10, 3), [set(1, 10)], set(2, 0), { v1: 10, v2: 3 });
      up(t, web(10, 3), [set(1, 8)], set(2, 3, { available: 0 }), { v1: 8, v2: 5 });
      up(t, web(10, 1), [set(1, 6), set(2, 4)], set(3, 3), { v1: 6, v2: 4, v3: 3 });
      up(t, web(10, 3), [set(1, 4, { available: 0 }), set(2, 6)], set(3, 1), {
        v1: 4,
        v2: 6,
        v3: 3,
      });
      up(t, web(10, 0, 2), [set(1, 8)], set(2, 1), { v1: 8, v2: 2 });
    },
  );
  lab.test(
    "rolling.desired",
    { en: "The new ReplicaSet stops at the desired size", zh: "新 ReplicaSet 以期望副本数为限" },
    (t) => {
      up(t, web(10, 3), [set(1, 1)], set(2, 8), { v1: 1, v2: 10 });
      up(t, web(10, 3), [set(1, 2)], set(2, 11), { v1: 2, v2: 10 });
      up(t, web(10, 0, 0, recreate), [set(1, 0)], set(2, 0), { v1: 0, v2: 10 });
      up(t, web(10, 1), [set(1, 5)], set(2, 12), { v1: 5, v2: 10 });
      up(t, web(0, 3), [set(1, 0)], set(2, 2), { v1: 0, v2: 0 });
    },
  );
  lab.test(
    "rolling.floor",
    {
      en: "Old pods are deleted only while enough pods stay available",
      zh: "可用的 Pod 足够多，才删除旧 Pod",
    },
    (t) => {
      down(t, web(10, 3, 2), [set(1, 10)], set(2, 3, { available: 0 }), { v1: 8, v2: 3 });
      down(t, web(10, 3, 2), [set(1, 8)], set(2, 5, { available: 3 }), { v1: 5, v2: 5 });
      down(t, web(10, 3, 2), [set(1, 6)], set(2, 7, { available: 1 }), { v1: 6, v2: 7 });
      down(t, web(10, 3, 2), [set(1, 2)], set(2, 10), { v1: 0, v2: 10 });
      down(t, web(0, 3, 2), [set(1, 2)], set(2, 0), { v1: 0, v2: 0 });
    },
  );
  lab.test(
    "rolling.oldest",
    { en: "The oldest ReplicaSet shrinks first", zh: "最老的 ReplicaSet 先缩容" },
    (t) => {
      down(t, web(10, 3), [set(2, 8), set(1, 2)], set(3, 3), { v1: 0, v2: 7, v3: 3 });
      down(
        t,
        web(10, 3),
        [set(2, 5), set(1, 5, { revision: 3 })],
        set(4, 3),
        { v1: 2, v2: 5, v4: 3 },
        {
          en: ". v1 was created first, although it has the higher revision",
          zh: "。v1 的版本号虽然更大，但创建得更早",
        },
      );
      down(t, web(10, 3), [set(3, 6), set(1, 0), set(2, 4)], set(4, 3), {
        v1: 0,
        v2: 1,
        v3: 6,
        v4: 3,
      });
    },
  );
  lab.test(
    "rolling.unhealthy",
    { en: "Unavailable old pods are deleted before available ones", zh: "不可用的旧 Pod 先删" },
    (t) => {
      down(t, web(10, 3, 2), [set(1, 8), set(2, 5, { available: 0 })], set(3, 0), {
        v1: 8,
        v2: 0,
        v3: 0,
      });
      down(t, web(10, 3, 2), [set(1, 10, { available: 9 })], set(2, 0), { v1: 8, v2: 0 });
    },
  );
  lab.test(
    "rolling.budget",
    {
      en: "New pods that aren't available don't replace any old pod",
      zh: "尚不可用的新 Pod 顶替不了任何旧 Pod",
    },
    (t) => {
      down(t, web(10, 3, 2), [set(1, 10, { available: 4 })], set(2, 3, { available: 0 }), {
        v1: 8,
        v2: 3,
      });
      const broken = { available: 0 };
      down(t, web(10, 3, 3), [set(2, 8, broken), set(1, 2, broken)], set(3, 3, broken), {
        v1: 0,
        v2: 7,
        v3: 3,
      });
      down(t, web(10, 3, 2), [set(1, 10, { available: 4 })], set(2, 3, { available: 2 }), {
        v1: 6,
        v2: 3,
      });
      down(t, web(10, 3, 2), [set(1, 5, { available: 2 })], set(2, 8, { available: 1 }), {
        v1: 5,
        v2: 8,
      });
      down(t, web(10, 3, 2), [set(1, 4), set(2, 6, { available: 4 })], set(3, 3), {
        v1: 1,
        v2: 4,
        v3: 3,
      });
    },
  );

  lab.test(
    "rolling.lagging-status",
    {
      en: "A stale status doesn't change how many pods may be deleted",
      zh: "status 滞后不影响可以删除的 Pod 数",
    },
    (t) => {
      const note = {
        en: ". v1 was just scaled down, and its status still counts 10 available pods. Use sizeOf and availableOf",
        zh: "。v1 刚缩容，它的 status 里仍是 10 个可用的 Pod。请使用 sizeOf 和 availableOf",
      };
      const shrunk = set(1, 8, { pods: 10, available: 10 });
      const starting = set(2, 3, { pods: 0, available: 0 });
      up(t, web(10, 3, 2), [shrunk], starting, { v1: 8, v2: 5 }, note);
      down(t, web(10, 3, 2), [shrunk], starting, { v1: 8, v2: 3 }, note);
      down(t, web(10, 3, 2), [set(2, 3)], shrunk, { v1: 8, v2: 0 }, note);
      down(
        t,
        web(10, 3, 2),
        [set(2, 3)],
        set(1, 6, { pods: 10, available: 10 }),
        { v1: 6, v2: 2 },
        note,
      );
    },
  );
}
