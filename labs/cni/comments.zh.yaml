# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: Connects the containers of a node with each other and with the outside, through a bridge.
  zh: 用网桥把节点上的容器彼此连通，并连到外部。
- en: Addresses come from another plugin, `ipam`. Here it is your HostLocal.
  zh: 地址由另一个插件 `ipam` 分配，这里就是你写的 HostLocal。
- en: Stage 3. Connects a container. In stage 4 you make sure that a failed ADD leaves nothing behind.
  zh: 阶段 3：把容器接入网络。到阶段 4 再确保失败的 ADD 不留下任何东西。
- en: Stage 4. Takes back the interface, then the address.
  zh: 阶段 4：先收回接口，再收回地址。
- en: Stage 4. Frees the addresses of containers that are gone.
  zh: 阶段 4：释放已经不存在的容器的地址。
- en: Stage 5. Fails if something that ADD has created is missing.
  zh: 阶段 5：ADD 创建的东西缺了任何一样，就报错。
- en: Stage 5. Fails if another container could not be connected.
  zh: 阶段 5：如果无法再接入一个容器，就报错。
- en: Given. An interface of a namespace; of the node itself if `netns` is missing.
  zh: 已给出：查找某个命名空间里的接口；没有 `netns` 时，查找节点自己的接口。
- en: "Gives out the addresses of one node. An address is taken while there is a file of its name in the folder. The plugin is started anew for each call, several at once if need be: what it has to remember must be in the folder."
  zh: 分配一个节点的地址。目录里有以某个地址命名的文件，就表示这个地址已被占用。每次调用都会重新启动插件，还可能同时运行好几个，所以需要记住的东西必须写进目录。
- en: Stage 2. One address from each set of ranges; if one set has none left, no address at all.
  zh: 阶段 2：从每组范围里各分一个地址；只要有一组用完了，就一个也不分。
- en: Stage 2. Frees the addresses of this container's interface.
  zh: 阶段 2：释放这个容器的这个接口占用的地址。
- en: Stage 4. Frees all addresses but those of the valid attachments.
  zh: 阶段 4：只保留有效连接的地址，释放其余的。
- en: Stage 5. Fails if no address is reserved for this container's interface.
  zh: 阶段 5：如果没有为这个容器的这个接口保留地址，就报错。
- en: Stage 5. Fails with code 50 if there is no address left for another container.
  zh: 阶段 5：如果没有地址可以分给下一个容器，就以错误码 50 报错。
- en: "Given. What is in the file of an address: whose it is."
  zh: 已给出：地址文件的内容，表明地址属于谁。
- en: Given. The sets of ranges in the configuration.
  zh: 已给出：配置里的各组范围。
- en: no IP ranges specified
  zh: 没有指定 IP 地址范围
  keep: true
- en: Throws if a plugin would have to refuse these names.
  zh: 如果插件必须拒绝这些名称，就抛出错误。
- en: What is wrong with the id; undefined if nothing is.
  zh: id 有什么问题；没有问题时为 undefined。
- en: Linux has room for 15 bytes.
  zh: Linux 只留了 15 个字节。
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
- en: "A network: the plugins that connect a container to it, in order."
  zh: 一个网络：把容器接入它的各个插件，按顺序排列。
- en: The version of the specification in which runtime and plugins speak.
  zh: 运行时与插件之间使用的规范版本。
- en: What the plugin wants to be told by the runtime, such as `portMappings`.
  zh: 插件希望运行时告诉它的参数，例如 `portMappings`。
- en: Reads the network `name` from a folder, usually /etc/cni/net.d. `files` are its names and texts; a name may begin with a sub-folder. Lists (`*.conflist`) come before the older files with a single plugin. In both the first name in the alphabet wins.
  zh: 从目录（通常是 /etc/cni/net.d）读取名为 `name` 的网络。`files` 是文件名和内容，文件名前面可以带子目录。列表（`*.conflist`）优先于只含一个插件的旧式文件；两者都以字母顺序在前的为准。
- en: Plugins may also come in files of their own, in a sub-folder with the network's name.
  zh: 插件也可以各用一个文件，放在以网络名命名的子目录里。
- en: Reads a list of plugins. Throws if something in it is not as the specification says.
  zh: 读取插件列表。内容不符合规范时抛出错误。
- en: The highest known one of those that the list supports. A single `cniVersion` is taken as it is.
  zh: 列表支持的版本里，这里认识的最高版本。只有 `cniVersion` 时，原样采用。
- en: A switch is true, false, or one of these words as text.
  zh: 开关的值是 true、false，或者写成文本的这两个词。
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
- en: Stage 7. Makes the pods of all other nodes reachable from the node `self`. It is called again whenever a node has come, gone or changed.
  zh: 阶段 7：让节点 `self` 能访问其他所有节点上的 Pod。每当有节点加入、离开或变化，都会再次调用。
- en: A range in which nothing is left to a default.
  zh: 所有字段都已填好的范围。
- en: Stage 1. Fills in what the configuration leaves out, and refuses a range that makes no sense.
  zh: 阶段 1：补上配置里省略的值，拒绝不合理的范围。
- en: "Stage 1. The addresses of a set of ranges, in the order in which they are tried for a new container: starting after the one that was given last, and round."
  zh: 阶段 1：一组范围里的地址，按为新容器逐个尝试的顺序排列：从上次分出的地址之后开始，到头再从头继续。
- en: An address of a result; `version` is 4 or 6, and was written down up to 0.4.0.
  zh: 结果里的一个地址；`version` 是 4 或 6，到 0.4.0 为止都要写出来。
- en: A result of any version.
  zh: 任意版本的结果。
- en: Up to 0.2.0 there was one address of each family.
  zh: 到 0.2.0 为止，每个协议族只有一个地址。
- en: What a plugin has written to its standard output, in the form that the next one gets as `prevResult`. If the plugin does not say which version it speaks, it is that of the configuration.
  zh: 插件写到标准输出的内容，整理成下一个插件收到的 `prevResult` 的形式。如果插件没有写明版本，就当作配置的版本。
- en: The same result as another version of the specification writes it. What that version does not know is lost.
  zh: 把同一个结果写成另一个规范版本的形式。那个版本没有的字段会丢失。
- en: Only the first address of each family; at least one is needed.
  zh: 每个协议族只取第一个地址；至少要有一个。
- en: Without the fields that say nothing, as Go's `omitempty` leaves them out.
  zh: 去掉没有内容的字段，与 Go 的 `omitempty` 一致。
- en: the plugin has written no result
  zh: 插件没有输出结果
- en: "cannot convert: no valid IP addresses"
  zh: 没有有效的 IP 地址，无法转换
  keep: true
- en: unknown version "$1" of a result
  zh: 无法识别结果的版本“$1”
- en: What the runtime can tell a plugin that asks for it, such as `portMappings`.
  zh: 插件有需要时，运行时能告诉它的参数，例如 `portMappings`。
- en: Runs the plugins of a network, one after another.
  zh: 依次运行一个网络的各个插件。
- en: Stage 6. Runs ADD of all plugins, and remembers the last one's result.
  zh: 阶段 6：依次执行所有插件的 ADD，并记住最后一个插件的结果。
- en: Stage 6. Runs DEL of all plugins, the last one first.
  zh: 阶段 6：执行所有插件的 DEL，从最后一个开始。
- en: Stage 6. Runs CHECK of all plugins.
  zh: 阶段 6：执行所有插件的 CHECK。
- en: Stage 6. Deletes what is remembered and not valid any more, then runs GC of all plugins.
  zh: 阶段 6：先删除还记着、但已经失效的连接，再执行所有插件的 GC。
- en: "Given, as an example: STATUS needs neither a container nor a result."
  zh: 已给出，可作参考：STATUS 既不需要容器，也不需要结果。
- en: "Given. Runs one plugin. Resolves to what it writes: with ADD, its result."
  zh: 已给出：运行一个插件，返回它输出的内容；对 ADD 来说就是它的结果。
- en: Given. Keeps the result of ADD until `#forget`.
  zh: 已给出：保存 ADD 的结果，直到 `#forget`。
- en: Given. What ADD returned in the end; undefined if nothing is remembered.
  zh: 已给出：ADD 的最终结果；没有记录时为 undefined。
- en: Given. Ends what `#remember` has begun.
  zh: 已给出：删除 `#remember` 保存的内容。
- en: Given. The attachments to this network that are remembered.
  zh: 已给出：记录中属于这个网络的所有连接。
- en: "Stage 6. What a plugin reads: its own configuration, and what the runtime adds."
  zh: 阶段 6：插件读到的内容，包括它自己的配置，以及运行时补充的字段。
- en: version $1 does not support the CHECK command
  zh: $1 版本不支持 CHECK 命令
  keep: true
- en: failed to find plugin "$1"
  zh: 找不到插件“$1”
  keep: true
- en: The versions of the specification, from the oldest to the newest that is known here.
  zh: 规范的各个版本，从最早的到这里认识的最新版本。
- en: Whether `version` is `other`, or newer. Throws if one of them is no version; "" stands for 0.1.0.
  zh: '`version` 是否等于或新于 `other`。只要有一个不是版本号就抛出错误；"" 表示 0.1.0。'
- en: invalid version "$1"
  zh: 版本号“$1”不合法
  keep: true
