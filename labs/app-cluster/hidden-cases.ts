import type { ConfigMap } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { TestCluster } from "./behaviours/cluster";
import { describe } from "./behaviours/plan";
import { outcome } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { processOf } from "./samples";
import type { App } from "./starter/app";

const shopApp = (): App => ({
  name: "shop",
  processes: [
    processOf("store-front", {
      port: 8443,
      public: true,
      replicas: 4,
      dependsOn: ["order-db"],
      config: { "site.toml": "theme = 1" },
    }),
    processOf("order-db", { port: 3306, data: { path: "/var/lib/orders", size: "40Gi" } }),
    processOf("reindex", { once: true, dependsOn: ["order-db"] }),
  ],
});

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "template",
    { en: "podTemplate works for another application", zh: "podTemplate 同样适用于另一个应用" },
    (t, same) => {
      const app = shopApp();
      const [front, db] = app.processes.map((process) =>
        t.student.template.podTemplate(app, process),
      );
      const [container] = front?.spec?.containers ?? [];
      same(
        {
          image: container?.image,
          probe: container?.readinessProbe?.tcpSocket?.port,
          env: container?.env?.map(({ name, value }) => `${name}=${value}`),
          configMaps: front?.spec?.volumes?.map(({ configMap }) => configMap?.name),
          dataPaths: db?.spec?.containers[0]?.volumeMounts?.map(({ mountPath }) => mountPath),
        },
        {
          image: "store-front:1",
          probe: 8443,
          env: ["ORDER_DB_ADDRESS=order-db:3306"],
          configMaps: ["store-front"],
          dataPaths: ["/var/lib/orders"],
        },
      );
    },
  );

  hiddenCase(
    lab,
    "workload",
    {
      en: "workload chooses the right kind for other processes",
      zh: "workload 能为其他进程选出正确的工作负载类型",
    },
    (t, same) => {
      const app = shopApp();
      const { workload } = t.student.workload;
      same(
        app.processes.map((process) => {
          const manifest = workload(app, process);
          if (manifest.kind === "StatefulSet")
            return `${manifest.spec?.serviceName} stores ${manifest.spec?.volumeClaimTemplates?.[0]?.spec?.resources?.requests?.storage}`;
          return manifest.kind === "Deployment"
            ? `${manifest.metadata?.name} has ${manifest.spec?.replicas} replicas`
            : manifest.kind;
        }),
        ["store-front has 4 replicas", "order-db stores 40Gi", "Job"],
      );
      same(
        outcome(t, () => workload(app, processOf("billing", { exclusive: true, replicas: 5 }))),
        "unsafe-replicas: billing",
      );
    },
  );

  hiddenCase(
    lab,
    "plan",
    { en: "plan lists the objects of another application", zh: "plan 能列出另一个应用的对象" },
    (t, same) => {
      // The order of the processes within a wave is not specified.
      same(
        t.student.plan.plan(shopApp()).map((wave) => wave.map(describe).sort()),
        [
          ["apps/v1 StatefulSet order-db", "v1 Service order-db ClusterIP headless [3306]"],
          [
            "apps/v1 Deployment store-front",
            "batch/v1 Job",
            "v1 ConfigMap store-front",
            "v1 Service store-front ClusterIP [8443]",
            "v1 Service store-front-public LoadBalancer [8443]",
          ],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "apply",
    {
      en: "apply creates and updates another object, and writes only after a change",
      zh: "apply 能创建和更新另一个对象，且只在有变化时写入",
    },
    async (t, same) => {
      const cluster = new TestCluster(t);
      for (const theme of ["dark", "dark", "light", "light"]) {
        await cluster.apply({
          apiVersion: "v1",
          kind: "ConfigMap",
          metadata: { name: "site" },
          data: { theme },
        });
      }
      same(
        {
          writes: cluster.takeWrites(),
          stored: cluster.world.objects<ConfigMap>("configmaps").map(({ data }) => data),
        },
        { writes: ["create", "update"], stored: [{ theme: "light" }] },
      );
    },
  );

  hiddenCase(
    lab,
    "install",
    { en: "isReady judges other rollouts", zh: "isReady 能判断其他滚动更新是否完成" },
    (t, same) => {
      const spec = { replicas: 7, selector: {}, template: {} };
      const done = { observedGeneration: 23, replicas: 7, updatedReplicas: 7, readyReplicas: 7 };
      same(
        [done, { ...done, updatedReplicas: 5 }, { ...done, observedGeneration: 22 }].map((status) =>
          t.student.install.isReady({
            apiVersion: "apps/v1",
            kind: "Deployment",
            metadata: { name: "search", generation: 23 },
            spec,
            status,
          }),
        ),
        [true, false, false],
      );
    },
  );
}
