accepts-host-address:
  killed-by: ranges.refused
  mistake:
    en: A host address such as 10.0.0.5/24 is accepted as a subnet, so a typo goes unnoticed.
    zh: 把 10.0.0.5/24 这样的主机地址当作子网接受，配置写错了也发现不了。
  changes:
    - file: ranges.ts
      from: |2
          if (ip !== first) throw new CNIError(7, `${subnet} is no subnet; do you mean ${first}?`);
      to: ""

address-first:
  killed-by: cleanup.order
  mistake:
    en: The address is released before the interface is deleted, so two containers can briefly share it.
    zh: 先释放地址再删除接口，两个容器可能短暂地使用同一个地址。
  changes:
    - file: bridge.ts
      from: |2
          async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
            const { ifName, netns } = args;
      to: |2
          async del(args: CNIArgs, config: CNIPluginConfig): Promise<void> {
            const { ifName, netns } = args;
            await this.#ipam.del(args, config);
    - file: bridge.ts
      from: |2
              this.#network.deleteLink(ifName, netns);
            await this.#ipam.del(args, config);
      to: |2
              this.#network.deleteLink(ifName, netns);

address-of-the-bridge:
  killed-by: bridge.result
  mistake:
    en: The result assigns the address to the bridge instead of the container's interface.
    zh: 结果里把地址标到了网桥上，而不是容器的接口上。
  changes:
    - file: bridge.ts
      from: "ips: ips.map((ip) => ({ ...ip, interface: 2 })),"
      to: "ips: ips.map((ip) => ({ ...ip, interface: 0 })),"

all-anew:
  killed-by: routes.quiet
  mistake:
    en: All routes are deleted and added again on every sync, so packets are lost in between.
    zh: 每次同步都删除并重建所有路由，其间会丢包。
  changes:
    - file: node_routes.ts
      from: |2
            if (wanted.get(dst) === gw) wanted.delete(dst);
            else network.deleteRoute(dst);
      to: |2
            network.deleteRoute(dst);

all-capabilities:
  killed-by: chain.request
  mistake:
    en: Every plugin gets all the runtime's arguments, including those that it did not declare.
    zh: 每个插件都收到了运行时的全部参数，包括它没有声明的。
  changes:
    - file: runtime.ts
      from: const declared = Object.entries(capabilityArgs).filter(([key]) => capabilities[key] === true);
      to: const declared = Object.entries(capabilityArgs).filter(([key]) => capabilities[key] !== false);

always-available:
  killed-by: checks.status
  mistake:
    en: STATUS always succeeds, so pods are sent to a node that has no address for them.
    zh: STATUS 总是成功，Pod 会被调度到没有地址可分的节点上。
  changes:
    - file: bridge.ts
      from: |2
            await this.#ipam.status(config);
      to: ""

always-the-first:
  killed-by: addresses.different
  mistake:
    en: The first address in the range is always returned, even if it is already reserved.
    zh: 总是返回范围里的第一个地址，即使它已被占用。
  changes:
    - file: host_local.ts
      from: for (const candidate of candidates(ranges, await this.#folder.read(lastFile))) {
      to: for (const candidate of candidates(ranges)) {
    - file: host_local.ts
      from: if (!(await this.#folder.create(ip, owner))) continue;
      to: await this.#folder.write(ip, owner);

any-address-will-do:
  killed-by: checks.address
  mistake:
    en: CHECK verifies that the interface has an address, but not that it is the right one.
    zh: CHECK 只看接口上有没有地址，不看地址对不对。
  changes:
    - file: bridge.ts
      from: if (!addresses.includes(address)) missing(`the address ${address}`);
      to: if (addresses.length === 0) missing(`the address ${address}`);

begins-at-last:
  killed-by: ranges.round
  mistake:
    en: The search starts at the last allocated address instead of after it, so a released address is reused immediately.
    zh: 从上次分配的地址本身开始找，而不是它的下一个，刚释放的地址马上又被分出去。
  changes:
    - file: ranges.ts
      from: if (last !== current.rangeEnd) yield* between(current, nextIP(last), current.rangeEnd);
      to: if (last !== current.rangeEnd) yield* between(current, last, current.rangeEnd);

bridge-per-container:
  killed-by: bridge.neighbours
  mistake:
    en: The bridge is created on every ADD, which fails for the second container.
    zh: 每次 ADD 都创建网桥，从第二个容器起就会失败。
  changes:
    - file: bridge.ts
      from: if (this.#find(bridge) === undefined) this.#network.addBridge(bridge);
      to: this.#network.addBridge(bridge);

bridge-unchecked:
  killed-by: checks.bridge
  mistake:
    en: CHECK verifies that the veth pair exists, but not that it is attached to the bridge.
    zh: CHECK 只确认 veth 对存在，没有确认它接在网桥上。
  changes:
    - file: bridge.ts
      from: if (port !== undefined && this.#find(port.name)?.master !== bridgeOf(config))
      to: if (port !== undefined && this.#find(port.name)?.master === undefined)

check-ignores-route-gateway:
  killed-by: checks.exact
  mistake:
    en: CHECK compares only a route's destination, so it misses a changed gateway.
    zh: CHECK 只比较路由的目的网段，发现不了网关的变化。
  changes:
    - file: bridge.ts
      from: |2
            for (const { dst, gw } of routes)
              if (!present.some((route) => route.dst === dst && (gw ?? route.gw) === route.gw))
      to: |2
            for (const { dst } of routes)
              if (!present.some((route) => route.dst === dst))

checks-anyway:
  killed-by: chain.check
  mistake:
    en: CHECK runs even when the network has disableCheck.
    zh: 网络配置了 disableCheck，仍然执行了 CHECK。
  changes:
    - file: runtime.ts
      from: |2
            if (network.disableCheck) return;
      to: ""

cleans-up-the-first:
  killed-by: cleanup.twice
  mistake:
    en: A second ADD for an existing interface undoes the first ADD, which disconnects the running container.
    zh: 对已有接口再次 ADD 时，把第一次 ADD 的配置清理掉了，运行中的容器因此断网。
  changes:
    - file: bridge.ts
      from: |2
            // This throws if the interface already exists. It then belongs to an earlier ADD, and must not
            // be cleaned up.
            const port = this.#network.addVeth(ifName, netns);
      to: ""
    - file: bridge.ts
      from: |2
            try {
      to: |2
            try {
              const port = this.#network.addVeth(ifName, netns);

del-forwards:
  killed-by: chain.del
  mistake:
    en: DEL runs the plugins in forward order, so it undoes work that later plugins depend on.
    zh: DEL 按正序运行插件，先撤销了后面插件所依赖的配置。
  changes:
    - file: runtime.ts
      from: for (const plugin of [...network.plugins].reverse())
      to: for (const plugin of network.plugins)

deletes-default-route:
  killed-by: routes.gone
  mistake:
    en: Every route that does not lead to a node is deleted, including the default route.
    zh: 删除了所有不通向节点的路由，连默认路由也删了。
  changes:
    - file: node_routes.ts
      from: if (!ours || gw === undefined) continue;
      to: if (gw === undefined) continue;

deletes-network-card:
  killed-by: cleanup.network-card
  mistake:
    en: DEL without a namespace deletes the node's own eth0, which disconnects the node.
    zh: 没有命名空间时，DEL 删除了节点自己的 eth0，节点因此断网。
  changes:
    - file: bridge.ts
      from: if (netns !== undefined && this.#find(ifName, netns) !== undefined)
      to: if (this.#find(ifName, netns) !== undefined)

finished-ones-only:
  killed-by: cleanup.killed
  mistake:
    en: DEL deletes an interface only if it has an address, so an interface left by a killed ADD stays.
    zh: DEL 只删除带地址的接口，ADD 中途被杀留下的接口清理不掉。
  changes:
    - file: bridge.ts
      from: if (netns !== undefined && this.#find(ifName, netns) !== undefined)
      to: if (netns !== undefined && this.#find(ifName, netns)?.addresses.length)

first-address:
  killed-by: routes.both-families
  mistake:
    en: A node's first address is the gateway for all its ranges, so an IPv6 range gets an IPv4 gateway.
    zh: 总用节点的第一个地址作网关，IPv6 网段因此配上了 IPv4 网关。
  changes:
    - file: node_routes.ts
      from: const gw = addresses.find((address) => isIPv6(address) === isIPv6(range));
      to: const gw = addresses[0];

forgets-the-last:
  killed-by: cleanup.gc
  mistake:
    en: GC mistakes last_reserved_ip for an address file, and deletes it.
    zh: GC 把 last_reserved_ip 当成地址文件删除了。
  changes:
    - file: host_local.ts
      from: |2
              if (name.startsWith("last_reserved_ip.")) continue;
      to: ""

forgets-too-early:
  killed-by: chain.del-again
  mistake:
    en: The cached result is removed before the plugins run, so a retried DEL has no prevResult.
    zh: 运行插件之前就删除了缓存的结果，重试 DEL 时没有 prevResult 可用。
  changes:
    - file: runtime.ts
      from: |2
            for (const plugin of [...network.plugins].reverse())
      to: |2
            await this.#forget(network, attachment);
            for (const plugin of [...network.plugins].reverse())
    - file: runtime.ts
      from: |2
              await this.#run("DEL", attachment, requestOf(network, plugin, attachment, result));
            await this.#forget(network, attachment);
      to: |2
              await this.#run("DEL", attachment, requestOf(network, plugin, attachment, result));

frees-namesakes:
  killed-by: addresses.del
  mistake:
    en: DEL matches owners by the prefix of the container id, so it also releases the addresses of other interfaces and containers.
    zh: DEL 按容器 id 的前缀匹配所有者，把其他接口和其他容器的地址也释放了。
  changes:
    - file: host_local.ts
      from: return (await this.#reservations()).filter((each) => each[1] === owner).map(([ip]) => ip);
      to: return (await this.#reservations()).filter((each) => each[1].startsWith(owner.split("\r")[0] ?? "")).map(([ip]) => ip);

gc-finds-network-by-file-prefix:
  killed-by: chain.gc-valid
  mistake:
    en: gc finds a network's attachments by file name prefix, so it also deletes those of a network with a similar name.
    zh: gc 按缓存文件名的前缀查找 attachment，把名称相近的其他网络的 attachment 也删了。
  changes:
    - file: runtime.ts
      from: if (cached?.network === name) found.push(cached.attachment);
      to: if (cached !== null && file.startsWith(`${name}-`)) found.push(cached.attachment);

gc-ignores-interface-name:
  killed-by: cleanup.gc-owners
  mistake:
    en: GC compares only the container id, so a stale interface of a valid container keeps its address.
    zh: GC 只比较容器 id，有效容器上已失效的接口一直占着地址。
  changes:
    - file: host_local.ts
      from: |2
            const owners = new Set(
              valid.map(({ containerID, ifname }) => ownerOf({ containerID, ifName: ifname })),
            );
      to: |2
            const containers = new Set(valid.map(({ containerID }) => containerID));
    - file: host_local.ts
      from: if (!owners.has(owner)) await this.#folder.remove(ip);
      to: if (!containers.has(owner.split("\r\n")[0] ?? "")) await this.#folder.remove(ip);

gc-stops:
  killed-by: chain.gc
  mistake:
    en: gc stops at the first error, so one failing plugin keeps the others from cleaning up.
    zh: gc 遇到第一个错误就停止，一个插件出错，其余插件都无法清理。
  changes:
    - file: runtime.ts
      from: await attempt(this.#run("GC", {}, config));
      to: await this.#run("GC", {}, config);

gives-broadcast:
  killed-by: ranges.defaults
  mistake:
    en: The broadcast address is included in the range, so a container can be given an unusable address.
    zh: 范围里包含了广播地址，容器可能分到无法使用的地址。
  changes:
    - file: ranges.ts
      from: "const rangeEnd = range.rangeEnd ?? (isIPv6(first) ? last : previousIP(last));"
      to: const rangeEnd = range.rangeEnd ?? last;

gives-gateway:
  killed-by: ranges.first
  mistake:
    en: The gateway's address is allocated to a container, which then receives the other containers' traffic.
    zh: 网关的地址被分给了容器，其他容器的流量都会发到它那里。
  changes:
    - file: ranges.ts
      from: "if (ip !== gateway) yield { address: `${ip}/${prefixLength}`, gateway };"
      to: "yield { address: `${ip}/${prefixLength}`, gateway };"

goes-on-after-errors:
  killed-by: chain.stops
  mistake:
    en: ADD continues after a plugin fails, so a broken network is reported as ready.
    zh: 插件出错后 ADD 仍继续执行，不通的网络也被报告为就绪。
  changes:
    - file: runtime.ts
      from: result = readResult(await this.#run("ADD", attachment, config), network.cniVersion);
      to: result = readResult(await this.#run("ADD", attachment, config).catch(() => result), network.cniVersion);

gone-is-an-error:
  killed-by: cleanup.gone
  mistake:
    en: DEL fails if the interface is already gone, so the runtime retries forever and the pod is never deleted.
    zh: 接口已不存在时 DEL 报错，运行时会一直重试，Pod 永远删不掉。
  changes:
    - file: bridge.ts
      from: if (netns !== undefined && this.#find(ifName, netns) !== undefined)
      to: if (netns !== undefined)

ignores-gateway:
  killed-by: ranges.given
  mistake:
    en: The configured gateway is ignored, so the real gateway's address can be given to a container.
    zh: 忽略了配置中的网关，真正的网关地址可能被分给容器。
  changes:
    - file: ranges.ts
      from: "return { subnet, rangeStart, rangeEnd, gateway: range.gateway ?? nextIP(first) };"
      to: "return { subnet, rangeStart, rangeEnd, gateway: nextIP(first) };"

ipam-unchecked:
  killed-by: checks.reservation
  mistake:
    en: The bridge plugin's CHECK does not call the address plugin's CHECK, so a lost reservation goes unnoticed.
    zh: bridge 插件的 CHECK 没有调用地址插件的 CHECK，发现不了占用记录丢失。
  changes:
    - file: bridge.ts
      from: |2
            await this.#ipam.check(args, config);
      to: ""

ipv4-default-only:
  killed-by: bridge.both-families
  mistake:
    en: The IPv4 default route is also used for IPv6 addresses.
    zh: IPv6 地址也用了 IPv4 的默认路由。
  changes:
    - file: bridge.ts
      from: 'return isIPv6(ip) ? "::/0" : "0.0.0.0/0";'
      to: return "0.0.0.0/0";

ipv6-broadcast:
  killed-by: ranges.ipv6
  mistake:
    en: The last address of an IPv6 subnet is excluded, although IPv6 has no broadcast address.
    zh: IPv6 没有广播地址，却也排除了子网的最后一个地址。
  changes:
    - file: ranges.ts
      from: "const rangeEnd = range.rangeEnd ?? (isIPv6(first) ? last : previousIP(last));"
      to: const rangeEnd = range.rangeEnd ?? previousIP(last);

keeps-address:
  killed-by: cleanup.del
  mistake:
    en: DEL deletes the interface but does not release the address, so the range fills up.
    zh: DEL 删除了接口却没有释放地址，地址会逐渐耗尽。
  changes:
    - file: bridge.ts
      from: |2
            await this.#ipam.del(args, config);
      to: ""

keeps-half:
  killed-by: addresses.both-families
  mistake:
    en: When the IPv6 range is full, the IPv4 address is not released, so every retry leaks one.
    zh: IPv6 地址用完时没有释放已分到的 IPv4 地址，每重试一次就泄漏一个。
  changes:
    - file: host_local.ts
      from: |2
              for (const ip of await this.#addressesOf(owner))
                if (!held.includes(ip)) await this.#folder.remove(ip);
      to: ""

leaves-half-an-add:
  killed-by: cleanup.failed
  mistake:
    en: A failed ADD reports its error, but keeps the interface and the address.
    zh: ADD 失败时报了错，却留下了接口和地址。
  changes:
    - file: bridge.ts
      from: |2
              await this.del(args, config);
      to: ""

looks-then-writes:
  killed-by: addresses.at-once
  mistake:
    en: Checking for a free address and reserving it are two steps, so concurrent runs can get the same address.
    zh: 先检查地址是否空闲再写入，并发运行时可能分到同一个地址。
  changes:
    - file: host_local.ts
      from: |2
              if (!(await this.#folder.create(ip, owner))) continue;
      to: |2
              if ((await this.#folder.read(ip)) !== undefined) continue;
              await this.#folder.write(ip, owner);

lowest-free:
  killed-by: addresses.rests
  mistake:
    en: The lowest free address is always used, so packets for a deleted container reach the next container that gets the address.
    zh: 总是分配最小的空闲地址，发给已删除容器的数据包会到达新容器。
  changes:
    - file: host_local.ts
      from: for (const candidate of candidates(ranges, await this.#folder.read(lastFile))) {
      to: for (const candidate of candidates(ranges)) {

never-comes-round:
  killed-by: ranges.round
  mistake:
    en: The search does not wrap around, so the range appears full even though earlier addresses are free.
    zh: 查找到范围末尾后没有绕回开头，前面明明有空闲地址，却认为已经用完。
  changes:
    - file: ranges.ts
      from: |2
          yield* between(current, current.rangeStart, last);
      to: ""

no-list-no-containers:
  killed-by: cleanup.gc-without-list
  mistake:
    en: A missing list of valid attachments is treated as empty, so running containers lose their addresses.
    zh: 把缺少的有效 attachment 列表当成了空列表，运行中容器的地址全被释放。
  changes:
    - file: host_local.ts
      from: |2
            const valid = config["cni.dev/valid-attachments"];
            if (valid === undefined) throw new CNIError(7, "cni.dev/valid-attachments is missing");
      to: |2
            const valid = config["cni.dev/valid-attachments"] ?? [];

no-other-routes:
  killed-by: checks.fine
  mistake:
    en: CHECK fails when another plugin has added a route.
    zh: 别的插件多加一条路由，CHECK 就报错。
  changes:
    - file: bridge.ts
      from: |2
            const present = this.#network.routes(args.netns);
      to: |2
            const present = this.#network.routes(args.netns);
            if (present.length > ips.length + routes.length) missing("a plain list of routes");

no-prev-result:
  killed-by: chain.add
  mistake:
    en: Results are not passed along the chain, so later plugins do not know the container's address.
    zh: 没有把结果传给下一个插件，后面的插件不知道容器的地址。
  changes:
    - file: runtime.ts
      from: "const config = requestOf(network, plugin, attachment, i === 0 ? undefined : result);"
      to: const config = requestOf(network, plugin, attachment);

nobody-is-gateway:
  killed-by: bridge.way-out
  mistake:
    en: The bridge does not get the gateway's address, so containers can reach only each other.
    zh: 没有给网桥配置网关地址，容器只能互访，无法访问外部。
  changes:
    - file: bridge.ts
      from: |2
            this.#ensureAddress(bridge, `${gateway}/${parseCIDR(address).prefixLength}`);
      to: ""

not-plugged-in:
  killed-by: bridge.neighbours
  mistake:
    en: The veth pair is not attached to the bridge, so the container cannot reach anything.
    zh: veth 对没有接到网桥上，容器无法访问任何地址。
  changes:
    - file: bridge.ts
      from: |2
              this.#network.setMaster(port, bridge);
      to: ""

nothing-to-do:
  killed-by: cleanup.gone
  mistake:
    en: DEL returns early when the interface is gone, so the address leaks.
    zh: 接口不存在时 DEL 直接返回，导致地址泄漏。
  changes:
    - file: bridge.ts
      from: |2
            if (netns !== undefined && this.#find(ifName, netns) !== undefined)
              this.#network.deleteLink(ifName, netns);
      to: |2
            if (netns !== undefined && this.#find(ifName, netns) === undefined) return;
            if (netns !== undefined) this.#network.deleteLink(ifName, netns);

other-ranges-from-the-start:
  killed-by: ranges.whole-round
  mistake:
    en: After one range ends, the search goes back to the first range instead of on to the next, so addresses are reused too early.
    zh: 一个范围找完后回到了第一个范围，而不是下一个，地址会被过早复用。
  changes:
    - file: ranges.ts
      from: for (const range of [...ranges.slice(at + 1), ...ranges.slice(0, at)])
      to: for (const range of ranges.filter((other) => other !== current))

owner-comes-later:
  killed-by: addresses.killed
  mistake:
    en: The address file is created before its owner is written, so the address leaks if the plugin is killed in between.
    zh: 先创建地址文件再写入所有者，中途被杀时这个地址再也无法释放。
  changes:
    - file: host_local.ts
      from: |2
              if (!(await this.#folder.create(ip, owner))) continue;
      to: |2
              if (!(await this.#folder.create(ip, ""))) continue;
              await this.#folder.write(ip, owner);

owner-without-interface:
  killed-by: addresses.add
  mistake:
    en: The owner does not include the interface name, so DEL for one interface releases the addresses of all the container's interfaces.
    zh: 所有者里没有记录接口名，对一个接口执行 DEL 会释放所有接口的地址。
  changes:
    - file: host_local.ts
      from: |
        function ownerOf({ containerID, ifName }: CNIArgs): string {
          return `${containerID}\r\n${ifName}`;
      to: |
        function ownerOf({ containerID }: CNIArgs): string {
          return containerID;

past-the-end:
  killed-by: ranges.several
  mistake:
    en: The search runs past the end of a range, into addresses that belong to other nodes.
    zh: 查找越过了范围的终点，进入了其他节点的地址。
  changes:
    - file: ranges.ts
      from: if (last !== current.rangeEnd) yield* between(current, nextIP(last), current.rangeEnd);
      to: yield* between(current, nextIP(last), current.rangeEnd);

route-before-address:
  killed-by: bridge.interface
  mistake:
    en: The default route is added before the interface has an address, so the kernel rejects it.
    zh: 接口还没有地址就添加默认路由，被内核拒绝。
  changes:
    - file: bridge.ts
      from: |2
            if (gateway === undefined) throw new CNIError(100, `no gateway for ${address}`);
      to: |2
            if (gateway === undefined) throw new CNIError(100, `no gateway for ${address}`);
            this.#network.addRoute(everywhere(gateway), gateway, netns);
    - file: bridge.ts
      from: |2
            this.#ensureAddress(bridge, `${gateway}/${parseCIDR(address).prefixLength}`);
            this.#network.addRoute(everywhere(gateway), gateway, netns);
      to: |2
            this.#ensureAddress(bridge, `${gateway}/${parseCIDR(address).prefixLength}`);

route-to-itself:
  killed-by: routes.across
  mistake:
    en: A route is also added for the node's own range, which the bridge already serves.
    zh: 给本节点自己的网段也添加了路由，而它已经由网桥负责。
  changes:
    - file: node_routes.ts
      from: const wanted = new Map(nodes.filter(({ metadata }) => metadata?.name !== self).flatMap(routesTo));
      to: const wanted = new Map(nodes.flatMap(routesTo));

routes-for-ever:
  killed-by: routes.gone
  mistake:
    en: Routes are never deleted, so pods are unreachable when another node takes over a range.
    zh: 从不删除路由，网段被其他节点接手后，其中的 Pod 无法访问。
  changes:
    - file: node_routes.ts
      from: |2
            else network.deleteRoute(dst);
      to: ""

routes-unchecked:
  killed-by: checks.route
  mistake:
    en: CHECK ignores routes, so a container without a default route passes.
    zh: CHECK 没有检查路由，缺少默认路由的容器也能通过。
  changes:
    - file: bridge.ts
      from: |2
            const present = this.#network.routes(args.netns);
            for (const { dst, gw } of routes)
              if (!present.some((route) => route.dst === dst && (gw ?? route.gw) === route.gw))
                missing(`the route to ${dst}`);
      to: ""

same-range-same-route:
  killed-by: routes.moved
  mistake:
    en: Routes are compared only by destination, so a changed gateway is not updated.
    zh: 只按目的网段比较路由，网关变了也不会更新。
  changes:
    - file: node_routes.ts
      from: if (wanted.get(dst) === gw) wanted.delete(dst);
      to: if (wanted.has(dst)) wanted.delete(dst);

status-reserves:
  killed-by: checks.status
  mistake:
    en: STATUS looks for a free address by reserving one, so every call uses one up.
    zh: STATUS 靠预留地址来判断是否还有空闲，每调用一次就少一个。
  changes:
    - file: host_local.ts
      from: if (!hasFree(ranges, taken)) throw new CNIError(50, noneLeft(ranges));
      to: |-
        if (!hasFree(ranges, taken)) throw new CNIError(50, noneLeft(ranges));
        await this.#reserve("status", ranges, 0);

takes-what-is-taken:
  killed-by: addresses.full
  mistake:
    en: The result of create is ignored, so two containers can get the same address.
    zh: 没有检查 create 的返回值，两个容器可能分到同一个地址。
  changes:
    - file: host_local.ts
      from: if (!(await this.#folder.create(ip, owner))) continue;
      to: await this.#folder.create(ip, owner);

two-networks:
  killed-by: cleanup.failed
  mistake:
    en: A second subnet is added to a bridge that still has another network's address.
    zh: 网桥还带着其他网络的地址，又给它加上了第二个子网。
  changes:
    - file: bridge.ts
      from: |2
            if (present.some((other) => isIPv6(other) === isIPv6(address)))
              throw new CNIError(100, `"${bridge}" already has an IP address different from ${address}`);
      to: ""
