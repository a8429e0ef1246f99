import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "dns",
  title: { en: "Turn a name into an address", zh: "把名字解析成地址" },
  summary: {
    en: "Write the cluster's DNS zone, a pod's resolver and the cache between them. Count the queries that one name costs, and see how long a cache hides an outage.",
    zh: "实现集群的 DNS 区域、Pod 里的解析器，以及两者之间的缓存。数一数解析一个名字要发多少次查询，再看看缓存能把故障掩盖多久。",
  },
  built: {
    en: "You have built CoreDNS's kubernetes and cache plugins, and the resolver that runs inside every pod.",
    zh: "你实现了 CoreDNS 的 kubernetes 和 cache 插件，以及每个 Pod 里都在运行的解析器。",
  },
  stages: { zone: 36, search: 25, cache: 25, stale: 15 },
  points: 20,
  files: [
    { path: "zone.ts", stage: "zone" },
    { path: "resolver.ts", stage: "search" },
    { path: "cache.ts", stage: "cache", lastStage: "stale" },
    { path: "messages.ts", readonly: true },
    { path: "names.ts", readonly: true },
  ],
  buildsOn: [],
  public: ["behaviours/", "play/"],
  startsAt: "zone.cluster-ip",
  referenceFuel: 25,
});
