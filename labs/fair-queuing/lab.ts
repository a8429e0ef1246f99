import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "fair-queuing",
  title: { en: "Build priority and fairness", zh: "实现优先级与公平性" },
  summary: {
    en: "Write the part of an API server that decides which request runs next. When one client floods the server, its own requests wait, and everyone else hardly notices.",
    zh: "实现 API Server 中决定下一个执行哪个请求的部分。某个客户端的请求泛滥时，只有它自己的请求排队，其他用户几乎感觉不到。",
  },
  built: {
    en: "You have built the mechanism that keeps a cluster running when a controller floods it with requests. kube-apiserver schedules its requests the same way.",
    zh: "你实现了控制器失控时保护集群的机制。kube-apiserver 就是这样决定每个请求何时执行的。",
  },
  stages: { classify: 60, shard: 10, queues: 50, fair: 46, seats: 46, borrow: 35, filter: 22 },
  points: 30,
  files: [
    { path: "classify.ts" },
    { path: "shuffle_sharding.ts", stage: "shard" },
    { path: "queue_set.ts", stage: "queues", lastStage: "seats" },
    { path: "borrowing.ts", stage: "borrow" },
    { path: "priority_and_fairness.ts", stage: "filter" },
    { path: "flow_request.ts", readonly: true },
    { path: "flow_controller.ts", readonly: true, from: "fair-queuing/solution" },
    { path: "bootstrap.ts", readonly: true },
    { path: "work_estimator.ts", readonly: true, from: "fair-queuing/solution" },
    { path: "seat_demand.ts", readonly: true },
    { path: "dropped_requests.ts", readonly: true },
    { path: "long_running.ts", readonly: true, from: "handler-chain/starter" },
    { path: "query.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: { "classify.ts": ["shard", "queues", "fair", "seats"] },
  buildsOn: ["handler-chain"],
  public: ["behaviours/"],
  startsAt: "classify.subjects",
  referenceFuel: 569,
  limits: { fuel: 15_870 },
});
