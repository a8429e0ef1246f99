import type { PodCondition } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { manifest, sidecar } from "./forms";
import { statusesOf } from "./phase";
import type { Builder } from "./student";

/** `False, ContainersNotReady: containers with unready status: [app]` */
export function inWords({ status, reason, message }: PodCondition): string {
  return [status, ...(reason ? [`, ${reason}`] : []), ...(message ? [`: ${message}`] : [])].join(
    "",
  );
}

export function conditionTests(lab: Builder): void {
  lab.test(
    "conditions.containers",
    {
      en: "ContainersReady lists the containers that are not ready",
      zh: "ContainersReady 会列出还没就绪的容器",
    },
    (t) => {
      const pod = manifest(["app", "log"], {
        initContainers: [sidecar("proxy"), { name: "migrate" }],
      });
      const on = (states: Readonly<Record<string, string>>) =>
        inWords(t.student.conditions.containersReadyCondition(pod, statusesOf(states), "Running"));
      t.expect(
        {
          "all are ready": on({ proxy: "started", app: "started", log: "started" }),
          "proxy and log are not ready, app has no status": on({
            proxy: "running",
            log: "running",
          }),
        },
        {
          en: 'The pod has the containers "app" and "log", the sidecar "proxy" and the init container "migrate". ContainersReady should ignore "migrate", and name any other container that is not ready',
          zh: "Pod 有普通容器 app 和 log、sidecar proxy 以及 Init 容器 migrate。ContainersReady 应忽略 migrate，并列出其余未就绪的容器",
        },
      ).toEqual({
        "all are ready": "True",
        "proxy and log are not ready, app has no status":
          "False, ContainersNotReady: containers with unknown status: [app], containers with unready status: [proxy log]",
      });
    },
  );

  lab.test(
    "conditions.over",
    {
      en: "A pod that has finished is not ready, and the reason says how it finished",
      zh: "已经结束的 Pod 不再就绪，reason 会说明它是成功还是失败",
    },
    (t) => {
      const on = (phase: "Succeeded" | "Failed") =>
        inWords(
          t.student.conditions.containersReadyCondition(
            manifest(["app"]),
            statusesOf({ app: "started" }),
            phase,
          ),
        );
      t.expect(
        { Succeeded: on("Succeeded"), Failed: on("Failed") },
        {
          en: "In the phases Succeeded and Failed, ContainersReady should be False with a matching reason",
          zh: "phase 为 Succeeded 或 Failed 时，ContainersReady 应为 False，并带上对应的 reason",
        },
      ).toEqual({ Succeeded: "False, PodCompleted", Failed: "False, PodFailed" });
    },
  );

  lab.test(
    "conditions.gates",
    {
      en: "Ready also waits for readiness gates",
      zh: "Ready 还要等就绪门控",
    },
    (t) => {
      const pod = manifest(["app"], { readinessGates: [{ conditionType: "lb" }] });
      const on = (app: string, conditions: readonly PodCondition[]) =>
        inWords(
          t.student.conditions.readyCondition(
            pod,
            statusesOf({ app }),
            "Running",
            frozen(conditions),
          ),
        );
      t.expect(
        {
          "no condition lb yet": on("started", []),
          "lb is False": on("started", [{ type: "lb", status: "False" }]),
          "lb is True": on("started", [{ type: "lb", status: "True" }]),
          "lb is True, but app is not ready": on("running", [{ type: "lb", status: "True" }]),
        },
        {
          en: 'The pod has the readiness gate "lb". Ready should be True only if the container "app" is ready and the condition "lb" is True',
          zh: "Pod 带有就绪门控 lb。只有 app 已就绪且名为 lb 的 condition 为 True，Ready 才应为 True",
        },
      ).toEqual({
        "no condition lb yet":
          'False, ReadinessGatesNotReady: corresponding condition of pod readiness gate "lb" does not exist.',
        "lb is False":
          'False, ReadinessGatesNotReady: the status of pod readiness gate "lb" is not "True", but False',
        "lb is True": "True",
        "lb is True, but app is not ready":
          "False, ContainersNotReady: containers with unready status: [app]",
      });
    },
  );

  lab.test(
    "conditions.initialized",
    {
      en: "Initialized requires init containers to have succeeded and sidecars to have started",
      zh: "Initialized 要求 Init 容器已成功结束、sidecar 已启动完成",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: [{ name: "migrate" }, sidecar("proxy")] });
      const on = (states: Readonly<Record<string, string>>) =>
        inWords(t.student.conditions.initializedCondition(pod, statusesOf(states), "Running"));
      t.expect(
        {
          "migrate runs": on({ migrate: "running" }),
          "migrate succeeded, proxy is starting": on({ migrate: "ended 0", proxy: "running" }),
          "migrate succeeded, proxy has started": on({ migrate: "ended 0", proxy: "started" }),
          "proxy restarts while app runs": on({
            migrate: "ended 0",
            proxy: "crashing 1",
            app: "started",
          }),
        },
        {
          en: 'The pod has the init container "migrate" and the sidecar "proxy". Initialized should become True once "migrate" has succeeded and "proxy" has started, and then stay True',
          zh: "Pod 有 Init 容器 migrate 和 sidecar proxy。migrate 成功且 proxy 启动完成后，Initialized 应变为 True 并一直保持",
        },
      ).toEqual({
        "migrate runs":
          "False, ContainersNotInitialized: containers with unknown status: [proxy], containers with incomplete status: [migrate]",
        "migrate succeeded, proxy is starting":
          "False, ContainersNotInitialized: containers with incomplete status: [proxy]",
        "migrate succeeded, proxy has started": "True",
        "proxy restarts while app runs": "True",
      });
    },
  );

  lab.test(
    "conditions.unknown",
    {
      en: "A pod is not ready while its container statuses are unknown",
      zh: "容器状态未知时，Pod 不算就绪",
    },
    (t) => {
      const { containersReadyCondition, initializedCondition } = t.student.conditions;
      const pod = manifest(["app"], { initContainers: [{ name: "migrate" }] });
      t.expect(
        {
          ContainersReady: inWords(containersReadyCondition(pod, undefined, "Pending")),
          Initialized: inWords(initializedCondition(pod, undefined, "Pending")),
          "Initialized, without init containers": inWords(
            initializedCondition(manifest(["app"]), undefined, "Pending"),
          ),
        },
        {
          en: "The statuses argument is undefined. The conditions should be False with the reason UnknownContainerStatuses, except for Initialized in a pod without init containers",
          zh: "statuses 为 undefined 时，各 condition 应为 False，reason 为 UnknownContainerStatuses；但 Pod 不含 Init 容器时，Initialized 不在此列",
        },
      ).toEqual({
        ContainersReady: "False, UnknownContainerStatuses",
        Initialized: "False, UnknownContainerStatuses",
        "Initialized, without init containers": "True",
      });
    },
  );

  lab.test(
    "conditions.types",
    {
      en: "Each condition has the right type, whatever its status",
      zh: "无论 status 是什么，condition 的 type 都正确",
    },
    (t) => {
      const { containersReadyCondition, readyCondition, initializedCondition } =
        t.student.conditions;
      const pod = manifest(["app"], {
        initContainers: [{ name: "migrate" }],
        readinessGates: [{ conditionType: "lb" }],
      });
      const ready = statusesOf({ migrate: "ended 0", app: "started" });
      for (const statuses of [undefined, [], ready]) {
        for (const phase of ["Running", "Succeeded", "Failed"] as const) {
          for (const status of ["True", "False"] as const) {
            expectEach(
              t,
              [
                containersReadyCondition(pod, frozen(statuses), phase).type,
                readyCondition(pod, statuses, phase, [{ type: "lb", status }]).type,
                initializedCondition(pod, frozen(statuses), phase).type,
              ],
              {
                en: `containersReadyCondition, readyCondition and initializedCondition should each set their own type (phase: ${phase}, number of container statuses: ${statuses?.length ?? "unknown"})`,
                zh: `containersReadyCondition、readyCondition 和 initializedCondition 应各自返回正确的 type（phase：${phase}，容器状态个数：${statuses?.length ?? "未知"}）`,
              },
              ["containersReadyCondition", "readyCondition", "initializedCondition"],
            ).toEqual(["ContainersReady", "Ready", "Initialized"]);
          }
        }
      }
    },
  );

  lab.test(
    "conditions.started-not-ready",
    {
      en: "A sidecar that has started but is not ready satisfies Initialized, but not ContainersReady",
      zh: "已启动但未就绪的 sidecar 满足 Initialized，但不满足 ContainersReady",
    },
    (t) => {
      const { containersReadyCondition, initializedCondition } = t.student.conditions;
      const pod = manifest(["app"], { initContainers: [sidecar("proxy")] });
      const unready = (states: Record<string, string>) =>
        statusesOf(states).map((status) => ({ ...status, ready: false }));
      t.expect(
        inWords(initializedCondition(pod, frozen(unready({ proxy: "started" })), "Pending")),
        {
          en: 'The sidecar "proxy" has started but is not ready. Initialized should be True',
          zh: "sidecar proxy 已启动完成但未就绪，Initialized 应为 True",
        },
      ).toBe("True");
      t.expect(
        inWords(
          containersReadyCondition(
            pod,
            frozen(unready({ app: "started", proxy: "started" })),
            "Running",
          ),
        ),
        {
          en: 'The sidecar "proxy" and the container "app" have started but are not ready. ContainersReady should list both as unready',
          zh: "sidecar proxy 和容器 app 都已启动完成但未就绪，ContainersReady 应把两者都列为 unready",
        },
      ).toBe("False, ContainersNotReady: containers with unready status: [proxy app]");
      t.expect(inWords(containersReadyCondition(pod, [], "Pending")), {
        en: "The statuses argument is an empty list. ContainersReady should list both containers as unknown",
        zh: "statuses 是空列表，ContainersReady 应把两个容器都列为 unknown",
      }).toBe("False, ContainersNotReady: containers with unknown status: [proxy app]");
    },
  );

  lab.test(
    "conditions.all-gates",
    {
      en: "Ready requires every readiness gate, and reuses the reason from ContainersReady",
      zh: "Ready 要求所有就绪门控都通过，并沿用 ContainersReady 的 reason",
    },
    (t) => {
      const { readyCondition } = t.student.conditions;
      const pod = manifest(["app"], {
        readinessGates: ["dns", "lb", "mesh"].map((conditionType) => ({ conditionType })),
      });
      const statuses = statusesOf({ app: "started" });
      const conditions: PodCondition[] = frozen([
        { type: "lb-old", status: "True" },
        { type: "dns", status: "True" },
        { type: "lb", status: "Unknown" },
        { type: "ContainersReady", status: "False" },
      ]);
      const gated = inWords(readyCondition(pod, statuses, "Running", conditions));
      for (const part of [
        "False, ReadinessGatesNotReady",
        'gate "lb" is not "True", but Unknown',
        'gate "mesh" does not exist',
      ]) {
        t.expect(gated, {
          en: 'The pod has three readiness gates: "dns" is True, "lb" is Unknown, and "mesh" has no condition. Ready should be False, and mention both "lb" and "mesh"',
          zh: "Pod 有三个就绪门控：dns 为 True，lb 为 Unknown，mesh 没有对应的 condition。Ready 应为 False，并同时提到 lb 和 mesh",
        }).toContain(part);
      }
      for (const [ofPod, known, phase, expected] of [
        [manifest(["app"]), statuses, "Running", "True"],
        [pod, undefined, "Running", "False, UnknownContainerStatuses"],
        [pod, statusesOf({ app: "ended 1" }), "Failed", "False, PodFailed"],
        [pod, statusesOf({ app: "ended 0" }), "Succeeded", "False, PodCompleted"],
      ] as const) {
        t.expect(inWords(readyCondition(ofPod, known, phase, conditions)), {
          en: `The Ready condition is wrong. The pod's phase is ${phase}, it has ${ofPod === pod ? "unmet" : "no"} readiness gates, and its container statuses are ${known ? "known" : "unknown"}`,
          zh: `Ready 不正确。Pod 的 phase 为 ${phase}，${ofPod === pod ? "就绪门控未通过" : "没有就绪门控"}，容器状态${known ? "已知" : "未知"}`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "conditions.proof",
    {
      en: "A pod is initialized once a regular container has run",
      zh: "有普通容器运行过，就说明 Pod 已初始化",
    },
    (t) => {
      const pod = manifest(["app", "log"], { initContainers: [{ name: "migrate" }] });
      const incomplete =
        "False, ContainersNotInitialized: containers with incomplete status: [migrate]";
      for (const [states, phase, expected] of [
        [{ app: "waiting", log: "ended 1" }, "Failed", "True"],
        [{ app: "waiting", log: "running" }, "Running", "True"],
        [{ migrate: "ended 1", app: "waiting" }, "Failed", incomplete],
        [{ migrate: "started", app: "waiting" }, "Pending", incomplete],
        [{ migrate: "ended 0", app: "ended 0", log: "ended 0" }, "Succeeded", "True, PodCompleted"],
      ] as const) {
        // A plain init container is ready only once it has succeeded.
        const statuses = statusesOf(states).map((status) => ({
          ...status,
          ready: status.ready && !status.started,
        }));
        t.expect(inWords(t.student.conditions.initializedCondition(pod, statuses, phase)), {
          en: `Initialized is wrong for a pod with the init container "migrate". The phase is ${phase}, and the container states are ${JSON.stringify(states)}`,
          zh: `Pod 有 Init 容器 migrate，phase 为 ${phase}，容器状态为 ${JSON.stringify(states)}。此时 Initialized 不正确`,
        }).toBe(expected);
      }
    },
  );
}
