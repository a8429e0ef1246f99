# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The election timer. It starts an election when the server has not heard from a leader for too long.
  zh: 选举定时器：服务器太久没有收到 Leader 的消息，就成为 Candidate。
- en: Restarts the timer with a new random timeout in [electionTimeout, 2 × electionTimeout), so that a split vote is unlikely to repeat. See resetRandomizedElectionTimeout in etcd's raft.go; the paper uses 150–300 ms.
  zh: 重置定时器，在 [electionTimeout, 2 × electionTimeout) 内重新随机选取超时时间，避免选票一再被瓜分。参见 etcd raft.go 中的 resetRandomizedElectionTimeout；论文取 150–300 ms。
- en: The message handlers. `Raft.onMessage` has already compared terms, so no message here is from a later term.
  zh: 服务器对每种消息的处理。`Raft.onMessage` 已经比较过任期，所以这里的消息任期都不会更高。
- en: Handles RequestVote (Figure 2 of the Raft paper). A server has one vote per term, first come, first served. A repeated request gets the same response.
  zh: 论文图 2 的 RequestVote RPC。一个任期一票，先到先得；重复的请求得到同样的回复。
- en: "Stage 3: a candidate whose log is behind could overwrite committed entries."
  zh: 阶段 3：日志落后的 Candidate 一旦当选，可能覆盖已提交的条目。
- en: "Stage 7: the candidate may be about to win, so this server postpones its own election."
  zh: 阶段 7：这个 Candidate 可能马上就会当选，所以服务器推迟自己的选举。
- en: Counts a vote, unless it is from an earlier election. A candidate that can no longer win becomes a follower, as in etcd.
  zh: 统计回复，所属选举已经结束的不算。已经不可能当选的 Candidate 变回 Follower，与 etcd 一样。
- en: Handles a heartbeat. A sender from an earlier term is rejected and told the current term. Otherwise this server follows it, even if it is a candidate.
  zh: 处理心跳。发送方的任期已经过时，就拒绝并告知当前任期；否则跟随它，Candidate 也不例外。
- en: Stores the term and the vote on disk. Other servers rely on both, so `save` returns only once they are durable. (etcd syncs its HardState to the write-ahead log before it sends any messages that depend on it.)
  zh: 写入磁盘的任期和投票记录。告诉过其他服务器的内容，崩溃之后必须仍然记得，所以 `save` 要等全部落盘才返回（etcd 先把 HardState 写入 WAL 并 sync，再发送同一步产生的消息）。
- en: The election part of a Raft server (sections 5.1, 5.2 and 5.4.1 of the Raft paper), with the names from etcd's raft.go. It omits PreVote, CheckQuorum, leadership transfer and membership changes.
  zh: Raft 服务器中与选举有关的部分（Raft 论文 5.1、5.2 和 5.4.1 节），名称沿用 etcd 的 raft.go。省略了 PreVote、CheckQuorum、Leader 转移和成员变更。
- en: Where the paper and etcd differ, this follows the paper. A message that only raises the term does not reset a follower's timer (etcd resets it). A vote request from an earlier term gets a response (etcd drops it).
  zh: 论文与 etcd 不同时，以论文为准：消息仅仅提高了任期时，Follower 的定时器不变（etcd 会重新选取超时时间）；任期更低的请求也会回复（etcd 不回复任期更低的 MsgVote）。
- en: "Stage 6: the next heartbeat is due."
  zh: 阶段 6：该发送下一次心跳了。
- en: Becomes a follower in `term`, which is the current term or a later one. `leaderId` is null if the leader is unknown. A new term clears the vote.
  zh: 进入任期 `term`（当前或更高的），跟随 `leaderId`，为 null 表示 Leader 未知。投票记录随旧任期一起作废。
- en: "Stage 8: a leader's election timer is stopped, so a leader that steps down has to restart it. In the other roles, the timer is already running."
  zh: 阶段 8：Leader 的选举定时器是停着的，所以退位时要重新启动。其他角色的定时器本来就在运行。
- en: "Starts an election: increments the term, votes for itself, resets the timer in case nobody wins, and requests the other servers' votes."
  zh: 发起选举：进入新任期，投自己一票，重新设置超时以防无人当选，再向其他所有服务器请求投票。
- en: "Stage 5: each election has its own tally, so that earlier votes do not count."
  zh: 阶段 5：每次选举单独计票，以前的选票才不会算进来。
- en: "Stage 5: the server's own vote counts like any other."
  zh: 阶段 5：自己的一票与其他选票同样计数。
- en: "Stage 5: in a single-server cluster, that vote is already a majority."
  zh: 阶段 5：集群只有一台服务器时，这一票就已经过半。
- en: "Stage 6: a leader must not start an election against itself."
  zh: 阶段 6：Leader 不能发起选举来挑战自己。
- en: "Stage 6: the first heartbeat goes out now, before another server's timer fires."
  zh: 阶段 6：赶在其他服务器的定时器到期之前，立即发送第一次心跳。
- en: The position of a log's last entry. Both fields are 0 for an empty log.
  zh: 日志末尾的位置；日志为空时都是 0。
- en: Whether the candidate's log is at least as up to date as this server's. The log with the later last term is more up to date; if those terms are equal, the longer log is (section 5.4.1 of the paper; isUpToDate in etcd's raft/log.go).
  zh: Candidate 的日志是否至少和自己的一样新：最后一个条目任期较大的那份较新；任期相同，则较长的那份较新（论文 5.4.1；etcd 的 raft/log.go 中的 isUpToDate）。
- en: The current outcome of an election.
  zh: 选举目前的结果。
- en: Tallies the votes in one election. Only each server's first response counts (tracker.RecordVote and quorum.VoteResult in etcd).
  zh: 一次选举中的回复。每台服务器一票，以第一次回复为准（etcd：tracker.RecordVote、quorum.VoteResult）。
- en: The responses so far, by server.
  zh: 目前收到的各服务器的回复。
- en: An election is won with a majority of all servers, not just of those that responded. It is lost once a majority is impossible.
  zh: 得到全体服务器（而不只是已回复的）过半数的选票就当选；已经不可能过半数，就落选。
- en: Stage 4. The timer that turns a server into a candidate if it has not heard from a leader for too long. When it fires, `Raft.onTimer("election")` is called.
  zh: 阶段 4：选举定时器。服务器太久没有收到 Leader 的消息，就成为 Candidate。到期时调用 `Raft.onTimer("election")`。
- en: Starts the timeout over.
  zh: 重新开始计时。
- en: "Stage 4: so far, no timer is set."
  zh: 阶段 4：目前还没有设置定时器。
- en: The message handlers. Raft.onMessage sees each message first.
  zh: 各种消息的处理函数。每条消息都先经过 Raft.onMessage。
- en: Stage 1. Always sends a RequestVoteResponse. Stages 3 and 7 each add a rule.
  zh: 阶段 1：总是回复 RequestVoteResponse。阶段 3 和 7 各增加一条规则。
- en: Stage 5. Handles a response to one of this server's vote requests.
  zh: 阶段 5：处理其他服务器对本机拉票的回复。
- en: Stage 7. Always sends an AppendEntriesResponse.
  zh: 阶段 7：总是回复 AppendEntriesResponse。
- en: Stage 2. The term and the vote. A server must still know both after a crash, because others rely on what it has told them.
  zh: 阶段 2：任期和投票记录。其他服务器会依据它们行动，所以崩溃之后必须仍然记得。
- en: "Stage 2: so far, a restarted server starts like a new one."
  zh: 阶段 2：目前，重启的服务器和新服务器没有区别。
- en: Updates both values.
  zh: 同时更新任期和投票记录。
- en: "Stage 2: so far the state is only in memory, and a crash loses it."
  zh: 阶段 2：目前状态只在内存里，一崩溃就会丢失。
- en: Given. An election only needs to know where the log ends. The log is on disk under the key "log". How entries get there is the subject of the next lab.
  zh: 已给出：日志，只包含选举需要的部分，即末尾的位置。它以 key“log”保存在磁盘上；怎样写入条目是下一个实验的内容。
- en: The index of the last entry; 0 if there is none.
  zh: 最后一个条目的索引；没有条目时为 0。
- en: The term of the last entry; 0 if there is none.
  zh: 最后一个条目的任期；没有条目时为 0。
- en: A Raft server. The simulation calls the methods whose names start with "on". Each runs to completion, and the only thing that can interrupt it is a crash.
  zh: 一台 Raft 服务器。以“on”开头的方法由模拟器调用，每次都会完整执行，只有崩溃才能打断。
- en: "Stage 6: any other timer that you set also arrives here."
  zh: 阶段 6：你设置的其他定时器到期时，也会调用这里。
- en: "Stage 1: what does every server do with a message from a later term, whatever its type?"
  zh: 阶段 1：收到任期更高的消息时，不论哪一种，每台服务器都要做什么？
- en: For an election, only the term of an AppendEntriesResponse matters.
  zh: 对选举来说，AppendEntriesResponse 里有用的只有任期。
- en: Stage 1. Becomes a follower in `term`, which is the current term or a later one. `leaderId` is null if the leader is not known yet. Stage 8 adds what a leader must do when it steps down.
  zh: 阶段 1：成为任期 `term`（当前或更高的）的 Follower。`leaderId` 为 null 表示 Leader 未知。阶段 8 再加上 Leader 退位时要做的事。
- en: Stage 4. Starts an election. Stage 5 extends it.
  zh: 阶段 4：发起选举。阶段 5 还会扩展它。
- en: Stage 5. Takes over as leader after winning an election. Stage 6 adds the heartbeats.
  zh: 阶段 5：赢得选举后成为 Leader。阶段 6 再加上心跳。
- en: Sends a message to all other servers.
  zh: 发送给其他所有服务器。
- en: Where a log ends. Both numbers are 0 if the log is empty.
  zh: 日志末尾的位置；日志为空时都是 0。
- en: Stage 3. Whether a candidate's log is at least as up to date as the server's own.
  zh: 阶段 3：Candidate 的日志是否至少和自己的一样新。
- en: The result of an election so far.
  zh: 选举目前的结果。
- en: Stage 5. Tallies the votes in one election.
  zh: 阶段 5：统计一次选举的选票。
- en: All servers in the cluster, including those that never respond.
  zh: 集群的全体服务器，包括从不回复的。
- en: Each server's response so far. Keep this field's name so that the trace can show it.
  zh: 目前收到的各服务器的回复。沿用这个名称，就能在轨迹里看到它。
- en: Returns "lost" as soon as a majority is no longer possible.
  zh: 一旦不可能再过半数，结果就是“lost”。
- en: Each role has only the data that it needs.
  zh: 每种角色只带自己需要的数据。
- en: Only a former leader needs a new election timer. In any other role, it is already running.
  zh: 只有刚卸任的 Leader 需要重新启动选举计时器。其他角色的计时器本来就在运行。
- en: "`Raft.onMessage` has already compared terms, so no message here is from a later term."
  zh: "`Raft.onMessage` 已经比较过任期，所以这里的消息都不会来自更高的任期。"
- en: Term and vote are one record, so a crash cannot separate them.
  zh: 任期和投票是同一条记录，所以崩溃不会让它们不一致。
- en: "A granted vote is final. A refusal is not: it may answer a request from an earlier term."
  zh: 赞成票是最终结果。反对票则不是：它可能是对更早任期的请求的回复。
