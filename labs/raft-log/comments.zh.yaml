# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Given. A Raft server with a log. It inherits elections from `Raft` (the election lab). This file only calls your functions at the right time; they make all the decisions about the log.
  zh: 已给出：带日志的 Raft 服务器，选举部分继承自 `Raft`（选举实验）。本文件只负责在合适的时机调用你的函数，怎样处理日志由这些函数决定。
- en: The index of the last entry known to be committed.
  zh: 已知已提交的最后一个条目的索引。
- en: The index of the last entry that the state machine has applied.
  zh: 状态机已应用的最后一个条目的索引。
- en: On a leader, the replication progress of every server, including itself.
  zh: 担任 Leader 期间，集群中每台服务器的进度，包括自己。
- en: The newest snapshot, or null.
  zh: 最新的快照，没有则为 null。
- en: The clients waiting for an entry to be applied, keyed by the entry's index.
  zh: 正在等待条目被应用的客户端，以条目的索引为 key。
- en: The leader treats this like a successful AppendEntries response.
  zh: Leader 把它当作一条成功的 AppendEntries 响应来处理。
- en: Whether a message comes from the leader of the current term. If so, this server follows it.
  zh: 消息是否来自当前任期的 Leader。如果是，就跟随它。
- en: "Record the client first: in a single-server cluster, `propose` commits immediately."
  zh: 先记下客户端：在单节点集群里，`propose` 会立即提交条目。
- en: Sends the result to the client waiting for this entry, if any. Call it after applying the entry.
  zh: 如果有客户端在等待该条目，就把结果发给它。在应用条目之后调用。
- en: Another leader has overwritten the client's entry, so the client must retry.
  zh: 客户端的条目已被另一个 Leader 覆盖，客户端需要重试。
- en: Replaces the snapshot on disk. The write is durable after the next `sync`.
  zh: 把快照写入磁盘，替换上一份；下一次 `sync` 之后才不会因崩溃而丢失。
- en: A new leader probes each follower from the end of its own log, and appends an empty entry in its term.
  zh: 新 Leader 从自己的日志末尾开始探测各 Follower，并追加一个当前任期的空条目。
- en: The names of the other servers.
  zh: 其他服务器的名称。
- en: Sends each follower its missing entries and the commit index.
  zh: 把每个 Follower 缺少的条目和 commitIndex 发送给它。
- en: A heartbeat is an empty AppendEntries at the follower's `matchIndex`, so it is always accepted and its `leaderCommit` is safe to use. etcd uses a separate message, MsgHeartbeat, which carries the smaller of matchIndex and commitIndex.
  zh: 心跳是不带条目的 AppendEntries，prevLogIndex 取 Follower 的 `matchIndex`，所以总会被接受，其中的 `leaderCommit` 也可以放心使用。etcd 为此使用单独的消息 MsgHeartbeat，带上 matchIndex 和 commitIndex 中较小的一个。
- en: Stage 13. Applies the entries that are committed but not applied yet. It is called after every message if `commitIndex` is greater than `lastApplied`. Until you write it, nothing is applied.
  zh: 阶段 13：应用已提交、尚未应用的条目。每处理完一条消息，如果 `commitIndex` 大于 `lastApplied`，就会调用它。实现它之前，不会应用任何条目。
- en: "Stage 13: apply the entries here."
  zh: 阶段 13：在这里应用条目。
- en: Given. Keep this call last. It does nothing until you add snapshots.
  zh: 已给出：这个调用要留在最后。加入快照之前，它什么也不做。
- en: Stage 6. Returns the largest index that a majority has reached, given each server's `matchIndex`.
  zh: 阶段 6：根据各服务器的 `matchIndex`，返回多数派都已达到的最大索引。
- en: Stage 6. Raises the leader's `commitIndex` as far as is safe, and returns whether it moved.
  zh: 阶段 6：在安全的前提下尽量推进 Leader 的 `commitIndex`，返回是否推进了。
- en: Given. Stores the log entries in memory and on disk. A change is durable only after the next `sync`; a crash before then loses it.
  zh: 已给出：日志的条目，保存在内存和磁盘上。追加或删除之后，要到下一次 `sync` 才确定落盘；在此之前崩溃，改动就会丢失。
- en: The beginning of a log may have been deleted (`compact`). The term of the last deleted entry is still known. If nothing has been deleted, that position is index 0 with term 0.
  zh: 日志的开头可能已经删除（`compact`）。已删除的最后一个条目，任期仍然保留；如果从未删除过，这个位置就是索引 0、任期 0。
- en: The index of the first remaining entry. If the log is empty, the index that the next entry will get.
  zh: 现有第一个条目的索引；没有条目时，是下一个条目的索引。
- en: The term of the entry at `index`. Also works for the position just before the first entry. Undefined if the log does not reach that far, or if the entry was deleted.
  zh: "`index` 处条目的任期，也可以查询第一个条目的前一个位置；还没有写入或已经删除时返回 undefined。"
- en: Returns the entries from `from` to `to`, inclusive. Indexes outside the log are skipped.
  zh: 从 `from` 到 `to` 的条目，包含两端，只返回现有的。
- en: Appends entries. The first one must come directly after the last entry in the log.
  zh: 在末尾追加条目，必须紧接现有的最后一个条目。
- en: Removes the entry at `index` and everything after it.
  zh: 删除 `index` 处及之后的所有条目。
- en: Deletes the entries up to and including `index`. The others stay.
  zh: 删除 `index` 及之前的条目，保留其余的。
- en: Deletes all entries. The next entry will follow the given index and term.
  zh: 删除所有条目，日志从这个位置之后重新开始。
- en: Flushes all earlier writes to disk.
  zh: 让此前写入磁盘的内容全部落盘。
- en: Keys sort as strings, so pad with zeros to keep them in index order.
  zh: key 按文本排序，补足前导零才与索引的顺序一致。
- en: The log ends at index $1; an entry with index $2 cannot be appended.
  zh: 日志的最后一个索引是 $1，不能追加索引为 $2 的条目。
- en: Given. Flow control for the messages to one follower, as in etcd's tracker/progress.go.
  zh: 已给出：Leader 对一个 Follower 的流量控制，对应 etcd 的 tracker/progress.go。
- en: "- `probe`: the leader does not know how much of the follower's log matches. It sends one batch of entries at a time until one is accepted."
  zh: "- `probe`：Leader 还不知道两份日志从哪里开始不一致，每次只发送一批条目，直到被接受。"
- en: "- `replicate`: the leader knows where the logs match. It sends without waiting for responses, and advances `nextIndex` as it sends."
  zh: "- `replicate`：已经找到日志一致的位置。Leader 不等响应就连续发送，边发送边推进 `nextIndex`。"
- en: "- `snapshot`: the follower needs deleted entries, so it was sent a snapshot. The leader sends no entries until the follower responds."
  zh: "- `snapshot`：Follower 需要的条目已经删除，改为发送快照。它收到快照之前，不发送条目。"
- en: Up to this index, the follower's log is known to match the leader's.
  zh: 已知到这个索引为止，Follower 的日志与 Leader 一致。
- en: The next entry to send. Always greater than `matchIndex`.
  zh: 下一个要发送的条目，始终大于 `matchIndex`。
- en: If true, no more messages may be sent until a response arrives.
  zh: 为 true 时，要等收到响应才能继续发送。
- en: The index of the last entry in the snapshot that was sent.
  zh: 已发送的快照中最后一个条目的索引。
- en: The index of the last entry in each in-flight (sent but unacknowledged) message.
  zh: 每条在途（已发出、未确认）消息中最后一个条目的索引。
- en: The highest commit index that has been sent.
  zh: 已发送的最大 commitIndex。
- en: Whether sending is paused.
  zh: 是否已暂停发送。
- en: Whether the limit on in-flight messages has been reached.
  zh: 带条目的在途消息是否已达到上限。
- en: The number of in-flight messages that carry entries.
  zh: 带条目的在途消息有多少条。
- en: "Records a sent message: the number of entries in it, starting at `nextIndex`, and its commit index. Call it after every send."
  zh: 记录一条已发送的消息：从 `nextIndex` 起带了几个条目，以及其中的 commitIndex。每次发送之后都要调用。
- en: Frees the in-flight slots of the messages acknowledged up to `index`.
  zh: "`index` 及之前的条目已经确认，释放这些消息占用的在途名额。"
- en: Whether sending this commit index could advance the follower's commit index.
  zh: 发送这个 commitIndex 能否推进 Follower 自己的 commitIndex。
- en: Switches to `probe`, starting after `matchIndex`, or after the pending snapshot if there is one.
  zh: 从已知一致的位置之后，或者从已发送的快照之后，重新开始探测。
- en: Call this after lowering `nextIndex`, so that the commit index in the rejected messages is sent again.
  zh: 减小 `nextIndex` 之后调用，以便重发被拒绝的消息中携带的 commitIndex。
- en: Stage 2. Handles an AppendEntries from the current leader and returns the response. The caller has already compared the terms and reset the election timer. Stages 3 and 4 extend it.
  zh: 阶段 2：处理当前 Leader 的 AppendEntries，返回响应。调用方已经比较过任期，并重置了选举定时器。阶段 3 和 4 还会扩展它。
- en: Given. The message starts among the committed entries. Those always match the leader's, and a snapshot may have replaced them, so the leader is told to continue after them.
  zh: 已给出：这条消息的起点落在已提交的条目里。这些条目必然与 Leader 一致，而且可能已被快照代替，所以让 Leader 从它们之后继续。
- en: "Stage 13. The state machine: a key-value store. An entry's command is a `KeyValueCommand`, or null for a no-op. Stage 14 makes it execute each operation once, even if the client retries it."
  zh: 阶段 13：状态机，即键值存储。条目的命令是 `KeyValueCommand`，或者 null，后者不改变任何状态。阶段 14 再让被客户端重试的操作只执行一次。
- en: Returns the value of the key for a `get`, and otherwise an empty string.
  zh: "`get` 返回 key 的值，其他操作返回空字符串。"
- en: Stage 15. Returns a copy of the complete state as JSON.
  zh: 阶段 15：以 JSON 形式返回全部状态的副本。
- en: Stage 15. Replaces the complete state with one that `snapshot` has returned.
  zh: 阶段 15：用 `snapshot` 返回的数据替换全部状态。
- en: Stage 8. Starts a command on its way to being committed.
  zh: 阶段 8：接下一个命令，让它走向提交。
- en: "Stage 8: the leader's own copy of the entry comes first."
  zh: 阶段 8：先处理 Leader 自己的那个副本。
- en: Given. Keep this call last. It sends the new entry to the followers.
  zh: 已给出：这个调用要留在最后，它把新条目发给各个 Follower。
- en: The rest of this file is etcd's flow control, which you don't have to change.
  zh: 本文件的其余部分是 etcd 的流量控制，你不需要修改。
- en: Stage 9 is given.
  zh: 阶段 9 已给出。
- en: Sends a follower the entries from its `nextIndex` on, or the snapshot if they have been compacted (maybeSendAppend in etcd's raft.go). Returns whether a message was sent.
  zh: 向 Follower 发送从 `nextIndex` 开始的条目；如果这些条目已被压缩，就改发快照（etcd 的 raft.go，maybeSendAppend）。返回是否发送了消息。
- en: With `evenEmpty`, it sends a message even if there are no entries, to deliver the commit index or to probe the follower's log.
  zh: "`evenEmpty` 表示没有条目也要发送，用来通知 commitIndex 或探测 Follower 的日志。"
- en: Stage 10 is given.
  zh: 阶段 10 已给出。
- en: Handles a follower's response to entries or to a heartbeat (the cases MsgAppResp and MsgHeartbeatResp of stepLeader in etcd's raft.go).
  zh: 处理 Follower 对条目或心跳的响应（etcd 的 raft.go，stepLeader 里的 MsgAppResp 和 MsgHeartbeatResp 两个分支）。
- en: "A response that does not raise `matchIndex` only shows that the follower is alive. The exception is a probe: confirming the known `matchIndex` is enough to end it."
  zh: 响应没有推进 `matchIndex`，就只能说明 Follower 还活着。探测期间是例外：只要确认了已知的 `matchIndex`，探测就可以结束。
- en: In `replicate`, the response frees in-flight slots. Otherwise, switch to `replicate` if a probe has succeeded, or if the follower no longer needs compacted entries.
  zh: 处于 `replicate` 时，这个响应会释放在途名额。否则，只要探测成功，或者 Follower 不再需要已压缩的条目，就切换到 `replicate`。
- en: Send a new commit index to all followers. If it has not changed, this follower may still need it for the entries that it has just received.
  zh: commitIndex 推进了，就通知所有 Follower。即使没有推进，这个 Follower 也可能要靠它来提交刚收到的条目。
- en: Keep sending until no entries are left, or flow control pauses this follower.
  zh: 持续发送，直到没有剩余的条目，或者流量控制要求暂停。
- en: Stage 11 is given.
  zh: 阶段 11 已给出。
- en: Handles a rejection, which means that the follower lacks the entry at `prevLogIndex`. The leader searches its own log backward from the follower's hint, and probes again from there. Each rejection can thus skip a whole term instead of a single entry.
  zh: 处理拒绝：Follower 没有 `prevLogIndex` 处的那个条目。Leader 从 Follower 给出的位置起，在自己的日志里往回找，再从找到的地方重新探测。这样每次拒绝都能跳过整个任期，而不只是一个条目。
- en: Stage 12 is given.
  zh: 阶段 12 已给出。
- en: Handles a response that reports no progress, such as the response to a heartbeat. The follower is reachable, so if it is still behind, a message may have been lost. The leader ends the pause and sends again.
  zh: 处理没有新进展的响应，例如对心跳的响应。既然 Follower 连得上却仍然落后，之前的消息就可能丢了，所以 Leader 解除暂停，重新发送。
- en: This also retries a lost snapshot. etcd learns of that loss from its transport (ReportSnapshot).
  zh: 丢失的快照也靠这里重发。在 etcd 里，快照丢失是由传输层报告的（ReportSnapshot）。
- en: "A position in a log: the index and term of an entry."
  zh: 日志中的位置：条目的索引和任期。
- en: "Stage 1. The operations that Raft needs on a log. `Entries` (entries.ts, given) stores the entries: `term`, `slice`, `append`, `truncate`, `lastIndex` …"
  zh: 阶段 1：Raft 需要的日志操作。条目由 `Entries`（entries.ts，已给出）保存：`term`、`slice`、`append`、`truncate`、`lastIndex` 等。
- en: Takes in a message from the leader. Returns the last index that the message vouches for, or undefined if this log does not contain `prev`.
  zh: 处理 Leader 的一条消息。返回这条消息能担保的最后一个索引；日志里没有 `prev` 时返回 undefined。
- en: Stage 4. Finds the last entry up to `place.index` whose term is not too high for another log that contains `place`. An unknown term is reported as 0.
  zh: 阶段 4：已知另一份日志包含 `place`，在 `place.index` 及之前查找任期不至于太高的最后一个条目。未知的任期记为 0。
- en: Stage 5. The leader's view of one follower's log. The base class `Flow` (flow.ts, given) has the fields and the flow control.
  zh: 阶段 5：Leader 记录的某个 Follower 的复制进度。字段和流量控制在基类 `Flow`（flow.ts，已给出）里。
- en: Handles an acknowledgment of the entries up to `index`, and returns whether it is news.
  zh: 处理对 `index` 及之前条目的确认，返回它是否带来了新的进展。
- en: Stage 7 is given.
  zh: 阶段 7 已给出。
- en: Handles the rejection of a message whose prevLogIndex was `rejected`. `hint` is the last index where the logs may match. Lowers `nextIndex`, but keeps it above `matchIndex`, and returns true. A stale rejection changes nothing and returns false.
  zh: Follower 拒绝了 prevLogIndex 为 `rejected` 的消息，`hint` 是两份日志可能一致的最后一个索引。减小 `nextIndex`（但始终大于 `matchIndex`）并返回 true；过时的拒绝不改变任何状态，返回 false。
- en: The rejection is stale if the follower has confirmed that index in the meantime.
  zh: 如果 Follower 后来已经确认了这个索引，这次拒绝就是过时的。
- en: The current probe has the prevLogIndex `nextIndex - 1`. A rejection of any other index belongs to an earlier message.
  zh: 当前这次探测的 prevLogIndex 是 `nextIndex - 1`。针对其他索引的拒绝，都是对更早消息的响应。
- en: Stage 15. Restores the snapshot, if there is one, when the server starts. `server.snapshot` has already been read from disk.
  zh: 阶段 15：服务器启动时，如果有快照，就从快照恢复。`server.snapshot` 已经从磁盘读出。
- en: Until you write this, the server starts with an empty state machine.
  zh: 实现它之前，服务器启动时的状态机是空的。
- en: Stage 15. Takes a snapshot if one is due, and compacts the log. `applyCommitted` calls it.
  zh: 阶段 15：如果达到了生成快照的条件，就保存快照，并删除日志的开头。由 `applyCommitted` 调用。
- en: Until you write this, the log keeps all its entries.
  zh: 实现它之前，日志会保留所有条目。
- en: Stage 16. Sends a follower the snapshot instead of entries that were deleted. Returns whether a message was sent.
  zh: 阶段 16：需要的条目已经删除时，改为向 Follower 发送快照。返回是否发送了消息。
- en: Stage 16. Handles a snapshot from the current leader. The response reports this server's commit index.
  zh: 阶段 16：处理当前 Leader 发来的快照，并在响应中报告本机的 commitIndex。
- en: The operations that Raft needs on a log (matchTerm, maybeAppend, findConflict and findConflictByTerm in etcd's log.go).
  zh: Raft 需要的日志操作（etcd 的 log.go，matchTerm、maybeAppend、findConflict 和 findConflictByTerm）。
- en: Whether this log has an entry with this index and term. If it does, log matching guarantees that all earlier entries match the leader's too.
  zh: 日志里是否有这个索引和任期的条目。如果有，根据日志匹配特性，它之前的条目也都与 Leader 一致。
- en: Appends the leader's entries that come after `prev`. Returns the index of the last one in the message (or of `prev` if there are none), or undefined if this log does not contain `prev`.
  zh: 追加 Leader 发来的条目，它们紧接在 `prev` 之后。返回消息中最后一个条目的索引（不带条目时返回 `prev` 的索引）；日志里没有 `prev` 时返回 undefined。
- en: "The log is truncated only at a conflict: an entry with the same index but another term. Without a conflict, all entries stay, because the message may be a delayed one, and the leader may already have counted the entries after it."
  zh: 只有遇到冲突，即索引相同而任期不同的条目，才截断日志。没有冲突就全部保留，因为这条消息可能是迟到的，而它之后的条目 Leader 也许已经计过数了。
- en: Finds the last position where this log could match another log that contains `place`. That is the last entry at or before `place.index` whose term is at most `place.term`.
  zh: 已知另一份日志包含 `place`，查找两份日志可能一致的最后位置，即索引不大于 `place.index`、任期不大于 `place.term` 的最后一个条目。
- en: Terms never decrease along a log, so the other log has no term above `place.term` up to that index. Entries with a higher term therefore cannot match, and are skipped. If the search reaches a compacted entry, it returns that index with term 0.
  zh: 日志里的任期只增不减，所以在这个索引之前，另一份日志的任期都不超过 `place.term`。本地任期更高的条目不可能与它一致，可以跳过。遇到已压缩的条目时，返回该索引和任期 0。
- en: Handles an AppendEntries from the current leader, and returns the response (handleAppendEntries in etcd's raft.go). A heartbeat has no entries, but goes through the same steps.
  zh: 处理当前 Leader 的 AppendEntries，返回响应（etcd 的 raft.go，handleAppendEntries）。心跳不带条目，但处理步骤相同。
- en: The message starts inside the committed part of the log. That part matches every later leader's log, and may already be compacted. So skip the check, and tell the leader to continue after the commit index.
  zh: 这条消息的起点落在已提交的部分里。这部分与之后每个 Leader 的日志都一致，而且可能已被压缩。所以不做检查，直接让 Leader 从 commitIndex 之后继续。
- en: "Stage 4: this log lacks the entry before the new ones, so the rejection tells the leader the last position where the two logs could still match."
  zh: 阶段 4：本地日志里没有新条目之前的那个条目，所以拒绝时要告诉 Leader 两份日志最多可能一致到哪里。
- en: "Stage 3: commit only up to the last entry of this message. Any entries after it have not been checked, and may be left over from an earlier leader."
  zh: 阶段 3：最多只提交到这条消息的最后一个条目。再往后的条目没有核对过，可能是以前的 Leader 留下的。
- en: The leader's view of one follower's log (MaybeUpdate and MaybeDecrTo in etcd's tracker/progress.go).
  zh: Leader 记录的某个 Follower 的复制进度（etcd 的 tracker/progress.go，MaybeUpdate 和 MaybeDecrTo）。
- en: Records that the follower's log matches up to `index`. If that is progress, it ends any pause and returns true. A stale response changes nothing.
  zh: 记录 Follower 已确认到 `index`。如果有新进展，就解除暂停并返回 true；过时的响应不改变任何状态。
- en: Returns the largest index that a majority has reached, given each server's `matchIndex` (CommittedIndex in etcd's quorum/majority.go). For an empty list, it returns Infinity.
  zh: 根据各服务器的 `matchIndex`，返回多数派都已达到的最大索引（etcd 的 quorum/majority.go，CommittedIndex）。列表为空时返回 Infinity。
- en: In descending order, the servers up to the middle one are a majority. For example, with [9, 7, 5, 2, 2], three of five servers have reached index 5.
  zh: 从大到小排列后，从开头到正中间的服务器恰好构成多数派。例如 [9, 7, 5, 2, 2]，五台里有三台达到了索引 5。
- en: Advances the leader's commit index to the last entry that a majority has, and returns whether it advanced (maybeCommit in etcd's raft.go).
  zh: 把 Leader 的 commitIndex 推进到多数派都有的最后一个条目，返回是否推进（etcd 的 raft.go，maybeCommit）。
- en: That entry must be from the current term. An entry from an earlier term can still be overwritten even if a majority has it (section 5.4.2 and figure 8 of the Raft paper), so it is committed only together with a later entry.
  zh: 这个条目必须属于当前任期。更早任期的条目即使已在多数派上，仍可能被覆盖（Raft 论文 5.4.2 节和图 8），所以只能随后面的条目一起提交。
- en: Appends a command to the leader's log, and sends it to the followers (appendEntry and bcastAppend in etcd's raft.go). The leader counts its own copy only once it is on disk.
  zh: 把命令追加到 Leader 的日志，再发给各个 Follower（etcd 的 raft.go，appendEntry 和 bcastAppend）。Leader 自己的副本要落盘之后才计数。
- en: To save time, etcd sends the entry while it is still writing it. A simulated write takes no time, so this version writes first.
  zh: 为了节省时间，etcd 一边写盘一边发送。模拟的写入不耗时，所以这里先写后发。
- en: In a single-server cluster, the leader's own copy is already a majority.
  zh: 集群只有一台服务器时，Leader 自己的副本就已经过半。
- en: In a larger cluster, the entry needs copies on the followers.
  zh: 在更大的集群里，条目还需要 Follower 上的副本。
- en: A key-value store that executes each client operation once, even if the client retries it. For each client, it keeps a session with the last operation's sequence number and result (section 8 of the Raft paper, and section 6.3 of Ongaro's thesis).
  zh: 键值存储。客户端的同一个操作无论重试几次，都只执行一次。为此它给每个客户端保存一个会话，记下最近一次操作的序号和结果（Raft 论文第 8 节，Ongaro 的博士论文 6.3 节）。
- en: Stage 14. Each client's last operation.
  zh: 阶段 14：每个客户端最近一次的操作。
- en: "Stage 14: the client's session shows whether this operation is a retry."
  zh: 阶段 14：根据客户端的会话，判断这个操作是不是重试。
- en: "Stage 14: a retry gets the saved result. Saving only the last result is enough, because a client sends a new operation only after it has received the previous result."
  zh: 阶段 14：重试直接得到保存的结果。只保存最近一次的结果就够了，因为客户端收到上一个结果之后，才会发送下一个操作。
- en: "Stage 14: a retry of this operation will get the same result."
  zh: 阶段 14：这个操作如果被重试，会得到同样的结果。
- en: Applies the newly committed entries in log order, and sends each result to the client that is waiting for it.
  zh: 按日志顺序应用新提交的条目，并把每个结果发给正在等待它的客户端。
- en: Restores the state machine from the snapshot when the server starts. The log entries after the snapshot are applied later, once a leader reports that they are committed.
  zh: 服务器启动时，从快照恢复状态机。快照之后的条目，要等 Leader 告知它们已提交，才会应用。
- en: Takes a snapshot after every `snapshotCount` applied entries, and compacts the log. It keeps the last `catchUpEntries` entries, so that a follower that is slightly behind does not need the snapshot. etcd calls these settings `--snapshot-count` and SnapshotCatchUpEntries.
  zh: 每应用 `snapshotCount` 个条目，就生成一次快照并压缩日志。最后 `catchUpEntries` 个条目会保留，这样只落后一点的 Follower 就用不着快照。在 etcd 里，这两项设置叫 `--snapshot-count` 和 SnapshotCatchUpEntries。
- en: Sends the snapshot to a follower that needs compacted entries (maybeSendSnapshot in etcd's raft.go). Returns whether a message was sent.
  zh: Follower 需要的条目已被压缩时，改为发送快照（etcd 的 raft.go，maybeSendSnapshot）。返回是否发送了消息。
- en: Handles a snapshot from the leader (handleSnapshot and restore in etcd's raft.go). The snapshot is ignored if this server has already committed all of its entries.
  zh: 处理 Leader 发来的快照（etcd 的 raft.go，handleSnapshot 和 restore）。如果快照里的条目在本机都已提交，就忽略它。
- en: The log already contains the snapshot's last entry, so just commit up to there. Keep the entries after it, because the leader may have counted them.
  zh: 日志里已经有快照的最后一个条目，提交到这里即可。之后的条目要保留，因为 Leader 可能已经为它们计过数。
