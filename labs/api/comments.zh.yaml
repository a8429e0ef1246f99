# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: What lab code may use. Generated from labs/api; do not edit.
  zh: 实验代码可以使用的全部内容。根据 labs/api 生成，请勿手动修改。
- en: A component interacts with the outside world only through these interfaces. Lab code has no access to the real clock, to real randomness or to I/O.
  zh: 组件与外界交互的唯一途径。你的代码对外能做的事全部列在这里，背后没有宿主机的时钟、随机数和 I/O。
- en: Any value that survives a round trip through JSON. Messages and trace fields are made of it.
  zh: 能够完整地转成 JSON 再转回来的值。消息和轨迹中的字段都是这种值。
- en: JSON data, which may have an interface of your own as its type. It is checked when it is sent or stored.
  zh: JSON 数据，类型可以是你自己定义的 interface。发送或写入时会检查它是否真的是 JSON。
- en: A timer that has been set on a `Clock`.
  zh: 在 `Clock` 上设置的定时器。
- en: Cancels the timer. Returns true if it had not fired yet.
  zh: 取消定时器。如果它尚未触发，返回 true。
- en: Virtual time, in milliseconds since the simulation began. It advances only between events. A process's clock may be skewed (`now` is offset) and may drift (it runs fast or slow, and so do its timers).
  zh: 虚拟时间，从模拟开始算起，单位是毫秒，只在事件之间推进。进程的时钟可能不准（`now` 有偏差），也可能漂移（走得偏快或偏慢，定时器随之提前或推迟）。
- en: The current virtual time in milliseconds; may have a fraction.
  zh: 当前的虚拟时间，单位是毫秒，可能带小数。
- en: Resolves after `ms` milliseconds of virtual time. For `ms <= 0` it resolves immediately, but not synchronously.
  zh: 经过 `ms` 毫秒虚拟时间后完成；如果 `ms <= 0`，立即完成（但不是同步完成）。
- en: Calls `fn` once after `ms` milliseconds of virtual time.
  zh: 经过 `ms` 毫秒虚拟时间后，调用一次 `fn`。
- en: "Timers with names, for components written as step functions: `onTimer(name)` is called when one fires."
  zh: 带名称的定时器，供事件驱动的组件使用：触发时调用 `onTimer(name)`。
- en: Sets the timer to fire in `ms` milliseconds; if one of that name is pending, it is replaced.
  zh: 设置定时器，`ms` 毫秒后触发；如果已有同名的定时器在等待，就替换它。
- en: Cancels the timer. Returns true if it was pending.
  zh: 取消定时器。如果它正在等待触发，返回 true。
- en: A seeded stream of random numbers; the same seed gives the same stream in every engine.
  zh: 由种子决定的随机数序列；种子相同，在任何引擎里得到的序列都相同。
- en: A number in [0, 1).
  zh: "[0, 1) 范围内的一个数。"
- en: An integer between min and max, inclusive.
  zh: "[min, max] 范围内的一个整数，包含两端。"
- en: One element of a non-empty list.
  zh: 从非空列表中随机取一个元素。
- en: A received message.
  zh: 收到的一条消息。
- en: Sends messages to other processes by name. The network may delay, duplicate, reorder or drop them.
  zh: 按名称向其他进程发送消息。如何送达由网络决定：可能延迟、重复、乱序，也可能丢失。
- en: Sends a copy of the message, so later changes to it have no effect.
  zh: 发送一条消息。发送的是副本，之后再修改原对象，对方看不到。
- en: Waits for this process's next message. If the component has `onMessage`, messages go there instead.
  zh: 发给本进程的下一条消息，供 `async` 写法的组件使用。有 `onMessage` 的组件则在那里收到消息。
- en: A process's own disk. Only what was written before the last `sync` survives a crash. Values are copied in and out.
  zh: 进程自己的磁盘。崩溃之后，只有最后一次 `sync` 之前写入的内容还在。读写的都是副本。
- en: All keys, sorted by UTF-16 code units.
  zh: 所有 key，按 UTF-16 码元排序。
- en: Makes everything written so far durable.
  zh: 把目前写入的所有内容持久化。
- en: A process's log. Entries appear in the trace next to the process.
  zh: 进程输出的日志，在轨迹中显示在该进程旁边。
- en: Shows the component's own state (role, term, queue length …) from this moment on.
  zh: 从此刻起，显示组件自身的状态（角色、任期、队列长度……）。
- en: The capabilities that a process gets when it starts. They stop working when it crashes, and a restarted process gets new ones.
  zh: 进程启动时得到的各种能力。它们只属于进程的这一次运行，崩溃之后就不再起作用。
- en: This process's name in the simulation.
  zh: 本进程在模拟环境中的名称。
- en: A component made of event handlers. Each handler runs to completion at one instant of virtual time. All handlers are optional. A handler that returns a promise makes the process asynchronous.
  zh: 事件驱动的组件：每个处理函数都在虚拟时间的同一时刻执行完毕。所有处理函数都是可选的。如果某个处理函数返回 Promise，进程就成为异步进程。
- en: "An async component: `start` is its main loop, and may run forever. It may also have handlers."
  zh: "`async` 写法的组件：`start` 是主循环，可以一直运行。也可以同时有处理函数。"
- en: The operation being admitted. Mutating plugins change `object` in place, or replace it.
  zh: 即将执行的操作。变更插件可以直接修改 `object`，也可以替换它。
- en: '`""` if the request is for the object itself.'
  zh: 如果针对对象本身，则为 `""`。
- en: '`""` for a create whose name is yet to be generated.'
  zh: 创建对象时，如果名称尚未生成，则为 `""`。
- en: The object to be stored; undefined for a delete.
  zh: 将要存储的对象；删除时为 undefined。
- en: The currently stored object; undefined for a create.
  zh: 存储中现有的对象；创建时为 undefined。
- en: The request is checked but nothing is stored, and plugins must have no side effects.
  zh: 照常执行所有检查，但不存储任何内容；插件也不得在请求之外产生副作用。
- en: Warnings for the user, which are returned whether or not the request succeeds.
  zh: 给用户的警告，无论请求成功与否都会返回。
- en: Set by the chain for its plugins during the mutating phase.
  zh: 仅用于变更阶段：由准入链设置，供插件使用。
- en: Tracks whether a second round of mutation is needed (admission.ReinvocationContext). There is never a third.
  zh: 是否需要第二轮变更（admission.ReinvocationContext）。不会有第三轮。
- en: True during the second round.
  zh: 当前是第二轮。
- en: A plugin sets this to request a second round.
  zh: 由需要第二轮的插件设置。
- en: State that plugins carry from the first round to the second, by plugin name.
  zh: 插件从第一轮留给第二轮的数据，以插件名称为 key。
- en: One plugin. It has `admit`, `validate`, or both. Either rejects with a `StatusError` to refuse the request.
  zh: 一个准入插件，有 `admit` 或 `validate`，也可以两者都有。要拒绝请求，就抛出 `StatusError`。
- en: Whether the plugin should be called for this operation.
  zh: 插件是否处理这种操作。
- en: Must not change the object.
  zh: 不得修改对象。
- en: The body of a webhook request, and of its response.
  zh: API Server 与 webhook 之间传递的内容：发送时带请求，返回时带响应。
- en: The operation under review.
  zh: 请求者想要执行的操作。
- en: Identifies this call. The response must repeat it.
  zh: 本次调用的标识，响应中必须原样返回。
- en: The kind of the object as it is sent, after any conversion due to `matchPolicy`.
  zh: 发送给 webhook 的对象的类型，可能已按 `matchPolicy` 转换过版本。
- en: The kind in the client's original request.
  zh: 客户端最初请求的类型。
- en: Absent for `DELETE`.
  zh: "`DELETE` 时没有。"
- en: For `UPDATE` and `DELETE`.
  zh: 仅用于 `UPDATE` 和 `DELETE`。
- en: A webhook's response.
  zh: webhook 的响应。
- en: The reason for a denial.
  zh: 拒绝的原因。
- en: A JSON Patch in base64.
  zh: base64 编码的 JSON Patch。
- en: Shown to the user, whether or not the request is allowed.
  zh: 显示给用户的警告，无论是否允许请求。
- en: When a webhook is called, and what happens if that fails.
  zh: 何时调用 webhook，以及调用失败时怎么办。
- en: "Applies if the webhook is unreachable or its response is invalid: `Fail` (the default) rejects the request, and `Ignore` continues."
  zh: 无法连接 webhook 或响应无效时：`Fail`（默认）拒绝请求，`Ignore` 继续处理。
- en: "`Equivalent` (the default) also matches other versions of a resource, after a conversion."
  zh: "`Equivalent`（默认）也匹配同一资源的其他版本，并先转换对象。"
- en: Whether calling the webhook has side effects. `Some` and `Unknown` come from v1beta1. v1 no longer accepts them, but stored objects may still have them.
  zh: 调用它有哪些副作用。`Some` 和 `Unknown` 来自 v1beta1，v1 不再接受，但存储中可能还有。
- en: 1 to 30; 10 if absent.
  zh: 1 到 30，默认为 10。
- en: With `IfNeeded`, the webhook is called again if a later one changes the object. Defaults to `Never`.
  zh: "`IfNeeded`：如果后面的 webhook 修改了对象，就再调用一次。默认为 `Never`。"
- en: A CEL expression.
  zh: CEL 表达式。
- en: Operations on resources. In each list, `*` matches everything.
  zh: 匹配哪些资源的哪些操作。`*` 在各个列表中都表示全部。
- en: "`pods`, `pods/status`, `pods/*`, `*`, `*\\/*`."
  zh: "`pods`、`pods/status`、`pods/*`、`*`、`*\\/*`。"
- en: The user who sent a request.
  zh: 请求来自谁。
- en: A request to authenticate a token.
  zh: 查询令牌属于谁。
- en: A request to check whether a user may perform an action.
  zh: 查询某个用户能否执行某个操作。
- en: One of `resourceAttributes` and `nonResourceAttributes`.
  zh: "`resourceAttributes` 和 `nonResourceAttributes` 只能设置一个。"
- en: True is a final denial. If both `denied` and `allowed` are false, the authorizer has no opinion.
  zh: "true 表示明确拒绝，不再询问其他授权器；false 且 `allowed: false` 表示没有意见。"
- en: The kind and version of an object. Objects in a list, or from a typed client, often omit them.
  zh: 对象的 kind 和版本。列表中的对象，以及类型化客户端返回的对象，往往没有这两个字段。
- en: '`"v1"`, `"apps/v1"`: the group (none for the core group) and the version.'
  zh: '`"v1"`、`"apps/v1"`：API 组（核心组省略）和版本。'
- en: '`"Pod"`, `"Deployment"`.'
  zh: '`"Pod"`、`"Deployment"`。'
- en: The fields that every API object has.
  zh: 所有 API 对象共有的字段。
- en: The metadata of a stored object.
  zh: 每个存储的对象都带有的元数据。
- en: Unique in its namespace among the objects of one resource; never changes.
  zh: 在同一命名空间的同类资源中唯一，不可更改。
- en: "A prefix: a server that is given no `name` adds five random characters to it."
  zh: 名称前缀：如果没有提供 `name`，服务端会在它后面加上五个随机字符。
- en: Absent for cluster-scoped objects, such as nodes.
  zh: 集群级对象没有命名空间，例如节点。
- en: Assigned by the server and never reused. An object that is deleted and recreated gets a new one.
  zh: 由服务端生成，在时间和空间上都唯一：对象删除后重新创建，uid 会不同。
- en: "Changes with every write. Clients must treat it as opaque: compare it for equality, or send it back."
  zh: 每次写入都会改变。对客户端来说是不透明的：只能比较是否相等，或者原样传回。
- en: Counts changes to the desired state (spec). Status changes do not affect it.
  zh: 期望状态（spec）每改变一次就加一；修改 status 不影响它。
- en: Set when deletion has been requested but is waiting for finalizers or a grace period.
  zh: 已请求删除，但暂时不能删除时设置：还有 finalizer，或者宽限期尚未结束。
- en: The object stays until this list is empty.
  zh: 这个列表清空之前，对象一直保留。
- en: A reference to this object's owner. The garbage collector deletes objects whose owners are gone.
  zh: 本对象所依附的 owner；垃圾回收器据此清理。
- en: True for the one owner that manages the object.
  zh: 仅对管理本对象的那一个 owner 为 true。
- en: Whether a foreground deletion of the owner waits for this object.
  zh: 前台删除 owner 时，是否要等本对象先删除。
- en: Which fields of an object a manager has set (server-side apply).
  zh: 某个 manager 设置了对象的哪些字段（Server-Side Apply）。
- en: The metadata of a list.
  zh: 列表除了 items 之外的元数据。
- en: The version of the list's snapshot. A watch can start from it.
  zh: 列表对应的版本，watch 可以从这里继续。
- en: Set if there are more items. Send it back to get the next page.
  zh: 还有更多结果：把它传回服务端，获取下一页。
- en: A list of objects, as the API returns it.
  zh: API 返回的对象列表。
- en: One event of a watch. A bookmark's object has only its kind, a `resourceVersion` and possibly annotations.
  zh: watch 中的一行。bookmark 的对象只有类型信息和 `resourceVersion`（以及注解）。
- en: "Selects objects by their labels: all of `matchLabels` and all of `matchExpressions`. An empty selector selects everything."
  zh: 按标签选择对象：`matchLabels` 和 `matchExpressions` 必须全部满足。空的选择器选中所有对象。
- en: One condition on a label.
  zh: 对一个标签的条件。
- en: "`NotIn` also matches objects without the label."
  zh: "`NotIn` 也匹配没有这个标签的对象。"
- en: At least one for `In` and `NotIn`; none for the others.
  zh: "`In` 和 `NotIn` 至少要有一个值，其他运算符不能有值。"
- en: One aspect of an object's state, as controllers report it.
  zh: 对象状态的一个方面，由控制器上报。
- en: The `metadata.generation` that the condition was computed from.
  zh: 计算这个 condition 时依据的 `metadata.generation`。
- en: When `status` last changed.
  zh: "`status` 最后一次变化的时间。"
- en: A machine-readable reason in CamelCase.
  zh: 供程序读取的 CamelCase 单词。
- en: A human-readable explanation.
  zh: 供人阅读的说明。
- en: The response that the API sends instead of an object, usually for an error.
  zh: API 在不返回对象时返回的内容，通常说明请求为何失败。
- en: Machine-readable; see `StatusReason`.
  zh: 供程序判断，见 `StatusReason`。
- en: The HTTP status code.
  zh: HTTP 状态码。
- en: Identifies the object that a Status refers to.
  zh: Status 涉及的对象及其他细节。
- en: For most errors, the *resource* ("pods"). For a validation error, the kind ("Pod").
  zh: 多数错误中是*资源*名（"pods"），校验错误中是 kind（"Pod"）。
- en: How many seconds to wait before retrying.
  zh: 多少秒之后再重试。
- en: One cause of an error.
  zh: 错误的一个具体原因。
- en: "`FieldValueRequired`, `FieldValueInvalid`, …"
  zh: "`FieldValueRequired`、`FieldValueInvalid` 等。"
- en: A path such as `spec.containers[0].name`.
  zh: 字段路径，例如 `spec.containers[0].name`。
- en: The reasons of apimachinery (meta/v1/types.go). The empty string is its `StatusReasonUnknown`.
  zh: apimachinery 定义的错误原因（meta/v1/types.go）。空字符串对应其中的 `StatusReasonUnknown`。
- en: The name of a kind in one version of a group.
  zh: API 组某个版本中的 kind。
- en: '`""` is the core group.'
  zh: '`""` 表示核心组。'
- en: The name of a resource ("pods") in one version of a group.
  zh: API 组某个版本中的资源名（"pods"）。
- en: The name of a resource, without a version.
  zh: 资源名，不区分版本。
- en: The name of a kind, without a version.
  zh: kind，不区分版本。
- en: A number, or a string such as `"25%"` or the name of a port.
  zh: 数字或字符串，例如 `"25%"` 或端口名称。
- en: Amounts by resource name (`cpu`, `memory`, `example.com/gpu`); each is a quantity such as `"500m"` or `"1Gi"`.
  zh: 按资源名（`cpu`、`memory`、`example.com/gpu`）列出的数量，每个值都是 `"500m"` 或 `"1Gi"` 这样的 quantity。
- en: The result of parsing a request's method and path (endpoints/request/requestinfo.go). Fields that do not apply are `""`.
  zh: 从请求的方法和路径解析出的信息（endpoints/request/requestinfo.go）。不适用的字段为 `""`。
- en: "`get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` or `proxy`. For a non-resource request, the HTTP method in lowercase."
  zh: "`get`、`list`、`watch`、`create`、`update`、`patch`、`delete`、`deletecollection`、`proxy`；如果不是资源请求，则为小写的 HTTP 方法。"
- en: "`api` or `apis`."
  zh: "`api` 或 `apis`。"
- en: 'The path segments, starting with the resource: `["pods", "web", "log"]`.'
  zh: 路径中从资源开始的各段：`["pods", "web", "log"]`。
- en: Per-request state that the filters fill in.
  zh: 各个过滤器目前为止得到的请求信息。每个请求各有一份。
- en: The authenticated user, if `user` is being impersonated.
  zh: 如果 `user` 是伪装的身份，这里是真正的发送者。
- en: Written to the audit log when the request ends.
  zh: 请求结束时写入审计日志。
- en: Wraps a handler with code that runs before and after it.
  zh: 包装请求处理器，在它前后增加处理。
- en: The namespace and user of an operation.
  zh: 操作所在的命名空间，以及以谁的身份执行。
- en: '`""` for cluster-scoped resources, and for lists across all namespaces.'
  zh: 集群级资源，或者 list 所有命名空间时，为 `""`。
- en: Collects warnings for the user. Absent if warnings are not returned.
  zh: 收集给用户的警告，无论请求成功与否都会返回。没有这个字段，表示警告不会送达用户。
- en: The operations of a resource (registry/rest/rest.go). A missing method means that the operation is not supported (405). Methods reject with a `StatusError`. They are responsible for admission, validation and defaults.
  zh: 资源支持的操作（registry/rest/rest.go）；没有实现的方法就是资源不支持的操作（405）。失败时一律抛出 `StatusError`。准入、校验和默认值都由它负责。
- en: "The result has `created: true` if the object did not exist and the resource allows creation on update."
  zh: "如果对象不存在，而资源允许用 `update` 创建，则返回 `created: true`。"
- en: Resolves to the deleted object, or to its current state if finalizers or a grace period delay the deletion.
  zh: 返回被删除的对象；如果还有 finalizer 或宽限期未结束，则返回对象当前的样子。
- en: A resource or subresource that a server serves.
  zh: 服务端提供的资源或子资源。
- en: "`pods`, `pods/status`."
  zh: "`pods`、`pods/status`。"
- en: An HTTP request.
  zh: 通过网络传输的请求。
- en: '"GET", "POST" …'
  zh: '"GET"、"POST" 等。'
- en: "Path and query: `/api/v1/namespaces/default/pods?limit=500`."
  zh: 路径和查询参数：`/api/v1/namespaces/default/pods?limit=500`。
- en: Header names are lowercase.
  zh: 名称均为小写。
- en: The identity in the client certificate. Absent if the client sent none.
  zh: 客户端证书表明的发送者身份；未出示证书时没有。
- en: The subject of a verified client certificate.
  zh: 已验证的客户端证书的 subject。
- en: "CN: the user."
  zh: CN：用户名。
- en: "The O fields: the groups."
  zh: 所有的 O：用户组。
- en: An HTTP response. A watch's body arrives in chunks, which may be split at any point.
  zh: 响应。watch 的响应体分成数据块到达，数据块的边界没有意义。
- en: A streaming body. It supports only one reader.
  zh: 仍在写入的响应体，只能有一个读取者。
- en: The next chunk, or undefined at the end. Rejects when the connection breaks.
  zh: 下一个数据块；结束时返回 undefined。连接断开时抛出错误。
- en: Stops reading and closes the stream.
  zh: 表示不再读取。
- en: Sends one request and returns its response (http.RoundTripper). Rejects if the connection fails.
  zh: 客户端访问服务端的通道（http.RoundTripper）：一个请求，一个响应。连接失败时抛出错误。
- en: Options for a list or a watch.
  zh: list 或 watch 的选项。
- en: 'Unset: the latest version. `"0"`: any version, possibly stale. For other values, see `resourceVersionMatch`.'
  zh: 不设置：最新版本。`"0"`：任意现成的版本。其他值：见 `resourceVersionMatch`。
- en: Ends a watch after this many seconds, even if it is active.
  zh: watch 最多持续多少秒，到时无条件结束。
- en: The maximum number of items. Use the response's `continue` to get the next page.
  zh: 最多返回多少个对象；用响应中的 `continue` 获取下一页。
- en: Starts a watch with an event for each existing object, followed by a bookmark.
  zh: watch 先发送现有的全部对象，再发送一个 bookmark。
- en: Options for a get.
  zh: 读取对象的选项。
- en: Options for a create.
  zh: 创建对象的选项。
- en: With `["All"]`, the request goes through every stage but nothing is stored.
  zh: '`["All"]`：执行所有阶段，但不存储。'
- en: Options for an update.
  zh: 替换对象的选项。
- en: Options for a patch.
  zh: 用 patch 修改对象的选项。
- en: "For apply only: takes ownership of fields from other managers."
  zh: 仅用于 apply：从其他 manager 手中接管字段。
- en: Options for a delete.
  zh: 删除对象的选项。
- en: 0 deletes immediately.
  zh: 0：立即删除。
- en: Controls what happens to the object's dependents.
  zh: 如何处理它拥有的对象。
- en: The deletion fails with a conflict unless the stored object has these.
  zh: 存储中的对象必须符合这些值，否则删除失败，并返回冲突错误。
- en: Limits the rate of all of a client's requests (util/flowcontrol.RateLimiter).
  zh: 限制一个客户端的请求速率，不区分请求的内容（util/flowcontrol.RateLimiter）。
- en: Takes a token if there is one now.
  zh: 如果现在有令牌，就取走一个。
- en: Resolves when the caller may send. Callers are served in arrival order.
  zh: 可以发送时完成。调用者按到达的先后顺序放行。
- en: Tokens added per second.
  zh: 每秒产生的令牌数。
- en: A patch format, named by the `Content-Type` of the PATCH request.
  zh: patch 格式的名称，即 PATCH 请求的 `Content-Type`。
- en: A request builder. Every method returns the same request, so calls can be chained. The first invalid call is recorded as an error, which `do` or `watch` rejects with.
  zh: 正在构造的请求。每个方法都返回同一个请求，所以可以链式调用；出错时只记住第一个错误，到 `do` 或 `watch` 时才抛出。
- en: Adds the namespace to the path. For a list, `""` means all namespaces.
  zh: 把命名空间写入路径。对 list 来说，`""` 表示所有命名空间。
- en: '`"pods"`: the plural name, in lower case.'
  zh: '`"pods"`：小写的复数名称。'
- en: Sets the subresource, such as `"status"`, `"scale"` or `"log"`.
  zh: 访问对象的哪个子资源：`"status"`、`"scale"`、`"log"` 等。
- en: Adds segments at the end of the path.
  zh: 在路径末尾追加几段。
- en: "Replaces the path's prefix: `absPath(\"/apis\")`."
  zh: 替换路径的开头：`absPath("/apis")`。
- en: Adds a query parameter; one name may be added several times.
  zh: 添加查询参数；同一个名称可以添加多次。
- en: Adds options as query parameters, and leaves out what is not set.
  zh: 把选项添加为查询参数，忽略没有设置的选项。
- en: The object to send, as JSON.
  zh: 要发送的对象，以 JSON 编码。
- en: The maximum number of retries. Defaults to 10.
  zh: 最多可以重试多少次，默认为 10。
- en: Path and query, as they will be sent.
  zh: 实际发送的路径和查询参数。
- en: Sends the request, retrying if the server asks for it, and resolves to the returned object. Rejects with a `StatusError`, an error from building the request, or a connection error.
  zh: 发送请求，服务端要求重试时就重试，并返回响应中的对象。失败时抛出 `StatusError`、请求本身的错误或连接错误。
- en: Sends the request as a watch, and resolves when the stream has started. Watches bypass the client's rate limiter.
  zh: 以 watch 方式发送请求，流开始后完成。不受客户端限速器的限制。
- en: A client of one version of one API group (rest.Interface).
  zh: 用于一个 API 组的一个版本的客户端（rest.Interface）。
- en: A client for one resource, in one namespace if the resource is namespaced. Both generated and dynamic clients implement it.
  zh: 一种资源；如果区分命名空间，则限于其中一个。生成的客户端与动态客户端都有这些方法。
- en: Replaces the object. If its `resourceVersion` is not the stored one's, it rejects with a conflict.
  zh: 替换对象。如果 `resourceVersion` 与存储中的不一致，抛出冲突错误。
- en: Replaces the object's status, and nothing else.
  zh: 只替换对象的 status，其他部分不变。
- en: A resource client without a namespace. Its lists and watches cover all namespaces.
  zh: 尚未指定命名空间的资源：此时 list 和 watch 针对所有命名空间。
- en: A client for any resource in any group, selected by name (dynamic.Interface).
  zh: 只凭资源名称，访问任意 API 组的任意资源（dynamic.Interface）。
- en: Discovers the groups and resources that a server serves.
  zh: 查询服务端提供哪些 API。
- en: The groups with their versions, including the core group (`""`).
  zh: 所有 API 组及其版本，包括核心组（`""`）。
- en: 'The resources of one version of a group: `"v1"`, `"apps/v1"`.'
  zh: 某个 API 组版本中的资源：`"v1"`、`"apps/v1"`。
- en: Finds the resource for a kind. Rejects with a `NoKindMatchError` if there is none.
  zh: 查询 kind 对应的资源。如果没有，抛出 `NoKindMatchError`。
- en: The resource that serves a kind.
  zh: 某个 kind 的对象对应哪个资源。
- en: Whether the resource is namespaced.
  zh: 对象是否属于命名空间。
- en: The plural name, such as `pods`, or `pods/status` for a subresource.
  zh: 复数名称：`pods`；子资源为 `pods/status`。
- en: All resources of one version of a group.
  zh: 某个 API 组版本中的所有资源。
- en: A stream of changes. It supports only one reader.
  zh: 变化的流，只能有一个读取者。
- en: The next event, in order. Undefined once the stream has ended for any reason.
  zh: 下一个事件，按发生的顺序；流结束后返回 undefined，无论结束的原因是什么。
- en: Ends the stream, so that `next` resolves to undefined. Safe to call more than once.
  zh: 结束流：此后 `next` 返回 undefined。可以重复调用。
- en: Lists the objects of one resource, and watches for later changes. Server errors reject with a `StatusError`.
  zh: list 一种资源的对象，并从得到的版本开始 watch。服务端拒绝时，抛出 `StatusError`。
- en: Finds out who sent a request (authenticator.Request).
  zh: 识别请求的发送者（authenticator.Request）。
- en: Resolves to undefined if the request has no credentials that this authenticator handles. Rejects if the credentials are invalid.
  zh: 如果请求中没有这个认证器认识的凭据，返回 undefined；如果凭据无效，抛出错误。
- en: The action to authorize (authorizer.Attributes).
  zh: 请求者想要执行的操作（authorizer.Attributes）。
- en: "`get`, `list`, `watch`, `create`, `update`, `patch`, `delete`, `deletecollection` and so on. For a non-resource path, the HTTP method in lowercase."
  zh: "`get`、`list`、`watch`、`create`、`update`、`patch`、`delete`、`deletecollection` 等；如果路径不是资源，则为小写的 HTTP 方法。"
- en: Whether the request is for a resource. If not, it is identified by `path`.
  zh: 是否针对资源。如果不是，只看 `path`。
- en: '`""` if the request is not for a single object.'
  zh: 如果不针对某个具体对象，则为 `""`。
- en: "`NoOpinion` defers to the next authorizer. If none has an opinion, the request is denied."
  zh: "`NoOpinion`：交给其他授权器判断；如果所有授权器都没有意见，则拒绝。"
- en: A network interface that ADD has created.
  zh: ADD 创建的网络接口。
- en: The network namespace that it is in. Missing for an interface of the node itself.
  zh: 接口所在的网络命名空间。在节点上的接口没有这个字段。
- en: "With the subnet: `10.244.1.2/24`."
  zh: 带子网：`10.244.1.2/24`。
- en: "The interface that has this address: its index in the result's `interfaces`."
  zh: 地址属于哪个接口：在结果的 `interfaces` 里的位置。
- en: The destination. `0.0.0.0/0` matches every address.
  zh: 通向哪里：`0.0.0.0/0` 表示所有地方。
- en: The next hop.
  zh: 路上的下一台机器。
- en: What ADD has created, in the form of versions 1.0.0 and later of the specification.
  zh: ADD 创建了什么，采用规范 1.0.0 及以后版本的写法。
- en: Identifies the container and interface for a call.
  zh: 调用针对哪个容器的哪个连接。
- en: The interface inside the container, such as `eth0`.
  zh: 容器里的接口，例如 `eth0`。
- en: The container's network namespace. When a container is removed, it may be missing here, or no longer exist.
  zh: 容器的网络命名空间。删除容器时，可能没有给出，也可能已经不存在。
- en: An attachment, as GC names it. Upstream spells the second field in lower case.
  zh: GC 里表示 attachment 的形式。上游把第二个字段写成小写。
- en: Addresses that can be given to containers. Everything except the subnet has a default.
  zh: 可以分给容器的地址。除子网外都有默认值。
- en: The first address that can be given out. By default, the second address of the subnet.
  zh: 第一个可以分配的地址，默认是子网的第二个地址。
- en: The last address that can be given out. By default, the last address of the subnet; in IPv4, the one before it.
  zh: 最后一个可以分配的地址，默认是子网的最后一个地址；IPv4 是倒数第二个。
- en: This address is never given to a container. By default, the second address of the subnet.
  zh: 网关，不会分给容器，默认是子网的第二个地址。
- en: The configuration that a plugin gets with each call. Its only other state is what it has stored on the node.
  zh: 插件每次调用时读到的内容。除此之外，它只记得自己保存在节点上的东西。
- en: The plugin's name.
  zh: 插件的名称。
- en: The network's name.
  zh: 网络的名称。
- en: The node's bridge. By default, `cni0`.
  zh: 节点上的网桥，默认是 `cni0`。
- en: How addresses are assigned. A container gets one address from each set of ranges.
  zh: 地址从哪里来。容器从每组范围里各得到一个地址。
- en: For ADD, the result of the previous plugin. For CHECK and DEL, the final result of ADD.
  zh: 对 ADD：前一个插件的结果。对 CHECK 和 DEL：ADD 的最终结果。
- en: For GC, the attachments that are still in use.
  zh: 对 GC：仍在使用的 attachment。
- en: The operations in the CNI specification. They may throw a CNIError or any other error.
  zh: 规范定义的调用。错误可以是 CNIError，也可以是其他错误。
- en: Connects a container to the network.
  zh: 把容器接入网络。
- en: Undoes ADD. No error if there is nothing to undo.
  zh: 撤销 ADD。没有可撤销的东西时不报错。
- en: Fails if something that ADD has created is missing.
  zh: ADD 创建的东西缺了任何一样，就报错。
- en: Fails if ADD would not work at the moment.
  zh: 如果插件现在无法执行 ADD，就报错。
- en: Frees everything that does not belong to a valid attachment.
  zh: 释放不属于任何有效 attachment 的资源。
- en: A directory on the node's disk. All runs of a plugin see the same files, which persist when a plugin exits or is killed. Other runs can proceed while one awaits a call.
  zh: 节点磁盘上的一个目录。插件的每次运行看到的都是同样的文件；插件结束或被杀死之后，文件仍在。一次运行等待调用返回时，其他运行会继续。
- en: The names of all files, in order.
  zh: 所有文件的名称，按顺序排列。
- en: Undefined if there is no such file.
  zh: 文件不存在时为 undefined。
- en: Creates a new file atomically. Returns false and changes nothing if the file exists, so only one of two concurrent attempts succeeds.
  zh: 一步创建一个新文件。如果同名文件已经存在，返回 false，什么也不改变。所以两次运行同时尝试时，只有一次成功。
- en: Creates the file, or replaces its content.
  zh: 创建文件，或者替换它的内容。
- en: No error if there is no such file.
  zh: 文件不存在时不报错。
- en: An interface as `ip link` and `ip address` show it.
  zh: "`ip link` 和 `ip address` 显示的接口。"
- en: "`veth` is one end of a virtual cable, `device` is the node's network card."
  zh: "`veth` 是一根虚拟线缆的一端，`device` 是节点的网卡。"
- en: The bridge that it is plugged into.
  zh: 接口所插的网桥。
- en: "With their subnets: `10.244.1.2/24`."
  zh: 都带子网：`10.244.1.2/24`。
- en: A line of `ip route`.
  zh: "`ip route` 的一行。"
- en: "`0.0.0.0/0` or `::/0` is the default route."
  zh: "`0.0.0.0/0` 或 `::/0` 是默认路由。"
- en: The next hop. Missing if the destination is directly reachable.
  zh: 路上的下一台机器；能直接到达目的地时没有这个字段。
- en: The interface through which packets leave.
  zh: 数据包从哪个接口出去。
- en: The network of a node and its network namespaces, as the `ip` command sees it. Without `netns`, a call applies to the node itself. Changes take effect immediately. An invalid change throws an error, such as "File exists".
  zh: 节点以及节点上各个命名空间的网络，相当于用 `ip` 命令查看和修改。不带 `netns` 的调用针对节点自己。修改立即生效；无法完成时抛出错误，例如 “File exists”。
- en: Empty if there is no such namespace.
  zh: 命名空间不存在时为空。
- en: "`ip link add <name> type bridge`."
  zh: "`ip link add <name> type bridge`。"
- en: Creates a veth pair between the node and a namespace. Returns the name of the node's end. The other end gets the name that you choose.
  zh: 从节点拉一根线缆到命名空间里。返回节点这一端的名称；另一端的名称由你指定。
- en: "`ip link set <name> master <bridge>`: plugs an interface of the node into a bridge."
  zh: "`ip link set <name> master <bridge>`：把节点的接口插到网桥上。"
- en: "`ip link delete <name>`. Deleting one end of a veth pair also deletes the other."
  zh: "`ip link delete <name>`。线缆的另一端也随之消失。"
- en: "`ip address add <address> dev <name>`. This also adds a direct route to the address's subnet."
  zh: "`ip address add <address> dev <name>`。此后，地址所在的子网可以直接到达，并有一条相应的路由。"
- en: "`ip route add <dst> via <gw>`. The next hop must be directly reachable."
  zh: "`ip route add <dst> via <gw>`。下一台机器必须能直接到达。"
- en: "`ip route delete <dst>`."
  zh: "`ip route delete <dst>`。"
- en: The programs in the node's plugin directory, usually /opt/cni/bin.
  zh: 节点的插件目录（通常是 /opt/cni/bin）里的程序。
- en: Whether there is a plugin of that name.
  zh: 是否有这个名称的插件。
- en: "Runs the plugin named by `config.type` for one call. Resolves to its output: a result for ADD, and nothing otherwise. `args` is empty for STATUS and GC."
  zh: 启动 `config.type` 指定的插件，执行一次调用，返回它输出的内容：ADD 返回结果，其他调用没有输出。对 STATUS 和 GC，`args` 为空。
- en: The `console` of lab code. What you print appears beside the test that was running, with the virtual time at which it was printed. Its timers measure virtual time too.
  zh: 实验代码的 `console`。输出的内容显示在当时运行的测试旁边，并注明虚拟时间。它的计时器量的也是虚拟时间。
- en: Identifies a sandbox's pod. Two sandboxes on one node never have the same metadata.
  zh: 沙箱属于哪个 Pod。同一个节点上，任意两个沙箱的 metadata 都不相同。
- en: The pod's name.
  zh: Pod 的名称。
- en: 0 for the pod's first sandbox, incremented for each replacement.
  zh: Pod 的第一个沙箱为 0，每次更换沙箱加一。
- en: Whether a sandbox has its own network or uses the node's.
  zh: 沙箱使用谁的网络：自己的，还是节点的。
- en: "`NODE` for pods with `hostNetwork: true`; `POD` if absent."
  zh: "`hostNetwork: true` 的 Pod 为 `NODE`；不写时为 `POD`。"
- en: Labels for selecting sandboxes.
  zh: 用于筛选沙箱的标签。
- en: Other data to store with the sandbox.
  zh: 随沙箱保存的其他信息。
- en: A sandbox, as returned in a list.
  zh: 列表中的沙箱。
- en: The pod's IP address, or "" after the network is torn down.
  zh: Pod 的 IP 地址；网络已释放时为 ""。
- en: Defaults to `POD`.
  zh: 不写时为 `POD`。
- en: Every field that is given must match.
  zh: 设置了的字段必须全部匹配。
- en: Matches only if all of these labels have these values.
  zh: 必须具有这里的每个标签，且值相同。
- en: Identifies a container within its pod. Two containers in one sandbox never have the same metadata.
  zh: 是 Pod 中的哪个容器。同一个沙箱里，任意两个容器的 metadata 都不相同。
- en: 0 at first, incremented for each restart. A restart always creates a new container.
  zh: 第一次为 0，每次重启加一：已经结束的容器不会再次启动，而是新建一个。
- en: A reference such as `nginx:1.29`, or an image's id.
  zh: 镜像引用，例如 `nginx:1.29`，或镜像 ID。
- en: "The image must be on the node: pull it first."
  zh: 节点上必须已有该镜像，请先拉取。
- en: Replaces the image's `Entrypoint` and `Cmd`.
  zh: 代替镜像的 `Entrypoint` 和 `Cmd`。
- en: Replaces the image's `Cmd`.
  zh: 代替镜像的 `Cmd`。
- en: A container, as returned in a list (runtime/v1 `Container`).
  zh: 列表中的容器（runtime/v1 `Container`）。
- en: The image's id.
  zh: 镜像 ID。
- en: Runtime/v1 `ContainerStatus`.
  zh: 对应 runtime/v1 的 `ContainerStatus`。
- en: 0 until it starts.
  zh: 启动之前为 0。
- en: 0 until it exits.
  zh: 结束之前为 0。
- en: An image on the node (runtime/v1 `Image`).
  zh: 节点上的镜像（runtime/v1 `Image`）。
- en: The names with tags under which it was pulled.
  zh: 拉取镜像时使用的名称，带有 tag。
- en: The runtime's operations on sandboxes and containers, which the kubelet calls. Errors are RpcErrors. The kubelet retries a call if it gets no response, so stopping and removing must be idempotent.
  zh: kubelet 管理沙箱和容器时对运行时发出的调用。错误都是 RpcError。如果没有收到响应，kubelet 会重复调用，所以停止已停止的对象、删除已删除的对象也算成功。
- en: Creates a pod's sandbox with its network, and returns its id once it is ready. The handler comes from the pod's RuntimeClass and names the low-level runtime for its containers; "" is the default.
  zh: 为 Pod 创建沙箱，包括网络，返回沙箱的 id。返回时沙箱已经就绪。handler 来自 Pod 的 RuntimeClass，指明用哪种低层运行时运行它的容器；"" 表示默认的那一种。
- en: Kills everything in the sandbox and releases its network. Succeeds if the sandbox is already stopped or does not exist.
  zh: 强制结束沙箱里的所有容器，并释放网络。如果已经停止，或者沙箱不存在，不报错。
- en: Removes the sandbox and all its containers, running or not. No error if there is no such sandbox.
  zh: 删除沙箱及其所有容器，无论是否在运行。如果沙箱不存在，不报错。
- en: Fails with `NOT_FOUND` if there is no such sandbox.
  zh: 如果沙箱不存在，抛出 `NOT_FOUND` 错误。
- en: Creates a container in a sandbox without starting it, and returns its id.
  zh: 在沙箱里创建容器但不启动，并返回容器 ID。
- en: Starts a container that was created.
  zh: 启动已创建的容器。
- en: Asks the container to stop, and kills it after `timeout` ms. Succeeds if it has already exited or does not exist.
  zh: 要求容器退出；`timeout` 毫秒后仍未退出，就强制终止。如果容器已经结束或不存在，不报错。
- en: Removes a container, killing it first if it is running. Succeeds if it does not exist.
  zh: 删除容器；如果还在运行，先强制终止。如果容器不存在，不报错。
- en: All containers that match, whatever their state.
  zh: 所有匹配的容器，无论处于什么状态。
- en: Fails with `NOT_FOUND` if there is no such container.
  zh: 如果容器不存在，抛出 `NOT_FOUND` 错误。
- en: The result of a command in a container.
  zh: 命令在容器里执行的结果。
- en: 0 for success. A nonzero exit code is a normal result, not an error of the call.
  zh: 0 表示成功。其他退出码也是正常的返回值，不代表调用出错。
- en: Runs commands in containers. Upstream this is a part of RuntimeService.
  zh: 在容器里执行命令。在上游，它是 RuntimeService 的一部分。
- en: Runs a command in a running container, and resolves when it exits. After `timeout` ms the command is killed, and the call fails with `DEADLINE_EXCEEDED`; 0 means no limit.
  zh: 在运行中的容器里执行一条命令，命令结束后返回。超过 `timeout` 毫秒就强制结束命令，调用以 `DEADLINE_EXCEEDED` 失败；0 表示不限时。
- en: The runtime's operations on images, which the kubelet calls (upstream's ImageManagerService).
  zh: kubelet 管理镜像时对运行时发出的调用（上游的 ImageManagerService）。
- en: Resolves to undefined if the image is not on the node. That is not an error.
  zh: 如果节点上没有该镜像，返回 undefined：这是正常结果，不是错误。
- en: Fetches the image from its registry and returns its id.
  zh: 从镜像仓库拉取镜像，并返回镜像 ID。
- en: Removes the image with all its names. No error if it is not there.
  zh: 删除镜像及其所有名称。如果镜像不存在，不报错。
- en: Gives sandboxes their network. A runtime calls its CNI plugins through this.
  zh: 为沙箱提供网络，运行时通过它调用 CNI 插件。
- en: Creates a network namespace with an address.
  zh: 创建一个带地址的网络命名空间。
- en: Releases the namespace and the address. Succeeds if they are already released.
  zh: 归还地址和命名空间。重复归还不报错。
- en: "The user that an image runs as: a number or a name, as the CRI reports it."
  zh: 镜像中的程序以哪个用户运行：数字或名称，与 CRI 上报的一致。
- en: Reads the `User` of an image's configuration, `user` or `user:group`. All digits are a uid, anything else is a name.
  zh: 解析镜像配置中的 `User`，格式为 `user` 或 `user:group`。全是数字则为 uid，否则为用户名。
- en: Who may use a volume at the same time.
  zh: 哪些使用者可以同时使用一个卷。
- en: "How a volume is to be used: by whom, and as a file system (`mount`) or as a bare device (`block`)."
  zh: 卷的使用方式：谁来用，以及作为文件系统（`mount`）还是裸设备（`block`）。
- en: A size in bytes, between `requiredBytes` and `limitBytes`. A bound that is absent or 0 is ignored.
  zh: 以字节为单位的容量：不小于 `requiredBytes`，不大于 `limitBytes`。没有给出或为 0 的一侧不限制。
- en: The source of a new volume's initial data.
  zh: 新卷的初始内容来自哪里。
- en: A volume as the driver describes it (the specification's `Volume`).
  zh: 驱动返回的卷信息（规范里的 `Volume`）。
- en: Chosen by Kubernetes, and the same in each retry. The driver responds with its own id.
  zh: 由 Kubernetes 指定，重复调用时不变。驱动在响应里返回自己的 id。
- en: '"" means every node.'
  zh: 空字符串表示从所有节点分离。
- en: An existing directory on the node, one per volume.
  zh: 节点上已经存在的目录，每个卷一个。
- en: Where the pod expects the volume; one for each pod. The driver creates it.
  zh: Pod 使用这个卷的路径，每个 Pod 一个，由驱动创建。
- en: The part of a CSI driver that runs once in the cluster and talks to the storage system.
  zh: CSI 驱动中在集群里只运行一份的部分，负责与存储系统通信。
- en: Attaches the volume to a node.
  zh: 把卷挂接到节点。
- en: Detaches it.
  zh: 从节点分离。
- en: The part of a CSI driver that runs on every node and mounts what is attached there.
  zh: CSI 驱动中在每个节点上运行的部分，负责挂载已挂接到该节点的卷。
- en: Prepares the volume on the node, once for all pods.
  zh: 在节点上准备好卷，所有 Pod 共用，只做一次。
- en: Gives the staged volume to one pod.
  zh: 把暂存好的卷交给一个 Pod。
- en: A cloud disk.
  zh: 云上的一块磁盘。
- en: The disk or snapshot that it was made from.
  zh: 它是从哪块磁盘或哪个快照复制来的。
- en: Set when the disk is created. The cloud stores them but does not interpret them.
  zh: 创建磁盘时设置。云只负责保存，不解释其含义。
- en: Settings such as `iops`, which can change at any time.
  zh: "`iops` 之类的设置，随时可以修改。"
- en: Set when the disk is attached.
  zh: 挂接磁盘时设置。
- en: In ms.
  zh: 单位是毫秒。
- en: The cloud's disk API. Its errors are RpcErrors. The calls are not idempotent, so check the current state before you change it.
  zh: 云提供的磁盘接口，出错时抛出 RpcError。已经做过的修改再做一次会失败，所以要先查看现状。
- en: Undefined if there is no such disk.
  zh: 没有这块磁盘时返回 undefined。
- en: Fails with `ALREADY_EXISTS` if a disk has this name.
  zh: 名称已被占用时，以 `ALREADY_EXISTS` 失败。
- en: Fails with `NOT_FOUND` if there is no such disk, with `FAILED_PRECONDITION` while it is attached.
  zh: 没有这块磁盘时，以 `NOT_FOUND` 失败；还挂接在节点上时，以 `FAILED_PRECONDITION` 失败。
- en: Makes a disk larger, never smaller. Its file system does not grow with it.
  zh: 只能扩大磁盘，不能缩小。磁盘上的文件系统不会随之变大。
- en: The space left for new disks.
  zh: 还能用来创建新磁盘的空间。
- en: Fails with `ALREADY_EXISTS` if the disk is attached to this node, with `RESOURCE_EXHAUSTED` if the node has as many disks as it can have.
  zh: 磁盘已挂接到这个节点时，以 `ALREADY_EXISTS` 失败；节点已经挂满时，以 `RESOURCE_EXHAUSTED` 失败。
- en: Fails with `NOT_FOUND` if the disk is not attached to this node. Does not check whether it is mounted there.
  zh: 磁盘没有挂接到这个节点时，以 `NOT_FOUND` 失败。不检查它在节点上是否还有挂载。
- en: Fails with `ALREADY_EXISTS` if a snapshot has this name.
  zh: 快照名称已被占用时，以 `ALREADY_EXISTS` 失败。
- en: An entry in a node's mount table (k8s.io/mount-utils).
  zh: 节点挂载表中的一行（k8s.io/mount-utils）。
- en: "The source: a device, or a directory for a bind mount."
  zh: 挂载的来源：设备；带 `bind` 选项时是目录。
- en: Linux mounts on one node. The mount table survives a restart of the driver.
  zh: 一个节点上的挂载操作，行为与 Linux 相同。驱动崩溃后，挂载表仍然保留。
- en: The device of a volume that is attached to this node, such as `/dev/disk/by-id/vol-1`; undefined if it is not attached.
  zh: 卷挂接到本节点后对应的设备，例如 `/dev/disk/by-id/vol-1`；没有挂接时返回 undefined。
- en: The file system on a device, such as `ext4`; undefined if the device is blank.
  zh: 设备上的文件系统，例如 `ext4`；空白设备返回 undefined。
- en: Creates a new, empty file system. All data on the device is lost.
  zh: 创建一个空的文件系统，设备上原有的数据全部丢失。
- en: Grows the file system to the size of its device.
  zh: 把文件系统扩大到与设备一样大。
- en: The size of the file system at a path, and how much of it is used.
  zh: 某个路径所在文件系统的大小，以及已用空间。
- en: All mounts, the oldest first.
  zh: 全部挂载，按先后排列。
- en: Mounts a device, or with the option `bind` another folder. A second mount at the same path covers the first, which stays mounted. Options that begin with `x-` are kept in the table and have no other effect.
  zh: 挂载设备；带 `bind` 选项时，挂载另一个目录。同一路径再次挂载时，新的盖住旧的，旧的仍然存在。以 `x-` 开头的选项只保存在挂载表里，没有其他作用。
- en: Removes the latest mount at `path`. Fails if there is none.
  zh: 卸载 `path` 上最近一次的挂载。没有挂载时失败。
- en: Creates a folder, unless it exists.
  zh: 创建目录；已经存在时什么也不做。
- en: Removes a folder, if it exists. Fails while something is mounted there.
  zh: 删除目录；不存在时什么也不做。上面还有挂载时失败。
- en: The image must be on the node.
  zh: 节点上必须已有该镜像。
- en: If absent, the container gets its own network and IP address. With `container:<id>`, it shares those of another container, which must be running when this one starts.
  zh: 不设置：容器有自己的网络和 IP 地址。`container:<id>`：与另一个容器共用网络和地址，启动时那个容器必须正在运行。
- en: As it was given when the container was created.
  zh: 创建容器时指定的镜像。
- en: Times are in milliseconds, and 0 until the event has happened.
  zh: 时间均以毫秒为单位；尚未发生则为 0。
- en: Its IP address while it is running, and "" otherwise.
  zh: 运行期间的 IP 地址，否则为 ""。
- en: The `User` of the image's configuration.
  zh: 镜像配置中的 `User`。
- en: Includes stopped containers, as `docker ps -a` does.
  zh: 也包括未在运行的容器，相当于 `docker ps -a`。
- en: Includes only containers that have all of these labels with these values.
  zh: 只返回具有这里每个标签且值相同的容器。
- en: The Docker Engine's API. Its errors are thrown as DockerErrors.
  zh: Docker 引擎拒绝请求时，抛出 DockerError。
- en: "Returns the new container's id. 404: no such image on the node. 409: the name is taken."
  zh: 返回新容器的 ID。404：节点上没有该镜像。409：名称已被占用。
- en: "Does nothing if it is already running. 404: no such container."
  zh: 如果已在运行，什么也不做。404：容器不存在。
- en: "Asks it to stop, and kills it after `timeout` ms. Does nothing if it is not running. 404: no such container."
  zh: 要求容器退出；`timeout` 毫秒后仍未退出，就强制终止。如果没有运行，什么也不做。404：容器不存在。
- en: "404: no such container. 409: it is running, and `force` was not given."
  zh: 404：容器不存在。409：容器正在运行，而且没有设置 `force`。
- en: "404: no such container."
  zh: 404：容器不存在。
- en: Lists only running containers by default.
  zh: 默认只返回正在运行的容器。
- en: "404: the registry has no such image."
  zh: 404：镜像仓库中没有该镜像。
- en: "By a name or an id. 404: it is not on the node."
  zh: 按名称或 ID 查询。404：节点上没有该镜像。
- en: "Removes one name, and the image itself if that was its last name. 404: it is not on the node. 409: an id was given that has names in several repositories."
  zh: 删除一个名称；删除最后一个名称时，镜像也一并删除。404：节点上没有该镜像。409：按 ID 删除，但它在多个仓库中有名称。
- en: A key as it was at one revision.
  zh: key 在某个 revision 时的内容。
- en: The revision at which the key was created. A key that was deleted and put again was created again.
  zh: 创建这个 key 时的 revision。删除后再次写入，算重新创建。
- en: The revision of the last put of the key. Kubernetes calls it `resourceVersion`.
  zh: 最后一次写入这个 key 的 revision。Kubernetes 称之为 `resourceVersion`。
- en: The number of puts since the key was created, starting at 1. Revisions count per store, and versions count per key.
  zh: 这个 key 自创建以来写入了多少次，第一次写入后为 1。revision 属于整个存储，version 属于单个 key。
- en: The lease that the key is attached to, or 0.
  zh: key 绑定的租约，没有则为 0。
- en: The store's revision after the request. For a write that changed something, this is the revision of that change.
  zh: 执行请求之后存储的 revision。如果请求作了改动，就是该改动的 revision。
- en: 'A set of keys. Without `rangeEnd` it is just `key`; with it, all keys in `[key, rangeEnd)`. A `rangeEnd` of `"\0"` means all keys from `key` on. To select a prefix, set `rangeEnd` to the prefix with its last character incremented: `{ key: "/a/", rangeEnd: "/a0" }`.'
  zh: '要访问的 key。没有 `rangeEnd` 时，只有 `key` 这一个；有则为 `[key, rangeEnd)` 范围内的所有 key。`rangeEnd` 为 `"\0"` 表示从 `key` 开始的全部 key。要访问某个前缀下的所有 key，把前缀的最后一个字符加一，作为 `rangeEnd`：`{ key: "/a/", rangeEnd: "/a0" }`。'
- en: The maximum number of keys to return. 0 (the default) or less means no limit.
  zh: 最多返回多少个 key；0（默认）或负数表示全部。
- en: The revision to read at. 0 (the default) or less means the latest.
  zh: 读取哪个 revision；0（默认）或负数表示当前。
- en: Returns only `count`, and leaves `kvs` empty.
  zh: 只需要 `count`，`kvs` 为空。
- en: It has the store's current revision, even if an older revision was read.
  zh: 其中的 revision 始终是存储当前的，即使读取的是旧 revision。
- en: Sorted by key.
  zh: 按 key 排序。
- en: Whether keys were omitted because of `limit`.
  zh: 是否因为 `limit` 而没有返回全部 key。
- en: The number of keys in the range, regardless of the limit.
  zh: 范围内 key 的总数，不受 `limit` 影响。
- en: The lease to attach the key to. 0 (the default) detaches it from its current lease.
  zh: 要绑定的租约；0（默认）表示解除与原来租约的绑定。
- en: Requests the key's previous state.
  zh: 返回写入之前的内容。
- en: Set if it was requested and the key existed.
  zh: 请求了它，而且 key 原本存在时才有。
- en: Requests the keys' previous states.
  zh: 返回删除之前的内容。
- en: How many keys were deleted. If it is 0, the revision has not changed.
  zh: 删除了多少个 key。如果为 0，revision 不变。
- en: Empty unless they were requested.
  zh: 请求了才有，否则为空。
- en: A comparison of the field named by `target` with the value given here, for one key or every key in a range. For a key that does not exist, all numbers are 0, and every comparison of its value is false.
  zh: 对一个 key 或范围内每个 key 的判断：`target` 指明的属性是否等于（小于……）这里给出的值？如果 key 不存在，所有数字都视为 0，对 value 的比较一律不成立。
- en: One operation in a transaction. Unlike in etcd, transactions cannot be nested.
  zh: 事务中的一个操作。（etcd 还支持嵌套事务，这里没有。）
- en: The result of a `RequestOp` of the same kind.
  zh: 对应类型的 `RequestOp` 的结果。
- en: Runs `success` if every comparison is true, and `failure` otherwise. The whole transaction is atomic.
  zh: 所有比较都成立就执行 `success`，否则执行 `failure`。整个事务是原子的：要么全部生效，要么全不生效。
- en: Whether all comparisons were true.
  zh: 所有比较是否都成立。
- en: One for each operation that was carried out, in order.
  zh: 已执行的每个操作各有一个结果，顺序相同。
- en: A key-value store with history. Every method returns synchronously, or throws an {@link EtcdError} and changes nothing.
  zh: key 和 value，以及它们的所有 revision。每个方法都立即返回；出错则抛出 {@link EtcdError}，不作任何改动。
- en: Throws ErrEmptyKey, ErrFutureRev for a future revision, or ErrCompacted for a compacted one.
  zh: 可能抛出 ErrEmptyKey；revision 尚未出现时抛出 ErrFutureRev；revision 已被压缩时抛出 ErrCompacted。
- en: Throws ErrEmptyKey; ErrLeaseNotFound if there is no such lease.
  zh: 可能抛出 ErrEmptyKey；租约不存在时抛出 ErrLeaseNotFound。
- en: Throws ErrEmptyKey.
  zh: 可能抛出 ErrEmptyKey。
- en: Throws what its operations throw; ErrTooManyOps; ErrDuplicateKey if one list puts a key twice, or puts and deletes it.
  zh: 可能抛出其中各个操作的错误，以及 ErrTooManyOps；如果同一个列表里对一个 key 写入两次，或既写入又删除，抛出 ErrDuplicateKey。
- en: Discards the history that is not needed to read `revision` or later. Throws ErrCompacted if the store is already compacted up to this revision or a later one, and ErrFutureRev for a future revision.
  zh: 清理旧数据，只保留读取 `revision` 及之后的版本所需的内容。如果已经压缩到这个 revision 或更新的位置，抛出 ErrCompacted；如果存储还没有到达它，抛出 ErrFutureRev。
- en: A change of one key.
  zh: 一个 key 的一次改动。
- en: The key's new state. After a DELETE, only `key` and `modRevision` (the revision of the deletion) are set, and the rest is empty or 0.
  zh: key 现在的内容。DELETE 之后只有 `key` 和 `modRevision`（删除时的 revision），其余为空或 0。
- en: The key's previous state. Set if it was requested, the key existed, and that state is not compacted.
  zh: key 之前的内容。请求了它，key 原本存在，而且旧内容尚未被压缩时才有。
- en: Which changes to watch. An empty `key` is the smallest key there is.
  zh: watch 哪些改动。空的 `key` 表示最小的 key。
- en: The first revision to report, in the past or the future. 0 (the default) starts with the next change.
  zh: 从哪个 revision 开始，可以是过去的，也可以是将来的；0（默认）表示从下一次改动开始。
- en: Asks for `EtcdEvent.prevKv`.
  zh: 要求返回 `EtcdEvent.prevKv`。
- en: Changes, in the order of revisions. All events of one revision are in one response; a response may hold several revisions.
  zh: 按 revision 排序的改动。同一个 revision 的所有事件都在同一个响应里，一个响应可以包含多个 revision。
- en: The watch has ended, and this is its last response.
  zh: watch 已经结束，这是最后一个响应。
- en: If the watch ended because the next revision it needed was compacted, this is the earliest revision that can be watched. Otherwise it is 0.
  zh: 如果 watch 因为后续内容已被压缩而结束，这里是压缩的 revision，也就是可以从哪里重新开始 watch。否则为 0。
- en: "An open watch: `for await (const response of watch) …`. It ends after a response with `canceled`, or after `cancel()`."
  zh: 正在进行的 watch：`for await (const response of watch) …`。收到带有 `canceled` 的响应，或调用 `cancel()` 之后结束。
- en: Waits for the next response. Undefined once the watch has ended and all responses have been read.
  zh: 下一个响应；没有就等待。watch 结束，而且所有响应都已取走之后，返回 undefined。
- en: Ends the watch from the reader's side.
  zh: 由读取者结束 watch。
- en: "Watches a key or a range. Every change from the start revision on is delivered once, in order and without gaps. A slow reader blocks no one, and catches up later. This never throws: an invalid watch ends with `canceled`."
  zh: watch 一个 key 或一个范围：从起始 revision 开始的每次改动，按顺序送达，不重复也不遗漏。读取者慢也不会拖累别人，错过的改动稍后会补上。不会抛出错误：无法 watch 时，以 `canceled` 结束。
- en: The result of `timeToLive`. Times are in milliseconds (etcd itself uses seconds).
  zh: "`timeToLive` 返回的租约信息。时间以毫秒为单位（etcd 本身用秒）。"
- en: The time remaining.
  zh: 剩余时间。
- en: The full TTL, which each keep-alive restores.
  zh: 创建租约和每次续约时给予的时长。
- en: The keys attached to it, sorted.
  zh: 绑定在租约上的 key，已排序。
- en: Manages leases. When a lease ends, the keys attached to it are deleted. Times are in milliseconds.
  zh: 租约：写入时绑定了租约的 key，在租约结束时删除。时间以毫秒为单位。
- en: Grants a lease for `ttl` milliseconds, and returns its id. Throws ErrLeaseExist if `id` is given and taken, ErrLeaseTTLTooLarge.
  zh: 创建时长为 `ttl` 毫秒的租约，并返回 ID。如果指定的 `id` 已被占用，抛出 ErrLeaseExist；也可能抛出 ErrLeaseTTLTooLarge。
- en: Ends a lease now and deletes its keys, with one revision for all of them. Throws ErrLeaseNotFound.
  zh: 立即结束租约，并在同一个 revision 中删除它的所有 key。可能抛出 ErrLeaseNotFound。
- en: Renews the lease for its full TTL, starting now. Throws ErrLeaseNotFound.
  zh: 续约：从现在起重新计算全部时长。可能抛出 ErrLeaseNotFound。
- en: Throws ErrLeaseNotFound.
  zh: 可能抛出 ErrLeaseNotFound。
- en: All active leases, sorted by id.
  zh: 所有尚未结束的租约，按 ID 排序。
- en: A whole store.
  zh: 完整的 etcd 存储。
- en: An error from the store. Check its `name`; the `message` is the same as etcd's.
  zh: 存储抛出的错误。请根据 `name` 判断；`message` 与 etcd 的原文相同。
- en: The body of a filter or prioritize request. `nodeCacheCapable` decides which of the two lists it has.
  zh: filter 或 prioritize 请求的内容。有两个列表中的哪一个，由 `nodeCacheCapable` 决定。
- en: The response to a filter request.
  zh: 对 filter 请求的响应。
- en: Maps each rejected node to a reason. Preemption may help on these nodes.
  zh: 节点不合适的原因，以节点名为 key；抢占可能有帮助。
- en: Like `FailedNodes`, but preemption would not help. It takes precedence over `FailedNodes`.
  zh: 同上，但抢占也没有帮助。优先于 `FailedNodes`。
- en: An error message, or empty if there was no error.
  zh: 不为空表示出现了故障。
- en: One item in the response to a prioritize request.
  zh: prioritize 请求的响应，就是由它组成的列表。
- en: 0 to 10.
  zh: 0 到 10。
- en: An extender in the scheduler's configuration.
  zh: 调度器配置中的一个 Extender。
- en: Such as `http://gpu/scheduler`; a request goes to `urlPrefix/verb`.
  zh: 例如 `http://gpu/scheduler`；请求发送到 `urlPrefix/verb`。
- en: "Absent: the extender does not filter."
  zh: 不设置则不参与过滤。
- en: "Absent: the extender does not prioritize."
  zh: 不设置则不参与打分。
- en: How much its scores count.
  zh: 得分的权重。
- en: If the extender has its own node cache, it is sent only node names.
  zh: Extender 自己是否缓存了节点信息？如果是，只发送节点名即可。
- en: Whether scheduling may continue without the extender when it is down.
  zh: Extender 不可用时，能否跳过它继续调度？
- en: The extender is called only for pods that request one of these resources. If absent, it is called for all pods.
  zh: 只处理请求了其中某种资源的 Pod；不设置则处理所有 Pod。
- en: A machine that runs pods.
  zh: 运行 Pod 的机器。
- en: "Cordoned: no new pods."
  zh: 已标记为不可调度（cordon），不接受新的 Pod。
- en: The node's total resources.
  zh: 节点的资源总量。
- en: "The resources available to pods: the capacity minus what is reserved for the system."
  zh: Pod 可以请求的资源量：总量减去为系统预留的部分。
- en: "`Ready`, `MemoryPressure`, `DiskPressure`, `PIDPressure`, `NetworkUnavailable`."
  zh: "`Ready`、`MemoryPressure`、`DiskPressure`、`PIDPressure`、`NetworkUnavailable`。"
- en: "`Hostname`, `InternalIP`, `ExternalIP`, `InternalDNS`, `ExternalDNS`."
  zh: "`Hostname`、`InternalIP`、`ExternalIP`、`InternalDNS`、`ExternalDNS`。"
- en: An image that the node has.
  zh: 节点上已有的镜像。
- en: All names of one image, with tag or digest.
  zh: 同一个镜像的所有名称，带有 tag 或 digest。
- en: A pod's scheduling constraints on nodes and other pods.
  zh: Pod 对节点和相邻 Pod 的要求与偏好。
- en: The nodes that a pod requires or prefers. Later changes to a node's labels do not affect running pods.
  zh: Pod 可以在哪些节点上运行，偏好哪些节点。已经运行的 Pod 不受之后标签变化的影响。
- en: Matches a node if **any** term does.
  zh: "**任意**一项匹配，节点就匹配。"
- en: Matches a node if **all** of its requirements do; a term without any matches none.
  zh: "**所有**条件都满足，节点才匹配；没有任何条件的项不匹配任何节点。"
- en: Requirements on the node's fields. Only `metadata.name` is supported.
  zh: 针对节点的字段，只支持 `metadata.name`。
- en: One condition on a label (or field) of a node.
  zh: 对节点的一个标签（或字段）的条件。
- en: "`Gt` and `Lt` compare whole numbers with the one value."
  zh: "`Gt` 和 `Lt` 按整数比较，此时只能给出一个值。"
- en: Adds `weight` to a node's score if the preference matches it. An empty preference matches none.
  zh: 如果节点符合偏好，就为它加上 `weight` 分。空的偏好不匹配任何节点。
- en: 1 to 100.
  zh: 1 到 100。
- en: Rules for placing the pod near certain other pods.
  zh: 希望靠近某些 Pod。
- en: Rules for placing the pod away from certain other pods.
  zh: 希望远离某些 Pod。
- en: Selects a set of pods. A node is "near" one of them if both nodes have the same value for the label `topologyKey`.
  zh: 指明是哪些 Pod，以及怎样算“靠近”：所在节点的 `topologyKey` 标签取值相同。
- en: Namespace names. If neither this nor `namespaceSelector` is set, the pod's own namespace is used.
  zh: 命名空间的名称。如果这里和 `namespaceSelector` 都不设置，则为 Pod 自己的命名空间。
- en: Namespaces by their labels; the empty selector means all.
  zh: 按标签选择命名空间；空的选择器表示所有命名空间。
- en: Labels of the incoming pod whose values are added to `labelSelector` (In).
  zh: 把新 Pod 的这些标签的值加入 `labelSelector`（In）。
- en: The same with NotIn.
  zh: 同上，但使用 NotIn。
- en: A term that counts towards the score.
  zh: 只影响得分的一项。
- en: Lets the pod run despite matching taints.
  zh: 允许 Pod 在带有匹配污点的节点上运行。
- en: An empty key with `Exists` matches every key.
  zh: 与 `Exists` 一起使用时，空值匹配所有 key。
- en: "`Equal` if absent. `Lt` and `Gt` compare whole numbers (1.35, alpha)."
  zh: 默认为 `Equal`。`Lt` 和 `Gt` 比较整数（1.35，alpha）。
- en: If empty, it matches every effect.
  zh: 空值匹配所有 effect。
- en: "For `NoExecute` only: how long the pod may stay. If absent, it may stay forever."
  zh: 仅用于 `NoExecute`：Pod 还可以停留多久；不设置则一直停留。
- en: "A taint's effect on pods that do not tolerate it: block new pods, avoid new pods if possible, or also evict running pods."
  zh: 污点对不容忍它的 Pod 有什么作用：不让新 Pod 进入，尽量不让进入，或者连正在运行的也驱逐。
- en: Keeps pods away from a node.
  zh: 让 Pod 远离节点。
- en: When a `NoExecute` taint was added.
  zh: 添加 `NoExecute` 污点的时间。
- en: How evenly the pods that `labelSelector` selects are to be spread over the values of a node label.
  zh: "`labelSelector` 选中的 Pod，要在节点标签的各个取值之间分布得多均匀。"
- en: The largest difference allowed between any domain and the least used one.
  zh: 任何一个域与 Pod 最少的域之间，允许相差多少。
- en: If there are fewer domains than this, the global minimum counts as 0. For `DoNotSchedule` only.
  zh: 如果域的数量少于这个值，最少的域按 0 个 Pod 计算。仅用于 `DoNotSchedule`。
- en: Whether nodes that the pod's node affinity rules out count; `Honor` (they do not) if absent.
  zh: 是否计入不符合 Pod 节点亲和的节点；默认为 `Honor`（不计入）。
- en: Whether nodes whose taints the pod does not tolerate count; `Ignore` (they do) if absent.
  zh: 是否计入带有 Pod 不容忍的污点的节点；默认为 `Ignore`（计入）。
- en: Containers that live and die together on one node.
  zh: 在同一个节点上同生共死的一组容器。
- en: A pod's desired state. Most of it is immutable.
  zh: Pod 的期望状态。大部分字段创建之后不能修改。
- en: 'These run one at a time before the containers start. Those with `restartPolicy: "Always"` (sidecars) keep running.'
  zh: '在容器启动之前逐个运行；`restartPolicy: "Always"` 的会一直运行（sidecar）。'
- en: Added to a running pod for debugging.
  zh: Pod 运行之后再加入的容器，用来排查问题。
- en: Defaults to `Always`.
  zh: 默认为 `Always`。
- en: How long its containers get to shut down. Defaults to 30.
  zh: 容器最多用多长时间退出，默认 30 秒。
- en: Set by the scheduler through a Binding, or directly to bypass the scheduler.
  zh: 由调度器通过 Binding 设置；不经过调度器时，由创建者直接设置。
- en: Defaults to `default-scheduler`.
  zh: 默认为 `default-scheduler`。
- en: The scheduler ignores the pod until this is empty.
  zh: 清空之前，调度器不会处理这个 Pod。
- en: From the priority class; a higher one is scheduled first, and may preempt.
  zh: 来自 PriorityClass；优先级高的先调度，还可以抢占其他 Pod。
- en: What the runtime class adds to what the containers request.
  zh: RuntimeClass 在容器请求量之外增加的资源。
- en: For the pod as a whole (since 1.32, beta 1.34).
  zh: Pod 级资源（1.32 引入，1.34 进入 beta）。
- en: The pod is not ready before its condition of this type is true.
  zh: 只有这种类型的 condition 为 true，Pod 才就绪。
- en: A pod's observed state, written by its kubelet, the scheduler and a few controllers.
  zh: Pod 的实际状态，由 kubelet、调度器和一些控制器写入。
- en: A CamelCase word, such as `Evicted`.
  zh: CamelCase 单词，例如 `Evicted`。
- en: Where the scheduler has made room by preemption. The pod may still land elsewhere.
  zh: 调度器通过抢占腾出位置的节点。Pod 最终可能去了别处。
- en: When the kubelet first saw the pod.
  zh: kubelet 开始处理这个 Pod 的时间。
- en: "`PodScheduled`, `Initialized`, `ContainersReady`, `Ready`, `DisruptionTarget`, …"
  zh: "`PodScheduled`、`Initialized`、`ContainersReady`、`Ready`、`DisruptionTarget` 等。"
- en: The template from which a controller creates pods.
  zh: 控制器创建 Pod 时使用的模板。
- en: Assigns the pod that `metadata` names to the node that `target` names (POST …/pods/NAME/binding).
  zh: 把 `metadata` 指明的 Pod 分配到 `target` 指明的节点（POST …/pods/NAME/binding）。
- en: One container of a pod.
  zh: Pod 中的一个容器。
- en: Defaults to `Always` for the tag `latest`, and to `IfNotPresent` otherwise.
  zh: 不设置时，tag 为 `latest` 的镜像默认为 `Always`，其他默认为 `IfNotPresent`。
- en: Overrides the image's entrypoint.
  zh: 覆盖镜像的 ENTRYPOINT。
- en: Overrides the pod's policy. `Always` makes an init container a sidecar, which keeps running alongside the containers.
  zh: 代替 Pod 自己的重启策略。设为 `Always` 的 init 容器就是 sidecar，与普通容器一起持续运行。
- en: Checked before `restartPolicy`, which must also be set. The first rule that matches the exit code applies.
  zh: 先于 `restartPolicy` 判断（必须同时设置 `restartPolicy`）：第一条与退出码匹配的规则说了算。
- en: Restarts the container when it fails.
  zh: 失败时重启容器。
- en: While this probe fails, the pod gets no traffic from its Services.
  zh: 失败期间，把 Pod 从 Service 中摘除。
- en: The other probes do not run until this one has succeeded.
  zh: 它成功一次之前，不执行其他探针。
- en: The action to take when a container exits with certain codes.
  zh: 容器以某些退出码结束时要做什么。
- en: "`Restart`, `RestartAllContainers`."
  zh: "`Restart`、`RestartAllContainers`。"
- en: "`In` or `NotIn`."
  zh: "`In` 或 `NotIn`。"
- en: A container that is added to a running pod for debugging (`kubectl debug`). It is never restarted.
  zh: 加入运行中的 Pod、用来排查问题的容器（`kubectl debug`），从不重启。
- en: The container whose processes it sees.
  zh: 能看到哪个容器的进程。
- en: A port that a container listens on.
  zh: 容器监听的端口。
- en: A port on the node that forwards to this one. Only one pod per node and IP address can use it.
  zh: 占用的节点端口：在同一个节点的同一个地址上，只能由一个 Pod 使用。
- en: Defaults to `TCP`.
  zh: 默认为 `TCP`。
- en: An environment variable.
  zh: 环境变量。
- en: A key of a ConfigMap or Secret.
  zh: ConfigMap 或 Secret 中的一个 key。
- en: The resources reserved for a container (requests), and the most it may use (limits).
  zh: 为容器保证的资源（requests），以及最多可以使用的资源（limits）。
- en: Whether a resize of a running container's resource restarts it.
  zh: 原地调整运行中容器的资源时，是否重启容器。
- en: The name of one of the pod's volumes.
  zh: 必须是 Pod 已声明的卷。
- en: A health check that the kubelet runs periodically. One of `exec`, `httpGet`, `tcpSocket` and `grpc` is set.
  zh: kubelet 定期对容器执行的检查。`exec`、`httpGet`、`tcpSocket` 和 `grpc` 只能设置一个。
- en: Defaults to 1.
  zh: 默认为 1。
- en: Defaults to 10.
  zh: 默认为 10。
- en: The number of consecutive successes needed after a failure. Defaults to 1.
  zh: 失败之后，连续成功多少次才算成功；默认为 1。
- en: The number of consecutive failures after which the probe has failed. Defaults to 3.
  zh: 连续失败多少次才算失败；默认为 3。
- en: Overrides the pod's grace period when this probe kills the container.
  zh: 因这个探针终止容器时，用它代替 Pod 的宽限期。
- en: Hooks that run right after a container starts and right before it stops.
  zh: 容器启动后立即执行，以及停止前执行的操作。
- en: Counts against the grace period.
  zh: 计入宽限期。
- en: A container's observed state.
  zh: 容器的实际状态。
- en: The state before the latest restart.
  zh: 最近一次重启之前的状态。
- en: Its readiness probe succeeds, or it has none and is running.
  zh: 就绪探针成功；没有就绪探针时，只要在运行就是 true。
- en: Its startup probe has succeeded.
  zh: 启动探针已经成功。
- en: "`containerd://…`."
  zh: "`containerd://…`。"
- en: The resources actually in effect. During a resize, they lag behind the spec.
  zh: 实际生效的资源；调整资源期间，可能落后于 spec。
- en: At most one of the three is set. If none is, the container is waiting.
  zh: 三者最多设置一个；都没有则视为 waiting。
- en: "`ContainerCreating`, `CrashLoopBackOff`, `ImagePullBackOff`, `ErrImagePull`, …"
  zh: "`ContainerCreating`、`CrashLoopBackOff`、`ImagePullBackOff`、`ErrImagePull` 等。"
- en: 128 + n if it was killed by signal n. For example, 137 is SIGKILL.
  zh: 如果被信号 n 终止，则为 128 + n：137 就是 SIGKILL。
- en: "`Completed`, `Error`, `OOMKilled`, …"
  zh: "`Completed`、`Error`、`OOMKilled` 等。"
- en: A reference to an object.
  zh: 对一个对象的引用。
- en: A reference to an object in the same namespace.
  zh: 对同一命名空间内某个对象的引用。
- en: "`kubernetes` stays until everything in the namespace is deleted."
  zh: 命名空间里的内容全部删除之前，`kubernetes` 一直保留。
- en: Values in base64.
  zh: base64 编码的值。
- en: Unencoded values. This field is write-only.
  zh: 未编码的值，只写不读。
- en: "A human-readable record of something that happened: the core/v1 Event, which `kubectl describe` shows."
  zh: 供人查看的事件记录，即 core/v1 Event，`kubectl describe` 会显示。
- en: "A CamelCase word: `FailedScheduling`."
  zh: CamelCase 单词，例如 `FailedScheduling`。
- en: How often it happened.
  zh: 发生的次数。
- en: Limits a namespace's total resource usage.
  zh: 一个命名空间总共可以使用多少资源。
- en: Bounds and defaults for what single containers, pods or claims of a namespace request.
  zh: 命名空间里单个容器、Pod 或 PVC 的资源上下限和默认值。
- en: "`Container`, `Pod` or `PersistentVolumeClaim`."
  zh: "`Container`、`Pod` 或 `PersistentVolumeClaim`。"
- en: Limits of a container that has none.
  zh: 容器没有设置 limits 时使用的值。
- en: Requests of a container that has none.
  zh: 容器没有设置 requests 时使用的值。
- en: "A volume of a pod: a name that containers mount, and one source."
  zh: Pod 的一个卷：供容器挂载的名称，加上一种来源。
- en: Empty when the pod starts, and deleted with the pod.
  zh: Pod 启动时为空，结束时删除。
- en: '`"Memory"` is a tmpfs.'
  zh: '`"Memory"` 表示 tmpfs。'
- en: In the pod's own namespace.
  zh: 必须在 Pod 自己的命名空间里。
- en: A claim named `<pod>-<volume>` that is created for the pod and deleted with it.
  zh: 专为 Pod 创建的 PVC，名为 `<pod>-<volume>`，随 Pod 一起删除。
- en: "How a volume may be mounted: by one node, by many for reading, by many, by one pod."
  zh: 卷的挂载方式：单节点读写、多节点只读、多节点读写、单 Pod 读写。
- en: A piece of storage in the cluster.
  zh: 集群中的一块存储。
- en: The claim that it is bound to.
  zh: 已绑定的 PVC。
- en: The nodes from which it can be reached.
  zh: 可以访问这个卷的节点。
- en: The driver's own name of the volume.
  zh: 卷在驱动中的名称。
- en: A request for storage.
  zh: 对存储的申请。
- en: 'Absent: the default class. `""`: no dynamic provisioning.'
  zh: 不设置则使用默认的 StorageClass；`""` 表示不动态创建卷。
- en: The volume that it is bound to.
  zh: 已绑定的 PV。
- en: Describes how volumes are provisioned.
  zh: 如何动态创建卷。
- en: With `WaitForFirstConsumer`, the claim is not bound until a pod that uses it is scheduled.
  zh: "`WaitForFirstConsumer`：等到使用该 PVC 的 Pod 被调度时才绑定。"
- en: Which CSI drivers a node has.
  zh: 节点上有哪些 CSI 驱动。
- en: How many of the driver's volumes the node can have; no bound if absent.
  zh: 节点最多可以挂接多少个该驱动的卷；不设置则没有上限。
- en: A request to attach a volume to a node.
  zh: 请求把一个卷挂接到节点。
- en: "The type of a change. `Replaced`: the object came from a list, and may or may not have changed. `Sync`: a periodic resync."
  zh: 对象发生了什么。`Replaced`：来自一次 list，不知道对象是否变化过。`Sync`：定期 resync。
- en: The tombstone of an object whose deletion the watch missed, and that was absent from a later list. `obj` is its last known state, and may be stale.
  zh: 墓碑，代表在 watch 中断期间被删除的对象：之后的 list 里没有它，才知道它已被删除。`obj` 是最后已知的状态，可能已经过时。
- en: "One change of one object: what happened, and the object after it. For a deletion, the object's last state or a tombstone."
  zh: 一个对象的一次变化：发生了什么，以及变化后的对象。删除时，是对象的最后状态或墓碑。
- en: All changes to one object since it was last processed, oldest first. Never empty.
  zh: 一个对象自上次处理以来的所有变化，从旧到新。不会为空。
- en: "Returns an object's key: `namespace/name`, or `name` for a cluster-scoped object."
  zh: 返回对象的 key：`namespace/name`；不分命名空间的对象为 `name`。
- en: "Returns the values under which an object is indexed: none, one or several."
  zh: 返回对象在索引中对应的值：可以没有，也可以有一个或多个。
- en: Index functions by the name of their index.
  zh: 索引函数，以索引名称为 key。
- en: Lists keys, and looks up objects by key.
  zh: 可以列出所有 key，并按 key 读取内容。
- en: In no particular order.
  zh: 顺序不固定。
- en: The latest known state of every object. The returned objects are shared, so they must not be modified.
  zh: 每个对象最后已知的状态。返回的对象是共享的，不得修改。
- en: Does nothing if there is no such object.
  zh: 如果没有这个对象，什么也不做。
- en: Returns the object stored under the key of `obj`.
  zh: 按 `obj` 的 key 读取对象。
- en: Replaces the whole contents with `list`.
  zh: 丢弃全部内容，改为保存 `list`。
- en: A store with indexes. Each index maps a value computed from the objects to a set of keys.
  zh: 带索引的存储：索引从对象计算出值，并记录每个值对应的 key。
- en: The objects that share a value with `obj` in that index. Throws if there is no such index.
  zh: 在该索引中与 `obj` 有相同值的对象。如果没有该索引，抛出错误。
- en: The objects that have the value in that index. Throws if there is no such index.
  zh: 在该索引中具有这个值的对象。如果没有该索引，抛出错误。
- en: The keys of those objects, sorted. Throws if there is no such index.
  zh: 这些对象的 key，已排序。如果没有该索引，抛出错误。
- en: The values under which that index has at least one object.
  zh: 该索引中至少对应一个对象的所有值。
- en: Adds indexes, and indexes the objects already in the store. Throws if a name is taken.
  zh: 添加索引，并为已有的对象建立索引。如果名称已被占用，抛出错误。
- en: The destination of a reflector's updates. In an informer, this is the queue.
  zh: Reflector 写入的目标；在 Informer 里就是队列。
- en: Called with the complete list of objects as of this version.
  zh: 服务端在这个版本有且只有这些对象。
- en: Processes an item taken by `Queue.pop`. `isInInitialList` is true for items from the first list.
  zh: 处理 `Queue.pop` 取出的内容。如果来自第一次 list，`isInInitialList` 为 true。
- en: The queue between the reflector and its consumer.
  zh: 位于 Reflector 与事件的使用者之间的队列。
- en: Waits for an item, removes the oldest, and passes it to `process`. The queue does not change until `process` returns. Resolves to the item, or to undefined once the queue is closed and empty.
  zh: 等到队列里有内容，取出排队最久的，交给 `process`。从取出到 `process` 结束，队列不会有其他变化。返回取出的内容；队列已关闭且为空时返回 undefined。
- en: True once all items from the first `replace` have been popped. True immediately if an `add`, `update` or `delete` came before that.
  zh: 第一次 `replace` 的内容全部取出之后为 true；如果在那之前有过 `add`、`update` 或 `delete`，立即为 true。
- en: Closes the queue, so that `pop` returns once it is empty.
  zh: 让 `pop` 在队列取空之后结束。
- en: "Receives notifications one at a time. It must not modify the objects. It should return quickly: if it returns a promise, the next notification waits for it."
  zh: 逐个接收变化通知。不得修改对象，而且应当立即返回：如果返回 Promise，下一个通知要等它完成。
- en: Called for an object that this handler has not seen yet. `isInInitialList` means that it existed when the informer or the handler started.
  zh: 出现了这个处理函数还不知道的对象。`isInInitialList`：Informer 启动或添加处理函数时，对象就已存在。
- en: Called with a newer version, which may skip some versions. In a resync, both arguments are the same.
  zh: 对象有了更新的版本，中间可能跳过了一些版本。resync 时，两个参数相同。
- en: Called when the object is deleted. A tombstone means that the watch missed the deletion.
  zh: 对象已删除。如果收到的是墓碑，说明错过了删除事件。
- en: A handle for removing a handler that was added.
  zh: 添加处理函数时得到的凭证，用于移除它。
- en: True once the informer has synced and the handler has been called for all initial objects.
  zh: Informer 已同步，而且添加处理函数时已有的对象都已通知过它，此后为 true。
- en: A local cache of one kind of object that follows the server, with handlers that are notified of changes.
  zh: 某一类对象的本地缓存，自动与服务端保持同步，并在变化时调用事件处理函数。
- en: Adds a handler with the informer's default resync period. Throws if the informer has stopped.
  zh: 添加处理函数，使用 Informer 默认的 resync 周期。如果 Informer 已停止，抛出错误。
- en: Lists and watches until `stop`, and resolves when everything has shut down. Call it only once.
  zh: 先 list 再 watch，持续同步，直到调用 `stop`；全部结束后完成。只能调用一次。
- en: True once the store has all objects from the first list. Handlers may lag behind.
  zh: 存储中有了第一次 list 的全部内容，此后为 true。处理函数可能还没有处理完。
- en: The latest resource version that the informer has seen, or `""` before the first list.
  zh: Informer 已同步到的资源版本；第一次 list 之前为 `""`。
- en: An informer whose handlers can request resyncs, and can be added and removed while it runs.
  zh: 处理函数可以要求 resync，也可以在 Informer 运行期间添加和移除。
- en: Adds a handler that is notified of every object again about every `resyncPeriod` milliseconds, or never if that is 0. A handler added late gets an add for each object in the store. Throws if the informer has stopped.
  zh: 添加处理函数，并大约每 `resyncPeriod` 毫秒把所有对象原样再通知一遍；0 表示不需要。后来添加的处理函数，会收到存储中所有对象的新增通知。如果 Informer 已停止，抛出错误。
- en: Stops calling the handler after any call in progress returns. Does nothing if it was already removed.
  zh: 移除处理函数：正在进行的调用返回之后，不再调用它。如果已经移除，什么也不做。
- en: A number that can rise and fall.
  zh: 可增可减的数值。
- en: A gauge that is set directly.
  zh: 可以直接设置的数值。
- en: A counter, which never decreases.
  zh: 计数器，只增不减。
- en: A collection of observed values.
  zh: 观测值的集合。
- en: Creates the metrics for the queue called `name`. Times are in **seconds**, following the Prometheus convention.
  zh: 创建名为 `name` 的队列的监控指标。观测和设置的时间以**秒**为单位，这是 Prometheus 的惯例。
- en: "The number of dirty items: added, and not yet returned by `get`. Unlike `len()`, it includes items added again while a worker has them."
  zh: 有多少个脏元素，即已加入、尚未取走的元素。与 `len()` 不同，也包括 worker 处理期间又加入的元素。
- en: The number of accepted adds. Adding an item that is already dirty does not count.
  zh: 有效的 add 次数。元素已经是脏的，再次加入不计数。
- en: How long an item waited between its add and its get.
  zh: 元素从加入到取出等待了多久。
- en: "How long an item was worked on: from get to done."
  zh: 元素处理了多久：从 get 到 done。
- en: The ages of all items being worked on, summed; refreshed every 500 ms. A number that grows means a stuck worker.
  zh: 所有正在处理的元素的已用时间之和，每 500 ms 更新一次。如果持续增长，说明有 worker 卡住了。
- en: The age of the item that has been worked on for longest; refreshed every 500 ms.
  zh: 处理时间最长的元素已用的时间，每 500 ms 更新一次。
- en: The number of delayed adds (`addAfter`, which `addRateLimited` also calls).
  zh: 要求延迟加入的次数（`addAfter`，因此也包括 `addRateLimited`）。
- en: A file in a root file system. Its path is its key in the tree.
  zh: 根文件系统中的一个文件。它的路径就是在文件树里的键。
- en: The target of a symbolic link.
  zh: 符号链接指向的路径。
- en: Permissions, such as 0o755.
  zh: 权限，例如 0o755。
- en: A file system, as a map from paths to files. Paths have no leading or trailing slash, and the root has no entry.
  zh: 文件系统：从路径到文件。路径的开头和末尾都没有斜杠，根目录本身不在其中。
- en: An entry of a layer, which is a tar archive.
  zh: 镜像层（tar 归档）里的一个条目。
- en: "The path as it appears in the archive: `etc/hosts`, `./etc/`, or a whiteout such as `etc/.wh.hosts`."
  zh: 归档里的原样写法：`etc/hosts`、`./etc/`，或者 whiteout，例如 `etc/.wh.hosts`。
- en: A hard link is a second name for the file at `linkname`.
  zh: 硬链接是 `linkname` 处那个文件的另一个名字。
- en: An image's manifest from a registry. It lists the digests of the files, not their contents.
  zh: 查询镜像时仓库返回的清单：不是文件本身，而是它们的摘要。
- en: The manifest's own digest, which is the part after the `@` in `nginx@sha256:…`.
  zh: 清单自身的摘要，也就是 `nginx@sha256:…` 中 `@` 后面的部分。
- en: The digest of the image's configuration. It is also the image's id on a node.
  zh: 镜像配置的摘要，也是镜像在节点上的 id。
- en: The digests of the layers, the lowest first.
  zh: 各层的摘要，从最底层开始。
- en: The defaults for running the image, which a pod can override.
  zh: 镜像默认的运行方式，Pod 可以覆盖。
- en: The program, with the arguments that it always gets.
  zh: 要运行的程序，以及固定的参数。
- en: Further arguments, or the whole command if there is no entrypoint.
  zh: 其余的参数；没有 Entrypoint 时，就是整条命令。
- en: Each `NAME=value`.
  zh: 每项都是 `NAME=value`。
- en: "`user` or `user:group`."
  zh: "`user` 或 `user:group`。"
- en: "An image registry's HTTP API. A repository name includes its host: `docker.io/library/nginx`."
  zh: 镜像仓库，方法对应它的 HTTP 请求。`repository` 是带主机名的名称：`docker.io/library/nginx`。
- en: "`GET /v2/<name>/manifests/<reference>`: by a tag or by a digest. Fails with `NOT_FOUND` if there is no such image."
  zh: "`GET /v2/<name>/manifests/<reference>`：按标签或摘要查询。镜像不存在时返回 `NOT_FOUND`。"
- en: "`GET /v2/<name>/blobs/<digest>` of a configuration."
  zh: "`GET /v2/<name>/blobs/<digest>`：获取配置。"
- en: "`GET /v2/<name>/blobs/<digest>` of a layer."
  zh: "`GET /v2/<name>/blobs/<digest>`：获取一层。"
- en: An image on a node, ready to be run.
  zh: 节点上可以直接运行的镜像。
- en: A Linux namespace, which isolates one aspect of the container's environment.
  zh: 命名空间：容器看到的某一方面的环境。
- en: An existing namespace to join. Without it, the container gets a new one.
  zh: 要加入的已有命名空间。不填时，为容器新建一个。
- en: "`config.json`, which tells a low-level runtime how to run the container."
  zh: "`config.json`：告诉低层运行时怎样运行容器。"
- en: The command with its arguments.
  zh: 命令及其参数。
- en: Each is `NAME=value`, with no duplicate names.
  zh: 每项都是 `NAME=value`，名称不重复。
- en: A directory with `config.json` and a root file system. A low-level runtime makes a container from it.
  zh: 一个目录，内含 `config.json` 和根文件系统。低层运行时用它创建容器。
- en: The state of a container, as `runc state` prints it, with its times and exit code.
  zh: 容器的状态，即 `runc state` 的输出，外加起止时间和退出码。
- en: A command that runs in a container, beside the container's own program.
  zh: 在容器里执行的一条命令，与容器自己的程序并存。
- en: Its output so far.
  zh: 到目前为止的输出。
- en: Resolves with the exit code when the command exits.
  zh: 命令结束后返回退出码。
- en: Kills the command. Succeeds if it has already exited.
  zh: 强制结束命令。已经结束时不报错。
- en: A low-level runtime, such as runc. It turns a bundle into a container, and knows nothing about images or pods.
  zh: 低层运行时，例如 runc。它把 bundle 变成容器，不涉及镜像和 Pod。
- en: Prepares the container; its program does not run yet. Fails if the program is not in the bundle's file system.
  zh: 准备好容器，但还不运行其中的程序。如果 bundle 的文件系统里没有这个程序，会报错。
- en: Runs the program of a container that was created.
  zh: 运行已创建的容器里的程序。
- en: Sends a signal. Fails unless the container is running.
  zh: 发送信号。容器不在运行时会报错。
- en: Removes a container. Fails while it is running.
  zh: 删除容器。容器还在运行时会报错。
- en: Throws if there is no such container.
  zh: 没有这个容器时抛出错误。
- en: Resolves when the program exits, or immediately if it already has.
  zh: 程序结束后返回；如果早已结束，立即返回。
- en: "Starts a command in a running container: `runc exec`. It sees the container's files, network and variables. Fails if the container is not running, or has no such program."
  zh: 在运行中的容器里启动一条命令，即 `runc exec`。命令使用容器的文件、网络和环境变量。容器没有运行，或者其中没有这个程序时，抛出错误。
- en: "A number that rises with every election attempt: Raft's logical clock. Terms begin at 1; a new server is in term 0."
  zh: 每次发起选举都加一的编号，是 Raft 的逻辑时钟。任期从 1 开始；新服务器的任期为 0。
- en: "A server's current role. etcd: StateFollower, StateCandidate, StateLeader."
  zh: 服务器当前的角色。etcd：StateFollower、StateCandidate、StateLeader。
- en: One log entry. The first has index 1. Index 0 with term 0 is the position before it.
  zh: 日志中的一个条目。第一个的 index 为 1；index 和 term 均为 0 表示它之前的位置。
- en: The term of the leader that appended it.
  zh: 追加该条目的 Leader 的任期。
- en: The command for the state machine. `null` is the empty entry that a leader appends at the start of its term.
  zh: 交给状态机的命令。`null` 表示 Leader 在任期开始时追加的空条目。
- en: "The state that a server must persist before it responds, besides the log. etcd: raftpb.HardState."
  zh: 除了日志，服务器在回复任何消息之前必须写入磁盘的状态。etcd：raftpb.HardState。
- en: The latest term that the server has seen.
  zh: 服务器见过的最新任期。
- en: The candidate that got its vote in that term, or null.
  zh: 在该任期里投票给了哪个 Candidate，没有投票则为 null。
- en: "A candidate asks for a vote. etcd: MsgVote."
  zh: Candidate 请求投票。etcd：MsgVote。
- en: The candidate's term.
  zh: Candidate 的任期。
- en: Index and term of the last entry in the candidate's log; 0 and 0 if it is empty.
  zh: Candidate 日志中最后一个条目的 index 和 term；日志为空则都为 0。
- en: "etcd: MsgVoteResp."
  zh: etcd：MsgVoteResp。
- en: The responder's term, so that a stale candidate learns it.
  zh: 回复者的任期，让落后的 Candidate 得知新任期。
- en: "A leader replicates entries; without entries it is a heartbeat. etcd: MsgApp and, without entries, MsgHeartbeat."
  zh: Leader 复制条目；没有条目时就是心跳。etcd：MsgApp；没有条目时为 MsgHeartbeat。
- en: The leader's term.
  zh: Leader 的任期。
- en: The index and term of the entry just before the new ones. Index 0 with term 0 matches every log.
  zh: 新条目的前一个条目的 index 和 term。都为 0 表示从日志开头算起，与任何日志都匹配。
- en: The leader's commit index.
  zh: Leader 的提交位置。
- en: "etcd: MsgAppResp and MsgHeartbeatResp."
  zh: etcd：MsgAppResp 和 MsgHeartbeatResp。
- en: The responder's term, so that a stale leader learns it.
  zh: 回复者的任期，让落后的 Leader 得知新任期。
- en: True if the server follows this leader, and has the entry that `prevLogIndex` and `prevLogTerm` name.
  zh: 如果服务器跟随这个 Leader，而且有 `prevLogIndex` 和 `prevLogTerm` 指明的条目，则为 true。
- en: "On success: the follower's log matches the leader's up to this index."
  zh: 成功时：到这个 index 为止，日志与 Leader 一致。
- en: "On failure: the `prevLogIndex` of the rejected request, so that the leader can detect a stale response (etcd: Index)."
  zh: 失败时：所回复的 `prevLogIndex`，让 Leader 能识别过时的回复（etcd：Index）。
- en: "On failure: where the leader should continue searching for the last common entry (etcd: RejectHint)."
  zh: 失败时：Leader 可以从哪里继续查找双方共有的最后一个条目（etcd：RejectHint）。
- en: "The term of the entry at that index, if there is one (etcd: LogTerm)."
  zh: 该位置的条目的任期，如果有这个条目（etcd：LogTerm）。
- en: "A leader sends a snapshot instead of entries that it has compacted. etcd: MsgSnap."
  zh: Leader 已经没有所需的条目时，改为发送状态机的状态。etcd：MsgSnap。
- en: The last entry that the snapshot replaces.
  zh: 快照所代替的最后一个条目。
- en: The server matches the leader up to this index.
  zh: 到这个 index 为止，内容与 Leader 一致。
- en: All messages between Raft servers, distinguished by `type`.
  zh: Raft 服务器之间的所有消息，用 `type` 区分。
- en: The configuration that every server gets at startup.
  zh: 集群中每台服务器启动时得到的配置。
- en: The names of all servers in the cluster, including this one.
  zh: 集群中所有服务器的名称，包括自己。
- en: "The minimum time without a leader, in ms, before a follower becomes a candidate. Each timeout is drawn from [electionTimeout, 2 × electionTimeout). etcd: `--election-timeout`, 1000."
  zh: 选举超时的下限，单位是毫秒：Follower 这么久没有 Leader，就成为 Candidate。每次的超时从 [electionTimeout, 2 × electionTimeout) 中随机选取。etcd：`--election-timeout`，1000。
- en: "The time between a leader's heartbeats, in ms. etcd: `--heartbeat-interval`, 100."
  zh: Leader 两次心跳的间隔，单位是毫秒。etcd：`--heartbeat-interval`，100。
- en: "A server's current status. etcd: raft.BasicStatus (HardState and SoftState)."
  zh: 查询服务器时返回的状态。etcd：raft.BasicStatus（HardState 和 SoftState）。
- en: The leader of the current term, as far as this server knows. A leader names itself.
  zh: 服务器所知的当前任期的 Leader。如果自己是 Leader，就是自己的名称。
- en: A server of a Raft cluster.
  zh: Raft 集群中的一台服务器。
- en: Returns the current status, without side effects.
  zh: 返回当前状态，不作任何改动。
- en: The replicated state, which changes only by applying commands in order. Servers that apply the same commands in the same order have the same state.
  zh: 状态机，日志就是为它准备的。只有命令能改变它，一次一个。服务器按同样的顺序应用同样的命令，就得到同样的状态。
- en: Applies one committed entry, and returns the result for the client that sent its command. A leader's empty entry changes nothing.
  zh: 应用一个已提交的条目，返回要回复给客户端的结果。Leader 的空条目不改变任何状态。
- en: Returns the whole state as data.
  zh: 以数据表示的完整状态。
- en: Replaces the whole state with a result of `snapshot`, from this server or another.
  zh: 用 `snapshot` 返回的数据替换全部状态；数据可能来自其他服务器。
- en: "The state after applying an entry. It replaces that entry and all earlier ones. etcd: raftpb.Snapshot."
  zh: 应用某个条目之后的状态，用来代替该条目及之前的所有条目。etcd：raftpb.Snapshot。
- en: Index and term of the last entry whose effect is in `data`.
  zh: "`data` 所包含的最后一个条目的 index 和 term。"
- en: The replication settings that every server gets at startup.
  zh: 每台服务器启动时得到的配置。
- en: "The maximum number of entries per message. The rest follow in later messages. etcd: MaxSizePerMsg, in bytes (1 MiB)."
  zh: 一条消息最多携带多少个条目，其余的由下一条消息携带。etcd：MaxSizePerMsg，以字节计（1 MiB）。
- en: "The maximum number of unacknowledged messages with entries per follower. etcd: MaxInflightMsgs, 512."
  zh: 对一个 Follower，最多可以有多少条带条目的消息同时在途。etcd：MaxInflightMsgs，512。
- en: "A snapshot is taken when this many entries have been applied since the last one. etcd: `--snapshot-count`, 10,000."
  zh: 自上次快照以来每应用这么多个条目，就创建一个快照。etcd：`--snapshot-count`，10000。
- en: "This many entries before a snapshot stay in the log, for followers that are slightly behind. etcd: SnapshotCatchUpEntries, 5,000."
  zh: 创建快照后，仍保留它之前的多少个条目，供稍微落后的 Follower 使用。etcd：SnapshotCatchUpEntries，5000。
- en: An operation on the key-value store. A key that was never written has the empty string as its value.
  zh: 对键值存储的操作。从未写入的 key 的值是空字符串。
- en: "The command of an entry: an operation, and who asked for it."
  zh: 条目中的命令：一个操作，以及由谁提交。
- en: Numbers the client's operations. A client that gets no response retries the operation with the same number.
  zh: 客户端操作的序号。如果没有收到回复，客户端会用同一个序号再次发送该操作。
- en: A client's request to any server. A client has only one operation in flight at a time.
  zh: 客户端发送给任意服务器的消息。同一时间只有一个操作在途。
- en: The operation was applied. `value` is the key's value after a `get`, and empty otherwise.
  zh: 操作已应用；`get` 之后，`value` 是 key 的值，其他操作为空。
- en: This server is not the leader, but may know which server is.
  zh: 这台服务器不是 Leader，但可能知道谁是。
- en: A plugin's status code.
  zh: 插件返回的结果。
- en: "- `Success`: no objection. A plugin may also return `undefined`."
  zh: "- `Success`：成功。插件也可以什么都不返回（`undefined`）。"
- en: "- `Error`: an unexpected failure, including an exception thrown by a plugin. The pod is retried soon."
  zh: "- `Error`：出现意外故障。插件抛出异常也算。Pod 很快会重试。"
- en: "- `Unschedulable`: the pod does not fit, but preemption might help."
  zh: "- `Unschedulable`：现在不能在这里运行，抢占可能有帮助。"
- en: "- `UnschedulableAndUnresolvable`: the pod does not fit, and preemption would not help."
  zh: "- `UnschedulableAndUnresolvable`：不能在这里运行，抢占也没有帮助。"
- en: "- `Wait`: only from Permit. The pod waits before it is bound."
  zh: "- `Wait`：用于 Permit；Pod 在绑定之前等待。"
- en: "- `Skip`: only from PreFilter, PreScore, PreBindPreFlight and Bind. The plugin has nothing to do for this pod. From PreFilter or PreScore, it also skips the plugin's Filter or Score."
  zh: "- `Skip`：用于 PreFilter、PreScore、PreBindPreFlight 和 Bind：这个插件不需要处理该 Pod；对于 PreFilter 和 PreScore，还会跳过它的 Filter 或 Score。"
- en: "- `Pending`: scheduling succeeded, but an external component must finish first. The pod is retried without backoff."
  zh: "- `Pending`：调度本身成功，但要等外部先完成某件事；之后重试不需要退避。"
- en: A plugin's result (`framework.Status`). It is called PluginStatus here, because `Status` is the API server's error response.
  zh: "`framework.Status`：插件返回的结果。这里改名为 PluginStatus，因为 `Status` 是 API Server 返回的对象。"
- en: 'Human-readable reasons. Each is counted separately in "0/5 nodes are available: 3 Insufficient cpu, …".'
  zh: '供人阅读的原因，在 "0/5 nodes are available: 3 Insufficient cpu, …" 里逐条计数。'
- en: The plugin that rejected the pod. Set by the framework, not by the plugin.
  zh: 拒绝 Pod 的插件。由框架设置，插件不必设置。
- en: Amounts of resources, in base units.
  zh: 各种资源的数量，使用基本单位。
- en: Thousandths of a CPU.
  zh: 千分之一个 CPU。
- en: Bytes.
  zh: 字节。
- en: How many pods a node may run. Set only in a node's allocatable resources.
  zh: 节点最多可以运行多少个 Pod，仅用于可分配量。
- en: Extended resources and huge pages, by name; whole numbers.
  zh: 扩展资源和大页内存，以名称为 key，值是整数。
- en: A preprocessed `PodAffinityTerm`, with parsed selectors and a set of namespaces.
  zh: 预处理过的 `PodAffinityTerm`：选择器已解析，命名空间已汇总。
- en: Names of namespaces; the pod's own if the term names none and selects none.
  zh: 命名空间的名称；如果既没有列出名称，也没有选择器，则为 Pod 自己的命名空间。
- en: The namespaces' selector, if the term has one. The empty selector means all namespaces.
  zh: 命名空间的选择器（如果有）。空的选择器表示所有命名空间。
- en: Whether the term selects this pod. `namespaceLabels` are the labels of the pod's namespace.
  zh: 这一项是否匹配该 Pod？`namespaceLabels` 是 Pod 所在命名空间的标签。
- en: Whether the selector matches the pod, regardless of its namespace.
  zh: 不考虑命名空间，选择器是否匹配该 Pod？
- en: An affinity term that counts towards the score.
  zh: 影响得分的亲和项。
- en: A pod, with precomputed data for the scheduler.
  zh: Pod，以及调度器预先计算好的信息，以免反复计算。
- en: The error for terms that cannot be parsed. Those terms are omitted from the lists above.
  zh: 无法解析的亲和项的错误；上面不包括这些项。
- en: "What the pod requests as a whole: init containers, sidecars and overhead included."
  zh: 整个 Pod 请求的资源，包括 init 容器、sidecar 和 overhead。
- en: The same with 100m CPU and 200 MiB memory for each container that requests none. For scores only.
  zh: 同上，但没有设置 requests 的容器按 100m CPU 和 200 MiB 内存计算。仅用于打分。
- en: "Which ports of a node are taken: by IP, protocol and number. An empty IP is `0.0.0.0`, an empty protocol `TCP`."
  zh: 节点上已占用的端口，按 IP、协议和端口号记录。空的 IP 视为 `0.0.0.0`，空的协议视为 `TCP`。
- en: "Is the port taken on this IP, or on `0.0.0.0`? For `0.0.0.0`: on any IP? Never for a port that is not above 0."
  zh: 该端口在这个 IP 或 `0.0.0.0` 上是否已被占用？如果 IP 是 `0.0.0.0`，则检查所有 IP。端口号不大于 0 时，始终没有冲突。
- en: An image that a node has.
  zh: 节点上已有的镜像。
- en: How many nodes of the cluster have it.
  zh: 集群中有多少个节点有这个镜像。
- en: "The scheduler's view of a node: the Node object, and totals for the pods that are on it or assumed to be."
  zh: 调度器眼中的节点：节点对象，以及其上所有 Pod（包括 assume 的 Pod）的汇总。
- en: "`metadata.name` of the node."
  zh: 节点的 `metadata.name`。
- en: "`metadata.labels` of the node, never absent."
  zh: 节点的 `metadata.labels`，始终存在。
- en: Those of `pods` that have any affinity or anti-affinity term.
  zh: "`pods` 中有亲和或反亲和项的 Pod。"
- en: Those of `pods` that have a required anti-affinity term.
  zh: "`pods` 中有必须满足的反亲和项的 Pod。"
- en: What all its pods request, summed.
  zh: 节点上所有 Pod 请求的资源总和。
- en: What its pods request, with defaults for containers that request nothing (see `PodInfo.nonZeroRequests`). For scores only.
  zh: 节点上所有 Pod 请求的资源总和，没有设置 requests 的容器按默认值计算（见 `PodInfo.nonZeroRequests`）。仅用于打分。
- en: "`status.allocatable` of the node."
  zh: 节点的 `status.allocatable`。
- en: Images on the node, by each of their names.
  zh: 节点上的镜像，以每个名称为 key。
- en: How many of its pods use a claim; by `namespace/name`.
  zh: 节点上有多少个 Pod 使用某个 PVC，以 `namespace/name` 为 key。
- en: Increases with every change, and is unique across all nodes. Equal generations mean equal contents.
  zh: 每次变化都会增大，在所有节点中唯一。generation 相同，内容就相同。
- en: A copy that can be changed without changing this one.
  zh: 副本，修改它不影响原对象。
- en: Adds a pod to the node. The cost does not depend on how many pods the node has.
  zh: 把 Pod 加入节点。开销只取决于这个 Pod，与节点上已有多少 Pod 无关。
- en: Removes a pod by its uid (or namespace and name). Returns false if it is not there.
  zh: 移走 Pod，按 uid（或命名空间和名称）查找。如果没有找到，返回 false。
- en: Updates the Node object.
  zh: 采用更新后的节点对象。
- en: A plugin's data in the cycle state.
  zh: 插件保存在调度周期状态里的数据。
- en: Returns a copy for simulating changes. Data that `addPod` and `removePod` modify must be copied deeply, and the rest may be shared. If they modify nothing, it may return the object itself.
  zh: 做假设时使用的副本：`addPod` 和 `removePod` 会修改的部分要深拷贝，其他部分浅拷贝即可。如果它们什么都不修改，可以返回对象本身。
- en: Storage for plugins during one attempt to schedule one pod. Each plugin uses its own keys.
  zh: 插件在一个 Pod 的一次调度期间保存的数据。每个插件使用自己的 key。
- en: "Plugins whose PreFilter said `Skip`: their Filter and PreFilterExtensions are left out."
  zh: PreFilter 返回 `Skip` 的插件：跳过它们的 Filter 和 PreFilterExtensions。
- en: "Plugins whose PreScore said `Skip`: their Score is left out."
  zh: PreScore 返回 `Skip` 的插件：跳过它们的 Score。
- en: Plugins whose PreBindPreFlight said `Skip`.
  zh: PreBindPreFlight 返回 `Skip` 的插件。
- en: The value written under the key, or undefined. The caller specifies its type.
  zh: 该 key 对应的数据，没有则为 undefined。类型由调用者指定。
- en: The nodes as they were when the cycle began.
  zh: 调度周期开始时的节点。
- en: All nodes, alternating between zones (zone-a, zone-b, zone-c, zone-a …).
  zh: 所有节点，各个可用区轮流排列（zone-a、zone-b、zone-c、zone-a……）。
- en: "`framework.SharedLister`: the snapshot that a cycle works on. It does not change before the cycle ends."
  zh: "`framework.SharedLister`：调度周期使用的快照，周期结束之前不会变化。"
- en: Is the claim `namespace/name` used by a pod that has a node?
  zh: 是否有已分配节点的 Pod 使用 PVC `namespace/name`？
- en: Objects of one kind, from an informer's cache. Cluster-scoped objects have the namespace `""`.
  zh: 某一类对象，来自 Informer 的缓存。集群级对象的命名空间为 `""`。
- en: The listers that plugins use besides the snapshot.
  zh: 除快照外，插件使用的其他 lister。
- en: The combined (ANDed) selectors of the Services, ReplicaSets, StatefulSets and ReplicationControllers that select or own the pod, or undefined if there are none. PodTopologySpread's default constraints use it (helper.DefaultSelector).
  zh: 选中该 Pod 的 Service，以及拥有它的 ReplicaSet、StatefulSet 和 ReplicationController，其选择器以 AND 合并；都没有则为 undefined。PodTopologySpread 的默认约束按它计数（helper.DefaultSelector）。
- en: Why each node cannot take a pod, and the framework's summary of those reasons.
  zh: 各个节点不能运行该 Pod 的原因，每个节点一条，以及框架由此汇总的信息。
- en: The nodes that were checked and rejected. Unchecked nodes are missing.
  zh: 检查过且不合适的节点。没有检查过的节点不在其中。
- en: The status of the nodes that are not in `nodeToStatus`; they were left out by a PreFilterResult.
  zh: 不在 `nodeToStatus` 中的节点的状态，它们已被 PreFilterResult 排除。
- en: Why PreFilter refused the pod altogether; empty if it did not.
  zh: PreFilter 直接拒绝 Pod 的原因；没有拒绝则为空。
- en: The message from PostFilter (preemption).
  zh: PostFilter（抢占）给出的说明。
- en: A node's score from one plugin, or the sum. Whole numbers. `score` is replaced when scores are normalized.
  zh: 一个插件给节点打的分，或总分。分数是整数。归一化时会替换 `score`。
- en: All scores of one node that passed the filters.
  zh: 一个通过过滤的节点的所有得分。
- en: What each plugin's `score` gave, before it was normalized.
  zh: 每个插件的 `score` 返回的原始分，尚未归一化。
- en: Normalized to 0–100 and multiplied by the plugin's weight.
  zh: 归一化到 0–100，再乘以插件的权重。
- en: The sum of `scores`.
  zh: "`scores` 之和。"
- en: One plugin's part in a node's score.
  zh: 一个插件给节点打的分。
- en: The types of change to an object, as bit flags that can be combined. `@reconcile/api` has them as constants, such as `ActionType.Add`.
  zh: 对象发生了什么：用位表示，可以组合。`@reconcile/api` 提供了对应的常量，例如 `ActionType.Add`。
- en: The resource that changed. `AssignedPod`, `UnscheduledPod` and `TargetPod` (the pod itself) are special cases of `Pod`, and `*` matches everything.
  zh: 事件涉及的资源。`AssignedPod`、`UnscheduledPod` 和 `TargetPod`（该 Pod 自身）都属于 `Pod`；`*` 表示所有资源。
- en: A kind of change in the cluster that may make a pod schedulable.
  zh: 集群中的一类变化，可能对无法调度的 Pod 有帮助。
- en: A human-readable label, instead of one built from the resource and action.
  zh: 供人阅读的名称，代替由资源和操作拼成的名称。
- en: May the event make the pod schedulable (`Queue`), or is it of no use to it (`QueueSkip`)?
  zh: 事件对 Pod 是否可能有帮助：可能则为 `Queue`，没有则为 `QueueSkip`。
- en: Called when an event that the plugin registered arrives, for a pod that the plugin rejected. `oldObj` is undefined for an Add, and `newObj` for a Delete. An exception counts as `Queue`, because an extra retry is better than none.
  zh: 插件注册过的事件发生时，为它拒绝过的 Pod 调用。Add 时 `oldObj` 为 undefined，Delete 时 `newObj` 为 undefined。抛出异常视为 `Queue`：宁可多试一次，也不能漏掉。
- en: An event that a plugin waits for. Without a function every such event is a reason to try again.
  zh: 插件等待的事件。如果没有提供函数，每次发生都重试。
- en: A pod in the scheduling queue. Times are milliseconds of virtual time.
  zh: 调度队列中的 Pod。时间是虚拟时间，以毫秒为单位。
- en: Replaced when the pod is updated.
  zh: Pod 更新时替换。
- en: When it was last added to the queue.
  zh: 最近一次加入队列的时间。
- en: How many times it was popped from the queue.
  zh: 从队列中取出的次数。
- en: When its backoff ends, or undefined if it has none.
  zh: 退避到什么时候结束；不需要退避则为 undefined。
- en: How many times in a row it was found unschedulable. The backoff doubles each time.
  zh: 连续多少次无法调度；退避时间随之翻倍。
- en: How many attempts in a row ended with an error.
  zh: 同上，用于出错的次数。
- en: When it first entered the active queue.
  zh: 第一次进入 activeQ 的时间。
- en: The plugins that refused it in its last cycle.
  zh: 上一个调度周期中拒绝它的插件。
- en: The plugins that said `Pending`.
  zh: 返回 `Pending` 的插件。
- en: The PreEnqueue plugin that keeps it out of the queue.
  zh: 把它拦在队列之外的 PreEnqueue 插件。
- en: The events that the gating plugin waits for.
  zh: "`gatingPlugin` 等待的事件。"
- en: A claim that expires unless it is renewed. It is used for leader election and node heartbeats.
  zh: 租约，不续约就自动失效：用于 Leader 选举和节点心跳。
- en: Times are RFC 3339 with microseconds.
  zh: 时间采用 RFC 3339 格式，精确到微秒。
- en: How often the holder changed.
  zh: 持有者更换的次数。
- en: Limits how many of the selected pods may be unavailable because of voluntary disruptions.
  zh: 中断预算：限制一组 Pod 中，最多有几个可以因计划内的操作而缺席。
- en: One of `minAvailable` and `maxUnavailable`.
  zh: "`minAvailable` 和 `maxUnavailable` 只能设置一个。"
- en: Pods whose eviction was allowed but not yet observed, as a map from name to time.
  zh: 已允许驱逐、但尚未观察到删除的 Pod：以名称为 key，值是时间。
- en: Asks for a pod's deletion, unless a budget forbids it (POST …/pods/NAME/eviction).
  zh: 请求驱逐 Pod；中断预算不允许时会被拒绝（POST …/pods/NAME/eviction）。
- en: Maps a class name to a priority value.
  zh: 给优先级数值命名。
- en: The base of all plugins. One class may implement several extension points.
  zh: 所有插件都有的部分。一个类可以实现多个扩展点。
- en: "Called before a pod enters the active queue. Anything but success keeps it out: it is gated."
  zh: Pod 进入 activeQ 之前调用。只要没有返回成功，Pod 就留在队列之外，即被门控。
- en: The order of the active queue. There is exactly one such plugin.
  zh: 决定 activeQ 的顺序。这种插件有且只有一个。
- en: Whether `a` should be scheduled before `b`.
  zh: "`a` 是否应该排在 `b` 之前？"
- en: Lists the events that may help a pod that the plugin rejected. Called once, when the scheduler starts.
  zh: 哪些事件可能对该插件拒绝过的 Pod 有帮助。只在调度器启动时调用一次。
- en: The nodes to consider. If `nodeNames` is undefined, all nodes are considered.
  zh: 值得检查的节点。`nodeNames` 为 undefined 表示所有节点。
- en: The return value of PreFilter. Returning nothing means success, with all nodes. With `Skip`, the result is ignored.
  zh: PreFilter 返回的结果；什么都不返回表示成功，并检查所有节点。如果是 `Skip`，忽略 result。
- en: Updates a plugin's PreFilter state when the scheduler simulates adding a pod to a node or removing one.
  zh: 用于做假设：假定节点上加入或移走一个 Pod 时，插件相应更新自己的 PreFilter 状态。
- en: Called once per cycle, before any node is checked. It precomputes shared data, and may reject the pod or narrow down the nodes.
  zh: 每个周期调用一次，在检查节点之前：计算所有节点共用的信息，也可以直接拒绝 Pod，或者只留下少数几个节点。
- en: Checks whether the pod can run on a node (formerly called a predicate). Use the `nodeInfo` argument rather than the snapshot, because preemption passes a copy with some pods removed.
  zh: Pod 能否在这个节点上运行？（旧称 predicate。）会对许多节点调用：请使用传入的 `nodeInfo`，它可能与快照不同（抢占时会假设某个 Pod 已经离开）。
- en: Where room was made for a pod. `mode` "noop" leaves a nomination as it is.
  zh: 为 Pod 腾出位置的节点。`mode` 为 "noop" 时，保留原来的提名。
- en: The return value of PostFilter.
  zh: PostFilter 返回的结果。
- en: "`Success`: the pod can be made schedulable. `Unschedulable`: it cannot."
  zh: "`Success`：有办法让 Pod 得到调度。`Unschedulable`：没有办法。"
- en: Called when no node passed. Preemption is one.
  zh: 没有节点通过过滤时调用。抢占就是这种插件。
- en: Called once per cycle with the feasible nodes, to precompute data for `score`. Returning `Skip` skips the plugin's Score.
  zh: 每个周期调用一次，传入通过过滤的节点：预先计算 `score` 所需的信息。返回 `Skip` 则跳过该插件的 Score。
- en: Rates how well a node suits the pod (formerly called a priority).
  zh: 这个节点有多适合该 Pod？（旧称 priority。）
- en: Returns an integer from 0 to 100, unless `normalizeScore` scales it to that range. Throws where Go returns an Error status.
  zh: 整数，范围是 0 到 100；如果有 `normalizeScore` 负责换算，可以超出。Go 中返回 Error 状态的情况，这里抛出错误。
- en: "Scales the plugin's scores for all nodes to 0–100, in place. Upstream: ScoreExtensions."
  zh: 把该插件给所有节点的分数换算到 0–100，直接修改。上游：ScoreExtensions。
- en: Called when the pod is assumed to be on the node. If a later step fails, `unreserve` of all Reserve plugins is called, in reverse order; it must be idempotent.
  zh: 调度器 assume Pod 到节点上时调用。如果之后的步骤失败，会按相反的顺序调用所有 Reserve 插件的 `unreserve`；它必须是幂等的。
- en: The return value of Permit. Returning nothing means success. With `Wait`, the pod waits up to `timeout` ms for the plugin to allow or reject it.
  zh: Permit 返回的结果；什么都不返回表示成功。返回 `Wait` 时，Pod 最多等待 `timeout` 毫秒，由插件放行或拒绝。
- en: At most 15 minutes.
  zh: 最长 15 分钟。
- en: Approves, rejects or delays the binding.
  zh: 绑定之前的最后一道关口。
- en: Called in the binding cycle before binding, for example to provision a volume and wait for it.
  zh: 绑定之前，在绑定周期里调用：例如挂接卷并等待完成。
- en: Whether the plugin has work to do for this pod. `Skip` skips `preBind`. It must be fast and have no side effects.
  zh: 插件是否需要处理该 Pod？返回 `Skip` 则跳过 `preBind`。应当轻量，没有副作用。
- en: Sends the binding to the API server. `Skip` passes the pod to the next Bind plugin.
  zh: 把绑定写入 API Server。返回 `Skip` 则交给下一个 Bind 插件。
- en: Called after the pod is bound. It is informational only.
  zh: Pod 绑定之后调用，仅作通知。
- en: A plugin in a profile, with any combination of extension points.
  zh: profile 中的一个插件，可以有任意几个扩展点。
- en: A plugin, and the weight of its score; 1 unless given.
  zh: 插件及其得分的权重，默认为 1。
- en: A pod that waits in Permit.
  zh: 在 Permit 阶段等待的 Pod。
- en: The Permit plugins that have not allowed it yet.
  zh: 尚未放行的 Permit 插件。
- en: Approves the pod for this plugin. The pod continues once no plugin is pending.
  zh: 插件放行。所有插件都放行之后，Pod 继续。
- en: Ends the wait, and marks the pod as unschedulable.
  zh: 结束等待：Pod 无法调度。
- en: A waiting pod that a plugin has looked up.
  zh: 插件查到的、正在等待的 Pod。
- en: "Ends the wait with an Error. The pod does not count as unschedulable: it backs off and is retried."
  zh: 以 Error 结束等待。Pod 不算无法调度，退避之后会重试。
- en: Tracks the pods for which preemption has made room. Filters count them as being on the node, unless the pod being scheduled has a higher priority.
  zh: 抢占已为其腾出位置的 Pod。过滤优先级不更高的 Pod 时，把它们算作已在节点上。
- en: The scheduler's writes to the API server. Errors are StatusErrors.
  zh: 调度器对 API Server 的写操作。失败时都抛出 StatusError。
- en: POST …/pods/NAME/binding.
  zh: POST …/pods/NAME/binding。
- en: Deletes a victim of preemption. If `preemptor` is given, the victim's `Preempted` event has its UID.
  zh: 删除抢占的牺牲者。如果传入 `preemptor`，牺牲者的 `Preempted` 事件会写明它的 UID。
- en: Sets a condition and, if given, `status.nominatedNodeName`.
  zh: 设置 condition；如果提供了节点名，还会设置 `status.nominatedNodeName`。
- en: Gives a plugin access to the scheduler that runs it.
  zh: 创建插件时传入，插件通过它访问所在的调度器。
- en: Filters with the nominated pods of the node and, if there are any, once more without.
  zh: 把节点的提名 Pod 算在内过滤一次；如果确实有提名 Pod，再排除它们过滤一次。
- en: False if no such pod waits.
  zh: 如果该 Pod 不在等待，返回 false。
- en: Moves the pods to the active queue, if they wait elsewhere.
  zh: 如果 Pod 在别处等待，移入 activeQ。
- en: The combined result of all PreFilter plugins.
  zh: 所有 PreFilter 插件的合并结果。
- en: The plugins that narrowed the nodes down.
  zh: 缩小了节点范围的插件。
- en: Runs the plugins of a profile, extension point by extension point (framework/runtime/framework.go).
  zh: 运行 profile 中的插件，每个扩展点一个方法（framework/runtime/framework.go）。
- en: Records in the state which plugins returned `Skip`. Stops at the first rejection, and intersects the results.
  zh: 在状态中记下返回 `Skip` 的插件。遇到第一个拒绝就停止；结果取交集。
- en: Stops at the first plugin that refuses.
  zh: 遇到第一个拒绝的插件就停止。
- en: Scores the nodes, normalizes the scores and applies the weights. Results are in the order of `nodes`. Throws where Go returns an error status.
  zh: 打分、归一化、加权。结果与 `nodes` 的顺序相同。Go 中返回 Error 状态的情况，这里抛出错误。
- en: "`Wait` means that the pod must be allowed first; see {@link waitOnPermit}."
  zh: "`Wait`：还需要插件放行，见 {@link waitOnPermit}。"
- en: Resolves when the pod is allowed (success), is rejected or times out (Unschedulable), or is preempted (Error). Resolves immediately if it is not waiting.
  zh: Pod 被放行（成功）、被拒绝或超时（Unschedulable）、被抢占（Error）时完成。如果不需要等待，立即完成。
- en: The part of the framework that is needed to find a node for one pod.
  zh: 框架中为一个 Pod 寻找节点所需的部分。
- en: The node chosen for a pod.
  zh: 调度结果：Pod 应该去哪个节点。
- en: How many nodes were looked at.
  zh: 检查了多少个节点。
- en: How many of them passed.
  zh: 其中有多少个通过了过滤。
- en: "The scheduler's view of the cluster (pkg/scheduler/backend/cache): the informers' data, plus assumed pods whose binding the API server has not confirmed yet."
  zh: 调度器自己维护的集群状态（pkg/scheduler/backend/cache）：来自 Informer 的对象，以及已经 assume 到节点上、但 API Server 尚未确认的 Pod。
- en: Puts a pod on `spec.nodeName` in the cache before it is bound. Throws if the pod is there already.
  zh: 绑定之前，先在缓存里把 Pod 放到 `spec.nodeName`。如果 Pod 已在缓存里，抛出错误。
- en: "The binding has been sent: an assumed pod may expire from now on."
  zh: 绑定请求已发送：从现在起，assume 的 Pod 可以过期。
- en: Removes an assumed pod whose binding failed.
  zh: 撤销 assume 的 Pod：绑定失败了。
- en: An informer has seen a pod on a node; confirms an assumed one.
  zh: Informer 观察到节点上有这个 Pod；如果它是 assume 的，就此确认。
- en: Returns the current nodes for one cycle. The cost depends only on what changed since the last call.
  zh: 当前的节点，供一个周期使用。开销取决于自上次调用以来的变化。
- en: "An event's effect on a rejected pod: none, retry after the backoff, or retry immediately."
  zh: 事件对被拒绝的 Pod 有什么作用：没有作用，退避结束后重试，或者立即重试。
- en: An event that a plugin registered, and the function to call when it occurs.
  zh: 插件注册的事件，以及事件发生时要调用的函数。
- en: "Absent: every such event is a reason to try again."
  zh: 不设置则每次发生都重试。
- en: Decides whether a pod should be considered at all for an event.
  zh: 事件发生时，是否需要考虑该 Pod？
- en: The order of the active queue.
  zh: activeQ 的排序方式。
- en: Converts a pod to the form that the queue stores (framework.NewPodInfo).
  zh: 把 Pod 转换成队列中保存的形式（framework.NewPodInfo）。
- en: Defaults to 1000.
  zh: 默认为 1000。
- en: Defaults to 10,000.
  zh: 默认为 10000。
- en: How long a pod may stay in unschedulablePods before it is retried without an event. Defaults to 5 minutes.
  zh: Pod 在 unschedulablePods 里最多停留多久，之后即使没有事件也会重试。默认为 5 分钟。
- en: May an idle scheduler take pods that are still backing off? True unless given (feature gate SchedulerPopFromBackoffQ, on since 1.33).
  zh: 调度器空闲时，能否提前取出还在退避的 Pod？默认为 true（特性门控 SchedulerPopFromBackoffQ，自 1.33 起默认开启）。
- en: Where pods wait to be scheduled. A pod is in at most one of activeQ, backoffQ and unschedulablePods; from `pop` to `done` it is in flight.
  zh: Pod 等待调度的地方。一个 Pod 最多位于 activeQ、backoffQ 和 unschedulablePods 之一；从 `pop` 到 `done` 期间算在途。
- en: "A new pod: into the active queue, unless a PreEnqueue plugin gates it."
  zh: 新的 Pod：进入 activeQ，除非被某个 PreEnqueue 插件门控。
- en: Waits for a pod in the active queue, and removes the first. Resolves to undefined once the queue is closed and has no pod to return.
  zh: 取出 activeQ 中的第一个 Pod，没有就等待；队列已关闭且取空之后，返回 undefined。
- en: Marks the popped pod with this uid as no longer in flight.
  zh: "`pop` 返回的 Pod 已处理完毕，用 uid 指明。"
- en: Requeues a popped pod that plugins rejected (`unschedulablePlugins`, `pendingPlugins`) or that had an error (both empty). Calls `done`. Throws if the pod is already in the queue.
  zh: "`pop` 返回的 Pod 归队，原因是被插件拒绝（`unschedulablePlugins`、`pendingPlugins`），或者发生了错误（两者都为空）。会调用 `done`。如果 Pod 已在队列里，抛出错误。"
- en: Handles a cluster event, by moving the pods that it may help out of unschedulablePods.
  zh: 集群中发生了某个事件。把可能因此受益的 Pod 移出 unschedulablePods。
- en: The pod's object has changed.
  zh: Pod 对象已更新。
- en: Removes a pod that was deleted or assigned to a node.
  zh: Pod 已删除，或者已分配节点。
- en: Moves the pods to the active queue from wherever they are waiting. A pod in flight is retried after it returns.
  zh: 无论 Pod 在哪里等待，都移入 activeQ；如果在途，归队后再重试。
- en: "Starts the periodic flushes: backoffQ every second, and timed-out pods in unschedulablePods every 30 seconds."
  zh: 开始定期移出 Pod：每秒移出 backoffQ 中退避已结束的，每 30 秒移出在 unschedulablePods 里停留过久的。
- en: In no particular order, like the next three.
  zh: 顺序不固定，后面三个方法也一样。
- en: The part of a remote etcd's API that an API server uses. Calls reject with an `EtcdError` or a connection error.
  zh: 通过网络连接的 etcd，只包含 API Server 用到的部分。失败时抛出 `EtcdError` 或连接错误。
- en: A watch whose connection fails ends with `canceled` and a `compactRevision` of 0.
  zh: 如果连接失败，watch 以 `canceled` 结束，`compactRevision` 为 0。
- en: Options for reading one object. A version of `""` or none requests the latest, `"0"` accepts any version, and any other value requests that version or newer.
  zh: 读取单个对象时：`""` 或不设置表示最新版本，`"0"` 表示任意现成的版本，其他值表示不早于该版本。
- en: Preconditions on the stored object. If they are not met, the call rejects with a conflict.
  zh: 修改之前，存储中的对象必须满足的条件；不满足则抛出冲突错误。
- en: Computes an object's next version from the current one. After a concurrent write, it is called again with the latest stored object. Throw a `StatusError` to abandon the change.
  zh: 根据对象的当前版本生成下一个版本。如果被别人抢先修改，会以最新的内容再次调用。可以抛出 `StatusError`，放弃修改。
- en: Stores the objects of one resource under keys such as `/registry/pods/default/web`. An object's `resourceVersion` is the revision of its last change, and a list's is the revision of its snapshot. Errors are `StatusError`s.
  zh: 同一种资源的对象，保存在 `/registry/pods/default/web` 这样的 key 下。对象的 `resourceVersion` 是最后一次改动的 revision，列表的 `resourceVersion` 是读取列表时的 revision。操作失败时抛出 `StatusError`。
- en: Rejects with AlreadyExists if the key is taken. The object's `resourceVersion` must not be set. The returned object has it.
  zh: 可能抛出 AlreadyExists。传入的对象不得设置 `resourceVersion`，返回的对象里才有。
- en: Rejects with NotFound.
  zh: 可能抛出 NotFound。
- en: Lists the objects that match the options under a key prefix that ends in a slash, sorted by key. Rejects with Expired, or with Timeout if the requested version is in the future and is not reached in time.
  zh: 某个 key 前缀（以斜杠结尾）下符合选项的所有对象，按 key 排序。可能抛出 Expired；如果请求的版本在将来，而且一直没有出现，抛出 Timeout。
- en: Watches all changes under the prefix after `resourceVersion`. Without one, or with `"0"`, it starts with an ADDED event for each existing object. Rejects with Expired.
  zh: 该前缀下 `resourceVersion` 之后的所有改动。如果不设置或为 `"0"`，先为现有的每个对象发送一个 ADDED。可能抛出 Expired。
- en: Reads, modifies and writes the object, retrying if it changed in between. Rejects with NotFound, Conflict, or the error that `update` throws.
  zh: 读取、修改，并在期间没有其他改动时写入；如果有，就重新来过。可能抛出 NotFound、Conflict 或 `update` 的错误。
- en: Returns what was deleted, with the revision of the deletion as its `resourceVersion`. Rejects with NotFound or Conflict.
  zh: 返回被删除的对象，其 `resourceVersion` 是删除时的 revision。可能抛出 NotFound 或 Conflict。
- en: "The result of `TypedInterface.get`: an item to process, or a signal that the queue has shut down."
  zh: "`TypedInterface.get` 返回的结果：要处理的元素，或者表示队列已关闭、不再有元素。"
- en: "A work queue. Event handlers `add` keys to it. Workers `get` them, reconcile, and call `done`:"
  zh: 工作队列。事件处理函数用 `add` 加入 key，worker 用 `get` 取出，调和，然后调用 `done`：
- en: "It makes two guarantees:"
  zh: 与普通列表相比，它多了两个保证：
- en: "- **an item is in the queue at most once**, however often it is added before a worker takes it;"
  zh: "- **一个元素在队列里最多出现一次**，无论 worker 取走之前加入了多少次；"
- en: "- **an item is processed by at most one worker at a time.** If it is added while a worker has it, it is queued again when that worker calls `done`."
  zh: "- **一个元素同时最多由一个 worker 处理。** 如果处理期间又被加入，要等这个 worker 调用 `done` 之后，才再次入队。"
- en: Items are compared as the keys of a `Set` are. In practice they are strings such as `"default/nginx"`.
  zh: 元素的比较方式与 `Set` 相同。实际使用的都是 `"default/nginx"` 这样的字符串。
- en: Marks the item as needing work. Does nothing if it is marked already, or after a shutdown began.
  zh: 把元素标记为需要处理。如果已经标记过，或者队列已开始关闭，什么也不做。
- en: How many items are ready to be taken. Items being worked on, and items that wait for a later time, do not count.
  zh: 有多少个元素可以立即取出，不包括正在处理的和延迟加入的。
- en: "Waits for an item, and returns the oldest. `shutdown: true` means that the queue is shut down **and** empty, so the worker should exit. Call `done` for every item that you get."
  zh: "取出等待最久的元素，没有就等待。返回 `shutdown: true` 表示队列已经关闭，而且已经取空，worker 应当退出。取到元素后，处理完必须用它调用 `done`。"
- en: Marks the item as processed. If it was added again in the meantime, it is queued now.
  zh: 表示元素已处理完毕。如果处理期间又被加入，现在入队。
- en: "Ignores all later adds. Workers still get the queued items, and then `shutdown: true`. Safe to call more than once."
  zh: "此后忽略所有 add。worker 仍会取到队列里剩下的元素，然后得到 `shutdown: true`。可以重复调用。"
- en: Like `shutDown`, but resolves when the workers have finished all queued and in-progress items, including those added again during processing. A later `shutDown` ends the wait immediately.
  zh: 与 `shutDown` 相同，但会等待 worker 处理完队列里的和手头的所有元素，包括处理期间又加入的。之后再调用 `shutDown` 会立即结束等待。
- en: True from the first `shutDown` or `shutDownWithDrain` on.
  zh: 第一次调用 `shutDown` 或 `shutDownWithDrain` 之后为 true。
- en: "A work queue that can add an item later: to retry after a failure without spinning, or to look again at a deadline."
  zh: 可以延迟加入元素的工作队列：用于失败后稍等再重试，或在某个期限到来时再检查。
- en: Adds the item after `duration` milliseconds, or immediately if `duration <= 0`. Nothing is added after a shutdown has begun. An item that is already waiting keeps the **earlier** of its two times.
  zh: "`duration` 毫秒之后加入元素；如果 `duration <= 0`，立即加入；队列开始关闭后不再加入。如果元素已在等待，以两个时间中较早的为准。"
- en: Decides how long an item has to wait before its next try.
  zh: 决定元素要等待多久才能重试。
- en: Records one more failure of the item, and returns the delay before its next retry, in milliseconds.
  zh: 为元素的失败次数加一，并返回多少毫秒之后可以重试。
- en: Stops tracking the item, because it succeeded or was abandoned.
  zh: 不再跟踪该元素：因为已经成功，或者已经放弃。
- en: How many failures were counted since the item was last forgotten.
  zh: 自上次 forget 以来的失败次数。
- en: A work queue whose retries are delayed by a `TypedRateLimiter`. Controllers use this one.
  zh: 重试受 `TypedRateLimiter` 限速的工作队列，控制器使用的就是它。
- en: Adds the item as soon as the rate limiter allows it.
  zh: 等限速器允许时加入元素。
- en: Makes the rate limiter forget the item's failures. This affects only the limiter, so the worker must still call `TypedInterface.done`.
  zh: 让限速器忘记该元素的失败次数。它只影响限速器，worker 仍然必须调用 `TypedInterface.done`。
- en: How often the item was added by `addRateLimited` since it was last forgotten.
  zh: 自上次 forget 以来，通过 `addRateLimited` 加入了多少次。
- en: The options that every queue takes.
  zh: 创建队列时的配置。
- en: The queue's only source of time.
  zh: 队列唯一的时间来源。
- en: The queue's name in metrics. Without a name nothing is measured.
  zh: 队列在监控指标中的名称。没有名称则不记录指标。
- en: Where the metrics come from. Without a provider nothing is measured.
  zh: 监控指标的提供者。没有则不记录指标。
- en: Whether a znode is deleted when its session ends, and whether ZooKeeper appends a sequence number to its name.
  zh: znode 是否随创建它的会话一起消失，以及 ZooKeeper 是否在名称后面加编号。
- en: A znode's metadata. A zxid identifies a change, and increases with each change to the tree.
  zh: 除数据以外，ZooKeeper 为 znode 记录的信息。zxid 是改动的编号：树的每次改动都得到一个更大的 zxid。
- en: The zxid of the change that created the znode.
  zh: 创建这个 znode 的那次改动的 zxid。
- en: The zxid of the last change of its data.
  zh: 最近一次修改数据的 zxid。
- en: The zxid of the last change of its list of children.
  zh: 子节点列表最近一次变化的 zxid。
- en: "How often its data was changed since it was created: 0 at first."
  zh: 创建之后数据被修改的次数，刚创建时是 0。
- en: "How often its list of children was changed: each creation and each deletion counts."
  zh: 子节点列表变化的次数：创建和删除各算一次。
- en: The session that an ephemeral znode belongs to; 0 for a persistent one.
  zh: 临时节点所属的会话；持久节点是 0。
- en: "Nothing happened to the znode: the session has ended, and with it the watch."
  zh: znode 没有变化：是会话结束了，watch 也随之失效。
- en: A watch notification. It has the event type and the path, but not the znode's data.
  zh: watch 报告的内容：哪个 znode 发生了什么。不包含它现在的数据。
- en: The callback for a watch's events.
  zh: watch 触发时调用，参数是事件。
- en: "How long a watch stays: until its first event, or until it is removed. A recursive one also covers everything below its path."
  zh: watch 保留多久：触发一次就失效，或者一直保留到被移除。递归 watch 还覆盖路径之下的所有节点。
- en: The connection broke before the response arrived. The change may or may not have been applied.
  zh: 响应到达之前连接中断。改动可能已经生效，也可能没有。
- en: The session has ended. All its ephemeral znodes are gone, and this client can do nothing more.
  zh: 会话已经结束，所有临时节点都已删除，这个客户端不能再使用。
- en: The client's view of its session. After `Disconnected`, the session may still be alive, and the client reconnects automatically.
  zh: 客户端看到的会话状态。`Disconnected` 并不表示结束：会话可能仍然有效，客户端会自动重连。
- en: A client with a session. It keeps the session alive, and reconnects when the connection breaks. It retries calls that are safe to repeat (`exists`, `getData`, `getChildren`, `delete`) for as long as necessary. Errors are KeeperExceptions; check their `code`.
  zh: 带会话的客户端。它会保持会话，连接中断时自动重连。可以放心重复的调用（`exists`、`getData`、`getChildren`、`delete`）由客户端自动重试，所以可能要等一段时间。错误都是 KeeperException，请检查 `code`。
- en: Returns the created path, which ends with a number if the mode is sequential. Fails with `ConnectionLoss` if it is unknown whether the znode was created.
  zh: 返回实际创建的路径；如果是顺序节点，末尾带有编号。无法确定 znode 是否已经创建时，以 `ConnectionLoss` 失败。
- en: Without a version, or with -1, it deletes any version.
  zh: 不指定版本或版本为 -1 时，不检查版本。
- en: Undefined if there is no such znode. The watcher is told when the znode is created, changed or deleted.
  zh: znode 不存在时返回 undefined。它被创建、修改或删除时，通知 watcher。
- en: The watcher is told when the znode is changed or deleted.
  zh: znode 被修改或删除时，通知 watcher。
- en: Fails with `ConnectionLoss` if it is unknown whether the data was changed.
  zh: 无法确定数据是否已经修改时，以 `ConnectionLoss` 失败。
- en: The names of the children, in no particular order. The watcher is told when one is created or deleted, and when the znode itself is deleted.
  zh: 子节点的名称，顺序不定。有子节点被创建或删除，或者 znode 自身被删除时，通知 watcher。
- en: Calls `listener` whenever `state` has changed.
  zh: "`state` 每次变化后，调用 `listener`。"
- en: A stable address for changing pods.
  zh: 为一组不断变化的 Pod 提供固定的访问地址。
- en: Defaults to `ClusterIP`.
  zh: 默认为 `ClusterIP`。
- en: Selects the pods behind the Service. Without a selector, its endpoints are managed externally.
  zh: 选择后端 Pod。不设置则需要另外维护 endpoint。
- en: '`"None"` makes it headless.'
  zh: '`"None"` 表示 headless Service。'
- en: "`ClientIP`: the same client reaches the same pod."
  zh: "`ClientIP`：同一个客户端始终访问同一个 Pod。"
- en: "`Local`: only endpoints on the node that the traffic arrived at; keeps the client's address."
  zh: "`Local`：只转发给流量到达的节点上的 endpoint，可以保留客户端地址。"
- en: A port of the pods, by number or by name; `port` if absent.
  zh: Pod 的端口，可以是端口号或名称；默认与 `port` 相同。
- en: 10800 (three hours) if absent.
  zh: 默认为 10800（三小时）。
- en: All endpoints of a service in one object, up to a thousand of them. EndpointSlices have taken its place.
  zh: 一个对象包含 Service 的所有 endpoint，最多一千个。已被 EndpointSlice 取代。
- en: A port in `Endpoints`.
  zh: "`Endpoints` 中的端口。"
- en: A subset of a Service's endpoints. The label `kubernetes.io/service-name` names the Service.
  zh: Service 的一部分 endpoint，属于哪个 Service 由标签 `kubernetes.io/service-name` 指明。
- en: All addresses belong to the same endpoint. kube-proxy uses the first.
  zh: 同一个 endpoint 的多个地址；kube-proxy 使用第一个。
- en: "May get traffic: serving and not terminating. Absent means ready."
  zh: 可以接收流量：`serving` 为 true，而且没有在终止。不设置则视为就绪。
- en: Its readiness probe succeeds, terminating or not. Absent means what `ready` says.
  zh: 就绪探针成功，无论是否正在终止。不设置则与 `ready` 相同。
- en: Its pod is being deleted.
  zh: 对应的 Pod 正在删除。
- en: "A port in `EndpointSlice`: discovery/v1 calls it EndpointPort too."
  zh: "`EndpointSlice` 中的端口：discovery/v1 也称之为 EndpointPort。"
- en: A set of identical pods, and a strategy for replacing them with a new version.
  zh: 一组相同的 Pod，以及如何用新版本的 Pod 替换它们。
- en: A pod is available when it has been ready for so long; 0 if absent.
  zh: Pod 持续就绪多久才算可用；默认为 0。
- en: How many old replica sets are kept; 10 if absent.
  zh: 保留多少个旧的 ReplicaSet；默认为 10。
- en: Defaults to 600.
  zh: 默认为 600。
- en: Defaults to `RollingUpdate`.
  zh: 默认为 `RollingUpdate`。
- en: How many pods may be unavailable. A percentage is rounded down. Defaults to 25%.
  zh: 最多可以缺少多少个 Pod；百分比向下取整。默认为 25%。
- en: How many extra pods are allowed. A percentage is rounded up. Defaults to 25%.
  zh: 最多可以多出多少个 Pod；百分比向上取整。默认为 25%。
- en: Pods that are not terminating.
  zh: 没有在终止的 Pod。
- en: Those made from the newest template.
  zh: 由最新模板创建的 Pod。
- en: Ready for `minReadySeconds`.
  zh: 已持续就绪 `minReadySeconds` 的 Pod。
- en: Goes into the hash of the template when a replica set's name is taken.
  zh: ReplicaSet 的名称冲突时，加入模板的哈希计算。
- en: "`Available`, `Progressing`, `ReplicaFailure`."
  zh: "`Available`、`Progressing`、`ReplicaFailure`。"
- en: Keeps a given number of pods running from one template.
  zh: 由同一个模板创建的指定数量的 Pod。
- en: Pods with names, order and volumes of their own.
  zh: 有固定名称、顺序和专属卷的 Pod。
- en: The headless service that gives the pods their names.
  zh: 为 Pod 提供域名的 headless Service。
- en: Pods with a lower ordinal stay at the old revision.
  zh: 序号小于它的 Pod 保持旧版本。
- en: One pod on every node (that its template allows).
  zh: 在（模板允许的）每个节点上运行一个 Pod。
- en: A stored revision of a StatefulSet's or DaemonSet's template.
  zh: StatefulSet 或 DaemonSet 模板的历史版本。
- en: The sub-resource `scale`.
  zh: 子资源 `scale`。
- en: Adjusts a workload's replica count to keep its metrics near their targets.
  zh: 调整工作负载的副本数，让各项指标保持在目标值附近。
- en: Defaults to 80% CPU utilization.
  zh: 默认为 CPU 利用率 80%。
- en: One metric to scale on. Only the field that matches `type` is set.
  zh: 一项伸缩指标。只设置与 `type` 对应的那个字段。
- en: A percentage of the pods' requests.
  zh: 占 Pod requests 的百分比。
- en: How soon and how fast to scale in one direction.
  zh: 某个方向上何时伸缩、伸缩多快。
- en: "`Max` picks the policy that allows the biggest change, `Min` the smallest."
  zh: "`Max` 选允许变化最大的策略，`Min` 选最小的。"
- en: Allows a change of `value` pods or percent within `periodSeconds`.
  zh: 在 `periodSeconds` 内最多变化 `value` 个 Pod 或百分之 `value`。
- en: Pods that run until enough of them have succeeded.
  zh: 运行 Pod，直到有足够多的 Pod 成功结束。
- en: How many run at once; 1 if absent.
  zh: 同时运行多少个；默认为 1。
- en: How many must succeed.
  zh: 需要多少个成功。
- en: The number of retries before the Job fails. Defaults to 6.
  zh: Job 失败之前允许重试的次数；默认为 6。
- en: The UIDs of finished pods that are not in `succeeded` or `failed` yet.
  zh: 已经结束、但还没有计入 `succeeded` 或 `failed` 的 Pod 的 UID。
- en: "`Complete`, `Failed`, `Suspended`."
  zh: "`Complete`、`Failed`、`Suspended`。"
- en: Creates Jobs on a schedule.
  zh: 按时间表创建 Job。
- en: A run that is this late is skipped. Without it, a run can start however late it is.
  zh: 延误达到这么久的运行会被跳过。不设置时，无论多晚都可以补跑。
- en: The time for which the latest Job was scheduled. The Job may have been created later.
  zh: 最近一个 Job 的计划时间。Job 实际创建的时间可能更晚。
- en: A set of allowed actions. There are no deny rules.
  zh: 允许的操作。规则只能授予权限，不能禁止。
- en: '`""` is the core group, `"*"` every group.'
  zh: '`""` 表示核心组，`"*"` 表示所有 API 组。'
- en: "`pods`, `pods/status`, `*`, `*\\/scale`."
  zh: "`pods`、`pods/status`、`*`、`*\\/scale`。"
- en: "Only objects of these names. Empty: all."
  zh: 只限这些名称的对象。为空表示所有对象。
- en: "`/healthz`, `/metrics/*`; cluster roles only."
  zh: "`/healthz`、`/metrics/*`；仅用于 ClusterRole。"
- en: Rules within a namespace.
  zh: 在一个命名空间内有效的规则。
- en: Rules for the whole cluster, or for any namespace whose RoleBinding refers to them.
  zh: 在整个集群有效的规则；如果由 RoleBinding 引用，则在它的命名空间内有效。
- en: A controller fills `rules` with those of all cluster roles that any selector selects.
  zh: 控制器把匹配任一选择器的所有 ClusterRole 的规则汇总到 `rules`。
- en: Grants a role, within the namespace of the binding.
  zh: 在绑定所在的命名空间内授予角色。
- en: Grants a cluster role everywhere.
  zh: 在整个集群授予 ClusterRole。
- en: A user, group or service account.
  zh: 授予谁。
- en: '`""` for service accounts, `rbac.authorization.k8s.io` for the others.'
  zh: ServiceAccount 为 `""`，其他为 `rbac.authorization.k8s.io`。
- en: Service accounts only.
  zh: 仅用于 ServiceAccount。
- en: Which role. Cannot be changed once the binding exists.
  zh: 授予哪个角色。绑定创建之后不能修改。
- en: Assigns requests to a priority level. Of all schemas that match a request, the one with the lowest `matchingPrecedence` counts.
  zh: 把请求归到一个优先级。多个 schema 都匹配时，`matchingPrecedence` 最小的起作用。
- en: From 1 to 10,000. Lower numbers are checked first. The default is 1,000.
  zh: 从 1 到 10000，数字小的先比较。默认 1000。
- en: "Absent: all requests of this schema are one flow."
  zh: 不设置时，这个 schema 的所有请求是同一个流。
- en: A request matches if one of them does.
  zh: 其中一条匹配，请求就匹配。
- en: Divides a schema's requests into flows, by user or by namespace.
  zh: 同一个 schema 的两个请求，凭什么算不同的流：用户，或者请求所涉及的命名空间。
- en: Matches if one of the subjects sent the request, and one of the rules describes it.
  zh: 请求由其中一个主体发出，并且符合其中一条规则，才算匹配。
- en: Who sent the request. The field named after `kind` is set. The name `*` matches everybody.
  zh: 请求由谁发出。设置与 `kind` 同名的字段。名称 `*` 匹配所有人。
- en: The name `*` matches every service account of the namespace.
  zh: 名称 `*` 匹配该命名空间的所有服务账号。
- en: A request for a resource. Each list may be `["*"]`, which matches everything.
  zh: 针对资源的请求。每个列表都可以是 `["*"]`，表示匹配全部。
- en: "`pods`, or `nodes/status` for a subresource."
  zh: "`pods`；子资源写成 `nodes/status`。"
- en: Applies to namespaced requests.
  zh: 适用于指明了命名空间的请求。
- en: Whether requests that name no namespace match, too.
  zh: 没有指明命名空间的请求是否也匹配。
- en: A request for a path that is not a resource, such as `/healthz`.
  zh: 针对非资源路径的请求，例如 `/healthz`。
- en: "`*`, a path, or the beginning of one: `/healthz` matches `/healthz/etcd` as well."
  zh: "`*`、一个路径，或路径的开头：`/healthz` 也匹配 `/healthz/etcd`。"
- en: A share of the server's seats, and what happens to requests that find none free.
  zh: 占服务器席位的多少份额，以及没有空席位时怎样处理请求。
- en: The field named after `type` is set.
  zh: 设置与 `type` 同名的字段。
- en: This level's share of the server's seats, relative to the other levels. The default is 30.
  zh: 相对于其他级别的份额，决定它分到服务器的多少席位。默认 30。
- en: The percentage of its seats that other levels may borrow. The default is 0.
  zh: 最多可以把百分之几的席位借给其他级别。默认 0。
- en: How many seats it may borrow, as a percentage of its own. If absent, there is no limit.
  zh: 最多可以借入多少席位，以自有席位的百分比表示。不设置时不限。
- en: Requests of this level are never held up.
  zh: 这个级别的请求从不需要等待。
- en: What happens to a request that finds no free seat.
  zh: 没有空席位时，怎样处理请求。
- en: Set if `type` is `Queue`.
  zh: "`type` 为 `Queue` 时设置。"
- en: The default is 64.
  zh: 默认 64。
- en: How many of the queues each flow may use. The default is 8.
  zh: 每个流可以使用其中几个队列。默认 8。
- en: How many requests may wait in one queue. The default is 50.
  zh: 一个队列里最多有几个请求等待。默认 50。
- en: Adds a kind to an API server. Its name is `<plural>.<group>`.
  zh: 向 API Server 添加一种资源。名称是 `<plural>.<group>`。
- en: "`Namespaced` or `Cluster`."
  zh: "`Namespaced` 或 `Cluster`。"
- en: How objects get from one version to another; `None` if absent.
  zh: 对象怎样在版本之间转换；没有时为 `None`。
- en: "From v1beta1: true switches pruning off for all fields. New definitions cannot set it."
  zh: v1beta1 的遗留字段：为 true 时完全不裁剪。新的定义不能设置它。
- en: Clients can use this version.
  zh: 客户端可以使用这个版本。
- en: Objects are written to etcd in this version. True for exactly one.
  zh: 对象以这个版本写入 etcd。只有一个版本为 true。
- en: Fields that a field selector may name.
  zh: 可以用在字段选择器里的字段。
- en: "`{}` switches it on."
  zh: 写 `{}` 即启用。
- en: "`.spec.color`"
  zh: "`.spec.color`"
- en: "`None` changes only the apiVersion; `Webhook` calls a program."
  zh: "`None` 只改 apiVersion；`Webhook` 会调用一个程序。"
- en: Every version in which objects may still be stored in etcd.
  zh: etcd 里可能还有以这些版本存储的对象。
- en: "`Established`: its objects are served."
  zh: "`Established`：对象已可以访问。"
- en: "The schema of a value: the subset of OpenAPI that definitions may use."
  zh: 值应有的样子：定义里可以使用的那部分 OpenAPI schema。
- en: "`object`, `array`, `string`, `integer`, `number` or `boolean`."
  zh: "`object`、`array`、`string`、`integer`、`number` 或 `boolean`。"
- en: The fields of an object that are known by name.
  zh: 对象中已知名称的字段。
- en: "For an object that is a map: the schema of all values. `true` allows any."
  zh: 用于映射：所有值共用的 schema。`true` 表示任何值都行。
- en: The schema of all items of an array.
  zh: 数组所有元素的 schema。
- en: Names of fields that must be there.
  zh: 必须存在的字段名。
- en: The value for a missing field.
  zh: 字段缺少时填充的值。
- en: Null is a valid value.
  zh: 允许值为 null。
- en: Keeps the fields of this object that the schema does not name. Does not apply to objects within it.
  zh: 保留这个对象里 schema 没有写的字段。对它里面的对象不起作用。
- en: The value is a whole Kubernetes object, with apiVersion, kind and metadata.
  zh: 这个值是完整的 Kubernetes 对象，有 apiVersion、kind 和 metadata。
- en: An integer or a string, such as 80 or "http". There is no `type` then.
  zh: 整数或字符串，例如 80 或 "http"。这时不写 `type`。
- en: "`set`: no item twice. `map`: no two items with the same keys. `atomic` if absent."
  zh: "`set`：元素不能重复。`map`：元素的键不能重复。没有时为 `atomic`。"
- en: "`granular` if absent, or `atomic`."
  zh: 没有时为 `granular`，也可以是 `atomic`。
- en: A rule in CEL.
  zh: 一条 CEL 规则。
- en: An object of a custom kind. Besides the usual parts it has whatever its schema names.
  zh: 自定义资源的对象。除了通用的部分，还有 schema 里写的字段。
- en: "Returns an object's key for caches and queues: `\"namespace/name\"`, or `\"name\"` for a cluster-scoped object (client-go tools/cache/store.go, MetaNamespaceKeyFunc)."
  zh: 缓存和队列用来指代对象的 key：`"namespace/name"`；不分命名空间的对象为 `"name"`（client-go tools/cache/store.go，MetaNamespaceKeyFunc）。
- en: The parts of a key that `metaNamespaceKeyFunc` made; `namespace` is `""` if there is none. Throws an Error for a key of more than two parts (client-go tools/cache/store.go, SplitMetaNamespaceKey).
  zh: 拆分由 `metaNamespaceKeyFunc` 生成的 key；没有命名空间时，`namespace` 为 `""`。如果超过两段，抛出 Error（client-go tools/cache/store.go，SplitMetaNamespaceKey）。
- en: "How a quantity is written: `12e6`, `12Mi` (12 · 2^20), `12M` (12 · 10^6)."
  zh: quantity 的写法：`12e6`、`12Mi`（12 · 2^20）、`12M`（12 · 10^6）。
- en: "An exact amount of something: `\"500m\"`, `\"1.5Gi\"`, `\"1e3\"` (apimachinery pkg/api/resource/quantity.go). Never a floating point number. Unlike upstream's it is a value: arithmetic makes new quantities."
  zh: 精确的数量：`"500m"`、`"1.5Gi"`、`"1e3"`（apimachinery pkg/api/resource/quantity.go）。不使用浮点数。与上游不同，它是不可变的值：运算总是返回新的 quantity。
- en: The notation in which it was parsed or created.
  zh: 输出时的写法：与解析的文本相同，或由调用者指定。
- en: The amount `unscaled` · 10^`scale`.
  zh: 数量为 `unscaled` · 10^`scale`。
- en: "-1, 0 or 1: less than, equal to, or more than `other`."
  zh: -1、0 或 1：小于、等于或大于 `other`。
- en: Returns the sum, in this quantity's format, or in the format of `other` if this one is zero.
  zh: 两者之和。写法与当前值相同；如果当前值为零，则与 `other` 相同。
- en: Returns the difference, in this quantity's format, or in the format of `other` if this one is zero.
  zh: 两者之差。写法与当前值相同；如果当前值为零，则与 `other` 相同。
- en: "`factor` is a whole number."
  zh: "`factor` 必须是整数。"
- en: Whether its digits fit upstream's fast representation, a signed 64-bit integer.
  zh: 数值部分能否放进上游的快速表示，即有符号的 64 位整数。
- en: "Rounded to a multiple of 10^`scale`, away from zero: -9 at scale 1 is -10."
  zh: 取整到 10^`scale` 的倍数，向远离零的方向：-9 在 scale 为 1 时得到 -10。
- en: The amount in units of 10^`scale`, rounded away from zero.
  zh: 等于多少个 10^`scale`，向远离零的方向取整。
- en: "`asBigInt(scale)` as a number: exact up to 2^53."
  zh: "`asBigInt(scale)` 的结果，转为 number：2^53 以内精确。"
- en: "Whole units, rounded away from zero: bytes, pods. Exact up to 2^53."
  zh: 以整数单位表示（字节、Pod 数），向远离零的方向取整。2^53 以内精确。
- en: "Thousandths, rounded away from zero: millicores. Exact up to 2^53."
  zh: 以千分之一为单位（毫核），向远离零的方向取整。2^53 以内精确。
- en: The same amount in another format.
  zh: 数量相同，写法不同。
- en: "The canonical form: no fraction, and the largest possible suffix. Binary suffixes are used only for integers from 1024 up. (Above 999E upstream drops the suffix; here `E` stays.)"
  zh: 规范形式：没有小数，使用尽可能大的后缀。二进制后缀只用于不小于 1024 的整数，其他数量使用十进制后缀。（超过 999 E 时，上游会丢掉后缀；这里保留 `E`。）
- en: Parses a quantity (apimachinery pkg/api/resource/quantity.go, ParseQuantity). Precision below 1n is rounded away from zero, and amounts with a binary suffix are capped at 2^63 - 1. Throws an Error unless the text is a number with a valid suffix.
  zh: 解析 quantity（apimachinery pkg/api/resource/quantity.go，ParseQuantity）。小于 1n 的部分向远离零的方向取整；带二进制后缀的最大为 2^63 - 1。如果不是带有效后缀的数字，抛出 Error。
- en: Creates a quantity from whole units.
  zh: 创建 quantity，`value` 以 1 为单位。
- en: Creates a quantity from thousandths.
  zh: 创建 quantity，`value` 以千分之一为单位。
- en: Parsed quantities by resource name.
  zh: 已解析的资源列表，以资源名为 key。
- en: Parses a resource list. Throws an Error if an amount is not a valid quantity.
  zh: 解析资源列表。如果某个数量不是有效的 quantity，抛出 Error。
- en: Formats a resource list.
  zh: 把资源列表转成文本形式。
- en: The sum for each resource that either list has.
  zh: 每种资源在两个列表中的总和；只出现在一个列表中的也保留。
- en: The larger amount for each resource that either list has.
  zh: 每种资源在两个列表中的较大值；只出现在一个列表中的也保留。
- en: A validation error for one field.
  zh: 一个字段错误。
- en: The invalid value.
  zh: 字段的实际值。
- en: "The error message without the field's path: `Invalid value: \"A\": must be lower case`."
  zh: '错误说明，不含字段路径：`Invalid value: "A": must be lower case`。'
- en: The error message with the field's path.
  zh: 错误说明，包含字段路径。
- en: Joins the messages of several errors, without duplicates, and in brackets if there is more than one.
  zh: 把多个错误合并成一段文本：各占一条，超过一条则加方括号，相同的只出现一次。
- en: "A child of a field: `spec` and `replicas` make `spec.replicas`."
  zh: 字段的子字段：`spec` 和 `replicas` 得到 `spec.replicas`。
- en: "An element of a list or of a map: `spec.ports[0]`, `metadata.labels[app]`."
  zh: 列表或 map 中的一个元素：`spec.ports[0]`、`metadata.labels[app]`。
- en: Thrown for input that has invalid fields.
  zh: 输入中有无效字段时抛出。
- en: Validates a DNS label (RFC 1123), the format of most names.
  zh: DNS 标签（RFC 1123）：大多数名称都要符合。
- en: "Validates a DNS subdomain: labels joined by dots."
  zh: 用点连接的 DNS 标签。
- en: Validates a DNS label that starts with a letter (RFC 1035), the format of Service names.
  zh: 以字母开头的标签（RFC 1035）：Service 的名称要符合。
- en: "The key of a label, an annotation, a taint: `name` or `example.com/name`."
  zh: 标签、注解或污点的 key：`name` 或 `example.com/name`。
- en: The value of a label; it may be empty.
  zh: 标签的值，可以为空。
- en: "A key of a ConfigMap's or Secret's data: the name of a file."
  zh: ConfigMap 或 Secret 中 data 的 key，即文件名。
- en: The name of a port.
  zh: 端口的名称。
- en: "Compares versions by priority: positive if `a` comes before `b` in discovery, negative if after, and 0 if they are equal. GA comes first, then beta, then alpha, each with higher numbers first. Other strings come last, in alphabetical order (apimachinery pkg/version/helpers.go, CompareKubeAwareVersionStrings)."
  zh: 按优先级比较版本：在 discovery 中 `a` 排在 `b` 之前则为正数，之后则为负数，相同则为 0。先是正式发布的版本，再是 beta、alpha；同级中版本号大的在前；不符合这种格式的排在最后，按字母顺序（apimachinery pkg/version/helpers.go，CompareKubeAwareVersionStrings）。
- en: The labels of an object; none if undefined.
  zh: 对象的标签；undefined 表示没有标签。
- en: One condition on a label. Create it with `newRequirement`, which validates it.
  zh: 对一个标签的条件。请用 `newRequirement` 创建，它会检查是否有效。
- en: "`!=` and `notin` also match without the label; `gt` and `lt` only a label that is a whole number."
  zh: 没有这个标签时，`!=` 和 `notin` 也匹配；`gt` 和 `lt` 只匹配值为整数的标签。
- en: Creates and validates a requirement. `path` is its location, for error messages. Throws an InvalidFieldsError.
  zh: 创建并检查一个条件。`path` 是它所在的位置，用于错误信息。如果无效，抛出 InvalidFieldsError。
- en: Requirements that must all hold; or a selector that matches nothing.
  zh: 必须全部满足的条件；或者不匹配任何对象的选择器。
- en: True if the selector never matches.
  zh: 无论标签是什么，都不匹配。
- en: The requirements in the order given; `add` sorts them.
  zh: 条件，按传入的顺序；`add` 会排序。
- en: It matches everything.
  zh: 匹配所有对象。
- en: A selector with more requirements, sorted by key.
  zh: 加上更多条件的新选择器，按 key 排序。
- en: The value that the label must have, or undefined if the selector allows more than one.
  zh: 标签必须具有的唯一取值；如果选择器允许多个取值，则为 undefined。
- en: The selector as `parseLabelSelector` reads it.
  zh: "`parseLabelSelector` 可以解析的文本形式。"
- en: Parses `x=a,y!=b,z in (c,d),!w,v>1` (apimachinery pkg/labels/selector.go, Parse). Throws an Error if the text is invalid.
  zh: 解析 `x=a,y!=b,z in (c,d),!w,v>1`（apimachinery pkg/labels/selector.go，Parse）。如果有误，抛出 Error 并说明原因。
- en: Selects objects that have all of these labels. The labels are not validated.
  zh: 选中具有所有这些标签的对象。不检查标签是否有效。
- en: Converts an object's selector (apimachinery pkg/apis/meta/v1/helpers.go, LabelSelectorAsSelector). A missing selector matches nothing, and an empty one matches everything. Throws an Error if it is invalid.
  zh: 转换对象中的选择器（apimachinery pkg/apis/meta/v1/helpers.go，LabelSelectorAsSelector）。没有选择器则不选中任何对象，空的选择器选中所有对象。如果无效，抛出 Error。
- en: "The fields of an object that can be selected by: `metadata.name`, `spec.nodeName`, …"
  zh: 对象中可以用于选择的字段：`metadata.name`、`spec.nodeName` 等。
- en: Conditions on fields that must all hold (apimachinery pkg/fields/selector.go). A field that is missing counts as empty.
  zh: 必须全部满足的字段条件（apimachinery pkg/fields/selector.go）。缺少的字段视为空。
- en: The value that the field must have, or undefined if the selector allows more than one.
  zh: 字段必须具有的唯一取值；如果选择器允许多个取值，则为 undefined。
- en: Parses `metadata.name=a,status.phase!=Running` (ParseSelector). The operators are `=`, `==` and `!=`. In a value, escape `\`, `,` and `=` with a backslash. Throws an Error if the text is invalid.
  zh: 解析 `metadata.name=a,status.phase!=Running`（ParseSelector）。运算符有 `=`、`==` 和 `!=`；值中的 `\`、`,` 和 `=` 前面要加反斜杠。如果有误，抛出 Error 并说明原因。
- en: Whether the pod may run on the node by its `nodeSelector` and its required node affinity (GetRequiredNodeAffinity … Match). Throws an InvalidFieldsError if a term is not valid and no other one matches.
  zh: 按照 `nodeSelector` 和必须满足的节点亲和，Pod 能否在该节点上运行（GetRequiredNodeAffinity … Match）。如果有无效的项，而其他项都不匹配，抛出 InvalidFieldsError。
- en: Whether any term matches (LazyErrorNodeSelector). Throws an InvalidFieldsError if none does and there are terms that are not valid.
  zh: 是否有任意一项匹配（LazyErrorNodeSelector）。如果都不匹配，而且有无效的项，抛出 InvalidFieldsError。
- en: The sum of the weights of the terms that match (PreferredSchedulingTerms … Score). Throws an InvalidFieldsError if a term that counts is not valid.
  zh: 匹配的各项的权重之和（PreferredSchedulingTerms … Score）。如果参与计分的项无效，抛出 InvalidFieldsError。
- en: Whether the toleration covers the taint (api core/v1/toleration.go, ToleratesTaint). An empty effect covers all effects, an empty key all keys; the operator is `Equal` if it is absent. `Lt` and `Gt` (1.35, alpha) compare the taint's value with the toleration's, both whole numbers, if `comparisonOperators` says that the feature is on.
  zh: 容忍是否匹配污点（api core/v1/toleration.go，ToleratesTaint）。空的 effect 匹配所有 effect，空的 key 匹配所有 key；operator 默认为 `Equal`。如果 `comparisonOperators` 表明特性已开启，`Lt` 和 `Gt`（1.35，alpha）把污点的值与容忍的值作为整数比较。
- en: Whether any toleration covers the taint (component-helpers scheduling/corev1/helpers.go).
  zh: 是否有任意一个容忍匹配污点（component-helpers scheduling/corev1/helpers.go）。
- en: Returns the first taint that passes the optional `filter` and is not tolerated, or undefined (component-helpers scheduling/corev1/helpers.go).
  zh: 第一个符合 `filter` 且未被容忍的污点（没有 `filter` 则考虑所有污点）；没有则为 undefined（component-helpers scheduling/corev1/helpers.go）。
- en: "Tells a tombstone from an object: an object has `metadata`, a tombstone has `key` and `obj`."
  zh: 区分墓碑与对象：对象有 `metadata`，墓碑有 `key` 和 `obj`。
- en: Like `metaNamespaceKeyFunc`, but also accepts the tombstones that `onDelete` may receive.
  zh: 用于 `onDelete` 参数的 `metaNamespaceKeyFunc`：返回对象的 key；如果是墓碑，则返回它所代表的对象的 key。
- en: Options for counting resources. All are off by default.
  zh: 计算时的选项，默认全部关闭。
- en: Uses the status of containers that are being resized (in-place vertical scaling).
  zh: 考虑 status 中正在调整资源的容器（原地垂直扩缩容）。
- en: Does the same for pod-level resources.
  zh: 同上，用于 spec 中设置了 Pod 级资源的 Pod。
- en: Defaults for requests that a container does not set. An explicit 0 counts as set.
  zh: 容器缺少 requests 时使用的值；设为 0 不算缺少。
- en: A pod's total requests (PodRequests). This is the sum of its containers and sidecars, or more if an init container plus the sidecars started before it needs more. Pod-level requests replace that amount, and the overhead is added.
  zh: Pod 总共请求的资源（PodRequests）：所有容器与 sidecar 之和；如果某个 init 容器加上在它之前启动的 sidecar 需要更多，则取较大值；如果设置了 Pod 级的 requests，以它为准；最后加上 overhead。
- en: A pod's total limits (PodLimits), computed like `podRequests`. Overhead is added only to resources that have a limit.
  zh: Pod 最多可以使用的资源（PodLimits）：与 `podRequests` 类似，但只有设置了上限的资源才加上 overhead。
- en: The owner that manages the object; undefined if there is none.
  zh: 管理该对象的 owner；没有则为 undefined。
- en: Whether the owner manages the object. This compares uids, so an owner recreated under the same name does not match.
  zh: 该 owner 是否管理这个对象。以 uid 为准：同名重建的 owner 是另一个对象。
- en: Creates the owner reference that marks `owner`, of this kind, as an object's controller.
  zh: 生成指向 `owner` 的引用，写在由它管理的对象上；第二个参数是 `owner` 的类型。
- en: A number as it is; a percentage such as `"25%"` of `total`, rounded up or down to a whole number (apimachinery pkg/util/intstr/intstr.go, GetScaledValueFromIntOrPercent). Throws an Error for any other text.
  zh: 数字原样返回；`"25%"` 这样的百分比按 `total` 计算，并向上或向下取整（apimachinery pkg/util/intstr/intstr.go，GetScaledValueFromIntOrPercent）。如果是其他文本，抛出 Error。
- en: An error that carries an API Status.
  zh: 带有 API Status 的错误。
- en: The error's API reason, or `""` if it has none.
  zh: API 拒绝的原因；如果错误没有说明，则为 `""`。
- en: Converts an error to the Status that a server responds with (apiserver pkg/endpoints/handlers/responsewriters/status.go, ErrorToAPIStatus). A StatusError keeps its own status, and any other error becomes an internal server error.
  zh: 服务端为错误返回的内容（apiserver pkg/endpoints/handlers/responsewriters/status.go，ErrorToAPIStatus）：如果是 StatusError，返回它自己的 status，并补上类型信息；否则返回内部错误。
- en: Finds the cause with this reason, such as `FieldManagerConflict`. Undefined if there is none.
  zh: 该原因对应的 cause，例如 `FieldManagerConflict`；没有则为 undefined。
- en: The delay in seconds that the server requests before a retry, or undefined.
  zh: 服务端希望多少秒之后再重试；没有说明则为 undefined。
- en: "A resource version or a continue token is too old: list again."
  zh: 资源版本或 continue 令牌太旧：需要重新 list。
- en: The operation timed out, and may or may not have been applied.
  zh: 操作可能已执行，也可能没有。
- en: The operation was not applied, and the client should retry.
  zh: 操作没有执行，客户端应当重试。
- en: '404: `pods "web" not found`.'
  zh: 404：`pods "web" not found`。
- en: '409: `pods "web" already exists`.'
  zh: 409：`pods "web" already exists`。
- en: "409: the server could not generate an unused name."
  zh: 409：无法生成未被占用的名称。
- en: 401. `reason` is the message; "not authorized" if it is empty.
  zh: 401。`reason` 是错误信息；为空则使用 "not authorized"。
- en: '403: `pods "web" is forbidden: …`. Omit the name for a collection, and the resource for a non-resource request.'
  zh: '403：`pods "web" is forbidden: …`。没有名称时针对该资源整体，没有资源时针对其他内容。'
- en: The message of a conflict caused by a concurrent write (apiserver registry/generic/registry/store.go).
  zh: 对象被别人抢先修改时，冲突错误中的消息（apiserver registry/generic/registry/store.go）。
- en: '409: `Operation cannot be fulfilled on pods "web": …`.'
  zh: '409：`Operation cannot be fulfilled on pods "web": …`。'
- en: "409: fields belong to other managers (server-side apply)."
  zh: 409：字段属于其他 manager（Server-Side Apply）。
- en: 410. Deprecated in favor of `newResourceExpired`.
  zh: 410，旧的错误，已被 `newResourceExpired` 取代。
- en: "410: the requested version or continue token has expired."
  zh: 410：请求的版本，或要继续的 list，已不再保留。
- en: '422: `Pod "web" is invalid: spec.containers: Required value`.'
  zh: '422：`Pod "web" is invalid: spec.containers: Required value`。'
- en: 429, with the seconds after which to try again.
  zh: 429，并注明多少秒之后重试。
- en: "429: `Too many requests: …`."
  zh: "429：`Too many requests: …`。"
- en: '405: `delete is not supported on resources of kind "bindings"`.'
  zh: 405：`delete is not supported on resources of kind "bindings"`。
- en: "500: the operation could not be completed now, and was not applied."
  zh: 500：暂时无法完成，操作没有执行。
- en: "500: `Internal error occurred: …`."
  zh: "500：`Internal error occurred: …`。"
- en: "504: `Timeout: …`. The operation may still have been applied."
  zh: "504：`Timeout: …`。操作仍有可能已经执行。"
- en: "413: `Request entity too large: …`."
  zh: "413：`Request entity too large: …`。"
- en: An error response whose body is not a Status.
  zh: 客户端收到的不是 Status 的响应。
- en: The HTTP method.
  zh: HTTP 方法。
- en: Absent if the request named none.
  zh: 请求没有指定资源时为空。
- en: The body.
  zh: 响应体。
- en: Converts an error response whose body is not a Status.
  zh: 把不是 Status 的响应转换成错误。
- en: Whether two JSON values are the same; the order of keys does not matter, and a property that is undefined counts as absent.
  zh: 两个 JSON 值是否相同；key 的顺序无关紧要，值为 undefined 的属性视为不存在。
- en: Returns a deep copy of a JSON value. Copy an object from a cache before you modify it.
  zh: JSON 值的深拷贝：从缓存读取的对象，修改之前要先复制。
- en: One step of a patch.
  zh: patch 中的一个操作。
- en: "Applies the operations in order to a copy of the document. The result's type is not checked. Throws an Error that names the first operation that fails, including a failed `test`. (The API server's library is more lenient by default: it accepts negative indexes and leading zeros.)"
  zh: 对文档依次执行这些操作，并返回结果；原文档不变。结果是否仍是 `T`，由 patch 保证。如果有操作无法执行（包括 `test` 不成立），抛出 Error，指明第一个失败的操作。（API Server 使用的库默认更宽松：负的下标从末尾算起，也接受带前导零的下标。）
- en: Applies a merge patch to a copy of the target. The patch's keys replace the target's, `null` removes a key, and a value that is not an object replaces the old value entirely. The result's type is not checked.
  zh: 把 patch 应用到目标，并返回结果；原目标不变：patch 中的 key 替换目标中的 key，`null` 删除 key；如果 patch 不是对象，则替换整个目标。结果是否仍是 `T`，由 patch 保证。
- en: Combines two patches into one with the same effect. Removals in either patch are kept.
  zh: 合并两个 patch，效果与依次应用相同；任何一个删除的内容都保持删除。
- en: Returns the smallest patch that turns `original` into `modified`. A merge patch cannot express a `null` value, so those are lost when it is applied.
  zh: 把 `original` 变成 `modified` 的最小 patch。`modified` 中的 `null` 无法用 merge patch 表示，应用后会丢失。
- en: The first delay, in milliseconds.
  zh: 首次延迟，单位是毫秒。
- en: The maximum delay, in milliseconds.
  zh: 延迟的上限，单位是毫秒。
- en: Each step adds random jitter of up to this fraction of the previous delay. Requires `random`.
  zh: 每次随机增加一段延迟，最多为上一次延迟乘以这个系数；需要提供 `random`。
- en: Whether an entry has expired, so that its delay resets. By default it expires after more than twice `max` without an update. Times are in milliseconds.
  zh: 记录是否已过期，过期则重新开始。默认情况下，超过 `max` 的两倍没有更新就算过期。时间以毫秒为单位。
- en: Per-key delays that double with each step (client-go util/flowcontrol/backoff.go). The kubelet uses them for crashing containers and failed image pulls. This class does not wait; it only reports whether a key is still in backoff.
  zh: 按 key 记录的延迟，每次翻倍（client-go util/flowcontrol/backoff.go）。kubelet 用它处理崩溃的容器和拉取失败的镜像。它本身不等待，只回答是否还需要等待。
- en: The delay now, in milliseconds; 0 for a key that is not known.
  zh: 当前的延迟，单位是毫秒；未知的 key 为 0。
- en: "Advances the backoff: a new or expired key gets the first delay, and any other key's delay doubles."
  zh: 进入下一次退避：新的或已过期的 key 使用首次延迟，其他的把上次延迟翻倍。
- en: Forgets the key.
  zh: 忘记这个 key。
- en: Whether less time than the delay has passed since the event.
  zh: 自事件发生以来经过的时间，是否还短于当前的延迟。
- en: Whether the event comes within the delay that the latest step began.
  zh: 事件是否发生在最近一次退避的延迟期间。
- en: Deletes expired entries. Call it periodically.
  zh: 清理过期的记录，应当不时调用。
- en: The number of attempts and the waits between them. The first wait is `durationMs`, and each later one is multiplied by `factor`.
  zh: 尝试多少次，每次间隔多久：先是 `durationMs`，之后每次乘以 `factor`。
- en: Each wait is extended by a random amount, up to this fraction.
  zh: 每次等待随机延长，最多为等待时间乘以这个系数。
- en: For conflicts with other clients that write the same object (client-go util/retry/util.go).
  zh: 用于处理其他客户端写入同一个对象引起的冲突（client-go util/retry/util.go）。
- en: For conflicts with a controller that writes the object as well (client-go util/retry/util.go).
  zh: 用于处理控制器也写入该对象引起的冲突（client-go util/retry/util.go）。
- en: Calls `attempt` until it succeeds, throws an error that is not `retriable`, or was called `steps` times; then it throws the last error (client-go util/retry/util.go, OnError).
  zh: 反复调用 `attempt`，直到成功。如果遇到不属于 `retriable` 的错误，或已调用 `steps` 次，则抛出最后一个错误（client-go util/retry/util.go，OnError）。
- en: Retries on conflicts. `attempt` should reread the object, modify it and write it back (client-go util/retry/util.go, RetryOnConflict).
  zh: 同上，用于冲突：`attempt` 每次重新读取对象，修改，再写回（client-go util/retry/util.go，RetryOnConflict）。
- en: The types of change, one bit each. `Update` covers all updates, and `All` covers everything.
  zh: 对象可能发生的变化，每种占一位；`Update` 包含所有更新，`All` 包含全部。
- en: An event that requeues every pod, whichever plugin rejected it.
  zh: 让所有 Pod 重试，无论是被什么拒绝的。
- en: A pod has been put on a node.
  zh: 有 Pod 分配到了节点。
- en: A pod on a node was deleted, or an assumed pod was removed.
  zh: 节点上的 Pod 已离开，或者为 assume 的 Pod 占用的位置重新空出。
- en: Whether this is the wildcard event, which requeues every pod.
  zh: 是不是让所有 Pod 重试的事件？
- en: Whether an incoming event matches a registered one. A registered `Pod` matches assigned, unscheduled and target pods.
  zh: 发生的事件是否属于已注册的事件？注册了 `Pod`，就同时包括 AssignedPod、UnscheduledPod 和 TargetPod。
- en: "Converts a pod update to scheduling events: one for each property that changed, or `UpdateOther` if none did."
  zh: Pod 的更新对调度意味着什么：每个变化的属性对应一个事件；如果没有相关变化，则为 `UpdateOther`。
- en: gRPC's codes, by the names that its specification gives them.
  zh: gRPC 的状态码，使用规范中的名称。
- en: 'An error of a gRPC call: `throw new RpcError("NOT_FOUND", "no such container")`. Callers decide by the code, never by the message.'
  zh: gRPC 调用的错误：`throw new RpcError("NOT_FOUND", "no such container")`。调用者应当根据状态码判断，不要根据 message 判断。
- en: The code of an error. As in gRPC, any error that is not an RpcError is `UNKNOWN`.
  zh: 错误的状态码。与 gRPC 一样，不是 RpcError 的错误一律为 `UNKNOWN`。
- en: An error response from the Docker Engine, with an HTTP status and a message.
  zh: Docker 引擎拒绝请求时返回的内容：HTTP 状态码和说明。
- en: "404: there is no such container or image. 409: a conflict, such as a name that is taken. 500: the engine failed."
  zh: 404：容器或镜像不存在。409：冲突，例如名称已被占用。500：引擎故障。
- en: 'An error of a network plugin: `throw new CNIError(7, "the subnet is too small")`. The specification gives a meaning to these codes: 1 incompatible version, 2 unsupported field, 3 unknown container, 4 invalid environment variable, 5 I/O failure, 6 undecodable content, 7 invalid network configuration, 11 try again later, 50 plugin not available, 51 as 50, and containers may be hard to reach. Plugins have 100 and above for themselves.'
  zh: 网络插件的错误：`throw new CNIError(7, "the subnet is too small")`。规范规定了这些错误码：1 版本不兼容，2 不支持的字段，3 未知的容器，4 环境变量无效，5 读写失败，6 内容无法解析，7 网络配置无效，11 稍后重试，50 插件不可用，51 同 50，并且已有容器的网络可能受影响。100 及以上由插件自行使用。
- en: "The address before the slash: 10.1.2.3 of `10.1.2.3/24`."
  zh: 斜杠前的地址：`10.1.2.3/24` 里的 10.1.2.3。
- en: The number after the slash.
  zh: 斜杠后的数字。
- en: "The first address of the subnet, which stands for the subnet itself: 10.1.2.0."
  zh: 子网的第一个地址，代表子网本身：10.1.2.0。
- en: "The last address of the subnet: 10.1.2.255. In IPv4 it is the broadcast address."
  zh: 子网的最后一个地址：10.1.2.255。在 IPv4 里是广播地址。
- en: "The canonical form of an IP address: `fd00::1` for `FD00:0:0::1`. Throws if the text is not an IP address."
  zh: 地址的通用写法：`FD00:0:0::1` 写作 `fd00::1`。文本不是地址时抛出错误。
- en: "The next address: `10.0.1.0` for `10.0.0.255`."
  zh: 下一个地址：`10.0.0.255` 之后是 `10.0.1.0`。
- en: The address before this one.
  zh: 前一个地址。
- en: Negative if `a` comes before `b`, 0 if they are the same, positive if it comes after. All of IPv4 comes before IPv6.
  zh: "`a` 在 `b` 之前为负数，相同为 0，在后为正数。所有 IPv4 地址都在 IPv6 之前。"
- en: Reads a subnet, or an address with its subnet, such as `10.1.2.3/24`. Throws if the text is neither.
  zh: 读取子网，或带子网的地址，例如 `10.1.2.3/24`。两者都不是时抛出错误。
- en: Whether a subnet such as `10.1.2.0/24` has this address.
  zh: 子网（例如 `10.1.2.0/24`）是否包含这个地址。
