# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The first delay, before jitter, in ms.
  zh: 第一次的延迟，不含 jitter，单位是毫秒。
- en: By what each delay is longer than the one before.
  zh: 每次延迟是上一次的多少倍。
- en: No delay is longer than this, before jitter, in ms.
  zh: 延迟的上限，不含 jitter，单位是毫秒。
- en: "A delay is stretched by up to this part of it: 1 means up to twice as long."
  zh: 延迟随机延长的最大比例：1 表示最多延长到两倍。
- en: After so much time the delays begin again with the first one, in ms.
  zh: 经过这么久之后，延迟从头开始，单位是毫秒。
- en: Delays that grow (apimachinery's `wait.Backoff` with `DelayWithReset`). As there, the time to the reset counts from the last reset, so that in a long outage the delays start again every now and then.
  zh: 逐次增长的延迟，对应 apimachinery 的 `wait.Backoff` 加 `DelayWithReset`。同样从上一次重置开始计时，所以故障持续很久时，延迟每隔一段时间就会从头开始。
- en: How long to wait now, in ms.
  zh: 这次要等多久，单位是毫秒。
- en: "What the consumer of the queue has: the informer's store. Without it only what is queued is known."
  zh: Informer 的存储。不提供时，只知道队列里有哪些对象。
- en: "False: `replace` calls its deltas `Sync`, as it did before the type `Replaced` was there. An informer wants `Replaced`."
  zh: 为 false 时，`replace` 产生的 delta 类型是 `Sync`，与引入 `Replaced` 之前一样。Informer 使用 `Replaced`。
- en: Changes, queued by the object they belong to (tools/cache/delta_fifo.go).
  zh: 变化的队列，按所属对象归组（tools/cache/delta_fifo.go）。
- en: What happened to each object, by its key. A key is here exactly if it is in `queue`.
  zh: 每个 key 对应的对象发生过的变化。这里的 key 与 `queue` 里的始终一致。
- en: The keys in the order in which they are popped.
  zh: 按出队顺序排列的 key。
- en: "Something was put in: the first `replace` counts only if it comes first."
  zh: 是否已有数据写入。首次 `replace` 之前就有写入时，不必等它的 key 出队。
- en: How many keys of the first `replace` are still to be popped.
  zh: 首次 `replace` 涉及的 key 中，还有多少个没有出队。
- en: "Nobody knows it: a list has reported the deletion already."
  zh: 队列和存储里都没有这个对象：之前的 list 已经报告过它的删除。
- en: The lab "resync" is about this.
  zh: 留给实验“resync”。
- en: Appends what happened to what is queued for the object; it keeps its place in the queue.
  zh: 把变化追加到该对象已排队的变化之后，它在队列中的位置不变。
- en: "Gone is gone: one of two deletions is enough, the one that tells more."
  zh: 连续两次删除只保留一次，留下信息更多的那个。
- en: The newest of what is queued, otherwise what the consumer has.
  zh: 优先取队列里最新的对象，否则取消费者已有的。
- en: From a value to the keys of the objects that have it.
  zh: 从索引值到对象 key 的映射。
- en: The store of client-go with its indices (tools/cache/store.go, thread_safe_store.go).
  zh: client-go 带索引的存储（tools/cache/store.go、thread_safe_store.go）。
- en: Every object, by its key.
  zh: 所有对象，按 key 查找。
- en: "Every index, by its name. No set in it is empty: values that come and go would fill the memory."
  zh: 所有索引，按名称查找。其中没有空集合，否则不断出现又消失的索引值会占满内存。
- en: Takes the key out of the sets in which the old object was, and puts it into those of the new one.
  zh: 把 key 从旧对象的索引值下移除，再加到新对象的索引值下。
- en: "indexer conflict: $1"
  zh: 索引重名：$1
  keep: true
- en: Index with name $1 does not exist
  zh: 名为 $1 的索引不存在
  keep: true
- en: Brings the store up to date, change by change, and says each time what that meant (tools/cache/controller.go).
  zh: 逐个处理变化：更新存储，并通知处理函数实际发生了什么（tools/cache/controller.go）。
- en: What the type says is how the news came. What it means depends on what was known.
  zh: delta 的类型只说明消息是怎么来的；它对处理函数意味着什么，要看存储里原来有没有这个对象。
- en: One call that a handler is to get.
  zh: 要传给处理函数的一次通知。
- en: Calls one handler, one notification after the other, at the handler's own pace (`processorListener` of tools/cache/shared_informer.go).
  zh: 按处理函数自己的节奏，逐个调用它（对应 tools/cache/shared_informer.go 的 `processorListener`）。
- en: "What the handler has not been called for yet. It has no limit: whoever adds never waits."
  zh: 处理函数还没有收到的通知。缓冲区没有上限，所以加入时不用等待。
- en: Notifications about the initial list that were added, and whose call has not returned.
  zh: 初始列表的通知中，已加入但调用尚未返回的个数。
- en: "@param upstreamHasSynced whether everything of the initial list has been added"
  zh: "@param upstreamHasSynced 初始列表的通知是否已全部加入"
- en: "Calls the handler until `stop`. Rejects with what a handler throws: as in Go, that is the end of the program."
  zh: 不断调用处理函数，直到 `stop`。处理函数抛出错误时，以该错误拒绝：与 Go 一样，程序就此终止。
- en: Takes nothing more, and drops what the handler has not been called for. `run` ends when the present call has.
  zh: 不再接受通知，并丢弃尚未处理的。正在进行的调用返回后，`run` 结束。
- en: "Where everything that is heard goes: an informer's queue."
  zh: Informer 的队列，接收所有变化。
- en: How long to wait between attempts, in ms.
  zh: 两次尝试之间等待多久，单位是毫秒。
- en: The server ends a watch after a random time between this and twice as long, in s.
  zh: 服务端结束 watch 的时间，在这个值与其两倍之间随机选取，单位是秒。
- en: A watch that ended within this time, in ms, without a single event, did not really begin.
  zh: watch 在这么多毫秒之内就结束，且没有收到任何事件，就当作没有建立成功。
- en: "Lists, watches from there, and does so again whenever that is needed (tools/cache/reflector.go). Left out: lists in pages, and WatchList, the stream that has taken the place of the first list since 1.35."
  zh: 先 list，再从该版本开始 watch，必要时重来（tools/cache/reflector.go）。省略了分页 list，以及 WatchList，即 1.35 起取代首次 list 的流式方式。
- en: "The server does not know the last version: it has forgotten it, or has not got so far yet."
  zh: 服务端无法提供最后的版本：要么已经过期，要么尚未达到。
- en: Replaces everything with what the server has. Resolves to false if it was stopped meanwhile.
  zh: 用服务端的数据替换全部内容。其间被停止时返回 false。
- en: "At once, and with no wish for a version: whatever is newest."
  zh: 立即重试，不指定版本：要最新的。
- en: "From which version on a list is good enough. Never one from before what was seen already: the store would go back in time."
  zh: list 结果的最低版本。不能早于已经看到的版本，否则存储会倒退。
- en: Watches from the last version, again and again, until something happens that only a list can mend.
  zh: 从最后的版本反复 watch，直到出现只有重新 list 才能解决的问题。
- en: Random, so that not all clients of a server come back at the same time.
  zh: 随机取值，避免所有客户端同时重连。
- en: "Stopped before the server answered: nobody will read what comes."
  zh: 服务端响应之前就已停止：没有人会读取这个 watch。
- en: Passes on what the watch brings until it ends. Throws what an ERROR event says.
  zh: 把 watch 收到的事件转交出去，直到 watch 结束。收到 ERROR 事件时抛出其中的错误。
- en: A bookmark says how far the server has come, and nothing else.
  zh: bookmark 只说明服务端进行到了哪个版本。
- en: "very short watch: it ended at once, and no event came"
  zh: watch 刚建立就结束了，没有收到任何事件
  keep: true
- en: Each delay is this many times as long as the last.
  zh: 每次延迟是上一次的多少倍。
- en: The maximum delay before jitter, in ms.
  zh: 延迟的上限，不含 jitter，单位是毫秒。
- en: "How much a delay can be extended, as a part of itself: 1 means up to twice as long."
  zh: 延迟随机延长的最大比例：1 表示最多延长到两倍。
- en: After this time the delays start again with the first one, in ms.
  zh: 经过这么久之后，延迟从头开始，单位是毫秒。
- en: Stage 3. Delays that get longer and longer.
  zh: 阶段 3：逐次增长的延迟。
- en: The time to wait now, in ms.
  zh: 这次要等多久，单位是毫秒。
- en: Fills the queue.
  zh: 向队列写入数据。
- en: Awaited before each pop. It simulates a busy machine, so that changes collect in the queue.
  zh: 每次出队之前都会等待它。用来模拟繁忙的机器，让变化在队列里堆积。
- en: "The two loops of an informer (client-go's tools/cache/controller.go): the Reflector fills the queue, and each key in the queue is popped and processed, one after another."
  zh: Informer 的两个循环（client-go 的 tools/cache/controller.go）：一个是 Reflector 向队列写入，另一个从队列逐个取出 key 并处理。
- en: Runs both loops until `stop`.
  zh: 运行两个循环，直到 `stop`。
- en: The informer's store. Without it, the queue only knows the objects that are queued.
  zh: Informer 的存储。不提供时，只知道队列里有哪些对象。
- en: Stage 2. A queue of changes, grouped by object. Each key is queued only once, and everything that happens to its object in the meantime is collected under it.
  zh: 阶段 2：变化的队列，按所属对象归组。同一个 key 在队列里只有一份，其间该对象的所有变化都记在它下面。
- en: The fields are those of client-go. You may change them, but the trace shows their contents only if they keep these names.
  zh: 字段与 client-go 相同。可以修改，但只有沿用这些名称，才能在轨迹里看到其中的内容。
- en: The changes to each object by key, oldest first.
  zh: 每个 key 对应的对象发生过的变化，最早的在前。
- en: Use this to wait for a change, and to signal one.
  zh: 在这里等待变化；有变化时也在这里发信号。
- en: Leave this empty. It is the subject of the lab "resync".
  zh: 这里留空，由实验“resync”来写。
- en: "Stage 1. The informer's store: the latest known state of every object. You can find objects by key or by the values of an index. Hover over a method (or Indexer) to see what it must do."
  zh: 阶段 1：Informer 的存储。保存每个对象最新的已知状态，可以按 key 或索引值查找。把鼠标悬停在方法（或 Indexer）上，可以查看它的约定。
- en: Every object by its key.
  zh: 所有对象，按 key 查找。
- en: "For each index name: a map from each value to the keys of the objects that have it."
  zh: 各个索引，按名称查找，内容是从索引值到对象 key 的映射。
- en: The index functions by the name of their index.
  zh: 索引函数，按索引名称查找。
- en: Returns an object's key. For tombstones, use `keyOf(this.keyFunc, obj)`.
  zh: 计算对象的 key。对象可能是墓碑时，用 `keyOf(this.keyFunc, obj)`。
- en: Pass this on to the controller.
  zh: 传给 controller。
- en: Stage 6. All parts together. Handlers are added before it starts.
  zh: 阶段 6：把各部分组装起来。处理函数要在运行之前添加。
- en: The trace shows the contents of these fields if they keep their names.
  zh: 沿用这些名称，就能在轨迹里看到其中的内容。
- en: Runs the controller and the listeners, and resolves when all of them have ended.
  zh: 运行 controller 和各个监听器，全部结束后完成。
- en: Stage 5. Updates the store, delta by delta, and calls the handler after each.
  zh: 阶段 5：逐个处理 delta，先更新存储，再调用处理函数。
- en: One call that a handler should receive.
  zh: 要传给处理函数的一次通知。
- en: Stage 5. Calls one handler, at the handler's own pace.
  zh: 阶段 5：按处理函数自己的节奏调用它。
- en: The calls that the handler has not received yet. The trace shows them if the field keeps this name.
  zh: 处理函数还没有收到的通知。沿用这个名称，就能在轨迹里看到其中的内容。
- en: Whether everything of the initial list has been added.
  zh: 初始列表的通知是否已全部加入。
- en: Queues a call to the handler. Never waits, and never calls the handler itself.
  zh: 把通知放进缓冲区。不等待，也不在这里调用处理函数。
- en: Calls the handler for one notification after another, until `stop`.
  zh: 依次为每个通知调用处理函数，直到 `stop`。
- en: Accepts no more notifications, and drops the ones that are waiting.
  zh: 不再接受通知，并丢弃尚未处理的。
- en: True once the informer has synced and the handler has been called for the whole initial list.
  zh: Informer 已同步，并且处理函数处理完初始列表的所有通知之后，返回 true。
- en: The informer's queue, which receives all changes.
  zh: Informer 的队列，接收所有变化。
- en: You can use this to write messages into the trace.
  zh: 可以在这里记录发生了什么，它会显示在轨迹里。
- en: Stage 3. Lists, watches from the list's version, and starts again whenever necessary. `watch_errors.ts` tells the different refusals apart, and `stop.ts` helps you stop waiting.
  zh: 阶段 3：先 list，再从该版本开始 watch，必要时重来。`watch_errors.ts` 用来区分各种错误，`stop.ts` 用来结束等待。
- en: Lists and watches over and over, until `stop`.
  zh: 反复 list 和 watch，直到 `stop`。
- en: The last known version; "" before the first list.
  zh: 已知的最后版本；首次 list 之前为 ""。
- en: "Like a stop channel in Go: many functions can wait for it, and one call stops them all. Anyone who is waiting for something else then gives up."
  zh: 对应 Go 的 stop channel：可以有多个等待者，停止一次就全部唤醒。正在等待其他结果的，也会就此放弃。
- en: Stops everything that is waiting. You can call it more than once.
  zh: 停止所有等待。可以重复调用。
- en: Calls `fn` when `stop` is called, or at once if it already was. Returns a function that cancels this.
  zh: 停止时调用 `fn`；如果已经停止，立即调用。返回的函数用来取消注册。
- en: Resolves after `ms` milliseconds, or as soon as it is stopped.
  zh: 经过 `ms` 毫秒，或者被停止时完成。
- en: Settles like `promise`, but resolves to undefined if `stop` is called first.
  zh: 与 `promise` 的结果相同；如果在此之前被停止，则返回 undefined。
- en: The key of an object, or of the deleted object that a tombstone describes.
  zh: 对象的 key，或墓碑所代表的对象的 key。
- en: "410: the server no longer has the history from this resource version on."
  zh: 410：服务端已不再保留这个资源版本之后的历史。
- en: The server has not reached this resource version yet.
  zh: 服务端尚未达到这个资源版本。
- en: Whether it makes sense to open the watch again from the same version, because the server is busy or did not answer. The version is still good.
  zh: 是否值得从同一版本重新 watch：服务端繁忙或没有响应时值得，因为版本仍然有效。
