asked-means-given:
  killed-by: informer.never
  mistake:
    en: A handler's requested period turns on resyncs in an informer whose period is 0.
    zh: Informer 的周期为 0，处理函数的要求却开启了 resync。
  changes:
    - file: shared_informer.ts
      from: if (period >= this.#resyncCheckPeriod) return period;
      to: if (this.#resyncCheckPeriod !== 0 && period >= this.#resyncCheckPeriod) return period;

asks-nobody:
  killed-by: reflector.asks
  mistake:
    en: The Reflector resyncs every period without calling shouldResync.
    zh: Reflector 不调用 shouldResync，每个周期都做 resync。
  changes:
    - file: resync_reflector.ts
      from: |2
              if (this.#shouldResync()) store.resync();
      to: |2
              this.#shouldResync();
              store.resync();

changes-only-while-syncing:
  killed-by: processor.distribute
  mistake:
    en: Real changes go only to listeners that take part in the resync, so the others miss them.
    zh: 真正的变化也只通知参与 resync 的监听器，其余的会漏掉。
  changes:
    - file: shared_processor.ts
      from: "distribute(notification: Notification<T>, sync: boolean): void {"
      to: "distribute(notification: Notification<T>, _sync: boolean): void {"
    - file: shared_processor.ts
      from: if (!sync || syncing) listener.add(notification);
      to: if (syncing) listener.add(notification);

check-ignored:
  killed-by: listener.period
  mistake:
    en: determineResyncPeriod ignores the check period.
    zh: determineResyncPeriod 没有考虑检查周期。
  changes:
    - file: resync_listener.ts
      from: |2
          if (desired === 0 || check === 0) return 0;
          return Math.max(desired, check);
      to: |2
          return check === 0 ? 0 : desired;

default-is-none:
  killed-by: informer.default
  mistake:
    en: A handler without its own period gets no resyncs instead of the default.
    zh: 没有指定周期的处理函数不做 resync，而没有使用默认周期。
  changes:
    - file: shared_informer.ts
      from: |2
          readonly #defaultResyncPeriod: number;
      to: ""
    - file: shared_informer.ts
      from: |2
            this.#defaultResyncPeriod = resyncPeriod;
      to: ""
    - file: shared_informer.ts
      from: return this.addEventHandlerWithResyncPeriod(handler, this.#defaultResyncPeriod);
      to: return this.addEventHandlerWithResyncPeriod(handler, 0);

first-due-only:
  killed-by: processor.should-resync
  mistake:
    en: shouldResync stops at the first listener that is due, so the others are not checked.
    zh: shouldResync 遇到第一个到期的监听器就返回，其余的没有检查。
  changes:
    - file: shared_processor.ts
      from: |2
              listener.determineNextResync(now);
      to: |2
              listener.determineNextResync(now);
              break;

first-sets-the-pace:
  killed-by: informer.per-listener
  mistake:
    en: Only the first handler can lower the check period, so later ones resync too slowly.
    zh: 只有第一个处理函数能缩短检查周期，后加入的处理函数 resync 间隔过长。
  changes:
    - file: shared_informer.ts
      from: |2
          #stopped = false;
      to: |2
          #stopped = false;
          #paced = false;
    - file: shared_informer.ts
      from: |2
            if (this.#controller !== undefined) return this.#resyncCheckPeriod;
      to: |2
            if (this.#controller !== undefined || this.#paced) return this.#resyncCheckPeriod;
            this.#paced = true;

first-timer-only:
  killed-by: reflector.watching-only
  mistake:
    en: Only the first timer can be stopped, so resyncs continue without a watch.
    zh: 只有第一个定时器能被停止，没有 watch 时 resync 仍在继续。
  changes:
    - file: resync_reflector.ts
      from: |2
              timer = clock.setTimer(this.#resyncPeriod, tick);
      to: |2
              clock.setTimer(this.#resyncPeriod, tick);
    - file: resync_reflector.ts
      from: let timer = clock.setTimer(this.#resyncPeriod, tick);
      to: const timer = clock.setTimer(this.#resyncPeriod, tick);

half-to-one-and-a-half:
  killed-by: period.jitter
  mistake:
    en: The random period is centered on the minimum, so half of the periods are too short.
    zh: 随机周期以最小值为中心，有一半比最小值还短。
  changes:
    - file: resync_period.ts
      from: return () => min * (1 + random.next());
      to: return () => min * (0.5 + random.next());

late-adds-for-all:
  killed-by: informer.late-handler
  mistake:
    en: Adding a handler replays the store to every handler, not just the new one.
    zh: 加入处理函数时，已有对象被重放给了所有处理函数。
  changes:
    - file: shared_informer.ts
      from: 'listener.add({ type: "add", newObj, isInInitialList: true });'
      to: 'this.processor.distribute({ type: "add", newObj, isInInitialList: true }, false);'

late-handler-replay-needs-synced:
  killed-by: informer.during-list
  mistake:
    en: The store is replayed only after the informer has synced, so a handler added during the first list misses objects.
    zh: 只在同步完成后才重放存储，首次 list 期间加入的处理函数会漏掉对象。
  changes:
    - file: shared_informer.ts
      from: if (this.#controller !== undefined) {
      to: if (this.hasSynced()) {

late-handler-starts-empty:
  killed-by: informer.late-handler
  mistake:
    en: A handler that is added late does not get the existing objects.
    zh: 后来加入的处理函数没有收到已有对象。
  changes:
    - file: shared_informer.ts
      from: |2
            // If the informer is already running, send the new handler every stored object now. No event
            // can come in between, so it gets each object once, followed by the later changes.
            if (this.#controller !== undefined) {
              for (const newObj of this.indexer.list())
                listener.add({ type: "add", newObj, isInInitialList: true });
            }
      to: ""

late-listener-not-run:
  killed-by: processor.late
  mistake:
    en: A listener that is added after the start is never run, so its handler is never called.
    zh: 启动之后加入的监听器没有运行，处理函数永远不会被调用。
  changes:
    - file: shared_processor.ts
      from: |2
            if (this.#started) this.#start(listener);
      to: ""

late-wish-ignores-pace:
  killed-by: informer.after-start
  mistake:
    en: A short period that is requested after the start is not raised to the check period.
    zh: 启动之后要求的较短周期没有提高到检查周期。
  changes:
    - file: shared_informer.ts
      from: if (this.#controller !== undefined) return this.#resyncCheckPeriod;
      to: if (this.#controller !== undefined) return 0;

minimum-applied-after-check:
  killed-by: informer.minimum
  mistake:
    en: The check period is lowered to the requested value before the one-second minimum is applied.
    zh: 检查周期用的是未按一秒下限修正的原始值。
  changes:
    - file: shared_informer.ts
      from: |2
            this.#resyncCheckPeriod = period;
            this.processor.resyncCheckPeriodChanged(period);
      to: |2
            this.#resyncCheckPeriod = desired;
            this.processor.resyncCheckPeriodChanged(desired);

never-removed:
  killed-by: informer.remove
  mistake:
    en: removeEventHandler does nothing, so the handler keeps being called.
    zh: removeEventHandler 没有生效，处理函数仍会被调用。
  changes:
    - file: shared_informer.ts
      from: if (registration instanceof ResyncListener) this.processor.removeListener(registration);
      to: void registration;

next-before-last:
  killed-by: listener.due
  mistake:
    en: The next resync is counted from the scheduled time instead of now, so several can come in a row.
    zh: 下一次 resync 从原定时间而不是当前时间算起，可能连续触发多次。
  changes:
    - file: resync_listener.ts
      from: this.determineNextResync(now);
      to: this.#nextResync = now + resyncPeriod;
    - file: resync_listener.ts
      from: |2
          determineNextResync(now: number): void {
            this.#nextResync = now + this.#resyncPeriod;
      to: |2
          determineNextResync(_now: number): void {
            this.#nextResync += this.#resyncPeriod;

no-minimum:
  killed-by: informer.minimum
  mistake:
    en: There is no one-second minimum, so a handler can resync a hundred times a second.
    zh: 没有一秒的下限，处理函数可能每秒 resync 上百次。
  changes:
    - file: shared_informer.ts
      from: |
        /** No handler gets resyncs more often than this, in ms. */
        const minimumResyncPeriod = 1_000;

        /** The informer that all controllers of a program share (`sharedIndexInformer` of tools/cache/shared_informer.go). */
      to: |
        /** The informer that all controllers of a program share (`sharedIndexInformer` of tools/cache/shared_informer.go). */
    - file: shared_informer.ts
      from: const period = Math.max(desired, minimumResyncPeriod);
      to: const period = desired;

once-only:
  killed-by: reflector.period
  mistake:
    en: The timer is not set again, so there is only one resync.
    zh: 没有重新设置定时器，resync 只发生一次。
  changes:
    - file: resync_reflector.ts
      from: |2
            const tick = () => {
              if (this.stopping.stopped) return;
              if (this.#shouldResync()) store.resync();
              timer = clock.setTimer(this.#resyncPeriod, tick);
            };
            let timer = clock.setTimer(this.#resyncPeriod, tick);
      to: |2
            const timer = clock.setTimer(this.#resyncPeriod, () => {
              if (!this.stopping.stopped && this.#shouldResync()) store.resync();
            });

once-syncing-always:
  killed-by: processor.should-resync
  mistake:
    en: A listener that took part in one resync takes part in all later ones.
    zh: 监听器参与过一次 resync 后，之后每次都参与。
  changes:
    - file: shared_processor.ts
      from: |2
          readonly #running = new Set<Promise<void>>();
      to: |2
          readonly #running = new Set<Promise<void>>();
          readonly #took = new Set<ResyncListener<T>>();
    - file: shared_processor.ts
      from: |2
              this.listeners.set(listener, due);
      to: ""
    - file: shared_processor.ts
      from: |2
              if (!due) continue;
      to: |2
              if (!due) continue;
              this.#took.add(listener);
    - file: shared_processor.ts
      from: |2
            return needed;
      to: |2
            for (const listener of this.listeners.keys())
              this.listeners.set(listener, this.#took.has(listener));
            return needed;

one-period-for-all:
  killed-by: period.jitter
  mistake:
    en: The random period is picked only once, so all informers resync at the same time.
    zh: 随机周期只生成一次，所有 Informer 会同时 resync。
  changes:
    - file: resync_period.ts
      from: |2
          return () => min * (1 + random.next());
      to: |2
          const period = min + min * random.next();
          return () => period;

period-moves-next:
  killed-by: listener.due
  mistake:
    en: setResyncPeriod moves the resync that is already scheduled.
    zh: setResyncPeriod 改变了已经安排好的下一次 resync。
  changes:
    - file: resync_listener.ts
      from: |2
          setResyncPeriod(resyncPeriod: number): void {
      to: |2
          setResyncPeriod(resyncPeriod: number): void {
            this.#nextResync += resyncPeriod - this.#resyncPeriod;

plain-queue:
  killed-by: informer.per-listener
  mistake:
    en: The informer uses the plain DeltaFIFO, so a resync does nothing.
    zh: Informer 用的是普通的 DeltaFIFO，resync 不起作用。
  changes:
    - file: shared_informer.ts
      from: import { ResyncDeltaFIFO } from "./resync_delta_fifo";
      to: import { DeltaFIFO } from "./delta_fifo";
    - file: shared_informer.ts
      from: "protected readonly queue: ResyncDeltaFIFO<T>;"
      to: "protected readonly queue: DeltaFIFO<T>;"
    - file: shared_informer.ts
      from: |2
            this.queue = new ResyncDeltaFIFO<T>({
              keyFunc: metaNamespaceKeyFunc,
              knownObjects: this.indexer,
            });
      to: |2
            this.queue = new DeltaFIFO<T>({ keyFunc: metaNamespaceKeyFunc, knownObjects: this.indexer });

removed-runs-on:
  killed-by: processor.buffered
  mistake:
    en: A removed listener is not stopped, so it delivers its pending notifications and run never resolves.
    zh: 移除的监听器没有停止，它会继续处理积压的通知，run 也永远不会结束。
  changes:
    - file: shared_processor.ts
      from: if (this.listeners.delete(listener)) listener.stop();
      to: this.listeners.delete(listener);

removed-still-hears:
  killed-by: processor.late
  mistake:
    en: A removed listener is stopped but stays in the map, which leaks memory.
    zh: 移除的监听器虽已停止，却仍留在 Map 里，造成内存泄漏。
  changes:
    - file: shared_processor.ts
      from: if (this.listeners.delete(listener)) listener.stop();
      to: this.listeners.set(listener, false);

resync-for-all:
  killed-by: processor.distribute
  mistake:
    en: Unchanged objects go to every listener, even those that requested no resync.
    zh: 未变的对象通知了所有监听器，包括不需要 resync 的。
  changes:
    - file: shared_processor.ts
      from: if (!sync || syncing) listener.add(notification);
      to: if (!sync || syncing || notification.type === "update") listener.add(notification);

resync-of-the-queue:
  killed-by: queue.without-store
  mistake:
    en: Without a store, the queued objects are resynced, so they are reported twice.
    zh: 没有存储时对队列里的对象做了 resync，导致重复通知。
  changes:
    - file: resync_delta_fifo.ts
      from: |2
            for (const key of this.knownObjects?.listKeys() ?? []) {
              const object = this.knownObjects?.getByKey(key);
      to: |2
            const known = this.knownObjects!;
            for (const key of known.listKeys()) {
              const object = known.getByKey(key);

resyncs-without-watch:
  killed-by: reflector.watching-only
  mistake:
    en: The timer also runs between watches, so stale objects are resynced.
    zh: 没有 watch 时定时器仍在运行，会 resync 已经过时的对象。
  changes:
    - file: resync_reflector.ts
      from: "protected override async watch(): Promise<void> {"
      to: "override async run(): Promise<void> {"
    - file: resync_reflector.ts
      from: await super.watch();
      to: await super.run();

run-does-not-wait:
  killed-by: processor.stop
  mistake:
    en: run resolves at stop without waiting for handlers in progress.
    zh: stop 之后 run 立即结束，没有等待正在运行的处理函数。
  changes:
    - file: shared_processor.ts
      from: |2
            await Promise.all(this.#running);
      to: ""

run-ends-with-the-first:
  killed-by: processor.stop
  mistake:
    en: run waits only for the listeners that existed when it started.
    zh: run 只等待启动时已有的监听器。
  changes:
    - file: shared_processor.ts
      from: |2
          #fail: (error: unknown) => void = () => {};
          #end: () => void = () => {};
      to: ""
    - file: shared_processor.ts
      from: |2
            await new Promise<void>((resolve, reject) => {
              this.#end = resolve;
              this.#fail = reject;
            });
      to: ""
    - file: shared_processor.ts
      from: |2
            this.#end();
      to: ""
    - file: shared_processor.ts
      from: |2
            const run = listener
              .run()
              .catch((error: unknown) => this.#fail(error))
              .finally(() => this.#running.delete(run));
      to: |2
            const run = listener.run().finally(() => this.#running.delete(run));

stop-leaves-processor:
  killed-by: informer.stop
  mistake:
    en: The processor is never stopped, so run never resolves.
    zh: 没有停止 processor，run 永远不会结束。
  changes:
    - file: shared_informer.ts
      from: |2
            await Promise.all([
              controller.run().finally(() => this.processor.stop()),
              this.processor.run(),
            ]);
      to: |2
            await Promise.all([controller.run(), this.processor.run()]);

stops-only-on-return:
  killed-by: reflector.watching-only
  mistake:
    en: The timer is not stopped when watch() throws, so each failed watch leaks a timer.
    zh: watch() 抛出错误时没有停止定时器，每失败一次就泄漏一个定时器。
  changes:
    - file: resync_reflector.ts
      from: |2
            try {
              await super.watch();
            } finally {
              stop();
            }
      to: |2
            await super.watch();
            stop();

sync-behind-newer:
  killed-by: queue.skips-queued
  mistake:
    en: A Sync is queued behind a newer delta, which rolls back the store and revives deleted objects.
    zh: Sync 排在了更新的 delta 之后，存储会倒退，已删除的对象会重新出现。
  changes:
    - file: resync_delta_fifo.ts
      from: |2
              // Skip a key that is already queued. Its deltas are newer than the stored object, which would
              // otherwise be applied after them and undo them.
              if (object !== undefined && !this.items.has(key)) this.queueAction({ type: "Sync", object });
      to: |2
              if (object !== undefined) this.queueAction({ type: "Sync", object });

sync-by-identity:
  killed-by: informer.relist
  mistake:
    en: Unchanged objects are detected by identity instead of resourceVersion, so every relist notifies all handlers.
    zh: 按对象引用而不是 resourceVersion 判断是否有变化，每次重新 list 都会通知所有处理函数。
  changes:
    - file: shared_informer.ts
      from: const sync = oldObj.metadata?.resourceVersion === newObj.metadata?.resourceVersion;
      to: const sync = oldObj === newObj;

synced-before-run:
  killed-by: informer.late-handler
  mistake:
    en: hasSynced is true before the informer runs, so callers continue with an empty store.
    zh: Informer 还没运行，hasSynced 就返回 true，调用方会读到空的存储。
  changes:
    - file: shared_informer.ts
      from: return this.#controller?.hasSynced() ?? false;
      to: return this.#controller?.hasSynced() ?? true;

timer-outlives-watch:
  killed-by: reflector.watching-only
  mistake:
    en: Each watch starts a timer that is never stopped, so resyncs become more and more frequent.
    zh: 每次 watch 都启动一个从不停止的定时器，resync 越来越多。
  changes:
    - file: resync_reflector.ts
      from: |2
            const stop = this.#startResync();
            try {
              await super.watch();
            } finally {
              stop();
            }
      to: |2
            this.#startResync();
            await super.watch();
    - file: resync_reflector.ts
      from: |2
          /** Starts the resync timer, and returns a function that stops it. */
          #startResync(): () => void {
            if (this.#resyncPeriod === 0) return () => {};
      to: |2
          #startResync(): void {
            if (this.#resyncPeriod === 0) return;
    - file: resync_reflector.ts
      from: |2
              timer = clock.setTimer(this.#resyncPeriod, tick);
      to: |2
              clock.setTimer(this.#resyncPeriod, tick);
    - file: resync_reflector.ts
      from: |2
            let timer = clock.setTimer(this.#resyncPeriod, tick);
            return () => void timer.stop();
      to: |2
            clock.setTimer(this.#resyncPeriod, tick);

updates-for-syncs:
  killed-by: queue.sync
  mistake:
    en: A resync queues Updated deltas instead of Sync deltas.
    zh: resync 排入的是 Updated，而不是 Sync。
  changes:
    - file: resync_delta_fifo.ts
      from: |2
              if (object !== undefined && !this.items.has(key)) this.queueAction({ type: "Sync", object });
      to: |2
              if (object !== undefined && !this.items.has(key))
                this.queueAction({ type: "Updated", object });

zero-is-always-due:
  killed-by: listener.due
  mistake:
    en: A listener with period 0 is always due instead of never.
    zh: 周期为 0 的监听器总是到期，而它本应永不到期。
  changes:
    - file: resync_listener.ts
      from: return this.#resyncPeriod !== 0 && now >= this.#nextResync;
      to: return now >= this.#nextResync;

zero-is-at-once:
  killed-by: reflector.zero
  mistake:
    en: A period of 0 sets a zero-length timer, so resyncs run constantly.
    zh: 周期为 0 时设置了 0 ms 的定时器，resync 会不停地进行。
  changes:
    - file: resync_reflector.ts
      from: |2
            if (this.#resyncPeriod === 0) return () => {};
      to: ""
    - file: resync_reflector.ts
      from: |2
              timer = clock.setTimer(this.#resyncPeriod, tick);
      to: |2
              timer = clock.setTimer(this.#resyncPeriod || 10, tick);
    - file: resync_reflector.ts
      from: let timer = clock.setTimer(this.#resyncPeriod, tick);
      to: let timer = clock.setTimer(this.#resyncPeriod || 10, tick);
