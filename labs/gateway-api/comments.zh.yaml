# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The names are in lower case.
  zh: 名字一律小写。
- en: Returns the listener on the request's port with the most specific hostname for its host.
  zh: 在请求的端口上，返回主机名与请求最贴合的监听器。
- en: Returns the first entry that fits the request. Without one, the response is 404.
  zh: 返回第一个符合请求的表项。没有的话，响应就是 404。
- en: Returns the backend that gets a request. Without one, the response is 500.
  zh: 返回接收这个请求的后端。没有的话，响应就是 500。
- en: The metadata of a stored object in a namespace.
  zh: 命名空间内已存储对象的元数据。
- en: An entry point for traffic. In these types, a field with a default is never missing.
  zh: 流量的入口。在这些类型里，有默认值的字段一定存在。
- en: A name, or a wildcard such as `*.example.com`. Without it, the listener takes every host.
  zh: 具体的名字，或者 `*.example.com` 这样的通配符。不写表示接受所有主机名。
- en: A route's request to be attached to a parent, which is usually a Gateway.
  zh: 路由提出的挂载申请。父对象通常是 Gateway。
- en: Without it, the parent is in the route's namespace.
  zh: 不写时，父对象位于路由自己的命名空间。
- en: The name of one listener.
  zh: 某一个监听器的名字。
- en: A request needs to satisfy only one of them.
  zh: 请求满足其中任意一个即可。
- en: A request must satisfy all parts of a match.
  zh: 请求必须满足一个匹配条件的所有部分。
- en: A Service has the group `""`.
  zh: Service 的 group 是 `""`。
- en: Without it, the backend is in the route's namespace.
  zh: 不写时，后端位于路由自己的命名空间。
- en: One controller's verdict on one of a route's parent references.
  zh: 某个控制器对路由的某个父引用给出的结论。
- en: A permission for objects in other namespaces to refer to objects in the grant's namespace.
  zh: 允许其他命名空间的对象引用本命名空间内对象的授权。
- en: An entry without a name covers all objects of its kind.
  zh: 不写名字的项，覆盖该类型的所有对象。
- en: Decides which listeners serve a route because of one of its parent references. Returns undefined if the reference names none of this controller's Gateways.
  zh: 根据路由的一个父引用，决定由哪些监听器服务这条路由。引用指向的不是本控制器的 Gateway 时，返回 undefined。
- en: Tells whether one object may refer to another.
  zh: 判断一个对象能否引用另一个对象。
- en: Checks one of a route's backend references.
  zh: 检查路由的一个后端引用。
- en: Chooses a backend by weight. `roll` is a random number that is at least 0 and less than 1.
  zh: 按权重选择后端。`roll` 是大于等于 0、小于 1 的随机数。
- en: Builds the table of one Gateway's proxy from all routes that are attached to it.
  zh: 用挂载到某个 Gateway 的所有路由，生成它的代理所用的路由表。
- en: A condition without its bookkeeping.
  zh: 不含时间等附加字段的 condition。
- en: Turns verdicts into conditions. A condition whose status is unchanged keeps its time.
  zh: 把结论转换成 condition。状态没有变化的 condition 保留原来的时间。
- en: Builds this controller's entry for one parent reference, with the conditions `Accepted` and `ResolvedRefs`. If nothing has changed, the result equals the entry that the route already has.
  zh: 为一个父引用生成本控制器的条目，包含 `Accepted` 和 `ResolvedRefs` 两个 condition。没有任何变化时，结果与路由已有的条目相等。
- en: Returns the entries that this controller should have in a route's `status.parents`.
  zh: 返回本控制器在路由的 `status.parents` 里应有的条目。
- en: Runs one round. It is called after every change, and again after a rejection.
  zh: 执行一轮同步。每次变化之后都会调用它，抛出错误之后也会再次调用。
- en: This first attempt works while nothing fails. Run the tests to see what it promises too early.
  zh: 这个初版在一切顺利时能用。运行测试，看看它过早地承诺了什么。
- en: Tells whether a request's path satisfies an `Exact` or a `PathPrefix` match.
  zh: 判断请求的路径是否满足 `Exact` 或 `PathPrefix` 匹配。
- en: "Compares two entries for `sort`: the result is negative if the proxy should try `a` first (apis/v1/httproute_types.go in the Gateway API, on `Hostnames` and `Matches`)."
  zh: 供 `sort` 比较两个表项：代理应当先尝试 `a` 时，结果为负（见 Gateway API 的 apis/v1/httproute_types.go 中的 `Hostnames` 和 `Matches`）。
- en: The contents of the controller's caches, for all namespaces.
  zh: 控制器缓存里的内容，包括所有命名空间。
- en: Only the Gateways whose class belongs to this controller.
  zh: 只包含 class 属于本控制器的 Gateway。
- en: One row of a proxy's table.
  zh: 代理路由表里的一行。
- en: The name of the listener that uses this row.
  zh: 使用这一行的监听器的名字。
- en: One of the route's hostnames, from `hostnamesOf`.
  zh: 路由的主机名之一，来自 `hostnamesOf`。
- en: The position of the match's rule in the route.
  zh: 匹配条件所属的规则在路由里的位置。
- en: The configuration of one Gateway's proxy. The first entry that fits a request wins.
  zh: 一个 Gateway 的代理配置。第一个符合请求的表项胜出。
- en: The result of one parent reference.
  zh: 一个父引用的处理结果。
- en: The listeners that serve the route. There are none unless the reason is `Accepted`.
  zh: 服务这条路由的监听器。原因不是 `Accepted` 时为空。
- en: A backend reference after it has been checked.
  zh: 检查过的后端引用。
- en: The proxy sends requests only to a backend with `ResolvedRefs`.
  zh: 代理只把请求发给原因为 `ResolvedRefs` 的后端。
- en: One end of a reference between two objects.
  zh: 两个对象之间引用关系的一端。
- en: The controller's two ways to change anything. Each call is a request that can fail.
  zh: 控制器改变外界的两种方式。每次调用都是一个可能失败的请求。
- en: Replaces the tables of all Gateways. It resolves when the proxy is using them.
  zh: 替换所有 Gateway 的路由表。代理开始使用新表之后才返回。
- en: Replaces a route's whole status. Rejects with a Conflict error if the route is outdated.
  zh: 替换路由的整个 status。传入的路由已过期时，抛出 Conflict 错误。
- en: This controller's name in GatewayClasses and in the status of routes.
  zh: 本控制器在 GatewayClass 和路由 status 里使用的名字。
- en: Returns `namespace/name`.
  zh: 返回 `namespace/name`。
- en: Returns a namespace's labels. A namespace that is missing from the cache has none.
  zh: 返回命名空间的标签。缓存里没有的命名空间视为没有标签。
- en: Returns a route's hostnames, or `["*"]` if it has none.
  zh: 返回路由的主机名；没有则返回 `["*"]`。
- en: Returns a listener's hostname, or `"*"` if it has none.
  zh: 返回监听器的主机名；没有则返回 `"*"`。
- en: Tells whether `pattern` includes every host that `other` stands for. `*.example.com` covers `a.b.example.com` and `*.b.example.com`, but not `example.com`. `*` covers everything.
  zh: 判断 `pattern` 是否包含 `other` 代表的所有主机。`*.example.com` 覆盖 `a.b.example.com` 和 `*.b.example.com`，但不覆盖 `example.com`。`*` 覆盖一切。
- en: Returns a rule's matches. A rule with an empty list matches every request.
  zh: 返回规则的匹配条件。列表为空的规则匹配所有请求。
- en: Tells whether a listener's protocol and `allowedRoutes.kinds` permit HTTPRoutes.
  zh: 判断监听器的协议和 `allowedRoutes.kinds` 是否允许 HTTPRoute。
- en: Names a feature that the route uses and our proxy lacks, if there is one.
  zh: 如果路由用到了我们的代理不支持的功能，返回它的名称。
- en: The permission comes first, so that a route's status reveals nothing about another namespace.
  zh: 先检查授权，路由的 status 才不会泄露别的命名空间的情况。
- en: An invalid backend stays. Without it, its requests would go to another backend or route.
  zh: 无效的后端也要保留，否则它的请求会落到别的后端或路由上。
- en: Program the proxy first. A status must not report a route that the proxy lacks, and a failed status write must not delay a revocation.
  zh: 先配置代理：status 不能报告代理里还没有的路由，写 status 失败也不能耽误授权的撤销。
- en: Compare only this controller's entries. Two controllers that compared whole lists would reorder each other's entries forever.
  zh: 只比较这个控制器自己的条目。两个控制器如果都比较整个列表，就会无休止地调换对方条目的顺序。
- en: The criteria in their order. The smaller value wins.
  zh: 按先后排列的各项标准，值小的胜出。
- en: The result for each number of checks that a listener passes.
  zh: 监听器通过的检查项数所对应的结果。
- en: Judges each listener by itself. The one that gets furthest decides the reason.
  zh: 逐个判断监听器，由走得最远的那个决定原因。
- en: Expands the target namespace's grants into single permissions, and looks for the one it needs.
  zh: 把目标命名空间的授权展开成一条条许可，再查找需要的那一条。
- en: Each check overrides the ones before it.
  zh: 后面的检查会覆盖前面的结果。
- en: Numbers the units of weight, and gives each backend a range of them, from the last one on.
  zh: 给每个权重单位编号，从最后一个后端开始，各分一段。
- en: Builds a sorted block for each listener. The proxy never compares entries of two listeners.
  zh: 为每个监听器生成一段排好序的表项。代理从不比较不同监听器的表项。
- en: Puts our entries into the places of our old ones, so an unchanged list stays exactly the same.
  zh: 把新条目放回我们旧条目的位置，这样没有变化的列表会保持原样。
- en: Sends all status writes at once, after the proxy has its tables.
  zh: 代理拿到路由表之后，同时发出所有 status 写入。
