import type { Showcases } from "./showcase";

const showAddresses = "kubectl get pods -o custom-columns=NAME:.metadata.name,IP:.status.podIP";
const showNodes =
  "kubectl get pods -o custom-columns=NAME:.metadata.name,STATUS:.status.phase,NODE:.spec.nodeName";

const serveGuestbook = [
  "kubectl apply -f guestbook.yaml",
  "kubectl expose deployment guestbook --port=80 --target-port=8080",
  "sleep 10",
];

const moveDatabase = [
  "kubectl cordon n2",
  "kubectl apply -f database.yaml",
  "sleep 15",
  showNodes,
  "kubectl uncordon n2",
  "kubectl cordon n1",
  "kubectl delete pod database",
  "kubectl apply -f database.yaml",
  "sleep 20",
  showNodes,
];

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
        nodes: 1,
        commands: [
          "kubectl run old --image=web",
          "sleep 5",
          showAddresses,
          "kubectl delete pod old",
          "kubectl run new --image=web",
          "sleep 5",
          showAddresses,
        ],
        outcome: {
          en: "The old pod's address is free again, but your code proposes the next one. Late packets for the old pod cannot reach the new one.",
          zh: "旧 Pod 的地址已经空出来了，你的代码却选了下一个。迟到的数据包不会落到新 Pod 手里。",
        },
      },
      {
        file: "bridge.ts",
        nodes: 1,
        commands: [
          "kubectl run client --image=busybox -- sleep inf",
          ...serveGuestbook,
          "kubectl exec client -- curl -m 2 guestbook",
          "kubectl delete pod client --now",
          "sleep 5",
        ],
        outcome: {
          en: "Your plugin connects each pod to the node's bridge, so `client` reaches its neighbors. When `client` is deleted, your plugin removes its interface.",
          zh: "你的插件把每个 Pod 都接到了节点的网桥上，所以 `client` 能访问同节点的其他 Pod。`client` 被删除时，插件也删除了它的接口。",
        },
      },
      {
        file: "host_local.ts",
        nodes: 1,
        commands: [
          "kubectl apply -f guestbook.yaml",
          "sleep 10",
          "kubectl get pods -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName",
          "kubectl scale deployment guestbook --replicas=1",
          "sleep 10",
        ],
        outcome: {
          en: "Three pods start together on one node, and your plugin reserves a different address for each. When two are deleted, it releases theirs.",
          zh: "三个 Pod 在同一个节点上同时启动，你的插件为它们各占用了一个不同的地址。其中两个被删除后，它们的地址也被释放。",
        },
      },
      {
        file: "node_routes.ts",
        commands: ["kubectl apply -f burst.yaml", "sleep 70", "kubectl get nodes -l pool=burst"],
        outcome: {
          en: "The autoscaler adds the node `n4`. Your code adds one route for its pods, and leaves the other routes alone. In this cluster, the routes are on the cloud's router.",
          zh: "自动扩缩容添加了节点 `n4`。你的代码为它的 Pod 添加了一条路由，其他路由保持不变。在这个集群里，路由写在云的路由器上。",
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
          "kubectl delete -f database.yaml",
          "sleep 15",
          "kubectl get pv",
        ],
        outcome: {
          en: "The claim is Bound to a disk that your code created, and the pod runs on it. When the claim is deleted, your code deletes the disk.",
          zh: "PVC 绑定到了你的代码创建的磁盘，Pod 用它运行起来。PVC 删除后，你的代码又删除了这块磁盘。",
        },
      },
      {
        file: "attach.ts",
        nodes: 2,
        commands: moveDatabase,
        outcome: {
          en: "The pod moves from `n1` to `n2`. It can start there only after your code has detached its disk from `n1` and attached it to `n2`.",
          zh: "Pod 从 `n1` 换到了 `n2`。你的代码先把磁盘从 `n1` 分离，再挂接到 `n2`，Pod 才能在那里启动。",
        },
      },
      {
        file: "staging.ts",
        nodes: 2,
        commands: moveDatabase,
        outcome: {
          en: "Your code formats the blank disk on `n1`. When the pod moves to `n2`, it mounts the disk without formatting it, so the files survive.",
          zh: "在 `n1` 上，你的代码格式化了空白的磁盘。Pod 换到 `n2` 后，它只挂载，不再格式化，所以文件都还在。",
        },
      },
      {
        file: "publishing.ts",
        nodes: 2,
        commands: moveDatabase,
        outcome: {
          en: "Your code mounts the disk for the pod on `n1`. When the pod moves, it removes that mount and its directory, and mounts the same disk for the pod on `n2`.",
          zh: "你的代码在 `n1` 上把磁盘挂载给了 Pod。Pod 换节点时，它删除这个挂载和对应的目录，再在 `n2` 上把同一块磁盘挂载给 Pod。",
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
          ...serveGuestbook,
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
      {
        file: "proxier.ts",
        nodes: 1,
        commands: [
          ...serveGuestbook,
          "curl guestbook 4",
          "kubectl scale deployment guestbook --replicas=1",
          "sleep 10",
          "curl guestbook 4",
          "kubectl delete service guestbook",
          "sleep 2",
        ],
        outcome: {
          en: "Your code installs the Service's rules, and requests reach several pods. It rewrites them when only one pod is left, so no request fails, and deletes them with the Service.",
          zh: "你的代码写入了 Service 的规则，请求到达了多个 Pod。只剩一个 Pod 时，它改写规则，所以没有请求失败。Service 删除后，规则也随之删除。",
        },
      },
    ],
  },
};
