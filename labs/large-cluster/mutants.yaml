all-annotations:
  killed-by: weight.cache
  mistake:
    en: Keeps all annotations, including the one that holds a copy of the whole spec.
    zh: 保留了所有注解，包括存着整份 spec 副本的那个。
  changes:
    - file: weight.ts
      from: "const annotations = format === undefined ? undefined : { [formatAnnotation]: format };"
      to: "const annotations = format === undefined ? undefined : metadata.annotations;"

always-relists:
  killed-by: herd.resumes
  mistake:
    en: Lists again after every failure, which adds load to an overloaded server.
    zh: 每次失败后都重新 list，加重了过载服务端的负担。
  changes:
    - file: connection.ts
      from: if (isResourceExpired(result.error)) this.#resourceVersion = undefined;
      to: this.#resourceVersion = undefined;

any-label:
  killed-by: select.opt-out
  mistake:
    en: Excludes every pod with a logs label, whatever its value.
    zh: 排除了所有带 logs 标签的 Pod，不论取值是什么。
  changes:
    - file: queries.ts
      from: 'labelSelector: "logs!=off",'
      to: 'labelSelector: "!logs",'

assumes-success:
  killed-by: writes.failed
  mistake:
    en: Treats a failed write as successful, so the status stays stale for 5 minutes.
    zh: 把失败的写入当成成功，状态会过时 5 分钟。
  changes:
    - file: reporter.ts
      from: |2
            if (due && write(status)) {
      to: |2
            if (due) {
              write(status);

caps-jitter:
  killed-by: backoff.jitter
  mistake:
    en: Applies the cap after adding jitter, which removes the jitter in a long outage.
    zh: 加上抖动之后才应用上限，长时间故障时抖动就消失了。
  changes:
    - file: backoff.ts
      from: return Math.max(base, retryAfter) * (1 + random.next());
      to: return Math.min(Math.max(base, retryAfter) * (1 + random.next()), maxDelay);

compares-identity:
  killed-by: writes.unchanged
  mistake:
    en: Compares statuses by identity instead of by value, so every check writes.
    zh: 按引用而不是按内容比较状态，每次检查都会写入。
  changes:
    - file: reporter.ts
      from: const due = !deepEqual(status, written) || clock.now() - writtenAt >= reportPeriod;
      to: const due = status !== written || clock.now() - writtenAt >= reportPeriod;

drops-version:
  killed-by: weight.usable
  mistake:
    en: Drops resourceVersion, which the informer needs to tell a change from a resync.
    zh: 丢掉了 resourceVersion，Informer 无法区分变更和 resync。
  changes:
    - file: weight.ts
      from: "metadata: { name, namespace, uid, resourceVersion, labels, annotations },"
      to: "metadata: { name, namespace, uid, labels, annotations },"

empty-token-continues:
  killed-by: pages.last
  mistake:
    en: Treats an empty continue token as another page, so the list restarts and pods are counted again.
    zh: 把空的 continue 令牌当成还有下一页，列表从头再读，Pod 被重复计数。
  changes:
    - file: census.ts
      from: "} while (token);"
      to: "} while (token !== undefined);"

failed-write-resets-heartbeat:
  killed-by: writes.five-minutes
  mistake:
    en: Updates the time of the last write even when it fails, so a failed refresh isn't retried for 5 minutes.
    zh: 写入失败也更新了上次写入的时间，失败的刷新要 5 分钟后才重试。
  changes:
    - file: reporter.ts
      from: |2
            if (due && write(status)) {
              written = status;
      to: |2
            if (due) {
              if (write(status)) written = status;

fixed-timeout:
  killed-by: herd.timeouts
  mistake:
    en: Uses a fixed watch timeout, so all agents reconnect together every 5 minutes.
    zh: watch 的超时是固定的，所有 agent 每 5 分钟同时重连一次。
  changes:
    - file: connection.ts
      from: const timeoutSeconds = this.#random.int(300, 600);
      to: const timeoutSeconds = 300;

in-lockstep:
  killed-by: writes.spread
  mistake:
    en: Doesn't randomize the first check, so all agents write in the same second.
    zh: 第一次检查没有随机错开，所有 agent 在同一秒写入。
  changes:
    - file: reporter.ts
      from: clock.setTimer(random.int(0, checkPeriod - 1), check);
      to: clock.setTimer(0, check);

json-first:
  killed-by: weight.protobuf
  mistake:
    en: Offers JSON first, so the server never picks protobuf.
    zh: 把 JSON 写在了前面，服务端永远不会选 protobuf。
  changes:
    - file: weight.ts
      from: return `application/vnd.kubernetes.protobuf${as},application/json${as}`;
      to: return `application/json${as},application/vnd.kubernetes.protobuf${as}`;

never-refreshes:
  killed-by: writes.refresh
  mistake:
    en: Never refreshes an unchanged status, so a healthy agent looks dead.
    zh: 状态不变就从不刷新，正常的 agent 看起来像已经停止。
  changes:
    - file: reporter.ts
      from: const due = !deepEqual(status, written) || clock.now() - writtenAt >= reportPeriod;
      to: const due = !deepEqual(status, written);

never-restarts:
  killed-by: pages.expired
  mistake:
    en: Throws on the first expired token instead of starting over.
    zh: 令牌第一次过期就抛出错误，没有从头再读。
  changes:
    - file: census.ts
      from: if (!isResourceExpired(error) || attempt === 3) throw error;
      to: throw error;

no-bookmarks:
  killed-by: herd.sequence
  mistake:
    en: Doesn't request bookmarks, so versions expire and a short outage causes 5,000 list requests.
    zh: 没有请求 bookmark，版本号会过期，短暂的中断就会引发 5000 次 list。
  changes:
    - file: connection.ts
      from: "const options = { ...query, resourceVersion, timeoutSeconds, allowWatchBookmarks: true };"
      to: const options = { ...query, resourceVersion, timeoutSeconds };

no-cap:
  killed-by: backoff.doubles
  mistake:
    en: Doesn't cap the delay, so agents keep waiting long after an outage has ended.
    zh: 等待时间没有上限，故障早已结束，agent 还在等待。
  changes:
    - file: backoff.ts
      from: "base = now - lastFailure > resetAfter ? initialDelay : Math.min(base * 2, maxDelay);"
      to: "base = now - lastFailure > resetAfter ? initialDelay : base * 2;"

no-fallback:
  killed-by: weight.fallback
  mistake:
    en: Has no JSON fallback, so requests for custom resources fail with 406.
    zh: 没有用 JSON 兜底，请求自定义资源会得到 406。
  changes:
    - file: weight.ts
      from: return `application/vnd.kubernetes.protobuf${as},application/json${as}`;
      to: return `application/vnd.kubernetes.protobuf${as}`;

one-suffix:
  killed-by: weight.metadata
  mistake:
    en: Adds the metadata suffix only to the JSON media type.
    zh: 只给 JSON 加了元数据后缀，漏掉了 protobuf。
  changes:
    - file: weight.ts
      from: return `application/vnd.kubernetes.protobuf${as},application/json${as}`;
      to: return `application/vnd.kubernetes.protobuf,application/json${as}`;

restarts-forever:
  killed-by: pages.gives-up
  mistake:
    en: Restarts on every expired token, so a slow list never ends.
    zh: 令牌每次过期都重来，耗时长的 list 永远不会结束。
  changes:
    - file: census.ts
      from: if (!isResourceExpired(error) || attempt === 3) throw error;
      to: if (!isResourceExpired(error)) throw error;

retries-anything:
  killed-by: pages.other-errors
  mistake:
    en: Restarts the list after any error, even when the server is overloaded.
    zh: 任何错误都从头再读，服务端过载时也是如此。
  changes:
    - file: census.ts
      from: if (!isResourceExpired(error) || attempt === 3) throw error;
      to: if (attempt === 3) throw error;

retries-at-once:
  killed-by: writes.failed
  mistake:
    en: Repeats a failed write at once, which adds load to a server that is already failing.
    zh: 写入失败后立刻重试，给已经出故障的服务器增加负担。
  changes:
    - file: reporter.ts
      from: due && write(status)
      to: due && (write(status) || write(status))

retry-after-capped:
  killed-by: backoff.long-retry-after
  mistake:
    en: Caps Retry-After at 30 s, so it retries earlier than the server asked.
    zh: Retry-After 也被限制在 30 s 以内，重试得比服务端要求的早。
  changes:
    - file: backoff.ts
      from: return Math.max(base, retryAfter) * (1 + random.next());
      to: return Math.min(Math.max(base, retryAfter), maxDelay) * (1 + random.next());

retry-after-raises-base:
  killed-by: backoff.retry-after
  mistake:
    en: Keeps Retry-After as the base delay, so later delays are too long.
    zh: 把 Retry-After 当成了基础延迟，之后的延迟都过长。
  changes:
    - file: backoff.ts
      from: return Math.max(base, retryAfter) *
      to: |-
        base = Math.max(base, retryAfter);
        return base *

running-only:
  killed-by: select.finished
  mistake:
    en: Selects only running pods, and misses pending pods whose init containers already write logs.
    zh: 只选了 Running 的 Pod，漏掉了 Init 容器已在写日志的 Pending Pod。
  changes:
    - file: queries.ts
      from: "fieldSelector: `spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`,"
      to: "fieldSelector: `spec.nodeName=${node},status.phase=Running`,"

seconds-as-ms:
  killed-by: backoff.retry-after
  mistake:
    en: Reads Retry-After as milliseconds.
    zh: 把 Retry-After 当成了毫秒。
  changes:
    - file: backoff.ts
      from: const retryAfter = (suggestsClientDelay(error) ?? 0) * 1000;
      to: const retryAfter = (suggestsClientDelay(error) ?? 0);

sleeps-between-checks:
  killed-by: writes.period
  mistake:
    en: Waits for a promise between checks instead of setting a timer.
    zh: 两次检查之间等待 Promise，而不是设置定时器。
  changes:
    - file: reporter.ts
      from: clock.setTimer(checkPeriod, check);
      to: void new Promise<void>((resolve) => clock.setTimer(checkPeriod, resolve)).then(check);

starts-at-once:
  killed-by: herd.ranges
  mistake:
    en: Has no startup delay, so 5,000 agents list in the same second.
    zh: 启动时没有随机等待，5000 个 agent 在同一秒 list。
  changes:
    - file: connection.ts
      from: return this.#call(this.#random.int(0, 30_000));
      to: return this.#call(0);

stops-short:
  killed-by: pages.short
  mistake:
    en: Treats a short page as the last one.
    zh: 把不满的一页当成了最后一页。
  changes:
    - file: census.ts
      from: token = page.metadata?.continue;
      to: "token = page.items.length < 500 ? undefined : page.metadata?.continue;"

version-zero:
  killed-by: pages.all
  mistake:
    en: Lists with resourceVersion 0, for which the server's cache ignores the limit.
    zh: list 时指定了 resourceVersion 为 0，服务端的缓存会忽略 limit。
  changes:
    - file: census.ts
      from: "const page = await list({ labelSelector, limit: 500, continue: token });"
      to: 'const page = await list({ labelSelector, limit: 500, resourceVersion: "0", continue: token });'

watches-everything:
  killed-by: herd.list-watch
  mistake:
    en: Filters the list but watches the whole cluster.
    zh: list 带了筛选条件，watch 却针对整个集群。
  changes:
    - file: connection.ts
      from: "const options = { ...query, resourceVersion, timeoutSeconds, allowWatchBookmarks: true };"
      to: "const options = { resourceVersion, timeoutSeconds, allowWatchBookmarks: true };"

whole-cluster:
  killed-by: select.node
  mistake:
    en: Doesn't select by node, so every agent reads the whole cluster.
    zh: 没有按节点筛选，每个 agent 都读取整个集群。
  changes:
    - file: queries.ts
      from: "fieldSelector: `spec.nodeName=${node},status.phase!=Succeeded,status.phase!=Failed`,"
      to: "fieldSelector: `status.phase!=Succeeded,status.phase!=Failed`,"
