# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Data that plugins store during one attempt to schedule one pod (framework/cycle_state.go).
  zh: 插件在一个 Pod 的一次调度期间保存的数据（framework/cycle_state.go）。
- en: The InterPodAffinity filter. Uses the pod counts to decide whether the pod can run on this node (plugins/interpodaffinity/filtering.go).
  zh: InterPodAffinity 的过滤逻辑：根据统计结果，判断 Pod 能否放到这个节点上（plugins/interpodaffinity/filtering.go）。
- en: Every term must match a pod in the node's domain. The first pod of a group with affinity to itself has no match yet, so it may start in any domain.
  zh: 每条规则都必须在节点所在的域里找到匹配的 Pod。一组相互亲和的 Pod 中，第一个还没有可匹配的对象，所以可以放到任意域。
- en: No term may match a pod in the node's domain. A node without the label is in no domain.
  zh: 任何规则都不能在节点所在的域里找到 Pod。没有该标签的节点不属于任何域。
- en: "Anti-affinity works both ways: an existing pod's terms can also reject the new pod."
  zh: 反亲和是双向的：已有 Pod 的规则也会排斥新 Pod。
- en: The nodes that passed, and why the others did not.
  zh: 通过过滤的节点，以及其他节点未通过的原因。
- en: Returns how many feasible nodes are enough. Below 100 nodes, all are needed. Otherwise, the percentage drops from 50% to 5% as the cluster grows, but the result is at least 100.
  zh: 返回找到多少个可行节点就可以停止。节点少于 100 个时要全部检查；否则比例随集群规模从 50% 降到 5%，但结果不少于 100 个。
- en: Finds feasible nodes for successive pods, rotating the starting point so that every node gets checked (findNodesThatPassFilters in pkg/scheduler/schedule_one.go).
  zh: 逐个为 Pod 查找节点，让每个节点都有机会被检查（pkg/scheduler/schedule_one.go 的 findNodesThatPassFilters）。
- en: Checks nodes, starting where the last search ended, until enough have passed. Throws on an Error status.
  zh: 从上次查找结束的位置开始检查节点，直到通过的足够多。遇到 Error 状态时抛出异常。
- en: A resource that is insufficient on the node.
  zh: 节点上不足的资源。
- en: The pod requests more than the whole node has, so preemption can't help.
  zh: Pod 请求的比整个节点的总量还多，抢占没有用。
- en: Checks whether the node has the resources that the pod requests (the filter in plugins/noderesources/fit.go).
  zh: 检查节点是否有 Pod 请求的资源（plugins/noderesources/fit.go 的过滤部分）。
- en: Stage 6. The resources to ignore.
  zh: 阶段 6：要忽略的资源。
- en: Stage 6. By default, no resource is ignored.
  zh: 阶段 6：默认不忽略任何资源。
- en: "Returns all insufficient resources: pods, cpu, memory, ephemeral storage, then the others. Skips resources that the pod doesn't request."
  zh: 所有不足的资源，依次为 pods、cpu、memory、ephemeral-storage 和其他。Pod 没有请求的资源不算不足。
- en: "Stage 5: every pod takes one place, even if it requests nothing."
  zh: 阶段 5：每个 Pod 都占一个名额，即使它什么都不请求。
- en: "Stage 6: ephemeral storage follows the same rule as CPU and memory."
  zh: 阶段 6：临时存储的规则与 CPU、内存相同。
- en: "Stage 6: most pods request no scalar resources."
  zh: 阶段 6：大多数 Pod 不请求标量资源。
- en: "Stage 6: a node has 0 of a scalar resource that it does not list."
  zh: 阶段 6：节点没有列出的标量资源按 0 计算。
- en: Explains why the pod fits on no node. This is the message that `kubectl describe pod` shows (FitError.Error in framework/types.go).
  zh: 说明为什么没有节点能放下 Pod，也就是 `kubectl describe pod` 显示的消息（framework/types.go 的 FitError.Error）。
- en: Nodes excluded by a PreFilterResult were never checked.
  zh: PreFilterResult 排除的节点，根本没有检查过。
- en: 'Sorted as strings, as in Kubernetes: "10 …" comes before "3 …".'
  zh: 与 Kubernetes 一样按字符串排序，所以“10 …”排在“3 …”前面。
- en: Compares UTF-16 code units, which matches Go's order for ASCII.
  zh: 按码元比较，对 ASCII 来说与 Go 的排序一致。
- en: Thrown when no node fits.
  zh: 没有节点放得下时抛出。
- en: Checks the pod's `nodeSelector` and node affinity (plugins/nodeaffinity). An administrator can set `addedAffinity`, which applies to all pods of the scheduler profile.
  zh: 检查 Pod 的 `nodeSelector` 和节点亲和（plugins/nodeaffinity）。管理员可以设置 `addedAffinity`，它对该 profile 的所有 Pod 生效。
- en: The helper takes a pod, so wrap the administrator's added affinity in a placeholder pod.
  zh: 辅助函数的参数是 Pod，所以把管理员添加的规则包装成一个占位的 Pod。
- en: Skips filtering if the pod has no requirements. If the pod selects nodes by name, as a DaemonSet's pods do, only those nodes are checked.
  zh: 没有硬性要求就不用过滤；如果 Pod 指定了节点名（例如 DaemonSet 的 Pod），只需检查这些节点。
- en: Terms are ORed, so a term that names no node could match any node.
  zh: 各条规则之间是“或”的关系：有一条没有指定节点名，就可能匹配任意节点。
- en: Returns the total weight of the preferred terms that match.
  zh: 所有匹配的偏好的权重之和。
- en: A score plugin and its weight in a scheduler profile.
  zh: 打分插件及其在调度器 profile 中的权重。
- en: The multiplier for the plugin's score of 0–100. At least 1.
  zh: 权重，不小于 1，决定 0–100 的分数占多大比重。
- en: Scores all nodes with each plugin, normalizes the scores to 0–100, and adds them up by weight. Skips plugins whose PreScore returned Skip (RunScorePlugins in framework/runtime).
  zh: 每个插件给所有节点打分，把分数归一化到 0–100，再加权累加。PreScore 返回 Skip 的插件不参与（framework/runtime 的 RunScorePlugins）。
- en: "Stage 8: normalizing compares the nodes, so it needs all of their scores at once."
  zh: 阶段 8：归一化要在节点之间比较，所以需要一次拿到所有节点的分数。
- en: "Stage 8: without valid scores, no node can be chosen."
  zh: 阶段 8：没有有效的分数，就无法选择节点。
- en: "Stage 8: a score out of range would outweigh the other plugins."
  zh: 阶段 8：超出范围的分数会压倒其他插件。
- en: "normalizing scores of $1: $2"
  zh: 归一化 $1 的分数时出错：$2
- en: plugin "$1" returns an invalid score $2, it should in the range of [$3, $4] after normalizing
  zh: 插件“$1”给出的分数 $2 不合法：归一化之后应在 [$3, $4] 之内
  keep: true
- en: Options for the scheduling algorithm.
  zh: 调度算法的选项。
- en: Breaks ties between nodes. This is the algorithm's only source of randomness.
  zh: 用于在同分的节点中随机选择，是算法中唯一的随机来源。
- en: The search stops once this percentage of the nodes has been found feasible. With 0, the percentage depends on the cluster's size.
  zh: 找到的可行节点达到节点总数的这个百分比，就停止查找。0 表示由集群规模决定。
- en: Chooses a node for each pod in turn (schedulePod in pkg/scheduler/schedule_one.go).
  zh: 逐个为 Pod 选择节点（pkg/scheduler/schedule_one.go 的 schedulePod）。
- en: The best node for the pod. Throws a {@link FitError} if there is none.
  zh: 最适合该 Pod 的节点。没有可行节点时抛出 {@link FitError}。
- en: Skip scoring if only one node is feasible.
  zh: 只有一个节点时不必打分。
- en: Scores the feasible nodes. Without score plugins, all get the same score.
  zh: 给通过过滤的节点打分；没有打分插件时，分数都相同。
- en: Returns the pod's nominated node (where preemption made room for it) if the pod fits there now.
  zh: 返回提名节点（抢占为该 Pod 腾出位置的节点），前提是 Pod 现在放得下。
- en: PreFilter rejected the pod, so its status applies to every node.
  zh: PreFilter 拒绝了 Pod，所以原因对每个节点都成立。
- en: no nodes available to schedule pods
  zh: 没有可用于调度 Pod 的节点
  keep: true
- en: A node and the sum of its scores.
  zh: 节点及其总分。
- en: Picks one of the highest-scoring nodes uniformly at random. The k-th tied node replaces the current choice with probability 1/k (reservoir sampling).
  zh: 从总分最高的节点中选出一个，概率相同：第 k 个以 1/k 的概率取代之前选中的（蓄水池抽样）。
- en: empty priorityList
  zh: 节点的打分列表为空
  keep: true
- en: The number of pods in each domain, for each constraint.
  zh: 每条约束下，各个域有多少个 Pod。
- en: "`counts[i]` maps each domain of constraint i to its number of matching pods."
  zh: "`counts[i]`：第 i 条约束统计的各个域，从标签取值到 Pod 数的映射。"
- en: Returns the lowest pod count of any domain, or 0 if there are fewer domains than `minDomains`.
  zh: 返回各个域中最少的 Pod 数；域的数量少于 `minDomains` 时返回 0。
- en: Keeps every domain within `maxSkew` pods of the domain with the fewest (plugins/podtopologyspread/filtering.go).
  zh: 任何一个域最多比 Pod 最少的域多 `maxSkew` 个（plugins/podtopologyspread/filtering.go）。
- en: Record empty domains too, because they set the minimum to 0.
  zh: 没有 Pod 的域也要记录，因为它会让最小值变成 0。
- en: The new pod raises its domain's count only if it matches the constraint's selector.
  zh: 新 Pod 只有符合这条约束的选择器，才会让所在域的计数加一。
- en: The scheduler calls `addPod` and `removePod` to try out a change to a node, as in preemption. They adjust the counts, so that `preFilter` does not have to run again.
  zh: 调度器试算节点上的变化（例如抢占）时，会调用 `addPod` 和 `removePod`。它们直接调整计数，这样就不必重新运行 `preFilter`。
- en: "PodTopologySpread: PreFilter did not run"
  zh: PodTopologySpread 的 PreFilter 还没有运行
- en: The number of pods in each topology domain, by node label key and then by value. A domain without pods has no entry.
  zh: 每个拓扑域的 Pod 数，先按节点标签的 key、再按取值查找。不包含没有 Pod 的域。
- en: Is the node in any domain that has pods, for any label key?
  zh: 节点所在的域（不论按哪个标签划分）里是否有 Pod。
- en: The locations of the pods that affect this pod's affinity. InterPodAffinity computes them once per scheduling cycle (preFilterState in interpodaffinity/filtering.go).
  zh: InterPodAffinity 在每个周期计算一次的结果：相关的 Pod 分布在哪里（interpodaffinity/filtering.go 的 preFilterState）。
- en: The pod that is being scheduled.
  zh: 要调度的 Pod。
- en: Pods that match **all** required affinity terms of the pod.
  zh: 符合该 Pod **全部**硬性亲和规则的 Pod。
- en: Pods that match a required anti-affinity term of the pod.
  zh: 符合该 Pod 任意一条硬性反亲和规则的 Pod。
- en: Pods with a required anti-affinity term that matches the pod.
  zh: 用硬性反亲和规则排斥该 Pod 的其他 Pod。
- en: Adds a pod on a node to the counts (or, with -1, subtracts it).
  zh: 计入节点上的一个 Pod（传入 -1 则减去）。
- en: Updates the counts for the existing pod's anti-affinity terms that match the incoming pod.
  zh: 统计已有 Pod 的哪些反亲和规则匹配待调度的 Pod。
- en: Updates the counts for the incoming pod's terms that match the existing pod.
  zh: 统计待调度 Pod 的哪些规则匹配已有的 Pod。
- en: Does the pod match every required affinity term of the pod that is being scheduled? False if there are no terms.
  zh: "`pod` 是否符合要调度的 Pod 的每一条硬性亲和规则？没有规则时返回 false。"
- en: Matches terms against pods. If a term has a namespace selector, this class looks up the labels of the pod's namespace.
  zh: 判断规则是否匹配 Pod；如果规则按标签选择命名空间，就查询 Pod 所在命名空间的标签。
- en: "Stage 13. The InterPodAffinity filter: can the pod run on this node, given the pods in the node's domains? affinity_counts.ts has already counted those pods, and explains the three counts. counts.podInfo contains the pod and its terms."
  zh: 阶段 13：InterPodAffinity 的过滤。已知相关 Pod 的分布，Pod 能否放到这个节点上？affinity_counts.ts 已经统计好，请先看那里三项统计的含义。counts.podInfo 是要调度的 Pod，包括它的规则。
- en: The nodes that passed, and the reasons why the others were rejected.
  zh: 通过过滤的节点，以及其他节点未通过的原因。
- en: Keyed by node name. Contains only nodes that were checked.
  zh: 按节点名查找，只包含检查过的节点。
- en: Stage 14. Returns how many feasible nodes are enough. If the percentage is 0, it is derived from the number of nodes.
  zh: 阶段 14：找到多少个可行节点就足够？百分比为 0 表示由节点数决定。
- en: Stage 14. Finds feasible nodes for successive pods, rotating the starting point so that every node gets checked.
  zh: 阶段 14：逐个为 Pod 查找节点，让每个节点都有机会被检查。
- en: Checks nodes, starting where the last search ended, until enough have passed.
  zh: 从上次查找结束的位置开始检查节点，直到通过的足够多。
- en: A resource that the node does not have enough of.
  zh: 节点上不足的一项资源。
- en: '"cpu", "memory", "ephemeral-storage", "nvidia.com/gpu" … or "pods".'
  zh: '"cpu"、"memory"、"ephemeral-storage"、"nvidia.com/gpu" 等，或者 "pods"。'
- en: '"Insufficient cpu" and so on; for pods it is "Too many pods".'
  zh: 例如 "Insufficient cpu"；Pod 数不足时则是 "Too many pods"。
- en: Evicting pods cannot fix this shortage.
  zh: 驱逐别的 Pod 也无法解决这项不足。
- en: Stage 4. Checks whether the node has enough resources left for the pod.
  zh: 阶段 4：节点剩余的资源够不够 Pod 使用？
- en: The scheduler calls this once per pod, before it checks any node. It adds up the pod's requests, and keeps them in the pod's state for filter.
  zh: 调度器在检查节点之前，对每个 Pod 调用一次。它算出 Pod 的总请求量，存入这个 Pod 的 state，供 filter 使用。
- en: Reports every insufficient resource. status.ts has helpers for creating the status.
  zh: 报告所有不足的资源。创建状态的辅助函数在 status.ts 里。
- en: "Stage 4. Returns the resources that are insufficient on the node: first cpu, then memory."
  zh: 阶段 4：返回节点上不足的资源，先 cpu，后 memory。
- en: Stage 5. The number of pods is checked before those two.
  zh: 阶段 5：在这两项之前检查 Pod 的数量。
- en: Stage 6. Ephemeral storage and the scalar resources are checked after them.
  zh: 阶段 6：在它们之后检查临时存储和标量资源。
- en: Stage 10. Explains why the pod fits on no node, as `kubectl describe pod` shows it. The message gives the number of nodes for each reason. See the instructions for the order.
  zh: 阶段 10：没有节点能放下 Pod 的原因，也就是 `kubectl describe pod` 显示的内容。每个原因怎样计数、怎样排序，见实验说明。
- en: Wraps a CycleState value that doesn't depend on the pods on the nodes. Such a value doesn't need to be copied when the state is cloned.
  zh: 包装存入调度周期状态的值。它与节点上有哪些 Pod 无关，所以克隆状态时不必复制。
- en: Does the node match the pod's `nodeSelector` and required node affinity? An invalid selector matches nothing.
  zh: 节点是否符合 Pod 的 `nodeSelector` 和硬性节点亲和？无法解析的规则不匹配任何节点。
- en: Stage 3. Scales the scores so that the highest becomes maxScore. With reverse, the highest becomes 0, and 0 becomes maxScore. Changes the `score` of each object in place. Scores must be integers.
  zh: 阶段 3：按比例换算分数，使最高分变成 maxScore。指定 reverse 时则相反：最高分变成 0，0 变成 maxScore。直接修改每一项的 `score`，结果必须是整数。
- en: For scoring, a container without a request counts as requesting these amounts (util/pod_resources.go).
  zh: 打分时，没有请求资源的容器按这个数量计算（util/pod_resources.go）。
- en: "A node's resource totals: a mutable {@link Resource}."
  zh: 节点上的资源总和，即可以累加的 {@link Resource}。
- en: Adds the requests of a pod. With -1 as `sign`, subtracts them.
  zh: 加上 Pod 请求的资源；`sign` 为 -1 时减去。
- en: "Converts quantities to base units, rounding up: millicores for CPU, and whole units for everything else."
  zh: 把资源列表换算成基本单位并向上取整：CPU 以毫核计，其他资源以整数单位计。
- en: Returns the pod's total requests. This is the sum of its containers or the peak during initialization (an init container plus the sidecars started before it), whichever is larger, plus overhead.
  zh: 返回整个 Pod 的请求量：取所有容器之和与初始化期间的峰值（某个 Init 容器加上先于它启动的 sidecar）中较大的，再加上 overhead。
- en: Like podResource, but uses default values for containers without a CPU or memory request.
  zh: 与 podResource 相同，但没有请求 CPU 或内存的容器按默认值计算。
- en: The amount of one resource.
  zh: 某一种资源的数量。
- en: Describes a resource that a node lacks, with a reason such as "Insufficient cpu".
  zh: 描述节点缺少的一种资源，原因形如 "Insufficient cpu"。
- en: The extended resources that the filter ignores, because a scheduler extender checks them. No stage needs this.
  zh: 过滤时忽略的扩展资源，它们由调度器的 Extender 检查。各个阶段都用不到。
- en: A resource's group is the part of its name before the slash.
  zh: 资源组是资源名中斜杠前面的部分。
- en: "Whether this is an extended resource, such as `vendor.com/device`: outside the Kubernetes domains, and without a quota prefix (v1helper.IsExtendedResourceName)."
  zh: 扩展资源，例如 `vendor.com/device`：域名不属于 Kubernetes，也不带配额前缀（v1helper.IsExtendedResourceName）。
- en: "Whether this is a scalar resource: an extended resource, huge pages or attachable volumes (util.IsScalarResourceName)."
  zh: 是否为标量资源，即扩展资源、大页内存或可挂载的卷（util.IsScalarResourceName）。
- en: A score plugin in a profile.
  zh: profile 中的打分插件。
- en: The multiplier for the plugin's score of 0 to 100. At least 1.
  zh: 权重，不小于 1，决定 0-100 的分数占多大比重。
- en: Stage 7. Returns each node's total, and each plugin's part in it. Stage 8 makes those parts comparable.
  zh: 阶段 7：返回每个节点的总分，以及各插件的贡献。阶段 8 让这些贡献可以相互比较。
- en: The lowest and highest score that a plugin may give after normalizing.
  zh: 打分插件归一化之后的最高分和最低分。
- en: Computes one score from a node's resources. The three lists are parallel. requested[i] is the node's total request for a resource, including the new pod. allocatable[i] is the amount the node has (skip the resource if it is 0). weights[i] is the resource's weight.
  zh: 根据节点的各种资源算出一个分数。三个列表一一对应：requested[i] 是把 Pod 放到节点上之后，该资源的已请求量；allocatable[i] 是节点拥有的总量（0 表示没有，应当跳过）；weights[i] 是该资源的权重。
- en: Stage 11. The emptier the node, the better.
  zh: 阶段 11：越空闲越好。
- en: Stage 11. The fuller the node, the better.
  zh: 阶段 11：越满越好。
- en: Stage 11. The more evenly the node's resources are used, the better.
  zh: 阶段 11：各种资源的占用比例越接近越好。
- en: A node with its total score.
  zh: 节点及其总分。
- en: Stage 9. Returns one of the nodes with the highest total, each equally likely. Use `random` as the only source of randomness.
  zh: 阶段 9：从总分最高的节点中选出一个，概率相同。随机数只能来自 `random`。
- en: Creates a status. To reject a node, `unschedulable("Insufficient cpu")` is easier to read.
  zh: 创建状态。表示拒绝时，写成 `unschedulable("Insufficient cpu")` 更易读。
- en: The pod does not fit on this node at the moment. Preempting pods may help.
  zh: 目前不能放到这个节点上，抢占 Pod 可能有用。
- en: The pod does not fit on this node, and preempting pods cannot change that.
  zh: 不能放到这个节点上，抢占哪些 Pod 都没有用。
- en: Returning nothing also means success.
  zh: 什么都不返回，也表示通过。
- en: Whether the pod was rejected, or has to wait for a component outside the scheduler. An Error is not a rejection.
  zh: Pod 是否被拒绝，包括必须等待外部条件的情况。Error 不算拒绝。
- en: Stages 1 to 3. Taints keep away pods that do not tolerate them.
  zh: 阶段 1 至 3：污点用来挡住不能容忍它的 Pod。
- en: Stage 1. May the pod run on this node?
  zh: 阶段 1：Pod 能否在这个节点上运行？
- en: Stage 2. Called once before the nodes are scored. It can store data in the state.
  zh: 阶段 2：打分之前调用，可以把数据存入 state。
- en: Stage 2. How much does this node object to the pod?
  zh: 阶段 2：这个节点有多不欢迎该 Pod？
- en: Stage 3. Makes the scores comparable with other plugins' scores.
  zh: 阶段 3：让分数可以与其他插件的分数比较。
- en: Stage 12. Spreads pods across domains. A domain is a set of nodes with the same value for a label. Each domain may be at most maxSkew pods above the domain with the fewest.
  zh: 阶段 12：节点标签的每个取值是一个域，让 Pod 分散到各个域：任何一个域最多比 Pod 最少的域多 maxSkew 个。
- en: The scheduler calls this once per pod, with all nodes, before it calls filter.
  zh: 调度器对每个 Pod 调用它一次，传入全部节点，之后才调用 filter。
- en: There are no constraints, so filter will not be called.
  zh: 没有约束，所以不会调用 filter。
- en: Stage 12. Count the matching pods of each domain here.
  zh: 阶段 12：在这里统计每个域里匹配的 Pod。
- en: One of a pod's topology spread constraints, in parsed form.
  zh: Pod 的一条拓扑分布约束（已解析）。
- en: Does the constraint count this pod?
  zh: 约束是否统计这个 Pod？
- en: Does the node count, according to nodeAffinityPolicy and nodeTaintsPolicy?
  zh: 按照 nodeAffinityPolicy 和 nodeTaintsPolicy，是否统计这个节点上的 Pod？
- en: The default constraints. They apply to pods that have none of their own and belong to a Service, ReplicaSet or StatefulSet (systemDefaultConstraints).
  zh: 集群的默认约束，用于自己没有设置约束，并且属于某个 Service、ReplicaSet 等对象的 Pod（systemDefaultConstraints）。
- en: Returns the pod's constraints with this `whenUnsatisfiable` action, or the defaults if it has no constraints at all (podtopologyspread/common.go).
  zh: 返回 `whenUnsatisfiable` 为指定值的约束；Pod 没有设置任何约束时，使用默认约束（podtopologyspread/common.go）。
- en: Does the node have the labels of all the constraints?
  zh: 节点是否带有这些约束用到的所有标签？
- en: Counts the pods that match the constraint's selector, are in the same namespace, and are not being deleted.
  zh: 统计同一命名空间里被约束的选择器选中、且没有正在删除的 Pod 数。
- en: Keeps pods away from nodes whose taints they do not tolerate (plugins/tainttoleration). NoSchedule and NoExecute rule the node out, and PreferNoSchedule lowers its score.
  zh: 让 Pod 远离带有它不能容忍的污点的节点（plugins/tainttoleration）。NoSchedule 和 NoExecute 排除该节点，PreferNoSchedule 降低它的得分。
- en: Since 1.35 and 1.34.2, the reason does not name the taint. It goes into the pod's status, whose readers may have no permission to read nodes.
  zh: 从 1.35 和 1.34.2 起，原因里不再写明是哪个污点。它会写进 Pod 的状态，而能读 Pod 的用户未必有权读取节点。
- en: Counts the PreferNoSchedule taints that the pod does not tolerate. Fewer are better, so {@link normalizeScore} reverses the scores.
  zh: 统计 Pod 不能容忍的 PreferNoSchedule 污点数。越少越好，所以 {@link normalizeScore} 会把分数反转。
- en: Scales the scores in place, so that the highest becomes `maxScore`, and rounds them down (plugins/helper/normalize_score.go). With `reverse`, the highest becomes 0, and a score of 0 becomes `maxScore`.
  zh: 原地按比例换算分数，使最高分变成 `maxScore`，结果向下取整（plugins/helper/normalize_score.go）。指定 `reverse` 时则相反：最高分变成 0，0 变成 `maxScore`。
- en: Computes one score from a node's resources. The three lists are parallel. `requested[i]` is the node's total request for a resource, including the new pod. `allocatable[i]` is the amount that the node has, and a resource is skipped if that is 0. `weights[i]` is the resource's weight.
  zh: 根据节点的各种资源算出一个分数。三个列表一一对应：`requested[i]` 是放上新 Pod 之后该资源的请求总量；`allocatable[i]` 是节点的可分配量，为 0 的资源不参与计算；`weights[i]` 是该资源的权重。
- en: Gives emptier nodes a higher score, which spreads the load (noderesources/least_allocated.go).
  zh: 节点越空，得分越高，从而分散负载（noderesources/least_allocated.go）。
- en: Gives fuller nodes a higher score, so that pods are packed together and other nodes stay empty (noderesources/most_allocated.go).
  zh: 节点越满，得分越高，从而把 Pod 集中放置，让其他节点空出来（noderesources/most_allocated.go）。
- en: Gives a node a higher score if similar fractions of its resources are requested, such as half of its CPU and half of its memory (`balancedResourceScore` in noderesources/balanced_allocation.go). It ignores the weights. The plugin calls it with and without the new pod, and scores the change.
  zh: 节点上各种资源的占用比例越接近，得分越高，例如 CPU 和内存都占了一半（noderesources/balanced_allocation.go 的 `balancedResourceScore`）。它不考虑权重。插件在放入新 Pod 前后各调用一次，按变化量打分。
- en: The standard deviation of two numbers is half their difference. For fewer numbers, it is 0.
  zh: 两个数的标准差是它们差值的一半；不足两个数时为 0。
