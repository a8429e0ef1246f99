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
      const answersAt = (clusterIP: string) =>
        [
          ...t.student.addresses
            .rulesByAddress(servicePort({ clusterIP, nodePort: 30080 }), [], dual)
            .keys(),
        ].sort();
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
}
