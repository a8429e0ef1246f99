import type { Text } from "@/lib/contract/text";

/** A lab whose files run in the cluster. */
export interface SwappablePart {
  readonly lab: string;
  readonly name: Text;
  /** Where the drawing shows it. */
  readonly box:
    | "etcd"
    | "apiserver"
    | "controller-manager"
    | "scheduler"
    | "node"
    | "library"
    | "gateway-controller"
    | "cluster-autoscaler";
  /** What restarts when it is switched: kinds of processes as {@link homeOf} names them. With `machine`, the nodes reboot. */
  readonly runsIn: readonly string[];
}

/** The kind of a process: `scheduler-2` is a `scheduler`, and `n1` a `kubelet`. */
export const homeOf = (process: string) =>
  /^n\d+$/.test(process) ? "kubelet" : process.replace(/-n?\d+$/, "");

const clients = [
  "controller-manager",
  "scheduler",
  "kubelet",
  "hollow-nodes",
  "kube-proxy",
  "csi-controller",
  "gateway-controller",
  "cloud-controller-manager",
  "cluster-autoscaler",
];
const machine = ["machine", "kubelet", "kube-proxy"];

const part = (
  lab: string,
  box: SwappablePart["box"],
  en: string,
  zh: string,
  runsIn: readonly string[] = [box],
): SwappablePart => ({ lab, box, name: { en, zh }, runsIn });

/** To add a part, list its lab here and give it an entry in mistakes/. */
export const swappableParts: readonly SwappablePart[] = [
  part("mvcc-store", "etcd", "MVCC store", "MVCC 存储"),
  part("raft-election", "etcd", "Raft election", "Raft 选主"),
  part("raft-log", "etcd", "Raft log", "Raft 日志"),
  part("handler-chain", "apiserver", "Handler chain", "处理链"),
  part("rbac", "apiserver", "RBAC", "RBAC"),
  part("fair-queuing", "apiserver", "Fair queuing", "公平排队"),
  part("admission-chain", "apiserver", "Admission", "准入控制"),
  part("crd", "apiserver", "CRDs", "CRD"),
  part("server-side-apply", "apiserver", "Apply and GitOps", "Apply 与 GitOps", [
    "apiserver",
    "controller-manager",
  ]),
  part("watch-cache", "apiserver", "Watch cache", "watch 缓存"),
  part("reconcile-loop", "controller-manager", "ReplicaSets", "ReplicaSet"),
  part("ownership", "controller-manager", "Ownership", "属主关系"),
  part("rolling-update", "controller-manager", "Deployments", "Deployment"),
  part("statefulsets", "controller-manager", "StatefulSets", "StatefulSet"),
  part("hpa", "controller-manager", "HPA", "HPA"),
  part("jobs", "controller-manager", "Jobs", "Job"),
  part("workqueue", "controller-manager", "Work queue", "工作队列", [
    "controller-manager",
    "csi-controller",
    "gateway-controller",
    "cloud-controller-manager",
    "apiserver",
    "hollow-nodes",
  ]),
  part("scheduling-queue", "scheduler", "Queue", "调度队列"),
  part("scheduling-framework", "scheduler", "Framework", "调度框架"),
  part("scheduler", "scheduler", "Filter and score", "过滤与打分", [
    "scheduler",
    "cluster-autoscaler",
  ]),
  part("preemption", "scheduler", "Preemption", "抢占"),
  part("gpus", "scheduler", "Devices and gangs", "设备与 gang"),
  part("kubelet", "node", "kubelet", "kubelet", ["kubelet"]),
  part("node-health", "node", "Node health", "节点健康", [
    "kubelet",
    "hollow-nodes",
    "controller-manager",
  ]),
  part("cri", "node", "CRI", "CRI", machine),
  part("cni", "node", "CNI", "CNI", [...machine, "cloud-controller-manager"]),
  part("csi", "node", "CSI", "CSI", [...machine, "csi-controller"]),
  part("kube-proxy", "node", "kube-proxy", "kube-proxy", machine),
  part("dns", "node", "DNS", "DNS", ["coredns"]),
  part("network-policy", "node", "NetworkPolicy", "网络策略", []),
  part("cluster-autoscaler", "cluster-autoscaler", "Node scaling", "节点伸缩"),
  part("gateway-api", "gateway-controller", "Gateway API", "Gateway API"),
  part("rest-client", "library", "REST client", "REST 客户端", clients),
  part("informer", "library", "Informer", "Informer", [...clients, "apiserver"]),
  part("resync", "library", "Shared informer", "共享 Informer", [...clients, "apiserver"]),
  part("leader-lease", "library", "Leader election", "选主", ["controller-manager", "scheduler"]),
];

/** The labs whose code every client of the API server runs. */
export const clientLibraries: readonly string[] = swappableParts
  .filter(({ runsIn }) => clients.every((client) => runsIn.includes(client)))
  .map(({ lab }) => lab);

/** The labs whose references the cluster has in compiled form. The operator runs only in its finale and in `reconcile cluster`. */
export const linkedLabs: readonly string[] = [...swappableParts.map(({ lab }) => lab), "operator"];
