# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: 'The form that times have in a lease: `"2026-01-01T00:00:12.345000Z"`.'
  zh: Lease 里的时间格式：`"2026-01-01T00:00:12.345000Z"`。
- en: "Like `context.WithTimeout` in Go: a `Stop` that is stopped after `ms` milliseconds, or as soon as `parent` is. When you no longer need it, stop it yourself."
  zh: 与 Go 的 `context.WithTimeout` 类似：过了 `ms` 毫秒，或者 `parent` 停止时，返回的 `Stop` 也随之停止。不再需要时，请自己停止它。
- en: The three times of an election, in ms.
  zh: 选主用到的三个时间，单位 ms。
- en: How long others leave a lease alone that they do not see change.
  zh: 看不到 Lease 变化时，其他候选者要等多久才能接管。
- en: How long a leader goes on trying to renew its lease. Then it stops.
  zh: Leader 续约失败后，还能继续尝试多久。之后必须停下。
- en: How long to wait between two tries.
  zh: 两次尝试之间等待多久。
- en: What Kubernetes' own components use.
  zh: Kubernetes 自带组件的默认值。
- en: "How much a follower's waits differ, so that not all of them ask at the same moment: each is up to `jitterFactor` times `retryPeriod` longer."
  zh: 等待中的候选者不会同时发出请求，因为每次等待都会随机加长，最多加上 `jitterFactor` 倍的 `retryPeriod`。
- en: What all candidates compete for. `LeaseLock` is one.
  zh: 所有候选者争抢的锁。`LeaseLock` 就是一种。
- en: The name under which this candidate takes part. Each candidate has its own.
  zh: 这个候选者参选用的名字，每个候选者各不相同。
- en: Rejects with a `NotFound` error if there is no lease yet.
  zh: 还没有 Lease 时，以 `NotFound` 错误拒绝。
- en: Rejects with a `Conflict` error if the lease has changed since it was last read or written here.
  zh: 如果上次在这里读写之后 Lease 又变了，以 `Conflict` 错误拒绝。
- en: Begins the work that only one may do. It is not awaited.
  zh: 开始那份只允许一个副本做的工作。不会等待它结束。
- en: Ends that work, and resolves when it has ended. Also called if this candidate never led.
  zh: 结束这份工作，结束之后才 resolve。从未当选的候选者也会调用它。
- en: Told who leads, each time that this changes.
  zh: Leader 每次变化时，告知现在是谁。
- en: Whether to give the lease back at the end, so that the next leader need not wait.
  zh: 结束时是否主动交还 Lease，让下一个 Leader 不必等待。
- en: Whether the API server chooses the leader (stage 7).
  zh: 是否由 API Server 挑选 Leader（阶段 7）。
- en: Work that only one process may do. Once `stop` is stopped it finishes what it is doing, and resolves.
  zh: 只允许一个进程做的工作。`stop` 停止之后，它做完手头的事再 resolve。
- en: Stage 6. An elector that has the work done while it leads.
  zh: 阶段 6：返回一个选举器，当选期间执行这份工作。
- en: Stage 6. Throws if an election with these times could not work.
  zh: 阶段 6：如果用这些时间无法正常选主，就抛出错误。
- en: A voting member of an etcd cluster.
  zh: etcd 集群中有投票权的成员。
- en: Whether the others reach it.
  zh: 其他成员能否连上它。
- en: How many members have to agree before anything is written.
  zh: 写入之前，需要多少个成员同意。
- en: How many members may fail while the rest can still write.
  zh: 最多坏掉几个成员，剩下的仍能写入。
- en: Whether the member with this name may be removed now.
  zh: 现在能否移除这个名字的成员。
- en: Whether a new member may be added now.
  zh: 现在能否添加新成员。
- en: Takes part in the election of a leader.
  zh: 参与选主的选举器。
- en: What the lease said when it was last seen to change.
  zh: 上次看到 Lease 变化时，它的内容。
- en: When that was, by this process's own clock.
  zh: 上次看到变化的时刻，以本进程的时钟为准。
- en: "Stage 6: some settings are refused here."
  zh: 阶段 6：在这里拒绝行不通的设置。
- en: The leader as far as this candidate knows; `""` if there is none.
  zh: 这个候选者所知道的 Leader；没有则为 `""`。
- en: Stage 3. One try to get the lease, or to keep it. Resolves to whether this candidate has it now. Never rejects.
  zh: 阶段 3：尝试一次，拿到 Lease 或者为它续约。返回现在是否持有 Lease，不抛出错误。
- en: "Stage 4. Waits for the lease, leads, and resolves when that is over: the lease was lost, or `stop` was called."
  zh: 阶段 4：等到 Lease，担任 Leader；丢掉 Lease 或调用 `stop` 之后才 resolve。
- en: Ends `run`.
  zh: 结束 `run`。
- en: Stage 5. Gives the lease back, if it is still this candidate's. Resolves to false if that failed.
  zh: 阶段 5：如果 Lease 还属于这个候选者，就交还它。失败时返回 false。
- en: Stage 6. Throws if this candidate believes that it leads, although its lease ran out more than `maxTolerableExpiredLease` ms ago.
  zh: 阶段 6：如果候选者仍认为自己是 Leader，而 Lease 到期已超过 `maxTolerableExpiredLease` 毫秒，就抛出错误。
- en: Stage 7. Like `tryAcquireOrRenew`, but renews only a lease that the API server has given to this candidate.
  zh: 阶段 7：与 `tryAcquireOrRenew` 类似，但只为 API Server 分配给自己的 Lease 续约。
- en: "What a candidate says of itself: the parts of a LeaseCandidate object that decide who leads."
  zh: 候选者的自我介绍：LeaseCandidate 对象中决定由谁领导的那些字段。
- en: The version that it behaves like. During an upgrade it may be older than `binaryVersion`.
  zh: 它模拟的版本。升级期间可能比 `binaryVersion` 旧。
- en: When the object was created, in ms.
  zh: 对象的创建时间，单位 ms。
- en: By which rule it wants the leader to be chosen.
  zh: 它希望按什么规则挑选 Leader。
- en: "-1: `a` is the better leader. 1: `b` is."
  zh: -1：`a` 更适合当 Leader；1：`b` 更适合。
- en: Whether both of its versions can be read.
  zh: 两个版本号是否都能解析。
- en: The candidate that is to lead; undefined if there is none.
  zh: 应当担任 Leader 的候选者；没有则为 undefined。
- en: Whether one of the candidates would be a better leader than the present one.
  zh: 候选者中是否有比现任 Leader 更合适的。
- en: The strategy that the newest candidates want. Throws if they do not agree, or if there are none. Kubernetes reads the list only once, so it also throws if two older candidates disagree before it has seen a newer one. You may do the same.
  zh: 版本最新的候选者想要的策略。如果它们意见不一，或者没有候选者，就抛出错误。Kubernetes 只遍历一遍列表，所以如果两个旧版本的候选者意见不一，而此前还没遇到更新的版本，它也会抛出错误。你也可以这样实现。
- en: Leases of one namespace.
  zh: 某个命名空间里的 Lease。
- en: The name of the Lease object, such as `kube-scheduler`.
  zh: Lease 对象的名字，例如 `kube-scheduler`。
- en: Stage 2. A Lease object as the thing that candidates compete for.
  zh: 阶段 2：把 Lease 对象当作候选者争抢的锁。
- en: "What the lease says: its `spec`."
  zh: Lease 的内容，也就是 `spec`。
- en: Creates the Lease object.
  zh: 创建 Lease 对象。
- en: Replaces the `spec`, but only if nobody else has changed the object.
  zh: 替换 `spec`，前提是没有别人改过这个对象。
- en: "Major, minor and patch, and what stands behind a hyphen: `1.36.0-beta.1`."
  zh: 主版本、次版本和修订号，以及连字符后面的部分：`1.36.0-beta.1`。
- en: Reads `"1.36.2"`, and also `"v1.36"`. Undefined if the text is no version.
  zh: 解析 `"1.36.2"`，也接受 `"v1.36"`。不是版本号时返回 undefined。
- en: "-1: `a` is older. 1: `b` is. 0: they are the same. A text that is no version counts as 0.0.0."
  zh: -1：`a` 更旧；1：`b` 更旧；0：相同。不是版本号的文本按 0.0.0 计算。
- en: A pre-release is older than its release, and numbers are older than words.
  zh: 预发布版本比正式版本旧，数字比单词旧。
