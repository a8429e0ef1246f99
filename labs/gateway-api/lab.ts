import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "gateway-api",
  title: { en: "Compile routes into a proxy", zh: "把路由编译进代理" },
  summary: {
    en: "Write a Gateway API controller. It orders the matches of many teams, checks consent across namespaces, splits traffic by weight, and reports only what the proxy really does.",
    zh: "实现一个 Gateway API 控制器：给多个团队的匹配规则排序，检查跨命名空间的双方同意，按权重分流，并且只报告代理真正做到的事。",
  },
  built: {
    en: "You have built the core of a Gateway API implementation. Envoy Gateway, Istio and Cilium do the same job: they compile routes into a proxy's configuration, and report the result in status.",
    zh: "你实现了 Gateway API 控制器的核心。Envoy Gateway、Istio 和 Cilium 做的是同一件事：把路由编译成代理的配置，再把结果写进 status。",
  },
  stages: { matches: 20, attach: 25, backends: 29, compile: 20, controller: 25 },
  points: 20,
  files: [
    { path: "matches.ts", stage: "matches" },
    { path: "attach.ts", stage: "attach" },
    { path: "backends.ts", stage: "backends" },
    { path: "compile.ts", stage: "compile" },
    { path: "controller.ts", stage: "controller" },
    { path: "model.ts", readonly: true },
    { path: "api.ts", readonly: true },
    { path: "objects.ts", readonly: true },
    { path: "conditions.ts", readonly: true },
    { path: "proxy.ts", readonly: true, from: "gateway-api/solution" },
  ],
  notNeededBy: { "matches.ts": ["attach", "backends"], "attach.ts": ["backends"] },
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "matches.exact",
  referenceFuel: 55,
});
