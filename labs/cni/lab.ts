import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "cni",
  title: { en: "Build the pod network", zh: "实现 Pod 网络" },
  summary: {
    en: "Give each pod a unique address, and get its packets to another node. You write host-local, the bridge plugin, the plugin chain and the routes between nodes.",
    zh: "为每个 Pod 分配唯一的地址，再把它的数据包送到另一个节点。你要实现 host-local、bridge 插件、插件链，以及节点之间的路由。",
  },
  built: {
    en: "You have built a network in which every pod has an address that every other pod can reach. Flannel's host-gw mode connects nodes in the same way.",
    zh: "你让每个 Pod 都有了一个其他 Pod 能够访问的地址。Flannel 的 host-gw 模式就是这样连接各个节点的。",
  },
  stages: { ranges: 16, addresses: 13, bridge: 28, cleanup: 21, checks: 15, chain: 37, routes: 12 },
  points: 25,
  files: [
    { path: "ranges.ts" },
    { path: "host_local.ts", stage: "addresses", lastStage: "checks" },
    { path: "bridge.ts", stage: "bridge", lastStage: "cleanup" },
    { path: "runtime.ts", stage: "chain" },
    { path: "node_routes.ts", stage: "routes" },
    { path: "requested_ips.ts", readonly: true },
    { path: "network_config.ts", readonly: true },
    { path: "results.ts", readonly: true },
    { path: "versions.ts", readonly: true },
    { path: "names.ts", readonly: true },
  ],
  notNeededBy: {
    "ranges.ts": ["chain"],
    "host_local.ts": ["chain"],
    "bridge.ts": ["chain"],
    "runtime.ts": ["routes"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "ranges.first",
  referenceFuel: 87,
  limits: { fuel: 3040 },
});
