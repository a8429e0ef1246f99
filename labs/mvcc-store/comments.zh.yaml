# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "The position of a change in the history: `main` is the store's revision, and `sub` numbers the changes within it from 0. A transaction that puts two keys at revision 7 writes 7.0 and 7.1."
  zh: 一次改动在历史中的位置：`main` 是 store 的 revision，`sub` 是改动在该 revision 内的编号，从 0 开始。例如，事务在 revision 7 写入两个 key，两次改动就是 7.0 和 7.1。
- en: Whether `a` comes after `b`.
  zh: "`a` 是否在 `b` 之后。"
- en: "A backend record: the state of a key after one change."
  zh: backend 中的一条记录：key 在某次改动之后的状态。
- en: For a deletion, only `key` and `modRevision` are set.
  zh: 如果是删除，只有 `key` 和 `modRevision` 有意义。
- en: "Stores every change by revision (etcd keeps these on disk, in bbolt). Nothing is overwritten: each change is a new record."
  zh: 按 revision 保存的全部改动（etcd 用 bbolt 存在磁盘上）。这里从不覆盖旧值，每次改动都是一条新记录。
- en: The revision of the last compaction.
  zh: 最近一次压缩的 revision。
- en: Appends the next change. Revisions must increase.
  zh: 写入下一次改动。revision 必须递增。
- en: The record with exactly this revision.
  zh: 恰好位于这个 revision 的记录。
- en: All records from revision `main` on, oldest first.
  zh: 从 `main` 开始的所有记录，最早的在前。
- en: Deletes every record at or before `main` for which `keep` returns false. `keep` receives the same `Revision` object that was appended, so you can look it up in a `Set`, which compares objects by identity.
  zh: 对不晚于 `main` 的每条记录调用 `keep`，返回 false 就删除该记录。传给 `keep` 的就是追加时的那个 `Revision` 对象，所以可以直接在 `Set` 里查找（`Set` 比较的是对象引用）。
- en: The index of the first record that is not before `revision`.
  zh: 第一条不早于 `revision` 的记录的下标。
- en: "the backend was written at $1.$2 after $3.$4: every change needs a revision of its own, and they must ascend"
  zh: backend 在写入 $3.$4 之后又写入了 $1.$2：每次修改都要有自己的 revision，而且必须递增
- en: "the backend has nothing at revision $1.$2: $3"
  zh: backend 里没有 revision $1.$2 的记录：$3
- en: it was never written
  zh: 这条记录从未写入
- en: it was never written, or compact($1) deleted it because `keep` returned false
  zh: 这条记录要么从未写入，要么在 compact($1) 时因为 keep 返回 false 而被删掉了
- en: Carries watch responses from the store to a client. It buffers up to 128 responses, like a buffered channel in Go. Sending never blocks; reading waits until a response is available.
  zh: store 与 watch 客户端之间的通道：最多缓冲 128 个响应的队列，相当于 Go 的带缓冲 channel。store 只管发送，从不等待；客户端读取，没有响应时等待。
- en: The responses that have not been read yet, oldest first.
  zh: 还没有读取的响应，最早的在前。
- en: "@param onCancel called once, when the client cancels the watch"
  zh: "@param onCancel 客户端取消 watch 时调用，只调用一次"
- en: Sends a response to the client. If the buffer is full, it sends nothing and returns false.
  zh: 把响应交给客户端。通道已满时什么也不做，返回 false：稍后再试。
- en: Closes the channel. The client can still read the buffered responses.
  zh: 关闭通道。已缓冲的响应仍然可以读取。
- en: etcd's message for each error (api/v3rpc/rpctypes/error.go).
  zh: 各种错误的消息，与 etcd 相同（api/v3rpc/rpctypes/error.go）。
- en: 'Creates an error to throw: `throw etcdError("ErrCompacted")`.'
  zh: 创建要抛出的错误：`throw etcdError("ErrCompacted")`。
- en: "etcdserver: key is not provided"
  zh: 请求没有提供键
  keep: true
- en: "etcdserver: too many operations in txn request"
  zh: 事务里的操作太多
  keep: true
- en: "etcdserver: duplicate key given in txn request"
  zh: 事务里有重复的键
  keep: true
- en: "etcdserver: mvcc: required revision has been compacted"
  zh: 请求的 revision 已被压缩
  keep: true
- en: "etcdserver: mvcc: required revision is a future revision"
  zh: 请求的 revision 比当前的还新
  keep: true
- en: "etcdserver: requested lease not found"
  zh: 找不到请求的租约
  keep: true
- en: "etcdserver: lease already exists"
  zh: 租约已存在
  keep: true
- en: "etcdserver: too large lease TTL"
  zh: 租约的 TTL 太大
  keep: true
- en: One lifetime of a key, from creation to deletion. After a deletion, the key's last generation is an empty one, ready for the next put.
  zh: key 从创建到删除的整个过程。key 被删除后，它的最后一个 generation 是空的，供下次写入使用。
- en: The revision of the first put; undefined while the generation is empty.
  zh: 第一次写入的 revision；generation 为空时是 undefined。
- en: How many revisions the generation has had, including those that were compacted.
  zh: 一共有过多少个 revision，包括已被压缩的。
- en: The revisions that are kept, in order. If the generation has ended, the last one is the tombstone.
  zh: 目前保留的 revision，按顺序排列。如果 generation 已经结束，最后一个是墓碑。
- en: The state of a key at some revision.
  zh: key 在某个 revision 时的状态。
- en: The revision of the last put. The backend stores the value under it.
  zh: 最后一次写入的 revision，backend 以它为索引保存值。
- en: "The index of one key: its revisions, but not its values."
  zh: 单个 key 的索引：只有各个 revision，没有值。
- en: The key's most recent revision.
  zh: 最后一个 revision。
- en: Oldest first. There is always at least one generation.
  zh: 各个 generation，最早的在前，至少有一个。
- en: True if the key has no revisions left, so it can be removed from the store's index.
  zh: key 已经没有任何记录，可以从 store 的索引中移除。
- en: Adds a revision to the last generation.
  zh: 往最后一个 generation 追加一个 revision。
- en: Stage 3. Records a deletion, which ends the generation. Returns false if the key does not exist.
  zh: 阶段 3。记录一次删除，结束当前的 generation。key 不存在时返回 false。
- en: Stage 2. Returns the state of the key at `atRev`, or undefined if it did not exist then or that revision was compacted. So far it always returns the latest state.
  zh: 阶段 2。返回 key 在 `atRev` 时的状态；当时不存在或该 revision 已被压缩，则返回 undefined。目前它总是返回最新的状态。
- en: Stage 9. Removes everything that is not needed to read at `atRev` or later. Adds the newest revision at or before `atRev` to `available`, if it is still needed.
  zh: 阶段 9。删除读取 `atRev` 及之后的状态时用不到的内容。不晚于 `atRev` 的最后一个 revision 如果还有用，就加入 `available`。
- en: Given. Returns the revisions from `rev` on. Of those that share a main revision, it returns only the last, because clients never see the others.
  zh: 已给出：从 `rev` 开始的 revision。main 相同的只保留最后一个，因为客户端看不到其余的。
- en: put at $1.$2, which is not after the key's last revision
  zh: 在 $1.$2 写入，但它并不晚于这个 key 的上一个 revision
- en: Stage 4. Returns whether `key` is in the range. So far it ignores `rangeEnd`.
  zh: 阶段 4。返回 `key` 是否在范围内。目前它不理会 `rangeEnd`。
- en: The maximum TTL, in milliseconds.
  zh: TTL 的上限，单位是毫秒。
- en: A lease that has not expired. Times are in milliseconds.
  zh: 尚未结束的租约。时间单位都是毫秒。
- en: Stage 14. A store with leases, the last part of etcd's API in this lab.
  zh: 阶段 14。带租约的 store，这是本实验里 etcd API 的最后一部分。
- en: The leases by id. Keep this field's name so that the trace can show them.
  zh: 所有租约，按 id 查找。沿用这个名称，就能在轨迹里看到它们。
- en: A map with sorted keys, for iterating over ranges. etcd uses a B-tree (github.com/google/btree); this is a sorted array with binary search and the same methods.
  zh: 按 key 排序的 map，可以按顺序遍历一段范围。etcd 用的是 B 树（github.com/google/btree）；这里是有序数组加二分查找，用法相同。
- en: Iterates over the entries in key order, starting at the first key that is not less than `from`. You may break out of the loop early, but do not add or delete keys inside it.
  zh: 按 key 的顺序返回条目，从第一个不小于 `from` 的 key 开始。取够了就退出循环；不要在循环里增删 key。
- en: The index of the first key that is not less than `key`.
  zh: 第一个不小于 `key` 的 key 的下标。
- en: The options for a new store.
  zh: 创建 store 的配置。
- en: The store's only source of time and timers.
  zh: store 的时间和定时器都要取自这里。
- en: A key-value store that keeps every revision. Hover over a method (or over KV) to see what it must do and what it throws.
  zh: 保留所有 revision 的键值存储。把鼠标悬停在方法（或 KV）上，可以查看它要做什么、会抛出什么错误。
- en: The trace shows the contents of the store if these fields keep their names.
  zh: 沿用这些名称，就能在轨迹里看到 store 的内容。
- en: The index of each key.
  zh: 每个 key 的索引。
- en: Every change, by revision.
  zh: 所有改动，按 revision 排列。
- en: The revision of the last change.
  zh: 最后一次改动的 revision。
- en: "Executes a range request that has already been validated. `now` is the current revision as the caller sees it: inside a write transaction that has made a change, it is `currentRevision + 1`."
  zh: 执行已经检查过的 range 请求。`now` 是调用方看到的当前 revision：在已有改动的写事务内部，它比 `currentRevision` 大 1。
- en: The keys are sorted, so all later ones are outside the range too.
  zh: key 是有序的，所以后面的也都不在范围内。
- en: Stage 10. Frees everything that only a read before `revision` would need.
  zh: 阶段 10。清除只有读取 `revision` 之前的状态才用得到的内容。
- en: Stage 5. Runs one write transaction, and passes its changes to `committed`. So far it uses a revision even if `body` changes nothing.
  zh: 阶段 5。执行一个写事务，并把它的改动传给 `committed`。目前即使 `body` 没有改动，也会占用一个 revision。
- en: Stage 5. Throws if the range request is invalid. Stage 10 adds another check.
  zh: 阶段 5。查询请求不合法时抛出错误。阶段 10 会再加一项检查。
- en: Throws if the put request is invalid. Stage 14 adds another check.
  zh: 写入请求不合法时抛出错误。阶段 14 会再加一项检查。
- en: Called after each write transaction that has changed something, with its changes in order. Stages 7 and 14 override it.
  zh: 每个有改动的写事务完成后调用，参数是按顺序排列的改动。阶段 7 和 14 会重写它。
- en: The maximum number of comparisons in a transaction, and of operations in each branch.
  zh: 一个事务中比较的数量上限，也是每个分支的操作数上限。
- en: A store with transactions.
  zh: 支持事务的 store。
- en: Stage 6. Runs one of two branches, depending on the comparisons. Stages 11 and 12 add checks.
  zh: 阶段 6。根据比较的结果，执行两个分支之一。阶段 11 和 12 会加上检查。
- en: The state of a key that does not exist.
  zh: 不存在的 key 的状态。
- en: Returns whether a comparison is true for one key's state.
  zh: 返回一个比较对某个 key 的状态是否成立。
- en: Runs one operation inside a write transaction, and returns its response.
  zh: 在写事务里执行一个操作，并返回它的响应。
- en: An open watch.
  zh: 一个正在进行的 watch。
- en: Whether the client asked for the state before each change.
  zh: 客户端是否需要改动之前的状态。
- en: The first revision that the client has not been sent yet.
  zh: 客户端需要、但还没有发送给它的第一个 revision。
- en: The maximum time between catch-up attempts for a watcher that is behind, in milliseconds.
  zh: 落后的 watcher 最多等多久就会尝试补发，单位是毫秒。
- en: Stage 7. A store that can be watched.
  zh: 阶段 7。可以 watch 的 store。
- en: Watchers are kept in two groups, as in etcd. You may change this, but the trace shows the watchers only if the fields keep these names.
  zh: 与 etcd 一样分成两组。可以修改，但只有沿用这些名称，才能在轨迹里看到有哪些 watcher。
- en: Watchers that are up to date.
  zh: 已跟上进度的 watcher。
- en: Watchers that are behind, because they started at a past revision or their channel was full.
  zh: 落后的 watcher：起点在过去，或者发送时通道已满。
- en: "Stage 13: the client has canceled the watch."
  zh: 阶段 13：客户端取消了 watch。
- en: Called after each write transaction, with its changes. They always include `prevKv`.
  zh: 每个写事务完成后调用，参数是它的改动，其中总是带有 `prevKv`。
- en: Sends events in one response, with `prevKv` only if the client asked for it. Returns false if the channel is full.
  zh: 把事件放在一个响应里发送，客户端请求了 `prevKv` 才附上它。通道已满时返回 false。
- en: Turns a backend record into an event, with the key's previous state if it can still be read.
  zh: 把 backend 的一条记录变成事件。key 之前的状态如果还读得到，也一并附上。
- en: A write transaction in progress. All its changes have the same main revision, the one after the store's current revision, and `sub` numbers them.
  zh: 进行中的写事务。它的所有改动共用一个 main revision，即 store 当前 revision 的下一个，由 `sub` 分别编号。
- en: The main revision of all changes in this transaction.
  zh: 本事务中所有改动共用的 main revision。
- en: "The changes so far, in order. Always set `prevKv` if the key existed before, whether or not the request asked for it: watches and leases will need it."
  zh: 到目前为止的改动，按顺序排列。只要 key 原来存在，就附上 `prevKv`，无论请求里有没有要求：watch 和租约会用到。
- en: Reads keys, including the changes that this transaction has made so far.
  zh: 读取 key，能看到本事务已经做出的改动。
- en: Stage 1. Records a new state of the key.
  zh: 阶段 1。记录 key 的新状态。
- en: Stage 5. Deletes every key in the range.
  zh: 阶段 5。删除范围内的所有 key。
- en: "The current revision as this transaction sees it: its own, once it has changed something."
  zh: 本事务看到的当前 revision：一旦有了改动，就是它自己的 revision。
- en: Returns the index of a key, and creates an empty one for a new key.
  zh: 返回 key 的索引；如果是新的 key，就创建一个空索引。
- en: Returns the revision for the next change. Pass the same object to the index and to `#append`.
  zh: 返回下一次改动的 revision。传给索引和 `#append` 的必须是同一个对象。
- en: Stores a change in the backend, and adds it to `events`. It does not update the index.
  zh: 把一次改动存入 backend，并加入 `events`。它不更新索引。
- en: Returns the event for a key's deletion. As in etcd, its `kv` has only the key and the revision.
  zh: 返回删除一个 key 的事件。与 etcd 一样，它的 `kv` 里只有 key 和 revision。
- en: A write transaction in progress (etcd's server/storage/mvcc/kvstore_txn.go). It writes directly to the index and the backend, at the store's revision plus one. Other readers do not see these changes until the store's revision advances.
  zh: 一个进行中的写事务（etcd 的 server/storage/mvcc/kvstore_txn.go）。它直接写入索引和后端，用的是存储当前 revision 的下一个。在存储的 revision 前进之前，只有事务自己看得到这些改动。
- en: The revision that this transaction's changes get.
  zh: 这个事务里的改动所用的 revision。
- en: The changes so far, each with the key's previous value.
  zh: 到目前为止的改动，每一条都带着 key 之前的状态。
- en: The revision at which the transaction reads. After its first change, this is its own revision, so that it sees its own writes.
  zh: 事务看到的 revision：一旦有了改动，就是它自己的那个。
- en: One lifetime of a key, from its creation to its deletion. A deleted key's last generation is empty until the key is created again.
  zh: 一个 key 从创建到删除的一代。已删除的 key，最后一代是空的，表示还没开始的下一代。
- en: The revision of the generation's first put, or undefined while it is empty.
  zh: 这一代第一次 put 的 revision。为空时是 undefined。
- en: The number of revisions that the generation has had, including compacted ones.
  zh: 这一代一共有过多少个 revision，包括已被压缩的。
- en: The revisions that are still stored, in order. If the generation has ended, the last one is the tombstone.
  zh: 仍然保留的 revision，按顺序排列。如果这一代已经结束，最后一个就是墓碑。
- en: A key's state at some revision.
  zh: 一个 key 在某个 revision 时的状态。
- en: The revision of the key's last change. The backend stores the value under this revision.
  zh: key 最近一次变更的 revision。后端按这个 revision 保存它的值。
- en: The index entry of one key (etcd's server/storage/mvcc/key_index.go). It holds the key's revisions, but not its values.
  zh: 索引里关于一个 key 的全部信息（etcd 的 server/storage/mvcc/key_index.go）：只有 revision，没有值。
- en: True if the key has no revisions left, so it can be removed from the index.
  zh: 这个 key 已经没有任何记录，可以从索引里删除。
- en: Records a deletion, which ends the current generation. Returns false if the key does not exist.
  zh: 结束这一代。key 不存在时返回 false。
- en: Returns the key's state at revision `atRev`, or undefined if the key did not exist then or that revision was compacted.
  zh: 返回 key 在 `atRev` 时的状态。当时不存在或者已被压缩，则返回 undefined。
- en: Count back from the latest version, because compaction may have removed the generation's first revisions.
  zh: 从末尾倒着数：压缩之后，这一代最前面的 revision 没有了，但 version 里仍然算着它们。
- en: Returns the revisions from `rev` on. If several have the same main revision, it returns only the last, because no client could read the others.
  zh: 返回从 `rev` 开始的 revision。主版本号相同的只保留最后一个，因为外部从未见过其他几个。
- en: Removes the revisions that are not needed to read at `atRev` or later. If a revision at or before `atRev` is kept, it is added to `available`. A tombstone at exactly `atRev` is kept, as in etcd since 3.5.16. Before that, a watch from `atRev` missed the deletion.
  zh: 丢弃读取 `atRev` 及之后的状态时用不到的内容，并把不晚于 `atRev` 且仍需保留的那个 revision 加入 `available`。正好位于 `atRev` 的墓碑会保留（从 etcd 3.5.16 起；在那之前，从这里开始的 watch 会漏掉删除事件）。
- en: The generation that contains atRev, or the first that began after it.
  zh: 找到包含 atRev 的那一代，或者在它之后开始的第一代。
- en: Stage 3. Returns the generation that contains `atRev`, or undefined if the key did not exist then.
  zh: 阶段 3。返回 `atRev` 所在的 generation；如果当时 key 不存在，返回 undefined。
- en: The index of the last revision that is not after `atRev`; -1 if there is none.
  zh: 返回最后一个不晚于 `atRev` 的 revision 的下标，没有则返回 -1。
- en: Whether the range contains `key`.
  zh: "`key` 是否在这个范围内。"
- en: The store's dependencies.
  zh: 创建存储所需的配置。
- en: The store's only source of time.
  zh: 存储唯一的时间来源。
- en: Stores keys and values with all their revisions (etcd's server/storage/mvcc/kvstore.go). An in-memory index maps each key to its revisions, and a backend holds the values in revision order.
  zh: 保存 key、值和它们的所有 revision（etcd 的 server/storage/mvcc/kvstore.go）：一个内存索引，加一个按 revision 排序的后端。
- en: The revision of the last change. A new store starts at 1.
  zh: 最近一次变更的 revision。新建的存储是 1。
- en: Runs `body` as one write transaction. All of its changes get the same revision, the next one. Validate the request first, because there is no rollback.
  zh: 一个写事务：`body` 里的所有改动共用下一个 revision。检查必须事先做完，因为这里不会回滚。
- en: "Reads a range. The request must have been validated. `now` is the current revision as the caller sees it: inside a write transaction that has changed something, it is `currentRevision + 1`."
  zh: 执行一个已经检查过的范围查询。`now` 是调用方看到的存储 revision：在已经有改动的写事务里，它比 `currentRevision` 大 1。
- en: The keys are sorted, so all later keys are outside the range too.
  zh: key 是升序的：遇到第一个不在范围内的，后面的也都不在。
- en: Throws if the range request is invalid, or if its revision is not available.
  zh: 无法执行这个范围查询时抛出错误。
- en: "Stage 10: the revision of the compaction itself can still be read."
  zh: 阶段 10：压缩位置本身仍然可读。
- en: Throws if the put request is invalid.
  zh: 无法执行这个 put 时抛出错误。
- en: Called after each write transaction that has changed something, with its changes in order. Subclasses in later stages override it.
  zh: 每个有改动的写事务结束后调用，按顺序传入它的改动。后面的阶段会重写这个方法。
- en: The maximum number of comparisons, and of operations in each branch (etcd's --max-txn-ops).
  zh: 比较条件的数量上限，也是每个列表里操作的数量上限（etcd 的 --max-txn-ops）。
- en: A store with transactions (etcd's server/etcdserver/txn/txn.go and api/v3rpc/key.go).
  zh: 支持事务的存储（etcd 的 server/etcdserver/txn/txn.go 和 api/v3rpc/key.go）。
- en: "Stage 12: these limits apply to both branches."
  zh: 阶段 12：这些上限对两个分支都适用。
- en: "Stage 12: no comparison may have an empty key."
  zh: 阶段 12：比较的 key 不能为空。
- en: "Stage 12: the branch that will not run must be valid too."
  zh: 阶段 12：不执行的分支也必须合法。
- en: "Stage 11: a write cannot be undone, so every check comes before the first one."
  zh: 阶段 11：写入无法撤销，所以全部检查都要在第一次写入之前完成。
- en: A missing key is compared as if its version, revisions and lease were 0. It has no value, so every comparison of the value fails, even "!=".
  zh: key 不存在：它的各个数值都是 0。它没有值，所以对值的比较连 "!=" 都不成立。
- en: Throws if a branch puts a key twice, or both puts and deletes it, because the two changes would have the same revision.
  zh: 一个列表里同一个 key 只能 put 一次，也不能 put 它要删除的 key，因为两者会发生在同一个 revision。
- en: The state of one active watch.
  zh: 一个进行中的 watch。
- en: Whether events should include the key's previous value.
  zh: 读取方是否想要变更之前的值。
- en: The next revision that the watcher needs.
  zh: 读取方需要、但还没有发给它的第一个 revision。
- en: The longest time between two attempts to catch up unsynced watchers, in milliseconds.
  zh: 两次为落后的 watcher 补发事件之间最多间隔多久，单位毫秒。
- en: The maximum number of unsynced watchers that are served in one round.
  zh: 每一轮最多处理多少个落后的 watcher。
- en: The maximum number of revisions in one response to an unsynced watcher.
  zh: 发给落后的 watcher 的一个响应里，最多包含多少个 revision。
- en: A store that can be watched (etcd's server/storage/mvcc/watchable_store.go). Watchers are in two groups. Synced watchers are up to date, and get each change as it happens. Unsynced watchers are behind, because they started in the past or because their channel was full. A timer sends them events from the backend until they have caught up.
  zh: 支持 watch 的存储（etcd 的 server/storage/mvcc/watchable_store.go）。watcher 分为两组。已同步的已经看到了所有变更，新的变更一发生就发给它们。另一组是落后的：要么起点在过去，要么发送时通道没有空位。存储会反复从后端读取并补发，直到它们追上。
- en: etcd has a third group, the victims, for which it keeps the events that it could not send. Here such a watcher simply becomes unsynced.
  zh: etcd 会把没发出去的事件留给第三组，叫作 victims。在这里，这样的 watcher 只是算作落后。
- en: "Stage 13: an empty key stands for the smallest one."
  zh: 阶段 13：空 key 表示最小的 key。
- en: "etcd refuses both cases: it reports a negative start revision as compacted, and a range that ends before it begins as an empty watcher range."
  zh: etcd 拒绝这两种情况：起始 revision 为负时报告已被压缩，终点在起点之前时报告 watch 范围为空。
- en: "Stage 13: the watch is canceled immediately."
  zh: 阶段 13：这样的 watch 立即取消。
- en: "Stage 8: the watch starts in the past."
  zh: 阶段 8：watch 从过去开始。
- en: Stage 13. Marks a watcher as unsynced, and starts the timer that will catch it up.
  zh: 阶段 13。把 watcher 移到由定时器补发事件的那一组。
- en: Sends unsynced watchers the events that they have missed. A watcher that is still behind moves to the end of the line, so that the others get a turn first.
  zh: 给落后的 watcher 补发错过的事件。之后仍然落后的，排到还没轮到的那些后面。
- en: Stage 8. Sends the missed events in one response. Returns whether the watcher is now up to date.
  zh: 阶段 8。把错过的事件放在一个响应里发送。返回 watcher 是否已经追上。
- en: Sends a final response that cancels the watch, and closes the channel. Returns false if the channel is full.
  zh: 发送取消 watch 的最后一个响应，并关闭通道。通道已满时返回 false。
- en: Stage 13. Removes a watcher whose client has canceled it.
  zh: 阶段 13。移除已被客户端取消的 watcher。
- en: The longest TTL that a client may request, in milliseconds.
  zh: 可以申请的最长 TTL，单位毫秒。
- en: An active lease. Times are in milliseconds.
  zh: 一个还没有结束的租约。时间的单位是毫秒。
- en: A store with leases (etcd's server/lease/lessor.go). etcd checks for expired leases twice a second, whereas here each lease has a timer. Leader changes (Promote, Demote and checkpoints) are omitted.
  zh: 支持租约的存储（etcd 的 server/lease/lessor.go）。etcd 每秒检查两次有没有过期的租约，这里则是每个租约一个定时器。与 Leader 更替有关的部分（Promote、Demote、检查点）没有实现。
- en: Starts a timer that revokes the lease after `ttl` ms. Returns the timer and the expiry time.
  zh: 启动定时器，在 `ttl` 毫秒后撤销租约。返回定时器和到期时间。
