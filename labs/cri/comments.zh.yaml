# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "Builds a container's bundle: the image's file system, and the config for running it (containerd, internal/cri/server). It sets only the namespaces that matter for a pod, and omits mounts, users and resource limits."
  zh: 生成容器的 bundle，即镜像的文件系统加上运行配置（containerd 的 internal/cri/server）。这里只设置与 Pod 有关的命名空间，省略了挂载、用户和资源限制。
- en: Each container gets a copy, so that its writes affect neither the image nor other containers.
  zh: 每个容器各用一份副本，写入时不会影响镜像和其他容器。
- en: The pod's `command` replaces the image's entrypoint. It also discards `Cmd`, which holds the original entrypoint's arguments.
  zh: Pod 的 `command` 会替换镜像的 Entrypoint，同时弃用 `Cmd`，因为 `Cmd` 是原 Entrypoint 的参数。
- en: Merges the image's environment variables with the pod's. The pod's values win.
  zh: 合并镜像和 Pod 的环境变量，重名时以 Pod 的为准。
- en: Keyed by digest, with the lowest layer first.
  zh: 以摘要为键，最底层在前。
- en: The node's image store. An image is identified by its content, and may have several names.
  zh: 节点的镜像存储。镜像以内容为标识，一个镜像可以有多个名称。
- en: Keyed by id.
  zh: 以 id 为键。
- en: Stores the image only once it is complete, so a failed pull leaves nothing behind.
  zh: 镜像下载完整后才保存，所以拉取失败不会留下残缺的镜像。
- en: A concurrent pull may already have stored this image and added its names.
  zh: 并发的另一次拉取可能已经保存了这个镜像，并添加了名称。
- en: Finds an image by its id or by any of its names.
  zh: 按 id 或任意一个名称查找镜像。
- en: Downloads an image, reusing the layers that are already on the node.
  zh: 下载镜像，节点上已有的层直接复用。
- en: Records the image's names. A tag belongs to one image only, and may have moved since the last pull.
  zh: 记录镜像的名称。一个标签只属于一个镜像，而且上次拉取之后可能已改指别的镜像。
- en: Merges an image's layers, lowest first, into one file system. Given.
  zh: 把镜像的各层（从最底层开始）合成一个文件系统。已给出。
- en: Applies a layer and returns the resulting file system, without changing `lower` (image-spec, layer.md). Whiteouts are applied first, wherever they appear in the archive, because they affect only lower layers.
  zh: 应用一层并返回新的文件系统，不改动 `lower`（image-spec 的 layer.md）。whiteout 只作用于下层，所以无论排在归档的什么位置，都最先处理。
- en: A directory is merged with an existing directory. Anything else at the path is removed first, so that nothing is written through a symlink.
  zh: 只有新旧两者都是目录时才合并。其他情况都先删除原有内容，以免顺着符号链接写到别处。
- en: Returns the file that a hard link points to.
  zh: 返回硬链接指向的文件。
- en: "invalid whiteout: $1"
  zh: whiteout 文件不合法：$1
- en: no file to link to at $1
  zh: 链接的目标文件 $1 不存在
- en: The parts of an image reference. A missing part is "".
  zh: 镜像引用的各个部分。缺少的部分为 ""。
- en: The registry's host, including the port.
  zh: 仓库的主机名，含端口。
- en: Splits a reference into its parts, without filling in defaults (distribution/reference, Parse). A colon after the last slash starts the tag. An earlier colon starts a port.
  zh: 把镜像引用拆成各个部分，不补默认值（distribution/reference 的 Parse）。最后一个斜杠之后的冒号是标签的开头，之前的冒号是端口的开头。
- en: The inverse of parseReference. Given.
  zh: parseReference 的逆操作。已给出。
- en: Expands a short name to a full reference. The default registry is Docker Hub (ParseNormalizedNamed).
  zh: 把简写补全为完整的引用，默认仓库是 Docker Hub（ParseNormalizedNamed）。
- en: Returns the reference to pull, which has either a tag or a digest. A digest makes the tag unnecessary (ParseDockerRef).
  zh: 返回实际拉取的引用，标签和摘要二者取一。有摘要时就不需要标签（ParseDockerRef）。
- en: Returns the image id if `text` is one, with or without the `sha256:` prefix. Returns undefined for a name. Given.
  zh: "`text` 是镜像 id（可以不带 `sha256:` 前缀）时返回完整的 id，是名称时返回 undefined。已给出。"
- en: Splits `text` around the character at index `at`. If `at` is -1, returns the whole text and undefined.
  zh: 以下标 `at` 处的字符为界切分 `text`。`at` 为 -1 时，返回整个文本和 undefined。
- en: 'invalid reference format: "$1"'
  zh: 镜像引用的格式不对：“$1”
  keep: true
- en: '"$1" is an id, not a name'
  zh: “$1”是 ID，不是名称
- en: The runtime's dependencies.
  zh: 运行时的依赖。
- en: Generates a new id for a sandbox or a container.
  zh: 每次调用生成一个新 id，供沙箱或容器使用。
- en: The low-level runtimes, keyed by handler name. "" is the default.
  zh: 低层运行时，以 handler 名称为键。"" 表示默认的运行时。
- en: The low-level runtime for all of the pod's containers.
  zh: 该 Pod 的所有容器使用的低层运行时。
- en: True from when the sandbox is set up until it is stopped.
  zh: 沙箱准备好之后、停止之前为 true。
- en: Returns the pod's network mode. `NODE` means that it uses the node's network instead of its own.
  zh: 返回 Pod 的网络模式。`NODE` 表示直接使用节点的网络。
- en: The part of a high-level runtime that runs pods, as in containerd (internal/cri/server) and CRI-O. It manages pods, images and networks, and passes each container to a low-level runtime as a bundle. Its state is in memory, so it does not survive a restart.
  zh: 高层运行时中负责运行 Pod 的部分，与 containerd（internal/cri/server）和 CRI-O 相同。它管理 Pod、镜像和网络，把每个容器做成 bundle 交给低层运行时。状态只保存在内存里，不处理运行时自身的重启。
- en: Records the sandbox before setting it up, so that a repeated call cannot create a second one.
  zh: 先登记沙箱再做准备工作，这样重复的调用就不会再建一个。
- en: Sends SIGTERM and waits up to `timeout` ms. Then sends SIGKILL, which cannot be ignored.
  zh: 先发 SIGTERM，最多等待 `timeout` 毫秒，再发无法被忽略的 SIGKILL。
- en: Look up the container only after it has stopped, so that two overlapping calls do not both delete it.
  zh: 等容器停止后再查找它，避免两个并发的调用重复删除。
- en: Throws if one of `others` has the same name as the new sandbox or container. The name includes the attempt number, so a duplicate means a repeated call.
  zh: "`others` 中已有同名项时抛出错误。名称里包含 attempt，所以重名就说明是重复的调用。"
- en: Whether all fields and labels of the filter match.
  zh: 过滤条件中的字段和标签是否全部匹配。
- en: no runtime for "$1" is configured
  zh: 没有为“$1”配置运行时
  keep: true
- en: image "$1" is not on the node
  zh: 节点上没有镜像“$1”
- en: sandbox "$1" is not ready
  zh: 沙箱“$1”尚未就绪
- en: 'sandbox "$1": not found'
  zh: 找不到沙箱“$1”
  keep: true
- en: 'container "$1": not found'
  zh: 找不到容器“$1”
  keep: true
- en: name "$1" is reserved for "$2"
  zh: 名称“$1”已被“$2”占用
  keep: true
- en: Stage 6. Builds the bundle from which a low-level runtime creates a container. `netns` is the network namespace of the pod's sandbox.
  zh: 阶段 6：生成低层运行时创建容器所需的 bundle。`netns` 是 Pod 沙箱的网络命名空间。
- en: Merges the image's environment variables with the pod's. The pod's values win. Given.
  zh: 合并镜像和 Pod 的环境变量，重名时以 Pod 的为准。已给出。
- en: Stage 3. Returns the layer that turns `lower` into `upper`, sorted by path.
  zh: 阶段 3：返回能把 `lower` 变成 `upper` 的镜像层，条目按路径排序。
- en: Patterns for the parts of an image reference (distribution/reference, regexp.go). Given.
  zh: 镜像引用各部分允许的写法（distribution/reference 的 regexp.go）。本文件已给出。
- en: "A registry host with an optional port: `quay.io`, `localhost:5000`, `[::1]:5000`."
  zh: 仓库的主机名，可以带端口：`quay.io`、`localhost:5000`、`[::1]:5000`。
- en: Lowercase components separated by slashes, such as `library/nginx`.
  zh: 用斜杠分隔的若干段小写名称，例如 `library/nginx`。
- en: The maximum length of a path.
  zh: 路径的最大长度。
- en: SHA-256 is the only algorithm in use.
  zh: 目前只使用 SHA-256。
- en: An image on the node. Add any other fields that you need.
  zh: 节点上的一个镜像。可以按需添加字段。
- en: The tagged names by which the image was pulled.
  zh: 拉取时用过的、带标签的名称。
- en: The names by which the image was pulled, with the manifest's digest instead of a tag.
  zh: 拉取时用过的名称，其中的标签换成了清单的摘要。
- en: The node's image store.
  zh: 节点的镜像存储。
- en: Stage 4. Pulls an image and returns its id. The version below downloads everything each time, and keeps only the latest name. That is enough to run containers.
  zh: 阶段 4：拉取镜像，返回它的 id。下面的写法每次都下载全部内容，而且只保留最近一次的名称，但足以运行容器。
- en: Finds an image by its id or by any of its names. Given.
  zh: 按 id 或任意一个名称查找镜像。已给出。
- en: Stage 4. Removes the image with all its names.
  zh: 阶段 4：删除镜像，连同它的所有名称。
- en: Stage 2. Applies a layer on top of `lower`, and returns the resulting file system. Must not change `lower`.
  zh: 阶段 2：在 `lower` 之上应用一层，返回得到的文件系统。不要改动 `lower`。
- en: Writes one ordinary entry into the tree. It replaces whatever is at its path, except that two directories are merged. Given.
  zh: 把一个普通条目写入文件树。它会替换该路径上原有的内容；新旧两者都是目录时则合并。已给出。
- en: Stage 5. Returns the default policy for a container that has no `imagePullPolicy`.
  zh: 阶段 5：返回容器未设置 `imagePullPolicy` 时的默认策略。
- en: Stage 5. Makes sure that an image is on the node, and returns its id.
  zh: 阶段 5：在创建容器之前，确保镜像已在节点上，返回它的 id。
- en: Stage 1. Splits a reference into its parts, without filling in defaults. Throws an RpcError with the code INVALID_ARGUMENT if it is malformed.
  zh: 阶段 1：把镜像引用拆成各个部分，不补全任何内容。格式不对时抛出 RpcError，code 为 INVALID_ARGUMENT。
- en: "Stage 1. Expands a short name to a full reference: `nginx` becomes `docker.io/library/nginx`."
  zh: 阶段 1：把简写补全为完整的引用，例如 `nginx` 补全为 `docker.io/library/nginx`。
- en: "Stage 1. Returns the reference that the runtime pulls: the full name with either a tag or a digest. The placeholder below knows only names like `web:1`, which is enough to run containers."
  zh: 阶段 1：返回运行时实际拉取的引用，即完整名称加上标签或摘要，二者取一。下面的占位实现只认识 `web:1` 这样的名称，但足以运行容器。
- en: The part of a high-level runtime that runs pods. The read-only methods are given.
  zh: 高层运行时中负责运行 Pod 的部分。只读的方法已给出。
- en: Stage 7. Creates a pod's sandbox, and returns its id.
  zh: 阶段 7：为 Pod 创建沙箱，返回沙箱的 id。
- en: Stage 9. Kills all containers in the sandbox, and releases its network.
  zh: 阶段 9：强制结束沙箱里的所有容器，并释放网络。
- en: Stage 10. Removes a sandbox with its containers, even if they are running.
  zh: 阶段 10：删除沙箱及其中的容器，即使它们还在运行。
- en: Stage 8. Creates a container in the sandbox's low-level runtime, and returns its id.
  zh: 阶段 8：用沙箱的低层运行时创建容器，返回容器的 id。
- en: Stage 8. Starts a container that has been created.
  zh: 阶段 8：启动已创建的容器。
- en: Stage 9. Sends SIGTERM, and then SIGKILL after `timeout` ms.
  zh: 阶段 9：先发 SIGTERM，`timeout` 毫秒后发 SIGKILL。
- en: Stage 10. Removes a container, even if it is running.
  zh: 阶段 10：删除容器，即使它还在运行。
- en: Returns the layer that turns `lower` into `upper`, sorted by path. `docker build` writes one after each instruction (image-spec, layer.md).
  zh: 返回能把 `lower` 变成 `upper` 的那一层，按路径排序。`docker build` 每执行一条指令就写出这样一层（image-spec，layer.md）。
- en: A path needs no whiteout if its directory was deleted or replaced.
  zh: 如果所在目录已被删除或替换，这个路径就不需要 whiteout。
- en: Returns the API server's default for a container that has no `imagePullPolicy`. The tag `latest` is expected to move, so it is always pulled.
  zh: 容器没写 `imagePullPolicy` 时，返回 API Server 的默认值。`latest` 标签的指向经常变化，所以每次都拉取。
- en: Makes sure that an image is on the node, and returns its id (kubelet, pkg/kubelet/images).
  zh: 确保镜像已在节点上，并返回它的 id（kubelet，pkg/kubelet/images）。
