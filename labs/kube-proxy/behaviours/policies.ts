import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import type { NodeInfo, ServicePortInfo } from "../starter/service_info";
import { backend, node, Scene, servicePort, type Backend } from "./scene";
import type { Builder, Context } from "./student";

const here = backend("web-1", "node-1");
const there = backend("web-2", "node-2");
const clusterIP = "10.96.0.25";
const loadBalancer = "198.51.100.5";

/** A node with the student's rules for a Service's cluster IP and for its load balancer's address. */
export function serving(
  t: Context,
  fields: Partial<ServicePortInfo>,
  backends: readonly Backend[],
  on: NodeInfo = node,
): Scene {
  const scene = new Scene(t, backends, { on });
  const port = servicePort({ loadBalancerIPs: [loadBalancer], ...fields });
  const { internalRules, externalRules } = t.student.policies;
  if (!fields.loadBalancerIPs)
    scene.rules(`TCP ${clusterIP}:80`, internalRules(port, frozen(scene.endpoints), on), port);
  else
    scene.rules(`TCP ${loadBalancer}:80`, externalRules(port, frozen(scene.endpoints), on), port);
  return scene;
}

/** Only the external rules. */
const outside = { loadBalancerIPs: [loadBalancer] };
const outsideLocal = { ...outside, externalPolicyLocal: true };

/** Sends one packet for each case: to the load balancer if the port has one, otherwise to the cluster IP. */
function expectFates(
  t: Context,
  backends: readonly Backend[],
  situation: Text,
  cases: readonly [fields: Partial<ServicePortInfo>, from: string, expected: string][],
): void {
  for (const [fields, from, expected] of cases) {
    const { loadBalancerIPs, ...policies } = fields;
    const rules = loadBalancerIPs ? "externalRules" : "internalRules";
    const set = Object.keys(policies).join(", ");
    t.expect(serving(t, fields, backends).fate(from, loadBalancerIPs ? loadBalancer : clusterIP), {
      en: `${situation.en}. With ${set || "no Local policy"} set, ${rules} handled a packet from ${from} incorrectly`,
      zh: `${situation.zh}。${set ? `设置了 ${set}` : "没有设置 Local 策略"} 时，${rules} 对来自 ${from} 的包处理有误`,
    }).toBe(expected);
  }
}

export function policyTests(lab: Builder): void {
  lab.test(
    "policies.cluster-ip",
    {
      en: "A pod reaches every endpoint through the cluster IP",
      zh: "Pod 通过集群 IP 可以到达每个端点",
    },
    (t) => {
      const scene = serving(t, {}, [here, there]);
      t.expect(scene.fate("shop", clusterIP), {
        en: 'The pod "shop" (10.244.1.99) sends a packet to the cluster IP. It should be able to reach both web-1 on this node and web-2 on another node, without masquerading, so that the endpoint sees which pod is calling',
        zh: "Pod shop（10.244.1.99）向集群 IP 发包。它应能到达本节点的 web-1 和其他节点的 web-2，且不做地址伪装，这样端点才能看到是哪个 Pod 在访问",
      }).toBe("to web-1, web-2");
    },
  );

  lab.test(
    "policies.masquerade",
    {
      en: "Traffic to the cluster IP is masqueraded unless it comes from a pod",
      zh: "发往集群 IP 的流量，除来自 Pod 的以外都做地址伪装",
    },
    (t) => {
      t.expect(serving(t, {}, [there]).connect("client", clusterIP).ending, {
        en: "A client outside the cluster connects to the cluster IP through this node, and web-2 is on another node. The client should get a reply. Without masquerading, the reply bypasses this node and arrives from the wrong address",
        zh: "集群外的客户端经本节点访问集群 IP，web-2 在其他节点。客户端应能收到响应。不做地址伪装时，响应会绕过本节点，源地址就对不上了",
      }).toBe("answered");
      const unknown = { ...node, podCIDRs: [] };
      t.expect(serving(t, {}, [here, there], unknown).fate("shop", clusterIP), {
        en: "podCIDRs is empty, so pods cannot be told apart from other clients. A packet from a pod to the cluster IP should not be masqueraded",
        zh: "podCIDRs 为空，无法区分 Pod 和其他客户端。从 Pod 发往集群 IP 的包不应做地址伪装",
      }).toBe("to web-1, web-2");
      const all = { ...node, masqueradeAll: true };
      t.expect(serving(t, {}, [here, there], all).fate("shop", clusterIP), {
        en: "masqueradeAll is true, so even a packet from a pod to the cluster IP should be masqueraded",
        zh: "masqueradeAll 为 true，即使是从 Pod 发往集群 IP 的包，也应做地址伪装",
      }).toBe("to web-1, web-2, masqueraded");
      t.expect(serving(t, {}, [there], unknown).fate("client", clusterIP), {
        en: "podCIDRs is empty, so even a packet from outside the cluster to the cluster IP should not be masqueraded",
        zh: "podCIDRs 为空，即使是从集群外发往集群 IP 的包，也不应做地址伪装",
      }).toBe("to web-2");
      t.expect(serving(t, {}, [there], { ...all, podCIDRs: [] }).fate("shop", clusterIP), {
        en: "masqueradeAll is true and podCIDRs is empty. masqueradeAll takes precedence, so a packet from a pod to the cluster IP should be masqueraded",
        zh: "masqueradeAll 为 true，podCIDRs 为空。以 masqueradeAll 为准，从 Pod 发往集群 IP 的包应做地址伪装",
      }).toBe("to web-2, masqueraded");
      t.expect(serving(t, {}, [there]).fate("node-1", clusterIP), {
        en: "The node itself is not a pod, so its packet to the cluster IP should be masqueraded",
        zh: "节点本身不是 Pod，它发往集群 IP 的包应做地址伪装",
      }).toBe("to web-2, masqueraded");
    },
  );

  lab.test(
    "policies.internal-local",
    {
      en: "internalTrafficPolicy: Local keeps traffic on the node",
      zh: "internalTrafficPolicy: Local 让流量留在本节点",
    },
    (t) => {
      const scene = serving(t, { internalPolicyLocal: true }, [here, there]);
      t.expect(scene.fate("shop", clusterIP), {
        en: "internalPolicyLocal is true. A pod's packet should go only to web-1 on this node, not to web-2 on another node",
        zh: "internalPolicyLocal 为 true。Pod 的包应只发往本节点的 web-1，不能发往其他节点的 web-2",
      }).toBe("to web-1");
      t.expect(scene.fate("client", clusterIP), {
        en: "internalPolicyLocal is true, and a client outside the cluster uses the cluster IP. Its packet should go to the local endpoint, and still be masqueraded",
        zh: "internalPolicyLocal 为 true，集群外的客户端访问集群 IP。它的包应发往本节点的端点，且仍要做地址伪装",
      }).toBe("to web-1, masqueraded");
      t.expect(
        serving(t, { internalPolicyLocal: true }, [here, there], {
          ...node,
          masqueradeAll: true,
        }).fate("shop", clusterIP),
        {
          en: "internalPolicyLocal and masqueradeAll are both true. A pod's packet to the cluster IP should go to the local endpoint, and be masqueraded",
          zh: "internalPolicyLocal 和 masqueradeAll 都为 true。从 Pod 发往集群 IP 的包应到达本节点的端点，并做地址伪装",
        },
      ).toBe("to web-1, masqueraded");
    },
  );

  lab.test(
    "policies.refusal",
    {
      en: "A packet is rejected if no endpoint is usable, and dropped if a Local policy excludes them all",
      zh: "没有可用端点时拒绝数据包；端点都被 Local 策略排除时丢弃数据包",
    },
    (t) => {
      const ended = [backend("web-1", "node-1", "not ready"), backend("web-2", "node-2", "ended")];
      t.expect(serving(t, {}, ended).fate("shop", clusterIP), {
        en: "No endpoint is usable. The packet should be rejected, so that the client fails immediately",
        zh: "没有可用的端点。应拒绝这个包，让客户端立即得到错误",
      }).toBe("reject");
      t.expect(serving(t, { internalPolicyLocal: true }, [there]).fate("shop", clusterIP), {
        en: "internalPolicyLocal is true, and the only endpoint is on another node. The Service does have an endpoint, so the packet should be dropped, not rejected",
        zh: "internalPolicyLocal 为 true，唯一的端点在其他节点。Service 并非没有端点，所以应丢弃这个包，而不是拒绝",
      }).toBe("drop");
      t.expect(serving(t, outside, ended).fate("client", loadBalancer), {
        en: "No endpoint is usable, so a packet to the load balancer IP should be rejected",
        zh: "没有可用的端点，发往负载均衡器 IP 的包应被拒绝",
      }).toBe("reject");
    },
  );

  lab.test(
    "policies.external-cluster",
    {
      en: "Traffic from outside may go to any node, and is masqueraded",
      zh: "来自外部的流量可以发往任意节点，并做地址伪装",
    },
    (t) => {
      t.expect(serving(t, outside, [here, there]).fate("client", loadBalancer), {
        en: "externalPolicyLocal is false. A packet from outside the cluster to the load balancer IP should be able to reach any endpoint, and be masqueraded",
        zh: "externalPolicyLocal 为 false。从集群外发往负载均衡器 IP 的包应能到达任意端点，并做地址伪装",
      }).toBe("to web-1, web-2, masqueraded");
      for (const from of ["shop", "node-1"]) {
        t.expect(serving(t, outside, [there]).fate(from, loadBalancer), {
          en: `externalPolicyLocal is false, so a packet from ${from} to the load balancer IP should be masqueraded like any other`,
          zh: `externalPolicyLocal 为 false，从 ${from} 发往负载均衡器 IP 的包同样应做地址伪装`,
        }).toBe("to web-2, masqueraded");
      }
    },
  );

  lab.test(
    "policies.external-local",
    {
      en: "externalTrafficPolicy: Local preserves the client's IP address",
      zh: "externalTrafficPolicy: Local 保留客户端地址",
    },
    (t) => {
      t.expect(serving(t, outsideLocal, [here, there]).fate("client", loadBalancer), {
        en: "externalPolicyLocal is true. A client outside the cluster should reach only web-1 on this node. The reply starts on this node anyway, so the packet should not be masqueraded",
        zh: "externalPolicyLocal 为 true。集群外的客户端应只能到达本节点的 web-1。响应本来就从本节点发出，所以不应做地址伪装",
      }).toBe("to web-1");
      t.expect(serving(t, outsideLocal, [there]).fate("client", loadBalancer), {
        en: "externalPolicyLocal is true, and the only endpoint is on another node. A packet from outside the cluster should be dropped",
        zh: "externalPolicyLocal 为 true，唯一的端点在其他节点。来自集群外的包应被丢弃",
      }).toBe("drop");
      for (const change of [{ podCIDRs: [] }, { masqueradeAll: true }]) {
        t.expect(
          serving(t, outsideLocal, [here, there], { ...node, ...change }).fate(
            "client",
            loadBalancer,
          ),
          {
            en: `externalPolicyLocal is true, and the node has the settings ${JSON.stringify(change)}. A packet from outside the cluster should still go to the local endpoint without masquerading`,
            zh: `externalPolicyLocal 为 true，节点配置为 ${JSON.stringify(change)}。来自集群外的包仍应发往本节点的端点，且不做地址伪装`,
          },
        ).toBe("to web-1");
      }
    },
  );

  lab.test(
    "policies.from-inside",
    {
      en: "With externalTrafficPolicy: Local, pods and the node itself can still reach all endpoints",
      zh: "externalTrafficPolicy 为 Local 时，Pod 和节点自身仍能到达所有端点",
    },
    (t) => {
      t.expect(serving(t, outsideLocal, [there]).fate("shop", loadBalancer), {
        en: "externalPolicyLocal is true, and the only endpoint is on another node. A pod's packet to the load balancer IP should still reach it, without masquerading",
        zh: "externalPolicyLocal 为 true，唯一的端点在其他节点。从 Pod 发往负载均衡器 IP 的包仍应到达该端点，且不做地址伪装",
      }).toBe("to web-2");
      t.expect(serving(t, outsideLocal, [there]).fate("node-1", loadBalancer), {
        en: "externalPolicyLocal is true, and the only endpoint is on another node. The node's own packet to the load balancer IP should still reach it, and be masqueraded",
        zh: "externalPolicyLocal 为 true，唯一的端点在其他节点。节点自己发往负载均衡器 IP 的包仍应到达该端点，并做地址伪装",
      }).toBe("to web-2, masqueraded");
    },
  );

  lab.test(
    "policies.senders",
    {
      en: "The rules cover every pod range and every node address",
      zh: "规则覆盖每个 Pod 网段和节点的每个地址",
    },
    (t) => {
      const on = {
        ...node,
        podCIDRs: ["10.245.0.0/16", "10.244.0.0/16", "10.24.0.0/16"],
        addresses: ["192.168.0.1", "172.16.0.1", "127.0.0.1"],
      };
      const setup = `podCIDRs: ${on.podCIDRs.join(", ")}; addresses: ${on.addresses.join(", ")}`;
      const external = serving(t, outsideLocal, [here, there], on);
      for (const [from, source, expected] of [
        ["shop", "10.244.1.99", "to web-1, web-2"],
        ["node-1", "172.16.0.1", "to web-1, web-2, masqueraded"],
        ["node-1", "127.0.0.1", "to web-1, web-2, masqueraded"],
        ["client", "192.168.0.10", "to web-1"],
        ["client", "10.240.0.1", "to web-1"],
      ] as const) {
        t.expect(external.fate(from, loadBalancer, 80, { source }), {
          en: `externalPolicyLocal is true, and only web-1 is on this node (${setup}). A packet from ${source} to the load balancer IP was handled incorrectly`,
          zh: `externalPolicyLocal 为 true，只有 web-1 在本节点（${setup}）。从 ${source} 发往负载均衡器 IP 的包处理有误`,
        }).toBe(expected);
      }
      t.expect(serving(t, {}, [there], on).fate("shop", clusterIP), {
        en: `The pod 10.244.1.99 is in one of several pod ranges, so its packet to the cluster IP should not be masqueraded (${setup})`,
        zh: `Pod 10.244.1.99 属于多个 Pod 网段之一，它发往集群 IP 的包不应做地址伪装（${setup}）`,
      }).toBe("to web-2");
    },
  );

  lab.test(
    "policies.hints",
    {
      en: "Cluster-wide traffic follows the topology hints",
      zh: "可发往任意节点的流量遵循拓扑提示",
    },
    (t) => {
      const hinted = [
        backend("web-1", "node-1", "ready", { zoneHints: ["zone-b"] }),
        backend("web-2", "node-2", "ready", { zoneHints: ["zone-a"] }),
      ];
      expectFates(
        t,
        hinted,
        {
          en: "This node is in zone-a. web-1 runs here but has a hint for zone-b, and web-2 runs elsewhere but has a hint for zone-a",
          zh: "本节点在 zone-a。web-1 在本节点，提示是 zone-b；web-2 在别的节点，提示是 zone-a",
        },
        [
          [{}, "shop", "to web-2"],
          [{ externalPolicyLocal: true }, "shop", "to web-2"],
          [{ internalPolicyLocal: true }, "shop", "to web-1"],
          [outside, "client", "to web-2, masqueraded"],
          [outsideLocal, "client", "to web-1"],
          [outsideLocal, "shop", "to web-2"],
          [outsideLocal, "node-1", "to web-2, masqueraded"],
          [{ ...outsideLocal, internalPolicyLocal: true }, "shop", "to web-2"],
        ],
      );
    },
  );

  lab.test(
    "policies.terminating",
    {
      en: "A terminating endpoint that is still serving is usable under every policy",
      zh: "正在终止但仍能服务的端点，在各种策略下都算可用",
    },
    (t) => {
      expectFates(
        t,
        [backend("web-2", "node-2", "ending")],
        {
          en: "The only endpoint is on another node. It is terminating but still serving",
          zh: "唯一的端点在另一个节点，正在终止，但仍能服务",
        },
        [
          [{}, "shop", "to web-2"],
          [{ internalPolicyLocal: true }, "shop", "drop"],
          [outside, "client", "to web-2, masqueraded"],
          [outsideLocal, "client", "drop"],
        ],
      );
      expectFates(
        t,
        [backend("web-1", "node-1", "ending"), there],
        {
          en: "web-1 on this node is terminating but still serving. web-2 on another node is ready",
          zh: "本节点的 web-1 正在终止，但仍能服务；另一个节点的 web-2 已就绪",
        },
        [
          [{ internalPolicyLocal: true }, "shop", "to web-1"],
          [outsideLocal, "client", "to web-1"],
        ],
      );
    },
  );

  lab.test(
    "policies.local-refusal",
    {
      en: "With a Local policy, packets are still rejected if no node has a usable endpoint",
      zh: "所有节点都没有可用端点时，即使是 Local 策略也要拒绝数据包",
    },
    (t) => {
      const unready = backend("web-1", "node-1", "not ready");
      expectFates(t, [unready], { en: "The only endpoint is not ready", zh: "唯一的端点未就绪" }, [
        [{ internalPolicyLocal: true }, "shop", "reject"],
        [outsideLocal, "client", "reject"],
        [outsideLocal, "shop", "reject"],
        [outsideLocal, "node-1", "reject"],
      ]);
      expectFates(
        t,
        [unready, there],
        {
          en: "web-1 on this node is not ready. web-2 on another node is ready",
          zh: "本节点的 web-1 未就绪，另一个节点的 web-2 已就绪",
        },
        [
          [{ internalPolicyLocal: true }, "shop", "drop"],
          [outsideLocal, "client", "drop"],
        ],
      );
    },
  );
}
