import type { ConfigMap, Container, PodSpec, Service, ServiceSpec } from "@reconcile/api";
import { showState } from "../../world/show-state";
import { boardOf } from "../observe";
import { expectLayer } from "./scene";
import type { Builder, Context } from "./student";

const service = (name: string, spec: ServiceSpec = {}): Service => ({
  metadata: { name },
  spec: { clusterIP: "10.96.0.7", ports: [{ port: 80 }, { port: 443 }], ...spec },
});
const pod = (container: Partial<Container> = {}): PodSpec => ({
  containers: [{ name: "app", ...container }],
});

function envOf(t: Context, spec: PodSpec, ...services: Service[]) {
  const configMaps = (): ConfigMap[] => [
    { metadata: { name: "prod-old" } },
    { metadata: { name: "blank" }, data: { WS_PORT: "" } },
    { metadata: { name: "prod" }, data: { WS_PORT: "2", RPC_PORT: "2" } },
    { metadata: { name: "base" }, data: { API_PORT: "1", WS_PORT: "1", RPC_PORT: "1" } },
  ];
  const given = configMaps();
  const env = t.student.environment.containerEnv(spec, services, given);
  showState(t.sim(), "server", boardOf({ env }));
  t.expect(given, {
    en: "containerEnv must not change the ConfigMaps, which other pods use too",
    zh: "containerEnv 不能改动 ConfigMap，其他 Pod 也在使用它们",
  }).toEqual(configMaps());
  return { ...env };
}

export function environmentTests(lab: Builder): void {
  lab.test(
    "environment.links",
    { en: "Each Service adds variables", zh: "每个 Service 都会注入环境变量" },
    (t) => {
      t.expect(envOf(t, pod(), service("im-rpc-auth")), {
        en: "The variables for the Service im-rpc-auth, with ports 80 and 443",
        zh: "Service im-rpc-auth（端口 80、443）注入的变量",
      }).toEqual({
        IM_RPC_AUTH_SERVICE_HOST: "10.96.0.7",
        IM_RPC_AUTH_SERVICE_PORT: "80",
        IM_RPC_AUTH_PORT: "tcp://10.96.0.7:80",
      });
      t.expect(
        envOf(t, pod(), service("dns", { ports: [{ port: 53, protocol: "UDP" }] })).DNS_PORT,
        { en: "DNS_PORT for a UDP Service", zh: "UDP Service 对应的 DNS_PORT" },
      ).toBe("udp://10.96.0.7:53");
    },
  );
  lab.test(
    "environment.no-links",
    {
      en: "There are no links without a cluster IP, or when the pod opts out",
      zh: "没有集群 IP，或 Pod 关闭了注入时，不添加变量",
    },
    (t) => {
      t.expect(
        envOf(t, pod(), service("db", { clusterIP: "None" }), service("mail", { clusterIP: "" })),
        {
          en: "The variables for Services whose clusterIP is None or empty",
          zh: "clusterIP 为 None 或空的 Service 注入的变量",
        },
      ).toEqual({});
      t.expect(envOf(t, { ...pod(), enableServiceLinks: false }, service("api")), {
        en: "The variables with enableServiceLinks: false",
        zh: "设置 enableServiceLinks: false 后的变量",
      }).toEqual({});
    },
  );
  lab.test(
    "environment.order",
    {
      en: "env overrides envFrom, which overrides the links",
      zh: "env 覆盖 envFrom，envFrom 覆盖注入的变量",
    },
    (t) => {
      const envFrom = [
        { configMapRef: { name: "base" } },
        { configMapRef: { name: "prod" } },
        { configMapRef: { name: "base" }, prefix: "OLD_" },
      ];
      const { API_PORT, WS_PORT, RPC_PORT, OLD_WS_PORT } = envOf(
        t,
        pod({ envFrom, env: [{ name: "RPC_PORT", value: "3" }] }),
        service("api"),
      );
      t.expect(
        { API_PORT, WS_PORT, RPC_PORT, OLD_WS_PORT },
        {
          en: "The variables from the ConfigMaps base (1), prod (2) and base with the prefix OLD_, and from env (3)",
          zh: "依次引用 ConfigMap base（值为 1）、prod（值为 2）、带前缀 OLD_ 的 base，再加上 env（值为 3）得到的变量",
        },
      ).toEqual({ API_PORT: "1", WS_PORT: "2", RPC_PORT: "3", OLD_WS_PORT: "1" });
    },
  );
  lab.test(
    "environment.missing",
    {
      en: "A missing ConfigMap is an error unless it's optional",
      zh: "ConfigMap 不存在时报错，可选的除外",
    },
    (t) => {
      t.expect(envOf(t, pod({ envFrom: [{ configMapRef: { name: "extras", optional: true } }] })), {
        en: "The variables from a missing optional ConfigMap",
        zh: "可选的 ConfigMap 不存在时的变量",
      }).toEqual({});
      for (const configMapRef of [{ name: "extras" }, { name: "extras", optional: false }]) {
        let thrown = "";
        try {
          envOf(t, pod({ envFrom: [{ configMapRef }] }));
        } catch (error) {
          thrown = String(error);
        }
        t.expect(thrown, {
          en: "The error thrown for a missing required ConfigMap",
          zh: "必需的 ConfigMap 不存在时抛出的错误",
        }).toContain("extras");
      }
    },
  );
  lab.test(
    "environment.parse",
    { en: "Unrelated and empty variables are ignored", zh: "忽略无关的变量和空变量" },
    (t) => {
      expectLayer(t, { env: { WS_PORT: "3005", RPC_PORT: "", HOME: "/root" } }, [
        "ws_port=3005 (WS_PORT)",
      ]);
    },
  );
  lab.test(
    "environment.trap",
    { en: "A service link is skipped with a warning", zh: "跳过 Service 注入的值，并给出警告" },
    (t) => {
      for (const protocol of ["tcp", "udp", "sctp"])
        expectLayer(
          t,
          { env: { API_PORT: `${protocol}://10.96.0.7:80`, WS_PORT: "oops" } },
          ["ws_port=oops (WS_PORT)"],
          ["service-link (API_PORT)"],
        );
    },
  );

  lab.test(
    "environment.services",
    {
      en: "Every Service is considered, each with its own first port",
      zh: "逐个处理所有 Service，各自使用第一个端口",
    },
    (t) => {
      const ports: ServiceSpec["ports"] = [
        { port: 443, targetPort: 8443 },
        { port: 53, protocol: "UDP" },
      ];
      const services = [
        service("db", { clusterIP: "None" }),
        service("web", { clusterIP: "10.96.0.8", ports }),
        service("api"),
      ];
      const { WEB_PORT, WEB_SERVICE_PORT, API_PORT } = envOf(
        t,
        { ...pod(), enableServiceLinks: true },
        ...services,
      );
      t.expect(
        { WEB_PORT, WEB_SERVICE_PORT, API_PORT },
        {
          en: "The variables for a headless Service db, then web (ports 443 and 53/UDP), then api",
          zh: "依次有无头 Service db、web（端口 443 和 53/UDP）和 api 时注入的变量",
        },
      ).toEqual({
        WEB_PORT: "tcp://10.96.0.8:443",
        WEB_SERVICE_PORT: "443",
        API_PORT: "tcp://10.96.0.7:80",
      });
    },
  );

  lab.test(
    "environment.sources",
    {
      en: "A source with nothing to add doesn't affect the sources after it",
      zh: "没有内容的来源不影响后面的来源",
    },
    (t) => {
      const envFrom = [
        { configMapRef: { name: "extras", optional: true }, prefix: "X_" },
        { configMapRef: { name: "prod-old" } },
        { configMapRef: { name: "prod", optional: true } },
      ];
      const spec = pod({ envFrom, env: [{ name: "MODE", value: "dev" }] });
      spec.containers.push({ name: "sidecar", env: [{ name: "OTHER", value: "1" }] });
      t.expect(envOf(t, { ...spec, enableServiceLinks: false }), {
        en: "The first container's variables, with service links off. envFrom has a missing optional ConfigMap with a prefix, one without data, and prod, which is optional and exists",
        zh: "关闭 Service 注入后第一个容器的变量。envFrom 依次是：带前缀但不存在的可选 ConfigMap、没有 data 的 ConfigMap，以及可选且存在的 prod",
      }).toEqual({ WS_PORT: "2", RPC_PORT: "2", MODE: "dev" });
    },
  );

  lab.test(
    "environment.empty",
    { en: "An empty value overrides an earlier one too", zh: "空值同样会覆盖之前的值" },
    (t) => {
      const envFrom = [{ configMapRef: { name: "base" } }, { configMapRef: { name: "blank" } }];
      const env = [
        { name: "API_PORT", value: "4" },
        { name: "API_PORT", value: "" },
      ];
      t.expect(envOf(t, pod({ envFrom, env })), {
        en: 'A ConfigMap sets three ports to 1. A later one sets WS_PORT to "". Then env sets API_PORT to 4 and to ""',
        zh: '一个 ConfigMap 把三个端口都设为 1，后一个把 WS_PORT 设为 ""。env 再把 API_PORT 先后设为 4 和 ""',
      }).toEqual({ API_PORT: "", WS_PORT: "", RPC_PORT: "1" });
    },
  );

  lab.test(
    "environment.not-a-link",
    {
      en: "Only a setting's own variable, with a value like tcp://…, is a service link",
      zh: "只有配置项自己的变量取值形如 tcp://… 时，才算 Service 注入的值",
    },
    (t) => {
      const link = "tcp://10.96.0.7:80";
      expectLayer(
        t,
        { env: { DB_PORT: link, MY_API_PORT: link, API_PORT_80_TCP: link, ws_port: "1" } },
        [],
      );
      for (const value of ["0", "tcp", "http://web:80", "xtcp://web:80"])
        expectLayer(
          t,
          { env: { WS_PORT: "", API_PORT: link, PROMETHEUS_PORT: value } },
          [`prometheus_port=${value} (PROMETHEUS_PORT)`],
          ["service-link (API_PORT)"],
        );
    },
  );
}
