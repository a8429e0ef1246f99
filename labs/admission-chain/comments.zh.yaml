# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 1. All plugins of a server as one. The registry calls it before it stores an object.
  zh: 阶段 1：把服务器的所有插件合成一个，写入对象之前由 registry 调用。
- en: Whether any plugin handles this operation.
  zh: 是否有插件处理这个操作。
- en: The mutating phase. If a plugin asks for it, there is a second round.
  zh: 变更阶段。有插件要求时，再执行第二轮。
- en: The validating phase. By then admit has been called, and the object itself has been validated.
  zh: 验证阶段。在此之前，admit 已经执行，对象本身也已通过校验。
- en: Stage 4. Builds the review that is sent to a webhook.
  zh: 阶段 4：生成发送给 webhook 的 review。
- en: Stage 4. Returns the response in a webhook's answer. Throws an Error with the reason if it is invalid.
  zh: 阶段 4：取出 webhook 返回的响应。不合格时抛出 Error，说明原因。
- en: Encodes a text as UTF-8, in base64.
  zh: 把文本按 UTF-8 编码成 base64。
- en: Decodes base64 with UTF-8 in it. Throws an Error if it is not valid base64.
  zh: 把 base64 解码成 UTF-8 文本。不是合法的 base64 时抛出 Error。
- en: illegal base64 data
  zh: base64 数据不合法
  keep: true
- en: The versions of a resource that the server knows.
  zh: 服务器所知的同一资源的各个版本。
- en: The same resource in all versions. The given one may be among them.
  zh: 同一资源在所有版本里的名称，不一定包含传入的那个。
- en: Converts the object to another kind, and returns a new object.
  zh: 把对象转换成另一种 kind，返回新的对象。
- en: The configuration of a webhook plugin. `C` is the kind of its webhook configurations.
  zh: webhook 插件的配置。`C` 是准入配置的类型。
- en: The current configurations, in any order.
  zh: 当前生效的准入配置，顺序不限。
- en: Returns a new uid for each call.
  zh: 每次调用都返回一个新的 uid。
- en: Returns the connection to a webhook's server.
  zh: 返回到 webhook 服务器的连接。
- en: "A webhook's address: the complete URL, and the path that a request needs."
  zh: webhook 的监听地址：完整的地址，以及请求中使用的路径。
- en: Stage 1. Lets each pod stay for 300 s on a node that is not ready or unreachable, unless the pod has its own toleration.
  zh: 阶段 1：节点未就绪或不可达时，让每个 Pod 容忍 300 s，除非 Pod 自己另有设置。
- en: Stage 5. Applies the webhook's failurePolicy to a call. If the call fails and the policy is Ignore, returns undefined and logs a warning.
  zh: 阶段 5：对一次调用应用 webhook 的 failurePolicy。如果调用失败，而策略是 Ignore，就返回 undefined，并在日志里记一条警告。
- en: The version in which a webhook gets the request.
  zh: webhook 应当以哪个版本看到请求。
- en: Stage 3. How a webhook has to be called for a request; undefined if it is not called. Mutating webhooks have the same fields.
  zh: 阶段 3：对于一个请求，应当怎样调用 webhook；不需要调用时返回 undefined。变更型 webhook 的字段相同。
- en: Stage 6. Calls the mutating webhooks one after another.
  zh: 阶段 6：逐个调用变更型 webhook。
- en: The lister may not know a new namespace yet, so wait this long for it, in ms.
  zh: lister 里没有的命名空间，也可能是刚刚创建、还没有同步到。为此等待多久，单位是毫秒。
- en: After a namespace was deleted, the lister may still report it as active for this long, in ms. So deletions are remembered for that time.
  zh: 命名空间删除之后多久以内，lister 里可能仍是 Active，单位是毫秒；以及最多记住多少次删除。
- en: Reads from the storage. The lister is fed by a watch, and may lag behind.
  zh: lister 由 watch 更新，可能落后；这里可以绕过它直接查询。
- en: The stored namespace; undefined if there is none.
  zh: 存储中的命名空间；不存在时返回 undefined。
- en: "Refuses new objects in a namespace that does not exist or is being deleted, and protects some namespaces from deletion (apiserver pkg/admission/plugin/namespace/lifecycle). It changes nothing, but works in the mutating phase: an object that will be refused does not have to be changed first."
  zh: 拒绝在不存在或正在删除的命名空间里新建对象，并保护某些命名空间不被删除（apiserver pkg/admission/plugin/namespace/lifecycle）。它不修改对象，却在变更阶段执行：反正会被拒绝的请求，没有必要先修改。
- en: Namespaces that were recently deleted, with the time until which the lister is not trusted if it reports them as active.
  zh: 最近请求过删除的命名空间，以及截止时间：在此之前，即使 lister 里是 Active，也不采信。
- en: "@param live is asked when the lister may lag behind; without it, the lister's answer counts"
  zh: "@param live lister 可能落后时改为查询它；不提供时，以 lister 为准"
- en: The namespace from the lister, or from the storage if the lister cannot be trusted.
  zh: lister 里的结果；不可信时，查询存储。
- en: From this cause, controllers know that another attempt is useless.
  zh: 控制器看到这个 cause，就知道不必重试。
- en: If the name is not generated yet, the prefix that it will have.
  zh: 名称尚未生成时，使用它的前缀。
- en: this namespace may not be deleted
  zh: 这个命名空间不允许删除
  keep: true
- en: Stage 6. What has to be remembered about mutating webhooks from the first round to the second. Each webhook is identified by its uid.
  zh: 阶段 6：变更型 webhook 在第一轮记下、第二轮要用的信息。webhook 以 uid 区分。
- en: The object as the webhooks left it after their last run.
  zh: webhook 上次处理后的对象。
- en: Whether anything else has changed the object since the webhooks ran.
  zh: webhook 上次处理之后，对象是否被其他插件修改过。
- en: Records that a webhook with the policy IfNeeded was called.
  zh: 记下调用过的、策略为 IfNeeded 的 webhook。
- en: The object has changed, so all webhooks called before have to be called again in the second round.
  zh: 对象被修改了：在此之前调用过的 webhook，第二轮都要再次调用。
- en: Stage 2. Whether a rule matches the request. `resource` is the request's own resource, or the same one in another version.
  zh: 阶段 2：规则是否匹配这个请求。`resource` 是请求自己的资源，或者同一资源在另一个版本里的名称。
- en: Stage 7. Calls the validating webhooks, all at once.
  zh: 阶段 7：同时调用所有验证型 webhook。
- en: Stage 4. Calls a webhook, and resolves to its response if it allows the request. Rejects with a StatusError if the webhook denies it, and with a CallingWebhookError if there is no valid answer.
  zh: 阶段 4：调用 webhook，得到允许该请求的响应时完成。webhook 拒绝请求时，抛出 StatusError；无法调用或响应无效时，抛出 CallingWebhookError。
- en: "There was no valid answer from a webhook. That is not a denial: the webhook's failurePolicy decides what happens to the request."
  zh: 无法调用 webhook，或者响应无效。这不等于 webhook 拒绝了请求：接下来怎么办，由它的 failurePolicy 决定。
- en: "failed calling webhook $1: $2"
  zh: 调用 webhook $1 失败：$2
  keep: true
- en: "`<configuration>/<webhook>/<n>`. Names within a configuration can occur more than once, so n numbers equal ones from 0."
  zh: "`<configuration>/<webhook>/<n>`：同一配置里的名称可以重复，n 给同名的 webhook 从 0 开始编号。"
- en: Stage 3. All webhooks of all configurations, in the order in which they are called.
  zh: 阶段 3：所有配置里的所有 webhook，按调用顺序排列。
