add-keeps-old-value:
  killed-by: indexer.update
  mistake:
    en: Treats every add as a new object, so an existing key's old index values remain.
    zh: add 总把对象当成新的，key 已存在时旧的索引值没有清除。
  changes:
    - file: indexer.ts
      from: |2
            this.update(obj);
      to: |2
            const key = this.#keyFunc(obj);
            this.items.set(key, obj);
            this.#updateIndices(key, undefined, obj);

all-at-once:
  killed-by: listener.one-by-one
  mistake:
    en: Does not await the handler, so two notifications for one object can be handled at once.
    zh: 没有等待处理函数，同一对象的两个通知可能被同时处理。
  changes:
    - file: processor_listener.ts
      from: else await this.#call(notification);
      to: else void this.#call(notification);

awaits-handler:
  killed-by: process.each
  mistake:
    en: processDeltas waits for the handler, so later deltas reach the store after the pop has ended.
    zh: processDeltas 等待处理函数结束，后面的增量在出队结束之后才写入存储。
  changes:
    - file: process_deltas.ts
      from: export function processDeltas
      to: export async function processDeltas
    - file: process_deltas.ts
      from: "): void {"
      to: "): Promise<void> {"
    - file: process_deltas.ts
      from: void handler.onAdd
      to: await handler.onAdd
    - file: process_deltas.ts
      from: void handler.onUpdate
      to: await handler.onUpdate
    - file: process_deltas.ts
      from: void handler.onDelete
      to: await handler.onDelete

bookmark-ignored:
  killed-by: reflector.events
  mistake:
    en: Ignores bookmarks, so the version goes stale and reconnects end in a 410.
    zh: 忽略了 bookmark，版本逐渐过期，重连时会得到 410。
  changes:
    - file: reflector.ts
      from: |2
                  // A bookmark only advances the version.
      to: ""
    - file: reflector.ts
      from: |2
                  case "BOOKMARK":
                    break;
      to: |2
                  case "BOOKMARK":
                    continue;

busy-at-once:
  killed-by: reflector.busy
  mistake:
    en: Retries immediately after a 429 instead of backing off.
    zh: 收到 429 后立即重试，没有退避。
  changes:
    - file: reflector.ts
      from: |2
                  await this.#backOff();
      to: ""
    - file: reflector.ts
      from: |2
                await this.#backOff();
      to: |2
                if (!isTooManyRequests(error)) await this.#backOff();

by-type:
  killed-by: process.by-store
  mistake:
    en: Chooses onAdd or onUpdate by the delta's type instead of by what the store has.
    zh: 按 delta 的类型而不是本地缓存的内容决定调用 onAdd 还是 onUpdate。
  changes:
    - file: process_deltas.ts
      from: |2
            // The delta's type only says how the change was reported. The store decides whether it is an
            // add or an update.
            const old = clientState.get(delta.object);
            if (old === undefined) {
      to: |2
            const old = clientState.get(delta.object) ?? delta.object;
            if (delta.type === "Added") {

calls-at-once:
  killed-by: listener.never-waits
  mistake:
    en: Calls the handler from add, so the informer waits for its slowest handler.
    zh: 在 add 里直接调用处理函数，Informer 会被最慢的处理函数拖住。
  changes:
    - file: processor_listener.ts
      from: |2
            this.pendingNotifications.push(notification);
            this.#changed.signal();
      to: |2
            void this.#call(notification);

capped-after-jitter:
  killed-by: backoff.jitter
  mistake:
    en: Applies the cap after jitter, so all clients retry together during a long outage.
    zh: 加抖动之后才应用上限，长时间故障时所有客户端会同时重试。
  changes:
    - file: backoff.ts
      from: return delay * (1 + jitter * random.next());
      to: return Math.min(delay * (1 + jitter * random.next()), cap);

close-wakes-nobody:
  killed-by: fifo.waits
  mistake:
    en: Does not wake a waiting pop in close, so the loop never ends.
    zh: close 没有唤醒正在等待的 pop，循环永远不会结束。
  changes:
    - file: delta_fifo.ts
      from: |2
            this.#closed = true;
            this.#changed.broadcast();
      to: |2
            this.#closed = true;

deletes-the-unknown:
  killed-by: fifo.delete
  mistake:
    en: Queues the deletion of an unknown object, so handlers get a delete without an add.
    zh: 未知对象的删除也入了队，处理函数会收到从未见过的对象的删除。
  changes:
    - file: delta_fifo.ts
      from: |2
            const key = keyOf(this.keyFunc, obj);
            // The object is unknown, so an earlier list has already reported its deletion.
            if (!this.items.has(key) && this.knownObjects?.getByKey(key) === undefined) return;
      to: ""

dropped-deletion-is-no-call:
  killed-by: fifo.call-before-list
  mistake:
    en: Does not record that delete was called when it drops the deletion, so hasSynced waits for the first list instead of being true immediately.
    zh: 首次 replace 之前的删除被丢弃时，没有记录这次调用，导致 hasSynced 仍要等待 list，而不是立即为 true。
  changes:
    - file: delta_fifo.ts
      from: |2
            // Stage 12: even a dropped deletion counts as a call.
            this.#populated = true;
      to: ""
    - file: delta_fifo.ts
      from: |2
            if (!this.items.has(key) && this.knownObjects?.getByKey(key) === undefined) return;
      to: |2
            if (!this.items.has(key) && this.knownObjects?.getByKey(key) === undefined) return;
            this.#populated = true;

empty-list-never-synced:
  killed-by: fifo.empty-list
  mistake:
    en: Sets hasSynced only in pop, so it stays false after an empty list.
    zh: 只在 pop 里设置 hasSynced，list 为空时它永远是 false。
  changes:
    - file: delta_fifo.ts
      from: |2
          #initialPopulationCount = 0;
      to: |2
          #initialPopulationCount = 0;
          #synced = false;
    - file: delta_fifo.ts
      from: |2
            if (this.#initialPopulationCount > 0) this.#initialPopulationCount -= 1;
      to: |2
            if (this.#initialPopulationCount > 0) this.#initialPopulationCount -= 1;
            if (this.#initialPopulationCount === 0) this.#synced = true;
    - file: delta_fifo.ts
      from: return this.#populated && this.#initialPopulationCount === 0;
      to: return this.#synced;
    - file: delta_fifo.ts
      from: const isInInitialList = !this.hasSynced();
      to: const isInInitialList = this.#initialPopulationCount > 0;

empty-values-stay:
  killed-by: indexer.delete
  mistake:
    en: Keeps an index value after its last object is gone, which leaks memory.
    zh: 索引值下已经没有对象却仍然保留，造成内存泄漏。
  changes:
    - file: indexer.ts
      from: |2
              const keys = index.get(value);
              keys?.delete(key);
              if (keys?.size === 0) index.delete(value);
      to: |2
              index.get(value)?.delete(key);

every-add-counts-down:
  killed-by: listener.has-synced
  mistake:
    en: Decrements the count of initial notifications for every add, so hasSynced turns false after a later add.
    zh: 不属于首次 list 的新增通知也让计数器减一，导致 hasSynced 变回 false。
  changes:
    - file: processor_listener.ts
      from: if (notification.isInInitialList) this.#initial -= 1;
      to: this.#initial -= 1;

every-list-is-initial:
  killed-by: fifo.has-synced
  mistake:
    en: Treats every list as the first, so hasSynced turns false after each relist.
    zh: 把每次 list 都当成首次，重新 list 后 hasSynced 会变回 false。
  changes:
    - file: delta_fifo.ts
      from: |2
            // Stage 12: only the first list counts for `hasSynced`.
            if (this.#populated) return;
      to: ""

every-second:
  killed-by: reflector.expired
  mistake:
    en: Retries every second instead of backing off, which overloads a recovering server.
    zh: 每秒重试一次而不退避，会压垮正在恢复的服务端。
  changes:
    - file: reflector.ts
      from: return this.stopping.sleep(this.options.clock, this.#backoff.step());
      to: return this.stopping.sleep(this.options.clock, 1_000);

expired-list-waits:
  killed-by: reflector.list-expired
  mistake:
    en: Retries a list with the same expired version, so it keeps getting a 410.
    zh: list 返回 410 后仍用同一个过期的版本重试，永远不会成功。
  changes:
    - file: reflector.ts
      from: |
        import {
          isExpiredError,
          isTooLargeResourceVersionError,
          isWatchErrorRetriable,
        } from "./watch_errors";
      to: |
        import { isTooLargeResourceVersionError, isWatchErrorRetriable } from "./watch_errors";
    - file: reflector.ts
      from: if (!isExpiredError(error) && !isTooLargeResourceVersionError(error)) throw error;
      to: if (!isTooLargeResourceVersionError(error)) throw error;

handler-synced-too-soon:
  killed-by: informer.has-synced
  mistake:
    en: Reports a handler as synced before the informer has synced.
    zh: Informer 还没同步，就报告处理函数已同步。
  changes:
    - file: informer.ts
      from: const listener = new ProcessorListener(handler, () => this.hasSynced());
      to: const listener = new ProcessorListener(handler, () => true);

handler-without-this:
  killed-by: process.by-store
  mistake:
    en: Calls a handler's method without the handler, so a handler that uses `this` throws.
    zh: 调用处理函数的方法时脱离了对象，用到 `this` 的处理函数会抛出异常。
  changes:
    - file: process_deltas.ts
      from: void handler.onUpdate(old, delta.object);
      to: "const { onUpdate } = handler;\n      void onUpdate(old, delta.object);"

handlers-first:
  killed-by: process.store-first
  mistake:
    en: Calls handlers before updating the store, so a worker can read the old object.
    zh: 先调用处理函数再更新本地缓存，worker 可能读到旧对象。
  changes:
    - file: process_deltas.ts
      from: |2
              clientState.delete(delta.object);
      to: ""
    - file: process_deltas.ts
      from: |2
              void handler.onDelete(delta.object);
      to: |2
              void handler.onDelete(delta.object);
              clientState.delete(delta.object);
    - file: process_deltas.ts
      from: |2
              clientState.add(delta.object);
      to: ""
    - file: process_deltas.ts
      from: |2
              void handler.onAdd(delta.object, isInInitialList);
      to: |2
              void handler.onAdd(delta.object, isInInitialList);
              clientState.add(delta.object);
    - file: process_deltas.ts
      from: |2
              clientState.update(delta.object);
      to: ""
    - file: process_deltas.ts
      from: |2
              void handler.onUpdate(old, delta.object);
      to: |2
              void handler.onUpdate(old, delta.object);
              clientState.update(delta.object);

index-finds-twice:
  killed-by: indexer.several-values
  mistake:
    en: Returns an object twice if two of its index values match.
    zh: 对象有两个索引值匹配时，被返回了两次。
  changes:
    - file: indexer.ts
      from: |2
            const keys = new Set(values.flatMap((value) => [...this.#keysOf(indexName, value)]));
            return this.#objects(keys);
      to: |2
            return values.flatMap((value) => this.#objects(this.#keysOf(indexName, value)));

index-keeps-old-value:
  killed-by: indexer.update
  mistake:
    en: Does not remove the old index values on update, so a moved pod appears on both nodes.
    zh: 更新时没有移除旧的索引值，迁移过的 Pod 会同时出现在两个节点下。
  changes:
    - file: indexer.ts
      from: |2
            // Stage 16: the stored object has the index values that are now outdated.
            const old = this.items.get(key);
      to: ""
    - file: indexer.ts
      from: |2
            // Stage 16: the key moves to its new index values.
            this.#updateIndices(key, old, obj);
      to: |2
            this.#updateIndices(key, undefined, obj);

index-trusts-deletion:
  killed-by: indexer.delete
  mistake:
    en: Removes a deleted object from the indexes using the object passed in instead of the stored one.
    zh: 删除时按传入的对象而不是本地缓存里的对象清理索引。
  changes:
    - file: indexer.ts
      from: |
        import type { DeletedFinalStateUnknown, Indexer, Indexers, KeyFunc } from "@reconcile/api";
      to: |
        import {
          isDeletedFinalStateUnknown,
          type DeletedFinalStateUnknown,
          type Indexer,
          type Indexers,
          type KeyFunc,
        } from "@reconcile/api";
    - file: indexer.ts
      from: |2
            // Stage 16: the key leaves every index.
            this.#updateIndices(key, old, undefined);
      to: |2
            this.#updateIndices(key, isDeletedFinalStateUnknown(obj) ? old : obj, undefined);

index-unchanged-shortcut:
  killed-by: indexer.sequences
  mistake:
    en: Skips an index if there are as many new values as old ones and all are known, so a change from [a, b] to [b, b] leaves the key under a.
    zh: 新旧索引值个数相同且都出现过就跳过更新，于是 [a, b] 变成 [b, b] 之后，key 还留在 a 下面。
  changes:
    - file: indexer.ts
      from: |2
            const index = this.indices.get(name) as Index;
      to: |2
            const index = this.indices.get(name) as Index;
            if (old !== undefined && obj !== undefined) {
              const [before, after] = [indexFunc(old), indexFunc(obj)];
              if (before.length === after.length && after.every((value) => before.includes(value))) return;
            }

jitter-adds-up:
  killed-by: backoff.jitter
  mistake:
    en: Carries jitter into the next delay, so delays grow too fast.
    zh: 把抖动带入了下一次延迟，延迟增长得过快。
  changes:
    - file: backoff.ts
      from: const delay = this.#next;
      to: const delay = this.#next * (1 + jitter * random.next());
    - file: backoff.ts
      from: return delay * (1 + jitter * random.next());
      to: return delay;

key-moves-back:
  killed-by: fifo.order
  mistake:
    en: Moves a key to the back on every change, so a busy object is never processed.
    zh: 每次变化都把 key 移到队尾，频繁变化的对象永远得不到处理。
  changes:
    - file: delta_fifo.ts
      from: |2
              return;
            }
      to: |2
              return;
            }
            this.queue.splice(this.queue.indexOf(key), 1);
            this.queue.push(key);

late-index-empty:
  killed-by: indexer.add-indexers
  mistake:
    en: Does not add existing objects to a new index.
    zh: 没有把已有的对象加入新索引。
  changes:
    - file: indexer.ts
      from: |2
              for (const [key, obj] of this.items) this.#updateIndex(name, key, undefined, obj);
      to: ""

late-watch-stays-open:
  killed-by: reflector.stop-late-watch
  mistake:
    en: Abandons a watch request after stop, so the watch stays open if the server still responds.
    zh: stop 之后不再理会已发出的 watch 请求，服务端随后建立的 watch 就一直开着。
  changes:
    - file: reflector.ts
      from: |2
            // Stage 8: if the Reflector was stopped in the meantime, close the watch when it opens.
            if (watch === undefined)
              void opening.then(
                (late) => late.stop(),
                () => {},
              );
      to: ""

list-reports-no-deletions:
  killed-by: fifo.replace
  mistake:
    en: Queues no tombstones in replace, so missed deletions stay in the store.
    zh: replace 没有产生墓碑，漏掉删除事件的对象会一直留在本地缓存里。
  changes:
    - file: delta_fifo.ts
      from: |2
            for (const key of gone)
              this.queueAction({ type: "Deleted", object: { key, obj: this.#lastKnown(key) } });
      to: ""
    - file: delta_fifo.ts
      from: |2
        
          /** Returns the newest queued state of the object, or else its state in the store. */
          #lastKnown(key: string): T | undefined {
            const newest = this.items.get(key)?.at(-1);
            if (newest === undefined) return this.knownObjects?.getByKey(key);
            return isDeletedFinalStateUnknown(newest.object) ? newest.object.obj : newest.object;
          }
      to: ""

listeners-run-on:
  killed-by: informer.stop
  mistake:
    en: Does not stop the listeners, so run never resolves.
    zh: 没有停止监听器，run 永远不会结束。
  changes:
    - file: informer.ts
      from: |2
            await Promise.all([
              this.#controller.run().finally(() => this.listeners.forEach((listener) => listener.stop())),
              ...listening,
            ]);
      to: |2
            await Promise.all([this.#controller.run(), ...listening]);

lists-from-any-cache:
  killed-by: reflector.expired
  mistake:
    en: Always lists with version "0", so a lagging server can roll the store back.
    zh: 总是以版本 "0" list，落后的服务端会让本地缓存倒退。
  changes:
    - file: reflector.ts
      from: |2
            // The first list asks for "0", which lets the server respond from its cache at any version.
            return this.#lastSyncResourceVersion === "" ? "0" : this.#lastSyncResourceVersion;
      to: |2
            return "0";

never-initial:
  killed-by: informer.initial
  mistake:
    en: Never tells handlers which adds belong to the initial list.
    zh: 从不告诉处理函数哪些新增通知来自首次 list。
  changes:
    - file: informer.ts
      from: |2
              // The informer itself is the handler here. Its `onAdd`, `onUpdate` and `onDelete` pass each
              // notification on to all listeners.
              process: (deltas, isInInitialList) =>
                processDeltas(this, this.indexer, deltas, isInInitialList),
      to: |2
              process: (deltas) => processDeltas(this, this.indexer, deltas, false),

never-resets:
  killed-by: backoff.reset
  mistake:
    en: Never resets the backoff, so a brief failure much later still causes a long delay.
    zh: 退避从不重置，很久以后的一次小故障也要等很长时间。
  changes:
    - file: backoff.ts
      from: |2
          #lastStart: number;
      to: ""
    - file: backoff.ts
      from: |2
            this.#lastStart = options.clock.now();
      to: ""
    - file: backoff.ts
      from: |2
            const { clock, random, duration, factor, cap, jitter, resetInterval } = this.#options;
            if (clock.now() - this.#lastStart > resetInterval) {
              this.#next = duration;
              this.#lastStart = clock.now();
            }
      to: |2
            const { random, factor, cap, jitter } = this.#options;

newest-delta-only:
  killed-by: process.each
  mistake:
    en: Processes only the newest delta, so a delete followed by a recreate looks like an update.
    zh: 只处理最新的 delta，删除后重建看起来只是一次更新。
  changes:
    - file: process_deltas.ts
      from: for (const delta of deltas) {
      to: for (const delta of deltas.slice(-1)) {

newest-for-ever:
  killed-by: reflector.list-expired
  mistake:
    en: Keeps listing with version "" after needing it once, so every relist bypasses the server's cache.
    zh: 用过一次版本 "" 之后就一直用它，每次 list 都绕过服务端的缓存。
  changes:
    - file: reflector.ts
      from: |2
            // Stage 6: the new list has a usable version.
            this.#lastVersionUnavailable = false;
      to: ""

newest-key-first:
  killed-by: fifo.order
  mistake:
    en: Takes keys from the end of the queue, as an array's `pop()` does, so the newest key comes first.
    zh: 从队尾取 key（数组的 `pop()` 就是这样），最新的 key 反而最先处理。
  changes:
    - file: delta_fifo.ts
      from: this.queue.shift()
      to: this.queue.pop()

newest-only:
  killed-by: fifo.deltas
  mistake:
    en: Keeps only an object's newest delta, so a deletion followed by an add is lost.
    zh: 每个对象只保留最新的 delta，删除后紧跟新增时，删除会丢失。
  changes:
    - file: delta_fifo.ts
      from: |2
            if (newest?.type !== "Deleted" || delta.type !== "Deleted") deltas.push(delta);
      to: |2
            if (newest?.type !== "Deleted" || delta.type !== "Deleted")
              deltas.splice(0, deltas.length, delta);

no-cap:
  killed-by: backoff.grows
  mistake:
    en: Does not cap the delay, so it grows to hours during a long outage.
    zh: 延迟没有上限，长时间故障后会增长到几个小时。
  changes:
    - file: backoff.ts
      from: const { clock, random, duration, factor, cap, jitter, resetInterval } = this.#options;
      to: const { clock, random, duration, factor, jitter, resetInterval } = this.#options;
    - file: backoff.ts
      from: this.#next = Math.min(delay * factor, cap);
      to: this.#next = delay * factor;

no-dedup:
  killed-by: fifo.dedup
  mistake:
    en: Does not merge consecutive deletions, so handlers get the same deletion twice.
    zh: 没有合并连续的删除，处理函数会收到两次。
  changes:
    - file: delta_fifo.ts
      from: |2
            // Stage 10: a deletion may repeat the newest delta.
            const newest = deltas.at(-1);
            // Stages 9 and 10: every other delta is appended.
            if (newest?.type !== "Deleted" || delta.type !== "Deleted") deltas.push(delta);
            // Stage 10: merge two consecutive deletions, preferring the real object to a tombstone.
            else if (isDeletedFinalStateUnknown(newest.object)) deltas[deltas.length - 1] = delta;
      to: |2
            deltas.push(delta);

no-such-index:
  killed-by: indexer.by-index
  mistake:
    en: Returns nothing for an unknown index instead of throwing.
    zh: 索引不存在时返回空结果，而不是抛出错误。
  changes:
    - file: indexer.ts
      from: |2
            // This call only checks the name. It throws if the index does not exist.
            this.#indexFunc(indexName);
      to: ""

on-delete-not-awaited:
  killed-by: listener.one-by-one
  mistake:
    en: Does not await onDelete, so the next notification can overlap with it.
    zh: 没有等待 onDelete，它还没结束就开始处理下一个通知。
  changes:
    - file: processor_listener.ts
      from: await this.#handler.onDelete(notification.oldObj);
      to: void this.#handler.onDelete(notification.oldObj);

one-listener:
  killed-by: informer.slow-handler
  mistake:
    en: Shares one buffer among all handlers, so the slowest delays the others.
    zh: 所有处理函数共用一个缓冲区，最慢的会拖住其他的。
  changes:
    - file: informer.ts
      from: |2
          #stopped = false;
      to: |2
          #stopped = false;
          readonly #handlers: ResourceEventHandler<T>[] = [];
          readonly #everybody: ResourceEventHandler<T> = {
            onAdd: async (obj, initial) => {
              for (const handler of this.#handlers) await handler.onAdd(obj, initial);
            },
            onUpdate: async (oldObj, newObj) => {
              for (const handler of this.#handlers) await handler.onUpdate(oldObj, newObj);
            },
            onDelete: async (obj) => {
              for (const handler of this.#handlers) await handler.onDelete(obj);
            },
          };
    - file: informer.ts
      from: |2
            const listener = new ProcessorListener(handler, () => this.hasSynced());
            this.listeners.push(listener);
            return listener;
      to: |2
            this.#handlers.push(handler);
            if (this.listeners.length === 0)
              this.listeners.push(new ProcessorListener(this.#everybody, () => this.hasSynced()));
            return this.listeners[0]!;

queue-without-store:
  killed-by: informer.initial
  mistake:
    en: Does not pass the store to the queue as knownObjects, so deletions are lost.
    zh: 没有把本地缓存作为 knownObjects 传给队列，删除事件会丢失。
  changes:
    - file: informer.ts
      from: "this.queue = new DeltaFIFO({ keyFunc: metaNamespaceKeyFunc, knownObjects: this.indexer });"
      to: "this.queue = new DeltaFIFO<T>({ keyFunc: metaNamespaceKeyFunc });"

refused-means-list:
  killed-by: reflector.watch-refused
  mistake:
    en: Relists when a busy server rejects a watch, instead of retrying the watch.
    zh: 繁忙的服务端拒绝 watch 时重新 list，而不是重试 watch。
  changes:
    - file: reflector.ts
      from: |
        import {
          isExpiredError,
          isTooLargeResourceVersionError,
          isWatchErrorRetriable,
        } from "./watch_errors";
      to: |
        import { isExpiredError, isTooLargeResourceVersionError } from "./watch_errors";
    - file: reflector.ts
      from: |2
                // The watch could not be opened. Retry it only if the server was busy or unreachable.
                if (!isWatchErrorRetriable(error)) throw error;
                await this.#backOff();
      to: |2
                throw error;

relist-on-close:
  killed-by: reflector.rewatch
  mistake:
    en: Relists whenever a watch ends normally, instead of resuming it.
    zh: watch 正常结束也重新 list，而不是继续 watch。
  changes:
    - file: reflector.ts
      from: |2
                  await this.#handle(watch, start);
      to: |2
                  await this.#handle(watch, start);
                  if (!(await this.#list())) return;

removed-after-processing:
  killed-by: fifo.process
  mistake:
    en: Removes a key's deltas after processing, which also discards changes that arrived meanwhile.
    zh: 处理完才移除 key 的 delta，处理期间到达的变化也被一并丢掉。
  changes:
    - file: delta_fifo.ts
      from: |2
            this.items.delete(key);
      to: ""
    - file: delta_fifo.ts
      from: |2
            process(deltas, isInInitialList);
      to: |2
            process(deltas, isInInitialList);
            this.items.delete(key);

replace-keeps-indices:
  killed-by: indexer.replace
  mistake:
    en: Clears the store but not the indexes in replace, so they point to missing objects.
    zh: replace 清空了本地缓存却没有清空索引，索引指向不存在的对象。
  changes:
    - file: indexer.ts
      from: |2
            for (const index of this.indices.values()) index.clear();
      to: ""

same-time-out:
  killed-by: reflector.options
  mistake:
    en: Uses the same timeout for every watch, so clients all reconnect together.
    zh: 所有 watch 的超时都相同，客户端会同时重连。
  changes:
    - file: reflector.ts
      from: |2
              // Stage 3: the timeout is random, so that clients do not all reconnect at the same time.
              timeoutSeconds: Math.floor(minWatchTimeoutSeconds * (1 + this.options.random.next())),
      to: |2
              timeoutSeconds: minWatchTimeoutSeconds,

short-watch-at-once:
  killed-by: reflector.very-short
  mistake:
    en: Reopens a watch that ended immediately without backing off, which floods the server.
    zh: watch 立即结束后不退避就重新建立，会产生大量请求。
  changes:
    - file: reflector.ts
      from: |2
            // Stage 7: treat a very short, empty watch as an error, because reopening it at once could
            // flood the server.
            if (events === 0 && clock.now() - start < veryShort && !this.stopping.stopped)
              throw new Error("very short watch: it ended at once, and no event came");
      to: ""

sleeps-through-stop:
  killed-by: reflector.stop-waiting
  mistake:
    en: Does not interrupt a backoff in stop, so stopping can take up to a minute.
    zh: stop 没有打断退避，停止可能要等上一分钟。
  changes:
    - file: reflector.ts
      from: return this.stopping.sleep(this.options.clock, this.#backoff.step());
      to: return this.options.clock.sleep(this.#backoff.step());

stop-empties-buffer:
  killed-by: listener.stop
  mistake:
    en: Keeps delivering pending notifications after stop.
    zh: stop 之后仍继续处理缓冲区里的通知。
  changes:
    - file: processor_listener.ts
      from: while (!this.#stopped) {
      to: while (!this.#stopped || this.pendingNotifications.length > 0) {

synced-when-delivered-to:
  killed-by: listener.has-synced
  mistake:
    en: Reports a handler as synced while it is still processing the last initial notification.
    zh: 首次 list 的最后一个通知还没处理完，就报告处理函数已同步。
  changes:
    - file: processor_listener.ts
      from: return this.#upstreamHasSynced() && this.#initial === 0;
      to: return this.#upstreamHasSynced() && this.pendingNotifications.length === 0;

synced-when-listed:
  killed-by: fifo.has-synced
  mistake:
    en: Reports the informer as synced as soon as the list arrives, before the store has been filled.
    zh: list 一返回就报告已同步，而本地缓存还没有填充。
  changes:
    - file: delta_fifo.ts
      from: return this.#populated && this.#initialPopulationCount === 0;
      to: return this.#populated;

tombstone-from-the-store:
  killed-by: fifo.replace-queued
  mistake:
    en: Builds a tombstone from the store even though a newer state is queued.
    zh: 队列里有更新的状态，墓碑里放的却是本地缓存里的对象。
  changes:
    - file: delta_fifo.ts
      from: |2
          /** Returns the newest queued state of the object, or else its state in the store. */
      to: ""
    - file: delta_fifo.ts
      from: |2
            const newest = this.items.get(key)?.at(-1);
            if (newest === undefined) return this.knownObjects?.getByKey(key);
            return isDeletedFinalStateUnknown(newest.object) ? newest.object.obj : newest.object;
      to: |2
            return this.knownObjects?.getByKey(key);

tombstone-has-no-key:
  killed-by: indexer.store
  mistake:
    en: Cannot get the key from a tombstone, so the object stays in the store.
    zh: 没能从墓碑取得 key，对象会一直留在本地缓存里。
  changes:
    - file: indexer.ts
      from: |
        import { keyOf } from "./tombstone";
      to: ""
    - file: indexer.ts
      from: const key = keyOf(this.#keyFunc, obj);
      to: const key = this.#keyFunc(obj as T);

tombstone-in-tombstone:
  killed-by: fifo.replace-twice
  mistake:
    en: Wraps a tombstone in another tombstone on a second list.
    zh: 第二次 list 时，把墓碑又包进了另一个墓碑。
  changes:
    - file: delta_fifo.ts
      from: "return isDeletedFinalStateUnknown(newest.object) ? newest.object.obj : newest.object;"
      to: return newest.object as T;

tombstones-unwrapped:
  killed-by: informer.missed-deletion
  mistake:
    en: Unwraps tombstones before calling handlers, so they mistake a stale state for the final one.
    zh: 调用处理函数前拆开了墓碑，过期的状态会被当成最终状态。
  changes:
    - file: informer.ts
      from: |
        import {
      to: |
        import {
          isDeletedFinalStateUnknown,
    - file: informer.ts
      from: |2
            this.#distribute({ type: "delete", oldObj });
      to: |2
            this.#distribute({
              type: "delete",
              oldObj: isDeletedFinalStateUnknown(oldObj) ? oldObj.obj! : oldObj,
            });

too-large-is-an-error:
  killed-by: reflector.lagging
  mistake:
    en: Retries the same version after "Too large resource version" instead of listing the latest state.
    zh: 收到 Too large resource version 后仍用同一版本重试，而不是 list 最新状态。
  changes:
    - file: reflector.ts
      from: |
        import {
          isExpiredError,
          isTooLargeResourceVersionError,
          isWatchErrorRetriable,
        } from "./watch_errors";
      to: |
        import { isExpiredError, isWatchErrorRetriable } from "./watch_errors";
    - file: reflector.ts
      from: if (!isExpiredError(error) && !isTooLargeResourceVersionError(error)) throw error;
      to: if (!isExpiredError(error)) throw error;

unchanged-unheard:
  killed-by: informer.list-over-queue
  mistake:
    en: Skips updates that do not change the version, so a relist does not notify handlers of every object.
    zh: 跳过了版本未变的更新，所以重新 list 后，处理函数收不到这些对象的通知。
  changes:
    - file: informer.ts
      from: |2
            this.#distribute({ type: "update", oldObj, newObj });
      to: |2
            if (oldObj.metadata?.resourceVersion !== newObj.metadata?.resourceVersion)
              this.#distribute({ type: "update", oldObj, newObj });

version-of-the-list:
  killed-by: reflector.events
  mistake:
    en: Does not update the version on events, so each new watch replays everything since the list.
    zh: 收到事件时没有更新版本，每个新的 watch 都会重放 list 之后的所有事件。
  changes:
    - file: reflector.ts
      from: |2
                  // A bookmark only advances the version.
      to: ""
    - file: reflector.ts
      from: |2
                  case "BOOKMARK":
      to: |2
                  case "BOOKMARK":
                    this.#lastSyncResourceVersion = event.object.metadata?.resourceVersion ?? "";
    - file: reflector.ts
      from: |2
                }
                this.#lastSyncResourceVersion = event.object.metadata?.resourceVersion ?? "";
      to: |2
                }

versions-compared-as-text:
  killed-by: reflector.events
  mistake:
    en: Compares versions as text, so the last known version stops advancing when it gains a digit.
    zh: 把版本当作字符串来比较，版本号多出一位之后，最后已知的版本就不再前进。
  changes:
    - file: reflector.ts
      from: |2
                this.#lastSyncResourceVersion = event.object.metadata?.resourceVersion ?? "";
      to: |2
                const version = event.object.metadata?.resourceVersion ?? "";
                if (version > this.#lastSyncResourceVersion) this.#lastSyncResourceVersion = version;

watch-from-newest:
  killed-by: reflector.list-watch
  mistake:
    en: Watches from the latest state instead of the list's version, so changes in between are lost.
    zh: 从最新状态而不是 list 的版本开始 watch，两者之间的变化会丢失。
  changes:
    - file: reflector.ts
      from: "resourceVersion: this.#lastSyncResourceVersion,"
      to: 'resourceVersion: "",'

watch-outlives-stop:
  killed-by: reflector.stop
  mistake:
    en: Does not close the watch in stop, so the server keeps sending events.
    zh: stop 没有关闭 watch，服务端会继续发送事件。
  changes:
    - file: reflector.ts
      from: |2
            // Stage 8: stopping the watch ends a pending `next`.
            const cancel = this.stopping.onStop(() => watch.stop());
      to: ""
    - file: reflector.ts
      from: |2
              cancel();
              watch.stop();
      to: |2
              if (!this.stopping.stopped) watch.stop();
