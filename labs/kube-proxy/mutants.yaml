affinity-refresh-keeps-map-order:
  killed-by: affinity.own-timeout
  mistake:
    en: A returning client is not moved to the end of the Map. The scan for expired entries stops at that client, so the clients after it never expire.
    zh: 再次连接的客户端没有移到 Map 末尾，过期扫描到它就停了，排在后面的客户端永远不会过期。
  changes:
    - file: balancer.ts
      from: |2
            clients.delete(client);
      to: ""

all-ranges-at-once:
  killed-by: addresses.source-ranges
  mistake:
    en: A client must be in every source range instead of at least one, so two ranges lock everyone out.
    zh: 要求客户端同时属于所有源地址范围，而不是其中之一，配置两个网段就会拦下所有人。
  changes:
    - file: addresses.ts
      from: 'return [{ notFrom: allowed, verdict: "drop" }, ...rules];'
      to: 'return [...allowed.map((range): Rule => ({ notFrom: [range], verdict: "drop" })), ...rules];'

always-drops:
  killed-by: policies.refusal
  mistake:
    en: Packets are dropped when a Service has no endpoints, so clients time out instead of getting an error.
    zh: Service 没有端点时丢弃数据包，客户端只能等到超时，而不是立即得到错误。
  changes:
    - file: policies.ts
      from: 'return { verdict: usableEndpoints(endpoints).length === 0 ? "reject" : "drop" };'
      to: 'return { verdict: endpoints.length < 0 ? "reject" : "drop" };'

always-rejects:
  killed-by: policies.refusal
  mistake:
    en: Packets are rejected even when another node has an endpoint, so the whole Service appears to be down.
    zh: 其他节点上还有端点时也拒绝数据包，整个 Service 看起来都不可用。
  changes:
    - file: policies.ts
      from: 'return { verdict: usableEndpoints(endpoints).length === 0 ? "reject" : "drop" };'
      to: 'return { verdict: endpoints.length < 0 ? "drop" : "reject" };'

always-the-first:
  killed-by: affinity.spread
  mistake:
    en: Every connection goes to the first endpoint, so one pod does all the work.
    zh: 所有连接都发往第一个端点，负载全压在一个 Pod 上。
  changes:
    - file: balancer.ts
      from: if (affinityTimeout === 0) return this.#random.pick(endpoints);
      to: if (affinityTimeout === 0) return endpoints[0]!;

appends-to-external-ips:
  killed-by: addresses.all
  mistake:
    en: Appends the load balancer's IPs to the port's own list of external IPs.
    zh: 把负载均衡器的 IP 追加到了端口自己的外部 IP 列表里。
  changes:
    - file: addresses.ts
      from: add(port.externalIPs, port.port, external);
      to: |-
        (port.externalIPs as string[]).push(...port.loadBalancerIPs);
        add(port.externalIPs, port.port, external);

back-to-the-first:
  killed-by: affinity.gone
  mistake:
    en: Only a client's first endpoint is remembered, so the client moves twice when that pod restarts.
    zh: 只记住了客户端最初的端点，该 Pod 重启时，客户端会被切换两次。
  changes:
    - file: balancer.ts
      from: "clients.set(client, { endpoint: endpointKey(chosen), seenAt: now });"
      to: "clients.set(client, { endpoint: known ?? endpointKey(chosen), seenAt: now });"

counts-from-the-start:
  killed-by: affinity.timeout
  mistake:
    en: The affinity timeout is measured from the first connection, so even active clients lose their pod.
    zh: 会话保持的超时从第一次连接算起，活跃的客户端也会被换到别的 Pod。
  changes:
    - file: balancer.ts
      from: const known = clients.get(client)?.endpoint;
      to: "const { endpoint: known, seenAt = now } = clients.get(client) ?? {};"
    - file: balancer.ts
      from: "clients.set(client, { endpoint: endpointKey(chosen), seenAt: now });"
      to: "clients.set(client, { endpoint: endpointKey(chosen), seenAt });"

counts-unready:
  killed-by: endpoints.ready
  mistake:
    en: Every endpoint that is not terminating counts as ready, so pods get traffic while they are still starting.
    zh: 只要不在终止中就算就绪，还在启动的 Pod 也会收到流量。
  changes:
    - file: endpoints.ts
      from: const ready = endpoints.filter((endpoint) => endpoint.ready);
      to: const ready = endpoints.filter(({ terminating }) => !terminating);

cuts-tcp:
  killed-by: updates.udp
  mistake:
    en: TCP flows are deleted along with the stale UDP flows.
    zh: 清理失效的 UDP 连接时，把 TCP 连接也删了。
  changes:
    - file: proxier.ts
      from: |2
                if (port.protocol !== "UDP") continue;
      to: ""

cuts-terminating:
  killed-by: updates.udp
  mistake:
    en: UDP flows to terminating endpoints are deleted, although those endpoints are still serving.
    zh: 端点正在终止但仍能服务，它的 UDP 连接却被删除了。
  changes:
    - file: proxier.ts
      from: const endpoints = this.#endpointsOf(service, port).filter((endpoint) => endpoint.serving);
      to: const endpoints = this.#endpointsOf(service, port).filter((endpoint) => endpoint.ready);

deleted-slice-stays:
  killed-by: updates.rules
  mistake:
    en: A deleted slice is ignored, so traffic still goes to pods that are gone.
    zh: 没有处理 EndpointSlice 的删除，流量仍会发往已消失的 Pod。
  changes:
    - file: proxier.ts
      from: |2
            if (before !== undefined) this.#forget(key, ownerOf(before));
      to: ""
    - file: proxier.ts
      from: |2
            if (slice === undefined) return;
      to: |2
            if (slice === undefined) return;
            if (before !== undefined) this.#forget(key, ownerOf(before));

deletes-last:
  killed-by: updates.handover
  mistake:
    en: Old addresses are deleted after new ones are written, so an address that moved to another Service stops working.
    zh: 先写入新地址再删除旧地址，转给另一个 Service 的地址因此失效。
  changes:
    - file: proxier.ts
      from: |2
            for (const [service, chains] of wanted)
              for (const address of this.#written.get(service)?.keys() ?? [])
                if (!chains.has(address)) this.#table.delete(address);
      to: ""
    - file: proxier.ts
      from: |2
                if (!deepEqual(chain, written?.get(address))) this.#table.set(address, chain);
      to: |2
                if (!deepEqual(chain, written?.get(address))) this.#table.set(address, chain);
              for (const address of written?.keys() ?? [])
                if (!chains.has(address)) this.#table.delete(address);

half-the-hints:
  killed-by: endpoints.no-hints
  mistake:
    en: Hints are followed even when some endpoints have none, so those endpoints get no traffic.
    zh: 部分端点没有提示时仍采用提示，这些端点就收不到流量。
  changes:
    - file: endpoints.ts
      from: |2
          if (endpoints.some((endpoint) => !endpoint.ready || hintsOf(endpoint).length === 0))
            return undefined;
      to: ""

health-check-by-udp:
  killed-by: addresses.health-check
  mistake:
    en: The health check port uses the Service's protocol instead of TCP, so every node looks unhealthy for a UDP Service.
    zh: 健康检查端口用了 Service 的协议而不是 TCP，UDP Service 的所有节点都会被判为不健康。
  changes:
    - file: addresses.ts
      from: |2
          if (port.healthCheckNodePort !== 0)
            add(own, port.healthCheckNodePort, [{ verdict: "accept" }], "TCP");
      to: |2
          if (port.healthCheckNodePort !== 0) add(own, port.healthCheckNodePort, [{ verdict: "accept" }]);

hides-pods:
  killed-by: policies.cluster-ip
  mistake:
    en: Traffic between pods is masqueraded, so logs and network policies see node addresses instead of pod addresses.
    zh: Pod 之间的流量也做了地址伪装，日志和网络策略看到的是节点地址而不是 Pod 地址。
  changes:
    - file: policies.ts
      from: 'if (node.masqueradeAll) return [{ verdict: "forward", to, masquerade: true }];'
      to: 'if (node.podCIDRs.length > 0) return [{ verdict: "forward", to, masquerade: true }];'

hints-applied-to-terminating:
  killed-by: endpoints.hints-ready
  mistake:
    en: Hints are also applied to the terminating fallback endpoints, so some usable endpoints get no traffic.
    zh: 对正在终止的备用端点也应用了提示，部分可用端点因此收不到流量。
  changes:
    - file: endpoints.ts
      from: if (endpoints.some((endpoint) => !endpoint.ready || hintsOf(endpoint).length === 0))
      to: if (endpoints.some((endpoint) => hintsOf(endpoint).length === 0))

local-comes-last:
  killed-by: endpoints.local
  mistake:
    en: Endpoints are filtered by readiness before locality, so a ready pod on another node causes a local pod that is terminating but still serving to be left out.
    zh: 先按就绪状态筛选再挑本地端点，其他节点上的就绪 Pod 会挤掉本节点仍能服务的 Pod。
  changes:
    - file: endpoints.ts
      from: return usableEndpoints(endpoints.filter(({ isLocal }) => isLocal));
      to: return usableEndpoints(endpoints).filter(({ isLocal }) => isLocal);

local-for-pods:
  killed-by: policies.from-inside
  mistake:
    en: "externalTrafficPolicy: Local is also applied to traffic from pods, so the load balancer IP fails on nodes without an endpoint."
    zh: "externalTrafficPolicy: Local 也作用到了来自 Pod 的流量，在没有端点的节点上无法访问负载均衡器 IP。"
  changes:
    - file: policies.ts
      from: |2
            { from: node.podCIDRs, verdict: "forward", to: everywhere },
      to: ""

local-hides-the-client:
  killed-by: policies.external-local
  mistake:
    en: "Packets are masqueraded even with externalTrafficPolicy: Local, so the pod cannot see the client's address."
    zh: externalTrafficPolicy 为 Local 时仍做地址伪装，Pod 看不到客户端的地址。
  changes:
    - file: policies.ts
      from: 'here.length > 0 ? { verdict: "forward", to: here } : refusal(endpoints),'
      to: 'here.length > 0 ? { verdict: "forward", to: here, masquerade: true } : refusal(endpoints),'

localhost-anyway:
  killed-by: addresses.node-port-addresses
  mistake:
    en: Node ports are served on 127.0.0.1 even when localhostNodePorts is false.
    zh: localhostNodePorts 为 false 时，仍在 127.0.0.1 上开放节点端口。
  changes:
    - file: addresses.ts
      from: if (isIn(ip, loopback) && (isIPv6(ip) || !node.localhostNodePorts)) return false;
      to: if (isIn(ip, loopback) && isIPv6(ip)) return false;

mixes-families:
  killed-by: addresses.families
  mistake:
    en: A port uses node addresses of both IP families, so one family's rules overwrite the other's.
    zh: 端口使用了两个地址族的节点地址，IPv4 和 IPv6 的规则会互相覆盖。
  changes:
    - file: addresses.ts
      from: const own = node.addresses.filter((ip) => isIPv6(ip) === isIPv6(port.clusterIP));
      to: const own = node.addresses;

mixes-up-policies:
  killed-by: policies.internal-local
  mistake:
    en: internalRules reads the external traffic policy, so internalTrafficPolicy has no effect.
    zh: internalRules 读取的是外部流量策略，internalTrafficPolicy 因此不起作用。
  changes:
    - file: policies.ts
      from: const to = port.internalPolicyLocal
      to: const to = port.externalPolicyLocal

never-forgets:
  killed-by: affinity.timeout
  mistake:
    en: Session affinity never expires, so load is never rebalanced.
    zh: 会话保持永不过期，负载无法重新均衡。
  changes:
    - file: balancer.ts
      from: |2
            for (const [other, { seenAt }] of clients) {
              if (now - seenAt < affinityTimeout) break;
              clients.delete(other);
            }
      to: ""

never-masquerades:
  killed-by: policies.masquerade
  mistake:
    en: Traffic to the cluster IP is never masqueraded, so outside clients get replies from the wrong address.
    zh: 发往集群 IP 的流量从不做地址伪装，集群外客户端收到的响应源地址不对。
  changes:
    - file: policies.ts
      from: '{ verdict: "forward", to, masquerade: true },'
      to: '{ verdict: "forward", to },'

no-affinity:
  killed-by: affinity.same
  mistake:
    en: Session affinity is ignored, so a client may reach a different pod on every connection.
    zh: 忽略了会话保持，客户端每次连接都可能到达不同的 Pod。
  changes:
    - file: balancer.ts
      from: |2
            const known = clients.get(client)?.endpoint;
            const chosen =
              endpoints.find((endpoint) => endpointKey(endpoint) === known) ?? this.#random.pick(endpoints);
      to: |2
            const chosen = this.#random.pick(endpoints);

no-zone:
  killed-by: endpoints.zone
  mistake:
    en: Zone hints are ignored, so traffic crosses zones unnecessarily.
    zh: 忽略了可用区提示，产生了不必要的跨可用区流量。
  changes:
    - file: endpoints.ts
      from: |2
          return (
            hintedTo(node.name, usable, ({ nodeHints }) => nodeHints) ??
            hintedTo(node.zone, usable, ({ zoneHints }) => zoneHints) ??
            usable
          );
      to: |2
          return hintedTo(node.name, usable, ({ nodeHints }) => nodeHints) ?? usable;

node-ports-everywhere:
  killed-by: addresses.node-port-addresses
  mistake:
    en: nodePortAddresses is ignored, so node ports are exposed on networks that were excluded.
    zh: 忽略了 nodePortAddresses，节点端口暴露在了本应排除的网络上。
  changes:
    - file: addresses.ts
      from: return ranges.length === 0 || isIn(ip, ranges);
      to: return ranges.length >= 0;

one-memory-for-all:
  killed-by: affinity.services
  mistake:
    en: Affinity is keyed by client only, so connecting to one Service overwrites the endpoint that was stored for the same client and another Service.
    zh: 会话保持只以客户端为键，访问一个 Service 会覆盖它在另一个 Service 上的记录。
  changes:
    - file: balancer.ts
      from: "{ name, affinityTimeout }: ServicePortInfo,"
      to: "{ affinityTimeout }: ServicePortInfo,"
    - file: balancer.ts
      from: |2
            const clients = this.#clients.get(name) ?? new Map<string, never>();
            this.#clients.set(name, clients);
      to: |2
            const clients = this.#clients.get("") ?? new Map<string, never>();
            this.#clients.set("", clients);

one-policy-for-all:
  killed-by: addresses.policies
  mistake:
    en: The cluster IP uses the external rules, so internalTrafficPolicy has no effect.
    zh: 集群 IP 也用了外部规则，internalTrafficPolicy 因此不起作用。
  changes:
    - file: addresses.ts
      from: import { externalRules, internalRules } from "./policies";
      to: import { externalRules } from "./policies";
    - file: addresses.ts
      from: add([port.clusterIP], port.port, internalRules(port, endpoints, node));
      to: add([port.clusterIP], port.port, external);

outside-is-not-masqueraded:
  killed-by: policies.external-cluster
  mistake:
    en: External traffic is forwarded to other nodes without masquerading, so replies bypass this node.
    zh: 外部流量转发到其他节点时没有做地址伪装，响应会绕过本节点。
  changes:
    - file: policies.ts
      from: 'if (!port.externalPolicyLocal) return [{ verdict: "forward", to: everywhere, masquerade: true }];'
      to: 'if (!port.externalPolicyLocal) return [{ verdict: "forward", to: everywhere }];'

port-for-node-port:
  killed-by: addresses.all
  mistake:
    en: The node's addresses use the Service's port instead of the node port, which can hijack a port on the node.
    zh: 节点地址上用了 Service 的端口而不是节点端口，可能占用节点上其他程序的端口。
  changes:
    - file: addresses.ts
      from: if (port.nodePort !== 0) add(forNodePorts, port.nodePort, external);
      to: if (port.nodePort !== 0) add(forNodePorts, port.port, external);

ranges-for-node-ports:
  killed-by: addresses.source-ranges
  mistake:
    en: Source ranges are also applied to node ports, which blocks load balancers that use node ports.
    zh: 源地址范围也作用到了节点端口，通过节点端口转发的负载均衡器会被拦下。
  changes:
    - file: addresses.ts
      from: if (port.nodePort !== 0) add(forNodePorts, port.nodePort, external);
      to: if (port.nodePort !== 0) add(forNodePorts, port.nodePort, guarded(external, port, own));

ready-or-nothing:
  killed-by: endpoints.terminating
  mistake:
    en: There is no fallback to terminating endpoints, so connections are refused during a rolling update.
    zh: 没有就绪端点时不会退而使用正在终止的端点，滚动更新期间连接会被拒绝。
  changes:
    - file: endpoints.ts
      from: return endpoints.filter(({ serving, terminating }) => serving && terminating);
      to: return ready;

slice-relabel-leaves-old-service-stale:
  killed-by: updates.owner
  mistake:
    en: When a slice's service-name label changes, its old Service is not updated and keeps forwarding to the slice's endpoints.
    zh: EndpointSlice 的 service-name 标签改变后，没有更新原来的 Service，它仍向这些端点转发。
  changes:
    - file: proxier.ts
      from: |2
            if (slice === undefined) return;
      to: |2
            if (slice === undefined) {
              if (before !== undefined) this.#changed.add(ownerOf(before));
              return;
            }
    - file: proxier.ts
      from: |2
            if (keys?.size === 0) this.#slicesOf.delete(service);
            this.#changed.add(service);
      to: |2
            if (keys?.size === 0) this.#slicesOf.delete(service);

slice-too-early:
  killed-by: updates.rules
  mistake:
    en: A slice that arrives before its Service is discarded, so a new Service may have no endpoints.
    zh: 比 Service 先到的 EndpointSlice 被丢弃，新 Service 可能没有端点。
  changes:
    - file: proxier.ts
      from: |2
            const service = ownerOf(slice);
      to: |2
            const service = ownerOf(slice);
            if (!this.#services.has(service)) return;

terminating-is-ready:
  killed-by: endpoints.terminating
  mistake:
    en: Terminating endpoints are used even when ready ones exist, so new connections soon break.
    zh: 有就绪端点时也使用正在终止的端点，新连接很快就会中断。
  changes:
    - file: endpoints.ts
      from: const ready = endpoints.filter((endpoint) => endpoint.ready);
      to: const ready = endpoints.filter(({ serving }) => serving);

udp-cleanup-cluster-ip-only:
  killed-by: updates.udp-all
  mistake:
    en: Stale UDP flows are deleted only for the cluster IP, so flows through a node port or external IP keep going to a dead pod.
    zh: 只清理了集群 IP 上失效的 UDP 连接，经节点端口或外部 IP 的连接仍发往已消失的 Pod。
  changes:
    - file: proxier.ts
      from: import type { Chain, RuleTable } from "./netfilter";
      to: import { addressKey, type Chain, type RuleTable } from "./netfilter";
    - file: proxier.ts
      from: for (const [address, { port }] of this.#written.get(service) ?? []) {
      to: for (const { port } of this.#written.get(service)?.values() ?? []) {
    - file: proxier.ts
      from: |2
                if (port.protocol !== "UDP") continue;
      to: |2
                if (port.protocol !== "UDP") continue;
                const address = addressKey(port.protocol, port.clusterIP, port.port);

udp-goes-on:
  killed-by: updates.udp
  mistake:
    en: Stale UDP flows are never deleted, so DNS queries keep going to a pod that is gone.
    zh: 从不清理失效的 UDP 连接，DNS 查询会一直发往已消失的 Pod。
  changes:
    - file: proxier.ts
      from: if (port.protocol !== "UDP") continue;
      to: if (port.protocol !== "SCTP") continue;

writes-everything:
  killed-by: updates.cost
  mistake:
    en: Every sync rewrites the rules of all Services, which is too slow in a large cluster.
    zh: 每次同步都重写所有 Service 的规则，在大集群里太慢。
  changes:
    - file: proxier.ts
      from: import { deepEqual, type EndpointSlice, type Service } from "@reconcile/api";
      to: import { type EndpointSlice, type Service } from "@reconcile/api";
    - file: proxier.ts
      from: const services = [...this.#changed];
      to: const services = [...new Set([...this.#services.keys(), ...this.#changed])];
    - file: proxier.ts
      from: |2
              const written = this.#written.get(service);
              for (const [address, chain] of chains)
                // Stage 6: an unchanged address is not written again.
                if (!deepEqual(chain, written?.get(address))) this.#table.set(address, chain);
      to: |2
              for (const [address, chain] of chains) this.#table.set(address, chain);

writes-the-same:
  killed-by: updates.same
  mistake:
    en: Unchanged rules are written again, so even a new annotation on a slice causes work on every node.
    zh: 没有变化的规则也被重写，EndpointSlice 多一个注解就会让所有节点白忙一场。
  changes:
    - file: proxier.ts
      from: import { deepEqual, type EndpointSlice, type Service } from "@reconcile/api";
      to: import { type EndpointSlice, type Service } from "@reconcile/api";
    - file: proxier.ts
      from: |2
              const written = this.#written.get(service);
              for (const [address, chain] of chains)
                // Stage 6: an unchanged address is not written again.
                if (!deepEqual(chain, written?.get(address))) this.#table.set(address, chain);
      to: |2
              for (const [address, chain] of chains) this.#table.set(address, chain);

zone-before-node:
  killed-by: endpoints.node
  mistake:
    en: Zone hints are checked before node hints, so node hints have no effect.
    zh: 先检查可用区提示再检查节点提示，节点提示因此不起作用。
  changes:
    - file: endpoints.ts
      from: |2
            hintedTo(node.name, usable, ({ nodeHints }) => nodeHints) ??
      to: ""
    - file: endpoints.ts
      from: |2
            hintedTo(node.zone, usable, ({ zoneHints }) => zoneHints) ??
      to: |2
            hintedTo(node.zone, usable, ({ zoneHints }) => zoneHints) ??
            hintedTo(node.name, usable, ({ nodeHints }) => nodeHints) ??

zone-without-endpoints:
  killed-by: endpoints.no-hints
  mistake:
    en: Hints are followed even when they name only other zones, which leaves this node with no endpoints.
    zh: 提示只指向其他可用区时仍采用提示，本节点因此没有端点可用。
  changes:
    - file: endpoints.ts
      from: "return hinted.length > 0 ? hinted : undefined;"
      to: return hinted;
