import type { NodeInfo, ServicePortInfo } from "../starter/service_info";
import { backend, node, Scene, servicePort } from "./scene";
import type { Builder, Context } from "./student";

const [here, there] = [backend("web-1", "node-1"), backend("web-2", "node-2")];
const loadBalancer = "198.51.100.5";

/** A node with all rules that the student's function makes for a port. */
function serving(t: Context, fields: Partial<ServicePortInfo>, on: NodeInfo = node): Scene {
  const scene = new Scene(t, [here, there], { on });
  const port = servicePort(fields);
  for (const [address, rules] of t.student.addresses.rulesByAddress(port, scene.endpoints, on))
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
      en: "A Service answers at its cluster IP, external IPs, load balancer IPs and node ports",
      zh: "Service 在集群 IP、外部 IP、负载均衡器 IP 和节点端口上都能访问",
    },
    (t) => {
      const scene = serving(t, {
        nodePort: 30080,
        externalIPs: ["192.0.2.9"],
        loadBalancerIPs: [loadBalancer],
      });
      t.expect([...scene.kernel.chains.keys()].sort(), {
        en: "Port 80, node port 30080, cluster IP 10.96.0.25, external IP 192.0.2.9, load balancer 198.51.100.5. The node's own addresses are 192.168.0.1 and 127.0.0.1",
        zh: "端口 80，节点端口 30080，集群 IP 10.96.0.25，外部 IP 192.0.2.9，负载均衡器 198.51.100.5。节点自己的地址是 192.168.0.1 和 127.0.0.1",
      }).toEqual([
        "TCP 10.96.0.25:80",
        "TCP 127.0.0.1:30080",
        "TCP 192.0.2.9:80",
        "TCP 192.168.0.1:30080",
        "TCP 198.51.100.5:80",
      ]);
      const plain = serving(t, {});
      t.expect([...plain.kernel.chains.keys()], {
        en: "A Service with nothing but a cluster IP. nodePort 0 means that there is none",
        zh: "只有集群 IP 的 Service。nodePort 为 0 表示没有节点端口",
      }).toEqual(["TCP 10.96.0.25:80"]);
    },
  );

  lab.test(
    "addresses.policies",
    {
      en: "Each traffic policy applies to its own addresses",
      zh: "两种流量策略各管各的地址",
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
        en: "internalPolicyLocal is true, externalPolicyLocal is false. What becomes of packets to each address",
        zh: "internalPolicyLocal 为 true，externalPolicyLocal 为 false。发往各个地址的包，结果如何",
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
      ] as const)
        t.expect(local.fate("client", ip, port), {
          en: `externalPolicyLocal is true, internalPolicyLocal is false, and the cluster IP is 10.96.0.25. A packet from outside the cluster to ${ip}:${port}`,
          zh: `externalPolicyLocal 为 true，internalPolicyLocal 为 false，集群 IP 是 10.96.0.25。从集群外发往 ${ip}:${port} 的包`,
        }).toBe(expected);
    },
  );

  lab.test(
    "addresses.node-port-addresses",
    {
      en: "Node ports answer only where the node's settings allow it",
      zh: "节点端口只在设置允许的地址上提供服务",
    },
    (t) => {
      const fields = { nodePort: 30080 };
      const wide = { ...node, addresses: ["192.168.0.1", "172.16.0.1", "127.0.0.1"] };
      const some = serving(t, fields, { ...wide, nodePortAddresses: ["172.16.0.0/12"] });
      t.expect(
        [some.fate("client", "172.16.0.1", 30080), some.fate("client", "192.168.0.1", 30080)],
        {
          en: "nodePortAddresses is 172.16.0.0/12. Packets to port 30080 of the node's addresses 172.16.0.1 and 192.168.0.1",
          zh: "nodePortAddresses 为 172.16.0.0/12。发往节点地址 172.16.0.1 和 192.168.0.1 的 30080 端口的包",
        },
      ).toEqual(["to web-1, web-2, masqueraded", "none"]);
      const off = serving(t, fields, { ...wide, localhostNodePorts: false });
      t.expect([off.fate("node-1", "127.0.0.1", 30080), off.fate("client", "192.168.0.1", 30080)], {
        en: "localhostNodePorts is false. Packets to port 30080 of 127.0.0.1 and of 192.168.0.1",
        zh: "localhostNodePorts 为 false。发往 127.0.0.1 和 192.168.0.1 的 30080 端口的包",
      }).toEqual(["none", "to web-1, web-2, masqueraded"]);
    },
  );

  lab.test(
    "addresses.families",
    {
      en: "The node's IPv4 addresses lead to IPv4 endpoints, its IPv6 addresses to IPv6 endpoints",
      zh: "节点的 IPv4 地址只通向 IPv4 端点，IPv6 地址只通向 IPv6 端点",
    },
    (t) => {
      const dual = { ...node, addresses: ["192.168.0.1", "fd00::1"] };
      const answersAt = (clusterIP: string) => addressesOf(t, { clusterIP, nodePort: 30080 }, dual);
      t.expect(
        { IPv4: answersAt("10.96.0.25"), IPv6: answersAt("fd00:96::a") },
        {
          en: "The node has the addresses 192.168.0.1 and fd00::1. A Service with both families comes as two ports, which share the node port 30080. The addresses of each",
          zh: "节点的地址是 192.168.0.1 和 fd00::1。双栈 Service 变成两个端口，共用节点端口 30080。两者各自的地址",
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
      en: "Source ranges keep others out, but only at the load balancer's address",
      zh: "来源范围之外的客户端被拦下，但只针对负载均衡器的地址",
    },
    (t) => {
      const fields = { nodePort: 30080, loadBalancerIPs: [loadBalancer] };
      const closed = serving(t, { ...fields, loadBalancerSourceRanges: ["203.0.113.128/25"] });
      t.expect([closed.fate("client", loadBalancer), closed.fate("client", "192.168.0.1", 30080)], {
        en: "Only 203.0.113.128/25 may use the load balancer. The client has 203.0.113.7: its packets to the load balancer's address and to the node port",
        zh: "只有 203.0.113.128/25 可以使用负载均衡器。客户端是 203.0.113.7：它发往负载均衡器地址和节点端口的包",
      }).toEqual(["drop", "to web-1, web-2, masqueraded"]);
      const open = serving(t, {
        ...fields,
        loadBalancerSourceRanges: ["192.0.2.0/24", "203.0.113.0/25"],
      });
      t.expect(open.fate("client", loadBalancer), {
        en: "192.0.2.0/24 and 203.0.113.0/25 may use it. The client 203.0.113.7 is in the second range",
        zh: "192.0.2.0/24 和 203.0.113.0/25 可以使用。客户端 203.0.113.7 在第二个范围内",
      }).toBe("to web-1, web-2, masqueraded");
    },
  );

  lab.test(
    "addresses.health-check",
    {
      en: "A load balancer can ask the node whether it has endpoints",
      zh: "负载均衡器可以询问节点上有没有端点",
    },
    (t) => {
      const scene = serving(t, {
        protocol: "UDP",
        loadBalancerIPs: [loadBalancer],
        externalPolicyLocal: true,
        healthCheckNodePort: 32000,
      });
      t.expect(scene.fate("client", "192.168.0.1", 32000), {
        en: "healthCheckNodePort is 32000. The load balancer asks over TCP, even for a UDP Service. kube-proxy itself answers, so the node has to accept the packet",
        zh: "healthCheckNodePort 为 32000。即使 Service 用的是 UDP，负载均衡器也通过 TCP 询问。由 kube-proxy 自己回答，所以节点要接收这个包",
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
        en: `The addresses of an IPv4 port with ${JSON.stringify(fields)}, on a node with ${on.addresses.join(", ")}`,
        zh: `IPv4 端口的配置是 ${JSON.stringify(fields)}，节点的地址是 ${on.addresses.join("、")}。得到的地址`,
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
      en: "A node port must pass both the range rule and the loopback rule",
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
      for (const [clusterIP, settings, expected] of cases)
        t.expect(
          addressesOf(
            t,
            { clusterIP, nodePort: 30080 },
            { ...node, addresses, ...settings },
          ).filter((key) => key.endsWith(":30080")),
          {
            en: `The node has ${addresses.join(", ")} and ${JSON.stringify(settings)}. Where the node port of the cluster IP ${clusterIP} answers`,
            zh: `节点的地址是 ${addresses.join("、")}，配置为 ${JSON.stringify(settings)}。集群 IP ${clusterIP} 的节点端口在哪些地址上提供服务`,
          },
        ).toEqual(expected.map((ip) => `TCP ${ip}:30080`));
    },
  );

  lab.test(
    "addresses.source-senders",
    {
      en: "Source ranges apply to every sender, at every load balancer IP",
      zh: "来源范围对所有来源、负载均衡器的每个 IP 都生效",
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
      ] as const)
        t.expect(scene.fate(from, to, 80, { source }), {
          en: `Only 203.0.113.7/32 may use the load balancer (198.51.100.5 and 198.51.100.50), and externalPolicyLocal is true. A packet from ${source} to ${to}`,
          zh: `只有 203.0.113.7/32 可以使用负载均衡器（198.51.100.5 和 198.51.100.50），externalPolicyLocal 为 true。从 ${source} 发往 ${to} 的包`,
        }).toBe(expected);
    },
  );
}
