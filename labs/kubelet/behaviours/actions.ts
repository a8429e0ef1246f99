import { decide, expectDecisions, inSandbox, manifest } from "./forms";
import type { Builder } from "./student";

const running = { sandboxes: ["ready 0"] };

/** Which containers are started, and when the pod is finished. */
export function missingTests(lab: Builder): void {
  lab.test(
    "actions.restart",
    {
      en: "Exited containers are restarted according to the restart policy",
      zh: "已退出的容器按重启策略重启",
    },
    (t) => {
      const containers = { app: "running", ok: "exited 0", bad: "exited 1" };
      const decided = (restartPolicy: "Always" | "OnFailure" | "Never") =>
        decide(t, manifest(["app", "ok", "bad"], { restartPolicy }), { ...running, containers });
      t.expect(
        { Always: decided("Always"), OnFailure: decided("OnFailure"), Never: decided("Never") },
        {
          en: 'The container "app" is running, "ok" exited with 0, and "bad" exited with 1. computePodActions should restart only the containers that each restartPolicy allows',
          zh: "容器 app 在运行，ok 的退出码为 0，bad 的退出码为 1。computePodActions 应只重启各 restartPolicy 允许重启的容器",
        },
      ).toEqual({
        Always: ["start ok", "start bad"],
        OnFailure: ["start bad"],
        Never: ["nothing"],
      });
    },
  );

  lab.test(
    "actions.missing",
    {
      en: "A container that has never run is started, and one that has succeeded is not",
      zh: "从未运行过的容器要启动，已成功结束的不再启动",
    },
    (t) => {
      const pod = manifest(["job", "app"], { restartPolicy: "OnFailure" });
      expectDecisions(
        t,
        [
          "The sandbox is ready, and has no containers yet",
          "沙箱已就绪，里面还没有容器",
          pod,
          inSandbox(),
          ["start job", "start app"],
        ],
        [
          "job was created but never started, and app does not exist",
          "job 已创建但从未启动，app 还不存在",
          pod,
          inSandbox({ job: "created" }),
          ["start job", "start app"],
        ],
        [
          "With OnFailure, job has succeeded, and app runs after an earlier failure",
          "策略为 OnFailure，job 已成功结束，app 失败过一次，现在正在运行",
          pod,
          inSandbox({ job: "exited 0", app: "running, exited 1" }),
          ["nothing"],
        ],
      );
    },
  );

  lab.test(
    "actions.done",
    {
      en: "The sandbox is stopped when no container is running or needs to start",
      zh: "没有容器在运行或需要启动时，停止沙箱",
    },
    (t) => {
      const pod = manifest(["a", "b"], { restartPolicy: "OnFailure" });
      t.expect(decide(t, pod, { ...running, containers: { a: "exited 0", b: "exited 0" } }), {
        en: "The restartPolicy is OnFailure, and both containers have succeeded. computePodActions should set killPod and start nothing",
        zh: "restartPolicy 为 OnFailure，两个容器都已成功结束。computePodActions 应设置 killPod，且不启动任何容器",
      }).toEqual(["stop the pod"]);
    },
  );

  lab.test(
    "actions.new",
    {
      en: "A new pod gets a sandbox and all its containers, and a running pod is left alone",
      zh: "新 Pod 要创建沙箱并启动所有容器，正常运行的 Pod 保持不变",
    },
    (t) => {
      const pod = manifest(["app", "log"]);
      const containers = { app: "running", log: "running" };
      t.expect(
        {
          "nothing exists yet": decide(t, pod, {}),
          "both are running": decide(t, pod, { ...running, containers }),
        },
        {
          en: 'The pod has the containers "app" and "log". computePodActions should start both if nothing exists yet, and do nothing if both are running',
          zh: "Pod 有 app 和 log 两个容器。尚未创建时，computePodActions 应启动两者；都在运行时，不应有任何动作",
        },
      ).toEqual({
        "nothing exists yet": ["stop the pod", "create sandbox 0", "start app", "start log"],
        "both are running": ["nothing"],
      });
    },
  );

  lab.test(
    "actions.sandbox",
    {
      en: "A pod that loses its sandbox is stopped and restarted in a new one",
      zh: "沙箱丢失后，停止整个 Pod 并在新沙箱中重新启动",
    },
    (t) => {
      const pod = manifest(["app", "log"]);
      const containers = { app: "running", log: "exited 0" };
      t.expect(decide(t, pod, { sandboxes: ["lost 2"], containers }), {
        en: "The pod's sandbox (attempt 2) is no longer ready. computePodActions should stop the pod, create a new sandbox (attempt 3) and start both containers",
        zh: "Pod 的 2 号沙箱不再就绪。computePodActions 应停止 Pod，创建 3 号沙箱，并启动两个容器",
      }).toEqual(["stop the pod", "create sandbox 3", "start app", "start log"]);
    },
  );

  lab.test(
    "actions.once",
    {
      en: "Finished containers do not run again when the sandbox is lost",
      zh: "沙箱丢失后，已完成的容器不会重新运行",
    },
    (t) => {
      const seen = (...states: string[]) => ({
        sandboxes: ["lost 0"],
        containers: { a: states[0] ?? "", b: states[1] ?? "" },
      });
      const never = manifest(["a", "b"], { restartPolicy: "Never" });
      const onFailure = manifest(["a", "b"], { restartPolicy: "OnFailure" });
      t.expect(
        {
          "Never, both have exited": decide(t, never, seen("exited 0", "exited 1")),
          "Never, no container was ever created": decide(t, never, { sandboxes: ["lost 0"] }),
          "OnFailure, a succeeded, b failed": decide(t, onFailure, seen("exited 0", "exited 1")),
          "OnFailure, both succeeded": decide(t, onFailure, seen("exited 0", "exited 0")),
        },
        {
          en: 'The sandbox is not ready, and the pod has the containers "a" and "b". computePodActions should create a new sandbox only if a container still needs to run',
          zh: "沙箱不再就绪，Pod 有 a 和 b 两个容器。仅当仍有容器需要运行时，computePodActions 才应创建新沙箱",
        },
      ).toEqual({
        "Never, both have exited": ["stop the pod"],
        "Never, no container was ever created": [
          "stop the pod",
          "create sandbox 1",
          "start a",
          "start b",
        ],
        "OnFailure, a succeeded, b failed": ["stop the pod", "create sandbox 1", "start b"],
        "OnFailure, both succeeded": ["stop the pod"],
      });
    },
  );

  lab.test(
    "actions.unfinished",
    {
      en: "A new sandbox skips only the containers that have really finished",
      zh: "换新沙箱时，只跳过确实已完成的容器",
    },
    (t) => {
      const lost = (containers: Record<string, string>) => ({ sandboxes: ["lost 0"], containers });
      const never = manifest(["a", "b"], { restartPolicy: "Never" });
      const onFailure = manifest(["a", "b"], { restartPolicy: "OnFailure" });
      const again = ["stop the pod", "create sandbox 1"];
      expectDecisions(
        t,
        [
          "The sandbox is lost. With OnFailure, a still runs, and b failed after an earlier success",
          "沙箱丢失。策略为 OnFailure，a 还在运行，b 先成功过、后来失败了",
          onFailure,
          lost({ a: "running", b: "exited 1, exited 0" }),
          [...again, "start a", "start b"],
        ],
        [
          "The sandbox is lost. With OnFailure, a was never created, and b succeeded on its second try",
          "沙箱丢失。策略为 OnFailure，a 从未创建，b 第二次运行时成功",
          onFailure,
          lost({ b: "exited 0, exited 1" }),
          [...again, "start a"],
        ],
        [
          "The sandbox is lost. With Never, a was never created, and b still runs",
          "沙箱丢失。策略为 Never，a 从未创建，b 还在运行",
          never,
          lost({ b: "running" }),
          ["stop the pod"],
        ],
        [
          "With Never, the runtime has a container a, but no sandbox, so attempt is 0",
          "策略为 Never，运行时里有容器 a，但没有沙箱，所以 attempt 为 0",
          never,
          { containers: { a: "exited 1" } },
          ["stop the pod", "create sandbox 0", "start a", "start b"],
        ],
      );
    },
  );

  lab.test(
    "actions.debug",
    {
      en: "An ephemeral container is started once and never restarted",
      zh: "临时容器只启动一次，不会重启",
    },
    (t) => {
      const ephemeralContainers = [
        { name: "first", image: "web:1" },
        { name: "second", image: "web:1" },
      ];
      const containers = { app: "running", first: "exited 1" };
      t.expect(decide(t, manifest(["app"], { ephemeralContainers }), { ...running, containers }), {
        en: 'kubectl debug added two ephemeral containers: "first" has exited, and "second" was never started. Only "second" should be started',
        zh: "kubectl debug 添加了两个临时容器：first 已退出，second 从未启动。应只启动 second",
      }).toEqual(["start second"]);
    },
  );

  lab.test(
    "actions.debug-once",
    {
      en: "An ephemeral container needs a working sandbox, and does not keep the pod alive",
      zh: "临时容器需要可用的沙箱，且不会阻止 Pod 结束",
    },
    (t) => {
      const ephemeralContainers = ["first", "second"].map((name) => ({ name, image: "web:1" }));
      const pod = manifest(["app"], { restartPolicy: "OnFailure", ephemeralContainers });
      expectDecisions(
        t,
        [
          "Two ephemeral containers are new",
          "新加了两个临时容器",
          pod,
          inSandbox({ app: "running" }),
          ["start first", "start second"],
        ],
        [
          "One ephemeral container ran in an earlier sandbox, and the other is in an unknown state",
          "一个临时容器在以前的沙箱里运行过，另一个状态未知",
          pod,
          inSandbox({ app: "running", first: "exited 0 before", second: "unknown" }),
          ["nothing"],
        ],
        [
          "Two ephemeral containers are new, and there is no sandbox",
          "新加了两个临时容器，但还没有沙箱",
          pod,
          {},
          ["stop the pod", "create sandbox 0", "start app"],
        ],
        [
          "app has succeeded, and only ephemeral containers run",
          "app 已成功结束，只有临时容器还在运行",
          pod,
          inSandbox({ app: "exited 0", first: "running", second: "running" }),
          ["stop the pod"],
        ],
      );
    },
  );
}

/** Which containers are stopped, and which of those start again. */
export function replacementTests(lab: Builder): void {
  lab.test(
    "actions.unwell",
    {
      en: "A running container is replaced when it fails its liveness or startup probe, or when its image has changed",
      zh: "存活探针失败、启动探针失败或镜像变更时，替换运行中的容器",
    },
    (t) => {
      const seen = {
        ...running,
        containers: { app: "running", slow: "running", old: "running", fine: "running" },
        outdated: ["old"],
        probes: { app: "liveness failure", slow: "startup failure", fine: "liveness success" },
      };
      const names = ["app", "slow", "old", "fine"];
      t.expect(
        {
          Always: decide(t, manifest(names), seen),
          Never: decide(t, manifest(names, { restartPolicy: "Never" }), seen),
        },
        {
          en: 'The container "app" fails its liveness probe, "slow" fails its startup probe, and "old" runs an outdated image. All three should be stopped. With Always, all three restart. With Never, only "old" does, because the user asked for the new image',
          zh: "容器 app 的存活探针失败，slow 的启动探针失败，old 的镜像已过时，三者都应停止。策略为 Always 时三者都重启；为 Never 时只重启 old，因为换镜像是用户主动要求的",
        },
      ).toEqual({
        Always: [
          "stop app (liveness)",
          "stop old (changed)",
          "stop slow (startup)",
          "start app",
          "start slow",
          "start old",
        ],
        Never: ["stop app (liveness)", "stop old (changed)", "stop slow (startup)", "start old"],
      });
    },
  );

  lab.test(
    "actions.unknown",
    {
      en: "A container in an unknown state is stopped before it is replaced",
      zh: "状态未知的容器要先停掉，再启动新的",
    },
    (t) => {
      const containers = { app: "unknown", log: "running" };
      t.expect(decide(t, manifest(["app", "log"]), { ...running, containers }), {
        en: 'The runtime cannot tell whether the container "app" is still running. It should be stopped before a new one starts, because two copies could corrupt their data',
        zh: "运行时无法确定容器 app 是否还在运行。应先停止它再启动新容器，因为两个实例同时运行可能损坏数据",
      }).toEqual(["stop app (unknown)", "start app"]);
    },
  );

  lab.test(
    "actions.last-container",
    {
      en: "When the only container fails a probe, the pod stops only if the restart policy is Never",
      zh: "唯一的容器探测失败时，只有重启策略为 Never 才停止 Pod",
    },
    (t) => {
      const unwell = inSandbox({ app: "running" }, { probes: { app: "liveness failure" } });
      const replace = ["stop app (liveness)", "start app"];
      const never = manifest(["app"], { restartPolicy: "Never" });
      expectDecisions(
        t,
        [
          "The liveness probe fails, and the pod's policy is OnFailure",
          "存活探针失败，Pod 的策略为 OnFailure",
          manifest(["app"], { restartPolicy: "OnFailure" }),
          unwell,
          replace,
        ],
        [
          "The liveness probe fails, and the pod's policy is Never",
          "存活探针失败，Pod 的策略为 Never",
          never,
          unwell,
          ["stop the pod"],
        ],
        [
          "The liveness probe fails. The container's own policy is Never, the pod's is Always",
          "存活探针失败。容器自己的策略为 Never，Pod 的为 Always",
          manifest([{ name: "app", restartPolicy: "Never" }]),
          unwell,
          ["stop the pod"],
        ],
      );
    },
  );

  lab.test(
    "actions.left-alone",
    {
      en: "Containers are not stopped or restarted without a reason",
      zh: "不会无故停止或重启容器",
    },
    (t) => {
      const pod = manifest(["job", "app"], { restartPolicy: "OnFailure" });
      const containers = { job: "exited 0", app: "running, exited 1" };
      expectDecisions(
        t,
        [
          "app fails its readiness probe",
          "app 的就绪探针失败",
          pod,
          inSandbox(containers, { probes: { app: "readiness failure" } }),
          ["nothing"],
        ],
        [
          "The startup result of app is still unknown",
          "app 的启动探针结果还是 unknown",
          pod,
          inSandbox(containers, { probes: { app: "startup unknown" } }),
          ["nothing"],
        ],
        [
          "The previous container named app failed its liveness probe, and the new one runs",
          "上一个 app 容器的存活探针失败过，新的正在运行",
          pod,
          inSandbox(containers, { probes: { "app-1": "liveness failure" } }),
          ["nothing"],
        ],
        [
          "With OnFailure, job has succeeded with an older image",
          "策略为 OnFailure，job 已用旧镜像成功结束",
          pod,
          inSandbox(containers, { outdated: ["job"] }),
          ["nothing"],
        ],
        [
          "With OnFailure, job has succeeded in an earlier sandbox",
          "策略为 OnFailure，job 已在以前的沙箱里成功结束",
          pod,
          inSandbox({ ...containers, job: "exited 0 before" }),
          ["nothing"],
        ],
      );
    },
  );
}
