import type { ServiceSpec } from "@reconcile/api";
import { endpointKey } from "../starter/service_info";
import { clusterIP, ProxiedNode, service, slice, web1, web2, web3 } from "./proxied-node";
import { backend } from "./scene";
import type { Builder } from "./student";

const dns = { name: "dns", port: 53, protocol: "UDP" } as const;
const dnsService = (name = "dns", ip = clusterIP, spec: Partial<ServiceSpec> = {}) =>
  service(name, ip, { ports: [dns], ...spec });

function query({ scene }: ProxiedNode, to = clusterIP, port = 53, sourcePort = 5000): void {
  scene.connect("shop", to, port, { protocol: "UDP", sourcePort });
}

/** The flows that the kernel remembers and forwards, such as `UDP 10.96.0.25:53 → 10.244.1.1:5353`. */
function flowsOf(proxied: ProxiedNode): string[] {
  return proxied
    .flows()
    .flatMap(({ address, endpoint }) => (endpoint ? `${address} → ${endpointKey(endpoint)}` : []))
    .sort();
}

export function flowTests(lab: Builder): void {
  lab.test(
    "updates.udp",
    {
      en: "UDP packets are no longer sent to a pod that is gone",
      zh: "UDP 包不会继续发往已经消失的 Pod",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const ports = [
        { name: "http", port: 80 },
        { name: "dns", port: 53, protocol: "UDP" as const },
      ];
      proxied.hear(service("web", clusterIP, { ports }), slice("web-a", "web", [web1])).sync();
      const { scene } = proxied;
      const reached = (protocol: "TCP" | "UDP") => {
        const port = protocol === "UDP" ? 53 : 80;
        const { flow } = scene.connect("shop", clusterIP, port, { protocol, sourcePort: 5000 });
        return scene.nameOf(flow.endpoint?.ip ?? flow.verdict);
      };
      reached("UDP");
      reached("TCP");
      const ending = backend("web-1", "node-1", "ending");
      scene.become("web-1", "ending");
      proxied.hear(slice("web-a", "web", [ending, web2])).sync();
      t.expect(reached("UDP"), {
        en: "A client sends all its DNS queries from one port, so the kernel treats them as one flow. Its endpoint web-1 is terminating but still serving, so the next query should still go there",
        zh: "客户端的 DNS 查询都从同一个端口发出，内核把它们视为同一条连接。它的端点 web-1 正在终止但仍能服务，所以下一个查询仍应发往 web-1",
      }).toBe("web-1");
      scene.become("web-1", "gone");
      proxied.hear(slice("web-a", "web", [web2])).sync();
      t.expect(reached("UDP"), {
        en: "web-1 is gone, so the next DNS query should go to web-2. The kernel does not check the rules again for a tracked flow, so the stale flow has to be deleted",
        zh: "web-1 已消失，下一个 DNS 查询应发往 web-2。内核不会为已跟踪的连接重新匹配规则，所以必须删除失效的连接",
      }).toBe("web-2");
      t.expect(reached("TCP"), {
        en: "The TCP flow to web-1 should not be deleted. TCP detects a broken connection on its own",
        zh: "到 web-1 的 TCP 连接不应删除，TCP 自己能发现连接中断",
      }).toBe("web-1");
    },
  );

  lab.test(
    "updates.udp-serving",
    {
      en: "A UDP flow is deleted when its endpoint stops serving and another endpoint is available",
      zh: "端点不再服务、且另有端点能服务时，才删除 UDP 连接",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      // The kernel also remembers this packet, which met no rule and has no endpoint.
      query(proxied, clusterIP, 53, 4999);
      proxied.hear(dnsService(), slice("dns-a", "dns", [web1])).sync();
      query(proxied);
      const ended = backend("web-1", "node-1", "ended");
      proxied.hear(slice("dns-a", "dns", [ended, backend("web-2", "node-2", "not ready")])).sync();
      t.expect(flowsOf(proxied), {
        en: "The flow's endpoint web-1 stopped serving, but no other endpoint is serving either. The sync should keep the flow",
        zh: "连接的端点 web-1 不再服务，但其他端点也都不能服务。同步时应保留这条连接",
      }).toEqual(["UDP 10.96.0.25:53 → 10.244.1.1:5353"]);
      proxied.hear(slice("dns-a", "dns", [ended, backend("web-2", "node-2", "ending")])).sync();
      t.expect(flowsOf(proxied), {
        en: "The flow's endpoint web-1 is still in the slice but no longer serving, and web-2 is terminating but serving. The sync should delete the flow",
        zh: "连接的端点 web-1 还在 EndpointSlice 里，但已不能服务；web-2 正在终止但仍能服务。同步时应删除这条连接",
      }).toEqual([]);
    },
  );

  lab.test(
    "updates.udp-all",
    {
      en: "Stale UDP flows are deleted at all addresses of all changed Services",
      zh: "Service 变化后，它的每个地址上失效的 UDP 连接都会被删除",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const exposed = {
        ports: [
          { name: "http", port: 53 },
          { ...dns, nodePort: 30053 },
        ],
        externalIPs: ["192.0.2.9"],
      };
      const balanced = {
        ...dnsService("dns", clusterIP, exposed),
        status: { loadBalancer: { ingress: [{ ip: "198.51.100.5" }] } },
      };
      proxied
        .hear(
          balanced,
          dnsService("log", "10.96.0.26"),
          slice("dns-a", "dns", [web1]),
          slice("log-a", "log", [web2]),
        )
        .sync();
      for (const to of [clusterIP, "192.0.2.9", "198.51.100.5", "10.96.0.26"]) query(proxied, to);
      query(proxied, clusterIP, 53, 5001);
      query(proxied, "192.168.0.1", 30053);
      proxied.scene.connect("shop", clusterIP, 53);
      proxied
        .loses("EndpointSlice", "dns-a")
        .hear(slice("dns-b", "dns", [web2]), slice("log-a", "log", [web1]))
        .sync();
      t.expect(flowsOf(proxied), {
        en: 'The Services "dns" and "log" swapped their pods. The sync should delete the UDP flows to both cluster IPs, the external IP, the load balancer IP and the node port, and keep the TCP connection. Remaining flows',
        zh: "Service dns 和 log 互换了 Pod。同步时应删除发往两个集群 IP、外部 IP、负载均衡器 IP 和节点端口的 UDP 连接，并保留 TCP 连接。剩余的连接",
      }).toEqual(["TCP 10.96.0.25:53 → 10.244.1.1:8080"]);
    },
  );

  lab.test(
    "updates.udp-endpoint",
    {
      en: "A flow's endpoint is compared by its whole IP address and port",
      zh: "比较连接的端点时，要看完整的 IP 地址和端口",
    },
    (t) => {
      const web10 = backend("web-10", "node-1");
      for (const [from, fromPort, to, toPort] of [
        [web1, 53, web10, 53],
        [web10, 53, web1, 53],
        [web1, 53, web1, 5353],
        [web1, 5353, web1, 53],
      ] as const) {
        const proxied = new ProxiedNode(t, [web1, web10]);
        proxied
          .hear(dnsService(), {
            ...slice("dns-a", "dns", [from]),
            ports: [{ ...dns, port: fromPort }],
          })
          .sync();
        query(proxied);
        proxied.hear({ ...slice("dns-a", "dns", [to]), ports: [{ ...dns, port: toPort }] }).sync();
        const before = `${from.endpoint.ip}:${fromPort}`;
        const after = `${to.endpoint.ip}:${toPort}`;
        t.expect(flowsOf(proxied), {
          en: `A UDP flow went to ${before}, and that endpoint was replaced by ${after}. The sync should delete the flow`,
          zh: `UDP 连接原来发往 ${before}，该端点已被换成 ${after}。同步时应删除这条连接`,
        }).toEqual([]);
      }
    },
  );

  lab.test(
    "updates.udp-others",
    { en: "Flows to endpoints that are still serving are kept", zh: "端点仍能服务的连接要保留" },
    (t) => {
      const proxied = new ProxiedNode(t);
      const ports = [dns, { name: "dns2", port: 5353, protocol: "UDP" } as const];
      const twoPorts = (...backends: (typeof web1)[]) => ({
        ...slice("dns-a", "dns", backends),
        ports: [
          { ...dns, port: 1053 },
          { ...ports[1]!, port: 2053 },
        ],
      });
      proxied
        .hear(
          dnsService("dns", clusterIP, { ports }),
          twoPorts(web2),
          dnsService("dns-2", "10.96.0.250"),
          slice("dns-2-a", "dns-2", [web3]),
          dnsService("d", "10.96.0.2"),
          slice("d-a", "d", [web3]),
        )
        .sync();
      for (const to of [clusterIP, "10.96.0.250", "10.96.0.2"]) query(proxied, to);
      query(proxied, clusterIP, 5353);
      const before = flowsOf(proxied);
      proxied
        .hear(
          dnsService("dns", clusterIP, { ports, internalTrafficPolicy: "Local" }),
          twoPorts(web1, web2),
        )
        .sync();
      t.expect(flowsOf(proxied), {
        en: "The Service at 10.96.0.25 got a second pod and switched to a Local traffic policy, and two Services with similar addresses did not change. Every flow's endpoint is still serving, so the sync should keep all flows",
        zh: "10.96.0.25 上的 Service 多了一个 Pod，并改用 Local 策略；地址相近的另外两个 Service 没有变化。所有连接的端点都仍能服务，同步时应全部保留",
      }).toEqual(before);
    },
  );

  lab.test(
    "updates.udp-order",
    { en: "Flows are deleted after the rules are written", zh: "先写规则，再删除连接" },
    (t) => {
      const proxied = new ProxiedNode(t);
      proxied.hear(dnsService(), slice("dns-a", "dns", [web1])).sync();
      query(proxied);
      proxied.onFlowDeleted = ({ packet }) => void proxied.scene.kernel.receive(packet);
      proxied.hear(slice("dns-a", "dns", [web2])).sync();
      t.expect(flowsOf(proxied), {
        en: "web-2 (10.244.2.2) replaced web-1, and the client's next packet arrived right after its flow was deleted. The new rules should already have been in place, so the new flow should go to web-2",
        zh: "web-2（10.244.2.2）取代了 web-1。连接刚被删除，客户端的下一个包就到了。此时新规则应已写入，新连接应发往 web-2",
      }).toEqual(["UDP 10.96.0.25:53 → 10.244.2.2:5353"]);
    },
  );
}
