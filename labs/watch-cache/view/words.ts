import type { Locale } from "@/lib/i18n/locales";

const en = {
  title: "Watch cache",
  etcd: (revision: number) => `etcd is at revision ${revision}`,
  window: "Window",
  holds: (count: number, capacity: number) => `${count} of ${capacity}`,
  oldest: (version: number) => `A watch can start from version ${version} or later`,
  store: (version: number | undefined): string =>
    version === undefined ? "Objects" : `Objects as of version ${version}`,
  readers: "Clients",
  at: (version: number) => `has read up to ${version}`,
  tooOld: "older than the window",
  empty: "empty",
  waiting: (counts: readonly number[]) => `Events buffered per watcher: ${counts.join(", ")}`,
  /** What a client did last, from what it says of itself. */
  doing: (line: string): string => line,
};

export type Words = typeof en;

const zh: Words = {
  title: "watch 缓存",
  etcd: (revision) => `etcd 的 revision 为 ${revision}`,
  window: "窗口",
  holds: (count, capacity) => `${count} / ${capacity}`,
  oldest: (version) => `最早可以从版本 ${version} 开始 watch`,
  store: (version) => (version === undefined ? "对象" : `截至版本 ${version} 的对象`),
  readers: "客户端",
  at: (version) => `已收到 ${version} 及之前的变化`,
  tooOld: "早于窗口",
  empty: "空",
  waiting: (counts) => `各 watcher 缓冲区里等待的事件数：${counts.join("、")}`,
  doing: (line) =>
    (
      ({
        starts: "启动中",
        away: "离开",
        "the watch has ended": "watch 已结束",
        end: "watch 已结束",
      }) as Record<string, string>
    )[line] ?? line.replace(/^list as of (\d+)$/, "list，版本 $1"),
};

export const words: Readonly<Record<Locale, Words>> = { en, zh };
