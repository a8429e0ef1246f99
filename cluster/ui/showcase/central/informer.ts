import { mistakes } from "@/cluster/live/mistakes";
import type { Showcase } from "../showcase";

/** A pod is deleted while its node is offline, and the API server loses the history of that. */
const missedDeletion = mistakes.informer!.demo;

export const informer: Showcase = {
  role: {
    en: "The controllers, the scheduler and the kubelets see the cluster through your Reflector, queue and store. When a watch breaks, your code has to find out what they missed.",
    zh: "控制器、调度器和 kubelet 都通过你的 Reflector、队列和本地缓存来观察集群。watch 断开之后，要靠你的代码找回它们错过的变化。",
  },
  demonstrations: [
    {
      file: "backoff.ts",
      commands: [
        "fault kill apiserver",
        "sleep 12",
        "fault kill apiserver",
        "sleep 15",
        "fault kill apiserver",
        "sleep 20",
        "kubectl apply -f trainer.yaml",
        "sleep 15",
        "kubectl get pods",
      ],
      outcome: {
        en: "The API server crashes three times, and each crash ends the watches. Your backoff makes a Reflector on `n1` wait longer each time. Afterward, the kubelet still sees a new pod and starts it.",
        zh: "API Server 连续崩溃三次，每次都会中断 watch。你的退避代码让 `n1` 上的 Reflector 一次比一次等得久。之后，kubelet 照样看到了新的 Pod，并启动了它。",
      },
    },
    {
      file: "reflector.ts",
      commands: missedDeletion,
      outcome: {
        en: "The pod is deleted while `n1` is offline, and the API server restarts without the history of that. Your Reflector can't resume its watch, so it lists again. The kubelet then stops the container, and `crictl ps` is empty.",
        zh: "Pod 被删除时 `n1` 正好断网，API Server 重启后也丢掉了这段历史。你的 Reflector 无法续上 watch，于是重新 list。kubelet 随后停止了容器，`crictl ps` 的结果是空的。",
      },
    },
    {
      file: "delta_fifo.ts",
      commands: missedDeletion,
      outcome: {
        en: "The pod is deleted while its node is offline, so no event reaches the kubelet. After the next list, your queue notices that it is gone, and `crictl ps` shows that its container was stopped.",
        zh: "Pod 被删除时节点正好断网，kubelet 没有收到任何事件。重新 list 之后，你的队列发现它不见了，从 `crictl ps` 可以看到容器已经停止。",
      },
    },
    {
      file: "process_deltas.ts",
      commands: missedDeletion,
      outcome: {
        en: "The kubelet on `n1` learns of each change from your code, which updates the store first. The pod is deleted while `n1` is offline, so that change arrives as a tombstone, after a relist. In the end, `crictl ps` is empty.",
        zh: "`n1` 上的 kubelet 通过你的代码得知每个变化，而你的代码总是先更新缓存。Pod 被删除时 `n1` 正好断网，所以这个变化要等重新 list 之后才以墓碑的形式送达。最后 `crictl ps` 的结果是空的。",
      },
    },
    {
      file: "processor_listener.ts",
      commands: missedDeletion,
      outcome: {
        en: "Your listener buffers each notification, and delivers them to the kubelet's handler in order. The last one is a deletion that `n1` missed while it was offline. In the end, `crictl ps` is empty.",
        zh: "你的 listener 先把通知放进缓冲区，再按顺序交给 kubelet 的 handler。最后一条是 `n1` 断网期间错过的删除。最后 `crictl ps` 的结果是空的。",
      },
    },
    {
      file: "indexer.ts",
      commands: [
        "kubectl apply -f guestbook.yaml",
        "sleep 5",
        "kubectl label $(kubectl get pods -o name | head -1) app=debug --overwrite",
        "sleep 5",
        "kubectl get pods -L app",
        "kubectl delete pods -l app=debug",
        "kubectl scale deployment guestbook --replicas=5",
        "sleep 8",
        "kubectl get deployments",
      ],
      outcome: {
        en: "The ReplicaSet controller counts its pods with your store's index by owner. A relabeled pod leaves that count and is replaced. Later, the count rises to 5/5.",
        zh: "ReplicaSet 控制器靠你的缓存里按属主建立的索引来数 Pod。改了标签的 Pod 不再计入，于是补上了一个新的。扩容之后，数量达到 5/5。",
      },
    },
  ],
};
