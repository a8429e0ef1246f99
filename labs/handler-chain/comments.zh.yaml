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
