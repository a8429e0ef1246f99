import type { Showcase } from "../showcase";
import { applyInline } from "./apply-inline";

const showPlaces =
  "kubectl get pods -o custom-columns=NAME:.metadata.name,STATUS:.status.phase,NODE:.spec.nodeName";

/** Returns a command that creates four pods with a rule about their nodes. */
const applyWeb = (rule: string): string =>
  applyInline(`
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers: [{ name: web, image: "web:1" }]
      ${rule}`);

const spreadEvenly = `topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: DoNotSchedule
        labelSelector: { matchLabels: { app: web } }`;

const keepApart = `affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector: { matchLabels: { app: web } }`;

export const scheduler: Showcase = {
  role: {
    en: "Your filters and scores choose the node for each pod in the cluster. If no node fits, the explanation in the pod's events is yours too.",
    zh: "集群里每个 Pod 落在哪个节点，由你的过滤和打分代码决定。没有节点合适时，Pod 事件里的那句解释也出自你的代码。",
  },
  demonstrations: [
    {
      file: "taint_toleration.ts",
      commands: [
        "kubectl taint node n1 gpu:NoSchedule",
        "kubectl taint node n2 spot:PreferNoSchedule",
        "kubectl apply -f guestbook.yaml",
        "sleep 5",
        showPlaces,
      ],
      outcome: {
        en: "Your filter rules out `n1`, and your score ranks `n2` last. All three pods go to `n3`, the only node without a taint.",
        zh: "你的过滤器排除了 `n1`，你的打分又把 `n2` 排在最后。三个 Pod 都去了唯一没有污点的 `n3`。",
      },
    },
    {
      file: "fit.ts",
      commands: [
        "kubectl apply -f migration.yaml",
        "sleep 2",
        "kubectl get pod migration -o jsonpath='{.status.conditions[*].message}'",
      ],
      outcome: {
        en: "The pod's init container requests 16 CPUs, and each node has 4. Your filter rejects all three nodes, and gives the reason: Insufficient cpu.",
        zh: "这个 Pod 的 init 容器请求 16 核，而每个节点只有 4 核。你的过滤器排除了全部三个节点，并给出了原因：Insufficient cpu。",
      },
    },
    {
      file: "run_score.ts",
      commands: [
        "kubectl taint node n2 spot:PreferNoSchedule",
        "kubectl apply -f trainer.yaml",
        "kubectl run web --image=web:1",
        "sleep 3",
        showPlaces,
      ],
      outcome: {
        en: "`n2` has a taint, and `n1` already has a pod. Your code weights the plugins' scores and adds them up. The taint costs much more than the pod does, and `web` goes to `n3`.",
        zh: "`n2` 有污点，`n1` 上已经有一个 Pod。你的代码把各插件的分数加权求和。污点扣掉的分远多于那个 Pod，`web` 最终去了 `n3`。",
      },
    },
    {
      file: "select_host.ts",
      commands: ["kubectl apply -f guestbook.yaml", "sleep 5", showPlaces],
      outcome: {
        en: "All three nodes tie for the first pod, and your code picks one at random. A node that has a pod scores less, so each node gets one.",
        zh: "第一个 Pod 到来时三个节点同分，你的代码随机选了一个。已经有 Pod 的节点得分更低，所以最后每个节点各有一个。",
      },
    },
    {
      file: "fit_error.ts",
      commands: [
        "kubectl taint node n1 gpu:NoSchedule",
        "kubectl apply -f heavy.yaml",
        "sleep 5",
        "kubectl get pods -o jsonpath='{.items[*].status.conditions[*].message}'",
        "kubectl taint node n1 gpu:NoSchedule-",
        "sleep 15",
        showPlaces,
      ],
      outcome: {
        en: "Two large pods fill `n2` and `n3`, and `n1` has a taint. Your message counts both reasons why the third pod waits. Once the taint is removed, that pod runs on `n1`.",
        zh: "两个大 Pod 占满了 `n2` 和 `n3`，`n1` 又有污点。你写的消息统计了第三个 Pod 只能等待的两种原因。去掉污点之后，它就在 `n1` 上运行了。",
      },
    },
    {
      file: "scorers.ts",
      commands: [
        "kubectl cordon n3",
        "sed 's/replicas: 3/replicas: 2/' heavy.yaml | kubectl apply -f -",
        "sleep 3",
        "kubectl uncordon n3",
        "kubectl run web --image=web:1",
        "sleep 3",
        showPlaces,
      ],
      outcome: {
        en: "Two large pods fill most of `n1` and `n2`. Your `leastAllocated` gives the emptiest node the highest score, so `web` goes to `n3`.",
        zh: "两个大 Pod 占去了 `n1` 和 `n2` 的大部分资源。你的 `leastAllocated` 给最空的节点打了最高分，所以 `web` 去了 `n3`。",
      },
    },
    {
      file: "topology_spread.ts",
      commands: ["kubectl cordon n3", applyWeb(spreadEvenly), "sleep 5", showPlaces],
      outcome: {
        en: "`n3` is cordoned and has no pod, so a second pod on another node would make the skew 2. Your filter allows one pod each on `n1` and `n2`, and the other two stay Pending.",
        zh: "`n3` 被封锁，一个 Pod 也没有，别的节点再放第二个，偏差就成了 2。你的过滤器只允许 `n1` 和 `n2` 各放一个，另外两个 Pod 保持 Pending。",
      },
    },
    {
      file: "affinity_rules.ts",
      commands: [applyWeb(keepApart), "sleep 5", showPlaces],
      outcome: {
        en: "These four pods refuse to share a node. Your filter rejects each node once it has one of them, so three run and the fourth stays Pending.",
        zh: "这四个 Pod 不肯共用节点。一个节点有了其中一个，你的过滤器就排除它，所以三个在运行，第四个保持 Pending。",
      },
    },
    {
      file: "feasible_nodes.ts",
      nodes: 120,
      commands: [
        "kubectl get nodes --no-headers | wc -l",
        "kubectl apply -f guestbook.yaml",
        "sleep 5",
        showPlaces,
      ],
      outcome: {
        en: "This cluster has 120 nodes, and the picture shows three. Your search stops once 100 nodes fit, and begins the next pod's search where it stopped.",
        zh: "这个集群有 120 个节点，图中只画了三个。你的搜索找到 100 个可行节点就停下，下一个 Pod 从停下的地方接着找。",
      },
    },
  ],
};
