# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Combines your decisions for one sync. For each ordinal in `create`, the controller then calls `ensureClaims`, and creates the pod from `revisionFor` and `withIdentity`.
  zh: 把你的各项决策合成一次同步。之后，控制器对 `create` 里的每个序号调用 `ensureClaims`，再用 `revisionFor` 和 `withIdentity` 创建 Pod。
- en: Creates the claims that this ordinal lacks. The controller creates the pod only if this resolves (pkg/controller/statefulset/stateful_pod_control.go).
  zh: 创建这个序号还缺少的 PVC。只有它成功返回，控制器才会创建 Pod（pkg/controller/statefulset/stateful_pod_control.go）。
- en: The claims in the StatefulSet's namespace. Each call is a request to the API server.
  zh: StatefulSet 所在命名空间里的 PVC。每次调用都是一个发往 API Server 的请求。
- en: Rejects with a NotFound error if the claim does not exist.
  zh: PVC 不存在时，抛出 NotFound 错误。
- en: Rejects with an AlreadyExists error if the name is taken.
  zh: 名字已被占用时，抛出 AlreadyExists 错误。
- en: The pod garbage collector's requests to the API server.
  zh: Pod 垃圾回收器发往 API Server 的请求。
- en: Bypasses the cache. Rejects with a NotFound error if the node does not exist.
  zh: 不经过缓存。节点不存在时，抛出 NotFound 错误。
- en: "With `gracePeriodSeconds: 0`, removes the object without waiting for its kubelet. Rejects with a NotFound error if no pod has the name, and with a Conflict error if `preconditions` fail."
  zh: "传入 `gracePeriodSeconds: 0` 时，不等 kubelet 确认就移除对象。没有这个名字的 Pod 时抛出 NotFound 错误，不满足 `preconditions` 时抛出 Conflict 错误。"
- en: Force-deletes the pods whose kubelet will never confirm that they have stopped.
  zh: 有些 Pod 永远等不到 kubelet 确认它们已停止，这个类负责强制删除它们。
- en: Runs one round. `pods` and `nodes` come from caches, and `now` is in ms.
  zh: 执行一轮回收。`pods` 和 `nodes` 来自缓存，`now` 的单位是 ms。
- en: This first attempt restores service quickly. Run the tests to see what it does to the data.
  zh: 这个初版能很快恢复服务。运行测试，看看它对数据做了什么。
- en: Returns the number after the last hyphen of the pod's name, or -1 if there is none.
  zh: 返回 Pod 名字里最后一个连字符之后的数字；没有则返回 -1。
- en: Tells whether the pod's name is the StatefulSet's name, a hyphen and an ordinal.
  zh: 判断 Pod 的名字是否由 StatefulSet 的名字、连字符和序号组成。
- en: Returns the name of the claim that this ordinal gets from one of the claim templates.
  zh: 返回这个序号根据某个 PVC 模板得到的 PVC 的名字。
- en: Returns a copy of `pod`, which was made from the pod template, with this ordinal's name, labels, DNS name and claims (pkg/controller/statefulset/stateful_set_utils.go).
  zh: "`pod` 由 Pod 模板生成。返回它的一份拷贝，带上这个序号的名字、标签、DNS 名称和 PVC（pkg/controller/statefulset/stateful_set_utils.go）。"
- en: The label with a pod's own name, which lets a Service select that one pod.
  zh: 记录 Pod 自身名字的标签，Service 可以用它只选中这一个 Pod。
- en: The label with a pod's ordinal.
  zh: 记录 Pod 序号的标签。
- en: The label with the name of the revision that a pod was created from.
  zh: 记录 Pod 由哪个版本创建的标签。
- en: The taint with which an administrator declares that a node is shut down.
  zh: 管理员用这个污点宣告节点已经关机。
- en: The largest number of pods that one step creates.
  zh: 一步最多创建的 Pod 数量。
- en: The time for which a node must be missing before its pods are deleted, in ms.
  zh: 观察期：节点缺失这么久之后，才删除它的 Pod，单位 ms。
- en: The requests that a StatefulSet needs now. An empty step means waiting.
  zh: StatefulSet 此刻需要发出的请求。两个列表都为空表示等待。
- en: The ordinals that get a new pod.
  zh: 需要创建 Pod 的序号。
- en: The pods to delete gracefully.
  zh: 需要优雅删除的 Pod。
- en: The names of two versions of the pod template. They are equal unless an update is under way.
  zh: Pod 模板两个版本的名字。没有更新在进行时，两者相同。
- en: The version that all pods had when the last update finished.
  zh: 上一次更新完成时，所有 Pod 的版本。
- en: The version in the StatefulSet's spec.
  zh: StatefulSet 的 spec 里的版本。
- en: Tells whether a pod runs and has been ready for `minReadySeconds`. It may be terminating.
  zh: 判断 Pod 是否正在运行，且就绪已满 `minReadySeconds`。正在终止的 Pod 也可能满足。
- en: Tells whether the object's deletion was requested. A terminating pod may still be running.
  zh: 判断对象是否已被请求删除。正在终止的 Pod 可能仍在运行。
- en: Tells whether all of the pod's containers have stopped, and will not be restarted.
  zh: 判断 Pod 的容器是否已全部停止，且不会再重启。
- en: Tells whether the policy is `OrderedReady`, which is the default, and not `Parallel`.
  zh: 判断策略是否为默认的 `OrderedReady`，而不是 `Parallel`。
- en: "Returns the wanted ordinals: from `start` up to, but not including, `end`."
  zh: 返回期望的序号范围：从 `start` 到 `end`，不含 `end`。
- en: Returns the next step toward one pod for each wanted ordinal, and no others (pkg/controller/statefulset/stateful_set_control.go). The pods are in no particular order.
  zh: 返回下一步，目标是每个期望序号恰有一个 Pod，且没有多余的 Pod（pkg/controller/statefulset/stateful_set_control.go）。传入的 Pod 没有固定顺序。
- en: Returns the revision from which a new pod with this ordinal is created.
  zh: 返回这个序号的新 Pod 应当使用的版本。
- en: Returns the pod to delete now, so that `scale` replaces it with an updated one, or undefined (pkg/controller/statefulset/stateful_set_control.go).
  zh: 返回此刻要删除的 Pod，之后 `scale` 会用新版本重建它；没有则返回 undefined（pkg/controller/statefulset/stateful_set_control.go）。
- en: The API server refuses a second pod with this name, so the name works as a lock.
  zh: API Server 不接受第二个同名的 Pod，所以名字起到了锁的作用。
- en: A new pod could never start with a claim that is being deleted. Once the claim is gone, a later attempt creates it again.
  zh: 新 Pod 用这个 PVC 永远无法启动。之后重试时它已经消失，届时再重新创建。
- en: A pod holds its ordinal until its object is gone, however long it has been terminating.
  zh: 只要对象还在，Pod 就一直占着序号，不管它已经终止了多久。
- en: Returns the lowest ordinal that an update applies to.
  zh: 返回参与更新的最小序号。
- en: This also waits for a broken pod that is outdated, so a rollback alone does not replace it.
  zh: 过时且已损坏的 Pod 也会让这里等待，所以光靠回滚替换不了它。
- en: Tells whether an administrator has declared the node shut down, and its status agrees.
  zh: 判断管理员是否已宣告节点关机，且节点的状态与此相符。
- en: Force-deletes the pods whose kubelet will never confirm that they have stopped (pkg/controller/podgc). Upstream also marks each pod as failed first.
  zh: 有些 Pod 永远等不到 kubelet 确认它们已停止，这个类负责强制删除它们（pkg/controller/podgc）。上游还会先把每个 Pod 标记为失败。
- en: The time at which each node was first found to be missing, by name.
  zh: 每个缺失节点第一次缺失的时间，以节点名为键。
- en: A new node may be missing only from the cache, so check with the API server before deleting its pods.
  zh: 新节点可能只是还没进入缓存，所以最终以 API Server 为准。
- en: The UID precondition protects the pod's replacement, which may already have the same name on a healthy node.
  zh: UID 前置条件可以保护重建出来的 Pod：它可能已经在健康的节点上用了同一个名字。
- en: Splits a pod's name into its StatefulSet's name and its ordinal.
  zh: 把 Pod 的名字拆成 StatefulSet 的名字和序号。
- en: Creates all claims at once, and reads only those whose names turn out to be taken.
  zh: 同时创建所有 PVC，只有发现名字已被占用时才去读取。
- en: An ordinal that needs attention. Without an action, the controller can only wait for it.
  zh: 一个需要处理的序号。没有对应的操作时，控制器只能等它。
- en: Yields the problems in the order in which an ordered StatefulSet solves them.
  zh: 按有序 StatefulSet 的处理顺序，依次给出各个问题。
- en: An ordered StatefulSet works on its first problem, and a parallel one on all of them.
  zh: 有序的 StatefulSet 只处理第一个问题，并行的则全部处理。
- en: Skips the finished pods from the top, and looks at the first ordinal that is not finished.
  zh: 从最大的序号起跳过已更新完的 Pod，只看第一个尚未完成的序号。
- en: Decides for each pod separately, so that one failed request holds up no other pod.
  zh: 对每个 Pod 单独判断，这样某个请求失败也不会耽误其他 Pod。
- en: The time at which each missing node's quarantine ends.
  zh: 每个缺失节点的观察期结束的时间。
