# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 4. Returns the rules for every address at which this node serves a Service port. Build the keys with `addressKey`.
  zh: 阶段 4：返回本节点为该 Service 端口提供服务的所有地址，以及各地址的规则。键用 `addressKey` 生成。
- en: Given. Whether the settings of kube-proxy allow node ports on this node address.
  zh: 已给出。判断 kube-proxy 的设置是否允许在这个节点地址上开放节点端口。
- en: Given. Prepends a rule that drops packets from outside `loadBalancerSourceRanges`. The last argument is the node's addresses in the Service's IP family.
  zh: 已给出。在最前面加一条规则，丢弃来自 `loadBalancerSourceRanges` 之外的包。最后一个参数是与 Service 同一地址族的节点地址。
- en: If the node itself holds a load balancer IP, its packets to that IP also have it as their source.
  zh: 如果负载均衡器 IP 就配在本节点上，节点发往该 IP 的数据包的源地址也是它。
- en: Stage 2. Chooses an endpoint for each new connection.
  zh: 阶段 2：为每个新连接选择端点。
- en: Picks one of `endpoints`, the endpoints that this connection may use. The list is never empty.
  zh: 从该连接可用的端点 `endpoints` 中选出一个。这个列表不会为空。
- en: Stage 1. Returns the endpoints that may get new connections.
  zh: 阶段 1：返回可以接收新连接的端点。
- en: Stage 1. Returns the endpoints for traffic that must stay on this node.
  zh: 阶段 1：流量必须留在本节点时，返回应使用的端点。
- en: Given. Returns the endpoints for traffic that may go to any node. Topology hints narrow them to the nearby ones, and node hints take precedence over zone hints.
  zh: 已给出。返回可发往任意节点的流量所用的端点。拓扑提示会把范围缩小到就近的端点，节点提示优先于可用区提示。
- en: Given. Returns the endpoints whose hints name this node or zone. Returns undefined if an endpoint is not ready or has no hint, or if the hints would leave this node without an endpoint.
  zh: 已给出。返回提示指向本节点或本可用区的端点。如果有端点未就绪或没有提示，或者按提示本节点将无端点可用，就返回 undefined。
- en: "A model of netfilter, the part of the kernel that rewrites packets. kube-proxy never handles packets itself: it writes rules, and the kernel applies them. Given."
  zh: 模拟 netfilter，即内核中负责改写数据包的部分。kube-proxy 自己不处理数据包，它只写规则，由内核执行。本文件已给出。
- en: A rule for the first packet of a connection. The first matching rule wins.
  zh: 处理连接首包的规则。第一条匹配的规则生效。
- en: Matches source addresses in any of these ranges. If omitted, matches any source.
  zh: 源地址在任一网段内时匹配。省略时匹配所有源地址。
- en: Matches source addresses in none of these ranges.
  zh: 源地址不在其中任何网段内时匹配。
- en: "- `forward`: send the packet to one of the endpoints in `to`"
  zh: "- `forward`：转发到 `to` 中的一个端点"
- en: "- `reject`: refuse the connection, so the client gets an error immediately"
  zh: "- `reject`：拒绝连接，客户端立即收到错误"
- en: "- `drop`: discard the packet silently, so the client times out"
  zh: "- `drop`：静默丢弃，客户端只能等到超时"
- en: "- `accept`: deliver the packet to the node itself"
  zh: "- `accept`：交给节点自己处理"
- en: Replaces the source address with the node's, so that the reply comes back through this node.
  zh: 把源地址替换成节点的地址，使响应经过本节点返回。
- en: The rules for one address, and the Service port that the address belongs to.
  zh: 一个地址的规则，以及它所属的 Service 端口。
- en: A connection that the kernel tracks. All its packets go where the first one went, even if the rules change.
  zh: 内核跟踪的一条连接。即使规则变了，后续的包也沿用首包的去向。
- en: The original destination, such as `UDP 10.96.0.10:53`.
  zh: 原始目的地址，例如 `UDP 10.96.0.10:53`。
- en: The index of the matching rule in the chain, or -1 if none matched.
  zh: 匹配的规则在链中的下标；没有匹配时为 -1。
- en: The interface through which kube-proxy programs the kernel.
  zh: kube-proxy 操作内核的接口。
- en: Replaces the rules for an address.
  zh: 写入一个地址的规则，替换原有的规则。
- en: Deletes a flow, so that its next packet is matched against the rules again.
  zh: 删除连接记录，它的下一个包会重新匹配规则。
- en: Builds a key such as `TCP 10.96.0.25:80`.
  zh: 生成形如 `TCP 10.96.0.25:80` 的键。
- en: Whether an IP address is in any of these ranges. A range without a prefix length, such as `192.168.0.1`, is a single address.
  zh: 判断 IP 地址是否在任一网段内。不带前缀长度的写法（如 `192.168.0.1`）表示单个地址。
- en: Returns the index of the first rule that matches a packet, or -1 if none does.
  zh: 返回第一条匹配该包的规则的下标；都不匹配时返回 -1。
- en: A pod can reach itself through its Service (hairpin traffic). Such packets are always masqueraded, or the pod would reply directly to itself.
  zh: Pod 可能通过 Service 访问到自己（hairpin 流量）。这种包一律做地址伪装，否则 Pod 会把响应直接发给自己。
- en: Picks an endpoint for a new connection. Your Balancer implements this.
  zh: 为新连接选择端点，由你的 Balancer 实现。
- en: Whether a packet belongs to a connection that is already tracked.
  zh: 判断一个包是否属于已跟踪的连接。
- en: Stage 3. Returns the rules for packets sent to the cluster IP.
  zh: 阶段 3：返回集群 IP 使用的规则。
- en: Stage 3. Returns the rules for packets sent to a node port, an external IP or a load balancer IP.
  zh: 阶段 3：返回节点端口、外部 IP 和负载均衡器 IP 使用的规则。
- en: The label that names an EndpointSlice's Service.
  zh: 这个标签记录 EndpointSlice 所属的 Service。
- en: Keeps the kernel's rules in sync with Services and EndpointSlices. Objects are identified by keys of the form `namespace/name`.
  zh: 让内核里的规则与 Service 和 EndpointSlice 保持同步。对象用 `namespace/name` 形式的 key 标识。
- en: The keys of each Service's slices.
  zh: 每个 Service 的 EndpointSlice 的 key。
- en: The keys of the Services that have changed, or whose slices have. Only your code empties it.
  zh: 自身或其 EndpointSlice 有变化的 Service 的键。只有你的代码会清空它。
- en: "For your code: the chains that it last wrote for each Service, by address."
  zh: 供你的代码使用：上次为每个 Service 写入的规则，以地址为键。
- en: Stage 5. Brings the kernel's rules up to date. In stage 6 it writes only what has changed, and in stage 7 it deletes stale UDP flows.
  zh: 阶段 5：把内核中的规则更新到最新。阶段 6 只写入有变化的部分，阶段 7 还要删除失效的 UDP 连接。
- en: Given. Called when a Service is created or changed, or with `undefined` when it is deleted.
  zh: 已给出。Service 创建或修改时调用；删除时传入 `undefined`。
- en: Given. Called when an EndpointSlice is created or changed, or with `undefined` when it is deleted.
  zh: 已给出。EndpointSlice 创建或修改时调用；删除时传入 `undefined`。
- en: Given. Returns the endpoints of one port of a Service, from all its slices.
  zh: 已给出。从 Service 的所有 EndpointSlice 中取出某个端口的端点。
- en: kube-proxy's view of Services, EndpointSlices and its own node. Given.
  zh: kube-proxy 掌握的 Service、EndpointSlice 和本节点的信息。本文件已给出。
- en: One port of one pod behind a Service.
  zh: Service 背后某个 Pod 的某个端口。
- en: True if the endpoint is serving and not terminating.
  zh: 端点能提供服务且不在终止中时为 true。
- en: True if the pod passes its readiness probe.
  zh: Pod 的就绪探针通过时为 true。
- en: True if the pod runs on this node.
  zh: Pod 在本节点上运行时为 true。
- en: "Topology hints: the nodes and zones that should use this endpoint. Empty if there are no hints."
  zh: 拓扑提示：哪些节点和可用区应使用该端点。没有提示时为空。
- en: One port of a Service.
  zh: Service 的一个端口。
- en: For example `default/web:http`.
  zh: 例如 `default/web:http`。
- en: 0 if the port has no node port. The same goes for `healthCheckNodePort`.
  zh: 没有节点端口时为 0。`healthCheckNodePort` 同理。
- en: The client ranges that may use the load balancer IPs. If empty, any client may.
  zh: 允许访问负载均衡器 IP 的客户端网段。为空表示不限制。
- en: The session affinity timeout, in ms. 0 means no affinity.
  zh: 会话保持的超时时间，单位毫秒。0 表示不启用。
- en: The node that kube-proxy runs on, and kube-proxy's settings.
  zh: kube-proxy 所在的节点，以及 kube-proxy 的配置。
- en: The node's IP addresses, including loopback. The primary address comes first.
  zh: 节点自己的地址，主地址在最前，包括回环地址。
- en: The cluster's pod IP ranges. Empty if they are not known.
  zh: 集群的 Pod 网段。未知时为空。
- en: Whether to masquerade all traffic to cluster IPs.
  zh: 是否对发往集群 IP 的所有流量做地址伪装。
- en: Node ports are served only on node addresses in these ranges. If empty, they are served on all.
  zh: 只在这些网段内的节点地址上开放节点端口。为空表示所有节点地址。
- en: Whether node ports are served on 127.0.0.1.
  zh: 节点端口是否在 127.0.0.1 上提供服务。
- en: Returns a Service's ports, with one entry for each IP family. Returns an empty list if the Service has no cluster IP.
  zh: 返回 Service 的端口，每个地址族各一份。Service 没有集群 IP 时返回空列表。
- en: Returns the endpoints of a Service port from all of the Service's slices, sorted by address.
  zh: 从 Service 的所有 EndpointSlice 中取出某个端口的端点，按地址排序后返回。
- en: While an endpoint moves from one slice to another, it may be in both.
  zh: 端点从一个 EndpointSlice 移到另一个时，可能同时出现在两者中。
- en: Selects the endpoints of a Service that get traffic (pkg/proxy/topology.go). The real kube-proxy computes both sets at once, in CategorizeEndpoints.
  zh: 选出一个 Service 里应该接收流量的端点（pkg/proxy/topology.go）。真正的 kube-proxy 在 CategorizeEndpoints 里一次算出这两组端点。
- en: Returns the ready endpoints. If there are none, returns the terminating endpoints that are still serving.
  zh: 返回已就绪的端点。如果一个也没有，就返回正在终止但仍能服务的端点。
- en: Returns the endpoints for traffic that may go to any node.
  zh: 流量可以发往任意节点时，返回可用的端点。
- en: Returns the endpoints for traffic that must stay on this node.
  zh: 流量必须留在本节点时，返回可用的端点。
- en: Returns the endpoints whose hints name this node or zone, or undefined if the hints must be ignored.
  zh: 返回提示里写着这个节点或可用区的端点。必须忽略提示时返回 undefined。
- en: "Chooses an endpoint for each new connection. On a real node the kernel does this, using rules that kube-proxy writes: `statistic` and `recent` in iptables, or `numgen` and a set with timeouts in nftables."
  zh: 为每个新连接选择一个端点。在真实节点上，这是内核按 kube-proxy 写入的规则完成的：iptables 用 `statistic` 和 `recent`，nftables 用 `numgen` 和带超时的集合。
- en: Each client's last connection, keyed by Service port and then by client. The least recent client comes first.
  zh: 每个客户端最近一次的连接，先按 Service 端口、再按客户端索引。最久没有连接的客户端排在最前面。
- en: The rules of the traffic policies (pkg/proxy/iptables/proxier.go, the chains KUBE-SVC, KUBE-SVL and KUBE-EXT).
  zh: 流量策略对应的规则（pkg/proxy/iptables/proxier.go，KUBE-SVC、KUBE-SVL 和 KUBE-EXT 这几条链）。
- en: Returns the rules for packets sent to the cluster IP.
  zh: 返回发往 ClusterIP 的数据包的规则。
- en: Without the pod ranges, pods cannot be told apart from other clients.
  zh: 不知道 Pod 网段，就无法区分 Pod 和其他客户端。
- en: Returns the rules for packets sent to a node port, an external IP or a load balancer IP.
  zh: 返回发往 NodePort、外部 IP 或负载均衡器 IP 的数据包的规则。
- en: Treat traffic from inside the cluster as if a load balancer had sent it to a node with an endpoint.
  zh: 对于来自集群内部的流量，就当作负载均衡器已经把它送到了有端点的节点。
- en: "Returns the rule for a packet with no endpoint: reject if no node has a usable endpoint, and drop otherwise."
  zh: 返回没有端点可去的数据包的规则：所有节点都没有可用端点时拒绝，否则丢弃。
- en: Returns the rules for every address at which this node serves a Service port (pkg/proxy/iptables/proxier.go, syncProxyRules).
  zh: 返回本节点为一个 Service 端口提供服务的每个地址上的规则（pkg/proxy/iptables/proxier.go，syncProxyRules）。
- en: Whether node ports are served on this node address.
  zh: 节点的这个地址上是否提供 NodePort。
- en: Prepends a rule that drops packets from outside the Service's source ranges.
  zh: 在最前面加一条规则，丢弃来源不在 Service 允许网段内的数据包。
- en: The Services whose rules may have changed.
  zh: 规则可能已经变化的 Service。
- en: The chains that were last written for each Service.
  zh: 上一次为每个 Service 写入的链。
- en: Writes only the rules that have changed since the last call.
  zh: 只写入上次调用以来有变化的规则。
- en: Delete first, because an address may have moved from one Service to another.
  zh: 先删除，因为地址可能从一个 Service 转给了另一个。
- en: "Stage 6: an unchanged address is not written again."
  zh: 阶段 6：没有变化的地址不再重复写入。
- en: "Stage 7: the new rules must be in place before a flow is deleted."
  zh: 阶段 7：删除连接之前，新规则必须已经写好。
- en: Deletes stale UDP flows. UDP has no end-of-connection signal, so the kernel would otherwise keep sending an active client's packets to a deleted pod (pkg/proxy/conntrack/cleanup.go).
  zh: 删除过期的 UDP 流。UDP 没有连接结束的信号，不删的话，内核会一直把活跃客户端的数据包发给已删除的 Pod（pkg/proxy/conntrack/cleanup.go）。
- en: Each client's last visit, by Service port and then by client. The oldest comes first.
  zh: 每个客户端最近一次的访问，先按 Service 端口、再按客户端索引。最早的排在最前面。
- en: A Service, its EndpointSlices, and the addresses that it claims.
  zh: 一个 Service、它的 EndpointSlice，以及它想使用的地址。
- en: The rules that one Service wants at an address, and the endpoints that serve it.
  zh: 一个 Service 想在某个地址上使用的规则，以及为它提供服务的端点。
- en: If several Services claim an address, the oldest claim is the one in the kernel.
  zh: 多个 Service 都想用同一个地址时，写进内核的是最早的那个。
- en: Returns the addresses that the Service claims now or claimed before.
  zh: 返回这个 Service 现在想用的和以前用过的地址。
