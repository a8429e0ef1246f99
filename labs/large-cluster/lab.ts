import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "large-cluster",
  title: {
    en: "Run on 5,000 nodes without hurting the API server",
    zh: "跑在 5000 个节点上，也不压垮 API Server",
  },
  summary: {
    en: "Write the API client of a node agent and its controller. Use selectors, smaller objects, paging, fewer writes and backoff to stay within a load budget.",
    zh: "为节点 agent 及其控制器编写客户端逻辑：选择器、对象瘦身、分页、减少写入和退避，每一项都有预算。",
  },
  built: {
    en: "You have built a client that stays cheap on 5,000 nodes, using the same techniques as the kubelet and client-go.",
    zh: "你写的客户端运行 5000 份也开销不大，用的正是 kubelet 和 client-go 的做法。",
  },
  stages: { select: 8, weight: 12, pages: 15, writes: 15, backoff: 12, herd: 20 },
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
  buildsOn: [],
  startsAt: "select.node",
  referenceFuel: 0,
});
