import type { Experiment } from "@/lib/contract/lab";

export const experiment: Experiment = {
  stage: "two-sets",
  change: {
    en: "Your `add` holds an item back while a worker is processing it. Remove that check, so that the item is queued at once.",
    zh: "某一项正在被 worker 处理时，你的 `add` 不会让它马上入队。去掉这个判断，让它立即入队。",
  },
  question: {
    en: "A pod changes while a worker is reconciling it. What can happen now?",
    zh: "一个 worker 正在调和某个 Pod，这时 Pod 又变了。现在会发生什么？",
  },
  options: [
    {
      en: "Nothing bad: the change is only handled sooner.",
      zh: "没有坏处，只是这次变更处理得更早。",
    },
    { en: "Two workers reconcile the pod at the same time.", zh: "两个 worker 同时调和这个 Pod。" },
    { en: "The change is lost.", zh: "这次变更丢失了。" },
  ],
  answer: 1,
  explanation: {
    en: "An idle worker takes the item before the first one is done. Controllers need no locks for their objects only because the queue prevents this.",
    zh: "第一个 worker 还没做完，空闲的 worker 就取走了同一项。控制器不用给对象加锁，靠的正是队列不让这种情况发生。",
  },
  tests: ["queue.crew", "queue.one-worker"],
};
