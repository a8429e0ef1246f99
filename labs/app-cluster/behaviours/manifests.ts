import type { StatefulSetSpec } from "@reconcile/api";
import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import { processOf } from "../samples";
import type { Process } from "../starter/app";
import { labels, outcome, templateOf, workloadOf } from "./scene";
import type { Builder } from "./student";

export function templateTests(lab: Builder): void {
  lab.test(
    "template.container",
    {
      en: "A process gets one container and no service links",
      zh: "每个进程对应一个容器，且关闭 Service 的环境变量注入",
    },
    (t) => {
      const { metadata, spec } = templateOf(t, "api");
      t.expect(
        spec?.containers?.map(({ name, image }) => ({ name, image })),
        {
          en: 'The pod for the process "api" should have one container, with the process\'s name and image',
          zh: "api 的 Pod 应只有一个容器，名称和镜像与进程相同",
        },
      ).toEqual([{ name: "api", image: "api:1" }]);
      t.expect(metadata?.labels, {
        en: 'The pod for the process "api" should have the labels from labelsOf',
        zh: "api 的 Pod 应带有 labelsOf 生成的标签",
      }).toEqual(labels("api"));
      t.expect(spec?.enableServiceLinks, {
        en: 'The pod for the process "api" should set enableServiceLinks to false',
        zh: "api 的 Pod 应把 enableServiceLinks 设为 false",
      }).toBe(false);
      expectEach(
        t,
        ["api", "migrate"].map((name) => templateOf(t, name).spec?.restartPolicy ?? "Always"),
        {
          en: 'The restart policy should be Always for the process "api", and Never for the one-time task "migrate"',
          zh: "api 的重启策略应为 Always，一次性任务 migrate 的应为 Never",
        },
        ["api", "migrate"],
      ).toEqual(["Always", "Never"]);
      for (const name of ["mongo", "cron", "migrate"]) {
        const other = templateOf(t, name).spec;
        t.expect(
          {
            enableServiceLinks: other?.enableServiceLinks,
            restartPolicy: other?.restartPolicy ?? "Always",
          },
          {
            en: `The pod for ${name} has the wrong enableServiceLinks or restartPolicy`,
            zh: `进程 ${name} 的 Pod 中，enableServiceLinks 或 restartPolicy 不正确`,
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
        en: 'The container for the process "api" should declare its port as a containerPort',
        zh: "api 的容器应把它的端口声明为 containerPort",
      }).toBe(10002);
      t.expect(container?.readinessProbe?.tcpSocket?.port, {
        en: 'The container for the process "api" should have a TCP readiness probe on its port',
        zh: "api 的容器应有探测其端口的 TCP 就绪探针",
      }).toBe(10002);
      t.expect(templateOf(t, "cron").container?.readinessProbe, {
        en: 'The process "cron" has no port, so it should have no readiness probe',
        zh: "cron 没有端口，不应有就绪探针",
      }).toBe(undefined);
      t.expect(templateOf(t, "cron").container?.ports ?? [], {
        en: 'The process "cron" has no port, so its container should declare none',
        zh: "cron 没有端口，它的容器不应声明 ports",
      }).toEqual([]);
      t.expect(templateOf(t, "mongo").container?.readinessProbe?.tcpSocket?.port, {
        en: 'The process "mongo" isn\'t public, but it should still have a readiness probe on its port',
        zh: "mongo 虽然不对外，也应有探测其端口的就绪探针",
      }).toBe(27017);
    },
  );
  lab.test(
    "template.addresses",
    { en: "Dependencies are reached by their Service names", zh: "通过 Service 名称访问依赖" },
    (t) => {
      t.expect(templateOf(t, "api").container?.env, {
        en: 'The process "api" depends on "rpc-msg", so its env should have that Service\'s address',
        zh: "api 依赖 rpc-msg，它的 env 中应有该 Service 的地址",
      }).toEqual([{ name: "RPC_MSG_ADDRESS", value: "rpc-msg:10280" }]);
      t.expect(templateOf(t, "rpc-msg").container?.env, {
        en: 'The process "rpc-msg" depends on "mongo" and "migrate". Only "mongo" has a port, so env should have only the address of "mongo"',
        zh: "rpc-msg 依赖 mongo 和 migrate。只有 mongo 有端口，所以 env 中应只有 mongo 的地址",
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
          en: 'The process "mongo" has both config and data, so its container should mount both',
          zh: "mongo 同时有配置和数据，它的容器应挂载两者",
        },
      ).toEqual(["config /config", "data /data/db"]);
      t.expect(spec?.volumes, {
        en: 'The pod for the process "mongo" should declare only the config volume. The StatefulSet provides the data volume',
        zh: "mongo 的 Pod 应只声明配置卷，数据卷由 StatefulSet 提供",
      }).toEqual([{ name: "config", configMap: { name: "mongo" } }]);
      const cron = templateOf(t, "cron");
      t.expect([...(cron.spec?.volumes ?? []), ...(cron.container?.volumeMounts ?? [])], {
        en: 'The process "cron" has no config or data, so it should have no volumes or mounts',
        zh: "cron 没有配置和数据，不应有卷和挂载点",
      }).toEqual([]);
      const mongo = templateOf(t, "mongo");
      t.expect(
        {
          volumes: mongo.spec?.volumes ?? [],
          mounts: mongo.container?.volumeMounts?.map(({ name }) => name),
        },
        {
          en: 'With data but no config, the process "mongo" should have only the data mount, and declare no volumes',
          zh: "mongo 只有数据、没有配置时，应只有 data 挂载点，且不声明任何卷",
        },
      ).toEqual({ volumes: [], mounts: ["data"] });
      t.expect(
        templateOf(t, "api").container?.volumeMounts?.map(({ name }) => name),
        {
          en: 'The process "api" has config but no data, so it should have only the config mount',
          zh: "api 只有配置、没有数据，应只有 config 挂载点",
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
        en: "The template's checksum/config annotation should be checksum(config)",
        zh: "模板的 checksum/config 注解应等于 checksum(config)",
      }).toBe(t.student.app.checksum(config));
      const files = { "b.yaml": "1", "a.yaml": "2" };
      t.expect(
        templateOf(t, "migrate", { config: files }).metadata?.annotations?.["checksum/config"],
        {
          en: "A one-time task has two config files. Its checksum/config annotation should cover both",
          zh: "一次性任务有两个配置文件，它的 checksum/config 注解应涵盖两者",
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
      const web = frozen(processOf("web", { port: 80, dependsOn }));
      const processes = [
        processOf("db-2", { port: 2 }),
        processOf("rpc-msg", { port: 3 }),
        processOf("db", { port: 5432, public: true }),
        processOf("rpc-msg-gateway", { port: 10140 }),
        processOf("seed"),
        web,
      ];
      const { spec } = t.student.template.podTemplate(frozen({ name: "chat", processes }), web);
      t.expect(spec?.containers[0]?.env?.map(({ name, value }) => `${name}=${value}`).sort(), {
        en: 'The process "web" depends on "seed" (no port), "rpc-msg-gateway" and "db", so its env should have the addresses of the last two. It doesn\'t depend on "db-2" or "rpc-msg"',
        zh: "web 依赖 seed（没有端口）、rpc-msg-gateway 和 db，它的 env 中应有后两者的地址。它不依赖 db-2 和 rpc-msg",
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
            en: `The Deployment for the process "api" should have the process's name, ${replicas} replicas, and the labels from labelsOf`,
            zh: `api 的 Deployment 应使用进程的名称、${replicas} 个副本，以及 labelsOf 生成的标签`,
          },
        ).toEqual({ name: "api", replicas, selector: { matchLabels: labels("api") } });
        t.expect(spec?.template?.spec, {
          en: "The Deployment's pod spec should be the one from podTemplate",
          zh: "Deployment 中 Pod 的 spec 应与 podTemplate 的结果一致",
        }).toEqual(templateOf(t, "api").spec);
      }
    },
  );
  lab.test(
    "workload.data",
    { en: "Each replica of a database gets its own disk", zh: "数据库的每个副本都有自己的磁盘" },
    (t) => {
      const { spec } = workloadOf(t, "StatefulSet", "mongo", { replicas: 3, coordinated: true });
      t.expect(
        spec?.volumeClaimTemplates?.map((one) => [
          one.metadata?.name,
          one.spec?.accessModes,
          one.spec?.resources?.requests?.storage,
        ]),
        {
          en: "The StatefulSet should have one claim template, with the name data, the access mode ReadWriteOnce and the requested size",
          zh: "StatefulSet 应有一个 PVC 模板，名为 data，访问模式为 ReadWriteOnce，容量与要求的一致",
        },
      ).toEqual([["data", ["ReadWriteOnce"], "5Gi"]]);
      t.expect(
        { serviceName: spec?.serviceName, replicas: spec?.replicas, selector: spec?.selector },
        {
          en: 'The StatefulSet for the process "mongo" has the wrong serviceName, replicas or selector',
          zh: "为进程 mongo 生成的 StatefulSet 中，serviceName、replicas 或 selector 不正确",
        },
      ).toEqual({ serviceName: "mongo", replicas: 3, selector: { matchLabels: labels("mongo") } });
    },
  );
  lab.test(
    "workload.exclusive",
    {
      en: "An exclusive process gets a StatefulSet, unless its replicas coordinate",
      zh: "带 exclusive 的进程使用 StatefulSet，除非各副本会自行协调",
    },
    (t) => {
      t.expect(workloadOf(t, "StatefulSet", "cron").spec?.replicas ?? 1, {
        en: 'The process "cron" doesn\'t set replicas, so its StatefulSet should have one replica',
        zh: "cron 没有设置副本数，它的 StatefulSet 应有 1 个副本",
      }).toBe(1);
      workloadOf(t, "Deployment", "cron", { replicas: 2, coordinated: true });
    },
  );
  lab.test(
    "workload.unsafe",
    {
      en: "Multiple replicas are rejected if they need to coordinate but don't",
      zh: "副本之间需要协调却没有协调机制时，不允许多副本",
    },
    (t) => {
      for (const name of ["mongo", "cron"]) {
        t.expect(
          outcome(t, () => workloadOf(t, "StatefulSet", name, { replicas: 2 }).kind),
          {
            en: `The process ${name} has two replicas that don't coordinate, so workload should throw unsafe-replicas`,
            zh: `${name} 有两个互不协调的副本，workload 应抛出 unsafe-replicas`,
          },
        ).toBe(`unsafe-replicas: ${name}`);
      }
    },
  );
  lab.test(
    "workload.job",
    {
      en: "A one-time task becomes a Job whose name depends on its template",
      zh: "一次性任务使用 Job，名称随模板而变",
    },
    (t) => {
      const { metadata, spec } = workloadOf(t, "Job", "migrate");
      t.expect(spec?.template?.spec, {
        en: "The Job's pod spec should be the one from podTemplate",
        zh: "Job 中 Pod 的 spec 应与 podTemplate 的结果一致",
      }).toEqual(templateOf(t, "migrate").spec);
      t.expect(metadata?.name, {
        en: "The Job's name should be the process's name, a dash, and the template's checksum",
        zh: "Job 的名称应由进程名、连字符和模板的校验和拼成",
      }).toBe(`migrate-${t.student.app.checksum(spec?.template ?? {})}`);
      t.expect(spec?.selector, {
        en: "The Job should have no selector, because the API server generates one",
        zh: "Job 不应设置 selector，它由 API Server 生成",
      }).toBe(undefined);
    },
  );

  lab.test(
    "workload.rules",
    {
      en: "The right kind of workload is chosen for each combination of settings",
      zh: "各种属性组合都能得到正确的工作负载",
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
            en: `The ${kind} for ${name} with ${JSON.stringify(changes)} has the wrong fields`,
            zh: `为进程 ${name} 设置 ${JSON.stringify(changes)} 之后，生成的 ${kind} 字段不正确`,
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
          en: 'A process with the "once" flag should always become a Job, even if it is also exclusive and has 2 replicas',
          zh: "带 once 的进程应总是生成 Job，即使它还设置了 exclusive，且副本数为 2",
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
            en: `The template in the ${kind} for ${name} should be the one that podTemplate returns`,
            zh: `${name} 的 ${kind} 中的模板，应与 podTemplate 的返回值一致`,
          },
        ).toEqual({ metadata, spec });
      }
    },
  );
}
