# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The names of the nodes that aren't ready.
  zh: 未就绪节点的名字。
- en: The main loop, built from your stages 1 to 6 (static_autoscaler.go). The caller carries out the actions.
  zh: 主循环，由你在阶段 1 到 6 写的代码组成（static_autoscaler.go）。返回的动作由调用方执行。
- en: The latest verdict on each node, and when to look at it again.
  zh: 每个节点最近一次的结论，以及下次检查的时间。
- en: Reserve room for pods that are about to be scheduled.
  zh: 为即将被调度的 Pod 预留资源。
- en: Whether few enough nodes are unready for scaling to continue. When many nodes fail at once, adding nodes probably won't fix the cause.
  zh: 未就绪的节点是否足够少，可以继续扩缩容。大量节点同时故障时，加节点多半解决不了问题。
- en: Whether the scheduler has tried this pod and found no node.
  zh: 调度器是否已经尝试过这个 Pod，并且没找到节点。
- en: Whether the pod's priority is too low to justify adding or keeping a node.
  zh: Pod 的优先级是否低到不值得为它增加或保留节点。
- en: Whether the pod has finished and will never run again.
  zh: Pod 是否已经结束，不会再运行。
- en: Whether the pod should have finished terminating long ago.
  zh: Pod 是否早该退出，却仍卡在终止中。
- en: The time since the pod was created, in ms.
  zh: Pod 创建至今的时间，单位 ms。
- en: The PodDisruptionBudgets that cover this pod.
  zh: 覆盖这个 Pod 的 PodDisruptionBudget。
- en: The defaults of Cluster Autoscaler's flags. Durations are in ms.
  zh: Cluster Autoscaler 各项参数的默认值。时长的单位是 ms。
- en: The annotations that let users control scale-down.
  zh: 用户用来控制缩容的注解。
- en: Pods that must be rescheduled on another node.
  zh: 需要迁到其他节点的 Pod。
- en: DaemonSet pods, which are deleted with the node.
  zh: DaemonSet 的 Pod，随节点一起删除。
- en: Pods that must finish before the node is removed.
  zh: 删除节点之前，必须等它们运行结束的 Pod。
- en: The first pod that blocks the node's removal.
  zh: 第一个阻止删除节点的 Pod。
- en: The controllers that are known to replace an evicted pod.
  zh: 这些控制器会在 Pod 被驱逐后重建它。
- en: Decides what happens to each pod if its node is removed (GetPodsToMove in drain.go).
  zh: 删除节点时，它上面的 Pod 各自怎么处理（drain.go 中的 GetPodsToMove）。
- en: The pods that would be scheduled on those nodes.
  zh: 能放到这些节点上的 Pod。
- en: How many new nodes like `template` the pods need, up to `maxNodes` (binpacking_estimator.go).
  zh: 这些 Pod 需要多少个 `template` 规格的新节点，最多 `maxNodes` 个（binpacking_estimator.go）。
- en: "One way to scale up: add `nodeCount` nodes to `group`."
  zh: 一种扩容方案：给 `group` 增加 `nodeCount` 个节点。
- en: Keeps the best options, in their original order.
  zh: 留下最好的方案，顺序不变。
- en: The action to take for a node. `type` is the name of an instance type.
  zh: 如何处理一个节点。`type` 是机型的名字。
- en: The cheapest type that can hold all the pods on a single new node.
  zh: 一个新节点就能装下所有 Pod 的机型中，最便宜的那个。
- en: Decides whether to delete, replace or keep a node that costs `price`.
  zh: 决定一个价格为 `price` 的节点应当删除、替换还是保留。
- en: A set of identical machines that the cloud can resize.
  zh: 一组规格相同的机器，云平台可以调整它的大小。
- en: The number of machines requested, including those that are still booting.
  zh: 已经申请的机器数，包括还在启动的。
- en: The names of the nodes that have joined the cluster.
  zh: 已经加入集群的节点名。
- en: The template for the group's new nodes.
  zh: 新节点的模板。
- en: Detects when requested machines never arrive, and backs off from their group for a while.
  zh: 申请的机器迟迟没有加入集群时，让它所在的节点组退避一段时间。
- en: Call this every round. Returns the groups whose scale-ups have just timed out.
  zh: 每轮调用一次，返回扩容刚刚超时的节点组。
- en: CPU in millicores, memory in bytes.
  zh: CPU 的单位是毫核，内存的单位是字节。
- en: The total requests of these pods.
  zh: 这些 Pod 的 requests 总和。
- en: The resources that a node can allocate to pods.
  zh: 节点可以分配给 Pod 的资源。
- en: Simulations ask about the same objects over and over, and parsing quantities is slow.
  zh: 模拟会反复查询同一批对象，而解析资源量很慢。
- en: The fraction of a node that is requested, from 0 to 1. Overhead pods are subtracted from the node's capacity instead of counting as usage.
  zh: 节点资源被请求的比例，0 到 1。属于固定开销的 Pod 不计入用量，而是从节点容量里扣掉。
- en: A verdict for each candidate node, by name. It must be possible to remove all the unneeded nodes together.
  zh: 按名字给出每个候选节点的结论。判为多余的节点必须能一起删除。
- en: Returns the pending pods that can be scheduled only if a node is added.
  zh: 返回只有再加节点才能调度的 Pending Pod。
- en: Picks the group to grow for these pods, or undefined if no group can help.
  zh: 为这些 Pod 选出要扩容的节点组；都帮不上则返回 undefined。
- en: The scheduler's filters. Given a pod and the whole cluster, returns a check for one node.
  zh: 调度器的过滤逻辑。传入 Pod 和整个集群，返回判断单个节点的函数。
- en: An in-memory copy of the cluster, for simulations.
  zh: 集群在内存里的副本，用来做各种模拟。
- en: A copy that you can change without affecting this snapshot.
  zh: 返回一份拷贝，修改它不会影响原快照。
- en: Adds an empty node that looks like `template`, and returns its name.
  zh: 按 `template` 添加一个空节点，返回它的名字。
- en: Removes a node along with its pods.
  zh: 删除节点和它上面的 Pod。
- en: Puts the pod on the first of these nodes (by default, all of them) that passes the filters. Returns false if none does.
  zh: 在这些节点（默认是全部）里，把 Pod 放到第一个通过过滤的节点上。都放不下则返回 false。
- en: the snapshot has no node named $1
  zh: 快照里没有名为 $1 的节点
- en: Decides when an unneeded node has waited long enough. Times are in ms.
  zh: 判断多余的节点是否已经等够了时间。时间的单位是 ms。
- en: Called every round with all the nodes that are unneeded right now.
  zh: 每轮调用一次，传入此刻所有多余的节点。
