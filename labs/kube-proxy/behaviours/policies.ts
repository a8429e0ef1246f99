import type { Text } from "@/lib/contract/text";
import type { NodeInfo, ServicePortInfo } from "../starter/service_info";
import { backend, node, Scene, servicePort, type Backend } from "./scene";
import type { Builder, Context } from "./student";

const here = backend("web-1", "node-1");
const there = backend("web-2", "node-2");
const clusterIP = "10.96.0.25";
const loadBalancer = "198.51.100.5";

/** A node with the student's rules for a Service's cluster IP and for its load balancer's address. */
function serving(
  t: Context,
  fields: Partial<ServicePortInfo>,
  backends: readonly Backend[],
  on: NodeInfo = node,
): Scene {
  const scene = new Scene(t, backends, { on });
  const port = servicePort({ loadBalancerIPs: [loadBalancer], ...fields });
  const { internalRules, externalRules } = t.student.policies;
  if (!fields.loadBalancerIPs)
    scene.rules(`TCP ${clusterIP}:80`, internalRules(port, scene.endpoints, on), port);
  else scene.rules(`TCP ${loadBalancer}:80`, externalRules(port, scene.endpoints, on), port);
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
      en: `${situation.en}. What ${rules} does with a packet from ${from}, with ${set || "no Local policy"} set`,
      zh: `${situation.zh}。${set ? `设置了 ${set}` : "没有设置 Local 策略"}，${rules} 对来自 ${from} 的包的处理`,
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
        en: "A packet from the pod shop (10.244.1.99) to the cluster IP. web-1 is on this node, web-2 on another. Traffic between pods is not masqueraded: the endpoint should see which pod is calling",
        zh: "从 Pod shop（10.244.1.99）发往集群 IP 的包。web-1 在本节点，web-2 在另一个节点。Pod 之间的流量不做地址伪装，端点应能看到是哪个 Pod 在访问",
      }).toBe("to web-1, web-2");
    },
  );

  lab.test(
    "policies.masquerade",
    {
      en: "At the cluster IP, all senders but pods are masqueraded, so that they get an answer",
      zh: "不是 Pod 的客户端访问集群 IP 时要做地址伪装，这样才能收到响应",
    },
    (t) => {
      t.expect(serving(t, {}, [there]).connect("client", clusterIP).ending, {
        en: "A client outside the cluster connects to the cluster IP through this node. web-2 is on another node. What the client gets. If the answer does not come back through this node, it comes from an address that the client never called",
        zh: "集群外的客户端经由本节点访问集群 IP，web-2 在另一个节点。客户端得到的结果。响应如果不经过本节点返回，来源地址就不是客户端访问的那个",
      }).toBe("answered");
      const unknown = { ...node, podCIDRs: [] };
      t.expect(serving(t, {}, [here, there], unknown).fate("shop", clusterIP), {
        en: "podCIDRs is empty, so nobody knows which addresses belong to pods. A packet from a pod to the cluster IP",
        zh: "podCIDRs 为空：不知道哪些地址属于 Pod。从 Pod 发往集群 IP 的包",
      }).toBe("to web-1, web-2");
      const all = { ...node, masqueradeAll: true };
      t.expect(serving(t, {}, [here, there], all).fate("shop", clusterIP), {
        en: "masqueradeAll is on. A packet from a pod to the cluster IP",
        zh: "masqueradeAll 已开启。从 Pod 发往集群 IP 的包",
      }).toBe("to web-1, web-2, masqueraded");
      t.expect(serving(t, {}, [there], unknown).fate("client", clusterIP), {
        en: "podCIDRs is empty, so nothing is masqueraded. A packet from outside the cluster to the cluster IP",
        zh: "podCIDRs 为空时一律不做地址伪装。从集群外发往集群 IP 的包",
      }).toBe("to web-2");
      t.expect(serving(t, {}, [there], { ...all, podCIDRs: [] }).fate("shop", clusterIP), {
        en: "masqueradeAll is on, and podCIDRs is empty. masqueradeAll wins. A packet from a pod to the cluster IP",
        zh: "masqueradeAll 已开启，podCIDRs 为空，以 masqueradeAll 为准。从 Pod 发往集群 IP 的包",
      }).toBe("to web-2, masqueraded");
      t.expect(serving(t, {}, [there]).fate("node-1", clusterIP), {
        en: "A packet from the node itself, which is not a pod, to the cluster IP",
        zh: "节点自己（它不是 Pod）发往集群 IP 的包",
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
        en: "internalPolicyLocal is true. web-1 is on this node, web-2 on another",
        zh: "internalPolicyLocal 为 true。web-1 在本节点，web-2 在另一个节点",
      }).toBe("to web-1");
      t.expect(scene.fate("client", clusterIP), {
        en: "internalPolicyLocal is true, and a client outside the cluster uses the cluster IP. The policy does not change who is masqueraded",
        zh: "internalPolicyLocal 为 true，集群外的客户端访问集群 IP。这个策略不影响地址伪装的规则",
      }).toBe("to web-1, masqueraded");
      t.expect(
        serving(t, { internalPolicyLocal: true }, [here, there], {
          ...node,
          masqueradeAll: true,
        }).fate("shop", clusterIP),
        {
          en: "internalPolicyLocal and masqueradeAll are both true. A packet from a pod to the cluster IP",
          zh: "internalPolicyLocal 和 masqueradeAll 都为 true。从 Pod 发往集群 IP 的包",
        },
      ).toBe("to web-1, masqueraded");
    },
  );

  lab.test(
    "policies.refusal",
    {
      en: "No endpoint anywhere: reject. An endpoint, but not for this packet: drop",
      zh: "哪里都没有端点：reject；有，但这个包不能用：drop",
    },
    (t) => {
      const ended = [backend("web-1", "node-1", "not ready"), backend("web-2", "node-2", "ended")];
      t.expect(serving(t, {}, ended).fate("shop", clusterIP), {
        en: "No endpoint is usable. The caller should be told at once",
        zh: "没有可用的端点。应当让访问者立刻知道",
      }).toBe("reject");
      t.expect(serving(t, { internalPolicyLocal: true }, [there]).fate("shop", clusterIP), {
        en: "internalPolicyLocal is true, and the only endpoint is on another node. The Service works, only not from here",
        zh: "internalPolicyLocal 为 true，唯一的端点在另一个节点。Service 是正常的，只是从这里不能用",
      }).toBe("drop");
      t.expect(serving(t, outside, ended).fate("client", loadBalancer), {
        en: "No endpoint is usable, and a client uses the load balancer's address",
        zh: "没有可用的端点，客户端访问负载均衡器的地址",
      }).toBe("reject");
    },
  );

  lab.test(
    "policies.external-cluster",
    {
      en: "Traffic from outside may go to any node, and is masqueraded",
      zh: "来自外部的流量可以去任何节点，并做地址伪装",
    },
    (t) => {
      t.expect(serving(t, outside, [here, there]).fate("client", loadBalancer), {
        en: "externalPolicyLocal is false. A client outside the cluster uses the load balancer's address",
        zh: "externalPolicyLocal 为 false。集群外的客户端访问负载均衡器的地址",
      }).toBe("to web-1, web-2, masqueraded");
      for (const from of ["shop", "node-1"])
        t.expect(serving(t, outside, [there]).fate(from, loadBalancer), {
          en: `externalPolicyLocal is false, so every sender is masqueraded. A packet from ${from} to the load balancer's address`,
          zh: `externalPolicyLocal 为 false 时，所有来源都做地址伪装。从 ${from} 发往负载均衡器地址的包`,
        }).toBe("to web-2, masqueraded");
    },
  );

  lab.test(
    "policies.external-local",
    {
      en: "externalTrafficPolicy: Local keeps the client's address",
      zh: "externalTrafficPolicy: Local 保留客户端地址",
    },
    (t) => {
      t.expect(serving(t, outsideLocal, [here, there]).fate("client", loadBalancer), {
        en: "externalPolicyLocal is true. A client outside the cluster may only reach web-1 on this node. No masquerade is needed, since the answer starts on this node",
        zh: "externalPolicyLocal 为 true。集群外的客户端只能到达本节点的 web-1。响应本来就从本节点出发，所以不需要地址伪装",
      }).toBe("to web-1");
      t.expect(serving(t, outsideLocal, [there]).fate("client", loadBalancer), {
        en: "The same, but the only endpoint is on another node",
        zh: "同上，但唯一的端点在另一个节点",
      }).toBe("drop");
      for (const change of [{ podCIDRs: [] }, { masqueradeAll: true }])
        t.expect(
          serving(t, outsideLocal, [here, there], { ...node, ...change }).fate(
            "client",
            loadBalancer,
          ),
          {
            en: `externalPolicyLocal is true, on a node with ${JSON.stringify(change)}. That makes no difference to a client outside the cluster. Its packet to the load balancer's address`,
            zh: `externalPolicyLocal 为 true，节点配置为 ${JSON.stringify(change)}，这对集群外的客户端没有影响。它发往负载均衡器地址的包`,
          },
        ).toBe("to web-1");
    },
  );

  lab.test(
    "policies.from-inside",
    {
      en: "With that policy, pods and the node itself can still reach all endpoints",
      zh: "即使如此，Pod 和节点自身仍能到达所有端点",
    },
    (t) => {
      t.expect(serving(t, outsideLocal, [there]).fate("shop", loadBalancer), {
        en: "externalPolicyLocal is true, and the only endpoint is on another node. A pod uses the load balancer's address, as if it went out and came back where the endpoint is",
        zh: "externalPolicyLocal 为 true，唯一的端点在另一个节点。Pod 访问负载均衡器的地址，效果如同先出集群，再从端点所在的节点进来",
      }).toBe("to web-2");
      t.expect(serving(t, outsideLocal, [there]).fate("node-1", loadBalancer), {
        en: "The same for a program on the node itself, such as the kubelet. The node's own packets are masqueraded",
        zh: "节点上的程序（例如 kubelet）也一样。节点自己发出的包要做地址伪装",
      }).toBe("to web-2, masqueraded");
    },
  );

  lab.test(
    "policies.senders",
    {
      en: "Every pod range and every address of the node counts",
      zh: "每个 Pod 网段、节点的每个地址都要算上",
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
      ] as const)
        t.expect(external.fate(from, loadBalancer, 80, { source }), {
          en: `externalPolicyLocal is true, and only web-1 is on this node (${setup}). A packet from ${source} to the load balancer's address`,
          zh: `externalPolicyLocal 为 true，只有 web-1 在本节点（${setup}）。从 ${source} 发往负载均衡器地址的包`,
        }).toBe(expected);
      t.expect(serving(t, {}, [there], on).fate("shop", clusterIP), {
        en: `A packet from the pod 10.244.1.99 to the cluster IP (${setup})`,
        zh: `从 Pod 10.244.1.99 发往集群 IP 的包（${setup}）`,
      }).toBe("to web-2");
    },
  );

  lab.test(
    "policies.hints",
    { en: "Traffic for the whole cluster follows the hints", zh: "发往整个集群的流量遵循拓扑提示" },
    (t) => {
      const hinted = [
        backend("web-1", "node-1", "ready", { zoneHints: ["zone-b"] }),
        backend("web-2", "node-2", "ready", { zoneHints: ["zone-a"] }),
      ];
      expectFates(
        t,
        hinted,
        {
          en: "This node is in zone-a. web-1 runs here but is hinted to zone-b; web-2 runs elsewhere and is hinted to zone-a",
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
      en: "A terminating endpoint that still serves is usable under every policy",
      zh: "正在终止但仍能服务的端点，在各种策略下都算可用",
    },
    (t) => {
      expectFates(
        t,
        [backend("web-2", "node-2", "ending")],
        {
          en: "The only endpoint is on another node. It is terminating and still serves",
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
          en: "web-1 on this node is terminating and still serves. web-2 on another node is ready",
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
      en: "A Local policy also rejects when no endpoint is usable anywhere",
      zh: "哪里都没有可用端点时，Local 策略同样是 reject",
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
