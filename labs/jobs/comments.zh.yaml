# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "The parts of the controller that a sync uses: its client, its clock and its work queue."
  zh: 同步逻辑之外的控制器部分：客户端、时钟和工作队列。
- en: Records an Event for the CronJob.
  zh: 为这个 CronJob 记录一个 Event。
- en: Syncs one CronJob, with your stage 5.
  zh: 同步一个 CronJob，会用到你在阶段 5 写的代码。
- en: "@param jobs the cached Jobs that the CronJob owns"
  zh: "@param jobs 缓存里属于这个 CronJob 的 Job"
- en: With `@every`, several runs can fall into one minute, and so share a Job.
  zh: 使用 `@every` 时，多次运行可能落在同一分钟里，因而共用一个 Job。
- en: The Jobs in `status.active` that have not finished.
  zh: "`status.active` 里还没结束的 Job。"
- en: A new Job may not have reached the cache yet.
  zh: 新建的 Job 可能还没进入缓存。
- en: The first scheduled time in the future. `@every` counts from the last run, and not from now.
  zh: 未来的第一个计划时间。`@every` 从上一次运行算起，而不是从现在算起。
- en: The finished pods in the status, whether they are in a counter or still listed by UID.
  zh: 状态里已结束的 Pod 数，包括计数器里的和还以 UID 登记着的。
- en: The time at which a pod finished, estimated from its status.
  zh: 根据 Pod 的状态推断出的结束时间。
- en: The time at which the Job has been active for too long.
  zh: Job 运行超时的时刻。
- en: The interim condition of a Job whose result is decided. Complete or Failed follows it when all pods have stopped.
  zh: 结果已定的 Job 的过渡 condition。等所有 Pod 都停止后，才会加上 Complete 或 Failed。
- en: The Job's status with its conditions and times brought up to date, and the new conditions.
  zh: 更新了 condition 和时间的 Job 状态，以及新增的 condition。
- en: The status as the API server stores it, with the numbers of unfinished pods filled in.
  zh: API Server 保存的那种形式的状态，并填好未结束的 Pod 的数量。
- en: The most pods that one sync creates.
  zh: 一次同步最多创建的 Pod 数。
- en: Creates one pod for each entry, which is a completion index if the Job is Indexed.
  zh: 为每个条目创建一个 Pod。对 Indexed Job，条目是完成索引。
- en: Sorts the pods so that those most worth keeping come first.
  zh: 给 Pod 排序，最值得保留的排在前面。
- en: Syncs one Job, with your stages 1 to 3. Its fields are lost when the controller restarts.
  zh: 同步一个 Job，会用到你在阶段 1 到 3 写的代码。控制器重启时，它的字段都会丢失。
- en: The UIDs of the pods that the backoff knows about.
  zh: 已经告知退避逻辑的 Pod 的 UID。
- en: The versions of the Job that this process has overwritten.
  zh: 已被本进程覆盖的 Job 版本。
- en: The caller waits until its cache shows the pods that earlier syncs created or deleted.
  zh: 调用方会等到缓存反映出之前创建或删除的 Pod，才调用它。
- en: With a stale Job, a pod that was just counted would look like work that is still to do.
  zh: 如果 Job 是过期的，刚计过数的 Pod 会被当成还没做的任务。
- en: A pod that keeps its finalizer is already listed in the status, so the Job can continue.
  zh: finalizer 没移除掉的 Pod 已经登记在状态里了，所以 Job 可以继续。
- en: "An Indexed Job stores its completed indexes in the status, and recording an index twice is harmless. So a succeeded pod needs only two writes: record the index, then remove the finalizer."
  zh: Indexed Job 把已完成的索引存在 status 里，重复记录也没关系。所以成功的 Pod 只需要两次写入：先记录索引，再移除 finalizer。
- en: Without the finalizer, these pods don't count as failures.
  zh: 没有了 finalizer，这些 Pod 就不会算作失败。
- en: Every pod of a Job is created with this finalizer. The pod can't disappear while it has it.
  zh: Job 的每个 Pod 创建时都带着这个 finalizer。只要它还在，Pod 就不会消失。
- en: The names of the two counters in a Job's status, and of the two lists of uncounted pods.
  zh: Job 状态里两个计数器的名字，也是两个待计数列表的名字。
- en: Whether this copy of the pod has the tracking finalizer.
  zh: Pod 的这份副本是否带有跟踪用的 finalizer。
- en: Whether the pod runs or will run, and is not being deleted.
  zh: Pod 是否正在运行或将要运行，并且没有被删除。
- en: Whether the pod is being deleted, and its containers may still be running.
  zh: Pod 是否正在删除，而容器可能还在运行。
- en: The pod's outcome, or undefined if it has not finished. A pod that is being deleted has failed, unless the Job's `podReplacementPolicy` says to wait until it has stopped.
  zh: Pod 的结果；还没结束时为 undefined。正在删除的 Pod 算作失败，除非 Job 的 `podReplacementPolicy` 要求等它真正停止。
- en: The restarts of all of the pod's containers, including its init containers.
  zh: Pod 所有容器的重启次数之和，包括 init 容器。
- en: The Job's condition of that type, if it is true.
  zh: Job 的这种 condition，仅当它为真时返回。
- en: The whole minutes from 1970-01-01 UTC to a time.
  zh: 从 1970-01-01 UTC 到某个时间的整分钟数。
- en: A Job from the CronJob's template, owned by the CronJob, for the run scheduled at `time`.
  zh: 按 CronJob 的模板构造的 Job，属主是这个 CronJob，对应计划时间为 `time` 的那次运行。
- en: The entry for a stored Job in a CronJob's `status.active`.
  zh: 已保存的 Job 在 CronJob 的 `status.active` 里的条目。
- en: Drops the fields that the API server omits, so that a computed status equals the stored one.
  zh: 去掉 API Server 会省略的字段，这样算出的状态才能和已保存的相等。
- en: The two kinds of write that counting needs. Either can fail, before or after it takes effect.
  zh: 计数需要的两种写入。两者都可能失败，失败时可能已经生效，也可能没有。
- en: Stores the Job's status, and returns the Job with its new `resourceVersion`. Rejects with a conflict if the Job has changed since this copy of it was read.
  zh: 保存 Job 的状态，返回带有新 `resourceVersion` 的 Job。如果读到这份副本之后 Job 又变过，就以冲突错误 reject。
- en: Removes the pod's tracking finalizer. Also succeeds if the finalizer or the pod is gone.
  zh: 移除 Pod 上跟踪用的 finalizer。finalizer 或 Pod 已经不在时也算成功。
- en: Counts one Job's finished pods (pkg/controller/job, trackJobStatusAndRemoveFinalizers).
  zh: 统计一个 Job 已结束的 Pod（pkg/controller/job，trackJobStatusAndRemoveFinalizers）。
- en: Stages 1 and 2. Adds each finished pod to the Job's counters, exactly once.
  zh: 阶段 1 和 2。把每个结束的 Pod 计入 Job 的计数器，恰好一次。
- en: A parsed cron expression. Returns its first time later than `after`, or Infinity if it has none.
  zh: 解析好的 cron 表达式。返回晚于 `after` 的第一个计划时间，没有则返回 Infinity。
- en: The requests for one CronJob's namespace. Each can fail, before or after it takes effect.
  zh: 针对 CronJob 所在命名空间的请求。每个都可能失败，失败时可能已经生效，也可能没有。
- en: Returns the stored Job. Rejects with an AlreadyExists error if its name is taken.
  zh: 返回保存后的 Job。名字已被占用时，以 AlreadyExists 错误 reject。
- en: Deletes the Job and its pods. Also succeeds if the Job is gone.
  zh: 删除 Job 和它的 Pod。Job 已经不在时也算成功。
- en: Stores the status. Rejects with a conflict if the CronJob has changed since it was read.
  zh: 保存状态。如果读取之后 CronJob 又变过，就以冲突错误 reject。
- en: The scheduled time of the run to start now, if there is one (pkg/controller/cronjob/utils.go).
  zh: 现在该启动的那次运行的计划时间，可能没有（pkg/controller/cronjob/utils.go）。
- en: Starts the run that is scheduled at `time`, if the concurrency policy allows it, and records it in the CronJob's status.
  zh: 如果并发策略允许，就启动计划时间为 `time` 的运行，并记入 CronJob 的状态。
- en: "@param active the unfinished Jobs in `status.active`"
  zh: "@param active `status.active` 里还没结束的 Job"
- en: An annotation and a label of the pods of an Indexed Job.
  zh: Indexed Job 的 Pod 上的注解和标签。
- en: The pod's completion index, or NaN if it has none.
  zh: Pod 的完成索引，没有则为 NaN。
- en: The indexes in `status.completedIndexes`, such as "1,3-5", and those of the succeeded pods.
  zh: '`status.completedIndexes`（如 "1,3-5"）里的索引，加上这些成功的 Pod 的索引。'
- en: The settings that a pod of the payroll Job reads from its environment.
  zh: 发薪 Job 的 Pod 从环境里读到的设置。
- en: The month to pay wages for, such as "2026-03".
  zh: 要发哪个月的工资，如 "2026-03"。
- en: Any text that the sender chooses.
  zh: 由转账方自选的任意文本。
- en: A system outside the cluster. Either call can fail, before or after it takes effect.
  zh: 集群之外的系统。两个调用都可能失败，失败时可能已经生效，也可能没有。
- en: Sends the money. Rejects with an AlreadyExists error if a transfer with this id was made.
  zh: 转账。如果已经有过这个 id 的转账，就以 AlreadyExists 错误 reject。
- en: All transfers so far.
  zh: 到目前为止的所有转账。
- en: The program in the pod. The pod succeeds if it resolves, and fails if it rejects.
  zh: Pod 里运行的程序。正常返回则 Pod 成功，reject 则 Pod 失败。
- en: The delay after the first failure, and the longest delay, in ms.
  zh: 第一次失败后的延迟，以及最长的延迟，单位是毫秒。
- en: The number of pods that should be active now.
  zh: 此刻应该处于活跃状态的 Pod 数。
- en: "@param succeeded the number of pods that have succeeded so far"
  zh: "@param succeeded 到目前为止成功的 Pod 数"
- en: "@param active the number of pods that are active"
  zh: "@param active 活跃的 Pod 数"
- en: Whether the Job has used up its retries.
  zh: Job 是否已经用完了重试次数。
- en: "@param failed the number of pods that have failed so far"
  zh: "@param failed 到目前为止失败的 Pod 数"
- en: Delays one Job's new pods after failures (pkg/controller/job/backoff_utils.go).
  zh: 在失败之后推迟一个 Job 创建新的 Pod（pkg/controller/job/backoff_utils.go）。
- en: Receives the finish times, in any order, of the pods that have finished since the last call.
  zh: 接收上次调用以来结束的 Pod 的结束时间，顺序不定。
- en: The ms until the Job may create a pod, or 0 if it may do so now.
  zh: 还要等多少毫秒 Job 才能创建 Pod；现在就可以则为 0。
- en: The UIDs of the pods whose finalizer this process has removed, although its cache may still show the finalizer. Losing this set in a crash is safe, because the stale cache is lost too.
  zh: 本进程已经移除了 finalizer 的 Pod，缓存里可能还显示着。崩溃不要紧，因为过期的缓存会和这个集合一起丢失。
- en: "Write 1: record the UIDs. Unlike adding 1 to a counter, this is safe to repeat."
  zh: 第 1 次写入：登记 UID。和给计数器加 1 不同，这一步重复执行也没关系。
- en: "Write 2: remove the finalizers. After that, no sync treats these pods as newly finished."
  zh: 第 2 次写入：移除 finalizer。从此不会再有哪次同步把这些 Pod 当成新结束的。
- en: "Write 3: remove each UID from its list, and increment the counter. Both are in the Job's status, so the change is atomic."
  zh: 第 3 次写入：把每个 UID 换成计数。两者在同一个对象里，所以这次修改是原子的。
- en: Moves the listed UIDs into the counters, except for the pods that still hold their finalizer.
  zh: 把登记的 UID 转入计数器，还带着 finalizer 的 Pod 除外。
- en: Without `completions`, the pods share a work queue, and a success means that it is empty.
  zh: 没有 `completions` 时，各个 Pod 共用一个任务队列，有 Pod 成功就说明队列空了。
- en: The id identifies the payment, not the attempt, so a retry sends the same id and the bank rejects the duplicate.
  zh: id 标识的是这笔付款而不是某次尝试，所以重试时 id 不变，银行会拒绝重复的转账。
- en: The Job's name works as a lock. Every attempt at this run computes the same name, so only one can create the Job.
  zh: 名字就是锁：这次运行的每次尝试都算出同一个名字，而只有一次能创建成功。
- en: The status comes last. If it came first, a crash in between would lose the run.
  zh: 状态最后写。如果先写状态，在两者之间崩溃就会丢掉这次运行。
- en: Edits a copy of the Job, and removes the finalizers one after another.
  zh: 修改 Job 的副本，并逐个移除 finalizer。
- en: The pods whose finalizer is gone, while the cache still shows it.
  zh: finalizer 已经移除、但缓存里还显示着的 Pod。
- en: Once the cache agrees that a finalizer is gone, the memory of that pod is no longer needed.
  zh: 缓存也显示 finalizer 没了之后，就不必再记着这个 Pod。
- en: "The stored lists are the plan: each entry leads to a removal, and then to a count."
  zh: 已保存的列表就是待办清单：每个条目先移除 finalizer，再计数。
- en: Replays the results in order, and keeps the delay itself instead of a number of failures.
  zh: 按顺序重放各个结果，直接保存延迟，而不是失败次数。
- en: "Sends all transfers at once. The statement only saves requests: the ids prevent double payment."
  zh: 同时发出所有转账。查流水只是为了少发请求，防止重复支付靠的是 id。
- en: Finds the latest missed run first, and applies the deadline afterward.
  zh: 先找出最近错过的那次运行，再检查截止时长。
- en: Looks for the run's Job before it creates one. If it loses a race, it fails and is retried.
  zh: 创建之前先查找这次运行的 Job。如果被别人抢先，就失败，等待重试。
