import { decide, inSandbox, manifest, sidecar } from "./forms";
import type { Builder } from "./student";

export const plain = (...names: string[]) => names.map((name) => ({ name, image: "web:1" }));

export function initTests(lab: Builder): void {
  lab.test(
    "init.order",
    {
      en: "Init containers run one at a time, before the regular containers",
      zh: "Init 容器逐个运行，全部完成后才启动普通容器",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch", "migrate") });
      t.expect(
        {
          "no sandbox yet": decide(t, pod, {}),
          "an empty sandbox": decide(t, pod, inSandbox()),
          "fetch runs": decide(t, pod, inSandbox({ fetch: "running" })),
          "fetch has succeeded": decide(t, pod, inSandbox({ fetch: "exited 0" })),
          "both have succeeded": decide(
            t,
            pod,
            inSandbox({ fetch: "exited 0", migrate: "exited 0" }),
          ),
        },
        {
          en: 'The pod has the init containers "fetch" and "migrate", and the container "app". Each should start only after the previous one has succeeded',
          zh: "Pod 有 Init 容器 fetch、migrate 和普通容器 app。每个容器都应等前一个成功后再启动",
        },
      ).toEqual({
        "no sandbox yet": ["stop the pod", "create sandbox 0", "start init container fetch"],
        "an empty sandbox": ["start init container fetch"],
        "fetch runs": ["nothing"],
        "fetch has succeeded": ["start init container migrate"],
        "both have succeeded": ["start app"],
      });
    },
  );

  lab.test(
    "init.failed",
    {
      en: "A failed init container is restarted, unless the policy is Never",
      zh: "Init 容器失败后会重启，除非策略为 Never",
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
          en: 'The init container "fetch" has succeeded, but the init container "migrate" has not. With OnFailure, "migrate" should be restarted. With Never, the pod should be stopped',
          zh: "Init 容器 fetch 已成功，migrate 没有成功。策略为 OnFailure 时应重启 migrate，为 Never 时应停止 Pod",
        },
      ).toEqual({
        "OnFailure, migrate failed": ["start init container migrate"],
        "OnFailure, migrate unknown": ["stop migrate (unknown)", "start init container migrate"],
        "Never, migrate failed": ["stop the pod"],
      });
    },
  );

  lab.test(
    "init.forgotten",
    {
      en: "Init containers that the runtime has removed do not run again",
      zh: "已被运行时清理的 Init 容器不会重新运行",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch", "migrate") });
      t.expect(
        {
          "app runs, both init containers removed": decide(t, pod, inSandbox({ app: "running" })),
          "migrate has succeeded, fetch removed": decide(
            t,
            pod,
            inSandbox({ migrate: "exited 0" }),
          ),
          "app failed, both init containers removed": decide(
            t,
            pod,
            inSandbox({ app: "exited 1" }),
          ),
        },
        {
          en: 'The runtime has removed one or both of the init containers "fetch" and "migrate". A later container has already run, so neither should be started again',
          zh: "运行时已清理 Init 容器 fetch，或把 fetch 和 migrate 都清理了。后面的容器已经运行过，所以两者都不应再启动",
        },
      ).toEqual({
        "app runs, both init containers removed": ["nothing"],
        "migrate has succeeded, fetch removed": ["start app"],
        "app failed, both init containers removed": ["start app"],
      });
    },
  );

  lab.test(
    "init.sandbox",
    {
      en: "Init containers run again in a new sandbox",
      zh: "换了新沙箱后，Init 容器要重新运行",
    },
    (t) => {
      const pod = manifest(["app"], { initContainers: plain("fetch") });
      const containers = { fetch: "exited 0 before", app: "exited 137 before" };
      t.expect(decide(t, pod, { sandboxes: ["ready 1", "lost 0"], containers }), {
        en: 'After a node reboot the pod has a new sandbox, and the containers "fetch" and "app" belong to the old one. The init container "fetch" should run again',
        zh: "节点重启后 Pod 有了新沙箱，fetch 和 app 都属于旧沙箱。Init 容器 fetch 应重新运行",
      }).toEqual(["start init container fetch"]);
    },
  );

  lab.test(
    "init.sidecar",
    {
      en: "The container after a sidecar starts as soon as the sidecar has started",
      zh: "sidecar 启动完成后，立即启动下一个容器",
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
          en: 'The sidecar "proxy" is running and has a startup probe. The next init container, "migrate", should start only when that probe succeeds. If the probe fails, "proxy" should be restarted',
          zh: "sidecar proxy 正在运行，且带有启动探针。探针成功后才应启动下一个 Init 容器 migrate；探针失败则应重启 proxy",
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
      en: "A sidecar that fails its liveness probe does not block the next container",
      zh: "sidecar 的存活探针失败时，不会阻塞下一个容器",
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
          en: 'The init containers are the sidecars "log" and "proxy", followed by "fetch". The sidecar "proxy" has started, but now fails its liveness probe. It should be restarted, and "fetch" should start anyway',
          zh: "Init 容器依次是 sidecar log、sidecar proxy 和 fetch。proxy 已启动完成，但存活探针失败。应重启 proxy，同时照常启动 fetch",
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
      en: "Sidecars are restarted under any policy, but do not keep a pod alive",
      zh: "sidecar 在任何策略下都会重启，但不会阻止 Pod 结束",
    },
    (t) => {
      const pod = manifest(["app"], {
        restartPolicy: "Never",
        initContainers: [sidecar("log"), sidecar("proxy", { livenessProbe: {} })],
      });
      const unwell = { probes: { proxy: "liveness failure" } };
      t.expect(
        {
          "log has exited": decide(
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
          en: 'The pod has restartPolicy Never, the sidecars "log" and "proxy", and the container "app". The sidecars should be restarted as needed, but only until "app" has finished',
          zh: "Pod 的 restartPolicy 为 Never，有 sidecar log、proxy 和普通容器 app。app 结束之前应按需重启 sidecar，结束之后则不再重启",
        },
      ).toEqual({
        "log has exited": ["start init container log"],
        "proxy fails its liveness probe": ["stop proxy (liveness)", "start init container proxy"],
        "app is done": ["stop the pod"],
      });
    },
  );
}
