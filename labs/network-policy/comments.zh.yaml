# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The entries that a node's firewall should have.
  zh: 某个节点的防火墙应有的条目。
- en: Runs one sync of a node's agent. The agent syncs when it starts, when a pod, a namespace or a policy changes, and again after a sync has thrown.
  zh: 执行节点 agent 的一次同步。agent 在启动时，在 Pod、命名空间或策略变化时，以及上次同步抛出异常之后，都会同步。
- en: Returns the pods that own the address in their status. The compiler sees only these.
  zh: 返回真正拥有 status 里那个地址的 Pod。编译器只看得到这些 Pod。
- en: This first attempt believes every pod's status. Run the tests to see who gets in.
  zh: 这个初版相信每个 Pod 的 status。运行测试，看看谁混了进来。
- en: Returns the policies that isolate the pod in this direction.
  zh: 返回在这个方向上隔离该 Pod 的策略。
- en: Returns the entries for a node's firewall. Each pod in `cluster` has an address of its own.
  zh: 返回某个节点的防火墙条目。`cluster` 里的每个 Pod 都有属于自己的地址。
- en: An entry that drops a local pod's connections in one direction, unless a rule allows them.
  zh: 这种条目丢弃本节点某个 Pod 在一个方向上的连接，除非有规则放行。
- en: The IP address of the pod on this node.
  zh: 本节点上那个 Pod 的 IP 地址。
- en: The ports from `first` to `last`, including both.
  zh: 从 `first` 到 `last` 的端口，包含两端。
- en: An entry that allows connections of a local pod. No rule can deny anything.
  zh: 这种条目放行本节点某个 Pod 的连接。规则不能拒绝任何连接。
- en: The addresses of the other end. An empty list allows nothing.
  zh: 连接另一端的地址。空列表什么也不放行。
- en: The destination's ports. Without them, the rule allows every port and protocol.
  zh: 目的端的端口。没有这个字段时，规则放行所有端口和协议。
- en: The source of the rule, as `namespace/name`. It is only a comment for people.
  zh: 规则来自哪条策略，写作 `namespace/name`。它只是给人看的注释。
- en: The contents of a node's firewall. The order of the entries has no effect.
  zh: 节点防火墙的全部内容。条目的顺序没有影响。
- en: The first packet of a connection. The firewall lets the replies of an allowed one through.
  zh: 一条连接的第一个数据包。连接被放行之后，它的回包也能通过。
- en: A node's firewall. It is in the kernel, so it keeps its entries when the agent restarts.
  zh: 节点的防火墙。它在内核里，所以 agent 重启之后条目仍然存在。
- en: Returns a copy of the current entries.
  zh: 返回当前条目的一份拷贝。
- en: Every address, inside and outside the cluster.
  zh: 集群内外的所有地址。
- en: The block that has only this address.
  zh: 只包含这一个地址的网段。
- en: Whether one of the blocks has this address.
  zh: 是否有某个网段包含这个地址。
- en: Most blocks are a single IPv4 address, which needs no parsing.
  zh: 多数网段只是单个 IPv4 地址，不需要解析。
- en: A text that is the same for equal entries, whatever the order of their peers.
  zh: 相同的条目得到相同的字符串，与对端的顺序无关。
- en: The kernel's verdict. A connection must pass `Egress` on its source's node, and then `Ingress` on its destination's node. A pod can always reach itself.
  zh: 内核的判定。连接要先在源节点通过 `Egress` 检查，再在目的节点通过 `Ingress` 检查。Pod 总能访问自己。
- en: The firewall of the tests and the cluster. Repeating a write changes nothing.
  zh: 测试和集群使用的防火墙。重复同一个写入不会带来变化。
- en: Ingress means connections to a pod, and egress means connections that it opens.
  zh: Ingress（入站）指连向 Pod 的连接，Egress（出站）指 Pod 发起的连接。
- en: The addresses in `cidr`, without those in `except`.
  zh: "`cidr` 里的地址，去掉 `except` 里的那些。"
- en: The other end of a connection. It has either an `ipBlock`, or one or both selectors.
  zh: 连接的另一端。它要么有 `ipBlock`，要么有一个或两个选择器。
- en: A port of a connection's destination.
  zh: 连接目的端的一个端口。
- en: TCP, UDP or SCTP. The default is TCP.
  zh: TCP、UDP 或 SCTP，默认是 TCP。
- en: A number, or the name of a container's port.
  zh: 端口号，或者容器端口的名字。
- en: The last port of a range that starts at `port`.
  zh: 从 `port` 开始的范围里的最后一个端口。
- en: An ingress rule has `from`, and an egress rule has `to`.
  zh: 入站规则使用 `from`，出站规则使用 `to`。
- en: The directions that the policy applies to. The API server always fills this in.
  zh: 策略适用的方向。API Server 总会填上这个字段。
- en: The contents of an agent's caches. The lists are in no particular order.
  zh: agent 缓存里的内容。各个列表没有固定顺序。
- en: The IP address in the pod's status, or "" if it has none.
  zh: Pod 的 status 里的 IP 地址，没有时返回 ""。
- en: Whether the object's labels match. An empty or missing selector matches every object.
  zh: 对象的标签是否匹配。空的或缺少的选择器匹配所有对象。
- en: A policy's rules for one direction. `peers` is a rule's `from` or `to`. Missing lists are empty.
  zh: 策略在一个方向上的规则。`peers` 是规则的 `from` 或 `to`。缺少的列表视为空列表。
- en: The ports that the pod's containers declare.
  zh: Pod 的容器声明的端口。
- en: Returns the addresses that a rule's peers stand for. `namespace` is the policy's.
  zh: 返回规则的对端所代表的地址。`namespace` 是策略所在的命名空间。
- en: Narrows a rule for all ports to these ports. `pods` are all pods of the cluster.
  zh: 把一条不限端口的规则收窄到这些端口。`pods` 是集群里的所有 Pod。
- en: Updates the firewall to the wanted entries. Packets can arrive between any two writes.
  zh: 把防火墙更新为目标条目。任意两次写入之间都可能有数据包到达。
- en: This first attempt clears the firewall, and fills it again. Run the tests to see the gap.
  zh: 这个初版先清空防火墙，再重新填入。运行测试，看看中间的空档。
- en: Being selected isolates the pod, even if the policy has no rules.
  zh: Pod 只要被选中就会被隔离，哪怕策略里没有规则。
- en: An empty selector means all namespaces, but a missing one means the policy's own.
  zh: 空的选择器表示所有命名空间，没写选择器则表示策略所在的命名空间。
- en: A named port can have a different number on each destination pod, so each of them gets its own rule.
  zh: 同一个具名端口在不同的目的 Pod 上可能是不同的端口号，所以每个目的 Pod 各用一条规则。
- en: A terminating pod may still be running, so it keeps its address. But if another pod has the same address, the terminating pod has already stopped.
  zh: 正在终止的 Pod 可能还在运行。如果别的 Pod 已经拿到它的地址，说明它已经停止。
- en: Updates the firewall to the wanted entries. Packets can arrive between any two writes, so the order of the writes matters.
  zh: 把防火墙更新为目标条目。任意两次写入之间都可能有数据包到达，所以写入顺序很重要。
- en: Read the current entries from the firewall, because an earlier agent or a failed write may have left some behind.
  zh: 从防火墙读取当前的条目，因为之前的 agent 或失败的写入可能留下了一些。
- en: Add the new rules first, and remove the old ones last. Rules only allow traffic, so in between, the firewall allows everything that either set allows. Isolation changes during that time. A failed write throws, which skips the later steps.
  zh: 先添加新规则，最后才删除旧规则。规则只会放行，所以在这期间放行的正是两者的并集。隔离状态就在这段时间里切换。写入失败会抛出异常，后面的步骤也就不再执行。
- en: Starts from the policies, so that a rule's peers are resolved once for all local pods.
  zh: 从策略出发，这样一条规则的对端只需为本节点的所有 Pod 解析一次。
- en: Each block gets a rule of its own, so a new peer adds one rule and replaces none.
  zh: 每个网段单独一条规则，所以新增对端时只添加一条规则，不必替换已有的。
- en: Asks of each pod whether some peer selects it, so that no address appears twice.
  zh: 逐个检查 Pod 是否被某个对端选中，这样地址不会重复出现。
- en: Destinations that use the same number share a rule.
  zh: 端口号相同的目的端共用一条规则。
- en: A later entry replaces an earlier one, so the terminating pods go first.
  zh: 后面的条目会覆盖前面的，所以把正在终止的 Pod 排在前面。
- en: Updates one address and direction at a time, so that a failed write holds up no other pod.
  zh: 每次只更新一个地址的一个方向，这样一次写入失败不会耽误其他 Pod。
