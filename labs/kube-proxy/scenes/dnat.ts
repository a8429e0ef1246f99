import { scene, type Item } from "@/lib/contract/scene";
import { clusterIP, web2, web3 } from "../behaviours/proxied-node";
import { ServiceNode } from "./shared/node";

export default scene({
  layout: ["client kernel pod", "rule rule flows"],
  phone: ["client pod", "kernel kernel", "rule flows"],
  places: {
    client: { kind: "process", label: "Pod shop" },
    kernel: { kind: "node", label: { en: "Its node's kernel", zh: "所在节点的内核" } },
    pod: { kind: "process", label: { en: "A pod of web", zh: "web 的某个 Pod" } },
    rule: { kind: "set", label: { en: "Rule", zh: "规则" } },
    flows: { kind: "store", label: "conntrack" },
  },
  links: ["client - kernel", "kernel - pod"],
  run({ show }) {
    const node = new ServiceNode([web2, web3]);
    const request = (ip: string): Item[] => [
      { id: "request", label: { en: `to ${ip}`, zh: `发往 ${ip}` } },
    ];
    const reply = (ip: string): Item[] => [
      { id: "reply", label: { en: `from ${ip}`, zh: `来自 ${ip}` }, from: "pod" },
    ];

    show(
      { en: "`shop` opens a connection to the cluster IP.", zh: "`shop` 向集群 IP 发起连接。" },
      { client: request(clusterIP), rule: { note: `${clusterIP}:80`, items: node.targets() } },
    );
    show(
      {
        en: "The packet enters the node's kernel, which has a rule for this address.",
        zh: "包进入节点的内核，那里有一条针对这个地址的规则。",
      },
      { client: [], kernel: request(clusterIP) },
    );

    const { flow, pod, ending } = node.fromPod();
    const podIP = flow.endpoint?.ip ?? "";
    show(
      {
        en: `The kernel picks \`${pod}\`, rewrites the destination, and remembers its choice.`,
        zh: `内核选中 \`${pod}\`，改写目的地址，并记下这次选择。`,
      },
      { kernel: request(podIP), flows: [{ label: `shop → ${pod}`, from: "rule" }] },
    );

    show(
      {
        en: "From here on, it is an ordinary packet between two pods.",
        zh: "此后，它就是两个 Pod 之间的普通数据包。",
      },
      { kernel: [], pod: { note: pod, items: request(podIP) } },
    );

    show(
      {
        en: "The reply comes from the pod's address, which `shop` never called.",
        zh: "回包来自 Pod 的地址，可 `shop` 从没连过这个地址。",
      },
      { pod: { note: pod }, kernel: reply(podIP) },
    );

    show(
      {
        en: "The kernel finds the connection in conntrack, and puts the cluster IP back.",
        zh: "内核在 conntrack 里查到这个连接，把源地址换回集群 IP。",
      },
      { kernel: [], client: { items: reply(flow.packet.destination), tone: "ok" } },
    );
    return { ending };
  },
});
