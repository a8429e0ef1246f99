import type { PodCondition } from "@reconcile/api";
import { manifest, sidecar } from "./forms";
import { statusesOf } from "./phase";
import type { Builder } from "./student";

/** `False, ContainersNotReady: containers with unready status: [app]` */
function inWords({ status, reason, message }: PodCondition): string {
  return [status, ...(reason ? [`, ${reason}`] : []), ...(message ? [`: ${message}`] : [])].join(
    "",
  );
}

export function conditionTests(lab: Builder): void {
  lab.test(
    "conditions.containers",
    {
      en: "ContainersReady names the containers that are missing",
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
          "proxy and log are not, nothing is known of app": on({
            proxy: "running",
            log: "running",
          }),
        },
        {
          en: "Status, reason and message. The pod has the containers app and log, the sidecar proxy, and the init container migrate, which does not have to be ready",
          zh: "status、reason 和 message。Pod 有普通容器 app、log，sidecar proxy，以及不需要就绪的 init 容器 migrate",
        },
      ).toEqual({
        "all are ready": "True",
        "proxy and log are not, nothing is known of app":
          "False, ContainersNotReady: containers with unknown status: [app], containers with unready status: [proxy log]",
      });
    },
  );

  lab.test(
    "conditions.over",
    {
      en: "A pod that has finished is not ready, and the reason says how it finished",
      zh: "已经结束的 Pod 不再就绪，reason 说明它怎样结束",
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
        { en: "ContainersReady by the pod's phase", zh: "各种 phase 下的 ContainersReady" },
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
          t.student.conditions.readyCondition(pod, statusesOf({ app }), "Running", conditions),
        );
      t.expect(
        {
          "no condition lb yet": on("started", []),
          "lb is False": on("started", [{ type: "lb", status: "False" }]),
          "lb is True": on("started", [{ type: "lb", status: "True" }]),
          "lb is True, but app is not ready": on("running", [{ type: "lb", status: "True" }]),
        },
        {
          en: "Ready of a pod with the readiness gate lb, which a load balancer's controller sets",
          zh: "Pod 带有就绪门控 lb，由负载均衡控制器设置。此时的 Ready",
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
      en: "Initialized needs init containers that have succeeded, and sidecars that have started",
      zh: "Initialized 要求 init 容器成功结束，sidecar 启动完成",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: [{ name: "migrate" }, sidecar("proxy")] });
      const on = (states: Readonly<Record<string, string>>) =>
        inWords(t.student.conditions.initializedCondition(pod, statusesOf(states), "Running"));
      t.expect(
        {
          "migrate runs": on({ migrate: "running" }),
          "migrate succeeded, proxy is starting": on({ migrate: "ended 0", proxy: "running" }),
          "both have done their part": on({ migrate: "ended 0", proxy: "started" }),
          "proxy restarts while app runs": on({
            migrate: "ended 0",
            proxy: "crashing 1",
            app: "started",
          }),
        },
        {
          en: "Initialized of a pod with the init container migrate and the sidecar proxy",
          zh: "Pod 有 init 容器 migrate 和 sidecar proxy。此时的 Initialized",
        },
      ).toEqual({
        "migrate runs":
          "False, ContainersNotInitialized: containers with unknown status: [proxy], containers with incomplete status: [migrate]",
        "migrate succeeded, proxy is starting":
          "False, ContainersNotInitialized: containers with incomplete status: [proxy]",
        "both have done their part": "True",
        "proxy restarts while app runs": "True",
      });
    },
  );

  lab.test(
    "conditions.unknown",
    {
      en: "Nothing is ready while nothing is known about the containers",
      zh: "还什么都不知道时，不能算就绪",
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
          en: "Conditions while statuses is undefined",
          zh: "statuses 为 undefined 时的各个 condition",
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
      en: "Each condition has its own type, whether it is true or not",
      zh: "无论是否为 True，每个 condition 都带有自己的 type",
    },
    (t) => {
      const { containersReadyCondition, readyCondition, initializedCondition } =
        t.student.conditions;
      const pod = manifest(["app"], {
        initContainers: [{ name: "migrate" }],
        readinessGates: [{ conditionType: "lb" }],
      });
      const ready = statusesOf({ migrate: "ended 0", app: "started" });
      for (const statuses of [undefined, [], ready])
        for (const phase of ["Running", "Succeeded", "Failed"] as const)
          for (const status of ["True", "False"] as const)
            t.expect(
              [
                containersReadyCondition(pod, statuses, phase).type,
                readyCondition(pod, statuses, phase, [{ type: "lb", status }]).type,
                initializedCondition(pod, statuses, phase).type,
              ],
              {
                en: `The types from containersReadyCondition, readyCondition and initializedCondition, in the phase ${phase} with ${statuses?.length ?? "unknown"} container statuses`,
                zh: `phase 为 ${phase}、容器状态有 ${statuses?.length ?? "未知"} 个时，containersReadyCondition、readyCondition 和 initializedCondition 返回的 type`,
              },
            ).toEqual(["ContainersReady", "Ready", "Initialized"]);
    },
  );

  lab.test(
    "conditions.started-not-ready",
    {
      en: "A sidecar that has started but is not ready counts for Initialized only",
      zh: "已启动但未就绪的 sidecar，只满足 Initialized",
    },
    (t) => {
      const { containersReadyCondition, initializedCondition } = t.student.conditions;
      const pod = manifest(["app"], { initContainers: [sidecar("proxy")] });
      const unready = (states: Record<string, string>) =>
        statusesOf(states).map((status) => ({ ...status, ready: false }));
      t.expect(inWords(initializedCondition(pod, unready({ proxy: "started" }), "Pending")), {
        en: "Initialized, when the sidecar proxy has started but is not ready",
        zh: "sidecar proxy 已启动完成但未就绪时的 Initialized",
      }).toBe("True");
      t.expect(
        inWords(
          containersReadyCondition(pod, unready({ app: "started", proxy: "started" }), "Running"),
        ),
        {
          en: "ContainersReady, when the sidecar proxy and the container app have started but are not ready",
          zh: "sidecar proxy 和普通容器 app 都已启动完成但未就绪时的 ContainersReady",
        },
      ).toBe("False, ContainersNotReady: containers with unready status: [proxy app]");
      t.expect(inWords(containersReadyCondition(pod, [], "Pending")), {
        en: "ContainersReady, when statuses is an empty list",
        zh: "statuses 是空列表时的 ContainersReady",
      }).toBe("False, ContainersNotReady: containers with unknown status: [proxy app]");
    },
  );

  lab.test(
    "conditions.all-gates",
    {
      en: "Ready needs every readiness gate, and takes over the reasons of ContainersReady",
      zh: "Ready 要求所有就绪门控都通过，并沿用 ContainersReady 的 reason",
    },
    (t) => {
      const { readyCondition } = t.student.conditions;
      const pod = manifest(["app"], {
        readinessGates: ["dns", "lb", "mesh"].map((conditionType) => ({ conditionType })),
      });
      const statuses = statusesOf({ app: "started" });
      const conditions: PodCondition[] = [
        { type: "lb-old", status: "True" },
        { type: "dns", status: "True" },
        { type: "lb", status: "Unknown" },
        { type: "ContainersReady", status: "False" },
      ];
      const gated = inWords(readyCondition(pod, statuses, "Running", conditions));
      for (const part of [
        "False, ReadinessGatesNotReady",
        'gate "lb" is not "True", but Unknown',
        'gate "mesh" does not exist',
      ])
        t.expect(gated, {
          en: "Ready of a pod with three readiness gates: dns is True, lb is Unknown, and mesh has no condition",
          zh: "Pod 有三个就绪门控：dns 为 True，lb 为 Unknown，mesh 没有对应的 condition。此时的 Ready",
        }).toContain(part);
      for (const [ofPod, known, phase, expected] of [
        [manifest(["app"]), statuses, "Running", "True"],
        [pod, undefined, "Running", "False, UnknownContainerStatuses"],
        [pod, statusesOf({ app: "ended 1" }), "Failed", "False, PodFailed"],
        [pod, statusesOf({ app: "ended 0" }), "Succeeded", "False, PodCompleted"],
      ] as const)
        t.expect(inWords(readyCondition(ofPod, known, phase, conditions)), {
          en: `Ready in the phase ${phase}, ${ofPod === pod ? "with unmet" : "without"} readiness gates, ${known ? "with" : "without"} container statuses`,
          zh: `phase 为 ${phase}、${ofPod === pod ? "就绪门控未通过" : "没有就绪门控"}、${known ? "有" : "没有"}容器状态时的 Ready`,
        }).toBe(expected);
    },
  );

  lab.test(
    "conditions.proof",
    {
      en: "A regular container that has run proves that the pod is initialized",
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
          en: `Initialized of a pod with the init container migrate, in the phase ${phase}, given ${JSON.stringify(states)}`,
          zh: `Pod 有 init 容器 migrate，phase 为 ${phase}，容器状态为 ${JSON.stringify(states)} 时的 Initialized`,
        }).toBe(expected);
      }
    },
  );
}
