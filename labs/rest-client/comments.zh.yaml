# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: How a client reaches its server (rest.Config).
  zh: 客户端怎样连接服务端（rest.Config）。
- en: Sends one request and resolves to its response.
  zh: 发送一个请求，返回它的响应。
- en: Requests a second; 5 unless given, and no limit at all if it is negative.
  zh: 每秒的请求数，默认 5；负数表示不限速。
- en: Requests that may be sent at once after a rest; 10 unless given.
  zh: 空闲之后可以一次发送多少个请求，默认 10。
- en: "Instead of a limiter made of `qps` and `burst`: one that several clients share."
  zh: 多个客户端共用的限速器，代替由 `qps` 和 `burst` 创建的。
- en: "A client of one version of one API group: it knows the beginning of the path, and the limiter that all its requests share. Everything else is the request's business. See client-go's rest/client.go."
  zh: 对应一个 API 组的一个版本的客户端。它只知道路径的开头，以及所有请求共用的限速器，其余都由请求负责。见 client-go 的 rest/client.go。
- en: "What client-gen writes for the core group (kubernetes/typed/core/v1), for two of its resources. There is no logic in it: a typed client is a REST client, a resource's name, and a type."
  zh: client-gen 为核心组生成的代码（kubernetes/typed/core/v1），这里只有两种资源。其中没有任何逻辑：类型化客户端就是 REST 客户端，加上资源名和类型。
- en: 'Pods of a namespace; `""`: lists and watches are of all namespaces.'
  zh: 一个命名空间里的 Pod；为 `""` 时，list 和 watch 针对所有命名空间。
- en: Nodes live in no namespace.
  zh: Node 不属于命名空间。
- en: The server has no resource for this kind.
  zh: 服务端没有这种 kind 的资源。
- en: Stage 6. Finds out what a server serves. `client.get().absPath(…)` can request any path.
  zh: 阶段 6：查询服务端提供哪些资源。用 `client.get().absPath(…)` 可以请求任意路径。
- en: no matches for kind "$1" in version "$2"
  zh: 版本“$2”中没有“$1”这种资源类型
  keep: true
- en: Stage 5. A client for any resource in any group. All its requests share one rate limiter.
  zh: 阶段 5：用于任意组、任意资源的客户端。所有请求共用一个限速器。
- en: Stage 3. A bucket of at most `burst` tokens that starts full and gains `qps` tokens a second, evenly. A caller that takes a token in advance has to wait until it arrives.
  zh: 阶段 3：令牌桶。初始有 `burst` 个令牌，这也是上限，每秒匀速补充 `qps` 个。没有现成的令牌时预支，并等到它产生。
- en: As long as this is empty, no request has to wait.
  zh: 留空时不限速。
- en: Stage 1. The request builder. All methods except the last three return the request itself. Hover over the methods of RESTRequest to see what they must do.
  zh: 阶段 1：请求构造器。除最后三个以外，每个方法都返回请求本身。把鼠标悬停在 RESTRequest 的方法上，可以查看它们的约定。
- en: Names are in lower case.
  zh: 请求头的名称一律小写。
- en: The first mistake made while the request was built.
  zh: 构造请求时出现的第一个错误。
- en: Stage 2 uses this. You still have to check for mistakes in the request.
  zh: 阶段 2 会用到它；对请求的检查仍由你来写。
- en: Before anything is sent, throw this.#error, or the mistake that the check before sending finds.
  zh: 发送之前，先抛出 this.#error 或预检发现的错误。
- en: "Stage 4: a watch does not wait for the rate limiter."
  zh: 阶段 4：watch 不等待限速器。
- en: What the request refers to, for errors that the server does not explain.
  zh: 请求针对什么，用于服务端没有说明的错误。
- en: "Escapes a name or value in a query as Go's url.QueryEscape does: everything except letters, digits and `-_.~`. A space becomes a plus."
  zh: 转义查询参数的名称或值，与 Go 的 url.QueryEscape 相同：字母、数字和 `-_.~` 以外的字符都转义，空格转成加号。
- en: "for request $1, got status: $2"
  zh: 请求 $1 返回了状态码 $2
  keep: true
- en: Stage 5. The requests for one resource, as in every generated client. `get` is written; the others follow its pattern.
  zh: 阶段 5：把对一种资源的操作转成请求，每个生成的客户端都是这样做的。`get` 已经写好，其余照此实现。
- en: '@param namespace undefined for resources without a namespace; `""` for all namespaces'
  zh: '@param namespace 资源不属于命名空间时为 undefined；`""` 表示所有命名空间'
- en: What a request referred to.
  zh: 请求针对什么。
- en: '`""` if the path contained no name.'
  zh: 路径里没有时为 `""`。
- en: Stage 2. Turns a response into the returned object, or throws a StatusError. `new StatusError(status)` contains the server's own explanation; `newGenericServerResponse` creates one from a status code.
  zh: 阶段 2：解析响应，返回其中的对象，或者抛出 StatusError。`new StatusError(status)` 包含服务端自己的说明；`newGenericServerResponse` 只根据状态码生成。
- en: The whole body, even if it arrives in chunks.
  zh: 完整的响应体，分块到达时也一样。
- en: Stage 2. Sends a request, and sends it again if necessary, at most `maxRetries` times. Resolves to the last response, or rejects with the last connection error.
  zh: 阶段 2：发送请求，必要时重发，最多 `maxRetries` 次。返回最后一次的响应；连接失败时，以最后一次的错误拒绝。
- en: "Stage 4. The events in the body of a watch: one JSON object per line, but cut into chunks at any point."
  zh: 阶段 4：watch 响应体中的事件。每行一个 JSON 对象，数据块可能在任意位置断开。
