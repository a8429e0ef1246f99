import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { newGateway, newListener, newNamespace, newParent, newRoute } from "../play/fixtures";
import { newGrant, newRule, newSnapshot } from "../play/fixtures";
import type { HTTPRoute, Listener } from "../starter/api";
import type { Snapshot } from "../starter/model";
import { gatewayGroup, keyOf } from "../starter/objects";
import type { Builder, Context, Modules } from "./student";

/** The result for a route's first reference, such as `infra/public Accepted [http]`. */
export function attachment({ attach }: Modules, route: HTTPRoute, snapshot: Snapshot) {
  const result = attach.attach(frozen(route), route.spec.parentRefs![0]!, snapshot);
  const names = result?.listeners.map(({ name }) => name).sort();
  return result && `${keyOf(result.gateway)} ${result.reason} [${names!.join(", ")}]`;
}

const withListeners = (...listeners: Listener[]) =>
  newSnapshot({
    gateways: [newGateway("infra/public", ...listeners)],
    namespaces: [
      newNamespace("infra", { edge: "yes" }),
      newNamespace("shop", { edge: "yes", team: "sales" }),
      newNamespace("lab", { edge: "no" }),
    ],
    // A grant is for backends and certificates. It never lets a route attach.
    grants: [newGrant("infra", "shop"), newGrant("infra", "lab")],
  });

function expectResult(
  t: Context,
  route: HTTPRoute,
  snapshot: Snapshot,
  story: Text,
  expected?: string,
) {
  t.expect(attachment(t.student, route, snapshot), {
    en: `${story.en} \`attach\` returned the wrong Gateway, reason or listeners.`,
    zh: `${story.zh}\`attach\` 返回的 Gateway、原因或监听器不对。`,
  }).toBe(expected);
}

const via = (parent: string, more = {}, hostnames?: string[]) =>
  newRoute("shop/web", ["/"], {
    parents: [newParent(parent, more)],
    ...(hostnames && { hostnames }),
  });

export function attachTests(lab: Builder): void {
  lab.test(
    "attach.parent",
    { en: "A reference names one Gateway", zh: "一个引用只指向一个 Gateway" },
    (t) => {
      const keys = ["infra/public", "shop/public", "infra/private"];
      const snapshot = newSnapshot({
        gateways: keys.map((key) => newGateway(key, newListener("http"))),
      });
      const cases: [string, object, string?][] = [
        ["infra/public", {}, "infra/public Accepted [http]"],
        ["infra/private", {}, "infra/private Accepted [http]"],
        ["public", {}, "shop/public Accepted [http]"],
        ["private", {}],
        ["infra/unknown", {}],
        ["infra/public", { kind: "ListenerSet" }],
        ["infra/public", { group: "networking.istio.io" }],
      ];
      for (const [parent, more, expected] of cases) {
        const ref = [parent, ...Object.entries(more).map((pair) => pair.join(" "))].join(", ");
        const story = {
          en: `The Gateways are ${keys.join(", ")}. A route in shop refers to: ${ref}.`,
          zh: `现有的 Gateway 是 ${keys.join("、")}。shop 里的路由引用了：${ref}。`,
        };
        expectResult(t, via(parent, more), snapshot, story, expected);
      }
    },
  );

  lab.test(
    "attach.section",
    { en: "A reference can choose its listeners", zh: "引用可以指定监听器" },
    (t) => {
      const snapshot = withListeners(
        newListener("a"),
        newListener("b", "All", { hostname: "b.example" }),
        newListener("c", "All", { port: 8080 }),
      );
      const cases: [object, string][] = [
        [{}, "Accepted [a, b, c]"],
        [{ sectionName: "b" }, "Accepted [b]"],
        [{ port: 80 }, "Accepted [a, b]"],
        [{ sectionName: "d" }, "NoMatchingParent []"],
        [{ sectionName: "c", port: 80 }, "NoMatchingParent []"],
      ];
      for (const [more, expected] of cases) {
        const story = {
          en: `The listeners a and b have port 80, and c has 8080. The reference has ${JSON.stringify(more)}.`,
          zh: `监听器 a 和 b 使用端口 80，c 使用 8080。引用里写着 ${JSON.stringify(more)}。`,
        };
        expectResult(
          t,
          via("infra/public", more, ["b.example"]),
          snapshot,
          story,
          `infra/public ${expected}`,
        );
      }
    },
  );

  lab.test(
    "attach.same",
    { en: "By default, other namespaces are refused", zh: "默认拒绝其他命名空间" },
    (t) => {
      const snapshot = withListeners(newListener("http", "Same"));
      for (const [key, expected] of [
        ["infra/web", "Accepted [http]"],
        ["shop/web", "NotAllowedByListeners []"],
      ] as const) {
        const story = {
          en: `The listener of infra/public has \`from: Same\`, and the route is ${key}.`,
          zh: `infra/public 的监听器设置了 \`from: Same\`，路由是 ${key}。`,
        };
        expectResult(t, newRoute(key), snapshot, story, `infra/public ${expected}`);
      }
    },
  );

  lab.test(
    "attach.selector",
    { en: "A selector looks at the route's namespace", zh: "选择器看的是路由所在的命名空间" },
    (t) => {
      const snapshot = withListeners(
        newListener("edge", { matchLabels: { edge: "yes" } }),
        newListener("teams", { matchExpressions: [{ key: "team", operator: "Exists" }] }),
      );
      for (const [namespace, labels, expected] of [
        ["shop", "edge=yes, team=sales", "Accepted [edge, teams]"],
        ["infra", "edge=yes", "Accepted [edge]"],
        ["lab", "edge=no", "NotAllowedByListeners []"],
        ["new", "", "NotAllowedByListeners []"],
      ]) {
        const route = newRoute(`${namespace}/web`);
        route.metadata.labels = { edge: "yes" };
        const story = {
          en: `The listener edge selects edge=yes, and teams selects any value of team. The route has the label edge=yes, and its namespace ${namespace} has {${labels}}.`,
          zh: `监听器 edge 选择 edge=yes，teams 选择带有 team 标签的命名空间。路由自己带着 edge=yes，它所在的命名空间 ${namespace} 的标签是 {${labels}}。`,
        };
        expectResult(t, route, snapshot, story, `infra/public ${expected}`);
      }
    },
  );

  lab.test(
    "attach.kinds",
    { en: "A listener may take no HTTPRoutes", zh: "监听器可能不接受 HTTPRoute" },
    (t) => {
      const kinds = [{ group: gatewayGroup, kind: "GRPCRoute" }];
      const snapshot = withListeners(
        newListener("tcp", "All", { protocol: "TCP", port: 5432 }),
        newListener("grpc", "All", { allowedRoutes: { namespaces: { from: "All" }, kinds } }),
      );
      const story = {
        en: "One listener speaks TCP, and the other allows only GRPCRoutes.",
        zh: "一个监听器使用 TCP，另一个只允许 GRPCRoute。",
      };
      expectResult(
        t,
        via("infra/public"),
        snapshot,
        story,
        "infra/public NotAllowedByListeners []",
      );
    },
  );

  lab.test(
    "attach.hostnames",
    { en: "The hostnames must overlap", zh: "主机名必须有交集" },
    (t) => {
      const snapshot = withListeners(
        newListener("one", "All", { hostname: "www.shop.example" }),
        newListener("any", "All", { hostname: "*.shop.example" }),
      );
      const cases: [string[], string][] = [
        [["www.shop.example"], "Accepted [any, one]"],
        [["other.example", "a.b.shop.example"], "Accepted [any]"],
        [["shop.example"], "NoMatchingListenerHostname []"],
        [["*.example"], "Accepted [any, one]"],
        [[], "Accepted [any, one]"],
      ];
      for (const [hostnames, expected] of cases) {
        const story = {
          en: `The listener one serves www.shop.example, and any serves *.shop.example. The route's hostnames are [${hostnames.join(", ")}].`,
          zh: `监听器 one 服务 www.shop.example，any 服务 *.shop.example。路由的主机名是 [${hostnames.join(", ")}]。`,
        };
        expectResult(
          t,
          via("infra/public", {}, hostnames),
          snapshot,
          story,
          `infra/public ${expected}`,
        );
      }
    },
  );

  lab.test(
    "attach.one-listener",
    { en: "One listener must pass all checks", zh: "必须由同一个监听器通过全部检查" },
    (t) => {
      const snapshot = withListeners(
        newListener("admin", "Same", { hostname: "admin.example" }),
        newListener("shop", "All", { hostname: "shop.example" }),
      );
      const cases: [string, string, string][] = [
        ["infra/public", "*.example", "Accepted [shop]"],
        ["infra/public", "admin.example", "NoMatchingListenerHostname []"],
        ["infra/public#admin", "shop.example", "NotAllowedByListeners []"],
      ];
      for (const [parent, hostname, expected] of cases) {
        const story = {
          en: `The listener admin (admin.example) allows only its own namespace, and shop (shop.example) allows all. A route in shop asks ${parent} for ${hostname}.`,
          zh: `监听器 admin（admin.example）只允许自己的命名空间，shop（shop.example）允许所有命名空间。shop 里的路由向 ${parent} 申请 ${hostname}。`,
        };
        expectResult(t, via(parent, {}, [hostname]), snapshot, story, `infra/public ${expected}`);
      }
    },
  );

  lab.test(
    "attach.unsupported",
    { en: "A missing feature is reported, not ignored", zh: "不支持的功能要报告，不能忽略" },
    (t) => {
      const rules = ["/", { ...newRule("/admin"), filters: [{ type: "ExtensionRef" }] }];
      for (const [hostname, expected] of [
        ["shop.example", "UnsupportedValue []"],
        ["other.example", "NoMatchingListenerHostname []"],
      ] as const) {
        const story = {
          en: `A route for shop.example uses a filter that our proxy lacks. The listener serves ${hostname}.`,
          zh: `shop.example 的路由用到了代理不支持的过滤器。监听器服务的是 ${hostname}。`,
        };
        const snapshot = withListeners(newListener("http", "All", { hostname }));
        const route = newRoute("shop/web", rules, { hostnames: ["shop.example"] });
        expectResult(t, route, snapshot, story, `infra/public ${expected}`);
      }
    },
  );
}
