add-cancels-wait:
  killed-by: delaying.add-now
  mistake:
    en: add() cancels the item's pending delayed add.
    zh: add() 取消了该元素尚未到期的延迟加入。
  changes:
    - file: delaying.ts
      from: |2
          override shutDown(): void {
      to: |2
          override add(item: T): void {
            const known = this.#waitingByItem.get(item);
            if (known !== undefined) {
              known.readyAt = -1;
              this.waiting.fix(known);
              this.waiting.pop();
              this.#waitingByItem.delete(item);
            }
            super.add(item);
          }

          override shutDown(): void {

adds-after-shutdown:
  killed-by: queue.shutdown-adds
  mistake:
    en: add() accepts items after a shutdown, so the queue may never empty.
    zh: 关闭之后 add() 仍接受元素，队列可能永远排不空。
  changes:
    - file: queue.ts
      from: if (this.#shuttingDown || this.dirty.has(item)) return;
      to: if (this.dirty.has(item)) return;

adds-at-once:
  killed-by: rate.add-rate-limited
  mistake:
    en: The limiter's delay is ignored, so a failing item is retried in a tight loop.
    zh: 没有使用限速器给出的延迟，失败的元素会被不停地重试。
  changes:
    - file: rate_limiting.ts
      from: |2
            this.addAfter(item, this.#rateLimiter.when(item));
      to: |2
            this.#rateLimiter.when(item);
            this.add(item);

bucket-interval-rounded:
  killed-by: rate.bucket-burst
  mistake:
    en: Rounds the time between two tokens to whole milliseconds, so a qps of 300 becomes 333.
    zh: 把两个令牌的间隔取整到毫秒，qps 为 300 时实际变成了 333。
  changes:
    - file: rate_limiters.ts
      from: this.#qps = qps;
      to: this.#qps = 1000 / Math.round(1000 / qps);

bucket-overflows:
  killed-by: rate.bucket-refill
  mistake:
    en: The bucket is not capped at its burst size, so an idle period allows an unlimited burst.
    zh: 令牌数没有以 burst 为上限，闲置之后会放行过多请求。
  changes:
    - file: rate_limiters.ts
      from: this.#tokens = Math.min(this.#burst, this.#tokens + arrived) - 1;
      to: this.#tokens = this.#tokens + arrived - 1;

bucket-refills-by-the-second:
  killed-by: rate.bucket-refill
  mistake:
    en: Tokens arrive once per second instead of evenly.
    zh: 令牌每满一秒才补充一次，而不是均匀补充。
  changes:
    - file: rate_limiters.ts
      from: |2
            const arrived = ((now - this.#last) * this.#qps) / 1000;
            this.#last = now;
      to: |2
            const seconds = Math.floor((now - this.#last) / 1000);
            const arrived = seconds * this.#qps;
            this.#last += seconds * 1000;

bucket-without-debt:
  killed-by: rate.bucket-burst
  mistake:
    en: An empty bucket reserves no tokens, so all callers retry at the same moment.
    zh: 桶空时没有预支令牌，所有调用方会在同一时刻重试。
  changes:
    - file: rate_limiters.ts
      from: |2
            this.#tokens = Math.min(this.#burst, this.#tokens + arrived) - 1;
            return this.#tokens >= 0 ? 0 : (-this.#tokens * 1000) / this.#qps;
      to: |2
            this.#tokens = Math.min(this.#burst, this.#tokens + arrived);
            if (this.#tokens < 1) return ((1 - this.#tokens) * 1000) / this.#qps;
            this.#tokens -= 1;
            return 0;

counts-before-power:
  killed-by: rate.exponential
  mistake:
    en: The failure is counted before the delay is computed, so every delay is twice as long.
    zh: 先计数再算延迟，每次的延迟都多了一倍。
  changes:
    - file: rate_limiters.ts
      from: |2
            const failures = this.numRequeues(item);
            this.#failures.set(item, failures + 1);
      to: |2
            const failures = this.numRequeues(item) + 1;
            this.#failures.set(item, failures);

default-in-seconds:
  killed-by: rate.default
  mistake:
    en: The maximum delay is 1000 ms instead of 1000 s.
    zh: 最长延迟写成了 1000 ms，而不是 1000 s。
  changes:
    - file: rate_limiters.ts
      from: new ItemExponentialFailureRateLimiter<T>(5, 1_000_000),
      to: new ItemExponentialFailureRateLimiter<T>(5, 1_000),

dirty-until-done:
  killed-by: queue.readd-order
  mistake:
    en: An item stays dirty until done(), so a change during processing is dropped as a duplicate.
    zh: 元素到 done() 才离开 dirty，处理期间的变化会被当作重复而丢失。
  changes:
    - file: queue.ts
      from: |2
            // Clear the dirty mark before the work begins. An `add` during the work can then set it again,
            // so that change is not lost.
            this.dirty.delete(item);
      to: ""
    - file: queue.ts
      from: |2
            if (this.dirty.has(item)) this.#enqueue(item);
            // Stage 5: a drain may be waiting for this item.
            else if (this.processing.size === 0) this.#drained.broadcast();
      to: |2
            this.dirty.delete(item);
            if (this.processing.size === 0) this.#drained.broadcast();

drain-cannot-be-forced:
  killed-by: queue.drain-forced
  mistake:
    en: shutDown() does not end a drain, so a stuck worker blocks the exit.
    zh: shutDown() 不能中止排空，卡住的 worker 会让进程无法退出。
  changes:
    - file: queue.ts
      from: while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
      to: while (this.processing.size !== 0) await this.#drained.wait();

drain-does-not-wait:
  killed-by: queue.drain-waits
  mistake:
    en: A drain does not wait for work in progress.
    zh: 排空没有等待正在进行的处理。
  changes:
    - file: queue.ts
      from: |2
            // Check again after each wake-up, because a worker may have taken another item since its
            // `done`.
            while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
      to: ""

drain-looks-once:
  killed-by: queue.drain-queued
  mistake:
    en: A drain does not recheck after waking, so it can end while a worker has the next item.
    zh: 排空被唤醒后没有重新检查，worker 刚取走下一个元素它就结束了。
  changes:
    - file: queue.ts
      from: while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
      to: if (this.processing.size !== 0 && this.#draining) await this.#drained.wait();

drain-misses-readded:
  killed-by: queue.drain-readded
  mistake:
    en: A drain ends at done() even if that item was requeued.
    zh: 即使元素又重新排队，排空也在 done() 时结束了。
  changes:
    - file: queue.ts
      from: |2
            // Stage 5: a drain may be waiting for this item.
            else if (this.processing.size === 0) this.#drained.broadcast();
      to: |2
            if (this.processing.size === 0) this.#drained.broadcast();
    - file: queue.ts
      from: |2
            // Check again after each wake-up, because a worker may have taken another item since its
            // `done`.
            while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
      to: |2
            if (this.processing.size !== 0) await this.#drained.wait();

drain-needs-a-done:
  killed-by: queue.drain-idle
  mistake:
    en: A drain waits for a done() even when the queue is idle, so it never resolves.
    zh: 队列空闲时排空也要等一次 done()，于是永远无法完成。
  changes:
    - file: queue.ts
      from: |2
            while (this.processing.size !== 0 && this.#draining) await this.#drained.wait();
      to: |2
            do {
              await this.#drained.wait();
            } while (this.processing.size !== 0 && this.#draining);

drain-not-returned:
  killed-by: delaying.shutdown
  mistake:
    en: The overriding shutDownWithDrain() does not return the base method's promise, so it does not wait.
    zh: 覆写的 shutDownWithDrain() 没有返回基类的 Promise，所以不会等待。
  changes:
    - file: delaying.ts
      from: "override shutDownWithDrain(): Promise<void> {"
      to: "override async shutDownWithDrain(): Promise<void> {"
    - file: delaying.ts
      from: return super.shutDownWithDrain();
      to: void super.shutDownWithDrain();

earlier-time-not-recorded:
  killed-by: delaying.keeps-earliest
  mistake:
    en: Compares a new delay with the item's first due time, even after an earlier time has replaced it.
    zh: 到期时间已经提前，却仍拿新的延迟与最初的到期时间比较。
  changes:
    - file: delaying.ts
      from: |2
          readyAt: number;
      to: |2
          readyAt: number;
          readonly firstReadyAt: number;
    - file: delaying.ts
      from: |2
              // Stage 6: the heap sets `index`.
              const entry = { item, readyAt, index: -1 };
      to: |2
              const entry = { item, readyAt, firstReadyAt: readyAt, index: -1 };
    - file: delaying.ts
      from: "} else if (readyAt < known.readyAt) {"
      to: "} else if (readyAt < known.firstReadyAt) {"

entry-kept:
  killed-by: delaying.again
  mistake:
    en: A delivered item stays in the map of waiting items, so delaying it again has no effect.
    zh: 到期的元素没有从 Map 中删除，再次延迟时不会生效。
  changes:
    - file: delaying.ts
      from: |2
              // Stage 7: the item can now be delayed again.
              this.#waitingByItem.delete(first.item);
      to: ""

fast-slow-off-by-one:
  killed-by: rate.fast-slow
  mistake:
    en: The comparison uses < instead of <=, so there is one fast attempt too few.
    zh: 把 <= 写成了 <，短延迟少了一次。
  changes:
    - file: rate_limiters.ts
      from: "return failures <= this.#maxFastAttempts ? this.#fastDelay : this.#slowDelay;"
      to: "return failures < this.#maxFastAttempts ? this.#fastDelay : this.#slowDelay;"

forget-does-nothing:
  killed-by: rate.per-item
  mistake:
    en: forget() does not reset the count, so old failures still lengthen the delay.
    zh: forget() 没有清零计数，很久以前的失败仍会拉长延迟。
  changes:
    - file: rate_limiters.ts
      from: |2
            return Math.min(this.#baseDelay * 2 ** Math.min(failures, 1023), this.#maxDelay);
          }

          forget(item: T): void {
            this.#failures.delete(item);
          }
      to: |2
            return Math.min(this.#baseDelay * 2 ** Math.min(failures, 1023), this.#maxDelay);
          }

          forget(_item: T): void {}

forget-is-done:
  killed-by: rate.forget
  mistake:
    en: forget() also calls done(), so a second worker can get the item too early.
    zh: forget() 顺带调用了 done()，第二个 worker 会过早拿到该元素。
  changes:
    - file: rate_limiting.ts
      from: |2
            this.#rateLimiter.forget(item);
      to: |2
            this.#rateLimiter.forget(item);
            this.done(item);

forgets-on-retry:
  killed-by: rate.add-rate-limited
  mistake:
    en: Each retry resets the failure count, so the delay never grows.
    zh: 每次重试都清零了失败次数，延迟永远不会增长。
  changes:
    - file: rate_limiting.ts
      from: |2
            this.addAfter(item, this.#rateLimiter.when(item));
      to: |2
            this.addAfter(item, this.#rateLimiter.when(item));
            this.#rateLimiter.forget(item);

heap-not-fixed:
  killed-by: delaying.keeps-earlier
  mistake:
    en: The entry's time is changed without calling heap.fix, so the item is delivered late.
    zh: 修改到期时间后没有调用 heap.fix，元素会延迟入队。
  changes:
    - file: delaying.ts
      from: |2
              this.waiting.fix(known);
      to: ""

latest-wins:
  killed-by: delaying.keeps-earlier
  mistake:
    en: A new delay always replaces the old one, so an item can be postponed forever.
    zh: 新的延迟总是覆盖旧的，元素可能被无限推迟。
  changes:
    - file: delaying.ts
      from: "} else if (readyAt < known.readyAt) {"
      to: "} else {"

len-counts-work:
  killed-by: queue.len
  mistake:
    en: len() also counts items that are being processed.
    zh: len() 把处理中的元素也算了进去。
  changes:
    - file: queue.ts
      from: return this.queue.length;
      to: return this.queue.length + this.processing.size;

lifo:
  killed-by: queue.fifo
  mistake:
    en: get() takes the newest item, so an old one can wait forever.
    zh: get() 取的是最新的元素，旧的可能永远轮不到。
  changes:
    - file: queue.ts
      from: |
        /**
         * A first-in, first-out list. An array's `shift` may move all remaining items, so this class
         * advances an index instead.
         */
      to: ""
    - file: queue.ts
      from: |2
            const item = this.#items[this.#head] as T;
            this.#head += 1;
            // Drop the items that were already taken once they fill half of the array. Copying this rarely
            // keeps the average cost of `shift` constant.
            if (this.#head * 2 >= this.#items.length) {
              this.#items = this.#items.slice(this.#head);
              this.#head = 0;
            }
            return item;
      to: |2
            return this.#items.pop() as T;

max-of-adds-up:
  killed-by: rate.max-of
  mistake:
    en: The limiters' delays are added up, but the result should be the largest one.
    zh: 把各个延迟相加了，而不是取最大值。
  changes:
    - file: rate_limiters.ts
      from: return Math.max(0, ...this.#limiters.map((limiter) => limiter.when(item)));
      to: return this.#limiters.reduce((sum, limiter) => sum + limiter.when(item), 0);

max-of-asks-the-first:
  killed-by: rate.max-of
  mistake:
    en: MaxOfRateLimiter stops at the first nonzero delay, so the other limiters miss the failure.
    zh: MaxOfRateLimiter 遇到第一个非零延迟就返回，其余限速器没有计数。
  changes:
    - file: rate_limiters.ts
      from: |2
            return Math.max(0, ...this.#limiters.map((limiter) => limiter.when(item)));
      to: |2
            for (const limiter of this.#limiters) {
              const delay = limiter.when(item);
              if (delay > 0) return delay;
            }
            return 0;

metrics-count-duplicates:
  killed-by: queue.metrics
  mistake:
    en: The metrics count an add even if the item is already dirty.
    zh: 元素已经在 dirty 里时，指标也计了一次加入。
  changes:
    - file: queue.ts
      from: if (this.#shuttingDown || this.dirty.has(item)) return;
      to: if (this.#shuttingDown) return;
    - file: queue.ts
      from: |2
            this.metrics.add(item);
      to: |2
            this.metrics.add(item);
            if (this.dirty.has(item)) return;

metrics-count-queueing:
  killed-by: queue.metrics
  mistake:
    en: The metrics count an item when it is queued instead of when it becomes dirty.
    zh: 指标在元素排队时才计数，而不是在它变脏时。
  changes:
    - file: queue.ts
      from: |2
            // Stage 3: only an item that was not dirty yet counts as an add.
            this.metrics.add(item);
      to: ""
    - file: queue.ts
      from: |2
          #enqueue(item: T): void {
      to: |2
          #enqueue(item: T): void {
            this.metrics.add(item);

metrics-no-done:
  killed-by: queue.metrics
  mistake:
    en: metrics.done() is never called, so workers appear to be stuck.
    zh: 没有调用 metrics.done()，worker 看起来像是卡住了。
  changes:
    - file: queue.ts
      from: |2
            // Stage 3: the work ends here, even if the item is queued again.
            this.metrics.done(item);
      to: ""

metrics-no-stop:
  killed-by: queue.metrics-times
  mistake:
    en: metrics.stop() is never called, so the metrics keep updating after a shutdown.
    zh: 没有调用 metrics.stop()，关闭后指标仍在刷新。
  changes:
    - file: queue.ts
      from: |2
            this.metrics.stop();
      to: ""

never-processed:
  killed-by: queue.done-is-clean
  mistake:
    en: done() leaves the item in processing, so it can never be queued again.
    zh: done() 没有把元素移出 processing，它再也无法排队。
  changes:
    - file: queue.ts
      from: |2
            this.processing.delete(item);
      to: ""

no-cap:
  killed-by: rate.exponential-cap
  mistake:
    en: The delay has no maximum, so after 30 failures it is two months long.
    zh: 延迟没有上限，失败 30 次后要等两个月。
  changes:
    - file: rate_limiters.ts
      from: |2
            // The exponent stops at 1023, because `2 ** 1024` is Infinity, and a `baseDelay` of 0 would
            // then give NaN. `1 << failures` would overflow and turn negative after 31 failures.
            return Math.min(this.#baseDelay * 2 ** Math.min(failures, 1023), this.#maxDelay);
      to: |2
            return this.#baseDelay * 2 ** failures;

no-dedup:
  killed-by: queue.dedup
  mistake:
    en: add() does not check for duplicates, so an item that is added ten times is processed ten times.
    zh: add() 没有去重，十个事件就会处理十次。
  changes:
    - file: queue.ts
      from: if (this.#shuttingDown || this.dirty.has(item)) return;
      to: if (this.#shuttingDown) return;

one-counter-for-all:
  killed-by: rate.per-item
  mistake:
    en: All items share one failure count, so one broken object slows down the rest.
    zh: 所有元素共用一个失败计数，一个对象出错会拖慢其他对象。
  changes:
    - file: rate_limiters.ts
      from: |2
            const failures = this.numRequeues(item);
            this.#failures.set(item, failures + 1);
      to: |2
            const failures = [...this.#failures.values()].reduce((sum, count) => sum + count, 0);
            this.#failures.set(item, this.numRequeues(item) + 1);

polling-get:
  killed-by: queue.blocking-get
  mistake:
    en: get() polls every 10 ms instead of waiting to be woken.
    zh: get() 每 10 ms 轮询一次，而不是等待被唤醒。
  changes:
    - file: queue.ts
      from: |2
            // Stage 2: check again after each wake-up, because another worker may have been faster.
            while (this.queue.length === 0 && !this.#shuttingDown) await this.#ready.wait();
      to: |2
            while (this.queue.length === 0 && !this.#shuttingDown) await this.clock.sleep(10);

queue-while-processing:
  killed-by: queue.one-worker
  mistake:
    en: An item is queued while being processed, so two workers can have it at once.
    zh: 处理中的元素又被放入队列，两个 worker 会同时处理它。
  changes:
    - file: queue.ts
      from: |2
            // A worker is processing this item. Queuing it now would let a second worker take it, so `done`
            // queues it later.
            if (this.processing.has(item)) return;
      to: ""

readd-in-front:
  killed-by: queue.readd-order
  mistake:
    en: done() requeues an item at the front, so one busy object starves the rest.
    zh: done() 把元素排到了队首，一个繁忙的对象会饿死其他对象。
  changes:
    - file: queue.ts
      from: |2
            if (this.dirty.has(item)) this.#enqueue(item);
            // Stage 5: a drain may be waiting for this item.
            else if (this.processing.size === 0) this.#drained.broadcast();
      to: |2
            if (this.dirty.has(item)) {
              this.queue.unshift(item);
              this.#ready.signal();
            } else if (this.processing.size === 0) this.#drained.broadcast();
    - file: queue.ts
      from: |2
          /** Removes and returns the oldest item. The list must not be empty. */
      to: |2
          unshift(item: T): void {
            this.#items = [item, ...this.#items.slice(this.#head)];
            this.#head = 0;
          }

          /** Removes and returns the oldest item. The list must not be empty. */

ready-past-add:
  killed-by: delaying.while-working
  mistake:
    en: An item whose delay ends is removed from processing, so a second worker can get it.
    zh: 到期的元素被移出了 processing，第二个 worker 会同时拿到它。
  changes:
    - file: delaying.ts
      from: |2
              this.#waitingByItem.delete(first.item);
      to: |2
              this.#waitingByItem.delete(first.item);
              this.processing.delete(first.item);

retries-after-shutdown:
  killed-by: delaying.retries
  mistake:
    en: A retry is counted even after a shutdown.
    zh: 关闭之后的调用也被计为重试。
  changes:
    - file: delaying.ts
      from: |2
            if (this.shuttingDown()) return;
      to: ""
    - file: delaying.ts
      from: |2
            this.metrics.retry();
      to: |2
            this.metrics.retry();
            if (this.shuttingDown()) return;

seconds-for-milliseconds:
  killed-by: delaying.later
  mistake:
    en: The duration is treated as seconds instead of milliseconds.
    zh: 把时长的单位当成了秒，而不是毫秒。
  changes:
    - file: delaying.ts
      from: this.#insert(item, this.clock.now() + duration);
      to: this.#insert(item, this.clock.now() + duration * 1000);

shift-overflows:
  killed-by: rate.exponential-cap
  mistake:
    en: The delay is doubled with a bit shift, which overflows after 31 failures.
    zh: 用移位来翻倍，失败 31 次后会溢出。
  changes:
    - file: rate_limiters.ts
      from: |2
            // The exponent stops at 1023, because `2 ** 1024` is Infinity, and a `baseDelay` of 0 would
            // then give NaN. `1 << failures` would overflow and turn negative after 31 failures.
            return Math.min(this.#baseDelay * 2 ** Math.min(failures, 1023), this.#maxDelay);
      to: |2
            return Math.min(this.#baseDelay * (1 << failures), this.#maxDelay);

shutdown-drops-rest:
  killed-by: queue.shutdown-rest
  mistake:
    en: get() reports the shutdown while items are still queued, so they are lost.
    zh: "队列里还有元素，get() 就返回了 shutdown: true，这些元素会丢失。"
  changes:
    - file: queue.ts
      from: |2
            // Stage 4: only a shutdown ends the wait while the list is empty.
            if (this.queue.length === 0) return { shutdown: true };
      to: |2
            if (this.#shuttingDown) return { shutdown: true };

shutdown-forgets-readded:
  killed-by: queue.shutdown-readded
  mistake:
    en: During a shutdown, done() does not requeue a dirty item, so its last change is lost.
    zh: 关闭期间 done() 没有让脏元素重新排队，最后一次变化会丢失。
  changes:
    - file: queue.ts
      from: if (this.dirty.has(item)) this.#enqueue(item);
      to: if (this.dirty.has(item) && !this.#shuttingDown) this.#enqueue(item);

shutdown-waits-for-delayed:
  killed-by: delaying.shutdown
  mistake:
    en: The shutdown waits for all delayed items, so one long delay blocks the exit.
    zh: 关闭要等所有延迟的元素到期，一个长延迟就会让进程无法退出。
  changes:
    - file: delaying.ts
      from: |2
            super.shutDown();
            this.#timer?.stop();
      to: |2
            const first = this.waiting.peek();
            if (first === undefined) super.shutDown();
            else this.clock.setTimer(first.readyAt - this.clock.now(), () => this.shutDown());

shutdown-wakes-one:
  killed-by: queue.shutdown-wakes
  mistake:
    en: A shutdown wakes only one waiting worker, so the others wait forever.
    zh: 关闭时只唤醒一个 worker，其余的会永远等下去。
  changes:
    - file: queue.ts
      from: this.#ready.broadcast();
      to: this.#ready.signal();

signal-when-empty:
  killed-by: queue.wakes-each
  mistake:
    en: add() signals only if the queue was empty, so a second waiting worker is not woken.
    zh: add() 只在队列原本为空时通知，第二个等待的 worker 不会被唤醒。
  changes:
    - file: queue.ts
      from: |2
            // Stage 2: one item needs only one worker.
            this.#ready.signal();
      to: |2
            if (this.queue.length === 1) this.#ready.signal();

silent-readd:
  killed-by: queue.readd
  mistake:
    en: done() requeues an item without waking a worker, so the item waits until the next add.
    zh: done() 让元素重新排队却没有唤醒 worker，它要等到下一次 add。
  changes:
    - file: queue.ts
      from: if (this.dirty.has(item)) this.#enqueue(item);
      to: if (this.dirty.has(item)) this.queue.push(item);

timer-not-reset:
  killed-by: delaying.order
  mistake:
    en: The timer is not reset when an earlier item arrives, so that item is delivered late.
    zh: 加入更早到期的元素时没有重设定时器，它会延迟入队。
  changes:
    - file: delaying.ts
      from: |2
            this.#insert(item, this.clock.now() + duration);
            this.#setTimer();
      to: |2
            this.#insert(item, this.clock.now() + duration);
            if (this.#timer === undefined) this.#setTimer();
    - file: delaying.ts
      from: |2
          #setTimer(): void {
            this.#timer?.stop();
      to: |2
          #setTimer(): void {
    - file: delaying.ts
      from: |2
            const first = this.waiting.peek();
      to: |2
            const first = this.waiting.peek();
            this.#timer = undefined;

timer-per-call:
  killed-by: delaying.keeps-earlier
  mistake:
    en: Each call sets its own timer, so an item that is delayed twice is delivered twice.
    zh: 每次调用各设一个定时器，延迟两次的元素会加入两次。
  changes:
    - file: delaying.ts
      from: |2
            this.#insert(item, this.clock.now() + duration);
            this.#setTimer();
      to: |2
            this.clock.setTimer(duration, () => this.add(item));

waits-once:
  killed-by: queue.looks-again
  mistake:
    en: get() waits with `if` instead of `while`, so a woken worker can mistake an empty queue for a shutdown.
    zh: get() 用 `if` 而不是 `while` 等待，被唤醒的 worker 会把空队列误当作已关闭。
  changes:
    - file: queue.ts
      from: |2
            // Stage 2: check again after each wake-up, because another worker may have been faster.
            while (this.queue.length === 0 && !this.#shuttingDown) await this.#ready.wait();
      to: |2
            if (this.queue.length === 0 && !this.#shuttingDown) await this.#ready.wait();

zero-delay-waits:
  killed-by: delaying.at-once
  mistake:
    en: A zero delay goes through the timer, so the item is not added immediately.
    zh: 延迟为 0 时也走定时器，元素没有立即加入。
  changes:
    - file: delaying.ts
      from: |2
            if (duration <= 0) {
              this.add(item);
              return;
            }
      to: ""
