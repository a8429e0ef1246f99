import type { Text } from "@/lib/contract/text";
import type { Item } from "../../model/catalog";

/** The titles that built-in lessons had until release 1.5, by the English title that replaced each. */
export const formerTitles: ReadonlyMap<string, Text> = new Map([
  ["Authentication and RBAC: who may do what", { en: "Who may do what", zh: "谁能做什么" }],
  [
    "Admission control: mutating, then validating",
    { en: "Mutating, then validating", zh: "先变更，后验证" },
  ],
  ["The API server: the path of a request", { en: "The path of a request", zh: "一个请求的旅程" }],
  [
    "CRDs and operators: your own resources",
    { en: "Your own resources and operators", zh: "自定义资源与 Operator" },
  ],
  [
    "Flow control: keeping the API server alive",
    { en: "Keeping the API server alive", zh: "让 API Server 活下来" },
  ],
  [
    "The watch cache: versions and conflicts",
    { en: "Watches, versions and conflicts", zh: "watch、版本与冲突" },
  ],
  [
    "client-go: four clients, one request",
    { en: "Four clients, one request", zh: "四种客户端，同一种请求" },
  ],
  [
    "Bug reports and questions that get answered",
    { en: "Questions that get answered", zh: "怎样提问才有人回答" },
  ],
  [
    "Contributing to Kubernetes: from first issue to approver",
    { en: "From first issue to approver", zh: "从第一个 issue 到 approver" },
  ],
  ["Autoscaling pods and nodes", { en: "Scaling pods and nodes", zh: "Pod 与节点的弹性伸缩" }],
  ["Helm: packages for clusters", { en: "Packages for clusters", zh: "集群的软件包：Helm" }],
  ["Rolling updates that nobody notices", { en: "Updates nobody notices", zh: "无感知的滚动更新" }],
  [
    "CNI and the pod network: how a packet finds its way",
    {
      en: "The pod network: how a pod gets an address, and how a packet finds its way",
      zh: "Pod 网络：Pod 怎样得到地址，数据包怎样送达",
    },
  ],
  [
    "Large clusters: what breaks at scale",
    { en: "What breaks at scale", zh: "规模大了，什么先坏" },
  ],
  ["Dynamic resource allocation: four free GPUs", { en: "Four free GPUs", zh: "四块空闲的 GPU" }],
  ["The scheduler: filtering and scoring", { en: "Filtering and scoring", zh: "过滤与打分" }],
  [
    "High availability: no single point of failure",
    { en: "A control plane without a single point of failure", zh: "没有单点故障的控制平面" },
  ],
]);

/** Releases before 1.1 stored no name for a column, and used the title that the lesson had then. */
export function withFormerTitle(item: Item): Item {
  const titleBeforeUpgrade = formerTitles.get(item.title.en);
  return titleBeforeUpgrade ? { ...item, titleBeforeUpgrade } : item;
}
