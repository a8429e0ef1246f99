# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Adds the plugin's name to its status. Any status other than a success or a rejection becomes an Error that names the extension point.
  zh: 给状态加上返回它的插件名称。既不是成功也不是拒绝的状态，转成 Error，并注明出错的位置。
- en: The snapshot of the cluster that the current cycle uses.
  zh: 当前周期使用的快照。
- en: Returns the scheduling queue. This is a function because the queue is created later, from this framework's QueueSort and PreEnqueue plugins.
  zh: 返回调度队列。之所以是函数，是因为队列要用本框架的 QueueSort 和 PreEnqueue 插件来创建，比框架晚。
- en: Creates the plugins, in the order in which they run.
  zh: 按执行顺序创建各个插件。
- en: Runs the plugins of one profile (frameworkImpl in framework/runtime/framework.go). Each extension point has its own file.
  zh: 运行一个 profile 的插件（framework/runtime/framework.go 的 frameworkImpl）。各扩展点有各自的文件。
- en: A plugin that can reject a pod but registers no events is treated as registering for all of them.
  zh: 可能拒绝 Pod、却没有注册事件的插件，视为注册了所有事件。
- en: no queue sort plugin is enabled for profile $1
  zh: 调度配置 $1 没有启用队列排序插件
  keep: true
- en: The main loop of kube-scheduler (scheduleOne in pkg/scheduler/schedule_one.go).
  zh: kube-scheduler 的主循环（pkg/scheduler/schedule_one.go 的 scheduleOne）。
- en: Schedules pods until the queue is closed.
  zh: 不断调度 Pod，直到队列关闭。
- en: Runs one pod's scheduling cycle. Its binding cycle continues in the background, and `bound` resolves when it ends.
  zh: 执行一个 Pod 的调度周期。绑定周期在后台继续，结束时 `bound` 这个 Promise 随之完成。
- en: Stage 2. Asks every plugin whether it has work to do (preBindPreFlight), then runs those that do.
  zh: 阶段 2：先问每个插件是否需要执行（preBindPreFlight），再执行其中需要的。
- en: Stage 2. The first plugin that does not return Skip binds the pod.
  zh: 阶段 2：由第一个没有返回 Skip 的插件绑定 Pod。
- en: Stage 2. Calls the PostBind plugins in order.
  zh: 阶段 2：依次调用 PostBind 插件。
- en: The dependencies of both cycles.
  zh: 两个周期共同的依赖。
- en: Filters and scores the nodes and chooses one (ScheduleAlgorithm). Throws a FitError if no node fits.
  zh: 过滤、打分、选择节点（ScheduleAlgorithm）。没有节点放得下时抛出 FitError。
- en: Called for every failure, after the pod has returned to the queue.
  zh: 每次失败都会调用，此时 Pod 已经归队。
- en: A pod that has been assigned a node but isn't bound yet.
  zh: 已选定节点、尚未绑定的 Pod。
- en: A copy of the pod with `spec.nodeName` set.
  zh: 设置了 `spec.nodeName` 的 Pod 副本。
- en: Stage 3. Finds a node for the pod, assumes the pod there, and runs Reserve and Permit. If anything fails, rolls back, requeues the pod, and resolves to undefined.
  zh: 阶段 3：为 Pod 选择节点并 assume，然后执行 Reserve 和 Permit。失败时全部撤销，让 Pod 归队，并返回 undefined。
- en: Stage 3. Waits for Permit, then binds the pod. The promise never rejects. If anything fails, rolls back and requeues the pod.
  zh: 阶段 3：等待许可，然后绑定。返回的 Promise 绝不会 reject；失败时撤销一切，并让 Pod 归队。
- en: The result of filtering nodes with an extender.
  zh: Extender 对各个节点的判断。
- en: Stage 5. The scheduler's client for an extender, which is an HTTP service that filters and scores nodes.
  zh: 阶段 5：调度器调用 Extender 的客户端。Extender 是过滤节点、给节点打分的 HTTP 服务。
- en: Does the extender have to be called for this pod?
  zh: 是否要为这个 Pod 调用该 Extender？
- en: Asks the extender which of the nodes the pod may use. Throws if the extender can't be reached or returns an error.
  zh: 向 Extender 询问 Pod 可以放到哪些节点上。无法连接 Extender，或者它返回错误时，抛出异常。
- en: Scores from 0 to 10, before they are multiplied by the weight.
  zh: 0 到 10 的分数，尚未加权。
- en: Converts an extender's scores (0 to 10) to the plugins' scale (0 to 100).
  zh: Extender 的分数是 0 到 10，插件的是 0 到 100。
- en: Finds a node using extenders as well as plugins. PreFilter and nominations are delegated to the basic algorithm.
  zh: 借助 Extender 选择节点。PreFilter 和提名的部分，交给不带 Extender 的算法处理。
- en: Stage 5. Filters the nodes with each extender in turn, and records the rejected nodes in `statuses`.
  zh: 阶段 5：依次用各个 Extender 过滤节点，把被拒绝的节点记入 `statuses`。
- en: Stage 5. Adds the extenders' scores to the plugins' totals.
  zh: 阶段 5：把各个 Extender 的分数加到插件的总分上。
- en: Stage 1. Calls the Filter plugins in order, and returns the first rejection.
  zh: 阶段 1：依次调用 Filter 插件，返回第一个拒绝。
- en: The parts of the framework that filtering with nominated pods needs.
  zh: 考虑被提名的 Pod 时，过滤要用到的框架方法。
- en: Stage 1. Does the pod fit on the node both with the nominated pods and without them?
  zh: 阶段 1：判断 Pod 在节点上是否放得下。算上和不算被提名的 Pod，两种情况都必须通过。
- en: Stage 2. Calls the Permit plugins in order. If at least one returns Wait and none rejects the pod, adds it to the waiting pods and returns Wait.
  zh: 阶段 2：依次调用 Permit 插件。如果有插件返回 Wait，并且没有拒绝，就把 Pod 加入等待列表，返回 Wait。
- en: Stage 2. Waits for the Permit plugins' decision. Resolves at once if the pod isn't waiting.
  zh: 阶段 2：等待 Permit 插件的决定。Pod 不在等待列表里时立即返回。
- en: Stage 1. Calls the PostFilter plugins in order, until one has made room.
  zh: 阶段 1：依次调用 PostFilter 插件，直到有一个腾出位置。
- en: Stage 1. Calls the PreFilter plugins in order, records which ones return Skip, and keeps only the nodes that all of them allow.
  zh: 阶段 1：依次调用 PreFilter 插件，记下哪些返回了 Skip，并对它们指定的节点取交集。
- en: The status to return when no node is left. `plugin` is the last plugin that restricted the nodes.
  zh: 候选节点为空时返回的状态。`plugin` 是最后一个限定了节点的插件。
- en: Stage 1. Calls the PreScore plugins, and records which ones return Skip. Anything but success and Skip is an error here.
  zh: 阶段 1：调用 PreScore 插件，记下哪些返回了 Skip。这里只允许返回成功或 Skip。
- en: Stage 2. Calls the Reserve plugins in order, and returns the first rejection.
  zh: 阶段 2：依次调用 Reserve 插件，返回第一个拒绝。
- en: Stage 2. Undoes what the Reserve plugins have done.
  zh: 阶段 2：撤销 Reserve 插件的预留。
- en: Stage 2. A pod that is waiting for the plugins that returned Wait. The decision must be kept, even if waitOnPermit hasn't been called yet.
  zh: 阶段 2：等待许可的 Pod，要等每个返回 Wait 的插件作出决定。即使还没有调用 waitOnPermit，结果也要保留。
- en: The plugins' combined decision. undefined means that the pod may continue.
  zh: 所有插件的最终结果；undefined 表示放行。
- en: "`timeouts`: how long each plugin lets the pod wait, in ms."
  zh: "`timeouts`：每个插件允许 Pod 等待多久，单位是毫秒。"
- en: The waiting pods by uid.
  zh: 等待许可的 Pod，按 uid 查找。
- en: Runs the PreFilter plugins, and intersects the sets of nodes that they return (RunPreFilterPlugins in framework/runtime/framework.go). It stops as soon as no node is left.
  zh: 对应 framework/runtime/framework.go 的 RunPreFilterPlugins。对各插件给出的节点取交集；交集为空之后，不再询问后面的插件。
- en: Store the set before it is filled, so that each plugin can see which earlier ones returned Skip.
  zh: 先保存这个集合再往里添加，这样每个插件都能看到前面哪些插件返回了 Skip。
- en: Runs the Filter plugins on one node, and returns the first status that is not a success (RunFilterPlugins in framework/runtime/framework.go).
  zh: 对应 framework/runtime/framework.go 的 RunFilterPlugins：以第一个拒绝作为结果。
- en: The framework methods that `runFilterPluginsWithNominatedPods` needs.
  zh: 考虑被提名的 Pod 来过滤时，需要框架提供的能力。
- en: Checks that the pod fits both with and without the node's nominated pods (RunFilterPluginsWithNominatedPods). They may arrive, so they count for resources and anti-affinity. They may also never arrive, so affinity must not depend on them. They are added only to copies of the state and the node.
  zh: RunFilterPluginsWithNominatedPods：算上节点上被提名的 Pod 时要放得下（它们会来，影响资源和反亲和性），不算它们时也要放得下（它们还没来，影响亲和性）。假设性的添加都在副本上进行。
- en: Returns the other nominated pods whose priority is at least this pod's. It is called for every node, and most nodes have none.
  zh: 返回优先级不低于这个 Pod 的其他被提名的 Pod。每个节点都会调用它，而大多数节点上一个也没有。
- en: Runs the PostFilter plugins until one makes room for the pod (RunPostFilterPlugins in framework/runtime/framework.go).
  zh: 对应 framework/runtime/framework.go 的 RunPostFilterPlugins：有插件腾出了位置，就不再询问后面的。
- en: A plugin can change the nomination even if it found no room. The mode "noop" leaves it unchanged.
  zh: 即使插件没有腾出位置，它对提名的修改也有效；"noop" 表示不修改。
- en: Runs the PreScore plugins (RunPreScorePlugins in framework/runtime/framework.go). The nodes have already passed filtering, so even a rejection is treated as an Error.
  zh: 对应 framework/runtime/framework.go 的 RunPreScorePlugins。节点都已通过过滤，这时不应该再有拒绝，所以一律算作 Error。
- en: Runs the Reserve plugins until one fails (RunReservePluginsReserve in framework/runtime/framework.go). After a failure, the caller must call {@link runReservePluginsUnreserve}.
  zh: 对应 framework/runtime/framework.go 的 RunReservePluginsReserve。调用失败时，调用方必须再调用 {@link runReservePluginsUnreserve}。
- en: Calls Unreserve on all plugins, in reverse order. That includes plugins whose Reserve was never called, so Unreserve must be idempotent.
  zh: 从后往前调用所有插件，包括没有执行过 Reserve 的，所以 Unreserve 必须是幂等的。
- en: A pod that is waiting for the Permit plugins that returned Wait (framework/runtime/waiting_pods_map.go). Their decision is stored, even if it comes before `waitOnPermit` is called.
  zh: 一个正在等待的 Pod，等的是那些要求等待的插件（framework/runtime/waiting_pods_map.go）。即使还没有人来等结果，插件的答复也会保留。
- en: The plugins' combined decision. It resolves to undefined if all of them allow the pod.
  zh: 所有插件共同的答复。undefined 表示同意。
- en: "A second answer has no effect: a promise settles once."
  zh: 第二次答复不起作用，因为 Promise 只会敲定一次。
- en: The pods that wait, by uid.
  zh: 正在等待的 Pod，以 uid 为 key。
- en: Runs the Permit plugins (RunPermitPlugins in framework/runtime/framework.go). One rejection fails the pod. Otherwise, the pod waits for every plugin that returned Wait.
  zh: 对应 framework/runtime/framework.go 的 RunPermitPlugins：一个插件拒绝就算拒绝；否则 Pod 要等所有要求等待的插件。
- en: Waits for the Permit plugins' decision, and removes the pod from `waitingPods` (WaitOnPermit). Resolves immediately if the pod is not waiting.
  zh: WaitOnPermit：Pod 不需要等待时立即返回。返回之后，它就不再属于等待中的 Pod。
- en: Runs the PreBind plugins one at a time (RunPreBindPlugins in framework/runtime/framework.go). Kubernetes can run the plugins that return `allowParallel` concurrently.
  zh: 对应 framework/runtime/framework.go 的 RunPreBindPlugins。这里逐个运行；上游可以并行运行声明了 `allowParallel` 的插件。
- en: Calls the Bind plugins until one does not return Skip (RunBindPlugins). Returns Skip if all of them do.
  zh: RunBindPlugins：由第一个不跳过的插件绑定这个 Pod。都跳过则返回 `Skip`。
- en: Tells every PostBind plugin that the pod has been bound (RunPostBindPlugins).
  zh: 通知每个 PostBind 插件 Pod 已经绑定（RunPostBindPlugins）。
- en: The dependencies of the scheduling cycle and the binding cycle.
  zh: 两个周期都要用到的依赖。
- en: Filters and scores the nodes, and chooses one (ScheduleAlgorithm). Throws a FitError if no node fits.
  zh: 过滤、打分、选择节点（ScheduleAlgorithm）。没有节点合适时抛出 FitError。
- en: Called for every failure, after the pod is back in the queue.
  zh: 每次失败都会调用，时机在 Pod 回到队列之后。
- en: A pod that has been assigned a node, but is not bound to it yet.
  zh: 已经选定节点、还没有绑定的 Pod。
- en: Chooses and reserves a node for one pod (schedulingCycle in pkg/scheduler/schedule_one.go). If that fails, it requeues the pod and returns undefined. It never rejects, so an exception fails only this pod and not the scheduler's loop.
  zh: 对应 pkg/scheduler/schedule_one.go 的 schedulingCycle。一次处理一个 Pod；没有选到节点时返回 undefined，这时 Pod 已经回到队列。它从不抛出错误：任何异常都只让这个 Pod 失败，不影响调度循环。
- en: Waits for the Permit plugins, and binds the pod (bindingCycle in pkg/scheduler/schedule_one.go). It runs while other pods are being scheduled.
  zh: 等待 Permit 插件的结果，然后绑定 Pod（pkg/scheduler/schedule_one.go 的 bindingCycle）。它运行的同时，其他 Pod 可以继续调度。
- en: After Permit, no plugin can reject the pod for a reason that a cluster event could fix, so the queue can stop recording events for it.
  zh: 通过 Permit 之后，Pod 不会再因为集群事件能消除的原因而被拒绝，所以队列不必再为它记录事件。
- en: Handles an exception from the algorithm. After a FitError, the PostFilter plugins may make room for the pod.
  zh: 调度算法没有找到节点。如果是被拒绝而不是出错，PostFilter 也许能腾出位置。
- en: Record the nomination before the next pod is scheduled, so that no other pod takes the room that was made.
  zh: 在调度下一个 Pod 之前记下提名，以免腾出的位置被别的 Pod 占走。
- en: Handles an error before the pod has a node. It requeues the pod, and reports that its nomination should be cleared.
  zh: Pod 还没选到节点就出错了：之后会重试，它的提名也作废。
- en: Turns a plugin's exception into an Error status.
  zh: 把插件抛出的错误转换成 Error 状态。
- en: Handles a failure in or after Reserve. It calls Unreserve on the plugins, then removes the assumed pod from the cache and requeues it.
  zh: Reserve 之后失败，一切都要撤销：先是插件，再是缓存。
- en: The result of an extender's filter call.
  zh: 扩展器对各个节点给出的结果。
- en: The client for an extender, which is an HTTP service that filters and scores nodes (pkg/scheduler/extender.go).
  zh: 扩展器在调度器一侧的客户端（pkg/scheduler/extender.go）。扩展器是通过 HTTP 调用的调度策略。
- en: Whether the extender should be called for this pod.
  zh: 这个扩展器是否关心这个 Pod。
- en: Asks the extender which of the nodes can run the pod. Rejects if the extender is unreachable or reports an error.
  zh: 返回 Pod 可以去其中哪些节点。扩展器连不上或者报告错误时，抛出错误。
- en: Scores from 0 to 10, not weighted yet.
  zh: 0 到 10 的分数，还没有乘以权重。
- en: Converts an extender's scores, 0 to 10, to the plugins' range of 0 to 100.
  zh: 扩展器的分数是 0 到 10，插件的分数是 0 到 100。
- en: "The scheduling algorithm with extenders (schedulePod in pkg/scheduler/schedule_one.go). Extenders are called after the plugins: their filters one at a time, and their scoring in parallel. This version does not run PreFilter or try the nominated node first."
  zh: 带扩展器的调度算法（pkg/scheduler/schedule_one.go 的 schedulePod）。扩展器在插件之后调用，过滤是逐个进行的，打分是并行的。这个版本不运行 PreFilter，也不会先尝试被提名的节点。
- en: Scores are only advice, so the pod is still scheduled if this call fails.
  zh: 分数只是建议，拿不到也照样调度这个 Pod。
