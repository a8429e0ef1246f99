all-lead:
  killed-by: election.first
  mistake:
    en: Every candidate considers itself the leader.
    zh: 每个候选者都认为自己是 Leader。
  changes:
    - file: leader_election.ts
      from: if (place === 0) this.#become(this.#zk.state === "SyncConnected");
      to: if (place >= 0) this.#become(this.#zk.state === "SyncConnected");

all-owned:
  killed-by: session.owner
  mistake:
    en: Persistent znodes are given an owner too, so they cannot have children.
    zh: 持久节点也被归到了会话名下，因此无法有子节点。
  changes:
    - file: data_tree.ts
      from: 'this.nodes.set(whole, newNode(data, zxid, mode.startsWith("EPHEMERAL") ? session : 0));'
      to: this.nodes.set(whole, newNode(data, zxid, session));

any-timeout:
  killed-by: session.timeout
  mistake:
    en: The timeout is not clamped, so a dead client's znodes can stay for hours.
    zh: 没有限制超时的范围，已崩溃客户端的节点可能保留几个小时。
  changes:
    - file: session_tracker.ts
      from: return Math.min(Math.max(asked, 2 * tick), 20 * tick);
      to: return Math.max(asked, 2 * tick);

closes-late:
  killed-by: session.close
  mistake:
    en: closeSession does not stop the timer, so the closed session expires later.
    zh: closeSession 没有停掉定时器，已关闭的会话还会过期。
  changes:
    - file: session_tracker.ts
      from: |2
            this.#sessions.get(sessionId)?.timer.stop();
      to: ""

counts-own-kind:
  killed-by: sequence.all
  mistake:
    en: Only sequential children advance the counter, but all children should.
    zh: 只有顺序节点参与计数，而所有子节点都应计数。
  changes:
    - file: data_tree.ts
      from: parent.created += 1;
      to: if (isSequential) parent.created += 1;

counts-present:
  killed-by: sequence.repeats
  mistake:
    en: The sequence number is the current child count, so numbers are reused after a deletion.
    zh: 用现有子节点的个数作编号，删除之后编号会重复。
  changes:
    - file: data_tree.ts
      from: 'const whole = isSequential ? path + String(parent.created).padStart(10, "0") : path;'
      to: 'const whole = isSequential ? path + String(parent.children.size).padStart(10, "0") : path;'

creates-over:
  killed-by: nodes.twice
  mistake:
    en: create overwrites an existing znode instead of failing.
    zh: create 覆盖了已有的节点，而没有报错。
  changes:
    - file: data_tree.ts
      from: |2
            if (this.nodes.has(whole)) throw new KeeperException("NodeExists", whole);
      to: ""

cversion-creations:
  killed-by: sequence.cversion
  mistake:
    en: cversion counts creations but not deletions.
    zh: cversion 只统计了创建，没有统计删除。
  changes:
    - file: data_tree.ts
      from: const cversion = 2 * created - numChildren;
      to: const cversion = created;

decides-at-once:
  killed-by: votes.late
  mistake:
    en: The first majority decides immediately, without waiting for a better vote.
    zh: 一达到多数就确定 Leader，没有等待更好的选票。
  changes:
    - file: fast_leader_election.ts
      from: |2
            this.#decision ??= this.#clock.setTimer(finalizeWait, () => {
              this.leader = leader;
            });
      to: |2
            this.leader ??= leader;

deleted-twice:
  killed-by: watch.deleted
  mistake:
    en: A watcher with both data and child watches is notified of a deletion twice.
    zh: 同时 watch 数据和子节点的 watcher 会收到两次删除通知。
  changes:
    - file: data_tree.ts
      from: |2
            const told = this.dataWatches.triggerWatch(path, "NodeDeleted");
            this.childWatches.triggerWatch(path, "NodeDeleted", told);
      to: |2
            this.dataWatches.triggerWatch(path, "NodeDeleted");
            this.childWatches.triggerWatch(path, "NodeDeleted");

deletes-any-version:
  killed-by: nodes.delete-version
  mistake:
    en: delete ignores the version.
    zh: delete 没有检查版本号。
  changes:
    - file: data_tree.ts
      from: |2
            checkVersion(node, version, path);
            if (node.children.size > 0) throw new KeeperException("NotEmpty", path);
      to: |2
            if (node.children.size > 0) throw new KeeperException("NotEmpty", path);

election-misses-vanished-predecessor:
  killed-by: election.just-gone
  mistake:
    en: The election does not handle exists returning undefined, so a candidate waits forever for a predecessor that has already left.
    zh: 选主时没有处理 exists 返回 undefined 的情况，会一直等待已经离开的前一个候选者。
  changes:
    - file: leader_election.ts
      from: |2
            const stat = await this.#zk.exists(childOf(this.#root, before), this.#check);
            if (stat === undefined) await this.#determineStatus();
      to: |2
            await this.#zk.exists(childOf(this.#root, before), this.#check);

exists-fails:
  killed-by: nodes.missing
  mistake:
    en: exists throws for a missing znode instead of returning undefined.
    zh: 节点不存在时 exists 抛出了错误，而不是返回 undefined。
  changes:
    - file: data_tree.ts
      from: |2
            return node && statOf(node);
      to: |2
            if (node === undefined) throw new KeeperException("NoNode", path);
            return statOf(node);

exists-needs-node:
  killed-by: watch.exists
  mistake:
    en: exists sets a watch only on an existing znode, so nobody can wait for a creation.
    zh: exists 只在节点存在时注册 watch，无法等待节点被创建。
  changes:
    - file: data_tree.ts
      from: |2
          exists(path: string, watcher?: ZooKeeperWatcher): Stat | undefined {
            if (watcher !== undefined) this.dataWatches.addWatch(path, watcher);
      to: |2
          exists(path: string, watcher?: ZooKeeperWatcher): Stat | undefined {
    - file: data_tree.ts
      from: |2
            return node && statOf(node);
      to: |2
            if (watcher !== undefined && node !== undefined) this.dataWatches.addWatch(path, watcher);
            return node && statOf(node);

expired-holds-lock:
  killed-by: lock.expired
  mistake:
    en: After the session has expired, lock() resolves as if it held the lock.
    zh: 会话过期之后，lock() 仍然 resolve，仿佛自己持有锁。
  changes:
    - file: write_lock.ts
      from: const before = await this.#nextLower(nameOf(this.node));
      to: const before = await this.#nextLower(nameOf(this.node)).catch(() => undefined);

fence-last:
  killed-by: fence.refuses
  mistake:
    en: The fence remembers the last token instead of the highest, so it admits an old holder.
    zh: fence 记的是最近的 token 而不是最大的，会放行旧的持有者。
  changes:
    - file: fence.ts
      from: |2
            if (token < highest) return false;
      to: ""
    - file: fence.ts
      from: return true;
      to: return token >= highest;

fence-unsynced:
  killed-by: fence.restart
  mistake:
    en: The highest token is not synced to disk, so a crash resets the fence.
    zh: 最大的 token 没有落盘，崩溃后 fence 就失效了。
  changes:
    - file: fence.ts
      from: |2
            this.#disk.sync();
      to: ""

finalize-timer-restarts-on-each-vote:
  killed-by: votes.wait
  mistake:
    en: Every vote restarts the finalizeWait timer, but only a better vote should.
    zh: 每张选票都会重启 finalizeWait 定时器，而只有更好的选票才应如此。
  changes:
    - file: fast_leader_election.ts
      from: |2
            this.#decision ??= this.#clock.setTimer(finalizeWait, () => {
      to: |2
            this.#decision?.stop();
            this.#decision = this.#clock.setTimer(finalizeWait, () => {

fires-again:
  killed-by: watch.once
  mistake:
    en: A one-time watch is not removed when it fires.
    zh: 一次性 watch 触发后没有移除。
  changes:
    - file: watch_manager.ts
      from: |2
            for (const watcher of watching) this.removeWatch(path, watcher, "STANDARD");
      to: ""

forgets-one:
  killed-by: watch.gone
  mistake:
    en: removeWatcher removes only the watcher's first watch.
    zh: removeWatcher 只移除了第一个 watch。
  changes:
    - file: watch_manager.ts
      from: for (const path of [...this.#table.keys()]) this.removeWatch(path, watcher);
      to: for (const path of [...this.#table.keys()]) if (this.removeWatch(path, watcher)) return;

forgets-own:
  killed-by: lock.lost-answer
  mistake:
    en: After ConnectionLoss, the client creates a second znode and waits behind its own first znode.
    zh: 遇到 ConnectionLoss 后又创建了一个节点，结果排在自己先前创建的节点后面。
  changes:
    - file: write_lock.ts
      from: |2
                if (mine !== undefined) return childOf(this.#dir, mine);
      to: ""

herd:
  killed-by: lock.herd
  mistake:
    en: Every waiter watches the holder, so all wake up when the lock is released.
    zh: 所有等待者都 watch 持有者，释放锁时会全部被唤醒。
  changes:
    - file: write_lock.ts
      from: .at(-1);
      to: .at(0);

id-first:
  killed-by: votes.better
  mistake:
    en: Votes are compared by id first, so a server with stale data can win.
    zh: 先比较 id，数据落后的服务器也可能当选。
  changes:
    - file: fast_leader_election.ts
      from: |2
          if (next.epoch !== current.epoch) return next.epoch > current.epoch;
          if (next.zxid !== current.zxid) return next.zxid > current.zxid;
      to: ""

jumps-queue:
  killed-by: lock.gap
  mistake:
    en: When its predecessor leaves, a client takes the lock without checking the list again.
    zh: 前一个节点消失后，没有重新检查列表就认为得到了锁。
  changes:
    - file: write_lock.ts
      from: |2
              await this.#untilGone(childOf(this.#dir, before));
      to: |2
              await this.#untilGone(childOf(this.#dir, before));
              return;

keeps-own-vote:
  killed-by: votes.agree
  mistake:
    en: Servers never adopt a better vote, so no majority forms.
    zh: 服务器从不改投更好的选票，永远达不到多数。
  changes:
    - file: fast_leader_election.ts
      from: |2
            if (totalOrderPredicate(vote, this.#proposal)) this.#propose(vote);
            else this.#count();
      to: |2
            this.#count();

kills-all:
  killed-by: session.kill
  mistake:
    en: Ending one session deletes every session's ephemeral znodes.
    zh: 结束一个会话时，删除了所有会话的临时节点。
  changes:
    - file: data_tree.ts
      from: if (ephemeralOwner === session && session !== 0) this.#remove(path, zxid);
      to: if (ephemeralOwner !== 0) this.#remove(path, zxid);

leads-cut-off:
  killed-by: election.cut
  mistake:
    en: A disconnected leader does not step down, so there can be two leaders.
    zh: 断开连接的 Leader 没有退位，可能出现两个 Leader。
  changes:
    - file: leader_election.ts
      from: else this.#become(false);
      to: else if (state === "Expired") this.#become(false);

leaves-in-parent:
  killed-by: nodes.delete
  mistake:
    en: A deleted znode stays in its parent's children, so the parent cannot be deleted.
    zh: 已删除的节点仍留在父节点的列表里，导致父节点无法删除。
  changes:
    - file: data_tree.ts
      from: |2
            parent.children.delete(nameOf(path));
      to: ""

lists-paths:
  killed-by: nodes.children
  mistake:
    en: getChildren returns full paths instead of names.
    zh: getChildren 返回的是完整路径，而不是名称。
  changes:
    - file: data_tree.ts
      from: parent.children.add(nameOf(whole));
      to: parent.children.add(whole);

most-present:
  killed-by: votes.majority
  mistake:
    en: Two of five servers count as a majority, so two leaders can be elected.
    zh: 五台中的两台就算多数，可能选出两个 Leader。
  changes:
    - file: fast_leader_election.ts
      from: if (supporters.length * 2 <= this.#size) return;
      to: if (supporters.length < 2) return;

names-newest:
  killed-by: election.name
  mistake:
    en: getLeaderHostName returns the newest candidate instead of the oldest.
    zh: getLeaderHostName 返回了最晚加入的候选者，而不是最早的。
  changes:
    - file: leader_election.ts
      from: const [first] = await this.#offers();
      to: const first = (await this.#offers()).at(-1);

never-back:
  killed-by: election.back
  mistake:
    en: The leader does not resume after reconnecting, so nobody leads.
    zh: Leader 重连后没有恢复身份，于是没有 Leader。
  changes:
    - file: leader_election.ts
      from: |2
            if (state === "SyncConnected") this.#check();
            else this.#become(false);
      to: |2
            if (state !== "SyncConnected") this.#become(false);

old-timer:
  killed-by: session.expires
  mistake:
    en: touchSession does not stop the old timer, so an active session expires.
    zh: touchSession 没有停掉旧的定时器，活跃的会话也会过期。
  changes:
    - file: session_tracker.ts
      from: |2
            session.timer.stop();
      to: ""

one-table:
  killed-by: watch.children
  mistake:
    en: getChildren sets its watch in dataWatches, so it fires on data changes.
    zh: getChildren 把 watch 注册到了 dataWatches，数据变化时也会触发。
  changes:
    - file: data_tree.ts
      from: if (watcher !== undefined) this.childWatches.addWatch(path, watcher);
      to: if (watcher !== undefined) this.dataWatches.addWatch(path, watcher);

persistent-lock:
  killed-by: lock.crash
  mistake:
    en: The lock's znode is persistent, so a crashed holder keeps the lock forever.
    zh: 锁用的是持久节点，持有者崩溃后锁永远不会释放。
  changes:
    - file: write_lock.ts
      from: return await this.#zk.create(path, "", "EPHEMERAL_SEQUENTIAL");
      to: return await this.#zk.create(path, "", "PERSISTENT_SEQUENTIAL");

persistent-once:
  killed-by: persistent.stays
  mistake:
    en: A persistent watch is removed after its first event.
    zh: 持久 watch 触发一次就被移除了。
  changes:
    - file: watch_manager.ts
      from: for (const watcher of watching) this.removeWatch(path, watcher, "STANDARD");
      to: for (const watcher of watching) this.removeWatch(path, watcher);

pzxid-stays:
  killed-by: nodes.zxid
  mistake:
    en: A deletion does not update the parent's pzxid.
    zh: 删除节点时没有更新父节点的 pzxid。
  changes:
    - file: data_tree.ts
      from: |2
            parent.children.delete(nameOf(path));
            parent.pzxid = zxid;
      to: |2
            parent.children.delete(nameOf(path));

recursive-lists:
  killed-by: persistent.recursive
  mistake:
    en: A recursive watch also gets redundant NodeChildrenChanged events.
    zh: 递归 watch 还收到了多余的 NodeChildrenChanged 事件。
  changes:
    - file: data_tree.ts
      from: if (mode !== "PERSISTENT_RECURSIVE") this.childWatches.addWatch(path, watcher, mode);
      to: this.childWatches.addWatch(path, watcher, mode);

refused-delete-takes-zxid:
  killed-by: nodes.refused
  mistake:
    en: delete takes a zxid before checking for children, so a rejected request uses one up.
    zh: delete 先取 zxid 再检查子节点，被拒绝的请求也占用了编号。
  changes:
    - file: data_tree.ts
      from: |2
            if (node.children.size > 0) throw new KeeperException("NotEmpty", path);
      to: |2
            const zxid = ++this.#lastZxid;
            if (node.children.size > 0) throw new KeeperException("NotEmpty", path);
    - file: data_tree.ts
      from: this.#remove(path, ++this.#lastZxid);
      to: this.#remove(path, zxid);

removes-after:
  killed-by: watch.again
  mistake:
    en: Watches are removed after the watchers run, which also removes any that they just set.
    zh: 调用 watcher 之后才移除 watch，连它们刚注册的也一起删掉了。
  changes:
    - file: watch_manager.ts
      from: |2
            // Remove the one-time watches before notifying anyone, because a watcher may set its next watch
            // in its callback.
            for (const watcher of watching) this.removeWatch(path, watcher, "STANDARD");
      to: ""
    - file: watch_manager.ts
      from: |2
            for (const watcher of watching) if (!suppress?.has(watcher)) watcher({ type, path });
      to: |2
            for (const watcher of watching) if (!suppress?.has(watcher)) watcher({ type, path });
            for (const watcher of watching) this.removeWatch(path, watcher, "STANDARD");

removes-nothing:
  killed-by: persistent.remove
  mistake:
    en: removeWatch returns true for a watch that did not exist.
    zh: watch 并不存在，removeWatch 却返回了 true。
  changes:
    - file: watch_manager.ts
      from: const removed = mode === undefined || modes.delete(mode);
      to: if (mode !== undefined) modes.delete(mode);
    - file: watch_manager.ts
      from: return removed;
      to: return true;

returns-name:
  killed-by: nodes.create
  mistake:
    en: create returns the znode's name instead of its full path.
    zh: create 返回的是名称，而不是完整路径。
  changes:
    - file: data_tree.ts
      from: return whole;
      to: return nameOf(whole);

rounds-down:
  killed-by: session.tick
  mistake:
    en: The expiry time is rounded down, so a session can end before its timeout.
    zh: 过期时间向下取整，会话可能在超时之前就结束。
  changes:
    - file: session_tracker.ts
      from: return (Math.floor((now + timeout) / tick) + 1) * tick;
      to: return Math.floor((now + timeout) / tick) * tick;

short-numbers:
  killed-by: sequence.digits
  mistake:
    en: The number has no leading zeros, so job-10 sorts before job-9.
    zh: 编号没有补前导零，job-10 会排在 job-9 前面。
  changes:
    - file: data_tree.ts
      from: 'const whole = isSequential ? path + String(parent.created).padStart(10, "0") : path;'
      to: "const whole = isSequential ? path + String(parent.created) : path;"

sorts-names:
  killed-by: lock.number
  mistake:
    en: Whole names are sorted, so the guid decides the order instead of the sequence number.
    zh: 按完整名称排序，先后由 guid 而不是编号决定。
  changes:
    - file: write_lock.ts
      from: |2
              .filter((name) => bySequence(name, mine) < 0)
              .sort(bySequence)
      to: |2
              .filter((name) => name < mine)
              .sort()

stop-keeps-offer:
  killed-by: election.name
  mistake:
    en: stop() keeps the offer, so a candidate that has stopped can still become the leader.
    zh: stop() 没有撤回参选的 znode，已停止的候选者仍可能成为 Leader。
  changes:
    - file: leader_election.ts
      from: "    if (offer !== undefined) await this.#zk.delete(offer);"
      to: "    this.#offer = offer;"

takes-it:
  killed-by: lock.waits
  mistake:
    en: A client takes the lock as soon as it has created its znode.
    zh: 客户端一创建节点就认为得到了锁。
  changes:
    - file: write_lock.ts
      from: if (before === undefined) return;
      to: if (before === undefined || this.node !== undefined) return;

tells-before:
  killed-by: watch.change-first
  mistake:
    en: The watch fires before the data changes, so the watcher reads the old value.
    zh: 先触发 watch 再修改数据，watcher 读到的是旧值。
  changes:
    - file: data_tree.ts
      from: |2
            node.data = data;
      to: |2
            this.dataWatches.triggerWatch(path, "NodeDataChanged");
            node.data = data;
    - file: data_tree.ts
      from: |2
            node.mzxid = ++this.#lastZxid;
            this.dataWatches.triggerWatch(path, "NodeDataChanged");
      to: |2
            node.mzxid = ++this.#lastZxid;

tells-later:
  killed-by: watch.order
  mistake:
    en: Watchers are called later, so a client can see the new value before the event.
    zh: 推迟了 watcher 的调用，客户端可能先看到新值，后收到事件。
  changes:
    - file: watch_manager.ts
      from: |2
            for (const watcher of watching) if (!suppress?.has(watcher)) watcher({ type, path });
      to: |2
            for (const watcher of watching)
              if (!suppress?.has(watcher)) void Promise.resolve().then(() => watcher({ type, path }));

token-from-memory:
  killed-by: fence.lost
  mistake:
    en: A client whose znode is gone still gets a token.
    zh: 节点已不存在的客户端仍能得到 token。
  changes:
    - file: write_lock.ts
      from: import { KeeperException, codeOf } from "./keeper_exception";
      to: import { codeOf } from "./keeper_exception";
    - file: write_lock.ts
      from: |2
            if (stat === undefined) throw new KeeperException("NoNode", this.node);
            return stat.czxid;
      to: |2
            return stat?.czxid ?? 0;

token-is-number:
  killed-by: fence.rises
  mistake:
    en: The token is the sequence number, which restarts when the parent is recreated.
    zh: 用名称里的编号作 token，父节点重建后它会从头开始。
  changes:
    - file: write_lock.ts
      from: return stat.czxid;
      to: return Number(this.node?.slice(-10));

triggers-first:
  killed-by: watch.refused
  mistake:
    en: The watch fires before the version check, so a rejected write triggers it.
    zh: 先触发 watch 再检查版本，被拒绝的写入也会触发。
  changes:
    - file: data_tree.ts
      from: |2
          setData(path: string, data: string, version = -1): Stat {
            const node = this.#find(path);
      to: |2
          setData(path: string, data: string, version = -1): Stat {
            const node = this.#find(path);
            this.dataWatches.triggerWatch(path, "NodeDataChanged");
    - file: data_tree.ts
      from: |2
            node.mzxid = ++this.#lastZxid;
            this.dataWatches.triggerWatch(path, "NodeDataChanged");
      to: |2
            node.mzxid = ++this.#lastZxid;

version-stays:
  killed-by: nodes.set
  mistake:
    en: setData does not increment the version.
    zh: setData 没有增加版本号。
  changes:
    - file: data_tree.ts
      from: |2
            node.version += 1;
      to: ""

version-unchecked:
  killed-by: nodes.version
  mistake:
    en: setData ignores the version, so one client can overwrite another's change.
    zh: setData 没有检查版本号，会覆盖别的客户端的改动。
  changes:
    - file: data_tree.ts
      from: |2
            checkVersion(node, version, path);
            node.data = data;
      to: |2
            node.data = data;

waits-for-nobody:
  killed-by: lock.just-gone
  mistake:
    en: If its predecessor is gone before the watch is set, the client waits forever.
    zh: 前一个节点在注册 watch 之前消失时，客户端会永远等下去。
  changes:
    - file: write_lock.ts
      from: |2
                  if (stat === undefined) resolve();
      to: ""

watches-first:
  killed-by: election.next
  mistake:
    en: Every candidate watches the leader, so all wake up when it leaves.
    zh: 所有候选者都 watch Leader，它离开时会全部被唤醒。
  changes:
    - file: leader_election.ts
      from: const before = names[place - 1];
      to: const before = names[0];
