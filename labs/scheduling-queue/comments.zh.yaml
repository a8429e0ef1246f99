# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The parts of the scheduler that failure handling needs.
  zh: 处理失败时要用到的调度器组件。
- en: Returns the informer's latest version of the pod, or undefined if it was deleted.
  zh: Informer 中 Pod 的最新状态；已经不存在时返回 undefined。
- en: The plugins that rejected a pod. Absent if the attempt ended with an error.
  zh: 哪些插件拒绝了 Pod。出错不算拒绝，这时不提供。
- en: Requeues a pod after a failed attempt, unless it has been deleted, replaced or bound (handleSchedulingFailure in pkg/scheduler/schedule_one.go).
  zh: 调度失败后让 Pod 重新入队，除非它已被删除、替换或绑定（pkg/scheduler/schedule_one.go 的 handleSchedulingFailure）。
- en: The pod may have changed since it was popped.
  zh: 取出之后，Pod 可能已经变化。
- en: Removes the assumed pod from the cache after its binding cycle has failed, and requeues it (handleBindingCycleError in pkg/scheduler/schedule_one.go).
  zh: 绑定周期失败后，从缓存里移除假定绑定的 Pod，并让它重新入队（pkg/scheduler/schedule_one.go 的 handleBindingCycleError）。
- en: To other pods, this looks like a deleted pod. The freed resources can't help the pod itself, so requeue it first and exclude it from the event.
  zh: 对其他 Pod 来说，这相当于删除了一个 Pod。但释放的资源对这个 Pod 自己没有帮助，所以先让它归队，发送事件时再把它排除。
- en: Returns false if the informer has confirmed the pod in the meantime. In that case the binding succeeded and only the response was lost, so no resources are freed.
  zh: 如果 Informer 已经确认了这个 Pod，返回 false：绑定其实成功了，只是响应丢失，位置并没有空出来。
- en: The initial and maximum backoff, in ms.
  zh: 第一次失败后的退避时长，以及最长的退避时长，单位是毫秒。
- en: The three queues in which a pod can wait, and the moves between them (moveToActiveQ, moveToBackoffQ and requeuePodWithQueueingStrategy in Kubernetes).
  zh: 存放等待中 Pod 的三个队列，以及在它们之间移动 Pod 的方法（Kubernetes 的 moveToActiveQ、moveToBackoffQ、requeuePodWithQueueingStrategy）。
- en: Rejected pods that are waiting for an event, and gated pods. Keyed by `podKey`.
  zh: 被拒绝、等待事件的 Pod，以及被门控的 Pod。以 `podKey` 为键。
- en: Looks the pod up in all three queues.
  zh: 在三个队列中查找 Pod。
- en: Removes the pod from whichever queue it is in.
  zh: 不管 Pod 在哪里，都把它移除。
- en: Moves the pod to activeQ and wakes any waiting `pop`. A gated pod goes to unschedulablePods instead.
  zh: 移到 active 队列，并唤醒正在等待的调用；被门控的 Pod 则进入 unschedulablePods。
- en: A pod in backoffQ has already passed the PreEnqueue plugins.
  zh: backoffQ 里的 Pod 已经通过门控。
- en: Moves the pod to backoffQ and wakes any waiting `pop`, because an idle scheduler may take it early. A gated pod goes to unschedulablePods instead.
  zh: 移到 backoffQ；被门控的 Pod 则进入 unschedulablePods。空闲的调度器可以从 backoffQ 提前取出 Pod，所以也要唤醒它。
- en: Moves the pod to the queue that `strategy` calls for.
  zh: 按 `strategy` 把 Pod 移到相应的队列。
- en: Runs the PreEnqueue plugins. A pod that doesn't pass is put in unschedulablePods.
  zh: 运行 PreEnqueue 插件。没有通过的 Pod 会进入 unschedulablePods。
- en: An event that arrived while pods were in flight.
  zh: Pod 在途期间发生的事件。
- en: Lets an idle scheduler take a pod whose backoff isn't over yet.
  zh: 让空闲的调度器提前取出退避中的 Pod。
- en: Stage 1. The pods that are ready to be scheduled. Also tracks the pods in flight and, from stage 4 on, the events since each was popped.
  zh: 阶段 1：可以调度的 Pod。同时记录在途的 Pod；从阶段 4 起，还记录它们在途期间发生的事件。
- en: "`pop` falls back to `backoffQ` when this queue is empty. If `backoffQ` is undefined, pods are never taken early."
  zh: 本队列为空时，`pop` 从 `backoffQ` 提前取出 Pod；`backoffQ` 为 undefined 表示不允许提前取出。
- en: Adds the pod, or updates its position if it is already here. Doesn't wake a waiting `pop`.
  zh: 加入 Pod，已存在时调整它的位置。不唤醒等待的调用。
- en: Removes and returns the first pod, which is then in flight. Waits if there is none. Returns undefined once the queue is closed and empty.
  zh: 取出第一个 Pod，此后它处于在途状态。没有时等待；队列关闭并且为空时返回 undefined。
- en: Stage 1. This first attempt hands out any pod, even one that is being scheduled already.
  zh: 阶段 1：这个初版不加检查就交出 Pod，哪怕它正在被调度。
- en: Wakes all callers that are waiting in `pop`.
  zh: 唤醒在 `pop` 中等待的调用。
- en: Stage 4. Records an event if any pods are in flight.
  zh: 阶段 4：有 Pod 在途时，记录事件。
- en: Stage 4. Returns the events since the pod was popped.
  zh: 阶段 4：返回 Pod 取出之后发生的事件。
- en: Marks the pod as no longer in flight. From stage 4 on, also drops the events that no other pod needs.
  zh: 结束 Pod 的在途状态。从阶段 4 起，还要删除其他 Pod 不再需要的事件。
- en: The end of a backoff is rounded down to a multiple of this many ms. Within one such window, priority decides.
  zh: 退避的结束时间向下取整到这么多毫秒。在同一个窗口里结束的，按优先级排序。
- en: In milliseconds.
  zh: 单位是毫秒。
- en: Stage 2. Returns how long a pod must wait after `count` consecutive failures, in ms.
  zh: 阶段 2：连续失败 `count` 次的 Pod 要等待多久，单位是毫秒。
- en: Failed pods that wait for their next attempt. Those that failed with an error are kept apart, and never popped early.
  zh: 失败之后等待重试的 Pod。因出错而失败的单独存放，不会被提前取出。
- en: Returns the start of the window in which the pod's backoff ends, or 0 if it has none. The result is cached in `backoffExpiration`.
  zh: 返回 Pod 的退避结束时所在窗口的起点；没有退避则返回 0。结果缓存在 `backoffExpiration` 里。
- en: Whether the pod is still backing off.
  zh: Pod 是否还在退避？
- en: Removes and returns all pods whose backoff is over.
  zh: 取出所有退避结束的 Pod。
- en: Removes and returns the pod whose backoff ends first, even if it isn't over yet. Never returns a pod that failed with an error.
  zh: 提前取出退避最早结束的 Pod；因出错而失败的除外。
- en: How many pods `popBackoff` could return.
  zh: "`popBackoff` 可以取出多少个 Pod。"
- en: Removes and returns a pod; undefined if it is not here.
  zh: 取出 Pod；不在这里时返回 undefined。
- en: The parts of the scheduler that your failure handlers can use.
  zh: 失败处理函数可以使用的调度器组件。
- en: The latest version of the pod in the informer; undefined if it was deleted.
  zh: Informer 中 Pod 的最新状态；已经不存在时返回 undefined。
- en: The plugins that rejected the pod. Absent if the attempt ended with an error.
  zh: 哪些插件拒绝了 Pod。出错不算拒绝，这时不提供。
- en: Handles a popped pod that wasn't scheduled. Returns it to the queue, unless it has been deleted or bound. Either way, it is no longer in flight.
  zh: 取出的 Pod 没有调度成功时，让它归队，除非它已被删除或已绑定。无论哪种情况，它都不再在途。
- en: Stage 8. Handles a failure for a pod that was already assumed on a node (`assumed.spec.nodeName`). Its resources are freed, which may help other pods.
  zh: 阶段 8：Pod 已经 assume 到节点（`assumed.spec.nodeName`）之后又失败了。它的资源随之释放，可能对其他 Pod 有帮助。
- en: A heap whose items can be looked up by key (backend/heap/heap.go). `less` defines the order. `addOrUpdate`, `delete` and `pop` take O(log n) time.
  zh: 可以按 key 查找元素的堆（backend/heap/heap.go），由 `less` 决定先后。`addOrUpdate`、`delete`、`pop` 的复杂度都是 O(log n)。
- en: Adds the item, replacing any item with the same key. Also call it after an item has changed in a way that affects `less`.
  zh: 加入元素，替换 key 相同的元素。元素的变化影响 `less` 的结果时，也要调用它。
- en: Removes and returns the item with this key, or undefined if there is none.
  zh: 按 key 取出元素；不存在时返回 undefined。
- en: The first item, which stays in the heap.
  zh: 第一个元素，不从堆中取出。
- en: Removes the first item and returns it; undefined if there is none.
  zh: 取出第一个元素；堆为空时返回 undefined。
- en: All items, in no particular order.
  zh: 所有元素，不保证顺序。
- en: Swaps two items if the one at `place` comes before the one at `other`.
  zh: 如果 `place` 处的元素应当排在 `other` 处的前面，就交换两者。
- en: The nodes and their pods, as plugins see them. The cache maintains its contents.
  zh: 节点及其上的 Pod，供插件读取。其中的内容由缓存负责维护。
- en: Adds a node without pods. If the node is already there, replaces its object and keeps its pods.
  zh: 添加没有 Pod 的节点；如果节点已存在，就替换节点对象，保留上面的 Pod。
- en: Removes the node and its pods.
  zh: 移除节点，包括上面的 Pod。
- en: Adds a pod to the node, without checking whether it is already there. Does nothing if the node does not exist.
  zh: 把 Pod 计入节点，不检查是否重复。节点不存在时什么也不做。
- en: Removes a pod from the node. Returns false if it is not there.
  zh: 从节点上移除 Pod。Pod 不在该节点上时返回 false。
- en: Stage 6. Records which pods are nominated for which node.
  zh: 阶段 6：记录哪些 Pod 被提名到哪个节点。
- en: If `nominatingInfo` is absent or its mode is noop, the node comes from the pod's status.
  zh: 没有提供 `nominatingInfo`，或者模式为 noop 时，以 Pod 自己的 status 指定的节点为准。
- en: Stage 5. Runs the PreEnqueue plugins, and records on the pod which plugin gates it. `eventsOf` returns the events that a plugin has registered for.
  zh: 阶段 5：调用 PreEnqueue 插件，并记下 Pod 被哪个插件拦住。`eventsOf` 返回某个插件注册的事件。
- en: Until you reach stage 5, no pod is gated.
  zh: 到阶段 5 之前，所有 Pod 都放行。
- en: Handles pods that are updated or deleted while they wait (PriorityQueue in backend/queue/scheduling_queue.go).
  zh: 处理等待期间被更新或删除的 Pod（backend/queue/scheduling_queue.go 的 PriorityQueue）。
- en: Stage 5. Handles an update to a pod.
  zh: 阶段 5：处理 Pod 的更新。
- en: Removes the pod from whichever queue it is in, along with its nomination.
  zh: 把 Pod 从所在的队列中移除，并清除它的提名。
- en: Stage 5.
  zh: 阶段 5。
- en: "`namespace/name`, the key of a pod in the queues."
  zh: "`namespace/name`，Pod 在队列里的 key。"
- en: The key of a pod in flight. A pod that is deleted and recreated with the same name has a different uid.
  zh: 在途 Pod 的 key。删除后以同名重新创建的，是另一个 Pod。
- en: Creates the queue entry for a pod that hasn't been tried yet.
  zh: 为尚未尝试调度的 Pod 创建队列条目。
- en: The plugins that returned Unschedulable or Pending in the pod's last attempt.
  zh: 上次调度时返回 Unschedulable 或 Pending 的插件。
- en: Collects the events that each plugin has registered for, with their queueing hints. Called once.
  zh: 收集各插件注册的事件及其 queueing hint。只调用一次。
- en: Stage 3. Decides whether the event could help a rejected pod.
  zh: 阶段 3：这个事件对被拒绝的 Pod 有没有帮助？
- en: Asks a plugin's hint whether an event could help the pod. A hint that is missing or throws counts as yes.
  zh: 询问插件的 hint：这个事件对 Pod 是否可能有帮助。没有 hint 或抛出异常，都算有帮助。
- en: If the hint throws, requeue the pod. A needless retry costs less than a pod that is stuck.
  zh: hint 抛出异常时，让 Pod 重新入队。宁可白试一次，也不能让 Pod 一直卡住。
- en: The intervals of the two flushes, and the longest time that a rejected pod waits for an event, in ms.
  zh: 两种定时检查的间隔，以及被拒绝的 Pod 等待事件的最长时间，单位是毫秒。
- en: Adds pods to the queue, pops them, and requeues them after a failure. ThreeQueues performs the actual moves.
  zh: 负责 Pod 的入队、出队，以及失败之后的归队。具体的移动由 ThreeQueues 完成。
- en: Adds a new pod.
  zh: 加入新的 Pod。
- en: Stage 2. Requeues a pod that failed with an error, which leaves both of its plugin sets empty. From stage 3 on, also requeues a pod that was rejected.
  zh: 阶段 2：让出错的 Pod 归队，这时它的两个插件集合都是空的。从阶段 3 起，也处理被拒绝的 Pod。
- en: Handles a cluster event by moving the pods that it could help.
  zh: 处理集群事件，移动它可能帮到的 Pod。
- en: A gated pod moves only for an event that the gating plugin has registered for.
  zh: 只有拦住 Pod 的插件注册过的事件，才能移动被门控的 Pod。
- en: Moves a pod out of unschedulablePods if the event may help it.
  zh: 如果这个事件可能对 Pod 有帮助，就把它移出 unschedulablePods。
- en: Starts the two periodic flushes.
  zh: 启动两种定时检查。
- en: Moves the pods whose backoff is over to the active queue.
  zh: 把退避结束的 Pod 移到 active 队列。
- en: Moves the pods that have been in unschedulablePods for too long.
  zh: 移走在 unschedulablePods 里停留过久的 Pod。
- en: What the cache has counted for a pod, and on which node.
  zh: 缓存为一个 Pod 计入了什么，计在哪个节点上。
- en: The scheduler has placed the pod, and the informer has not confirmed it yet.
  zh: 调度器已为 Pod 选定节点，Informer 还没有确认。
- en: Stage 7. The scheduler's own record of nodes and pods. Assumed pods do not expire.
  zh: 阶段 7：调度器自己记录的节点和 Pod。assume 的 Pod 不会过期。
- en: Every known pod, by uid. Its node may not be known yet.
  zh: 所有已知的 Pod，以 uid 为键。Pod 所在的节点可能还未知。
- en: "The binding request has returned. That confirms nothing: only the informer does."
  zh: 绑定请求已经返回。这不算确认，只有 Informer 才能确认。
- en: Records the pod and counts it on `spec.nodeName`, even if it is counted already.
  zh: 记录 Pod，并把它计入 `spec.nodeName`，不检查是否已经计入过。
- en: The end of a backoff is rounded down to a multiple of this many ms. Pods whose backoff ends in the same window are then ordered by priority.
  zh: 退避的结束时间向下取整到这么多毫秒，这样同一个窗口里的 Pod 按优先级排序，而不是比谁早一毫秒。
- en: Returns the backoff after `count` failures in a row, in ms. It is 0 without failures, and otherwise starts at `initial` and doubles up to `max`.
  zh: 连续失败 `count` 次的 Pod 要等多久：依次是不等、`initial`、再翻倍……最多 `max`。单位毫秒。
- en: Holds failed pods until their backoff ends (backend/queue/backoff_queue.go). Pods that failed with an error have a separate heap, because they must not be popped early.
  zh: 调度失败、正在等待重试的 Pod（backend/queue/backoff_queue.go）。因出错而失败的单独存放，不允许提前取出。
- en: Returns the start of the window in which the pod's backoff ends, or 0 if it has no backoff. The result is cached in `info` until the pod's next attempt.
  zh: Pod 的退避在哪个窗口结束，用窗口的起始毫秒表示；没有退避则是 0。结果缓存在 Pod 上，直到它再次回到队列。
- en: A pod is backing off until its window is over.
  zh: 所在的窗口结束之前，Pod 都处于退避中。
- en: Takes out all pods whose backoff is over.
  zh: 取出所有退避已经结束的 Pod。
- en: Pops the pod whose backoff ends first, even if it has not ended yet. Pods that failed with an error are never popped this way.
  zh: 取出最先到期的 Pod，即使它还没到期。因出错而失败的 Pod 不会被取出。
- en: The number of pods that `popBackoff` can return.
  zh: "`popBackoff` 能取出多少个 Pod。"
- en: Removes and returns a pod. Returns undefined if it is not in this queue.
  zh: 取出一个 Pod。不在这里则返回 undefined。
- en: An event that came while a pod was in flight.
  zh: 在某个 Pod 正被调度期间到来的事件。
- en: Gives a pod that is still backing off to an idle scheduler.
  zh: 调度器空闲时，把仍在退避的 Pod 提前交给它。
- en: Holds the pods that are ready for a scheduling attempt (backend/queue/active_queue.go). It also tracks the pods in flight, which are being attempted now, and the events since they were popped.
  zh: 现在可以调度的 Pod、正在调度的 Pod，以及这期间发生的事件（backend/queue/active_queue.go）。
- en: Maps the uid of each pod in flight to the number of events recorded before it was popped. The entries are in pop order, so the first value is the smallest.
  zh: uid → 取出该 Pod 时已经来过多少个事件。按取出的顺序排列，所以第一个值最小。
- en: Stage 4. The events that some pod in flight has not seen.
  zh: 阶段 4：还有在途的 Pod 没看到的事件。
- en: Stage 4. The number of events that have been dropped from the front of the list.
  zh: 阶段 4：已从列表开头删除的事件数。
- en: "`pop` takes a pod from `backoffQ` when this queue is empty. Pass undefined to turn that off."
  zh: "`backoffQ`：没有别的 Pod 时去哪里找。不允许从那里取 Pod 时传 undefined。"
- en: "Adds the pod, or updates its position. This does not wake a waiting `pop`: see {@link broadcast}."
  zh: 放入 Pod，或者调整它的位置。不会唤醒等待者，参见 {@link broadcast}。
- en: Waits for the first pod, removes it, and marks it as in flight. Returns undefined once the queue is closed and empty.
  zh: 取出第一个 Pod，从此它就算正在调度。队列已关闭且为空时返回 undefined。
- en: Skip a pod that is already in flight, because it must not be scheduled twice at the same time.
  zh: 它已经在调度中，不能同时调度两次。
- en: Wakes all callers that are waiting in {@link pop}.
  zh: 唤醒在 {@link pop} 里等待的调用。
- en: Records an event for the pods that are in flight, if there are any.
  zh: 如果有 Pod 正在调度，就为它们记下这个事件。
- en: Returns the events that have arrived since the pod was popped.
  zh: 这个 Pod 被取出之后发生的事件。
- en: Stages 1 and 4. Marks the pod as no longer in flight, and drops the events from before the earliest remaining pop.
  zh: 阶段 1、4：结束 Pod 的在途状态，并删除早于其余所有 Pod 取出时刻的事件。
- en: Stage 4. The number of events that are kept.
  zh: 阶段 4：目前保留的事件数。
- en: How often backoffQ is flushed, how often unschedulablePods is flushed, and how long a pod must have waited there to be flushed. All are in ms.
  zh: 依次是：刷新 backoffQ 的间隔、检查滞留 Pod 的间隔，以及 Pod 停留多久才算滞留。单位毫秒。
- en: Adds pods, pops them, and requeues them after a failed attempt (backend/queue/scheduling_queue.go).
  zh: Pod 入队、出队，以及被拒绝后重新入队的过程（backend/queue/scheduling_queue.go）。
- en: Puts a pod back after a failed attempt. If `info` names no rejecting plugin, the attempt ended with an error.
  zh: Pod 被拒绝了，或者调度时出了错（这时没有记录任何插件）。
- en: Stage 3. A rejection has its own count.
  zh: 阶段 3：被拒绝的次数单独统计。
- en: "Handles a cluster event: requeues the unschedulable pods that it may help."
  zh: 处理一个集群事件：让可能因此变得可调度的 Pod 重新入队。
- en: Stage 4. Pods in flight are checked against the event when they return.
  zh: 阶段 4：在途的 Pod 归队时，再检查这个事件。
- en: Retries pods that have been unschedulable for too long (5 minutes by default), because an event may have been missed or a hint may be wrong. Gated pods stay.
  zh: 事件可能被漏掉，hint 也可能判断错，所以 5 分钟之后无论如何都再试一次。被门控的 Pod 除外。
- en: Stage 4. An event that arrived while the pod was in flight may have helped it.
  zh: 阶段 4：Pod 在途期间发生的事件，可能已经帮到了它。
- en: Collects the events that each plugin registers for, with their queueing hints. It is called once (buildQueueingHintMap in pkg/scheduler/scheduler.go).
  zh: 哪个插件在等哪些事件。只询问一次（pkg/scheduler/scheduler.go 的 buildQueueingHintMap）。
- en: Decides whether and how an event requeues a rejected pod. Only the plugins that rejected the pod are asked (isPodWorthRequeuing in backend/queue/scheduling_queue.go).
  zh: 这个事件能否帮到被拒绝的 Pod。只询问拒绝过它的插件（backend/queue/scheduling_queue.go 的 isPodWorthRequeuing）。
- en: If no plugin rejected the pod, its attempt ended with an error, so it is retried without waiting for a particular event.
  zh: 没有插件拒绝它：它是因为出错才回来的，不需要等任何事件就可以重试。
- en: Runs the PreEnqueue plugins, and records in `info` the first one that rejects (gates) the pod (runPreEnqueuePlugins in backend/queue/scheduling_queue.go). The plugin that gated the pod last time runs first. `eventsOf` returns the events that a plugin has registered for.
  zh: 询问 PreEnqueue 插件，先问目前拦住这个 Pod 的那个，并在 Pod 上记下是谁拦住了它（backend/queue/scheduling_queue.go 的 runPreEnqueuePlugins）。`eventsOf` 返回插件注册的事件。
- en: The complete queue (PriorityQueue in backend/queue/scheduling_queue.go). It adds nominations, and handles pods that are updated or deleted while they wait.
  zh: 完整的队列（backend/queue/scheduling_queue.go 的 PriorityQueue）。它增加了提名，并处理 Pod 在等待期间的更新和删除。
- en: Handles an update of a pod. The pod stays in its current queue, unless the change may make it schedulable.
  zh: Pod 对象变了：它留在原来的队列里，除非这次变化本身可能对它有帮助。
- en: Add the pod again to update its position, because its priority may have changed.
  zh: Pod 的优先级可能变了，所以重新放入，以调整它的位置。
- en: A shared empty result. Every cycle asks for each node's nominated pods, and most nodes have none.
  zh: 每个调度周期都会对每个节点查询一次，而结果大多是这个空列表。
- en: Tracks which pods are nominated for which node (backend/queue/nominator.go).
  zh: 记录哪些 Pod 被提名到了哪个节点（backend/queue/nominator.go）。
- en: Nominates the pod for a node. Without `nominatingInfo`, or in the mode noop, the node comes from the pod's `status.nominatedNodeName`.
  zh: 没有 `nominatingInfo`，或者模式是 noop 时，以 Pod 自己 status 里的节点为准。
- en: Keeps the nomination if neither version of the pod has a `nominatedNodeName`, because the API server may not have stored it yet.
  zh: 更新前后都没有提名节点时，不取消提名，因为 API Server 可能还不知道这次提名。
- en: A pod in the cache, and the node that it is assigned to.
  zh: 缓存里放在某个节点上的 Pod。
- en: True if the scheduler has chosen the node, but the informer has not confirmed the binding yet.
  zh: 是调度器自己放上去的，Informer 还没有确认。
- en: The scheduler's view of the cluster's nodes and pods (backend/cache/cache.go). Assumed pods do not expire, which is Kubernetes' default since 1.22 (durationToExpireAssumedPod = 0). A pod on an unknown node is kept, and is counted once the node is added.
  zh: 调度器眼中的集群（backend/cache/cache.go）。假定绑定的 Pod 不会过期，与上游 1.22 以来的默认行为一致（durationToExpireAssumedPod = 0）。节点还未知的 Pod 会先保留，等节点出现后再计入。
- en: In Kubernetes, this starts an assumed pod's expiry timer. Assumed pods do not expire here, so there is nothing to do.
  zh: 在上游，这个方法会开始为假定绑定的 Pod 计时，而这里的 Pod 不会过期。
- en: Removes the pod from the node that the cache has recorded, even if `pod` names another node.
  zh: 从缓存里记录的那个节点上移除 Pod，不管对象里写的是哪个节点。
