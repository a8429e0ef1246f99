absent-is-empty:
  killed-by: txn.absent
  mistake:
    en: A missing key is compared as if its value were an empty string.
    zh: 不存在的 key 被当作值为空字符串来比较。
  changes:
    - file: txn.ts
      from: |2
            // A missing key is compared as if its version, revisions and lease were 0. It has no value, so
            // every comparison of the value fails, even "!=".
            return compare.target !== "value" && holdsFor(compare, absent);
      to: |2
            return holdsFor(compare, absent);

any-compare:
  killed-by: txn.all
  mistake:
    en: The transaction succeeds if any comparison is true, instead of all of them.
    zh: 只要有一个比较成立事务就成功，而不是要求全部成立。
  changes:
    - file: txn.ts
      from: const succeeded = compare.every((comparison) => this.#holds(comparison));
      to: const succeeded = compare.length === 0 || compare.some((comparison) => this.#holds(comparison));

cancel-ends-others:
  killed-by: watch.cancel
  mistake:
    en: Canceling one watch ends every watch on the same key.
    zh: 取消一个 watch 会结束同一个 key 上的所有 watch。
  changes:
    - file: watch.ts
      from: |2
          #forget(watching: Watching): void {
            this.synced.delete(watching);
            this.unsynced.delete(watching);
      to: |2
          #forget({ range }: Watching): void {
            for (const group of [this.synced, this.unsynced]) {
              for (const other of group) if (other.range.key === range.key) group.delete(other);
            }

committed-too-early:
  killed-by: store.put-event
  mistake:
    en: committed is called before currentRevision is updated, so it sees the old state.
    zh: 先调用 committed，后更新 currentRevision，回调看到的是旧状态。
  changes:
    - file: store.ts
      from: |2
              this.currentRevision = txn.revision;
      to: ""
    - file: store.ts
      from: |2
              this.committed(txn.events);
      to: |2
              this.committed(txn.events);
              this.currentRevision = txn.revision;

compact-backwards:
  killed-by: store.compact-refuses
  mistake:
    en: A repeated or earlier compaction is accepted, so deleted revisions appear readable.
    zh: 允许重复压缩或压缩到更早的位置，已删除的 revision 会被当作可读。
  changes:
    - file: store.ts
      from: |2
            if (revision <= this.compactRevision) throw etcdError("ErrCompacted");
      to: ""

compact-deletes-while-iterating:
  killed-by: store.compact-deleted
  mistake:
    en: Compaction deletes keys from the index while it iterates over it, so the key after each deleted one is skipped.
    zh: 压缩时一边遍历索引一边删除键，每个被删除的键之后的那个键因此被跳过。
  changes:
    - file: store.ts
      from: "[...this.index.ascend()]"
      to: this.index.ascend()

compact-drops-current:
  killed-by: index.compact
  mistake:
    en: Compaction also removes the value that a key had at the compaction revision.
    zh: 压缩把压缩位置上仍然有效的值也删掉了。
  changes:
    - file: key_index.ts
      from: |2
            available.add(generation.revisions[n]!);
            generation.revisions = generation.revisions.slice(n);
      to: |2
            generation.revisions = generation.revisions.slice(n + 1);

compact-drops-tombstone:
  killed-by: index.compact-tombstone
  mistake:
    en: Compacting at a deletion drops its tombstone, so a watch from there misses the deletion (a bug in etcd before 3.5.16).
    zh: 压缩到删除所在的 revision 时丢掉了墓碑，从这里开始的 watch 会漏掉删除（etcd 3.5.16 之前有同样的 bug）。
  changes:
    - file: key_index.ts
      from: i === this.generations.length - 1 || revisions[revisions.length - 1]!.main >= atRev,
      to: i === this.generations.length - 1 || revisions[revisions.length - 1]!.main > atRev,

compact-frees-no-memory:
  killed-by: store.compact-frees
  mistake:
    en: Only the index is compacted, so the backend grows forever.
    zh: 只压缩了索引，backend 会无限增长。
  changes:
    - file: store.ts
      from: |2
            const available = new Set<Revision>();
      to: ""
    - file: store.ts
      from: keyIndex.compact(revision, available);
      to: keyIndex.compact(revision, new Set<Revision>());
    - file: store.ts
      from: |2
            this.backend.compact(revision, (stored) => available.has(stored));
      to: ""

compact-keeps-empty-keys:
  killed-by: store.compact-frees
  mistake:
    en: Keys with no revisions left stay in the index and slow down every range.
    zh: 已没有任何 revision 的 key 仍留在索引里，拖慢范围查询。
  changes:
    - file: store.ts
      from: for (const [key, keyIndex] of [...this.index.ascend()]) {
      to: for (const [, keyIndex] of this.index.ascend()) {
    - file: store.ts
      from: |2
              if (keyIndex.isEmpty) this.index.delete(key);
      to: ""

compact-kills-deleted:
  killed-by: store.compact-deleted
  mistake:
    en: Compaction removes every deleted key, even one deleted after the compaction revision.
    zh: 压缩移除了所有已删除的 key，包括在压缩位置之后才删除的。
  changes:
    - file: store.ts
      from: if (keyIndex.isEmpty) this.index.delete(key);
      to: if (keyIndex.get(this.currentRevision) === undefined) this.index.delete(key);

compact-one-generation:
  killed-by: index.compact-generations
  mistake:
    en: Compaction handles only the oldest generation, so a recreated key's history is not freed.
    zh: 压缩只处理最早的 generation，反复创建的 key 的历史得不到释放。
  changes:
    - file: key_index.ts
      from: this.generations = this.generations.slice(index);
      to: this.generations = this.generations.slice(Math.min(index, 1));

compacted-includes:
  killed-by: store.compact
  mistake:
    en: A read at the compaction revision itself is rejected.
    zh: 恰好在压缩位置上的读取也被拒绝了。
  changes:
    - file: store.ts
      from: if (revision > 0 && revision < this.compactRevision) throw etcdError("ErrCompacted");
      to: if (revision > 0 && revision <= this.compactRevision) throw etcdError("ErrCompacted");

compare-empty-key:
  killed-by: txn.refuses
  mistake:
    en: A comparison with an empty key is evaluated instead of rejected.
    zh: key 为空的比较没有被拒绝。
  changes:
    - file: txn.ts
      from: |2
            // Stage 12: no comparison may have an empty key.
            for (const comparison of compare) this.checkKey(comparison);
      to: ""

compares-first-key:
  killed-by: txn.compare-range
  mistake:
    en: A range comparison checks only the first key.
    zh: 对范围的比较只检查了第一个 key。
  changes:
    - file: txn.ts
      from: |2
            const { kvs } = this.rangeAt({ key, rangeEnd }, this.currentRevision);
            if (kvs.length > 0) return kvs.every((kv) => holdsFor(compare, kv));
      to: |2
            const [first] = this.rangeAt({ key, rangeEnd }, this.currentRevision).kvs;
            if (first !== undefined) return holdsFor(compare, first);

created-by-each-put:
  killed-by: store.put
  mistake:
    en: Every put resets createRevision.
    zh: 每次写入都重置了 createRevision。
  changes:
    - file: write_txn.ts
      from: const createRevision = before?.created.main ?? this.revision;
      to: const createRevision = this.revision;

delete-and-put:
  killed-by: txn.refuses
  mistake:
    en: A transaction is allowed to put a key that it also deletes.
    zh: 允许事务既写入又删除同一个 key。
  changes:
    - file: txn.ts
      from: |
        import { contains } from "./key_range";
      to: ""
    - file: txn.ts
      from: |2
          const deletes = list.flatMap((op) => ("requestDeleteRange" in op ? [op.requestDeleteRange] : []));
      to: ""
    - file: txn.ts
      from: |2
            if (puts.has(key) || deletes.some((range) => contains(range, key)))
              throw etcdError("ErrDuplicateKey");
      to: |2
            if (puts.has(key)) throw etcdError("ErrDuplicateKey");

delete-one-by-one:
  killed-by: store.delete-range
  mistake:
    en: Each key in a deleted range gets its own revision, so watchers can see a partial deletion.
    zh: 范围删除时每个 key 各占一个 revision，watcher 会看到删了一半的状态。
  changes:
    - file: write_txn.ts
      from: "readonly revision: number;"
      to: "revision: number;"
    - file: write_txn.ts
      from: |2
              this.#append(describeDeletion(prevKv, this.revision), revision);
      to: |2
              this.#append(describeDeletion(prevKv, this.revision), revision);
              if (prevKv !== prevKvs.at(-1)) this.revision += 1;

deletion-without-before:
  killed-by: store.committed
  mistake:
    en: Delete events have prevKv only if the request asked for it, but watches and leases always need it.
    zh: 只有请求了 prevKv，删除事件才带上它，但 watch 和租约总是需要它。
  changes:
    - file: write_txn.ts
      from: |2
              this.#append(describeDeletion(prevKv, this.revision), revision);
      to: |2
              const { type, kv } = describeDeletion(prevKv, this.revision);
              this.#append({ type, kv, ...(wanted && { prevKv }) }, revision);

duplicate-keys:
  killed-by: txn.refuses
  mistake:
    en: A transaction is allowed to put the same key twice.
    zh: 允许事务两次写入同一个 key。
  changes:
    - file: txn.ts
      from: |2
          const puts = new Set<string>();
      to: ""
    - file: txn.ts
      from: |2
            if (puts.has(key) || deletes.some((range) => contains(range, key)))
              throw etcdError("ErrDuplicateKey");
            puts.add(key);
      to: |2
            if (deletes.some((range) => contains(range, key))) throw etcdError("ErrDuplicateKey");

else-ignored:
  killed-by: txn.swap
  mistake:
    en: The failure branch never runs.
    zh: 从不执行 failure 分支。
  changes:
    - file: txn.ts
      from: "const ops = succeeded ? success : failure;"
      to: "const ops = succeeded ? success : [];"

first-timer-stays:
  killed-by: lease.keep-alive
  mistake:
    en: A keep-alive does not stop the old timer, so the lease still expires at the original time.
    zh: 续约时没有停掉旧的定时器，租约仍按原定时间到期。
  changes:
    - file: lease.ts
      from: |2
            lease.timer.stop();
            Object.assign(lease, this.#term(id, lease.ttl));
      to: |2
            Object.assign(lease, this.#term(id, lease.ttl));

future-is-now-for-watch:
  killed-by: watch.future
  mistake:
    en: A watch from a future revision starts immediately, so it gets events from before its start.
    zh: 起点在未来的 watch 立即开始推送，收到了起点之前的事件。
  changes:
    - file: watch.ts
      from: watching.minRevision = Math.max(startRevision, next);
      to: watching.minRevision = next;

future-is-now:
  killed-by: store.refuses
  mistake:
    en: A read at a future revision returns the current state instead of throwing.
    zh: 读取未来的 revision 时返回了当前状态，没有抛出错误。
  changes:
    - file: store.ts
      from: |2
            this.checkKey({ key });
            if (revision > this.currentRevision) throw etcdError("ErrFutureRev");
      to: |2
            this.checkKey({ key });

half-a-txn:
  killed-by: txn.atomic
  mistake:
    en: An invalid operation is detected midway, so the earlier operations stay applied.
    zh: 执行到一半才发现操作不合法，之前的操作已经生效。
  changes:
    - file: txn.ts
      from: |2
            // Stage 11: a write cannot be undone, so every check comes before the first one.
            for (const op of ops) {
              if ("requestRange" in op) this.checkRange(op.requestRange);
              if ("requestPut" in op) this.checkPut(op.requestPut);
            }
      to: ""
    - file: txn.ts
      from: |2
              const responses = ops.map((op) => carryOut(txn, op));
      to: |2
              const responses = ops.map((op) => {
                if ("requestRange" in op) this.checkRange(op.requestRange);
                if ("requestPut" in op) this.checkPut(op.requestPut);
                return carryOut(txn, op);
              });

header-of-the-past:
  killed-by: store.past
  mistake:
    en: The header has the requested revision instead of the current one.
    zh: header 里是请求的 revision，而不是当前的 revision。
  changes:
    - file: store.ts
      from: "header: { revision: now },"
      to: "header: { revision: revision > 0 ? revision : now },"

index-exact-revision:
  killed-by: store.put
  mistake:
    en: get finds a key only at the exact revisions where it changed.
    zh: get 只能在 key 发生改动的那些 revision 上找到它。
  changes:
    - file: key_index.ts
      from: const n = lastUpTo(revisions, atRev);
      to: const n = revisions.findIndex(({ main }) => main === atRev);

index-forgets-sub:
  killed-by: index.sub
  mistake:
    en: The index drops the sub revision, so keys written in one transaction get the same value.
    zh: 索引丢掉了 sub，同一个事务写入的多个 key 会读到同一个值。
  changes:
    - file: key_index.ts
      from: generation.revisions.push(revision);
      to: "generation.revisions.push({ main: revision.main, sub: 0 });"

index-one-life:
  killed-by: index.tombstone
  mistake:
    en: A deletion does not start a new generation, so a recreated key continues the old version count.
    zh: 删除后没有开启新的 generation，重建的 key 沿用了旧的 version。
  changes:
    - file: key_index.ts
      from: this.generations.push(newGeneration());
      to: "this.generations.push({ ...this.#last(), revisions: [] });"

index-sees-tombstones:
  killed-by: index.tombstone
  mistake:
    en: get returns the tombstone, so a deleted key appears to exist.
    zh: get 返回了墓碑，已删除的 key 看起来仍然存在。
  changes:
    - file: key_index.ts
      from: |2
              if (i < this.generations.length - 1 && revisions[revisions.length - 1]!.main <= atRev)
                return undefined;
      to: ""

index-version-by-place:
  killed-by: index.compact
  mistake:
    en: The version is counted from the remaining revisions, so compaction changes it.
    zh: version 按剩余的 revision 计算，压缩后会变。
  changes:
    - file: key_index.ts
      from: const { revisions, created, version } = generation;
      to: const { revisions, created } = generation;
    - file: key_index.ts
      from: |2
            // Count back from the latest version, because compaction may have removed the generation's
            // first revisions.
            return modified && { modified, created, version: version - (revisions.length - 1 - n) };
      to: |2
            return modified && { modified, created, version: n + 1 };

lease-expires-early:
  killed-by: lease.expires
  mistake:
    en: A lease expires half a second early.
    zh: 租约提前半秒过期。
  changes:
    - file: lease.ts
      from: this.clock.setTimer(ttl,
      to: this.clock.setTimer(ttl - 500,

lease-id-by-count:
  killed-by: lease.ids
  mistake:
    en: A new lease's id is based on the number of leases, so it may already be taken.
    zh: 新租约的 id 按租约个数生成，可能已被占用。
  changes:
    - file: lease.ts
      from: |2
          #lastId = 0;
      to: ""
    - file: lease.ts
      from: |2
            do this.#lastId += 1;
            while (this.leaseMap.has(this.#lastId));
            return this.#lastId;
      to: |2
            return this.leaseMap.size + 1;

lease-keeps-moved:
  killed-by: lease.moves
  mistake:
    en: A key that is put again without its lease stays attached to it, and is deleted when that lease expires.
    zh: key 不带租约重新写入后仍绑定旧租约，到期时会被删除。
  changes:
    - file: lease.ts
      from: |2
            for (const { kv, prevKv } of events) {
              if (prevKv) this.leaseMap.get(prevKv.lease)?.keys.delete(kv.key);
      to: |2
            for (const { kv } of events) {

lease-key-by-key:
  killed-by: lease.expires
  mistake:
    en: Each key of an expired lease is deleted in its own revision.
    zh: 租约到期时，每个 key 的删除各占一个 revision。
  changes:
    - file: lease.ts
      from: this.write((txn) => keys.forEach((key) => txn.deleteRange({ key })));
      to: keys.forEach((key) => this.deleteRange({ key }));

lease-put-again:
  killed-by: lease.moves
  mistake:
    en: The key is attached to its new lease before being detached from the old one, so reusing the same lease detaches it.
    zh: 先绑定新租约再解绑旧租约，两者相同时 key 就不再绑定任何租约。
  changes:
    - file: lease.ts
      from: |2
              if (prevKv) this.leaseMap.get(prevKv.lease)?.keys.delete(kv.key);
      to: ""
    - file: lease.ts
      from: |2
              this.leaseMap.get(kv.lease)?.keys.add(kv.key);
      to: |2
              this.leaseMap.get(kv.lease)?.keys.add(kv.key);
              if (prevKv) this.leaseMap.get(prevKv.lease)?.keys.delete(kv.key);

less-is-greater:
  killed-by: txn.compares
  mistake:
    en: The < and > comparisons are swapped.
    zh: < 和 > 的比较写反了。
  changes:
    - file: txn.ts
      from: |2
              return actual < given;
            case ">":
      to: ""
    - file: txn.ts
      from: |2
              return actual > given;
      to: |2
              return actual > given;
            case ">":
              return actual < given;

prev-kv-for-all:
  killed-by: watch.prev-kv
  mistake:
    en: Watch events include prevKv even when it was not requested.
    zh: 没有请求 prevKv，watch 事件也带上了它。
  changes:
    - file: watch.ts
      from: "#send({ channel, prevKv }: Watching, events: readonly EtcdEvent[]): boolean {"
      to: "#send({ channel }: Watching, events: readonly EtcdEvent[]): boolean {"
    - file: watch.ts
      from: "events: prevKv ? events : events.map(({ type, kv }) => ({ type, kv })),"
      to: events,

prev-kv-is-new:
  killed-by: store.put-event
  mistake:
    en: prevKv is read after the write, so it holds the new value.
    zh: prevKv 在写入之后才读取，得到的是新值。
  changes:
    - file: write_txn.ts
      from: |2
            return { header: { revision: this.revision }, ...(wanted && prevKv && { prevKv }) };
      to: |2
            const [found] = this.#store.rangeAt({ key }, this.#now).kvs;
            return { header: { revision: this.revision }, ...(wanted && found && { prevKv: found }) };

prev-kv-unasked:
  killed-by: store.prev-kv
  mistake:
    en: Responses include the previous value even when it was not requested.
    zh: 没有请求 prevKv，响应也带上了之前的值。
  changes:
    - file: write_txn.ts
      from: "deleteRange({ prevKv: wanted = false, ...range }: DeleteRangeRequest): DeleteRangeResponse {"
      to: "deleteRange({ prevKv: _wanted, ...range }: DeleteRangeRequest): DeleteRangeResponse {"
    - file: write_txn.ts
      from: |2
            return {
              header: { revision: this.#now },
              deleted: prevKvs.length,
              prevKvs: wanted ? prevKvs : [],
            };
      to: |2
            return { header: { revision: this.#now }, deleted: prevKvs.length, prevKvs };

range-backwards:
  killed-by: store.range
  mistake:
    en: Keys are returned in creation order instead of key order.
    zh: key 按创建顺序返回，没有按 key 排序。
  changes:
    - file: store.ts
      from: |2
            const wanted = countOnly ? [] : limit > 0 ? found.slice(0, limit) : found;
      to: |2
            found.sort((a, b) => a.created.main - b.created.main);
            const wanted = countOnly ? [] : limit > 0 ? found.slice(0, limit) : found;

range-includes-end:
  killed-by: index.contains
  mistake:
    en: The range includes its end key.
    zh: 范围包含了终点的 key。
  changes:
    - file: key_range.ts
      from: return key >= first && (rangeEnd === "\0" || key < rangeEnd);
      to: return key >= first && (rangeEnd === "\0" || key <= rangeEnd);

range-until-limit:
  killed-by: store.limit
  mistake:
    en: The scan stops at the limit, so the response has the wrong values for "count" and "more".
    zh: 遍历到 limit 就停止，count 和 more 因此有误。
  changes:
    - file: store.ts
      from: |2
              if (state !== undefined) found.push(state);
      to: |2
              if (state !== undefined) found.push(state);
              if (limit > 0 && found.length >= limit) break;

range-without-from-key:
  killed-by: index.contains
  mistake:
    en: A rangeEnd of "\0" is treated as an ordinary key, so the range matches nothing.
    zh: rangeEnd 为 "\0" 时被当作普通的 key，范围因此为空。
  changes:
    - file: key_range.ts
      from: return key >= first && (rangeEnd === "\0" || key < rangeEnd);
      to: return key >= first && key < rangeEnd;

reads-before-txn:
  killed-by: txn.reads-own
  mistake:
    en: Reads inside a transaction do not see its earlier writes.
    zh: 事务内的读取看不到本事务之前的写入。
  changes:
    - file: write_txn.ts
      from: return this.#store.rangeAt(request, this.#now);
      to: return this.#store.rangeAt(request, this.#store.currentRevision);

revision-from-zero:
  killed-by: store.put
  mistake:
    en: A new store starts at revision 0 instead of 1.
    zh: 新 store 的 revision 从 0 开始，而不是 1。
  changes:
    - file: store.ts
      from: |2
          /** The revision of the last change. A new store starts at 1. */
          currentRevision = 1;
      to: |2
          /** The revision of the last change. A new store has 0. */
          currentRevision = 0;

revision-without-change:
  killed-by: store.delete-nothing
  mistake:
    en: A transaction that changes nothing still gets a revision.
    zh: 没有改动的事务也占用了 revision。
  changes:
    - file: store.ts
      from: |2
            if (txn.events.length > 0) {
              this.currentRevision = txn.revision;
              this.committed(txn.events);
            }
      to: |2
            this.currentRevision = txn.revision;
            this.committed(txn.events);

revoke-keeps-keys:
  killed-by: lease.revoke
  mistake:
    en: Revoking a lease does not delete its keys.
    zh: 撤销租约时没有删除它的 key。
  changes:
    - file: lease.ts
      from: |2
            const keys = [...lease.keys].sort();
      to: |2
          }

          #expire(id: number): void {
            const keys = [...this.#lease(id).keys].sort();
            this.revoke(id);
    - file: lease.ts
      from: "timer: this.clock.setTimer(ttl, () => this.revoke(id)),"
      to: "timer: this.clock.setTimer(ttl, () => this.#expire(id)),"

revoke-leaves-timer-running:
  killed-by: lease.id-reused
  mistake:
    en: revoke does not stop the timer, which later ends a new lease with the same id.
    zh: revoke 没有停掉定时器，它之后会提前结束使用同一 id 的新租约。
  changes:
    - file: lease.ts
      from: |2
            lease.timer.stop();
            this.leaseMap.delete(id);
      to: |2
            this.leaseMap.delete(id);
    - file: lease.ts
      from: |2
              timer: this.clock.setTimer(ttl, () => this.revoke(id)),
      to: |2
              timer: this.clock.setTimer(ttl, () => {
                if (this.leaseMap.has(id)) this.revoke(id);
              }),

revoke-leaves-timer:
  killed-by: lease.revoke
  mistake:
    en: A revoked lease's timer still fires, and fails because the lease is gone.
    zh: 已撤销租约的定时器仍会触发，却找不到租约。
  changes:
    - file: lease.ts
      from: |2
            lease.timer.stop();
            this.leaseMap.delete(id);
      to: |2
            this.leaseMap.delete(id);

slow-loses:
  killed-by: watch.slow
  mistake:
    en: Events are dropped when the channel is full, so a slow reader silently misses them.
    zh: 通道已满时直接丢弃事件，慢客户端漏掉了事件却不知情。
  changes:
    - file: watch.ts
      from: |2
              watching.minRevision = revision;
              if (this.#send(watching, wanted)) watching.minRevision = revision + 1;
              else this.#fallBehind(watching);
      to: |2
              this.#send(watching, wanted);
              watching.minRevision = revision + 1;
    - file: watch.ts
      from: if (events.length > 0 && !this.#send(watching, events)) return false;
      to: if (events.length > 0) this.#send(watching, events);

slow-skips-compacted:
  killed-by: watch.slow-compacted
  mistake:
    en: A slow watcher skips compacted events instead of being canceled.
    zh: 慢的 watcher 跳过了已压缩的事件，没有被取消。
  changes:
    - file: watch.ts
      from: |2
          readonly unsynced = new Set<Watching>();
      to: |2
          readonly unsynced = new Set<Watching>();
          readonly #slow = new Set<WatchChannel>();
    - file: watch.ts
      from: if (watching.minRevision < this.compactRevision) {
      to: if (watching.minRevision < this.compactRevision && !this.#slow.has(watching.channel)) {
    - file: watch.ts
      from: return channel.send({
      to: const sent = channel.send({
    - file: watch.ts
      from: |2
              compactRevision: 0,
            });
      to: |2
              compactRevision: 0,
            });
            if (!sent) this.#slow.add(channel);
            return sent;

tombstone-says-nothing:
  killed-by: index.tombstone
  mistake:
    en: tombstone returns whether the key exists afterward, instead of whether it existed before.
    zh: tombstone 返回的是 key 之后是否存在，而不是之前是否存在。
  changes:
    - file: key_index.ts
      from: return true;
      to: return !this.isEmpty && this.#last().revisions.length > 0;

tombstone-without-revision:
  killed-by: store.committed
  mistake:
    en: A delete event carries the revision of the last put instead of the deletion's.
    zh: 删除事件带的是最后一次写入的 revision，而不是删除的 revision。
  changes:
    - file: write_txn.ts
      from: this.#append(describeDeletion(prevKv, this.revision), revision);
      to: this.#append(describeDeletion(prevKv, prevKv.modRevision), revision);

ttl-as-granted:
  killed-by: lease.status
  mistake:
    en: timeToLive always returns the granted TTL instead of the remaining time.
    zh: timeToLive 总是返回授予时的 TTL，而不是剩余时间。
  changes:
    - file: lease.ts
      from: |2
            const { ttl, expiresAt, keys } = this.#lease(id);
            return { id, ttl: expiresAt - this.clock.now(), grantedTTL: ttl, keys: [...keys].sort() };
      to: |2
            const { ttl, keys } = this.#lease(id);
            return { id, ttl, grantedTTL: ttl, keys: [...keys].sort() };

txn-op-by-op:
  killed-by: txn.one-revision
  mistake:
    en: Each operation is written separately, so one transaction gets several revisions.
    zh: 每个操作单独写入，一个事务占用了多个 revision。
  changes:
    - file: txn.ts
      from: |2
            return this.write((txn) => {
              const responses = ops.map((op) => carryOut(txn, op));
              return {
                header: { revision: txn.events.length > 0 ? txn.revision : this.currentRevision },
                succeeded,
                responses,
              };
            });
      to: |2
            const responses = ops.map((op) => this.write((txn) => carryOut(txn, op)));
            return { header: { revision: this.currentRevision }, succeeded, responses };

unknown-lease:
  killed-by: lease.unknown
  mistake:
    en: A put with an unknown lease is accepted, so its key never expires.
    zh: put 指定的租约不存在，却没有被拒绝，这个 key 永远不会到期。
  changes:
    - file: lease.ts
      from: |2
            if (request.lease) this.#lease(request.lease);
      to: ""

version-of-all-time:
  killed-by: store.delete
  mistake:
    en: The version counts changes across all generations.
    zh: version 把所有 generation 的改动都算了进去。
  changes:
    - file: write_txn.ts
      from: const version = (before?.version ?? 0) + 1;
      to: const version = keyIndex.since(0).length;

watch-after-start:
  killed-by: watch.past
  mistake:
    en: A watch skips its start revision.
    zh: watch 漏掉了起始 revision 本身。
  changes:
    - file: watch.ts
      from: |2
              this.#fallBehind(watching);
            }
      to: |2
              watching.minRevision += 1;
              this.#fallBehind(watching);
            }

watch-canceled-stays:
  killed-by: watch.cancel
  mistake:
    en: A canceled watch is not removed, so the store keeps sending to it.
    zh: 已取消的 watch 没有移除，store 仍在向它发送响应。
  changes:
    - file: watch.ts
      from: |2
            this.synced.delete(watching);
            this.unsynced.delete(watching);
      to: |2
            watching.channel.close();

watch-compacted-includes:
  killed-by: watch.compacted
  mistake:
    en: A watch from the compaction revision itself is canceled, although it has missed nothing.
    zh: 从压缩位置本身开始的 watch 并没有漏掉事件，却被取消了。
  changes:
    - file: watch.ts
      from: if (watching.minRevision < this.compactRevision) {
      to: if (watching.minRevision <= this.compactRevision) {

watch-empty-responses:
  killed-by: watch.keys
  mistake:
    en: Watchers are sent empty responses for changes outside their range.
    zh: 范围之外的改动也会给 watcher 发送空响应。
  changes:
    - file: watch.ts
      from: |2
              if (wanted.length === 0) continue;
      to: ""

watch-event-by-event:
  killed-by: watch.together
  mistake:
    en: Each event is sent in its own response, so a client can see half of a transaction.
    zh: 每个事件单独发送，客户端可能只看到半个事务。
  changes:
    - file: watch.ts
      from: |2
            return channel.send({
              header: { revision: this.currentRevision },
              events: prevKv ? events : events.map(({ type, kv }) => ({ type, kv })),
              canceled: false,
              compactRevision: 0,
            });
      to: |2
            return events.every((event) =>
              channel.send({
                header: { revision: this.currentRevision },
                events: [prevKv ? event : { type: event.type, kv: event.kv }],
                canceled: false,
                compactRevision: 0,
              }),
            );

watch-everything:
  killed-by: watch.keys
  mistake:
    en: Every watcher gets the events of every key.
    zh: 每个 watcher 都收到了所有 key 的事件。
  changes:
    - file: watch.ts
      from: |2
              const wanted = events.filter(({ kv }) => contains(watching.range, kv.key));
              if (wanted.length === 0) continue;
      to: ""
    - file: watch.ts
      from: if (this.#send(watching, wanted)) watching.minRevision = revision + 1;
      to: if (this.#send(watching, events)) watching.minRevision = revision + 1;
    - file: watch.ts
      from: |2
            const missed = stored.filter(
              ({ revision, kv }) =>
                revision.main >= watching.minRevision && contains(watching.range, kv.key),
            );
      to: |2
            const missed = stored.filter(({ revision }) => revision.main >= watching.minRevision);

watch-future-behind:
  killed-by: watch.future
  mistake:
    en: A watch from a future revision is treated as behind, so catching up resets its start.
    zh: 起点在未来的 watch 被当作落后，补发时起点被重置了。
  changes:
    - file: watch.ts
      from: "} else if (startRevision === 0 || startRevision >= next) {"
      to: "} else if (startRevision === 0) {"

watch-past-twice:
  killed-by: watch.past
  mistake:
    en: Changes during catch-up are sent live and then again from the backend.
    zh: 追赶期间的改动先实时发送，又从 backend 补发了一次。
  changes:
    - file: watch.ts
      from: |2
            const revision = this.currentRevision;
      to: |2
            const revision = this.currentRevision;
            for (const watching of this.unsynced) {
              const wanted = events.filter(({ kv }) => contains(watching.range, kv.key));
              if (wanted.length > 0) this.#send(watching, wanted);
            }

watch-prev-kv-edge:
  killed-by: watch.compacted
  mistake:
    en: An event omits prevKv when the previous state is at the compaction revision, although that state is still readable.
    zh: 之前的状态恰好在压缩位置上时仍然可读，事件却没有带上 prevKv。
  changes:
    - file: watch.ts
      from: before >= this.compactRevision
      to: before > this.compactRevision

watch-skips-compacted:
  killed-by: watch.compacted
  mistake:
    en: A watch from a compacted revision starts with the remaining events instead of being canceled.
    zh: 从已压缩的 revision 开始的 watch 直接收到剩余的事件，没有被取消。
  changes:
    - file: watch.ts
      from: |2
              if (watching.minRevision < this.compactRevision) {
                if (!this.#end(watching, this.compactRevision)) this.#fallBehind(watching);
              } else if (this.#catchUp(watching, stored)) {
      to: |2
              if (this.#catchUp(watching, stored)) {
