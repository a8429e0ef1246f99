import { mistakes } from "../../live/mistakes";
import type { Showcases } from "./showcase";

/** The labs that give a pod its IP address, its Services and its disk. */
export const networkAndStorage: Showcases = {
  cni: {
    role: {
      en: "Each pod on the pod network gets its IP address and its interface from your plugins. Your routes carry its packets to the other nodes.",
      zh: "Pod 网络里的每个 Pod，IP 地址和网卡都来自你的插件。发往其他节点的数据包，走的是你写的路由。",
    },
    demonstrations: [
      {
        file: "ranges.ts",
        commands: mistakes.cni!.demo,
        outcome: {
          en: "Your code proposed each pod's address from its node's range, skipping the gateway's `.1`, and the requests reach pods on different nodes.",
          zh: "每个 Pod 的地址都是你的代码从所在节点的网段里挑出来的，并且跳过了网关的 `.1`。请求也到达了不同节点上的 Pod。",
        },
      },
    ],
  },
  csi: {
    role: {
      en: "Your driver is behind the cluster's StorageClass `disks`. It creates a disk for each claim, attaches it to the pod's node, and mounts it there.",
      zh: "集群里的 StorageClass `disks` 用的就是你的驱动。它为每个 PVC 创建磁盘，把磁盘挂接到 Pod 所在的节点，再挂载好。",
    },
    demonstrations: [
      {
        file: "volumes.ts",
        commands: [
          "kubectl apply -f database.yaml",
          "sleep 15",
          "kubectl get pvc",
          "kubectl get pods",
        ],
        outcome: {
          en: "The claim is Bound to a disk that your driver created. The pod runs, which it can only do once that disk is attached and mounted.",
          zh: "PVC 绑定到了你的驱动创建的磁盘。Pod 已经在运行，说明磁盘也挂接并挂载成功了。",
        },
      },
    ],
  },
  "kube-proxy": {
    role: {
      en: "Your proxier writes each node's rules for Services, and your balancer picks a pod for each connection to one.",
      zh: "每个节点上的 Service 规则都由你的 proxier 写入。访问 Service 的每个连接发给哪个 Pod，由你的负载均衡代码决定。",
    },
    demonstrations: [
      {
        file: "endpoints.ts",
        commands: [
          "kubectl apply -f guestbook.yaml",
          "kubectl expose deployment guestbook --port=80 --target-port=8080",
          "sleep 10",
          "kubectl set image deployment/guestbook guestbook=guestbook:slow",
          "sleep 5",
          "kubectl get pods",
          "curl guestbook 12",
        ],
        outcome: {
          en: "One pod is still starting. Your code leaves it out, so the requests go to the three ready pods, and none fails.",
          zh: "有一个 Pod 还在启动。你的代码把它排除在外，请求都发给了三个已就绪的 Pod，没有一个请求失败。",
        },
      },
    ],
  },
};
