always-in-transition:
  killed-by: status.transition
  mistake:
    en: Sets lastTransitionTime in every report, so nobody can tell how long a node has been ready.
    zh: 每次上报都更新 lastTransitionTime，再也看不出节点已经就绪了多久。
  changes:
    - file: status.ts
      from: "lastTransitionTime: same?.lastTransitionTime ?? time,"
      to: "lastTransitionTime: time,"

any-dead-zone:
  killed-by: outage.dead-zone
  mistake:
    en: Stops all evictions when a single zone is down, which is when they are needed most.
    zh: 只要一个可用区完全中断就停止所有驱逐，而这正是最需要驱逐的时候。
  changes:
    - file: eviction.ts
      from: const isAllDown = zones.every(({ ready }) => ready === 0);
      to: const isAllDown = zones.some(({ ready }) => ready === 0);

blames-the-past:
  killed-by: monitor.new-controller
  mistake:
    en: Counts the time before the controller started as silence.
    zh: 把控制器启动之前的时间也算作失联。
  changes:
    - file: monitor.ts
      from: this.#heardAt = clock.now();
      to: this.#heardAt = 0;

dead-zone-waits:
  killed-by: zones.normal-rate
  mistake:
    en: Brakes in a fully disrupted zone too, so its pods never move to the healthy zones.
    zh: 完全中断的可用区也被限速，其中的 Pod 迟迟迁不到正常的可用区。
  changes:
    - file: zones.ts
      from: if (zoneState(zone) !== "PartialDisruption") return normalInterval;
      to: if (zoneState(zone) === "Normal") return normalInterval;

deletion-is-a-heartbeat:
  killed-by: monitor.other-writes
  mistake:
    en: Takes the deletion of a Lease for a renewal.
    zh: 把 Lease 被删除当成了一次续约。
  changes:
    - file: monitor.ts
      from: if (renewTime > this.#renewTime) {
      to: if (renewTime !== this.#renewTime) {

drops-metadata:
  killed-by: lease.restart
  mistake:
    en: Replaces the whole Lease, which drops its metadata.
    zh: 整个替换 Lease，丢掉了它的 metadata。
  changes:
    - file: heartbeat.ts
      from: ": this.#leases.update({ ...lease, spec }));"
      to: ": this.#leases.update({ metadata: { name: this.#name }, spec }));"

drops-other-conditions:
  killed-by: status.others
  mistake:
    en: Drops the conditions that other components have written.
    zh: 丢掉了其他组件写入的 condition。
  changes:
    - file: status.ts
      from: "return { ...stored, allocatable: measured.allocatable, conditions: [...others, ...stamped] };"
      to: "return { ...stored, allocatable: measured.allocatable, conditions: stamped };"

evicts-everything:
  killed-by: outage.all-down
  mistake:
    en: Believes that all nodes can die at once, and evicts every pod when the control plane loses its network.
    zh: 相信所有节点会同时宕机，控制平面一断网就驱逐全部 Pod。
  changes:
    - file: eviction.ts
      from: const isAllDown = zones.every(({ ready }) => ready === 0);
      to: const isAllDown = zones.length === 0;

failed-report-counts:
  killed-by: status.failure
  mistake:
    en: Notes the time before the write, so a failed report is not repeated.
    zh: 写入之前就记录时间，失败的上报不会重试。
  changes:
    - file: status.ts
      from: |2
            await this.#nodes.updateStatus({ ...node, status });
      to: ""
    - file: status.ts
      from: |2
            this.#postedAt = this.#clock.now();
      to: |2
            this.#postedAt = this.#clock.now();
            await this.#nodes.updateStatus({ ...node, status });

forgets-tainted:
  killed-by: outage.one-node
  mistake:
    en: Lists only new taints, so each is removed in the next round and no countdown ever ends.
    zh: 只返回新增的污点，下一轮它就被去掉，倒计时永远走不完。
  changes:
    - file: eviction.ts
      from: if (hasEvictionTaint(node)) tainted.add(nameOf(node));
      to: if (hasEvictionTaint(node)) continue;

gives-up-when-registered:
  killed-by: lease.registered-before
  mistake:
    en: Treats AlreadyExists as a failure, so a restarted kubelet never gets past registration.
    zh: 把 AlreadyExists 当成失败，重启后的 kubelet 永远卡在注册这一步。
  changes:
    - file: heartbeat.ts
      from: |2
              if (isAlreadyExists(error)) return;
      to: ""

ignores-allocatable:
  killed-by: status.posts
  mistake:
    en: Compares only the conditions, so a change of allocatable waits for five minutes.
    zh: 只比较 condition，allocatable 的变化要等五分钟才上报。
  changes:
    - file: status.ts
      from: return measured.conditions.every(isStored) && deepEqual(measured.allocatable, allocatable);
      to: return measured.conditions.every(isStored);

keeps-stale-lease:
  killed-by: lease.recovers
  mistake:
    en: Keeps its copy of the Lease after a failed write, so one conflict repeats forever.
    zh: 写入失败后仍留着旧的 Lease 副本，一次冲突之后就次次冲突。
  changes:
    - file: heartbeat.ts
      from: |2
            this.#latest = undefined;
      to: ""

merges-in-place:
  killed-by: status.others
  mistake:
    en: mergeStatus changes the stored status instead of returning a new one.
    zh: mergeStatus 直接修改已存储的 status，而不是返回一个新的。
  changes:
    - file: status.ts
      from: "return { ...stored, allocatable: measured.allocatable, conditions: [...others, ...stamped] };"
      to: |2-
        stored.allocatable = measured.allocatable;
          stored.conditions = [...others, ...stamped];
          return stored;

merges-the-lease:
  killed-by: lease.restart
  mistake:
    en: Merges into the spec of an existing Lease, so fields that another holder left stay forever.
    zh: 把新值合并进已有 Lease 的 spec，别的持有者留下的字段就一直去不掉。
  changes:
    - file: heartbeat.ts
      from: ": this.#leases.update({ ...lease, spec }));"
      to: ": this.#leases.update({ ...lease, spec: { ...lease.spec, ...spec } }));"

misses-removed-resource:
  killed-by: status.posts
  mistake:
    en: Compares only the resources that it measures, so the scheduler keeps counting on one that has disappeared.
    zh: 只比较测得的资源，某种资源消失后，调度器仍以为节点上还有。
  changes:
    - file: status.ts
      from: |2
            return measured.conditions.every(isStored) && deepEqual(measured.allocatable, allocatable);
      to: |2
            const hasResources = Object.entries(measured.allocatable).every(([name, amount]) =>
              deepEqual(amount, allocatable[name]),
            );
            return measured.conditions.every(isStored) && hasResources;

one-limiter:
  killed-by: outage.per-zone
  mistake:
    en: All zones share one rate limiter.
    zh: 所有可用区共用一个限速器。
  changes:
    - file: eviction.ts
      from: "const limiter = this.#limiter(zone.name, isAllDown ? Infinity : taintInterval(zone), now);"
      to: 'const limiter = this.#limiter("cluster", isAllDown ? Infinity : taintInterval(zone), now);'

only-the-lease:
  killed-by: monitor.status
  mistake:
    en: Doesn't count a status report as a heartbeat.
    zh: 没有把状态上报算作心跳。
  changes:
    - file: monitor.ts
      from: |2
              this.#reportTime = ready?.lastHeartbeatTime;
              this.#heardAt = now;
      to: |2
              this.#reportTime = ready?.lastHeartbeatTime;

overwrites-others:
  killed-by: status.race
  mistake:
    en: Writes without the resourceVersion, and so undoes another component's write.
    zh: 写入时不带 resourceVersion，覆盖了其他组件刚写的内容。
  changes:
    - file: status.ts
      from: await this.#nodes.updateStatus({ ...node, status });
      to: "await this.#nodes.updateStatus({ metadata: { name: this.#name }, status });"

pause-removes-taints:
  killed-by: outage.paused
  mistake:
    en: Removes a paused zone's taints, although it should only add no new ones.
    zh: 暂停的可用区本应只是不再新增污点，却把已有的也去掉了。
  changes:
    - file: eviction.ts
      from: if (isAllDown) continue;
      to: if (limiter.interval === Infinity) continue;

posts-every-time:
  killed-by: status.quiet
  mistake:
    en: Never notes the time of a report, so after five minutes it posts on every call.
    zh: 从不记录上报时间，五分钟之后每次调用都会写入。
  changes:
    - file: status.ts
      from: |2
            this.#postedAt = this.#clock.now();
      to: ""

reads-every-time:
  killed-by: lease.renews
  mistake:
    en: Reads the Lease before each renewal, which doubles the requests.
    zh: 每次续约前都先读 Lease，请求量翻倍。
  changes:
    - file: heartbeat.ts
      from: const lease = this.#latest ?? (await this.#read());
      to: const lease = await this.#read();

recovery-resets-limit:
  killed-by: outage.flapping
  mistake:
    en: Forgets a zone's rate limit when all its nodes are ready, so flapping nodes are tainted too fast.
    zh: 可用区的节点一旦全部就绪就丢掉限速状态，节点抖动时污点加得过快。
  changes:
    - file: eviction.ts
      from: |2
              if (isAllDown) continue;
      to: |2
              if (isAllDown) continue;
              if (!zone.nodes.some(isDown)) this.#limiters.delete(zone.name);

registers-once:
  killed-by: lease.register-retries
  mistake:
    en: register gives up after the first error.
    zh: register 遇到第一个错误就放弃。
  changes:
    - file: heartbeat.ts
      from: await clock.sleep(500);
      to: throw error;

registers-without-pause:
  killed-by: lease.register-retries
  mistake:
    en: Retries without a pause, so waiting kubelets flood a starting API server.
    zh: 重试之间没有间隔，等待中的 kubelet 会压垮刚启动的 API Server。
  changes:
    - file: heartbeat.ts
      from: await clock.sleep(500);
      to: await clock.sleep(0);

saves-up:
  killed-by: outage.no-burst
  mistake:
    en: Saves up unused turns, so after a quiet hour all failed nodes are tainted at once.
    zh: 没用掉的额度会累积，平静一小时后，故障节点会被同时打上污点。
  changes:
    - file: eviction.ts
      from: limiter.nextAt = now + limiter.interval;
      to: limiter.nextAt += limiter.interval;

taints-cached-node:
  killed-by: outage.read-only
  mistake:
    en: plan writes the taint into the cached node, as if the write had already succeeded.
    zh: plan 把污点直接写进缓存中的节点，仿佛写入已经成功。
  changes:
    - file: eviction.ts
      from: limiter.nextAt = now + limiter.interval;
      to: |2-
        limiter.nextAt = now + limiter.interval;
                  node.spec = { taints: [{ key: "node.kubernetes.io/unreachable", effect: "NoExecute" }] };

trusts-the-nodes-clock:
  killed-by: monitor.skew
  mistake:
    en: Compares the Lease's time with the controller's clock, so a node with a wrong clock is misjudged.
    zh: 拿 Lease 里的时间和控制器的时钟比较，时钟不准的节点会被误判。
  changes:
    - file: monitor.ts
      from: |
        import { notReadyTaint, problemTaints, readyCondition, unreachableTaint } from "./nodes";
      to: |
        import { notReadyTaint, problemTaints, readyCondition, unreachableTaint } from "./nodes";
        import { timeOf } from "./timestamp";
    - file: monitor.ts
      from: |2
              this.#renewTime = renewTime;
              this.#heardAt = now;
      to: |2
              this.#renewTime = renewTime;
              this.#heardAt = timeOf(renewTime.replace(".000000", ""));

two-are-many:
  killed-by: zones.partial
  mistake:
    en: Lacks the minimum of three nodes, so two failures stop all evictions in a zone of three.
    zh: 漏了至少三个节点的条件，三节点的可用区坏两个就停止驱逐。
  changes:
    - file: zones.ts
      from: const isWidespread = notReady > 2 && notReady / (ready + notReady) >= unhealthyThreshold;
      to: const isWidespread = notReady / (ready + notReady) >= unhealthyThreshold;

unknown-is-pressure:
  killed-by: monitor.taints
  mistake:
    en: Taints a silent node for memory pressure, although that is merely unknown.
    zh: 失联节点的内存状况只是未知，却被打上了内存压力的污点。
  changes:
    - file: monitor.ts
      from: if (problem && status === "True") keys.push(problem);
      to: if (problem && status !== "False") keys.push(problem);
