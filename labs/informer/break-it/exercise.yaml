component: { en: the informer's queue and store, zh: informer 的队列与本地缓存 }
files: [delta_fifo.ts, process_deltas.ts, indexer.ts]
setup:
  en: Your test plays the Reflector, and decides when the queue is popped. The queue and the store start empty, and the store has an index on each pod's `app`.
  zh: 你的测试扮演 Reflector，并决定何时从队列中弹出。队列和本地缓存一开始都是空的，本地缓存按 Pod 的 `app` 建了索引。
steps:
  - en: "`added(pod)`, `modified(pod)` and `deleted(pod)` put a watch event into the queue."
    zh: "`added(pod)`、`modified(pod)` 和 `deleted(pod)` 把一个 watch 事件放入队列。"
  - en: "`list(pods)` gives the result of a list to the queue's `replace`."
    zh: "`list(pods)` 把一次 list 的结果交给队列的 `replace`。"
  - en: '`pop()` applies the deltas of one key to the store. It returns the calls of the handler, such as `["add web@1", "update web@2", "delete web@2"]`, or `[]` if the queue is empty.'
    zh: '`pop()` 把一个键的全部 delta 应用到本地缓存，并返回处理函数收到的调用，如 `["add web@1", "update web@2", "delete web@2"]`。队列为空时返回 `[]`。'
  - en: "`hasSynced()` returns whether the queue has synced."
    zh: "`hasSynced()` 返回队列是否已完成同步。"
  - en: '`stored()` returns the sorted contents of the store, such as `["web@1"]`. `withApp(app)` returns the sorted names that the index has for an app.'
    zh: '`stored()` 返回排序后的本地缓存内容，如 `["web@1"]`。`withApp(app)` 返回索引中某个 app 对应的名字，同样已排序。'
example: |
  t.list([{ name: "web", version: 1 }]);
  t.pop().expect(["add web@1"]);
