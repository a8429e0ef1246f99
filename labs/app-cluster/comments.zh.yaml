# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The port that the process listens on, if any.
  zh: 监听的端口，没有则不填。
- en: Whether clients outside the cluster connect to the process's port.
  zh: 集群外的客户端是否要访问该进程的端口。
- en: The number of replicas to run. The default is 1.
  zh: 副本数，默认为 1。
- en: The processes that must be ready (or, for one-time tasks, finished) before this one starts.
  zh: 本进程启动之前，必须已经就绪（一次性任务则是执行完毕）的进程。
- en: The process's config files, keyed by file name.
  zh: 配置文件，键是文件名，值是内容。
- en: A directory that must survive restarts.
  zh: 重启后必须保留的数据目录。
- en: Whether the process is a one-time task, such as a migration. Such a process has no port, data or replicas.
  zh: 是否为一次性任务，比如数据迁移。这类进程没有端口、数据目录和副本数。
- en: Whether the process's work must never be duplicated, as with a timer that sends reminders.
  zh: 该进程的工作是否不能重复执行，比如定时发送提醒。
- en: Whether the process's replicas coordinate with each other, by replicating data or electing a leader.
  zh: 各副本是否会自行协调，比如复制数据或选主。
- en: Returns a client for this kind, in the application's namespace.
  zh: 返回该类型的客户端，作用于应用所在的命名空间。
- en: The reason that an application can't be planned or installed, and the names involved.
  zh: 应用无法规划或安装的原因，以及涉及的名称。
- en: Returns the labels that identify one process's pods.
  zh: 返回用来标识某个进程的 Pod 的标签。
- en: Returns a short digest of a JSON value. It is safe to use in an object's name.
  zh: JSON 值的简短摘要，可以用在对象名称里。
- en: Stage 5. Creates or updates one object. Writes nothing if this manifest was the last one applied.
  zh: 阶段 5：创建或更新一个对象。清单与上次应用的相同时，不做任何写入。
- en: Stage 6. Whether a live object is ready for its dependents to start. Throws for a Job that has failed.
  zh: 阶段 6：判断集群中的对象是否已经可供依赖方使用。Job 已失败时抛出异常。
- en: Stage 6. Applies one wave at a time, and gives each wave `timeoutMs` to become ready.
  zh: 阶段 6：逐批应用对象，每一批最多等待 `timeoutMs`。
- en: Stage 1. Groups processes into waves. Each process goes in the earliest wave after all of its dependencies.
  zh: 阶段 1：把进程分成若干批，每个进程排在其所有依赖之后最早的一批。
- en: Stage 4. Returns all of an application's objects, grouped into installation waves.
  zh: 阶段 4：生成应用的全部对象，按安装批次分组。
- en: Stage 2. Returns the pod template for one process.
  zh: 阶段 2：生成运行单个进程的 Pod 模板。
- en: Stage 3. Returns the Deployment, StatefulSet or Job for one process.
  zh: 阶段 3：为一个进程生成 Deployment、StatefulSet 或 Job。
- en: Returns the names in one cycle. Every stuck process waits for another stuck one, so following their dependencies must lead into a cycle.
  zh: 返回一个环上的进程名。每个卡住的进程都在等另一个卡住的进程，所以顺着依赖找下去一定会走进一个环。
- en: A Job's template is immutable, so a new template needs a new Job.
  zh: Job 的模板不可修改，所以模板变了就需要一个新的 Job。
- en: The server fills in defaults, so the live object never equals the manifest.
  zh: 服务端会填入默认值，所以线上对象永远不会和清单相等。
