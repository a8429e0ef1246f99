# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Converts the runtime's container states to the API's container statuses (pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses). Given. Most of this file handles containers that the runtime has already removed.
  zh: 把运行时报告的容器状态转换成 API 中的容器状态（pkg/kubelet/kubelet_pods.go，convertToAPIContainerStatuses）。已给出。大部分代码用于处理已被运行时清理的容器。
- en: The most recent start error of each container, keyed by container name, such as `CrashLoopBackOff` or `ErrImagePull`.
  zh: 各容器最近一次启动失败的原因，以容器名为键，例如 `CrashLoopBackOff`、`ErrImagePull`。
- en: The previously reported statuses.
  zh: 上一次上报的状态。
- en: The runtime's count can drop when it removes old containers, but the reported count must never decrease.
  zh: 运行时清理旧容器后，它的计数可能变小，但上报的重启次数不能减少。
- en: Returns the status of a container that the runtime has removed or never created.
  zh: 容器已被运行时清理或从未创建时，返回它的状态。
- en: Reports a container that failed to start as waiting, with the error as the reason.
  zh: 把启动失败的容器标记为 waiting，并附上失败原因。
- en: Sets `started` and `ready` from the probe results (pkg/kubelet/prober/prober_manager.go, UpdatePodStatus).
  zh: 根据探针结果设置 `started` 和 `ready`（pkg/kubelet/prober/prober_manager.go，UpdatePodStatus）。
- en: How long a node condition stays set after it was last observed, in ms.
  zh: 节点状况（node condition）在最后一次观察到之后还保留多久，单位毫秒。
- en: Checks the node for resource pressure every 10 seconds (pkg/kubelet/eviction/eviction_manager.go). Given. It calls your functions. The real kubelet first tries to remove unused images and dead containers, which this lab omits.
  zh: 每 10 秒检查一次节点的资源压力（pkg/kubelet/eviction/eviction_manager.go）。已给出，它会调用你的函数。真实的 kubelet 会先尝试清理镜像和已退出的容器，本实验省略了这一步。
- en: Conditions stay for a while after they were last observed, so that they do not flap.
  zh: 节点状况在最后一次观察到之后还会保留一段时间，以免来回跳变。
- en: "@param transitionPeriod in ms"
  zh: "@param transitionPeriod 单位毫秒"
- en: Returns the one pod to evict now and the signal that caused it, or undefined if no eviction is needed.
  zh: 返回现在要驱逐的 Pod（每次最多一个）和触发驱逐的信号；无需驱逐时返回 undefined。
- en: A threshold stays met until `minReclaim` has also been freed.
  zh: 阈值触发后，要再多回收 `minReclaim` 才会解除。
- en: Returns the time at which each threshold was first met.
  zh: 返回各阈值开始触发的时间。
- en: Whether the observation is newer than the last one. This keeps the kubelet from evicting a second pod based on stale data.
  zh: 判断观测值是否比上一次的新，避免根据过期数据再驱逐一个 Pod。
- en: Sorts memory signals first, because the kernel kills processes when memory runs out. Signals with no resource to reclaim come last.
  zh: 内存信号排在最前，因为内存耗尽时内核会杀进程；没有可回收资源的信号排在最后。
- en: Returns the resource of the first signal that has a reclaimable resource.
  zh: 找到第一个有资源可回收的信号，返回它对应的资源。
- en: The resource usage of one container.
  zh: 单个容器的资源用量。
- en: Returns the status message for an evicted pod, and the containers that exceeded their requests.
  zh: 返回被驱逐 Pod 的状态消息，以及用量超过 request 的容器。
- en: Runs a probe against a container. If this option is omitted, every probe succeeds.
  zh: 对容器执行一次探测。省略时，所有探测都成功。
- en: Records an event for a pod.
  zh: 记录 Pod 事件的回调。
- en: Measures the node's available resources and each pod's usage. If omitted, no pod is ever evicted.
  zh: 测量节点的可用资源和各 Pod 的用量。省略时不会驱逐任何 Pod。
- en: A kubelet and its components.
  zh: kubelet 及其各个组件。
- en: Runs forever.
  zh: 一直运行，不会返回。
- en: How often the kubelet checks the node for resource pressure, in ms.
  zh: kubelet 检查节点资源压力的间隔，单位毫秒。
- en: How often the kubelet checks that the API server still has the status it reported, in ms.
  zh: kubelet 多久核对一次 API Server 上的状态与它上报的是否一致，单位毫秒。
- en: The grace period for an evicted pod, in ms. It overrides the pod's own.
  zh: 驱逐 Pod 时使用的宽限期，单位毫秒。它会覆盖 Pod 自己的设置。
- en: Assembles a kubelet (pkg/kubelet/kubelet.go, NewMainKubelet). Given.
  zh: 组装 kubelet（pkg/kubelet/kubelet.go，NewMainKubelet）。已给出。
- en: The previously reported status.
  zh: 上一次上报的状态。
- en: True if none of the pod's containers will be started again.
  zh: 为 true 表示该 Pod 的容器都不会再启动。
- en: Builds the pod status that the API shows (pkg/kubelet/kubelet_pods.go, generateAPIPodStatus). Given. It calls your functions.
  zh: 生成 API 中展示的 Pod 状态（pkg/kubelet/kubelet_pods.go，generateAPIPodStatus）。已给出，它会调用你的函数。
- en: The conditions that the kubelet owns. It leaves all others unchanged.
  zh: 由 kubelet 负责的 condition。其余的原样保留。
- en: Updates `lastTransitionTime` only if the condition's status has changed.
  zh: 只有 condition 的 status 变化时，才更新 `lastTransitionTime`。
- en: Probes a container over HTTP, gRPC or TCP, or by running a command.
  zh: 通过 HTTP、gRPC、TCP 或执行命令来探测容器。
- en: Called when a probe result changes, so that the pod can be synced.
  zh: 探针结果变化时调用，用于触发该 Pod 的同步。
- en: Runs one worker for each probe of each container on the node (pkg/kubelet/prober/prober_manager.go). Given. It uses your ProbeWorker.
  zh: 为节点上每个容器的每个探针运行一个 worker（pkg/kubelet/prober/prober_manager.go）。已给出，它会使用你的 ProbeWorker。
- en: Returns the pod's probe results. The first call starts the pod's probe workers.
  zh: 返回该 Pod 的探针结果。首次调用时会启动它的各个探针 worker。
- en: Stops the liveness and startup probes, so that a container is not restarted while it shuts down.
  zh: 停止存活探针和启动探针，避免正在终止的容器因探测失败而被重启。
- en: Reads one pod's sandboxes and containers from the runtime (pkg/kubelet/kuberuntime/kuberuntime_manager.go, GetPodStatus). Given.
  zh: 从运行时读取一个 Pod 的沙箱和容器状态（pkg/kubelet/kuberuntime/kuberuntime_manager.go，GetPodStatus）。已给出。
- en: Returns undefined if the sandbox or container was removed after it was listed.
  zh: 沙箱或容器在列出之后被删除时，返回 undefined。
- en: The reason for stopping a container.
  zh: 停止容器的原因。
- en: The actions that the kubelet should take for a pod. Containers to start are identified by their index in the pod's spec.
  zh: kubelet 要对一个 Pod 执行的动作。要启动的容器用它在 Pod spec 中的下标表示。
- en: Stop all containers and the sandbox.
  zh: 停止所有容器和沙箱。
- en: The id of the newest sandbox, or "" if there is none.
  zh: 最新沙箱的 ID；没有沙箱时为 ""。
- en: The attempt number of the sandbox that the pod should use. It goes up by one with each new sandbox.
  zh: Pod 应使用的沙箱的序号，每新建一个沙箱就加一。
- en: The pod needs a new sandbox.
  zh: Pod 需要一个新沙箱。
- en: A human-readable reason, or "" if the sandbox is usable.
  zh: 需要新沙箱的原因；沙箱可用时为 ""。
- en: Given. Whether the pod needs a new sandbox.
  zh: 已给出。判断 Pod 是否需要新沙箱。
- en: Given. Compares the pod's spec with the runtime's state, and returns the actions to take.
  zh: 已给出。对比 Pod 的 spec 和运行时的实际状态，返回要执行的动作。
- en: Given. Returns the actions for a new sandbox. Everything starts over, except for work that has finished.
  zh: 已给出。返回需要新沙箱时的动作。除了已完成的工作，一切从头开始。
- en: Given. Adds the actions for the regular containers to those for the init containers.
  zh: 已给出。在 Init 容器的动作之外，再加上普通容器的动作。
- en: Sidecars alone do not keep a pod alive.
  zh: 只剩 sidecar 的话，Pod 不会继续运行。
- en: True if no regular container will keep running or be started.
  zh: 没有普通容器会继续运行或需要启动时为 true。
- en: Indexes into the pod's `containers`, in ascending order.
  zh: Pod 的 `containers` 中的下标，从小到大排列。
- en: Stage 2. Returns the regular containers to start in a usable sandbox, and whether the pod is finished. Stage 3 adds the containers to stop.
  zh: 阶段 2。沙箱可用时，返回要启动的普通容器，以及 Pod 是否已结束。阶段 3 再加上要停止的容器。
- en: The statuses of both init and regular containers, or undefined if they are not known yet.
  zh: Init 容器和普通容器的状态列表；尚未获取到时为 undefined。
- en: "Stage 7. Returns the `ContainersReady` condition: whether all regular containers and sidecars are ready."
  zh: 阶段 7。返回 `ContainersReady`：普通容器和 sidecar 是否都已就绪。
- en: This placeholder is enough for the sync loop.
  zh: 这个占位实现足以让同步循环运行。
- en: Stage 7. Returns the `Ready` condition, which decides whether Services send traffic to the pod.
  zh: 阶段 7。返回 `Ready`，它决定 Service 是否把流量发给该 Pod。
- en: "Stage 7. Returns the `Initialized` condition: whether initialization is complete."
  zh: 阶段 7。返回 `Initialized`：Pod 是否已完成初始化。
- en: "Given. Returns the `PodReadyToStartContainers` condition: whether the pod has a sandbox with a network."
  zh: 已给出。返回 `PodReadyToStartContainers`：Pod 是否已有配好网络的沙箱。
- en: Given. Returns the names of the containers that have no status (`unknown`), and of those that fail `isMet` (`unmet`).
  zh: 已给出。返回两组容器名：没有状态的（`unknown`）和不满足 `isMet` 的（`unmet`）。
- en: 'Given. Formats `{ unready: ["app", "proxy"] }` as `containers with unready status: [app proxy]`.'
  zh: '已给出。把 `{ unready: ["app", "proxy"] }` 格式化为 `containers with unready status: [app proxy]`。'
- en: A measurement of one resource on the node.
  zh: 节点上某种资源的一次观测值。
- en: When it was measured, in ms.
  zh: 测量的时间，单位毫秒。
- en: "A pod and its usage of each resource: `memory`, `ephemeral-storage`, `inodes` and `pids`. `usage` is absent if there are no statistics for the pod."
  zh: Pod 及其各项资源的用量：`memory`、`ephemeral-storage`、`inodes`、`pids`。没有统计数据时，`usage` 不存在。
- en: Stage 15. Returns the thresholds that are met, meaning that too little of the resource is available.
  zh: 阶段 15。返回已触发的阈值，即可用量已经不足的那些。
- en: Stage 15. Returns the thresholds that have been met for at least their grace period.
  zh: 阶段 15。返回持续触发已满宽限期的阈值。
- en: "@param observedAt the time at which each threshold was first met, in ms"
  zh: "@param observedAt 各阈值开始触发的时间，单位毫秒"
- en: Stage 15. Returns the pods in eviction order.
  zh: 阶段 15。按驱逐的先后顺序返回各 Pod。
- en: Given. Returns the pod's usage minus its request. Inodes and pids cannot be requested, so their request is 0.
  zh: 已给出。返回用量减去 request 的差值。inode 和 PID 不能设置 request，按 0 计算。
- en: Helpers for image names. Given.
  zh: 处理镜像名的辅助函数。已给出。
- en: Adds the tag `latest` to a name that has neither a tag nor a digest. Returns undefined for an invalid image name.
  zh: 镜像名既没有标签也没有摘要时，补上 `latest` 标签。镜像名不合法时返回 undefined。
- en: A string of 64 hex digits is an image id, which cannot be pulled from a registry.
  zh: 64 位十六进制字符串是镜像 ID，不能用来从仓库拉取镜像。
- en: Returns the API server's default for a container that has no `imagePullPolicy`.
  zh: 返回容器未设置 `imagePullPolicy` 时 API Server 填入的默认值。
- en: "Makes sure that an image is on the node before a container is created from it (pkg/kubelet/images/image_manager.go). Given. See how it uses `Backoff`: crashing containers are handled in much the same way."
  zh: 确保创建容器之前镜像已在节点上（pkg/kubelet/images/image_manager.go）。已给出。可以参考它对 `Backoff` 的用法，反复崩溃的容器也用类似的方式处理。
- en: Records an event for the pod.
  zh: 记录 Pod 事件的回调。
- en: The initial and maximum delay after a failed pull, in ms.
  zh: 拉取失败后的初始退避时间和最大退避时间，单位毫秒。
- en: "The rate limit for pulls: the number per second, and the burst size. Unlimited if omitted."
  zh: 拉取的限速：每秒次数和突发上限。省略时不限速。
- en: Pulls the image if the container's pull policy requires it. Throws a StartError if the image is not available.
  zh: 按容器的拉取策略拉取镜像。镜像暂时不可用时抛出 StartError。
- en: Two kinds of failure have their own reason, which is the prefix of the runtime's error message.
  zh: 有两种失败使用专门的 reason，可以从运行时错误消息的前缀识别。
- en: '"$1" is not the name of an image'
  zh: “$1”不是合法的镜像名称
- en: 'Failed to inspect image "$1": $2'
  zh: 查询镜像“$1”失败：$2
  keep: true
- en: Image "$1" is not present
  zh: 节点上没有镜像“$1”
- en: Back-off pulling image "$1"
  zh: 镜像“$1”处于退避期，稍后再拉取
  keep: true
- en: 'Failed to pull image "$1": $2'
  zh: 拉取镜像“$1”失败：$2
  keep: true
- en: pull QPS exceeded
  zh: 拉取镜像的频率超过了 QPS 上限
  keep: true
- en: True if the pod's regular containers may start.
  zh: 为 true 表示可以启动普通容器。
- en: True if an init container has failed and will not be restarted, which fails the pod.
  zh: 为 true 表示有 Init 容器失败且不会重启，整个 Pod 因此失败。
- en: Indexes into the pod's `initContainers`, in ascending order.
  zh: Pod 的 `initContainers` 中的下标，按升序排列。
- en: Whether an init container is a sidecar, which keeps running alongside the regular containers.
  zh: 判断 Init 容器是否为 sidecar。sidecar 会与普通容器一起持续运行。
- en: Stage 4. Returns whether the pod is initialized, and which init containers to start or stop.
  zh: 阶段 4。返回 Pod 是否已完成初始化，以及要启动或停止哪些 Init 容器。
- en: The configured pod sources. No pod is removed until all of them have reported.
  zh: 已配置的 Pod 来源。要等所有来源都上报过，才会清理 Pod。
- en: How often the kubelet lists the runtime's containers, in ms.
  zh: 轮询运行时的间隔，单位毫秒。
- en: The delay before retrying a container that failed to start, in ms.
  zh: 容器启动失败后的重试间隔，单位毫秒。
- en: Stage 12. The kubelet's main loop. It detects which pods may need work, and syncs them.
  zh: 阶段 12。kubelet 的主循环：发现可能需要处理的 Pod，并同步它们。
- en: The most recent start errors, keyed by pod uid and then by container name.
  zh: 最近一次的启动错误，先按 Pod 的 uid、再按容器名索引。
- en: Stage 12. Polls the runtime for changes forever.
  zh: 阶段 12。持续轮询运行时，发现其中的变化。
- en: Stage 12. Called with the complete list of a source's pods.
  zh: 阶段 12。接收某个来源当前的完整 Pod 列表。
- en: Schedules a sync of this pod.
  zh: 触发该 Pod 的一次同步。
- en: Syncs one pod. It always compares the desired state with the actual state, regardless of what triggered it.
  zh: 同步一个 Pod。无论由什么触发，都重新对比期望状态与实际状态。
- en: Stopping containers can take a long time, so report the current status first.
  zh: 停止容器可能很耗时，所以先上报当前状态。
- en: Stage 12. Computes the pod's actions and carries them out. Returns the start errors, and schedules a retry if there are any.
  zh: 阶段 12。计算并执行该 Pod 的动作。返回启动错误；有错误时安排稍后重试。
- en: Stops a pod that is being deleted, has finished or was evicted. None of its containers is started again.
  zh: 停止正在删除、已运行结束或已被驱逐的 Pod。它的容器都不会再启动。
- en: Stage 13. Removes a pod that is not in any source. The version below is not safe right after the kubelet has started.
  zh: 阶段 13。清理不属于任何来源的 Pod。kubelet 刚启动时，下面的写法并不安全。
- en: The parts of a container's status that affect the pod's phase.
  zh: 容器状态中会影响 Pod phase 的部分。
- en: "`stopped` means that the container has exited at least once and is not running now."
  zh: "`stopped` 表示容器至少退出过一次，且当前没有运行。"
- en: True if the pod is being deleted or was evicted, so none of its containers will be started again.
  zh: 为 true 表示 Pod 正在删除或已被驱逐，它的容器都不会再启动。
- en: True if a regular container has been started in the current sandbox.
  zh: 为 true 表示当前沙箱里已经启动过普通容器。
- en: Stage 6. Computes the pod's phase from its container statuses. The placeholder below knows only two phases, which is enough for the sync loop.
  zh: 阶段 6。根据各容器的状态计算 Pod 的 phase。下面的占位实现只区分两种 phase，足以让同步循环运行。
- en: Given. Reduces a container's status to a `Progress`.
  zh: 已给出。把容器状态归纳为 `Progress`。
- en: A pod's phase, with its reason and message.
  zh: Pod 的 phase 及其 reason 和 message。
- en: Stage 6. Chooses the phase to report. `computed` comes from `getPhase`, `previous` is the kubelet's last report, and `api` is the API server's copy. The placeholder below is enough for the sync loop.
  zh: 阶段 6。决定上报哪个 phase。`computed` 来自 `getPhase`，`previous` 是 kubelet 上一次上报的值，`api` 是 API Server 上的值。下面的占位实现足以让同步循环运行。
- en: Whether the phase is terminal. A pod never leaves a terminal phase.
  zh: 判断 phase 是否为终态。Pod 进入终态后不会再改变。
- en: A state change of a container or a sandbox. Sandboxes use the same event types as containers.
  zh: 容器或沙箱的一次状态变化。沙箱与容器使用相同的事件类型。
- en: The uid of the pod that the container belongs to.
  zh: 所属 Pod 的 uid。
- en: The containers and sandboxes in one listing, keyed by id.
  zh: 一次列举得到的容器和沙箱，以 ID 为键。
- en: Stage 11. The pod lifecycle event generator (PLEG). It detects changes in the runtime by comparing consecutive listings.
  zh: 阶段 11。Pod 生命周期事件生成器（PLEG）：对比前后两次列举的结果，发现运行时中的变化。
- en: Called once a second. Returns the events since the previous call.
  zh: 每秒调用一次，返回上次调用以来的事件。
- en: Returns the uids of all pods that had a container or sandbox in the last listing.
  zh: 返回上一次列举中出现过的所有 Pod 的 uid。
- en: Given. Lists the runtime's containers and sandboxes. If the call fails, returns the previous listing.
  zh: 已给出。列出运行时中的容器和沙箱。调用失败时返回上一次的结果。
- en: Given. Returns the events for a state change. An undefined state means that the container is not listed.
  zh: 已给出。返回一次状态变化对应的事件。状态为 undefined 表示容器不在列表中。
- en: If the exit was never observed, report it first.
  zh: 如果从未观察到它退出，先补报退出事件。
- en: A change to one pod.
  zh: 单个 Pod 的一次变更。
- en: "- ADD: the pod is new."
  zh: "- ADD：新增的 Pod。"
- en: "- UPDATE: its desired state has changed."
  zh: "- UPDATE：期望状态有变化。"
- en: "- DELETE: it is being deleted, and must shut down gracefully."
  zh: "- DELETE：正在删除，需要优雅终止。"
- en: "- REMOVE: its source no longer lists it."
  zh: "- REMOVE：已从来源中消失。"
- en: "- RECONCILE: only its status has changed."
  zh: "- RECONCILE：只有 status 有变化。"
- en: Stage 10. The pods that should run on this node, merged from all sources.
  zh: 阶段 10。汇总所有来源，得到本节点应运行的 Pod。
- en: Replaces a source's pods with its latest complete list, and returns the changes. The version below reports every pod as updated, which is enough for the sync loop.
  zh: 用最新的完整列表替换某个来源的 Pod，并返回其中的变更。下面的写法把每个 Pod 都报告为已更新，足以让同步循环运行。
- en: Returns the pods from all sources.
  zh: 返回所有来源的 Pod。
- en: "Given. Returns the pod's desired state: its spec, labels, annotations and deletion fields."
  zh: 已给出。返回 Pod 的期望状态：spec、标签、注解以及与删除有关的字段。
- en: The delay before retrying a sync that failed with a runtime error, in ms.
  zh: 同步因运行时报错而失败后的重试间隔，单位毫秒。
- en: Runs at most one sync at a time for each pod, while different pods sync concurrently (pkg/kubelet/pod_workers.go). Given.
  zh: 保证同一个 Pod 的同步串行执行，不同 Pod 之间并发执行（pkg/kubelet/pod_workers.go）。已给出。
- en: Schedules a sync of the pod. If one is already running, another follows, because the first may have missed the change.
  zh: 触发该 Pod 的同步。如果已有同步在进行，结束后会再同步一次，因为当前这次可能没看到最新的变化。
- en: Stores probe results for the rest of the kubelet to read (pkg/kubelet/prober/results). Given.
  zh: 保存探针结果，供 kubelet 的其他组件读取（pkg/kubelet/prober/results）。已给出。
- en: The latest result of one type of probe, for each container id.
  zh: 某一类探针的最新结果，以容器 ID 为键。
- en: "@param onChange called when a result is new or has changed"
  zh: "@param onChange 出现新结果或结果变化时调用"
- en: Returns undefined if the container has no such probe, or the probe has not run yet.
  zh: 容器没有这种探针，或探针尚未运行时，返回 undefined。
- en: Strips the runtime prefix. A pod's status has ids such as `containerd://e4f89b420da6`, but the runtime uses the bare id.
  zh: 去掉运行时前缀。Pod 状态中的 ID 形如 `containerd://e4f89b420da6`，而运行时使用不带前缀的 ID。
- en: The results of all probes on a node.
  zh: 节点上所有探针的结果。
- en: Returns the pod's most recently computed status, or undefined if there is none yet.
  zh: 返回 kubelet 最近一次计算出的 Pod 状态；还没有时返回 undefined。
- en: Runs the probe against the container once.
  zh: 对容器执行一次探测。
- en: Stage 5. Runs one probe of one container. The same worker is used across container restarts.
  zh: 阶段 5。负责一个容器的一个探针。容器重启后仍沿用同一个 worker。
- en: While true, probing is paused until the container is replaced.
  zh: 为 true 时暂停探测，直到容器被替换。
- en: The number of consecutive probes with the same outcome.
  zh: 探测连续返回相同值的次数。
- en: Called once per probe period. Returns whether to keep probing.
  zh: 每个探测周期调用一次，返回是否继续探测。
- en: Removes the stored result for the current container.
  zh: 清除当前容器已保存的探针结果。
- en: Whether the container has been running for less than `initialDelaySeconds`.
  zh: 判断容器的运行时间是否还不到 `initialDelaySeconds`。
- en: Finds a container's status by name.
  zh: 按名称查找容器的状态。
- en: Returns the container's restart policy. Its own policy overrides the pod's.
  zh: 返回容器的重启策略。容器自己的策略优先于 Pod 的策略。
- en: Whether one of the container's `restartPolicyRules` matches this exit code.
  zh: 判断容器的 `restartPolicyRules` 中是否有规则匹配该退出码。
- en: Stage 1. Whether a container that exited with this code should be restarted.
  zh: 阶段 1。判断容器以该退出码退出后是否应当重启。
- en: Stage 1. Whether the container should be started or restarted.
  zh: 阶段 1。判断容器是否需要启动（包括首次启动和重启）。
- en: Stage 1. Delays the restarts of a container that keeps exiting, with exponential back-off.
  zh: 阶段 1。对反复退出的容器做指数退避，推迟它的重启。
- en: Called right before a container is started. Returns 0 if it may start now. Otherwise returns the full length of the current back-off, in ms.
  zh: 在启动容器之前调用。可以立即启动时返回 0，否则返回当前这一档退避的总时长，单位毫秒。
- en: "@param finishedAt when the previous container with this name exited, in ms, or undefined if there was none"
  zh: "@param finishedAt 同名的上一个容器退出的时间，单位毫秒；没有时为 undefined"
- en: The runtime's view of one pod. The manifest is the desired state, and this is the actual state (pkg/kubelet/container/runtime.go, PodStatus). Given.
  zh: 运行时报告的 Pod 状态。清单是期望状态，这里是实际状态（pkg/kubelet/container/runtime.go，PodStatus）。已给出。
- en: "A pod's sandbox: the environment that its containers share, including the network."
  zh: Pod 的沙箱：各容器共享的运行环境，包括网络。
- en: The pod's IP address, or "" if it has none yet.
  zh: Pod 的 IP 地址；尚未分配时为 ""。
- en: "Whether the sandbox uses the node's network (`hostNetwork: true`)."
  zh: "沙箱是否使用节点的网络（`hostNetwork: true`）。"
- en: "One container. An exited container never runs again: a restart creates a new container with the same name."
  zh: 单个容器。已退出的容器不会再次运行，重启其实是新建一个同名容器。
- en: The sandbox in which the container was created.
  zh: 容器创建时所在的沙箱。
- en: "`unknown`: the runtime cannot tell whether the container is still running."
  zh: "`unknown`：运行时不知道容器是否还在运行。"
- en: The exit code, if the container has exited. 0 means success.
  zh: 已退出容器的退出码；0 表示成功。
- en: The image name that the manifest had when this container was created.
  zh: 创建该容器时，清单中指定的镜像名。
- en: The id of the container's image.
  zh: 容器所用镜像的 ID。
- en: The number of earlier containers with this name in the pod.
  zh: 该 Pod 此前创建过的同名容器的个数。
- en: When the container started and exited, in ms. Each is 0 until that has happened.
  zh: 容器启动和退出的时间，单位毫秒。尚未启动或尚未退出时，对应的值为 0。
- en: Newest first.
  zh: 最新的排在最前。
- en: Returns the newest container with this name, even if its sandbox is gone.
  zh: 返回同名容器中最新的一个，即使它所在的沙箱已不存在。
- en: Returns the newest container with this name in the pod's current sandbox.
  zh: 返回当前沙箱内最新的同名容器。
- en: The reason that a container could not be started. `reason` and `message` appear in the container's waiting status. Given.
  zh: 容器启动失败的原因。`reason` 和 `message` 会显示在容器的 waiting 状态中。已给出。
- en: For example `CrashLoopBackOff`, `ErrImagePull` or `ImagePullBackOff`.
  zh: "`CrashLoopBackOff`、`ErrImagePull`、`ImagePullBackOff` 等。"
- en: "@param delay in ms"
  zh: "@param delay 单位毫秒"
- en: back-off $1 restarting failed container=$2 pod=$3
  zh: Pod $3 的容器 $2 运行失败，退避 $1 后再重启
  keep: true
- en: Static pods come from manifests in a directory on the node or at a URL, so they run without the API server. This is how the control plane itself is started (pkg/kubelet/config/common.go, pkg/kubelet/pod/mirror_client.go). Given.
  zh: 静态 Pod 的清单来自节点上的目录或某个 URL，因此不依赖 API Server。控制平面本身就是这样启动的（pkg/kubelet/config/common.go，pkg/kubelet/pod/mirror_client.go）。已给出。
- en: A source of pods for the kubelet to run.
  zh: kubelet 获取 Pod 的来源。
- en: Whether the pod came from a file or a URL instead of the API server.
  zh: 判断 Pod 是否来自文件或 URL，而不是 API Server。
- en: "Whether this is a mirror pod: an API object that only makes a static pod visible. The kubelet must not run it."
  zh: 判断是否为镜像 Pod（mirror pod）。它只用于在 API 中展示静态 Pod，kubelet 不能运行它。
- en: Turns a manifest from a file or URL into a static pod. The pod's name gets the node name as a suffix, so that every node can run its own copy. The uid is a hash of the manifest, so any change produces a new pod.
  zh: 把来自文件或 URL 的清单转换成静态 Pod。名称会加上节点名后缀，这样每个节点都能运行一份。uid 是清单的哈希值，所以清单一改就是一个新 Pod。
- en: Returns the mirror pod that the kubelet creates in the API for a static pod.
  zh: 返回 kubelet 要为静态 Pod 在 API 中创建的镜像 Pod。
- en: Whether `mirror` matches the current version of this static pod.
  zh: 判断 `mirror` 是否对应该静态 Pod 的当前版本。
- en: Hashes a value to 32 hex digits.
  zh: 计算哈希值，结果是 32 位十六进制字符串。
- en: Returns an API client for the pods in one namespace.
  zh: 返回用于访问某个命名空间中 Pod 的 API 客户端。
- en: True once the pod has fully stopped, so its API object can be deleted.
  zh: 为 true 表示 Pod 已完全停止，可以删除它的 API 对象。
- en: The delay before retrying a failed write, in ms.
  zh: 写入失败后的重试间隔，单位毫秒。
- en: How often to check that a static pod still has its mirror pod, in ms.
  zh: 多久确认一次静态 Pod 的镜像 Pod 还在，单位毫秒。
- en: "Reports pod statuses to the API server (pkg/kubelet/status/status_manager.go). Given. The kubelet never waits for these writes: pods keep running while the API server is down, and their statuses are sent when it comes back."
  zh: 向 API Server 上报 Pod 状态（pkg/kubelet/status/status_manager.go）。已给出。kubelet 不会等待写入完成：API Server 不可用时 Pod 照常运行，状态等它恢复后再补报。
- en: The static pods whose mirror pods are checked periodically.
  zh: 记录一组静态 Pod，kubelet 会定期检查它们的镜像 Pod 是否还在。
- en: Returns the most recently computed status. Right after the kubelet starts, returns the API server's copy.
  zh: 返回最近一次计算出的状态。kubelet 刚启动时，返回 API Server 上的状态。
- en: Receives the API server's copy of a pod. If another client has overwritten the pod's readiness, reports the status again.
  zh: 传入 API Server 上的 Pod。如果它的就绪状态被其他客户端改写过，就重新上报。
- en: Marks the pod as fully stopped. If it is being deleted, its API object is now removed.
  zh: 把 Pod 标记为已完全停止。如果它正在删除，就随即移除它的 API 对象。
- en: Returns the pod as it was last reported, even if its source no longer lists it.
  zh: 返回上一次上报时的 Pod，即使它已从来源中消失。
- en: Forgets a pod that has been removed from the node. For a static pod, also deletes the mirror pod.
  zh: Pod 从节点上清理后，丢弃它的记录。如果是静态 Pod，同时删除镜像 Pod。
- en: Include the uid, so that a different pod with the same name is not updated.
  zh: 带上 uid，避免误改同名的另一个 Pod。
- en: The services that the kubelet needs to run pods.
  zh: 运行 Pod 所依赖的各项服务。
- en: Stage 8. Carries out the actions from `computePodActions`. From Stage 9 on, it returns the start errors, keyed by container name.
  zh: 阶段 8。执行 `computePodActions` 给出的动作。从阶段 9 起，还要返回启动错误，以容器名为键。
- en: Given. Stops the containers in `containersToKill`.
  zh: 已给出。停止 `containersToKill` 中的容器。
- en: Stage 8. Creates and starts one container. Throws a StartError if it cannot start yet.
  zh: 阶段 8。创建并启动一个容器。暂时无法启动时抛出 StartError。
- en: The minimum time that a container gets to exit before it is killed, in ms.
  zh: 强制杀掉容器之前，至少留给它的退出时间，单位毫秒。
- en: Stage 14. Returns the container's grace period, in ms. The placeholder below is enough for earlier stages.
  zh: 阶段 14。返回容器的宽限期，单位毫秒。前面的阶段使用现有的简化实现即可。
- en: Stage 14. Stops the pod's containers, then its sandbox. The placeholder below stops all containers at once, which is enough for earlier stages.
  zh: 阶段 14。先停止 Pod 的容器，再停止沙箱。现有的简化实现会同时停止所有容器，足够前面的阶段使用。
- en: Stage 14. Stops one container, and resolves when it has exited.
  zh: 阶段 14。停止一个容器，等它退出之后才 resolve。
- en: "@param turn resolves when the containers that must stop before this one have exited"
  zh: "@param turn 排在该容器之前的容器全部退出后，这个 Promise 才会 resolve"
- en: Finds a container's spec by name.
  zh: 按名称查找容器的 spec。
- en: Parses eviction thresholds from the kubelet's settings, such as `evictionHard` and `evictionSoft` (pkg/kubelet/eviction/helpers.go). Given.
  zh: 从 kubelet 的 `evictionHard`、`evictionSoft` 等配置中解析驱逐阈值（pkg/kubelet/eviction/helpers.go）。已给出。
- en: "An eviction signal: a value that the kubelet measures."
  zh: 驱逐信号，即 kubelet 观测的指标。
- en: An absolute quantity, or a fraction of the capacity (0.1 is 10%).
  zh: 绝对数量，或占总容量的比例（0.1 表示 10%）。
- en: An eviction threshold. It is met while less than `value` is available.
  zh: 驱逐阈值。可用量小于 `value` 时触发。
- en: How long the threshold must be met before a pod is evicted, in ms. It is 0 for a hard threshold.
  zh: 阈值持续触发多久后开始驱逐，单位毫秒。硬阈值为 0。
- en: The extra amount, on top of `value`, that must be available before the kubelet stops evicting.
  zh: 最小回收量：可用量要比 `value` 再多出这么多，kubelet 才停止驱逐。
- en: The resource that each signal measures, and the node condition that it sets.
  zh: 各信号对应的资源，以及它会设置的节点状况。
- en: 'Settings keyed by signal, such as `{ "memory.available": "100Mi", "nodefs.available": "10%" }`.'
  zh: '以信号为键的配置，例如 `{ "memory.available": "100Mi", "nodefs.available": "10%" }`。'
- en: Durations such as `1m30s`.
  zh: 时长，例如 `1m30s`。
- en: If this includes `pods`, the total usage of all pods is limited to the node's allocatable resources.
  zh: 包含 `pods` 时，所有 Pod 的总用量不得超过节点的可分配量。
- en: Converts an amount, which may be a percentage, to an absolute quantity.
  zh: 把 `Amount`（可能是百分比）换算成绝对数量。
- en: Kubernetes stores percentages in single precision. The rounding matters when usage is exactly at the threshold.
  zh: Kubernetes 用单精度浮点数保存百分比。可用量恰好在阈值上时，舍入误差会影响结果。
- en: The kubelet's default hard thresholds.
  zh: kubelet 默认的硬阈值。
- en: Throws if the settings are invalid. A real kubelet would refuse to start.
  zh: 配置不合法时抛出异常。真实的 kubelet 此时会拒绝启动。
- en: Returns undefined for 0% and 100%, which disable the threshold.
  zh: 0% 和 100% 表示禁用该阈值，此时返回 undefined。
- en: Parses `"25.5%"` as 0.255.
  zh: 把 `"25.5%"` 解析为 0.255。
- en: Parses a Go duration, such as `1m30s`.
  zh: 解析 Go 格式的时长，例如 `1m30s`。
- en: grace period must be specified for the soft eviction threshold $1
  zh: 软驱逐阈值 $1 必须指定宽限期
  keep: true
- en: unsupported eviction signal $1
  zh: 不支持驱逐信号 $1
  keep: true
- en: eviction threshold $1 must be more than nothing and at most 100%
  zh: 驱逐阈值 $1 必须大于 0，且不超过 100%
- en: $1 must be positive
  zh: $1 必须是正数
- en: $1 must not be negative
  zh: $1 不能是负数
- en: '"$1" is not a percentage'
  zh: “$1”不是百分比
- en: '"$1" is not a duration such as 1m30s'
  zh: “$1”不是合法的时长，应写成 1m30s 这样的形式
- en: Whether one of the container's `restartPolicyRules` matches this exit code. In this lab, `RestartAllContainers` restarts only the container itself.
  zh: 容器的 `restartPolicyRules` 里是否有规则匹配这个退出码。在本实验里，`RestartAllContainers` 只重启该容器自己。
- en: Stage 1. Whether a container that exited with this code should be restarted (pkg/api/v1/pod/util.go, ContainerShouldRestart).
  zh: 阶段 1。以这个退出码退出的容器是否应该重启（pkg/api/v1/pod/util.go，ContainerShouldRestart）。
- en: Stage 1. Whether the container should be started or restarted (pkg/kubelet/container/helpers.go).
  zh: 阶段 1。容器是否应该启动或重启（pkg/kubelet/container/helpers.go）。
- en: Stage 1. Delays the restarts of a container that keeps exiting, with exponential back-off (pkg/kubelet/kuberuntime/kuberuntime_manager.go, doBackOff).
  zh: 阶段 1。用指数退避推迟反复退出的容器的重启（pkg/kubelet/kuberuntime/kuberuntime_manager.go，doBackOff）。
- en: Whether the pod needs a new sandbox (pkg/kubelet/kuberuntime/util/util.go, PodSandboxChanged).
  zh: Pod 是否需要新的沙箱（pkg/kubelet/kuberuntime/util/util.go，PodSandboxChanged）。
- en: Compares the pod's spec with the runtime's state, and returns the actions to take (pkg/kubelet/kuberuntime/kuberuntime_manager.go, computePodActions). In-place resizing is omitted.
  zh: 比较 Pod 的 spec 和运行时的状态，返回要执行的操作（pkg/kubelet/kuberuntime/kuberuntime_manager.go，computePodActions）。原地调整资源没有实现。
- en: Returns the actions for a new sandbox. Everything starts over, except for work that has finished.
  zh: 返回换新沙箱时要执行的操作。除了已经完成的工作，一切从头开始。
- en: Adds the actions for the regular containers to those for the init containers.
  zh: 在 Init 容器的动作之外，再加上普通容器的动作。
- en: Stages 2 and 3. Returns the regular containers to start and to stop in a usable sandbox.
  zh: 阶段 2 和 3。沙箱可用时，返回要启动和要停止的普通容器。
- en: A container in the unknown state may still be running. Kill it first, because two copies must never run at once.
  zh: 处于 unknown 状态的容器可能还在运行。先把它停掉，因为同一个容器绝不能同时运行两份。
- en: Stage 3. Returns the reason to stop a running container, or undefined if it can keep running.
  zh: 阶段 3。返回停止一个运行中容器的原因。可以继续运行则返回 undefined。
- en: The decision for one init container.
  zh: 对一个 init 容器做出的决定。
- en: True if the next container may start.
  zh: 下一个容器可以启动时为 true。
- en: True if this container should be started or restarted.
  zh: 这个容器应该启动或重启时为 true。
- en: Stage 4. Returns whether the pod is initialized, and which init containers to start or stop (pkg/kubelet/kuberuntime/kuberuntime_container.go, computeInitContainerActions).
  zh: 阶段 4。返回 Pod 是否已完成初始化，以及要启动或停止哪些 init 容器（pkg/kubelet/kuberuntime/kuberuntime_container.go，computeInitContainerActions）。
- en: It searches from last to first. The last container that was started proves that the earlier ones are done, even if the runtime has removed them. Before that point, only sidecars matter.
  zh: 查找是从后往前进行的。最后一个启动过的容器证明它前面的都已完成，即使运行时已经把它们删除。在它之前，只需要关心 sidecar。
- en: An init container runs until it has succeeded once.
  zh: init 容器会一直运行到成功一次为止。
- en: There is no exit code, so restart rules do not apply.
  zh: 没有退出码，所以重启规则不适用。
- en: A sidecar is kept running under any policy. It counts as done once it has started, even if its liveness probe fails.
  zh: 不论重启策略是什么，sidecar 都要保持运行。它启动之后就算完成，即使存活探针失败。
- en: The results that a container has before its first probe.
  zh: 容器在第一次探测之前的结果。
- en: Stage 5. Runs one probe of one container, across all of the container's restarts (pkg/kubelet/prober/worker.go).
  zh: 阶段 5。为一个容器执行一种探针，容器重启后也继续负责（pkg/kubelet/prober/worker.go）。
- en: Stores an outcome once it has occurred enough times in a row.
  zh: 同一个结果连续出现足够多次之后，才把它保存下来。
- en: Stop probing a container that is about to be restarted, or whose startup probe has a result.
  zh: 容器即将重启，或者启动探针已经有了结果，就不再探测。
- en: Stage 6. Computes the pod's phase from its container statuses (pkg/kubelet/kubelet_pods.go, getPhase).
  zh: 阶段 6。根据容器状态计算 Pod 的阶段（pkg/kubelet/kubelet_pods.go，getPhase）。
- en: Every container has stopped. Sidecars do not count from here on.
  zh: 所有容器都已停止。从这里开始不再考虑 sidecar。
- en: Stage 6. Chooses the phase to report, given the computed phase, the previous report and the API server's copy (pkg/kubelet/kubelet_pods.go, generateAPIPodStatus).
  zh: 阶段 6。根据算出的阶段、上一次的上报和 API Server 里的副本，选出要上报的阶段（pkg/kubelet/kubelet_pods.go，generateAPIPodStatus）。
- en: Stage 7. Returns the `ContainersReady` condition. This file follows pkg/kubelet/status/generate.go.
  zh: 阶段 7。返回 `ContainersReady` 状况。本文件参照 pkg/kubelet/status/generate.go。
- en: Once a regular container has started, the pod stays initialized even while sidecars restart.
  zh: 只要有普通容器启动过，即使 sidecar 正在重启，Pod 也仍然算已初始化。
- en: "Returns the `PodReadyToStartContainers` condition: whether the pod has a sandbox with a network."
  zh: 返回 `PodReadyToStartContainers` 状况：Pod 是否有一个网络已就绪的沙箱。
- en: Returns the names of the containers that have no status (`unknown`), and of those that fail `isMet` (`unmet`).
  zh: 返回没有状态的容器（`unknown`）和不满足 `isMet` 的容器（`unmet`）的名字。
- en: "Formats a message such as `containers with unready status: [app proxy]`."
  zh: "生成形如 `containers with unready status: [app proxy]` 的消息。"
- en: Stages 8 and 9. Carries out the actions from `computePodActions` (pkg/kubelet/kuberuntime/kuberuntime_manager.go, SyncPod). Returns the start errors, keyed by container name.
  zh: 阶段 8 和 9。执行 `computePodActions` 给出的操作（pkg/kubelet/kuberuntime/kuberuntime_manager.go，SyncPod）。返回启动错误，以容器名为 key。
- en: One container that cannot start must not block the others.
  zh: 一个容器起不来，不能妨碍其他容器。
- en: Stages 8 and 9. Creates and starts one container. Throws a StartError if it cannot start yet.
  zh: 阶段 8 和 9。创建并启动一个容器。暂时无法启动时抛出 StartError。
- en: Stage 10. The pods that should run on this node, merged from all sources (pkg/kubelet/config/config.go).
  zh: 阶段 10。合并所有来源之后，应该在本节点运行的 Pod（pkg/kubelet/config/config.go）。
- en: Replaces a source's pods with its latest complete list, and returns the changes. Mirror pods are ignored.
  zh: 用最新的完整列表替换某个来源的 Pod，并返回其中的变化。镜像 Pod 会被忽略。
- en: Returns the pod's desired state.
  zh: 返回 Pod 的期望状态。
- en: Stage 11. The pod lifecycle event generator (PLEG). It detects changes in the runtime by comparing consecutive listings (pkg/kubelet/pleg/generic.go).
  zh: 阶段 11。Pod 生命周期事件生成器（PLEG）。它比较前后两次列举的结果，发现运行时里的变化（pkg/kubelet/pleg/generic.go）。
- en: Lists the runtime's containers and sandboxes. If the call fails, returns the previous listing.
  zh: 列出运行时里的容器和沙箱。调用失败时返回上一次的结果。
- en: Returns the events for a state change. An undefined state means that the container is not listed.
  zh: 返回一次状态变化对应的事件。状态为 undefined 表示列表里没有这个容器。
- en: Stage 12. The kubelet's main loop. It detects which pods may need work, and syncs them (pkg/kubelet/kubelet.go).
  zh: 阶段 12。kubelet 的主循环。它找出可能需要处理的 Pod，并同步它们（pkg/kubelet/kubelet.go）。
- en: Polls the runtime for changes forever.
  zh: 不停地轮询运行时的变化。
- en: Stage 13. A pod that was deleted while the kubelet was down causes no further event, so look for such pods after every listing.
  zh: 阶段 13。kubelet 停机期间被删除的 Pod 不会再产生事件，所以每次列出容器后都要查找这样的 Pod。
- en: Called with the complete list of a source's pods.
  zh: 调用时传入某个来源的完整 Pod 列表。
- en: Stage 13. An empty list counts as a report too.
  zh: 阶段 13。空列表也算上报过。
- en: The kubelet writes the status itself, so a status change matters only for readiness gates.
  zh: status 是 kubelet 自己写的，所以它的变化只对 readiness gate 有意义。
- en: Computes the pod's actions and carries them out. Returns the start errors, and schedules a retry if there are any.
  zh: 算出 Pod 需要的操作并执行。返回启动错误；如果有错误，还会安排一次重试。
- en: Removes a pod that is not in any source, once every source has reported.
  zh: 等所有来源都上报过之后，移除不属于任何来源的 Pod。
- en: Stage 14. Returns the container's grace period, in ms (pkg/kubelet/kuberuntime/kuberuntime_container.go, setTerminationGracePeriod).
  zh: 阶段 14。返回容器的宽限期，单位毫秒（pkg/kubelet/kuberuntime/kuberuntime_container.go，setTerminationGracePeriod）。
- en: Stage 14. Stops the pod's containers, then its sandbox. All containers share one grace period. Sidecars stop last, in reverse start order, because the others may still need them (pkg/kubelet/kuberuntime/kuberuntime_termination_order.go).
  zh: 阶段 14。先停止 Pod 的容器，再停止沙箱。所有容器共用一个宽限期。sidecar 最后停止，顺序与启动相反，因为其他容器可能还需要它们（pkg/kubelet/kuberuntime/kuberuntime_termination_order.go）。
- en: Groups the containers in stop order. Each group waits for the earlier ones.
  zh: 按停止顺序给容器分组。每一组都要等前面的组结束。
- en: Stage 14. Stops one container, and resolves when it has exited. Its `preStop` hook and the wait for `turn` count against the grace period.
  zh: 阶段 14。停止一个容器，等它退出后返回。`preStop` 钩子和等待 `turn` 的时间都计入宽限期。
- en: Stage 15. Returns the thresholds that are met. This file follows pkg/kubelet/eviction/helpers.go.
  zh: 阶段 15。返回已经触发的阈值。本文件参照 pkg/kubelet/eviction/helpers.go。
- en: Pods without statistics come first, then those that use more than they request.
  zh: 没有统计数据的 Pod 排在最前，其次是用量超过请求量的 Pod。
- en: Returns the pod's usage minus its request. Inodes and pids cannot be requested.
  zh: 返回 Pod 的用量减去请求量。inode 和 pid 是不能请求的。
