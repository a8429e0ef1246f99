/** The finale of the track on the node. */
import { finales } from "@/lib/contract/finale";
import { say } from "@/cluster/tools/why/words";
import { firstChapter, linkUpstream, type FinaleOutline, type Part } from "../outline";
import { applyCommand, clientNode, podNode } from "./manifest";

const files = finales.node.parts;

/** In the order of the track. */
const parts: readonly Part[] = [
  {
    id: "kubelet",
    name: say("kubelet", "kubelet"),
    role: say(
      "Compares each pod's spec with the containers on the node, and starts the missing ones. It backs off if one keeps crashing.",
      "对比 Pod 的 spec 和节点上实际的容器，缺哪个就启动哪个。容器反复崩溃时，它会退避。",
    ),
    files: files.kubelet,
    places: ["kubelet"],
    upstream: linkUpstream(
      "kubernetes/kubernetes",
      "v1.34.3",
      "pkg/kubelet/kuberuntime/kuberuntime_manager.go",
    ),
  },
  {
    id: "cri",
    name: say("runtime", "容器运行时"),
    role: say(
      "Gives each pod a sandbox, and turns an image's layers into a container that runs inside it.",
      "为每个 Pod 建立沙箱，再把镜像的各层变成在沙箱里运行的容器。",
    ),
    files: files.cri,
    places: ["cri"],
    upstream: linkUpstream("containerd/containerd", "v2.2.0", "internal/cri/server/sandbox_run.go"),
  },
  {
    id: "cni",
    name: say("CNI plugin", "CNI 插件"),
    role: say(
      "Gives each sandbox an interface and a unique IP address, and makes that address reachable from other nodes.",
      "给每个沙箱一块网卡和唯一的 IP 地址，并让其他节点也能访问这个地址。",
    ),
    files: files.cni,
    places: ["cni"],
    upstream: linkUpstream(
      "containernetworking/plugins",
      "v1.9.1",
      "plugins/main/bridge/bridge.go",
    ),
  },
  {
    id: "kube-proxy",
    name: say("kube-proxy", "kube-proxy"),
    isProperName: true,
    role: say(
      "Writes the rules by which each node's kernel sends a Service's connections to its ready pods.",
      "编写转发规则，让每个节点的内核把发往 Service 的连接交给已就绪的 Pod。",
    ),
    files: files["kube-proxy"],
    places: ["proxy"],
    upstream: linkUpstream("kubernetes/kubernetes", "v1.34.3", "pkg/proxy/iptables/proxier.go"),
  },
  {
    id: "csi",
    name: say("CSI driver", "CSI 驱动"),
    role: say(
      "Creates a disk for each claim, attaches it to the pod's node, and mounts it for the pod.",
      "为每个 PVC 创建磁盘，把磁盘挂接到 Pod 所在的节点，再挂载给 Pod。",
    ),
    files: files.csi,
    places: ["csi"],
    upstream: linkUpstream(
      "kubernetes-csi/csi-driver-host-path",
      "v1.17.0",
      "pkg/hostpath/nodeserver.go",
    ),
  },
];

const setting: FinaleOutline["setting"] = {
  layout: ["api kubelet kubelet", "cni cri csi", "pod pod disk", "proxy proxy client"],
  places: {
    api: { kind: "process", label: say("API server", "API Server") },
    kubelet: { kind: "process", label: say(`Agent on ${podNode}`, `${podNode} 的节点代理`) },
    cni: { kind: "process", label: say("Network", "网络") },
    cri: { kind: "process", label: say("Containers", "容器") },
    csi: { kind: "process", label: say("Storage", "存储") },
    pod: { kind: "node", label: say(`The pod on ${podNode}`, `${podNode} 上的 Pod`) },
    disk: { kind: "store", label: say("Disk", "磁盘") },
    proxy: { kind: "process", label: say(`Rules on ${clientNode}`, `${clientNode} 的转发规则`) },
    client: { kind: "process", label: say(`curl on ${clientNode}`, `${clientNode} 上的 curl`) },
  },
  links: [
    ...["api - kubelet", "kubelet - cri", "kubelet - csi", "cri - cni"],
    ...["cni - pod", "cri - pod", "csi - disk", "disk - pod", "proxy - pod", "client - proxy"],
  ],
};

export const nodeOutline: FinaleOutline = {
  id: "node",
  title: finales.node.title,
  summary: say(
    "Watch your code give a pod its container, its IP address and its disk. Then crash the pod, predict what your node will do, and watch it come back.",
    "看你的代码怎样给一个 Pod 准备容器、IP 地址和磁盘。再让它崩溃，先猜后看，你的节点会怎样把它恢复。",
  ),
  intro: say(
    "The five parts run together on the nodes of a cluster, in your browser. Start one web server, and watch it get a disk, an IP address and a container.",
    "五个组件一起运行在你浏览器里的集群节点上。启动一个 Web 服务，看它怎样依次得到磁盘、IP 地址和容器。",
  ),
  closing: say(
    "A typical Kubernetes node runs these five components. The originals are written in Go.",
    "典型的 Kubernetes 节点上都运行着这五个组件。它们的原版是用 Go 写的。",
  ),
  command: applyCommand,
  setting,
  parts,
  chapters: [
    { id: firstChapter, label: say("Start the pod", "启动 Pod") },
    { id: "crash", label: say("Crash", "崩溃一次"), isFault: true },
    { id: "loop", label: say("Crash loop", "反复崩溃"), isFault: true },
    { id: "replace", label: say("Replace the pod", "重建 Pod"), isFault: true },
  ],
};
