# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A condition variable, like Go's `sync.Cond`. Async functions wait on it until other code signals a change.
  zh: 条件变量，对应 Go 的 `sync.Cond`：异步函数在这里等待，直到其他代码通知状态有变化。
- en: "JavaScript is single-threaded, so Go's lock is not needed. But other code can run between the signal and the moment the waiter resumes, so always recheck in a loop:"
  zh: JavaScript 同一时刻只运行一段代码，所以不需要 Go 版本里的那把锁。但从发出信号到等待者恢复运行之间，其他代码可能已经运行过，状态又变了。所以要在循环里重新检查：
- en: Resolves after a later `signal` or `broadcast`.
  zh: 下一次调用 `signal` 或 `broadcast` 时完成。
- en: Only a loop that does not await the promise can create this many waiters.
  zh: 正常情况下不会有这么多等待者，只有循环里忘了写 `await` 才会这样。
- en: Wakes the waiter that has waited longest. If there are no waiters, the signal is lost.
  zh: 唤醒等待最久的那一个。没有等待者时什么也不做，信号不会留到以后。
- en: Wakes all waiters.
  zh: 唤醒所有等待者。
- en: "wait() was called 10,000 times, and nobody was woken: it returns a promise, so `await` it"
  zh: wait() 已被调用 10,000 次，却没有任何等待者被唤醒。它返回的是 Promise，请加上 await
- en: An item that will be added later.
  zh: 延迟加入的元素。
- en: When it will be added, in milliseconds of virtual time.
  zh: 到期入队的时间（虚拟时间，毫秒）。
- en: Stage 6. A work queue that can add an item later.
  zh: 阶段 6：支持延迟加入的工作队列。
- en: The waiting items, earliest first. Keep this field's name so that the trace can show them.
  zh: 等待中的元素，最早到期的在前。沿用这个名称，就能在轨迹里看到其中的内容。
- en: A timer that a shutdown stops, for a design that needs only one.
  zh: 关闭时会被停掉的定时器，供只用一个定时器的设计使用。
- en: An entry in a `Heap`. The heap keeps `index` up to date, and sets it to -1 when the entry is removed.
  zh: "`Heap` 的元素。`index` 由堆维护，元素离开堆后为 -1。"
- en: A binary heap like Go's `container/heap`. The smallest item is always at the top, and `push`, `pop` and `fix` take O(log n) steps. Equal items come out in no particular order.
  zh: 二叉堆，对应 Go 的 `container/heap`：随时可以取得最小的元素，`push`、`pop`、`fix` 的复杂度都是 O(log n)。相等的元素之间不保证顺序。
- en: Returns the smallest item without removing it, or undefined if the heap is empty.
  zh: 最小的元素，不从堆中取出；堆为空时返回 undefined。
- en: Removes the smallest item and returns it; undefined if the heap is empty.
  zh: 取出最小的元素；堆为空时返回 undefined。
- en: Moves an item to its correct position. Call it after changing a field that `less` compares.
  zh: 修改了堆中元素参与 `less` 比较的内容之后，调用它来调整元素的位置。
- en: The items in no particular order.
  zh: 堆中的所有元素，不保证顺序。
- en: How often the two "unfinished work" metrics are refreshed, in milliseconds.
  zh: 两个“未完成工作”指标的刷新间隔，单位是毫秒。
- en: Records a work queue's metrics, like client-go's `defaultQueueMetrics`. The queue only has to call each method at the right time. Without a name or a provider in the configuration, the calls do nothing.
  zh: 工作队列的指标，对应 client-go 的 `defaultQueueMetrics`。队列只需在合适的时机调用这些方法，其余的不用关心。配置里没有 name 或 metricsProvider 时，所有调用都不起作用。
- en: Records that one more run of the item is owed, and raises the depth.
  zh: 记下这个元素多欠了一次处理，深度加一。
- en: Records the start of a run, and lowers the depth.
  zh: 记下一次处理的开始，深度减一。
- en: Records the end of a run.
  zh: 记下一次处理的结束。
- en: Call this when an item is scheduled to be added later.
  zh: 元素被安排延迟加入时调用。
- en: Call this when a shutdown begins. It stops updating the "unfinished work" metrics.
  zh: 开始关闭时调用，之后不再刷新“未完成工作”指标。
- en: Updates the metrics regularly as long as there is work in progress. Otherwise there is no timer, because nothing would change. (client-go's ticker runs from the creation of the queue to its shutdown.)
  zh: 只要还有元素在处理，就定期刷新。空闲时指标不会变，所以不设定时器。（client-go 的 ticker 从队列创建到关闭一直在运行。）
- en: A first-in, first-out work queue. An item is queued at most once, and only one worker processes it at a time. Hover over a method (or TypedInterface) to see what it must do.
  zh: 工作队列。先进先出；同一元素在队列里至多一份，同时至多由一个 worker 处理。把鼠标悬停在方法（或 TypedInterface）上，可以查看它的约定。
- en: Stage 3. The numbers that an operator sees.
  zh: 阶段 3：运维人员看到的各项指标。
- en: Three collections, as in client-go. You may change them, but the trace shows their contents only if they keep these names.
  zh: 三个集合，与 client-go 相同。可以修改，但只有沿用这些名称，才能在轨迹里看到其中的内容。
- en: The items that are ready for workers, in order.
  zh: 接下来按顺序交给 worker 的元素。
- en: Every item that needs to be processed.
  zh: 所有需要处理的元素。
- en: Every item that a worker has taken and not finished yet.
  zh: 已被 worker 取走、还没有 `done` 的元素。
- en: Stage 2. Workers can wait on this.
  zh: 阶段 2：worker 可以在这里等待。
- en: Stage 1. Notes that the item needs to be processed.
  zh: 阶段 1：记下这个元素需要处理。
- en: Stage 1. Counts the items that are ready for workers.
  zh: 阶段 1：返回等待 worker 取走的元素数。
- en: Stage 1. Gives the first item to a worker.
  zh: 阶段 1：把第一个元素交给 worker。
- en: Stage 1. Notes that a worker has finished the item.
  zh: 阶段 1：记下 worker 已处理完这个元素。
- en: Stage 4. Stops accepting items.
  zh: 阶段 4：不再接受新的元素。
- en: Stage 5. Shuts down, and waits for the workers.
  zh: 阶段 5：关闭队列，并等待 worker 处理完。
- en: Stage 4. Whether a shutdown has begun.
  zh: 阶段 4：是否已经开始关闭。
- en: Puts the item at the end of the list.
  zh: 把元素放到列表末尾。
- en: A first-in, first-out list. An array's `shift` may move all remaining items, so this class advances an index instead.
  zh: 先进先出的列表。数组的 `shift` 可能要搬动剩下的所有元素，所以这里改为向后移动一个下标。
- en: Removes and returns the oldest item. The list must not be empty.
  zh: 取出最早的元素。列表不能为空。
- en: Drop the items that were already taken once they fill half of the array. Copying this rarely keeps the average cost of `shift` constant.
  zh: 已取出的元素占到数组一半时，才把它们丢掉。复制的次数很少，所以 `shift` 的均摊开销是常数。
- en: Stage 8. An item's delay doubles with each failure, from `baseDelay` up to `maxDelay`.
  zh: 阶段 8：元素每失败一次，延迟就翻倍，从 `baseDelay` 起，最长 `maxDelay`。
- en: Stage 8. Returns `fastDelay` for an item's first `maxFastAttempts` failures, then `slowDelay`.
  zh: 阶段 8：元素的前 `maxFastAttempts` 次失败返回 `fastDelay`，之后返回 `slowDelay`。
- en: Stage 10. A token bucket that all items share. It allows `burst` retries at once, and `qps` a second in the long run.
  zh: 阶段 10：所有元素共用的令牌桶：允许突发 `burst` 次重试，长期来看每秒 `qps` 次。
- en: A bucket does not count per item, so there is nothing to do.
  zh: 令牌桶不按元素计数，这里什么也不用做。
- en: Stage 11. Makes several limiters act as one.
  zh: 阶段 11：把多个限速器合成一个。
- en: Stage 11. The limiter that client-go's controllers use by default.
  zh: 阶段 11：client-go 的控制器默认使用的限速器。
- en: Stage 9. A delaying queue that gets its delays from a rate limiter.
  zh: 阶段 9：延迟队列，延迟多久由限速器决定。
- en: client-go's first-in, first-out work queue (util/workqueue/queue.go). An item is queued at most once, and only one worker processes it at a time.
  zh: client-go 的工作队列（util/workqueue/queue.go），先进先出。同一元素在队列里至多一份，同一时刻至多由一个 worker 处理。
- en: The ordered list of items that are ready for a worker. An item is in this list exactly when it is dirty and not being processed.
  zh: 等待 worker 取走的元素，按顺序排列。元素在这个列表里，当且仅当它是脏的，并且不在处理中。
- en: "Every item that needs to be processed: the items in `queue`, and the items that were added again while a worker was processing them."
  zh: 所有需要处理的元素：`queue` 里的，以及处理期间再次加入的。
- en: Wakes the workers in `get` when an item is queued or a shutdown begins.
  zh: 有元素入队或开始关闭时，用它唤醒在 `get` 里等待的 worker。
- en: Stage 5. Wakes a drain when `processing` becomes empty, or when `shutDown` cancels it.
  zh: 阶段 5：`processing` 变空，或者 `shutDown` 取消排空时，用它唤醒排空。
- en: Stage 5. Whether a drain should keep waiting.
  zh: 阶段 5：排空是否应继续等待。
- en: "Stage 3: only an item that was not dirty yet counts as an add."
  zh: 阶段 3：只有原本不脏的元素才计入加入次数。
- en: A worker is processing this item. Queuing it now would let a second worker take it, so `done` queues it later.
  zh: 已有 worker 在处理这个元素。现在入队，第二个 worker 就会取到它，所以留到 `done` 时再入队。
- en: "Stage 2: check again after each wake-up, because another worker may have been faster."
  zh: 阶段 2：每次被唤醒都要重新检查，因为别的 worker 可能抢先了一步。
- en: "Stage 4: only a shutdown ends the wait while the list is empty."
  zh: 阶段 4：列表为空却结束了等待，说明队列已经关闭。
- en: "Stage 3: the item's time in the queue ends here."
  zh: 阶段 3：元素的排队时间到此为止。
- en: Clear the dirty mark before the work begins. An `add` during the work can then set it again, so that change is not lost.
  zh: 开始处理之前就清除脏标记。这样，处理期间的 `add` 可以再次把它标脏，变化才不会丢。
- en: "Stage 3: the work ends here, even if the item is queued again."
  zh: 阶段 3：即使元素会重新排队，这次处理也到此结束。
- en: "Stage 5: a drain may be waiting for this item."
  zh: 阶段 5：可能有排空正在等这个元素。
- en: Stage 5. Shuts down, and waits until no item is being processed. Like client-go, it does not wait for items that are only queued, because there may be no worker left to take them.
  zh: 阶段 5：关闭队列，并等到没有元素在处理中。与 client-go 一样，它不等仍在排队的元素，因为可能已经没有 worker 来取了。
- en: Check again after each wake-up, because a worker may have taken another item since its `done`.
  zh: 每次被唤醒都要重新检查，因为 worker 调用 `done` 之后，可能又取走了一个元素。
- en: "Stage 5: a plain shutdown cancels a drain."
  zh: 阶段 5：普通的关闭会取消排空。
- en: "Stage 5: a canceled drain has to wake up."
  zh: 阶段 5：被取消的排空需要唤醒。
- en: "Stage 2: one item needs only one worker."
  zh: 阶段 2：一个元素只需唤醒一个 worker。
- en: When the item will be added, in milliseconds of virtual time.
  zh: 元素到期入队的时间（虚拟时间，毫秒）。
- en: A work queue that can add an item later (client-go's util/workqueue/delaying_queue.go). The waiting items are in a heap, and a single timer is set for the earliest one.
  zh: 支持延迟加入的工作队列（client-go 的 util/workqueue/delaying_queue.go）。等待中的元素放在堆里，只为最早到期的那个设置定时器。
- en: client-go also checks the heap every 10 s, in case a timer was missed. This version does not, because simulated timers always fire, and a periodic check would keep the simulation running.
  zh: client-go 还会每 10 s 检查一次堆，以防错过定时器。这里省略了：模拟的定时器一定会到期，而且定期检查会让模拟永远停不下来。
- en: Stage 7. The heap's entry for each waiting item.
  zh: 阶段 7：每个等待中的元素在堆里的条目。
- en: Stage 7. Puts the item into the heap. If it is already there, the earlier time wins.
  zh: 阶段 7：把元素放进堆。如果它已经在堆里，就取较早的到期时间。
- en: "Stage 6: the heap sets `index`."
  zh: 阶段 6：`index` 由堆来设置。
- en: "Stage 6: the heap moves the entry to its place."
  zh: 阶段 6：堆会把条目移到合适的位置。
- en: Stage 6. Sets the timer for the earliest item.
  zh: 阶段 6：为最早到期的元素设置定时器。
- en: Stage 6. Adds every item that is due.
  zh: 阶段 6：加入所有到期的元素。
- en: "Stage 7: the item can now be delayed again."
  zh: 阶段 7：此后这个元素可以重新延迟。
- en: Returns a delay of `baseDelay` × 2^failures milliseconds, but at most `maxDelay`. Failures are counted per item.
  zh: 延迟是 `baseDelay` × 2^失败次数，单位是毫秒，不超过 `maxDelay`。失败次数按元素分别计算。
- en: The exponent stops at 1023, because `2 ** 1024` is Infinity, and a `baseDelay` of 0 would then give NaN. `1 << failures` would overflow and turn negative after 31 failures.
  zh: 指数最大取 1023，因为 `2 ** 1024` 是 Infinity，`baseDelay` 为 0 时会得到 NaN。而 `1 << failures` 在失败 31 次后就会溢出成负数。
- en: Returns `fastDelay` for an item's first `maxFastAttempts` failures, then `slowDelay`.
  zh: 元素的前 `maxFastAttempts` 次失败返回 `fastDelay`，之后返回 `slowDelay`。
- en: Stage 10. A token bucket that all items share. It holds up to `burst` tokens, and gains `qps` per second. Each call to `when` takes a token. If none is left, the call reserves a future token and returns the time until it arrives, like `Reserve` in golang.org/x/time/rate. The bucket keeps no state per item, so `forget` does nothing.
  zh: 阶段 10：所有元素共用的令牌桶，最多存 `burst` 个令牌，每秒补充 `qps` 个。每次调用 `when` 取走一个；没有令牌时就预支一个，并返回距离它到来还有多久，与 golang.org/x/time/rate 的 `Reserve` 相同。令牌桶不记录各个元素的状态，所以 `forget` 什么也不做。
- en: The number of tokens at the time `#last`. It is negative if future tokens are reserved.
  zh: "`#last` 时刻的令牌数。有令牌被预支时为负数。"
- en: Stage 11. Calls every limiter, so that each counts the failure. The longest delay wins.
  zh: 阶段 11：调用每个限速器，让它们都记下这次失败，再取其中最长的延迟。
- en: "The default limiter for controllers. It returns the longer of two delays: a per-item backoff that doubles from 5 ms to 1000 s, and the wait for a token from a shared bucket, which holds 100 and gains 10 per second."
  zh: 控制器默认使用的限速器，取两种延迟中较长的：一是按元素的指数退避，从 5 ms 起翻倍，最长 1000 s；二是等待共用的令牌桶，它的容量是 100，每秒补充 10 个。
- en: A delaying queue that gets its delays from a rate limiter (client-go's util/workqueue/rate_limiting_queue.go).
  zh: 延迟队列，延迟多久由限速器决定（client-go 的 util/workqueue/rate_limiting_queue.go）。
- en: The items that wait for a worker. A Set keeps its insertion order, so it serves as the queue.
  zh: 等待 worker 的元素。Set 会保持插入顺序，所以可以直接当队列用。
- en: The items that workers have, and whether each was added again since.
  zh: worker 正在处理的元素，以及每个元素在此期间是否又被添加过。
- en: The handover is deferred, so that consecutive adds of an item merge even if a worker is idle.
  zh: 推迟一步再交给 worker，这样即使有 worker 空闲，连续添加同一个元素也能合并。
- en: Each waiting item has a timer of its own, so the clock does the sorting.
  zh: 每个等待中的元素都有自己的定时器，排序交给时钟去做。
- en: A limiter whose delay depends only on the item's earlier failures.
  zh: 延迟只取决于该元素之前失败次数的限速器。
- en: The exponent is capped, because 2 ** 1024 is Infinity, and a base delay of 0 would give NaN.
  zh: 要限制指数的大小，因为 2 ** 1024 是 Infinity，基础延迟为 0 时会算出 NaN。
- en: Counts the tokens taken since the bucket was last full.
  zh: 记录自令牌桶上次装满以来取走了多少个令牌。
