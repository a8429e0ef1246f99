all-for-one:
  killed-by: watch.slow
  mistake:
    en: Ends every watch when a single watcher is slow.
    zh: 只要有一个 watcher 慢，就结束所有 watch。
  changes:
    - file: dispatcher.ts
      from: if (!watcher.add(event)) watcher.close();
      to: if (!watcher.add(event)) this.terminateAllWatchers();

any-change-will-do:
  killed-by: cache.fresh
  mistake:
    en: Stops waiting at the first change regardless of its version, so a client can read stale data.
    zh: 一有变化就停止等待而不看版本，客户端可能读到过期的数据。
  changes:
    - file: watch_cache.ts
      from: while (this.resourceVersion < resourceVersion) {
      to: if (this.resourceVersion < resourceVersion) {

begins-with-all:
  killed-by: watch.selector
  mistake:
    en: Does not apply the selector to a watch's initial events.
    zh: 没有对 watch 的初始事件应用选择器。
  changes:
    - file: cacher.ts
      from: for (const object of newest?.items ?? this.watchCache.list(prefix).filter(scope.selected))
      to: for (const object of newest?.items ?? this.watchCache.list(prefix))

bookmark-ahead:
  killed-by: watch.bookmark-progress
  mistake:
    en: Puts the cache's version in a bookmark before the watcher has all events up to it, so a reconnecting client skips events.
    zh: 事件还没发完，bookmark 就用了缓存的最新版本，客户端重连后会漏掉事件。
  changes:
    - file: cacher.ts
      from: const version = this.dispatcher.lastProcessedResourceVersion;
      to: const version = this.watchCache.resourceVersion;

bookmark-backwards:
  killed-by: watcher.order
  mistake:
    en: Sends a bookmark older than the previous event, so a reconnecting client gets that event twice.
    zh: 发送的 bookmark 比前一个事件还旧，客户端重连后会重复收到该事件。
  changes:
    - file: cache_watcher.ts
      from: if (this.#stopped || resourceVersion < this.#sent) return true;
      to: if (this.#stopped || resourceVersion < this.#options.resourceVersion) return true;

budget-per-slow-watcher:
  killed-by: watch.budget
  mistake:
    en: Gives each slow watcher the whole time budget, so the total wait grows with their number.
    zh: 每个慢 watcher 都独占一份时间预算，总等待时间随数量增长。
  changes:
    - file: dispatcher.ts
      from: |2
            const deadline = this.#clock.now() + this.#budget.takeAvailable();
      to: |2
            const left = this.#budget.takeAvailable();
            const deadline = this.#clock.now() + left;
    - file: dispatcher.ts
      from: |2
              const left = deadline - this.#clock.now();
      to: ""
    - file: dispatcher.ts
      from: this.#budget.returnUnused(deadline - this.#clock.now());
      to: this.#budget.returnUnused(Math.max(0, deadline - this.#clock.now()));

close-drops:
  killed-by: watcher.close
  mistake:
    en: Discards buffered events in close(), so a briefly slow client makes no progress.
    zh: close() 时丢弃了已缓冲的事件，客户端稍慢一下就毫无进展。
  changes:
    - file: cache_watcher.ts
      from: |2
            this.#options.forget();
      to: |2
            this.#options.forget();
            this.input.length = 0;

close-wakes-nobody:
  killed-by: watcher.close
  mistake:
    en: Does not wake a pending next() when the watch ends, so the client hangs forever.
    zh: watch 结束时没有唤醒正在等待的 next()，客户端会一直挂起。
  changes:
    - file: cache_watcher.ts
      from: |2
            this.#options.forget();
            this.#wake?.();
      to: |2
            this.#options.forget();

deleted-as-new:
  killed-by: watcher.selector
  mistake:
    en: Sends the new object in a DELETED event, instead of the last state that matched the selector.
    zh: DELETED 事件里放的是新对象，而不是最后匹配选择器的状态。
  changes:
    - file: cache_watcher.ts
      from: |2
          return {
            type: "DELETED",
            object: {
              ...prevObject,
              metadata: { ...prevObject.metadata, resourceVersion: String(resourceVersion) },
            },
          };
      to: |2
          return { type: "DELETED", object };

deleted-in-place:
  killed-by: watcher.selector
  mistake:
    en: Writes the event's version into the shared previous object, so other watchers see a wrong version.
    zh: 直接修改了共享的旧对象的版本，其他 watcher 会看到错误的版本。
  changes:
    - file: cache_watcher.ts
      from: |2
          return {
            type: "DELETED",
            object: {
              ...prevObject,
              metadata: { ...prevObject.metadata, resourceVersion: String(resourceVersion) },
            },
          };
      to: |2
          prevObject.metadata!.resourceVersion = String(resourceVersion);
          return { type: "DELETED", object: prevObject };

deleted-stays:
  killed-by: cache.events
  mistake:
    en: Leaves deleted objects in the store, so lists still show them.
    zh: 已删除的对象仍留在缓存里，list 还会返回它们。
  changes:
    - file: watch_cache.ts
      from: |2
            if (type === "DELETED") this.store.delete(key);
            else this.store.set(key, object);
      to: |2
            this.store.set(key, object);

drops-for-slow:
  killed-by: watch.slow
  mistake:
    en: Drops an event when the buffer is full and keeps the watch open, so the client silently misses it.
    zh: 缓冲区满时丢弃事件却不关闭 watch，客户端漏掉了事件也不知道。
  changes:
    - file: dispatcher.ts
      from: if (!watcher.add(event)) watcher.close();
      to: watcher.add(event);

exact-from-cache:
  killed-by: list.exact
  mistake:
    en: Serves an Exact list from the cache, which only has the latest state.
    zh: 用缓存响应 Exact 的 list，而缓存只有最新的状态。
  changes:
    - file: list_policy.ts
      from: |2
          resourceVersionMatch,
      to: ""
    - file: list_policy.ts
      from: return newest || page || resourceVersionMatch === "Exact";
      to: return newest || page;

gap-unseen:
  killed-by: cache.expired
  mistake:
    en: Returns the remaining events for a version older than the window instead of Expired, so events are silently lost.
    zh: 版本早于窗口时返回剩余的事件而不是 Expired，事件悄悄丢失。
  changes:
    - file: watch_cache.ts
      from: if (this.buffer.push(event)) this.#removedEventSinceRelist = true;
      to: this.buffer.push(event);

grows-beyond:
  killed-by: window.slides
  mistake:
    en: Doubles the window without an upper bound, so a burst of events can exhaust memory.
    zh: 窗口扩容没有上限，大量事件会耗尽内存。
  changes:
    - file: cyclic_buffer.ts
      from: if (fresh(this.startIndex)) this.#moveTo(Math.min(this.capacity * 2, this.#upperBoundCapacity));
      to: if (fresh(this.startIndex)) this.#moveTo(this.capacity * 2);

joins-late:
  killed-by: watch.one-moment
  mistake:
    en: Awaits between reading the state and adding the watcher, so events in that gap are lost.
    zh: 读取状态和加入 watcher 之间有 await，这期间的事件会丢失。
  changes:
    - file: cacher.ts
      from: |2
            this.dispatcher.add(watcher);
      to: |2
            await Promise.resolve();
            this.dispatcher.add(watcher);

leaves-in-silence:
  killed-by: watcher.selector
  mistake:
    en: Sends no DELETED event when an object stops matching the selector, so the client keeps it forever.
    zh: 对象不再匹配选择器时没有发送 DELETED，客户端会一直保留它。
  changes:
    - file: cache_watcher.ts
      from: if (!was) return undefined;
      to: if (!was || type !== "DELETED") return undefined;

leaves-unseen:
  killed-by: window.slides
  mistake:
    en: Never returns true from push, so the cache does not know that events were dropped.
    zh: push 从不返回 true，缓存不知道有事件已被移除。
  changes:
    - file: cyclic_buffer.ts
      from: return this.startIndex > before;
      to: return false;

list-version-expired:
  killed-by: cache.since
  mistake:
    en: Treats the list's own version as too old, so a watch right after a list gets Expired.
    zh: 把 list 自己的版本也当成过旧，list 之后紧接着的 watch 会得到 Expired。
  changes:
    - file: watch_cache.ts
      from: if (resourceVersion < oldest - 1)
      to: if (resourceVersion < oldest)

never-grows:
  killed-by: window.grows
  mistake:
    en: Never grows the window, so on a busy cluster a brief disconnect forces a relist.
    zh: 窗口从不扩容，繁忙的集群里客户端稍一断开就得重新 list。
  changes:
    - file: cyclic_buffer.ts
      from: |2
              this.#resize(event.recordTime);
      to: ""

never-relists:
  killed-by: break.relist
  mistake:
    en: Retries an expired watch from the same version instead of relisting, so the cache never catches up.
    zh: watch 过期后仍从同一版本重试而不重新 list，缓存永远停在原地。
  changes:
    - file: cacher.ts
      from: if (isResourceExpired(error)) throw error;
      to: this.#config.log?.warn(String(error));

never-shrinks:
  killed-by: window.shrinks
  mistake:
    en: Never shrinks the window after it has grown.
    zh: 窗口扩容之后从不缩小。
  changes:
    - file: cyclic_buffer.ts
      from: |2
            else if (!fresh(this.endIndex - Math.floor(this.capacity / 4)))
              this.#moveTo(Math.max(Math.floor(this.capacity / 2), this.#lowerBoundCapacity));
      to: ""

newest-from-cache:
  killed-by: list.newest
  mistake:
    en: Serves a list without a version from the cache, so clients may not see their own writes.
    zh: 用缓存响应不带版本的 list，客户端可能读不到自己刚写入的内容。
  changes:
    - file: list_policy.ts
      from: |2
          const newest = resourceVersion === "";
      to: ""
    - file: list_policy.ts
      from: return newest || page || resourceVersionMatch === "Exact";
      to: return page || resourceVersionMatch === "Exact";

no-last-bookmark:
  killed-by: watcher.bookmark-time
  mistake:
    en: Sends no bookmark before the deadline, so the client resumes from an older version that may have expired.
    zh: 截止之前没有发送 bookmark，客户端只能从较旧的版本恢复，而它可能已经过期。
  changes:
    - file: bookmarks.ts
      from: |2
          const next = Math.min(
            now + bookmarkFrequency,
            deadline === undefined ? Infinity : deadline - beforeDeadline,
          );
          return next > now ? next : undefined;
      to: |2
          const next = now + bookmarkFrequency;
          return deadline === undefined || next < deadline ? next : undefined;

no-pause:
  killed-by: break.pause
  mistake:
    en: Reopens the watch without waiting for retryPeriod, which floods a struggling etcd.
    zh: 不等 retryPeriod 就重新 watch，会让已经出故障的 etcd 雪上加霜。
  changes:
    - file: cacher.ts
      from: await clock.sleep(retryPeriod);
      to: clock.now();

not-ready-page-ignores-field-selector:
  killed-by: list.not-ready
  mistake:
    en: Checks only the label selector while the cache is not ready, so a limited list with a field selector goes to the storage.
    zh: 缓存未就绪时只检查了标签选择器，带 limit 和字段选择器的 list 被交给了存储。
  changes:
    - file: cacher.ts
      from: |
        function isPageOfAll({ limit = 0, labelSelector = "", fieldSelector = "" }: ListOptions): boolean {
          return limit > 0 && labelSelector === "" && fieldSelector === "";
      to: |
        function isPageOfAll({ limit = 0, labelSelector = "" }: ListOptions): boolean {
          return limit > 0 && labelSelector === "";

one-bookmark:
  killed-by: watch.bookmarks
  mistake:
    en: Sends one bookmark and never schedules another.
    zh: 只发送一个 bookmark，之后不再发送。
  changes:
    - file: bookmarks.ts
      from: |2
              this.#schedule();
      to: ""

only-events-wake:
  killed-by: cache.fresh
  mistake:
    en: Wakes waiting requests only on events, so they time out even though the cache has reached their version.
    zh: 只在收到事件时唤醒等待的请求，即使缓存已到达所需版本，它们也会等到超时。
  changes:
    - file: watch_cache.ts
      from: |2
            return event;
      to: |2
            for (const wake of [...this.#waiting]) wake();
            return event;
    - file: watch_cache.ts
      from: |2
            this.resourceVersion = resourceVersion;
            for (const wake of [...this.#waiting]) wake();
      to: |2
            this.resourceVersion = resourceVersion;

overlap:
  killed-by: watcher.order
  mistake:
    en: Resends changes that the initial events already cover, so the client gets duplicates out of order.
    zh: 初始事件已涵盖的变化又发送了一次，客户端收到重复且乱序的事件。
  changes:
    - file: cache_watcher.ts
      from: if (this.#stopped || event.resourceVersion <= this.#options.resourceVersion) return true;
      to: if (this.#stopped) return true;

pages-of-zero:
  killed-by: list.exact
  mistake:
    en: Sends a list with version "0" to etcd if it has a limit, so informers overload etcd when they start.
    zh: 版本为 "0" 的 list 带有 limit 时也交给了 etcd，大量 Informer 启动时会压垮它。
  changes:
    - file: list_policy.ts
      from: const page = token !== "" || (limit > 0 && resourceVersion !== "0");
      to: const page = token !== "" || limit > 0;

preconditions-lost:
  killed-by: write.newest
  mistake:
    en: Does not pass preconditions to the storage, so an update that should fail overwrites another.
    zh: 没有把前置条件传给存储，本该失败的更新覆盖了别人的修改。
  changes:
    - file: cacher.ts
      from: return this.#storage.guaranteedUpdate(key, update, options);
      to: return this.#storage.guaranteedUpdate(key, update);

prev-is-new:
  killed-by: cache.events
  mistake:
    en: Stores the new object before reading the old one, so prevObject is wrong.
    zh: 先存入新对象再读取旧对象，导致 prevObject 不对。
  changes:
    - file: watch_cache.ts
      from: |2
            const key = this.#config.keyFunc(object);
      to: |2
            const key = this.#config.keyFunc(object);
            if (type !== "DELETED") this.store.set(key, object);

ready-for-ever:
  killed-by: break.not-ready
  mistake:
    en: Stays ready while relisting, so clients can read very stale data.
    zh: 重新 list 期间仍保持就绪，客户端可能读到严重过期的数据。
  changes:
    - file: cacher.ts
      from: |2
              this.#ready = false;
              this.dispatcher.terminateAllWatchers();
      to: |2
        
              this.dispatcher.terminateAllWatchers();

relist-on-break:
  killed-by: break.rewatch
  mistake:
    en: Relists and ends all watches after any etcd watch error, so a brief outage makes every client reconnect.
    zh: 对 etcd 的 watch 一出错就重新 list 并结束所有 watch，短暂的故障也会让所有客户端重连。
  changes:
    - file: cacher.ts
      from: if (isResourceExpired(error)) throw error;
      to: throw error;

since-includes:
  killed-by: window.since
  mistake:
    en: Includes the given version in since(version), so a resumed watch repeats its last event.
    zh: since(version) 包含了该版本本身，恢复的 watch 会重复收到最后一个事件。
  changes:
    - file: cyclic_buffer.ts
      from: if (this.#at(middle).resourceVersion > resourceVersion) high = middle;
      to: if (this.#at(middle).resourceVersion >= resourceVersion) high = middle;

stop-drains:
  killed-by: watcher.stop
  mistake:
    en: Keeps buffered events after stop(), so they can still be read.
    zh: stop() 之后没有清空缓冲区，事件仍可读取。
  changes:
    - file: cache_watcher.ts
      from: |2
            this.#initial.length = 0;
            this.input.length = 0;
      to: ""

three-more-seconds:
  killed-by: cache.too-large
  mistake:
    en: Restarts the 3 s timeout on every change, so a request can wait forever on a busy resource.
    zh: 每次变化都重新计算 3 秒的超时，资源频繁变化时请求会一直等下去。
  changes:
    - file: watch_cache.ts
      from: const deadline = this.#config.clock.now() + blockTimeout;
      to: let before = -1;
    - file: watch_cache.ts
      from: |2
              const left = deadline - this.#config.clock.now();
              if (left <= 0) throw tooLargeResourceVersion(resourceVersion, this.resourceVersion);
              await this.#change(left);
      to: |2
              if (before === this.resourceVersion)
                throw tooLargeResourceVersion(resourceVersion, this.resourceVersion);
              before = this.resourceVersion;
              await this.#change(blockTimeout);

type-as-it-came:
  killed-by: watcher.selector
  mistake:
    en: Passes the event type through unchanged, so an object that starts to match is MODIFIED instead of ADDED.
    zh: 原样传递事件类型，刚开始匹配的对象成了 MODIFIED 而不是 ADDED。
  changes:
    - file: cache_watcher.ts
      from: 'if (is) return { type: was ? "MODIFIED" : "ADDED", object };'
      to: if (is) return { type, object };

unbounded:
  killed-by: watcher.bounded
  mistake:
    en: Does not limit the buffer, so a client that never reads can exhaust memory.
    zh: 缓冲区没有上限，一个不读取的客户端就能耗尽内存。
  changes:
    - file: cache_watcher.ts
      from: |2
            if (this.input.length >= this.#options.chanSize) return false;
      to: ""

unselected-takes-room:
  killed-by: watcher.bounded
  mistake:
    en: Checks for a full buffer before checking the selector, so unrelated events can close a watcher.
    zh: 先检查缓冲区是否已满再检查选择器，无关的事件也可能导致 watcher 被关闭。
  changes:
    - file: cache_watcher.ts
      from: |2
            if (this.#stopped || event.resourceVersion <= this.#options.resourceVersion) return true;
      to: |2
            if (this.#stopped || event.resourceVersion <= this.#options.resourceVersion) return true;
            if (this.input.length >= this.#options.chanSize) return false;

update-from-cache:
  killed-by: write.newest
  mistake:
    en: Bases an update on the cached object, so it overwrites changes that the cache has not seen.
    zh: 基于缓存里的对象更新，会覆盖缓存还没收到的修改。
  changes:
    - file: cacher.ts
      from: |2
            return this.#storage.guaranteedUpdate(key, update, options);
      to: |2
            const cached = this.watchCache.get(key);
            return this.#storage.guaranteedUpdate(key, (current) => update(cached ?? current), options);

waits-for-slow:
  killed-by: watch.slow
  mistake:
    en: Waits for a slow watcher without a time limit, so one stuck client blocks all the others.
    zh: 无限期等待慢 watcher，一个卡住的客户端会阻塞所有客户端。
  changes:
    - file: dispatcher.ts
      from: |2
              const left = deadline - this.#clock.now();
              if (watcher.add(event)) continue;
              if (left > 0) await watcher.waitForRoom(this.#clock, left);
              if (!watcher.add(event)) watcher.close();
      to: |2
              while (!watcher.add(event)) await watcher.waitForRoom(this.#clock, 1_000);

watches-survive-list:
  killed-by: break.relist
  mistake:
    en: Keeps watches open across a relist, so their clients miss the changes in between.
    zh: 重新 list 时没有结束 watch，客户端会漏掉其间的变化。
  changes:
    - file: cacher.ts
      from: |2
              this.dispatcher.terminateAllWatchers();
      to: ""

window-survives-list:
  killed-by: cache.relist
  mistake:
    en: Does not clear the window on a relist, so watches from older versions get stale events and miss the changes in between.
    zh: 重新 list 时没有清空窗口，较早的 watch 会收到旧事件，并漏掉其间的变化。
  changes:
    - file: watch_cache.ts
      from: |2
            this.buffer.clear();
            this.#removedEventSinceRelist = false;
      to: ""
