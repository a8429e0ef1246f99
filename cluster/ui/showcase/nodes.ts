import { mistakes } from "../../live/mistakes";
import { applyInline } from "./central/apply-inline";
import type { Showcases } from "./showcase";

const showTaints = mistakes["node-health"]!.demo.at(-1)!;

const applyLargePod = applyInline(`
apiVersion: v1
kind: Pod
metadata: { name: report }
spec:
  containers:
  - { name: report, image: "cruncher:1", resources: { requests: { cpu: 3 } } }`);

/** Registers a webhook for bindings whose server can't be reached. */
const breakBindings = applyInline(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: offline }
webhooks:
- name: offline.example.com
  clientConfig: { url: "https://samples.example.com/offline" }
  rules:
  - { apiGroups: [""], apiVersions: ["*"], operations: [CREATE], resources: [pods/binding] }
  sideEffects: None
  admissionReviewVersions: [v1]`);

/** The labs about choosing a node for a pod, and running it there. */
export const nodes: Showcases = {
  "scheduling-queue": {
    role: {
      en: "Each pod without a node waits in your queue, which decides when the scheduler tries it again. Your cache counts a pod against its node before the binding is confirmed.",
      zh: "还没有节点的 Pod 都在你的队列里等待，调度器何时重试由它决定。你的缓存不等绑定确认，就先把 Pod 计入节点的用量。",
    },
    demonstrations: [
      {
        file: "queueing_hints.ts",
        commands: [
          "kubectl apply -f heavy.yaml",
          "sleep 3",
          applyLargePod,
          "sleep 2",
          "kubectl label node n1 team=web",
          "kubectl get pod report",
          "kubectl scale deployment heavy --replicas=2",
          "sleep 10",
          "kubectl get pod report",
        ],
        outcome: {
          en: "No node has room for `report`. A new label on a node can't change that, so your code lets the pod wait. When another pod is deleted, your code wakes it, and it runs.",
          zh: "哪个节点都放不下 `report`。给节点加标签无济于事，所以你的代码让它继续等待。另一个 Pod 被删除后，你的代码唤醒了它，它随即开始运行。",
        },
      },
      {
        file: "scheduler_cache.ts",
        commands: mistakes["scheduling-queue"]!.demo,
        outcome: {
          en: "Six pods wait while the nodes are cordoned, and uncordoning wakes them. Each node has room for one, so exactly three run.",
          zh: "节点被封锁期间，六个 Pod 都在等待，解除封锁后它们被唤醒。每个节点只放得下一个，所以正好有三个在运行。",
        },
      },
      {
        file: "failure_handler.ts",
        commands: [
          breakBindings,
          "sleep 1",
          applyLargePod,
          "sleep 5",
          "kubectl get pod report",
          "kubectl delete validatingwebhookconfiguration offline",
          "sleep 15",
          "kubectl get pod report",
        ],
        outcome: {
          en: "A webhook that can't be reached makes every binding fail. Each time, your code frees the pod's room and returns the pod to the queue. Once the webhook is deleted, the next attempt succeeds.",
          zh: "一个连不上的 webhook 让每次绑定都失败。每失败一次，你的代码就释放这个 Pod 的位置，并让它归队。删除 webhook 之后，下一次尝试就成功了。",
        },
      },
    ],
  },
  "scheduling-framework": {
    role: {
      en: "The scheduler takes each pod through your scheduling and binding cycles, which call the plugins at each extension point.",
      zh: "每个 Pod 都要走一遍你的调度周期和绑定周期，各个扩展点上的插件都由它们调用。",
    },
    demonstrations: [
      {
        file: "cycle.ts",
        commands: [
          "kubectl apply -f heavy.yaml",
          "sleep 5",
          "kubectl create priorityclass urgent --value=1000",
          "kubectl apply -f urgent.yaml",
          "sleep 5",
          "kubectl get pods",
        ],
        outcome: {
          en: "No node has room for `urgent`, so your cycle calls PostFilter. That preempts another pod, and `urgent` runs.",
          zh: "没有节点放得下 `urgent`，于是你的调度周期调用了 PostFilter。它抢占了另一个 Pod，`urgent` 得以运行。",
        },
      },
    ],
  },
  gpus: {
    role: {
      en: "The scheduler asks your code which devices a pod's claims get, and whether the pods of a gang may be bound.",
      zh: "Pod 的 claim 得到哪些设备，一个 gang 的 Pod 能不能绑定，调度器都要问你的代码。",
    },
    demonstrations: [
      {
        file: "gangs.ts",
        commands: [
          "kubectl apply -f gpus.yaml",
          "kubectl apply -f training.yaml",
          "sleep 10",
          "kubectl get resourceclaims",
          "kubectl get pods",
        ],
        outcome: {
          en: "Two jobs each need three of the four GPUs. Your code starts one whole, and the other waits without holding any.",
          zh: "两个作业各需要四块 GPU 中的三块。你的代码让其中一个完整启动，另一个空着手等待。",
        },
      },
    ],
  },
  preemption: {
    role: {
      en: "When an important pod fits on no node, the scheduler asks your code which pods to delete, and on which node.",
      zh: "高优先级的 Pod 哪个节点都放不下时，调度器会问你的代码：该在哪个节点上删掉哪些 Pod？",
    },
    demonstrations: [
      {
        file: "select_victims.ts",
        commands: [
          "kubectl apply -f heavy.yaml",
          "sleep 5",
          "kubectl create priorityclass urgent --value=1000",
          "kubectl apply -f urgent.yaml",
          "sleep 5",
          "kubectl events | grep Preempted",
          "kubectl get pods",
        ],
        outcome: {
          en: "The nodes are full. Your code picks a single victim for `urgent`, and the victim's replacement has to wait.",
          zh: "节点已经满了。你的代码只为 `urgent` 选了一个牺牲者，接替它的新 Pod 只能等待。",
        },
      },
    ],
  },
  "runtime-adapter": {
    role: {
      en: "The cluster's nodes have no Docker, so they don't run your adapter. As in Kubernetes since dockershim was removed, their kubelets make the same CRI calls directly to a runtime.",
      zh: "集群的节点上没有 Docker，所以不会运行你的适配器。和移除 dockershim 之后的 Kubernetes 一样，这里的 kubelet 直接向运行时发出同样的 CRI 调用。",
    },
    demonstrations: [
      {
        commands: ["kubectl run web --image=web", "sleep 5", "crictl ps"],
        outcome: {
          en: "`crictl` lists the container that the kubelet started through the CRI.",
          zh: "`crictl` 列出了 kubelet 通过 CRI 启动的容器。",
        },
      },
    ],
  },
  kubelet: {
    role: {
      en: "Your kubelet runs on each node. It starts the containers of the pods that are bound there, probes them, restarts them, and reports their status.",
      zh: "每个节点上运行的都是你的 kubelet。绑定到该节点的 Pod 由它启动容器、执行探测、负责重启并上报状态。",
    },
    demonstrations: [
      {
        file: "restarts.ts",
        commands: [
          "kubectl run succeeds --image=busybox --restart=OnFailure -- true",
          "kubectl run fails --image=busybox --restart=OnFailure -- false",
          "sleep 45",
          "kubectl get pods",
        ],
        outcome: {
          en: "Both pods have the policy OnFailure. Your code leaves the one that succeeded Completed. It restarts the other, with a longer wait each time.",
          zh: "两个 Pod 的重启策略都是 OnFailure。成功退出的那个，你的代码让它停在 Completed；失败的那个则不断重启，每次等得更久。",
        },
      },
      {
        file: "sync_pod.ts",
        commands: mistakes.kubelet!.demo,
        outcome: {
          en: "The container crashes on start. Your code holds back each restart until its back-off is over, and the pod shows CrashLoopBackOff meanwhile.",
          zh: "容器一启动就崩溃。你的代码每次都等退避结束才重启它，等待期间 Pod 显示 CrashLoopBackOff。",
        },
      },
      {
        file: "kubelet.ts",
        nodes: 1,
        commands: [
          "kubectl run web --image=web",
          "sleep 5",
          "ssh n1 'crictl stop $(crictl ps -q --name web)'",
          "sleep 3",
          "kubectl get pods",
        ],
        outcome: {
          en: "The container is killed on the node, and nobody tells the kubelet. Your loop notices the exit and syncs the pod, which is running again after one restart.",
          zh: "容器在节点上被杀掉了，没有人通知 kubelet。你的循环发现它已退出，于是同步这个 Pod。Pod 重启了一次，又在运行了。",
        },
      },
    ],
  },
  "node-health": {
    role: {
      en: "Every kubelet sends its heartbeats through your code. In the controller manager, your code decides which nodes are down, and which of them lose their pods.",
      zh: "每个 kubelet 都通过你的代码发送心跳。在控制器管理器里，哪些节点算故障、哪些节点上的 Pod 要驱逐，也由你的代码决定。",
    },
    demonstrations: [
      {
        file: "eviction.ts",
        commands: [
          "fault cut n1",
          "sleep 70",
          showTaints,
          "fault cut n2",
          "fault cut n3",
          "sleep 75",
          showTaints,
        ],
        outcome: {
          en: "While only `n1` is silent, it has a NoExecute taint. Once all three are, your planner suspects the network, and takes that taint away again.",
          zh: "只有 `n1` 失联时，它被打上了 NoExecute 污点。等三个节点全部失联，你的 planner 转而怀疑网络，又把这个污点去掉了。",
        },
      },
    ],
  },
  cri: {
    role: {
      en: "Your runtime is behind each node's kubelet. It pulls and unpacks the images, and creates, starts and stops every sandbox and container.",
      zh: "每个节点上，kubelet 调用的都是你的运行时。拉取和解包镜像，创建、启动和停止每个沙箱和容器，都由它完成。",
    },
    demonstrations: [
      {
        file: "runtime.ts",
        commands: mistakes.cri!.demo,
        outcome: {
          en: "Your runtime gives the pod a sandbox, and runs its container. A new image then replaces that container. Your runtime sends SIGTERM first, so the old one exits cleanly with code 0.",
          zh: "你的运行时为 Pod 建好沙箱，并运行它的容器。随后换了镜像，容器就要重建。运行时先发送 SIGTERM，所以旧容器正常退出，退出码是 0。",
        },
      },
    ],
  },
  dns: {
    role: {
      en: "Your zone and your cache run in the CoreDNS pods, and your resolver sends each pod's queries to them.",
      zh: "你的区域和缓存运行在 CoreDNS 的 Pod 里，各个 Pod 的查询则由你的解析器发出。",
    },
    demonstrations: [
      {
        file: "zone.ts",
        commands: [
          "addon enable coredns",
          "kubectl run client --image=busybox -- sleep inf",
          "sleep 8",
          "kubectl exec client -- dig +short kubernetes.default.svc.cluster.local",
          "kubectl exec client -- dig kubernetes.default.svc.cluster.local AAAA | grep status",
          "kubectl exec client -- dig missing.default.svc.cluster.local | grep status",
        ],
        outcome: {
          en: "Your zone answers with the Service's IP address. The Service has no IPv6 address, but its name exists: NOERROR. Only the unknown name gets NXDOMAIN.",
          zh: "你的区域返回了 Service 的 IP 地址。这个 Service 没有 IPv6 地址，但名字是存在的，所以得到 NOERROR。只有不存在的名字才得到 NXDOMAIN。",
        },
      },
      {
        file: "cache.ts",
        commands: mistakes.dns!.demo,
        outcome: {
          en: "The name has no IPv6 address, so the first answer is empty. Your cache keeps it apart from the name's other records, and the second lookup finds the IPv4 address.",
          zh: "这个名字没有 IPv6 地址，所以第一次查询的应答是空的。你的缓存没有把它和其他类型的记录混在一起，第二次查询仍然查到了 IPv4 地址。",
        },
      },
    ],
  },
  "network-policy": {
    role: {
      en: "Your agent compiles the NetworkPolicies into each node's firewall. Every connection from or to a pod has to pass your rules.",
      zh: "你的 agent 把 NetworkPolicy 编译成每个节点的防火墙规则。进出 Pod 的每条连接都要经过你的规则。",
    },
    demonstrations: [
      {
        file: "compile.ts",
        commands: [
          ...mistakes["network-policy"]!.demo,
          "kubectl label pod client access=guestbook",
          "kubectl exec client -- curl -m 2 guestbook",
          "ssh n1 nft list ruleset",
        ],
        outcome: {
          en: "The client times out until it gets the label that the policy asks for. Your rules then contain its address, and no label.",
          zh: "客户端的请求一直超时，直到它带上策略要求的标签。此后你的规则里出现的是它的地址，而不是标签。",
        },
      },
    ],
  },
};
