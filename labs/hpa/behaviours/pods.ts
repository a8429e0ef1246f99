import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { frozen } from "@/labs/world/testing/given";
import { runningPod } from "../play";
import { defaultStartupTimes } from "../starter/config";
import type { Builder, Context } from "./student";

const now = 3_600_000;

/** A pod that started, and last changed its readiness, this many seconds ago. */
export const aged = (started: number, ready: boolean, changed: number, name = "a") =>
  runningPod(name, now - started * 1000, ready, now - changed * 1000);

export function group(
  t: Context,
  pods: Pod[],
  usage: Record<string, number>,
  resource = "cpu",
  times = defaultStartupTimes,
) {
  const metrics = new Map(
    Object.entries(usage).map(([name, value]) => [
      name,
      { value, timestamp: now - 10_000, window: 30_000 },
    ]),
  );
  const { ready, unready, missing } = t.student.pod_groups.groupPods(
    frozen(pods),
    metrics,
    resource,
    now,
    frozen({
      ...times,
    }),
  );
  return {
    ready: Object.fromEntries(ready),
    unready: [...unready].sort(),
    missing: [...missing].sort(),
  };
}

const counted = { ready: { a: 900 }, unready: [], missing: [] };
const setAside = { ready: {}, unready: ["a"], missing: [] };

function expectGroup(
  t: Context,
  started: number,
  ready: boolean,
  changed: number,
  expected: ReturnType<typeof group>,
) {
  const status = ready ? "True" : "False";
  t.expect(group(t, [aged(started, ready, changed)], { a: 900 }), {
    en: `groupPods put pod "a" in the wrong group. It started ${started} s ago and has been Ready=${status} for ${changed} s. Its CPU sample covers 40 s ago to 10 s ago`,
    zh: `groupPods 把 Pod a 分错了组。它在 ${started} s 前启动，Ready=${status} 已持续 ${changed} s，CPU 采样区间是 40 s 前到 10 s 前`,
  }).toEqual(expected);
}

export function podTests(lab: Builder): void {
  lab.test(
    "pods.missing",
    {
      en: "A pod without a sample is missing, but an idle pod isn't",
      zh: "没有采样才算缺失，用量为 0 不算",
    },
    (t) => {
      const pods = ["a", "b", "c"].map((name) => aged(900, true, 800, name));
      t.expect(group(t, pods, { a: 400, b: 0, gone: 700 }), {
        en: "The pods are a, b and c. There are samples for a, for b, and for a deleted pod, which should be ignored. Only c should be missing",
        zh: "有 a、b、c 三个 Pod。采样来自 a、b 和一个已删除的 Pod，后者应忽略。只有 c 应归入 missing",
      }).toEqual({ ready: { a: 400, b: 0 }, unready: [], missing: ["c"] });
    },
  );

  lab.test(
    "pods.ignored",
    { en: "Terminating and failed pods are left out", zh: "正在终止和已失败的 Pod 不参与计算" },
    (t) => {
      const pods: Pod[] = [
        {
          ...aged(900, true, 800),
          metadata: { name: "terminating", deletionTimestamp: timestamp(now) },
        },
        { metadata: { name: "failed" }, status: { phase: "Failed" } },
      ];
      t.expect(group(t, pods, { terminating: 10 }), {
        en: "A terminating pod and a failed pod should not be in any group",
        zh: "正在终止的 Pod 和已失败的 Pod 不应归入任何一组",
      }).toEqual({ ready: {}, unready: [], missing: [] });
    },
  );

  lab.test(
    "pods.pending",
    { en: "A pending pod is unready, not missing", zh: "Pending 的 Pod 算未就绪，不算缺失" },
    (t) => {
      for (const resource of ["cpu", "memory"]) {
        t.expect(
          group(t, [{ metadata: { name: "a" }, status: { phase: "Pending" } }], {}, resource),
          {
            en: `A pending pod should be unready, even though it has no ${resource} sample`,
            zh: `Pending 的 Pod 即使没有 ${resource} 采样，也应归入 unready`,
          },
        ).toEqual(setAside);
      }
    },
  );

  lab.test(
    "pods.starting",
    { en: "CPU used during startup doesn't count as load", zh: "启动期间消耗的 CPU 不算负载" },
    (t) => {
      expectGroup(t, 200, false, 60, setAside);
      expectGroup(t, 200, true, 35, setAside);
      expectGroup(t, 200, true, 40, counted);
      const pod = aged(900, true, 800);
      for (const field of ["conditions", "startTime"]) {
        t.expect(
          group(t, [{ ...pod, status: { ...pod.status, [field]: undefined } }], { a: 900 }),
          {
            en: `A running pod without status.${field} should be unready`,
            zh: `没有 status.${field} 的 Running Pod 应归入 unready`,
          },
        ).toEqual(setAside);
      }
      expectGroup(t, 200, true, 39, setAside);
      expectGroup(t, 299, true, 5, setAside);
      expectGroup(t, 299, false, 100, setAside);
    },
  );

  lab.test(
    "pods.overloaded",
    {
      en: "An older pod counts unless it has never been ready",
      zh: "启动已久的 Pod 都要计入，除非它从未就绪",
    },
    (t) => {
      expectGroup(t, 900, false, 895, setAside);
      expectGroup(t, 900, false, 20, counted);
      expectGroup(t, 900, false, 870, counted);
      expectGroup(t, 300, true, 5, counted);
      expectGroup(t, 900, false, 871, setAside);
      expectGroup(t, 900, true, 895, counted);
      expectGroup(t, 300, false, 100, counted);
    },
  );

  lab.test(
    "pods.memory",
    { en: "The startup rules apply only to CPU", zh: "启动期的规则只针对 CPU" },
    (t) => {
      t.expect(group(t, [aged(20, false, 20)], { a: 900 }, "memory"), {
        en: "A memory sample should count even if the pod isn't ready yet",
        zh: "即使 Pod 尚未就绪，内存采样也应计入",
      }).toEqual(counted);
      for (const resource of ["memory", ""]) {
        t.expect(
          group(
            t,
            [{ metadata: { name: "a" }, status: { phase: "Running" } }],
            { a: 900 },
            resource,
          ),
          {
            en: `A running pod has no start time or conditions. Its sample for the resource "${resource}" should still count, because it isn't CPU ("" means a custom metric)`,
            zh: `一个 Running Pod 没有启动时间和 condition。资源 "${resource}" 不是 CPU，所以采样仍应计入（"" 表示自定义指标）`,
          },
        ).toEqual(counted);
      }
    },
  );

  lab.test(
    "pods.first-rule",
    { en: "For each pod, the first rule that applies wins", zh: "每个 Pod 按第一条适用的规则分组" },
    (t) => {
      const deletionTimestamp = timestamp(now);
      const inPhase = (name: string, phase: "Pending" | "Failed" | "Succeeded"): Pod => {
        const pod = aged(900, true, 800, name);
        return { ...pod, status: { ...pod.status, phase } };
      };
      const pods = [
        {
          metadata: { name: "pending-and-deleted", deletionTimestamp },
          status: { phase: "Pending" },
        } as const,
        { ...aged(900, true, 800), metadata: { name: "deleted-no-sample", deletionTimestamp } },
        inPhase("failed-with-sample", "Failed"),
        inPhase("pending-with-sample", "Pending"),
        inPhase("succeeded-no-sample", "Succeeded"),
        aged(20, false, 20, "starting-no-sample"),
        aged(900, true, 800, "web-1"),
        aged(900, true, 800, "web-10"),
        aged(900, true, 800, "web-100"),
      ];
      for (const resource of ["cpu", "memory"]) {
        t.expect(
          group(
            t,
            pods,
            { "failed-with-sample": 1, "pending-with-sample": 2, "web-10": 3 },
            resource,
          ),
          {
            en: `groupPods returned the wrong ${resource} groups for the pods ${pods.map(({ metadata }) => metadata?.name).join(", ")}. Of the three running web pods, only web-10 has a sample`,
            zh: `groupPods 按 ${resource} 指标给 ${pods.map(({ metadata }) => metadata?.name).join("、")} 分组，结果不对。三个正常运行的 web Pod 中，只有 web-10 有采样`,
          },
        ).toEqual({
          ready: { "web-10": 3 },
          unready: ["pending-with-sample"],
          missing: ["starting-no-sample", "succeeded-no-sample", "web-1", "web-100"],
        });
      }
    },
  );

  lab.test(
    "pods.condition",
    {
      en: 'Only a Ready condition with status "False" means not ready',
      zh: '只有 Ready condition 为 "False" 才算未就绪',
    },
    (t) => {
      const cases = [
        [200, { Ready: "Unknown" }, counted],
        [900, { Ready: "Unknown" }, counted],
        [
          200,
          {
            PodReadyToStartContainers: "True",
            ContainersReady: "True",
            Ready: "False",
            PodScheduled: "True",
          },
          setAside,
        ],
        [
          200,
          { "Ready.example.com/gate": "False", Ready: "True", DisruptionTarget: "False" },
          counted,
        ],
        [900, { PodScheduled: "True" }, setAside],
      ] as const;
      for (const [started, statuses, expected] of cases) {
        const pod = aged(started, true, started);
        const lastTransitionTime = timestamp(now - (started - 5) * 1000);
        const conditions = Object.entries(statuses).map(([type, status]) => ({
          type,
          status,
          lastTransitionTime,
        }));
        t.expect(group(t, [{ ...pod, status: { ...pod.status, conditions } }], { a: 900 }), {
          en: `groupPods put pod "a" in the wrong group. It started ${started} s ago, and 5 s later its conditions became ${JSON.stringify(statuses)}. Its CPU sample is recent`,
          zh: `groupPods 把 Pod a 分错了组。它在 ${started} s 前启动，5 s 后 condition 变为 ${JSON.stringify(statuses)}。CPU 采样是最近的`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "pods.times",
    { en: "The startup rules use the times that are passed in", zh: "启动期的规则使用传入的时长" },
    (t) => {
      const times = { cpuInitializationPeriod: 120_000, initialReadinessDelay: 10_000 };
      t.expect(group(t, [aged(200, false, 180)], { a: 900 }, "cpu", times), {
        en: 'cpuInitializationPeriod is 120 s and initialReadinessDelay is 10 s. Pod "a" started 200 s ago and became Ready=False 20 s later. That is after the delay, so its sample should count',
        zh: "cpuInitializationPeriod 为 120 s，initialReadinessDelay 为 10 s。Pod a 在 200 s 前启动，20 s 后变为 Ready=False。这已超过 initialReadinessDelay，所以采样应计入",
      }).toEqual(counted);
    },
  );
}
