import type { Container } from "@reconcile/api";
import { decide, expectDecisions, inSandbox, manifest, sidecar } from "./forms";
import { plain } from "./init";
import type { Builder } from "./student";

const podWith = (
  initContainers: Container[],
  restartPolicy: "Always" | "OnFailure" | "Never" = "Always",
) => manifest(["app", "web"], { initContainers, restartPolicy });

/** Stage 3, state by state. */
export function initStateTests(lab: Builder): void {
  lab.test(
    "init.stuck",
    {
      en: "A stuck init container is restarted if its policy allows it",
      zh: "卡住的 Init 容器在策略允许时重新启动",
    },
    (t) => {
      const never = podWith(plain("fetch"), "Never");
      const once: Container = { name: "fetch", image: "web:1", restartPolicy: "Never" };
      const picky: Container = {
        ...once,
        restartPolicyRules: [{ action: "Restart", exitCodes: { operator: "In", values: [42] } }],
      };
      const start = ["start init container fetch"];
      const end = ["stop the pod"];

      expectDecisions(
        t,
        [
          "With Never, the init container fetch was created but not started",
          "策略为 Never，Init 容器 fetch 已创建但没有启动",
          never,
          inSandbox({ fetch: "created" }),
          start,
        ],
        [
          "With Never, the state of the init container fetch is unknown",
          "策略为 Never，Init 容器 fetch 状态未知",
          never,
          inSandbox({ fetch: "unknown" }),
          end,
        ],
        [
          "The state of the init container fetch is unknown, and its own policy is Never",
          "Init 容器 fetch 状态未知，它自己的策略为 Never",
          podWith([once]),
          inSandbox({ fetch: "unknown" }),
          end,
        ],
        [
          "The init container fetch has failed, and its own policy is Never",
          "Init 容器 fetch 失败，它自己的策略为 Never",
          podWith([picky]),
          inSandbox({ fetch: "exited 1" }),
          end,
        ],
        [
          "The init container fetch has exited with 42, for which it has a restart rule",
          "Init 容器 fetch 以 42 退出，它有针对 42 的重启规则",
          podWith([picky], "Never"),
          inSandbox({ fetch: "exited 42" }),
          start,
        ],
        [
          "The init container fetch has failed, and the sidecar log before it has exited. The policy is Never",
          "策略为 Never，Init 容器 fetch 失败，它前面的 sidecar log 也已退出",
          podWith([sidecar("log"), ...plain("fetch")], "Never"),
          inSandbox({ log: "exited 0", fetch: "exited 1" }),
          end,
        ],
      );
    },
  );

  lab.test(
    "init.done",
    {
      en: "Once a later container has started, earlier init containers no longer matter",
      zh: "后面的容器启动过之后，不再处理前面的 Init 容器",
    },
    (t) => {
      const pod = podWith(plain("fetch", "migrate", "warm"), "Never");
      expectDecisions(
        t,
        [
          "The state of fetch is unknown, and migrate, which comes after it, has succeeded",
          "fetch 状态未知，它后面的 migrate 已成功",
          pod,
          inSandbox({ fetch: "unknown", migrate: "exited 0" }),
          ["start init container warm"],
        ],
        [
          "The second regular container runs, and the state of the init container warm is unknown",
          "第二个普通容器在运行，Init 容器 warm 状态未知",
          pod,
          inSandbox({ warm: "unknown", web: "running" }),
          ["start app"],
        ],
        [
          "The init container fetch has succeeded on its second try",
          "Init 容器 fetch 第二次运行时成功",
          pod,
          inSandbox({ fetch: "exited 0, exited 1" }),
          ["start init container migrate"],
        ],
        [
          "The sandbox is lost, and with OnFailure both regular containers have succeeded",
          "沙箱丢失，策略为 OnFailure，两个普通容器都已成功",
          podWith(plain("fetch"), "OnFailure"),
          {
            sandboxes: ["lost 0"],
            containers: { fetch: "exited 0", app: "exited 0", web: "exited 0" },
          },
          ["stop the pod"],
        ],
        [
          "An ephemeral container is added while the init container fetch runs",
          "Init 容器 fetch 运行期间，加入了一个临时容器",
          manifest(["app"], {
            initContainers: plain("fetch"),
            ephemeralContainers: plain("debug"),
          }),
          inSandbox({ fetch: "running" }),
          ["start debug"],
        ],
      );
    },
  );

  lab.test(
    "init.sidecar-states",
    {
      en: "A sidecar that is not running blocks the containers after it",
      zh: "未运行的 sidecar 会阻塞后面的容器",
    },
    (t) => {
      const pod = podWith([sidecar("proxy")], "Never");
      const start = "start init container proxy";
      // The task does not say whether such a sidecar is killed first.
      t.expect(
        decide(t, pod, inSandbox({ proxy: "unknown" })).filter(
          (action) => action !== "stop proxy (unknown)",
        ),
        {
          en: 'The state of the sidecar "proxy" is unknown. computePodActions should start "proxy" and nothing else (it may also stop "proxy" first)',
          zh: "sidecar proxy 的状态未知。computePodActions 应只启动 proxy（可以先停止它）",
        },
      ).toEqual([start]);

      expectDecisions(
        t,
        [
          "The sidecar proxy was created but not started",
          "sidecar proxy 已创建但没有启动",
          pod,
          inSandbox({ proxy: "created" }),
          [start],
        ],
        [
          "The sidecar proxy has exited with 0",
          "sidecar proxy 以 0 退出",
          pod,
          inSandbox({ proxy: "exited 0" }),
          [start],
        ],
        [
          "The startup result of the sidecar proxy is still unknown",
          "sidecar proxy 的启动探针结果还是 unknown",
          podWith([sidecar("proxy", { startupProbe: {} })]),
          inSandbox({ proxy: "running" }, { probes: { proxy: "startup unknown" } }),
          ["nothing"],
        ],
        [
          "The sidecar proxy runs, but with an older image",
          "sidecar proxy 在运行，但镜像是旧的",
          pod,
          inSandbox({ proxy: "running" }, { outdated: ["proxy"] }),
          ["stop proxy (changed)", start, "start app", "start web"],
        ],
        [
          "The sidecar proxy runs and passes its liveness probe",
          "sidecar proxy 在运行，存活探针正常",
          podWith([sidecar("proxy", { livenessProbe: {} })]),
          inSandbox({ proxy: "running" }, { probes: { proxy: "liveness success" } }),
          ["start app", "start web"],
        ],
      );
    },
  );

  lab.test(
    "init.all-sidecars",
    {
      en: "All earlier sidecars are kept running, and later ones wait for their turn",
      zh: "已轮到的 sidecar 都要保持运行，尚未轮到的继续等待",
    },
    (t) => {
      const pod = podWith([
        sidecar("log", { startupProbe: {} }),
        ...plain("fetch"),
        sidecar("proxy", { startupProbe: {} }),
      ]);
      const log = "start init container log";
      const proxy = "start init container proxy";
      const started = { probes: { log: "startup success" } };
      const apps = { app: "running", web: "running" };

      expectDecisions(
        t,
        [
          "The sidecar log has started, and the init container fetch runs",
          "sidecar log 已启动完成，Init 容器 fetch 在运行",
          pod,
          inSandbox({ log: "running", fetch: "running" }, started),
          ["nothing"],
        ],
        [
          "The sidecar log has crashed while the init container fetch runs",
          "Init 容器 fetch 运行期间，sidecar log 崩溃了",
          pod,
          inSandbox({ log: "exited 1", fetch: "running" }),
          [log],
        ],
        [
          "The sidecar log is restarting, and the init container fetch after it has succeeded",
          "sidecar log 正在重启，它后面的 Init 容器 fetch 已成功",
          pod,
          inSandbox({ log: "running", fetch: "exited 0" }),
          [proxy],
        ],
        [
          "The regular containers run, and the runtime has no record of the sidecars log and proxy",
          "普通容器在运行，运行时里没有 sidecar log 和 proxy 的记录",
          pod,
          inSandbox(apps),
          [log, proxy],
        ],
        [
          "The sidecar proxy is restarting, the sidecar log has crashed, and so has app",
          "sidecar proxy 正在重启，sidecar log 和 app 都崩溃了",
          pod,
          inSandbox({ ...apps, log: "exited 1", proxy: "running", app: "exited 1" }),
          [log, "start app"],
        ],
        [
          "The sidecars log and proxy have started. They and the container app run with an older image",
          "sidecar log 和 proxy 都已启动，它们和容器 app 用的都是旧镜像",
          pod,
          inSandbox(
            { ...apps, log: "running", proxy: "running" },
            {
              outdated: ["log", "proxy", "app"],
              probes: { log: "startup success", proxy: "startup success" },
            },
          ),
          [
            "stop app (changed)",
            "stop log (changed)",
            "stop proxy (changed)",
            log,
            proxy,
            "start app",
          ],
        ],
      );
    },
  );
}
