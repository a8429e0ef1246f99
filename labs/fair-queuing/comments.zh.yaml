# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Given. Combines your code into a flow controller, which classifies requests, queues them, and lets priority levels borrow seats (util/flowcontrol/apf_controller.go).
  zh: 已给出。把你写的各部分组合成流控器：给请求分类、排队，并在优先级之间借用席位（util/flowcontrol/apf_controller.go）。
- en: How often seats are redistributed among levels, in ms.
  zh: 每隔多久重新分配一次席位，单位 ms。
- en: The sum of `--max-requests-inflight` and `--max-mutating-requests-inflight`.
  zh: "`--max-requests-inflight` 与 `--max-mutating-requests-inflight` 之和。"
- en: The server's total number of seats. Defaults to 600.
  zh: 整个服务器的席位数，默认 600。
- en: Estimates how many seats a request needs. If omitted, every request takes one seat. `maxSeats` is the level's per-request limit, or 0 if it has none.
  zh: 估计一个请求需要几个席位；不提供时每个请求占一个。`maxSeats` 是该级别对单个请求的上限，没有上限时为 0。
- en: A priority level and its runtime state.
  zh: 一个优先级及其运行时状态。
- en: The schema, priority level and flow that a request is assigned to.
  zh: 请求所属的 FlowSchema、优先级和流。
- en: The schema's name and the flow distinguisher, such as `service-accounts/alice`.
  zh: FlowSchema 的名字加上流的区分值，例如 `service-accounts/alice`。
- en: Starts with a new cluster's default configuration.
  zh: 以新集群的默认配置开始。
- en: Applies a new configuration. Invalid objects are ignored, and the mandatory ones are always present. If a level is removed, the requests already in it still run to completion.
  zh: 应用新的配置。无效的对象会被忽略，必需的对象总是存在。级别被删除后，其中已有的请求仍会处理完。
- en: Starts redistributing seats periodically. Returns a function that stops it.
  zh: 开始定期重新分配席位。返回用来停止的函数。
- en: Executes a request once its level has seats for it, or rejects it.
  zh: 等请求的级别有席位时执行它，或者拒绝它。
- en: Redistributes the seats based on each level's demand since the last call (updateBorrowingLocked).
  zh: 按各级别上次划分以来的需求，重新划分席位（updateBorrowingLocked）。
- en: Exempt requests run whether or not seats are available.
  zh: exempt 级别的请求不管有没有席位都会执行。
- en: A request may take at most 15% of its level's seats, and never so many that the queues in one hand cannot all be served at once.
  zh: 单个请求最多占所属级别 15% 的席位，同时要保证一个流的所有队列能同时得到服务。
- en: A 64-bit hash (FNV-1a). Kubernetes uses the first bytes of a SHA-256 hash.
  zh: 64 位哈希（FNV-1a）。Kubernetes 取的是 SHA-256 的前几个字节。
- en: Given. Estimates how many seats a request needs (util/flowcontrol/request).
  zh: 已给出。估计一个请求需要几个席位（util/flowcontrol/request）。
- en: The number of objects of a resource, and their average size in bytes.
  zh: 一种资源的对象个数和平均大小（字节）。
- en: The estimator's data sources.
  zh: 估计时查询的数据来源。
- en: Returns `stale` if the statistics are out of date, or undefined for an unknown resource.
  zh: 统计数据过期时返回 `stale`；资源未知时返回 undefined。
- en: Returns the number of watches that this request's change would notify.
  zh: 有多少个 watch 会收到这个请求带来的变化。
- en: Whether the watch cache can serve lists of the latest state. This requires etcd's progress notifications.
  zh: watch 缓存能否响应要求最新状态的 list。这需要 etcd 支持进度通知。
- en: The maximum memory used by a list from the watch cache, which is streamed in chunks.
  zh: 由 watch 缓存响应的 list 最多占这么多内存，因为结果是分批发送的。
- en: The largest object that etcd accepts.
  zh: etcd 能接受的最大对象。
- en: How long it takes, in ms, to notify the number of watchers that one seat can handle.
  zh: 通知一个席位所能承担的那些 watcher 需要多久，单位 ms。
- en: "@param maxSeats the most seats that one request may take in this level, or 0 for no limit"
  zh: "@param maxSeats 这个级别的一个请求最多占几个席位；没有规定时为 0"
- en: A write takes one seat. Notifying many watchers takes more seats after the response.
  zh: 写请求占一个席位。如果 watcher 很多，响应之后通知它们要占更多。
- en: Creating a token changes no object, so no watcher is notified.
  zh: 创建令牌不会改变任何对象，所以不需要通知 watcher。
- en: With fewer seats, the same work takes longer.
  zh: 同样的工作，席位少就要做得更久。
- en: One seat per 100 kB of objects held in memory.
  zh: 对象在内存中每占 100 kB，算一个席位。
- en: This watch sends only new changes, with no initial objects.
  zh: 这样的 watch 从新的变化开始，不会先发送全部对象。
- en: An unknown resource may be served by another server, which leaves little work for this one.
  zh: 这种资源可能由别的服务器提供，本服务器要做的事很少。
- en: Pages are read from etcd until enough objects match.
  zh: 会从 etcd 一页页地读，直到找够匹配的对象。
- en: Whether a list is served from the watch cache (storage/cacher/delegator).
  zh: 一个 list 是否由 watch 缓存响应（storage/cacher/delegator）。
- en: Given. The default priority levels and FlowSchemas of a new cluster (pkg/apis/flowcontrol/bootstrap/default.go).
  zh: 已给出。新集群自带的优先级和 FlowSchema（pkg/apis/flowcontrol/bootstrap/default.go）。
- en: These two levels always exist, even if someone deletes them.
  zh: 这两个级别始终存在，即使被人删除也一样。
- en: The range in which a level's concurrency limit can vary.
  zh: 一个级别的席位上限可以在什么范围内变动。
- en: The level's own seats, before any lending or borrowing.
  zh: 级别自有的席位数，不计借入和借出。
- en: The seats it keeps after lending as many as allowed.
  zh: 把能借出的都借出后，还剩多少。
- en: The seats it has after borrowing as many as allowed.
  zh: 把能借入的都借入后，共有多少。
- en: The seats that a level's running and waiting requests needed over the last 10 s.
  zh: 过去 10 秒内，这个级别的请求要用多少席位，等待中的也算。
- en: The highest demand at any one time.
  zh: 需求的瞬时峰值。
- en: A moving average that decays slowly after a busy period.
  zh: 平滑后的平均值，高峰过后缓慢下降。
- en: The number of seats a level asks for, and the bounds on what it can get.
  zh: 划分席位时，一个级别想要多少，以及所得的下限和上限。
- en: Stage 6. Returns each level's limits, in the same order as `levels`.
  zh: 阶段 6：各级别的席位范围，顺序与 `levels` 相同。
- en: Stage 6. Returns a level's claim on seats for the next 10 s.
  zh: 阶段 6：一个级别在接下来的 10 秒想要多少席位。
- en: Stage 6. Divides `total` seats among the claims. Returns undefined if their bounds make that impossible.
  zh: 阶段 6：按各级别的申请分配 `total` 个席位。在上下限之内无法分配时，返回 undefined。
- en: Stage 1. Whether any of the schema's rules matches the request.
  zh: 阶段 1：schema 中是否有规则与这个请求相符。
- en: Stage 1. Returns the FlowSchema that applies to the request, or undefined if none matches.
  zh: 阶段 1：返回适用于该请求的 FlowSchema；没有匹配的就返回 undefined。
- en: Stage 1. Returns the string that distinguishes this request's flow from other flows in the same schema.
  zh: 阶段 1：返回流的标识，用来区分同一个 schema 里不同的流。
- en: Given. Works out when rejected clients should retry (util/flowcontrol/dropped_requests_tracker.go).
  zh: 已给出。计算被拒绝的客户端应在多久后重试（util/flowcontrol/dropped_requests_tracker.go）。
- en: How many seconds a client should wait before retrying.
  zh: 客户端应等待几秒再重试。
- en: When `retryAfter` was last increased, in seconds.
  zh: 上次增大 `retryAfter` 的时间，单位是秒。
- en: The number of rejections in each second, keyed by the time in seconds.
  zh: 每秒拒绝的请求数，以时间（秒）为键。
- en: The more requests a level rejects, the longer its clients are told to wait.
  zh: 一个级别拒绝的请求越多，要求客户端等待的时间就越长。
- en: Records a rejection, and returns the value for the `Retry-After` header, in seconds.
  zh: 记录一次拒绝，返回 `Retry-After` 响应头的秒数。
- en: The first rejection in each second adjusts the delay based on earlier ones.
  zh: 每秒的第一次拒绝会根据之前的记录调整等待时间。
- en: Doubles the delay after many rejections, and reduces it by one second after few.
  zh: 拒绝得多，等待时间就翻倍；拒绝得少，就减一秒。
- en: Given. The request data that the queues work with.
  zh: 已给出。排队时用到的请求信息。
- en: An estimate of the server capacity that a request needs.
  zh: 一个请求要占用服务器多少资源。
- en: Seats needed while the request executes. A small request needs one.
  zh: 执行期间占用的席位。小请求占一个。
- en: Seats needed for work after the response, such as notifying watchers of a change.
  zh: 响应之后的工作占用的席位，例如把变化通知给所有 watcher。
- en: How long that work continues after the response, in ms.
  zh: 响应之后的工作持续多久，单位 ms。
- en: The request's flow, such as `service-accounts/alice`. Requests in the same flow share queues.
  zh: 请求所属的流，例如 `service-accounts/alice`。同一个流的请求共用队列。
- en: The same flow always has the same 64-bit hash.
  zh: 同一个流的 64 位哈希总是相同。
- en: How long the request may wait for seats, in ms.
  zh: 最多可以等席位多久，单位 ms。
- en: The request was either executed or rejected for one of three reasons.
  zh: 请求已执行，或者因三种原因之一被拒绝。
- en: The number of queues. With 0, a request either gets seats immediately or is rejected.
  zh: 队列数。为 0 时请求不排队：要么立即得到席位，要么被拒绝。
- en: How many of the queues each flow may use.
  zh: 每个流可以使用其中几个队列。
- en: The maximum number of requests waiting in one queue.
  zh: 一个队列里最多有几个请求等待。
- en: Returns the number of seats that a request holds from start to finish.
  zh: 一个请求从开始到结束占用的席位数。
- en: Returns a slight overestimate of the hash bits needed to deal a hand (RequiredEntropyBits).
  zh: 返回给一个流分配队列需要用掉的哈希位数，估计值略偏大（RequiredEntropyBits）。
- en: Whether hands of this size can be dealt evenly from this many queues. If that takes more than 60 of the hash's 64 bits, some hands become less likely than others.
  zh: 能否从这么多队列中均匀地选出 `handSize` 个。64 位哈希如果要用掉 60 位以上，各种组合出现的概率就不均等。
- en: Stage 7. Admits each request once its priority level has seats for it. A request that gets none within `waitLimit` ms gets a 429.
  zh: 阶段 7：请求所属的优先级有空闲席位时才放行。`waitLimit` 毫秒内没有等到，就返回 429。
- en: A request that is waiting for seats. Add any fields you need.
  zh: 正在等待席位的请求。可以按需添加字段。
- en: Wakes the waiting `handle` call once the request has its seats.
  zh: 请求拿到席位后，用它唤醒正在等待的 `handle`。
- en: Add any fields you need.
  zh: 可以按需添加字段。
- en: Ordered oldest first.
  zh: 等得最久的排在最前面。
- en: Stages 3 to 5. The seats of one priority level, and the queues in which requests wait for them.
  zh: 阶段 3 到 5：一个优先级的席位，以及请求等待席位的队列。
- en: The trace viewer draws these queues when a test fails.
  zh: 测试失败时，轨迹图会画出这些队列。
- en: The current number of seats.
  zh: 共有多少个席位。
- en: Calls `execute` as soon as the request gets its seats, and resolves to the outcome.
  zh: 请求一拿到席位就调用 `execute`，最后返回处理结果。
- en: Changes the number of seats.
  zh: 修改席位数。
- en: Given. Measures a level's demand for seats (fairqueuing/integrator.go, seatDemandStats).
  zh: 已给出。测量一个级别对席位的需求（fairqueuing/integrator.go、seatDemandStats）。
- en: The fraction of the old average that remains after one period. It halves every five minutes.
  zh: 每过一个周期，旧平均值保留的比例，相当于每五分钟减半。
- en: The time integrals of the seat count and of its square since `#start`.
  zh: 从 `#start` 开始，席位数及其平方对时间的积分。
- en: Adds to the current demand. A negative number reduces it.
  zh: 增加当前的席位需求；负数表示减少。
- en: Ends a period. Returns its peak demand, and an average that rises immediately but decays slowly.
  zh: 结束一个周期，返回同一时刻申请席位的最大值，以及一个上升快、下降慢的平均值。
- en: "Stage 2. Returns the queues that a flow may use: `handSize` distinct numbers from 0 to `queues` - 1. The same hash always gets the same hand."
  zh: 阶段 2：一个流可以使用的队列，即从 0 到 `queues` - 1 中取 `handSize` 个不同的数。哈希相同，结果总是相同。
- en: Whether a schema's rules describe this request (util/flowcontrol/rule.go).
  zh: FlowSchema 的规则是否匹配这个请求（util/flowcontrol/rule.go）。
- en: Returns the matching FlowSchema with the lowest `matchingPrecedence`. A tie goes to the first by name.
  zh: 返回适用于这个请求的 FlowSchema：在匹配的里面取 precedence 最小的，相同则取名字靠前的。
- en: Returns the user name or namespace that separates this request's flow from the schema's other flows (computeFlowDistinguisher).
  zh: 返回用来区分这个请求的流和同一 FlowSchema 下其他流的值（computeFlowDistinguisher）。
- en: '`["*"]` stands for every value.'
  zh: '`["*"]` 表示任意值。'
- en: Chooses a flow's queues, like dealing a hand from a deck of cards (util/shufflesharding). Each step divides the hash by the number of cards left, and the remainder picks one. So every hand is equally likely, and the same hash always gets the same hand.
  zh: 像发牌一样给一个流选出一手队列（util/shufflesharding）。每一步用哈希值除以剩余的牌数，按余数挑出一张。这样每种组合的概率都相同，而且同一个哈希值总是得到同一手。
- en: How long a request is expected to take, in ms. When it ends, its queue's `nextDispatchR` is corrected with the actual time.
  zh: 一个请求的预计耗时，单位毫秒。请求结束后再按实际耗时修正。
- en: The value of the progress meter R (see `#currentR`) when the request arrived.
  zh: 请求到达时进度计 R（见 `#currentR`）的值。
- en: A queue, with its waiting requests and the seats that its other requests hold.
  zh: 一个队列，以及它的请求占用了多少服务端资源。
- en: The value of the progress meter R at which this queue's next request is due.
  zh: 轮到这个队列的下一个请求时，R 应该是多少。
- en: The seats of one priority level, and the queues in which requests wait for them (fairqueuing/queueset/queueset.go). It omits metrics and changes to the number of queues. It also never winds R back, because a floating-point number does not overflow here.
  zh: 一个优先级的席位，以及请求等待席位的那些队列（fairqueuing/queueset/queueset.go）。没有实现指标、队列数量的调整和 R 的回绕，因为双精度浮点数不会溢出。
- en: Seats that requests occupy.
  zh: 请求正占用的席位数。
- en: The queues that have waiting or executing requests.
  zh: 有请求在等待或正在执行的队列。
- en: "The progress meter R: the work, in seat-milliseconds, that a queue would have been entitled to if it had been active since the start."
  zh: 进度计 R：一个从开始就一直活跃的队列，到现在应得的工作量，单位是“席位·毫秒”。
- en: The index of the queue that was served last. The next search starts after it (round robin).
  zh: 上一次被服务的队列。下一次从它后面那个队列开始查找。
- en: Executes a request as soon as there are seats for it, or rejects it. An exception from `execute` is rethrown.
  zh: 一有席位就执行请求，否则拒绝它。`execute` 抛出的错误会原样传出。
- en: Returns the queue in the flow's hand that has the least work waiting. The search's starting point rotates, so that ties do not always go to the same queue.
  zh: 在这个流的一手队列里，选出等待工作量最少的。查找的起点每次都不同，以免偏向某个队列。
- en: Resolves to true when the request has its seats, and to false when it has waited too long.
  zh: 请求得到席位时返回 true，等待超时则返回 false。
- en: A queue that was idle starts at the current R, with no credit or debt from the past.
  zh: 此前空闲的队列从当前的 R 开始，既没有积攒的额度，也没有欠账。
- en: Dispatches requests until the next one does not fit. Smaller requests may not overtake that one.
  zh: 只要轮到的请求有足够的席位，就继续分配。任何请求都不能插到它前面。
- en: Returns the index of the queue whose first request would finish first if every active queue had an equal share of the seats.
  zh: 假设每个队列都独占相同份额的服务端，返回队首请求最先完成的那个队列。
- en: The response is ready, but the request keeps its seats during the remaining work, such as notifying watchers.
  zh: 响应已经就绪，但在完成剩余工作（比如通知 watcher）之前，请求仍然占着席位。
- en: A request that needs more seats than the limit runs only when no other request is executing.
  zh: 需要的席位比总数还多的请求，要单独执行。
- en: Advances R by the seat-milliseconds since the last call, divided by the number of active queues. Call it before every change of state.
  zh: 推进 R：用上次以来投入工作的席位，除以需要席位的队列数。每次状态变化之前都要调用。
- en: Makes sure that no request is due before it arrived, so that a queue cannot save its unused share for later (boundNextDispatchLocked).
  zh: 没用完份额的队列不能把剩余的攒到以后：请求的调度时刻不能早于它到达的时刻（boundNextDispatchLocked）。
- en: Returns a request's estimated work, in seat-milliseconds.
  zh: 返回一个请求的预计工作量，单位是“席位·毫秒”。
- en: How many seats a level's requests asked for in the last period, whether they got them or had to wait.
  zh: 上一个周期里，一个优先级的请求需要多少席位，包括已得到的和还在等待的。
- en: Divides the server's seats by shares (finishQueueSetReconfigsLocked of apf_controller.go). All numbers are rounded as upstream rounds them.
  zh: 按份额划分服务端的席位（apf_controller.go 的 finishQueueSetReconfigsLocked）。所有数字的取整方式都和上游一致。
- en: Returns a level's claim on the seats. The level gets the seats that it needed, up to its nominal limit, before other levels may borrow any (updateBorrowingLocked).
  zh: 一个优先级先拿回自己需要的席位（最多到自己的名义份额），别的优先级才能借用（updateBorrowingLocked）。
- en: Divides `total` seats in proportion to the targets. Every claim gets the same multiple of its target, limited to its bounds (conc_alloc.go). Returns undefined if the bounds do not allow this total.
  zh: 在上下限之内，按目标值的比例分配席位：每一方得到的都是其目标值的同一个倍数，除非碰到上下限（conc_alloc.go）。上下限凑不出这个总数时返回 undefined。
- en: An edge is a proportion at which a claim reaches one of its bounds. Between two edges, the sum of the seats grows linearly, so the right proportion can be interpolated.
  zh: 转折点是某一方恰好碰到上限或下限时的倍数。在相邻两个转折点之间，席位总数线性增长，所以可以用插值求出所需的倍数。
- en: Raises a target of 0 to a small positive number, as Kubernetes does, so that spare seats are assigned even if no level needs them.
  zh: 和上游一样，没有需求的优先级也按一个很小的值计算，这样没人要的席位也有去处。
- en: How long a request may wait in a queue, in ms. It is a quarter of the request timeout, so the client gets a response before it gives up.
  zh: 请求最多可以排队多久，单位毫秒。它是请求总时限的四分之一，这样客户端收到响应时还没有放弃等待。
- en: Admits each request when its priority level has seats for it (server/filters/priority-and-fairness.go). The response headers identify the schema and the level by UID, because the names that an administrator chose may be sensitive.
  zh: 请求所属的优先级有空位时才放行（server/filters/priority-and-fairness.go）。响应里用 UID 标识 FlowSchema 和优先级，以免泄露管理员起的名字。
- en: A watch needs seats only until it has started. Other long-running requests, such as exec, need none.
  zh: watch 只在建立阶段需要席位，exec 之类的请求完全不需要。
- en: The response is plain text, so that an overloaded server spends no time on encoding an object.
  zh: 使用纯文本，因为满载的服务端没有余力去编码一个对象。
- en: Stage 1. Whether one of the schema's rules describes this request.
  zh: 阶段 1。FlowSchema 里是否有规则匹配这个请求。
- en: Stage 1. Returns the schema that applies to this request, or undefined if none matches.
  zh: 阶段 1。返回适用于这个请求的 FlowSchema，都不匹配则返回 undefined。
- en: Stage 1. Returns the value that separates this request's flow from its schema's other flows.
  zh: 阶段 1。返回用来区分这个请求的流和同一 FlowSchema 下其他流的值。
- en: "Stage 2. The queues that a flow may use: `handSize` different numbers from 0 to `queues` - 1. The same hash always gets the same hand."
  zh: 阶段 2。一个流可以使用的队列：从 0 到 `queues` - 1 之间 `handSize` 个不同的数。同一个哈希值总是得到同一手。
- en: A request that has no seats yet.
  zh: 还没有得到席位的请求。
- en: Tells the waiting call of `handle` that the request has its seats.
  zh: 通知正在等待的 `handle` 调用：请求已经得到席位。
- en: One queue, and the share of the server that it has used.
  zh: 一个队列，以及它已经用掉的服务端份额。
- en: The oldest request comes first.
  zh: 最早的请求排在最前面。
- en: The picture beside a failed test shows these queues.
  zh: 测试失败时，旁边的图会画出这些队列。
- en: The number of seats.
  zh: 席位的数量。
- en: Calls `execute` as soon as there are seats for the request, and returns the outcome.
  zh: 请求一有席位就调用 `execute`，并返回处理结果。
- en: Changes the number of seats, and dispatches the requests that now fit.
  zh: 修改席位数量，并调度现在放得下的请求。
- en: How long a request is assumed to take, in ms.
  zh: 假定的单个请求耗时，单位毫秒。
- en: How many seats a level's requests asked for in the last 10 s, whether they got them or had to wait.
  zh: 过去 10 秒里，一个优先级的请求需要多少席位，包括已得到的和还在等待的。
- en: Stage 6. The limits of each level, in the order of `levels`.
  zh: 阶段 6。每个优先级的限额，顺序与 `levels` 一致。
- en: Stage 6. Returns a level's claim for the next 10 s.
  zh: 阶段 6。返回一个优先级在接下来 10 秒的席位需求。
- en: Stage 6. Divides `total` seats by bisection. Returns undefined if the bounds do not allow it.
  zh: 阶段 6。用二分法分配 `total` 个席位。上下限不允许时返回 undefined。
- en: Stage 7. Lets each request in when its priority level has room for it. Those that find none within `waitLimit` ms get a 429.
  zh: 阶段 7。请求所属的优先级有空位时才放行。在 `waitLimit` 毫秒内等不到空位的请求会收到 429。
