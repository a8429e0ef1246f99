import type { Container, ContainerStatus, PodPhase } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { manifest, sidecar } from "./forms";
import type { Builder, Context } from "./student";

type Policy = "Always" | "OnFailure" | "Never";

interface Case {
  readonly policy?: Policy;
  readonly init?: readonly Container[];
  readonly terminal?: boolean;
  readonly initialized?: boolean;
  readonly source?: "file";
}

/** `running`, `started`, `waiting`, `ended 1`, `crashing 1` (waiting to restart with 1), by the container's name. */
export function statusesOf(states: Readonly<Record<string, string>>): ContainerStatus[] {
  return frozen(
    Object.entries(states).map(([name, text]) => {
      const [state = "", code = "0"] = text.split(" ");
      const terminated = { exitCode: Number(code) };
      const running = state === "running" || state === "started";
      return {
        name,
        ...(running && { state: { running: {} } }),
        ...(state === "waiting" && { state: { waiting: {} } }),
        ...(state === "ended" && { state: { terminated } }),
        ...(state === "crashing" && { state: { waiting: {} }, lastState: { terminated } }),
        started: state === "started",
        ready: state === "started" || (state === "ended" && code === "0"),
        restartCount: 0,
        image: "web:1",
        imageID: "sha256:a1",
      };
    }),
  );
}

export function phaseTests(lab: Builder): void {
  const phaseOf = (
    t: Context,
    containers: readonly (string | Container)[],
    states: Readonly<Record<string, string>>,
    { policy = "Always", init = [], terminal = false, initialized = false, source }: Case = {},
  ): PodPhase =>
    t.student.phase.getPhase(
      manifest(
        containers,
        { restartPolicy: policy, initContainers: [...init] },
        source && { annotations: { "kubernetes.io/config.source": source } },
      ),
      statusesOf(states),
      { terminal, initialized },
    );

  /** Each case is the states of the containers `a` and `b` and of the init containers, the rest of the pod, and its phase. */
  const expectPhases = (
    t: Context,
    ...cases: readonly (readonly [Record<string, string>, Case, PodPhase])[]
  ): void => {
    for (const [states, facts, expected] of cases) {
      const given = `${JSON.stringify(states)}, ${JSON.stringify(facts)}`;
      t.expect(phaseOf(t, ["a", "b"], states, facts), {
        en: `getPhase is wrong for a pod with the regular containers "a" and "b". The container states and pod settings are ${given}`,
        zh: `Pod 有普通容器 a 和 b，容器状态和 Pod 设置为 ${given}。getPhase 的结果不正确`,
      }).toBe(expected);
    }
  };

  lab.test(
    "phase.start",
    {
      en: "A pod is Pending until every container has been started once",
      zh: "只要还有容器从未启动过，Pod 就处于 Pending",
    },
    (t) => {
      const app = (states: Readonly<Record<string, string>>) => phaseOf(t, ["app", "log"], states);
      t.expect(
        {
          "nothing known": app({}),
          "app runs, log is unknown": app({ app: "running" }),
          "app runs, log waits": app({ app: "running", log: "waiting" }),
          "both run": app({ app: "running", log: "running" }),
        },
        {
          en: 'The pod has the containers "app" and "log". It should be Pending until both have started',
          zh: "Pod 有 app 和 log 两个容器。两者都启动之前，phase 应为 Pending",
        },
      ).toEqual({
        "nothing known": "Pending",
        "app runs, log is unknown": "Pending",
        "app runs, log waits": "Pending",
        "both run": "Running",
      });
    },
  );

  lab.test(
    "phase.crash",
    {
      en: "A pod in CrashLoopBackOff has the phase Running",
      zh: "处于 CrashLoopBackOff 的 Pod，phase 为 Running",
    },
    (t) => {
      t.expect(
        {
          "waiting to restart": phaseOf(t, ["app"], { app: "crashing 1" }),
          "has just exited": phaseOf(t, ["app"], { app: "ended 1" }),
        },
        {
          en: "The only container has exited, but the restartPolicy is Always. It will be restarted, so the phase should be Running",
          zh: "唯一的容器已退出，但 restartPolicy 为 Always。它还会重启，所以 phase 应为 Running",
        },
      ).toEqual({ "waiting to restart": "Running", "has just exited": "Running" });
    },
  );

  lab.test(
    "phase.end",
    {
      en: "When no container will restart, the exit codes determine the phase",
      zh: "没有容器会重启时，由退出码决定 phase",
    },
    (t) => {
      const ended = (policy: Policy, b: string, terminal = false) =>
        phaseOf(t, ["a", "b"], { a: "ended 0", b }, { policy, terminal });
      t.expect(
        {
          "Never, both succeeded": ended("Never", "ended 0"),
          "Never, b failed": ended("Never", "ended 1"),
          "OnFailure, b failed": ended("OnFailure", "ended 1"),
          "OnFailure, both succeeded": ended("OnFailure", "ended 0"),
          "Always, both succeeded, being deleted": ended("Always", "ended 0", true),
          "Always, b failed, being deleted": ended("Always", "ended 1", true),
        },
        {
          en: 'The containers "a" and "b" have both exited, "a" with code 0. The pod should be Running if one of them will restart, and Succeeded or Failed otherwise',
          zh: "容器 a 和 b 都已退出，a 的退出码为 0。如果还有容器会重启，phase 应为 Running，否则应为 Succeeded 或 Failed",
        },
      ).toEqual({
        "Never, both succeeded": "Succeeded",
        "Never, b failed": "Failed",
        "OnFailure, b failed": "Running",
        "OnFailure, both succeeded": "Succeeded",
        "Always, both succeeded, being deleted": "Succeeded",
        "Always, b failed, being deleted": "Failed",
      });
    },
  );

  lab.test(
    "phase.init",
    {
      en: "A pod is Pending until its init containers finish, and Failed if one fails permanently",
      zh: "Init 容器未完成时 Pod 为 Pending，Init 容器失败可能导致 Pod 失败",
    },
    (t) => {
      const init = [{ name: "migrate" }];
      const on = (policy: Policy, migrate: string) =>
        phaseOf(t, ["app"], { migrate }, { policy, init });
      t.expect(
        {
          "migrate runs": on("Never", "running"),
          "migrate failed, Never": on("Never", "ended 1"),
          "migrate failed, Always": on("Always", "ended 1"),
        },
        {
          en: 'The init container "migrate" has not succeeded. The pod should be Pending, or Failed if "migrate" failed and will not restart',
          zh: "Init 容器 migrate 尚未成功。phase 应为 Pending；如果 migrate 失败且不会重启，则应为 Failed",
        },
      ).toEqual({
        "migrate runs": "Pending",
        "migrate failed, Never": "Failed",
        "migrate failed, Always": "Pending",
      });
    },
  );

  lab.test(
    "phase.sidecar",
    {
      en: "A running sidecar affects the phase, but its exit code does not",
      zh: "运行中的 sidecar 会影响 phase，它的退出码则不会",
    },
    (t) => {
      const init = [sidecar("proxy")];
      const on = (proxy: string, app: string, initialized = true) =>
        phaseOf(t, ["app"], { proxy, app }, { policy: "Never", init, initialized });
      t.expect(
        {
          "proxy is starting, app is left from an earlier sandbox": on("running", "ended 0", false),
          "proxy runs, app has succeeded": on("started", "ended 0"),
          "proxy failed, app has succeeded": on("ended 1", "ended 0"),
        },
        {
          en: 'getPhase is wrong for a pod with the sidecar "proxy", the container "app" and restartPolicy Never',
          zh: "Pod 有 sidecar proxy 和普通容器 app，restartPolicy 为 Never。getPhase 的结果不正确",
        },
      ).toEqual({
        "proxy is starting, app is left from an earlier sandbox": "Pending",
        "proxy runs, app has succeeded": "Running",
        "proxy failed, app has succeeded": "Succeeded",
      });
    },
  );

  lab.test(
    "phase.final",
    {
      en: "Succeeded and Failed are final, and the reason is kept until the phase changes",
      zh: "Succeeded 和 Failed 是终态，reason 保留到 phase 改变为止",
    },
    (t) => {
      type Published = ReturnType<typeof t.student.phase.nextPhase>;
      const next = (...phases: Parameters<typeof t.student.phase.nextPhase>) =>
        inWords(t.student.phase.nextPhase(...phases));
      // An absent reason and one that is undefined are the same to the API.
      const inWords = ({ phase, reason, message }: Published) =>
        [phase, reason, message].filter((word) => word !== undefined).join(", ");
      const evicted = { phase: "Failed", reason: "Evicted", message: "low on memory" } as const;
      t.expect(
        {
          "evicted before": next("Running", evicted, { phase: "Running" }),
          "the API server says Succeeded": next("Running", {}, { phase: "Succeeded" }),
          "from Running back to Pending": next("Pending", { phase: "Running", reason: "X" }, {}),
        },
        {
          en: "nextPhase should never leave a terminal phase, and should drop the reason when the phase changes",
          zh: "nextPhase 不应离开终态，且应在 phase 改变时丢弃 reason",
        },
      ).toEqual({
        "evicted before": "Failed, Evicted, low on memory",
        "the API server says Succeeded": "Succeeded",
        "from Running back to Pending": "Pending",
      });
    },
  );

  lab.test(
    "phase.every-init",
    {
      en: "Every non-sidecar init container must finish, and any of them can fail the pod",
      zh: "每个常规 Init 容器都必须结束，任何一个失败都可能导致 Pod 失败",
    },
    (t) => {
      const init = [{ name: "fetch" }, { name: "migrate" }];
      const running = { a: "running", b: "running", fetch: "ended 0" };
      expectPhases(
        t,
        [{ ...running, migrate: "ended 0" }, { init, policy: "Never" }, "Running"],
        [{ ...running, migrate: "running" }, { init }, "Pending"],
        [{ ...running, migrate: "waiting" }, { init }, "Pending"],
        [running, { init }, "Pending"],
        [{ migrate: "crashing 2" }, { init, policy: "Never" }, "Failed"],
        [{ migrate: "ended 1" }, { init: [{ name: "migrate", restartPolicy: "Never" }] }, "Failed"],
        [
          { migrate: "ended 1" },
          { init: [{ name: "migrate", restartPolicy: "OnFailure" }], policy: "Never" },
          "Pending",
        ],
      );
    },
  );

  lab.test(
    "phase.every-sidecar",
    {
      en: "A sidecar keeps the pod Pending only in two cases: it is waiting, or it has not finished starting during initialization",
      zh: "sidecar 只在两种情况下让 Pod 保持 Pending：处于 waiting，或在初始化期间尚未启动完成",
    },
    (t) => {
      const init = [sidecar("log"), sidecar("proxy")];
      const running = { a: "running", b: "running", log: "started" };
      expectPhases(
        t,
        [{ ...running, proxy: "waiting" }, { init, initialized: true }, "Pending"],
        [running, { init, initialized: true }, "Pending"],
        [{ ...running, proxy: "running" }, { init }, "Pending"],
        [{ ...running, proxy: "running" }, { init, initialized: true }, "Running"],
        [{ ...running, proxy: "started" }, { init }, "Running"],
        [{ ...running, proxy: "crashing 1" }, { init }, "Running"],
      );
    },
  );

  lab.test(
    "phase.mixed",
    {
      en: "A pod is Running while any container runs or will be restarted",
      zh: "只要有容器在运行或将要重启，Pod 就是 Running",
    },
    (t) => {
      expectPhases(
        t,
        [{ a: "ended 1", b: "running" }, { policy: "Never", terminal: true }, "Running"],
        [{ a: "ended 1", b: "waiting" }, { policy: "Never" }, "Pending"],
        [{ a: "ended 137", b: "ended 0" }, { policy: "Never" }, "Failed"],
        [{ a: "ended 0", b: "ended 0" }, { policy: "Always" }, "Running"],
        [{ a: "ended 0", b: "crashing 1" }, { terminal: true }, "Failed"],
        [{ a: "ended 0", b: "ended 1" }, { terminal: true, source: "file" }, "Running"],
        [
          { a: "ended 0", b: "ended 1" },
          { terminal: true, source: "file", policy: "Never" },
          "Failed",
        ],
      );
      t.expect(phaseOf(t, [{ name: "app", restartPolicy: "Never" }], { app: "ended 1" }), {
        en: "The only container has failed. Its own policy, Never, overrides the pod's Always, so the phase should be Failed",
        zh: "唯一的容器已失败。它自己的策略 Never 优先于 Pod 的 Always，所以 phase 应为 Failed",
      }).toBe("Failed");
    },
  );

  lab.test(
    "phase.next",
    {
      en: "nextPhase keeps a terminal phase, and drops the reason when the phase changes",
      zh: "nextPhase 保留终态，并在 phase 改变时丢弃 reason",
    },
    (t) => {
      const why = { reason: "Evicted", message: "low on memory" };
      for (const [computed, previous, api, expected] of [
        ["Succeeded", { phase: "Running" }, { phase: "Failed" }, { phase: "Failed" }],
        ["Succeeded", { phase: "Failed", ...why }, {}, { phase: "Failed", ...why }],
        ["Failed", { phase: "Succeeded" }, { phase: "Running" }, { phase: "Succeeded" }],
        ["Failed", { phase: "Running", ...why }, { phase: "Running", ...why }, { phase: "Failed" }],
        [
          "Running",
          { phase: "Running", ...why },
          { phase: "Pending" },
          { phase: "Running", ...why },
        ],
        ["Failed", { phase: "Failed" }, { phase: "Failed", ...why }, { phase: "Failed", ...why }],
        ["Running", { phase: "Running", ...why }, { phase: "Failed" }, { phase: "Failed" }],
      ] as const) {
        const { phase, reason, message } = t.student.phase.nextPhase(
          computed,
          frozen({ ...previous }),
          frozen({ ...api }),
        );
        const call = `nextPhase("${computed}", ${JSON.stringify(previous)}, ${JSON.stringify(api)})`;
        t.expect<unknown>(
          { phase, ...(reason && { reason }), ...(message && { message }) },
          { en: `${call} returned the wrong result`, zh: `${call} 的结果不正确` },
        ).toEqual(expected);
      }
    },
  );
}
