# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A znode. Add any fields that you need.
  zh: 一个 znode。需要别的字段，可以自己添加。
- en: The zxids of the znode's creation, its last data change, and the last change to its list of children.
  zh: 三个 zxid：创建时的、最近一次修改数据时的、最近一次改变子节点列表时的。
- en: The session that owns this znode; 0 for a persistent znode.
  zh: 所属的会话；持久节点是 0。
- en: The names of its children.
  zh: 子节点的名称。
- en: Returns the znode's metadata, as clients see it. `cversion` is added in stage 2.
  zh: 返回客户端看到的 znode 元数据。`cversion` 留到阶段 2。
- en: The tree of znodes.
  zh: znode 树。
- en: Watches on znodes, and on their lists of children. For stage 4.
  zh: 对 znode 自身的 watch，以及对子节点列表的 watch。阶段 4 使用。
- en: All znodes, keyed by path.
  zh: 所有 znode，按路径查找。
- en: The zxid of the last change.
  zh: 最近一次改动的 zxid。
- en: "Stage 1: creates a znode and returns its path. Stage 2: add sequential znodes. Stage 3: add ephemeral znodes, which belong to `session`."
  zh: 阶段 1：创建 znode，返回它的路径。阶段 2：顺序节点。阶段 3：临时节点，属于会话 `session`。
- en: Stage 1. A version of -1 skips the version check.
  zh: 阶段 1。版本为 -1 时不检查。
- en: Stage 1. Returns the new `Stat`.
  zh: 阶段 1。返回新的 `Stat`。
- en: Stage 1. Returns undefined if the znode does not exist. Stage 4 adds the watcher.
  zh: 阶段 1：znode 不存在时返回 undefined。watcher 留到阶段 4。
- en: Stage 1. Returns the znode's data and `Stat`. Stage 4 adds the watcher.
  zh: 阶段 1：返回 znode 的数据和 `Stat`。watcher 留到阶段 4。
- en: Stage 1. Returns the names of the children, in any order. Stage 4 adds the watcher.
  zh: 阶段 1：返回子节点的名称，顺序不限。watcher 留到阶段 4。
- en: Stage 3. Deletes all ephemeral znodes of a session that has ended.
  zh: 阶段 3。会话结束后，删除它的所有临时节点。
- en: Stage 5. Sets a persistent watch.
  zh: 阶段 5。设置持久 watch。
- en: "A vote: the proposed leader, and how recent that server's data is."
  zh: 一张选票：推举哪台服务器，以及它的数据有多新。
- en: The id of the proposed leader.
  zh: 被推举的 Leader 的 id。
- en: The zxid of the proposed leader's last change.
  zh: 被推举者最后一次改动的 zxid。
- en: The latest epoch (a leader's term of office) that the proposed leader took part in.
  zh: 被推举者参与过的最近一个 epoch（任期）。
- en: How long a server waits for a better vote after it sees a majority, in ms.
  zh: 得到多数派之后，再等待多久，看有没有更好的选票，以毫秒计。
- en: Stage 9. Whether the vote `next` is better than `current`.
  zh: 阶段 9。`next` 是否比 `current` 更好。
- en: Stage 9. Runs leader election on one server of the ensemble.
  zh: 阶段 9：在 ensemble 的一台服务器上运行选举。
- en: The leader's id, once the election is decided.
  zh: Leader 的 id，确定之后才有值。
- en: "@param own this server's first vote: for itself"
  zh: "@param own 本服务器的第一张选票：投给自己"
- en: "@param size the number of servers in the ensemble, including this one"
  zh: "@param size ensemble 共有多少台服务器，包括自己"
- en: "@param sendToAll sends a vote to all other servers. Those that are down do not get it"
  zh: "@param sendToAll 把选票发给其他所有服务器；不在线的收不到"
- en: Starts the election.
  zh: 开始选举。
- en: Handles a vote from another server.
  zh: 处理另一台服务器发来的选票。
- en: Stage 8. Guards the storage that the lock protects, by checking each request's fencing token.
  zh: 阶段 8。检查每个请求携带的 token，保护锁所对应的存储。
- en: "@param disk the storage's own disk: the storage may crash at any time"
  zh: "@param disk 存储自己的磁盘。存储随时可能崩溃"
- en: Whether a request with this token may pass.
  zh: 携带这个 token 的请求能否通过。
- en: 'Given. The error for a rejected request: `throw new KeeperException("NoNode", path)`.'
  zh: 已给出：ZooKeeper 拒绝请求时的错误，用法是 `throw new KeeperException("NoNode", path)`。
- en: The code of an error; undefined if it is not a KeeperException.
  zh: 错误的 code；如果不是 KeeperException，返回 undefined。
- en: KeeperErrorCode = $1$2
  zh: ZooKeeper 请求失败，错误码：$1$2
  keep: true
- en: Stage 7. Chooses one of several clients as the leader.
  zh: 阶段 7。从几个客户端中选出一个 Leader。
- en: "@param root the znode under which each candidate creates its offer"
  zh: "@param root 所有候选者都在这个 znode 之下登记"
- en: "@param hostName the name that other clients see when this one is the leader"
  zh: "@param hostName 当选后，其他客户端看到的主机名"
- en: "@param listener call it with true when this client becomes the leader, and with false when it stops being the leader"
  zh: "@param listener 成为 Leader 时以 true 调用，不再是 Leader 时以 false 调用"
- en: Joins the election. Does not wait until this client leads.
  zh: 参加选举。不必等到自己当选才返回。
- en: Leaves the election.
  zh: 退出选举。
- en: The host name of the leader; undefined if there is no candidate.
  zh: Leader 的主机名；没有候选者时返回 undefined。
- en: Helpers for paths. Given.
  zh: 处理路径的辅助函数。已给出。
- en: Matches control characters, UTF-16 surrogates and private-use characters.
  zh: 控制字符、U+FFFF 以上字符的代理码元，以及私用区字符。
- en: Throws `BadArguments` unless this is a valid absolute path, such as `/app/config`. With `sequential`, a number will be appended, so `/app/` is valid too.
  zh: 不是完整路径（例如 `/app/config`）时，抛出 `BadArguments`。`sequential` 表示后面还会加上编号，因此 `/app/` 也合法。
- en: "The path of the parent: `/app` for `/app/config`, `/` for `/app`."
  zh: 父节点的路径：`/app/config` 对应 `/app`，`/app` 对应 `/`。
- en: "The last segment of the path: `config` for `/app/config`."
  zh: 路径的最后一段：`/app/config` 对应 `config`。
- en: "The path of a child: `/app/config` for `/app` and `config`."
  zh: 子节点的路径：`/app` 和 `config` 得到 `/app/config`。
- en: "The first segment of the path, which ZooKeeper uses to group metrics: `app` for `/app/config`. Undefined for `/`."
  zh: 路径的第一段，ZooKeeper 用它给监控指标分组：`/app/config` 对应 `app`。`/` 返回 undefined。
- en: The length of a tick, the server's basic unit of time, in milliseconds.
  zh: ZooKeeper 服务器的时间单位（tick），以毫秒计。
- en: "Stage 3. The timeout that a client gets if it asks for `asked`: at least 2 ticks, at most 20."
  zh: 阶段 3。客户端申请 `asked` 时实际得到的超时：至少 2 个 tick，至多 20 个。
- en: Stage 3. Returns the time at which a session expires if its last message arrives at `now`.
  zh: 阶段 3。假设客户端的最后一条消息在 `now` 到达，返回会话过期的时刻。
- en: Stage 3. Tracks which sessions are alive.
  zh: 阶段 3。记录哪些会话仍然有效。
- en: "@param expire call it with the id of each session that times out"
  zh: "@param expire 会话超时的时候，用它的 id 调用"
- en: Starts a session. Its id is never 0 and never reused.
  zh: 开始一个会话。id 不为 0，也不与任何其他会话重复。
- en: Restarts the session's timeout after a message from its client. Returns false if the session has ended.
  zh: 收到客户端的消息后，重新计算会话的超时。如果会话已经结束，返回 false。
- en: Ends a session at the client's request, without calling `expire`.
  zh: 客户端主动关闭：会话结束，不调用 `expire`。
- en: A table of the watchers registered on each path.
  zh: watch 表：记录每个路径上注册了哪些 watcher。
- en: "Stage 4: one-time watches. Stage 5: the other modes. Returns true if the watch is new."
  zh: 阶段 4：只触发一次的 watch。阶段 5：其他模式。watch 是新添加的则返回 true。
- en: Stage 4. Removes all of a watcher's watches, for example when its client disconnects.
  zh: 阶段 4。客户端已经离开：移除它的所有 watch。
- en: Stage 4. Calls each watcher of `path` once, and returns them all. Watchers in `suppress` are not called, because they have already been notified.
  zh: 阶段 4。调用注册在 `path` 上的所有 watcher，每个只调用一次，并返回它们。`suppress` 中的 watcher 不调用：它们已经得知这次变化。
- en: Stage 5. Whether the watch exists. If `mode` is omitted, any mode counts.
  zh: 阶段 5。是否有这个 watch；不指定模式时，任何模式都算。
- en: Stage 5. Removes a watch, in all modes if `mode` is omitted. Returns whether anything was removed.
  zh: 阶段 5。移除一个 watch；不指定模式时，移除所有模式。返回是否有 watch 被移除。
- en: "Compares names by the ten digits at their end: `names.sort(bySequence)`. Given."
  zh: 按末尾的 10 位编号比较名称：`names.sort(bySequence)`。已给出。
- en: Stage 6. A lock for clients on different machines.
  zh: 阶段 6。供不同机器上的客户端使用的锁。
- en: The path of your own znode, while you hold the lock or wait for it.
  zh: 你自己的 znode 的路径，在持有锁或等待锁期间有值。
- en: "@param dir the znode under which all clients queue"
  zh: "@param dir 所有客户端都在这个 znode 之下排队"
- en: "@param guid a string unique to this lock instance, to use in your znode's name"
  zh: "@param guid 这个锁实例独有的字符串，用在你的 znode 名称里"
- en: Resolves once this client holds the lock.
  zh: 得到锁之后返回。
- en: Releases the lock.
  zh: 释放锁。
- en: Stage 8. Returns a number that is higher for each new holder. Fails with `NoNode` if this client's znode is gone, because it has then lost the lock.
  zh: 阶段 8：返回一个数字，后来的持有者得到的数字一定更大。如果自己的 znode 已不存在（锁已丢失），抛出 `NoNode`。
- en: A znode.
  zh: 一个 znode。
- en: The number of children that were ever created. It is also the next sequence number.
  zh: 一共创建过多少个子节点，也就是下一个序号。
- en: The tree of znodes. It follows server/DataTree.java, and its checks follow PrepRequestProcessor.java.
  zh: znode 树。参照 server/DataTree.java；拒绝哪些请求，参照 PrepRequestProcessor.java。
- en: By path.
  zh: 以路径为 key。
- en: Deletes the ephemeral znodes of a session that has ended. All of the deletions share one zxid.
  zh: 删除已结束的会话的临时节点。不管有多少个，都算一次变更。
- en: Sets a persistent watch. A recursive watch already gets an event for each znode below the path, so it needs no child watch.
  zh: 设置一个持久的 watch。递归的 watch 会收到下面每个 znode 的事件，所以不必再通知子节点列表的变化。
- en: "`cversion` counts the creations and deletions of children. The deletions are `created - numChildren`."
  zh: "`cversion` 是子节点创建和删除的总次数，其中删除的次数是 `created - numChildren`。"
- en: The timeout that the server grants.
  zh: 服务端最终给出的会话超时时间。
- en: Returns the time at which a session expires if its last contact is at `now`. The server checks once per tick, so this is the first tick after the timeout.
  zh: 如果此刻之后再也没有心跳，会话何时过期。服务端每个 tick 检查一次，所以是超时之后的第一个 tick。
- en: Tracks which sessions are alive. It follows server/SessionTrackerImpl.java and ExpiryQueue.java.
  zh: 记录哪些会话还活着。参照 server/SessionTrackerImpl.java 和 ExpiryQueue.java。
- en: Stores the watchers of each path. It follows server/watch/WatchManager.java.
  zh: watch 表：谁在关注哪个路径。参照 server/watch/WatchManager.java。
- en: The modes of each watch, keyed by path and then by watcher.
  zh: 每个 watch 的模式，先按路径、再按 watcher 索引。
- en: Adds a watch. Returns false if it already existed.
  zh: 添加一个 watch。如果它已经存在，返回 false。
- en: Whether the watcher watches this path in `mode`, or in any mode if `mode` is omitted.
  zh: watcher 是否以 `mode` 模式关注这个路径。不指定模式表示任意模式。
- en: Removes the watch in `mode`, or in all modes if `mode` is omitted. Returns whether there was one.
  zh: 移除一个 watch；不指定模式则移除所有模式的。返回原来是否存在。
- en: Removes everything that belongs to this watcher.
  zh: 移除这个 watcher 的所有 watch。
- en: Notifies the watchers of `path`, except those in `suppress`, which already know of this change. Each watcher is notified once, even if it has several watches. Returns all watchers, including the suppressed ones.
  zh: 通知所有关注 `path` 的 watcher，但 `suppress` 里的除外，它们已经知道这次变化了。返回关注者的集合。每个 watcher 只通知一次，不管它有多少个 watch。
- en: Remove the one-time watches before notifying anyone, because a watcher may set its next watch in its callback.
  zh: 先移除一次性的 watch 再通知，因为 watcher 可能在回调里马上设置下一个 watch。
- en: Compares names by the sequence number that ZooKeeper has appended to them.
  zh: 按 ZooKeeper 追加在名字后面的序号比较。
- en: A lock for clients on different machines, after the recipe in ZooKeeper's documentation ("Locks").
  zh: 供不同机器上的客户端使用的锁，参照 ZooKeeper 文档里的配方（“Locks”）。
- en: The path of this client's own znode, while it holds the lock or waits for it.
  zh: 这个客户端持有或等待锁期间，它自己的 znode 的路径。
- en: Creates this client's znode. After a ConnectionLoss, the znode may exist even though no response arrived, so this looks for its guid before it retries.
  zh: 创建这个客户端的 znode。遇到 ConnectionLoss 时，虽然没有收到响应，znode 也可能已经存在，所以重试之前先按 guid 查找。
- en: Returns the name of the znode just before `mine` in the queue, or undefined if `mine` is first.
  zh: 队列里排在这个客户端前面的那个。
- en: Chooses one of several clients as the leader. Follows zookeeper-recipes-election, LeaderElectionSupport.java.
  zh: 从多个客户端里选出一个 Leader。参照 zookeeper-recipes-election 的 LeaderElectionSupport.java。
- en: The path of this client's own offer; undefined before `start` and after `stop`.
  zh: 这个客户端自己的参选节点的路径。`start` 之前和 `stop` 之后是 undefined。
- en: NoNode means that the offer was deleted after it was listed, so list again.
  zh: NoNode 说明这个节点在列出之后被删除了，所以重新列一次。
- en: While disconnected, a client cannot know whether its session has expired, so the leader steps down at once.
  zh: 连接断开时无法知道会话是否还活着，所以 Leader 要及时停下来。
- en: All watches use this same function, so that repeated watches on one znode fire only once.
  zh: 所有 watch 共用一个函数，这样同一个 znode 上的多个 watch 只算一个。
- en: Guards the storage that the lock protects. It rejects a token that is lower than one it has seen, because the lock has then passed to another client.
  zh: 守护受锁保护的存储。比见过的 token 更小的 token 会被拒绝，因为那说明锁已经转给了别的客户端。
- en: "Whether `next` is better than `current`: the newer data wins, then the higher id."
  zh: "`next` 是否优于 `current`：数据更新的胜出，其次是 id 更大的。"
- en: One server of an ensemble that looks for a leader. Follows server/quorum/FastLeaderElection.java, for a single round.
  zh: ensemble 里一个正在寻找 Leader 的服务器。参照 server/quorum/FastLeaderElection.java，只实现了一轮选举。
- en: The latest vote of each server.
  zh: 每个服务器最新的一票。
