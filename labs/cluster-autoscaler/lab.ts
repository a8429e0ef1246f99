import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "cluster-autoscaler",
  title: { en: "Add and remove nodes", zh: "自动增减节点" },
  summary: {
    en: "Write Cluster Autoscaler's logic: simulate the scheduler to find out which nodes to add and which to remove. Then try Karpenter's approach.",
    zh: "实现 Cluster Autoscaler 的决策逻辑：模拟调度，算出该加哪些节点、能删哪些节点。最后再试试 Karpenter 的做法。",
  },
  built: {
    en: "You have built the logic that sizes many cloud clusters. When a nearly empty node won't go away, you can now find the pod that's blocking its removal.",
    zh: "很多云上集群的规模就由这套逻辑决定。再遇到几乎空着却不缩容的节点，你就能找出是哪个 Pod 挡住了它。",
  },
  stages: { estimate: 20, expand: 15, up: 20, drain: 33, down: 32, timers: 10, karpenter: 15 },
  points: 30,
  files: [
    { path: "estimator.ts", stage: "estimate" },
    { path: "expanders.ts", stage: "expand" },
    { path: "scale_up.ts", stage: "up" },
    { path: "drain.ts", stage: "drain" },
    { path: "scale_down.ts", stage: "down" },
    { path: "timers.ts", stage: "timers" },
    { path: "karpenter.ts", stage: "karpenter" },
    { path: "snapshot.ts", readonly: true },
    { path: "resources.ts", readonly: true },
    { path: "pods.ts", readonly: true, from: "cluster-autoscaler/solution" },
    { path: "node_groups.ts", readonly: true },
    { path: "config.ts", readonly: true },
    { path: "autoscaler.ts", readonly: true, from: "cluster-autoscaler/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: {
    "estimator.ts": ["expand", "drain", "down"],
    "expanders.ts": ["drain", "down", "karpenter"],
    "scale_up.ts": ["drain", "down", "karpenter"],
    "drain.ts": ["karpenter"],
    "scale_down.ts": ["karpenter"],
    "timers.ts": ["karpenter"],
  },
  buildsOn: [],
  public: ["behaviours/", "fixtures.ts"],
  startsAt: "estimate.packs",
  referenceFuel: 61,
});
