import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "zk-recipes",
  title: { en: "Build ZooKeeper and a lock on top", zh: "实现 ZooKeeper，再实现一把分布式锁" },
  summary: {
    en: "Build a tree of znodes with sessions and watches. Then build a lock and an election on top of it, and a fencing token that stops an old lock holder from writing.",
    zh: "先实现带会话和 watch 的 znode 树，再用它实现锁和选主，最后加上 fencing token，阻止旧的锁持有者继续写入。",
  },
  built: {
    en: "You have built ZooKeeper's tree, sessions and watches, and the lock and election on top of them. HBase and Solr find their leaders this way, and the fencing token is what makes any distributed lock safe.",
    zh: "你实现了 ZooKeeper 的 znode 树、会话与 watch，以及其上的锁和选主。HBase、Solr 就是这样选出主节点的；而任何分布式锁要做到安全，都离不开 fencing token。",
  },
  stages: {
    nodes: 31,
    sequence: 30,
    session: 27,
    watch: 20,
    persistent: 12,
    lock: 32,
    election: 38,
    fence: 12,
    votes: 27,
  },
  points: 25,
  files: [
    { path: "data_tree.ts" },
    { path: "session_tracker.ts", stage: "session" },
    { path: "watch_manager.ts", stage: "watch" },
    { path: "write_lock.ts", stage: "lock" },
    { path: "leader_election.ts", stage: "election" },
    { path: "fence.ts", stage: "fence" },
    { path: "fast_leader_election.ts", stage: "votes" },
    { path: "keeper_exception.ts", readonly: true },
    { path: "path_utils.ts", readonly: true },
  ],
  notNeededBy: {
    "data_tree.ts": ["votes"],
    "session_tracker.ts": ["persistent", "votes"],
    "watch_manager.ts": ["votes"],
    "write_lock.ts": ["election", "votes"],
    "leader_election.ts": ["fence", "votes"],
    "fence.ts": ["votes"],
  },
  buildsOn: [],
  startsAt: "nodes.create",
  referenceFuel: 183,
  limits: { fuel: 3320 },
});
