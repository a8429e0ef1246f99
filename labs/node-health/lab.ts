import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "node-health",
  title: { en: "Decide when a node is dead", zh: "判断节点是否已经宕机" },
  summary: {
    en: "Write the kubelet's heartbeat and the controller that listens to it. Move pods off a dead node, without emptying the cluster when the network fails.",
    zh: "实现 kubelet 的心跳和监听心跳的控制器。节点宕机时要把 Pod 迁走，网络故障时又不能把整个集群清空。",
  },
  built: {
    en: "You have built both ends of the node heartbeat, and the brakes that keep kube-controller-manager from turning a network fault into an outage.",
    zh: "你实现了节点心跳的收发两端，还有 kube-controller-manager 的那套刹车：有了它，网络故障才不会演变成业务中断。",
  },
  stages: { lease: 21, status: 33, monitor: 22, zones: 10, outage: 29 },
  points: 30,
  files: [
    { path: "heartbeat.ts", stage: "lease" },
    { path: "status.ts", stage: "status" },
    { path: "monitor.ts", stage: "monitor" },
    { path: "zones.ts", stage: "zones" },
    { path: "eviction.ts", stage: "outage" },
    { path: "config.ts", readonly: true },
    { path: "nodes.ts", readonly: true },
    { path: "kubelet.ts", readonly: true, from: "node-health/solution" },
    { path: "controller.ts", readonly: true, from: "node-health/solution" },
    { path: "timestamp.ts", readonly: true, from: "world/apiserver" },
  ],
  notNeededBy: {
    "heartbeat.ts": ["status", "zones"],
    "status.ts": ["zones"],
    "monitor.ts": ["zones"],
  },
  buildsOn: [],
  public: ["behaviours/"],
  startsAt: "lease.registers",
  referenceFuel: 35,
});
