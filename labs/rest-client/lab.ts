import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "rest-client",
  title: { en: "Build the clients", zh: "实现客户端" },
  summary: {
    en: "Write client-go's clients from the bottom up. Build, rate limit, send and retry requests, decode a watch stream, and add the typed, dynamic and discovery clients on top.",
    zh: "自底向上实现 client-go：构造请求，限速、发送、重试，解码 watch 流，再在上层实现类型化客户端、动态客户端和发现客户端。",
  },
  built: {
    en: "You have built client-go's clients. kubectl and every controller send their requests through them.",
    zh: "你实现了 client-go 的各种客户端。kubectl 和所有控制器都通过它们发送请求。",
  },
  stages: { address: 83, send: 48, limiter: 21, watch: 33, clients: 46, discovery: 28 },
  points: 30,
  files: [
    { path: "request.ts", stage: "address", lastStage: "watch" },
    { path: "rate_limiter.ts", stage: "limiter" },
    { path: "retry.ts", stage: "send" },
    { path: "result.ts", stage: "send" },
    { path: "stream_watcher.ts", stage: "watch" },
    { path: "resource_client.ts", stage: "clients" },
    { path: "dynamic.ts", stage: "clients" },
    { path: "discovery.ts", stage: "discovery" },
    { path: "rest_client.ts", readonly: true, from: "rest-client/solution" },
    { path: "typed.ts", readonly: true, from: "rest-client/solution" },
  ],
  notNeededBy: {
    "rate_limiter.ts": ["watch", "discovery"],
    "retry.ts": ["watch", "clients", "discovery"],
    "stream_watcher.ts": ["clients", "discovery"],
    "resource_client.ts": ["discovery"],
    "dynamic.ts": ["discovery"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "url.core",
  referenceFuel: 39,
});
