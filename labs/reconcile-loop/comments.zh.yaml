# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The API server clients that the controller can use. kubectl makes the same requests.
  zh: 控制器可以向 API Server 发出的请求，与你使用 kubectl 时一样。
- en: Builds a pod from the ReplicaSet's template. The API server generates the rest of its name.
  zh: 按 ReplicaSet 的模板生成的 Pod，名字由 API Server 补全。
- en: "One pass of the loop: observe, compare, act."
  zh: 循环的一轮：观察、比较、行动。
- en: "Stage 2: carry out the plan."
  zh: 阶段 2：执行 plan。
- en: "Called for each event. It has a flaw: see stage 3."
  zh: 每个事件调用一次。它有什么问题，阶段 3 见分晓。
- en: "how many pods you want: 3"
  zh: 想要几个 Pod：3
- en: 'what you have: ["web-a", "web-b"]'
  zh: 现有的：["web-a", "web-b"]
- en: How many pods are missing?
  zh: 还缺几个 Pod？
- en: Which pods are extra? List their names.
  zh: 哪些 Pod 是多余的？列出它们的名字。
- en: Plans how to get to `desired` pods. It keeps the first pods in `actual`.
  zh: 算出要创建和删除什么，才能正好有 `desired` 个 Pod。保留的是 `actual` 里排在前面的。
- en: Stage 7. The most pods that one pass creates or deletes. Kubernetes' BurstReplicas is 500.
  zh: 阶段 7。一轮最多创建或删除这么多个 Pod（Kubernetes 的 BurstReplicas 是 500）。
- en: "One pass of the loop: observe, compare, act. It follows pkg/controller/replicaset, but has no cache. Its reads are never stale, so it need not remember which pods it has just created."
  zh: 循环的一轮：观察、比较、行动。参照 pkg/controller/replicaset，但不用缓存。读到的状态永远不会过期，所以不需要记住自己刚刚创建了什么。
- en: "Stage 5: the garbage collector deletes the pods of a deleted ReplicaSet."
  zh: 阶段 5：ReplicaSet 已删除时，它的 Pod 由垃圾回收器清理。
- en: "Stage 5: a pod that is shutting down does not count."
  zh: 阶段 5：正在终止的 Pod 不计入个数。
- en: "Stage 4: the pods that are not ready go last."
  zh: 阶段 4：未就绪的 Pod 排在最后。
- en: "Stages 4 and 7: the plan may name any pods, so use only their number. Delete that many from the end of the list, because the pods that are not ready are sorted last."
  zh: 阶段 4 和 7：计划可以列出任意几个 Pod。这里从列表末尾删掉同样的个数，未就绪的 Pod 都排在那里。
- en: "Stage 6: write the status only if it has changed."
  zh: 阶段 6：status 有变化才写入。
- en: Stage 5. Lets every error except NotFound propagate.
  zh: 阶段 5。除 NotFound 之外的错误都继续抛出。
- en: "Stage 3. Every event gets the same handling: ignore it, and sync from the current state."
  zh: 阶段 3。不管发生了什么事件，处理方式都一样：重新观察实际状态。
- en: "`reconcile` deletes from the front, so pods that are not ready go there."
  zh: "`reconcile` 从列表开头删除，所以把未就绪的 Pod 放在开头。"
- en: Wait for every response, even after a failure, so that the next pass sees all the changes.
  zh: 即使有请求失败，也要等到所有响应，这样下一轮才能看到全部变化。
