alone-for-ever:
  killed-by: campaign.alone
  mistake:
    en: The tally is checked only when a response arrives, so a single-server cluster never elects a leader.
    zh: 只在收到回复时计票，单节点集群永远选不出 Leader。
  changes:
    - file: raft.ts
      from: |2
            // Stage 5: in a single-server cluster, that vote is already a majority.
            if (this.votes.result() === "won") return this.becomeLeader();
      to: ""

answers-then-saves:
  killed-by: vote.sync-first
  mistake:
    en: The response is sent before the vote is saved, so a crash in between allows a second vote.
    zh: 先回复再保存投票记录，两步之间崩溃就可能再投一票。
  changes:
    - file: handlers.ts
      from: |2
            isUpToDate({ lastTerm: request.lastLogTerm, lastIndex: request.lastLogIndex }, raft.log);
      to: |2
            isUpToDate({ lastTerm: request.lastLogTerm, lastIndex: request.lastLogIndex }, raft.log);
          raft.send(from, { type: "RequestVoteResponse", term: currentTerm, voteGranted });
    - file: handlers.ts
      from: |2
          }
          raft.send(from, { type: "RequestVoteResponse", term: currentTerm, voteGranted });
      to: |2
          }

asks-then-saves:
  killed-by: campaign.own-vote-first
  mistake:
    en: A candidate requests votes before saving its own, so after a crash it can vote again in that term.
    zh: Candidate 先拉票再保存自己的一票，崩溃后可能在该任期再次投票。
  changes:
    - file: raft.ts
      from: this.hardState.save(this.hardState.currentTerm + 1, this.name);
      to: const term = this.hardState.currentTerm + 1;
    - file: raft.ts
      from: |2
            // Stage 5: in a single-server cluster, that vote is already a majority.
            if (this.votes.result() === "won") return this.becomeLeader();
      to: ""
    - file: raft.ts
      from: |2
              type: "RequestVote",
              term: this.hardState.currentTerm,
      to: |2
              type: "RequestVote",
              term,
    - file: raft.ts
      from: |2
              lastLogTerm: lastTerm,
            });
      to: |2
              lastLogTerm: lastTerm,
            });
            this.hardState.save(term, this.name);
            if (this.votes.result() === "won") this.becomeLeader();

candidate-forgets-own-vote:
  killed-by: campaign.keeps-own-vote
  mistake:
    en: A candidate that steps down within its term clears its vote, so it can vote twice.
    zh: Candidate 在同一任期变回 Follower 时清空了投票记录，可能投两票。
  changes:
    - file: raft.ts
      from: |2
            if (term > this.hardState.currentTerm) this.hardState.save(term, null);
      to: |2
            if (term > this.hardState.currentTerm || this.role === "candidate")
              this.hardState.save(term, null);

candidate-of-two-terms:
  killed-by: vote.any-message
  mistake:
    en: A candidate adopts a later term without becoming a follower.
    zh: Candidate 进入更高的任期后，没有变回 Follower。
  changes:
    - file: raft.ts
      from: this.role = "follower";
      to: if (this.role === "leader" || leaderId !== null) this.role = "follower";

candidate-to-the-end:
  killed-by: follow.candidate-gives-up
  mistake:
    en: A candidate ignores the leader of its own term, and starts another election.
    zh: Candidate 不理会本任期的 Leader，继续发起选举。
  changes:
    - file: handlers.ts
      from: if (request.term < currentTerm) {
      to: if (request.term < currentTerm || raft.role === "candidate") {

counts-answers:
  killed-by: campaign.refusals
  mistake:
    en: Refusals are counted as votes, so a rejected candidate can win.
    zh: 拒绝也被算作选票，被多数拒绝的 Candidate 也能当选。
  changes:
    - file: votes.ts
      from: const granted = this.#servers.filter((server) => this.votes.get(server) === true).length;
      to: const granted = this.#servers.filter((server) => this.votes.has(server)).length;

counts-duplicates:
  killed-by: campaign.duplicates
  mistake:
    en: Messages are counted instead of servers, so a duplicated vote counts twice.
    zh: 按消息而不是按服务器计票，重复的选票算了两次。
  changes:
    - file: votes.ts
      from: |2
          readonly votes = new Map<string, boolean>();
      to: |2
          readonly votes = new Map<string, boolean>();
          #granted = 0;
          #refused = 0;
    - file: votes.ts
      from: |2
            if (!this.votes.has(server)) this.votes.set(server, granted);
      to: |2
            this.votes.set(server, granted);
            if (granted) this.#granted++;
            else this.#refused++;
    - file: votes.ts
      from: |2
            const granted = this.#servers.filter((server) => this.votes.get(server) === true).length;
            const missing = this.#servers.filter((server) => !this.votes.has(server)).length;
            if (granted >= quorum) return "won";
            return granted + missing < quorum ? "lost" : "pending";
      to: |2
            if (this.#granted >= quorum) return "won";
            return this.#refused >= quorum ? "lost" : "pending";

counts-late-answers:
  killed-by: campaign.late-answers
  mistake:
    en: Late votes from an earlier term are counted.
    zh: 计入了旧任期迟到的选票。
  changes:
    - file: handlers.ts
      from: if (raft.role !== "candidate" || response.term !== raft.hardState.currentTerm) return;
      to: if (raft.role !== "candidate") return;

deposes-itself:
  killed-by: lead.heartbeats
  mistake:
    en: A leader leaves its election timer running, and starts an election against itself.
    zh: Leader 没有停掉选举定时器，又发起了选举。
  changes:
    - file: raft.ts
      from: |2
            // Stage 6: a leader must not start an election against itself.
            this.electionTimer.stop();
      to: ""

drawn-once:
  killed-by: campaign.again
  mistake:
    en: Each server picks its random timeout only once, so a split vote can repeat forever.
    zh: 随机超时只选取一次，选票可能一直被瓜分。
  changes:
    - file: election_timer.ts
      from: |2
          readonly #random: Random;
          readonly #electionTimeout: number;
      to: |2
          readonly #timeout: number;
    - file: election_timer.ts
      from: |2
            this.#random = random;
            this.#electionTimeout = electionTimeout;
      to: |2
            this.#timeout = electionTimeout + random.int(0, electionTimeout - 1);
    - file: election_timer.ts
      from: |2
            this.#timers.set(
              "election",
              this.#electionTimeout + this.#random.int(0, this.#electionTimeout - 1),
            );
      to: |2
            this.#timers.set("election", this.#timeout);

first-heartbeat-later:
  killed-by: lead.at-once
  mistake:
    en: A new leader waits one interval before its first heartbeat, so others may time out first.
    zh: 新 Leader 等一个间隔才发第一次心跳，其他服务器可能先超时。
  changes:
    - file: raft.ts
      from: |2
            // Stage 6: the first heartbeat goes out now, before another server's timer fires.
            this.sendHeartbeats();
      to: |2
            this.capabilities.timers.set("heartbeat", this.config.heartbeatInterval);

fixed-timeout:
  killed-by: campaign.again
  mistake:
    en: The timeout is not random, so servers become candidates together and keep splitting the vote.
    zh: 超时不是随机的，各服务器同时竞选，反复瓜分选票。
  changes:
    - file: election_timer.ts
      from: |2
            this.#timers.set(
              "election",
              this.#electionTimeout + this.#random.int(0, this.#electionTimeout - 1),
            );
      to: |2
            this.#timers.set("election", 1.5 * this.#electionTimeout);

following-frees-the-vote:
  killed-by: campaign.keeps-own-vote
  mistake:
    en: Following a leader clears the vote even within the same term, which allows a second vote.
    zh: 跟随 Leader 时，即使任期没变也清空了投票记录，可能再投一票。
  changes:
    - file: raft.ts
      from: if (term > this.hardState.currentTerm) this.hardState.save(term, null);
      to: this.hardState.save(term, null);

forgets-after-crash:
  killed-by: vote.survives-crash
  mistake:
    en: The term and vote are not read back from disk, so a restarted server can vote twice.
    zh: 没有从磁盘读回任期和投票记录，重启后可能再投一票。
  changes:
    - file: hard_state.ts
      from: 'this.#state = (disk.read("hardState") ?? { currentTerm: 0, votedFor: null }) as HardState;'
      to: "this.#state = { currentTerm: 0, votedFor: null };"

grant-does-not-reset:
  killed-by: timer.grant
  mistake:
    en: Granting a vote does not reset the timer, so the server competes with the candidate it voted for.
    zh: 投票后没有重置定时器，会与刚支持的 Candidate 竞争。
  changes:
    - file: handlers.ts
      from: |2
            // Stage 7: the candidate may be about to win, so this server postpones its own election.
            raft.electionTimer.reset();
      to: ""

half-is-enough:
  killed-by: campaign.even
  mistake:
    en: Exactly half of the servers counts as a majority, so both sides of a partition can elect a leader.
    zh: 恰好半数也算多数，分区的两侧都能选出 Leader。
  changes:
    - file: votes.ts
      from: const quorum = Math.floor(this.#servers.length / 2) + 1;
      to: const quorum = this.#servers.length / 2;

heartbeat-ignored:
  killed-by: follow.heartbeat
  mistake:
    en: Heartbeats do not reset the election timer, so followers challenge a healthy leader.
    zh: 心跳没有重置选举定时器，Leader 正常时也会发起选举。
  changes:
    - file: handlers.ts
      from: |2
          raft.becomeFollower(request.term, request.leaderId);
          raft.electionTimer.reset();
      to: |2
          raft.becomeFollower(request.term, request.leaderId);

heartbeats-after-all:
  killed-by: lead.steps-down
  mistake:
    en: A leader keeps sending heartbeats after stepping down.
    zh: Leader 退位后仍在发送心跳。
  changes:
    - file: raft.ts
      from: |2
              this.capabilities.timers.cancel("heartbeat");
      to: ""

keeps-old-votes:
  killed-by: campaign.late-answers
  mistake:
    en: Votes from the previous election carry over into the next.
    zh: 上一次选举的选票被沿用到了下一次。
  changes:
    - file: raft.ts
      from: |2
            // Stage 5: each election has its own tally, so that earlier votes do not count.
            this.votes = new Votes(this.config.servers);
      to: ""

last-term-only:
  killed-by: vote.log-length
  mistake:
    en: Only the last terms are compared, so a server with a shorter log can win and overwrite entries.
    zh: 只比较末尾的任期，日志较短的服务器也能当选并覆盖条目。
  changes:
    - file: up_to_date.ts
      from: |2
          if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
          return candidate.lastIndex >= own.lastIndex;
      to: |2
          return candidate.lastTerm >= own.lastTerm;

leads-on:
  killed-by: lead.steps-down
  mistake:
    en: A leader adopts a later term without stepping down.
    zh: Leader 进入更高的任期后没有退位。
  changes:
    - file: raft.ts
      from: |2
            // Stage 8: a leader's election timer is stopped, so a leader that steps down has to restart it.
            // In the other roles, the timer is already running.
            if (this.role === "leader") {
              this.capabilities.timers.cancel("heartbeat");
              this.electionTimer.reset();
            }
            this.role = "follower";
      to: |2
            if (this.role !== "leader") this.role = "follower";

log-must-be-newer:
  killed-by: vote.granted
  mistake:
    en: A vote requires a strictly newer log, so servers with equal logs never elect anyone.
    zh: 只给日志比自己新的 Candidate 投票，日志相同时永远选不出 Leader。
  changes:
    - file: up_to_date.ts
      from: return candidate.lastIndex >= own.lastIndex;
      to: return candidate.lastIndex > own.lastIndex;

longest-log-wins:
  killed-by: vote.log-term
  mistake:
    en: Only log lengths are compared, so a leader can lack committed entries.
    zh: 只比较日志长度，Leader 可能缺少已提交的条目。
  changes:
    - file: up_to_date.ts
      from: |2
          if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
      to: ""

lost-election-resets-timer:
  killed-by: campaign.refused
  mistake:
    en: A candidate that has lost resets its timer, which postpones its next election.
    zh: 落选的 Candidate 重置了定时器，推迟了自己的下一次选举。
  changes:
    - file: handlers.ts
      from: |2
            // Stage 7: the candidate may be about to win, so this server postpones its own election.
      to: ""
    - file: handlers.ts
      from: |2
          if (result === "lost") raft.becomeFollower(response.term, null);
      to: |2
          if (result === "lost") {
            raft.becomeFollower(response.term, null);
            raft.electionTimer.reset();
          }

lost-needs-majority:
  killed-by: campaign.lost
  mistake:
    en: Waits for a majority of refusals. With an even number of servers, half of them already make a win impossible.
    zh: 等到过半数拒绝才判定失败。服务器为偶数台时，一半拒绝就已经不可能当选。
  changes:
    - file: votes.ts
      from: 'return granted + missing < quorum ? "lost" : "pending";'
      to: 'return this.#servers.length - granted - missing >= quorum ? "lost" : "pending";'

majority-of-answers:
  killed-by: campaign.majority
  mistake:
    en: The majority is counted among the servers that responded, so a minority can elect a leader.
    zh: 只在已回复的服务器中计算多数，少数派也能选出 Leader。
  changes:
    - file: votes.ts
      from: |2
            const quorum = Math.floor(this.#servers.length / 2) + 1;
      to: ""
    - file: votes.ts
      from: |2
            const missing = this.#servers.filter((server) => !this.votes.has(server)).length;
            if (granted >= quorum) return "won";
            return granted + missing < quorum ? "lost" : "pending";
      to: |2
            if (this.votes.size > 1 || this.#servers.length === 1)
              return granted * 2 > this.votes.size ? "won" : "pending";
            return "pending";

nearly-alike:
  killed-by: campaign.again
  mistake:
    en: The random range is only a few milliseconds, so elections still collide.
    zh: 随机范围只有几毫秒，各服务器仍会同时发起选举。
  changes:
    - file: election_timer.ts
      from: |2
            this.#timers.set(
              "election",
              this.#electionTimeout + this.#random.int(0, this.#electionTimeout - 1),
            );
      to: |2
            this.#timers.set("election", this.#electionTimeout + this.#random.int(0, 20));

never-synced:
  killed-by: vote.survives-crash
  mistake:
    en: The vote is written but not synced, so a crash loses it and the server can vote twice.
    zh: 投票记录没有 sync，崩溃后丢失，可能再投一票。
  changes:
    - file: hard_state.ts
      from: |2
            this.#disk.sync();
      to: ""

obeys-stale-leaders:
  killed-by: follow.stale-leader
  mistake:
    en: The server follows a leader from an earlier term.
    zh: 服务器跟随了旧任期的 Leader。
  changes:
    - file: handlers.ts
      from: |2
          if (request.term < currentTerm) {
            raft.send(from, { type: "AppendEntriesResponse", term: currentTerm, success: false });
            return;
          }
      to: ""

one-heartbeat:
  killed-by: lead.heartbeats
  mistake:
    en: The leader sends only one heartbeat, so its followers time out.
    zh: Leader 只发了一次心跳，Follower 随后就会超时。
  changes:
    - file: raft.ts
      from: |2
            this.capabilities.timers.set("heartbeat", this.config.heartbeatInterval);
      to: ""

refusal-resets:
  killed-by: timer.refusal
  mistake:
    en: Refused requests reset the timer too, so a server that cannot win keeps all the others from starting an election.
    zh: 拒绝请求时也重置了定时器，不可能当选的服务器会让其他服务器都无法发起选举。
  changes:
    - file: handlers.ts
      from: |2
            // Stage 7: the candidate may be about to win, so this server postpones its own election.
            raft.electionTimer.reset();
      to: ""
    - file: handlers.ts
      from: |2
          raft.send(from, { type: "RequestVoteResponse", term: currentTerm, voteGranted });
      to: |2
          raft.electionTimer.reset();
          raft.send(from, { type: "RequestVoteResponse", term: currentTerm, voteGranted });

refused-never-stands:
  killed-by: campaign.refused
  mistake:
    en: A candidate that loses stops its timer, so it never tries again.
    zh: 落选的 Candidate 停掉了定时器，不会再次竞选。
  changes:
    - file: handlers.ts
      from: |2
          if (result === "won") raft.becomeLeader();
      to: |2
          if (result === "won") raft.becomeLeader();
          if (result === "pending") return;
          raft.electionTimer.stop();

refused-stands-at-once:
  killed-by: campaign.refused
  mistake:
    en: A candidate that loses retries immediately, so its term races ahead and nobody else can win.
    zh: 落选后立即再次竞选，任期不断领先，别人无法当选。
  changes:
    - file: handlers.ts
      from: if (result === "lost") raft.becomeFollower(response.term, null);
      to: if (result === "lost") raft.campaign();

refuses-the-second-time:
  killed-by: vote.asked-again
  mistake:
    en: A repeated request from the candidate that already has the vote is refused.
    zh: 已得到这一票的 Candidate 再次请求时被拒绝了。
  changes:
    - file: handlers.ts
      from: (votedFor === null || votedFor === request.candidateId) &&
      to: votedFor === null &&

repeat-grant-does-not-reset-timer:
  killed-by: timer.grant-again
  mistake:
    en: Granting a repeated request does not reset the election timer.
    zh: 再次同意同一个请求时，没有重置选举定时器。
  changes:
    - file: handlers.ts
      from: if (voteGranted) {
      to: if (voteGranted && votedFor === null) {

same-term-again:
  killed-by: campaign.requests
  mistake:
    en: A candidate does not increment its term.
    zh: 发起选举时没有把任期加一。
  changes:
    - file: raft.ts
      from: this.hardState.save(this.hardState.currentTerm + 1, this.name);
      to: this.hardState.save(Math.max(1, this.hardState.currentTerm), this.name);

short-timeout:
  killed-by: campaign.timeout
  mistake:
    en: The random timeout starts at zero, so it can expire between two heartbeats.
    zh: 随机超时从 0 开始选取，可能在两次心跳之间就到期。
  changes:
    - file: election_timer.ts
      from: |2
            this.#timers.set(
              "election",
              this.#electionTimeout + this.#random.int(0, this.#electionTimeout - 1),
            );
      to: |2
            this.#timers.set("election", this.#random.int(0, this.#electionTimeout - 1));

skips-those-who-refused:
  killed-by: lead.heartbeats
  mistake:
    en: A leader sends no heartbeats to the servers that refused it, so they start needless elections.
    zh: Leader 不给拒绝过它的服务器发送心跳，这些服务器于是发起多余的选举。
  changes:
    - file: raft.ts
      from: if (server !== this.name) this.send(server, message);
      to: if (server !== this.name && this.votes.votes.get(server) !== false) this.send(server, message);

stale-leader-resets:
  killed-by: follow.stale-leader
  mistake:
    en: Stale heartbeats reset the election timer, so an old leader can block a new election.
    zh: 过时的心跳也重置了定时器，旧 Leader 会阻止新的选举。
  changes:
    - file: handlers.ts
      from: |2
          const { currentTerm } = raft.hardState;
      to: |2
          const { currentTerm } = raft.hardState;
          raft.electionTimer.reset();
    - file: handlers.ts
      from: |2
          raft.becomeFollower(request.term, request.leaderId);
          raft.electionTimer.reset();
      to: |2
          raft.becomeFollower(request.term, request.leaderId);

steps-down-for-good:
  killed-by: lead.steps-down
  mistake:
    en: A leader that steps down does not restart its election timer, so it never starts another election.
    zh: Leader 退位后没有设置选举定时器，再也不会竞选。
  changes:
    - file: raft.ts
      from: |2
              this.electionTimer.reset();
      to: ""

term-and-length:
  killed-by: vote.log-term
  mistake:
    en: A candidate's log must have both a later last term and more entries, so a newer but shorter log is refused.
    zh: 要求日志的任期和长度都不落后，较新但较短的日志会被拒绝。
  changes:
    - file: up_to_date.ts
      from: |2
          if (candidate.lastTerm !== own.lastTerm) return candidate.lastTerm > own.lastTerm;
          return candidate.lastIndex >= own.lastIndex;
      to: |2
          return candidate.lastTerm >= own.lastTerm && candidate.lastIndex >= own.lastIndex;

term-not-saved:
  killed-by: vote.survives-crash
  mistake:
    en: A new term is saved only along with a vote, so a crash can lose it.
    zh: 只在投票时才保存任期，崩溃后可能丢失新任期。
  changes:
    - file: hard_state.ts
      from: |2
            this.#state = { currentTerm, votedFor };
      to: |2
            this.#state = { currentTerm, votedFor };
            if (votedFor === null) return;

term-of-answers-ignored:
  killed-by: vote.any-message
  mistake:
    en: Only the terms of requests are checked, so a response from a later term is ignored.
    zh: 只检查请求的任期，更高任期的回复被忽略了。
  changes:
    - file: raft.ts
      from: |2
            if (message.term > this.hardState.currentTerm) this.becomeFollower(message.term, null);
      to: |2
            if (message.term > this.hardState.currentTerm && !message.type.endsWith("Response"))
              this.becomeFollower(message.term, null);

tries-once:
  killed-by: campaign.again
  mistake:
    en: A candidate sets no timer, so it waits forever after a split vote.
    zh: Candidate 没有设置定时器，选票被瓜分后会永远等下去。
  changes:
    - file: raft.ts
      from: |2
            this.hardState.save(this.hardState.currentTerm + 1, this.name);
            this.electionTimer.reset();
      to: |2
            this.hardState.save(this.hardState.currentTerm + 1, this.name);

vote-for-life:
  killed-by: vote.later-term
  mistake:
    en: The vote is not cleared in a new term.
    zh: 进入新任期时没有清空投票记录。
  changes:
    - file: raft.ts
      from: if (term > this.hardState.currentTerm) this.hardState.save(term, null);
      to: if (term > this.hardState.currentTerm) this.hardState.save(term, this.hardState.votedFor);

votes-for-everybody:
  killed-by: vote.one-a-term
  mistake:
    en: The server votes for every candidate in a term, so two can win.
    zh: 同一任期里给每个 Candidate 都投票，可能有两个当选。
  changes:
    - file: handlers.ts
      from: |2
            (votedFor === null || votedFor === request.candidateId) &&
      to: ""

votes-in-earlier-terms:
  killed-by: vote.earlier-term
  mistake:
    en: The request's term is not checked, so a stale candidate gets a vote.
    zh: 没有检查请求的任期，旧任期的 Candidate 也得到了选票。
  changes:
    - file: handlers.ts
      from: |2
            request.term === currentTerm &&
            (votedFor === null || votedFor === request.candidateId) &&
      to: |2
            (votedFor === null || votedFor === request.candidateId || request.term < currentTerm) &&
