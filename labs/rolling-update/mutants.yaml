any-change:
  killed-by: progress.moves
  mistake:
    en: Treats a pod that stops being ready as progress.
    zh: 把 Pod 不再就绪也当成了进展。
  changes:
    - file: progress.ts
      from: after.readyReplicas > before.readyReplicas ||
      to: after.readyReplicas !== before.readyReplicas ||

any-order:
  killed-by: rolling.oldest
  mistake:
    en: Shrinks ReplicaSets in the order given instead of oldest first.
    zh: 按传入的顺序缩容，而不是从最老的 ReplicaSet 开始。
  changes:
    - file: rolling.ts
      from: return oldestFirst(sets).map((set) => {
      to: return sets.map((set) => {

both-zero:
  killed-by: limits.never-stuck
  mistake:
    en: Checks for zero before rounding, so a small Deployment can never take its first step.
    zh: 在取整之前判断是否为 0，副本少的 Deployment 永远无法开始发布。
  changes:
    - file: limits.ts
      from: "if (surge === 0 && unavailable === 0) return { surge, unavailable: 1 };"
      to: "if (settings.maxSurge === 0 && settings.maxUnavailable === 0) return { surge, unavailable: 1 };"

by-age:
  killed-by: revisions.history
  mistake:
    en: Trims history by age instead of by revision, which deletes a revision that was recently restored.
    zh: 按创建时间而不是版本号清理历史，会删掉最近刚回滚到的版本。
  changes:
    - file: revisions.ts
      from: return byRevision(alive).slice(0, Math.max(excess, 0)).filter(isEmpty);
      to: return oldestFirst(alive).slice(0, Math.max(excess, 0)).filter(isEmpty);

counts-old-only:
  killed-by: rolling.surge
  mistake:
    en: Leaves the new pods out of the total, so every sync surges again.
    zh: 总数里漏掉了新 Pod，每次同步都会再超额扩容。
  changes:
    - file: rolling.ts
      from: return resized(newSet, scaleUpTarget(deployment, newSet, [...oldSets, newSet]));
      to: return resized(newSet, scaleUpTarget(deployment, newSet, oldSets));

default-unavailable:
  killed-by: traffic.capacity
  mistake:
    en: Leaves maxUnavailable at 25%, which a busy service can't afford.
    zh: maxUnavailable 仍是默认的 25%，繁忙的服务承受不住。
  changes:
    - file: manifest.ts
      from: 'strategy: { rollingUpdate: { maxSurge: "25%", maxUnavailable: 0 } },'
      to: 'strategy: { rollingUpdate: { maxSurge: "25%" } },'

deletes-live:
  killed-by: revisions.in-use
  mistake:
    en: Deletes ReplicaSets that still have pods.
    zh: 删除了还有 Pod 的 ReplicaSet。
  changes:
    - file: revisions.ts
      from: return byRevision(alive).slice(0, Math.max(excess, 0)).filter(isEmpty);
      to: return byRevision(alive).slice(0, Math.max(excess, 0));

edits-cache:
  killed-by: revisions.find
  mistake:
    en: Deletes the hash label from a shallow copy, which corrupts the cached ReplicaSet.
    zh: 在浅拷贝上删除哈希标签，改坏了缓存里的 ReplicaSet。
  changes:
    - file: revisions.ts
      from: const metadata = deepCopy(template.metadata);
      to: const metadata = { ...template.metadata };

exits-early:
  killed-by: server.drains
  mistake:
    en: Exits with requests in flight.
    zh: 还有在途请求就退出了。
  changes:
    - file: server.ts
      from: if (this.#draining && this.#inFlight === 0) this.#host.exit();
      to: if (this.#draining) this.#host.exit();

exits-when-idle:
  killed-by: server.idle
  mistake:
    en: The server exits as soon as it is idle, even without SIGTERM.
    zh: 服务器一空闲就退出，即使没有收到 SIGTERM。
  changes:
    - file: server.ts
      from: this.#draining && this.#inFlight === 0
      to: this.#inFlight === 0

generous-budget:
  killed-by: rolling.budget
  mistake:
    en: Deletes unavailable old pods even though the new pods aren't available either.
    zh: 新 Pod 还不可用，就删掉了不可用的旧 Pod。
  changes:
    - file: rolling.ts
      from: const budget = sum(oldSets, sizeOf) + availableOf(newSet) - minAvailable(deployment);
      to: const budget = sum(oldSets, sizeOf) + sizeOf(newSet) - minAvailable(deployment);

grace-excludes-hook:
  killed-by: traffic.long
  mistake:
    en: Assumes that the grace period starts after preStop, so it is too short.
    zh: 以为宽限期从 preStop 结束后才开始，设置得太短。
  changes:
    - file: manifest.ts
      from: "terminationGracePeriodSeconds: 50,"
      to: "terminationGracePeriodSeconds: 40,"

ignores-old:
  killed-by: progress.complete
  mistake:
    en: Reports a rollout as complete while old pods are still running.
    zh: 旧 Pod 还在运行，就认为发布已完成。
  changes:
    - file: progress.ts
      from: return [replicas, updatedReplicas, availableReplicas].every((n) => n === sizeOf(deployment));
      to: return [updatedReplicas, availableReplicas].every((n) => n === sizeOf(deployment));

ignores-pause:
  killed-by: sync.paused
  mistake:
    en: Rolls out a paused Deployment.
    zh: Deployment 已暂停，却仍在推进发布。
  changes:
    - file: sync.ts
      from: if (deployment.spec?.paused || isScalingEvent(deployment, all))
      to: if (isScalingEvent(deployment, all))

keeps-broken:
  killed-by: rolling.unhealthy
  mistake:
    en: Never deletes unavailable old pods, so they block the release that would fix them.
    zh: 不删除不可用的旧 Pod，它们会挡住用来修复的发布。
  changes:
    - file: rolling.ts
      from: const cleaned = cleanupUnhealthyReplicas(oldSets, budget);
      to: const cleaned = oldSets;

keeps-hash:
  killed-by: revisions.undo
  mistake:
    en: Copies pod-template-hash into the Deployment.
    zh: 把 pod-template-hash 标签复制进了 Deployment。
  changes:
    - file: revisions.ts
      from: "spec: { selector: {}, ...deployment.spec, template: withoutHash(target.spec?.template) },"
      to: "spec: { selector: {}, ...deployment.spec, template: target.spec?.template ?? {} },"

no-min-ready:
  killed-by: traffic.handover
  mistake:
    en: Deletes an old pod before the load balancer has discovered the new one.
    zh: 负载均衡器还没发现新 Pod，就删除了旧 Pod。
  changes:
    - file: manifest.ts
      from: |2
            minReadySeconds: 5,
      to: ""

overlaps:
  killed-by: sync.recreate
  mistake:
    en: With Recreate, starts the new version while the old one is still shutting down.
    zh: 策略为 Recreate 时，旧版本还没退出就启动了新版本。
  changes:
    - file: sync.ts
      from: if (!isRollingUpdate(deployment) && (sum(oldSets, sizeOf) > 0 || oldPods > 0))
      to: if (!isRollingUpdate(deployment) && (sum(oldSets, sizeOf) > 0))

overshoots:
  killed-by: rolling.desired
  mistake:
    en: Grows the new ReplicaSet past the desired size.
    zh: 新 ReplicaSet 扩容后超过了期望值。
  changes:
    - file: rolling.ts
      from: "return room <= 0 ? sizeOf(newSet) : Math.min(sizeOf(newSet) + room, desired);"
      to: "return room <= 0 ? sizeOf(newSet) : sizeOf(newSet) + room;"

prefers-new:
  killed-by: scaling.single
  mistake:
    en: Starts the new version when a paused Deployment is scaled.
    zh: 给暂停的 Deployment 扩容时，启动了新版本。
  changes:
    - file: scaling.ts
      from: const only = active[0] ?? newSet ?? oldestFirst(oldSets).at(-1);
      to: const only = newSet ?? active[0] ?? oldestFirst(oldSets).at(-1);

pushes-to-old-sets:
  killed-by: sync.rolls
  mistake:
    en: The new ReplicaSet is pushed into the caller's list of old ones.
    zh: 把新 ReplicaSet 直接加进了调用方的旧 ReplicaSet 列表。
  changes:
    - file: rolling.ts
      from: "  return resized(newSet, scaleUpTarget(deployment, newSet, [...oldSets, newSet]));"
      to: |2-
          (oldSets as ReplicaSet[]).push(newSet);
          return resized(newSet, scaleUpTarget(deployment, newSet, oldSets));

ready-early:
  killed-by: server.ready
  mistake:
    en: Reports ready before the warm-up has finished.
    zh: 预热还没结束就报告就绪。
  changes:
    - file: server.ts
      from: return this.#warm && !this.#draining;
      to: return !this.#draining;

renumbers:
  killed-by: revisions.number
  mistake:
    en: Starts again at revision 1 once the history is deleted.
    zh: 历史删除之后，版本号又从 1 开始。
  changes:
    - file: revisions.ts
      from: return Math.max(revisionOf(newSet), next);
      to: return next;

resizes-both:
  killed-by: sync.one-step
  mistake:
    en: One sync resizes both the new ReplicaSet and the old ones.
    zh: 一次同步既调整新 ReplicaSet 的大小，又调整旧的。
  changes:
    - file: sync.ts
      from: "if (sizeOf(next) !== sizeOf(newSet)) return { action: \"roll\", replicaSets: [next] };"
      to: |2-
        if (sizeOf(next) !== sizeOf(newSet)) {
            const old = reconcileOldReplicaSets(deployment, newSet, oldSets);
            return { action: "roll", replicaSets: [next, ...old] };
          }

rounds-down:
  killed-by: scaling.proportional
  mistake:
    en: Rounds shares down, which favors the largest ReplicaSet.
    zh: 各自的份额向下取整，最大的 ReplicaSet 分得过多。
  changes:
    - file: scaling.ts
      from: const share = Math.round((sizeOf(set) * allowed) / before) - sizeOf(set);
      to: const share = Math.floor((sizeOf(set) * allowed) / before) - sizeOf(set);

rounds-up:
  killed-by: limits.rounding
  mistake:
    en: Rounds maxUnavailable up, so a Deployment with one replica goes down during every update.
    zh: maxUnavailable 向上取整，单副本的 Deployment 每次更新都会中断服务。
  changes:
    - file: limits.ts
      from: const unavailable = getScaledValueFromIntOrPercent(settings.maxUnavailable ?? 0, desired, false);
      to: const unavailable = getScaledValueFromIntOrPercent(settings.maxUnavailable ?? 0, desired, true);

scales-new-only:
  killed-by: sync.scaled
  mistake:
    en: Adds all new replicas to the new ReplicaSet, which may be broken, instead of scaling in proportion.
    zh: 没有按比例扩容，新增的副本全给了可能有问题的新版本。
  changes:
    - file: sync.ts
      from: if (deployment.spec?.paused || isScalingEvent(deployment, all))
      to: if (deployment.spec?.paused)

scales-twice:
  killed-by: scaling.interrupted
  mistake:
    en: Uses the current total instead of each ReplicaSet's max-replicas annotation, so the proportions are wrong after a sync that failed halfway.
    zh: 用了当前总数而不是各自的 max-replicas 注解，同步中途失败后比例就不对了。
  changes:
    - file: scaling.ts
      from: const before = annotatedNumber(set, maxReplicasAnnotation) || deployment.status?.replicas;
      to: const before = sum(active, sizeOf);

short-sleep:
  killed-by: traffic.race
  mistake:
    en: Sleeps too briefly in preStop, so the port closes while the load balancer still sends requests.
    zh: preStop 等待太短，负载均衡器还在转发请求，端口就关闭了。
  changes:
    - file: manifest.ts
      from: "lifecycle: { preStop: { sleep: { seconds: 5 } } },"
      to: "lifecycle: { preStop: { sleep: { seconds: 1 } } },"

since-start:
  killed-by: progress.deadline
  mistake:
    en: Measures the deadline from the start of the rollout, so a large, healthy rollout times out.
    zh: 期限从发布开始算起，规模大的正常发布也会超时。
  changes:
    - file: progress.ts
      from: return now - timeOf(condition.lastUpdateTime ?? "") > deadlineOf(deployment);
      to: return now - timeOf(condition.lastTransitionTime ?? "") > deadlineOf(deployment);

stale-annotation:
  killed-by: sync.history
  mistake:
    en: Treats an empty ReplicaSet's stale annotation as a scaling event, so the rollout never advances.
    zh: 把空 ReplicaSet 上过时的注解当成扩缩容，发布再也无法推进。
  changes:
    - file: sync.ts
      from: return sizeOf(set) > 0 && scaledFor !== undefined && scaledFor !== sizeOf(deployment);
      to: return scaledFor !== undefined && scaledFor !== sizeOf(deployment);

surge-at-zero:
  killed-by: scaling.to-zero
  mistake:
    en: Keeps surge pods running in a Deployment scaled to zero.
    zh: Deployment 缩到 0 之后，仍保留了超额的 Pod。
  changes:
    - file: scaling.ts
      from: "const allowed = desired === 0 ? 0 : desired + limitsOf(deployment).surge;"
      to: const allowed = desired + limitsOf(deployment).surge;

tcp-probe:
  killed-by: traffic.warm
  mistake:
    en: Uses a TCP probe, which passes long before the server can respond.
    zh: 用了 TCP 探针，服务端还不能响应，探测就通过了。
  changes:
    - file: manifest.ts
      from: 'readinessProbe: { httpGet: { path: "/ready", port: 8080 }, periodSeconds: 2 },'
      to: "readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 },"

times-out-later:
  killed-by: progress.settled
  mistake:
    en: Lets a rollout time out long after it has finished.
    zh: 早已完成的发布也会被判为超时。
  changes:
    - file: progress.ts
      from: |2
          if (condition.reason === "NewReplicaSetAvailable") return false;
      to: ""

trusts-size:
  killed-by: rolling.floor
  mistake:
    en: Counts pods that are still starting as available, so a broken release replaces every working pod.
    zh: 把还在启动的 Pod 算作可用，有问题的版本会替换掉所有正常的 Pod。
  changes:
    - file: rolling.ts
      from: return scaleDownAvailable(deployment, cleaned, sum([...cleaned, newSet], availableOf));
      to: return scaleDownAvailable(deployment, cleaned, sum([...cleaned, newSet], sizeOf));

uncapped:
  killed-by: limits.deployment
  mistake:
    en: Doesn't cap unavailable at the desired size, so the minimum number of available pods goes negative.
    zh: unavailable 没有以期望值为限，可用 Pod 数的下限成了负数。
  changes:
    - file: limits.ts
      from: "return { surge, unavailable: Math.min(unavailable, desired) };"
      to: return { surge, unavailable };

undoes-paused:
  killed-by: revisions.refuses
  mistake:
    en: Allows a rollback of a paused Deployment, which will never carry it out.
    zh: 允许回滚已暂停的 Deployment，而它并不会执行。
  changes:
    - file: revisions.ts
      from: |2
          if (deployment.spec?.paused) throw new Error("resume the Deployment before you roll it back");
      to: ""

warm-up-after-sigterm-turns-ready:
  killed-by: server.early-sigterm
  mistake:
    en: Uses a single readiness flag, so a warm-up that ends after SIGTERM makes the server ready again.
    zh: 只用一个标志表示就绪，SIGTERM 之后才结束的预热会让服务端重新就绪。
  changes:
    - file: server.ts
      from: return this.#warm && !this.#draining;
      to: return this.#warm;
    - file: server.ts
      from: |2
            this.#draining = true;
      to: |2
            this.#draining = true;
            this.#warm = false;
