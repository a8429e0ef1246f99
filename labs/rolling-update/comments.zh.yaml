# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The cached objects for one Deployment.
  zh: 控制器缓存中与一个 Deployment 有关的内容。
- en: Returns how many of a ReplicaSet's pods haven't exited yet, including terminating ones.
  zh: ReplicaSet 还有多少 Pod 没有结束，包括正在终止的。
- en: The writes of one sync, in the order they are sent.
  zh: 一次同步的写操作，按发送顺序排列。
- en: The Deployment with its new status and revision; undefined if neither has changed.
  zh: 带有新 status 和版本号的 Deployment；两者都没变时为 undefined。
- en: When to sync again even without an event, in ms.
  zh: 即使没有事件，多久之后也要再同步一次，单位 ms。
- en: "Runs one sync of the Deployment controller: calls your functions, and turns their results into API writes."
  zh: Deployment 控制器的一次同步：调用你的函数做决策，再把结果变成写操作。
- en: The name comes from the template, so a repeated sync can't create a second ReplicaSet.
  zh: 名字由模板决定，所以重复同步不会多建一个 ReplicaSet。
- en: Records the Deployment size that this ReplicaSet was scaled for, so that a later sync can detect a change to `spec.replicas`.
  zh: 记下这次扩缩容时 Deployment 的期望副本数，之后的同步靠它发现 `spec.replicas` 变了。
- en: Sets the new ReplicaSet's revision, and copies the Deployment's annotations and `minReadySeconds` to it.
  zh: 给新 ReplicaSet 写上版本号，以及 Deployment 的注解和 `minReadySeconds`。
- en: nextStep returned "create", but the new ReplicaSet already exists
  zh: nextStep 返回了 "create"，但新的 ReplicaSet 已经存在
- en: The counts and conditions that `kubectl rollout status` reads (pkg/controller/deployment/progress.go).
  zh: "`kubectl rollout status` 读取的计数和 condition（pkg/controller/deployment/progress.go）。"
- en: A stuck rollout produces no events, so the controller must schedule its own check at the deadline.
  zh: 卡住的发布不产生事件，控制器必须自己定时回来检查期限。
- en: A condition's timestamps are updated only if the condition changes. Otherwise every status write would trigger another one.
  zh: condition 没变就不更新时间，否则每写一次 status 都会触发下一次写入。
- en: A request. Each one has its own connection.
  zh: 一个请求，独占一条连接。
- en: Sends the response. If the process exits first, the request is lost.
  zh: 发送响应。进程退出时还没有响应的请求就丢了。
- en: The operations available to the server process. Its port is open from the start.
  zh: 服务端进程可以执行的操作。端口一启动就是打开的。
- en: Loads what the application needs, then calls `done`. Requests that arrive before that fail.
  zh: 加载应用所需的数据，然后调用 `done`。在此之前到达的请求都会失败。
- en: Does the work for a request, then calls `done`.
  zh: 处理一个请求，然后调用 `done`。
- en: Closes the port. New connections are refused, but open ones continue.
  zh: 关闭端口。新连接会被拒绝，已有的连接不受影响。
- en: Ends the process at once.
  zh: 立即结束进程。
- en: How far a rollout may go above and below the desired size, in pods.
  zh: 发布期间最多可以比期望值多几个、少几个 Pod。
- en: Turns the two settings into numbers of pods (pkg/controller/deployment/util).
  zh: 把两个参数换算成 Pod 个数（pkg/controller/deployment/util）。
- en: The limits that apply to a Deployment.
  zh: 一个 Deployment 实际生效的限制。
- en: The spec of the Deployment `web`.
  zh: Deployment `web` 的 spec。
- en: The controller's action for one sync. `replicaSets` holds the new sizes. Unchanged ReplicaSets may be left out.
  zh: 控制器在一次同步中要做的事。`replicaSets` 给出新的副本数，没有变化的可以省略。
- en: A Deployment's status with every count filled in.
  zh: Deployment 的 status，各项计数都已填好。
- en: "How many pods the object asks for: `spec.replicas`."
  zh: 对象期望的 Pod 数，即 `spec.replicas`。
- en: The number of available pods. Right after a scale-down, the status still counts pods that are about to be deleted, so this is capped at `spec.replicas`.
  zh: 可用的 Pod 数。刚缩容时 status 还包含即将删除的 Pod，所以这里以副本数封顶。
- en: Adds up a value over ReplicaSets, as in `sum(sets, sizeOf)`.
  zh: 对各个 ReplicaSet 的某个值求和，例如 `sum(sets, sizeOf)`。
- en: Returns a copy with a different size.
  zh: 返回改了副本数的拷贝。
- en: "A sorted copy: by creation time, then by name."
  zh: 返回排好序的拷贝：先按创建时间，再按名字。
- en: The number in an annotation; undefined if it is missing or not a number.
  zh: 注解里的数字；注解不存在或不是数字时为 undefined。
- en: 0 if the ReplicaSet has no revision yet.
  zh: ReplicaSet 还没有版本号时为 0。
- en: Splits annotations into `shared` ones that belong to a revision, such as the change cause, and the object's `own` bookkeeping annotations.
  zh: 把注解分成两类：`shared` 属于某个版本（如变更原因），`own` 是控制器记在该对象上的内部信息。
- en: The `Progressing` condition, if there is one.
  zh: "`Progressing` condition，可能不存在。"
- en: "`progressDeadlineSeconds` in ms; Infinity if it is unset or 2147483647, which turns it off."
  zh: "`progressDeadlineSeconds` 换算成 ms；未设置或为 2147483647（表示关闭）时返回 Infinity。"
- en: Whether the rollout has finished.
  zh: 发布是否已完成。
- en: Whether the rollout has moved forward between two syncs.
  zh: 两次同步之间，发布是否有进展。
- en: Whether the rollout has been stuck for longer than its deadline. `now` is in ms.
  zh: 发布卡住的时间是否超过了期限。`now` 的单位是 ms。
- en: The ReplicaSet that has the Deployment's current template, if there is one.
  zh: 模板与 Deployment 当前模板相同的 ReplicaSet，可能不存在。
- en: The revision that the new ReplicaSet should have.
  zh: 新 ReplicaSet 应有的版本号。
- en: The old ReplicaSets to delete, in any order.
  zh: 应当删除的旧 ReplicaSet，顺序不限。
- en: Returns the Deployment as `kubectl rollout undo` would write it. Revision 0 means the previous one.
  zh: 返回 `kubectl rollout undo` 要写入的 Deployment。版本号 0 表示上一个版本。
- en: Returns the new ReplicaSet, resized for the next step of the rollout (pkg/controller/deployment/rolling.go).
  zh: 返回调整副本数之后的新 ReplicaSet（pkg/controller/deployment/rolling.go）。
- en: Returns the old ReplicaSets, resized for the next step of the rollout, in any order.
  zh: 返回调整副本数之后的旧 ReplicaSet，顺序不限。
- en: Applies a change to `spec.replicas` without advancing the rollout. Returns the resized ReplicaSets (pkg/controller/deployment/sync.go).
  zh: 响应 `spec.replicas` 的变化，但不推进发布。返回调整过的 ReplicaSet（pkg/controller/deployment/sync.go）。
- en: The web server inside each pod. It works fine, as long as it is never started or stopped under load.
  zh: 每个 Pod 里的 Web 服务端。它平时工作正常，但在有流量时启动或停止会丢请求。
- en: Answers `GET /ready`.
  zh: 响应 `GET /ready`。
- en: Decides what one sync does. `oldPods` counts the pods of old ReplicaSets that may still be running, terminating ones included.
  zh: 决定这次同步做什么。`oldPods` 是旧 ReplicaSet 可能仍在运行的 Pod 数，包括正在终止的。
- en: The label that distinguishes the pods of different ReplicaSets.
  zh: 用来区分各个 ReplicaSet 的 Pod 的标签。
- en: Whether two templates are equivalent. Key order and empty fields are ignored, but all labels are compared.
  zh: 两份模板是否等价。键的顺序和空字段不影响结果，但每个标签都参与比较。
- en: An FNV-1a hash, encoded without vowels as in Kubernetes. Kubernetes hashes a Go struct, so its values differ from these.
  zh: FNV-1a 哈希，和 Kubernetes 一样用不含元音的字符表示。Kubernetes 对 Go 结构体求哈希，所以值与这里不同。
- en: Go clients such as kubectl add or drop these fields when they are empty.
  zh: 这些字段为空时，kubectl 等 Go 客户端会自行添加或省略。
- en: Returns the size that the new ReplicaSet may grow to now, within the surge limit (NewRSNewReplicas in Kubernetes).
  zh: 返回在 surge 上限之内，新 ReplicaSet 现在可以扩到多大（上游的 NewRSNewReplicas）。
- en: Removes up to `budget` unavailable pods from the old ReplicaSets. They serve no traffic, so availability does not drop.
  zh: 从旧 ReplicaSet 里删除最多 `budget` 个不可用的 Pod。它们没有在提供服务，所以可用性不会降低。
- en: Scales down the old ReplicaSets as far as the minimum availability allows (scaleDownOldReplicaSetsForRollingUpdate in Kubernetes).
  zh: 在保证最低可用数量的前提下，尽量缩容旧 ReplicaSet（上游的 scaleDownOldReplicaSetsForRollingUpdate）。
- en: The web server inside each pod.
  zh: 每个 Pod 里运行的 Web 服务器。
- en: One loop removes both unavailable and available pods, each kind from its own budget.
  zh: 在一个循环里同时删除不可用的和可用的 Pod，两类各用各的额度。
- en: Returns a function that grants as much of each request as is left.
  zh: 返回一个函数，每次申请都在剩余额度内尽量满足。
- en: The pod template without the hash label.
  zh: 去掉哈希标签之后的 Pod 模板。
- en: These times are in seconds.
  zh: 这些时间的单位是秒。
- en: Starts all new pods at once, and stops an old one only when a new one gets traffic.
  zh: 一次启动所有新 Pod，等新 Pod 开始接收流量，才停止旧 Pod。
