# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Combines the server's admission plugins into one. The server's storage layer (the registry) calls it before storing an object.
  zh: 把服务器的所有插件合成一个，写入对象之前由存储层（registry）调用。
- en: Stage 2. Whether any plugin handles this operation.
  zh: 阶段 2：是否有插件处理这个操作。
- en: "Stage 1. The mutating phase: each plugin may change the object, or reject the request."
  zh: 阶段 1：执行变更。每个插件都可以修改对象，或者拒绝请求。
- en: Stage 4. A second round follows if a plugin requests one.
  zh: 阶段 4：有插件要求时，再执行第二轮。
- en: Stage 2. The validating phase. Runs after `admit` and after the object's own validation.
  zh: 阶段 2：执行验证。在此之前，admit 已经执行，对象本身也已通过校验。
- en: Stage 8. Builds the AdmissionReview to send to a webhook.
  zh: 阶段 8：生成发送给 webhook 的 AdmissionReview。
- en: Stage 8. Returns the response from the AdmissionReview that a webhook sent back. Throws an Error if it is invalid.
  zh: 阶段 8：从 webhook 返回的 AdmissionReview 中取出响应。响应无效时抛出 Error。
- en: Encodes a string as UTF-8, then as base64.
  zh: 把文本按 UTF-8 编码成 base64。
- en: Decodes base64 into a UTF-8 string. Throws an Error if the input is not valid base64.
  zh: 把 base64 解码成 UTF-8 文本。不是合法的 base64 时抛出 Error。
- en: illegal base64 data
  zh: base64 数据不合法
  keep: true
- en: Looks up the versions of a resource, and converts objects between them.
  zh: 查询同一资源的各个版本，并在版本之间转换。
- en: Lists the versions in which the resource is served. The list may include the one passed in.
  zh: 列出该资源的各个版本，其中可能包含传入的那个。
- en: Converts the object to another kind, and returns a new object.
  zh: 把对象转换成另一种 kind，返回新的对象。
- en: The settings of a webhook plugin. `C` is the type of its webhook configurations.
  zh: webhook 插件的设置。`C` 是 webhook 配置的类型。
- en: Returns the current webhook configurations, in no particular order.
  zh: 返回当前生效的 webhook 配置，顺序不固定。
- en: Returns a new uid for each call.
  zh: 每次调用都返回一个新的 uid。
- en: Returns the connection to a webhook's server.
  zh: 返回到 webhook 服务器的连接。
- en: Returns a webhook's full URL, and the path to use in a request to it.
  zh: 返回 webhook 的完整 URL，以及请求中使用的路径。
- en: Stage 3. Adds tolerations that let a pod stay on a not-ready or unreachable node for 300 s, unless the pod has its own.
  zh: 阶段 3：给 Pod 添加默认容忍，让它在未就绪或不可达的节点上还能停留 300 s。Pod 自己已有相应的容忍时不添加。
- en: Stage 6. Runs a call to a webhook, under that webhook's failurePolicy.
  zh: 阶段 6：按照 webhook 的 failurePolicy 执行一次调用。
- en: The resource and kind to use when sending the request to a webhook.
  zh: webhook 收到的请求使用哪个 resource 和 kind。
- en: Stage 7. Returns the version in which the webhook should receive the request, or undefined if it should not be called. Also works for mutating webhooks, which have the same fields.
  zh: 阶段 7：返回 webhook 应以哪个版本接收请求；不需要调用时返回 undefined。变更型 webhook 也有这些字段，所以同样适用。
- en: Stage 9. Calls the mutating webhooks one at a time.
  zh: 阶段 9：逐个调用变更型 webhook。
- en: How long to wait, in ms, for a newly created namespace to appear in the lister (the local cache of namespaces).
  zh: 刚创建的命名空间可能还没同步到 lister（命名空间的本地缓存）。这是为此等待的时间，单位是毫秒。
- en: How long to remember that a namespace was deleted, in ms. During this time the lister may still report it as active.
  zh: 命名空间删除后，lister 里可能暂时仍是 Active。这是删除记录的保留时间，单位是毫秒。
- en: Reads namespaces directly from storage, bypassing the lister, which may be stale.
  zh: 绕过可能过期的 lister，直接从存储读取命名空间。
- en: Returns the stored namespace, or undefined if it does not exist.
  zh: 存储中的命名空间；不存在时返回 undefined。
- en: Rejects new objects in a namespace that is missing or terminating, and protects system namespaces from deletion (apiserver pkg/admission/plugin/namespace/lifecycle). It mutates nothing, but runs in the mutating phase so that such requests are rejected early.
  zh: 拒绝在不存在或正在删除的命名空间里新建对象，并保护系统命名空间不被删除（apiserver pkg/admission/plugin/namespace/lifecycle）。它不修改对象，却在变更阶段执行：这样可以尽早拒绝这类请求。
- en: Maps each recently deleted namespace to a deadline. Until then, the lister is not trusted if it reports the namespace as active.
  zh: 记录最近被删除的命名空间及各自的截止时间。截止之前，即使 lister 显示该命名空间仍是 Active，也不采信。
- en: "@param live used when the lister may be stale; if omitted, the lister is always trusted"
  zh: "@param live lister 可能落后时改为查询它；不提供时，以 lister 为准"
- en: Returns the namespace from the lister, or from storage if the lister may be stale.
  zh: 从 lister 获取命名空间；lister 可能过期时，改为查询存储。
- en: The error's cause tells controllers not to retry.
  zh: 控制器看到这个 cause，就知道不必重试。
- en: If the name has not been generated yet, use its prefix.
  zh: 名称尚未生成时，使用它的前缀。
- en: this namespace may not be deleted
  zh: 这个命名空间不允许删除
  keep: true
- en: Stage 9. The state that the mutating webhook plugin carries from the first round to the second. Webhooks are identified by uid.
  zh: 阶段 9：变更型 webhook 在第一轮记下、第二轮要用的信息。webhook 以 uid 区分。
- en: The object as it was after the last webhook ran.
  zh: webhook 上次处理后的对象。
- en: Whether another plugin has changed the object since the webhooks ran.
  zh: webhook 上次处理之后，对象是否被其他插件修改过。
- en: Records that a webhook with the reinvocation policy IfNeeded was called.
  zh: 记录某个 reinvocationPolicy 为 IfNeeded 的 webhook 已被调用。
- en: Marks every webhook recorded so far for a second call. Use this when the object changes.
  zh: 对象被修改时调用：把此前记录的 webhook 都标记为需要在第二轮再次调用。
- en: Stage 5. Whether a rule matches the request. `resource` is the requested resource or an equivalent in another version.
  zh: 阶段 5：规则是否匹配这个请求。`resource` 是请求的资源，或者它在另一个版本里的等价资源。
- en: Stage 10. Asks the validating webhooks whether the request may proceed.
  zh: 阶段 10：询问各个验证型 webhook，请求能否通过。
- en: Stage 8. Calls a webhook, and resolves to its response if it allows the request. Rejects with a StatusError if the webhook denies the request, or with a CallingWebhookError if there is no valid response.
  zh: 阶段 8：调用 webhook。请求被允许时返回响应；被拒绝时抛出 StatusError；无法调用或响应无效时抛出 CallingWebhookError。
- en: "A webhook did not return a valid response. This is not a denial: the webhook's failurePolicy decides what happens to the request."
  zh: 无法调用 webhook，或者响应无效。这不等于 webhook 拒绝了请求：接下来怎么办，由它的 failurePolicy 决定。
- en: "failed calling webhook $1: $2"
  zh: 调用 webhook $1 失败：$2
  keep: true
- en: "`<configuration>/<webhook>/<n>`. A configuration can have several webhooks with the same name, so n is a counter, starting at 0, that tells them apart."
  zh: "`<configuration>/<webhook>/<n>`：同一配置里的名称可以重复，n 给同名的 webhook 从 0 开始编号。"
- en: Stage 7. Returns the webhooks of all configurations, in call order.
  zh: 阶段 7：所有配置里的所有 webhook，按调用顺序排列。
- en: Combines the server's admission plugins into one (chain.go and reinvocation.go in k8s.io/apiserver/pkg/admission).
  zh: 把服务端的所有准入插件合成一个（k8s.io/apiserver/pkg/admission 的 chain.go 和 reinvocation.go）。
- en: Stage 4. Runs the mutating phase. If a plugin requests a second round, every plugin is called again, so plugins must be idempotent.
  zh: 阶段 4：执行变更。有插件要求第二轮时，所有插件都会再被调用一次，所以插件必须是幂等的。
- en: "Stage 1: every request gets this first round."
  zh: 阶段 1：每个请求都要经过第一轮。
- en: Stage 1. Calls the mutating plugins in order, and stops at the first one that throws.
  zh: 阶段 1：按顺序调用变更插件，有插件抛出错误就停止。
- en: Adds tolerations that let a pod stay on a not-ready or unreachable node for 300 s, unless the pod has its own (plugin/pkg/admission/defaulttolerationseconds).
  zh: 给 Pod 添加默认容忍，让它在未就绪或不可达的节点上还能停留 300 s；Pod 自己已有相应的容忍时不添加（plugin/pkg/admission/defaulttolerationseconds）。
- en: Whether a toleration covers the NoExecute taint with this key. An empty key matches every taint, and an empty effect matches every effect.
  zh: 这条容忍是否涵盖该 key 的 NoExecute 污点。key 为空时匹配所有污点，effect 为空时匹配所有 effect。
- en: Whether a rule matches the request (webhook/predicates/rules/rules.go). If one of the rule's lists is missing, the rule matches nothing. `resource` is the requested resource, or its equivalent in another version.
  zh: 规则是否匹配这个请求（webhook/predicates/rules/rules.go）。规则缺少任何一个列表，就不匹配任何请求。`resource` 是请求的资源，或者它在另一个版本里的等价资源。
- en: Whether the request is in the rule's scope. A Namespace is cluster-scoped, although a request for it has the Namespace's own name in its `namespace` attribute.
  zh: 请求是否在规则的 scope 之内。Namespace 是集群级对象，尽管针对它的请求会把它的名称填在 `namespace` 属性里。
- en: Runs a webhook call under the webhook's failurePolicy. A failed call is logged. Then `Ignore` returns undefined, and `Fail` throws an internal error. A denial is not a failed call, so it is thrown under either policy.
  zh: 按 webhook 的 failurePolicy 执行一次调用。调用失败时先记日志，然后 `Ignore` 返回 undefined，`Fail` 抛出内部错误。webhook 拒绝请求不算调用失败，所以无论哪种策略都照常抛出。
- en: Returns the version in which the webhook should receive the request, or undefined if it should not be called (ShouldCallHook in webhook/generic/webhook.go).
  zh: 返回 webhook 应以哪个版本接收请求；不需要调用时返回 undefined（webhook/generic/webhook.go 的 ShouldCallHook）。
- en: As in the API server, a missing selector matches everything, and a missing matchPolicy means Equivalent. This version omits `matchConditions`, which need CEL.
  zh: 与 API Server 一样，没写选择器表示全部匹配，没写 matchPolicy 表示 Equivalent。这里省略了需要 CEL 的 `matchConditions`。
- en: Check the namespace last, because looking it up can throw. That error must not fail a request that the webhook would not have matched anyway.
  zh: 命名空间放在最后检查，因为查找它可能抛出错误。本来就与这个 webhook 无关的请求，不应该因此失败。
- en: Webhooks are never called for webhook configurations or admission policies. Otherwise, a broken webhook could block its own removal.
  zh: 针对 webhook 配置和准入策略的请求不经过 webhook。否则，出了故障的 webhook 会把删除它自己的请求也拦下。
- en: No rule names the requested version. With matchPolicy Equivalent, a rule for another version of the same resource matches too, and the webhook receives that version.
  zh: 没有规则写明请求所用的版本。matchPolicy 为 Equivalent 时，针对同一资源其他版本的规则也算匹配，webhook 收到的就是那个版本。
- en: Whether the selector matches the new or the old object. If only the new one counted, a user could bypass the webhook by removing a label.
  zh: 选择器是否匹配新对象或旧对象。假如只看新对象，用户去掉标签就能绕过 webhook。
- en: Whether the selector matches the labels of the request's namespace. A Namespace is matched by its own labels, and on a create or update, by the new ones in the request. All other cluster-scoped objects always match.
  zh: 选择器是否匹配请求所在命名空间的标签。Namespace 对象按它自己的标签判断，创建或更新时以请求里的新标签为准。其他集群级对象一律算作匹配。
- en: "Returns all webhooks in call order: configurations are sorted by name, and each keeps the order of its own webhooks (admission/configuration/mutating_webhook_manager.go)."
  zh: 按调用顺序返回所有 webhook：配置之间按名称排序，同一配置里保持书写顺序（admission/configuration/mutating_webhook_manager.go）。
- en: Builds the AdmissionReview to send to a webhook (webhook/request/admissionreview.go). The objects are converted to the version that the webhook's rule names. `requestKind` and `requestResource` keep the version that the client used.
  zh: 生成发送给 webhook 的 AdmissionReview（webhook/request/admissionreview.go）。对象会转换成 webhook 的规则所写的版本，`requestKind` 和 `requestResource` 则保留客户端使用的版本。
- en: Returns the response from the AdmissionReview that a webhook sent back. If the response is invalid, it throws an Error with the reason.
  zh: 从 webhook 返回的 AdmissionReview 中取出响应。响应无效时抛出 Error，并说明原因。
- en: Calls a webhook, and resolves to its response if it allows the request (callHook in webhook/validating/dispatcher.go). Rejects with a StatusError if the webhook denies the request, or with a CallingWebhookError if there is no valid response.
  zh: 调用 webhook，请求被允许时返回响应（webhook/validating/dispatcher.go 的 callHook）。请求被拒绝时抛出 StatusError；无法调用或响应无效时抛出 CallingWebhookError。
- en: Posts the review to the webhook, and returns the parsed body. Rejects if the call fails or times out, the status code is not 2xx, or the body is not a JSON object.
  zh: 把 AdmissionReview POST 给 webhook，返回解析后的响应体。调用失败或超时、状态码不是 2xx、响应体不是 JSON 对象时，都抛出错误。
- en: Turns a denial into the error that the client receives (webhook/errors/statuserror.go). The code is raised to at least 400, so that a denial never looks like a success.
  zh: 把 webhook 的拒绝转换成客户端收到的错误（webhook/errors/statuserror.go）。状态码至少是 400，以免拒绝看起来像是成功。
- en: The state that the mutating webhook plugin carries from the first round to the second (webhook/mutating/reinvocationcontext.go). Webhooks are identified by uid.
  zh: 变更型 webhook 插件在第一轮记下、第二轮要用的状态（webhook/mutating/reinvocationcontext.go）。webhook 以 uid 区分。
- en: Calls the mutating webhooks one at a time (webhook/mutating/dispatcher.go). Upstream fills in default values after each patch. Here the storage layer (the registry) does that.
  zh: 逐个调用变更型 webhook（webhook/mutating/dispatcher.go）。上游每应用一个 patch 就填一次默认值，这里则交给存储层（registry）去填。
- en: In the second round, an earlier plugin may have changed the object since the webhooks last saw it. In that case, all IfNeeded webhooks from the first round are called again.
  zh: 到了第二轮，排在前面的插件可能又改了对象，而 webhook 还没见过这些改动。这时，第一轮调用过的 IfNeeded webhook 都要再调用一次。
- en: Record the webhook after handling its patch, so that its own change does not reinvoke it.
  zh: 处理完 patch 再登记这个 webhook，这样它自己的改动就不会导致它被再次调用。
- en: Calls the webhook, and returns the patched object, or undefined if there is no patch.
  zh: 调用 webhook，返回应用 patch 之后的对象；没有 patch 时返回 undefined。
- en: The patch refers to the version that the webhook received. Convert the object to that version, apply the patch, and convert the result back.
  zh: patch 针对的是 webhook 收到的那个版本。所以先把对象转换过去，应用 patch，再转换回来。
- en: Calls the validating webhooks in parallel (webhook/validating/dispatcher.go). It waits for all calls to end, and then throws the error that arrived first, if there is one.
  zh: 同时调用所有验证型 webhook（webhook/validating/dispatcher.go）。等调用全部结束后，如果有错误，就抛出最先到达的那个。
