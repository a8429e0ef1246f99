# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Stage 4. All addresses at which this node answers for a Service's port, each with its rules. `addressKey` makes the keys.
  zh: 阶段 4：本节点在哪些地址上为一个 Service 端口提供服务，以及每个地址的规则。键用 `addressKey` 生成。
- en: Stage 2. Chooses the endpoint of each new connection.
  zh: 阶段 2：为每个新连接选择端点。
- en: "`endpoints` are the ones that this connection may use. There is at least one."
  zh: "`endpoints` 是这个连接可以使用的端点，至少有一个。"
- en: Stage 1. The ready endpoints. If there are none, those that still serve while they terminate.
  zh: 阶段 1：就绪的端点；一个都没有时，返回正在终止但仍能服务的端点。
- en: Stage 1. For traffic that may go to any node.
  zh: 阶段 1：用于可以去任何节点的流量。
- en: Stage 1. For traffic that has to stay on this node.
  zh: 阶段 1：用于必须留在本节点的流量。
- en: "The part of a node's kernel that changes packets on their way. kube-proxy touches no packet: it writes the rules, and the kernel follows them. Given."
  zh: 节点内核中在途中修改包的部分。kube-proxy 不接触包：它写好规则，由内核执行。本文件已给出。
- en: What happens to the first packet of a connection. The first rule that fits the packet decides.
  zh: 怎样处理一个连接的第一个包。第一条符合的规则生效。
- en: "The sender is in one of these ranges. Absent: any sender."
  zh: 来源在这些范围之一内。没有此字段：任何来源。
- en: The sender is in none of these ranges.
  zh: 来源不在任何一个范围内。
- en: "- `forward`: to one of the endpoints in `to`"
  zh: "- `forward`：转发到 `to` 中的一个端点"
- en: "- `reject`: the sender is told at once that nothing is there"
  zh: "- `reject`：立刻告诉发送方没有人提供服务"
- en: "- `drop`: the packet disappears, and the sender waits"
  zh: "- `drop`：包消失，发送方只能等待"
- en: "- `accept`: it is for the node itself"
  zh: "- `accept`：包是发给节点自己的"
- en: The endpoint sees the node's address as the sender, and so answers through this node.
  zh: 端点看到的来源是节点的地址，因此响应会经过本节点。
- en: The rules for one address, and whose address it is.
  zh: 一个地址的规则，以及它属于哪个 Service 端口。
- en: A connection that the kernel remembers. All its packets go where the first one went, whatever the rules say by then.
  zh: 内核记住的一个连接。它的所有包都与第一个包去同一个地方，无论规则后来怎样变化。
- en: "Where the first packet was sent to: `UDP 10.96.0.10:53`"
  zh: 第一个包的目的地址：`UDP 10.96.0.10:53`
- en: Its place in the chain; -1 if no rule was found.
  zh: 规则在列表中的位置；没有找到规则时为 -1。
- en: What kube-proxy can do with the kernel.
  zh: kube-proxy 可以对内核做的事。
- en: Writes the rules for an address, in place of those that were there.
  zh: 写入一个地址的规则，替换原有的规则。
- en: The next packet of this connection is treated as a first one.
  zh: 这个连接的下一个包会被当作第一个包处理。
- en: "`TCP 10.96.0.25:80`"
  zh: "`TCP 10.96.0.25:80`"
- en: Whether an address is in one of these ranges. A range without a length, such as `192.168.0.1`, is one address.
  zh: 地址是否在这些范围之一内。没有写长度的范围就是一个地址，例如 `192.168.0.1`。
- en: The place of the rule that decides about a packet; -1 if none fits.
  zh: 对一个包生效的规则的位置；都不符合时为 -1。
- en: "A pod may reach itself through its Service. Such a packet is always masqueraded: a pod that got one from its own address would answer itself."
  zh: Pod 可能通过自己的 Service 访问到自己。这样的包总要做地址伪装：如果收到来自自己地址的包，Pod 会把响应发给自己。
- en: "What chooses one of several endpoints: your Balancer."
  zh: 负责从多个端点中选出一个：你的 Balancer。
- en: Whether a packet belongs to a connection that has begun before.
  zh: 一个包是否属于之前已经开始的连接。
- en: Stage 3. The rules for packets to the cluster IP.
  zh: 阶段 3：发往集群 IP 的包的规则。
- en: Stage 3. The rules for packets to a node port, an external IP or a load balancer's IP.
  zh: 阶段 3：发往节点端口、外部 IP 或负载均衡器 IP 的包的规则。
- en: This label of an EndpointSlice names its Service.
  zh: EndpointSlice 的这个标签写着它属于哪个 Service。
- en: Stage 5. Keeps the kernel's rules in step with Services and EndpointSlices. Objects are known by their keys, `namespace/name`.
  zh: 阶段 5：让内核里的规则与 Service、EndpointSlice 保持一致。对象用键 `namespace/name` 区分。
- en: "A Service was created or changed. `undefined`: it was deleted."
  zh: Service 创建或变化了。`undefined`：它被删除了。
- en: "An EndpointSlice was created or changed. `undefined`: it was deleted."
  zh: EndpointSlice 创建或变化了。`undefined`：它被删除了。
- en: Writes what has changed since the last call, and nothing else.
  zh: 写入上次调用之后的变化，仅此而已。
- en: What kube-proxy keeps of Services, EndpointSlices and its own node. Given.
  zh: kube-proxy 掌握的 Service、EndpointSlice 和本节点的信息。本文件已给出。
- en: One port of one pod behind a Service.
  zh: Service 背后某个 Pod 的某个端口。
- en: Serving, and not terminating.
  zh: 能服务，且没有在终止。
- en: Its readiness probe succeeds.
  zh: 就绪探针成功。
- en: Its pod runs on this node.
  zh: 它的 Pod 在本节点上运行。
- en: "Nodes and zones that should use this endpoint. Empty: nothing is said."
  zh: 应当使用这个端点的节点和可用区。为空：没有提示。
- en: One port of a Service.
  zh: Service 的一个端口。
- en: "`default/web:http`"
  zh: "`default/web:http`"
- en: 0 if there is none. So is `healthCheckNodePort`.
  zh: 没有时为 0。`healthCheckNodePort` 也一样。
- en: "Who may use the load balancer's addresses. Empty: everyone."
  zh: 谁可以使用负载均衡器的地址。为空：不限制。
- en: "Session affinity: for how many ms a client keeps its endpoint. 0: no affinity."
  zh: 会话保持：客户端的端点保持多少毫秒。0：没有会话保持。
- en: The node on which kube-proxy runs, and how it was configured.
  zh: 运行 kube-proxy 的节点，以及它的配置。
- en: Its own addresses, the main one first, loopback included.
  zh: 节点自己的地址，主地址在最前，包括回环地址。
- en: "The ranges of all pods' addresses. Empty: not known."
  zh: 所有 Pod 地址的范围。为空：不知道。
- en: Masquerade everything that goes to a cluster IP.
  zh: 对发往集群 IP 的所有包做地址伪装。
- en: "Ranges of own addresses that serve node ports. Empty: all of them do."
  zh: 提供节点端口的节点地址范围。为空：所有节点地址。
- en: Whether node ports answer on 127.0.0.1.
  zh: 节点端口是否在 127.0.0.1 上提供服务。
- en: The ports of a Service, once for each family of addresses. None if it has no cluster IP.
  zh: Service 的端口，每个地址族各有一份。没有集群 IP 时为空。
- en: The endpoints of a Service's port, from all of the Service's slices, ordered by address.
  zh: 一个 Service 端口的端点，来自该 Service 的所有 EndpointSlice，按地址排序。
- en: While an endpoint moves from one slice to another, it may be in both.
  zh: 端点从一个 EndpointSlice 移到另一个时，可能同时出现在两者中。
