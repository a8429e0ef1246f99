import type { Pod } from "@reconcile/api";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import { runningPod } from "../play";
import { defaultStartupTimes } from "../starter/config";
import type { Builder, Context } from "./student";

const now = 3_600_000;

/** A pod that started, and last changed its readiness, this many seconds ago. */
const aged = (started: number, ready: boolean, changed: number, name = "a") =>
  runningPod(name, now - started * 1000, ready, now - changed * 1000);

function group(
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
  const { ready, unready, missing } = t.student.pod_groups.groupPods(pods, metrics, resource, now, {
    ...times,
  });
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
    en: `Pod a started ${started} s ago and has been Ready=${status} for ${changed} s. Its CPU sample runs from 40 s to 10 s ago`,
    zh: `Pod a 在 ${started} s 前启动，Ready=${status} 已持续 ${changed} s，CPU 采样区间是 40 s 前到 10 s 前`,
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
        en: "Pods a, b and c, with samples for a, b and a pod that no longer exists",
        zh: "有 a、b、c 三个 Pod，采样来自 a、b 和一个已不存在的 Pod",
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
        en: "A terminating pod and a failed pod",
        zh: "一个正在终止的 Pod 和一个已失败的 Pod",
      }).toEqual({ ready: {}, unready: [], missing: [] });
    },
  );

  lab.test(
    "pods.pending",
    { en: "A pending pod is unready, not missing", zh: "Pending 的 Pod 算未就绪，不算缺失" },
    (t) => {
      for (const resource of ["cpu", "memory"])
        t.expect(
          group(t, [{ metadata: { name: "a" }, status: { phase: "Pending" } }], {}, resource),
          {
            en: `A pending pod without a ${resource} sample`,
            zh: `没有 ${resource} 采样的 Pending Pod`,
          },
        ).toEqual(setAside);
    },
  );

  lab.test(
    "pods.starting",
    { en: "CPU spent on starting up isn't load", zh: "启动消耗的 CPU 不算负载" },
    (t) => {
      expectGroup(t, 200, false, 60, setAside);
      expectGroup(t, 200, true, 35, setAside);
      expectGroup(t, 200, true, 40, counted);
      const pod = aged(900, true, 800);
      for (const field of ["conditions", "startTime"])
        t.expect(
          group(t, [{ ...pod, status: { ...pod.status, [field]: undefined } }], { a: 900 }),
          {
            en: `A running pod without status.${field}`,
            zh: `没有 status.${field} 的 Running Pod`,
          },
        ).toEqual(setAside);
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
        en: "The memory sample of a pod that isn't ready yet",
        zh: "尚未就绪的 Pod 的内存采样",
      }).toEqual(counted);
      for (const resource of ["memory", ""])
        t.expect(
          group(
            t,
            [{ metadata: { name: "a" }, status: { phase: "Running" } }],
            { a: 900 },
            resource,
          ),
          {
            en: `A running pod without a start time or conditions, for the resource "${resource}" (a custom metric has "")`,
            zh: `没有启动时间和 condition 的 Running Pod，资源是 "${resource}"（自定义指标的资源是 ""）`,
          },
        ).toEqual(counted);
    },
  );

  lab.test(
    "pods.first-rule",
    { en: "For each pod, the first rule that applies wins", zh: "每个 Pod 以第一条命中的规则为准" },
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
      for (const resource of ["cpu", "memory"])
        t.expect(
          group(
            t,
            pods,
            { "failed-with-sample": 1, "pending-with-sample": 2, "web-10": 3 },
            resource,
          ),
          {
            en: `The ${resource} groups of the pods ${pods.map(({ metadata }) => metadata?.name).join(", ")}. Of the three running web pods, only web-10 has a sample`,
            zh: `Pod ${pods.map(({ metadata }) => metadata?.name).join("、")} 按 ${resource} 指标的分组。三个正常运行的 web Pod 中，只有 web-10 有采样`,
          },
        ).toEqual({
          ready: { "web-10": 3 },
          unready: ["pending-with-sample"],
          missing: ["starting-no-sample", "succeeded-no-sample", "web-1", "web-100"],
        });
    },
  );

  lab.test(
    "pods.condition",
    {
      en: 'Only the Ready condition counts, and only its status "False"',
      zh: '只看 Ready 这一个 condition，也只有 "False" 算未就绪',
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
          en: `Pod a started ${started} s ago. Since 5 s after its start, its conditions have been ${JSON.stringify(statuses)}. Its CPU sample is recent`,
          zh: `Pod a 在 ${started} s 前启动，从启动后 5 s 起，condition 一直是 ${JSON.stringify(statuses)}。CPU 采样是最近的`,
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
        en: "cpuInitializationPeriod is 120 s and initialReadinessDelay is 10 s. Pod a started 200 s ago and became Ready=False 20 s after its start",
        zh: "cpuInitializationPeriod 为 120 s，initialReadinessDelay 为 10 s。Pod a 在 200 s 前启动，启动 20 s 后变为 Ready=False",
      }).toEqual(counted);
    },
  );
}
