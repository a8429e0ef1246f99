/** The finale of the operators' track. */
import { finales } from "@/lib/contract/finale";
import type { Place } from "@/lib/contract/scene";
import { say } from "@/cluster/tools/why/words";
import { informerPart, workqueuePart } from "../components/outline";
import { firstChapter, linkUpstream, type FinaleOutline } from "../outline";
import { applyCommand } from "./files";

const files = finales.operator.parts;

/** The members that the picture has room for. */
export const memberNames: readonly string[] = ["db-0", "db-1", "db-2", "db-3", "db-4"];

const places: Record<string, Place> = {
  kubectl: { kind: "process", label: "kubectl" },
  api: { kind: "process", label: say("API server", "API Server") },
  backups: { kind: "store", label: say("Backups", "备份") },
  operator: { kind: "process", label: "etcd-operator" },
  ...Object.fromEntries(memberNames.map((name) => [name, { kind: "node", label: name }])),
};

export const operatorOutline: FinaleOutline = {
  id: "operator",
  title: finales.operator.title,
  summary: say(
    "Apply an EtcdCluster, and watch your operator build it. Then scale it, kill the operator, lose a disk and delete it.",
    "提交一个 EtcdCluster，看你的 Operator 把它搭建起来；再扩缩容、杀掉 Operator、丢一块磁盘，最后删除它。",
  ),
  intro: say(
    "The three parts run as one process, in a cluster that has the `EtcdCluster` CRD. The cluster schedules the pods and provisions their disks. The etcd in those pods is the lab's model.",
    "三个组件合成一个进程，运行在装好了 `EtcdCluster` CRD 的集群里。Pod 的调度和磁盘的供应都由集群完成，Pod 里的 etcd 则是实验中用过的那个模型。",
  ),
  closing: say(
    "An operator that is written with controller-runtime has the same three parts, but its Get reads the cache, unlike the lab's.",
    "用 controller-runtime 写的 Operator，也由这三部分组成；但与实验不同，它的 Get 读的是缓存。",
  ),
  command: applyCommand,
  setting: {
    layout: [
      "kubectl operator db-0",
      "api operator db-1",
      "api operator db-2",
      "api operator db-3",
      "backups operator db-4",
    ],
    places,
    links: ["kubectl - api", ...["api", "backups", ...memberNames].map((id) => `${id} - operator`)],
  },
  initial: Object.fromEntries(memberNames.map((name) => [name, { tone: "faded" }])),
  parts: [
    { ...informerPart, files: files.informer, places: ["operator"] },
    { ...workqueuePart, files: files.workqueue, places: ["operator"] },
    {
      id: "operator",
      name: say("operator", "Operator"),
      role: say(
        "Builds and repairs an etcd cluster. It compares the EtcdCluster with the members, pods and disks, and takes one safe step in each pass.",
        "负责搭建和修复 etcd 集群：对比 EtcdCluster 和实际的成员、Pod、磁盘，每轮调和只走安全的一步。",
      ),
      files: files.operator,
      places: ["operator"],
      upstream: linkUpstream(
        "etcd-io/etcd-operator",
        "main",
        "internal/controller/etcdcluster_controller.go",
      ),
    },
  ],
  chapters: [
    { id: firstChapter, label: say("Apply", "部署") },
    { id: "scale", label: say("Scale", "扩缩容") },
    { id: "kill", label: say("Kill the operator", "杀掉进程"), isFault: true },
    { id: "disk", label: say("Lose a disk", "丢失磁盘"), isFault: true },
    {
      id: "delete",
      label: say("Delete", "删除"),
      condition: say(
        "Deleting the cluster ends the run. First scale it, kill the operator, and lose a disk.",
        "删除集群之后，运行就结束了。请先完成扩缩容、杀掉进程和丢失磁盘。",
      ),
    },
  ],
  onward: [
    {
      title: say("Write it in Go", "用 Go 来写"),
      say: say(
        "controller-runtime provides the informers and the queue, and you write `Reconcile`. Where your operator confirms with `get` that a disk is gone, use `mgr.GetAPIReader()`. The default client would only ask the same stale cache again.",
        "Informer 和队列由 controller-runtime 提供，你只需要写 `Reconcile`。你的 Operator 用 `get` 确认磁盘已丢失的地方，要改用 `mgr.GetAPIReader()`，默认客户端只会把过期的缓存再读一遍。",
      ),
      link: {
        label: say("Read a reconciler in Go", "阅读 Go 写的调和器"),
        lesson: "crd-operator",
        section: "go",
      },
    },
    {
      title: say("Run a controller on a real cluster", "在真实集群上运行控制器"),
      say: say(
        "Your operator needs the lab's model of etcd, so it runs only in the simulated cluster. There, `reconcile cluster` lets you drive it with real kubectl. For a real cluster, start from our TypeScript template, which has a CRD, a controller and tests.",
        "你的 Operator 依赖实验里的 etcd 模型，只能在模拟集群里运行；用 `reconcile cluster` 启动后，可以用真实的 kubectl 操作它。要连真实的集群，可以从我们的 TypeScript 模板开始，里面有 CRD、控制器和测试。",
      ),
      link: {
        label: say("Start from the template", "从模板开始"),
        lesson: "capstone",
        section: "template",
      },
    },
  ],
};
