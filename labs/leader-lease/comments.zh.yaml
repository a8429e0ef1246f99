# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Formats a time for a Lease, for example `"2026-01-01T00:00:12.345000Z"`.
  zh: Lease 里的时间格式：`"2026-01-01T00:00:12.345000Z"`。
- en: "Like `context.WithTimeout` in Go: returns a `Stop` that stops after `ms` milliseconds, or as soon as `parent` stops. Stop it yourself when you no longer need it."
  zh: 与 Go 的 `context.WithTimeout` 类似：过了 `ms` 毫秒，或者 `parent` 停止时，返回的 `Stop` 也随之停止。不再需要时，请自己停止它。
- en: The timing settings of leader election, in ms.
  zh: 选主用到的三个时间参数，单位 ms。
- en: How long other candidates wait, after the last change they saw, before taking over the lease.
  zh: 看不到 Lease 变化时，其他候选者要等多久才能接管。
- en: How long the leader keeps retrying a failed renewal before it steps down.
  zh: Leader 续约失败后，最多再重试多久就必须退位。
- en: How long to wait between attempts.
  zh: 两次尝试之间等待多久。
- en: The defaults of Kubernetes' own components.
  zh: Kubernetes 自带组件的默认值。
- en: Keeps waiting candidates from polling at the same moment. Each wait gets a random extra of up to `jitterFactor` times `retryPeriod`.
  zh: 等待中的候选者不会同时发出请求，因为每次等待都会随机加长，最多加上 `jitterFactor` 倍的 `retryPeriod`。
- en: The lock that candidates compete for. `LeaseLock` implements it.
  zh: 所有候选者争抢的锁。`LeaseLock` 实现了这个接口。
- en: This candidate's unique name.
  zh: 这个候选者参选用的名字，每个候选者各不相同。
- en: Rejects with a `NotFound` error if there is no lease yet.
  zh: Lease 还不存在时，抛出 `NotFound` 错误。
- en: Rejects with a `Conflict` error if the lease has changed since this lock last read or wrote it.
  zh: 如果 Lease 在本锁上次读写之后被改过，抛出 `Conflict` 错误。
- en: Starts the leader's work. The elector does not await it.
  zh: 启动 Leader 的工作。选举器不会等待它结束。
- en: Stops the leader's work, and resolves once it has stopped. Called even if this candidate never led.
  zh: 停止 Leader 的工作，完全停止之后才 resolve。从未当选的候选者也会调用它。
- en: Called with the new leader's identity whenever the leader changes.
  zh: Leader 每次变化时调用，参数是新 Leader 的名字。
- en: Whether to release the lease on shutdown, so that the next leader does not have to wait.
  zh: 退出时是否主动释放 Lease，让下一个 Leader 不必等待。
- en: Whether the API server chooses the leader (stage 7).
  zh: 是否由 API Server 挑选 Leader（阶段 7）。
- en: Work that only the leader may do. When `stop` fires, the work finishes its current task and resolves.
  zh: 只允许 Leader 执行的工作。收到 `stop` 信号后，先完成当前任务再 resolve。
- en: Stage 6. Returns an elector that runs `work` while it is the leader.
  zh: 阶段 6：返回一个选举器，当选期间执行 `work`。
- en: Stage 6. Throws if the timing settings are invalid.
  zh: 阶段 6：时间参数不合法时抛出错误。
- en: A voting member of an etcd cluster.
  zh: etcd 集群中有投票权的成员。
- en: Whether the other members can reach it.
  zh: 其他成员能否连上它。
- en: The number of members that must agree on a write.
  zh: 写入之前，需要多少个成员同意。
- en: The number of members that can fail without losing quorum.
  zh: 最多能容忍几个成员故障而不失去多数派。
- en: Whether the member with this name may be removed now.
  zh: 现在能否移除指定名称的成员。
- en: Whether a new member may be added now.
  zh: 现在能否添加新成员。
- en: One candidate in a leader election.
  zh: 选举器，代表选主中的一个候选者。
- en: The most recently observed lease spec.
  zh: 最近一次观察到的 Lease 内容。
- en: When `observedRecord` last changed, by this process's clock.
  zh: 上次看到变化的时刻，以本进程的时钟为准。
- en: Fires when `stop` is called.
  zh: 调用 `stop` 时触发。
- en: Stage 6. Throws if the settings are invalid.
  zh: 阶段 6。设置不合法时抛出错误。
- en: Returns the last leader that this candidate observed, or `""` if there is none.
  zh: 这个候选者所知道的 Leader；没有则为 `""`。
- en: Stage 3. Makes one attempt to acquire or renew the lease. Resolves to whether this candidate now holds it. Never rejects.
  zh: 阶段 3：尝试一次，拿到 Lease 或者为它续约。返回现在是否持有 Lease，不抛出错误。
- en: Stage 3. Takes note of a spec that was just read from the server.
  zh: 阶段 3。处理刚从服务端读到的 spec。
- en: Stage 3. Returns whether the observed lease is still valid at `now`, by this process's clock.
  zh: 阶段 3。按本进程的时钟，返回看到的 Lease 在 `now` 时是否仍然有效。
- en: Stage 4. Acquires the lease and keeps renewing it. Resolves when the lease is lost or `stop` is called.
  zh: 阶段 4：获取 Lease 并持续续约，直到失去 Lease 或 `stop` 被调用才 resolve。
- en: Ends `run`.
  zh: 结束 `run`。
- en: Calls `#tryRelease`, and resolves to false if that takes longer than `renewDeadline`.
  zh: 调用 `#tryRelease`；超过 `renewDeadline` 还没完成，就返回 false。
- en: Stage 5. Releases the lease if this candidate still holds it. Resolves to false on failure.
  zh: 阶段 5：如果 Lease 还属于这个候选者，就释放它。失败时返回 false。
- en: Stage 6. Throws if this candidate still considers itself the leader more than `maxTolerableExpiredLease` ms after its lease expired.
  zh: 阶段 6：如果候选者仍认为自己是 Leader，而 Lease 到期已超过 `maxTolerableExpiredLease` 毫秒，就抛出错误。
- en: The rest of this class is given.
  zh: 这个类的其余部分已给出。
- en: Makes one attempt in a coordinated election, where the API server chooses the holder.
  zh: 协调选主中的一次尝试。这种选主由 API Server 指定持有者。
- en: "Makes one attempt: `tryAcquireOrRenew`, unless the election is coordinated."
  zh: 尝试一次。除非是协调选主，否则调用的就是 `tryAcquireOrRenew`。
- en: Waits until this candidate holds the lease. Resolves to false if `stop` is called first.
  zh: 一直等到自己持有 Lease。如果 `stop` 先被调用，返回 false。
- en: Calls `onNewLeader` if the leader has changed since the last call.
  zh: 如果 Leader 与上次调用时不同，就调用 `onNewLeader`。
- en: Writes this candidate into the lease, and remembers the new spec. `before` is the spec that an update replaces. Resolves to whether the write succeeded. It does not check who may write.
  zh: 把自己写成 Lease 的持有者，并记下新的 spec。`before` 是 update 要替换的 spec。返回写入是否成功。它不检查自己是否有权写入。
- en: Logs an error, and returns false.
  zh: 记录错误日志，并返回 false。
- en: Remembers a spec, together with the current time.
  zh: 记下一个 spec，以及当前的时间。
- en: The fields of a LeaseCandidate object that determine who leads.
  zh: LeaseCandidate 对象中用来挑选 Leader 的字段。
- en: The Kubernetes version that the candidate emulates. During an upgrade this may be older than `binaryVersion`.
  zh: 候选者所模拟的 Kubernetes 版本。升级期间可能比 `binaryVersion` 旧。
- en: When the object was created, in ms.
  zh: 对象的创建时间，单位 ms。
- en: The election strategy that this candidate requests.
  zh: 候选者希望采用的选主策略。
- en: Returns -1 if `a` is the better leader, and 1 otherwise.
  zh: "`a` 更适合当 Leader 时返回 -1，否则返回 1。"
- en: Whether both of the candidate's versions can be parsed.
  zh: 两个版本号是否都能解析。
- en: Returns the best valid candidate, or undefined if there is none.
  zh: 应当担任 Leader 的候选者；没有则为 undefined。
- en: Whether any candidate would be a better leader than the current one.
  zh: 候选者中是否有比现任 Leader 更合适的。
- en: Returns the strategy of the newest candidates. Throws if they disagree, or if the list is empty. Kubernetes makes a single pass, so it also throws if two older candidates disagree before it reaches a newer one. You may do the same.
  zh: 返回版本最新的候选者要求的策略。如果它们的策略不一致，或者没有候选者，就抛出错误。Kubernetes 只遍历一遍列表，所以如果两个旧版本的候选者的策略不一致，而此前还没遇到更新的版本，它也会抛出错误。你也可以这样实现。
- en: A client for the Leases in one namespace.
  zh: 访问某个命名空间中 Lease 的客户端。
- en: The name of the Lease object, such as `kube-scheduler`.
  zh: Lease 对象的名字，例如 `kube-scheduler`。
- en: Stage 2. A lock backed by a Lease object.
  zh: 阶段 2：把 Lease 对象当作候选者争抢的锁。
- en: Fetches the Lease and returns its `spec`.
  zh: 读取 Lease，返回它的 `spec`。
- en: Creates the Lease object.
  zh: 创建 Lease 对象。
- en: Replaces the `spec`, but only if nobody else has changed the object.
  zh: 替换 `spec`，前提是没有别人改过这个对象。
- en: "A semantic version: major, minor, patch and an optional prerelease, as in `1.36.0-beta.1`."
  zh: 主版本、次版本和修订号，以及连字符后面的部分：`1.36.0-beta.1`。
- en: Parses `"1.36.2"` or `"v1.36"`. Returns undefined if the text is not a version.
  zh: 解析 `"1.36.2"`，也接受 `"v1.36"`。不是版本号时返回 undefined。
- en: Returns -1 if `a` is older, 1 if `b` is older, and 0 if they are equal. An invalid version counts as 0.0.0.
  zh: "`a` 较旧时返回 -1，`b` 较旧时返回 1，相同时返回 0。无效的版本号按 0.0.0 计算。"
- en: A prerelease sorts before its release, and numeric identifiers sort before alphabetic ones.
  zh: 预发布版本排在正式版本之前，数字标识符排在字母标识符之前。
- en: Whether the member with this name may be removed now (etcdserver/server.go, mayRemoveMember). etcd can accept a removal while it has no quorum, and the request then waits for one. This function refuses it.
  zh: 现在能否移除这个成员（etcdserver/server.go，mayRemoveMember）。没有多数派时，上游会接受移除请求，然后白白等待；这里直接拒绝。
- en: Whether a new member may be added now (mayAddMember). It assumes that every member has been started, so it checks only the connections.
  zh: 现在能否添加新成员（mayAddMember）。这里假定每个成员都启动过，所以只看连接状态。
- en: A lock that is stored in a Lease object (resourcelock/leaselock.go). Events and custom labels are omitted.
  zh: 把 Lease 对象当作候选者争夺的锁（resourcelock/leaselock.go）。没有实现事件和它自己的标签。
- en: The Lease from the last response. An update sends its resourceVersion, so it fails if another write came first.
  zh: 最近一次响应里的 Lease。更新时会带上它的 resourceVersion，所以如果别人抢先写入，更新就会失败。
- en: "One candidate in a leader election (tools/leaderelection/leaderelection.go). It is safer than client-go's in two ways: it stops the leader's work before it releases the lease, and it releases the lease only if it still holds it."
  zh: 参与选主（tools/leaderelection/leaderelection.go）。有两处比上游更安全：Leader 的工作在释放租约之前结束，而不是之后；而且只释放仍然属于自己的租约。
- en: The lease's latest known record, and the time by this process's own clock at which it saw the record change.
  zh: 最近一次观察到租约变化时它的内容，以及按本进程的时钟那是什么时候。
- en: Acquires the lease and keeps renewing it. Resolves when the lease is lost or `stop` is called.
  zh: 等待租约，担任 Leader，直到失去租约或者 `stop` 被调用才返回。
- en: An attempt that is still in progress must not acquire the lease again.
  zh: 还在进行中的尝试不能再把租约拿回来。
- en: Throws if this leader's lease ran out more than `maxTolerableExpiredLease` ms ago, and it has not stopped.
  zh: 如果这个 Leader 的租约已经过期超过 `maxTolerableExpiredLease` 毫秒，而它还没有停止，就抛出错误。
- en: Makes one attempt to acquire or renew the lease. Returns whether it succeeded.
  zh: 尝试获取或续约一次。
- en: The leader assumes that the lease is unchanged since its last write, and skips the read. If it has changed, the update fails with a conflict.
  zh: Leader 假定租约自上次写入后没有变过，所以省掉一次读取。如果变过，更新会因冲突而失败。
- en: Renews a lease that the API server has assigned to this candidate. It never acquires a lease by itself.
  zh: 为 API Server 指派给这个候选者的租约续约，从不主动抢占。
- en: The API server prefers another candidate, so stop renewing and let the lease expire.
  zh: 服务端更希望别人来当 Leader：租约到期，这一任就结束。
- en: Releases the lease, if this candidate still holds it.
  zh: 如果租约仍然属于这个候选者，就释放它。
- en: A conflict means that another write, such as a late renewal, came first. In that case, read the lease again and retry.
  zh: 冲突说明另一次写入（比如迟到的续约）抢先了。这时重新读取租约再试。
- en: Retries until this candidate holds the lease. Returns false if the elector is stopped first.
  zh: 不断尝试，直到获得租约。被停止则返回 false。
- en: Keeps renewing the lease until renewals have failed for `renewDeadline` ms, or the elector is stopped.
  zh: 不断续约，直到连续失败太久，或者被停止。
- en: A request that hangs must not keep this candidate leading past its deadline.
  zh: 卡住的请求不能让 Leader 拖过续约期限。
- en: Writes this candidate as the lease's holder. `before` is the lease's current record.
  zh: 把这个候选者写进租约。`before` 是租约目前的内容。
- en: Notes when the record changed, by the local clock. The timestamps in the record are not used, because other machines' clocks may be wrong.
  zh: 别人的时钟可能不准，所以不看记录里的时间，只看自己什么时候观察到它变化。
- en: Throws if the durations would allow two leaders at once, or make a leader give up after a single attempt (leaderelection.go, NewLeaderElector).
  zh: 拒绝可能导致同时出现两个 Leader，或者让 Leader 只试一次就放弃的时间参数（leaderelection.go，NewLeaderElector）。
- en: Returns an elector that runs `work` while it is the leader (kube-controller-manager's app/controllermanager.go, leaderElectAndRun). Kubernetes exits as soon as it loses the lease, whereas this elector waits for the work to stop.
  zh: 创建一个选举器，在担任 Leader 期间执行工作（kube-controller-manager 的 app/controllermanager.go，leaderElectAndRun）。上游一失去租约就退出，这里会先让工作结束。
- en: Returns -1 if `a` is the better leader, and 1 if `b` is. This file follows pkg/controlplane/controller/leaderelection/election.go.
  zh: 返回 -1 表示 `a` 更适合当 Leader，1 表示 `b` 更适合。本文件参照 pkg/controlplane/controller/leaderelection/election.go。
- en: The strategy of the newest candidates. Throws if they do not agree, or if there are none. Like Kubernetes, it also throws if two older candidates disagree before a newer one is seen.
  zh: 返回版本最新的候选者们的策略。它们意见不一致，或者没有候选者时，抛出错误。和 Kubernetes 一样，如果在遇到更新的候选者之前，两个较旧的候选者就已经不一致，也会抛出错误。
- en: The Lease from the server's last response, without its spec. It has the resourceVersion.
  zh: 服务端最近一次响应里的 Lease，不含 spec。resourceVersion 就在其中。
- en: Incremented when `run` ends. An attempt that began before then must not write the lease.
  zh: "`run` 结束时加一。在那之前开始的尝试不能再写租约。"
