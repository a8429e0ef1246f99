import { app, named, newPolicy, podsOf, without } from "../play/fixtures";
import type { NetworkPolicyPeer } from "../starter/objects";
import { allBut, reach } from "./reach";
import type { Builder, Context } from "./student";

const finance = { matchLabels: { team: "finance" } };

function expectClients(t: Context, from: NetworkPolicyPeer[], expected: string[]): void {
  const policy = newPolicy("shop/db", app("db"), { ingress: [{ from }] });
  reach(t, [policy]).expectClients("shop/db", expected);
}

export function peersTests(lab: Builder): void {
  lab.test(
    "peers.pod-selector",
    {
      en: "A `podSelector` looks in the policy's namespace",
      zh: "`podSelector` 只在策略所在的命名空间里选择",
    },
    (t) => {
      expectClients(t, [podsOf("api")], ["shop/api"]);
      expectClients(t, [{ podSelector: {} }], ["shop/api", "shop/web"]);
      const other = newPolicy("pay/db", app("db"), { ingress: [{ from: [podsOf("api")] }] });
      reach(t, [other]).expectClients("pay/db", ["pay/api"]);
    },
  );

  lab.test(
    "peers.nobody",
    {
      en: "A selector that matches no pod allows nobody",
      zh: "选择器没有匹配的 Pod 时，谁也不放行",
    },
    (t) => {
      expectClients(t, [podsOf("backup")], []);
      expectClients(t, [], allBut("shop/db"));
    },
  );

  lab.test(
    "peers.namespace-selector",
    {
      en: "A `namespaceSelector` matches the labels of namespaces",
      zh: "`namespaceSelector` 匹配的是命名空间的标签",
    },
    (t) => {
      expectClients(t, [{ namespaceSelector: finance }], ["pay/api", "pay/db"]);
      expectClients(t, [{ namespaceSelector: app("api") }], []);
    },
  );

  lab.test(
    "peers.all-namespaces",
    {
      en: "An empty `namespaceSelector` means every pod, and only pods",
      zh: "空的 `namespaceSelector` 表示所有 Pod，但也仅限 Pod",
    },
    (t) => expectClients(t, [{ namespaceSelector: {} }], allBut("shop/db", "outside")),
  );

  lab.test(
    "peers.expressions",
    {
      en: "A selector with only `matchExpressions` is not empty",
      zh: "只有 `matchExpressions` 的选择器不是空选择器",
    },
    (t) => {
      const namespaceSelector = without("team", "retail");
      expectClients(t, [{ namespaceSelector }], ["kube-system/dns", "pay/api", "pay/db"]);
    },
  );

  lab.test(
    "peers.and",
    { en: "Both selectors of one peer must match", zh: "同一个对端里的两个选择器必须同时满足" },
    (t) => {
      expectClients(t, [{ namespaceSelector: finance, ...podsOf("api") }], ["pay/api"]);
      expectClients(t, [{ namespaceSelector: {}, ...podsOf("api") }], ["pay/api", "shop/api"]);
      const podSelector = without("app", "api");
      expectClients(
        t,
        [{ namespaceSelector: {}, podSelector }],
        ["kube-system/dns", "pay/db", "shop/web"],
      );
    },
  );

  lab.test(
    "peers.or",
    { en: "Peers, rules and policies add up", zh: "多个对端、规则和策略取并集" },
    (t) => {
      const pay = { namespaceSelector: finance };
      const api = podsOf("api");
      const expected = ["pay/api", "pay/db", "shop/api"];
      expectClients(t, [pay, api], expected);
      const ingress = [{ from: [pay] }, { from: [api] }];
      reach(t, [newPolicy("shop/db", app("db"), { ingress })]).expectClients("shop/db", expected);
      const two = ingress.map((rule, i) =>
        newPolicy(`shop/db-${i}`, app("db"), { ingress: [rule] }),
      );
      reach(t, two).expectClients("shop/db", expected);
    },
  );

  lab.test(
    "peers.ip-block",
    {
      en: "An `ipBlock` allows addresses, and `except` denies nothing",
      zh: "`ipBlock` 按地址放行，`except` 并不是拒绝",
    },
    (t) => {
      expectClients(t, [{ ipBlock: { cidr: "203.0.113.0/24" } }], ["outside"]);
      const ipBlock = { cidr: "0.0.0.0/0", except: ["10.0.2.0/24"] };
      expectClients(t, [{ ipBlock }], ["outside", "pay/api", "shop/web"]);
      expectClients(
        t,
        [{ ipBlock }, podsOf("api")],
        ["outside", "pay/api", "shop/api", "shop/web"],
      );
    },
  );

  lab.test(
    "peers.both-ends",
    { en: "Both ends must allow a connection", zh: "连接的两端都必须放行" },
    (t) => {
      const to = [{ namespaceSelector: named("pay") }];
      const out = newPolicy("shop/api", app("api"), { egress: [{ to }] });
      const db = newPolicy("shop/db", app("db"), { ingress: [{ from: [podsOf("api")] }] });
      reach(t, [out, db]).expectServers("shop/api", ["pay/api", "pay/db"]);
      const pay = newPolicy("pay/db", app("db"), { ingress: [{ from: [podsOf("api")] }] });
      reach(t, [out, db, pay]).expectServers("shop/api", ["pay/api"]);
    },
  );
}
