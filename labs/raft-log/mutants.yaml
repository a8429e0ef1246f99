acknowledges-before-sync:
  killed-by: follower.durable
  mistake:
    en: The follower acknowledges entries before syncing them, so a crash can lose a copy that the leader counted.
    zh: Follower 在落盘之前就确认条目，一旦崩溃，Leader 已计入的副本就会丢失。
  changes:
    - file: follower.ts
      from: |2
          if (entries.length > 0) log.sync();
      to: ""

alone-never-commits:
  killed-by: leader.alone
  mistake:
    en: The leader checks for a majority only when a response arrives, so a single-server cluster never commits.
    zh: Leader 只在收到响应时检查多数派，所以单节点集群永远无法提交。
  changes:
    - file: leader.ts
      from: |2
          // In a single-server cluster, the leader's own copy is already a majority.
          maybeCommit(server);
      to: ""

answers-before-commit:
  killed-by: leader.not-alone
  mistake:
    en: The leader responds to the client before the entry commits, so an acknowledged write can be lost.
    zh: 条目还没提交，Leader 就回复了客户端，已确认的写入可能丢失。
  changes:
    - file: leader.ts
      from: |2
          server.log.append([{ index, term: server.hardState.currentTerm, command }]);
      to: |2
          const entry = { index, term: server.hardState.currentTerm, command };
          server.log.append([entry]);
    - file: leader.ts
      from: |2
          // In a larger cluster, the entry needs copies on the followers.
      to: ""
    - file: leader.ts
      from: |2
          server.broadcastAppend();
      to: |2
          server.broadcastAppend();
          server.answer(entry, "");

answers-everything:
  killed-by: leader.resends
  mistake:
    en: The leader replies to every response, even from an up-to-date follower, so the messages never stop.
    zh: Follower 已经追平，Leader 仍对每个响应再发消息，双方会无休止地互发。
  changes:
    - file: leader.ts
      from: |2
          if (progress.matchIndex < server.log.lastIndex || progress.state === "probe")
            sendAppend(server, from, { evenEmpty: true });
      to: |2
          sendAppend(server, from, { evenEmpty: true });

answers-nobody:
  killed-by: apply.answers
  mistake:
    en: Entries are applied, but clients never get a response.
    zh: 应用了条目，却没有回复客户端。
  changes:
    - file: apply.ts
      from: server.answer(entry, server.machine.apply(entry));
      to: server.machine.apply(entry);

append-replaces:
  killed-by: kv.operations
  mistake:
    en: append overwrites the value, as put does.
    zh: append 像 put 一样覆盖了原值。
  changes:
    - file: kv.ts
      from: if (operation.op === "append") this.#values.set(operation.key, before + operation.value);
      to: if (operation.op === "append") this.#values.set(operation.key, operation.value);

appends-without-looking:
  killed-by: log.gap
  mistake:
    en: The follower appends entries without checking prev, so logs can differ in the middle.
    zh: Follower 不检查 prev 就追加条目，各份日志的中间部分可能不一致。
  changes:
    - file: log.ts
      from: if (!this.#matches(prev)) return undefined;
      to: if (this.term(prev.index) === undefined) return undefined;

applies-again-after-restart:
  killed-by: snapshot.recovers
  mistake:
    en: After a restart, entries that the snapshot already covers are applied again.
    zh: 重启后，快照已包含的条目又被应用了一遍。
  changes:
    - file: snapshot.ts
      from: server.lastApplied = snapshot.lastIncludedIndex;
      to: server.lastApplied = server.log.firstIndex - 1;

applies-all-it-has:
  killed-by: apply.in-order
  mistake:
    en: The server applies uncommitted entries.
    zh: 服务器应用了尚未提交的条目。
  changes:
    - file: apply.ts
      from: for (const entry of server.log.slice(server.lastApplied + 1, server.commitIndex)) {
      to: for (const entry of server.log.slice(server.lastApplied + 1, server.log.lastIndex)) {

applies-the-newest:
  killed-by: apply.in-order
  mistake:
    en: Only the newest committed entry is applied, and earlier ones are skipped.
    zh: 只应用最新提交的条目，漏掉了之前的条目。
  changes:
    - file: apply.ts
      from: |2
          for (const entry of server.log.slice(server.lastApplied + 1, server.commitIndex)) {
      to: |2
          for (const entry of server.log.slice(
            Math.max(server.lastApplied + 1, server.commitIndex),
            server.commitIndex,
          )) {

backs-up-below-match:
  killed-by: progress.backs-up
  mistake:
    en: A hint can lower nextIndex to an entry that the follower has already acknowledged.
    zh: nextIndex 按提示回退时，退到了 Follower 已确认的条目。
  changes:
    - file: progress.ts
      from: this.nextIndex = Math.max(Math.min(rejected, hint + 1), this.matchIndex + 1);
      to: this.nextIndex = Math.max(Math.min(rejected, hint + 1), 1);

backs-up-by-hint-only:
  killed-by: leader.finds
  mistake:
    en: The leader uses conflictIndex without checking its own terms, so repair can take one round trip per entry.
    zh: Leader 直接使用 conflictIndex，不对照自己的任期，修复日志时每个条目都要一次往返。
  changes:
    - file: leader.ts
      from: "{ prevLogIndex, conflictIndex, conflictTerm = 0 }: AppendEntriesResponse,"
      to: "{ prevLogIndex, conflictIndex }: AppendEntriesResponse,"
    - file: leader.ts
      from: |2
          const hint =
            conflictTerm > 0
              ? server.log.findConflictByTerm({ index: conflictIndex, term: conflictTerm }).index
              : conflictIndex;
          if (!progress.maybeDecrTo(prevLogIndex, hint)) return;
      to: |2
          if (!progress.maybeDecrTo(prevLogIndex, conflictIndex)) return;

backs-up-one-short:
  killed-by: progress.backs-up
  mistake:
    en: nextIndex is set to the hint instead of the index after it.
    zh: nextIndex 被设成了 hint，而不是 hint 的下一个索引。
  changes:
    - file: progress.ts
      from: this.nextIndex = Math.max(Math.min(rejected, hint + 1), this.matchIndex + 1);
      to: this.nextIndex = Math.max(Math.min(rejected, hint), this.matchIndex + 1);

believes-old-rejections:
  killed-by: progress.backs-up
  mistake:
    en: Stale rejections are not ignored, so the leader searches again for a match it already found.
    zh: 没有忽略过时的拒绝，Leader 会重新查找已经找到的一致位置。
  changes:
    - file: progress.ts
      from: |2
              // The rejection is stale if the follower has confirmed that index in the meantime.
              if (rejected <= this.matchIndex) return false;
      to: ""
    - file: progress.ts
      from: |2
              // The current probe has the prevLogIndex `nextIndex - 1`. A rejection of any other index
              // belongs to an earlier message.
              if (rejected !== this.nextIndex - 1) return false;
      to: ""

commit-goes-back:
  killed-by: follower.commits
  mistake:
    en: A stale message lowers commitIndex.
    zh: 过时的消息使 commitIndex 减小。
  changes:
    - file: follower.ts
      from: server.commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, matchIndex));
      to: server.commitIndex = Math.min(leaderCommit, matchIndex);

commit-not-told:
  killed-by: leader.commits
  mistake:
    en: The leader does not announce a commit, so followers learn of it only with the next heartbeat or command.
    zh: Leader 提交后没有通知 Follower，它们要等下一次心跳或命令才知道。
  changes:
    - file: leader.ts
      from: |2
          // Send a new commit index to all followers. If it has not changed, this follower may still need
          // it for the entries that it has just received.
          if (maybeCommit(server)) server.broadcastAppend();
          else if (progress.canBumpCommit(server.commitIndex))
            sendAppend(server, from, { evenEmpty: true });
      to: |2
          maybeCommit(server);

commits-as-told:
  killed-by: follower.commits
  mistake:
    en: The follower copies leaderCommit even when it is past the end of its log.
    zh: 即使 leaderCommit 超出了日志末尾，Follower 也直接采用。
  changes:
    - file: follower.ts
      from: |2
          // Stage 3: commit only up to the last entry of this message. Any entries after it have not been
          // checked, and may be left over from an earlier leader.
          server.commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, matchIndex));
      to: |2
          server.commitIndex = Math.max(server.commitIndex, leaderCommit);

commits-unvouched:
  killed-by: follower.unvouched
  mistake:
    en: The follower caps leaderCommit at the end of its log instead of at the message's last entry, so it can commit an old leader's entries.
    zh: Follower 以日志末尾而非消息末尾限制 leaderCommit，可能提交旧 Leader 留下的条目。
  changes:
    - file: follower.ts
      from: |2
          // Stage 3: commit only up to the last entry of this message. Any entries after it have not been
          // checked, and may be left over from an earlier leader.
          server.commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, matchIndex));
      to: |2
          server.commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, log.lastIndex));

compacts-everything:
  killed-by: snapshot.takes
  mistake:
    en: Compaction ignores catchUpEntries, so even a slightly lagging follower needs a full snapshot.
    zh: 压缩时没有保留 catchUpEntries 个条目，Follower 稍有落后就需要整份快照。
  changes:
    - file: snapshot.ts
      from: log.compact(lastApplied - replication.catchUpEntries);
      to: log.compact(lastApplied);

conflict-kept:
  killed-by: log.conflict
  mistake:
    en: The follower keeps a conflicting entry and appends the rest after it.
    zh: Follower 保留了冲突的条目，并在其后继续追加。
  changes:
    - file: log.ts
      from: |2
            const first = entries.findIndex((entry) => !this.#matches(entry));
            const fresh = first === -1 ? undefined : entries[first];
            if (fresh !== undefined) {
              this.truncate(fresh.index);
              this.append(entries.slice(first));
            }
      to: |2
            this.append(entries.filter((entry) => entry.index > this.lastIndex));

counts-itself-unsynced:
  killed-by: leader.alone-durable
  mistake:
    en: The leader counts its own copy before syncing it, so a crash can leave a committed entry without a majority.
    zh: Leader 在落盘前就计入自己的副本，崩溃后已提交条目的副本可能不足多数。
  changes:
    - file: leader.ts
      from: |2
          server.log.sync();
      to: ""

counts-older-terms:
  killed-by: commit.moves
  mistake:
    en: The leader commits entries from earlier terms by counting copies, but a later leader can still replace them (Figure 8).
    zh: Leader 按副本数提交旧任期的条目，但之后的 Leader 仍可能覆盖它们（图 8）。
  changes:
    - file: commit.ts
      from: |2
          if (index <= server.commitIndex || server.log.term(index) !== server.hardState.currentTerm)
            return false;
      to: |2
          if (index <= server.commitIndex) return false;

empty-skipped:
  killed-by: apply.answers
  mistake:
    en: Entries with a null command are skipped, so lastApplied does not advance past them.
    zh: 跳过了命令为 null 的条目，lastApplied 没有随之推进。
  changes:
    - file: apply.ts
      from: |2
          for (const entry of server.log.slice(server.lastApplied + 1, server.commitIndex)) {
      to: |2
          for (const entry of server.log.slice(server.lastApplied + 1, server.commitIndex)) {
            if (entry.command === null) continue;

forgets-the-snapshot:
  killed-by: snapshot.recovers
  mistake:
    en: After a restart, the snapshot's index is restored but its data is not, so the state machine is empty.
    zh: 重启后只恢复了快照的索引，没有恢复数据，状态机是空的。
  changes:
    - file: snapshot.ts
      from: |2
          server.machine.restore(snapshot.data);
      to: ""

forgets-under-way:
  killed-by: progress.matches
  mistake:
    en: An acknowledgment lowers nextIndex, so in-flight entries are sent twice.
    zh: 收到确认时调低了 nextIndex，导致在途的条目被重发。
  changes:
    - file: progress.ts
      from: this.nextIndex = Math.max(this.nextIndex, index + 1);
      to: this.nextIndex = index + 1;

half-is-enough:
  killed-by: commit.majority
  mistake:
    en: Exactly half of the servers counts as a majority, so two out of four can commit.
    zh: 把恰好半数当成了多数派，四台中的两台就能提交。
  changes:
    - file: commit.ts
      from: |2
          // In descending order, the servers up to the middle one are a majority. For example, with [9, 7,
          // 5, 2, 2], three of five servers have reached index 5.
          return sorted[Math.floor(sorted.length / 2)] ?? Infinity;
      to: |2
          return sorted[Math.ceil(sorted.length / 2) - 1] ?? Infinity;

hint-beyond-prev:
  killed-by: follower.rejects
  mistake:
    en: The follower searches for a hint from the end of its log, even when that is past prevLogIndex.
    zh: Follower 总是从日志末尾开始找提示位置，即使那里已超过 prevLogIndex。
  changes:
    - file: follower.ts
      from: |2
            const hint = log.findConflictByTerm({
              index: Math.min(prevLogIndex, log.lastIndex),
              term: prevLogTerm,
            });
      to: |2
            const hint = log.findConflictByTerm({ index: log.lastIndex, term: prevLogTerm });

hint-finds-nothing:
  killed-by: log.hint
  mistake:
    en: findConflictByTerm looks for an equal term only, and falls back to the start of the log if there is none.
    zh: findConflictByTerm 只找任期相等的条目，找不到就退回日志开头。
  changes:
    - file: log.ts
      from: if (term <= place.term) return { index, term };
      to: if (term === place.term) return { index, term };

hint-one-short:
  killed-by: log.hint
  mistake:
    en: The hint is one entry too high, so the leader's next attempt is rejected too.
    zh: 提示的索引大了 1，Leader 的下一次尝试仍会被拒绝。
  changes:
    - file: log.ts
      from: if (term <= place.term) return { index, term };
      to: if (term < place.term) return { index, term };

hint-past-the-end:
  killed-by: follower.rejects
  mistake:
    en: The search for a hint starts at prevLogIndex, even if that is past the end of the follower's log.
    zh: 即使 prevLogIndex 超出了 Follower 日志的末尾，也从它开始查找提示。
  changes:
    - file: follower.ts
      from: Math.min(prevLogIndex, log.lastIndex)
      to: prevLogIndex

hints-at-its-end:
  killed-by: follower.skips
  mistake:
    en: The follower's hint does not skip terms that cannot match, so repair takes one round trip per entry.
    zh: Follower 的提示没有跳过不可能一致的任期，每个条目都要一次往返。
  changes:
    - file: follower.ts
      from: |2
            // Stage 4: this log lacks the entry before the new ones, so the rejection tells the leader the
            // last position where the two logs could still match.
            const hint = log.findConflictByTerm({
              index: Math.min(prevLogIndex, log.lastIndex),
              term: prevLogTerm,
            });
      to: |2
            const conflictIndex = Math.min(prevLogIndex, log.lastIndex);
    - file: follower.ts
      from: |2
              conflictIndex: hint.index,
              conflictTerm: hint.term,
      to: |2
              conflictIndex,
              conflictTerm: log.term(conflictIndex) ?? 0,

ignores-no-news:
  killed-by: leader.resends
  mistake:
    en: The leader ignores responses that show no progress, so lost entries are not resent until the next command.
    zh: Leader 忽略没有进展的响应，丢失的条目要等下一个命令才会重发。
  changes:
    - file: leader.ts
      from: |2
          if (!news && !(progress.state === "probe" && matchIndex === progress.matchIndex))
            return alive(server, from, progress);
      to: |2
          if (!news && !(progress.state === "probe" && matchIndex === progress.matchIndex)) return;
    - file: leader.ts
      from: |
        
        /**
         * Handles a response that reports no progress, such as the response to a heartbeat. The follower is
         * reachable, so if it is still behind, a message may have been lost. The leader ends the pause and
         * sends again.
         *
         * This also retries a lost snapshot. etcd learns of that loss from its transport (ReportSnapshot).
         */
        function alive(server: Server, from: string, progress: Progress): void {
          progress.paused = false;
          if (progress.state === "snapshot") {
            progress.pendingSnapshot = 0;
            progress.becomeProbe();
          }
          if (progress.matchIndex < server.log.lastIndex || progress.state === "probe")
            sendAppend(server, from, { evenEmpty: true });
        }
      to: ""

installs-and-applies:
  killed-by: snapshot.installs
  mistake:
    en: Installing a snapshot does not update lastApplied.
    zh: 安装快照时没有更新 lastApplied。
  changes:
    - file: snapshot.ts
      from: |2
              server.lastApplied = index;
      to: ""

installs-into-old-log:
  killed-by: snapshot.installs
  mistake:
    en: Installing a snapshot does not reset the log, so later entries cannot be appended.
    zh: 安装快照时没有重置日志，后续条目无法追加。
  changes:
    - file: snapshot.ts
      from: |2
              log.restore(index, term);
      to: ""

installs-old-snapshot:
  killed-by: snapshot.stale
  mistake:
    en: The follower installs a stale snapshot, which rolls back its state machine.
    zh: Follower 安装了过时的快照，导致状态机回退。
  changes:
    - file: snapshot.ts
      from: if (index > server.commitIndex) {
      to: if (index > 0) {

installs-unsynced:
  killed-by: snapshot.installs
  mistake:
    en: The follower acknowledges a snapshot before syncing it.
    zh: Follower 在快照落盘之前就发出了确认。
  changes:
    - file: snapshot.ts
      from: |2
              log.sync();
      to: ""

installs-without-restoring:
  killed-by: snapshot.conflict
  mistake:
    en: An installed snapshot never reaches the state machine, which then lacks the snapshot's entries.
    zh: 安装快照时没有恢复状态机，状态机因此缺少快照里的条目。
  changes:
    - file: snapshot.ts
      from: |2
              server.machine.restore(data);
      to: ""

leader-lowers-commit:
  killed-by: commit.moves
  mistake:
    en: maybeCommit lowers commitIndex if the majority's index is behind it.
    zh: 多数派的索引落后于 commitIndex 时，maybeCommit 把 commitIndex 调低了。
  changes:
    - file: commit.ts
      from: index <= server.commitIndex ||
      to: index === server.commitIndex ||

lost-snapshot-stays-pending:
  killed-by: snapshot.lost
  mistake:
    en: pendingSnapshot is not cleared before becomeProbe, so the leader assumes that a lost snapshot arrived.
    zh: 调用 becomeProbe 之前没有清除 pendingSnapshot，Leader 误以为丢失的快照已经送达。
  changes:
    - file: leader.ts
      from: |2
            progress.pendingSnapshot = 0;
      to: ""

match-goes-back:
  killed-by: progress.matches
  mistake:
    en: Every response overwrites matchIndex, so a delayed one lowers it.
    zh: 每个响应都会覆盖 matchIndex，迟到的响应会使它减小。
  changes:
    - file: progress.ts
      from: if (index <= this.matchIndex) return false;
      to: const news = index !== this.matchIndex;
    - file: progress.ts
      from: this.nextIndex = Math.max(this.nextIndex, index + 1);
      to: this.nextIndex = index + 1;
    - file: progress.ts
      from: |2
            this.paused = false;
            return true;
      to: |2
            this.paused = false;
            return news;

no-sessions:
  killed-by: kv.once
  mistake:
    en: A retried operation is executed again.
    zh: 重试的操作被再次执行。
  changes:
    - file: kv.ts
      from: |2
            // Stage 14: a retry gets the saved result. Saving only the last result is enough, because a
            // client sends a new operation only after it has received the previous result.
            if (session !== undefined && sequence <= session.sequence) return session.value;
      to: |2
            if (session !== undefined && sequence < session.sequence) return session.value;

no-snapshot-sent:
  killed-by: snapshot.sends
  mistake:
    en: The leader sends its remaining entries instead of a snapshot when the follower needs entries that have been compacted.
    zh: Follower 需要的条目已被压缩，Leader 却只发送剩余的条目，不发送快照。
  changes:
    - file: leader.ts
      from: |
        import { sendSnapshot } from "./snapshot";
      to: ""
    - file: leader.ts
      from: |2
          if (prevLogTerm === undefined) return sendSnapshot(server, to);
      to: |2
          if (prevLogTerm === undefined) {
            progress.nextIndex = server.log.firstIndex;
            return sendAppend(server, to, options);
          }

only-last-sequence-is-duplicate:
  killed-by: kv.older
  mistake:
    en: Only a repeat of the client's latest operation is detected, so a delayed older one is executed again.
    zh: 只识别客户端最近一次操作的重复，更早的操作迟到时会被再次执行。
  changes:
    - file: kv.ts
      from: if (session !== undefined && sequence <= session.sequence) return session.value;
      to: if (session !== undefined && sequence === session.sequence) return session.value;

overlap-appended:
  killed-by: log.overlap
  mistake:
    en: When a message overlaps the log, all of its entries are appended, which duplicates some.
    zh: 消息与日志部分重叠时追加了全部条目，造成重复。
  changes:
    - file: log.ts
      from: this.append(entries.slice(first));
      to: this.append(entries);

probes-on-at-match:
  killed-by: leader.streams-again
  mistake:
    en: An acknowledgment exactly at matchIndex does not end probing.
    zh: 确认的索引恰好等于 matchIndex 时，没有结束探测。
  changes:
    - file: leader.ts
      from: |2
          // A response that does not raise `matchIndex` only shows that the follower is alive. The
          // exception is a probe: confirming the known `matchIndex` is enough to end it.
          if (!news && !(progress.state === "probe" && matchIndex === progress.matchIndex))
            return alive(server, from, progress);
      to: |2
          if (!news) return alive(server, from, progress);

refuses-compacted:
  killed-by: snapshot.sequences
  mistake:
    en: The follower looks for prev in the compacted part of its log, and rejects entries it has already committed.
    zh: Follower 到已压缩的日志里查找 prev，结果拒绝了早已提交的条目。
  changes:
    - file: follower.ts
      from: |2
          // The message starts inside the committed part of the log. That part matches every later leader's
          // log, and may already be compacted. So skip the check, and tell the leader to continue after the
          // commit index.
          if (prevLogIndex < server.commitIndex) {
            return { type: "AppendEntriesResponse", term, success: true, matchIndex: server.commitIndex };
          }
      to: ""

rejected-at-match:
  killed-by: progress.backs-up
  mistake:
    en: A rejection exactly at matchIndex is not treated as stale, which causes needless probing.
    zh: 被拒绝的索引等于 matchIndex 时没有视为过时，引起多余的探测。
  changes:
    - file: progress.ts
      from: |2
              // The rejection is stale if the follower has confirmed that index in the meantime.
              if (rejected <= this.matchIndex) return false;
      to: |2
              if (rejected < this.matchIndex) return false;

rejects-without-term:
  killed-by: follower.rejects
  mistake:
    en: A rejection omits conflictTerm, so the leader has to back up one entry at a time.
    zh: 拒绝时没有给出 conflictTerm，Leader 只能逐条回退。
  changes:
    - file: follower.ts
      from: |2
              conflictTerm: hint.term,
      to: ""

replicates-on-after-rejection:
  killed-by: leader.probes
  mistake:
    en: The leader stays in the replicate state after a rejection, and keeps sending messages that may be rejected too.
    zh: 被拒绝后 Leader 仍处于 replicate 状态，继续发送可能同样被拒绝的消息。
  changes:
    - file: leader.ts
      from: |2
          if (progress.state === "replicate") progress.becomeProbe();
      to: ""

sends-nothing-until-answered:
  killed-by: leader.sends
  mistake:
    en: The leader waits for a response before sending the next command, so each costs a round trip.
    zh: Leader 等到响应才发送下一个命令，每个命令都要一次往返。
  changes:
    - file: leader.ts
      from: |2
          // In a larger cluster, the entry needs copies on the followers.
          server.broadcastAppend();
      to: |2
          for (const name of server.others) {
            const follower = server.progress.get(name);
            if (follower !== undefined && follower.nextIndex === follower.matchIndex + 1)
              sendAppend(server, name, { evenEmpty: true });
            if (follower?.state === "probe") sendAppend(server, name, { evenEmpty: true });
          }

sends-once:
  killed-by: leader.window
  mistake:
    en: The leader sends only one message per response, so a lagging follower catches up slowly.
    zh: Leader 每收到一个响应只发一条消息，落后的 Follower 追赶得很慢。
  changes:
    - file: leader.ts
      from: |2
          // Keep sending until no entries are left, or flow control pauses this follower.
          while (sendAppend(server, from, { evenEmpty: false }));
      to: |2
          sendAppend(server, from, { evenEmpty: false });

sessions-in-plain-object:
  killed-by: kv.any-client
  mistake:
    en: The sessions are kept in a plain object, so a new client named "constructor" seems to have one already.
    zh: 会话保存在普通对象里，于是名为“constructor”的新客户端被当成已经有会话。
  changes:
    - file: kv.ts
      from: "#sessions = new Map<string, { readonly sequence: number; readonly value: string }>();"
      to: "#sessions: Record<string, { readonly sequence: number; readonly value: string }> = {};"
    - file: kv.ts
      from: const session = this.#sessions.get(client);
      to: const session = this.#sessions[client];
    - file: kv.ts
      from: |2
            if (session !== undefined && sequence <= session.sequence) return session.value;
      to: |2
            const isNew = session === undefined || sequence > session.sequence;
            if (!isNew) return session.value;
    - file: kv.ts
      from: this.#sessions.set(client, { sequence, value });
      to: this.#sessions[client] = { sequence, value };
    - file: kv.ts
      from: "return { values: [...this.#values], sessions: [...this.#sessions] };"
      to: "return { values: [...this.#values], sessions: Object.entries(this.#sessions) };"
    - file: kv.ts
      from: this.#sessions = new Map(sessions);
      to: this.#sessions = Object.fromEntries(sessions);

skips-known-retry:
  killed-by: leader.not-alone
  mistake:
    en: The leader does not append a retry whose command is already in its log, so the client never gets a result.
    zh: 重试的命令已在日志里时，Leader 就不再追加，客户端因此永远得不到结果。
  changes:
    - file: leader.ts
      from: |2
          const index = server.log.lastIndex + 1;
      to: |2
          const known = server.log.slice(server.log.firstIndex).map((entry) => JSON.stringify(entry.command));
          if (command !== null && known.includes(JSON.stringify(command))) return server.broadcastAppend();
          const index = server.log.lastIndex + 1;

snapshot-clears-log:
  killed-by: snapshot.keeps
  mistake:
    en: A snapshot always clears the whole log, including later entries that the follower has acknowledged.
    zh: 收到快照总是清空整个日志，连快照之后已确认的条目也删掉了。
  changes:
    - file: snapshot.ts
      from: |2
            if (log.term(index) === term) {
              // The log already contains the snapshot's last entry, so just commit up to there. Keep the
              // entries after it, because the leader may have counted them.
              server.commitIndex = index;
            } else {
              server.saveSnapshot({ lastIncludedIndex: index, lastIncludedTerm: term, data });
              log.restore(index, term);
              log.sync();
              server.machine.restore(data);
              server.lastApplied = index;
              server.commitIndex = index;
            }
      to: |2
            server.saveSnapshot({ lastIncludedIndex: index, lastIncludedTerm: term, data });
            log.restore(index, term);
            log.sync();
            server.machine.restore(data);
            server.lastApplied = index;
            server.commitIndex = index;

snapshot-in-plain-object:
  killed-by: snapshot.any-name
  mistake:
    en: A snapshot copies the values into a plain object by assignment, which loses the key "__proto__".
    zh: 快照用赋值的方式把值复制到普通对象里，丢掉了 key“__proto__”。
  changes:
    - file: kv.ts
      from: |2
            return { values: [...this.#values], sessions: [...this.#sessions] };
      to: |2
            const values: Record<string, string> = {};
            for (const [key, value] of this.#values) values[key] = value;
            return { values, sessions: [...this.#sessions] };
    - file: kv.ts
      from: "values: [string, string][];"
      to: "values: Record<string, string>;"
    - file: kv.ts
      from: this.#values = new Map(values);
      to: this.#values = new Map(Object.entries(values));

snapshot-is-no-copy:
  killed-by: snapshot.sessions
  mistake:
    en: The snapshot shares objects with the store, so later operations change it.
    zh: 快照与存储共用对象，之后的操作会改变快照。
  changes:
    - file: kv.ts
      from: "#values = new Map<string, string>();"
      to: "#values: Record<string, string> = Object.create(null);"
    - file: kv.ts
      from: |2
            const before = this.#values.get(operation.key) ?? "";
            if (operation.op === "put") this.#values.set(operation.key, operation.value);
            if (operation.op === "append") this.#values.set(operation.key, before + operation.value);
      to: |2
            const before = this.#values[operation.key] ?? "";
            if (operation.op === "put") this.#values[operation.key] = operation.value;
            if (operation.op === "append") this.#values[operation.key] = before + operation.value;
    - file: kv.ts
      from: "return { values: [...this.#values], sessions: [...this.#sessions] };"
      to: "return { values: this.#values, sessions: [...this.#sessions] };"
    - file: kv.ts
      from: "values: [string, string][];"
      to: "values: Record<string, string>;"
    - file: kv.ts
      from: this.#values = new Map(values);
      to: this.#values = values;

snapshot-keeps-senders-term:
  killed-by: snapshot.install-sequences
  mistake:
    en: Saves the whole InstallSnapshot message, so it later sends the snapshot with the old leader's term and name.
    zh: 把整条 InstallSnapshot 消息存了下来，之后发送快照时带的是旧 Leader 的任期和名字。
  changes:
    - file: snapshot.ts
      from: "server.saveSnapshot({ lastIncludedIndex: index, lastIncludedTerm: term, data });"
      to: server.saveSnapshot(request);

snapshot-match-ignores-term:
  killed-by: snapshot.conflict
  mistake:
    en: handleInstallSnapshot compares the snapshot's index but not its term, so conflicting entries are committed instead of replaced.
    zh: handleInstallSnapshot 只比较索引、不比较任期，本该替换的冲突条目被提交了。
  changes:
    - file: snapshot.ts
      from: if (log.term(index) === term) {
      to: if (index <= log.lastIndex) {

snapshot-without-sessions:
  killed-by: snapshot.sessions
  mistake:
    en: The snapshot omits the clients' sequence numbers, so retries are executed again after a restore.
    zh: 快照没有包含客户端的序号，恢复后重试的操作会再次执行。
  changes:
    - file: kv.ts
      from: "return { values: [...this.#values], sessions: [...this.#sessions] };"
      to: "return { values: [...this.#values] };"
    - file: kv.ts
      from: |2
            const { values, sessions } = data as unknown as {
              values: [string, string][];
              sessions: [string, { sequence: number; value: string }][];
            };
      to: |2
            const { values } = data as unknown as { values: [string, string][] };
    - file: kv.ts
      from: this.#sessions = new Map(sessions);
      to: this.#sessions = new Map();

sorts-as-text:
  killed-by: commit.majority
  mistake:
    en: sort() without a comparator sorts the indexes as strings, so 12 comes before 9.
    zh: sort() 没有传比较函数，索引按字符串排序，12 排在了 9 前面。
  changes:
    - file: commit.ts
      from: const sorted = [...matchIndexes].sort((a, b) => b - a);
      to: const sorted = [...matchIndexes].sort().reverse();

stays-paused:
  killed-by: leader.resends-full
  mistake:
    en: The leader stays paused after all in-flight messages are lost, so the follower gets only heartbeats.
    zh: 在途消息全部丢失后 Leader 一直暂停，Follower 只能收到心跳。
  changes:
    - file: leader.ts
      from: |2
          progress.paused = false;
      to: ""

stops-at-commit:
  killed-by: follower.commits
  mistake:
    en: The follower treats prevLogIndex equal to commitIndex as stale, so it stops appending after the first commit.
    zh: prevLogIndex 等于 commitIndex 的消息被当成过时消息，第一次提交之后就不再追加条目。
  changes:
    - file: follower.ts
      from: if (prevLogIndex < server.commitIndex) {
      to: if (prevLogIndex <= server.commitIndex) {

sync-only-if-length-changed:
  killed-by: follower.durable-replaced
  mistake:
    en: The follower syncs only when its log's length changes, so it can acknowledge a replacement of equal length that is not on disk.
    zh: Follower 只在日志长度变化时 sync，等长的替换可能没落盘就被确认。
  changes:
    - file: follower.ts
      from: |2
          const matchIndex = log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries);
      to: |2
          const lastBefore = log.lastIndex;
          const matchIndex = log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries);
    - file: follower.ts
      from: if (entries.length > 0) log.sync();
      to: if (log.lastIndex !== lastBefore) log.sync();

sync-only-when-log-grew:
  killed-by: follower.durable-replaced
  mistake:
    en: The follower syncs only when its log grows, so replacement entries can be acknowledged without being on disk.
    zh: Follower 只在日志变长时 sync，替换进来的条目可能没落盘就被确认。
  changes:
    - file: follower.ts
      from: |2
          const matchIndex = log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries);
      to: |2
          const lastBefore = log.lastIndex;
          const matchIndex = log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries);
    - file: follower.ts
      from: if (entries.length > 0) log.sync();
      to: if (log.lastIndex > lastBefore) log.sync();

truncates-always:
  killed-by: log.old-message
  mistake:
    en: The follower always truncates after prev, so a delayed message deletes acknowledged entries.
    zh: Follower 总是截断 prev 之后的日志，迟到的消息会删掉已确认的条目。
  changes:
    - file: log.ts
      from: |2
            const first = entries.findIndex((entry) => !this.#matches(entry));
            const fresh = first === -1 ? undefined : entries[first];
            if (fresh !== undefined) {
              this.truncate(fresh.index);
              this.append(entries.slice(first));
            }
      to: |2
            if (entries.length > 0) this.truncate(prev.index + 1);
            this.append(entries);

trusts-the-sent-commit:
  killed-by: progress.forgets-commit
  mistake:
    en: The commit index in a rejected message counts as delivered, so the follower learns of the commit only with the next heartbeat.
    zh: 被拒绝的消息中的 commitIndex 被当成已送达，Follower 要到下一次心跳才得知提交。
  changes:
    - file: progress.ts
      from: |2
            this.forgetSentCommit();
      to: ""

values-in-plain-object:
  killed-by: kv.any-key
  mistake:
    en: The values are kept in a plain object, so a key such as "constructor" finds an inherited property.
    zh: 值保存在普通对象里，于是“constructor”这样的 key 会读到继承来的属性。
  changes:
    - file: kv.ts
      from: "#values = new Map<string, string>();"
      to: "#values: Record<string, string> = {};"
    - file: kv.ts
      from: |2
            const before = this.#values.get(operation.key) ?? "";
            if (operation.op === "put") this.#values.set(operation.key, operation.value);
            if (operation.op === "append") this.#values.set(operation.key, before + operation.value);
      to: |2
            const before = this.#values[operation.key] ?? "";
            if (operation.op === "put") this.#values[operation.key] = operation.value;
            if (operation.op === "append") this.#values[operation.key] = before + operation.value;
    - file: kv.ts
      from: "return { values: [...this.#values], sessions: [...this.#sessions] };"
      to: "return { values: Object.entries(this.#values), sessions: [...this.#sessions] };"
    - file: kv.ts
      from: this.#values = new Map(values);
      to: this.#values = Object.fromEntries(values);

vouches-for-all:
  killed-by: log.old-message
  mistake:
    en: The follower reports the end of its log as matchIndex, so the leader counts entries that were never compared.
    zh: Follower 把日志末尾作为 matchIndex，Leader 会把从未比对过的条目算作一致。
  changes:
    - file: log.ts
      from: return prev.index + entries.length;
      to: return this.lastIndex;

window-never-frees:
  killed-by: leader.window
  mistake:
    en: Acknowledged messages never free their in-flight slots, so sending stops after maxInflight messages.
    zh: 已确认的消息没有释放在途名额，发满 maxInflight 条后就不再发送。
  changes:
    - file: leader.ts
      from: |2
          // In `replicate`, the response frees in-flight slots. Otherwise, switch to `replicate` if a probe
          // has succeeded, or if the follower no longer needs compacted entries.
          if (progress.state === "replicate") progress.freeTo(matchIndex);
          else if (progress.state === "probe" || matchIndex + 1 >= server.log.firstIndex)
      to: |2
          if (
            progress.state === "probe" ||
            (progress.state === "snapshot" && matchIndex + 1 >= server.log.firstIndex)
          )

zero-is-nothing:
  killed-by: follower.accepts
  mistake:
    en: A maybeAppend result of 0 is treated as failure, so a server with an empty log rejects every heartbeat.
    zh: maybeAppend 返回 0 被当成了失败，日志为空的服务器会拒绝所有心跳。
  changes:
    - file: follower.ts
      from: if (matchIndex === undefined) {
      to: if (!matchIndex) {

reads-own-state:
  killed-by: leader.not-alone
  mistake:
    en: "`propose` answers a `get` from the leader's own state, which may be stale."
    zh: "`propose` 直接用 Leader 自己的状态回答 `get`，而这个状态可能已经过时。"
  changes:
    - file: leader.ts
      from: |2
          const index = server.log.lastIndex + 1;
      to: |2
          const index = server.log.lastIndex + 1;
          const operation = (command as { operation?: { op: string; key: string } } | null)?.operation;
          if (operation?.op === "get") {
            const { state } = server.machine.snapshot() as { state: { values: [string, string][] } };
            const entry = { index, term: server.hardState.currentTerm, command };
            return server.answer(entry, new Map(state.values).get(operation.key) ?? "");
          }

answers-put-early:
  killed-by: leader.not-alone
  mistake:
    en: The leader answers a request in `propose`, before its entry is committed.
    zh: Leader 在 `propose` 里就回复了请求，这时条目还没有提交。
  changes:
    - file: leader.ts
      from: |2
          server.log.sync();
      to: |2
          server.log.sync();
          const operation = (command as { operation?: { op: string } } | null)?.operation;
          if (operation?.op === "put") server.answer({ index, term: server.hardState.currentTerm, command }, "");

commits-in-propose:
  killed-by: leader.not-alone
  mistake:
    en: "`propose` commits its entry at once, even if the leader's copy is not a majority."
    zh: "`propose` 直接提交自己的条目，即使 Leader 的副本还不够多数派。"
  changes:
    - file: leader.ts
      from: |2
          maybeCommit(server);
          // In a larger cluster, the entry needs copies on the followers.
      to: |2
          server.commitIndex = index;
          // In a larger cluster, the entry needs copies on the followers.
