import type { DeploymentStatus, JobStatus } from "@reconcile/api";
import { processOf } from "../samples";
import { config } from "./apply";
import { TestCluster } from "./cluster";
import { outcome, workloadOf } from "./scene";
import type { Builder } from "./student";

export function installTests(lab: Builder): void {
  lab.test(
    "install.ready",
    {
      en: "Old pods and old statuses don't make a workload ready",
      zh: "旧 Pod 和旧状态不能算作就绪",
    },
    (t) => {
      const check = (replicas: number, status: DeploymentStatus, expected: boolean) => {
        const live = {
          ...workloadOf(t, "Deployment", "api", { replicas }),
          metadata: { generation: 2 },
          status,
        };
        const given = JSON.stringify(status);
        t.expect(t.student.install.isReady(live), {
          en: `isReady for generation 2, ${replicas} desired replicas and the status ${given}`,
          zh: `generation 为 2、期望 ${replicas} 个副本、状态为 ${given} 时的 isReady`,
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
      t.expect(t.student.install.isReady(config({})), {
        en: "isReady for a ConfigMap",
        zh: "ConfigMap 的 isReady",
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
          en: "isReady for a Service",
          zh: "Service 的 isReady",
        },
      ).toBe(true);
    },
  );
  lab.test(
    "install.job",
    {
      en: "A Job's conditions say whether it's done or has given up",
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
      for (const [status, expected] of cases)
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
            en: `The result or AppError for the status ${JSON.stringify(status)}`,
            zh: `状态为 ${JSON.stringify(status)} 时的返回值或 AppError`,
          },
        ).toBe(expected);
    },
  );
  lab.test(
    "install.waves",
    {
      en: "A wave starts together, once the one before it is ready",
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
        { en: "The outcome, with 3 s allowed for each wave", zh: "每批限时 3 秒时的安装结果" },
      ).toBe("installed");
      t.expect(
        cluster.history.map((line) => line.replace(/api|push/, "api/push")),
        { en: "What happened before install returned", zh: "install 返回之前发生的事" },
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
      en: "A timeout names what is stuck, and a second run continues from there",
      zh: "超时时指出卡住的对象，再次执行时接着安装",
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
        en: "The outcome when queue needs 5.5 s and the timeout is 3 s",
        zh: "queue 需要 5.5 秒而限时 3 秒时的结果",
      }).toBe("timeout: queue");
      cluster.takeWrites();
      t.expect(await cluster.install(processes), {
        en: "The outcome of the second run",
        zh: "第二次执行的结果",
      }).toBe("installed");
      t.expect(cluster.takeWrites(), {
        en: "The second run's writes, with only api left to install",
        zh: "只剩 api 未安装时，第二次执行的写请求",
      }).toEqual(["create"]);
    },
  );

  lab.test(
    "install.new-workload",
    {
      en: "Deployments and StatefulSets are ready by the same rule",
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
      ] as const)
        for (const [replicas, generation, status, expected] of cases)
          t.expect(
            t.student.install.isReady({
              ...workloadOf(t, kind, name, { replicas }),
              metadata: { generation },
              status,
            }),
            {
              en: `isReady for a ${kind} with generation ${generation}, ${replicas} desired replicas and the status ${JSON.stringify(status)}`,
              zh: `${kind} 的 generation 为 ${generation}、期望 ${replicas} 个副本、状态为 ${JSON.stringify(status)} 时的 isReady`,
            },
          ).toBe(expected);
    },
  );

  lab.test(
    "install.timeout",
    {
      en: "A timeout names every object that isn't ready, and stops the install",
      zh: "超时时列出所有未就绪的对象，并停止安装",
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
        en: "The outcome with a timeout of 3 s, when api needs 4.3 s, cache 2.5 s and db a minute. api and db also have a Service of the same name, which is ready at once",
        zh: "限时 3 秒，api 需要 4.3 秒，cache 需要 2.5 秒，db 需要一分钟时的结果。api 和 db 还各有一个同名的 Service，它们立即就绪",
      }).toBe("timeout: api, db");
      t.expect(
        cluster.history.filter((line) => line.endsWith("web")),
        {
          en: "What happened to web, which is in the next wave",
          zh: "下一批中的 web 发生了什么",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "install.polls",
    {
      en: "The installer polls once a second, and moves on when a poll succeeds",
      zh: "安装器每秒轮询一次，就绪后立即继续",
    },
    async (t) => {
      const cluster = new TestCluster(t);
      cluster.startupMs.set("api", 1100);
      await cluster.install([processOf("api")]);
      t.expect(Math.floor(cluster.now / 100) / 10, {
        en: "After how many seconds install returns, when api is ready after 1.1 s",
        zh: "api 在 1.1 秒后就绪，install 在几秒后返回",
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
      const migrate = processOf("migrate", { once: true });
      const processes = [processOf("db"), migrate, processOf("api", { dependsOn: ["migrate"] })];
      t.expect(await cluster.install(processes), {
        en: "The outcome when the Job migrate fails after 0.5 s, while db in the same wave isn't ready yet",
        zh: "Job migrate 在 0.5 秒后失败，而同一批的 db 还没有就绪，此时的结果",
      }).toBe(
        `job-failed: ${t.student.workload.workload({ name: "chat", processes }, migrate).metadata?.name}`,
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
          if (result !== "installed")
            t.expect(result, {
              en: "The error that install throws. Let the request's own error through",
              zh: "install 抛出的错误。请把请求本身的错误抛出来",
            }).toContain("etcd is down");
          t.expect(cluster.history, {
            en: `What happened before install ended with "${result}"`,
            zh: `install 以“${result}”结束之前发生的事`,
          }).toEqual(result === "installed" ? all : all.slice(0, cluster.history.length));
        },
        { perName: 2 },
      ),
  );
}
