# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The IDs of the devices that other claims hold.
  zh: 已被其他 claim 占用的设备的 ID。
- en: Combines stages 1 and 2. It returns an allocation for each claim of a pod, or undefined if they don't all fit on this node.
  zh: 把阶段 1 和阶段 2 组合起来：为 Pod 的每个 claim 返回一个分配结果；如果不能在这个节点上全部满足，返回 undefined。
- en: "request $1: device class $2 does not exist"
  zh: 请求 $1：DeviceClass $2 不存在
- en: request $1 asks for all devices, but a pool is being updated
  zh: 请求 $1 要求全部设备，但有资源池正在更新
- en: claim $1 asks for more than $2 devices
  zh: claim $1 请求的设备超过了 $2 个
- en: The rules of the open problem. All times are minutes since midnight.
  zh: 开放题的规则。所有时间都是从零点算起的分钟数。
- en: The GPUs that each team can expect while it has work for them. It is not a limit.
  zh: 每个团队只要有活可干，就应当能用上这么多块 GPU。它不是上限。
- en: A training job saves a checkpoint each time it has run for this long.
  zh: 训练作业每运行这么久，就保存一次检查点。
- en: A job that waits this long earns half of its points for waiting.
  zh: 作业等了这么久，它的等待分就只剩一半。
- en: Only training jobs can be preempted.
  zh: 只有训练作业可以被抢占。
- en: "A job is a gang: all its pods start together."
  zh: 一个作业就是一组 Pod，它们必须同时启动。
- en: A pod's GPUs must all be on one node.
  zh: 一个 Pod 的 GPU 必须都在同一个节点上。
- en: The owner's estimate of the whole running time. It is up to twice the real one, and never less.
  zh: 提交者估计的总运行时长。它不小于真实值，最多是真实值的两倍。
- en: The minutes of work in its last checkpoint. They are 0 unless it was preempted.
  zh: 最近一个检查点里保存了多少分钟的进度。没被抢占过就是 0。
- en: The time of its latest start.
  zh: 它最近一次启动的时间。
- en: The node of each pod.
  zh: 每个 Pod 所在的节点。
- en: The cluster at one moment. It is frozen, so copy an array before you sort or change it.
  zh: 集群在某一时刻的状态。它是冻结的，数组要先复制，才能排序或修改。
- en: The number of free GPUs on each node.
  zh: 每个节点上空闲的 GPU 数。
- en: In order of arrival.
  zh: 按到达顺序排列。
- en: "`start` and `preempt` are ids of jobs. `nodes` has the node of each pod."
  zh: "`start` 和 `preempt` 是作业的 id。`nodes` 是每个 Pod 所在的节点。"
- en: Puts each pod on the fullest node that has room for it, and subtracts its GPUs from `free`. If the whole job does not fit, it returns undefined and leaves `free` unchanged.
  zh: 把每个 Pod 放到放得下它的节点里最满的那个，并从 `free` 里扣掉它的 GPU。整个作业放不下时，返回 undefined，`free` 保持不变。
- en: Returns the devices that a pod on this node could use, whether or not they are free.
  zh: 返回这个节点上的 Pod 可能用到的设备，不论是否空闲。
- en: Tells whether the device passes the selectors of the class and of the request.
  zh: 判断设备能否通过 DeviceClass 和请求的选择器。
- en: Reserves room for the gang's waiting pods, and returns those that the scheduler should bind.
  zh: 为 gang 里等待中的 Pod 预留位置，返回调度器应当绑定的那些。
- en: This first attempt places one pod at a time, as kube-scheduler does. Run the tests to see how two jobs fare.
  zh: 这个初版和 kube-scheduler 一样，一次只调度一个 Pod。运行测试，看看两个作业的下场。
- en: Returns the IDs of the devices that are allocated to these claims.
  zh: 返回已分配给这些 claim 的设备的 ID。
- en: Remembers the scheduler's allocations until its cache shows them.
  zh: 记住调度器做过的分配，直到缓存里也能看到它们。
- en: The scheduler has chosen devices. `claim` is a copy of the cached claim, with the allocation.
  zh: 调度器已选定设备。`claim` 是缓存中 claim 的副本，带有分配结果。
- en: The allocation was written. `claim` is the API server's response.
  zh: 分配结果已写入。`claim` 是 API Server 的响应。
- en: The assumed allocation will not be written.
  zh: assume 过的分配不会写入了。
- en: Returns the best known version of each claim in the cache.
  zh: 对缓存里的每个 claim，返回已知的最新状态。
- en: This first attempt trusts the cache. Run the tests to see who gets the first GPU.
  zh: 这个初版完全相信缓存。运行测试，看看第一块 GPU 分给了谁。
- en: Returns the resource version as a number. Each write to an object raises it.
  zh: 以数字形式返回资源版本。对象每被写入一次，它就变大。
- en: Identifies a device in the whole cluster.
  zh: 在整个集群里唯一标识一个设备。
- en: A published device, together with its ID and its slice.
  zh: 驱动发布的一个设备，连同它的 ID 和所在的 slice。
- en: Evaluates a CEL selector. It throws if the expression reads an attribute that the device lacks.
  zh: 对一个 CEL 选择器求值。表达式读取了设备没有的属性时，抛出异常。
- en: Returns a string that is equal for equal values of an attribute, or undefined if the device lacks it.
  zh: 返回一个字符串，属性值相同则字符串相同；设备没有这个属性时返回 undefined。
- en: One request of a claim, prepared for the search.
  zh: claim 里的一个请求，已整理成便于搜索的形式。
- en: Tells whether the device passes the request's selectors. It may throw.
  zh: 判断设备能否通过这个请求的选择器。可能抛出异常。
- en: The constraints that cover this request. Demands that share a constraint have the same object.
  zh: 作用于这个请求的约束。共用一个约束的需求持有同一个对象。
- en: The gang's namespace and name.
  zh: gang 的命名空间和名字。
- en: The number of pods that the job needs before any of them can work.
  zh: 作业至少要有这么多 Pod，才能开始工作。
- en: Returns the gang that the pod's labels name, or undefined for an ordinary pod.
  zh: 返回 Pod 的标签所指明的 gang；普通 Pod 返回 undefined。
- en: Tells whether the pod has ended or is being deleted.
  zh: 判断 Pod 是否已经结束或正在被删除。
- en: Makes reservations in the scheduler's memory. Nothing is written to the API server.
  zh: 在调度器的内存里做预留，不向 API Server 写入任何东西。
- en: Reserves a node and devices for the pod. If it returns false or throws, it has reserved nothing.
  zh: 为 Pod 预留节点和设备。返回 false 或抛出异常时，什么也没有预留。
- en: Undoes a successful `reserve`.
  zh: 撤销一次成功的 `reserve`。
- en: "Decides which jobs start or are preempted now. It is called whenever a job arrives or finishes. This version is the first baseline: no job may start before an earlier one."
  zh: 决定现在启动或抢占哪些作业。每当有作业到达或结束，它就会被调用。这个版本就是第一条基线：任何作业都不能比先到的作业先启动。
- en: The objects of resource.k8s.io/v1, with the fields that this lab uses.
  zh: resource.k8s.io/v1 的对象，只包含本实验用到的字段。
- en: Exactly one field is set.
  zh: 恰好设置其中一个字段。
- en: The name is unique only within the pool.
  zh: 名字只在资源池内唯一。
- en: A driver's list of devices. It sets one of `nodeName`, `nodeSelector` and `allNodes`.
  zh: 驱动发布的设备清单。`nodeName`、`nodeSelector` 和 `allNodes` 三者设置其一。
- en: Settings for the driver, which the scheduler only copies.
  zh: 给驱动的配置，调度器只负责复制。
- en: The requests that it covers. An empty list means all requests of the claim.
  zh: 约束作用于哪些请求。空列表表示 claim 的全部请求。
- en: The nodes that can reach the devices.
  zh: 能够使用这些设备的节点。
- en: The pods that may use the devices.
  zh: 获准使用这些设备的 Pod。
- en: Returns the devices for each demand, in the demands' order, or undefined if no choice satisfies all.
  zh: 按需求的顺序返回每个需求得到的设备；不存在满足全部需求的组合时返回 undefined。
- en: A driver replaces a pool's slices one at a time, so old and new ones can exist together.
  zh: 驱动逐个替换资源池的 slice，所以新旧 slice 可能同时存在。
- en: The earlier choices all have the same value, so comparing with one of them is enough.
  zh: 先前的选择彼此一致，所以任取一个来比较即可。
- en: A depth-first search, like allocateOne in k8s.io/dynamic-resource-allocation/structured.
  zh: 深度优先搜索，对应 k8s.io/dynamic-resource-allocation/structured 里的 allocateOne。
- en: A demand takes its devices in the list's order, so that no set is tried twice.
  zh: 同一个需求按列表顺序取设备，这样同一个组合不会被试两次。
- en: An entry applies until the cached claim's resourceVersion reaches `until`.
  zh: 在缓存里的 claim 达到版本 `until` 之前，这条记录一直有效。
- en: An incomplete gang releases its reservations, so two gangs can never block each other.
  zh: 凑不齐的 gang 会释放预留的资源，所以两个 gang 不会互相卡住。
- en: "One of many good designs: teams may borrow idle GPUs, and lose them when the owner needs them. Kueue's cohorts work in a similar way. Inference goes first, and may preempt any small training job."
  zh: 好方案有很多，这是其中之一：团队可以借用空闲的 GPU，主人要用时再被收回。Kueue 的 cohort 也是类似的思路。推理作业最优先，可以抢占任何小型训练作业。
- en: The actions of one call, and the state of the cluster after them.
  zh: 一次调用里的动作，以及执行这些动作之后的集群状态。
- en: Starts the job if it fits, if necessary after preempting jobs that `mayPreempt` accepts.
  zh: 放得下就启动这个作业；必要时先抢占 `mayPreempt` 允许的作业。
- en: Makes room for the job's pods, one at a time. If any pod finds no room, nothing is preempted.
  zh: 逐个为 Pod 腾出位置。只要有一个 Pod 腾不出位置，就什么都不抢占。
- en: Returns the node on which making room for a pod loses the least work, and the jobs to preempt there.
  zh: 为一个 Pod 腾位置时损失最小的节点，以及要在那里抢占的作业。
- en: Builds the pools in one pass. A newer generation replaces what a pool has collected.
  zh: 一趟遍历建好所有资源池。遇到更新的一代，就丢掉这个池之前收集的设备。
- en: Without constraints, the problem is a bipartite matching, which augmenting paths solve in polynomial time.
  zh: 没有约束时，这是一个二分图匹配问题，用增广路径可以在多项式时间内解决。
- en: The demand takes a free device, or one whose holder can move to another.
  zh: 这个需求拿一个空闲设备，或者拿一个持有者可以改用其他设备的。
- en: Fixes a value for each constraint first. A constraint is then only one more filter.
  zh: 先为每个约束定下取值，约束就成了又一个过滤条件。
- en: "Keeps two layers above the cache, as Kubernetes does: allocations in flight, and written claims."
  zh: 和 Kubernetes 一样，在缓存之上维护两层：尚在途中的分配，以及已写入的 claim。
- en: Counts the failures that the gang can afford, and stops as soon as it has had too many.
  zh: 算出 gang 承受得起几次失败，一旦超出就立即停止。
- en: The first two nodes are kept for pods that need a whole node.
  zh: 前两个节点留给要占满整个节点的 Pod。
- en: A design that never preempts, and so loses no work. It divides the cluster into node pools, and keeps a few GPUs free for inference at the busy hours. The price is idle GPUs.
  zh: 这个方案从不抢占，所以不会白算。它把集群分成节点池，并在高峰时段给推理作业留出几块 GPU。代价是有 GPU 闲置。
