# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The first delay, before jitter, in ms.
  zh: 第一次的延迟，不含抖动，单位是毫秒。
- en: Each delay is this many times as long as the previous one.
  zh: 每次延迟相对上一次的倍数。
- en: The maximum delay before jitter, in ms.
  zh: 延迟的上限，不含抖动，单位是毫秒。
- en: The maximum random extension, as a fraction of the delay. 1 means up to twice as long.
  zh: 延迟随机延长的最大比例：1 表示最多延长到两倍。
- en: How long until the delay resets to its initial value, in ms.
  zh: 经过这么久之后，延迟从头开始，单位是毫秒。
- en: Exponential backoff. The reset interval counts from the last reset, so the delay starts over periodically during a long outage. client-go has done the same since 0.36 (`DelayWithReset` in apimachinery). Earlier versions, including 0.34, count from the last step.
  zh: 指数退避。重置间隔从上一次重置算起，所以故障持续很久时，延迟每隔一段时间就会从头开始。client-go 从 0.36 起也是这样（apimachinery 的 `DelayWithReset`）；更早的版本，包括 0.34，则从上一次退避算起。
- en: Returns the next delay, in ms.
  zh: 返回下一次的延迟，单位是毫秒。
- en: The informer's store. Without it, the queue only knows the objects that are queued.
  zh: Informer 的存储。不提供时，只知道队列里有哪些对象。
- en: Stage 11. If false, `replace` emits `Sync` deltas, as it did before `Replaced` was introduced. Informers use `Replaced`, and the lab does not ask for this option.
  zh: 阶段 11：为 false 时，`replace` 产生的 delta 类型是 `Sync`，与引入 `Replaced` 之前一样。Informer 使用 `Replaced`，实验不要求实现这个选项。
- en: A queue of changes, grouped by object (tools/cache/delta_fifo.go).
  zh: 变化的队列，按所属对象归组（tools/cache/delta_fifo.go）。
- en: The deltas of each object, by key. Always has the same keys as `queue`.
  zh: 按 key 保存各个对象的 delta。这里的 key 与 `queue` 里的始终一致。
- en: The keys in the order in which they are popped.
  zh: 按出队顺序排列的 key。
- en: Stage 11. The type of the deltas for listed objects.
  zh: 阶段 11：list 里的对象对应的 delta 类型。
- en: Stage 12. Whether `add`, `update`, `delete` or `replace` has been called. hasSynced waits for the keys of a `replace` only if it was the first of these calls.
  zh: 阶段 12：是否调用过 `add`、`update`、`delete` 或 `replace`。只有最先调用的是 `replace` 时，hasSynced 才需要等它的 key 出队。
- en: Stage 12. How many keys from the first `replace` have not been popped yet.
  zh: 阶段 12：首次 `replace` 涉及的 key 中，还有多少个没有出队。
- en: Stage 11. `emitDeltaTypeReplaced` is true by default.
  zh: 阶段 11：`emitDeltaTypeReplaced` 默认为 true。
- en: "Stage 12: later lists no longer affect `hasSynced`."
  zh: 阶段 12：此后的 list 不再影响 `hasSynced`。
- en: "Stage 12: even a dropped deletion counts as a call."
  zh: 阶段 12：删除即使被丢弃，也算调用过。
- en: The object is unknown, so an earlier list has already reported its deletion.
  zh: 队列和本地缓存里都没有这个对象：之前的 list 已经报告过它的删除。
- en: An object that is queued or stored, but missing from the list, has been deleted without an event. It gets a tombstone.
  zh: 在队列或本地缓存里、却不在 list 结果里的对象，已经被删除了，只是没有收到事件。为它生成一个墓碑。
- en: "Stage 12: only the first list counts for `hasSynced`."
  zh: 阶段 12：`hasSynced` 只看首次 list。
- en: "Stage 12: an empty list counts too."
  zh: 阶段 12：空的 list 也算。
- en: "Stage 12: each of these keys is popped once."
  zh: 阶段 12：这些 key 各出队一次。
- en: Implemented in the "resync" lab.
  zh: 在“resync”实验中实现。
- en: "Stage 12: call `hasSynced` before this key is subtracted from the count."
  zh: 阶段 12：要在这个 key 计数之前查询。
- en: "Stage 12: the keys of the first list are popped before all others."
  zh: 阶段 12：首次 list 的 key 总是先于其他 key 出队。
- en: Appends a delta to the object's entry, which keeps its place in the queue.
  zh: 把变化追加到该对象已排队的变化之后，它在队列中的位置不变。
- en: "Stage 10: a deletion may repeat the newest delta."
  zh: 阶段 10：这次删除可能与最新的 delta 重复。
- en: "Stages 9 and 10: every other delta is appended."
  zh: 阶段 9 和 10：其他 delta 都追加到末尾。
- en: "Stage 10: merge two consecutive deletions, preferring the real object to a tombstone."
  zh: 阶段 10：连续两次删除只保留一次，优先保留真实对象而不是墓碑。
- en: Returns the newest queued state of the object, or else its state in the store.
  zh: 优先取队列里最新的对象，否则取本地缓存里的。
- en: Stage 16. Maps each index value to the keys of the objects that have it.
  zh: 阶段 16：从索引值到对象 key 的映射。
- en: client-go's indexed store (tools/cache/store.go, thread_safe_store.go).
  zh: client-go 带索引的本地缓存（tools/cache/store.go、thread_safe_store.go）。
- en: All objects, by key.
  zh: 所有对象，按 key 查找。
- en: Stage 16. All indexes, by name. Empty sets are removed, so that short-lived values do not leak memory.
  zh: 阶段 16：所有索引，按名称查找。空集合会被删除，以免不再使用的索引值泄漏内存。
- en: Stage 16. The index functions, by index name.
  zh: 阶段 16：索引函数，按索引名称查找。
- en: "Stage 16: each index starts empty."
  zh: 阶段 16：每个索引一开始都是空的。
- en: "Stage 16: the stored object has the index values that are now outdated."
  zh: 阶段 16：过时的索引值要从已存的对象得出。
- en: "Stage 16: the key moves to its new index values."
  zh: 阶段 16：把 key 移到新的索引值下。
- en: "Stage 16: use the stored object's index values, because those of `obj` may differ."
  zh: 阶段 16：以已存的对象为准，因为 `obj` 的索引值可能不同。
- en: "Stage 16: an unknown key is in no index."
  zh: 阶段 16：未知的 key 不在任何索引里。
- en: "Stage 16: the key leaves every index."
  zh: 阶段 16：把 key 从所有索引中移除。
- en: Stage 16. Returns the index functions, by index name.
  zh: 阶段 16：按索引名称返回索引函数。
- en: Moves the key from the old object's index values to the new object's.
  zh: 把 key 从旧对象的索引值下移除，再加到新对象的索引值下。
- en: This call only checks the name. It throws if the index does not exist.
  zh: 这次调用只是为了检查名称：索引不存在时会抛出错误。
- en: "indexer conflict: $1"
  zh: 索引重名：$1
  keep: true
- en: Index with name $1 does not exist
  zh: 名为 $1 的索引不存在
  keep: true
- en: Applies each delta to the store, and notifies the handler after each one (tools/cache/controller.go).
  zh: 把每个 delta 应用到本地缓存，再通知处理函数（tools/cache/controller.go）。
- en: The delta's type only says how the change was reported. The store decides whether it is an add or an update.
  zh: delta 的类型只说明变化的来源；是新增还是更新，要看本地缓存里原来有没有这个对象。
- en: A pending call to a handler.
  zh: 要传给处理函数的一次通知。
- en: Delivers notifications to one handler, one at a time, at the handler's own pace (`processorListener` in tools/cache/shared_informer.go).
  zh: 按处理函数自己的速度，把通知逐个交给它（对应 tools/cache/shared_informer.go 的 `processorListener`）。
- en: Notifications that have not been delivered yet. The buffer is unbounded, so `add` never blocks.
  zh: 处理函数还没有收到的通知。缓冲区没有上限，所以加入时不用等待。
- en: The number of initial-list notifications that the handler has not finished processing.
  zh: 首次 list 产生的通知中，还有多少个没有处理完。
- en: "@param upstreamHasSynced returns whether all notifications for the initial list have been added"
  zh: "@param upstreamHasSynced 首次 list 产生的通知是否已全部加入"
- en: Calls the handler until `stop` is called. Rejects if the handler throws, which ends the program, as a panic does in Go.
  zh: 不断调用处理函数，直到 `stop`。处理函数抛出的错误会继续向外抛出，与 Go 的 panic 一样导致程序终止。
- en: Stops accepting notifications and drops the pending ones. `run` resolves when the current call returns.
  zh: 不再接受通知，并丢弃尚未处理的。正在进行的调用返回后，`run` 结束。
- en: The informer's queue, which receives all changes.
  zh: Informer 的队列，接收所有变化。
- en: The backoff between attempts, in ms.
  zh: 重试的退避参数，单位是毫秒。
- en: Each watch's timeout is a random time between this value and twice this value, in seconds.
  zh: watch 的超时时间在这个值与其两倍之间随机选取，单位是秒。
- en: A watch that ends within this many ms without any event counts as a failure.
  zh: watch 在这么多毫秒之内就结束，且没有收到任何事件，就当作没有建立成功。
- en: Lists, watches from the list's version, and starts over when necessary (tools/cache/reflector.go). Omits paginated lists and WatchList, the stream that replaces the initial list since Kubernetes 1.35.
  zh: 先 list，再从该版本开始 watch，必要时重来（tools/cache/reflector.go）。省略了分页 list，以及 WatchList，即 Kubernetes 1.35 起取代首次 list 的流式方式。
- en: Stage 6. Whether the server rejected the last version as expired or too large.
  zh: 阶段 6：服务端无法提供最后已知的版本：要么已经过期，要么尚未达到。
- en: Replaces the store's contents with a fresh list. Resolves to false if the Reflector was stopped in the meantime.
  zh: 用服务端的数据替换全部内容。其间被停止时返回 false。
- en: "Stage 6: the result may come from the first request or from a second one."
  zh: 阶段 6：结果可能来自第一个请求，也可能来自第二个。
- en: "Stage 6: the server may refuse the version."
  zh: 阶段 6：服务端可能拒绝这个版本。
- en: "Stage 1: this request is usually the only one."
  zh: 阶段 1：通常只需要这一个请求。
- en: Retry immediately without a version, to get the latest state.
  zh: 立即重试，不指定版本，以获取最新状态。
- en: "Stage 8: there is no result if the Reflector was stopped."
  zh: 阶段 8：Reflector 被停止时没有结果。
- en: "Stage 6: the new list has a usable version."
  zh: 阶段 6：新的 list 带来了可用的版本。
- en: Stage 5. Returns the minimum version for the next list. It is never older than the last version seen, so the store cannot go back in time.
  zh: 阶段 5：list 结果的最低版本。不能早于已经看到的版本，否则本地缓存会倒退。
- en: "Stage 6: an empty version asks for the latest state."
  zh: 阶段 6：版本留空，表示读取最新状态。
- en: The first list asks for "0", which lets the server respond from its cache at any version.
  zh: 首次 list 使用 "0"，表示服务端可以直接用自己的缓存响应，版本不限。
- en: Keeps watching from the last version until an error requires a relist.
  zh: 从最后已知的版本反复 watch，直到出现只有重新 list 才能解决的问题。
- en: "Stage 7: some failures do not need a relist."
  zh: 阶段 7：有些失败不需要重新 list。
- en: The open watch has failed. After a 429, the version is still valid, so watch again. After any other error, return, so that `run` backs off and relists.
  zh: 已建立的 watch 出错了。如果是 429，版本仍然有效，重新 watch 即可；其他错误则直接返回，由 `run` 退避后重新 list。
- en: The watch could not be opened. Retry it only if the server was busy or unreachable.
  zh: watch 没能建立。只有服务端繁忙或连不上时，才直接重试。
- en: "Stage 3: the timeout is random, so that clients do not all reconnect at the same time."
  zh: 阶段 3：超时时间随机取值，避免所有客户端同时重连。
- en: "Stage 3: bookmarks keep the version of a quiet watch from expiring."
  zh: 阶段 3：有了 bookmark，长时间没有变化的 watch，其版本也不会过期。
- en: "Stage 8: if the Reflector was stopped in the meantime, close the watch when it opens."
  zh: 阶段 8：如果其间 Reflector 被停止了，watch 一建立就要关闭它。
- en: Forwards the watch's events to the store until it ends. Throws the error in an ERROR event.
  zh: 把 watch 收到的事件转交出去，直到 watch 结束。收到 ERROR 事件时抛出其中的错误。
- en: "Stage 8: stopping the watch ends a pending `next`."
  zh: 阶段 8：停掉 watch，正在等待的 `next` 就会结束。
- en: "Stage 7: a watch with any event is never too short."
  zh: 阶段 7：只要收到过事件，watch 就不算过早结束。
- en: "Stage 8: clean up however the watch ends."
  zh: 阶段 8：无论 watch 怎样结束，都要清理。
- en: "Stage 2: every event also advances the version."
  zh: 阶段 2：每个事件还会推进版本。
- en: A bookmark only advances the version.
  zh: bookmark 只推进版本。
- en: "Stage 7: bookmarks count too."
  zh: 阶段 7：bookmark 也算在内。
- en: "Stage 7: treat a very short, empty watch as an error, because reopening it at once could flood the server."
  zh: 阶段 7：把很快结束又没有事件的 watch 当作错误，因为立即重建它可能产生大量请求。
- en: "very short watch: it ended at once, and no event came"
  zh: watch 刚建立就结束了，没有收到任何事件
  keep: true
- en: Stage 4. Exponential backoff.
  zh: 阶段 4：指数退避。
- en: The next base delay, in ms.
  zh: 下一次的基础延迟，单位是毫秒。
- en: When the delays last started over.
  zh: 延迟上一次从头开始的时刻。
- en: Fills the queue.
  zh: 向队列写入数据。
- en: Called and awaited before each pop. Simulates a busy machine, so that changes pile up in the queue.
  zh: 每次出队之前都会调用并等待这个函数。用来模拟繁忙的机器，让变化在队列里堆积。
- en: Runs an informer's two loops (client-go's tools/cache/controller.go). The Reflector fills the queue, and a second loop pops and processes one key at a time.
  zh: Informer 的两个循环（client-go 的 tools/cache/controller.go）：一个是 Reflector 向队列写入，另一个从队列逐个取出 key 并处理。
- en: Runs both loops until `stop` is called.
  zh: 运行两个循环，直到 `stop`。
- en: A queue of changes, grouped by object. Each key is queued at most once, and collects all of its object's changes until it is popped.
  zh: 变化的队列，按对象归组。同一个 key 在队列里最多出现一次，出队之前该对象的所有变化都记在它下面。
- en: These fields match client-go's. You can change them, but the trace viewer can show them only if they keep these names.
  zh: 字段与 client-go 相同。可以修改，但只有沿用这些名称，才能在轨迹里看到其中的内容。
- en: Each object's changes, by key, oldest first.
  zh: 按 key 保存各个对象的变化，最早的在前。
- en: Use this to wait for a change and to signal one.
  zh: 用它等待变化，以及在有变化时发出通知。
- en: Stage 9. Queues an `Added` delta.
  zh: 阶段 9：追加一个 `Added` 类型的 delta。
- en: Stage 9. Queues an `Updated` delta.
  zh: 阶段 9：追加一个 `Updated` 类型的 delta。
- en: Stage 10. Reports a deletion, once.
  zh: 阶段 10：报告一次删除，不重复。
- en: Stage 11. Queues the changes that make the store match a list.
  zh: 阶段 11：把让本地缓存与 list 一致所需的变化入队。
- en: Leave this empty. You will implement it in the "resync" lab.
  zh: 这里留空，到“resync”实验再实现。
- en: Stage 9. Waits for a key, and passes its deltas to `process`.
  zh: 阶段 9：等到有 key 可取，把它的 delta 交给 `process`。
- en: Stage 12. Whether the first list has reached the store.
  zh: 阶段 12：首次 list 是否已全部写入本地缓存。
- en: Stage 9. Queues a delta of any type.
  zh: 阶段 9：把任意类型的 delta 入队。
- en: The informer's store, which holds the latest known state of every object. Objects can be looked up by key or by index value. Hover over a method (or Indexer) to see what it must do.
  zh: Informer 的存储。保存每个对象最新的已知状态，可以按 key 或索引值查找。把鼠标悬停在方法（或 Indexer）上，可以查看它的约定。
- en: For each index name, a map from each value to the keys of the objects that have it.
  zh: 按名称保存各个索引。每个索引把索引值映射到对象 key 的集合。
- en: The index functions, by index name.
  zh: 索引函数，按索引名称查找。
- en: Returns an object's key. For tombstones, use `keyOf(this.#keyFunc, obj)`.
  zh: 计算对象的 key。对象可能是墓碑时，用 `keyOf(this.#keyFunc, obj)`。
- en: Stage 13. Records the latest state of an object.
  zh: 阶段 13：记下对象的最新状态。
- en: Stage 13. Removes the object, if it is stored.
  zh: 阶段 13：删除对象；不存在则什么都不做。
- en: Stage 16. Keeps only the listed objects.
  zh: 阶段 16：只保留 list 里的对象。
- en: Stage 16. Finds the objects that share an index value with `obj`.
  zh: 阶段 16：查找与 `obj` 有相同索引值的对象。
- en: Stage 16. Finds the objects with this index value.
  zh: 阶段 16：查找具有这个索引值的对象。
- en: Stage 16. Finds the keys with this index value, sorted.
  zh: 阶段 16：查找具有这个索引值的 key，并排好序。
- en: Stage 16. Returns the index values that are in use.
  zh: 阶段 16：返回现有的索引值。
- en: Stage 16. Adds indexes, and fills them with the stored objects.
  zh: 阶段 16：添加索引，并为已有的对象补建。
- en: Pass this on to the controller.
  zh: 传给 controller。
- en: Stage 17. Combines all the parts. Handlers are added before it starts.
  zh: 阶段 17：把各部分组装起来。处理函数要在运行之前添加。
- en: Keep these fields' names so that the trace viewer can show them.
  zh: 沿用这些名称，就能在轨迹里看到其中的内容。
- en: Runs the controller and the listeners, and resolves when all of them have ended.
  zh: 运行 controller 和各个监听器，等它们全部结束后才返回。
- en: Stage 14. Brings the store up to date, and tells the handler what happened to it.
  zh: 阶段 14：更新本地缓存，并告诉处理函数其中发生了什么。
- en: Stage 15. Delivers notifications to one handler, at the handler's own pace.
  zh: 阶段 15：按处理函数自己的速度，把通知逐个交给它。
- en: Notifications that have not been delivered yet. Keep this field's name so that the trace viewer can show it.
  zh: 处理函数还没有收到的通知。沿用这个名称，就能在轨迹里看到其中的内容。
- en: Returns whether all notifications for the initial list have been added.
  zh: 首次 list 产生的通知是否已全部加入。
- en: Queues a call to the handler. Never waits, and never calls the handler itself.
  zh: 把通知放进缓冲区。不等待，也不在这里调用处理函数。
- en: Delivers notifications to the handler one at a time, until `stop` is called.
  zh: 依次为每个通知调用处理函数，直到 `stop`。
- en: Stops accepting notifications and drops the pending ones.
  zh: 不再接受通知，并丢弃尚未处理的。
- en: True once the informer has synced and the handler has processed the whole initial list.
  zh: Informer 已同步，并且首次 list 产生的通知都已处理完时，返回 true。
- en: You can use this to write messages into the trace.
  zh: 可以在这里记录发生了什么，它会显示在轨迹里。
- en: Lists, watches from the list's version, and starts over when necessary.
  zh: 先 list，再从该版本开始 watch，必要时重来。
- en: Stage 8. Knows whether `stop` was called, and can end a wait then.
  zh: 阶段 8：记录是否调用过 `stop`，并能在那时结束等待。
- en: The last known version, or "" before the first list.
  zh: 最后已知的版本；首次 list 之前为 ""。
- en: Stage 5. Keeps the store up to date until `stop` is called.
  zh: 阶段 5：让 `store` 保持最新，直到调用 `stop`。
- en: Stage 1. Fills the store. Resolves to true if a watch should follow.
  zh: 阶段 1：填满 `store`。接下来应该 watch 时返回 true。
- en: "Stage 6: the server may refuse the version that a list asks for."
  zh: 阶段 6：服务端可能拒绝 list 请求的版本。
- en: Stage 1. Opens a watch for the changes that the store lacks.
  zh: 阶段 1：建立 watch，接收 `store` 还没有的变化。
- en: Stage 2. Forwards the watch's events to the store. Throws the error in an ERROR event.
  zh: 阶段 2：把 watch 的事件交给本地缓存。收到 ERROR 事件时抛出其中的错误。
- en: Stage 3. Follows the server for as long as no new list is needed.
  zh: 阶段 3：只要不需要重新 list，就一直跟随服务端。
- en: "Stage 7: not every failure needs a relist."
  zh: 阶段 7：不是每次失败都需要重新 list。
- en: Sleeps for the next delay of the backoff, or until `stop` is called.
  zh: 按退避的下一次延迟等待；调用 `stop` 时提前结束。
- en: Like a stop channel in Go. Any number of operations can wait on it, and one call to `stop` cancels them all.
  zh: 对应 Go 的 stop channel：可以有多个操作在等待，调用一次 `stop` 就全部取消。
- en: Stops everything that is waiting. You can call it more than once.
  zh: 停止所有等待。可以重复调用。
- en: Calls `fn` when `stop` is called, or immediately if it already was. Returns a function that unregisters `fn`.
  zh: 停止时调用 `fn`；如果已经停止，立即调用。返回的函数用来取消注册。
- en: Resolves after `ms` milliseconds, or as soon as `stop` is called.
  zh: 经过 `ms` 毫秒后完成；调用 `stop` 时提前完成。
- en: Settles like `promise`, but resolves to undefined if `stop` is called first.
  zh: 与 `promise` 的结果相同；如果在此之前被停止，则返回 undefined。
- en: The key of an object, or of the deleted object that a tombstone describes.
  zh: 对象的 key，或墓碑所代表的对象的 key。
- en: Whether the error is a 410, meaning that the requested resource version has been compacted.
  zh: 判断是否为 410，即请求的资源版本已被压缩。
- en: Whether the error means that the server has not reached the requested resource version yet.
  zh: 判断错误是否表示服务端尚未达到请求的资源版本。
- en: Whether the watch can be retried from the same version. This is true if the server was busy or unreachable.
  zh: 判断能否从同一版本重新 watch。服务端繁忙或连不上时可以，因为版本仍然有效。
- en: The informer passes this hook on to its controller. See `ControllerConfig` in controller.ts.
  zh: Informer 把这个钩子原样传给 controller，见 controller.ts 的 `ControllerConfig`。
- en: An informer that several handlers can share (tools/cache/shared_informer.go). It has no resync, and all handlers must be added before `run` is called.
  zh: 可供多个处理函数共用的 Informer（tools/cache/shared_informer.go）。它没有 resync，而且处理函数都必须在调用 `run` 之前添加。
- en: The informer itself is the handler here. Its `onAdd`, `onUpdate` and `onDelete` pass each notification on to all listeners.
  zh: 这里的处理函数就是 Informer 自己：它的 `onAdd`、`onUpdate` 和 `onDelete` 把每个通知转发给所有监听器。
- en: The request to send next, and whether to back off first.
  zh: 下一个要发送的请求，以及发送前是否要退避。
- en: "A state machine: the outcome of each request names the next one."
  zh: 一个状态机：每个请求的结果决定下一个请求是什么。
- en: Passes events on until the watch ends, and returns how many there were.
  zh: 持续转发事件直到 watch 结束，返回事件的数量。
- en: Counts the steps. It starts over when `resetInterval` has passed without one.
  zh: 记录退避的次数。如果过了 `resetInterval` 都没有再退避，就从头开始。
- en: A Map keeps its keys in insertion order, so one Map is the whole queue.
  zh: Map 会保持 key 的插入顺序，所以一个 Map 就是整个队列。
- en: The keys of the first list that are still queued; undefined before the first change.
  zh: 首次 list 的 key 里还在排队的那些。第一次变化之前是 undefined。
- en: One index. It holds the objects themselves, and remembers the values of each key.
  zh: 一个索引。它直接保存对象，并记住每个 key 对应的索引值。
- en: Takes all buffered notifications at once, and delivers them one by one.
  zh: 一次取出缓冲区里的所有通知，再逐个投递。
- en: The position of the last initial notification, counted from 1.
  zh: 最后一条初始通知的位置，从 1 开始计数。
