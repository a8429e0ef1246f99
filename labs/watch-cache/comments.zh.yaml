# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The number of keys to read from etcd per request when a selector may filter out most of them.
  zh: 选择器可能筛掉大部分对象时，每次从 etcd 读取多少个 key。
- en: Stores objects in etcd as JSON, one key per object (k8s.io/apiserver/pkg/storage/etcd3/store.go). Every call goes to etcd, and a failed connection becomes an internal error.
  zh: 把对象以 JSON 形式存入 etcd，每个对象占一个 key（k8s.io/apiserver/pkg/storage/etcd3/store.go）。每次调用都访问 etcd；连接失败时返回内部错误。
- en: Every page is read at the revision of the first page.
  zh: 每一页都是读取第一页那一刻的状态。
- en: Skip a write that changes nothing, so the version stays the same.
  zh: 没有变化就不写入，也不产生新版本。
- en: Through another server, a client may have seen a version that this etcd has not reached yet.
  zh: 客户端可能通过另一台服务器，看到了这个 etcd 尚未达到的版本。
- en: The error for a version that the server has not reached yet. The client should retry in one second.
  zh: 服务端尚未达到该版本，客户端应当一秒后重试。
- en: Parses a `resourceVersion`. Returns 0 for `""` and `"0"`, and throws BadRequest if it is not a number.
  zh: 把 `resourceVersion` 解析成数字。`""` 和 `"0"` 都是 0；不是数字时抛出 BadRequest。
- en: Returns the end of the key range for a prefix. The prefix must end in a slash.
  zh: 以该前缀开头的所有 key 的范围终点。前缀以斜杠结尾。
- en: An object's version is its etcd revision, so it is left out of the stored JSON.
  zh: 对象的版本来自它在 etcd 里的 revision，不写进保存的内容。
- en: Builds an opaque continue token from the next key and the list's revision.
  zh: 生成 continue 令牌，其中记录下一个 key 和 list 的 revision。对客户端不透明。
- en: Fall through to the error below.
  zh: 在下面统一报错。
- en: "Precondition failed: UID in precondition: $1, UID in object meta: $2"
  zh: 前置条件不满足：要求的 UID 是 $1，对象的 UID 却是 $2
  keep: true
- en: The provided continue parameter is too old to display a consistent list result. You must start a new list without the continue parameter.
  zh: continue 参数太旧，已无法返回一致的列表。请去掉 continue 参数，重新发起 list 请求。
  keep: true
- en: The resourceVersion for the provided list is too old.
  zh: 这次 list 请求的 resourceVersion 太旧。
  keep: true
- en: "etcdserver: request timed out ($1)"
  zh: etcd 请求超时（$1）
  keep: true
- en: 'Invalid value: "$1": strconv.ParseUint: parsing "$2": invalid syntax'
  zh: “$1”不合法：无法把“$2”解析为无符号整数
  keep: true
- en: continue key is not valid
  zh: continue 令牌无效
  keep: true
- en: Converts etcd's key events into watch events (k8s.io/apiserver/pkg/storage/etcd3/watcher.go). With a selector, an object that starts to match is ADDED, and one that stops matching is DELETED.
  zh: 把 etcd 的 key 事件转换成 watch 事件（k8s.io/apiserver/pkg/storage/etcd3/watcher.go）。带选择器时，开始匹配的对象是 ADDED，不再匹配的是 DELETED。
- en: Ends the watch with an error, after the events already queued.
  zh: 先发完已排队的事件，再以错误结束 watch。
- en: The object's last known state, with the version of the deletion.
  zh: 对象最后已知的状态，加上删除时的版本。
- en: Whether the object's previous state has been compacted away. Without it, we cannot tell whether the selector used to match.
  zh: 对象变化之前的状态是否已被压缩掉。如果是，就无法判断它之前是否匹配选择器。
- en: The interval between bookmarks, in ms.
  zh: 每隔多久向 watcher 发送一个 bookmark，单位是毫秒。
- en: How long before a watch's deadline its final bookmark is sent, in ms.
  zh: watch 结束之前多久发送最后一个 bookmark，单位是毫秒。
- en: Stage 3. Returns when the next bookmark is due, or undefined if no more are needed. `deadline` is when the watch ends, if it has a timeout. All times are in ms.
  zh: 阶段 3：返回下一个 bookmark 的发送时间，不再需要发送时返回 undefined。`deadline` 是 watch 的结束时间，没有超时则为 undefined。单位都是毫秒。
- en: Stage 5. Calls `send` each time a bookmark is due, until `stop` is called.
  zh: 阶段 5：从创建起到 `stop` 为止，每到该发送 bookmark 的时间就调用 `send`。
- en: The events that the client receives first. They do not count toward chanSize.
  zh: 最先发给客户端的事件，不计入 chanSize。
- en: The version that the client has reached once it has the initial events.
  zh: 收到初始事件之后，客户端已同步到的版本。
- en: The maximum number of unread events to buffer.
  zh: 最多缓冲多少个尚未读取的事件。
- en: Only objects whose keys have this prefix are watched.
  zh: 只 watch key 以此为前缀的对象。
- en: Called once when the watch ends, whichever side ends it.
  zh: watch 结束时调用，无论由哪一方结束，都只调用一次。
- en: Stage 3. One client's watch, with its buffer of unread events.
  zh: 阶段 3：一个客户端的 watch，以及它尚未读取的事件。
- en: Keep this field's name so that the trace viewer can show it.
  zh: 沿用这个字段名，就能在轨迹里看到它。
- en: Buffers a change for the client, if it matches the selector. Returns false, without buffering it, if the buffer is full. Always returns true after the watch has ended.
  zh: 如果变化匹配选择器，就放进缓冲区。缓冲区已满时不放入，返回 false。watch 结束后总是返回 true。
- en: Like `add`, but for a bookmark. Skips it if the client has already been sent a newer version.
  zh: 与 `add` 相同，但加入的是 bookmark。如果已经向客户端发送过更新的版本，就跳过。
- en: Waits until the client reads an event or the watch ends, for at most `ms` milliseconds.
  zh: 等待客户端读取或 watch 结束，最多 `ms` 毫秒。
- en: Ends the watch from the client's side. Buffered events are discarded.
  zh: 客户端停止 watch，缓冲的事件全部丢弃。
- en: Ends the watch from the server's side. Buffered events can still be read.
  zh: 服务端结束 watch，已缓冲的事件仍可读完。
- en: Converts a change into the event that this watcher should receive. Returns undefined if the change is not relevant to it.
  zh: 把一次变化转换成该 watcher 应收到的事件；与它无关时返回 undefined。
- en: The prefix of all keys, such as `/registry/pods/`.
  zh: 所有 key 的共同前缀，例如 `/registry/pods/`。
- en: Creates an empty object of the resource's kind, for bookmarks.
  zh: 创建该资源的空对象，供 bookmark 使用。
- en: The maximum number of unread events to buffer per client. Defaults to 10.
  zh: 每个 watcher 最多缓冲多少个尚未读取的事件，默认 10。
- en: How long to wait before retrying after a failure, in ms.
  zh: 失败之后等待多久再重试，单位是毫秒。
- en: Stages 4 to 6. Serves lists and watches from memory, and delegates everything else to the storage.
  zh: 阶段 4 到 6：从内存响应 list 和 watch，其余请求交给底层存储。
- en: Whether the cache is populated and can serve reads.
  zh: 缓存是否已填充完毕，可以响应读请求。
- en: Populates the cache and keeps it up to date. Retries after any failure, and never returns.
  zh: 填充缓存并保持更新，无论遇到什么错误，都一直运行下去。
- en: How long events should be kept, in ms. Slightly longer than the bookmark interval.
  zh: 事件应当保留多久，单位是毫秒：比两个 bookmark 的间隔稍长。
- en: Stage 1. A sliding window of recent events, covering the positions `[startIndex, endIndex)`. Positions only increase. The event at position `i` is stored at index `i % capacity`.
  zh: 阶段 1：最近事件的滑动窗口。位置一直递增，位置 `i` 的事件存放在 `i % capacity`。窗口的范围是 `[startIndex, endIndex)`。
- en: The oldest event, or undefined if the window is empty.
  zh: 最旧的事件；窗口为空时是 undefined。
- en: Appends an event, making room first if necessary. Returns whether any event was dropped.
  zh: 追加最新的事件，没有空位时先腾出位置；返回是否移除了事件。
- en: Returns the events newer than the given version, oldest first.
  zh: 窗口里晚于某个版本的所有事件，最早的在前。
- en: Removes all events.
  zh: 清空所有事件。
- en: Stage 4. Delivers each event to every watcher.
  zh: 阶段 4：把每个事件分发给每个 watcher。
- en: Every watcher has been sent all events up to this version.
  zh: 到这个版本为止的事件，每个 watcher 都已收到。
- en: Resolves when every watcher has the event or has been closed.
  zh: 每个 watcher 都收到该事件或被关闭后完成。
- en: Ends every watch.
  zh: 结束所有 watch。
- en: Stage 4. Whether a list must go to the storage because the cache cannot serve it.
  zh: 阶段 4：判断 list 是否必须交给底层存储（缓存无法响应）。
- en: The budget's refill rate per second and its maximum, in ms.
  zh: 时间预算每秒的补充量和上限，单位是毫秒。
- en: The total time you may spend waiting for slow watchers. It refills by 50 ms each second, up to 100 ms (k8s.io/apiserver/pkg/storage/cacher/time_budget.go).
  zh: 等待慢 watcher 的总时间预算：每秒补充 50 ms，上限 100 ms（k8s.io/apiserver/pkg/storage/cacher/time_budget.go）。
- en: Takes the whole budget, in ms. Return any unused time with `returnUnused`.
  zh: 取走当前的全部预算，单位是毫秒。没用完的用 `returnUnused` 归还。
- en: How long a request waits for the cache to reach its version, in ms.
  zh: 请求等待缓存达到所需版本的最长时间，单位是毫秒。
- en: Returns an object's storage key.
  zh: 返回对象在存储中的 key。
- en: Stage 2. Holds the current state of all objects of one resource, and the recent events that led to it.
  zh: 阶段 2：保存一种资源所有对象的当前状态，以及最近的事件。
- en: The version that the cache has reached.
  zh: 缓存已达到的版本。
- en: Replaces the cache's contents with the result of a list.
  zh: 用 list 的结果替换全部内容。
- en: Applies a change, and returns an event that includes the object's previous state.
  zh: 应用一次变化，返回的事件附有变化之前的对象。
- en: Advances the cache's version without changing any object.
  zh: 推进缓存的版本，不改变任何对象。
- en: Returns the objects whose keys have the prefix, sorted by key.
  zh: key 以该前缀开头的所有对象，按 key 排序。
- en: Returns all events after a version. Throws Expired if some are no longer in the window.
  zh: 某个版本之后的所有事件。其中有事件已被移除时，抛出 Expired。
- en: Resolves as soon as the cache has reached a version. Rejects if that takes longer than `blockTimeout`.
  zh: 缓存达到某个版本后完成；超过 `blockTimeout` 仍未达到则抛出错误。
- en: A change in the cache. It holds the object both before and after the change, because a selector must be checked against both.
  zh: 缓存中的一次变化，同时保存变化前后的对象，因为两者都要与选择器比较。
- en: The object's storage key, such as `/registry/pods/default/web`.
  zh: 对象的存储位置，例如 `/registry/pods/default/web`。
- en: The object after the change. For a deletion, its last known state with the version of the deletion.
  zh: 变化之后的对象；如果是删除，则是最后已知的状态，加上删除时的版本。
- en: When the cache received the change, in ms.
  zh: 缓存收到它的时间，单位是毫秒。
- en: How long events should be kept, in ms. This is a little longer than the interval between bookmarks.
  zh: 事件应该保留多久，单位毫秒：比两次书签的间隔稍长一点。
- en: A sliding window of the latest events (the cyclic buffer in k8s.io/apiserver/pkg/storage/cacher/watch_cache.go). Positions only ever increase, and position `i` is stored at `i % capacity`. The buffer holds the positions in `[startIndex, endIndex)`.
  zh: 最近事件的滑动窗口，对应 k8s.io/apiserver/pkg/storage/cacher/watch_cache.go 里的环形缓冲区。位置一直递增，位置 `i` 的事件存放在 `i % capacity`。缓冲区里的内容是 `[startIndex, endIndex)`。
- en: Resizes a full buffer. It doubles if even the oldest event is still fresh, and halves if the newest quarter alone covers `eventFreshDuration`.
  zh: 缓冲区满时：如果连最旧的事件都还很新，容量就翻倍；如果仅最近的四分之一就已覆盖足够长的时间，容量就减半。
- en: How long a request waits for the cache to reach the requested version, in ms.
  zh: 请求最多等多久，让缓存追上它要求的版本。单位毫秒。
- en: Returns the key under which an object is stored.
  zh: 返回对象存储时所用的 key。
- en: Holds all objects of a resource at one version, and the most recent events (k8s.io/apiserver/pkg/storage/cacher/watch_cache.go). A single writer fills it in version order, through `replace` and `processEvent`.
  zh: 一种资源在某个版本时的所有对象，以及此前最近的事件（k8s.io/apiserver/pkg/storage/cacher/watch_cache.go）。它只有一个写入方，按版本顺序调用 `replace` 和 `processEvent`。
- en: The latest version that the cache has reached.
  zh: 缓存目前到达的版本。
- en: Resolves when the version changes, or after `ms` milliseconds.
  zh: 版本变化时，或者过了这么多毫秒之后返回。
- en: The events that the client gets first. They do not count against `chanSize`.
  zh: 最先发给读取方的事件。它们不占缓冲区。
- en: The version that the client has reached once it has read the initial events.
  zh: 读完这些事件后，读取方就掌握了截至这个版本的全部状态。
- en: The maximum number of events that can be buffered for the client.
  zh: 最多可以有多少个事件等待读取。
- en: Called once, when the watch is over.
  zh: watch 结束时调用一次。
- en: One watch, and the events that its client has not read yet (k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go).
  zh: 一个 watch，以及读取方还没有取走的事件（k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go）。
- en: All events up to this version have been buffered for the client, or filtered out.
  zh: 截至这个版本的事件，要么已经放入客户端的缓冲区，要么已被过滤掉。
- en: Waits until the buffer has room, or for at most `ms` milliseconds.
  zh: 等到有空位，最多等这么多毫秒。
- en: Converts a cache event into the event that this watcher should get, if any. With a selector, an object that starts to match is ADDED, and one that stops matching is DELETED.
  zh: 把事件转换成这个 watcher 应该看到的样子：带选择器时，一次修改可能让对象进入或离开它的范围。
- en: A watch gets its last bookmark this many ms before its deadline.
  zh: 在 watch 结束前多久发送最后一个书签，单位毫秒。
- en: "When the next bookmark is due: `nextBookmarkTime` in k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go."
  zh: 下一个书签的发送时间（k8s.io/apiserver/pkg/storage/cacher/cache_watcher.go 的 `nextBookmarkTime`）。
- en: Calls `send` whenever a bookmark is due. Upstream sorts all watchers into buckets of one second; here each has a timer.
  zh: 每到该发书签的时候就调用 `send`。上游把所有 watcher 按秒分桶，这里是每个 watcher 一个定时器。
- en: "Hands every event to every watcher: `dispatchEvent` in k8s.io/apiserver/pkg/storage/cacher/cacher.go."
  zh: 把每个事件分发给所有 watcher（k8s.io/apiserver/pkg/storage/cacher/cacher.go 的 `dispatchEvent`）。
- en: All events up to this version have been dispatched to every watcher.
  zh: 截至这个版本的事件都已经分发给所有 watcher。
- en: Waits for the watchers whose buffers are full. They share one time budget. A watcher that is still full afterward is closed, and its client has to start a new watch.
  zh: 没有空位的 watcher 共用一段等待时间。之后仍然没有空位的就被关闭：对它来说，重新建立 watch 更好。
- en: Whether a list must be served by the underlying storage (`shouldDelegateList` in k8s.io/apiserver/pkg/storage/cacher/cacher.go). This follows Kubernetes with ConsistentListFromCache turned off, because that feature needs etcd's progress notifications.
  zh: list 是否必须交给底层存储（k8s.io/apiserver/pkg/storage/cacher/cacher.go 的 `shouldDelegateList`）。这里不启用 ConsistentListFromCache，因为它要求 etcd 能报告 watch 的进度。
- en: The common prefix of all keys, such as `/registry/pods/`.
  zh: 所有 key 共同的前缀，例如 `/registry/pods/`。
- en: Makes an empty object of the resource's kind, for bookmarks.
  zh: 创建一个这种资源的空对象，供书签使用。
- en: The maximum number of buffered events for each watcher. Defaults to 10.
  zh: 每个 watcher 最多可以有多少个事件等待读取，默认是 10。
- en: The delay before retrying a failed list or watch, in ms.
  zh: 失败之后等多久再重试，单位毫秒。
- en: Serves lists and watches from memory, and passes all other requests to the underlying storage (k8s.io/apiserver/pkg/storage/cacher/cacher.go). If a watch cannot start, this version rejects, whereas Kubernetes sends an ERROR event. It omits indexes, and the progress requests that let the cache serve lists of the latest state.
  zh: 从内存响应 list 和 watch，其余操作交给底层存储（k8s.io/apiserver/pkg/storage/cacher/cacher.go）。watch 无法开始时，上游会发送 ERROR 事件，这里则是抛出错误。没有实现索引，也没有实现进度请求；有了后者，要求最新状态的 list 也能由缓存响应。
- en: The cache may not have the latest state yet, so read that from the storage.
  zh: 最新的状态可能还没有进入缓存，所以从底层存储读取。
- en: There is no `await` from here on, so no event can be lost between collecting the initial events and registering the watcher.
  zh: 从这里到函数结束都没有 await，所以初始事件和后续事件之间不会漏掉任何事件。
- en: Fills the cache and keeps it up to date. Throws if the list fails or the watch's version has expired, so that `run` lists again.
  zh: 填充缓存并保持更新。list 失败或者 watch 的版本过期时抛出错误，由 `run` 重新 list。
- en: Applies a watch's events to the cache and dispatches them, until the watch ends.
  zh: 持续处理 watch 的事件，直到它结束。
- en: Whether a list has a limit and no selectors. Such a list is cheap for etcd, so it is passed on while the cache is not ready (`shouldDelegateListOnNotReadyCache` in cacher/delegator.go, KEP-4568).
  zh: 缓存还没填充时，可以交给 etcd 的请求：不带选择器的分页查询对它负担很小（cacher/delegator.go 的 `shouldDelegateListOnNotReadyCache`，KEP-4568）。
