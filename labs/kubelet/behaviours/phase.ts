import type { Container, ContainerStatus, PodPhase } from "@reconcile/api";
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

/** `running`, `started`, `waiting`, `ended 1`, `crashing 1` (waits after an end with 1), by the container's name. */
export function statusesOf(states: Readonly<Record<string, string>>): ContainerStatus[] {
  return Object.entries(states).map(([name, text]) => {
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
  });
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
        en: `The phase of a pod with the regular containers a and b, given ${given}`,
        zh: `Pod 有普通容器 a 和 b，条件为 ${given} 时的 phase`,
      }).toBe(expected);
    }
  };

  lab.test(
    "phase.start",
    {
      en: "A pod is Pending until every container has been started once",
      zh: "所有容器都启动过一次之前，Pod 处于 Pending",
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
          en: "The phase of a pod with the containers app and log",
          zh: "有 app 和 log 两个容器的 Pod 的 phase",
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
      en: "CrashLoopBackOff is not a phase: such a pod is Running",
      zh: "CrashLoopBackOff 不是 phase：这样的 Pod 处于 Running",
    },
    (t) => {
      t.expect(
        {
          "waits after an end": phaseOf(t, ["app"], { app: "crashing 1" }),
          "has just ended": phaseOf(t, ["app"], { app: "ended 1" }),
        },
        {
          en: "restartPolicy: Always, and the only container will be started again. The phase",
          zh: "restartPolicy 为 Always，唯一的容器还会重启。此时的 phase",
        },
      ).toEqual({ "waits after an end": "Running", "has just ended": "Running" });
    },
  );

  lab.test(
    "phase.end",
    {
      en: "When nothing will be started again, the exit codes decide",
      zh: "不会再启动任何容器时，由退出码决定",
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
          en: 'Both containers have exited, "a" with exit code 0. The phase, by restartPolicy',
          zh: "两个容器都已结束，a 的退出码为 0。各种 restartPolicy 下的 phase",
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
      en: "Init containers keep a pod Pending, and can fail it",
      zh: "init 容器没完成，Pod 就是 Pending；init 容器也能让 Pod 失败",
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
        { en: "The phase while app has not been started", zh: "app 还没启动时的 phase" },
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
      en: "A running sidecar counts, its exit code does not",
      zh: "sidecar 运行时算数，怎样结束则不算数",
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
          en: "The phase of a pod with the sidecar proxy, the container app and restartPolicy: Never",
          zh: "Pod 有 sidecar proxy 和普通容器 app，restartPolicy 为 Never。此时的 phase",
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
      en: "Succeeded and Failed are final, and a reason stays as long as its phase",
      zh: "Succeeded 和 Failed 不会再变；phase 不变，reason 就保留",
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
          en: "What nextPhase makes of the phase that follows from the containers (Running, Running, Pending)",
          zh: "由容器算出的 phase 分别是 Running、Running、Pending 时，nextPhase 的结果",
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
      en: "Every plain init container has to stop, and any of them can fail the pod",
      zh: "每个普通的 init 容器都要结束，任何一个都可能让 Pod 失败",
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
      en: "A sidecar keeps the pod Pending only until the pod is initialized, or while it waits",
      zh: "sidecar 只在等待时，或 Pod 初始化之前，才让 Pod 处于 Pending",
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
        en: "The only container has failed. Its own policy is Never, and the pod's is Always. The phase",
        zh: "唯一的容器失败了，它自己的策略为 Never，Pod 的为 Always。此时的 phase",
      }).toBe("Failed");
    },
  );

  lab.test(
    "phase.next",
    {
      en: "nextPhase keeps a final phase, and a reason only with its phase",
      zh: "nextPhase 保留最终的 phase；reason 只随它的 phase 保留",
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
          { ...previous },
          { ...api },
        );
        const call = `nextPhase("${computed}", ${JSON.stringify(previous)}, ${JSON.stringify(api)})`;
        t.expect<unknown>(
          { phase, ...(reason && { reason }), ...(message && { message }) },
          { en: `The result of ${call}`, zh: `${call} 的结果` },
        ).toEqual(expected);
      }
    },
  );
}
