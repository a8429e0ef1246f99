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
    en: `replicasForRatio with ${current} replicas, ${ready} ready pods and a ratio of ${ratio}`,
    zh: `replicasForRatio：${current} 个副本，${ready} 个就绪，比值 ${ratio}`,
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
          .expect(t.student.ratio.withinTolerance(ratio, { up, down }), {
            en: `withinTolerance for a ratio of ${ratio}, with a tolerance of ${up} up and ${down} down${why.en}`,
            zh: `withinTolerance：比值 ${ratio}，扩容容差 ${up}，缩容容差 ${down}${why.zh}`,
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
      zh: "利用率是总用量除以总 requests，向下取整",
    },
    (t) => {
      const usage = new Map(Object.entries({ a: 200, b: 307 }));
      const requests = new Map(Object.entries({ a: 100, b: 900, c: 1000 }));
      t.expect(t.student.ratio.utilization(usage, requests), {
        en: "Utilization when a uses 200m of 100m, b uses 307m of 900m, and c isn't measured",
        zh: "a 申请 100m 用了 200m，b 申请 900m 用了 307m，c 没有采样，此时的利用率",
      }).toBe(50);
    },
  );

  lab.test(
    "ratio.replicas",
    { en: "Replicas follow the ratio, rounded up", zh: "副本数按比值变化，向上取整" },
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
      en: "The ratio applies to the pods that carry the load",
      zh: "比值要乘的是真正承担负载的 Pod 数",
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
    { en: "A workload can come back from zero", zh: "工作负载能从 0 个副本恢复" },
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
    { en: "A total is shared among the pods", zh: "总量由各个 Pod 分担" },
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
      ] as const)
        t.expect(t.student.ratio.replicasForTotal(current, total, 30, tenPercent()), {
          en: `replicasForTotal with ${current} replicas, ${total} queued jobs and 30 per pod`,
          zh: `replicasForTotal：${current} 个副本，${total} 个排队任务，每个 Pod 分担 30 个`,
        }).toBe(expected);
    },
  );

  lab.test(
    "ratio.exact",
    { en: "Utilization is what integer arithmetic gives", zh: "利用率要与整数运算的结果一致" },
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
      ] as const)
        t.expect(utilization(used, requested), {
          en: `Utilization of a pod that uses ${used} and requests ${requested}`,
          zh: `Pod 的用量为 ${used}，requests 为 ${requested}，此时的利用率`,
        }).toBe(expected);
      for (const [used, requested, expected] of [
        [290, 1000, 29],
        [570, 1000, 57],
        [33, 110, 30],
        [117, 390, 30],
      ] as const)
        t.expect(utilization(used, requested), {
          en: `Utilization of a pod that uses ${used} and requests ${requested}. Multiply by 100 first and divide last, as Kubernetes does with integers. Dividing first leaves a floating-point error (290 / 1000 * 100 is 28.999999999999996), and rounding down then loses a whole percent`,
          zh: `Pod 的用量为 ${used}，requests 为 ${requested}，此时的利用率。Kubernetes 用整数运算，先乘 100，最后再除。先做除法会留下浮点误差（290 / 1000 * 100 等于 28.999999999999996），向下取整后就少了一个百分点`,
        }).toBe(expected);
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
        en: "Utilization when web-1 uses 10m of 100m, web-10 uses 80m of 200m, and web-100 isn't measured",
        zh: "web-1 申请 100m 用了 10m，web-10 申请 200m 用了 80m，web-100 没有采样，此时的利用率",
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
      ] as const)
        t.expect(t.student.ratio.replicasForTotal(current, total, perPod, { up: 0, down: 0 }), {
          en: `replicasForTotal with ${current} replicas, ${total} queued jobs and ${perPod} per pod. Round up total / perPod itself. A detour through the ratio adds floating-point error (29 / 7 * 7 is 29.000000000000004), which rounds up to an extra replica`,
          zh: `replicasForTotal：${current} 个副本，${total} 个排队任务，每个 Pod 分担 ${perPod} 个。请直接对 total / perPod 向上取整。先算比值再乘回去会带来浮点误差（29 / 7 * 7 等于 29.000000000000004），向上取整后就多出一个副本`,
        }).toBe(total / perPod);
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
      const tolerances = { up: 0.5, down: 0 };
      for (const [ratio, expected] of [
        [1.25, 16],
        [0.9375, 15],
      ] as const) {
        t.expect(replicasForRatio(16, ratio, 16, tolerances), {
          en: `replicasForRatio with 16 ready replicas, a ratio of ${ratio}, and a tolerance of 0.5 up and 0 down`,
          zh: `replicasForRatio：16 个就绪的副本，比值 ${ratio}，扩容容差 0.5，缩容容差 0`,
        }).toBe(expected);
        t.expect(replicasForTotal(16, ratio * 160, 10, tolerances), {
          en: `replicasForTotal with 16 replicas, ${ratio * 160} queued jobs, 10 per pod, and a tolerance of 0.5 up and 0 down`,
          zh: `replicasForTotal：16 个副本，${ratio * 160} 个排队任务，每个 Pod 分担 10 个，扩容容差 0.5，缩容容差 0`,
        }).toBe(expected);
      }
    },
  );
}
