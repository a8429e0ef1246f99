import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "mvcc-store",
  title: { en: "Build etcd's store", zh: "实现 etcd 的存储" },
  summary: {
    en: "Build a key-value store that keeps every revision, using an in-memory index over a log of changes. Then add transactions, watches, leases and compaction.",
    zh: "用内存索引和一份改动日志，实现保留所有 revision 的键值存储，再加上事务、watch、租约与压缩。",
  },
  built: {
    en: "You have built the store that holds all of Kubernetes' state. etcd keeps its revisions in a file on disk (bbolt); the index over them is in memory, like yours.",
    zh: "你实现了保存 Kubernetes 全部状态的存储。etcd 把各个 revision 放在磁盘文件（bbolt）里，索引则和你的一样放在内存中。",
  },
  stages: {
    index: 52,
    store: 42,
    compaction: 41,
    txn: 36,
    limits: 36,
    watch: 41,
    slow: 41,
    lease: 35,
  },
  points: 30,
  files: [
    { path: "key_range.ts", stage: "index" },
    { path: "key_index.ts", stage: "index" },
    { path: "store.ts", stage: "store", lastStage: "compaction" },
    { path: "write_txn.ts", stage: "store" },
    { path: "txn.ts", stage: "txn", lastStage: "limits" },
    { path: "watch.ts", stage: "watch", lastStage: "slow" },
    { path: "lease.ts", stage: "lease" },
    { path: "backend.ts", readonly: true },
    { path: "sorted_map.ts", readonly: true },
    { path: "channel.ts", readonly: true },
    { path: "errors.ts", readonly: true },
  ],
  buildsOn: [],
  startsAt: "index.contains",
  referenceFuel: 147,
  limits: { fuel: 2490 },
});
