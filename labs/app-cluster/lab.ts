import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "app-cluster",
  title: { en: "Move a chat server to a cluster", zh: "把聊天服务搬上集群" },
  summary: {
    en: "Write a planner that turns a list of processes into workloads, Services, volumes and a start order, and rejects unsafe replica counts. Then write an installer that is safe to run again.",
    zh: "实现一个规划器，根据进程列表生成工作负载、Service、存储卷和启动顺序，并拦下不安全的多副本配置；再实现一个可以放心重复执行的安装器。",
  },
  built: {
    en: "You have built a converter like Kompose, and an installer that works like Argo CD's sync waves.",
    zh: "你实现了一个类似 Kompose 的转换器，以及一个像 Argo CD 的 sync wave 那样分批部署的安装器。",
  },
  stages: { order: 22, template: 25, workload: 20, plan: 18, apply: 18, install: 28 },
  points: 25,
  files: [
    { path: "order.ts", stage: "order" },
    { path: "template.ts", stage: "template" },
    { path: "workload.ts", stage: "workload" },
    { path: "plan.ts", stage: "plan" },
    { path: "apply.ts", stage: "apply" },
    { path: "install.ts", stage: "install" },
    { path: "app.ts", readonly: true },
  ],
  notNeededBy: { "order.ts": ["template", "workload", "apply"], "plan.ts": ["apply"] },
  buildsOn: [],
  public: ["behaviours/", "samples.ts"],
  startsAt: "order.waves",
  referenceFuel: 56,
});
