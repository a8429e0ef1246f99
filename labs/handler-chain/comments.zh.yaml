# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Parses the method and path once, and stores the result in `context.info` for the inner handlers.
  zh: 解析方法和路径，存入 `context.info`，供内层的处理器使用。
- en: An audit log entry (a simplified audit.k8s.io/v1 Event). Times are in milliseconds of simulated time.
  zh: 审计日志中的一条（audit.k8s.io/v1 Event，有删减）。时间是虚拟时间，单位是毫秒。
- en: The impersonated user. Omitted if there was no impersonation.
  zh: 被伪装的用户，没有伪装时不提供。
- en: Receives audit events.
  zh: 接收审计事件的回调。
- en: Stage 4. Records one audit event when a request arrives, and another with its outcome.
  zh: 阶段 4：记录收到的请求，以及它的结果。
- en: Stage 2. Identifies the user, and stores it in `context.user`.
  zh: 阶段 2：识别用户，存入 `context.user`。
- en: Stage 2. Asks the authorizer whether the user is allowed to make the request.
  zh: 阶段 2：向授权器查询用户是否有权发起该请求。
- en: Builds a 403 error with Kubernetes' standard message. The impersonation filter uses it too.
  zh: 构造 403 错误，消息格式与 Kubernetes 一致。伪装过滤器也会用到。
- en: The dependencies and settings of a handler chain.
  zh: 构建过滤器链所需的配置。
- en: The timeout for requests that are not long-running, in ms. The default is 60 s.
  zh: 除长时间运行的请求外，一个请求最多执行多久，单位是毫秒；默认 60 s。
- en: Stage 5. Lists the filters in order, from outermost to innermost.
  zh: 阶段 5：请求依次经过的过滤器，第一个在最外层。
- en: Stage 3. Lets one user impersonate another, if the authorizer allows it.
  zh: 阶段 3：授权器允许时，让用户伪装成另一个用户。
- en: Returns a service account's namespace and name, or undefined if the user is not a service account.
  zh: ServiceAccount 的命名空间和名称；用户不是 ServiceAccount 时返回 undefined。
- en: Whether a request stays open for as long as the client listens. Such requests are exempt from the in-flight limits and the timeout (BasicLongRunningRequestCheck in Kubernetes).
  zh: 判断是否为长时间运行的请求，即客户端不断开就不会结束的请求。这类请求不计入并发上限，也不会超时（对应 Kubernetes 的 BasicLongRunningRequestCheck）。
- en: The maximum number of requests in flight. The defaults match kube-apiserver's.
  zh: 最多同时处理多少个请求。默认值与 kube-apiserver 相同。
- en: Stage 4. Immediately rejects requests over the limit. Reads and writes are counted separately.
  zh: 阶段 4：超过上限的请求立即拒绝。读请求和写请求分开计数。
- en: Stage 4. Catches errors, so that one failing request cannot crash the server.
  zh: 阶段 4：捕获异常，避免一个请求出错就让整个服务器崩溃。
- en: Stage 1. Parses a request's method and URL into a RequestInfo. Hover over RequestInfo to see its fields.
  zh: 阶段 1：把请求的方法和 URL 解析成 RequestInfo。把鼠标悬停在 RequestInfo 上，可以查看各字段的含义。
- en: Stage 6. The innermost handler. Finds the requested resource and calls the storage method for the verb.
  zh: 阶段 6：最内层的处理器。找到请求的资源，调用动词对应的存储方法。
- en: "@param otherwise handles non-resource requests, such as /healthz and discovery"
  zh: "@param otherwise 处理非资源请求，例如 /healthz 和 discovery"
- en: Sets the object's name from the path. For example, a POST to pods/web/binding creates a binding named web.
  zh: 用路径中的名称设置对象的名称。例如，POST pods/web/binding 创建的 binding 名为 web。
- en: Parses the options from the query string.
  zh: 从查询参数中解析选项。
- en: Parses the request body as an object.
  zh: 把请求体解析成对象。
- en: Stage 4. Responds with 504 if a request takes longer than `ms`, unless it is long-running.
  zh: 阶段 4：请求超过 `ms` 毫秒时返回 504，长时间运行的请求除外。
- en: "Verbs that old clients put into the path: `/api/v1/watch/pods`."
  zh: 旧客户端会写进路径里的动词，例如 `/api/v1/watch/pods`。
- en: After `/namespaces/<name>/`, these segments are subresources of the Namespace itself, not resources inside it.
  zh: 在 `/namespaces/<name>/` 之下，这些是命名空间的子资源，而不是命名空间里的资源。
- en: Parses a request's method and path into its verb, resource, namespace and name (k8s.io/apiserver/pkg/endpoints/request/requestinfo.go).
  zh: 解析请求的方法和路径的含义（k8s.io/apiserver/pkg/endpoints/request/requestinfo.go）。
- en: A resource request has a group, a version and a resource. A shorter path is a discovery request.
  zh: 资源请求有组、版本和资源三段。更短的路径是 API 发现请求。
- en: With the verb "proxy", the rest of the path belongs to the target, so it is not a subresource.
  zh: 代理请求的剩余部分是目标服务的路径，不是子资源。
- en: A GET or DELETE without a name applies to a collection. A verb from the path, such as `/watch/`, skips this step and gets no selectors.
  zh: 不带名字的 GET 或 DELETE 针对的是整个集合。写在路径里的动词（比如 `/watch/`）跳过这一步，也不带选择器。
- en: Returns the name that a field selector requires, or "". This lets a user whose permission is limited to one name list or watch that object.
  zh: 返回字段选择器所要求的名字，没有则返回 ""。这样，权限只限于某个名字的用户也能 list 或 watch 那个对象。
- en: Identifies the request's user (endpoints/filters/authentication.go). If authentication fails, the response is 401. Otherwise the Authorization header is removed, so that no webhook or aggregated server sees the credentials.
  zh: 确认请求者的身份（endpoints/filters/authentication.go）。没有凭据或凭据错误的请求到此为止，返回 401。凭据不再往后传，以免后面的 webhook 或聚合 API Server 看到。
- en: Asks the authorizer whether the user may make this request (endpoints/filters/authorization.go). Any decision other than Allow, including NoOpinion, gives a 403.
  zh: 询问用户是否有权这样做（endpoints/filters/authorization.go）。“没有意见”按拒绝处理。
- en: Builds the 403 error, with the same message as Kubernetes (handlers/responsewriters/errors.go).
  zh: 措辞与上游一致的 403（handlers/responsewriters/errors.go）。
- en: Lets a user act as another one, if the authorizer allows them to `impersonate` that user and each of the groups (endpoints/filters/impersonation.go). The inner filters see only the impersonated user in `context.user`.
  zh: 允许用户以另一个用户的身份行事，前提是鉴权器允许他 `impersonate` 该用户和每个组（endpoints/filters/impersonation.go）。从这里开始，请求就属于被伪装的用户。
- en: "Returns the permissions to check: one to impersonate the user or service account, and one for each group."
  zh: 需要获得许可的操作：伪装成该用户或 ServiceAccount，以及伪装成每个组。
- en: Builds the impersonated user. If the request names no groups, the user gets the default groups for its kind of account.
  zh: 没有指定组时，使用这类用户默认都有的组。
- en: How many requests may be in flight at once. The defaults are kube-apiserver's.
  zh: 同时可以处理多少个请求。默认值与 kube-apiserver 相同。
- en: The response is plain text, as in kube-apiserver, so that an overloaded server spends no time on encoding an object.
  zh: 和 kube-apiserver 一样使用纯文本：满载的服务端不应该花时间编码对象。
- en: Rejects requests over the limit immediately, and tells the client to retry in one second (server/filters/maxinflight.go). Reads and writes have separate limits, so that neither can starve the other.
  zh: 立即拒绝超出限额的请求，并建议一秒后重试（server/filters/maxinflight.go）。读和写分开计数，这样一方不会把另一方挤掉。
- en: Members of system:masters are served even when the server is at its limit.
  zh: system:masters 组的成员总能得到处理，即使服务端已经满载。
- en: The impersonated user, if the request used impersonation.
  zh: 用户伪装成了谁。没有伪装时不填。
- en: Records an audit event when a request arrives, and another when it ends (endpoints/filters/audit.go). For a long-running request, it records the start of the response instead, because the end may be hours away.
  zh: 记录请求的到达和结果（endpoints/filters/audit.go）。对于长时间运行的请求，记录的是响应开始的时刻，因为它可能几小时后才结束。
- en: Responds with 504 if a request takes longer than `ms` (server/filters/timeout.go). Long-running requests are exempt. The inner handler is not canceled, so the request may still take effect.
  zh: 请求耗时超过 `ms` 就返回 504，长时间运行的请求除外（server/filters/timeout.go）。已经开始的处理仍会在后台继续。
- en: Logs an exception and turns it into a 500 response, so that one request cannot crash the server (server/filters/wrap.go).
  zh: 单个请求出错不能拖垮整个服务端：把它变成 500，并把原因写进日志（server/filters/wrap.go）。
- en: The default timeout, in ms, for requests that are not long-running (`RequestTimeout` in pkg/server/config.go).
  zh: 普通请求默认的最长耗时，单位毫秒（pkg/server/config.go 的 `RequestTimeout`）。
- en: The dependencies and settings of the handler chain.
  zh: 构建处理链所需的配置。
- en: Defaults to `defaultRequestTimeout`.
  zh: 默认是 `defaultRequestTimeout`。
- en: "The filters in the order of `DefaultBuildHandlerChain` (k8s.io/apiserver/pkg/server/config.go): the first is the outermost."
  zh: 按 `DefaultBuildHandlerChain` 的顺序排列的过滤器（k8s.io/apiserver/pkg/server/config.go），第一个在最外层。
- en: Wraps the handler in all filters, so that each request passes through them in order.
  zh: 把所有过滤器串起来，让请求依次经过它们，到达处理函数。
- en: The innermost handler. It finds the request's resource, and calls the storage method for its verb (endpoints/installer.go and endpoints/handlers). A StatusError becomes an error response, and any other error is rethrown.
  zh: 最内层的处理函数：找到请求针对的资源，再按动词执行操作（endpoints/installer.go 和 endpoints/handlers）。存储层的拒绝会变成响应，其他错误都算服务端自身的故障。
- en: A namespaced resource needs a namespace in the path, except in a list or a watch. A cluster-scoped resource must not have one.
  zh: 对于命名空间级的资源，只有 list 和 watch 可以跨所有命名空间。集群级的资源不能出现在任何命名空间的路径下。
- en: Sets the object's name from the path, if that has one, as in a POST to pods/web/binding.
  zh: 路径里有名字时，用它作为对象的名字，比如向 pods/web/binding 发送 POST。
- en: Parses the options in the URL's query string.
  zh: 从查询字符串里解析出的选项。
- en: Parses the body, which must be a JSON object, or an array for a JSON patch. Throws UnsupportedMediaType or BadRequest.
  zh: 解析请求体：一个对象，JSON Patch 则是一个数组。可能抛出 UnsupportedMediaType 或 BadRequest。
