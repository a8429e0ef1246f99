import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "scheduler",
  title: { en: "Filter and score nodes", zh: "实现节点的过滤与打分" },
  summary: {
    en: "Write the kube-scheduler plugins that filter and score nodes, the loop that picks one, and the message that explains why a pod is pending.",
    zh: "实现 kube-scheduler 过滤节点和给节点打分的插件、选出节点的循环，以及解释 Pod 为什么一直 Pending 的消息。",
  },
  built: {
    en: 'You have built the code that answers kube-scheduler\'s two questions: where can this pod run, and which node is best? Now you know exactly what "0/5 nodes are available" is telling you.',
    zh: "这个 Pod 能放在哪里？放在哪里最好？你的代码已经能回答 kube-scheduler 的这两个问题。以后再看到“0/5 nodes are available”，你就清楚其中每一项的含义了。",
  },
  // `npm run generate` computes these minutes.
  stages: {
    filter: 14,
    "taint-count": 22,
    normalize: 12,
    requests: 34,
    "pod-limit": 13,
    fit: 28,
    weights: 25,
    total: 10,
    select: 21,
    message: 25,
    score: 54,
    neighbours: 25,
    affinity: 31,
    choose: 36,
  },
  // Each stage on the left was part of the one on the right. Stored passes of that one include it.
  splitFrom: {
    "taint-count": "score",
    normalize: "score",
    requests: "fit",
    "pod-limit": "fit",
    weights: "total",
    select: "choose",
    message: "choose",
  },
  // Hints that students opened before the split refer to this order of stages, and to these sections.
  formerOrder: ["filter", "fit", "score", "total", "neighbours", "affinity", "choose"],
  formerHints: [["filter", "fit"], ["score", "total"], ["neighbours", "affinity"], ["choose"]],
  milestone: {
    stage: "message",
    title: { en: "A scheduler that chooses a node", zh: "一个能选出节点的调度器" },
    built: {
      en: "Your code filters nodes, adds up their scores, and chooses the best one or explains why none fits. The last four stages add resource scores, topology spread, pod affinity and the search in large clusters.",
      zh: "你的代码已经能过滤节点、计算总分、选出最好的节点，选不出来时还能说明原因。最后四个阶段再加上资源打分、拓扑分布、Pod 亲和，以及大集群里的查找。",
    },
  },
  points: 30,
  files: [
    { path: "taint_toleration.ts", stage: "filter", lastStage: "normalize" },
    { path: "normalize_score.ts", stage: "normalize" },
    { path: "fit.ts", stage: "requests", lastStage: "fit" },
    { path: "run_score.ts", stage: "weights", lastStage: "total" },
    { path: "select_host.ts", stage: "select" },
    { path: "fit_error.ts", stage: "message" },
    { path: "scorers.ts", stage: "score" },
    { path: "topology_spread.ts", stage: "neighbours" },
    { path: "affinity_rules.ts", stage: "affinity" },
    { path: "feasible_nodes.ts", stage: "choose" },
    { path: "schedule_one.ts", readonly: true, from: "scheduler/solution" },
    { path: "status.ts", readonly: true },
    { path: "fixed.ts", readonly: true },
    { path: "score_range.ts", readonly: true },
    { path: "resources.ts", readonly: true },
    { path: "node_affinity.ts", readonly: true, from: "scheduler/solution" },
    { path: "node_match.ts", readonly: true },
    { path: "topology_spread_constraints.ts", readonly: true },
    { path: "affinity_counts.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "filter.taints",
  // Fuel is the unit of counted work. The reference solution uses this much.
  referenceFuel: 181,
  limits: { fuel: 5360 },
});
