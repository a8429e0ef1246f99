import { decide, expectDecisions, inSandbox, manifest } from "./forms";
import type { Builder } from "./student";

const running = { sandboxes: ["ready 0"] };

export function actionTests(lab: Builder): void {
  lab.test(
    "actions.new",
    {
      en: "A new pod gets a sandbox and all its containers; one that runs is left alone",
      zh: "新 Pod 先建沙箱，再启动所有容器；已在正常运行的 Pod 不动",
    },
    (t) => {
      const pod = manifest(["app", "log"]);
      const containers = { app: "running", log: "running" };
      t.expect(
        {
          "nothing is there": decide(t, pod, {}),
          "all runs": decide(t, pod, { ...running, containers }),
        },
        {
          en: "What is decided for a pod with the containers app and log",
          zh: "对有 app 和 log 两个容器的 Pod，决定做什么",
        },
      ).toEqual({
        "nothing is there": ["end the whole pod", "make sandbox 0", "start app", "start log"],
        "all runs": ["nothing"],
      });
    },
  );

  lab.test(
    "actions.restart",
    {
      en: "Ended containers are started again as their policy says, the others run on",
      zh: "退出的容器按策略重启，其余的继续运行",
    },
    (t) => {
      const containers = { app: "running", ok: "exited 0", bad: "exited 1" };
      const decided = (restartPolicy: "Always" | "OnFailure" | "Never") =>
        decide(t, manifest(["app", "ok", "bad"], { restartPolicy }), { ...running, containers });
      t.expect(
        { Always: decided("Always"), OnFailure: decided("OnFailure"), Never: decided("Never") },
        {
          en: 'The container "app" runs, "ok" has exited with 0, "bad" with 1. What is decided, by restartPolicy',
          zh: "app 在运行，ok 以 0 退出，bad 以 1 退出。各种 restartPolicy 下，决定做什么",
        },
      ).toEqual({
        Always: ["start ok", "start bad"],
        OnFailure: ["start bad"],
        Never: ["nothing"],
      });
    },
  );

  lab.test(
    "actions.unwell",
    {
      en: "A running container is replaced when it fails its liveness or startup probe, or when its image has changed",
      zh: "运行中的容器，存活探针或启动探针失败、镜像变更时，都要替换",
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
          en: 'The container "app" fails its liveness probe, "slow" its startup probe, and "old" runs an older image than the manifest names. What is decided, by restartPolicy. The policy does not matter for a new image, since someone has asked for it',
          zh: "app 存活探针失败，slow 启动探针失败，old 的镜像比清单里的旧。各种 restartPolicy 下，决定做什么。换镜像是用户要求的，与策略无关",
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
      en: "A container in an unknown state is stopped before another one takes its place",
      zh: "状态未知的容器要先停掉，再启动新的",
    },
    (t) => {
      const containers = { app: "unknown", log: "running" };
      t.expect(decide(t, manifest(["app", "log"]), { ...running, containers }), {
        en: "The runtime cannot say whether app still runs. Two of them at once could ruin their data. What is decided",
        zh: "运行时说不清 app 是否还在运行，而两个 app 同时运行可能损坏数据。决定做什么",
      }).toEqual(["stop app (unknown)", "start app"]);
    },
  );

  lab.test(
    "actions.sandbox",
    {
      en: "Without its sandbox a pod has no network: everything is stopped and starts over in a new one",
      zh: "沙箱没了，Pod 就没有网络：全部结束，在新沙箱里重新开始",
    },
    (t) => {
      const pod = manifest(["app", "log"]);
      const containers = { app: "running", log: "exited 0" };
      t.expect(decide(t, pod, { sandboxes: ["lost 2"], containers }), {
        en: "The pod's sandbox, number 2, is not ready any more. What is decided",
        zh: "Pod 的 2 号沙箱不再就绪。决定做什么",
      }).toEqual(["end the whole pod", "make sandbox 3", "start app", "start log"]);
    },
  );

  lab.test(
    "actions.once",
    {
      en: "A lost sandbox is no reason to do work twice",
      zh: "沙箱丢失，不等于要把做完的工作再做一遍",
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
          "Never, both have ended": decide(t, never, seen("exited 0", "exited 1")),
          "Never, no container was ever made": decide(t, never, { sandboxes: ["lost 0"] }),
          "OnFailure, a succeeded, b failed": decide(t, onFailure, seen("exited 0", "exited 1")),
          "OnFailure, both succeeded": decide(t, onFailure, seen("exited 0", "exited 0")),
        },
        {
          en: "The sandbox is not ready. What is decided, by restartPolicy and what the containers have done",
          zh: "沙箱不再就绪。按 restartPolicy 和容器的情况，决定做什么",
        },
      ).toEqual({
        "Never, both have ended": ["end the whole pod"],
        "Never, no container was ever made": [
          "end the whole pod",
          "make sandbox 1",
          "start a",
          "start b",
        ],
        "OnFailure, a succeeded, b failed": ["end the whole pod", "make sandbox 1", "start b"],
        "OnFailure, both succeeded": ["end the whole pod"],
      });
    },
  );

  lab.test(
    "actions.done",
    {
      en: "When nothing runs and nothing is to be started, the sandbox goes too",
      zh: "没有容器在运行，也没有要启动的，沙箱也一并结束",
    },
    (t) => {
      const pod = manifest(["a", "b"], { restartPolicy: "OnFailure" });
      t.expect(decide(t, pod, { ...running, containers: { a: "exited 0", b: "exited 0" } }), {
        en: "restartPolicy: OnFailure, and both containers have succeeded. What is decided",
        zh: "restartPolicy 为 OnFailure，两个容器都已成功结束。决定做什么",
      }).toEqual(["end the whole pod"]);
    },
  );

  lab.test(
    "actions.debug",
    {
      en: "A debugging container is started once and never again",
      zh: "调试容器只启动一次，不再重启",
    },
    (t) => {
      const ephemeralContainers = [
        { name: "first", image: "web:1" },
        { name: "second", image: "web:1" },
      ];
      const containers = { app: "running", first: "exited 1" };
      t.expect(decide(t, manifest(["app"], { ephemeralContainers }), { ...running, containers }), {
        en: 'kubectl debug has added two ephemeral containers. "first" has exited, "second" was never started. What is decided',
        zh: "kubectl debug 加入了两个临时容器：first 已经结束，second 还没有启动过。决定做什么",
      }).toEqual(["start second"]);
    },
  );

  lab.test(
    "actions.last-container",
    {
      en: "A failed probe of the only container ends the pod only if the container's policy is Never",
      zh: "唯一的容器探针失败时，只有它的策略为 Never，Pod 才结束",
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
          ["end the whole pod"],
        ],
        [
          "The liveness probe fails. The container's own policy is Never, the pod's is Always",
          "存活探针失败。容器自己的策略为 Never，Pod 的为 Always",
          manifest([{ name: "app", restartPolicy: "Never" }]),
          unwell,
          ["end the whole pod"],
        ],
      );
    },
  );

  lab.test(
    "actions.left-alone",
    {
      en: "Nothing else is a reason to stop or start a container",
      zh: "其他情况都不是停止或启动容器的理由",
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
      );
    },
  );

  lab.test(
    "actions.unfinished",
    {
      en: "In a new sandbox, only work that is really finished is skipped",
      zh: "换新沙箱时，只跳过确实已经完成的工作",
    },
    (t) => {
      const lost = (containers: Record<string, string>) => ({ sandboxes: ["lost 0"], containers });
      const [never, onFailure] = [
        manifest(["a", "b"], { restartPolicy: "Never" }),
        manifest(["a", "b"], { restartPolicy: "OnFailure" }),
      ];
      const again = ["end the whole pod", "make sandbox 1"];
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
          "The sandbox is lost. With OnFailure, a was never created, and b succeeded at its second try",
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
          ["end the whole pod"],
        ],
        [
          "With Never, the runtime has a container a, but no sandbox, so attempt is 0",
          "策略为 Never，运行时里有容器 a，但没有沙箱，所以 attempt 为 0",
          never,
          { containers: { a: "exited 1" } },
          ["end the whole pod", "make sandbox 0", "start a", "start b"],
        ],
      );
    },
  );

  lab.test(
    "actions.debug-once",
    {
      en: "A debugging container needs a working sandbox, and does not keep the pod alive",
      zh: "调试容器需要正常的沙箱，也不会让 Pod 继续存活",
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
          ["end the whole pod", "make sandbox 0", "start app"],
        ],
        [
          "app has succeeded, and only ephemeral containers run",
          "app 已成功结束，只有临时容器还在运行",
          pod,
          inSandbox({ app: "exited 0", first: "running", second: "running" }),
          ["end the whole pod"],
        ],
      );
    },
  );
}
