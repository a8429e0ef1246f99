import { frozen } from "@/labs/world/testing/given";
import { tenPercent } from "./scene";
import type { Builder, Context } from "./student";

function expectReplicas(
  t: Context,
  current: number,
  ratio: number,
  ready: number,
  expected: number,
) {
  t.expect(t.student.ratio.replicasForRatio(current, ratio, ready, tenPercent()), {
    en: `replicasForRatio returned the wrong count for ${current} replicas, ${ready} ready pods and a ratio of ${ratio}`,
    zh: `有 ${current} 个副本，${ready} 个就绪，比值为 ${ratio}，replicasForRatio 的结果不对`,
  }).toBe(expected);
}

export function ratioTests(lab: Builder): void {
  lab.test(
    "ratio.tolerance",
    {
      en: "Each direction has its own tolerance, bounds included",
      zh: "两个方向各有容差，边界算在内",
    },
    (t) => {
      const expectWithin = (
        ratio: number,
        up: number,
        down: number,
        expected: boolean,
        why = { en: "", zh: "" },
      ) =>
        t
          .expect(t.student.ratio.withinTolerance(ratio, frozen({ up, down })), {
            en: `withinTolerance returned the wrong result for a ratio of ${ratio}, with a scale-up tolerance of ${up} and a scale-down tolerance of ${down}${why.en}`,
            zh: `比值为 ${ratio}，扩容容差 ${up}，缩容容差 ${down}，withinTolerance 的结果不对${why.zh}`,
          })
          .toBe(expected);
      for (const ratio of [0.75, 1, 1.125]) expectWithin(ratio, 0.125, 0.25, true);
      for (const ratio of [0.74, 0.7499, 1.1251, 1.2]) expectWithin(ratio, 0.125, 0.25, false);
      expectWithin(1, 0, 0, true);
      for (const ratio of [0.99, 1.01]) expectWithin(ratio, 0, 0, false);
      expectWithin(1.11, 0.1, 0.25, false);
      expectWithin(1.1, 0.1, 0.25, true, {
        en: ". Compare the ratio with 1 + up, as Kubernetes does. In floating point, 1.1 - 1 is 0.10000000000000009, so ratio - 1 <= up would scale at exactly 10%",
        zh: "。请像 Kubernetes 那样，直接拿比值和 1 + up 比较。浮点运算里 1.1 - 1 等于 0.10000000000000009，写成 ratio - 1 <= up，恰好偏差 10% 时就会误扩容",
      });
      expectWithin(0.95, 0.1, 0.05, true, {
        en: ". Compare the ratio with 1 - down, as Kubernetes does. In floating point, 1 - 0.95 is 0.050000000000000044, so 1 - ratio <= down would scale at exactly 5%",
        zh: "。请像 Kubernetes 那样，直接拿比值和 1 - down 比较。浮点运算里 1 - 0.95 等于 0.050000000000000044，写成 1 - ratio <= down，恰好偏差 5% 时就会误缩容",
      });
    },
  );

  lab.test(
    "ratio.utilization",
    {
      en: "Utilization is total usage over total requests, rounded down",
      zh: "利用率是总用量除以总请求量，向下取整",
    },
    (t) => {
      const usage = new Map(Object.entries({ a: 200, b: 307 }));
      const requests = new Map(Object.entries({ a: 100, b: 900, c: 1000 }));
      t.expect(t.student.ratio.utilization(usage, requests), {
        en: 'Pod "a" requests 100m and uses 200m. Pod "b" requests 900m and uses 307m. Pod "c" has no sample and should not count. Utilization',
        zh: "a 请求 100m，用了 200m；b 请求 900m，用了 307m；c 没有采样，不应计入。利用率",
      }).toBe(50);
    },
  );

  lab.test(
    "ratio.replicas",
    { en: "The replica count scales with the ratio, rounded up", zh: "副本数按比值变化，向上取整" },
    (t) => {
      expectReplicas(t, 4, 1.5, 4, 6);
      expectReplicas(t, 4, 1.3, 4, 6);
      expectReplicas(t, 4, 0.3, 4, 2);
      expectReplicas(t, 4, 0, 4, 0);
      expectReplicas(t, 1, 1.2, 1, 2);
      expectReplicas(t, 4, 1.5001, 4, 7);
    },
  );

  lab.test(
    "ratio.ready",
    {
      en: "The ratio is multiplied by the number of ready pods",
      zh: "比值要乘以就绪的 Pod 数",
    },
    (t) => {
      expectReplicas(t, 8, 2, 4, 8);
      expectReplicas(t, 2, 2, 3, 6);
      expectReplicas(t, 3, 2, 0, 0);
    },
  );

  lab.test(
    "ratio.steady",
    { en: "Within the tolerance, nothing changes", zh: "在容差内，副本数不变" },
    (t) => {
      expectReplicas(t, 20, 1.08, 20, 20);
      expectReplicas(t, 20, 0.92, 15, 20);
      expectReplicas(t, 1, 1.05, 1, 1);
    },
  );

  lab.test(
    "ratio.from-zero",
    { en: "A workload can scale up from zero", zh: "工作负载可以从 0 个副本扩容" },
    (t) => {
      expectReplicas(t, 0, 2.5, 0, 3);
      expectReplicas(t, 0, 1, 0, 1);
      expectReplicas(t, 0, 0, 0, 0);
      expectReplicas(t, 0, 1.05, 0, 2);
      expectReplicas(t, 0, 0.2, 0, 1);
      expectReplicas(t, 0, 2, 3, 2);
    },
  );

  lab.test(
    "ratio.total",
    {
      en: "replicasForTotal divides a total among the pods",
      zh: "replicasForTotal 把总量分摊给各个 Pod",
    },
    (t) => {
      for (const [current, total, expected] of [
        [2, 100, 4],
        [3, 95, 3],
        [1, 33, 1],
        [1, 34, 2],
        [20, 540, 20],
        [20, 539, 18],
        [3, 0, 0],
        [0, 1, 1],
        [0, 0, 0],
      ] as const) {
        t.expect(t.student.ratio.replicasForTotal(current, total, 30, tenPercent()), {
          en: `replicasForTotal returned the wrong count for ${current} replicas and ${total} queued jobs, at 30 jobs per pod`,
          zh: `有 ${current} 个副本、${total} 个排队任务，每个 Pod 处理 30 个，replicasForTotal 的结果不对`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "ratio.exact",
    {
      en: "Utilization matches the result of integer arithmetic",
      zh: "利用率要与整数运算的结果一致",
    },
    (t) => {
      const utilization = (used: number, requested: number) =>
        t.student.ratio.utilization(new Map([["a", used]]), new Map([["a", requested]]));
      for (const [used, requested, expected] of [
        [0, 100, 0],
        [99, 100, 99],
        [999, 1000, 99],
        [250, 100, 250],
        [3 * 2 ** 30, 2 ** 32, 75],
        [2 ** 32 - 1, 2 ** 32, 99],
      ] as const) {
        t.expect(utilization(used, requested), {
          en: `utilization returned the wrong percentage for a pod that uses ${used} and requests ${requested}`,
          zh: `Pod 的用量为 ${used}，请求量为 ${requested}，utilization 的结果不对`,
        }).toBe(expected);
      }
      for (const [used, requested, expected] of [
        [290, 1000, 29],
        [570, 1000, 57],
        [33, 110, 30],
        [117, 390, 30],
      ] as const) {
        t.expect(utilization(used, requested), {
          en: `utilization returned the wrong percentage for a pod that uses ${used} and requests ${requested}. Multiply by 100 first and divide last, as Kubernetes does. Dividing first causes a floating-point error (290 / 1000 * 100 is 28.999999999999996), and rounding down then loses a whole percent`,
          zh: `Pod 的用量为 ${used}，请求量为 ${requested}，utilization 的结果不对。请像 Kubernetes 那样先乘 100，再做除法。先除会产生浮点误差（290 / 1000 * 100 等于 28.999999999999996），向下取整后就少了一个百分点`,
        }).toBe(expected);
      }
      const usage = new Map([
        ["web-1", 10],
        ["web-10", 80],
      ]);
      const requests = new Map([
        ["web-100", 700],
        ["web-10", 200],
        ["web-1", 100],
      ]);
      t.expect(t.student.ratio.utilization(usage, requests), {
        en: "web-1 uses 10m of 100m, and web-10 uses 80m of 200m. web-100 has no sample and should not count. Utilization",
        zh: "web-1 请求 100m，用了 10m；web-10 请求 200m，用了 80m；web-100 没有采样，不应计入。利用率",
      }).toBe(30);
    },
  );

  lab.test(
    "ratio.total-exact",
    {
      en: "A total that divides evenly needs no extra replica",
      zh: "总量恰好除尽时，不需要多一个副本",
    },
    (t) => {
      for (const [current, total, perPod] of [
        [7, 870, 30],
        [25, 210, 30],
        [1, 525, 75],
      ] as const) {
        t.expect(
          t.student.ratio.replicasForTotal(current, total, perPod, frozen({ up: 0, down: 0 })),
          {
            en: `replicasForTotal returned the wrong count for ${current} replicas and ${total} queued jobs, at ${perPod} per pod. Round up total / perPod directly. Multiplying the ratio by the replica count causes a floating-point error (29 / 7 * 7 is 29.000000000000004), which rounds up to an extra replica`,
            zh: `有 ${current} 个副本、${total} 个排队任务，每个 Pod 处理 ${perPod} 个，replicasForTotal 的结果不对。请直接对 total / perPod 向上取整。先算比值再乘副本数会产生浮点误差（29 / 7 * 7 等于 29.000000000000004），向上取整后就多出一个副本`,
          },
        ).toBe(total / perPod);
      }
    },
  );

  lab.test(
    "ratio.own-tolerance",
    {
      en: "The replica counts use the tolerances that are passed in",
      zh: "计算副本数时使用传入的容差",
    },
    (t) => {
      const { replicasForRatio, replicasForTotal } = t.student.ratio;
      const tolerances = frozen({ up: 0.5, down: 0 });
      for (const [ratio, expected] of [
        [1.25, 16],
        [0.9375, 15],
      ] as const) {
        t.expect(replicasForRatio(16, ratio, 16, tolerances), {
          en: `replicasForRatio returned the wrong count for 16 ready replicas and a ratio of ${ratio}. The tolerance is 0.5 for scaling up and 0 for scaling down`,
          zh: `有 16 个就绪的副本，比值为 ${ratio}，扩容容差 0.5，缩容容差 0，replicasForRatio 的结果不对`,
        }).toBe(expected);
        t.expect(replicasForTotal(16, ratio * 160, 10, tolerances), {
          en: `replicasForTotal returned the wrong count for 16 replicas and ${ratio * 160} queued jobs, at 10 per pod. The tolerance is 0.5 for scaling up and 0 for scaling down`,
          zh: `有 16 个副本、${ratio * 160} 个排队任务，每个 Pod 处理 10 个，扩容容差 0.5，缩容容差 0，replicasForTotal 的结果不对`,
        }).toBe(expected);
      }
    },
  );
}
