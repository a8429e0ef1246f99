/** The finale of the first track. */
import { finales } from "@/lib/contract/finale";
import { say } from "@/cluster/tools/why/words";
import { applyCommand } from "@/cluster/tours/apply/files";
import { setting } from "@/cluster/tours/apply/setting";
import { firstChapter, linkUpstream, type FinaleOutline, type Part } from "../outline";

const files = finales.components.parts;

export const informerPart: Part = {
  id: "informer",
  name: say("informer", "Informer"),
  role: say(
    "Keeps a controller's cache in step with the API server, and tells the controller about each change.",
    "让控制器的缓存跟上 API Server，并把每次变化通知给控制器。",
  ),
  files: files.informer,
  places: ["deployments", "replicasets"],
  upstream: linkUpstream("kubernetes/client-go", "v0.34.3", "tools/cache/reflector.go"),
};

export const workqueuePart: Part = {
  id: "workqueue",
  name: say("work queue", "工作队列"),
  role: say(
    "Holds the keys that a controller has to reconcile. It merges duplicates, and delays retries.",
    "保存控制器要调和的 key：合并重复的 key，推迟失败后的重试。",
  ),
  files: files.workqueue,
  places: ["deployments", "replicasets"],
  upstream: linkUpstream("kubernetes/client-go", "v0.34.3", "util/workqueue/queue.go"),
};

/** In the order in which a request meets them. */
const parts: readonly Part[] = [
  {
    id: "admission",
    name: say("admission chain", "准入链"),
    role: say(
      "Runs inside the API server. It can change or refuse each object before the object is stored.",
      "运行在 API Server 内部。每个对象写入之前，它都可以修改或拒绝。",
    ),
    files: files.admission,
    places: ["api"],
    upstream: linkUpstream("kubernetes/apiserver", "v0.34.3", "pkg/admission/chain.go"),
  },
  {
    id: "raft",
    name: say("Raft", "Raft"),
    isProperName: true,
    role: say(
      "Keeps etcd's three members in agreement. It elects a leader, and commits a write once a majority has it.",
      "让 etcd 的三个成员保持一致：选出 Leader，等多数成员收到一次写入后再提交。",
    ),
    files: files.raft,
    places: ["etcd"],
    upstream: linkUpstream("etcd-io/raft", "v3.6.0", "raft.go"),
  },
  informerPart,
  workqueuePart,
  {
    id: "scheduler",
    name: say("scheduler", "调度器"),
    role: say(
      "Chooses a node for each pod. It rules out the nodes that don't fit, and scores the others.",
      "为每个 Pod 选择节点：先排除放不下的节点，再给其余节点打分。",
    ),
    files: files.scheduler,
    places: ["scheduler"],
    upstream: linkUpstream("kubernetes/kubernetes", "v1.34.3", "pkg/scheduler/schedule_one.go"),
  },
];

export const componentsOutline: FinaleOutline = {
  id: "components",
  title: finales.components.title,
  summary: say(
    "Follow one kubectl apply through the five components that you wrote. Then break the cluster, predict what your code will do, and watch it.",
    "跟着一条 kubectl apply 走过你写的五个组件，再亲手制造故障，先猜后看，你的代码会怎样应对。",
  ),
  intro: say(
    "The five parts run together in one cluster, in your browser. Deploy a web server, and follow the request through each of them.",
    "五个组件在你的浏览器里组成了一个集群。部署一个 Web 服务，跟着请求把它们逐个走一遍。",
  ),
  closing: say(
    "A standard Kubernetes cluster runs these five components. The originals are written in Go.",
    "标准的 Kubernetes 集群里都运行着这五个组件。它们的原版是用 Go 写的。",
  ),
  command: applyCommand,
  setting,
  parts,
  chapters: [
    { id: firstChapter, label: say("Apply", "部署") },
    { id: "etcd", label: say("Break etcd", "让 etcd 宕机"), isFault: true },
    { id: "watch", label: say("Cut the watch", "切断 watch"), isFault: true },
    { id: "reconcile", label: say("Fail a reconcile", "让调和失败"), isFault: true },
  ],
};
