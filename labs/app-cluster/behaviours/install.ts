import type { DeploymentStatus, JobStatus } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { processOf } from "../samples";
import { config } from "./apply";
import { TestCluster } from "./cluster";
import { outcome, workloadOf } from "./scene";
import type { Builder } from "./student";

export function installTests(lab: Builder): void {
  lab.test(
    "install.ready",
    {
      en: "Old pods and a stale status don't make a workload ready",
      zh: "旧 Pod 和过时的状态不能算作就绪",
    },
    (t) => {
      const check = (replicas: number, status: DeploymentStatus, expected: boolean) => {
        const live = frozen({
          ...workloadOf(t, "Deployment", "api", { replicas }),
          metadata: { generation: 2 },
          status,
        });
        const given = JSON.stringify(status);
        t.expect(t.student.install.isReady(live), {
          en: `isReady returned the wrong result for a workload with generation 2, ${replicas} desired replicas and the status ${given}`,
          zh: `工作负载的 generation 为 2、期望 ${replicas} 个副本、状态为 ${given}。isReady 的结果不正确`,
        }).toBe(expected);
      };
      const done = { observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 2 };
      check(2, done, true);
      for (const change of [
        { readyReplicas: 1 },
        { updatedReplicas: 1 },
        { replicas: 3 },
        { observedGeneration: 1 },
      ])
        check(2, { ...done, ...change }, false);
      check(0, { observedGeneration: 2 }, true);
      t.expect(t.student.install.isReady(frozen(config({}))), {
        en: "isReady should always be true for a ConfigMap",
        zh: "对 ConfigMap，isReady 应总是返回 true",
      }).toBe(true);
      check(2, { observedGeneration: 2 }, false);
      check(2, { observedGeneration: 2, replicas: 2, readyReplicas: 2 }, false);
      check(0, { observedGeneration: 2, replicas: 1 }, false);
      check(2, { ...done, readyReplicas: 3 }, false);
      t.expect(
        t.student.install.isReady({
          apiVersion: "v1",
          kind: "Service",
          metadata: { generation: 1 },
          spec: { type: "LoadBalancer" },
        }),
        {
          en: "isReady should always be true for a Service",
          zh: "对 Service，isReady 应总是返回 true",
        },
      ).toBe(true);
    },
  );
  lab.test(
    "install.job",
    {
      en: "A Job's conditions say whether it has completed or failed",
      zh: "根据 condition 判断 Job 是完成还是失败",
    },
    (t) => {
      const cases: [JobStatus | undefined, boolean | string][] = [
        [{ failed: 1, active: 1 }, false],
        [{ conditions: [{ type: "Complete", status: "False" }] }, false],
        [{ conditions: [{ type: "Complete", status: "True" }] }, true],
        [undefined, false],
        [{ succeeded: 1 }, false],
        [{ conditions: [{ type: "Failed", status: "False" }] }, false],
        [{ conditions: [{ type: "Complete", status: "Unknown" }] }, false],
        [{ conditions: [{ type: "Suspended", status: "True" }] }, false],
        [{ conditions: [{ type: "FailureTarget", status: "True" }] }, false],
        [
          {
            conditions: [
              { type: "SuccessCriteriaMet", status: "True" },
              { type: "Complete", status: "True" },
              { type: "Failed", status: "False" },
            ],
          },
          true,
        ],
        [
          {
            conditions: [
              { type: "FailureTarget", status: "True" },
              { type: "Failed", status: "True" },
              { type: "Complete", status: "False" },
            ],
          },
          "job-failed: migrate",
        ],
        [{ conditions: [{ type: "Failed", status: "True" }] }, "job-failed: migrate"],
      ];
      for (const [status, expected] of cases) {
        t.expect(
          outcome(t, () =>
            t.student.install.isReady({
              apiVersion: "batch/v1",
              kind: "Job",
              metadata: { name: "migrate" },
              status,
            }),
          ),
          {
            en: `isReady returned the wrong result, or threw the wrong AppError, for a Job with the status ${JSON.stringify(status)}`,
            zh: `Job 的状态为 ${JSON.stringify(status)}。isReady 的返回值或抛出的 AppError 不正确`,
          },
        ).toBe(expected);
      }
    },
  );
  lab.test(
    "install.waves",
    {
      en: "A wave's objects start together, once the previous wave is ready",
      zh: "上一批就绪后，下一批同时启动",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.startupMs.set("migrate", 2500).set("push", 1800);
      const dependsOn = ["migrate"];
      t.expect(
        await cluster.install([
          processOf("migrate", { once: true }),
          processOf("api", { dependsOn }),
          processOf("push", { dependsOn }),
        ]),
        {
          en: "Each wave is ready within its 3 s timeout, so the install should succeed",
          zh: "每一批都能在 3 秒的时限内就绪，安装应当成功",
        },
      ).toBe("installed");
      t.expect(
        cluster.history.map((line) => line.replace(/api|push/, "api/push")),
        {
          en: "Each wave should start only after the previous one is ready, and install should wait for the last one",
          zh: "每一批都应等上一批就绪后再启动，install 也应等到最后一批就绪才返回",
        },
      ).toEqual([
        "start migrate",
        "ready migrate",
        "start api/push",
        "start api/push",
        "ready api/push",
        "ready api/push",
      ]);
    },
  );
  lab.test(
    "install.resume",
    {
      en: "A timeout names the stuck object, and a second run continues from there",
      zh: "超时错误会指出卡住的对象，再次执行时接着安装",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.startupMs.set("queue", 5500).set("cache", 500);
      const processes = [
        processOf("queue"),
        processOf("cache"),
        processOf("api", { dependsOn: ["queue"] }),
      ];
      t.expect(await cluster.install(processes), {
        en: 'The process "queue" needs 5.5 s to become ready and the timeout is 3 s, so install should throw a timeout error that names it',
        zh: "进程 queue 需要 5.5 秒才能就绪，而时限是 3 秒。install 应抛出 timeout 错误，并附上 queue 的名称",
      }).toBe("timeout: queue");
      cluster.takeWrites();
      t.expect(await cluster.install(processes), {
        en: "The second run should finish the install",
        zh: "第二次执行应完成安装",
      }).toBe("installed");
      t.expect(cluster.takeWrites(), {
        en: 'Only the process "api" was left to install, so the second run should create it and write nothing else',
        zh: "只剩 api 未安装，第二次执行应只创建它，不产生其他写请求",
      }).toEqual(["create"]);
    },
  );

  lab.test(
    "install.new-workload",
    {
      en: "Deployments and StatefulSets use the same readiness rule",
      zh: "Deployment 和 StatefulSet 的就绪规则相同",
    },
    (t) => {
      const done = { observedGeneration: 10, replicas: 1, updatedReplicas: 1, readyReplicas: 1 };
      const cases = [
        [1, 1, undefined, false],
        [0, 1, undefined, false],
        [0, 1, { replicas: 0 }, false],
        [1, 10, done, true],
        [1, 10, { ...done, observedGeneration: 9 }, false],
        [1, 10, { ...done, updatedReplicas: 0 }, false],
        [1, 10, { ...done, readyReplicas: 0, availableReplicas: 1 }, false],
      ] as const;
      for (const [kind, name] of [
        ["Deployment", "api"],
        ["StatefulSet", "cron"],
      ] as const) {
        for (const [replicas, generation, status, expected] of cases) {
          t.expect(
            t.student.install.isReady({
              ...workloadOf(t, kind, name, { replicas }),
              metadata: { generation },
              status,
            }),
            {
              en: `isReady returned the wrong result for a ${kind} with generation ${generation}, ${replicas} desired replicas and the status ${JSON.stringify(status)}`,
              zh: `${kind} 的 generation 为 ${generation}、期望 ${replicas} 个副本、状态为 ${JSON.stringify(status)}。isReady 的结果不正确`,
            },
          ).toBe(expected);
        }
      }
    },
  );

  lab.test(
    "install.timeout",
    {
      en: "A timeout names every object that isn't ready, and stops the install",
      zh: "超时后列出所有未就绪的对象，并停止安装",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.startupMs.set("api", 4300).set("cache", 2500).set("db", 60_000);
      const processes = [
        processOf("api", { port: 80, config: {} }),
        processOf("cache"),
        processOf("db", { exclusive: true }),
        processOf("web", { dependsOn: ["cache"] }),
      ];
      t.expect(await cluster.install(processes), {
        en: 'The timeout is 3 s. The process "api" needs 4.3 s to become ready, "cache" needs 2.5 s and "db" needs a minute, so the error should name "api" and "db". Each of those also has a Service with the same name, which is ready immediately',
        zh: "限时 3 秒。进程 api 需要 4.3 秒才能就绪，cache 需要 2.5 秒，db 需要一分钟，所以错误里应列出 api 和 db。这两者还各有一个同名的 Service，它们立即就绪",
      }).toBe("timeout: api, db");
      t.expect(
        cluster.history.filter((line) => line.endsWith("web")),
        {
          en: 'The process "web" is in the next wave, so it should not start after a timeout',
          zh: "web 在下一批，超时之后不应启动它",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "install.polls",
    {
      en: "The installer polls once a second, and moves on as soon as the wave is ready",
      zh: "安装器每秒轮询一次，就绪后立即继续",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.startupMs.set("api", 1100);
      await cluster.install([processOf("api")]);
      t.expect(Math.floor(cluster.now / 100) / 10, {
        en: 'The process "api" is ready after 1.1 s, so install should return at the next poll. Seconds until it returned',
        zh: "api 在 1.1 秒后就绪，install 应在下一次轮询时返回。实际耗时（秒）",
      }).toBe(2);
    },
  );

  lab.test(
    "install.job-fails",
    { en: "A failed Job stops the install", zh: "Job 失败时停止安装" },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.failingJobs.add("migrate");
      cluster.startupMs.set("migrate", 500).set("db", 60_000);
      const migrate = frozen(processOf("migrate", { once: true }));
      const processes = [processOf("db"), migrate, processOf("api", { dependsOn: ["migrate"] })];
      t.expect(await cluster.install(processes), {
        en: 'The Job "migrate" fails after 0.5 s, while the process "db" in the same wave isn\'t ready yet. install should throw job-failed with the Job\'s name',
        zh: "Job migrate 在 0.5 秒后失败，而同一批的 db 还没有就绪。install 应抛出 job-failed，并附上 Job 的名称",
      }).toBe(
        `job-failed: ${t.student.workload.workload(frozen({ name: "chat", processes }), migrate).metadata?.name}`,
      );
    },
  );

  lab.test(
    "install.any-failure",
    {
      en: "A failed request never lets the next wave start early",
      zh: "请求失败时，下一批不能提前启动",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const cluster = new TestCluster(t, calls);
          const objects = [
            processOf("db", { config: {} }),
            processOf("api", { dependsOn: ["db"] }),
          ];
          cluster.startupMs.set("db", 500).set("api", 500);
          const result = await cluster.install(objects).catch(String);
          const all = ["start db", "ready db", "start api", "ready api"];
          if (result !== "installed") {
            t.expect(result, {
              en: "When a request fails, install should throw that request's error",
              zh: "请求失败时，install 应抛出该请求的错误",
            }).toContain("etcd is down");
          }
          t.expect(cluster.history, {
            en: `The install ended with "${result}". Up to that point, the waves should have started and become ready in order`,
            zh: `install 以“${result}”结束。在此之前，各批应按顺序启动并就绪`,
          }).toEqual(result === "installed" ? all : all.slice(0, cluster.history.length));
        },
        { perName: 2 },
      ),
  );
}
