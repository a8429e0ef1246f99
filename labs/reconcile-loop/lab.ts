import { defineLab } from "@/lib/contract/lab";
import { opening } from "./opening";

export default defineLab({
  id: "reconcile-loop",
  title: { en: "Write a control loop", zh: "写一个控制循环" },
  summary: {
    en: "Build a controller that keeps the desired number of pods running. It works after two short stages. Five more teach it to survive lost events, conflicts and deletions.",
    zh: "一个让 Pod 数量始终符合要求的控制器。做完前两个阶段，它就能工作；后五个阶段再让它经得起事件丢失、写入冲突和对象删除。",
  },
  built: {
    en: "You have written the loop at the heart of every controller. Kubernetes' own ReplicaSet controller does the same, but reads from an informer's cache, so it has to remember what it has just created.",
    zh: "你写出了所有控制器共有的那个循环。Kubernetes 的 ReplicaSet 控制器做的是同样的事，只是它从 informer 的缓存读取，所以还要记住自己刚刚创建了什么。",
  },
  stages: { missing: 7, drift: 7, events: 7, scaling: 7, deletion: 9, status: 9, bounded: 5 },
  milestone: {
    stage: "drift",
    title: { en: "A working control loop", zh: "一个能跑起来的控制循环" },
    built: {
      en: "Your code observes, compares and acts, like every controller in Kubernetes.",
      zh: "观察、比较、行动：Kubernetes 的每个控制器都和你的代码一样工作。",
    },
  },
  opening,
  points: 20,
  files: [
    { path: "reconcile.ts", stage: "missing" },
    { path: "controller.ts", stage: "drift", lastStage: "bounded" },
    { path: "cluster.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "missing.one",
  referenceFuel: 139,
  limits: { fuel: 8_990 },
});
