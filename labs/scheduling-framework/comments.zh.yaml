# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The status with the name of the plugin that said it. Whatever is neither yes nor no becomes an Error that says where it happened.
  zh: 给状态加上返回它的插件名称。既不是成功也不是拒绝的状态，转成 Error，并注明出错的位置。
- en: The picture that the current cycle works on.
  zh: 当前周期使用的快照。
- en: The scheduling queue. Asked for late, since the queue is made with this framework's QueueSort and gates.
  zh: 调度队列。以函数提供，因为创建队列时要用到本框架的 QueueSort 和门控。
- en: Makes the plugins, in the order in which they are to run.
  zh: 按执行顺序创建各个插件。
- en: Runs the plugins of one profile (frameworkImpl in framework/runtime/framework.go). The extension points are files of their own.
  zh: 运行一个 profile 的插件（framework/runtime/framework.go 的 frameworkImpl）。各扩展点有各自的文件。
- en: A plugin that can refuse a pod and says nothing of events waits for every event.
  zh: 可能拒绝 Pod、又没有注册事件的插件，等待所有事件。
- en: no queue sort plugin is enabled for profile $1
  zh: 调度配置 $1 没有启用队列排序插件
  keep: true
- en: The loop of kube-scheduler (scheduleOne in pkg/scheduler/schedule_one.go).
  zh: kube-scheduler 的主循环（pkg/scheduler/schedule_one.go 的 scheduleOne）。
- en: Schedules pods until the queue is closed.
  zh: 不断调度 Pod，直到队列关闭。
- en: The scheduling cycle of one pod. Its binding cycle goes on by itself; `bound` resolves when that is over.
  zh: 一个 Pod 的调度周期。它的绑定周期独立进行，结束后 `bound` 完成。
- en: Stage 2. Asks all plugins whether they have anything to do (preBindPreFlight), then runs those that do.
  zh: 阶段 2：先问每个插件是否需要执行（preBindPreFlight），再执行其中需要的。
- en: Stage 2. The first plugin that does not return Skip binds the pod.
  zh: 阶段 2：由第一个没有返回 Skip 的插件绑定 Pod。
- en: What both cycles need.
  zh: 两个周期都要用到的内容。
- en: Filters and scores the nodes and chooses one (ScheduleAlgorithm). Throws a FitError if no node fits.
  zh: 过滤、打分、选择节点（ScheduleAlgorithm）。没有节点放得下时抛出 FitError。
- en: Called for every failure, after the pod has returned to the queue.
  zh: 每次失败都会调用，此时 Pod 已经归队。
- en: A pod that has a place but is not bound yet.
  zh: 已选定节点、尚未绑定的 Pod。
- en: With `spec.nodeName`.
  zh: 已设置 `spec.nodeName`。
- en: Stage 3. Finds a node for the pod, assumes the pod there, and runs Reserve and Permit. If anything fails, undoes everything, returns the pod to the queue, and resolves to undefined.
  zh: 阶段 3：为 Pod 选择节点，然后 assume、预留、等待许可。失败时返回 undefined，此时一切都已撤销，Pod 已经归队。
- en: Stage 3. Waits for permission, then binds the pod. Never rejects. If anything fails, undoes everything and returns the pod to the queue.
  zh: 阶段 3：等待许可，然后绑定。返回的 Promise 绝不会 reject；失败时撤销一切，并让 Pod 归队。
- en: An extender's answer about nodes.
  zh: Extender 对各个节点的判断。
- en: Stage 5. The scheduler's side of an extender, which is a policy behind an HTTP interface.
  zh: 阶段 5：Extender 在调度器这一侧的代码。Extender 是通过 HTTP 调用的调度策略。
- en: Does the extender have to be called for this pod?
  zh: 是否要为这个 Pod 调用该 Extender？
- en: Which of the nodes may the pod use? Rejects if the extender cannot be reached or returns an error.
  zh: Pod 可以放到其中哪些节点上？无法连接 Extender，或者它返回错误时，抛出错误。
- en: Scores from 0 to 10, before they are multiplied by the weight.
  zh: 0 到 10 的分数，尚未加权。
- en: An extender's 0 to 10 correspond to a plugin's 0 to 100.
  zh: Extender 的分数是 0 到 10，插件的是 0 到 100。
- en: Finds a node with the help of extenders. PreFilter and nominations are left to the algorithm without extenders.
  zh: 借助 Extender 选择节点。PreFilter 和提名的部分，交给不带 Extender 的算法处理。
- en: Stage 5. Asks the extenders, one after another, which of the nodes pass, and records the others in `statuses`.
  zh: 阶段 5：依次调用各个 Extender，查看哪些节点通过；没有通过的记入 `statuses`。
- en: Stage 5. Adds the extenders' scores to the plugins' totals.
  zh: 阶段 5：把各个 Extender 的分数加到插件的总分上。
- en: Stage 1. Calls the Filter plugins in order. The first refusal is the result.
  zh: 阶段 1：依次调用 Filter 插件，返回第一个拒绝。
- en: The parts of the framework that filtering with nominated pods needs.
  zh: 考虑被提名的 Pod 时，过滤要用到的框架方法。
- en: Stage 1. Does the pod fit on the node both with the nominated pods and without them?
  zh: 阶段 1：算上被提名的 Pod，以及不算它们，Pod 在节点上是否都放得下？
- en: Stage 2. Calls the Permit plugins in order. If at least one returns Wait and none refuses, adds the pod to the waiting pods and returns Wait.
  zh: 阶段 2：依次调用 Permit 插件。如果有插件返回 Wait，并且没有拒绝，就把 Pod 加入等待列表，返回 Wait。
- en: Stage 2. The result for a waiting pod. Resolves at once if the pod does not have to wait.
  zh: 阶段 2：Pod 等待许可的结果；不需要等待的立即返回。
- en: Stage 1. Calls the PostFilter plugins in order, until one has made room.
  zh: 阶段 1：依次调用 PostFilter 插件，直到有一个腾出位置。
- en: Stage 1. Calls the PreFilter plugins in order, records which ones return Skip, and keeps only the nodes that all of them name.
  zh: 阶段 1：依次调用 PreFilter 插件，记下哪些返回了 Skip，并对它们指定的节点取交集。
- en: "The status when no node is left: `plugin` is the last one that named nodes."
  zh: 没有剩下任何节点时的状态：`plugin` 是最后一个指定节点的插件。
- en: Stage 1. Calls the PreScore plugins, and records which ones return Skip. Anything but success and Skip is an error here.
  zh: 阶段 1：调用 PreScore 插件，记下哪些返回了 Skip。这里只允许返回成功或 Skip。
- en: Stage 2. Calls the Reserve plugins in order. The first refusal is the result.
  zh: 阶段 2：依次调用 Reserve 插件，返回第一个拒绝。
- en: Stage 2. Undoes what the Reserve plugins have done.
  zh: 阶段 2：撤销 Reserve 插件的预留。
- en: Stage 2. A pod that waits for the plugins that returned Wait. The decision is kept, even if nobody waits for it yet.
  zh: 阶段 2：等待许可的 Pod，要等每个返回 Wait 的插件作出决定。即使还没有人在等结果，也要保留下来。
- en: The result of all plugins; undefined means that the pod may continue.
  zh: 所有插件的最终结果；undefined 表示放行。
- en: "`timeouts`: how long each plugin lets the pod wait, in ms."
  zh: "`timeouts`：每个插件允许 Pod 等待多久，单位是毫秒。"
- en: The waiting pods by uid.
  zh: 等待许可的 Pod，按 uid 查找。
