# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 1. The informer lab's queue, extended with resyncs. You can use `this.items` (the changes queued for each key), `this.knownObjects` (the store) and `this.queueAction(delta)`.
  zh: 阶段 1：在 informer 实验的队列上加入 resync 方法。可以使用 `this.items`（每个 key 下排队的变化）、`this.knownObjects`（存储）和 `this.queueAction(delta)`。
- en: Queues every object in the store once more, exactly as it is stored.
  zh: 把存储里的每个对象原样再排入一次。
- en: Stage 2. Returns the period that a listener gets if the informer checks only every `check` ms. In both arguments and the result, 0 means never.
  zh: 阶段 2：Informer 每 `check` 毫秒才检查一次时，返回监听器实际得到的周期。参数和返回值中，0 都表示不做 resync。
- en: The period that was requested, in ms.
  zh: 要求的周期，单位是毫秒。
- en: The actual period in ms; 0 means never.
  zh: 实际的周期，单位是毫秒；0 表示不做 resync。
- en: Stage 2. A listener that knows when its next resync is due.
  zh: 阶段 2：知道自己何时该做 resync 的监听器。
- en: Schedules the next resync for one period after `now`.
  zh: 把下一次 resync 安排在 `now` 之后一个周期。
- en: Changes the period. The resync that is already scheduled does not move.
  zh: 修改周期，不影响已经安排好的下一次 resync。
- en: Stage 2. Returns a function that picks resync periods for a program's informers. Each one is random, between `min` and twice that, in ms.
  zh: 阶段 2：为程序里的各个 Informer 生成 resync 周期，单位是毫秒。每次随机，在 `min` 与其两倍之间。
- en: How often to check whether a resync is due, in ms; 0 means never.
  zh: 每隔多久检查一次是否该做 resync，单位是毫秒；0 表示不做 resync。
- en: Stage 1. A Reflector that resyncs its store during a watch. You can use `this.options` (with `clock` and `store`) and `this.stopping`.
  zh: 阶段 1：watch 期间定期让存储 resync 的 Reflector。可以使用 `this.options`（包括 `clock` 和 `store`）和 `this.stopping`。
- en: Called after each list, and keeps a watch open. Resolves when a new list is needed.
  zh: 每次 list 之后调用，负责维持 watch，直到需要重新 list 时才结束。
- en: The default resync period for handlers, in ms. If it is 0 or missing, this informer never resyncs any handler.
  zh: 处理函数没有指定时使用的 resync 周期，单位是毫秒。为 0 或不设置时，这个 Informer 完全不做 resync。
- en: The shortest allowed resync period, in ms.
  zh: 允许的最短 resync 周期，单位是毫秒。
- en: Stage 3. The informer that all controllers in a program share.
  zh: 阶段 3：一个程序里所有控制器共用的 Informer。
- en: How often the Reflector checks whether a resync is due, in ms.
  zh: Reflector 每隔多久检查一次是否该做 resync，单位是毫秒。
- en: Undefined before `run`.
  zh: 调用 `run` 之前为 undefined。
- en: Called by `processDeltas`. Passes every notification to the processor.
  zh: 由 `processDeltas` 调用，把每个通知交给 processor。
- en: Stage 2. Holds an informer's listeners, and tracks which of them take part in the current resync.
  zh: 阶段 2：Informer 的所有监听器，以及其中哪些参与本轮 resync。
- en: Maps each listener to whether it takes part in the current resync. The trace shows the listeners' pending notifications if the field keeps this name.
  zh: 每个监听器是否参与本轮 resync，即是否接收没有变化的对象。沿用这个名称，就能在轨迹里看到监听器中等待的通知。
- en: Adds a listener, which initially takes part in resyncs. If `run` has already been called, the listener starts immediately.
  zh: 添加监听器，它默认参与 resync。如果已经调用过 `run`，就立即启动它。
- en: Stops and removes a listener. Does nothing if it is not registered.
  zh: 停止并移除监听器。监听器不存在时什么也不做。
- en: Sends a notification to the listeners. `sync` means that the object is unchanged, so only those that take part in the resync get it.
  zh: 向监听器分发通知。`sync` 为 true 表示对象没有变化，这时只通知参与 resync 的监听器。
- en: Returns whether any listener is due for a resync. Marks the due listeners as taking part, and schedules their next resync.
  zh: 返回是否有监听器到期。同时把到期的监听器标记为参与 resync，并为它们安排下一次 resync。
- en: Recalculates each listener's period for a new check period.
  zh: 按新的检查周期，重新计算每个监听器的周期。
- en: Runs all listeners, including those added later, until `stop`. Then waits for all of them to finish.
  zh: 运行所有监听器，包括之后加入的，直到 `stop`，并等它们全部结束。
- en: Adds resync to the informer's queue (`Resync` in tools/cache/delta_fifo.go).
  zh: Informer 的队列，加上了 resync 方法（tools/cache/delta_fifo.go 的 `Resync`）。
- en: Queues a Sync delta for each object in the store that is not already queued.
  zh: 为存储里每个还没在排队的对象加入一个 Sync delta。
- en: Skip a key that is already queued. Its deltas are newer than the stored object, which would otherwise be applied after them and undo them.
  zh: 跳过已经在排队的 key。它的 delta 比存储里的对象新，如果把旧对象排在后面，就会覆盖这些变化。
- en: How often to check whether a resync is due, in ms. 0 means never.
  zh: 每隔多久询问一次是否该 resync，单位毫秒。0 表示从不。
- en: A reflector that periodically resyncs its store while it watches (`watchWithResync` and `startResync` in tools/cache/reflector.go).
  zh: 在 watch 期间定期对存储做 resync 的 Reflector（tools/cache/reflector.go 的 `watchWithResync` 和 `startResync`）。
- en: Starts the resync timer, and returns a function that stops it.
  zh: 开始计时。调用返回的函数可以停止计时。
- en: Returns a listener's effective resync period in an informer that checks every `check` ms. 0 means no resync (`determineResyncPeriod`).
  zh: 在每 `check` 毫秒检查一次的 Informer 里，listener 实际的周期是多长。0 表示不做 resync（`determineResyncPeriod`）。
- en: The period that the handler requested, in ms.
  zh: 请求的周期，单位毫秒。
- en: The effective period, in ms. 0 means no resync.
  zh: 实际的周期，单位毫秒。0 表示从不。
- en: A listener that tracks when its next resync is due (the resync part of `processorListener`).
  zh: 知道自己何时需要 resync 的 listener（`processorListener` 里与 resync 有关的部分）。
- en: All listeners of an informer, and which of them take part in the present resync (`sharedProcessor` of tools/cache/shared_informer.go).
  zh: 一个 Informer 的所有 listener，以及其中哪些参与当前这次 resync（tools/cache/shared_informer.go 的 `sharedProcessor`）。
- en: For each listener, whether it takes part in the current resync. The value is true for a new listener.
  zh: 每个 listener 是否参与当前这次 resync。新的 listener 默认参与。
- en: Adds a listener. If `run` has already been called, the listener starts immediately.
  zh: 如果已经调用过 `run`，这个 listener 会立即开始运行。
- en: "@param sync true if the object is unchanged. Only the listeners that take part in the current resync get such a notification."
  zh: "@param sync 对象是否和之前相同；如果相同，只通知参与这次 resync 的 listener"
- en: Whether any listener is due for a resync. Each one that is due takes part in this resync, and schedules its next one.
  zh: 现在是否有 listener 需要 resync。需要的会参与这一次，并算出自己下一次的时间。
- en: Runs the listeners, including those that are added later, until `stop` is called.
  zh: 运行所有 listener，包括之后添加的，直到 `stop` 被调用。
- en: Returns a function that picks a random resync period between `min` and twice `min`, in ms, so that informers do not all resync at the same time (`ResyncPeriod` in cmd/kube-controller-manager/app).
  zh: 为程序里的各个 Informer 生成 resync 周期，单位毫秒：在 `min` 和它的两倍之间随机取值，避免它们同时 resync（cmd/kube-controller-manager/app 的 `ResyncPeriod`）。
- en: The default resync period for handlers, in ms. If it is 0 or absent, this informer never resyncs.
  zh: 没有指定周期的 handler 默认的 resync 周期，单位毫秒。为 0 或不填时，这个 Informer 完全不做 resync。
- en: See `ControllerConfig`.
  zh: 参见 `ControllerConfig`。
- en: No handler gets resyncs more often than this, in ms.
  zh: 任何 handler 的 resync 周期都不会短于这个值，单位毫秒。
- en: The informer that all controllers of a program share (`sharedIndexInformer` of tools/cache/shared_informer.go).
  zh: 一个程序里所有控制器共用的 Informer（tools/cache/shared_informer.go 的 `sharedIndexInformer`）。
- en: How often the reflector asks whether a resync is due, in ms.
  zh: Reflector 每隔多久询问一次是否该 resync，单位毫秒。
- en: If the informer is already running, send the new handler every stored object now. No event can come in between, so it gets each object once, followed by the later changes.
  zh: 如果 Informer 已经在运行，现在就把存储里的所有对象发给新的 handler。这期间不会有事件插进来，所以每个对象它都恰好收到一次，之后才是新的变化。
- en: An unchanged resourceVersion means a resync, or a relist that found no change.
  zh: 版本相同：这是 resync，或者 list 没有带来新内容。
- en: Returns the period that a handler gets when it requests `desired`. Before the informer starts, a shorter period also shortens the check period. Afterward, it is raised to the check period.
  zh: 返回请求了 `desired` 的 handler 实际得到的周期。Informer 启动之前，更短的周期会让检查周期随之缩短；启动之后，它会被提高到检查周期。
