import { scene, type Item } from "@/lib/contract/scene";
import { web2 } from "../behaviours/proxied-node";
import { client } from "../behaviours/scene";
import { nodeIP, ServiceNode } from "./shared/node";

const nodePort = 30_080;

export default scene({
  layout: ["client client", "node pod"],
  phone: ["client client", "node pod"],
  places: {
    client: { kind: "process", label: { en: `Client ${client.ip}`, zh: `客户端 ${client.ip}` } },
    node: { kind: "node", label: "node-1" },
    pod: { kind: "process", label: { en: "Pod on node-2", zh: "node-2 上的 Pod" } },
  },
  links: ["client - node", "node - pod", "pod > client"],
  controls: {
    design: {
      label: "node-1",
      options: [
        { value: "dnat", label: { en: "DNAT only", zh: "只做 DNAT" } },
        { value: "masquerade", label: { en: "masquerade", zh: "地址伪装" } },
      ],
    },
  },
  run({ show }, { design }) {
    const node = new ServiceNode([web2], {
      type: "NodePort",
      ports: [{ name: "http", port: 80, nodePort }],
    });
    if (design === "dnat") {
      for (const [address, { port, rules }] of node.kernel.chains) {
        node.kernel.set(address, {
          port,
          rules: rules.map((rule) => ({ ...rule, masquerade: false })),
        });
      }
    }
    const { flow, ending } = node.fromOutside(nodePort);
    const packet = (source: string): Item[] => [
      { id: "packet", label: { en: `from ${source}`, zh: `来自 ${source}` } },
    ];

    const at = (place: string, source: string, tone?: "ok" | "fail") => {
      const state = (id: string) => (id === place ? { items: packet(source), tone } : {});
      return {
        client: state("client"),
        node: { ...state("node"), note: nodeIP },
        pod: { ...state("pod"), note: web2.host.ip },
      };
    };

    show(
      { en: "A client connects to the node port of node-1.", zh: "客户端连接 node-1 的节点端口。" },
      at("client", client.ip),
    );
    show(
      {
        en: "The Service's only pod runs on another node.",
        zh: "Service 唯一的 Pod 在另一个节点上。",
      },
      at("node", client.ip),
    );

    if (flow.masquerade) {
      show(
        {
          en: "node-1 rewrites both addresses. The pod sees node-1 as the sender.",
          zh: "node-1 把目的地址和源地址都改了，Pod 看到的来源是 node-1。",
        },
        at("pod", nodeIP),
      );
      show(
        { en: "So the pod replies to node-1.", zh: "于是 Pod 把回包发给 node-1。" },
        at("node", web2.host.ip),
      );
      show(
        {
          en: "node-1 undoes both changes. The reply comes from the address that the client called.",
          zh: "node-1 把两个地址都还原，回包正是来自客户端连接的那个地址。",
        },
        at("client", nodeIP, "ok"),
      );
    } else {
      show(
        {
          en: "node-1 rewrites the destination. The pod sees the client as the sender.",
          zh: "node-1 改写目的地址，Pod 看到的来源是客户端。",
        },
        at("pod", client.ip),
      );
      show(
        {
          en: `The reply bypasses node-1. The client called ${nodeIP}, so it discards this packet.`,
          zh: `回包绕过了 node-1。客户端连的是 ${nodeIP}，所以把它丢掉了。`,
        },
        at("client", web2.host.ip, "fail"),
      );
    }

    return { ending };
  },
});
