import type { StatefulSetSpec } from "@reconcile/api";
import { processOf } from "../samples";
import type { Process } from "../starter/app";
import { labels, outcome, templateOf, workloadOf } from "./scene";
import type { Builder } from "./student";

export function templateTests(lab: Builder): void {
  lab.test(
    "template.container",
    {
      en: "One process, one container, and no service links",
      zh: "一个进程一个容器，并关闭 service links",
    },
    (t) => {
      const { metadata, spec } = templateOf(t, "api");
      t.expect(
        spec?.containers?.map(({ name, image }) => ({ name, image })),
        { en: "api's containers", zh: "api 的容器" },
      ).toEqual([{ name: "api", image: "api:1" }]);
      t.expect(metadata?.labels, { en: "api's labels", zh: "api 的标签" }).toEqual(labels("api"));
      t.expect(spec?.enableServiceLinks, {
        en: "api's enableServiceLinks",
        zh: "api 的 enableServiceLinks",
      }).toBe(false);
      t.expect(
        ["api", "migrate"].map((name) => templateOf(t, name).spec?.restartPolicy ?? "Always"),
        {
          en: "The restart policies of api and of migrate, which runs once",
          zh: "api 和一次性任务 migrate 的重启策略",
        },
      ).toEqual(["Always", "Never"]);
      for (const name of ["mongo", "cron", "migrate"]) {
        const other = templateOf(t, name).spec;
        t.expect(
          {
            enableServiceLinks: other?.enableServiceLinks,
            restartPolicy: other?.restartPolicy ?? "Always",
          },
          {
            en: `The pod settings of ${name}`,
            zh: `${name} 的 Pod 设置`,
          },
        ).toEqual({
          enableServiceLinks: false,
          restartPolicy: name === "migrate" ? "Never" : "Always",
        });
      }
    },
  );
  lab.test(
    "template.probe",
    { en: "A server is ready when its port is open", zh: "端口能连通才算就绪" },
    (t) => {
      const { container } = templateOf(t, "api");
      t.expect(container?.ports?.[0]?.containerPort, {
        en: "api's containerPort",
        zh: "api 的 containerPort",
      }).toBe(10002);
      t.expect(container?.readinessProbe?.tcpSocket?.port, {
        en: "The port of api's readiness probe",
        zh: "api 就绪探针的端口",
      }).toBe(10002);
      t.expect(templateOf(t, "cron").container?.readinessProbe, {
        en: "The probe of cron, which has no port",
        zh: "没有端口的 cron 的探针",
      }).toBe(undefined);
      t.expect(templateOf(t, "cron").container?.ports ?? [], {
        en: "The ports of cron, which has none",
        zh: "没有端口的 cron 的 ports",
      }).toEqual([]);
      t.expect(templateOf(t, "mongo").container?.readinessProbe?.tcpSocket?.port, {
        en: "The port of the readiness probe of mongo, which is not public",
        zh: "不对外的 mongo 的就绪探针端口",
      }).toBe(27017);
    },
  );
  lab.test(
    "template.addresses",
    { en: "Dependencies are reached by their Service names", zh: "通过 Service 名称访问依赖" },
    (t) => {
      t.expect(templateOf(t, "api").container?.env, {
        en: "The env of api, which depends on rpc-msg",
        zh: "api（依赖 rpc-msg）的 env",
      }).toEqual([{ name: "RPC_MSG_ADDRESS", value: "rpc-msg:10280" }]);
      t.expect(templateOf(t, "rpc-msg").container?.env, {
        en: "The env of rpc-msg, which depends on mongo and migrate",
        zh: "rpc-msg（依赖 mongo 和 migrate）的 env",
      }).toEqual([{ name: "MONGO_ADDRESS", value: "mongo:27017" }]);
    },
  );
  lab.test(
    "template.mounts",
    { en: "Config and data are mounted where they're needed", zh: "按需挂载配置和数据" },
    (t) => {
      const { container, spec } = templateOf(t, "mongo", { config: { "mongod.conf": "" } });
      t.expect(
        container?.volumeMounts?.map(({ name, mountPath }) => `${name} ${mountPath}`).sort(),
        {
          en: "The mounts of mongo, with config and data",
          zh: "同时有配置和数据的 mongo 的挂载点",
        },
      ).toEqual(["config /config", "data /data/db"]);
      t.expect(spec?.volumes, {
        en: "Its volumes (the data volume comes from the StatefulSet)",
        zh: "它的 volumes（数据卷由 StatefulSet 提供）",
      }).toEqual([{ name: "config", configMap: { name: "mongo" } }]);
      const cron = templateOf(t, "cron");
      t.expect([...(cron.spec?.volumes ?? []), ...(cron.container?.volumeMounts ?? [])], {
        en: "The volumes and mounts of cron, which needs none",
        zh: "cron 不需要卷，它的卷和挂载点",
      }).toEqual([]);
      const mongo = templateOf(t, "mongo");
      t.expect(
        {
          volumes: mongo.spec?.volumes ?? [],
          mounts: mongo.container?.volumeMounts?.map(({ name }) => name),
        },
        {
          en: "The volumes and mounts of mongo, with data but no config",
          zh: "只有数据、没有配置的 mongo 的卷和挂载点",
        },
      ).toEqual({ volumes: [], mounts: ["data"] });
      t.expect(
        templateOf(t, "api").container?.volumeMounts?.map(({ name }) => name),
        {
          en: "The mounts of api, with config but no data",
          zh: "只有配置、没有数据的 api 的挂载点",
        },
      ).toEqual(["config"]);
    },
  );
  lab.test(
    "template.checksum",
    { en: "A config change changes the template", zh: "配置变了，模板也要变" },
    (t) => {
      const config = { "api.yaml": "log: debug" };
      t.expect(templateOf(t, "api", { config }).metadata?.annotations?.["checksum/config"], {
        en: "The checksum/config annotation",
        zh: "checksum/config 注解",
      }).toBe(t.student.app.checksum(config));
      const files = { "b.yaml": "1", "a.yaml": "2" };
      t.expect(
        templateOf(t, "migrate", { config: files }).metadata?.annotations?.["checksum/config"],
        {
          en: "The checksum/config annotation of a one-time task with two config files",
          zh: "有两个配置文件的一次性任务的 checksum/config 注解",
        },
      ).toBe(t.student.app.checksum(files));
    },
  );

  lab.test(
    "template.several-addresses",
    {
      en: "Each dependency with a port gets its own variable",
      zh: "每个有端口的依赖都有自己的环境变量",
    },
    (t) => {
      const dependsOn = ["seed", "rpc-msg-gateway", "db"];
      const web = processOf("web", { port: 80, dependsOn });
      const processes = [
        processOf("db-2", { port: 2 }),
        processOf("rpc-msg", { port: 3 }),
        processOf("db", { port: 5432, public: true }),
        processOf("rpc-msg-gateway", { port: 10140 }),
        processOf("seed"),
        web,
      ];
      const { spec } = t.student.template.podTemplate({ name: "chat", processes }, web);
      t.expect(spec?.containers[0]?.env?.map(({ name, value }) => `${name}=${value}`).sort(), {
        en: "The env of web, which depends on seed (no port), rpc-msg-gateway and db. The application also has db-2 and rpc-msg",
        zh: "web 依赖 seed（没有端口）、rpc-msg-gateway 和 db，应用里另有 db-2 和 rpc-msg。web 的 env",
      }).toEqual(["DB_ADDRESS=db:5432", "RPC_MSG_GATEWAY_ADDRESS=rpc-msg-gateway:10140"]);
    },
  );
}

export function workloadTests(lab: Builder): void {
  lab.test(
    "workload.stateless",
    { en: "A stateless process becomes a Deployment", zh: "无状态进程使用 Deployment" },
    (t) => {
      for (const replicas of [3, 0]) {
        const { metadata, spec } = workloadOf(t, "Deployment", "api", { replicas });
        t.expect(
          { name: metadata?.name, replicas: spec?.replicas, selector: spec?.selector },
          {
            en: `The Deployment for ${replicas} replicas of api`,
            zh: `api 有 ${replicas} 个副本时的 Deployment`,
          },
        ).toEqual({ name: "api", replicas, selector: { matchLabels: labels("api") } });
        t.expect(spec?.template?.spec, {
          en: "Its pod template's spec",
          zh: "其中 Pod 模板的 spec",
        }).toEqual(templateOf(t, "api").spec);
      }
    },
  );
  lab.test(
    "workload.data",
    { en: "Each copy of a database gets its own disk", zh: "数据库的每个副本都有自己的磁盘" },
    (t) => {
      const { spec } = workloadOf(t, "StatefulSet", "mongo", { replicas: 3, coordinated: true });
      t.expect(
        spec?.volumeClaimTemplates?.map((one) => [
          one.metadata?.name,
          one.spec?.accessModes,
          one.spec?.resources?.requests?.storage,
        ]),
        {
          en: "The name, access modes and size of each claim template",
          zh: "各 PVC 模板的名称、访问模式和容量",
        },
      ).toEqual([["data", ["ReadWriteOnce"], "5Gi"]]);
      t.expect(
        { serviceName: spec?.serviceName, replicas: spec?.replicas, selector: spec?.selector },
        { en: "mongo's StatefulSet", zh: "mongo 的 StatefulSet" },
      ).toEqual({ serviceName: "mongo", replicas: 3, selector: { matchLabels: labels("mongo") } });
    },
  );
  lab.test(
    "workload.exclusive",
    {
      en: "What must not run twice needs a StatefulSet or a leader",
      zh: "不能重复运行的进程，要么用 StatefulSet，要么自己选主",
    },
    (t) => {
      t.expect(workloadOf(t, "StatefulSet", "cron").spec?.replicas ?? 1, {
        en: "cron's replicas",
        zh: "cron 的副本数",
      }).toBe(1);
      workloadOf(t, "Deployment", "cron", { replicas: 2, coordinated: true });
    },
  );
  lab.test(
    "workload.unsafe",
    { en: "Two copies that don't coordinate are refused", zh: "不会协调的进程不允许多副本" },
    (t) => {
      for (const name of ["mongo", "cron"])
        t.expect(
          outcome(t, () => workloadOf(t, "StatefulSet", name, { replicas: 2 }).kind),
          {
            en: `The AppError for two uncoordinated copies of ${name}`,
            zh: `${name} 有两个互不协调的副本时抛出的 AppError`,
          },
        ).toBe(`unsafe-replicas: ${name}`);
    },
  );
  lab.test(
    "workload.job",
    {
      en: "A one-time task is a Job named after its template",
      zh: "一次性任务使用 Job，名称随模板而变",
    },
    (t) => {
      const { metadata, spec } = workloadOf(t, "Job", "migrate");
      t.expect(spec?.template?.spec, {
        en: "The spec of the Job's pod template",
        zh: "Job 的 Pod 模板的 spec",
      }).toEqual(templateOf(t, "migrate").spec);
      t.expect(metadata?.name, { en: "The Job's name", zh: "Job 的名称" }).toBe(
        `migrate-${t.student.app.checksum(spec?.template ?? {})}`,
      );
      t.expect(spec?.selector, {
        en: "The Job's selector, which the API server generates",
        zh: "Job 的 selector（应由 API Server 生成）",
      }).toBe(undefined);
    },
  );

  lab.test(
    "workload.rules",
    {
      en: "The first rule that applies picks the workload",
      zh: "第一条适用的规则决定工作负载的类型",
    },
    (t) => {
      const cases: [
        kind: "Deployment" | "StatefulSet",
        name: string,
        changes: Partial<Process>,
        claims: number,
      ][] = [
        ["Deployment", "api", { replicas: undefined }, 0],
        ["Deployment", "api", { coordinated: true, replicas: 3 }, 0],
        ["Deployment", "cron", { coordinated: true }, 0],
        ["StatefulSet", "cron", { replicas: 0 }, 0],
        ["StatefulSet", "cron", { replicas: 1 }, 0],
        ["StatefulSet", "mongo", {}, 1],
        ["StatefulSet", "mongo", { replicas: 0 }, 1],
        ["StatefulSet", "mongo", { exclusive: true }, 1],
        ["StatefulSet", "mongo", { exclusive: true, coordinated: true, replicas: 2 }, 1],
      ];
      for (const [kind, name, changes, claims] of cases) {
        const { metadata, spec } = workloadOf(t, kind, name, changes);
        const stateful = spec as StatefulSetSpec | undefined;
        t.expect(
          {
            name: metadata?.name,
            replicas: spec?.replicas ?? 1,
            selector: spec?.selector,
            claims: stateful?.volumeClaimTemplates?.length ?? 0,
            serviceName: stateful?.serviceName,
          },
          {
            en: `The ${kind} for ${name} with ${JSON.stringify(changes)}`,
            zh: `${name} 加上 ${JSON.stringify(changes)} 之后生成的 ${kind}`,
          },
        ).toEqual({
          name,
          replicas: changes.replicas ?? 1,
          selector: { matchLabels: labels(name) },
          claims,
          serviceName: kind === "StatefulSet" ? name : undefined,
        });
      }
      workloadOf(t, "Job", "migrate", { exclusive: true });
      const unsafe = { exclusive: true, replicas: 2 };
      t.expect(
        outcome(t, () => workloadOf(t, "Job", "migrate", unsafe).kind),
        {
          en: "The workload or the AppError for a process with once, exclusive and 2 replicas. The rule for once comes first",
          zh: "进程同时有 once、exclusive 和 2 个副本时，得到的工作负载或 AppError。once 的规则排在最前面",
        },
      ).toBe("Job");
    },
  );

  lab.test(
    "workload.template",
    {
      en: "Every workload contains the whole pod template",
      zh: "每种工作负载都包含完整的 Pod 模板",
    },
    (t) => {
      const changes = { config: { "a.yaml": "" } };
      for (const [kind, name] of [
        ["Deployment", "api"],
        ["StatefulSet", "mongo"],
        ["StatefulSet", "cron"],
        ["Job", "migrate"],
      ] as const) {
        const { metadata, spec } = templateOf(t, name, changes);
        const template = workloadOf(t, kind, name, changes).spec?.template;
        t.expect(
          { metadata: template?.metadata, spec: template?.spec },
          {
            en: `The template in the ${kind} for ${name}, compared with what podTemplate returns`,
            zh: `${name} 的 ${kind} 中的模板，应与 podTemplate 的返回值一致`,
          },
        ).toEqual({ metadata, spec });
      }
    },
  );
}
