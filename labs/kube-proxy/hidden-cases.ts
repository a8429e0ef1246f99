import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { Connections } from "./behaviours/affinity";
import { serving } from "./behaviours/policies";
import { ProxiedNode, inNamespace, service, slice } from "./behaviours/proxied-node";
import { Scene, backend, node, servicePort, type Backend } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import type { ServicePortInfo } from "./starter/service_info";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "endpoints",
    {
      en: "The right endpoints are chosen on another node",
      zh: "在另一个节点上同样能选出正确的端点",
    },
    (t, same) => {
      const { usableEndpoints, localEndpoints, clusterEndpoints } = t.student.endpoints;
      const scene = new Scene(t, [
        backend("db-4", "node-7", "ready", { zoneHints: ["east"] }),
        backend("db-5", "node-8", "ready", { zoneHints: ["west"] }),
        backend("db-6", "node-9", "ending", { isLocal: true }),
        backend("db-7", "node-8", "ready", { zoneHints: ["north", "west"] }),
        backend("db-8", "node-9", "ended", { isLocal: true }),
      ]);
      same(scene.names(usableEndpoints(scene.endpoints)), ["db-4", "db-5", "db-7"]);
      same(scene.names(localEndpoints(scene.endpoints)), ["db-6"]);
      same(
        ["west", "south"].map((zone) =>
          scene.names(clusterEndpoints(scene.endpoints, { ...node, name: "node-9", zone })),
        ),
        [
          ["db-5", "db-7"],
          ["db-4", "db-5", "db-7"],
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "affinity",
    {
      en: "Other clients keep their endpoints for another timeout",
      zh: "换用其他客户端和超时时间，会话保持依然有效",
    },
    (t, same) => {
      const connections = new Connections(
        t,
        [4, 5, 6, 7].map((i) => backend(`db-${i}`, "node-7")),
      );
      const { sim, endpoints } = connections.scene;
      const port = servicePort({ name: "shop/db:sql", affinityTimeout: 73_000 });
      // With 30 clients, a result that depends on chance alone is too unlikely to matter.
      const round = (after: number) => {
        sim.advanceSync(after);
        return Array.from({ length: 30 }, (_, i) =>
          connections.choose(port, `198.18.4.${i + 1}`, endpoints),
        ).join();
      };
      const first = round(0);
      same(
        [72_000, 72_000, 74_000].map((after) => round(after) === first),
        [true, true, false],
      );
    },
  );

  hiddenCase(
    lab,
    "policies",
    {
      en: "The traffic policies apply to other endpoints and networks",
      zh: "流量策略同样适用于其他端点和网段",
    },
    (t, same) => {
      const loadBalancer = "198.51.100.5";
      const backends = [
        backend("db-4", "node-1"),
        backend("db-5", "node-7"),
        backend("db-6", "node-8"),
      ];
      // On this node, the address of the pod shop is outside the pod network, and the client's is inside.
      const on = { ...node, podCIDRs: ["203.0.113.0/26"] };
      const fatesAt = (ip: string, fields: Partial<ServicePortInfo>) =>
        ["shop", "client"].map((from) => serving(t, fields, backends, on).fate(from, ip));
      same(fatesAt("10.96.0.25", {}), ["to db-4, db-5, db-6, masqueraded", "to db-4, db-5, db-6"]);
      same(fatesAt(loadBalancer, { loadBalancerIPs: [loadBalancer], externalPolicyLocal: true }), [
        "to db-4",
        "to db-4, db-5, db-6",
      ]);
    },
  );

  hiddenCase(
    lab,
    "addresses",
    {
      en: "rulesByAddress lists the addresses of another Service",
      zh: "rulesByAddress 能列出另一个 Service 的地址",
    },
    (t, same) => {
      const port = servicePort({
        protocol: "UDP",
        clusterIP: "10.100.4.21",
        port: 514,
        nodePort: 31514,
        healthCheckNodePort: 32700,
        externalIPs: ["198.18.0.3"],
      });
      same(
        [
          ...t.student.addresses
            .rulesByAddress(port, [], { ...node, addresses: ["172.31.5.9"] })
            .keys(),
        ].sort(),
        [
          "TCP 172.31.5.9:32700",
          "UDP 10.100.4.21:514",
          "UDP 172.31.5.9:31514",
          "UDP 198.18.0.3:514",
        ],
      );
    },
  );

  hiddenCase(
    lab,
    "install",
    {
      en: "The Proxier installs the rules of other Services",
      zh: "Proxier 能为其他 Service 写入规则",
    },
    (t, same) => {
      const db4 = backend("db-4", "node-7");
      const proxied = new ProxiedNode(t, [db4]);
      const fates = () =>
        ["10.100.4.21", "10.100.4.22"].map((ip) => proxied.scene.fate("shop", ip));
      proxied.hear(service("ledger", "10.100.4.21"), service("wiki", "10.100.4.22")).sync();
      same(fates(), ["reject", "reject"]);
      proxied.hear(service("ledger", "10.100.4.22"), slice("ledger-x", "ledger", [db4]));
      proxied.loses("Service", "wiki").sync();
      same(fates(), ["none", "to db-4"]);
    },
  );

  hiddenCase(
    lab,
    { stage: "writes", name: "updates" },
    {
      en: "The Proxier follows the changes to other Services",
      zh: "Proxier 能跟随其他 Service 的变化",
    },
    (t, same) => {
      const db4 = backend("db-4", "node-7");
      const db5 = backend("db-5", "node-8");
      const proxied = new ProxiedNode(t, [db4, db5]);
      const ledger = (backends: Backend[]) =>
        inNamespace("bank", slice("ledger-x", "ledger", backends));
      proxied
        .hear(
          inNamespace("bank", service("ledger", "10.100.4.21")),
          service("wiki", "10.100.4.22"),
          ledger([db4]),
        )
        .sync();
      const writes = proxied
        .hear(ledger([db4, db5]))
        .loses("Service", "wiki")
        .sync();
      same(
        { writes: writes.sort(), fate: proxied.scene.fate("shop", "10.100.4.21") },
        { writes: ["delete TCP 10.100.4.22:80", "set TCP 10.100.4.21:80"], fate: "to db-4, db-5" },
      );
    },
  );

  hiddenCase(
    lab,
    { stage: "updates", name: "flows" },
    {
      en: "The Proxier deletes the stale UDP flows of another Service",
      zh: "Proxier 能删除另一个 Service 失效的 UDP 连接",
    },
    (t, same) => {
      const db4 = backend("db-4", "node-7");
      const db5 = backend("db-5", "node-8");
      const proxied = new ProxiedNode(t, [db4, db5]);
      const ports = [{ name: "dns", port: 514, protocol: "UDP" as const }];
      const packet = { protocol: "UDP", sourcePort: 40514 } as const;
      const reached = () =>
        proxied.scene.connect("shop", "10.100.4.21", 514, packet).flow.endpoint?.ip;
      proxied
        .hear(service("logs", "10.100.4.21", { ports }), slice("logs-x", "logs", [db4]))
        .sync();
      same(reached(), db4.endpoint.ip);
      proxied.hear(slice("logs-x", "logs", [db5])).sync();
      same(reached(), db5.endpoint.ip);
    },
  );
}
