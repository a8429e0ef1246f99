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
- en: The most pods that one pass creates or deletes. Kubernetes' BurstReplicas is 500.
  zh: 一轮最多创建或删除这么多个 Pod（Kubernetes 的 BurstReplicas 是 500）。
- en: "One pass of the loop: observe, compare, act. It follows pkg/controller/replicaset, but has no cache. Its reads are never stale, so it need not remember which pods it has just created."
  zh: 循环的一轮：观察、比较、行动。参照 pkg/controller/replicaset，但不用缓存。读到的状态永远不会过期，所以不需要记住自己刚刚创建了什么。
- en: The plan may name any pods, so use only their number. Delete that many from the end of the list, because the pods that are not ready are sorted last.
  zh: 计划可以列出任意几个 Pod。这里从列表末尾删掉同样的个数，未就绪的 Pod 都排在那里。
- en: "Every event gets the same handling: ignore its contents, and sync from the current state."
  zh: 不管发生了什么事件，处理方式都一样：重新观察实际状态。
- en: "`reconcile` deletes from the front, so pods that are not ready go there."
  zh: "`reconcile` 从列表开头删除，所以把未就绪的 Pod 放在开头。"
- en: Wait for every response, even after a failure, so that the next pass sees all the changes.
  zh: 即使有请求失败，也要等到所有响应，这样下一轮才能看到全部变化。
