# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A znode. Add what you need.
  zh: 一个 znode。需要别的字段，可以自己添加。
- en: "Numbers of changes: which one created the znode, and which were the last ones of its data and of its list of children."
  zh: 改动的编号：创建它的那次，以及最近一次修改数据、最近一次改变子节点列表的那次。
- en: The session that it belongs to; 0 for a persistent znode.
  zh: 所属的会话；持久节点是 0。
- en: The names of its children.
  zh: 子节点的名称。
- en: What clients see of a znode besides its data. `cversion` comes with stage 2.
  zh: 除数据以外，客户端能看到的信息。`cversion` 留到阶段 2。
- en: The tree of znodes.
  zh: znode 树。
- en: Watches on znodes, and on their lists of children. For stage 4.
  zh: 对 znode 自身的 watch，以及对子节点列表的 watch。阶段 4 使用。
- en: All znodes by their path.
  zh: 所有 znode，按路径查找。
- en: The number of the last change.
  zh: 最近一次改动的编号。
- en: "Stage 1: creates a znode and returns its path. Stage 2: sequential ones. Stage 3: ephemeral ones, which belong to `session`."
  zh: 阶段 1：创建 znode，返回它的路径。阶段 2：顺序节点。阶段 3：临时节点，属于会话 `session`。
- en: Stage 1. With -1, the version does not matter.
  zh: 阶段 1。版本为 -1 时不检查。
- en: Stage 1. Returns the new `Stat`.
  zh: 阶段 1。返回新的 `Stat`。
- en: "Stage 1. Undefined if there is no such znode. Stage 4: the watcher."
  zh: 阶段 1。znode 不存在时返回 undefined。阶段 4：watcher。
- en: "Stage 1. Stage 4: the watcher."
  zh: 阶段 1。阶段 4：watcher。
- en: "Stage 1. The names of the children, in any order. Stage 4: the watcher."
  zh: 阶段 1。子节点的名称，顺序不限。阶段 4：watcher。
- en: Stage 3. Deletes all ephemeral znodes of a session that has ended.
  zh: 阶段 3。会话结束后，删除它的所有临时节点。
- en: Stage 5. Sets a watch that stays.
  zh: 阶段 5。设置持久 watch。
- en: "Whom a server wants to follow, and why: how new that server's data is."
  zh: 服务器想跟随谁，以及理由：对方的数据有多新。
- en: The id of the proposed leader.
  zh: 被推举的 Leader 的 id。
- en: The last change that the proposed leader has.
  zh: 被推举者拥有的最后一次改动。
- en: The last period of leadership that it took part in.
  zh: 它参与过的最近一个任期。
- en: How long a server waits for a better vote before it believes the majority, in ms.
  zh: 得到多数派之后，再等待多久，看有没有更好的选票，以毫秒计。
- en: Stage 9. Whether `next` is better than `current`.
  zh: 阶段 9。`next` 是否比 `current` 更好。
- en: Stage 9. One server of an ensemble that looks for a leader.
  zh: 阶段 9。ensemble 中一台正在寻找 Leader 的服务器。
- en: The id of the leader, once this server is sure.
  zh: Leader 的 id，确定之后才有值。
- en: "@param own this server's first vote: for itself"
  zh: "@param own 本服务器的第一张选票：投给自己"
- en: "@param size how many servers the ensemble has, with this one"
  zh: "@param size ensemble 共有多少台服务器，包括自己"
- en: "@param sendToAll sends a vote to all other servers. Those that are down do not get it"
  zh: "@param sendToAll 把选票发给其他所有服务器；不在线的收不到"
- en: The election begins.
  zh: 选举开始。
- en: Another server has sent its vote.
  zh: 收到另一台服务器的选票。
- en: Stage 8. Stands before the storage that the lock protects, and sees the token of each request.
  zh: 阶段 8。位于锁所保护的存储之前，检查每个请求携带的 token。
- en: "@param disk the storage's own disk: the storage may crash at any time"
  zh: "@param disk 存储自己的磁盘。存储随时可能崩溃"
- en: Whether a request with this token may pass.
  zh: 携带这个 token 的请求能否通过。
- en: 'What ZooKeeper answers when it refuses a request: `throw new KeeperException("NoNode", path)`. Given.'
  zh: ZooKeeper 拒绝请求时的错误：`throw new KeeperException("NoNode", path)`。已给出。
- en: The code of an error; undefined if it is not a KeeperException.
  zh: 错误的 code；如果不是 KeeperException，返回 undefined。
- en: KeeperErrorCode = $1$2
  zh: ZooKeeper 请求失败，错误码：$1$2
  keep: true
- en: Stage 7. Chooses one of several clients as the leader.
  zh: 阶段 7。从几个客户端中选出一个 Leader。
- en: "@param root the znode below which all candidates make their offers"
  zh: "@param root 所有候选者都在这个 znode 之下登记"
- en: "@param hostName what others see of this client if it leads"
  zh: "@param hostName 当选后，其他客户端看到的主机名"
- en: "@param listener call it with true when this client becomes the leader, and with false when it no longer is"
  zh: "@param listener 成为 Leader 时以 true 调用，不再是 Leader 时以 false 调用"
- en: Joins the election. Does not wait until this client leads.
  zh: 参加选举。不必等到自己当选才返回。
- en: Leaves the election.
  zh: 退出选举。
- en: The host name of the leader; undefined if there is no candidate.
  zh: Leader 的主机名；没有候选者时返回 undefined。
- en: Helpers for paths. Given.
  zh: 处理路径的辅助函数。已给出。
- en: Control characters, halves of characters beyond U+FFFF, and characters for private use.
  zh: 控制字符、U+FFFF 以上字符的代理码元，以及私用区字符。
- en: "Throws `BadArguments` unless this is a full path, such as `/app/config`. `sequential`: a number will be put behind it, so `/app/` is fine as well."
  zh: 不是完整路径（例如 `/app/config`）时，抛出 `BadArguments`。`sequential` 表示后面还会加上编号，因此 `/app/` 也合法。
- en: "The path of the parent: `/app` for `/app/config`, `/` for `/app`."
  zh: 父节点的路径：`/app/config` 的是 `/app`，`/app` 的是 `/`。
- en: "The last name of the path: `config` for `/app/config`."
  zh: 路径的最后一段：`/app/config` 的是 `config`。
- en: "The path of a child: `/app/config` for `/app` and `config`."
  zh: 子节点的路径：`/app` 和 `config` 得到 `/app/config`。
- en: "The first name of the path, by which ZooKeeper counts who uses it: `app` for `/app/config`. Undefined for `/`."
  zh: 路径的第一段：`/app/config` 的是 `app`。ZooKeeper 据此统计谁在使用它。`/` 返回 undefined。
- en: The unit of time of a ZooKeeper server, in milliseconds.
  zh: ZooKeeper 服务器的时间单位（tick），以毫秒计。
- en: "Stage 3. The timeout that a client gets if it asks for `asked`: at least 2 ticks, at most 20."
  zh: 阶段 3。客户端申请 `asked` 时实际得到的超时：至少 2 个 tick，至多 20 个。
- en: Stage 3. When a session ends if the client is heard from `now`, and then never again.
  zh: 阶段 3。如果 `now` 收到客户端的消息，此后再也没有消息，会话在什么时候结束。
- en: Stage 3. Which sessions are alive.
  zh: 阶段 3。记录哪些会话仍然有效。
- en: "@param expire call it with each session that ends because its client was not heard from"
  zh: "@param expire 会话因为收不到客户端消息而结束时，用它的 id 调用"
- en: Begins a session. Its id is not 0, and no other session ever has the same.
  zh: 开始一个会话。id 不为 0，也不与任何其他会话重复。
- en: "The client was heard from: its session has the whole timeout again. Returns false if the session has ended."
  zh: 收到了客户端的消息：会话重新得到完整的超时时间。如果会话已经结束，返回 false。
- en: "The client has said goodbye: the session ends without `expire`."
  zh: 客户端主动关闭：会话结束，不调用 `expire`。
- en: "A table of watches: who wants to hear about which path."
  zh: watch 表：谁想知道哪个路径的变化。
- en: "Stage 4: watches for one event. Stage 5: the other modes. Returns whether there was no such watch yet."
  zh: 阶段 4：只触发一次的 watch。阶段 5：其他模式。返回此前是否没有这个 watch。
- en: "Stage 4. The client has gone: removes all of its watches."
  zh: 阶段 4。客户端已经离开：移除它的所有 watch。
- en: "Stage 4. Calls everybody who watches `path`, each of them once, and returns them. Those in `suppress` are not called: they have heard of this change already."
  zh: 阶段 4。调用所有 watch 了 `path` 的 watcher，每个只调用一次，并返回它们。`suppress` 中的不调用：它们已经得知这次变化。
- en: Stage 5. Whether there is such a watch; without a mode, in any mode.
  zh: 阶段 5。是否有这个 watch；不指定模式时，任何模式都算。
- en: Stage 5. Removes a watch; without a mode, those of all modes. Returns whether there was one.
  zh: 阶段 5。移除一个 watch；不指定模式时，移除所有模式。返回是否有 watch 被移除。
- en: "Compares names by the ten digits at their end: `names.sort(bySequence)`. Given."
  zh: 按末尾的 10 位编号比较名称：`names.sort(bySequence)`。已给出。
- en: Stage 6. A lock for clients on different machines.
  zh: 阶段 6。供不同机器上的客户端使用的锁。
- en: The path of your own znode, while you hold the lock or wait for it.
  zh: 你自己的 znode 的路径，在持有锁或等待锁期间有值。
- en: "@param dir the znode below which all clients queue up"
  zh: "@param dir 所有客户端都在这个 znode 之下排队"
- en: "@param guid a text that no other lock has, for the name of your znode"
  zh: "@param guid 其他锁都没有的一段文字，用在你的 znode 名称里"
- en: Returns once this client holds the lock.
  zh: 得到锁之后返回。
- en: Gives the lock back.
  zh: 释放锁。
- en: Stage 8. A number that is higher for each new holder. Fails with `NoNode` if the znode is gone, and the lock with it.
  zh: 阶段 8。每个新的持有者得到的数字都更大。如果 znode 已经不在，锁也就没有了，以 `NoNode` 失败。
