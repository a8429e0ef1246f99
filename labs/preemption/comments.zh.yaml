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
- en: Stage 1. Finds the pods whose eviction would violate a PodDisruptionBudget, if the pods were evicted in this order. status.disruptionsAllowed is the number of evictions that a budget allows.
  zh: 阶段 1：假设按这个顺序驱逐 Pod，找出哪些会违反 PodDisruptionBudget。status.disruptionsAllowed 是预算允许驱逐的个数。
- en: Returns the budget's selector, or undefined if it is invalid.
  zh: 返回预算的选择器；选择器无效时返回 undefined。
- en: Whether the pod counts against the budget. A pod in `status.disruptedPods` has been counted already.
  zh: Pod 是否计入这个预算。`status.disruptedPods` 里的 Pod 已经计过数。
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
- en: Plugins keep their own counts of pods, so `remove` and `add` tell them about each change.
  zh: 插件有自己的 Pod 计数，所以 `remove` 和 `add` 会把每次改动通知它们。
- en: Whether `a` is more important than `b`. The higher priority wins. With equal priorities, the pod that started earlier wins (util.MoreImportantPod).
  zh: "`a` 是否比 `b` 更重要：优先级高的更重要，相同则运行更久的更重要（util.MoreImportantPod）。"
- en: The pods whose eviction would violate a budget, and the others. Both lists keep the input's order.
  zh: 分成两组的 Pod，每组保持原来的顺序。
- en: Splits the pods by whether evicting them, one after another in this order, would violate a PodDisruptionBudget (filterPodsWithPDBViolation in plugins/defaultpreemption/default_preemption.go).
  zh: 如果按这个顺序逐个删除这些 Pod，哪些会违反 PDB（plugins/defaultpreemption/default_preemption.go 的 filterPodsWithPDBViolation）。
- en: The framework methods that the dry run needs.
  zh: 模拟抢占需要框架提供的能力。
- en: Victims, or why preemption does not help on this node.
  zh: 牺牲者，或者抢占在这个节点上无济于事的原因。
- en: Chooses the pods to evict so that `pod` fits on the node (SelectVictimsOnNode in plugins/defaultpreemption/default_preemption.go). It removes all lower-priority pods, and then adds back each one that still leaves room. It modifies `state` and `nodeInfo`, so pass copies.
  zh: 选出要驱逐哪些 Pod，才能让 `pod` 放得进这个节点（plugins/defaultpreemption/default_preemption.go 的 SelectVictimsOnNode）。先移除所有优先级更低的 Pod，再把不妨碍它的逐个放回。`state` 和 `nodeInfo` 会被修改，所以要传入副本。
- en: If the pod does not fit even now, give up on this node. The cause may be its affinity to a pod that was just removed, but Kubernetes does not support that case.
  zh: 如果这样仍然放不下，就放弃这个节点。原因也可能是它对刚被移除的某个 Pod 有亲和性，但 Kubernetes 不支持这种情况。
- en: "The node to begin with: an index into `potentialNodes`."
  zh: 从哪个节点开始，是 `potentialNodes` 的下标。
- en: The candidates that violate no budget come first. Each group is in the order in which it was found.
  zh: 不违反 PDB 的排在前面，其余按找到的顺序。
- en: The reason why each of the other nodes is not a candidate. Nodes that were not checked have no entry.
  zh: 其他节点不能成为候选的原因。没有检查过的节点不在其中。
- en: The settings for how many candidates to look for (DefaultPreemptionArgs).
  zh: DefaultPreemptionArgs：要找多少个候选节点。
- en: How many candidates are enough among `numNodes` nodes (calculateNumCandidates in plugins/defaultpreemption/default_preemption.go).
  zh: 在 `numNodes` 个节点里，找到多少个候选就够了（plugins/defaultpreemption/default_preemption.go 的 calculateNumCandidates）。
- en: Simulates preemption on one node after another, until there are enough candidates (DryRunPreemption in framework/preemption/preemption.go). The search stops early only if at least one candidate violates no budget. Kubernetes checks several nodes in parallel.
  zh: 逐个节点模拟抢占，直到候选足够（framework/preemption/preemption.go 的 DryRunPreemption）。至少要有一个不违反 PDB 的候选，才算足够。上游会并行检查多个节点，这里是逐个检查。
- en: Keep at most `candidatesNum` of the candidates that violate a budget.
  zh: 违反 PDB 的候选最多保留 `candidatesNum` 个。
- en: Calls `select`, and turns a plugin's exception into an Error status for the node.
  zh: 插件抛出的错误，记为这个节点的 Error 状态。
- en: Scores the victims on one node. A higher score means less harm.
  zh: 给在某个节点上抢占的后果打分，越高越好。
- en: The criteria are applied in this order. Each one only breaks the ties that the earlier ones have left.
  zh: 按这个顺序比较，后一条标准只用于仍然并列的节点。
- en: Adding 2^31 makes every priority non-negative, so that two victims of priority -5 count as worse than one.
  zh: 加上 2^31 之后，优先级都不再是负数：牺牲两个优先级为 -5 的 Pod，比牺牲一个更糟。
- en: Returns the candidate on which preemption does the least harm, or the first of them in a tie (pickOneNodeForPreemption in framework/preemption/preemption.go).
  zh: 返回抢占造成损害最小的节点（framework/preemption/preemption.go 的 pickOneNodeForPreemption）。并列时取第一个。
- en: Returns the earliest start time among the victims with the highest priority (util.GetEarliestPodStartTime).
  zh: 优先级最高的牺牲者里，最早启动的那个的启动时间（util.GetEarliestPodStartTime）。
- en: Returns the reason why the pod may not preempt others, or undefined if it may (PodEligibleToPreemptOthers in plugins/defaultpreemption/default_preemption.go). `nominatedNode` is the node in the pod's `status.nominatedNodeName`, if any. `nominatedNodeStatus` is the filters' result for that node in this cycle.
  zh: 返回这个 Pod 不能抢占的原因，可以抢占则返回 undefined（plugins/defaultpreemption/default_preemption.go 的 PodEligibleToPreemptOthers）。`nominatedNode` 是 `status.nominatedNodeName` 指向的节点（如果有），`nominatedNodeStatus` 是过滤器刚刚对该节点给出的结果。
- en: If the pod has no nominated node, or can never fit there, it may preempt on another node.
  zh: 如果 Pod 没有提名节点，或者永远放不进那个节点，就可以去别的节点抢占。
- en: Carries out a preemption on the chosen node.
  zh: 负责执行抢占决定的组件。
- en: Chooses the node and the victims for a pod that fits on no node (Evaluator in framework/preemption/preemption.go).
  zh: 为哪里都放不下的 Pod 决定抢占谁（framework/preemption/preemption.go 的 Evaluator）。
- en: Returns Success and the node to nominate if it starts a preemption. If preemption cannot help, it returns Unschedulable and clears the nomination. If the pod may not preempt now, it returns Unschedulable and leaves the nomination unchanged.
  zh: 成功时返回 Success 和要提名的节点；抢占无济于事时返回 Unschedulable，并把提名清空为 ""；Pod 目前不能抢占时返回 Unschedulable，不改动提名。
- en: Runs the dry run on the nodes whose status is Unschedulable. Evicting pods cannot fix the other nodes.
  zh: 只有结果是 Unschedulable 的节点才值得考虑。其他节点失败的原因，删除任何 Pod 都改变不了。
- en: 'Builds a message such as "0/5 nodes are available: 2 Insufficient cpu, 3 Preemption is not helpful for scheduling."'
  zh: '例如 "0/5 nodes are available: 2 Insufficient cpu, 3 Preemption is not helpful for scheduling."'
- en: Preempts one victim (PreemptPod in framework/preemption/executor.go). Rejects if an API call fails, unless the pod has already been deleted.
  zh: 删除一个牺牲者（framework/preemption/executor.go 的 PreemptPod）。API Server 没有执行时抛出错误；Pod 已经不存在不算失败。
- en: The victim is waiting in Permit and was never bound, so it returns to the queue instead of being deleted.
  zh: 它还在 Permit 阶段等待，从未绑定过：让它回到队列就行，不必删除。
- en: Reads pods from an informer's cache.
  zh: Informer 缓存里的 Pod。
- en: Deletes the victims in the background, so that scheduling cycles can continue (the asynchronous part of Executor in framework/preemption/executor.go).
  zh: 在调度周期之外处理牺牲者（framework/preemption/executor.go 里 Executor 的异步部分）。
- en: The preemptions in progress, keyed by the preemptor's uid. The value is undefined until the last victim's turn, and is then that victim.
  zh: 以抢占者的 uid 为 key。轮到最后一个牺牲者时，值就是那个牺牲者。
- en: Starts the preemption, and returns without waiting for it.
  zh: 开始抢占，并立即返回。
- en: Whether the pod's preemption is still in progress, which keeps the pod out of the active queue. It counts as finished once the informer shows the last victim as terminating or deleted.
  zh: 这个 Pod 是否因为抢占还在进行而不能入队。一旦看到最后一个牺牲者开始删除，就不再拦它。
- en: The queue may get the last deletion's event before the call returns. Record the victim first, so that `isPodRunningPreemption` no longer blocks the preemptor at that point.
  zh: 队列会在调用返回之前就得知最后这次删除，那时 Pod 不能还处于被拦住的状态。
- en: After a failure, there may be no deletion event to requeue the preemptor, so activate it directly.
  zh: 失败之后可能不会有删除事件让抢占者重新入队，所以直接激活它。
- en: Clears the nominations of lower-priority pods for this node, so that they look for another node. Returns false if a call failed.
  zh: 让被提名到这个节点、优先级更低的 Pod 立即另找地方。有调用失败则返回 false。
