# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The bridge plugin. It connects a node's containers to each other and to the outside through a Linux bridge.
  zh: bridge 插件：用 Linux 网桥把节点上的容器彼此连通，并连到外部。
- en: "`ipam` is the plugin that allocates addresses. In this lab it is your HostLocal."
  zh: "`ipam` 是负责分配地址的插件，在本实验中就是你写的 HostLocal。"
- en: Stage 3. Connects a container to the network. In stage 4 you make sure that a failed ADD leaves nothing behind.
  zh: 阶段 3：把容器接入网络。到阶段 4 再确保失败的 ADD 不留下任何东西。
- en: Stage 4. Deletes the container's interface and releases its addresses.
  zh: 阶段 4：删除容器的接口，并释放它的地址。
- en: Given. Fails if any interface, address or route that ADD created is missing.
  zh: 已给出。ADD 创建的接口、地址或路由有任何缺失时报错。
- en: Given. Fails if the plugin cannot connect another container.
  zh: 已给出。插件无法再接入容器时报错。
- en: Given. A deleted container's interfaces disappear with its namespace, so only its addresses need cleaning up.
  zh: 已给出。容器删除后，它的接口随命名空间一起消失，所以只需要清理地址。
- en: Given. Finds an interface in a network namespace, or on the node itself if `netns` is omitted.
  zh: 已给出：查找某个命名空间里的接口；没有 `netns` 时，查找节点自己的接口。
- en: Given. Returns the result of ADD, once the container is connected. `port` is the node's end of the veth pair, and `ips` are the address plugin's entries.
  zh: 已给出。容器接入网络之后，用它生成 ADD 的结果。`port` 是 veth 对在节点上的一端，`ips` 是地址插件返回的各项。
- en: Given. Returns the default route's destination for this address's IP family.
  zh: 已给出。返回该地址所属地址族的默认路由的目的网段。
- en: CNI_NETNS is missing
  zh: 缺少 CNI_NETNS
- en: $1 is missing
  zh: 缺少 $1
- en: the interface $1
  zh: 接口 $1
- en: the connection of $1 to the bridge
  zh: $1 与网桥的连接
- en: the address $1
  zh: 地址 $1
- en: the route to $1
  zh: 通向 $1 的路由
- en: The host-local plugin, which allocates one node's IP addresses. An address is reserved while the folder has a file named after it. The plugin runs as a new process for each call, sometimes concurrently, so all its state must be in the folder.
  zh: host-local 插件，负责分配一个节点的 IP 地址。目录里有以某个地址命名的文件，就表示该地址已被占用。每次调用都会启动新的插件进程，还可能并发运行，所以状态必须全部保存在目录里。
- en: Stage 2. Reserves a free address from the range set with the index `set`, and returns it. Throws if the set is full.
  zh: 阶段 2：从序号为 `set` 的那组范围里占用一个空闲地址并返回。这一组已满时抛出错误。
- en: Stage 2. Releases the addresses of this container's interface.
  zh: 阶段 2：释放该容器的指定接口占用的地址。
- en: Stage 4. Releases every address that does not belong to a valid attachment.
  zh: 阶段 4：释放所有不属于有效 attachment 的地址。
- en: Stage 5. Fails if no address is reserved for this container's interface.
  zh: 阶段 5：该容器的指定接口没有占用任何地址时报错。
- en: Stage 5. Fails with code 50 if there is no address left for another container.
  zh: 阶段 5：如果没有地址可以分给下一个容器，就以错误码 50 报错。
- en: Given. Reserves one address from each range set, or none at all if any set is full.
  zh: 已给出。从每组范围里各占用一个地址；只要有一组已满，就一个也不占用。
- en: Given. Returns the addresses that are reserved for an owner.
  zh: 已给出。返回某个所有者占用的地址。
- en: Given. Returns the reserved addresses and their owners.
  zh: 已给出。返回已被占用的地址及其所有者。
- en: Given. Returns the contents of an address file, which identify the address's owner.
  zh: 已给出：返回地址文件的内容，用来标识地址的所有者。
- en: Given. Returns the range sets in the configuration.
  zh: 已给出：返回配置里的各组范围。
- en: Given. Returns the error message for a full range set.
  zh: 已给出。生成一组范围已满时的错误信息。
- en: $1 has the address $2 already
  zh: $1 已经有地址 $2
- en: "failed to allocate all requested IPs: $1"
  zh: 无法分配所请求的全部 IP：$1
- en: no IP ranges specified
  zh: 没有指定 IP 地址范围
  keep: true
- en: Throws if the network name, container id or interface name is invalid.
  zh: 网络名称、容器 id 或接口名称不合法时抛出错误。
- en: Returns an error if the id is invalid, and undefined otherwise.
  zh: id 不合法时返回错误，否则返回 undefined。
- en: Linux limits interface names to 15 bytes.
  zh: Linux 的接口名称最长 15 个字节。
- en: missing containerID
  zh: 缺少 containerID
  keep: true
- en: "invalid characters in containerID: $1"
  zh: containerID 含有非法字符：$1
  keep: true
- en: missing network name
  zh: 缺少网络名称
  keep: true
- en: "invalid characters found in network name: $1"
  zh: 网络名称含有非法字符：$1
  keep: true
- en: interface name is empty
  zh: 网卡名称为空
  keep: true
- en: "interface name is too long: $1"
  zh: 网卡名称太长：$1
  keep: true
- en: "invalid interface name: $1"
  zh: 网卡名称不合法：$1
  keep: true
- en: "A network's configuration: the plugins that attach a container to it, in order."
  zh: 一个网络的配置：按顺序列出把容器接入该网络的插件。
- en: The version of the CNI specification that the runtime and plugins use.
  zh: 运行时与插件之间使用的规范版本。
- en: The runtime arguments that the plugin asks for, such as `portMappings`.
  zh: 插件声明需要运行时提供的参数，例如 `portMappings`。
- en: Loads the network `name` from a directory, usually /etc/cni/net.d. `files` maps relative paths to contents. Plugin lists (`*.conflist`) take precedence over the older single-plugin files. Within each kind, the first file in alphabetical order wins.
  zh: 从目录（通常是 /etc/cni/net.d）加载名为 `name` 的网络。`files` 是从相对路径到文件内容的映射。插件列表（`*.conflist`）优先于只含一个插件的旧式文件；同类文件按字母顺序取第一个。
- en: Loads the plugins that have their own files, in a subdirectory named after the network.
  zh: 加载单独成文件的插件配置，它们位于以网络名命名的子目录里。
- en: Parses a plugin list. Throws if it does not follow the specification.
  zh: 解析插件列表。不符合规范时抛出错误。
- en: Returns the highest version that both the plugin list and this runtime support. If there is only a `cniVersion`, returns it unchanged.
  zh: 返回插件列表和本运行时都支持的最高版本。只有 `cniVersion` 时原样返回。
- en: Reads a boolean setting, which may also be the string "true" or "false".
  zh: 读取布尔配置项，也接受字符串 "true" 和 "false"。
- en: "$1: no plugin configs found"
  zh: $1：没有找到插件配置
  keep: true
- en: no net configuration with name "$1"
  zh: 找不到名为“$1”的网络配置
  keep: true
- en: "configuration list: no name"
  zh: 配置列表缺少 name
  keep: true
- en: "configuration list: `loadOnlyInlinedPlugins` is true, and no 'plugins' key"
  zh: 配置列表的 loadOnlyInlinedPlugins 为 true，却没有 plugins 字段
  keep: true
- en: "configuration list: no plugins in list"
  zh: 配置列表里没有任何插件
  keep: true
- en: "configuration list: invalid cniVersion"
  zh: 配置列表的 cniVersion 不合法
  keep: true
- en: "configuration list: invalid cniVersions"
  zh: 配置列表的 cniVersions 不合法
  keep: true
- en: "plugin configuration: missing 'type'"
  zh: 插件配置缺少 type
  keep: true
- en: "plugin configuration: invalid name or cniVersion of $1"
  zh: 插件 $1 的配置中，name 或 cniVersion 不合法
- en: "plugin configuration: invalid capabilities of $1"
  zh: 插件 $1 的配置中，capabilities 不合法
- en: "configuration list: invalid value $1 for $2"
  zh: 配置列表中 $2 的值 $1 不合法
  keep: true
- en: $1 is not an object
  zh: $1 必须是对象
- en: a configuration list
  zh: 配置列表
- en: a plugin's configuration
  zh: 插件配置
- en: Stage 7. Makes the pods on all other nodes reachable from the node `self`. It is called again whenever a node is added, removed or changed.
  zh: 阶段 7：让节点 `self` 能访问其他所有节点上的 Pod。每当有节点加入、离开或变化，都会再次调用。
- en: Given. Returns a node's pod ranges, each with the node's address of the same IP family.
  zh: 已给出。返回节点的各个 Pod 网段，每个都配上该节点同一地址族的地址。
- en: A range with all its defaults filled in.
  zh: 已补全所有默认值的范围。
- en: Stage 1. Yields the addresses of a range set in the order in which they are tried. It starts after the last allocated address, and wraps around.
  zh: 阶段 1：按尝试的顺序产出一组范围里的地址：从上次分配的地址之后开始，到末尾后绕回开头。
- en: Given. Whether an address is in a range.
  zh: 已给出。判断地址是否在范围内。
- en: Given. Yields the addresses from `from` to `to`, including both, but not the gateway. `from` must not come after `to`.
  zh: 已给出。产出从 `from` 到 `to` 的地址，包含两端，但跳过网关。`from` 不能在 `to` 之后。
- en: Given. Fills in a range's defaults. Throws if the range is invalid.
  zh: 已给出。为范围补上默认值。范围不合法时抛出错误。
- en: Given. Converts the range's addresses to their canonical form, because they are compared as text and an IPv6 address has many spellings.
  zh: 已给出。把范围里的地址转换成规范形式，因为地址是按文本比较的，而同一个 IPv6 地址有很多种写法。
- en: the subnet $1 is too small
  zh: 子网 $1 太小
- en: $1 is no subnet; do you mean $2?
  zh: $1 不是子网，是想写 $2 吗？
- en: $1 is not in $2
  zh: $1 不在 $2 里
- en: the range $1-$2 is empty
  zh: 范围 $1-$2 是空的
- en: A runtime may ask host-local for specific addresses. The stages do not cover that. Given.
  zh: 运行时可以向 host-local 请求指定的地址，各阶段不涉及这个功能。已给出。
- en: A requested address, and the range that contains it.
  zh: 一个被申请的地址，以及包含它的范围。
- en: The addresses that the runtime asks for in `args.cni.ips` or `runtimeConfig.ips`. A prefix length is ignored.
  zh: 运行时通过 `args.cni.ips` 或 `runtimeConfig.ips` 申请的地址。前缀长度会被忽略。
- en: Removes and returns the first requested address that is in one of the ranges.
  zh: 取出并返回第一个落在这些范围里的申请地址。
- en: Reserves a requested address, and throws if it is not available.
  zh: 占用所请求的地址。该地址不可用时抛出错误。
- en: Formats ranges for an error message.
  zh: 把范围写成文本，用于错误信息。
- en: requested ip $1 is subnet's gateway
  zh: 所请求的 IP $1 是子网的网关
- en: requested IP address $1 is not available in range set $2
  zh: 所请求的 IP 地址 $1 在范围 $2 中不可用
- en: An address in a result. `version` is 4 or 6, and appears in the output only up to CNI 0.4.0.
  zh: 结果中的一个地址。`version` 是 4 或 6，只在 CNI 0.4.0 及更早的版本中输出。
- en: A result in a form that is independent of the CNI version.
  zh: 与 CNI 版本无关的结果表示。
- en: Up to CNI 0.2.0, a result had one address for each IP family.
  zh: 在 CNI 0.2.0 及更早的版本中，每个地址族只有一个地址。
- en: Converts a plugin's standard output to the form that the next plugin gets as `prevResult`. If the output has no version, the configuration's version is used.
  zh: 把插件的标准输出转换成下一个插件收到的 `prevResult`。输出没有写明版本时，按配置的版本处理。
- en: Converts a result to another version of the specification. Fields that the target version lacks are dropped.
  zh: 把结果转换成另一个规范版本。目标版本没有的字段会被丢弃。
- en: Writes the old format, which keeps only the first address of each IP family. It needs at least one address.
  zh: 生成旧格式的结果：每个地址族只保留第一个地址，且至少要有一个地址。
- en: Drops empty fields, like Go's `omitempty`.
  zh: 去掉没有内容的字段，与 Go 的 `omitempty` 一致。
- en: the plugin has written no result
  zh: 插件没有输出结果
- en: "cannot convert: no valid IP addresses"
  zh: 没有有效的 IP 地址，无法转换
  keep: true
- en: unknown version "$1" of a result
  zh: 无法识别结果的版本“$1”
- en: Arguments for the plugins that declare the matching capability, such as `portMappings`.
  zh: 提供给插件的参数，例如 `portMappings`。只有声明了对应 capability 的插件才会收到。
- en: Runs a network's plugins in sequence.
  zh: 依次运行一个网络的各个插件。
- en: Stage 6. Runs ADD on every plugin, and caches the final result.
  zh: 阶段 6：依次执行所有插件的 ADD，并缓存最终结果。
- en: Stage 6. Runs DEL on every plugin, in reverse order.
  zh: 阶段 6：按逆序执行所有插件的 DEL。
- en: Stage 6. Runs CHECK on every plugin.
  zh: 阶段 6：执行所有插件的 CHECK。
- en: Stage 6. Deletes the cached attachments that are no longer valid, and runs GC on every plugin.
  zh: 阶段 6：删除缓存中已失效的 attachment，再执行所有插件的 GC。
- en: Given, as an example of how to run the plugins. STATUS needs neither a container nor a result.
  zh: 已给出，可作参考：STATUS 既不需要容器，也不需要结果。
- en: Given. Runs one plugin and returns its output. For ADD, that is its result.
  zh: 已给出：运行一个插件，返回它输出的内容；对 ADD 来说就是它的结果。
- en: Given. Caches the result of ADD until `#forget` is called.
  zh: 已给出：缓存 ADD 的结果，直到调用 `#forget`。
- en: Given. Returns the cached result of ADD, or undefined if there is none.
  zh: 已给出：返回缓存的 ADD 结果；没有时返回 undefined。
- en: Given. Removes the cached result of ADD.
  zh: 已给出：删除缓存的 ADD 结果。
- en: Given. Returns this network's cached attachments.
  zh: 已给出：返回缓存中属于这个网络的所有 attachment。
- en: "Stage 6. Builds a plugin's input: its own configuration, plus the fields that the runtime adds."
  zh: 阶段 6：生成插件的输入，包括它自己的配置和运行时补充的字段。
- en: version $1 does not support the CHECK command
  zh: $1 版本不支持 CHECK 命令
  keep: true
- en: failed to find plugin "$1"
  zh: 找不到插件“$1”
  keep: true
- en: The supported versions of the specification, oldest first.
  zh: 支持的规范版本，从旧到新排列。
- en: Whether `version` is at least `other`. Throws if either is not a valid version. "" means 0.1.0.
  zh: 判断 `version` 是否不低于 `other`。任一方不是合法的版本号时抛出错误；"" 表示 0.1.0。
- en: invalid version "$1"
  zh: 版本号“$1”不合法
  keep: true
- en: Fills in a range's defaults, and throws if it is invalid (plugins, host-local/backend/allocator/range.go, Canonicalize).
  zh: 为地址范围补上默认值，范围无效则抛出错误（plugins，host-local/backend/allocator/range.go，Canonicalize）。
- en: Yields the addresses of a range set, starting after the last allocated address and wrapping around (allocator.go, GetIter and Next). A released address is therefore reused as late as possible.
  zh: 依次产出一组范围里的地址，从上次分配的地址之后开始，到末尾再绕回开头（allocator.go，GetIter 和 Next）。这样，释放的地址会尽可能晚地被重新使用。
- en: Converts the range's addresses to their canonical form, because they are compared as text and an IPv6 address has many spellings.
  zh: 把范围里的地址转换成规范形式，因为地址是按文本比较的，而同一个 IPv6 地址有很多种写法。
- en: Allocates one node's IP addresses (plugins, ipam/host-local). An address is reserved while there is a file named after it, which contains its owner. The real plugin also locks the folder. Here, the atomic `create` settles races. DNS and routes are omitted. Requesting a specific address is supported, but is not part of the lab.
  zh: 为一个节点分配 IP 地址（plugins，ipam/host-local）。只要存在以某个地址命名的文件，该地址就已被占用，文件内容是它的使用者。真正的插件还会给目录加锁，这里靠原子的 `create` 来解决竞争。DNS 和路由没有实现。可以申请指定的地址，但这不属于实验内容。
- en: The real host-local has no GC yet. This one follows the specification.
  zh: 真正的 host-local 还没有 GC。这里按规范实现。
- en: Returns the reserved addresses and their owners.
  zh: 返回已占用的地址和各自的使用者。
- en: Returns the contents of an address file, in the real plugin's format.
  zh: 返回地址文件的内容，格式和真正的插件一致。
- en: "Connects a node's containers through a bridge (plugins, main/bridge/bridge.go with `isDefaultGateway: true`). VLANs, masquerading and similar features are omitted. Unlike in the real plugin, a failed ADD leaves nothing behind, so it can be retried immediately."
  zh: "用网桥连接一个节点上的容器（plugins，main/bridge/bridge.go，相当于 `isDefaultGateway: true`）。VLAN、地址伪装等功能没有实现。和真正的插件不同，这里的 ADD 失败后不留残余，可以立即重试。"
- en: This throws if the interface already exists. It then belongs to an earlier ADD, and must not be cleaned up.
  zh: 网卡已存在时这里会抛出错误。那块网卡属于之前的某次 ADD，不能把它清理掉。
- en: "Stage 4: the runtime may try again, so a failed ADD undoes its work."
  zh: 阶段 4：运行时可能重试，所以失败的 ADD 要撤销已做的操作。
- en: Gives the container its address, and a default route through the bridge.
  zh: 给容器配上地址，以及一条经过网桥的默认路由。
- en: "Stage 4: a second subnet on the bridge would disconnect some containers."
  zh: 阶段 4：一个网桥上有两个子网，部分容器就会无法通信。
- en: Deletes the interface before releasing its address, so that two containers never share the address.
  zh: 先删除网卡，再释放地址，这样两个容器永远不会同时使用一个地址。
- en: Without a namespace `ifName` would be an interface of the node, such as its network card.
  zh: 没有网络命名空间时，`ifName` 指的会是节点自己的接口，比如它的物理网卡。
- en: A deleted container's interfaces disappear with its namespace, so only its addresses need cleaning up.
  zh: 容器删除后，它的网卡会随命名空间一起消失，所以只需要清理地址。
- en: Returns the default route's destination for this address's IP family.
  zh: 返回这个地址所属 IP 协议族的默认路由的目的网段。
- en: The record of an ADD, which is cached until DEL.
  zh: 一次 ADD 的记录，缓存到 DEL 为止。
- en: Runs the plugins of a network, one after another (cni, libcni/api.go).
  zh: 依次运行一个网络的各个插件（cni，libcni/api.go）。
- en: Removes the cached result last, because a failed DEL is retried and needs it again.
  zh: 最后才删除缓存的结果，因为 DEL 失败后会重试，到时还要用它。
- en: Deletes the cached attachments that are no longer valid, and runs GC on every plugin. A failure does not stop the remaining steps.
  zh: 删除缓存中已经失效的 attachment，再对每个插件执行 GC。某一步失败不影响其余步骤。
- en: Returns the cached result of ADD, converted to the configuration's current version. Before CNI 0.4.0, DEL got no result.
  zh: 返回缓存的 ADD 结果，并转换成配置当前的版本。在 CNI 0.4.0 之前，DEL 拿不到这个结果。
- en: "Builds a plugin's input: its own configuration, plus the fields that the runtime adds (SPEC.md, \"Deriving request configuration from plugin configuration\")."
  zh: 构造插件的输入：它自己的配置，加上运行时补充的字段（SPEC.md，“Deriving request configuration from plugin configuration”）。
- en: Makes the pods on all other nodes reachable, by routing each node's pod range through that node. A cloud's route controller and kindnet do the same, and Flannel calls it host-gw. Correct routes are not touched, so no packets are lost.
  zh: 把每个节点的 Pod 网段路由到该节点，使其他所有节点上的 Pod 都可达。云平台的路由控制器和 kindnet 也是这样做的，Flannel 称之为 host-gw。已经正确的路由不会被改动，所以不会丢包。
- en: A route without a gateway leads to this node's own bridge.
  zh: 没有网关的路由指向本节点自己的网桥。
- en: Returns a node's pod ranges, each with the node's address of the same IP family.
  zh: 返回节点的各个 Pod 网段，每个都配上该节点同一协议族的地址。
- en: Splits the ranges after `last` and swaps the two parts, so that the search starts there.
  zh: 在 `last` 之后把范围切开，再把前后两段对调，让查找从那里开始。
- en: "A failed cleanup is ignored: the caller needs the first error, and will send a DEL anyway."
  zh: 清理失败就忽略：调用方需要的是最初的错误，而且它之后还会再发 DEL。
- en: ADD lists the node's end of the veth pair right before the container's end.
  zh: 在 ADD 的结果里，veth 对在节点的那一端紧挨着排在容器那一端之前。
- en: Checks for a conflict before it adds anything, because an address cannot be removed again.
  zh: 先检查冲突再添加，因为地址加上之后就没法再去掉。
- en: Returns one default route for each IP family, through that family's first gateway.
  zh: 每个 IP 协议族返回一条默认路由，经过该协议族的第一个网关。
- en: Returns the requests for GC and STATUS. Before CNI 1.1.0, those commands did not exist.
  zh: 返回 GC 和 STATUS 的请求。CNI 1.1.0 之前没有这两个命令。
