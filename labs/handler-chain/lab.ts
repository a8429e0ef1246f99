import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "handler-chain",
  title: { en: "Build the request handler chain", zh: "实现 API Server 的请求处理链" },
  summary: {
    en: "Write the filters that every API server request passes through, and put them in order. They parse the request, identify the user, enforce limits and check permissions.",
    zh: "实现每个 API Server 请求都要经过的过滤器，并排好顺序。它们负责解析请求、识别用户、限制并发和检查权限。",
  },
  built: {
    en: "You have built the chain that handles every API server request. When kubectl reports a 401, 403 or 429, you now know which filter sent it.",
    zh: "你实现了 API Server 的过滤器链，每个请求都要经过它。以后 kubectl 报出 401、403 或 429，你就知道它来自哪个过滤器。",
  },
  stages: {
    info: 77,
    filters: 38,
    impersonation: 49,
    limits: 60,
    order: 21,
    routes: 46,
    bodies: 46,
  },
  points: 30,
  files: [
    { path: "request_info.ts", stage: "info" },
    { path: "authentication.ts", stage: "filters" },
    { path: "authorization.ts", stage: "filters" },
    { path: "impersonation.ts", stage: "impersonation" },
    { path: "max_in_flight.ts", stage: "limits" },
    { path: "audit.ts", stage: "limits" },
    { path: "timeout.ts", stage: "limits" },
    { path: "panic_recovery.ts", stage: "limits" },
    { path: "chain.ts", stage: "order" },
    { path: "router.ts", stage: "routes", lastStage: "bodies" },
    { path: "long_running.ts", readonly: true },
    { path: "query.ts", readonly: true, from: "world/apiserver" },
    { path: "responses.ts", readonly: true, from: "world/apiserver" },
    { path: "request_info_filter.ts", readonly: true, from: "handler-chain/solution" },
  ],
  buildsOn: [],
  startsAt: "info.object",
  referenceFuel: 128,
  limits: { fuel: 2430 },
});
