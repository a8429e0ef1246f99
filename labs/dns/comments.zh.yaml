# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A cache in front of a name server (CoreDNS, plugin/cache). Its clock counts ms.
  zh: 放在 DNS 服务器前面的缓存（CoreDNS，plugin/cache）。时钟的单位是 ms。
- en: Resolves to `undefined` if it has no usable entry and the upstream does not respond.
  zh: 没有可用的条目、上游也没有响应时，返回 `undefined`。
- en: "`A` is an IPv4 address, `AAAA` an IPv6 address, and `CNAME` an alias for another name."
  zh: "`A` 是 IPv4 地址，`AAAA` 是 IPv6 地址，`CNAME` 是另一个名字的别名。"
- en: A fully qualified name, with its final dot. Upper and lower case mean the same.
  zh: 完整域名，带有末尾的点。不区分大小写。
- en: The address, or the fully qualified target of an alias.
  zh: 地址，或者别名所指向的完整域名。
- en: "- `NOERROR`: the name exists. Without answers, it has no record of the requested type."
  zh: "- `NOERROR`：名字存在。`answers` 为空，说明它没有所查类型的记录。"
- en: "- `NXDOMAIN`: the name does not exist."
  zh: "- `NXDOMAIN`：名字不存在。"
- en: "- `SERVFAIL`: the server could not find out."
  zh: "- `SERVFAIL`：服务器无法确定。"
- en: The seconds for which the response may be cached. On the wire, each record has its own.
  zh: 响应可以缓存的秒数。在真实的报文里，每条记录各有一个 TTL。
- en: The settings in a pod's /etc/resolv.conf.
  zh: Pod 的 /etc/resolv.conf 里的配置。
- en: The search domains, without a final dot.
  zh: 搜索域，不带末尾的点。
- en: A name with fewer dots is tried in the search domains first.
  zh: 点数少于此值的名字，先在搜索域里尝试。
- en: The number of rounds through the name servers for one question.
  zh: 对同一个问题，最多把各台服务器问几轮。
- en: Sends one query to a name server. It resolves to `undefined` if no response came in time.
  zh: 向一台服务器发送一次查询。没有及时收到响应时，返回 `undefined`。
- en: The records that a lookup found, or the reason why it found none.
  zh: 一次解析找到的记录，或者没有找到的原因。
- en: The server behind a cache. It resolves to `undefined` if no response came, and never rejects.
  zh: 缓存背后的服务器。没有收到响应时返回 `undefined`，从不抛出错误。
- en: The settings of a cache, in seconds.
  zh: 缓存的配置，单位是秒。
- en: A shorter TTL is raised to this. The two maximums win over it.
  zh: 更短的 TTL 会提高到此值。与两个上限冲突时，以上限为准。
- en: The maximum for a response that has answers.
  zh: 带有记录的响应的上限。
- en: "The maximum for a negative response: `NXDOMAIN`, or `NOERROR` without answers."
  zh: 否定响应（`NXDOMAIN`，或没有记录的 `NOERROR`）的上限。
- en: The time after its expiry in which an entry is still served. With 0, it never is.
  zh: 条目过期之后还能继续使用多久。为 0 时不使用过期条目。
- en: The seconds for which a cache keeps a `SERVFAIL`, whatever its options are.
  zh: 缓存保留 `SERVFAIL` 的秒数，不受配置项影响。
- en: The settings of the cluster's zone, and the server's informer caches.
  zh: 集群区域的配置，以及服务器的 Informer 缓存。
- en: The cluster's domain with a final dot, such as `cluster.local.`
  zh: 集群的域名，带有末尾的点，如 `cluster.local.`
- en: The TTL of the zone's responses, in seconds.
  zh: 区域给出的响应的 TTL，单位是秒。
- en: False until the caches hold their first complete lists.
  zh: 各个缓存拿到第一份完整的列表之前，返回 false。
- en: The meaning of a name in the zone. Its parts are in lower case, and may name objects that don't exist.
  zh: 区域里一个名字的含义。各部分都是小写的，所指的对象不一定存在。
- en: "`cluster.local.`, `svc.cluster.local.` or `pod.cluster.local.`"
  zh: "`cluster.local.`、`svc.cluster.local.` 或 `pod.cluster.local.`"
- en: "`shop.svc.cluster.local.` or `shop.pod.cluster.local.`"
  zh: "`shop.svc.cluster.local.` 或 `shop.pod.cluster.local.`"
- en: "`10-244-1-5.shop.pod.cluster.local.`"
  zh: 形如 `10-244-1-5.shop.pod.cluster.local.`
- en: "`db.shop.svc.cluster.local.`, or with a hostname `db-0.db.shop.svc.cluster.local.`"
  zh: "`db.shop.svc.cluster.local.`，或者带主机名的 `db-0.db.shop.svc.cluster.local.`"
- en: Adds the final dot, unless the name has it.
  zh: 名字末尾没有点时，补上一个。
- en: Whether a name is the domain or below it. Both are fully qualified.
  zh: 判断名字是否就是这个域名，或者位于它之下。两者都是完整域名。
- en: Returns `undefined` for a name that has none of the zone's forms.
  zh: 名字不符合区域里的任何一种形式时，返回 `undefined`。
- en: The fully qualified names to try for a name, in order (glibc, resolv/res_query.c).
  zh: 按顺序返回要为这个名字尝试的完整域名（glibc，resolv/res_query.c）。
- en: Looks a name up by sending queries for its candidates.
  zh: 为名字的各个候选发送查询，完成一次解析。
- en: Answers a question about the cluster's zone (CoreDNS, plugin/kubernetes).
  zh: 回答关于集群区域的问题（CoreDNS，plugin/kubernetes）。
- en: Answers a question about the cluster's zone (CoreDNS, plugin/kubernetes). SRV and PTR records and IPv6 addresses are left out.
  zh: 回答关于集群区域的问题（CoreDNS，plugin/kubernetes）。省略了 SRV、PTR 记录和 IPv6 地址。
- en: A CNAME record answers a query of any type.
  zh: CNAME 记录可以回答任何类型的查询。
- en: Until the caches have synced, a name that is missing from them may still exist.
  zh: 第一次 list 完成之前，缓存里没有的名字完全可能存在。
- en: The records of all types that a name has, or `undefined` if the name does not exist.
  zh: 一个名字的所有类型的记录；名字不存在时返回 `undefined`。
- en: The addresses of a Service's ready endpoints, or of those that have this hostname.
  zh: Service 的就绪端点的地址；给出主机名时，只取主机名相符的端点。
- en: A set removes duplicates, because an endpoint that moves between slices is in both for a while.
  zh: 用集合去重，因为端点在 EndpointSlice 之间迁移时，会暂时同时出现在两边。
- en: Looks up a name. It gives up after a timeout, whereas glibc would still try the name without a search domain.
  zh: 解析一个名字。超时之后 glibc 还会按原样再试一次，这里直接放弃。
- en: After a SERVFAIL, this candidate may exist, so the lookup can no longer report "not-found".
  zh: 收到 SERVFAIL 说明这个候选可能存在，所以不能再报告 "not-found"。
- en: Queries the servers in turn until one gives a response other than SERVFAIL. A negative response is final too.
  zh: 依次询问各台服务器，直到有一台给出 SERVFAIL 以外的响应。否定响应也是最终结果。
- en: In ms, on the cache's clock.
  zh: 以缓存的时钟为准，单位是 ms。
- en: A cache in front of a name server (CoreDNS, plugin/cache). It has no capacity and no prefetching.
  zh: 放在 DNS 服务器前面的缓存（CoreDNS，plugin/cache）。没有容量上限，也不做预取。
- en: Return only the remaining TTL. With the full TTL, a downstream cache would keep the response after it has expired here.
  zh: 只返回剩余的 TTL。如果返回完整的 TTL，响应在这里过期之后，下一层缓存还会继续使用它。
- en: Serve the stale entry and refresh it in the background. If the server is down, waiting would cost the client a timeout.
  zh: 先返回过期的条目，再在后台刷新。否则服务器故障时，客户端每次都要等到超时。
- en: The data of a name, by type.
  zh: 一个名字的数据，按类型分组。
- en: Builds all names of one Service as a zone file would list them. The Service's own name has the key "".
  zh: 像区域文件那样列出一个 Service 的所有名字。Service 自己的名字以 "" 为键。
- en: Each candidate goes through one flat list of tries.
  zh: 每个候选都遍历同一份展平的尝试列表。
- en: Everything that the cache knows about one question.
  zh: 缓存对一个问题所知的全部信息。
- en: The upstream query that is under way. Clients that miss meanwhile share it.
  zh: 正在进行的上游查询。这期间未命中的客户端共用它。
