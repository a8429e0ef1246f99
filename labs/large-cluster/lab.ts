import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "large-cluster",
  title: {
    en: "Run on 5,000 nodes without overloading the API server",
    zh: "跑在 5000 个节点上，也不压垮 API Server",
  },
  summary: {
    en: "Write the API client of a node agent and its controller. Use selectors, smaller objects, paging, fewer writes and backoff to stay within a load budget.",
    zh: "为节点 agent 及其控制器编写 API 客户端，通过选择器、裁剪对象、分页、减少写入和退避，把负载控制在预算之内。",
  },
  built: {
    en: "You have built a client that stays cheap on 5,000 nodes, using the same techniques as the kubelet and client-go.",
    zh: "你写的客户端即使运行在 5000 个节点上，开销也不大。kubelet 和 client-go 用的正是这些做法。",
  },
  stages: { select: 8, weight: 12, pages: 17, writes: 15, backoff: 12, herd: 20 },
  points: 25,
  files: [
    { path: "queries.ts", stage: "select" },
    { path: "weight.ts", stage: "weight" },
    { path: "census.ts", stage: "pages" },
    { path: "reporter.ts", stage: "writes" },
    { path: "backoff.ts", stage: "backoff" },
    { path: "connection.ts", stage: "herd" },
    { path: "agent.ts", readonly: true },
  ],
  notNeededBy: {
    "queries.ts": ["weight", "pages", "writes", "backoff", "herd"],
    "weight.ts": ["pages", "writes", "backoff", "herd"],
    "census.ts": ["writes", "backoff", "herd"],
    "reporter.ts": ["backoff", "herd"],
  },
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "select.node",
  referenceFuel: 35,
});
