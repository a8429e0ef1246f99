# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: So many keys are read from etcd at a time when a selector may leave most of them out.
  zh: 选择器可能筛掉大部分对象时，每次从 etcd 读取多少个 key。
- en: "Objects in etcd, one key each, as JSON: k8s.io/apiserver/pkg/storage/etcd3/store.go. Every call goes to etcd; a connection that fails becomes an internal error."
  zh: 以 JSON 保存在 etcd 里的对象，每个占一个 key：k8s.io/apiserver/pkg/storage/etcd3/store.go。每次调用都访问 etcd；连接失败时返回内部错误。
- en: All pages show the store as it was when the first one was read.
  zh: 每一页都是读取第一页那一刻的状态。
- en: What changes nothing is not written, and makes no new version.
  zh: 没有变化就不写入，也不产生新版本。
- en: A client may have seen, through another server, what this etcd has not come to yet.
  zh: 客户端可能通过另一台服务器，看到了这个 etcd 尚未达到的版本。
- en: The server has not come to that version yet; the client should ask again in a second.
  zh: 服务端尚未达到该版本，客户端应当一秒后重试。
- en: The number behind a `resourceVersion`; 0 for `""` and `"0"`. Throws BadRequest for what is no number.
  zh: '`resourceVersion` 对应的数字；`""` 和 `"0"` 都是 0。不是数字时抛出 BadRequest。'
- en: The end of the range of all keys that begin with the prefix, which ends in a slash.
  zh: 以该前缀开头的所有 key 的范围终点。前缀以斜杠结尾。
- en: The version of an object is where it is stored, not in what is stored.
  zh: 对象的版本来自它在 etcd 里的 revision，不写进保存的内容。
- en: Where a list goes on, and as of which revision. Opaque to clients.
  zh: list 从哪里继续，以及读取哪个 revision。对客户端不透明。
- en: Told below.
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
- en: "Changes of keys as changes of objects: k8s.io/apiserver/pkg/storage/etcd3/watcher.go. To a watcher with a selector an object that comes to be selected is ADDED, and one that ceases to be is DELETED."
  zh: 把 key 的变化转换成对象的变化：k8s.io/apiserver/pkg/storage/etcd3/watcher.go。对带选择器的 watcher 来说，新选中的对象是 ADDED，不再选中的是 DELETED。
- en: What came before can still be told; then it is over.
  zh: 先发完之前的事件，然后结束。
- en: The last that was known of it, with the version at which it went.
  zh: 对象最后已知的状态，加上删除时的版本。
- en: "The object was there before, and etcd has forgotten how it was: a compaction was faster. Nobody can tell whether it was selected."
  zh: 对象之前就存在，但压缩抢先一步，etcd 已不保留当时的状态，无法判断它当时是否选中。
- en: How often a watcher gets a bookmark, in ms.
  zh: 每隔多久向 watcher 发送一个 bookmark，单位是毫秒。
- en: A watcher gets a last bookmark this long before the watch ends, in ms.
  zh: watch 结束之前多久发送最后一个 bookmark，单位是毫秒。
- en: Stage 3. When the next bookmark is due for a watch that ends at `deadline` (or never). Undefined if there is none to send any more. All times are in ms.
  zh: 阶段 3：下一个 bookmark 的时间。watch 在 `deadline` 结束，undefined 表示不会结束。不再需要发送时返回 undefined。单位都是毫秒。
- en: Stage 5. Calls `send` each time a bookmark is due, until `stop`.
  zh: 阶段 5：从创建起到 `stop` 为止，每到该发送 bookmark 的时间就调用 `send`。
- en: The events that the client gets first. They do not count towards chanSize.
  zh: 最先发给客户端的事件，不计入 chanSize。
- en: After the initial events, the client knows everything up to this version.
  zh: 收到初始事件之后，客户端已知的版本。
- en: How many events may wait for the client.
  zh: 最多有多少个事件等待客户端读取。
- en: Only objects whose keys begin with this are watched.
  zh: 只关心以此开头的 key。
- en: Called once when the watch is over, whichever side has ended it.
  zh: watch 结束时调用，无论由哪一方结束，都只调用一次。
- en: Stage 3. One watch, with the events that the client has not read yet.
  zh: 阶段 3：单个 watch，以及客户端还没有读取的内容。
- en: The trace shows this field if it keeps its name.
  zh: 沿用这个字段名，就能在轨迹里看到它。
- en: Queues a change for the client, if its selector matches. If there is no room, does nothing and returns false. Returns true once the watch is over.
  zh: 把与客户端有关的变化放进缓冲区。没有空位时什么也不做，返回 false。watch 结束后总是返回 true。
- en: The same for a bookmark with that version. Skips it if the client has already been sent something newer.
  zh: 以同样的方式加入该版本的 bookmark；如果比已经发给客户端的内容更旧，就跳过。
- en: Waits until the client reads something or the watch is over, but at most this many milliseconds.
  zh: 等待客户端读取或 watch 结束，最多 `ms` 毫秒。
- en: The client ends the watch. Nothing more can be read.
  zh: 客户端停止 watch，之后不再收到任何内容。
- en: The server ends the watch. Waiting events can still be read.
  zh: 服务器结束 watch：等待中的内容仍可以读完，然后才结束。
- en: The event that a watcher gets for a change; undefined if it gets none.
  zh: watcher 因这次变化收到的事件；与它无关时返回 undefined。
- en: The prefix of all keys, such as `/registry/pods/`.
  zh: 所有 key 的共同前缀，例如 `/registry/pods/`。
- en: Creates an empty object of the resource's kind, for bookmarks.
  zh: 创建该资源的空对象，供 bookmark 使用。
- en: How many events may wait for each client. The default is 10.
  zh: 每个 watcher 最多有多少个事件等待读取，默认 10。
- en: How long to wait after a failure before the next attempt, in ms.
  zh: 失败之后等待多久再重试，单位是毫秒。
- en: Stages 4 to 6. Answers lists and watches from memory, and passes everything else on to the storage.
  zh: 阶段 4 到 6：从内存响应 list 和 watch，其余都交给背后的存储。
- en: The trace shows these fields if they keep their names.
  zh: 沿用这些字段名，就能在轨迹里看到它们。
- en: Whether the cache has been filled and is kept up to date, so that it can be read.
  zh: 缓存是否可读：已经填充，并且正在保持更新。
- en: Fills the cache and keeps it up to date, forever and whatever fails.
  zh: 填充缓存并保持更新，无论遇到什么错误，都一直运行下去。
- en: "How long events should be kept, in ms: a little longer than the time between two bookmarks."
  zh: 事件应当保留多久，单位是毫秒：比两个 bookmark 的间隔稍长。
- en: Stage 1. The sliding window of the latest events. Positions only ever grow; the event at position `i` is stored at `i % capacity`. The window contains the positions `[startIndex, endIndex)`.
  zh: 阶段 1：最近事件的滑动窗口。位置一直递增，位置 `i` 的事件存放在 `i % capacity`。窗口的范围是 `[startIndex, endIndex)`。
- en: The event that will be dropped next; undefined if there is none.
  zh: 下一个要移除的事件；窗口为空时返回 undefined。
- en: Appends the newest event, and makes room first if necessary. Returns whether an event was dropped.
  zh: 追加最新的事件，没有空位时先腾出位置；返回是否移除了事件。
- en: All events in the window that are newer than a version, oldest first.
  zh: 窗口里晚于某个版本的所有事件，最早的在前。
- en: Removes all events.
  zh: 清空所有事件。
- en: Stage 4. Passes every event to every watcher.
  zh: 阶段 4：把每个事件分发给每个 watcher。
- en: Every watcher has been sent everything up to this version.
  zh: 到这个版本为止的事件，每个 watcher 都已收到。
- en: Resolves when every watcher has the event or has been closed.
  zh: 每个 watcher 都收到该事件或被关闭后完成。
- en: Ends every watch.
  zh: 结束所有 watch。
- en: Stage 4. Whether a list has to go to the storage, because the cache cannot answer it.
  zh: 阶段 4：缓存是否无法响应这个 list，必须交给底层存储。
- en: How much time the budget gains per second, and its maximum, in ms.
  zh: 时间预算每秒增加多少，以及上限，单位是毫秒。
- en: "How long you may wait for slow watchers, for all of them together: 50 ms more each second, but never more than 100 ms (k8s.io/apiserver/pkg/storage/cacher/time_budget.go)."
  zh: 可以为慢 watcher 等待多久，所有 watcher 和事件合计：每秒增加 50 ms，最多 100 ms（k8s.io/apiserver/pkg/storage/cacher/time_budget.go）。
- en: Takes the whole budget, in ms. Give back what you have not used.
  zh: 取走现有的全部时间，单位是毫秒。没有用完的要还回来。
- en: How long a request waits for the cache to reach its version, in ms.
  zh: 请求等待缓存达到所需版本的最长时间，单位是毫秒。
- en: The key under which an object is stored.
  zh: 对象保存在哪个 key 下。
- en: Stage 2. All objects of a resource at one version, and the latest events before it.
  zh: 阶段 2：一种资源在某个版本的全部对象，以及在此之前的最近事件。
- en: The version that the cache has reached.
  zh: 缓存已达到的版本。
- en: Replaces everything with the objects from a list.
  zh: 用 list 的结果替换全部内容。
- en: Applies a change, and returns it together with the object before the change.
  zh: 记录一次变化，返回的事件附有变化之前的对象。
- en: The cache has reached this version without a change to this resource.
  zh: 缓存已达到这个版本，其间该资源没有变化。
- en: All objects whose keys begin with the prefix, sorted by key.
  zh: key 以该前缀开头的所有对象，按 key 排序。
- en: All events after a version. Throws Expired if some of them are missing.
  zh: 某个版本之后的所有事件。其中有事件已被移除时，抛出 Expired。
- en: Resolves as soon as the cache has reached a version. Rejects if that takes longer than `blockTimeout`.
  zh: 缓存达到某个版本后完成；超过 `blockTimeout` 仍未达到时拒绝。
- en: A change in the cache. It contains the object before and after the change, because a watcher with a selector has to check both.
  zh: 缓存保存的一次变化。除了现在的对象，还保存变化之前的对象，因为带选择器的 watcher 要知道两者各自是否选中。
- en: Where the object is stored, such as `/registry/pods/default/web`.
  zh: 对象的存储位置，例如 `/registry/pods/default/web`。
- en: The object after the change. For a deletion, the last known object with the version of the deletion.
  zh: 现在的对象；如果已删除，则是最后已知的状态，加上删除时的版本。
- en: When the cache received the change, in ms.
  zh: 缓存收到它的时间，单位是毫秒。
