import type { ConfigMap, Container, PodSpec, Service, ServiceSpec } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { showState } from "../../world/show-state";
import { boardOf } from "../observe";
import { expectLayer } from "./scene";
import type { Builder, Context } from "./student";

export const service = (name: string, spec: ServiceSpec = {}): Service => ({
  metadata: { name },
  spec: { clusterIP: "10.96.0.7", ports: [{ port: 80 }, { port: 443 }], ...spec },
});
export const pod = (container: Partial<Container> = {}): PodSpec => ({
  containers: [{ name: "app", ...container }],
});

export function envOf(t: Context, spec: PodSpec, ...services: Service[]) {
  const configMaps = (): ConfigMap[] => [
    { metadata: { name: "prod-old" } },
    { metadata: { name: "blank" }, data: { WS_PORT: "" } },
    { metadata: { name: "prod" }, data: { WS_PORT: "2", RPC_PORT: "2" } },
    { metadata: { name: "base" }, data: { API_PORT: "1", WS_PORT: "1", RPC_PORT: "1" } },
  ];
  const given = configMaps();
  const env = t.student.environment.containerEnv(frozen(spec), frozen(services), given);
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
        en: "containerEnv should add three variables for the Service im-rpc-auth, using the first of its ports 80 and 443",
        zh: "Service im-rpc-auth 有 80 和 443 两个端口，containerEnv 应按第一个端口为它添加三个变量",
      }).toEqual({
        IM_RPC_AUTH_SERVICE_HOST: "10.96.0.7",
        IM_RPC_AUTH_SERVICE_PORT: "80",
        IM_RPC_AUTH_PORT: "tcp://10.96.0.7:80",
      });
      t.expect(
        envOf(t, pod(), service("dns", { ports: [{ port: 53, protocol: "UDP" }] })).DNS_PORT,
        {
          en: 'The Service "dns" uses UDP, so DNS_PORT should start with udp://',
          zh: "Service dns 使用 UDP，DNS_PORT 应以 udp:// 开头",
        },
      ).toBe("udp://10.96.0.7:53");
    },
  );
  lab.test(
    "environment.no-links",
    {
      en: "There are no service links without a cluster IP, or when the pod disables them",
      zh: "没有集群 IP，或 Pod 关闭了注入时，不添加变量",
    },
    (t) => {
      t.expect(
        envOf(t, pod(), service("db", { clusterIP: "None" }), service("mail", { clusterIP: "" })),
        {
          en: "A Service whose clusterIP is None or empty should add no variables",
          zh: "clusterIP 为 None 或空的 Service 不应注入任何变量",
        },
      ).toEqual({});
      t.expect(envOf(t, { ...pod(), enableServiceLinks: false }, service("api")), {
        en: "With enableServiceLinks: false, Services should add no variables",
        zh: "设置 enableServiceLinks: false 后，Service 不应注入任何变量",
      }).toEqual({});
    },
  );
  lab.test(
    "environment.order",
    {
      en: "env overrides envFrom, which overrides service links",
      zh: "env 覆盖 envFrom，envFrom 覆盖 Service 注入的变量",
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
          en: 'The ConfigMap "base" sets three ports to 1, and "prod" sets WS_PORT and RPC_PORT to 2. envFrom lists "base", "prod", and then "base" again with the prefix OLD_. The container\'s env sets RPC_PORT to 3. For each variable, the last source should win',
          zh: "ConfigMap base 把三个端口都设为 1，prod 把 WS_PORT 和 RPC_PORT 设为 2。envFrom 先引用 base 和 prod，再以前缀 OLD_ 引用一次 base。容器的 env 把 RPC_PORT 设为 3。每个变量都应以最后的来源为准",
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
        en: "A missing optional ConfigMap should add no variables",
        zh: "可选的 ConfigMap 不存在时，不应添加任何变量",
      }).toEqual({});
      for (const configMapRef of [{ name: "extras" }, { name: "extras", optional: false }]) {
        let thrown = "";
        try {
          envOf(t, pod({ envFrom: [{ configMapRef }] }));
        } catch (error) {
          thrown = String(error);
        }
        t.expect(thrown, {
          en: "containerEnv should throw an error that names the missing required ConfigMap",
          zh: "必需的 ConfigMap 不存在时，containerEnv 应抛出含有其名称的错误",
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
      for (const protocol of ["tcp", "udp", "sctp"]) {
        expectLayer(
          t,
          { env: { API_PORT: `${protocol}://10.96.0.7:80`, WS_PORT: "oops" } },
          ["ws_port=oops (WS_PORT)"],
          ["service-link (API_PORT)"],
        );
      }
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
          en: 'The Services are "db" (headless), "web" (ports 443 and 53/UDP) and "api". The last two should each get variables for their own first port',
          zh: "Service 依次是 db（无头）、web（端口 443 和 53/UDP）和 api。web 和 api 都应按各自的第一个端口注入变量",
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
      en: "An empty or missing ConfigMap doesn't affect the sources after it",
      zh: "为空或不存在的 ConfigMap 不影响后面的来源",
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
        en: 'envFrom lists a missing optional ConfigMap with a prefix, a ConfigMap without data, and then the optional ConfigMap "prod", which exists. The first container should still get the variables from "prod" and from env',
        zh: "envFrom 依次是：带前缀但不存在的可选 ConfigMap、没有 data 的 ConfigMap，以及可选且存在的 prod。第一个容器仍应得到 prod 和 env 中的变量",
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
        en: 'A ConfigMap sets three ports to 1, and a later one sets WS_PORT to "". Then env sets API_PORT twice, first to 4 and then to "". The empty values should win',
        zh: '一个 ConfigMap 把三个端口都设为 1，后一个把 WS_PORT 设为 ""。env 再把 API_PORT 先后设为 4 和 ""。最终应以空值为准',
      }).toEqual({ API_PORT: "", WS_PORT: "", RPC_PORT: "1" });
    },
  );

  lab.test(
    "environment.not-a-link",
    {
      en: "Unrelated variables and other kinds of values don't produce a service-link warning",
      zh: "只有配置项自己的变量取值形如 tcp://… 时，才算 Service 注入的值",
    },
    (t) => {
      const link = "tcp://10.96.0.7:80";
      expectLayer(
        t,
        { env: { DB_PORT: link, MY_API_PORT: link, API_PORT_80_TCP: link, ws_port: "1" } },
        [],
      );
      for (const value of ["0", "tcp", "http://web:80", "xtcp://web:80"]) {
        expectLayer(
          t,
          { env: { WS_PORT: "", API_PORT: link, PROMETHEUS_PORT: value } },
          [`prometheus_port=${value} (PROMETHEUS_PORT)`],
          ["service-link (API_PORT)"],
        );
      }
    },
  );
}
