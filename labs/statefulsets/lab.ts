import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "statefulsets",
  title: { en: "Never run a database twice", zh: "绝不让同一个数据库运行两份" },
  summary: {
    en: "Write the StatefulSet controller's logic for names, claims, ordered scaling and updates. Then cut a node off, and decide when its pod may be replaced without losing data.",
    zh: "实现 StatefulSet 控制器的命名、PVC、有序扩缩容和更新逻辑。然后隔离一个节点，判断何时才能替换它上面的 Pod 而不丢数据。",
  },
  built: {
    en: "You have built the controller that runs databases on Kubernetes, and the garbage collector that frees a pod's name only when its node is declared dead.",
    zh: "你实现了 Kubernetes 上运行数据库所依赖的控制器，以及一个只在节点被宣告停机之后才释放 Pod 名字的垃圾回收器。",
  },
  stages: { identity: 20, claims: 20, scaling: 25, updates: 20, fencing: 33 },
  points: 20,
  files: [
    { path: "identity.ts", stage: "identity" },
    { path: "claims.ts", stage: "claims" },
    { path: "scaling.ts", stage: "scaling" },
    { path: "updates.ts", stage: "updates" },
    { path: "collector.ts", stage: "fencing" },
    { path: "objects.ts", readonly: true },
    { path: "clients.ts", readonly: true },
    { path: "controller.ts", readonly: true, from: "statefulsets/solution" },
  ],
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "identity.ordinal",
  referenceFuel: 79,
});
