import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "server-side-apply",
  title: { en: "Let several tools share one object", zh: "让多个工具共用一个对象" },
  summary: {
    en: "Build server-side apply: who owns each field, when two writers conflict, and when leaving a field out deletes it. Then build a GitOps loop on top of it.",
    zh: "实现服务端应用：每个字段归谁，两个写入方何时冲突，省略一个字段何时会删掉它。然后在它之上写一个 GitOps 循环。",
  },
  built: {
    en: "You have built the decisions behind `kubectl apply --server-side`, and the core of a tool like Flux. When a field disappears or refuses to, run `kubectl get --show-managed-fields -o yaml`, and look at its owners.",
    zh: "你实现了 `kubectl apply --server-side` 背后的决策逻辑，以及 Flux 这类工具的核心。以后遇到字段莫名消失，或者怎么也删不掉，就运行 `kubectl get --show-managed-fields -o yaml`，看看它归谁所有。",
  },
  stages: { owners: 15, conflicts: 25, removal: 25, sync: 20, prune: 25 },
  milestone: {
    stage: "removal",
    title: { en: "Server-side apply", zh: "服务端应用" },
    built: {
      en: "Your code tracks owners, reports conflicts and removes fields as the API server does. The last two stages build a client for it.",
      zh: "你的代码已经能像 API Server 一样记录所有者、报告冲突、删除字段。最后两个阶段为它写一个客户端。",
    },
  },
  points: 30,
  files: [
    { path: "owners.ts", stage: "owners" },
    { path: "apply.ts", stage: "conflicts", lastStage: "removal" },
    { path: "sync.ts", stage: "sync", lastStage: "prune" },
    { path: "managed.ts", readonly: true },
    { path: "gitops.ts", readonly: true },
    { path: "field_set.ts", readonly: true },
    { path: "object_type.ts", readonly: true },
    { path: "schema.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "owners.first",
  referenceFuel: 111,
});
