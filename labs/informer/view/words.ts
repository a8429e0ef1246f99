import type { Locale } from "@/lib/i18n/locales";

const en = {
  server: "API server",
  version: (version: number) => `version ${version}`,
  compacted: (version: number) => `has no history before ${version}`,
  watches: (count: number): string =>
    count === 0 ? "no watch" : count === 1 ? "one watch" : `${count} watches`,
  reflector: "Reflector",
  knows: (version: string): string =>
    version === "" ? "has not listed yet" : `has seen up to version ${version}`,
  synced: "synced",
  notSynced: "not synced",
  queue: "DeltaFIFO",
  queueHint: "keys with their changes, popped from the front",
  store: "Indexer",
  storeHint: "the store",
  index: (name: string) => `index “${name}”: `,
  listener: (number: number) => `Handler ${number}'s buffer`,
  empty: "empty",
  behind: "out of date",
};

export type Words = typeof en;

const zh: Words = {
  server: "API Server",
  version: (version) => `版本 ${version}`,
  compacted: (version) => `早于 ${version} 的历史已清理`,
  watches: (count) => (count === 0 ? "没有 watch" : `${count} 个 watch`),
  reflector: "Reflector",
  knows: (version) => (version === "" ? "尚未 list" : `已知服务端到版本 ${version}`),
  synced: "已同步",
  notSynced: "未同步",
  queue: "DeltaFIFO",
  queueHint: "key 及其变化，从队首取出",
  store: "Indexer",
  storeHint: "本地缓存",
  index: (name) => `索引“${name}”：`,
  listener: (number) => `处理函数 ${number} 的缓冲区`,
  empty: "空",
  behind: "已过时",
};

export const words: Readonly<Record<Locale, Words>> = { en, zh };
