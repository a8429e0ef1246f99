# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The nodes in the controller's cache, which may be stale.
  zh: 控制器缓存中的节点，可能已经过时。
- en: The node's Lease in the controller's cache.
  zh: 控制器缓存中该节点的 Lease。
- en: The conditions that only the kubelet reports.
  zh: 只有 kubelet 才能知道的 condition。
- en: The node lifecycle controller (pkg/controller/nodelifecycle). It runs your stages 3 to 5.
  zh: 节点生命周期控制器（pkg/controller/nodelifecycle），运行你在阶段 3 到 5 写的代码。
- en: Looks at every node once. A write that fails is left to a later round.
  zh: 把所有节点检查一遍。失败的写入留给之后的轮次处理。
- en: The planner sees the previous round's conditions, so a node gets its NoExecute taint at least one round after it is marked Unknown.
  zh: planner 看到的是上一轮的 condition，所以节点被标为 Unknown 之后，至少再过一轮才会加上 NoExecute 污点。
- en: Returns the node with the kubelet's conditions set to Unknown. Their `lastHeartbeatTime` stays the same, because this is not a heartbeat.
  zh: 返回把 kubelet 的各个 condition 设为 Unknown 之后的节点。这次写入不是心跳，所以它们的 `lastHeartbeatTime` 保持不变。
- en: Returns the node's new taints, or undefined if they are already correct. Taints that this controller does not manage are kept.
  zh: 节点的新污点列表；已经正确时返回 undefined。别人加的污点会保留。
- en: Measures the machine. It receives the stored Node, which may advertise extended resources.
  zh: 测量机器的状况。参数是存储的 Node，其中可能声明了扩展资源。
- en: The most attempts at one status report, if it conflicts with other writers.
  zh: 一次状态上报与其他写入方冲突时，最多尝试的次数。
- en: The part of a kubelet that reports on its node. It runs your stages 1 and 2.
  zh: kubelet 中负责上报节点情况的部分，运行你在阶段 1、2 写的代码。
- en: Sends the heartbeats of a registered node. Upstream has one loop for each of the two kinds.
  zh: 为已注册的节点发送心跳。上游为两种心跳各开了一个循环。
- en: Checks the status now. If that fails, the next heartbeat tries again.
  zh: 立即检查状态。如果失败，下一次心跳会重试。
- en: The defaults of Kubernetes 1.34. Durations are in ms, unless the name ends in "Seconds".
  zh: Kubernetes 1.34 的默认值。除了名字以“Seconds”结尾的，时长的单位都是毫秒。
- en: The pause between two heartbeats of a kubelet.
  zh: kubelet 两次心跳之间的间隔。
- en: The duration that a kubelet writes into its Lease.
  zh: kubelet 写在 Lease 里的有效期。
- en: A kubelet posts an unchanged status this often (`nodeStatusReportFrequency`).
  zh: 状态不变时，kubelet 上报的周期（`nodeStatusReportFrequency`）。
- en: The pause between two rounds of the controller (`--node-monitor-period`).
  zh: 控制器两轮之间的间隔（`--node-monitor-period`）。
- en: The longest silence that the controller accepts (`--node-monitor-grace-period`).
  zh: 控制器最多容许多久没有心跳（`--node-monitor-grace-period`）。
- en: The same for a node that has no Ready condition yet (`--node-startup-grace-period`).
  zh: 同上，用于还没有 Ready condition 的节点（`--node-startup-grace-period`）。
- en: The time between two NoExecute taints in a zone (`--node-eviction-rate=0.1`).
  zh: 同一可用区内两个 NoExecute 污点的间隔（`--node-eviction-rate=0.1`）。
- en: The same in a large, partially disrupted zone (`--secondary-node-eviction-rate=0.01`).
  zh: 同上，用于部分中断的大可用区（`--secondary-node-eviction-rate=0.01`）。
- en: The share of nodes that must be down for a partial disruption (`--unhealthy-zone-threshold`).
  zh: 故障节点达到这个比例才算部分中断（`--unhealthy-zone-threshold`）。
- en: A zone with more nodes than this is large (`--large-cluster-size-threshold`).
  zh: 节点数超过这个值就算大可用区（`--large-cluster-size-threshold`）。
- en: Decides which nodes lose their pods.
  zh: 决定驱逐哪些节点上的 Pod。
- en: The names of all nodes that should have a NoExecute taint after this round.
  zh: 这一轮之后应当带有 NoExecute 污点的所有节点的名字。
- en: Creates the Node object unless it exists, and keeps trying until that has worked.
  zh: Node 对象不存在就创建它，不成功就一直重试。
- en: The Lease through which one kubelet shows that it is alive.
  zh: kubelet 用来表明自己还活着的 Lease。
- en: Writes the current time into the Lease, and rejects if that fails.
  zh: 把当前时间写入 Lease，失败时抛出异常。
- en: Formats a time for a Lease, whose timestamps must have six decimals.
  zh: 把时间转成 Lease 使用的格式，它要求六位小数。
- en: Watches the heartbeats of one node. The controller creates it when it first sees the node.
  zh: 监听一个节点的心跳。控制器第一次看到该节点时创建它。
- en: Whether the node has shown no sign of life for longer than its grace period.
  zh: 节点没有心跳的时间是否已超过宽限期。
- en: The keys of the NoSchedule taints that the node's conditions call for.
  zh: 根据节点的 condition，应当加上的 NoSchedule 污点的 key。
- en: A client for the namespace `kube-node-lease`.
  zh: 命名空间 `kube-node-lease` 的客户端。
- en: A condition without its timestamps.
  zh: 不带时间戳的 condition。
- en: The part of a node's status that its kubelet measures.
  zh: 节点的 status 中由 kubelet 测量的部分。
- en: The key of the taint for a node whose Ready condition is False.
  zh: Ready 为 False 的节点所带污点的 key。
- en: The key of the taint for a node whose Ready condition is Unknown.
  zh: Ready 为 Unknown 的节点所带污点的 key。
- en: The keys of the taints for the conditions that report a problem when they are True.
  zh: 这些 condition 为 True 时表示有问题，表中是对应污点的 key。
- en: The node's Ready condition. A node that has never reported its status has none.
  zh: 节点的 Ready condition。从未上报过状态的节点没有它。
- en: Whether the node has the not-ready or the unreachable taint with the effect NoExecute.
  zh: 节点是否带有效果为 NoExecute 的 not-ready 或 unreachable 污点。
- en: The number of a zone's nodes whose Ready condition is True, and the number of the others.
  zh: 可用区中 Ready 为 True 的节点数，以及其余的节点数。
- en: Groups nodes by their region and zone labels. Nodes without these labels form one zone. A node with the label `node.kubernetes.io/exclude-disruption` is listed, but not counted.
  zh: 按地域和可用区标签给节点分组，没有这些标签的节点算作同一个可用区。带有 `node.kubernetes.io/exclude-disruption` 标签的节点会列出，但不计数。
- en: The status that results from writing a measurement over the stored one at the time `now`.
  zh: 在 `now` 时刻把测量结果写到存储的 status 上，返回得到的 status。
- en: Keeps the status of one Node object up to date, with as few writes as possible.
  zh: 用尽量少的写入，让一个 Node 对象的 status 保持最新。
- en: Posts the status if the stored one is wrong or a report is due, and rejects if that fails.
  zh: 存储的状态不对或到了该上报的时候，就上报状态，失败时抛出异常。
- en: Classifies a zone by how many of its nodes are down.
  zh: 按故障节点的多少判断可用区的状态。
- en: The least time between two new NoExecute taints in the zone. Infinity means that it gets none.
  zh: 该可用区两次新增 NoExecute 污点的最短间隔。Infinity 表示不再新增。
- en: Upstream's registerWithAPIServer doubles this pause each time, up to 7 s.
  zh: 上游的 registerWithAPIServer 每次把间隔翻倍，最长 7 秒。
- en: The result of the last write, which saves a read before the next one.
  zh: 上一次写入的结果。有了它，下一次写入前就不必先读取。
- en: If the write fails, the stored version is unknown, so the next call must read it.
  zh: 写入一旦失败，就不知道存储的是哪个版本，下一次调用必须重新读取。
- en: Like upstream's tryUpdateNodeStatus, the routine check reads from a cache.
  zh: 与上游的 tryUpdateNodeStatus 一样，例行检查读的是缓存。
- en: The time of the last heartbeat on the controller's clock (upstream's `probeTimestamp`).
  zh: 按控制器的时钟，最近一次心跳的时间（上游的 `probeTimestamp`）。
- en: These timestamps all have the same format, so comparing them as strings compares the times.
  zh: 这些时间戳的格式相同，按字符串比较就是按时间比较。
- en: A zone's rate limiter, which is a token bucket that holds one token.
  zh: 可用区的限速器，即容量为一的令牌桶。
- en: The time from which the token is available.
  zh: 从这个时刻起可以拿到令牌。
- en: Upstream's handleDisruption calls this "master disruption mode".
  zh: 上游的 handleDisruption 把这种情况称为“master disruption mode”。
- en: As in upstream's SwapLimiter, a zone that is waiting starts over when its interval changes.
  zh: 与上游的 SwapLimiter 一样，间隔变化时，正在等待的可用区重新计时。
- en: Backs off like upstream, so that a thousand waiting kubelets don't flood a starting server.
  zh: 像上游那样退避，免得上千个等待中的 kubelet 压垮刚启动的服务端。
- en: Always tries its copy of the Lease first, and reads only when the server says that it is stale.
  zh: 总是先用手里的 Lease 副本去写，服务端说它过时了才重新读取。
- en: Builds the new status each time, and compares it with the stored one without the timestamps.
  zh: 每次都构造出新的 status，去掉时间戳后与存储的比较。
- en: "Treats both timestamps as opaque values: one that differs from the last is a heartbeat."
  zh: 不关心两个时间戳的含义：只要和上一次不同，就是一次心跳。
- en: Has no rate limiter. It remembers each zone's last taint, and applies the current interval.
  zh: 不用限速器，只记下每个可用区上次打污点的时间，再按当前的间隔判断。
