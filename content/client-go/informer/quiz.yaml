questions:
  - id: watch-ended
    section: endings
    prompt:
      en: "A watch has delivered events for seven minutes. Then the server closes it. What does the Reflector do?"
      zh: "一个 watch 已接收了七分钟的事件，随后被服务端关闭。Reflector 会怎么做？"
    options:
      - id: list
        text: { en: "It lists again, then watches from the list's version", zh: "重新 list，再从该 list 的版本开始 watch" }
        explanation:
          en: "Then every informer would list all its objects every few minutes. Nothing has happened that makes the last version unusable."
          zh: "那样每个 Informer 每隔几分钟就要 list 一遍全部对象，而最后的版本并没有失效。"
      - id: rewatch
        correct: true
        text: { en: "It watches again from the last version, at once", zh: "立即从最后的版本重新 watch" }
        explanation:
          en: "It is normal for a watch to end. The server still has the history from the last version on, so nothing is missed."
          zh: "watch 结束是正常现象。服务端仍保留着最后版本之后的历史，不会漏掉变化。"
      - id: backoff
        text: { en: "It backs off, then watches from the last version", zh: "先退避，再从最后的版本 watch" }
        explanation:
          en: "That is for a server that is busy (429) or cannot be reached. This watch ended normally."
          zh: "服务端繁忙（429）或连不上时才这样做。这个 watch 是正常结束的。"
      - id: newest
        text: { en: "It watches from the current moment, without a version", zh: "不带版本，从现在开始 watch" }
        explanation:
          en: "It would miss whatever happened between the end of one watch and the start of the next."
          zh: "前一个 watch 结束到后一个开始之间的变化就丢了。"

  - id: relist-version
    section: relist
    prompt:
      en: "After a 410, the Reflector lists with the last version it knows instead of `\"0\"`. What does that prevent?"
      zh: "收到 410 之后，Reflector 用已知的最后版本 list，而不是 `\"0\"`。这是为了防止什么？"
    options:
      - id: stale
        correct: true
        text: { en: "Getting an older state from a server that lags", zh: "落后的 API Server 返回更旧的状态" }
        explanation:
          en: "In a list, a version means \"not older than this\". With `\"0\"` any cache may answer, even one that is older than your own."
          zh: "list 请求里的版本表示“不早于此版本”。用 `\"0\"` 时，任何缓存都可以响应，哪怕它比你的还旧。"
      - id: cost
        text: { en: "Making the server read from etcd, which is expensive", zh: "服务端不得不去读 etcd，造成很大的开销" }
        explanation:
          en: "Both can be answered from the server's cache. Only the empty version asks for the newest state."
          zh: "两种请求都可以由服务端的缓存响应，版本留空才表示要最新状态。"
      - id: gap
        text: { en: "Losing events between the list and the watch", zh: "list 与 watch 之间丢失事件" }
        explanation:
          en: "What prevents that is the version in the list *response*. The watch begins there, whatever the list asked for."
          zh: "不丢事件靠的是 list *响应*里的版本：无论请求了什么版本，watch 都从响应里的版本开始。"
      - id: expired
        text: { en: "Getting a second 410 in response to the list", zh: "这次 list 又收到一个 410" }
        explanation:
          en: "On the contrary: the server may refuse the last version. The Reflector then lists at once with an empty version."
          zh: "恰恰相反，带上这个版本反而可能被服务端拒绝，这时 Reflector 会立即用空版本再 list 一次。"

  - id: tombstone
    section: tombstone
    kind: multiple
    prompt:
      en: "`onDelete` is called with a `DeletedFinalStateUnknown`. What can you be certain of?"
      zh: "`onDelete` 收到一个 `DeletedFinalStateUnknown`。哪些是可以确定的？"
    options:
      - id: key
        correct: true
        text: { en: "The object's key", zh: "对象的 key" }
        explanation:
          en: "The key is always there, and it is what a controller puts into its work queue."
          zh: "key 一定有，控制器放进工作队列的也正是它。"
      - id: gone
        correct: true
        text: { en: "That a relist did not contain an object with that key", zh: "某次重新 list 的结果里，没有这个 key 的对象" }
        explanation:
          en: "That is how the deletion was found. A new object with the same name may exist by now."
          zh: "删除就是这样发现的。现在可能又有了同名的新对象。"
      - id: final
        text: { en: "The object's state at the time of its deletion", zh: "对象被删除时的状态" }
        explanation:
          en: "As the name says, the final state is unknown. `obj` is only the last state this informer saw."
          zh: "名字里的 Unknown 指的正是它。`obj` 只是这个 Informer 最后见到的状态。"
      - id: last-delta
        text: { en: "That the handler has seen every earlier state", zh: "处理函数已收到此前的每个状态" }
        explanation:
          en: "The object may have changed any number of times while the informer was disconnected."
          zh: "断线期间，对象在被删除之前可能变化过任意多次。"

  - id: has-synced
    section: synced
    prompt:
      en: "The first list contains 500 pods. When does the informer's `hasSynced` become true?"
      zh: "首次 list 有 500 个 Pod。Informer 的 `hasSynced` 何时变为 true？"
    options:
      - id: listed
        text: { en: "When the response to the list has arrived", zh: "收到完整的 list 响应时" }
        explanation:
          en: "At that point all 500 are queued and the store is still empty. A controller that starts now believes there are no pods."
          zh: "这时 500 个 key 都在排队，本地缓存还是空的。控制器若现在开始工作，会以为没有 Pod。"
      - id: popped
        correct: true
        text: { en: "When all 500 keys have been processed into the store", zh: "500 个 key 都写入本地缓存时" }
        explanation:
          en: "Whether the handlers have been called for them is a different question, which each handler's own `hasSynced` answers."
          zh: "处理函数是否都已调用是另一个问题，要看各个处理函数自己的 `hasSynced`。"
      - id: handled
        text: { en: "When every handler has been called for all 500 pods", zh: "每个处理函数都调用过 500 次时" }
        explanation:
          en: "That is what each handler's own `hasSynced` tells you. The informer's `hasSynced` is only about the store."
          zh: "那要看各个处理函数自己的 `hasSynced`。Informer 的 `hasSynced` 只反映本地缓存的状态。"
      - id: watching
        text: { en: "When the watch that follows the list is open", zh: "随后的 watch 建立时" }
        explanation:
          en: "The watch makes no difference. Even without it, the store is complete as of the list's version."
          zh: "这与 watch 无关。没有 watch，本地缓存也已包含 list 时的全部对象。"

  - id: index-update
    section: indices
    prompt:
      en: "In an index by node, `web` is listed under n1. An update says that `web` is now on n2. How does the store find out that it has to be removed from n1?"
      zh: "在按节点建立的索引里，`web` 位于 n1 之下。一次更新表明 `web` 现在在 n2。本地缓存怎样得知要把它从 n1 下移除？"
    options:
      - id: stored
        correct: true
        text: { en: "From the object that is still in the store", zh: "看本地缓存里现有的那个对象" }
        explanation:
          en: "Apply the index function to the *stored* object, and you get exactly the values its key is listed under."
          zh: "对本地缓存里的对象调用索引函数，就知道它的 key 目前记在哪些索引值下。"
      - id: arriving
        text: { en: "From the object that has just arrived", zh: "看刚收到的对象" }
        explanation:
          en: "It only mentions n2. It does not say where the pod was before."
          zh: "它只包含 n2，不包含之前的节点。"
      - id: type
        text: { en: "From the type of the delta, `Updated`", zh: "看 delta 的类型 `Updated`" }
        explanation:
          en: "The type only says how the change was reported. It could also be `Replaced`."
          zh: "类型只说明变化是怎么来的，也可能是 `Replaced`。"
      - id: scan
        text: { en: "From the API server, with one more request", zh: "再发一个请求，问 API Server" }
        explanation:
          en: "The server would return the pod's current state, on n2. It does not know what your index contains."
          zh: "服务端只会返回 Pod 现在的状态，也就是在 n2 上。它不知道你的索引里有什么。"

  - id: real-fifo
    section: delta-rules
    prompt:
      en: "Why did RealFIFO replace DeltaFIFO?"
      zh: "RealFIFO 为什么取代了 DeltaFIFO？"
    options:
      - id: order
        correct: true
        text: { en: "DeltaFIFO could reorder the changes of different objects", zh: "DeltaFIFO 会打乱不同对象之间的变化顺序" }
        explanation:
          en: "DeltaFIFO groups changes by key, so a later change to one object can come before an earlier change to another. RealFIFO preserves the server's order."
          zh: "DeltaFIFO 按 key 分组，一个对象较晚的变化可能先于另一个对象较早的变化。RealFIFO 则保持服务端的顺序。"
      - id: lost
        text: { en: "DeltaFIFO lost events when an object changed very often", zh: "对象变化频繁时，DeltaFIFO 会丢失事件" }
        explanation:
          en: "It keeps every delta, except that two deletions in a row become one."
          zh: "它会保留所有 delta，只是把连续两次删除合并为一次。"
      - id: older
        text: { en: "DeltaFIFO could take a single object back to an older version", zh: "DeltaFIFO 会让单个对象倒退到更旧的版本" }
        explanation:
          en: "The order was right for each individual object. It was only wrong between objects."
          zh: "单个对象的顺序没有问题，乱的是不同对象之间的顺序。"
      - id: memory
        text: { en: "RealFIFO needs less memory when processing falls behind", zh: "处理跟不上时，RealFIFO 更省内存" }
        explanation:
          en: "It merges nothing, so it needs more memory when processing falls behind."
          zh: "它不合并变化，处理跟不上时反而占用更多内存。"

  - id: guarantees
    section: mistakes
    kind: multiple
    prompt:
      en: "Your `onUpdate` handler is called with `web@7`. What can you rely on?"
      zh: "你的 `onUpdate` 处理函数收到了 `web@7`。哪些是可以确定的？"
    options:
      - id: applied
        correct: true
        text: { en: "The store has already been updated with this change", zh: "这次变化已经写入了本地缓存" }
        explanation:
          en: "The store is updated before the handlers are notified. By now it may hold an even newer state."
          zh: "先更新本地缓存，再通知处理函数。此刻本地缓存里甚至可能已经是更新的状态。"
      - id: server
        text: { en: "The API server still has version 7 of the object", zh: "API Server 上的对象仍是版本 7" }
        explanation:
          en: "The cache lags behind the server, where the object may have changed again."
          zh: "缓存落后于服务端，那里的对象可能又变了。"
      - id: every
        text: { en: "The handler was called for each earlier state of `web`", zh: "处理函数收到过 `web` 此前的每个状态" }
        explanation:
          en: "States can be skipped, for example when the informer has to list again."
          zh: "中间的状态可能被跳过，比如 Informer 重新 list 的时候。"
      - id: others
        text: { en: "The other handlers have finished with this change", zh: "其他处理函数已经处理完这次变化" }
        explanation:
          en: "Each handler has its own buffer, and works at its own pace."
          zh: "每个处理函数都有自己的缓冲区，各按各的节奏处理。"
