blames-the-policy:
  killed-by: limits.reason
  mistake:
    en: Reports ScaleDownLimit instead of TooFewReplicas when the workload reaches its minimum.
    zh: 副本数降到下限时，原因报成了 ScaleDownLimit，而不是 TooFewReplicas。
  changes:
    - file: limits.ts
      from: 'if (limit > min) return { replicas: limit, reason: "ScaleDownLimit" };'
      to: 'if (limit >= min) return { replicas: limit, reason: "ScaleDownLimit" };'

bounds-need-metrics:
  killed-by: decide.bounds
  mistake:
    en: Enforces the maximum only when the metrics can be read.
    zh: 只在指标可读时才检查副本数上限。
  changes:
    - file: autoscaler.ts
      from: |2
            if (current > max) return { replicas: max, reason: "TooManyReplicas" };
      to: ""

counts-terminating:
  killed-by: pods.ignored
  mistake:
    en: Counts terminating pods, which lowers the average.
    zh: 计入了正在终止的 Pod，拉低了平均值。
  changes:
    - file: pod_groups.ts
      from: if (pod.metadata?.deletionTimestamp || pod.status?.phase === "Failed") continue;
      to: if (pod.status?.phase === "Failed") continue;

drops-on-restart:
  killed-by: decide.restart
  mistake:
    en: Starts with an empty history, so a controller that restarts during a dip in load removes pods at once.
    zh: 启动时历史为空，控制器如果在负载回落时重启，就会立即缩容。
  changes:
    - file: autoscaler.ts
      from: |2
            if (this.#recommendations.length === 0)
              this.#recommendations.push({ replicas: current, time: now });
      to: ""

drops-overloaded:
  killed-by: pods.overloaded
  mistake:
    en: Ignores pods that fail their readiness probe under load, exactly when more pods are needed.
    zh: 忽略了因过载而没通过就绪探针的 Pod，而这正是需要扩容的时候。
  changes:
    - file: pod_groups.ts
      from: return notReady && changed < started + times.initialReadinessDelay;
      to: return notReady;

first-recommendation-after-early-returns:
  killed-by: decide.early-rounds
  mistake:
    en: Records the initial replica count only after checking for zero replicas and for min and max, so a first round that returns early records nothing.
    zh: 检查完零副本和上下限才记录初始副本数，第一轮提前返回时就漏记了。
  changes:
    - file: autoscaler.ts
      from: |2
            if (this.#recommendations.length === 0)
              this.#recommendations.push({ replicas: current, time: now });
      to: ""
    - file: autoscaler.ts
      from: |2
            const recommended = combineProposals(current, proposals);
      to: |2
            if (this.#recommendations.length === 0)
              this.#recommendations.push({ replicas: current, time: now });
            const recommended = combineProposals(current, proposals);

follows-the-flip:
  killed-by: missing.flip
  mistake:
    en: Follows the new ratio even when the assumed values reverse the scaling direction.
    zh: 假设的数据让伸缩方向反转后，仍按新比值伸缩。
  changes:
    - file: replica_calculator.ts
      from: if (flipped || withinTolerance(cautious, tolerances)) return current;
      to: if (withinTolerance(cautious, tolerances)) return current;

forgets-unready:
  killed-by: missing.up
  mistake:
    en: Ignores unready pods when scaling up, so it adds more pods while enough are already starting.
    zh: 扩容时没有计入未就绪的 Pod，导致重复扩容。
  changes:
    - file: replica_calculator.ts
      from: if (ratio > 1) for (const pod of [...groups.missing, ...groups.unready]) values.set(pod, 0);
      to: if (ratio > 1) for (const pod of groups.missing) values.set(pod, 0);

idle-is-missing:
  killed-by: pods.missing
  mistake:
    en: Treats zero usage as a missing sample, so idle pods are never removed.
    zh: 把用量为 0 当成没有采样，空闲的 Pod 永远不会被缩掉。
  changes:
    - file: pod_groups.ts
      from: else if (metric === undefined) groups.missing.push(name);
      to: else if (!metric?.value) groups.missing.push(name);

ignores-broken:
  killed-by: decide.broken-metric
  mistake:
    en: Scales down while a metric is unreadable, although that metric may need more replicas.
    zh: 有指标读不到时仍然缩容，而这项指标可能需要更多副本。
  changes:
    - file: autoscaler.ts
      from: "return known.length < proposals.length && highest < current ? undefined : highest;"
      to: return highest;

late-spike:
  killed-by: stabilize.both
  mistake:
    en: Scales up because of a past spike, even though the load has dropped.
    zh: 负载已经下降，却按过去的尖峰扩容。
  changes:
    - file: stabilization.ts
      from: return Math.min(Math.max(current, lowest), highest);
      to: "return desired > current ? lowest : highest;"

limit-per-round:
  killed-by: limits.history
  mistake:
    en: Ignores past changes, so every round gets the policy's full allowance.
    zh: 没有考虑过去的变化，每一轮都能用满策略的额度。
  changes:
    - file: limits.ts
      from: const start = current - changeInPeriod(events, periodSeconds, now);
      to: const start = current;

limit-reverses:
  killed-by: limits.used-up
  mistake:
    en: Lets the scale-up limit fall below the current count, so pods are removed under load.
    zh: 扩容的限速值可能低于当前副本数，导致高负载时反而缩容。
  changes:
    - file: limits.ts
      from: "return up ? Math.max(limit, current) : Math.min(limit, current);"
      to: return limit;

max-is-highest:
  killed-by: limits.select
  mistake:
    en: Treats Max as the highest replica count, which is the smallest change when scaling down.
    zh: 把 Max 理解为副本数最大，缩容时就选成了变化最小的策略。
  changes:
    - file: limits.ts
      from: 'const takeHighest = rules.selectPolicy === (up ? "Max" : "Min");'
      to: const takeHighest = rules.selectPolicy === "Max";

missing-is-idle:
  killed-by: missing.down
  mistake:
    en: Assumes that pods without samples are idle, so a metrics outage shrinks the workload.
    zh: 把没有采样的 Pod 当成空闲，指标一中断就会缩容。
  changes:
    - file: replica_calculator.ts
      from: if (ratio < 1) for (const pod of groups.missing) values.set(pod, target.busy(pod));
      to: if (ratio < 1) for (const pod of groups.missing) values.set(pod, 0);

multiplies-replicas:
  killed-by: ratio.ready
  mistake:
    en: Multiplies the ratio by all replicas, including those still starting, so the workload doubles again every round.
    zh: 用比值乘全部副本数（包括还在启动的），导致每轮都再翻一倍。
  changes:
    - file: ratio.ts
      from: return Math.ceil(ratio * readyPods);
      to: return Math.ceil(ratio * current);

never-shrinks:
  killed-by: limits.policy
  mistake:
    en: Rounds the scale-down limit up, so a small percentage never removes a pod.
    zh: 缩容的限速值向上取整，百分比较小时一个 Pod 也缩不掉。
  changes:
    - file: limits.ts
      from: "return up ? Math.ceil(start * (1 + value / 100)) : Math.trunc(start * (1 - value / 100));"
      to: "return up ? Math.ceil(start * (1 + value / 100)) : Math.ceil(start * (1 - value / 100));"

no-tolerance:
  killed-by: ratio.steady
  mistake:
    en: Ignores the tolerance, so every small fluctuation changes the replica count.
    zh: 没有考虑容差，指标稍有波动就会伸缩。
  changes:
    - file: ratio.ts
      from: |2
          if (withinTolerance(ratio, tolerances)) return current;
      to: ""

no-up-window:
  killed-by: stabilize.up
  mistake:
    en: Ignores the scale-up window, so every spike causes a scale-up.
    zh: 忽略了扩容窗口，每个尖峰都会引发扩容。
  changes:
    - file: stabilization.ts
      from: const lowest = Math.min(desired, ...recent(history, windows.up, now));
      to: const lowest = desired;

one-tolerance:
  killed-by: ratio.tolerance
  mistake:
    en: Uses the scale-up tolerance in both directions.
    zh: 两个方向都用了扩容容差。
  changes:
    - file: ratio.ts
      from: return 1 - tolerances.down <= ratio && ratio <= 1 + tolerances.up;
      to: return 1 - tolerances.up <= ratio && ratio <= 1 + tolerances.up;

only-doubles:
  killed-by: limits.default
  mistake:
    en: Limits a scale-up to double the count without allowing at least 4, so a small workload grows too slowly.
    zh: 扩容最多翻倍，漏掉了至少可以扩到 4 个的规则，副本少时扩容太慢。
  changes:
    - file: limits.ts
      from: return capped(desired, Math.max(2 * current, 4), max);
      to: return capped(desired, 2 * current, max);

pending-is-missing:
  killed-by: pods.pending
  mistake:
    en: Treats pending pods as missing, so they count as busy and block a scale-down.
    zh: 把 Pending 的 Pod 归入 missing，它们按满载计算，阻止了缩容。
  changes:
    - file: pod_groups.ts
      from: if (pod.status?.phase === "Pending") groups.unready.push(name);
      to: if (pod.status?.phase === "Pending") groups.missing.push(name);

period-counts-one-direction:
  killed-by: limits.other-direction
  mistake:
    en: Counts only changes in one direction when computing the replica count at the start of a period.
    zh: 计算周期起点的副本数时，只统计了一个方向的变化。
  changes:
    - file: limits.ts
      from: |2
            const start = current - changeInPeriod(events, periodSeconds, now);
      to: |2
            const own = events.filter(({ change }) => (up ? change > 0 : change < 0));
            const start = current - changeInPeriod(own, periodSeconds, now);

remembers-results:
  killed-by: decide.remembers
  mistake:
    en: Records the stabilized count instead of the recommendation, so a peak never leaves the window.
    zh: 记录的是稳定窗口处理后的值，而不是推荐值，峰值永远不会移出窗口。
  changes:
    - file: autoscaler.ts
      from: "this.#recommendations = [...history, { replicas: recommended, time: now }];"
      to: "this.#recommendations = [...history, { replicas: desired, time: now }];"

rounds-replicas:
  killed-by: ratio.replicas
  mistake:
    en: Rounds to the nearest replica, which can leave the pods above their target.
    zh: 副本数四舍五入而不是向上取整，Pod 的负载可能仍高于目标。
  changes:
    - file: ratio.ts
      from: return Math.ceil(ratio * readyPods);
      to: return Math.round(ratio * readyPods);

rounds-utilization:
  killed-by: ratio.utilization
  mistake:
    en: Rounds utilization to the nearest percent instead of down, so the HPA scales up too early.
    zh: 利用率四舍五入而不是向下取整，导致过早扩容。
  changes:
    - file: ratio.ts
      from: return Math.floor((used * 100) / requested);
      to: return Math.round((used * 100) / requested);

seconds-as-ms:
  killed-by: limits.period
  mistake:
    en: Treats periodSeconds as milliseconds, so past changes never count.
    zh: 把 periodSeconds 当成毫秒，过去的变化都没有计入。
  changes:
    - file: limits.ts
      from: .filter(({ time }) => now - time < periodSeconds * 1000)
      to: .filter(({ time }) => now - time < periodSeconds)

smallest-wins:
  killed-by: decide.largest
  mistake:
    en: Uses the metric that needs the fewest replicas instead of the most.
    zh: 取了需要副本最少的指标，而不是最多的。
  changes:
    - file: autoscaler.ts
      from: const highest = Math.max(...known);
      to: const highest = Math.min(...known);

startup-for-all:
  killed-by: pods.memory
  mistake:
    en: Applies the CPU startup rules to every metric.
    zh: 把 CPU 的启动期规则用在了所有指标上。
  changes:
    - file: pod_groups.ts
      from: else if (resource === "cpu" && isWarmingUp(pod, metric, now, times)) groups.unready.push(name);
      to: else if (isWarmingUp(pod, metric, now, times)) groups.unready.push(name);

stuck-at-zero:
  killed-by: ratio.from-zero
  mistake:
    en: Multiplies the ratio by zero pods, so a workload at zero never scales up.
    zh: 用比值去乘 0 个 Pod，缩到 0 之后再也无法扩容。
  changes:
    - file: ratio.ts
      from: |2
          if (current === 0) return Math.ceil(ratio);
      to: ""

subtracts-one:
  killed-by: ratio.tolerance
  mistake:
    en: Compares ratio - 1 with the tolerance, so floating-point error causes scaling when the ratio is exactly at the bound.
    zh: 拿 ratio - 1 和容差比较，比值恰好在边界上时，浮点误差会引发伸缩。
  changes:
    - file: ratio.ts
      from: return 1 - tolerances.down <= ratio && ratio <= 1 + tolerances.up;
      to: return 1 - ratio <= tolerances.down && ratio - 1 <= tolerances.up;

surge-scales-up:
  killed-by: missing.rollout
  mistake:
    en: Scales up under low load, because a rollout has added a surge pod.
    zh: 滚动更新多出一个 Pod 时，即使负载很低也会扩容。
  changes:
    - file: replica_calculator.ts
      from: "return cautious > 1 ? Math.max(current, replicas) : Math.min(current, replicas);"
      to: "return cautious > 1 ? Math.max(current, replicas) : replicas;"

total-as-ratio:
  killed-by: ratio.total
  mistake:
    en: Checks the tolerance with total / perPod instead of total / (perPod * current).
    zh: 判断容差时用了 total / perPod，而不是 total / (perPod * current)。
  changes:
    - file: ratio.ts
      from: if (current > 0 && withinTolerance(total / (perPod * current), tolerances)) return current;
      to: if (current > 0 && withinTolerance(total / perPod, tolerances)) return current;

trusts-startup:
  killed-by: pods.starting
  mistake:
    en: Counts a CPU sample that overlaps startup, so new pods trigger further scale-ups.
    zh: 计入了与启动期重叠的 CPU 采样，新 Pod 会引发更多扩容。
  changes:
    - file: pod_groups.ts
      from: return notReady || metric.timestamp < changed + metric.window;
      to: return notReady || metric.timestamp < changed;

unknown-readiness-is-unready:
  killed-by: pods.condition
  mistake:
    en: Treats Ready=Unknown like Ready=False, so the pod wrongly counts as warming up.
    zh: 把 Ready=Unknown 当成 Ready=False，误以为 Pod 还在预热。
  changes:
    - file: pod_groups.ts
      from: const notReady = condition.status === "False";
      to: const notReady = condition.status !== "True";

unsigned-events:
  killed-by: decide.behavior
  mistake:
    en: Records a scale-down as a positive change, so the next scale-down removes too many pods.
    zh: 把缩容记成了正的变化量，下一次缩容会缩得过多。
  changes:
    - file: autoscaler.ts
      from: "this.#events.push({ change: to - from, time: now });"
      to: "this.#events.push({ change: Math.abs(to - from), time: now });"

utilization-divides-first:
  killed-by: ratio.exact
  mistake:
    en: Divides before multiplying by 100, so floating-point error can make utilization one percent too low.
    zh: 先除后乘 100，浮点误差可能让利用率少一个百分点。
  changes:
    - file: ratio.ts
      from: return Math.floor((used * 100) / requested);
      to: return Math.floor((used / requested) * 100);

wakes-the-paused:
  killed-by: decide.zero
  mistake:
    en: Scales up a workload that a user has scaled to zero.
    zh: 把用户手动缩到 0 的工作负载又扩容了。
  changes:
    - file: autoscaler.ts
      from: 'if (current === 0 && !scaledToZero) return { replicas: 0, reason: "ScalingDisabled" };'
      to: 'if (current === 0 && min > 0) return { replicas: 0, reason: "ScalingDisabled" };'

window-too-long:
  killed-by: stabilize.highest
  mistake:
    en: Counts a recommendation that is exactly as old as the window, so it lasts one round too long.
    zh: 推荐值恰好满一个窗口时仍被计入，多保留了一轮。
  changes:
    - file: stabilization.ts
      from: return history.filter(({ time }) => now - time < window).map(({ replicas }) => replicas);
      to: return history.filter(({ time }) => now - time <= window).map(({ replicas }) => replicas);

wrong-window:
  killed-by: stabilize.down
  mistake:
    en: Uses the scale-up window for scaling down, so replicas flap.
    zh: 缩容时用了扩容窗口，导致副本数抖动。
  changes:
    - file: stabilization.ts
      from: const highest = highestRecommendation(desired, history, windows.down, now);
      to: const highest = highestRecommendation(desired, history, windows.up, now);
