questions:
  - id: order
    section: limits
    prompt:
      en: "A request with an expired token reaches a server that is at its concurrency limit. What does it get?"
      zh: "一个令牌已过期的请求，到达名额已满的服务器，会得到什么？"
    options:
      - id: code-429
        text: { en: "429, because the server cannot take any more requests", zh: "429，因为服务器已经过载" }
        explanation:
          en: "The limit comes later in the chain. It depends on whose request it is, so the user has to be known first."
          zh: "限流在后面。它要看是谁的请求，所以必须先知道用户。"
      - id: code-401
        correct: true
        text: { en: "401, because authentication fails first", zh: "401，因为认证先失败了" }
        explanation:
          en: "Authentication comes before the limit. An unauthenticated client learns nothing about the state of the server."
          zh: "认证在限流之前。身份不明的客户端无从得知服务器的状态。"
      - id: code-403
        text: { en: "403, because it counts as system:anonymous", zh: "403，以 system:anonymous 的身份" }
        explanation:
          en: "Only a request without credentials is anonymous. Invalid credentials are an error."
          zh: "没有提供凭据才算匿名，凭据无效则是错误。"
      - id: code-503
        text: { en: "503, because the server is overloaded", zh: "503，因为服务器已经过载" }
        explanation:
          en: "An overloaded server answers 429 with Retry-After, and only to users it knows."
          zh: "过载时返回的是 429 和 Retry-After，而且只返回给身份已知的用户。"

  - id: verb
    section: request-info
    prompt:
      en: "Which verb and resource does RBAC see for `DELETE /apis/apps/v1/namespaces/shop/deployments`?"
      zh: "对于 `DELETE /apis/apps/v1/namespaces/shop/deployments`，RBAC 看到的动词和资源是什么？"
    options:
      - id: delete
        text: { en: "`delete` on `deployments`", zh: "`deployments` 的 `delete`" }
        explanation:
          en: "Without a name, the request is about all Deployments in the namespace, and there is a separate verb for that."
          zh: "没有名称，针对的就是该命名空间的所有 Deployment，这要用另一个动词。"
      - id: collection
        correct: true
        text: { en: "`deletecollection` on `deployments`", zh: "`deployments` 的 `deletecollection`" }
        explanation:
          en: "So a user who may only delete individual Deployments cannot clear a namespace with one request."
          zh: "所以只能逐个删除 Deployment 的用户，无法用一个请求清空整个命名空间。"
      - id: namespace
        text: { en: "`delete` on `namespaces`", zh: "`namespaces` 的 `delete`" }
        explanation:
          en: "The resource is `namespaces` only if the path ends with the namespace's name, or with `status` or `finalize` right after it."
          zh: "只有路径到命名空间的名称为止，或者后面只跟着 `status` 或 `finalize` 时，资源才是 `namespaces`。"
      - id: subresource
        text: { en: "`delete` on `namespaces/deployments`", zh: "`namespaces/deployments` 的 `delete`" }
        explanation:
          en: "`/namespaces/<name>/` says where the resource is. What follows is not a subresource of the namespace."
          zh: "`/namespaces/<名称>/` 说明资源在哪个命名空间，后面的内容不是命名空间的子资源。"

  - id: audit
    section: audit
    prompt:
      en: "Why does audit come before impersonation and authorization?"
      zh: "审计为什么排在伪装和授权之前？"
    options:
      - id: cost
        text: { en: "Because logging is cheap, and cheap filters run first", zh: "因为写日志开销小，而开销小的过滤器排在前面" }
        explanation:
          en: "That is not always true: if events go to a webhook, each one costs a request. The order depends on what audit has to see."
          zh: "不一定：如果发送给 webhook，每条事件都是一次请求。顺序取决于审计需要看到什么。"
      - id: both
        correct: true
        text: { en: "So that it sees refused requests and the real sender", zh: "为了能记下被拒绝的请求，以及请求真正的发送者" }
        explanation:
          en: "The response to a refused request passes through audit on its way back. And when the request arrives, audit still sees the real sender."
          zh: "被拒绝的请求，响应返回时要经过审计；而请求到达时，审计看到的还是真正的发送者。"
      - id: body
        text: { en: "Because it has to read the body before they do", zh: "因为它要赶在这两步之前读取请求体" }
        explanation:
          en: "The handler that decodes the body adds it to the event later, and only at the levels Request and RequestResponse."
          zh: "请求体由后面解码它的处理器补充到事件里，而且只有 Request 和 RequestResponse 级别才有。"
      - id: auth
        text: { en: "Because authentication reads from the audit log", zh: "因为认证需要读取审计日志" }
        explanation:
          en: "Authentication comes before audit. Otherwise the event would have no user."
          zh: "认证在审计之前，否则事件里就没有用户。"

  - id: gateway-timeout
    section: after-timeout
    repeats: retry-after-timeout
    prompt:
      en: "You send a `POST` to create a Job, and the timeout filter answers 504. What does that tell you?"
      zh: "发送 `POST` 创建 Job，超时过滤器返回了 504。由此能确定什么？"
    options:
      - id: not-done
        text: { en: "The Job was not created, so send the request again", zh: "Job 没有创建，重发请求即可" }
        explanation:
          en: "That is what a 429 means. A 504 only says that the answer was not ready in time."
          zh: "那是 429 的含义。504 只说明没有及时得到响应。"
      - id: done
        text: { en: "The Job was created, and only the answer is late", zh: "Job 已经创建，只是响应晚了" }
        explanation:
          en: "The request may also have been stopped partway, for example while it was waiting for a webhook."
          zh: "也可能中途就停止了，比如正在等待 webhook 时。"
      - id: unknown
        correct: true
        text: { en: "The Job may or may not exist, so you have to check", zh: "不确定是否已创建，要去查" }
        explanation:
          en: "The request may still be running, and may yet succeed or be canceled. If the Job has a fixed name, a second create tells you: AlreadyExists means that the first one worked."
          zh: "请求可能仍在执行，可能成功，也可能取消。如果名称是固定的，再创建一次就知道了：得到 AlreadyExists，说明第一次成功了。"

  - id: long-running
    section: failures
    kind: multiple
    prompt:
      en: "Which of these are exempt from the 60-second timeout?"
      zh: "下面哪些不会被 60 秒超时终止？"
    options:
      - id: watch
        correct: true
        text: { en: "`GET /api/v1/pods?watch=true`", zh: "`GET /api/v1/pods?watch=true`" }
        explanation:
          en: "A watch has its own time limit, between half an hour and an hour."
          zh: "watch 有自己的时限，在半小时到一小时之间。"
      - id: list
        text: { en: "A list of 100,000 pods", zh: "list 十万个 Pod" }
        explanation:
          en: "A large request is still an ordinary one. Use `limit` and `continue` to split it."
          zh: "数据量再大，也是普通请求。应当用 `limit` 和 `continue` 分页。"
      - id: log
        correct: true
        text: { en: "`kubectl logs -f web`", zh: "`kubectl logs -f web`" }
        explanation:
          en: "The subresource `log` is long-running, like exec, attach, portforward and proxy."
          zh: "子资源 `log` 与 exec、attach、portforward、proxy 一样，属于长时间运行的请求。"
      - id: wait
        text: { en: "A create that waits for a slow admission webhook", zh: "因准入 webhook 响应慢而一直等待的 create 请求" }
        explanation:
          en: "This is an ordinary request. The time that webhooks take counts towards its 60 seconds."
          zh: "这是普通请求，webhook 花费的时间也算在这 60 秒里。"

  - id: typo
    section: authorization
    prompt:
      en: "alice may list pods. She requests `/api/v1/namespaces/shop/podz`. What does she get?"
      zh: "alice 有权 list Pod。她请求 `/api/v1/namespaces/shop/podz`，会得到什么？"
    options:
      - id: code-404
        text: { en: "404, because the server has no resource named `podz`", zh: "404，因为服务器上没有名为 `podz` 的资源" }
        explanation:
          en: "The router would find that out, but her request does not get that far."
          zh: "这要到路由才会发现，而她的请求到不了那里。"
      - id: code-403
        correct: true
        text: { en: "403, because no rule lets her access `podz`", zh: "403，因为没有规则允许她访问 `podz`" }
        explanation:
          en: "Authorization only compares names. It does not check whether the resource exists. Only users with permission for all resources get the 404."
          zh: "授权只比较名称，不检查资源是否存在。只有对所有资源都有权限的用户，才会得到 404。"
      - id: code-400
        text: { en: "400, because the server cannot parse the path", zh: "400，因为服务器无法解析这个路径" }
        explanation:
          en: "It can be parsed: the RequestInfo says list, podz, shop."
          zh: "可以解析：RequestInfo 里是 list、podz、shop。"

  - id: crd
    section: try
    prompt:
      en: "You install a CRD. What else do you have to do so that requests for it are authenticated, audited, limited and authorized?"
      zh: "你安装了一个 CRD。要让它的请求经过认证、审计、限流和授权，还需要做什么？"
    options:
      - id: nothing
        correct: true
        text: { en: "Nothing, apart from giving its users permission for it", zh: "除了给用户授予权限，别的什么都不用做" }
        explanation:
          en: "The filters run in the outermost server, before the request is routed to the server that handles the resource."
          zh: "过滤器在最外层的服务器里执行，这时还没有决定由哪个服务器处理该资源。"
      - id: chain
        text: { en: "Build the filter chain into the operator", zh: "在 Operator 里实现过滤器链" }
        explanation:
          en: "The operator is only a client. The resource is served by the API server."
          zh: "Operator 只是客户端，提供资源的是 API Server。"
      - id: apiservice
        text: { en: "Register an APIService that points to the operator", zh: "注册一个指向 Operator 的 APIService" }
        explanation:
          en: "That is for an API server of your own, which has its own chain."
          zh: "那是用于自建 API Server 的，它有自己的过滤器链。"

  - id: before-403
    section: try
    kind: multiple
    prompt:
      en: "A request gets a 403 from the authorization filter. What has already happened to it?"
      zh: "一个请求在授权过滤器得到了 403。在此之前，哪些事已经发生了？"
    options:
      - id: parsed
        correct: true
        text: { en: "Its method and path were parsed into a verb and a resource", zh: "方法和路径已经解析成动词和资源" }
        explanation:
          en: "Authorization decides from the `RequestInfo`, which is built near the start of the chain."
          zh: "授权依据的是 `RequestInfo`，它在链的开头就生成了。"
      - id: audit
        correct: true
        text: { en: "It passed through the audit filter", zh: "请求已经经过了审计过滤器" }
        explanation:
          en: "Audit comes earlier, so that refused requests can be logged too."
          zh: "审计排在前面，所以被拒绝的请求也能记录下来。"
      - id: limit
        correct: true
        text: { en: "The concurrency limit let it through", zh: "并发限制已经放行了这个请求" }
        explanation:
          en: "The limit comes first, so that an overloaded server does not spend work on authorization."
          zh: "限流在授权之前，过载的服务器就不必再为授权花费开销。"
      - id: lookup
        text: { en: "The server checked that the object exists", zh: "服务器已经确认对象存在" }
        explanation:
          en: "Storage comes after authorization. A 403 does not reveal whether the object exists."
          zh: "访问存储在授权之后，所以 403 不会透露对象是否存在。"
      - id: admission
        text: { en: "The mutating admission plugins ran", zh: "变更型准入插件已经执行" }
        explanation:
          en: "Admission runs inside the handler, which this request never reached."
          zh: "准入在处理器里执行，而这个请求没有到达处理器。"
