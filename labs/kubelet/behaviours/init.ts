import { decide, inSandbox, manifest, sidecar } from "./forms";
import type { Builder } from "./student";

export const plain = (...names: string[]) => names.map((name) => ({ name, image: "web:1" }));

export function initTests(lab: Builder): void {
  lab.test(
    "init.order",
    {
      en: "Init containers run one after another, and the others only then",
      zh: "init 容器逐个运行，全部完成之后才启动普通容器",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch", "migrate") });
      t.expect(
        {
          "no sandbox yet": decide(t, pod, {}),
          "a sandbox, and nothing in it": decide(t, pod, inSandbox()),
          "fetch runs": decide(t, pod, inSandbox({ fetch: "running" })),
          "fetch has succeeded": decide(t, pod, inSandbox({ fetch: "exited 0" })),
          "both have": decide(t, pod, inSandbox({ fetch: "exited 0", migrate: "exited 0" })),
        },
        {
          en: "What is decided for a pod with the init containers fetch and migrate, and the container app",
          zh: "Pod 有 init 容器 fetch、migrate 和普通容器 app。各个时刻决定做什么",
        },
      ).toEqual({
        "no sandbox yet": ["end the whole pod", "make sandbox 0", "start init container fetch"],
        "a sandbox, and nothing in it": ["start init container fetch"],
        "fetch runs": ["nothing"],
        "fetch has succeeded": ["start init container migrate"],
        "both have": ["start app"],
      });
    },
  );

  lab.test(
    "init.failed",
    {
      en: "An init container that fails is tried again, unless the pod runs only once",
      zh: "init 容器失败就重试，除非 Pod 只运行一次",
    },
    (t) => {
      const decided = (restartPolicy: "OnFailure" | "Never", state: string) =>
        decide(
          t,
          manifest(["app"], { restartPolicy, initContainers: plain("fetch", "migrate") }),
          inSandbox({ fetch: "exited 0", migrate: state }),
        );
      t.expect(
        {
          "OnFailure, migrate failed": decided("OnFailure", "exited 1"),
          "OnFailure, migrate unknown": decided("OnFailure", "unknown"),
          "Never, migrate failed": decided("Never", "exited 1"),
        },
        {
          en: "fetch has succeeded, migrate has not. What is decided, by restartPolicy",
          zh: "fetch 已成功，migrate 没有成功。各种 restartPolicy 下，决定做什么",
        },
      ).toEqual({
        "OnFailure, migrate failed": ["start init container migrate"],
        "OnFailure, migrate unknown": ["stop migrate (unknown)", "start init container migrate"],
        "Never, migrate failed": ["end the whole pod"],
      });
    },
  );

  lab.test(
    "init.forgotten",
    {
      en: "Init containers that the runtime has forgotten do not run again",
      zh: "运行时已清理掉的 init 容器，不会重新运行",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch", "migrate") });
      t.expect(
        {
          "app runs, no trace of either": decide(t, pod, inSandbox({ app: "running" })),
          "migrate has succeeded, no trace of fetch": decide(
            t,
            pod,
            inSandbox({ migrate: "exited 0" }),
          ),
          "app failed, no trace of either": decide(t, pod, inSandbox({ app: "exited 1" })),
        },
        {
          en: "Ended containers are removed from a node after a while. What is decided when fetch, or both, are gone",
          zh: "结束的容器过一段时间会被清理。fetch 或者两个 init 容器都已不在时，决定做什么",
        },
      ).toEqual({
        "app runs, no trace of either": ["nothing"],
        "migrate has succeeded, no trace of fetch": ["start app"],
        "app failed, no trace of either": ["start app"],
      });
    },
  );

  lab.test(
    "init.sandbox",
    {
      en: "What ran in an earlier sandbox proves nothing about this one",
      zh: "以前的沙箱里运行过什么，对现在的沙箱不算数",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch") });
      const containers = { fetch: "exited 0 before", app: "exited 137 before" };
      t.expect(decide(t, pod, { sandboxes: ["ready 1", "lost 0"], containers }), {
        en: "The node was restarted: the pod has a new sandbox, and fetch and app are left from the old one. What is decided",
        zh: "节点重启过：Pod 有了新沙箱，fetch 和 app 都是旧沙箱留下的。决定做什么",
      }).toEqual(["start init container fetch"]);
    },
  );

  lab.test(
    "init.sidecar",
    {
      en: "A sidecar lets the next one start as soon as it has started itself",
      zh: "sidecar 一启动完成，就轮到下一个",
    },
    (t) => {
      const proxy = sidecar("proxy", { startupProbe: {} });
      const pod = manifest(["app"], { initContainers: [proxy, ...plain("migrate")] });
      const on = (result?: string) =>
        decide(
          t,
          pod,
          inSandbox({ proxy: "running" }, result ? { probes: { proxy: `startup ${result}` } } : {}),
        );
      t.expect(
        {
          "not probed yet": on(),
          "startup probe succeeded": on("success"),
          "startup probe failed": on("failure"),
        },
        {
          en: "The sidecar proxy has a startup probe and runs; after it comes the init container migrate. What is decided, by the probe's result",
          zh: "sidecar proxy 带启动探针，正在运行；它后面是 init 容器 migrate。按探针的结果，决定做什么",
        },
      ).toEqual({
        "not probed yet": ["nothing"],
        "startup probe succeeded": ["start init container migrate"],
        "startup probe failed": ["stop proxy (startup)", "start init container proxy"],
      });
    },
  );

  lab.test(
    "init.unwell",
    {
      en: "A sidecar that has to be replaced does not hold up the next one",
      zh: "sidecar 需要替换时，不耽误下一个启动",
    },
    (t) => {
      const pod = manifest(["app"], {
        initContainers: [
          sidecar("log"),
          sidecar("proxy", { livenessProbe: {} }),
          ...plain("fetch"),
        ],
      });
      const unwell = { probes: { proxy: "liveness failure" } };
      t.expect(
        {
          "log and proxy run": decide(
            t,
            pod,
            inSandbox({ log: "running", proxy: "running" }, unwell),
          ),
          "log is gone": decide(t, pod, inSandbox({ proxy: "running" }, unwell)),
        },
        {
          en: "The sidecar proxy has started, and now fails its liveness probe. Before it comes the sidecar log, after it the init container fetch. What is decided",
          zh: "sidecar proxy 启动完成后，存活探针失败了。它前面是 sidecar log，后面是 init 容器 fetch。决定做什么",
        },
      ).toEqual({
        "log and proxy run": [
          "stop proxy (liveness)",
          "start init container proxy",
          "start init container fetch",
        ],
        "log is gone": [
          "stop proxy (liveness)",
          "start init container log",
          "start init container proxy",
          "start init container fetch",
        ],
      });
    },
  );

  lab.test(
    "init.kept",
    {
      en: "Sidecars keep running whatever the policy, but do not keep a pod alive",
      zh: "无论什么策略，sidecar 都保持运行；但不会只为它自己而运行",
    },
    (t) => {
      const pod = manifest(["app"], {
        restartPolicy: "Never",
        initContainers: [sidecar("log"), sidecar("proxy", { livenessProbe: {} })],
      });
      const unwell = { probes: { proxy: "liveness failure" } };
      t.expect(
        {
          "log has ended": decide(
            t,
            pod,
            inSandbox({ log: "exited 0", proxy: "running", app: "running" }),
          ),
          "proxy fails its liveness probe": decide(
            t,
            pod,
            inSandbox({ log: "running", proxy: "running", app: "running" }, unwell),
          ),
          "app is done": decide(
            t,
            pod,
            inSandbox({ log: "exited 0", proxy: "running", app: "exited 0" }),
          ),
        },
        {
          en: "A pod with restartPolicy: Never, the sidecars log and proxy, and the container app. What is decided",
          zh: "restartPolicy 为 Never 的 Pod，有 sidecar log、proxy 和普通容器 app。决定做什么",
        },
      ).toEqual({
        "log has ended": ["start init container log"],
        "proxy fails its liveness probe": ["stop proxy (liveness)", "start init container proxy"],
        "app is done": ["end the whole pod"],
      });
    },
  );
}
