all-nodes:
  killed-by: isolation.own-node
  mistake:
    en: Every node gets the entries of all pods in the cluster.
    zh: 每个节点都得到了集群里所有 Pod 的条目。
  changes:
    - file: compile.ts
      from: for (const pod of cluster.pods.filter(({ spec }) => spec?.nodeName === node))
      to: for (const pod of cluster.pods)

always-tcp:
  killed-by: ports.number
  mistake:
    en: Opens a numbered port for TCP, whatever its protocol is.
    zh: 不管协议是什么，数字端口一律按 TCP 开放。
  changes:
    - file: ports.ts
      from: "return [{ ...rule, ports: { protocol, first: port ?? 0, last: endPort ?? port ?? maxPort } }];"
      to: 'return [{ ...rule, ports: { protocol: "TCP", first: port ?? 0, last: endPort ?? port ?? maxPort } }];'

any-namespace:
  killed-by: isolation.namespace
  mistake:
    en: A policy also selects pods in other namespaces.
    zh: 策略把其他命名空间的 Pod 也选中了。
  changes:
    - file: compile.ts
      from: |2
              namespaceOf(policy) === namespaceOf(pod) &&
      to: ""

compares-without-except:
  killed-by: updates.small-change
  mistake:
    en: Rules are compared without their `except`, so a new exception never reaches the firewall.
    zh: 比较规则时漏掉了 `except`，新加的例外永远写不进防火墙。
  changes:
    - file: update.ts
      from: |2
          const keys = new Set(others.map(keyOf));
          return entries.filter((entry) => !keys.has(keyOf(entry)));
      to: |2
          const idOf = (entry: Isolation) => keyOf(entry).replace(/ except [0-9./]+/g, "");
          const keys = new Set(others.map(idOf));
          return entries.filter((entry) => !keys.has(idOf(entry)));

continues-after-failure:
  killed-by: updates.any-failure
  mistake:
    en: Continues after a rule could not be added, and removes the one that it should replace.
    zh: 添加规则失败后继续往下执行，删掉了本该由它替换的旧规则。
  changes:
    - file: update.ts
      from: |2
          for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);
      to: |2
          for (const rule of without(wanted.rules, current.rules))
            try {
              firewall.addRule(rule);
            } catch {
              continue;
            }

dns-is-free:
  killed-by: ports.dns
  mistake:
    en: Always allows DNS, although no policy does.
    zh: 没有任何策略允许，却总是放行 DNS。
  changes:
    - file: compile.ts
      from: |2
              if (policies.length > 0) isolated.push(local);
      to: |2
              if (policies.length > 0) isolated.push(local);
              const dns = { protocol: "UDP", first: 53, last: 53 };
              if (direction === "Egress" && policies.length > 0)
                rules.push({ ...local, peers: [{ cidr: "0.0.0.0/0" }], ports: dns, policy: "dns" });

drops-except:
  killed-by: peers.ip-block
  mistake:
    en: Loses the `except` of an `ipBlock`.
    zh: 丢掉了 `ipBlock` 的 `except`。
  changes:
    - file: peers.ts
      from: if (ipBlock) return [ipBlock];
      to: "if (ipBlock) return [{ cidr: ipBlock.cidr }];"

empty-means-own:
  killed-by: peers.all-namespaces
  mistake:
    en: Treats an empty `namespaceSelector` like a missing one.
    zh: 把空的 `namespaceSelector` 当成了没写。
  changes:
    - file: peers.ts
      from: const namespaces = namespaceSelector
      to: const namespaces = namespaceSelector?.matchLabels

empty-policy-denies:
  killed-by: isolation.no-deny
  mistake:
    en: Treats a policy without rules as a deny rule that overrides the other policies.
    zh: 把没有规则的策略当成了拒绝规则，让它压过其他策略。
  changes:
    - file: compile.ts
      from: |2
              if (policies.length > 0) isolated.push(local);
      to: |2
              if (policies.length > 0) isolated.push(local);
              if (policies.some((one) => rulesOf(one, direction).length === 0)) continue;

expressions-mean-all:
  killed-by: peers.expressions
  mistake:
    en: A selector without `matchLabels` is treated as empty, although it has `matchExpressions`.
    zh: 没有 `matchLabels` 的选择器被当成了空选择器，尽管它带有 `matchExpressions`。
  changes:
    - file: peers.ts
      from: "? cluster.namespaces.filter((one) => matches(namespaceSelector, one)).map(nameOf)"
      to: "? cluster.namespaces.filter((one) => !namespaceSelector.matchLabels || matches(namespaceSelector, one)).map(nameOf)"

finished-pods-stay:
  killed-by: addresses.reused
  mistake:
    en: A pod that has succeeded keeps its address, so the next pod there can inherit its rights.
    zh: 已成功结束的 Pod 仍占着地址，下一个使用该地址的 Pod 可能继承它的权限。
  changes:
    - file: addresses.ts
      from: const hasEnded = pod.status?.phase === "Succeeded" || pod.status?.phase === "Failed";
      to: const hasEnded = pod.status?.phase === "Failed";

first-peer-only:
  killed-by: peers.or
  mistake:
    en: Resolves only a rule's first peer.
    zh: 只解析了规则的第一个对端。
  changes:
    - file: peers.ts
      from: return peers.flatMap(({ ipBlock, podSelector, namespaceSelector }) => {
      to: return peers.slice(0, 1).flatMap(({ ipBlock, podSelector, namespaceSelector }) => {

first-policy-wins:
  killed-by: isolation.no-deny
  mistake:
    en: Uses only the first policy that selects a pod.
    zh: 只使用第一条选中 Pod 的策略。
  changes:
    - file: compile.ts
      from: for (const policy of policies)
      to: for (const policy of policies.slice(0, 1))

first-type-only:
  killed-by: isolation.directions
  mistake:
    en: Reads only the first entry of `policyTypes`.
    zh: 只读取 `policyTypes` 的第一项。
  changes:
    - file: compile.ts
      from: policy.spec?.policyTypes?.includes(direction) &&
      to: policy.spec?.policyTypes?.[0] === direction &&

flushes-isolation:
  killed-by: updates.no-leak
  mistake:
    en: Releases every pod before it isolates them again.
    zh: 先解除所有 Pod 的隔离，再重新隔离。
  changes:
    - file: update.ts
      from: |2
          for (const entry of without(wanted.isolated, current.isolated)) firewall.isolate(entry);
      to: |2
          for (const entry of current.isolated) firewall.release(entry);
          for (const entry of wanted.isolated) firewall.isolate(entry);

host-network-owns:
  killed-by: addresses.host-network
  mistake:
    en: A pod on the host's network gives its rights to the whole node.
    zh: 使用主机网络的 Pod 把自己的权限给了整个节点。
  changes:
    - file: addresses.ts
      from: if (address === "" || hasEnded || pod.spec?.hostNetwork) continue;
      to: if (address === "" || hasEnded) continue;

isolates-everybody:
  killed-by: isolation.no-policy
  mistake:
    en: Isolates every pod, although no policy selects it.
    zh: 没有策略选中的 Pod 也被隔离了。
  changes:
    - file: compile.ts
      from: if (policies.length > 0) isolated.push(local);
      to: isolated.push(local);

isolates-first:
  killed-by: updates.first-policy
  mistake:
    en: Isolates a pod before its rules exist.
    zh: 规则还没写入，就先隔离了 Pod。
  changes:
    - file: update.ts
      from: |2
          for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);
      to: |2
          for (const entry of without(wanted.isolated, current.isolated)) firewall.isolate(entry);
          for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);

last-claim-wins:
  killed-by: addresses.two-claims
  mistake:
    en: The order of the cache decides who owns a reused address.
    zh: 重复使用的地址归谁，取决于缓存里的顺序。
  changes:
    - file: addresses.ts
      from: if (!owners.has(address) || !isTerminating(pod)) owners.set(address, pod);
      to: owners.set(address, pod);

name-on-any-pod:
  killed-by: ports.named-peers
  mistake:
    en: For egress, allows every pod that has the named port, even if it is no peer.
    zh: 出站方向放行了所有带这个命名端口的 Pod，哪怕它不是规则的对端。
  changes:
    - file: ports.ts
      from: .filter((pod) => contains(destinations, addressOf(pod)))
      to: .filter((pod) => !isIngress || contains(destinations, addressOf(pod)))

name-on-the-client:
  killed-by: ports.named-ingress
  mistake:
    en: For ingress, looks a port's name up on the clients.
    zh: 入站方向到客户端上去查端口名。
  changes:
    - file: ports.ts
      from: "const destinations = isIngress ? [blockOf(rule.address)] : rule.peers;"
      to: const destinations = rule.peers;

name-without-protocol:
  killed-by: ports.named-protocol
  mistake:
    en: Matches a named port of another protocol.
    zh: 匹配到了协议不同的命名端口。
  changes:
    - file: ports.ts
      from: .filter((one) => one.name === name && one.protocol === protocol)
      to: .filter((one) => one.name === name)

namespace-is-enough:
  killed-by: peers.and
  mistake:
    en: Ignores the `podSelector` of a peer that has a `namespaceSelector`.
    zh: 对端带有 `namespaceSelector` 时，忽略了它的 `podSelector`。
  changes:
    - file: peers.ts
      from: .filter((pod) => namespaces.includes(namespaceOf(pod)) && matches(podSelector, pod))
      to: .filter((pod) => namespaces.includes(namespaceOf(pod)) && (!!namespaceSelector || matches(podSelector, pod)))

namespace-labels-on-pods:
  killed-by: peers.namespace-selector
  mistake:
    en: Matches `namespaceSelector` against the labels of pods.
    zh: 拿 `namespaceSelector` 去匹配 Pod 的标签。
  changes:
    - file: peers.ts
      from: "? cluster.namespaces.filter((one) => matches(namespaceSelector, one)).map(nameOf)"
      to: "? cluster.pods.filter((one) => matches(namespaceSelector, one)).map(namespaceOf)"

needs-a-rule:
  killed-by: isolation.selected
  mistake:
    en: Isolates a pod only if a policy has rules, so a default-deny policy does nothing.
    zh: 只有策略带规则时才隔离 Pod，默认拒绝的策略因此不起作用。
  changes:
    - file: compile.ts
      from: if (policies.length > 0) isolated.push(local);
      to: if (policies.some((one) => rulesOf(one, direction).length > 0)) isolated.push(local);

no-range:
  killed-by: ports.range
  mistake:
    en: Ignores `endPort`.
    zh: 忽略了 `endPort`。
  changes:
    - file: ports.ts
      from: "return [{ ...rule, ports: { protocol, first: port ?? 0, last: endPort ?? port ?? maxPort } }];"
      to: "return [{ ...rule, ports: { protocol, first: port ?? 0, last: port ?? endPort ?? maxPort } }];"

nobody-means-everybody:
  killed-by: peers.nobody
  mistake:
    en: A selector that matches no pod is treated like a rule without peers, which allows everybody.
    zh: 没有匹配到 Pod 的选择器被当成了没写对端的规则，于是放行了所有人。
  changes:
    - file: compile.ts
      from: "const rule = { ...local, peers: blocks, policy: metaNamespaceKeyFunc(policy) };"
      to: 'const rule = { ...local, peers: blocks.length > 0 ? blocks : resolvePeers([], "", cluster), policy: metaNamespaceKeyFunc(policy) };'

numbers-for-all-peers:
  killed-by: ports.named-egress
  mistake:
    en: Opens each destination's number for all destinations.
    zh: 把每个目的端的端口号对所有目的端都开放了。
  changes:
    - file: ports.ts
      from: |2
                  peers: isIngress ? rule.peers : [blockOf(addressOf(pod))],
      to: ""

only-running:
  killed-by: addresses.phases
  mistake:
    en: Leaves pending pods out, so their init containers are not isolated.
    zh: 漏掉了 Pending 的 Pod，它们的 init 容器因此不受隔离。
  changes:
    - file: addresses.ts
      from: const hasEnded = pod.status?.phase === "Succeeded" || pod.status?.phase === "Failed";
      to: const hasEnded = pod.status?.phase !== "Running";

peers-from-anywhere:
  killed-by: peers.pod-selector
  mistake:
    en: A `podSelector` matches pods in all namespaces, so another team's pod with the same label gets in.
    zh: "`podSelector` 匹配了所有命名空间的 Pod，别的团队带有相同标签的 Pod 也能连进来。"
  changes:
    - file: peers.ts
      from: ": [namespace];"
      to: ": cluster.namespaces.map(nameOf);"

releases-last:
  killed-by: updates.last-policy
  mistake:
    en: Removes a pod's rules while it is still isolated.
    zh: Pod 还处于隔离状态，就删除了它的规则。
  changes:
    - file: update.ts
      from: |2
          for (const entry of without(current.isolated, wanted.isolated)) firewall.release(entry);
      to: ""
    - file: update.ts
      from: |2
          for (const rule of without(current.rules, wanted.rules)) firewall.removeRule(rule);
      to: |2
          for (const rule of without(current.rules, wanted.rules)) firewall.removeRule(rule);
          for (const entry of without(current.isolated, wanted.isolated)) firewall.release(entry);

removes-first:
  killed-by: updates.no-leak
  mistake:
    en: Removes the old rules before the new ones exist.
    zh: 新规则还没写入，就先删除了旧规则。
  changes:
    - file: update.ts
      from: |2
          for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);
      to: |2
          for (const rule of without(current.rules, wanted.rules)) firewall.removeRule(rule);
          for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);

rules-of-all-policies:
  killed-by: isolation.own-rules
  mistake:
    en: Gives a pod the rules of policies that don't select it.
    zh: 把没有选中这个 Pod 的策略的规则也给了它。
  changes:
    - file: compile.ts
      from: for (const policy of policies)
      to: for (const policy of cluster.policies)

sorts-cached-pods:
  killed-by: addresses.reused
  mistake:
    en: The cache's list of pods is sorted in place.
    zh: 直接对缓存的 Pod 列表排序。
  changes:
    - file: addresses.ts
      from: for (const pod of pods) {
      to: for (const pod of (pods as Pod[]).sort((a, b) => +isTerminating(b) - +isTerminating(a))) {

terminating-is-gone:
  killed-by: addresses.terminating
  mistake:
    en: A pod loses its rules and its isolation as soon as it starts to terminate.
    zh: Pod 一开始终止，就失去了规则和隔离。
  changes:
    - file: addresses.ts
      from: if (!owners.has(address) || !isTerminating(pod)) owners.set(address, pod);
      to: if (!isTerminating(pod)) owners.set(address, pod);

two-running-owners:
  killed-by: addresses.two-claims
  mistake:
    en: Only terminating pods give way, so two running pods can own one address.
    zh: 只有正在终止的 Pod 会让出地址，两个运行中的 Pod 可以同时拥有一个地址。
  changes:
    - file: addresses.ts
      from: |2
            if (!owners.has(address) || !isTerminating(pod)) owners.set(address, pod);
      to: |2
            const owner = owners.get(address);
            if (!owner || isTerminating(owner)) owners.set(address, pod);
            else if (!isTerminating(pod)) owners.set(`${address}/${owners.size}`, pod);

unknown-name-opens-all:
  killed-by: ports.unknown-name
  mistake:
    en: A name that the pod lacks leaves the rule without ports, which opens all of them.
    zh: Pod 没有这个端口名时，规则变成了不限端口，所有端口都开放了。
  changes:
    - file: ports.ts
      from: |2
            if (typeof port === "string") return withNamedPort(rule, port, protocol, pods);
      to: |2
            if (typeof port === "string") {
              const rules = withNamedPort(rule, port, protocol, pods);
              return rules.length > 0 ? rules : [rule];
            }

writes-everything:
  killed-by: updates.only-changes
  mistake:
    en: Writes every rule again in each sync.
    zh: 每次同步都把所有规则重写一遍。
  changes:
    - file: update.ts
      from: for (const rule of without(wanted.rules, current.rules)) firewall.addRule(rule);
      to: for (const rule of wanted.rules) firewall.addRule(rule);
