import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "ownership",
  title: { en: "Collect garbage with a stale cache", zh: "用过时的缓存回收垃圾" },
  summary: {
    en: "Build the garbage collector, adoption and expectations. Your caches lag behind the server, and your code must still never delete a live object or create a pod twice.",
    zh: "实现垃圾回收器、收养和 expectations。缓存总是落后于服务端，而你的代码既不能误删在用的对象，也不能重复创建 Pod。",
  },
  built: {
    en: "You have built the code behind `kubectl delete --cascade`, and the two safeguards that the workload controllers share. Your own controllers need the same habits: compare UIDs, confirm with the server, and put a precondition on the write.",
    zh: "你实现了 `kubectl delete --cascade` 背后的代码，以及各个工作负载控制器共用的两道保险。自己写控制器时也要养成同样的习惯：比较 UID，向服务端确认，写入时带上前置条件。",
  },
  stages: { graph: 22, background: 25, policies: 25, adoption: 26, waiting: 22, expectations: 19 },
  splitFrom: { waiting: "expectations" },
  formerOrder: ["graph", "background", "policies", "adoption", "expectations"],
  milestone: {
    stage: "policies",
    title: { en: "A garbage collector", zh: "一个垃圾回收器" },
    built: {
      en: "Your collector handles all three kinds of cascading deletion. The last three stages turn to the controllers that create the dependents.",
      zh: "你的回收器已经支持全部三种级联删除。最后三个阶段转向创建这些依赖对象的控制器。",
    },
  },
  points: 30,
  files: [
    { path: "graph.ts", stage: "graph" },
    { path: "collect.ts", stage: "background", lastStage: "policies" },
    { path: "finalizers.ts", stage: "policies" },
    { path: "claim.ts", stage: "adoption" },
    { path: "expectations.ts", stage: "waiting", lastStage: "expectations" },
    { path: "objects.ts", readonly: true },
    { path: "requests.ts", readonly: true },
    { path: "collector.ts", readonly: true, from: "ownership/solution" },
  ],
  notNeededBy: {
    "graph.ts": ["adoption", "waiting", "expectations"],
    "collect.ts": ["adoption", "waiting", "expectations"],
    "finalizers.ts": ["adoption", "waiting", "expectations"],
    "claim.ts": ["waiting", "expectations"],
  },
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "graph.objects",
  referenceFuel: 120,
});
