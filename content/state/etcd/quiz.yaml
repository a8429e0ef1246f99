questions:
  - id: count
    section: revisions
    prompt:
      en: "A new store runs `put a`, `put b`, `delete a`, `delete a`, `put a`. What are the create revision, mod revision and version of `a` now?"
      zh: "新建的 store 依次执行 `put a`、`put b`、`delete a`、`delete a`、`put a`。此时 `a` 的 create revision、mod revision 和 version 各是多少？"
    options:
      - id: five
        correct: true
        text: { en: "create 5, mod 5, version 1", zh: "create 5，mod 5，version 1" }
        explanation:
          en: "The two puts are 2 and 3, and the tombstone is 4. The second delete finds nothing, so it gets no revision. The put at 5 creates the key again."
          zh: "前两次写入的 revision 是 2 和 3，墓碑是 4。第二次删除没有找到 key，不占 revision。最后一次写入是 revision 5，重新创建了这个 key。"
      - id: six
        text: { en: "create 6, mod 6, version 1", zh: "create 6，mod 6，version 1" }
        explanation:
          en: "This counts the second delete. It changed nothing, so the store stayed at 4."
          zh: "这样就把第二次删除也算进去了。它没有改动任何数据，store 仍停在 4。"
      - id: old-life
        text: { en: "create 2, mod 5, version 2", zh: "create 2，mod 5，version 2" }
        explanation:
          en: "A key that is put after its deletion counts as newly created, and its version starts at 1."
          zh: "删除之后再写入等于重新创建，version 从 1 开始。"
      - id: from-one
        text: { en: "create 4, mod 4, version 1", zh: "create 4，mod 4，version 1" }
        explanation:
          en: "A new store is already at revision 1, so the first put is 2."
          zh: "新建的 store 已经在 revision 1，所以第一次写入是 2。"

  - id: conflict
    section: resource-version
    repeats: other-field
    prompt:
      en: "Two clients read the same Deployment at resourceVersion 900, and both update it. What happens to the second update?"
      zh: "两个客户端都读到 resourceVersion 为 900 的同一个 Deployment，然后都去更新它。第二个更新会怎样？"
    options:
      - id: compare
        correct: true
        text: { en: "Nothing is written, because the object is no longer at 900", zh: "不会写入，因为对象的版本已经不是 900" }
        explanation:
          en: "The first update has raised the mod revision. The API server compares it with the 900 in the request and answers 409 Conflict. The client reads the object again and repeats its change."
          zh: "第一个更新已经改变了 mod revision。API Server 拿它与请求里的 900 比较，发现不一致，返回 409 Conflict。客户端应该重新读取对象，再改一遍。"
      - id: lock
        text: { en: "It waits until the first client releases its lock", zh: "等待第一个客户端释放锁" }
        explanation:
          en: "There is no lock. So a client that crashes between reading and writing blocks nobody."
          zh: "这里没有锁。因此，即使客户端在读取之后、写入之前崩溃，也不会阻塞别人。"
      - id: merge
        text: { en: "The API server merges it with the first, field by field", zh: "API Server 把它与第一个更新逐字段合并" }
        explanation:
          en: "etcd does not look inside values, and the API server does not merge updates either. Use a patch or server-side apply for that."
          zh: "etcd 不解析值的内容，API Server 也不会合并两次 update。需要合并时，应该使用 patch 或 Server-Side Apply。"
      - id: version
        text: { en: "It is written if the key's version equals the number of updates that the client has seen", zh: "如果 key 的 version 等于客户端见过的更新次数，就写入" }
        explanation:
          en: "The version starts over when a key is created again, so it could match an object that the client has never seen."
          zh: "key 重新创建后，version 会从头计数，即使数字恰好对得上，也可能已经是客户端从未见过的另一个对象。"

  - id: compact-keeps
    section: compaction
    kind: multiple
    prompt:
      en: "One key was put at 5, 8 and 12. Another was put at 6 and deleted at 9. Then the store ran `compact(9)`. Which of these still work?"
      zh: "一个 key 在 revision 5、8、12 各写入一次，另一个在 revision 6 写入、revision 9 删除。随后执行 `compact(9)`。下面哪些操作仍然可行？"
    options:
      - id: at-nine
        correct: true
        text: { en: "Reading the first key at revision 9", zh: "读取第一个 key 在 revision 9 的值" }
        explanation:
          en: "You can still read at the revision of the compaction. The change at 8 is the key's value at 9, so it is kept."
          zh: "压缩到的那个 revision 本身可读。revision 8 写入的内容就是这个 key 在 revision 9 的值，所以保留了下来。"
      - id: at-eight
        text: { en: "Reading the first key at revision 8", zh: "读取第一个 key 在 revision 8 的值" }
        explanation:
          en: "The record is still there, but 8 is older than the compaction, so the answer is ErrCompacted for every key."
          zh: "记录虽然还在，但 8 早于压缩位置，对任何 key 都返回 ErrCompacted。"
      - id: watch-nine
        correct: true
        text: { en: "Watching from 9, and getting the deletion at 9", zh: "从 9 开始 watch，并收到 revision 9 的删除事件" }
        explanation:
          en: "A tombstone at the revision of the compaction is kept for exactly this purpose (since 3.5.16)."
          zh: "压缩位置上的墓碑就是为此保留的（从 3.5.16 起）。"
      - id: watch-eight
        text: { en: "Watching from 8, and getting the change at 8 first", zh: "从 8 开始 watch，并先收到 revision 8 的改动" }
        explanation:
          en: "Some changes from 8 on may have been deleted, so the watch is canceled, with compact revision 9."
          zh: "8 之后的改动可能已经不完整，所以这个 watch 会被取消，响应中的 compact revision 是 9。"

  - id: slow-watcher
    section: watch
    prompt:
      en: "A client opens a watch and then reads nothing for a minute, while thousands of writes happen. What happens?"
      zh: "客户端打开一个 watch，接着一分钟没有读取，期间发生了几千次写入。结果会怎样？"
    options:
      - id: behind
        correct: true
        text: { en: "It catches up from the backend, unless that history was compacted", zh: "只要历史没被压缩，之后就从 backend 补齐" }
        explanation:
          en: "The channel is full after 128 responses. From then on etcd only remembers the watcher's position, because the backend has the history anyway."
          zh: "缓冲 128 个响应之后，通道就满了。此后 etcd 只需记住这个 watch 发到了哪里，因为历史都在 backend 里。"
      - id: blocks
        text: { en: "The writes have to wait until the client starts reading again", zh: "写入被阻塞，直到这个客户端恢复读取" }
        explanation:
          en: "etcd tries to send the event, and carries on if there is no room. One stuck client must not stop the cluster."
          zh: "etcd 只是尝试发送，通道满了就先跳过，不影响写入。不能让一个卡住的客户端拖垮整个集群。"
      - id: dropped
        text: { en: "The oldest events are dropped, and the watch continues with the newest", zh: "丢弃最旧的事件，继续发送最新的" }
        explanation:
          en: "Then the client's copy would stay wrong and nobody would notice. A watch either has no gaps, or it ends with an error."
          zh: "那样客户端的缓存会一直是错的，而且没人会发现。watch 要么不漏事件，要么报错结束。"
      - id: memory
        text: { en: "etcd keeps all the events in memory until the client reads them", zh: "etcd 把所有事件留在内存里，等客户端来读" }
        explanation:
          en: "Then a single client could use up the server's memory. What could not be sent is read from the backend later."
          zh: "那样一个客户端就能耗尽服务器的内存。没能发出的事件，之后再从 backend 读取。"

  - id: lease-end
    section: leases
    prompt:
      en: "A lease with forty keys attached expires. How many revisions does that take, and what does a watcher of all keys get?"
      zh: "40 个 key 绑定在同一个租约上，租约到期了。这占几个 revision？watch 全部 key 的 watcher 会收到什么？"
    options:
      - id: one
        correct: true
        text: { en: "One revision, and forty deletions in one response", zh: "一个 revision；一个响应里有 40 个删除事件" }
        explanation:
          en: "All keys of the lease are deleted in one transaction. Nobody sees a state in which only half of them are gone."
          zh: "租约的所有 key 在一个事务里删除，不会有人看到只删了一半的状态。"
      - id: forty
        text: { en: "Forty revisions, with one deletion each", zh: "40 个 revision，每个包含一次删除" }
        explanation:
          en: "Then others could see some keys of an expired lease while the rest are already gone."
          zh: "那样就会有人看到：同一个租约到期后，有的 key 已经删除，有的还在。"
      - id: silent
        text: { en: "No revision; the keys simply disappear", zh: "不占 revision，key 直接消失" }
        explanation:
          en: "A deletion is a change. Without a revision no watcher could learn of it."
          zh: "删除也是改动。如果不占 revision，watcher 就无从得知。"
      - id: expired
        text: { en: "One revision, and forty events of type EXPIRE", zh: "一个 revision，40 个 EXPIRE 类型的事件" }
        explanation:
          en: "There are only two types of events, PUT and DELETE. (The old v2 API had an `expire` action.)"
          zh: "事件只有 PUT 和 DELETE 两种类型。（旧的 v2 API 有过 `expire`。）"

  - id: disk-full
    section: compaction
    prompt:
      en: "The database file has reached its quota, and etcd accepts no more writes. Deleting a thousand objects does not help. Why?"
      zh: "数据库文件达到配额，etcd 不再接受写入。删除 1000 个对象也没有用，为什么？"
    options:
      - id: file
        correct: true
        text: { en: "The file shrinks only after compaction and defragmentation", zh: "压缩并整理碎片之后，文件才会变小" }
        explanation:
          en: "Compact, defragment one member at a time, and then disarm the alarm."
          zh: "先压缩，再逐个成员整理碎片，最后解除告警。"
      - id: raft
        text: { en: "The Raft log still contains the objects, and it counts too", zh: "Raft 日志里还有这些对象，也计入配额" }
        explanation:
          en: "The quota applies to the backend's file. The log is in other files, and is truncated after snapshots."
          zh: "配额只针对 backend 的文件。日志存在别的文件里，快照之后会截断。"
      - id: index
        text: { en: "The index in memory still contains the keys, and it counts too", zh: "内存索引里还有这些 key，也计入配额" }
        explanation:
          en: "It does, until the next compaction. But the quota does not count memory."
          zh: "下一次压缩之前确实如此，但配额不计算内存。"
      - id: lease
        text: { en: "The objects take up space until their leases have expired", zh: "这些对象要等租约到期才会释放空间" }
        explanation:
          en: "A deleted key no longer belongs to a lease, and most objects never had one."
          zh: "key 删除后就与租约解绑了，何况大多数对象根本没有绑定租约。"

  - id: new-revision
    section: revisions
    kind: multiple
    prompt:
      en: "Which of these requests raise the store's revision?"
      zh: "下面哪些请求会让 store 的 revision 增加？"
    options:
      - id: same-value
        correct: true
        text: { en: "A put of the value that the key already has", zh: "写入与当前值相同的值" }
        explanation:
          en: "etcd does not compare the old value with the new one. Every put is a change."
          zh: "etcd 不比较新旧值，每次写入都算改动。"
      - id: missing-key
        text: { en: "A deletion of a key that does not exist", zh: "删除一个不存在的 key" }
        explanation:
          en: "Nothing is deleted, so there is no tombstone and no new revision."
          zh: "什么也没删，所以既没有墓碑，也没有新的 revision。"
      - id: failed-compare
        text: { en: "A transaction that fails its comparison and only reads", zh: "比较不成立、只执行了读取的事务" }
        explanation:
          en: "Its `else` branch writes nothing, so the revision stays as it is."
          zh: "“否则”分支没有写入，revision 不变。"
      - id: compaction
        text: { en: "A compaction that removes old revisions", zh: "清理旧 revision 的压缩" }
        explanation:
          en: "Compaction removes history. It changes no key's current value."
          zh: "压缩只清理历史，不改变任何 key 的当前值。"
