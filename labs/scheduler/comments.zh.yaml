# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "framework/cycle_state.go: what plugins remember during one attempt to schedule one pod."
  zh: framework/cycle_state.go：插件在一个 Pod 的一次调度期间保存的数据。
- en: "InterPodAffinity's filter, once the pods are counted: may the pod go to this node? (plugins/interpodaffinity/filtering.go)"
  zh: 统计好 Pod 之后，InterPodAffinity 的过滤：Pod 能否放到这个节点上？（plugins/interpodaffinity/filtering.go）
- en: Every term must find a pod in the node's domain. The first pod of a group that wants to be together finds none, and may start anywhere.
  zh: 每条规则都要在节点所在的域里找到 Pod。要求放在一起的一组 Pod，第一个找不到同伴，可以放到任意节点上。
- en: No term may find a pod in the node's domain. A node without the label is in no domain.
  zh: 任何规则都不能在节点所在的域里找到 Pod。没有该标签的节点不属于任何域。
- en: "Anti-affinity is mutual: a pod that is there already keeps others away too."
  zh: 反亲和是相互的：已在节点上的 Pod，也会排斥其他 Pod。
- en: The nodes that passed, and why the others did not.
  zh: 通过过滤的节点，以及其他节点未通过的原因。
- en: "How many feasible nodes are enough: all of fewer than 100; 50 % of 100 nodes, less of more, 5 % at least, and never fewer than 100."
  zh: 找到多少个可行节点就足够：节点少于 100 个时为全部；100 个节点时为 50%，节点越多比例越低，但不低于 5%，也不少于 100 个。
- en: Looks for nodes for one pod after the other, so that every node has its turn (findNodesThatPassFilters in pkg/scheduler/schedule_one.go).
  zh: 逐个为 Pod 查找节点，让每个节点都有机会被检查（pkg/scheduler/schedule_one.go 的 findNodesThatPassFilters）。
- en: Looks at nodes, from where the last search ended, until enough have passed. An Error status ends it with an exception.
  zh: 从上次查找结束的位置开始检查节点，直到通过的足够多。遇到 Error 状态时抛出异常。
- en: What is missing on a node.
  zh: 节点上不足的资源。
- en: "The pod asks for more than the whole node has: no preemption can help."
  zh: Pod 请求的比整个节点的总量还多，抢占没有用。
- en: "Extended resources that the filter does not look at: somebody else (an extender) does."
  zh: 过滤时忽略的扩展资源，由 Extender 检查。
- en: By the part of their names before the slash.
  zh: 按名称中斜杠前面的部分指定。
- en: "plugins/noderesources/fit.go, its filter: does the node have what the pod requests?"
  zh: plugins/noderesources/fit.go 的过滤部分：节点有没有 Pod 请求的资源？
- en: "All that is missing: pods, cpu, memory, ephemeral storage, then the others. What the pod does not request is never missing."
  zh: 所有不足的资源，依次为 pods、cpu、memory、ephemeral-storage 和其他。Pod 没有请求的资源不算不足。
- en: "Why no node took the pod, in upstream's words: what `kubectl describe pod` shows (FitError.Error in framework/types.go)."
  zh: 没有节点能放下 Pod 的原因，措辞与上游一致，也就是 `kubectl describe pod` 显示的内容（framework/types.go 的 FitError.Error）。
- en: Nodes that a PreFilterResult left out were never looked at.
  zh: PreFilterResult 排除的节点，根本没有检查过。
- en: 'Sorted as text, as upstream does: "10 …" comes before "3 …".'
  zh: 与上游一样按字符串排序，所以“10 …”排在“3 …”前面。
- en: By code units; the sort that Go has for ASCII.
  zh: 按码元比较，对 ASCII 来说与 Go 的排序一致。
- en: Thrown when no node fits.
  zh: 没有节点放得下时抛出。
- en: "plugins/nodeaffinity: the pod's `nodeSelector` and node affinity. `addedAffinity` is the administrator's, for all pods of the profile."
  zh: plugins/nodeaffinity：Pod 的 `nodeSelector` 和节点亲和。`addedAffinity` 由管理员设置，对该 profile 的所有 Pod 有效。
- en: "The helper asks what a pod requires: this pod requires what the administrator has added."
  zh: 辅助函数检查的是 Pod 的要求，所以用这个 Pod 来承载管理员添加的规则。
- en: Nothing to do without any requirement; and a pod that names its nodes (as a DaemonSet's do) is looked at there only.
  zh: 没有硬性要求就不用过滤；如果 Pod 指定了节点名（例如 DaemonSet 的 Pod），只需检查这些节点。
- en: "Terms are ORed: one that names no node may match any."
  zh: 各条规则之间是“或”的关系：有一条没有指定节点名，就可能匹配任意节点。
- en: The weights of all preferences that match, summed.
  zh: 所有匹配的偏好的权重之和。
- en: A score plugin of a profile.
  zh: profile 中的打分插件。
- en: 1 or more; how much its 0–100 count.
  zh: 权重，不小于 1，决定 0–100 的分数占多大比重。
- en: "RunScorePlugins of framework/runtime: each plugin scores all nodes, brings its scores to 0–100, and they are weighted and added up. Plugins whose PreScore said Skip are left out."
  zh: framework/runtime 的 RunScorePlugins：每个插件给所有节点打分，把分数归一化到 0–100，再加权累加。PreScore 返回 Skip 的插件不参与。
- en: "normalizing scores of $1: $2"
  zh: 归一化 $1 的分数时出错：$2
- en: plugin "$1" returns an invalid score $2, it should in the range of [$3, $4] after normalizing
  zh: 插件“$1”给出的分数 $2 不合法：归一化之后应在 [$3, $4] 之内
  keep: true
- en: What the algorithm needs besides.
  zh: 算法还需要的其他选项。
- en: Where ties are decided; the only chance in it.
  zh: 分数相同时靠它决定，此外没有随机因素。
- en: "How many percent of the nodes are enough, once they are found to be feasible. 0: it depends on the number of nodes."
  zh: 找到百分之多少的可行节点就足够。0 表示由节点数决定。
- en: Finds a node for one pod after the other (schedulePod in pkg/scheduler/schedule_one.go).
  zh: 逐个为 Pod 选择节点（pkg/scheduler/schedule_one.go 的 schedulePod）。
- en: The best node for the pod. Throws a {@link FitError} if there is none.
  zh: 最适合该 Pod 的节点。没有可行节点时抛出 {@link FitError}。
- en: A single node need not be scored.
  zh: 只有一个节点时不必打分。
- en: Scores the nodes that passed; without score plugins they are all alike.
  zh: 给通过过滤的节点打分；没有打分插件时，分数都相同。
- en: The node on which a preemption has made room for the pod, if the pod fits there now.
  zh: 抢占为该 Pod 腾出位置的节点，前提是 Pod 现在放得下。
- en: "PreFilter refused the pod: that is true of every node."
  zh: PreFilter 拒绝了 Pod，所以原因对每个节点都成立。
- en: no nodes available to schedule pods
  zh: 没有可用于调度 Pod 的节点
  keep: true
- en: A node with all its scores added up.
  zh: 节点及其总分。
- en: "One of the nodes with the highest total, each as likely as the other: the k-th of them takes the place with a chance of 1/k (reservoir sampling)."
  zh: 从总分最高的节点中选出一个，概率相同：第 k 个以 1/k 的概率取代之前选中的（蓄水池抽样）。
- en: empty priorityList
  zh: 节点的打分列表为空
  keep: true
- en: How many pods each domain has, constraint by constraint.
  zh: 每条约束下，各个域有多少个 Pod。
- en: "`counts[i]`: value of the topology key → pods, for the domains that constraint i counts."
  zh: "`counts[i]`：第 i 条约束统计的各个域，从标签取值到 Pod 数的映射。"
- en: The pods of the least used domain; 0 if there are fewer domains than the constraint wants.
  zh: Pod 最少的域有多少个 Pod；域的数量少于约束的要求时为 0。
- en: "plugins/podtopologyspread/filtering.go: no domain may get too far ahead of the least used one."
  zh: plugins/podtopologyspread/filtering.go：任何一个域都不能比 Pod 最少的域多出太多。
- en: "A domain without any pod has to be known as well: it is the least used one."
  zh: 没有 Pod 的域也要记录，因为它就是最少的。
- en: "PodTopologySpread: PreFilter did not run"
  zh: PodTopologySpread 的 PreFilter 还没有运行
- en: "The number of pods in each topology domain: key of a node label → value → pods. A domain without pods has no entry."
  zh: 每个拓扑域有多少个 Pod：从节点标签的 key，到标签的取值，再到 Pod 数。不包含没有 Pod 的域。
- en: Is the node in any domain that has pods, for any label key?
  zh: 节点是否在任何一个有 Pod 的域里，不论按哪个标签划分？
- en: "What InterPodAffinity calculates once per cycle: where are the pods that its rules refer to? (preFilterState in interpodaffinity/filtering.go)"
  zh: InterPodAffinity 在每个周期计算一次的结果：相关的 Pod 分布在哪里（interpodaffinity/filtering.go 的 preFilterState）。
- en: The pod that is being scheduled.
  zh: 要调度的 Pod。
- en: Pods that match **all** required affinity terms of the pod.
  zh: 符合该 Pod **全部**硬性亲和规则的 Pod。
- en: Pods that match a required anti-affinity term of the pod.
  zh: 符合该 Pod 任意一条硬性反亲和规则的 Pod。
- en: Pods with a required anti-affinity term that matches the pod.
  zh: 其他 Pod，它们有硬性反亲和规则匹配该 Pod。
- en: Adds a pod on a node to the counts (or, with -1, subtracts it).
  zh: 计入节点上的一个 Pod（传入 -1 则减去）。
- en: The terms of the other pod that match ours.
  zh: 统计另一个 Pod 的规则中，匹配要调度的 Pod 的那些。
- en: The terms of our pod that match the other one.
  zh: 统计要调度的 Pod 的规则中，匹配另一个 Pod 的那些。
- en: Does the pod match every required affinity term of the pod that is being scheduled? False if there are no terms.
  zh: "`pod` 是否符合要调度的 Pod 的每一条硬性亲和规则？没有规则时返回 false。"
- en: Matches terms against pods. If a term selects namespaces, it looks up the labels of the pod's namespace.
  zh: 判断规则是否匹配 Pod；如果规则按标签选择命名空间，就查询 Pod 所在命名空间的标签。
- en: "Stage 6. The filter of InterPodAffinity: may the pod run on this node, given the pods in its domains? affinity_counts.ts has already counted them; read there what the three counts mean. counts.podInfo contains the pod and its terms."
  zh: 阶段 6：InterPodAffinity 的过滤。已知相关 Pod 的分布，Pod 能否放到这个节点上？affinity_counts.ts 已经统计好，请先看那里三项统计的含义。counts.podInfo 是要调度的 Pod，包括它的规则。
- en: The nodes that passed, and the reasons for the others.
  zh: 通过过滤的节点，以及其他节点未通过的原因。
- en: By name, only for nodes that were checked.
  zh: 按节点名查找，只包含检查过的节点。
- en: Stage 7. How many feasible nodes are enough? With 0 percent, the number of nodes decides.
  zh: 阶段 7：找到多少个可行节点就足够？百分比为 0 表示由节点数决定。
- en: Stage 7. Searches nodes for one pod after another, so that every node gets its turn.
  zh: 阶段 7：逐个为 Pod 查找节点，让每个节点都有机会被检查。
- en: Checks nodes, starting where the last search ended, until enough have passed.
  zh: 从上次查找结束的位置开始检查节点，直到通过的足够多。
- en: A resource that the node does not have enough of.
  zh: 节点上不足的一项资源。
- en: '"cpu", "memory", "ephemeral-storage", "nvidia.com/gpu" … or "pods".'
  zh: '"cpu"、"memory"、"ephemeral-storage"、"nvidia.com/gpu" 等，或者 "pods"。'
- en: '"Insufficient cpu" and so on; for pods it is "Too many pods".'
  zh: '"Insufficient cpu"；对于 pods 则是 "Too many pods"。'
- en: The pod requests more than the whole node has.
  zh: Pod 请求的比整个节点的总量还多。
- en: Stage 2. Does the node have enough for the pod?
  zh: 阶段 2：节点剩余的资源够不够 Pod 使用？
- en: Called once per pod, before any node is checked. podResource(pod) from resources.ts returns the request of the whole pod. Calculate it here, not once per node. To store a value in the state, use new Fixed(value), see fixed.ts.
  zh: 检查节点之前，对每个 Pod 调用一次。整个 Pod 的请求由 resources.ts 的 podResource(pod) 计算；请在这里算好，不要对每个节点重复计算。用 new Fixed(value) 把结果存入 state，见 fixed.ts。
- en: Reports everything that is missing. See status.ts for how to return it.
  zh: 返回所有不足的资源，写法见 status.ts。
- en: Everything that is missing, in the order pods, cpu, memory, ephemeral-storage, others.
  zh: 所有不足的资源，依次为 pods、cpu、memory、ephemeral-storage 和其他。
- en: Stage 7. The message that says why the pod fits on no node, as `kubectl describe pod` shows it. It counts how many nodes each reason applies to. See the instructions for the order.
  zh: 阶段 7：没有节点能放下 Pod 的原因，也就是 `kubectl describe pod` 显示的内容。每个原因怎样计数、怎样排序，见实验说明。
- en: Wraps a value for the cycle's state that does not depend on which pods are on the nodes. When the state is cloned, the value does not have to be copied.
  zh: 包装存入调度周期状态的值。它与节点上有哪些 Pod 无关，所以克隆状态时不必复制。
- en: Does the node match the pod's `nodeSelector` and required node affinity? An invalid selector matches nothing.
  zh: 节点是否符合 Pod 的 `nodeSelector` 和硬性节点亲和？无法解析的规则不匹配任何节点。
- en: Stage 3. Scales the scores so that the highest becomes maxScore. With reverse, the highest becomes 0, and 0 becomes maxScore. Changes the `score` of each object in place. Round down to whole numbers.
  zh: 阶段 3：按比例换算分数，使最高分变成 maxScore。指定 reverse 时则相反：最高分变成 0，0 变成 maxScore。直接修改每一项的 `score`，结果向下取整。
- en: For scores, a container without a request counts as if it requested this much (util/pod_resources.go).
  zh: 打分时，没有请求资源的容器按这个数量计算（util/pod_resources.go）。
- en: "The sums for a node: a {@link Resource} that you can add to."
  zh: 节点上的资源总和，即可以累加的 {@link Resource}。
- en: Adds the requests of a pod. With -1 as `sign`, subtracts them.
  zh: 加上 Pod 请求的资源；`sign` 为 -1 时减去。
- en: "A list of quantities in base units: CPU in thousandths, everything else in whole units, rounded up."
  zh: 把资源列表换算成基本单位：CPU 的单位是千分之一核，其他都是 1，向上取整。
- en: "The request of the whole pod: the larger of the sum of its containers, and of each init container with the sidecars started before it, plus overhead."
  zh: 整个 Pod 的请求：先算出所有容器之和，再算出每个 init 容器与先于它启动的 sidecar 之和，取其中最大的，加上 overhead。
- en: The same, with default values for containers without a CPU or memory request.
  zh: 同上，但没有请求 CPU 或内存的容器按默认值计算。
- en: The amount of one resource.
  zh: 某一种资源的数量。
- en: "An extended resource such as `vendor.com/device`: its domain is not one of Kubernetes', and it has no quota prefix (v1helper.IsExtendedResourceName)."
  zh: 扩展资源，例如 `vendor.com/device`：域名不属于 Kubernetes，也不带配额前缀（v1helper.IsExtendedResourceName）。
- en: "Resources that are counted by name: extended resources, huge pages and attachable volumes (util.IsScalarResourceName)."
  zh: 按名称计数的资源：扩展资源、大页内存、可挂载的卷（util.IsScalarResourceName）。
- en: A score plugin in a profile.
  zh: profile 中的打分插件。
- en: How much its scores of 0 to 100 count; 1 or more.
  zh: 权重，不小于 1，决定 0-100 的分数占多大比重。
- en: Stage 4. Each plugin scores all nodes. Normalize the scores, multiply them by the weight, and add them up. Keep the order of the nodes.
  zh: 阶段 4：每个插件给所有节点打分，然后归一化、加权、累加。结果按节点的顺序排列。
- en: The lowest and highest score of a plugin after normalizing.
  zh: 打分插件归一化之后的最高分和最低分。
- en: "Calculates one score from a node's resources. The three lists belong together: requested[i] is how much of a resource would be requested with the pod on the node, allocatable[i] is how much the node has (if it is 0, leave the resource out), and weights[i] is how much the resource counts."
  zh: 根据节点的各种资源算出一个分数。三个列表一一对应：requested[i] 是把 Pod 放到节点上之后，该资源的已请求量；allocatable[i] 是节点拥有的总量（0 表示没有，应当跳过）；weights[i] 是该资源的权重。
- en: Stage 3. The emptier the node, the better.
  zh: 阶段 3：越空闲越好。
- en: Stage 3. The fuller the node, the better.
  zh: 阶段 3：越满越好。
- en: Stage 3. The more even the shares of its resources, the better.
  zh: 阶段 3：各种资源的占用比例越接近越好。
- en: A node with its total score.
  zh: 节点及其总分。
- en: Stage 7. Returns one of the nodes with the highest total, each equally likely. Use only `random` for chance.
  zh: 阶段 7：从总分最高的节点中选出一个，概率相同。随机数只能来自 `random`。
- en: Creates a status. For refusals, `unschedulable("Insufficient cpu")` is easier to read.
  zh: 创建状态。表示拒绝时，写成 `unschedulable("Insufficient cpu")` 更易读。
- en: The pod does not fit on this node at the moment. Preempting pods may help.
  zh: 目前不能放到这个节点上，抢占 Pod 可能有用。
- en: The pod does not fit on this node, and preempting pods cannot change that.
  zh: 不能放到这个节点上，抢占哪些 Pod 都没有用。
- en: Returning nothing also means success.
  zh: 什么都不返回，也表示通过。
- en: Whether the pod was refused, or has to wait for something outside the scheduler. An Error is not a refusal.
  zh: Pod 是否被拒绝，包括必须等待外部条件的情况。Error 不算拒绝。
- en: Stages 1 and 3. Taints keep away pods that do not tolerate them. NoSchedule and NoExecute rule the node out, and PreferNoSchedule lowers its score. You can import findMatchingUntoleratedTaint from "@reconcile/api".
  zh: 阶段 1 和 3：污点让不能容忍它的 Pod 远离节点。NoSchedule 和 NoExecute 排除该节点，PreferNoSchedule 降低它的排名。可以从 "@reconcile/api" 导入 findMatchingUntoleratedTaint。
- en: Stage 1. The taints are in nodeInfo.node.spec?.taints.
  zh: 阶段 1：污点在 nodeInfo.node.spec?.taints 里。
- en: Stage 3. Called before the scores. It can store something in the state.
  zh: 阶段 3：打分之前调用，可以把数据存入 state。
- en: Stage 3. The number of PreferNoSchedule taints that the pod does not tolerate.
  zh: 阶段 3：Pod 不能容忍的 PreferNoSchedule 污点有多少个。
- en: Stage 3. Many taints are bad, but a high score is good.
  zh: 阶段 3：污点越多越差，而分数 100 表示最好。
- en: Stage 5. Spreads pods over the values of a node label, the domains. No domain may have more than maxSkew pods more than the one with the fewest.
  zh: 阶段 5：节点标签的每个取值是一个域，让 Pod 分散到各个域：任何一个域最多比 Pod 最少的域多 maxSkew 个。
- en: "For each constraint, counts the pods in every domain over all nodes, and stores the counts in the state. topology_spread_constraints.ts has what you need: hasAllTopologies, countPods, constraint.includes(nodeInfo)."
  zh: 统计所有节点，得出每条约束下各个域的 Pod 数，并存入 state。所需的函数在 topology_spread_constraints.ts 里：hasAllTopologies、countPods、constraint.includes(nodeInfo)。
- en: There are no constraints, so filter will not be called.
  zh: 没有约束，所以不会调用 filter。
- en: A constraint of a pod, prepared for use.
  zh: Pod 的一条约束，已经整理好。
- en: Does the constraint count this pod?
  zh: 约束是否统计这个 Pod？
- en: Does the node count, according to nodeAffinityPolicy and nodeTaintsPolicy?
  zh: 按照 nodeAffinityPolicy 和 nodeTaintsPolicy，是否统计这个节点上的 Pod？
- en: The default constraints, for pods without any that belong to a Service, ReplicaSet or StatefulSet (systemDefaultConstraints).
  zh: 集群的默认约束，用于自己没有设置约束，并且属于某个 Service、ReplicaSet 等对象的 Pod（systemDefaultConstraints）。
- en: The pod's constraints of one kind, or the defaults if it has none at all (podtopologyspread/common.go).
  zh: Pod 的某一类约束；任何约束都没有设置时，使用默认约束（podtopologyspread/common.go）。
- en: Does the node have the labels of all the constraints?
  zh: 节点是否带有这些约束用到的所有标签？
- en: "How many of these pods the constraint counts: those in the same namespace that its selector matches and that are not being deleted."
  zh: 约束统计到的 Pod 数：在同一命名空间、被选择器选中，并且不在删除过程中。
