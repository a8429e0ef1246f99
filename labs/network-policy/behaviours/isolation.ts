import { metaNamespaceKeyFunc } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { app, newPod, newPolicy, pods, without } from "../play/fixtures";
import { keyOf } from "../starter/firewall";
import { directions } from "../starter/objects";
import { allBut, reach } from "./reach";
import type { Builder } from "./student";

const closed = newPolicy("shop/closed", app("db"), { ingress: [] });
const open = newPolicy("shop/open", app("db"), { ingress: [{}] });

export function isolationTests(lab: Builder): void {
  lab.test(
    "isolation.no-policy",
    { en: "Without a policy, everybody can connect", zh: "没有策略时，谁都能连接" },
    (t) => {
      const network = reach(t, []);
      network.expectClients("shop/db", allBut("shop/db"));
      network.expectServers("shop/db", allBut("shop/db"));
    },
  );

  lab.test(
    "isolation.selected",
    {
      en: "A policy without rules isolates the pods that it selects",
      zh: "没有规则的策略会隔离它选中的 Pod",
    },
    (t) => {
      const network = reach(t, [closed]);
      network.expectClients("shop/db", []);
      network.expectClients("shop/web", allBut("shop/web"));
      const others = reach(t, [newPolicy("shop/others", without("app", "web"), { ingress: [] })]);
      others.expectClients("shop/db", []);
      others.expectClients("shop/web", allBut("shop/web"));
    },
  );

  lab.test(
    "isolation.namespace",
    { en: "A policy selects only pods of its own namespace", zh: "策略只选择本命名空间的 Pod" },
    (t) => {
      reach(t, [closed]).expectClients("pay/db", allBut("pay/db"));
      const bare = newPod("shop/bare", "10.0.2.7", undefined);
      const all = newPolicy("shop/all", {}, { policyTypes: ["Ingress"] });
      reach(t, [all], [...pods, bare]).expectServers("pay/api", [
        "pay/db",
        "kube-system/dns",
        "outside",
      ]);
    },
  );

  lab.test(
    "isolation.directions",
    {
      en: "`policyTypes` decides which directions are isolated",
      zh: "隔离哪些方向由 `policyTypes` 决定",
    },
    (t) => {
      const others = allBut("shop/db");
      for (const policyTypes of [["Ingress"], ["Egress"], ["Egress", "Ingress"]]) {
        const network = reach(t, [newPolicy("shop/db", app("db"), { policyTypes })]);
        network.expectClients("shop/db", policyTypes.includes("Ingress") ? [] : others);
        network.expectServers("shop/db", policyTypes.includes("Egress") ? [] : others);
      }
    },
  );

  lab.test(
    "isolation.policies",
    {
      en: "`isolatingPolicies` returns every policy that applies",
      zh: "`isolatingPolicies` 返回所有适用的策略",
    },
    (t) => {
      const policies = frozen([
        closed,
        newPolicy("shop/web", app("web"), { ingress: [], egress: [] }),
        newPolicy("pay/all", {}, { ingress: [], egress: [] }),
        newPolicy("shop/all", {}, { ingress: [], egress: [] }),
      ]);
      for (const direction of directions) {
        const found = t.student.compile.isolatingPolicies(pods[2]!, direction, policies);
        t.expect(found.map(metaNamespaceKeyFunc).sort(), {
          en: `shop/closed selects app=db for Ingress. shop/web selects app=web, and shop/all and pay/all select all pods, for both directions. The wrong policies isolate the pod shop/db for ${direction}.`,
          zh: `shop/closed 在 Ingress 方向选择 app=db；shop/web 选择 app=web，shop/all 和 pay/all 选择所有 Pod，这三条都包含两个方向。在 ${direction} 方向上隔离 Pod shop/db 的策略不对。`,
        }).toEqual(direction === "Ingress" ? ["shop/all", "shop/closed"] : ["shop/all"]);
      }
    },
  );

  lab.test(
    "isolation.no-deny",
    { en: "No policy can take away what another allows", zh: "一条策略放行的连接，别的策略收不回" },
    (t) => {
      for (const policies of [[open], [open, closed], [closed, open]])
        reach(t, policies).expectClients("shop/db", allBut("shop/db"));
    },
  );

  lab.test(
    "isolation.own-rules",
    {
      en: "A rule counts only for its policy's pods and directions",
      zh: "规则只对所属策略的 Pod 和方向有效",
    },
    (t) => {
      const web = newPolicy("shop/web", app("web"), { ingress: [{}] });
      const out = newPolicy("shop/out", app("db"), { policyTypes: ["Egress"], ingress: [{}] });
      reach(t, [closed, web, out]).expectClients("shop/db", []);
      const both = reach(t, [newPolicy("shop/db", app("db"), { ingress: [], egress: [{}] })]);
      both.expectClients("shop/db", []);
      both.expectServers("shop/db", allBut("shop/db"));
    },
  );

  lab.test(
    "isolation.own-node",
    { en: "A node has entries only for its own pods", zh: "节点只有本节点 Pod 的条目" },
    (t) => {
      const all = newPolicy("shop/all", {}, { ingress: [{}] });
      const { ruleSets } = reach(t, [all]);
      const local = { n1: ["10.0.1.1", "10.0.1.10"], n2: ["10.0.2.1"] };
      for (const [node, addresses] of Object.entries(local)) {
        const { isolated, rules } = ruleSets.get(node)!;
        t.expect([...new Set(isolated.map(keyOf))].sort(), {
          en: `The policy shop/all selects all pods of shop, and allows all ingress. ${node} isolates the wrong addresses.`,
          zh: `策略 shop/all 选中了 shop 里的所有 Pod，并放行全部入站连接。${node} 隔离的地址不对。`,
        }).toEqual(addresses.map((address) => `Ingress ${address}`));
        t.expect([...new Set(rules.map(({ address, policy }) => `${address} ${policy}`))].sort(), {
          en: `The policy shop/all selects all pods of shop, and allows all ingress. The rules on ${node} have the wrong \`address\` or \`policy\`.`,
          zh: `策略 shop/all 选中了 shop 里的所有 Pod，并放行全部入站连接。${node} 上规则的 \`address\` 或 \`policy\` 不对。`,
        }).toEqual(addresses.map((address) => `${address} shop/all`));
      }
    },
  );
}
