import { isWorkload } from "../observe";
import { processOf } from "../samples";
import type { Manifest, Process } from "../starter/app";
import { labels, planOf } from "./scene";
import type { Builder, Context } from "./student";

const servicesOf = (t: Context) =>
  planOf(t)
    .flat()
    .filter((one) => one.kind === "Service");

/** Such as `v1 Service db ClusterIP headless [5432]`. A Job's name is left out, because it depends on the template. */
export function describe(manifest: Manifest): string {
  const type = `${manifest.apiVersion} ${manifest.kind}`;
  if (manifest.kind === "Job") return type;
  if (manifest.kind !== "Service") return `${type} ${manifest.metadata?.name}`;
  const { type: serviceType = "ClusterIP", clusterIP, ports = [] } = manifest.spec ?? {};
  return `${type} ${manifest.metadata?.name} ${serviceType}${clusterIP === "None" ? " headless" : ""} [${ports.map(({ port }) => String(port)).join()}]`;
}

export function planTests(lab: Builder): void {
  lab.test(
    "plan.waves",
    { en: "Workloads follow the start order", zh: "工作负载按启动顺序分批" },
    (t) => {
      t.expect(
        planOf(t).map((wave) =>
          wave
            .filter(isWorkload)
            .map(({ spec }) => spec?.template.spec?.containers[0]?.name)
            .sort(),
        ),
        {
          en: "The plan should put each workload in its wave from startOrder. Processes in each wave",
          zh: "部署计划应把各工作负载放在 startOrder 给出的批次里。每一批中的进程",
        },
      ).toEqual([["mongo"], ["migrate"], ["rpc-msg"], ["api", "cron"]]);
    },
  );
  lab.test(
    "plan.config",
    {
      en: "A ConfigMap comes before the workload that mounts it",
      zh: "ConfigMap 排在使用它的工作负载之前",
    },
    (t) => {
      const objects = (planOf(t).at(-1) ?? []).filter(
        ({ kind, metadata }) => metadata?.name === "api" && kind !== "Service",
      );
      t.expect(
        objects.map(({ kind }) => kind),
        {
          en: 'In the last wave, the ConfigMap of the process "api" should come before its Deployment',
          zh: "在最后一批中，api 的 ConfigMap 应排在它的 Deployment 之前",
        },
      ).toEqual(["ConfigMap", "Deployment"]);
      t.expect(objects.find((one) => one.kind === "ConfigMap")?.data, {
        en: "The ConfigMap's data should be the process's config files",
        zh: "ConfigMap 的 data 应是进程的配置文件",
      }).toEqual({ "api.yaml": "log: info" });
    },
  );
  lab.test(
    "plan.services",
    {
      en: "Only public processes are exposed, and StatefulSets get headless Services",
      zh: "只暴露对外的进程，StatefulSet 使用无头 Service",
    },
    (t) => {
      t.expect(
        servicesOf(t)
          .map(
            ({ metadata, spec }) =>
              `${metadata?.name}: ${spec?.clusterIP === "None" ? "headless" : (spec?.type ?? "ClusterIP")} [${spec?.ports?.map(({ port }) => port).join() ?? ""}]`,
          )
          .sort(),
        {
          en: "The plan has the wrong Services. Each line shows a Service's name, type and ports",
          zh: "部署计划中的 Service 不正确。每一行是一个 Service 的名称、类型和端口",
        },
      ).toEqual([
        "api-public: LoadBalancer [10002]",
        "api: ClusterIP [10002]",
        "cron: headless []",
        "mongo: headless [27017]",
        "rpc-msg: ClusterIP [10280]",
      ]);
    },
  );
  lab.test(
    "plan.selectors",
    { en: "A Service selects only its own process", zh: "Service 只选中自己的进程" },
    (t) => {
      for (const { metadata: { name = "" } = {}, spec } of servicesOf(t)) {
        t.expect(spec?.selector, {
          en: `The Service ${name} should select only its own process's pods`,
          zh: `Service ${name} 应只选中自己进程的 Pod`,
        }).toEqual(labels(name.replace("-public", "")));
      }
    },
  );

  lab.test(
    "plan.objects",
    {
      en: "The plan lists each process's objects in the right order",
      zh: "每个进程按顺序生成自己的对象",
    },
    (t) => {
      const config = { "a.yaml": "" };
      const data = { path: "/data", size: "1Gi" };
      const configMap = "v1 ConfigMap x";
      const deployment = "apps/v1 Deployment x";
      const statefulSet = "apps/v1 StatefulSet x";
      const exposed = "v1 Service x-public LoadBalancer [80]";
      const cases: [Partial<Process>, string[]][] = [
        [{}, [deployment]],
        [{ config: {} }, [configMap, deployment]],
        [
          { config, port: 80, public: true },
          [configMap, "v1 Service x ClusterIP [80]", exposed, deployment],
        ],
        [
          { config, data, port: 80, public: true },
          [configMap, "v1 Service x ClusterIP headless [80]", exposed, statefulSet],
        ],
        [{ data, coordinated: true }, ["v1 Service x ClusterIP headless []", statefulSet]],
        [{ exclusive: true, coordinated: true }, [deployment]],
        [
          { exclusive: true, coordinated: true, port: 80, public: false, replicas: 0 },
          ["v1 Service x ClusterIP [80]", deployment],
        ],
        [{ config, once: true, exclusive: true }, [configMap, "batch/v1 Job"]],
      ];
      for (const [fields, expected] of cases) {
        t.expect(
          planOf(t, { name: "chat", processes: [processOf("x", fields)] }).map((wave) =>
            wave.map(describe),
          ),
          {
            en: `The plan has the wrong objects for a single process "x" with ${JSON.stringify(fields)}`,
            zh: `只有一个进程 x，配置为 ${JSON.stringify(fields)}。部署计划中的对象不正确`,
          },
        ).toEqual([expected]);
      }
    },
  );
}
