# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The plugin's options and dependencies, apart from the framework.
  zh: 除框架以外，插件需要的选项和依赖。
- en: Picks the node at which the dry run starts.
  zh: 决定试运行从哪里开始。
- en: The plugin, which connects all the other parts (plugins/defaultpreemption/default_preemption.go).
  zh: 插件本身，把各部分组合起来（plugins/defaultpreemption/default_preemption.go）。
- en: Keeps the pod out of the queue while its victims are being deleted.
  zh: 删除牺牲者期间，不让 Pod 进入队列。
- en: A pod deletion may let the preemptor pass preEnqueue. The plugins that rejected the preemptor decide whether it is worth retrying.
  zh: 有 Pod 被删除时，preEnqueue 可能会放行抢占者。抢占者是否因此可以调度，由拒绝过它的插件判断。
- en: Pods in two groups, each in the original order.
  zh: 分成两组的 Pod，各自保持原有的顺序。
- en: Stage 1. Finds the pods whose eviction would violate a PodDisruptionBudget, if the pods were evicted in this order. status.disruptionsAllowed is the number of evictions that a budget allows. labelSelectorAsSelector returns a selector with the methods empty() and matches(labels). It throws if spec.selector is invalid.
  zh: 阶段 1：假设按此顺序逐个驱逐，找出哪些 Pod 的驱逐会违反 PodDisruptionBudget。status.disruptionsAllowed 是预算允许驱逐的个数。labelSelectorAsSelector 返回的选择器有 empty() 和 matches(labels) 两个方法；spec.selector 无效时，它会抛出异常。
- en: The pods that would be preempted on one node, and the number of budget violations.
  zh: 一个节点上要被抢占的 Pod，以及违反预算的次数。
- en: The most important pod comes first. In a candidate, the list is never empty.
  zh: 最重要的在前。候选节点至少有一个牺牲者。
- en: The number of victims that are protected by a PodDisruptionBudget.
  zh: 其中有多少个受 PodDisruptionBudget 保护。
- en: A node where preemption would make enough room.
  zh: 抢占可以腾出位置的节点。
- en: The input of a dry run.
  zh: 试运行的参数。
- en: The index in `potentialNodes` at which the dry run starts.
  zh: 从哪个节点开始，即 `potentialNodes` 的下标。
- en: How many candidates are enough.
  zh: 找到多少个候选节点就足够。
- en: First the candidates that violate no budget, then the others, in the order in which they were found.
  zh: 不违反预算的在前，各自保持找到的顺序。
- en: The status of each node that was tried but isn't a candidate, by node name.
  zh: 其他尝试过的节点为什么不是候选，按节点名查找。
- en: "How many candidates are enough: 10 percent of the nodes, but at least 100, unless the scheduler is configured differently."
  zh: 要找多少个候选节点：默认为节点数的 10%，且不少于 100 个，可以在调度器的配置里修改。
- en: Stage 3. Returns how many candidates to look for among `numNodes` nodes.
  zh: 阶段 3：节点总数为 `numNodes` 时，找到多少个候选节点就足够？
- en: Stage 3. Tries preemption on copies of the nodes, one after another, until there are enough candidates. nodeInfo.snapshot() and state.clone() make the copies.
  zh: 阶段 3：逐个节点试运行抢占，直到候选节点足够多。用 nodeInfo.snapshot() 和 state.clone() 创建副本。
- en: Stage 4. The reason why the pod may not preempt others; undefined if it may. `nominatedNode` is the node in its status.nominatedNodeName, if there is one, and `nominatedNodeStatus` is the filters' latest status for that node.
  zh: 阶段 4：Pod 为什么不能抢占；可以抢占时返回 undefined。`nominatedNode` 是 status.nominatedNodeName 指定的节点（如果有），`nominatedNodeStatus` 是过滤插件刚刚对该节点返回的状态。
- en: The Executor that you write in stage 5, which carries out the preemption.
  zh: 你在阶段 5 实现的 Executor，负责执行抢占。
- en: Decides which pods are preempted for a pod that fits nowhere.
  zh: Pod 在哪个节点都放不下时，决定抢占哪些 Pod。
- en: Stage 4. Called if the pod fits on no node. `diagnosis.nodeToStatus` says why. The nodes are in this.#framework.snapshotSharedLister().nodeInfos(), which has list() and get(name). The budgets are in this.#framework.listers.podDisruptionBudgets.list().
  zh: 阶段 4：没有节点能放下 Pod 时调用，原因在 `diagnosis.nodeToStatus` 里。节点：this.#framework.snapshotSharedLister().nodeInfos()，有 list() 和 get(name) 两个方法。预算：this.#framework.listers.podDisruptionBudgets.list()。
- en: "The pods in the informer's cache: get(namespace, name) returns undefined if there is none."
  zh: Informer 缓存里的 Pod：get(namespace, name)，不存在时返回 undefined。
- en: Stage 5. Removes the victims while the scheduler continues with other pods.
  zh: 阶段 5：移走牺牲者，同时调度器继续处理其他 Pod。
- en: "Starts the preemption and returns at once. Besides preemptPod, you need these parts of the framework: nominatedPodsForNode(name), client.patchPodStatus(pod, { … }), activate(pods)."
  zh: 开始抢占，并立即返回。除 preemptPod 以外，还要用到框架的这些方法：nominatedPodsForNode(name)、client.patchPodStatus(pod, { … })、activate(pods)。
- en: Whether a preemption is still running for the pod with this uid. The pod stays out of the queue until it ends.
  zh: 这个 uid 的 Pod 发起的抢占是否还在进行。抢占结束之前，Pod 不会进入队列。
- en: Stage 1. Is `a` more important than `b`? Use podPriority and podStartTime from pods.ts.
  zh: 阶段 1：`a` 是否比 `b` 更重要？优先级和启动时间由 pods.ts 的 podPriority 和 podStartTime 取得。
- en: "For `sort`: the most important pod first."
  zh: 供 `sort` 使用：最重要的 Pod 在前。
- en: Stage 3. Returns the node where preemption does the least harm. Returns the first one if several are tied, and undefined if there are no candidates.
  zh: 阶段 3：抢占代价最小的节点。不分上下时取第一个；没有候选节点时返回 undefined。
- en: "`spec.priority`, or 0 if the pod has none."
  zh: "`spec.priority`；没有设置时为 0。"
- en: "`metadata.uid`."
  zh: "`metadata.uid`。"
- en: When the kubelet started the pod, in ms. Returns Infinity for a pod that hasn't started, so that it counts as the newest.
  zh: kubelet 启动 Pod 的时间，单位是毫秒。还没有启动的 Pod 返回 Infinity，算作最晚启动。
- en: The condition type that marks a pod as being deleted because of a disruption, such as preemption.
  zh: Pod 因为抢占等中断而被删除时，带有这个 condition。
- en: The reason in the DisruptionTarget condition when the scheduler preempts a pod.
  zh: Pod 由调度器抢占时，该 condition 的原因。
- en: Whether the pod is terminating because the scheduler preempted it.
  zh: Pod 是否因为被调度器抢占而正在终止。
- en: Stage 5. Removes one victim. Throws if the API server returns an error. If the victim is still waiting in Permit, framework.getWaitingPod(uid) returns it, and its preempt(plugin, message) method ends the wait. Otherwise use framework.client.patchPodStatus(pod, { condition }) and framework.client.deletePod(victim, preemptor).
  zh: 阶段 5：移走一个牺牲者。API Server 返回错误时，抛出错误。牺牲者如果还在 Permit 等待，可以用 framework.getWaitingPod(uid) 取得，并用 waiting.preempt(plugin, message) 结束等待。否则使用 framework.client.patchPodStatus(pod, { condition }) 和 framework.client.deletePod(victim, preemptor)。
- en: The parts of the framework that the dry run needs.
  zh: 试运行要用到的框架方法。
- en: The victims, or the reason why preemption does not help on this node.
  zh: 牺牲者，或者抢占对该节点没有用的原因。
- en: Stage 2. Finds the pods that must be preempted for `pod` to fit on the node. `state` and `nodeInfo` are copies, so you can change them.
  zh: 阶段 2：为了让 `pod` 放得下，至少要移走节点上的哪些 Pod。`state` 和 `nodeInfo` 都是副本，可以随意修改。
- en: To remove a pod, call nodeInfo.removePod(podInfo.pod), and then framework.runPreFilterExtensionRemovePod(state, pod, podInfo, nodeInfo), so that the plugins know about it. To put it back, call nodeInfo.addPodInfo(podInfo) and framework.runPreFilterExtensionAddPod(state, pod, podInfo, nodeInfo). framework.runFilterPluginsWithNominatedPods(state, pod, nodeInfo) returns undefined if the pod fits now.
  zh: 移走 Pod：先调用 nodeInfo.removePod(podInfo.pod)，然后调用 framework.runPreFilterExtensionRemovePod(state, pod, podInfo, nodeInfo) 通知插件。放回 Pod：调用 nodeInfo.addPodInfo(podInfo) 和 framework.runPreFilterExtensionAddPod(state, pod, podInfo, nodeInfo)。framework.runFilterPluginsWithNominatedPods(state, pod, nodeInfo) 返回 undefined，表示 Pod 现在放得下。
