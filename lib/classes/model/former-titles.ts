import type { Text } from "@/lib/contract/text";

/**
 * The titles that built-in lessons had until release 1.5, by id. Releases before 1.1 stored no name
 * for a column, and used the title that its lesson had then.
 */
export const formerTitles: ReadonlyMap<string, Text> = new Map([
  ["access-control", { en: "Who may do what", zh: "谁能做什么" }],
  ["admission", { en: "Mutating, then validating", zh: "先变更，后验证" }],
  ["apiserver-chain", { en: "The path of a request", zh: "一个请求的旅程" }],
  ["crd-operator", { en: "Your own resources and operators", zh: "自定义资源与 Operator" }],
  ["flow-control", { en: "Keeping the API server alive", zh: "让 API Server 活下来" }],
  ["watch-cache", { en: "Watches, versions and conflicts", zh: "watch、版本与冲突" }],
  ["client-objects", { en: "Four clients, one request", zh: "四种客户端，同一种请求" }],
  ["asking-questions", { en: "Questions that get answered", zh: "怎样提问才有人回答" }],
  ["contributing", { en: "From first issue to approver", zh: "从第一个 issue 到 approver" }],
  ["autoscaling", { en: "Scaling pods and nodes", zh: "Pod 与节点的弹性伸缩" }],
  ["helm", { en: "Packages for clusters", zh: "集群的软件包：Helm" }],
  ["rolling-update", { en: "Updates nobody notices", zh: "无感知的滚动更新" }],
  [
    "cni",
    {
      en: "The pod network: how a pod gets an address, and how a packet finds its way",
      zh: "Pod 网络：Pod 怎样得到地址，数据包怎样送达",
    },
  ],
  ["large-clusters", { en: "What breaks at scale", zh: "规模大了，什么先坏" }],
  ["gpus", { en: "Four free GPUs", zh: "四块空闲的 GPU" }],
  ["scheduler", { en: "Filtering and scoring", zh: "过滤与打分" }],
  [
    "high-availability",
    { en: "A control plane without a single point of failure", zh: "没有单点故障的控制平面" },
  ],
]);
