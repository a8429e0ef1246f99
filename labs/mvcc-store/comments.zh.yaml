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
- en: "Stage 1. The index of one key: its revisions, but not its values."
  zh: 阶段 1：一个 key 的索引，只记录它的各个 revision，不保存值。
- en: The key's most recent revision.
  zh: 最后一个 revision。
- en: Oldest first. There is always at least one generation.
  zh: 各个 generation，最早的在前，至少有一个。
- en: True if the key has no revisions left, so it can be removed from the store's index.
  zh: key 已经没有任何记录，可以从 store 的索引中移除。
- en: Ends the generation. Returns false if the key does not exist.
  zh: 结束当前的 generation。key 不存在时返回 false。
- en: Returns the state of the key at `atRev`, or undefined if it did not exist then or that revision was compacted.
  zh: key 在 revision `atRev` 时的状态；当时不存在，或已被压缩，则返回 undefined。
- en: Removes everything that is not needed to read at `atRev` or later. Adds the newest revision at or before `atRev` to `available`, if it is still needed.
  zh: 只保留读取 `atRev` 及之后的状态所需的内容。不晚于 `atRev` 的最后一个 revision 如果仍然要用，就把它加入 `available`。
- en: Given. Returns the revisions from `rev` on. Of those that share a main revision, it returns only the last, because clients never see the others.
  zh: 已给出：从 `rev` 开始的 revision。main 相同的只保留最后一个，因为客户端看不到其余的。
- en: Whether `key` is in the range. Hover over `KeyRange` to see which keys a range contains.
  zh: "`key` 是否在范围内。把鼠标悬停在 `KeyRange` 上，可以查看范围的含义。"
- en: The maximum TTL, in milliseconds.
  zh: TTL 的上限，单位是毫秒。
- en: A lease that has not expired. Times are in milliseconds.
  zh: 尚未结束的租约。时间单位都是毫秒。
- en: Stage 8. A store with leases, the last part of etcd's API in this lab.
  zh: 阶段 8：支持租约的 store，本实验的 etcd API 至此完整。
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
- en: Stage 2, together with write_txn.ts. A key-value store that keeps every revision. Hover over a method (or over KV) to see what it must do and what it throws.
  zh: 阶段 2（与 write_txn.ts 一起完成）：保存所有的 key 和值，以及它们的每个 revision。把鼠标悬停在方法（或 KV）上，可以查看它的约定和会抛出的错误。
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
- en: Runs one write transaction. If `body` changes something, the store's revision goes up by one, and `committed` is called with the changes.
  zh: 执行一个写事务。如果 `body` 有改动，store 的 revision 加一，并以这些改动为参数调用 `committed`。
- en: Throws if the range request is invalid.
  zh: range 请求不合法时抛出错误。
- en: Throws if the put request is invalid. Stage 8 adds another check.
  zh: put 请求不合法时抛出错误。阶段 8 会增加检查。
- en: Called after each write transaction that has changed something, with its changes in order. Stages 6 and 8 override it.
  zh: 每个有改动的写事务之后调用，参数是按顺序排列的改动。阶段 6 和 8 会重写它。
- en: The maximum number of comparisons in a transaction, and of operations in each branch.
  zh: 一个事务中比较的数量上限，也是每个分支的操作数上限。
- en: Stage 4. A store with transactions.
  zh: 阶段 4：支持事务的 store。
- en: An open watch.
  zh: 一个正在进行的 watch。
- en: Whether the client asked for the state before each change.
  zh: 客户端是否需要改动之前的状态。
- en: The first revision that the client has not been sent yet.
  zh: 客户端需要、但还没有发送给它的第一个 revision。
- en: The maximum time between catch-up attempts for a watcher that is behind, in milliseconds.
  zh: 落后的 watcher 最多等多久就会尝试补发，单位是毫秒。
- en: Stage 6. A store that can be watched.
  zh: 阶段 6：支持 watch 的 store。
- en: Watchers are kept in two groups, as in etcd. You may change this, but the trace shows the watchers only if the fields keep these names.
  zh: 与 etcd 一样分成两组。可以修改，但只有沿用这些名称，才能在轨迹里看到有哪些 watcher。
- en: Watchers that are up to date.
  zh: 已跟上进度的 watcher。
- en: Watchers that are behind, because they started at a past revision or their channel was full.
  zh: 落后的 watcher：起点在过去，或者发送时通道已满。
- en: The client has canceled the watch.
  zh: 客户端取消了 watch。
- en: Stage 2, together with store.ts. A write transaction in progress. All its changes have the same main revision, the one after the store's current revision, and `sub` numbers them.
  zh: 阶段 2（与 store.ts 一起完成）：进行中的写事务。其中所有改动的 main 相同，都是 store 的下一个 revision；`sub` 是改动的编号。
- en: The main revision of all changes in this transaction.
  zh: 本事务中所有改动共用的 main revision。
- en: "The changes so far, in order. Always set `prevKv` if the key existed before, whether or not the request asked for it: watches and leases will need it."
  zh: 到目前为止的改动，按顺序排列。只要 key 原来存在，就附上 `prevKv`，无论请求里有没有要求：watch 和租约会用到。
- en: Must see the changes that this transaction has made so far.
  zh: 必须能看到本事务已经做出的改动。
