# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The settings for connecting to a server (rest.Config).
  zh: 连接服务端的配置（rest.Config）。
- en: Sends one request and resolves to its response.
  zh: 发送一个请求，返回它的响应。
- en: Requests per second. Defaults to 5. A negative value disables rate limiting.
  zh: 每秒的请求数，默认 5；负数表示不限速。
- en: How many requests may be sent at once after an idle period. Defaults to 10.
  zh: 空闲之后可以一次发送多少个请求，默认 10。
- en: A limiter to share with other clients. If set, `qps` and `burst` are ignored.
  zh: 与其他客户端共用的限速器。设置后，`qps` 和 `burst` 不再生效。
- en: A client for one version of one API group. It holds only the path prefix and the rate limiter that its requests share. `Request` does everything else. See client-go's rest/client.go.
  zh: 针对某个 API 组某个版本的客户端。它只保存路径前缀和各请求共用的限速器，其余都由 `Request` 负责。见 client-go 的 rest/client.go。
- en: "The code that client-gen generates for the core group (kubernetes/typed/core/v1), reduced to two resources. It has no logic: a typed client is just a REST client, a resource name and a type."
  zh: client-gen 为核心组生成的代码（kubernetes/typed/core/v1），这里只有两种资源。其中没有任何逻辑：类型化客户端就是 REST 客户端，加上资源名和类型。
- en: Returns a client for the pods in a namespace. With `""`, lists and watches cover all namespaces.
  zh: 返回某个命名空间里 Pod 的客户端。传入 `""` 时，list 和 watch 针对所有命名空间。
- en: Nodes are cluster-scoped.
  zh: Node 不属于命名空间。
- en: The server has no resource for this kind.
  zh: 服务端没有这种 kind 的资源。
- en: Stage 6. Discovers the groups and resources that a server serves. `client.get().absPath(…)` can request any path.
  zh: 阶段 6：查询服务端提供哪些资源。用 `client.get().absPath(…)` 可以请求任意路径。
- en: no matches for kind "$1" in version "$2"
  zh: 版本“$2”中没有“$1”这种资源类型
  keep: true
- en: Stage 5. A client for any resource in any group. All its requests share one rate limiter.
  zh: 阶段 5：用于任意组、任意资源的客户端。所有请求共用一个限速器。
- en: Stage 3. A token bucket that starts full, holds at most `burst` tokens, and refills continuously at `qps` tokens per second. If it is empty, a caller can reserve a future token and wait for it.
  zh: 阶段 3：令牌桶。初始有 `burst` 个令牌，这也是上限，每秒匀速补充 `qps` 个。没有现成的令牌时预支，并等到它产生。
- en: Until you implement this, requests are not rate limited.
  zh: 在你实现它之前，请求不会被限速。
- en: Stage 1. The request builder. The builder methods (all but the last three in this class) return the request itself, so calls can be chained. Hover over the methods of RESTRequest to see what they must do.
  zh: 阶段 1：请求构造器。除最后三个以外，每个方法都返回请求本身。把鼠标悬停在 RESTRequest 的方法上，可以查看它们的约定。
- en: The first error that occurred while building the request.
  zh: 构造请求时出现的第一个错误。
- en: This method is needed in stage 2. You still have to add the checks for an invalid request.
  zh: 阶段 2 会用到这个方法。对无效请求的检查需要你来补上。
- en: Before sending anything, throw this.#error if it is set, and reject requests that misuse an empty namespace.
  zh: 发送之前先检查：this.#error 已设置就抛出它；错误地使用了空命名空间的请求也要拒绝。
- en: "Stage 4: a watch does not wait for the rate limiter."
  zh: 阶段 4：watch 不等待限速器。
- en: Describes the request, for errors that come without a Status from the server.
  zh: 描述这个请求。服务端没有返回 Status 时，用它生成错误消息。
- en: "Escapes a query parameter's name or value like Go's url.QueryEscape: everything except letters, digits and `-_.~`. A space becomes `+`."
  zh: 转义查询参数的名称或值，与 Go 的 url.QueryEscape 相同：字母、数字和 `-_.~` 以外的字符都转义，空格转成加号。
- en: "for request $1, got status: $2"
  zh: 请求 $1 返回了状态码 $2
  keep: true
- en: Stage 5. The client for one resource, as in every generated client. `get` is given, and the other methods follow the same pattern.
  zh: 阶段 5：单个资源的客户端，与生成的客户端代码相同。`get` 已给出，其余方法照此实现。
- en: '@param namespace undefined for cluster-scoped resources, or `""` for all namespaces'
  zh: '@param namespace 资源不属于命名空间时为 undefined；`""` 表示所有命名空间'
- en: A description of a request, for error messages.
  zh: 请求的描述，用于生成错误消息。
- en: "`\"\"` if the request's path does not include this part."
  zh: 路径里没有这一部分时为 `""`。
- en: Stage 2. Returns the object in a response, or throws a StatusError. Use `new StatusError(status)` if the server sent a Status, and `newGenericServerResponse` to build an error from the HTTP status code.
  zh: 阶段 2：返回响应中的对象，或者抛出 StatusError。服务端返回了 Status 时用 `new StatusError(status)`，否则用 `newGenericServerResponse` 根据状态码生成错误。
- en: Reads the whole body, even if it arrives in chunks.
  zh: 读取完整的响应体，即使它是分块到达的。
- en: Stage 2. Sends a request, retrying up to `maxRetries` times. Resolves to the last response, or rejects with the last connection error.
  zh: 阶段 2：发送请求，最多重试 `maxRetries` 次。返回最后一次的响应；最后一次连接失败时，抛出连接错误。
- en: Stage 4. Decodes the events in a watch's body. Each line is one JSON event, but chunks can end anywhere.
  zh: 阶段 4：解析 watch 响应体中的事件。每行一个 JSON 事件，但数据块可能在任意位置断开。
- en: Builds and sends one request (client-go's rest/request.go).
  zh: 一个正在构造的请求（client-go 的 rest/request.go）。
- en: Describes the request, for building an error if the response has no Status.
  zh: 请求针对的是什么，用于描述服务端没有解释的错误。
- en: Throws if the request is invalid, before anything is sent.
  zh: 在发送之前，如果请求有问题就抛出错误。
- en: Calls `set` only if the value is a valid path segment. A value such as ".." or "a/b" would make the URL refer to something else.
  zh: 只有这个值是合法的路径段时才调用 `set`。".." 或 "a/b" 这样的值会让 URL 指向别的东西。
- en: "Go's url.QueryEscape: everything but letters, digits and `-_.~` is escaped, and a space is a plus."
  zh: 等同于 Go 的 url.QueryEscape：除字母、数字和 `-_.~` 之外都转义，空格写成加号。
- en: A token bucket that holds up to `burst` tokens, starts full, and gains `qps` tokens per second at an even rate (util/flowcontrol/throttle.go, which uses golang.org/x/time/rate).
  zh: 一个令牌桶，最多存 `burst` 个令牌，每秒匀速补充 `qps` 个，开始时是满的。参照基于 golang.org/x/time/rate 的 util/flowcontrol/throttle.go。
- en: The count may become negative. That reserves a future token, so the next caller waits for a later one.
  zh: 令牌可以预支：下一个请求就得等再下一个令牌。
- en: Sends a request. It retries after a 429 or 5xx that has `Retry-After` in seconds, and after a connection error in a GET. When no retries are left, it returns the last response or throws the last error. See client-go's rest/with_retry.go, which retries a watch after fewer kinds of connection errors.
  zh: 发送请求。服务端要求重试（429 或 5xx，且带有以秒为单位的 `Retry-After`），或者只读请求连接失败时，再次发送。以最后一次的响应或错误为结果。参见 client-go 的 rest/with_retry.go；在那里，会导致 watch 重发的连接错误种类更少。
- en: Retry only reads. A write may have taken effect before the connection failed, and only the caller knows whether it is safe to repeat.
  zh: 只重试读请求。连接失败之前，写操作可能已经执行了，能不能重发只有调用方知道。
- en: Returns the seconds in `Retry-After`, or undefined if the response does not ask for a retry.
  zh: 服务端要求重试时，返回要等待的秒数。
- en: The verb and the target of a request, for error messages.
  zh: 请求的动词和目标，用于错误信息。
- en: The resource, or `""` if the path has none.
  zh: 路径里没有资源时是 `""`。
- en: An error body that is not a Status is truncated to this length.
  zh: 不符合 API 格式的响应，超过这个长度就截断。
- en: Returns the object in a response, or throws a StatusError. The API server describes its errors with a Status. An error from a proxy has no Status, so this builds one from the HTTP status code. See `transformResponse` and `newUnstructuredResponseError` in client-go's rest/request.go.
  zh: 解析响应：返回其中的对象，或者抛出 StatusError。API Server 会用 Status 解释错误；如果响应来自中间的代理，可信的就只有状态码。参见 client-go 的 rest/request.go 里的 `transformResponse` 和 `newUnstructuredResponseError`。
- en: Decodes the events in a watch's response body. Each line is one JSON object, and a network chunk can end anywhere in a line. See client-go's rest/watch and apimachinery's watch/streamwatcher.go.
  zh: watch 响应体里的事件：每行一个 JSON 对象，网络可能在任意位置把它切成块。参见 client-go 的 rest/watch 和 apimachinery 的 watch/streamwatcher.go。
- en: The text that has been received but not yet returned as a line.
  zh: 已经收到、但还不满一行的内容。
- en: End the watch, because after a malformed line it is unclear where the next event begins.
  zh: 出错之后，就无法确定下一个事件从哪里开始了。
- en: Returns the next non-empty line, or undefined when the stream ends. An incomplete last line is discarded.
  zh: 返回下一个非空行。流结束时不完整的那一行会被丢弃。
- en: Turns the operations on one resource into REST requests, as every generated client does (client-go's gentype/type.go).
  zh: 把对一种资源的操作变成请求，每个生成的客户端做的都是这件事（client-go 的 gentype/type.go）。
- en: '@param namespace undefined for a cluster-scoped resource, or `""` for all namespaces'
  zh: '@param namespace 不属于命名空间的资源传 undefined；`""` 表示所有命名空间'
- en: Returns the object's name, or "". `Request.name` refuses "", because a URL without a name would refer to the whole collection.
  zh: 返回对象的名字，没有则返回 ""。`Request.name` 会拒绝 ""，因为不带名字的 URL 指的是整个集合。
- en: A client for any resource of any group (client-go's dynamic/simple.go). All of its requests share one rate limiter.
  zh: 可以访问任何组的任何资源（client-go 的 dynamic/simple.go）。不论哪个组，所有请求共用一个限流器。
- en: Thrown if the server has no resource of the requested kind.
  zh: 服务端没有这种 kind 的资源。
- en: Discovers the server's groups and resources (client-go's discovery/discovery_client.go). It sends one request for each group version, which every server supports.
  zh: 查询服务端提供哪些资源，用的是所有服务端都支持的方式：每个组的每个版本一个请求。参见 client-go 的 discovery/discovery_client.go。
- en: Skip subresources such as pods/status, because they can have the same kind as their parent.
  zh: pods/status 这样的子资源，kind 和主资源相同，所以要排除。
- en: Returns undefined after a 404 or 403, so that discovery still finds the other groups if one list is missing or forbidden.
  zh: 遇到 404 或 403 时返回 undefined，这样即使某个列表不存在或不允许查看，也仍然能发现其余的组。
