# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The timer that makes a candidate of a server that has heard of no leader for too long.
  zh: 选举定时器：服务器太久没有收到 Leader 的消息，就成为 Candidate。
- en: Starts it anew, with a timeout drawn anew from [electionTimeout, 2 × electionTimeout) (resetRandomizedElectionTimeout in etcd's raft.go; the paper takes 150–300 ms). Servers that once draw alike, and split the votes, will not do so again and again.
  zh: 重置定时器，并在 [electionTimeout, 2 × electionTimeout) 内重新选取超时时间（etcd 的 raft.go 中的 resetRandomizedElectionTimeout；论文取 150–300 ms）。即使几台服务器某次选到相近的时间而瓜分了选票，也不会一直如此。
- en: "What a server does with each kind of message. `Raft.onMessage` has compared terms before: none of these is of a later one."
  zh: 服务器对每种消息的处理。`Raft.onMessage` 已经比较过任期，所以这里的消息任期都不会更高。
- en: The paper's figure 2, RequestVote RPC. One vote a term, first come, first served; a repeated request gets the same answer again.
  zh: 论文图 2 的 RequestVote RPC。一个任期一票，先到先得；重复的请求得到同样的回复。
- en: Counts an answer, unless it is about an election that is over. A candidate that cannot win any more is a follower again, as in etcd.
  zh: 统计回复，所属选举已经结束的不算。已经不可能当选的 Candidate 变回 Follower，与 etcd 一样。
- en: Somebody says that it leads. If its term is over it has to learn that; otherwise it is the leader, for a candidate too.
  zh: 有服务器自称 Leader。如果它的任期已经过去，要让它知道；否则它就是 Leader，Candidate 也要跟随它。
- en: The term and the vote, on disk. What a server has said to others it must know after a crash, so that `save` returns only when everything is durable (etcd writes its HardState to the WAL, and syncs it, before it sends the messages of the same step).
  zh: 写入磁盘的任期和投票记录。告诉过其他服务器的内容，崩溃之后必须仍然记得，所以 `save` 要等全部落盘才返回（etcd 先把 HardState 写入 WAL 并 sync，再发送同一步产生的消息）。
- en: "A Raft server, as far as elections go: the paper's sections 5.1, 5.2 and 5.4.1, with the names of etcd's raft.go (becomeFollower, campaign, becomeLeader). Left out: PreVote, CheckQuorum, leadership transfer, changes of membership."
  zh: Raft 服务器中与选举有关的部分：论文 5.1、5.2 和 5.4.1 节，名称沿用 etcd 的 raft.go（becomeFollower、campaign、becomeLeader）。省略了 PreVote、CheckQuorum、Leader 转移和成员变更。
- en: "Where the paper and etcd differ this follows the paper: a message that only raises the term leaves a follower's timer alone (etcd draws it anew), and a request of an earlier term is answered (etcd's MsgVote of an earlier term is not)."
  zh: 论文与 etcd 不同时，以论文为准：消息仅仅提高了任期时，Follower 的定时器不变（etcd 会重新选取超时时间）；任期更低的请求也会回复（etcd 不回复任期更低的 MsgVote）。
- en: "Follows `leaderId`, or nobody yet, in `term`: the current one or a later one. A vote of an earlier term is over with its term."
  zh: 进入任期 `term`（当前或更高的），跟随 `leaderId`，为 null 表示 Leader 未知。投票记录随旧任期一起作废。
- en: "Starts an election: a new term, the own vote, a new timeout in case nobody wins, and a request to everybody else."
  zh: 发起选举：进入新任期，投自己一票，重新设置超时以防无人当选，再向其他所有服务器请求投票。
- en: Where a log ends; both are 0 for an empty one.
  zh: 日志末尾的位置；日志为空时都是 0。
- en: "Whether a candidate's log is at least as up-to-date as one's own: the later last term wins, then the longer log (the paper's 5.4.1; isUpToDate in etcd's raft/log.go)."
  zh: Candidate 的日志是否至少和自己的一样新：最后一个条目任期较大的更新，任期相同则较长的更新（论文 5.4.1；etcd 的 raft/log.go 中的 isUpToDate）。
- en: How an election stands.
  zh: 选举目前的结果。
- en: "The answers in one election. Each server has one vote, and its first answer counts (etcd: tracker.RecordVote, quorum.VoteResult)."
  zh: 一次选举中的回复。每台服务器一票，以第一次回复为准（etcd：tracker.RecordVote、quorum.VoteResult）。
- en: What each server has answered so far.
  zh: 每台服务器目前的回复。
- en: Won with a majority of all servers, not of those that have answered; lost when no majority is possible any more.
  zh: 得到全体服务器（而不只是已回复的）过半数的选票就当选；已经不可能过半数，就落选。
- en: Stage 2. The timer that turns a server into a candidate if it has not heard from a leader for too long. When it goes off, `Raft.onTimer("election")` is called.
  zh: 阶段 2：选举定时器。服务器太久没有收到 Leader 的消息，就成为 Candidate。到期时调用 `Raft.onTimer("election")`。
- en: Starts the timer again. Setting a timer replaces a pending one with the same name.
  zh: 重置定时器。设置定时器会替换同名的、尚未到期的那个。
- en: 'Stage 2: this.#timers.set("election", …)'
  zh: 阶段 2：this.#timers.set("election", …)
- en: What a server does with each kind of message. Raft.onMessage has already compared the terms, so no message here has a later term than the server's own.
  zh: 服务器对每种消息的处理。Raft.onMessage 已经比较过任期，所以这里的消息任期都不会高于服务器自己的。
- en: Stage 1. Always answers with a RequestVoteResponse.
  zh: 阶段 1：总是回复 RequestVoteResponse。
- en: Stage 2. Counts the answer if it belongs to the current election.
  zh: 阶段 2：统计属于当前选举的回复。
- en: Stage 3. Always answers with an AppendEntriesResponse.
  zh: 阶段 3：总是回复 AppendEntriesResponse。
- en: Stage 1. The term and the vote. A server must still know both after a crash, because others rely on what it has told them.
  zh: 阶段 1：任期和投票记录。其他服务器会依据它们行动，所以崩溃之后必须仍然记得。
- en: A new server is in term 0 and has not voted. After a crash, there is something on the disk.
  zh: 新服务器的任期是 0，还没有投票。崩溃过的服务器，磁盘上已有内容。
- en: Changes both, and returns only when a crash can no longer undo the change.
  zh: 同时修改两者，确保崩溃也不会丢失之后才返回。
- en: Given. An election only needs to know where the log ends. The log is on disk under the key "log". How entries get there is the subject of the next lab.
  zh: 已给出：日志，只包含选举需要的部分，即末尾的位置。它以 key“log”保存在磁盘上；怎样写入条目是下一个实验的内容。
- en: The index of the last entry; 0 if there is none.
  zh: 最后一个条目的索引；没有条目时为 0。
- en: The term of the last entry; 0 if there is none.
  zh: 最后一个条目的任期；没有条目时为 0。
- en: A Raft server. Methods that begin with "on" are called from outside, and run to their end at one moment. Nothing happens in between, except perhaps a crash.
  zh: 一台 Raft 服务器。以“on”开头的方法由外部调用，每次都一口气执行完，除了崩溃，中途不会发生别的事。
- en: "Stage 3: the heartbeat timer."
  zh: 阶段 3：心跳定时器。
- en: "Stage 1: what does every server do with a message from a later term, whatever its type?"
  zh: 阶段 1：收到任期更高的消息时，不论哪一种，每台服务器都要做什么？
- en: For an election, only the term of an AppendEntriesResponse matters.
  zh: 对选举来说，AppendEntriesResponse 里有用的只有任期。
- en: Stages 1 and 3. Follows `leaderId` in `term`. It is null if the leader is not known yet.
  zh: 阶段 1 和 3：进入任期 `term`，跟随 `leaderId`；为 null 表示 Leader 未知。
- en: Stage 2. Starts an election.
  zh: 阶段 2：发起选举。
- en: Stages 2 and 3.
  zh: 阶段 2 和 3。
- en: Sends a message to all other servers.
  zh: 发送给其他所有服务器。
- en: Where a log ends. Both numbers are 0 if the log is empty.
  zh: 日志末尾的位置；日志为空时都是 0。
- en: Stage 1. Whether a candidate's log is at least as up to date as the server's own.
  zh: 阶段 1：Candidate 的日志是否至少和自己的一样新。
- en: The result of an election so far.
  zh: 选举目前的结果。
- en: Stage 2. The answers in one election.
  zh: 阶段 2：一次选举中的回复。
- en: All servers in the cluster, including those that never answer.
  zh: 集群的全体服务器，包括从不回复的。
- en: The answer of each server so far. The trace shows it if the field keeps this name.
  zh: 每台服务器目前的回复。沿用这个名称，就能在轨迹里看到它。
- en: '"lost" as soon as a majority is no longer possible.'
  zh: 一旦不可能再过半数，结果就是“lost”。
