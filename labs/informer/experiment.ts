import type { Experiment } from "@/lib/contract/lab";

export const experiment: Experiment = {
  stage: "tombstones",
  change: {
    en: "Your `DeltaFIFO.replace` queues a tombstone for each known object that the new list lacks. Remove that.",
    zh: "对于新列表里没有的已知对象，你的 `DeltaFIFO.replace` 会放入一个墓碑。去掉这一步。",
  },
  question: {
    en: "A pod is deleted while the watch is down, and the Reflector lists again. When does the cache drop the pod?",
    zh: "watch 中断期间，一个 Pod 被删除了，随后 Reflector 重新 list。缓存什么时候去掉这个 Pod？",
  },
  options: [
    { en: "With the new list, which doesn't have it.", zh: "拿到新列表时，因为列表里没有它。" },
    { en: "When the next watch sends its deletion.", zh: "下一次 watch 发来删除事件时。" },
    { en: "Never.", zh: "永远不会。" },
  ],
  answer: 2,
  explanation: {
    en: "The list queues deltas only for the pods that exist, and the next watch starts after the deletion. The tombstone was the only trace of it.",
    zh: "列表只会为现存的 Pod 产生 delta，而下一次 watch 从删除之后才开始。墓碑是这次删除留下的唯一线索。",
  },
  tests: ["fifo.replace"],
};
