import { frozen } from "@/labs/world/testing/given";
import type { NodeInfo, ServicePortInfo } from "../starter/service_info";
import { backend, node, Scene, servicePort } from "./scene";
import type { Builder, Context } from "./student";

const here = backend("web-1", "node-1");
const there = backend("web-2", "node-2");
const loadBalancer = "198.51.100.5";

/** A node with all rules that the student's function makes for a port. */
function serving(t: Context, fields: Partial<ServicePortInfo>, on: NodeInfo = node): Scene {
  const scene = new Scene(t, [here, there], { on });
  const port = servicePort(fields);
  for (const [address, rules] of t.student.addresses.rulesByAddress(
    port,
    frozen(scene.endpoints),
    on,
  ))
    scene.rules(address, rules, port);
  return scene;
}

/** The sorted keys of the student's table. */
function addressesOf(t: Context, fields: Partial<ServicePortInfo>, on: NodeInfo): string[] {
  return [...t.student.addresses.rulesByAddress(servicePort(fields), [], on).keys()].sort();
}

export function addressTests(lab: Builder): void {
  lab.test(
    "addresses.all",
    {
      en: "A Service is reachable at its cluster IP, external IPs, load balancer IPs and node ports",
      zh: "Service 在集群 IP、外部 IP、负载均衡器 IP 和节点端口上都能访问",
    },
    (t) => {
      const scene = serving(t, {
        nodePort: 30080,
        externalIPs: ["192.0.2.9"],
        loadBalancerIPs: [loadBalancer],
      });
      t.expect([...scene.kernel.chains.keys()].sort(), {
        en: "The Service has port 80, node port 30080, cluster IP 10.96.0.25, external IP 192.0.2.9 and load balancer IP 198.51.100.5. The node's addresses are 192.168.0.1 and 127.0.0.1. rulesByAddress should have a key for each of these five addresses",
        zh: "Service 的端口为 80，节点端口为 30080，集群 IP 为 10.96.0.25，外部 IP 为 192.0.2.9，负载均衡器 IP 为 198.51.100.5。节点的地址是 192.168.0.1 和 127.0.0.1。rulesByAddress 应为这五个地址各生成一个键",
      }).toEqual([
        "TCP 10.96.0.25:80",
        "TCP 127.0.0.1:30080",
        "TCP 192.0.2.9:80",
        "TCP 192.168.0.1:30080",
        "TCP 198.51.100.5:80",
      ]);
      const plain = serving(t, {});
      t.expect([...plain.kernel.chains.keys()], {
        en: "The Service has only a cluster IP, so rulesByAddress should return one key. A nodePort of 0 means that there is no node port",
        zh: "Service 只有集群 IP，rulesByAddress 应只返回一个键。nodePort 为 0 表示没有节点端口",
      }).toEqual(["TCP 10.96.0.25:80"]);
    },
  );

  lab.test(
    "addresses.policies",
    {
      en: "The internal policy applies to the cluster IP, and the external policy to all other addresses",
      zh: "内部流量策略作用于集群 IP，外部流量策略作用于其他地址",
    },
    (t) => {
      const scene = serving(t, {
        nodePort: 30080,
        externalIPs: ["192.0.2.9"],
        loadBalancerIPs: [loadBalancer],
        internalPolicyLocal: true,
      });
      const fates = {
        "cluster IP": scene.fate("shop", "10.96.0.25"),
        "node port": scene.fate("client", "192.168.0.1", 30080),
        "external IP": scene.fate("client", "192.0.2.9"),
        "load balancer IP": scene.fate("client", loadBalancer),
      };
      t.expect(fates, {
        en: "internalPolicyLocal is true and externalPolicyLocal is false. Only packets to the cluster IP should be limited to the local endpoint web-1",
        zh: "internalPolicyLocal 为 true，externalPolicyLocal 为 false。只有发往集群 IP 的包才应限于本节点的端点 web-1",
      }).toEqual({
        "cluster IP": "to web-1",
        "node port": "to web-1, web-2, masqueraded",
        "external IP": "to web-1, web-2, masqueraded",
        "load balancer IP": "to web-1, web-2, masqueraded",
      });
      const local = serving(t, {
        nodePort: 30080,
        externalIPs: ["192.0.2.9"],
        loadBalancerIPs: [loadBalancer],
        externalPolicyLocal: true,
      });
      for (const [ip, port, expected] of [
        ["10.96.0.25", 80, "to web-1, web-2, masqueraded"],
        ["192.168.0.1", 30080, "to web-1"],
        ["192.0.2.9", 80, "to web-1"],
        [loadBalancer, 80, "to web-1"],
      ] as const) {
        t.expect(local.fate("client", ip, port), {
          en: `externalPolicyLocal is true, internalPolicyLocal is false, and the cluster IP is 10.96.0.25. A packet from outside the cluster to ${ip}:${port} was handled incorrectly`,
          zh: `externalPolicyLocal 为 true，internalPolicyLocal 为 false，集群 IP 是 10.96.0.25。从集群外发往 ${ip}:${port} 的包处理有误`,
        }).toBe(expected);
      }
    },
  );

  lab.test(
    "addresses.node-port-addresses",
    {
      en: "Node ports are served only on the addresses that the settings allow",
      zh: "节点端口只在配置允许的地址上开放",
    },
    (t) => {
      const fields = { nodePort: 30080 };
      const wide = { ...node, addresses: ["192.168.0.1", "172.16.0.1", "127.0.0.1"] };
      const some = serving(t, fields, { ...wide, nodePortAddresses: ["172.16.0.0/12"] });
      t.expect(
        {
          "172.16.0.1": some.fate("client", "172.16.0.1", 30080),
          "192.168.0.1": some.fate("client", "192.168.0.1", 30080),
        },
        {
          en: "nodePortAddresses is 172.16.0.0/12. The node port should work on 172.16.0.1, and have no rules on 192.168.0.1",
          zh: "nodePortAddresses 为 172.16.0.0/12。节点端口应在 172.16.0.1 上可用，在 192.168.0.1 上则不应有规则",
        },
      ).toEqual({ "172.16.0.1": "to web-1, web-2, masqueraded", "192.168.0.1": "none" });
      const off = serving(t, fields, { ...wide, localhostNodePorts: false });
      t.expect(
        {
          "127.0.0.1": off.fate("node-1", "127.0.0.1", 30080),
          "192.168.0.1": off.fate("client", "192.168.0.1", 30080),
        },
        {
          en: "localhostNodePorts is false. The node port should have no rules on 127.0.0.1, and still work on 192.168.0.1",
          zh: "localhostNodePorts 为 false。节点端口在 127.0.0.1 上不应有规则，在 192.168.0.1 上应照常可用",
        },
      ).toEqual({ "127.0.0.1": "none", "192.168.0.1": "to web-1, web-2, masqueraded" });
    },
  );

  lab.test(
    "addresses.families",
    {
      en: "A node port uses only node addresses of the Service port's IP family",
      zh: "节点端口只使用与 Service 端口同一地址族的节点地址",
    },
    (t) => {
      const dual = { ...node, addresses: ["192.168.0.1", "fd00::1"] };
      const answersAt = (clusterIP: string) => addressesOf(t, { clusterIP, nodePort: 30080 }, dual);
      t.expect(
        { IPv4: answersAt("10.96.0.25"), IPv6: answersAt("fd00:96::a") },
        {
          en: "The node has the addresses 192.168.0.1 and fd00::1. A dual-stack Service has one port for each IP family, both with node port 30080. Each should get only the addresses of its own family",
          zh: "节点的地址是 192.168.0.1 和 fd00::1。双栈 Service 的每个地址族各有一个端口，节点端口都是 30080。每个端口应只使用同族的地址",
        },
      ).toEqual({
        IPv4: ["TCP 10.96.0.25:80", "TCP 192.168.0.1:30080"],
        IPv6: ["TCP [fd00:96::a]:80", "TCP [fd00::1]:30080"],
      });
    },
  );

  lab.test(
    "addresses.source-ranges",
    {
      en: "Source ranges restrict only the load balancer IPs",
      zh: "源地址范围只限制负载均衡器 IP",
    },
    (t) => {
      const fields = { nodePort: 30080, loadBalancerIPs: [loadBalancer] };
      const closed = serving(t, { ...fields, loadBalancerSourceRanges: ["203.0.113.128/25"] });
      t.expect(
        {
          "load balancer IP": closed.fate("client", loadBalancer),
          "node port": closed.fate("client", "192.168.0.1", 30080),
        },
        {
          en: "Only clients in 203.0.113.128/25 may use the load balancer, and the client is 203.0.113.7. Its packet to the load balancer IP should be dropped, but its packet to the node port should be forwarded",
          zh: "只有 203.0.113.128/25 可以访问负载均衡器，而客户端是 203.0.113.7。它发往负载均衡器 IP 的包应被丢弃，发往节点端口的包应照常转发",
        },
      ).toEqual({ "load balancer IP": "drop", "node port": "to web-1, web-2, masqueraded" });
      const open = serving(t, {
        ...fields,
        loadBalancerSourceRanges: ["192.0.2.0/24", "203.0.113.0/25"],
      });
      t.expect(open.fate("client", loadBalancer), {
        en: "The source ranges are 192.0.2.0/24 and 203.0.113.0/25. The client 203.0.113.7 is in the second range, so its packet should be forwarded",
        zh: "源地址范围是 192.0.2.0/24 和 203.0.113.0/25。客户端 203.0.113.7 在第二个网段内，它的包应被转发",
      }).toBe("to web-1, web-2, masqueraded");
    },
  );

  lab.test(
    "addresses.health-check",
    {
      en: "The node accepts load balancer health checks over TCP",
      zh: "节点接受负载均衡器的 TCP 健康检查",
    },
    (t) => {
      const scene = serving(t, {
        protocol: "UDP",
        loadBalancerIPs: [loadBalancer],
        externalPolicyLocal: true,
        healthCheckNodePort: 32000,
      });
      t.expect(scene.fate("client", "192.168.0.1", 32000), {
        en: "healthCheckNodePort is 32000. Health checks use TCP, even for a UDP Service. kube-proxy responds to health checks itself, so the node should accept the packet",
        zh: "healthCheckNodePort 为 32000。即使 Service 使用 UDP，健康检查也走 TCP。健康检查由 kube-proxy 自己响应，所以节点应接收这个包",
      }).toBe("accept");
    },
  );

  lab.test(
    "addresses.several",
    {
      en: "Every IP address gets an entry, with the port's protocol",
      zh: "每个 IP 地址都有自己的条目，协议与端口一致",
    },
    (t) => {
      const fields = {
        protocol: "UDP",
        port: 53,
        nodePort: 30053,
        healthCheckNodePort: 32000,
        externalPolicyLocal: true,
        externalIPs: ["192.0.2.90", "192.0.2.9", "10.96.0.2"],
        loadBalancerIPs: ["198.51.100.5", "198.51.100.50"],
      } as const;
      const on = { ...node, addresses: ["192.168.0.1", "fd00::1", "192.168.0.10"] };
      t.expect(addressesOf(t, fields, on), {
        en: `rulesByAddress returned the wrong keys for an IPv4 port with ${JSON.stringify(fields)}, on a node with the addresses ${on.addresses.join(", ")}`,
        zh: `IPv4 端口的配置是 ${JSON.stringify(fields)}，节点的地址是 ${on.addresses.join("、")}。rulesByAddress 返回的键不正确`,
      }).toEqual([
        "TCP 192.168.0.10:32000",
        "TCP 192.168.0.1:32000",
        "UDP 10.96.0.25:53",
        "UDP 10.96.0.2:53",
        "UDP 192.0.2.90:53",
        "UDP 192.0.2.9:53",
        "UDP 192.168.0.10:30053",
        "UDP 192.168.0.1:30053",
        "UDP 198.51.100.50:53",
        "UDP 198.51.100.5:53",
      ]);
    },
  );

  lab.test(
    "addresses.node-port-rules",
    {
      en: "A node port is served on an address only if both nodePortAddresses and the loopback rules allow it",
      zh: "节点端口要同时满足地址范围和回环地址两条规则",
    },
    (t) => {
      const addresses = [
        "192.168.1.1",
        "192.168.1.10",
        "192.168.10.1",
        "127.0.0.1",
        "::1",
        "fd00::1",
      ];
      const cases: [clusterIP: string, settings: Partial<NodeInfo>, expected: string[]][] = [
        ["fd00:96::a", { localhostNodePorts: true }, ["[fd00::1]"]],
        ["fd00:96::a", { localhostNodePorts: false }, ["[fd00::1]"]],
        ["fd00:96::a", { nodePortAddresses: ["::/0"] }, ["[fd00::1]"]],
        [
          "10.96.0.25",
          { nodePortAddresses: ["192.168.1.1"], localhostNodePorts: true },
          ["192.168.1.1"],
        ],
        ["10.96.0.25", { nodePortAddresses: ["192.168.1.10/32"] }, ["192.168.1.10"]],
        [
          "10.96.0.25",
          { nodePortAddresses: ["127.0.0.0/8", "192.168.1.0/24"], localhostNodePorts: false },
          ["192.168.1.10", "192.168.1.1"],
        ],
        [
          "10.96.0.25",
          { nodePortAddresses: ["192.168.10.0/24", "127.0.0.0/8"], localhostNodePorts: true },
          ["127.0.0.1", "192.168.10.1"],
        ],
        ["10.96.0.25", { nodePortAddresses: ["172.16.0.0/12"] }, []],
      ];
      for (const [clusterIP, settings, expected] of cases) {
        t.expect(
          addressesOf(
            t,
            { clusterIP, nodePort: 30080 },
            { ...node, addresses, ...settings },
          ).filter((key) => key.endsWith(":30080")),
          {
            en: `The node port for the cluster IP ${clusterIP} is served on the wrong addresses. The node's addresses are ${addresses.join(", ")}, and its settings are ${JSON.stringify(settings)}`,
            zh: `节点的地址是 ${addresses.join("、")}，配置为 ${JSON.stringify(settings)}。集群 IP ${clusterIP} 对应的节点端口开放在了错误的地址上`,
          },
        ).toEqual(expected.map((ip) => `TCP ${ip}:30080`));
      }
    },
  );

  lab.test(
    "addresses.source-senders",
    {
      en: "Source ranges apply to every client, at every load balancer IP",
      zh: "源地址范围对所有客户端、每个负载均衡器 IP 都生效",
    },
    (t) => {
      const scene = serving(t, {
        externalIPs: ["192.0.2.9"],
        loadBalancerIPs: [loadBalancer, "198.51.100.50"],
        loadBalancerSourceRanges: ["203.0.113.7/32"],
        externalPolicyLocal: true,
      });
      for (const [from, source, to, expected] of [
        ["client", "203.0.113.7", "198.51.100.50", "to web-1"],
        ["client", "203.0.113.70", "198.51.100.50", "drop"],
        ["client", "203.0.113.70", "192.0.2.9", "to web-1"],
        ["shop", "10.244.1.99", "10.96.0.25", "to web-1, web-2"],
        ["shop", "10.244.1.99", loadBalancer, "drop"],
        ["node-1", "192.168.0.1", loadBalancer, "drop"],
        ["client", loadBalancer, loadBalancer, "drop"],
      ] as const) {
        t.expect(scene.fate(from, to, 80, { source }), {
          en: `Only 203.0.113.7/32 may use the load balancer IPs 198.51.100.5 and 198.51.100.50, and externalPolicyLocal is true. A packet from ${source} to ${to} was handled incorrectly`,
          zh: `只有 203.0.113.7/32 可以访问负载均衡器 IP 198.51.100.5 和 198.51.100.50，externalPolicyLocal 为 true。从 ${source} 发往 ${to} 的包处理有误`,
        }).toBe(expected);
      }
    },
  );
}
