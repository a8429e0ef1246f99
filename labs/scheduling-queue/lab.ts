import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "scheduling-queue",
  title: { en: "Build the scheduling queue", zh: "实现调度队列" },
  summary: {
    en: "Build kube-scheduler's three queues, for pods that are ready, backing off, or waiting for an event. Then build the cache that counts a pod before it is bound.",
    zh: "实现 kube-scheduler 的三个队列，分别存放可以调度、正在退避和等待事件的 Pod。再实现缓存，在绑定完成之前就把 Pod 计入节点。",
  },
  built: {
    en: "You have built the part of kube-scheduler that decides when a pod is retried. A pod that doesn't fit costs the scheduler almost nothing until an event could help it.",
    zh: "你实现了决定 Pod 何时再次调度的部分。放不下的 Pod 几乎不消耗调度器的资源，直到发生了对它有帮助的事件。",
  },
  stages: {
    order: 18,
    backoff: 14,
    events: 25,
    flight: 20,
    changes: 22,
    nominations: 12,
    cache: 20,
    binding: 18,
  },
  points: 30,
  files: [
    { path: "backoff_queue.ts", stage: "order" },
    { path: "active_queue.ts", stage: "order" },
    { path: "requeueing.ts", stage: "order" },
    { path: "queueing_hints.ts", stage: "order" },
    { path: "pre_enqueue.ts", stage: "changes" },
    { path: "priority_queue.ts", stage: "changes" },
    { path: "nominator.ts", stage: "nominations" },
    { path: "scheduler_cache.ts", stage: "cache" },
    { path: "failure_handler.ts", stage: "binding" },
    { path: "three_queues.ts", readonly: true, from: "scheduling-queue/solution" },
    { path: "queued_pod.ts", readonly: true },
    { path: "keyed_heap.ts", readonly: true },
    { path: "node_table.ts", readonly: true },
    { path: "condition.ts", readonly: true, from: "workqueue/starter" },
  ],
  buildsOn: [],
  startsAt: "order.priority",
  referenceFuel: 394,
});
