import type { Experiment } from "@/lib/contract/lab";

export const experiment: Experiment = {
  stage: "requests",
  change: {
    en: "Your `fitsRequest` subtracts what the node's pods have already requested. Remove that, so that a request is compared with the node's whole allocatable amount.",
    zh: "你的 `fitsRequest` 会先扣除节点上已有 Pod 的请求量。去掉这一步，直接拿请求量和节点的全部可分配量比较。",
  },
  question: {
    en: "A node has 4 CPUs. How many pods that each request 1 CPU does your filter allow on it?",
    zh: "节点有 4 个 CPU，每个 Pod 请求 1 个。你的过滤插件会允许多少个这样的 Pod 上这个节点？",
  },
  options: [
    { en: "As many as the node's limit on pods.", zh: "一直到节点的 Pod 数上限。" },
    {
      en: "Four, and then it sees that the CPUs are busy.",
      zh: "4 个，之后它会发现 CPU 已经忙不过来。",
    },
    { en: "None.", zh: "一个也不允许。" },
  ],
  answer: 0,
  explanation: {
    en: "The filter never measures a node's load. The sum of the requests is all that it knows, so without that sum every node has all of its CPUs free.",
    zh: "过滤插件从不测量节点的实际负载，它只知道请求量之和。不看这个和，每个节点的 CPU 就都是空闲的。",
  },
  tests: ["filter.fit"],
};
