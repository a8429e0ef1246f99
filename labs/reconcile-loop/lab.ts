import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "reconcile-loop",
  title: { en: "Write a control loop", zh: "写一个控制循环" },
  summary: {
    en: "A controller that keeps as many pods running as you asked for. It starts as a function of five lines, and ends up surviving lost events, conflicts and deletions.",
    zh: "一个让 Pod 数量始终符合要求的控制器：从五行的函数开始，直到事件丢失、写入冲突、对象删除都难不倒它。",
  },
  built: {
    en: "You have written the loop at the heart of every controller. Kubernetes' own ReplicaSet controller does the same, but reads from an informer's cache, so it has to remember what it has just created.",
    zh: "你写出了所有控制器共有的那个循环。Kubernetes 的 ReplicaSet 控制器做的是同样的事，只是它从 informer 的缓存读取，所以还要记住自己刚刚创建了什么。",
  },
  stages: { missing: 6, drift: 7, events: 7, scaling: 7, deletion: 9, status: 9, bounded: 5 },
  points: 20,
  files: [
    { path: "reconcile.ts", stage: "missing" },
    { path: "controller.ts", stage: "drift" },
    { path: "cluster.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "missing.one",
  referenceFuel: 381,
  limits: { fuel: 8_990 },
});
