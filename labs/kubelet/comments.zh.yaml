# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "How the statuses of containers follow from what the runtime reports, in the API's words (pkg/kubelet/kubelet_pods.go, convertToAPIContainerStatuses). Given: it is bookkeeping, most of it for containers that the runtime has forgotten."
  zh: 根据运行时报告的情况，用 API 的说法写出各容器的状态（pkg/kubelet/kubelet_pods.go，convertToAPIContainerStatuses）。已写好：多是琐碎的簿记，主要为了处理运行时已经清理掉的容器。
- en: "Why a container could not be started the last time, by its name: `CrashLoopBackOff`, `ErrImagePull` …"
  zh: 每个容器上一次没能启动的原因，按容器名查：`CrashLoopBackOff`、`ErrImagePull` 等。
- en: What was published last.
  zh: 上一次发布的状态。
- en: The runtime counts the containers that it remembers; the count that was published never goes back.
  zh: 运行时只数它还记得的容器；已经发布的次数不会倒退。
- en: Nothing is left of it in the runtime, or it was never there.
  zh: 运行时里已经没有它的痕迹，或者它从未存在过。
- en: A container that is to be started and cannot be is waiting, and says why.
  zh: 应该启动却无法启动的容器处于等待状态，并说明原因。
- en: Fills in `started` and `ready` by the probes' verdicts (pkg/kubelet/prober/prober_manager.go, UpdatePodStatus).
  zh: 按探针的结论填写 `started` 和 `ready`（pkg/kubelet/prober/prober_manager.go，UpdatePodStatus）。
- en: How long a condition of the node stays after it was last observed, in ms.
  zh: 节点状况在最后一次观察到之后还保留多久，单位毫秒。
- en: "What the kubelet does every 10 seconds for a node that runs short of something (pkg/kubelet/eviction/eviction_manager.go). Given: it calls your functions. What upstream tries first, removing images and dead containers, is left out."
  zh: 节点资源紧张时，kubelet 每 10 秒做的事（pkg/kubelet/eviction/eviction_manager.go）。已写好：它会调用你的函数。上游会先尝试删除镜像和已退出的容器，这里省略了。
- en: Conditions stay for a while after they were last observed, so that they do not flap.
  zh: 节点状况在最后一次观察到之后还会保留一段时间，以免来回跳变。
- en: "@param transitionPeriod in ms"
  zh: "@param transitionPeriod 单位毫秒"
- en: The pod that has to go now, and what the node is short of; undefined if none has to. At most one at a time.
  zh: 现在要驱逐的 Pod，以及节点缺的是什么；不需要驱逐时为 undefined。每次至多一个。
- en: What was met stays so until the minimum reclaim is free as well.
  zh: 一旦触发，要等到最小回收量也空出来才算解除。
- en: Since when each threshold has been met.
  zh: 每个阈值从什么时候起一直处于触发状态。
- en: An old measurement must not cost a second pod.
  zh: 不能因为一次旧的测量结果再驱逐第二个 Pod。
- en: Memory first, since without it the kernel starts to kill processes; what the kubelet cannot reclaim comes last.
  zh: 内存排在最前，因为内存耗尽时内核会开始杀进程；kubelet 无法回收的排在最后。
- en: The resource of the first signal that is about one.
  zh: 第一个对应某种资源的信号所对应的资源。
- en: What one container uses.
  zh: 一个容器的用量。
- en: What the evicted pod's status says, and which containers used more than they had asked for.
  zh: 被驱逐的 Pod 的状态里写什么，以及哪些容器用量超出了自己的 request。
- en: Asks a container how it is. Without it every probe succeeds.
  zh: 询问容器是否正常。不提供时，所有探针都成功。
- en: What people see in a pod's events.
  zh: 人们在 Pod 的事件里看到的内容。
- en: What the node has left, and what its pods use; without it no pod is ever evicted.
  zh: 节点还剩多少资源，各 Pod 用了多少；不提供时不会驱逐任何 Pod。
- en: A kubelet with everything that belongs to it.
  zh: 一个 kubelet 以及它的各个部件。
- en: Runs for ever.
  zh: 一直运行。
- en: How often the kubelet checks whether the node runs short of something, in ms.
  zh: kubelet 多久检查一次节点资源是否紧张，单位毫秒。
- en: How often the kubelet checks whether the API server has what it was told, in ms.
  zh: kubelet 多久核对一次 API Server 上的状态与它上报的是否一致，单位毫秒。
- en: What an evicted pod gets instead of its own grace period, in ms.
  zh: 被驱逐的 Pod 得到的宽限期，代替它自己的宽限期，单位毫秒。
- en: Puts a kubelet together (pkg/kubelet/kubelet.go, NewMainKubelet). Given.
  zh: 组装出一个 kubelet（pkg/kubelet/kubelet.go，NewMainKubelet）。已写好。
- en: The status that was published last.
  zh: 上一次发布的状态。
- en: None of its containers will be started again.
  zh: 它的容器都不会再启动了。
- en: "Puts together what the API shows of a pod (pkg/kubelet/kubelet_pods.go, generateAPIPodStatus). Given: it calls your functions."
  zh: 拼出 API 里展示的 Pod 状态（pkg/kubelet/kubelet_pods.go，generateAPIPodStatus）。已写好：它会调用你的函数。
- en: Conditions that are the kubelet's business. It leaves all others as they are.
  zh: 由 kubelet 负责的 condition。其余的原样保留。
- en: The time changes only when the condition does.
  zh: 只有 condition 变了，时间才变。
- en: Asks a container, by HTTP, gRPC, TCP or a command.
  zh: 通过 HTTP、gRPC、TCP 或命令询问容器。
- en: "A result has changed: something may have to be done for this pod."
  zh: 有结果变了：也许要对这个 Pod 做点什么。
- en: "Has a worker for each probe of each container on the node (pkg/kubelet/prober/prober_manager.go). Given: it runs your ProbeWorker."
  zh: 为节点上每个容器的每个探针各设一个 worker（pkg/kubelet/prober/prober_manager.go）。已写好：它会运行你的 ProbeWorker。
- en: The results of this pod's probes. Its workers begin with the first call.
  zh: 这个 Pod 的探针结果。第一次调用时，它的 worker 开始工作。
- en: A container that is being ended must not be restarted because it does not answer.
  zh: 正在结束的容器，不能因为没有回应而被重启。
- en: Asks the runtime about one pod (pkg/kubelet/kuberuntime/kuberuntime_manager.go, GetPodStatus). Given.
  zh: 向运行时询问一个 Pod 的情况（pkg/kubelet/kuberuntime/kuberuntime_manager.go，GetPodStatus）。已写好。
- en: What was listed may have been removed since.
  zh: 列表里有的东西，可能随后就被删除了。
- en: Why a running container is stopped.
  zh: 为什么要停止一个运行中的容器。
- en: What the kubelet does next with a pod. Containers to start are given by their index in the pod's lists.
  zh: kubelet 接下来对一个 Pod 做什么。要启动的容器用它在 Pod 列表中的下标表示。
- en: Stop everything, the sandbox too.
  zh: 全部停止，沙箱也停止。
- en: The newest sandbox there is; "" if there is none.
  zh: 现有沙箱中最新的一个；没有时为 ""。
- en: The number of the sandbox that the pod should have.
  zh: Pod 应当使用的沙箱的序号。
- en: The pod needs a new sandbox.
  zh: Pod 需要一个新沙箱。
- en: In words; "" if the sandbox is fine.
  zh: 用文字说明原因；沙箱正常时为 ""。
- en: Given. Whether the pod needs a new sandbox.
  zh: 已写好。Pod 是否需要新沙箱。
- en: Stage 2. Compares what is wanted with what is there.
  zh: 阶段 2。把期望的和现有的作比较。
- en: Statuses of init and regular containers together; undefined if nothing is known of them yet.
  zh: init 容器和普通容器的状态合在一起；还一无所知时为 undefined。
- en: Stage 6. Every container that is to run is ready.
  zh: 阶段 6。每个应当运行的容器都已就绪。
- en: "Stage 6. Services send traffic to the pod: its containers are ready, and so is everything else that was asked for."
  zh: 阶段 6。Service 会把流量发给这个 Pod：容器都已就绪，其他要求也都满足。
- en: Stage 6. All init containers have done their part.
  zh: 阶段 6。所有 init 容器都完成了任务。
- en: Given. The pod has a sandbox with a network, so that containers can be started in it.
  zh: 已写好。Pod 已有带网络的沙箱，可以在里面启动容器。
- en: Given. Names of containers without a status, and of those whose status is not good enough.
  zh: 已写好。没有状态的容器名，以及状态不合格的容器名。
- en: 'Given. `{ unready: ["app", "proxy"] }` becomes `containers with unready status: [app proxy]`.'
  zh: '已写好。`{ unready: ["app", "proxy"] }` 变成 `containers with unready status: [app proxy]`。'
- en: How much of something the node has left.
  zh: 节点上某种资源还剩多少。
- en: When it was measured, in ms.
  zh: 测量的时间，单位毫秒。
- en: "A pod with what it uses, by resource: `memory`, `ephemeral-storage`, `inodes`, `pids`. Without `usage` nothing is known of it."
  zh: 一个 Pod 及其各种资源的用量：`memory`、`ephemeral-storage`、`inodes`、`pids`。没有 `usage` 表示对它的用量一无所知。
- en: Stage 11. The thresholds below which the node has fallen.
  zh: 阶段 11。节点已经低于哪些阈值。
- en: Stage 11. Those that have been met for as long as their grace period.
  zh: 阶段 11。触发时间已达到各自宽限期的阈值。
- en: "@param observedAt since when each of them has been met, in ms"
  zh: "@param observedAt 每个阈值从什么时候起一直处于触发状态，单位毫秒"
- en: Stage 11. The pods in the order in which they would have to go.
  zh: 阶段 11。各 Pod 被驱逐的先后顺序。
- en: Given. How much more it uses than it requests. Inodes and processes cannot be requested.
  zh: 已写好。用量比 request 多出多少。inode 和进程数无法申请。
- en: What an image is called, and what follows from it. Given.
  zh: 镜像叫什么名字，由名字又能知道什么。已写好。
- en: "The image as it is asked for: a name without tag and digest means the tag `latest`. Undefined if it is not a name of an image."
  zh: 实际请求的镜像：名字里既没有标签也没有摘要时，标签就是 `latest`。不是合法的镜像名时为 undefined。
- en: 64 digits would be an image's id, which no registry knows.
  zh: 64 位十六进制数字会是镜像的 ID，镜像仓库不认识它。
- en: What the API server fills in where a container has no `imagePullPolicy`.
  zh: 容器没有写 `imagePullPolicy` 时，API Server 填入的值。
- en: "Sees to it that an image is on the node before a container is made of it (pkg/kubelet/images/image_manager.go). Given: look at how it uses `Backoff`, since containers that crash are treated much the same."
  zh: 确保在创建容器之前，镜像已经在节点上（pkg/kubelet/images/image_manager.go）。已写好：看看它如何使用 `Backoff`，反复崩溃的容器也是这样处理的。
- en: Told of everything that people see in the pod's events.
  zh: 人们在 Pod 事件里看到的一切都会告诉它。
- en: The first delay after a failed pull, and the longest, in ms.
  zh: 拉取失败之后最初的延迟和最长的延迟，单位毫秒。
- en: At most so many pulls a second, and so many at once; as many as you like if absent.
  zh: 每秒最多拉取几次，短时间内最多连续拉取几次；不提供则不限。
- en: Pulls the image if the container's pull policy asks for it. Throws a StartError if it cannot be had now.
  zh: 容器的拉取策略要求时就拉取镜像。现在拿不到镜像时抛出 StartError。
- en: Two failures have names of their own, with which the runtime's message begins.
  zh: 有两种失败有自己的名字，运行时的消息以该名字开头。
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
- en: The pod's containers may be started.
  zh: 可以启动 Pod 的普通容器了。
- en: An init container has failed for good, so the pod has.
  zh: 有一个 init 容器彻底失败了，整个 Pod 也就失败了。
- en: Indexes into the pod's `initContainers`, in ascending order.
  zh: Pod 的 `initContainers` 中的下标，按升序排列。
- en: An init container that runs on beside the pod's containers.
  zh: 与普通容器同时运行、不会退出的 init 容器。
- en: Stage 3. How far a pod has come with its init containers, and what has to be done for them.
  zh: 阶段 3。Pod 的 init 容器进行到哪一步了，还要对它们做什么。
- en: No pod is stopped for being unwanted before all of them have been heard.
  zh: 所有来源都有数据之前，不会因为没有来源需要某个 Pod 就停掉它。
- en: How often the runtime is looked at, in ms.
  zh: 多久查看一次运行时，单位毫秒。
- en: How long to wait before trying again to start a container that could not be started, in ms.
  zh: 没能启动的容器过多久再试，单位毫秒。
- en: "Stage 9. The kubelet itself: notices that something may have to be done for a pod, and does it."
  zh: 阶段 9。kubelet 本身：注意到某个 Pod 也许需要处理，然后处理它。
- en: Why containers could not be started the last time, by the pod's uid and their names.
  zh: 每个 Pod 的容器上一次没能启动的原因，按 Pod 的 uid 和容器名查。
- en: Stage 9. Looks at the runtime for ever.
  zh: 阶段 9。一直查看运行时。
- en: Stage 9. A source sends all the pods that it has now.
  zh: 阶段 9。一个来源给出它现在的全部 Pod。
- en: Something may have to be done for this pod.
  zh: 也许要对这个 Pod 做点什么。
- en: "One pass over one pod. It does not matter what woke it: it compares what is wanted with what is there."
  zh: 对一个 Pod 处理一遍。由什么唤醒的并不重要：它总是比较期望的和现有的。
- en: Stopping containers may take long, so what has been seen is reported first.
  zh: 停止容器可能要很久，所以先上报看到的情况。
- en: Stage 9. Decides what to do, and does it. Returns why containers could not be started; they are tried again later.
  zh: 阶段 9。决定做什么，然后去做。返回容器没能启动的原因；这些容器过后会再试。
- en: "The pod is being deleted, has run to its end, or was evicted: nothing of it is started again."
  zh: Pod 正在被删除、已经运行完毕，或者被驱逐了：它的任何容器都不会再启动。
- en: Stage 9. No source wants the pod any more; this is certain only once all of them have been heard.
  zh: 阶段 9。已经没有来源需要这个 Pod；要等所有来源都有数据，才能确定。
- en: How far one container has come, as far as the phase is concerned.
  zh: 就阶段（phase）而言，一个容器进行到哪一步了。
- en: "`stopped`: it has exited at least once, and does not run now."
  zh: "`stopped`：它至少退出过一次，现在没有运行。"
- en: "No container of the pod will ever be started again: it is being deleted, or was evicted."
  zh: Pod 的容器都不会再启动：它正在被删除，或者被驱逐了。
- en: A regular container has been started in the current sandbox.
  zh: 当前沙箱里已经启动过一个普通容器。
- en: Stage 5. The pod's phase, from the statuses of all its containers.
  zh: 阶段 5。根据所有容器的状态得出 Pod 的 phase。
- en: Given. What a container's status means here.
  zh: 已写好。一个容器的状态在这里意味着什么。
- en: A pod's phase with what is said about it.
  zh: Pod 的 phase，以及对它的说明。
- en: Stage 5. What is published, after the phase that follows from the containers now, the one published last and the one that the API server has.
  zh: 阶段 5。综合三者决定发布什么：现在的容器得出的 phase、上一次发布的 phase，以及 API Server 上的 phase。
- en: These phases are final.
  zh: 这两种 phase 是终态。
- en: Something has happened to a container, or to a sandbox, which counts as one here.
  zh: 容器发生了变化，或者沙箱发生了变化；在这里沙箱也算容器。
- en: The uid of the pod to which it belongs.
  zh: 所属 Pod 的 uid。
- en: What was in the last list, by id.
  zh: 上一次列表里的内容，按 ID 查。
- en: "Stage 9. The pod lifecycle event generator: notices what happens in the runtime by comparing one list with the next."
  zh: 阶段 9。Pod 生命周期事件生成器（PLEG）：比较前后两次列表，得知运行时里发生了什么。
- en: Called once a second. Returns what has happened since the last time.
  zh: 每秒调用一次。返回自上次以来发生的事。
- en: The uids of all pods of which the runtime had something the last time.
  zh: 上一次在运行时里还有东西的所有 Pod 的 uid。
- en: Given. What the runtime has now. If it does not answer, nothing is known to have changed.
  zh: 已写好。运行时里现在有什么。运行时没有响应时，视为没有变化。
- en: What has changed about one pod.
  zh: 一个 Pod 发生了什么变化。
- en: "- ADD: it is new."
  zh: "- ADD：它是新来的。"
- en: "- UPDATE: something else is wanted of it."
  zh: "- UPDATE：对它的要求变了。"
- en: "- DELETE: it is being deleted, and has to stop gracefully."
  zh: "- DELETE：它正在被删除，要优雅终止。"
- en: "- REMOVE: its source no longer has it."
  zh: "- REMOVE：来源里不再有它。"
- en: "- RECONCILE: only its status has changed."
  zh: "- RECONCILE：只有它的状态变了。"
- en: Stage 8. The pods that are wanted on this node, from all sources.
  zh: 阶段 8。这个节点上应当有的 Pod，汇集自所有来源。
- en: A source sends all the pods that it has now. Returns what has changed.
  zh: 一个来源给出它现在的全部 Pod。返回由此产生的变化。
- en: The pods of all sources.
  zh: 所有来源的 Pod。
- en: "Given. What people and controllers want of a pod: everything but its status."
  zh: 已写好。人和控制器对 Pod 的要求：除状态以外的全部内容。
- en: A pass in which the runtime has refused something is repeated after so many ms.
  zh: 运行时拒绝了某个操作时，这一遍处理过多少毫秒重来。
- en: Sees to it that a pod is only ever worked on by one pass at a time, while different pods do not wait for each other (pkg/kubelet/pod_workers.go). Given.
  zh: 确保同一时间只有一遍处理在操作同一个 Pod，而不同的 Pod 不必互相等待（pkg/kubelet/pod_workers.go）。已写好。
- en: "Something may have to be done for the pod. If a pass is under way, another one follows: it may have looked too early."
  zh: 也许要对这个 Pod 做点什么。如果正在处理，处理完会再来一遍：它查看得可能太早了。
- en: Where the probes leave their verdicts, and where everybody else reads them (pkg/kubelet/prober/results). Given.
  zh: 探针把结论放在这里，其他部件也从这里读取（pkg/kubelet/prober/results）。已写好。
- en: The latest result of one type of probe, for each container id.
  zh: 某一类探针的最新结果，按容器 ID 查。
- en: "@param onChange told of each result that is new or another than before"
  zh: "@param onChange 每当有新结果，或者结果与之前不同，就会通知它"
- en: "Undefined: there is no such probe, or it has not run yet."
  zh: undefined：没有这个探针，或者它还没有运行过。
- en: A pod's status names the runtime before the id, as in `containerd://e4f89b420da6`; the runtime itself does not.
  zh: Pod 的状态在容器 ID 前写明运行时，例如 `containerd://e4f89b420da6`；运行时自己不这样写。
- en: The results of all probes on a node.
  zh: 节点上所有探针的结果。
- en: The pod's status as the kubelet last worked it out; undefined if there is none yet.
  zh: kubelet 上一次得出的 Pod 状态；还没有时为 undefined。
- en: Asks the container itself.
  zh: 询问容器本身。
- en: Stage 4. One probe of one container, through all of the container's restarts.
  zh: 阶段 4。一个容器的一个探针，容器重启多少次都是它。
- en: No more probes until the container has been replaced.
  zh: 在容器被替换之前不再探测。
- en: How many times in a row the container has given the same answer.
  zh: 容器连续给出同一个回答的次数。
- en: Called once a period. Returns whether to go on.
  zh: 每个周期调用一次。返回是否继续。
- en: Withdraws the result.
  zh: 撤回结果。
- en: Whether the container has not run for `initialDelaySeconds` yet.
  zh: 容器运行的时间是否还不到 `initialDelaySeconds`。
- en: The status of the container of that name.
  zh: 该名字的容器的状态。
- en: A container's own policy comes before the pod's.
  zh: 容器自己的策略优先于 Pod 的策略。
- en: Whether one of the container's rules restarts it after this exit code.
  zh: 容器的规则中，是否有一条要求在这个退出码之后重启它。
- en: Stage 1. Whether a container that has exited with this code is started again.
  zh: 阶段 1。以这个退出码退出的容器是否要再次启动。
- en: Stage 1. Whether the container has to be started, for the first time or again.
  zh: 阶段 1。容器是否需要启动，无论是第一次还是再次。
- en: Stage 1. Makes containers that keep exiting wait longer and longer.
  zh: 阶段 1。让反复退出的容器等待得越来越久。
- en: "Asked right before a container is started. 0: start it now. Otherwise it is not started, and this is the delay in force."
  zh: 在容器即将启动时询问。0：现在就启动。否则不启动，返回值是当前生效的延迟。
- en: "@param finishedAt when the last container of that name exited, in ms; undefined if there was none"
  zh: "@param finishedAt 同名的上一个容器退出的时间，单位毫秒；没有时为 undefined"
- en: What the container runtime reports about one pod. The pod's manifest says what is wanted, this is what is there (pkg/kubelet/container/runtime.go, PodStatus). Given.
  zh: 容器运行时对一个 Pod 的报告。Pod 的清单说明期望什么，这里说明现在有什么（pkg/kubelet/container/runtime.go，PodStatus）。已写好。
- en: "A pod's sandbox: its network, and a place for its containers."
  zh: Pod 的沙箱：它的网络，以及放置容器的地方。
- en: The pod's address; "" while there is none.
  zh: Pod 的地址；还没有时为 ""。
- en: "Whether it uses the node's own network, as pods with `hostNetwork: true` do."
  zh: "它是否使用节点自己的网络，写了 `hostNetwork: true` 的 Pod 就是这样。"
- en: "One container. A container that has ended is never started again: a restart makes a new one of the same name."
  zh: 一个容器。结束了的容器不会再次启动：重启就是用同样的名字新建一个。
- en: The sandbox in which it was created.
  zh: 创建它时所在的沙箱。
- en: "`unknown`: the runtime cannot tell whether it still runs."
  zh: "`unknown`：运行时不知道它是否还在运行。"
- en: Of a container that has exited; 0 means success.
  zh: 已退出容器的退出码；0 表示成功。
- en: The image in the manifest from which it was created.
  zh: 创建它时清单里写的镜像。
- en: The id of that image.
  zh: 那个镜像的 ID。
- en: How many containers of this name the pod had before.
  zh: Pod 之前有过几个同名的容器。
- en: In ms; 0 until it has happened.
  zh: 单位毫秒；还没有发生时为 0。
- en: Newest first.
  zh: 最新的排在最前。
- en: The newest container of that name, also if its sandbox is gone.
  zh: 该名字的容器中最新的一个，即使它的沙箱已经不在了。
- en: The newest container of that name in the sandbox that the pod has now.
  zh: Pod 现在的沙箱里，该名字的容器中最新的一个。
- en: Why a container could not be started. While it waits, people read `reason` and `message` in its status. Given.
  zh: 容器没能启动的原因。等待期间，人们在它的状态里读到 `reason` 和 `message`。已写好。
- en: "`CrashLoopBackOff`, `ErrImagePull`, `ImagePullBackOff` …"
  zh: "`CrashLoopBackOff`、`ErrImagePull`、`ImagePullBackOff` 等。"
- en: "@param delay in ms"
  zh: "@param delay 单位毫秒"
- en: back-off $1 restarting failed container=$2 pod=$3
  zh: Pod $3 的容器 $2 运行失败，退避 $1 后再重启
  keep: true
- en: "Pods that nobody has to ask the API server for: their manifests lie in a folder on the node, or at a URL. The control plane itself is started like this (pkg/kubelet/config/common.go, pkg/kubelet/pod/mirror_client.go). Given."
  zh: 不需要经过 API Server 的 Pod：它们的清单放在节点的一个目录里，或者在某个 URL 上。控制平面自己就是这样启动的（pkg/kubelet/config/common.go，pkg/kubelet/pod/mirror_client.go）。已写好。
- en: Where the kubelet learns which pods to run.
  zh: kubelet 从哪里得知要运行哪些 Pod。
- en: It did not come from the API server.
  zh: 它不是从 API Server 来的。
- en: "It is there to be looked at: an object in the API that shows a static pod. The kubelet must not run it as well."
  zh: 它只是供人查看的：API 里的一个对象，用来展示某个静态 Pod。kubelet 不能把它也运行起来。
- en: "The pod that a manifest from a file or URL describes. Its name ends with the node's, so that every node can have one. Its uid follows from the manifest: with every change it is another pod."
  zh: 文件或 URL 上的清单所描述的 Pod。它的名字以节点名结尾，这样每个节点都可以有一个。它的 uid 由清单算出：每改一次清单，就是另一个 Pod。
- en: What the kubelet creates in the API for a static pod.
  zh: kubelet 为静态 Pod 在 API 里创建的对象。
- en: Whether `mirror` shows this static pod as it is now.
  zh: "`mirror` 展示的是否就是这个静态 Pod 现在的样子。"
- en: 32 hexadecimal digits that differ for different values.
  zh: 32 位十六进制数字，值不同，数字就不同。
- en: The API server's pods in one namespace.
  zh: API Server 上一个命名空间里的 Pod。
- en: "All is over: the object in the API may go."
  zh: 全部结束：API 里的对象可以删除了。
- en: A write that failed is repeated after so many ms.
  zh: 写入失败后，过多少毫秒重来。
- en: How often it makes sure that a static pod still has its mirror, in ms.
  zh: 多久确认一次静态 Pod 的镜像 Pod 还在，单位毫秒。
- en: "Tells the API server how the pods are (pkg/kubelet/status/status_manager.go). Given. The kubelet never waits for it: pods run on while the API server is away, and it hears of everything later."
  zh: 把 Pod 的情况告诉 API Server（pkg/kubelet/status/status_manager.go）。已写好。kubelet 从不等待它：API Server 不在时 Pod 照常运行，之后 API Server 会得知一切。
- en: Static pods whose mirror will be checked.
  zh: 会检查其镜像 Pod 的静态 Pod。
- en: The status as the kubelet last worked it out; after a start of the kubelet, as the API server has it.
  zh: kubelet 上一次得出的状态；kubelet 刚启动时，则是 API Server 上的状态。
- en: Takes a pod as the API server has it. If somebody else has written there whether it is ready, the kubelet says it again.
  zh: 传入 API Server 上的 Pod。如果它是否就绪被别人改写过，kubelet 会重新上报。
- en: Nothing of the pod runs any more. If somebody has deleted it, its object now disappears.
  zh: 这个 Pod 已经没有任何东西在运行。如果有人删除了它，它的对象现在就会消失。
- en: The pod as it was last reported, also if its source does not have it any more.
  zh: 上一次上报时的 Pod，即使它的来源里已经没有它。
- en: No trace of the pod is left on the node. A static pod's mirror goes with it.
  zh: 节点上不再有这个 Pod 的痕迹。静态 Pod 的镜像 Pod 也一起删除。
- en: Another pod of the same name is none of this one's business.
  zh: 同名的另一个 Pod 与这个 Pod 无关。
- en: What a node has to run pods with.
  zh: 节点运行 Pod 所需要的东西。
- en: Stage 7. Does what `computePodActions` has decided. Returns why containers could not be started, by their names.
  zh: 阶段 7。执行 `computePodActions` 的决定。返回容器没能启动的原因，按容器名查。
- en: Given. Stops the containers that the actions name.
  zh: 已写好。停止 actions 里列出的容器。
- en: "Stage 7. Creates and starts one container, unless it has to wait: then it throws a StartError."
  zh: 阶段 7。创建并启动一个容器；如果它还得等待，就抛出 StartError。
- en: Every container gets at least this long to exit by itself, in ms.
  zh: 每个容器至少有这么长时间自行退出，单位毫秒。
- en: Stage 10. How long a container may take to exit, in ms. What is here is enough until then.
  zh: 阶段 10。容器可以用多长时间来退出，单位毫秒。做到这一阶段之前，现有的代码够用。
- en: "Stage 10. Stops everything of a pod that runs, then its sandbox. What is here is enough until then: it stops all containers at once."
  zh: 阶段 10。停止 Pod 里所有还在运行的容器，再停止它的沙箱。做到这一阶段之前，现有的代码够用：它同时停止所有容器。
- en: Stage 10. Stops one container, and resolves when it has exited.
  zh: 阶段 10。停止一个容器，等它退出之后才 resolve。
- en: "@param turn resolves when the containers before it have exited"
  zh: "@param turn 排在它前面的容器都退出之后 resolve"
- en: The container's manifest.
  zh: 该容器的清单。
- en: "When a node counts as short of something: the kubelet's settings `evictionHard`, `evictionSoft` and so on (pkg/kubelet/eviction/helpers.go). Given."
  zh: 节点在什么情况下算资源紧张：kubelet 的 `evictionHard`、`evictionSoft` 等配置（pkg/kubelet/eviction/helpers.go）。已写好。
- en: What the kubelet measures.
  zh: kubelet 测量的内容。
- en: "An amount, or a fraction of the capacity: 0.1 is 10%."
  zh: 一个数量，或者总容量的一部分：0.1 就是 10%。
- en: It is met while less than `value` is left.
  zh: 剩余量小于 `value` 时触发。
- en: "How long it has to be met before a pod has to go, in ms; 0: at once (a hard threshold)."
  zh: 触发多久之后开始驱逐，单位毫秒；0 表示立即（硬阈值）。
- en: So much more than `value` has to be free again before the kubelet stops.
  zh: 除了 `value`，还要再空出这么多，kubelet 才会停手。
- en: What each signal is about, and which condition of the node it sets.
  zh: 每个信号关于什么，以及它会设置节点的哪个状况。
- en: 'Settings by signal: `{ "memory.available": "100Mi", "nodefs.available": "10%" }`.'
  zh: '按信号给出的配置：`{ "memory.available": "100Mi", "nodefs.available": "10%" }`。'
- en: Such as `1m30s`.
  zh: 例如 `1m30s`。
- en: With `pods` in it, all pods together are held to what the node allocates to them.
  zh: 包含 `pods` 时，所有 Pod 的总用量不得超过节点分配给它们的量。
- en: An amount in figures.
  zh: 具体的数量。
- en: Upstream keeps percentages in single precision, which decides when exactly that much is left.
  zh: 上游用单精度保存百分比；剩余量恰好等于阈值时，结果由此决定。
- en: What a kubelet does without any settings.
  zh: 没有任何配置时 kubelet 的做法。
- en: Throws an Error for settings that a kubelet would not start with.
  zh: 配置不合法、kubelet 会拒绝启动时，抛出 Error。
- en: "Undefined: 0% and 100% mean that there is no threshold."
  zh: undefined：0% 和 100% 表示没有阈值。
- en: '`"25.5%"` is 0.255.'
  zh: '`"25.5%"` 就是 0.255。'
- en: "Go's way to write a duration: `1m30s`."
  zh: Go 的时长写法：`1m30s`。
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
