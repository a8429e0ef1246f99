import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "network-policy",
  title: { en: "Compile labels into a firewall", zh: "把标签编译成防火墙规则" },
  summary: {
    en: "Policies name pods by their labels, but a packet has only addresses. Compile NetworkPolicies into each node's rules, and keep those right while pods change and addresses are reused.",
    zh: "策略用标签指代 Pod，数据包里却只有地址。把 NetworkPolicy 编译成每个节点的规则，并在 Pod 不断变化、地址被重复使用时保持规则正确。",
  },
  built: {
    en: "You have built the agent that a network plugin runs on every node. Without such an agent, a NetworkPolicy is only a stored object.",
    zh: "你实现了网络插件在每个节点上运行的 agent。没有它，NetworkPolicy 只是一个存起来的对象。",
  },
  stages: { isolation: 25, peers: 20, ports: 25, addresses: 20, updates: 25 },
  points: 20,
  files: [
    { path: "compile.ts", stage: "isolation" },
    { path: "peers.ts", stage: "peers" },
    { path: "ports.ts", stage: "ports" },
    { path: "addresses.ts", stage: "addresses" },
    { path: "update.ts", stage: "updates" },
    { path: "objects.ts", readonly: true },
    { path: "firewall.ts", readonly: true },
    { path: "agent.ts", readonly: true, from: "network-policy/solution" },
  ],
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "isolation.no-policy",
  referenceFuel: 126,
});
