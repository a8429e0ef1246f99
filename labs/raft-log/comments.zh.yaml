# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "Given. A Raft server with a log: elections come from `Raft` (the election lab), what it does with its log is yours. This file calls your functions at the right moments; nothing in it decides anything about the log."
  zh: 已给出：带日志的 Raft 服务器。选举部分来自 `Raft`（选举实验），怎样处理日志由你来写。本文件在合适的时机调用你的函数，与日志有关的决定都不在这里。
- en: The last entry known to be committed. `applyCommitted` is called whenever a message has been dealt with.
  zh: 已知已提交的最后一个条目。每处理完一条消息，都会视需要调用 `applyCommitted`。
- en: The last entry that the state machine has applied.
  zh: 状态机执行过的最后一个条目。
- en: "While it leads: how far each server of the cluster is, itself included."
  zh: 担任 Leader 期间，集群中每台服务器的进度，包括自己。
- en: The newest snapshot, or null.
  zh: 最新的快照，没有则为 null。
- en: Clients that wait for an entry to be applied, by its index.
  zh: 等待条目执行的客户端，按条目的索引查找。
- en: "For the leader it is what any other answer is: so far this follower has what I have."
  zh: 对 Leader 来说，它与其他回复没有区别：到这里为止，这个 Follower 的内容与自己一致。
- en: Whether a message comes from the leader of the current term. If so, this server follows it.
  zh: 消息是否来自当前任期的 Leader。如果是，就跟随它。
- en: "Noted before `propose` is called: a cluster of one server commits in it."
  zh: 要在调用 `propose` 之前记下：只有一台服务器的集群，在 `propose` 里就已经提交。
- en: Tells the client that waits for this entry, if one does here, what came of it. Call it once the entry has been applied.
  zh: 如果有客户端在这里等待该条目，就把结果回复给它。条目执行之后调用。
- en: "Another leader's entry stands where this server had put the client's: the client has to ask again."
  zh: 这台服务器写入客户端命令的位置，现在是另一个 Leader 的条目：客户端需要重新发送请求。
- en: Writes a snapshot to the disk in place of the last one; durable from the next `sync` on.
  zh: 把快照写入磁盘，替换上一份；下一次 `sync` 之后才不会因崩溃而丢失。
- en: A new leader knows nothing of the others' logs but where its own ends, and begins with an empty entry of its term.
  zh: 新 Leader 不了解其他服务器的日志，只知道自己的日志到哪里为止；它先写入一个当前任期的空条目。
- en: The names of the other servers.
  zh: 其他服务器的名称。
- en: Sends each follower what it lacks, and the commit index.
  zh: 把每个 Follower 缺少的条目和 commitIndex 发送给它。
- en: "A heartbeat is an empty AppendEntries at a place where the follower is known to agree: it is always accepted, and its `leaderCommit` is always safe. etcd has a message of its own for it, MsgHeartbeat, with the smaller of matchIndex and commitIndex."
  zh: 心跳是不带条目的 AppendEntries，位于已知与 Follower 一致的位置，所以总会被接受，其中的 `leaderCommit` 也总是安全的。etcd 为此使用单独的消息 MsgHeartbeat，带上 matchIndex 和 commitIndex 中较小的一个。
- en: Stage 4. Applies the entries that are committed but not applied yet. It is called after every message if `commitIndex` is greater than `lastApplied`. Until you write it, nothing is applied.
  zh: 阶段 4：执行已提交、尚未执行的条目。每条消息处理完之后，如果 `commitIndex` 大于 `lastApplied`，就会调用它。写好之前，不会执行任何条目。
- en: Stage 2. The largest index that a majority has reached, given the index that each server has reached.
  zh: 阶段 2：根据每台服务器的进度，得出多数服务器都已达到的最大索引。
- en: Moves the leader's `commitIndex` forward if it may, and returns whether it moved. `server.progress` contains the position of each server.
  zh: 在允许的情况下推进 Leader 的 `commitIndex`，返回是否推进。各服务器的进度在 `server.progress` 里。
- en: Given. The entries of the log, in memory and on disk. A change is safe on disk only after the next `sync`; a crash before that undoes it.
  zh: 已给出：日志的条目，保存在内存和磁盘上。追加或删除之后，要到下一次 `sync` 才确定落盘；在此之前崩溃，改动就会丢失。
- en: The beginning of a log may have been deleted (`compact`). The term of the last deleted entry is still known. If nothing has been deleted, that position is index 0 with term 0.
  zh: 日志的开头可能已经删除（`compact`）。已删除的最后一个条目，任期仍然保留；如果从未删除过，这个位置就是索引 0、任期 0。
- en: The index of the first entry that is left, or of the next one if there is none.
  zh: 现有第一个条目的索引；没有条目时，是下一个条目的索引。
- en: The term of the entry at `index`. Also works for the position just before the first entry. Undefined if the log does not reach that far, or if the entry was deleted.
  zh: "`index` 处条目的任期，也可以查询第一个条目的前一个位置；还没有写入或已经删除时返回 undefined。"
- en: The entries from `from` to `to`, including both, as far as they exist.
  zh: 从 `from` 到 `to` 的条目，包含两端，只返回现有的。
- en: Appends entries. The first one must come directly after the last entry in the log.
  zh: 在末尾追加条目，必须紧接现有的最后一个条目。
- en: Removes the entry at `index` and everything after it.
  zh: 删除 `index` 处及之后的所有条目。
- en: Deletes the entries up to and including `index`. The others stay.
  zh: 删除 `index` 及之前的条目，保留其余的。
- en: Deletes all entries. The log now begins after this position.
  zh: 删除所有条目，日志从这个位置之后重新开始。
- en: Makes everything that was written so far safe on disk.
  zh: 让此前写入磁盘的内容全部落盘。
- en: Keys are sorted as text. With leading zeros, that is also the order of the indices.
  zh: key 按文本排序，补足前导零才与索引的顺序一致。
- en: The log ends at index $1; an entry with index $2 cannot be appended.
  zh: 日志的最后一个索引是 $1，不能追加索引为 $2 的条目。
- en: Given. How a leader sends to one follower, as in etcd's tracker/progress.go.
  zh: 已给出：Leader 怎样向一个 Follower 发送，与 etcd 的 tracker/progress.go 相同。
- en: "- `probe`: it is not known yet how far the follower's log matches. One message with entries at a time, until one is accepted."
  zh: "- `probe`：还不知道 Follower 的日志到哪里为止一致。每次只发送一条带条目的消息，直到被接受。"
- en: "- `replicate`: it is known. Messages are sent one after another without waiting for answers, and `nextIndex` runs ahead."
  zh: "- `replicate`：已经知道到哪里为止一致。不等回复就连续发送，`nextIndex` 提前推进。"
- en: "- `snapshot`: the follower needs deleted entries, and has been sent a snapshot. No entries until it has it."
  zh: "- `snapshot`：Follower 需要的条目已经删除，改为发送快照。它收到快照之前，不发送条目。"
- en: Up to this index, the follower's log is known to match the leader's.
  zh: 已知到这个索引为止，Follower 的日志与 Leader 一致。
- en: The next entry to send. Always greater than `matchIndex`.
  zh: 下一个要发送的条目，始终大于 `matchIndex`。
- en: No more messages may be sent until an answer arrives.
  zh: 在途的消息已经够多，收到回复才能继续发送。
- en: The index of the snapshot that was sent.
  zh: 已发送的快照的索引。
- en: The last index of each message with entries that has not been answered.
  zh: 每条带条目的在途消息中，最后一个条目的索引。
- en: The highest commit index that has been sent.
  zh: 已发送的最大 commitIndex。
- en: Whether nothing may be sent at the moment.
  zh: 现在是否不能发送。
- en: Whether the maximum number of messages with entries is under way.
  zh: 带条目的在途消息是否已达到上限。
- en: How many messages with entries are under way.
  zh: 带条目的在途消息有多少条。
- en: Call this after you have sent a message with this many entries, starting at `nextIndex`, together with the commit index.
  zh: 发送消息之后调用：消息带有从 `nextIndex` 开始的 `entries` 个条目，以及 commitIndex。
- en: Messages whose entries do not go beyond `index` have arrived.
  zh: 条目不超过 `index` 的消息都已到达。
- en: Whether it would help the follower to be sent this commit index.
  zh: 把这个 commitIndex 发送给 Follower，能否让它有新进展。
- en: Starts again after the last entry that is known to match, or after the snapshot that was sent.
  zh: 从已知一致的位置之后，或者从已发送的快照之后，重新开始探测。
- en: "After `nextIndex` was lowered: everything sent beyond it has not arrived."
  zh: "`nextIndex` 减小之后调用：超出它的内容并没有送达。"
- en: Stage 1. Handles a message from the current leader, and returns the answer. The terms have already been compared, and the election timer has been reset.
  zh: 阶段 1：处理当前 Leader 的消息，并返回回复。调用之前，任期已经比较过，选举定时器也已重置。
- en: "Stage 4. The state machine: a key-value store that executes each client's operation once, however often it arrives. The command of an entry is a `KeyValueCommand`, or null, which changes nothing."
  zh: 阶段 4：状态机，即键值存储。客户端的同一个操作无论收到几次，都只执行一次。条目的命令是 `KeyValueCommand`，或者 null，后者不改变任何状态。
- en: Returns the value of the key for a `get`, and otherwise an empty string.
  zh: "`get` 返回 key 的值，其他操作返回空字符串。"
- en: Stage 5. The complete state, as data.
  zh: 阶段 5：以数据形式返回全部状态。
- en: Stage 5. Replaces the complete state with one that `snapshot` has returned.
  zh: 阶段 5：用 `snapshot` 返回的数据替换全部状态。
- en: Stage 3. Appends a command to the leader's own log, counts the leader's own copy, and sends the entry to the others.
  zh: 阶段 3：把命令追加到 Leader 自己的日志，把 Leader 自己计入副本数，再发送条目。
- en: Sends a follower the next entries, as far as its `Progress` allows. With `evenEmpty`, it also sends a message without entries, to pass on the commit index or to find out how far the follower is. Returns whether a message was sent.
  zh: 在 `Progress` 允许的范围内，向 Follower 发送接下来的内容。`evenEmpty` 表示没有新条目也要发送，用来通知 commitIndex 或探测 Follower 的进度。返回是否发送了消息。
- en: Handles the answer of a follower in the current term.
  zh: 处理 Follower 在当前任期的回复。
- en: "A position in a log: the index and term of an entry."
  zh: 日志中的位置：条目的索引和任期。
- en: "Stage 1. The operations that Raft needs on a log. `Entries` (entries.ts, given) stores the entries: `term`, `slice`, `append`, `truncate`, `lastIndex` …"
  zh: 阶段 1：Raft 需要的日志操作。条目由 `Entries`（entries.ts，已给出）保存：`term`、`slice`、`append`、`truncate`、`lastIndex` 等。
- en: Appends the leader's entries that come after `prev`. Returns the index of the last one in the message (or of `prev` if there are none), or undefined if this log does not contain `prev`.
  zh: 追加 Leader 发来的条目，它们紧接在 `prev` 之后。返回消息中最后一个条目的索引（不带条目时返回 `prev` 的索引）；日志里没有 `prev` 时返回 undefined。
- en: "Finds the last position where this log may match another one, of which only `place` is known: the last entry at or before that index whose term is not greater. If the term of a position is not known (any more), the result has term 0. If there is no such position, the result is index 0 with term 0."
  zh: 已知另一份日志的一个位置 `place`，查找两份日志可能一致的最后位置：不晚于 `place`、任期也不大于它的最后一个条目。遇到任期未知的索引（已经删除，或者还没有写入），返回该索引和任期 0；没有找到时，返回索引 0 和任期 0。
- en: Stage 2. What a leader knows about one follower's log. `Flow` (flow.ts, given) has the fields, and decides how much may be sent.
  zh: 阶段 2：Leader 所知的一个 Follower 的日志进度。字段在 `Flow`（flow.ts，已给出）里，能发送多少也由它决定。
- en: The follower confirms that its log matches up to `index`. Returns whether that is new. An old answer changes nothing; a new one also ends a pause.
  zh: Follower 确认它的日志到 `index` 为止都一致。返回是否有新进展：有则结束暂停；过时的回复不改变任何内容。
- en: The follower has rejected a message whose prevLogIndex was `rejected`; `hint` is where the logs may match. Lowers `nextIndex` and returns true. An old answer changes nothing and returns false.
  zh: Follower 拒绝了 prevLogIndex 为 `rejected` 的消息；`hint` 是两份日志可能一致的位置。减小 `nextIndex` 并返回 true；过时的回复不改变任何内容，返回 false。
- en: "Stage 5. Called when a server starts: continue from the snapshot, if there is one. `server.snapshot` has already been read from disk."
  zh: 阶段 5：服务器启动时，如果有快照，就从快照恢复。`server.snapshot` 已经从磁盘读出。
- en: Takes a snapshot if it is time for one, and deletes the beginning of the log. Call it from `applyCommitted`.
  zh: 如果该做快照了，就保存快照，并删除日志的开头。在 `applyCommitted` 里调用。
- en: Sends a follower the snapshot instead of entries that were deleted. Returns whether a message was sent.
  zh: 需要的条目已经删除时，改为向 Follower 发送快照。返回是否发送了消息。
- en: Handles a snapshot from the current leader. The answer says how far this server has committed.
  zh: 处理当前 Leader 的快照，并回复这台服务器的进度。
