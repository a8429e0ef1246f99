import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "hpa",
  title: { en: "Make replicas follow the load", zh: "让副本数跟随负载" },
  summary: {
    en: "The algorithm behind the HorizontalPodAutoscaler: turn noisy, incomplete metrics into a replica count that rises quickly and doesn't flap.",
    zh: "HorizontalPodAutoscaler 的算法：从有噪声、不完整的指标算出副本数，扩容要快，还不能来回抖动。",
  },
  built: {
    en: "You have built the logic that kube-controller-manager runs for every HPA, every 15 seconds. The next time an HPA refuses to scale, you'll know which rule is holding it back.",
    zh: "你实现了 kube-controller-manager 每 15 秒为每个 HPA 做一次的决策。下次遇到 HPA 不伸缩，你就知道是哪条规则在起作用。",
  },
  stages: { ratio: 14, pods: 25, missing: 15, stabilize: 10, limits: 28, decide: 29 },
  points: 30,
  files: [
    { path: "ratio.ts", stage: "ratio" },
    { path: "pod_groups.ts", stage: "pods" },
    { path: "replica_calculator.ts", stage: "missing" },
    { path: "stabilization.ts", stage: "stabilize" },
    { path: "limits.ts", stage: "limits" },
    { path: "autoscaler.ts", stage: "decide" },
    { path: "config.ts", readonly: true },
    { path: "proposals.ts", readonly: true, from: "hpa/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: {
    "ratio.ts": ["pods", "stabilize", "limits"],
    "pod_groups.ts": ["missing", "stabilize", "limits"],
    "replica_calculator.ts": ["stabilize", "limits"],
    "stabilization.ts": ["limits"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "ratio.tolerance",
  referenceFuel: 36,
});
