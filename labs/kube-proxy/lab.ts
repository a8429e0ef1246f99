import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "kube-proxy",
  title: { en: "Build kube-proxy", zh: "实现 kube-proxy" },
  summary: {
    en: "The program that makes a Service reachable from every node. It decides which pods get the traffic, writes the kernel's packet rules, and updates them efficiently as the cluster changes.",
    zh: "让 Service 在每个节点上都能访问的程序：决定流量交给哪些 Pod，编写内核的转发规则，并随集群的变化高效地更新规则。",
  },
  built: {
    en: "You have built the mechanism that makes a Service's IP address work, even though no machine owns it. You can now read the rules that iptables-save prints on a node.",
    zh: "你实现了让 Service 地址生效的机制，尽管没有任何一台机器真的拥有这个地址。以后在节点上看到 iptables-save 的输出，你就能读懂了。",
  },
  stages: {
    endpoints: 9,
    affinity: 20,
    policies: 31,
    addresses: 21,
    install: 28,
    writes: 5,
    updates: 19,
  },
  splitFrom: { install: "updates", writes: "updates" },
  formerOrder: ["endpoints", "affinity", "policies", "addresses", "updates"],
  points: 25,
  files: [
    { path: "endpoints.ts", stage: "endpoints" },
    { path: "balancer.ts", stage: "affinity" },
    { path: "policies.ts", stage: "policies" },
    { path: "addresses.ts", stage: "addresses" },
    { path: "proxier.ts", stage: "install", lastStage: "updates" },
    { path: "netfilter.ts", readonly: true },
    { path: "service_info.ts", readonly: true },
  ],
  notNeededBy: {
    "endpoints.ts": ["affinity"],
    "balancer.ts": ["policies", "addresses", "install", "writes", "updates"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "endpoints.ready",
  referenceFuel: 81,
});
