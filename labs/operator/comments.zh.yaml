# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The custom resource, as shown by `kubectl get etcdcluster db -o yaml`.
  zh: 自定义资源：`kubectl get etcdcluster db -o yaml` 显示的内容。
- en: The desired number of members.
  zh: 期望的成员数。
- en: The desired etcd version, such as `"3.6.1"`.
  zh: 期望的 etcd 版本，例如 `"3.6.1"`。
- en: The most recent `metadata.generation` that the operator has observed.
  zh: Operator 最近一次看到的 `metadata.generation`。
- en: The current number of etcd members.
  zh: etcd 当前的成员数。
- en: The group, version and kind to use in owner references.
  zh: owner 引用中使用的 group、version 和 kind。
- en: The operator's clients for the Kubernetes API and for the etcd cluster it manages.
  zh: Operator 使用的客户端，用来访问 Kubernetes API 和它管理的 etcd 集群。
- en: Returns the current time as a Kubernetes timestamp, such as `"2026-01-31T12:00:00Z"`.
  zh: 返回当前时间，格式与 Kubernetes 的时间戳相同，例如 `"2026-01-31T12:00:00Z"`。
- en: etcd's membership API (clientv3.Cluster). A failed call rejects with an `RpcError`.
  zh: etcd 的成员管理 API（clientv3.Cluster）。调用失败时抛出 `RpcError`。
- en: Lists all members, including those that are down. Any running member can serve this call.
  zh: 列出所有成员，包括不在线的。任何一个在线的成员都能处理这个请求。
- en: Registers a new member as a learner. Call this before you start the member's pod.
  zh: 把新成员注册为 learner。必须先调用它，再启动该成员的 Pod。
- en: Promotes a learner to a voting member. Fails until the learner has caught up.
  zh: 把 learner 提升为有投票权的成员。learner 追上数据之前，调用会失败。
- en: Removes a member permanently. An etcd process started on this member's old disk can never rejoin the cluster.
  zh: 永久移除一个成员。此后，用该成员的旧磁盘启动的 etcd 无法再加入集群。
- en: Saves a snapshot to a file in the backup store, which is outside the Kubernetes cluster. Overwrites any file with the same name.
  zh: 把快照保存到备份存储（位于 Kubernetes 集群之外）。同名文件会被覆盖。
- en: An etcd member. Its pod and its claim are named after it.
  zh: etcd 的一个成员。它的 Pod 和 PVC 与它同名。
- en: Whether the member is a learner, which replicates data but cannot vote.
  zh: 是否为 learner。learner 只复制数据，没有投票权。
- en: Whether the member has ever run, and so has written data to its disk. False between `memberAddAsLearner` and the first start of its pod.
  zh: 成员是否运行过（运行过就会在磁盘上留下数据）。从调用 `memberAddAsLearner` 到 Pod 首次启动，这段时间为 false。
- en: Whether the member is running and has caught up.
  zh: 成员是否在线且已追上数据。
- en: The result of a pass. Set `requeueAfter` to run again after that many milliseconds, even if nothing changes in Kubernetes. Otherwise return `{}`.
  zh: 一轮调和的结果。设置了 `requeueAfter`（毫秒），即使 Kubernetes 里没有变化，到时也会再调和一次。不需要再次调和时返回 `{}`。
- en: The cluster's observed state. Includes only objects that the cluster owns.
  zh: 集群的实际状态，只包含归该集群所有的对象。
- en: Keyed by member name, and sorted by name.
  zh: 以成员的名字为键，按名字排序。
- en: Undefined if no member responds.
  zh: 没有成员响应时是 undefined。
- en: Reads the cluster's observed state. Kubernetes objects are listed from a cache, so they can be slightly stale. In this lab, `get` calls and etcd's member list are always current. In controller-runtime, `Get` reads the cache too, unless you call it on `mgr.GetAPIReader()`.
  zh: 读取集群的实际状态。Kubernetes 对象的列表来自缓存，可能略有滞后。在本实验里，`get` 的结果和 etcd 的成员列表总是最新的。而在 controller-runtime 里，`Get` 读的也是缓存，除非通过 `mgr.GetAPIReader()` 调用。
- en: "Returns the name shared by a member, its pod and its claim: `db-0`, `db-1`, and so on."
  zh: 成员的名字，也是它的 Pod 和 PVC 的名字：`db-0`、`db-1`……
- en: Builds the Service that clients use to reach the members.
  zh: 生成 Service，客户端通过它访问各成员。
- en: Builds the PersistentVolumeClaim for a member's disk.
  zh: 生成成员磁盘的 PVC。
- en: Builds a member's pod, which mounts the claim with the same name.
  zh: 生成成员的 Pod，它会挂载同名的 PVC。
- en: '`state` only matters if the disk is empty. With `"new"`, etcd bootstraps a new, empty database. With `"existing"`, it joins the existing cluster, where it must already be registered as a member.'
  zh: 只有磁盘为空时，`state` 才起作用。`"new"` 表示新建一个空数据库；`"existing"` 表示加入现有集群，前提是已经注册为成员。
- en: Whether the pod runs the version in the cluster's spec.
  zh: Pod 运行的是否为 spec 指定的版本。
- en: Whether etcd is running in the pod.
  zh: Pod 里的 etcd 是否在线。
- en: Moves the membership one step closer to the desired state. Later passes take the remaining steps.
  zh: 每轮只执行一步，让成员逐步收敛到期望状态。
- en: "Stage 2: the first member."
  zh: 阶段 2：第一个成员。
- en: Runs one pass for the named EtcdCluster. Called whenever the cluster or an object it owns changes, and retried if it throws.
  zh: 对指定的 EtcdCluster 执行一轮调和。集群或它拥有的对象一有变化就会调用；抛出错误则会重试。
- en: "Stage 1: the Service."
  zh: 阶段 1：Service。
- en: Returns the object with the cluster as its owner, so that deleting the cluster also deletes the object.
  zh: 把对象的 owner 设为该集群并返回。这样，删除集群时对象也会被删除。
- en: Adds a condition to the list, replacing any existing condition of the same type.
  zh: 把 condition 加入列表；已有同类型的，就替换它。
- en: Updates the cluster's status from the observed state. Skips the write if nothing has changed.
  zh: 根据实际状态更新集群的 status。没有变化就不写入。
- en: The API server does not remove the cluster until the operator has removed this finalizer.
  zh: Operator 去掉这个 finalizer 之前，集群对象不会被删除。
- en: Runs one reconcile pass (etcd-operator's internal/controller/etcdcluster_controller.go). This version manages pods directly instead of through a StatefulSet, and takes a final backup.
  zh: 一轮调和。参照 etcd-operator 的 internal/controller/etcdcluster_controller.go，但直接管理 Pod 而不用 StatefulSet，并且在删除前做最后一次备份。
- en: "Stage 8: the finalizer decides what kind of pass this is."
  zh: 阶段 8：finalizer 决定这一轮该做什么。
- en: "Stage 8: the finalizer is added before anything is created."
  zh: 阶段 8：创建任何对象之前，先加上 finalizer。
- en: The update causes a watch event, which triggers the next pass.
  zh: 这次写入本身就是一个变化，会触发下一轮。
- en: "Stage 8: a cluster that is being deleted only needs its backup."
  zh: 阶段 8：正在删除的集群只需要做备份。
- en: "Stage 5: the status comes first, because the next call may throw."
  zh: 阶段 5：先上报状态，因为下一个调用可能抛出错误。
- en: Saves the data before the garbage collector deletes the disks.
  zh: 赶在垃圾回收器删除磁盘之前备份数据。
- en: The file's name is always the same, so a retry does not create a second backup.
  zh: 无论重试多少次，写的都是同一个文件。
- en: No Kubernetes event tells the operator that etcd has finished copying data, so it requeues the cluster to check again.
  zh: etcd 复制完数据时，Kubernetes 里没有任何对象会变化，所以 Operator 必须自己再来查看。
- en: Stage 3. Takes the next step toward the desired members. etcd's member list changes first, both when a member joins and when it leaves. So the list tells a later pass how to finish a half-done step.
  zh: 阶段 3：朝期望的成员数量迈出下一步。无论加成员还是减成员，都先修改 etcd 的成员列表。这样，任何做到一半的步骤，之后的调和都能根据这个列表接着做完。
- en: "Stage 7: replace an outdated pod that is not ready, because it may start with the desired version."
  zh: 阶段 7：替换版本过时且未就绪的 Pod，因为换成期望的版本后它也许就能启动。
- en: "Stage 2: no member responds until the first one has started."
  zh: 阶段 2：第一个成员启动之前，没有成员会响应。
- en: "Stage 4: a pod or a claim without a member is left over."
  zh: 阶段 4：没有对应成员的 Pod 和 PVC 都是残留。
- en: "Stage 4: the member has left etcd, so its pod and its claim can be deleted."
  zh: 阶段 4：这个成员已经退出 etcd，可以删除它的 Pod 和 PVC。
- en: "Stage 6: a member that has run, and has no claim, has lost its disk."
  zh: 阶段 6：运行过却没有 PVC 的成员，就是丢了磁盘。
- en: "Stage 4: a member leaves etcd first, and a later pass deletes its pod and its claim."
  zh: 阶段 4：成员先退出 etcd，它的 Pod 和 PVC 留给之后的调和删除。
- en: "Stage 7: all members are healthy here."
  zh: 阶段 7：走到这里时，所有成员都是健康的。
- en: Stages 2 and 6. While no member responds, this starts the first one, or restarts the pods of an existing database.
  zh: 阶段 2 和 6：没有任何成员响应时，启动第一个成员；如果数据库已经存在，就只重新启动它的 Pod。
- en: Replaces one outdated pod. The leader's pod is replaced last, because stopping the leader causes an election.
  zh: 替换一个版本过时的 Pod。Leader 的 Pod 最后替换，因为停掉它会引发一次选举。
- en: Creates a member's claim and pod, if they are missing.
  zh: 为成员补上缺失的 PVC 和 Pod。
- en: Deletes the object. The uid precondition protects a newer object that has the same name.
  zh: 只删除这个对象本身，不会误删后来出现的同名对象。
- en: Stage 9. Whether an object that is missing in the cache is really missing.
  zh: 阶段 9：缓存里找不到的对象，是否真的不存在。
- en: Stage 6. etcd needs a majority to remove a member that lost its disk, so the members that only lack a pod must get it first.
  zh: 阶段 6：etcd 需要多数派才能移除丢了磁盘的成员，所以要先给只缺 Pod 的成员补上 Pod。
- en: Adds a condition to the list, or replaces the one of the same type (apimachinery's pkg/api/meta/conditions.go). `lastTransitionTime` changes only if the status does.
  zh: 把一个状况加入列表，或者替换同类型的那个（apimachinery 的 pkg/api/meta/conditions.go）。只有 status 变了，`lastTransitionTime` 才会变。
- en: "Stage 6: this condition stays true, because there is now data that could be lost."
  zh: 阶段 6：这个 condition 一旦为 True 就不再改变，因为从此就有可能丢失的数据了。
- en: Stage 6. Whether there has ever been a database.
  zh: 阶段 6：数据库是否曾经建立过。
- en: Writing the status may have changed the resourceVersion.
  zh: 写入 status 可能已经改变了 resourceVersion。
- en: Reads an object from the API server, because the cache may be stale.
  zh: 直接从 API Server 读取对象，因为缓存可能是过期的。
- en: Chooses the most urgent step. Choosing only reads; the step that it returns writes.
  zh: 选出最紧急的一步。选择的过程只读，返回的那个步骤才会写。
- en: A new member must not inherit the pod or the disk of a removed one.
  zh: 新成员不能继承已移除成员的 Pod 或磁盘。
