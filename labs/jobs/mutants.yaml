adds-restarts-to-failures:
  killed-by: retry.restarts
  mistake:
    en: Adds restarts to failed pods, so the Job gives up too early.
    zh: 把重启次数和失败的 Pod 数相加，Job 过早放弃。
  changes:
    - file: retries.ts
      from: return restarts >=
      to: return failed + restarts > backoffLimit || restarts >=

always-writes:
  killed-by: count.nothing-new
  mistake:
    en: The status is updated in every sync, even if nothing has changed.
    zh: 每次同步都更新状态，即使没有任何变化。
  changes:
    - file: counting.ts
      from: if (unlisted.length > 0) job = await api.updateStatus(withListed(job, unlisted));
      to: job = await api.updateStatus(withListed(job, unlisted));

changes-cached-cron-job:
  killed-by: cron.starts
  mistake:
    en: Records the run in the cached CronJob instead of a copy.
    zh: 直接把这次运行记进了缓存里的 CronJob，没有先复制。
  changes:
    - file: cron.ts
      from: "{ ...cronJob, status: { ...cronJob.status, ...started } }"
      to: "Object.assign(cronJob, { status: { ...cronJob.status, ...started } })"

changes-cached-job:
  killed-by: count.one
  mistake:
    en: Writes the lists into the cached Job instead of a copy.
    zh: 直接把列表写进了缓存里的 Job，没有先复制。
  changes:
    - file: counting.ts
      from: "return { ...job, status: { ...job.status, uncountedTerminatedPods: lists } };"
      to: |-
        job.status = { ...job.status, uncountedTerminatedPods: lists };
        return job;

checks-one-list:
  killed-by: count.first-outcome
  mistake:
    en: A pod is looked up only in the list of its current outcome, so it can count as both failed and succeeded.
    zh: 只在 Pod 当前结果对应的列表里查找，同一个 Pod 可能既算失败又算成功。
  changes:
    - file: counting.ts
      from: |2
            const listed = uncounted(job);
            const unlisted = finished.filter((pod) => !listed.includes(uidOf(pod)));
      to: |2
            const listed = (pod: Pod) => job.status?.uncountedTerminatedPods?.[outcomeOf(job, pod)!];
            const unlisted = finished.filter((pod) => !listed(pod)?.includes(uidOf(pod)));

checks-then-pays:
  killed-by: work.lost-node
  mistake:
    en: The program reads the statement and then pays, so two pods at once both find nothing and both pay.
    zh: 先查流水再转账，两个 Pod 同时运行时都查不到记录，于是都发了工资。
  changes:
    - file: payroll.ts
      from: |2
              await bank.transfer({ id, ...wage });
      to: |2
              if ((await bank.statement()).some((one) => one.id.startsWith(`${id}/`))) continue;
              await bank.transfer({ id: `${id}/${env.podName}`, ...wage });

claims-any-job:
  killed-by: cron.name-taken
  mistake:
    en: Any Job with the run's name is recorded as active, even if it belongs to somebody else.
    zh: 只要名字相同就记入 active，哪怕那个 Job 属于别人。
  changes:
    - file: cron.ts
      from: |2
          if (!isControlledBy(job, cronJob)) return;
      to: ""

counts-from-zero:
  killed-by: count.outcomes
  mistake:
    en: The counter is set to the number of newly counted pods, which loses the earlier ones.
    zh: 把计数器直接设成这一次计数的 Pod 数，之前的计数丢了。
  changes:
    - file: counting.ts
      from: status[outcome] = (status[outcome] ?? 0) + before.length - after.length;
      to: status[outcome] = before.length - after.length;

deadline-in-ms:
  killed-by: cron.deadline
  mistake:
    en: startingDeadlineSeconds is read as milliseconds, so nearly every run is too late.
    zh: 把 startingDeadlineSeconds 当成了毫秒，几乎每次运行都被判为太晚。
  changes:
    - file: cron.ts
      from: const tooLate = now - (spec?.startingDeadlineSeconds ?? Infinity) * 1000;
      to: const tooLate = now - (spec?.startingDeadlineSeconds ?? Infinity);

drops-other-fields:
  killed-by: count.batch
  mistake:
    en: The new status has only the counts, and loses fields such as startTime.
    zh: 新的状态里只有计数，startTime 等字段丢了。
  changes:
    - file: counting.ts
      from: |2
          const status: JobStatus = { ...job.status, uncountedTerminatedPods: lists };
      to: |2
          const status: JobStatus = {
            succeeded: job.status?.succeeded,
            failed: job.status?.failed,
            uncountedTerminatedPods: lists,
          };

forbid-drops-the-run:
  killed-by: cron.forbid
  mistake:
    en: A forbidden run is recorded as scheduled, so it can't start when the active Job ends.
    zh: 被 Forbid 挡住的运行也记成了已调度，等运行中的 Job 结束后就补不上了。
  changes:
    - file: cron.ts
      from: |2
          if (policy === "Forbid" && active.length > 0) return;
      to: |2
          if (policy === "Forbid" && active.length > 0) {
            const status = { ...cronJob.status, lastScheduleTime: timestamp(time) };
            return void (await api.updateStatus({ ...cronJob, status }));
          }

forgets-active-jobs:
  killed-by: cron.starts
  mistake:
    en: The new Job replaces the entries in status.active, although those Jobs still run.
    zh: 新的 Job 覆盖了 status.active 里原有的条目，而那些 Job 还在运行。
  changes:
    - file: cron.ts
      from: |2
          const others = policy === "Replace" ? [] : active;
      to: ""
    - file: cron.ts
      from: "const started = { active: [...others, job].map(referenceTo), lastScheduleTime: timestamp(time) };"
      to: "const started = { active: [job].map(referenceTo), lastScheduleTime: timestamp(time) };"

forgets-deleted-pods:
  killed-by: count.deleted
  mistake:
    en: Pods that are being deleted are skipped, so they keep their finalizer forever.
    zh: 跳过了正在删除的 Pod，它们的 finalizer 永远不会被移除。
  changes:
    - file: counting.ts
      from: const finished = tracked.filter((pod) => outcomeOf(job, pod) !== undefined);
      to: const finished = tracked.filter((pod) => outcomeOf(job, pod) && !pod.metadata?.deletionTimestamp);

id-from-job:
  killed-by: work.identity
  mistake:
    en: The transfer's id contains the Job's name, so running the month again in a new Job pays twice.
    zh: 转账的 id 里带着 Job 的名字，新建 Job 重跑同一个月就会发两次。
  changes:
    - file: payroll.ts
      from: const id = `${env.month}/${wage.account}`;
      to: const id = `${env.jobName}/${env.month}/${wage.account}`;

id-from-pod:
  killed-by: work.retried
  mistake:
    en: The transfer's id contains the pod's name, so a replacement pays everybody again.
    zh: 转账的 id 里带着 Pod 的名字，替补 Pod 会把工资再发一遍。
  changes:
    - file: payroll.ts
      from: const id = `${env.month}/${wage.account}`;
      to: const id = `${env.podName}/${wage.account}`;

ignores-bank-errors:
  killed-by: work.retried
  mistake:
    en: Every error is taken for a repeated transfer, so the pod succeeds although a wage is missing.
    zh: 把所有错误都当成重复转账，有人没领到工资，Pod 却成功了。
  changes:
    - file: payroll.ts
      from: if (!isAlreadyExists(error)) throw error;
      to: if (!isAlreadyExists(error)) continue;

keeps-replaced-jobs:
  killed-by: cron.replace
  mistake:
    en: The Jobs that were replaced stay in status.active.
    zh: 被替换掉的 Job 还留在 status.active 里。
  changes:
    - file: cron.ts
      from: 'const others = policy === "Replace" ? [] : active;'
      to: const others = active;

limit-counts-attempts:
  killed-by: retry.limit
  mistake:
    en: backoffLimit is taken for the number of attempts, so the Job gives up one pod early.
    zh: 把 backoffLimit 当成了尝试次数，Job 少试了一个 Pod 就放弃。
  changes:
    - file: retries.ts
      from: if (failed > backoffLimit) return true;
      to: if (failed >= Math.max(1, backoffLimit)) return true;

lists-again:
  killed-by: count.crash
  mistake:
    en: A pod that is already listed is listed again after a restart, and counted twice.
    zh: 重启之后，已经登记过的 Pod 又被登记一次，于是计数两次。
  changes:
    - file: counting.ts
      from: |2
            const listed = uncounted(job);
            const unlisted = finished.filter((pod) => !listed.includes(uidOf(pod)));
      to: |2
            const unlisted = finished;

no-cap:
  killed-by: retry.doubles
  mistake:
    en: The delay keeps doubling beyond ten minutes.
    zh: 延迟超过十分钟后还在继续翻倍。
  changes:
    - file: retries.ts
      from: const delay = Math.min(maxDelay, firstDelay * 2 ** (this.#failedAt.length - 1));
      to: const delay = firstDelay * 2 ** (this.#failedAt.length - 1);

not-on-the-dot:
  killed-by: cron.due
  mistake:
    en: A run is not due at exactly its time, which is when the controller wakes up for it.
    zh: 恰好到计划时间时不算到期，而控制器正是在这一刻被唤醒的。
  changes:
    - file: cron.ts
      from: for (let time = schedule(Math.max(last, tooLate)); time <= now; time = schedule(time)) due = time;
      to: for (let time = schedule(Math.max(last, tooLate)); time < now; time = schedule(time)) due = time;

old-resource-version:
  killed-by: count.one
  mistake:
    en: The second update carries the Job's old resourceVersion, so it always conflicts.
    zh: 第二次更新用的还是 Job 原来的 resourceVersion，因此总是冲突。
  changes:
    - file: counting.ts
      from: if (unlisted.length > 0) job = await api.updateStatus(withListed(job, unlisted));
      to: if (unlisted.length > 0) await api.updateStatus((job = withListed(job, unlisted)));

oldest-first:
  killed-by: cron.missed
  mistake:
    en: The oldest missed run starts, so an outage is followed by one Job for every missed time.
    zh: 启动的是最早错过的那一次，故障恢复后每个错过的时间都会补一个 Job。
  changes:
    - file: cron.ts
      from: for (let time = schedule(Math.max(last, tooLate)); time <= now; time = schedule(time)) due = time;
      to: for (let time = schedule(Math.max(last, tooLate)); time <= now; time = schedule(time)) due ??= time;

overshoots:
  killed-by: retry.wanted
  mistake:
    en: The Job runs `parallelism` pods even when fewer successes are missing.
    zh: 即使还差的成功次数更少，Job 仍然运行 `parallelism` 个 Pod。
  changes:
    - file: retries.ts
      from: return Math.max(0, Math.min(parallelism, completions - succeeded));
      to: "return succeeded < completions ? parallelism : 0;"

releases-first:
  killed-by: count.crash
  mistake:
    en: The finalizer is removed before the status mentions the pod, so a crash in between loses the result.
    zh: 状态里还没有记录就先移除了 finalizer，在两者之间崩溃会丢掉这个结果。
  changes:
    - file: counting.ts
      from: if (unlisted.length > 0) job = await api.updateStatus(withListed(job, unlisted));
      to: job = withListed(job, unlisted);

remembers-one-sync:
  killed-by: stale.new-pods
  mistake:
    en: Only the latest batch of released pods is remembered, but the cache can lag for longer.
    zh: 只记住最近一批释放的 Pod，而缓存可能滞后得更久。
  changes:
    - file: counting.ts
      from: |2
            // Write 2: remove the finalizers. After that, no sync treats these pods as newly finished.
      to: |2
            if (finished.length > 0) this.#released.clear();

            // Write 2: remove the finalizers. After that, no sync treats these pods as newly finished.

remembers-too-early:
  killed-by: count.any-failure
  mistake:
    en: A pod is marked as released before the removal succeeds, so it can be counted and keep its finalizer.
    zh: 移除还没成功就把 Pod 记为已释放，结果 Pod 计了数，finalizer 却还在。
  changes:
    - file: counting.ts
      from: |2
                await api.removeFinalizer(pod);
      to: ""
    - file: counting.ts
      from: |2
                this.#released.add(uidOf(pod));
      to: |2
                this.#released.add(uidOf(pod));
                await api.removeFinalizer(pod);

replaces-the-list:
  killed-by: count.takes-over
  mistake:
    en: New UIDs replace the stored list, so the pods that an earlier controller listed are lost.
    zh: 新的 UID 覆盖了已保存的列表，上一个控制器登记的 Pod 丢了。
  changes:
    - file: counting.ts
      from: lists[outcome] = [...(lists[outcome] ?? []), ...uids];
      to: lists[outcome] = uids;

stops-at-stuck-pod:
  killed-by: count.stuck-pod
  mistake:
    en: One failed removal ends the sync, so no other pod is counted.
    zh: 一个 finalizer 移除失败就结束同步，其他 Pod 都得不到计数。
  changes:
    - file: counting.ts
      from: |2
            // Write 3: remove each UID from its list, and increment the counter. Both are in the Job's
      to: |2
            for (const removal of removals) if (removal.status === "rejected") throw removal.reason;

            // Write 3: remove each UID from its list, and increment the counter. Both are in the Job's
    - file: counting.ts
      from: |2
              await api.updateStatus(withCounted(job, held));

            for (const removal of removals) if (removal.status === "rejected") throw removal.reason;
      to: |2
              await api.updateStatus(withCounted(job, held));

stops-the-workers:
  killed-by: retry.work-queue
  mistake:
    en: The first success stops the other workers, which are still busy with their last items.
    zh: 第一个 Pod 成功后就停掉了其他 worker，而它们手上的任务还没做完。
  changes:
    - file: retries.ts
      from: "if (completions === undefined) return succeeded > 0 ? active : parallelism;"
      to: "if (completions === undefined) return succeeded > 0 ? 0 : parallelism;"

stuck-on-own-job:
  killed-by: cron.any-failure
  mistake:
    en: AlreadyExists is treated as an error, so a run that was created but not recorded fails forever.
    zh: 把 AlreadyExists 当成错误，已经创建但还没记录的运行会一直失败。
  changes:
    - file: cron.ts
      from: |2
            if (!isAlreadyExists(error)) throw error;
            return api.getJob(name);
      to: |2
            throw error;

success-keeps-delay:
  killed-by: retry.reset
  mistake:
    en: A success doesn't reset the delay, so a long Job with rare failures gets slower and slower.
    zh: 成功之后延迟没有归零，偶尔失败的长任务会越跑越慢。
  changes:
    - file: retries.ts
      from: |2
            if (succeeded.length > 0) this.#failedAt = [];
      to: ""

swallows-errors:
  killed-by: count.any-failure
  mistake:
    en: A failed removal is not reported, so nothing retries it.
    zh: 移除 finalizer 失败却没有上报，也就不会有重试。
  changes:
    - file: counting.ts
      from: for (const removal of removals) if (removal.status === "rejected") throw removal.reason;
      to: for (const removal of removals) if (removal.status === "rejected") return;

swallows-lookup-error:
  killed-by: cron.lookup-fails
  mistake:
    en: A Job that can't be read is treated as somebody else's, so the run is neither recorded nor retried.
    zh: 读不到 Job 就把它当成别人的，结果这次运行既没有记入状态，也不会重试。
  changes:
    - file: cron.ts
      from: return api.getJob(name);
      to: return api.getJob(name).catch(() => undefined);
    - file: cron.ts
      from: if (!isControlledBy(job, cronJob)) return;
      to: if (!job || !isControlledBy(job, cronJob)) return;

trusts-the-cache:
  killed-by: stale.pods
  mistake:
    en: A cached pod that still shows its finalizer is taken for new, and counted twice.
    zh: 缓存里还带着 finalizer 的 Pod 被当成新结束的，计数了两次。
  changes:
    - file: counting.ts
      from: |2
          async count(job: Job, pods: readonly Pod[], api: CountingApi): Promise<void> {
      to: |2
          async count(job: Job, pods: readonly Pod[], api: CountingApi): Promise<void> {
            this.#released.clear();

unconditional-update:
  killed-by: stale.job
  mistake:
    en: The update has no resourceVersion, so a stale Job overwrites newer counts.
    zh: 更新时不带 resourceVersion，过期的 Job 覆盖了更新的计数。
  changes:
    - file: counting.ts
      from: |2
          return { ...job, status: { ...job.status, uncountedTerminatedPods: lists } };
      to: |2
          const metadata = { ...job.metadata, resourceVersion: undefined };
          return { ...job, metadata, status: { ...job.status, uncountedTerminatedPods: lists } };

waits-from-now:
  killed-by: retry.from-failure
  mistake:
    en: The whole delay is returned at every sync, so it never ends.
    zh: 每次同步都返回完整的延迟，等待永远不会结束。
  changes:
    - file: retries.ts
      from: return Math.max(0, lastFailure + delay - now);
      to: "return lastFailure === -Infinity ? 0 : delay;"

wants-negative:
  killed-by: retry.wanted
  mistake:
    en: Wants a negative number of pods once there are more successes than completions.
    zh: 成功数超过 completions 之后，期望的 Pod 数成了负数。
  changes:
    - file: retries.ts
      from: Math.max(0, Math.min(parallelism, completions - succeeded))
      to: Math.min(parallelism, completions - succeeded)

zero-limit-fails-at-once:
  killed-by: retry.restarts
  mistake:
    en: With OnFailure and a limit of 0, the Job fails before anything has restarted.
    zh: OnFailure 且限制为 0 时，还没有任何重启，Job 就失败了。
  changes:
    - file: retries.ts
      from: return restarts >= Math.max(1, backoffLimit);
      to: return restarts >= backoffLimit;
