import type { Locale } from "@/lib/i18n/locales";

export interface LockWords {
  readonly znodes: string;
  readonly clients: string;
  readonly storage: string;
  readonly servers: string;
  readonly none: string;
  /** Of a client that has none. */
  readonly noZnode: string;
  readonly holds: (token: number) => string;
  readonly waits: string;
  /** What a test's client is doing. */
  readonly doing: Readonly<Record<string, string>>;
  readonly connection: Readonly<Record<string, string>>;
  readonly paused: string;
  readonly down: string;
  readonly fence: (highest: number) => string;
  readonly open: string;
  readonly noWrites: string;
  readonly refused: string;
  readonly late: string;
  readonly two: string;
  readonly leader: (id: number) => string;
  readonly looking: string;
  /** On an arrow between servers. */
  readonly vote: (id: number) => string;
  readonly span: (token: number) => string;
  /** On arrows to and from the storage. */
  readonly admitted: string;
  readonly asks: (kind: string, token: number) => string;
}

/** What stands in the picture of a lock, in the lesson's figure and beside a failed test's lanes. */
export const lockWords: Readonly<Record<Locale, LockWords>> = {
  en: {
    znodes: "ZooKeeper: znodes, oldest first",
    clients: "Each client's view",
    storage: "Storage requests, oldest first",
    servers: "Servers",
    none: "no znodes",
    noZnode: "no znode",
    holds: (token) => `I hold the lock, token ${token}`,
    waits: "I am waiting for the lock",
    doing: {
      waits: "I am waiting for the lock",
      holds: "I hold the lock",
      released: "I have released the lock",
      leads: "I am the leader",
      follows: "I am a follower",
    },
    connection: {
      SyncConnected: "connected",
      Disconnected: "disconnected",
      Expired: "session expired",
    },
    paused: "paused",
    down: "crashed",
    fence: (highest) => (highest === 0 ? "Fence" : `Fence: nothing below token ${highest}`),
    open: "No fence",
    noWrites: "nothing yet",
    refused: "refused",
    late: "too late",
    two: "Two clients believe that they hold the lock.",
    leader: (id) => `follows server ${id}`,
    looking: "is looking for a leader",
    vote: (id) => `vote for ${id}`,
    span: (token) => `lock, token ${token}`,
    admitted: "OK",
    asks: (kind, token) => `${kind}, token ${token}`,
  },
  zh: {
    znodes: "ZooKeeper：znode，最早的在前",
    clients: "客户端自己的看法",
    storage: "存储收到的写入，最新的在后",
    servers: "服务器",
    none: "没有 znode",
    noZnode: "没有 znode",
    holds: (token) => `我持有锁，token ${token}`,
    waits: "我在等锁",
    doing: {
      waits: "我在等锁",
      holds: "我持有锁",
      released: "我已经释放锁",
      leads: "我是 Leader",
      follows: "我在跟随",
    },
    connection: { SyncConnected: "已连接", Disconnected: "已断开", Expired: "会话已过期" },
    paused: "已暂停",
    down: "已崩溃",
    fence: (highest) => (highest === 0 ? "有 fence" : `fence：拒绝小于 ${highest} 的 token`),
    open: "没有 fence",
    noWrites: "还没有写入",
    refused: "被拒绝",
    late: "太晚了",
    two: "两个客户端都认为自己持有锁。",
    leader: (id) => `跟随服务器 ${id}`,
    looking: "正在寻找 Leader",
    vote: (id) => `投给 ${id}`,
    span: (token) => `持有锁，token ${token}`,
    admitted: "成功",
    asks: (kind, token) => `${kind === "read" ? "读取" : "写入"}，token ${token}`,
  },
};
