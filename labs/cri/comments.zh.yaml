# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: "The bundle of one container: the image's file system and what is to be done with it (containerd, internal/cri/server). Of the namespaces only those are here that make a pod a pod; mounts, users and limits are left out."
  zh: 一个容器的 bundle：镜像的文件系统，以及怎样运行它（containerd 的 internal/cri/server）。命名空间只列出构成 Pod 所需的那些；挂载、用户和资源限制从略。
- en: "A container's own: what it writes must reach neither the image nor its neighbours."
  zh: 每个容器一份副本：它写入的内容，既不能影响镜像，也不能影响其他容器。
- en: The pod's `command` replaces the image's entrypoint, and its `Cmd` as well, since those were arguments for another program.
  zh: Pod 的 `command` 代替镜像的 Entrypoint，也代替 `Cmd`，因为 `Cmd` 是写给原来那个程序的参数。
- en: The image's variables, and the pod's in the place of those with the same name.
  zh: 镜像的环境变量加上 Pod 的，重名时以 Pod 的为准。
- en: By digest, the lowest first.
  zh: 以摘要为键，最底层在前。
- en: "The images on a node. An image is its content, and names are what was pulled: several may lead to one image."
  zh: 节点上的镜像。镜像由内容决定，名称只是拉取时用的叫法：几个名称可以指向同一个镜像。
- en: By id.
  zh: 以 id 为键。
- en: "The image is there when all of it is: a pull that fails leaves nothing that a container could start from."
  zh: 所有内容都到齐了，镜像才算存在：拉取失败时，不会留下能启动容器的残缺镜像。
- en: Another pull may have brought the same image meanwhile, and given it names.
  zh: 在此期间，另一次拉取可能已经带来了同一个镜像，并给它加上了名称。
- en: By an id or any of its names.
  zh: 按 id 或任意一个名称查找。
- en: Fetches what no other image has brought already.
  zh: 只下载其他镜像还没有带来的层。
- en: A tag belongs to one image only. It may have moved since it was pulled the last time.
  zh: 一个标签只属于一个镜像。上次拉取之后，它可能已经移到了别的镜像上。
- en: All layers of an image, the lowest first, as one file system. Given.
  zh: 把镜像的各层（从最底层开始）合成一个文件系统。已给出。
- en: "The file system that a layer makes of the one below it, which stays as it is (image-spec, layer.md). Whiteouts come first, wherever they stand in the archive: they are about what lower layers made, never about files of their own layer."
  zh: 在下面的文件系统之上应用一层，返回新的文件系统，原来的保持不变（image-spec 的 layer.md）。无论 whiteout 排在归档的什么位置，都先处理：它们只针对下面各层的内容，与本层的文件无关。
- en: Only two directories are merged. Anything else that is at the path goes first, so that nothing is written through a link.
  zh: 只有目录遇到目录时才合并。路径上的其他内容都先删除，以免顺着链接写到别处。
- en: Two names for one file.
  zh: 一个文件，两个名称。
- en: "invalid whiteout: $1"
  zh: whiteout 文件不合法：$1
- en: no file to link to at $1
  zh: 链接的目标文件 $1 不存在
- en: An image reference in its parts. A part that is absent is "".
  zh: 镜像引用的各个部分。没有的部分是 ""。
- en: The registry's host, with its port.
  zh: 仓库的主机名，含端口。
- en: Takes a reference apart and fills nothing in (distribution/reference, Parse). A colon begins a tag only behind the last slash; before it, it is a port's.
  zh: 把镜像引用拆成各个部分，不补全任何内容（distribution/reference 的 Parse）。只有最后一个斜杠之后的冒号才是标签的开头；在它之前的冒号属于端口。
- en: The opposite of parseReference. Given.
  zh: parseReference 的逆操作。已给出。
- en: "What people type, in full: Docker Hub is the registry that nobody writes (ParseNormalizedNamed)."
  zh: 补全平时输入的简写：没有写仓库地址时，就是 Docker Hub（ParseNormalizedNamed）。
- en: "What a runtime pulls: never without a tag or a digest, and never by both, since a digest says it all (ParseDockerRef)."
  zh: 运行时实际拉取的名称：标签和摘要必有其一，但不会同时出现，因为有摘要就足够了（ParseDockerRef）。
- en: The image's id if the text is one, written in full or as 64 digits. Undefined for a name. Given.
  zh: 如果文本是镜像 id（完整的，或只有 64 位数字），返回这个 id；是名称则返回 undefined。已给出。
- en: The text before and behind the character at `at`; with -1, all of it and undefined.
  zh: "`at` 处字符之前和之后的文本；`at` 为 -1 时，返回全部文本和 undefined。"
- en: 'invalid reference format: "$1"'
  zh: 镜像引用的格式不对：“$1”
  keep: true
- en: '"$1" is an id, not a name'
  zh: “$1”是 ID，不是名称
- en: What the runtime needs.
  zh: 运行时的依赖。
- en: A new id each time, for a sandbox or a container.
  zh: 每次调用生成一个新 id，供沙箱或容器使用。
- en: Low-level runtimes by the name of their handler; "" is the usual one.
  zh: 以 handler 名称为键的低层运行时；"" 是默认的那一种。
- en: Runs all the pod's containers.
  zh: 运行这个 Pod 的所有容器。
- en: Until the sandbox is stopped.
  zh: 沙箱停止之前为 true。
- en: "`NODE`: the pod has no network of its own, but that of its node."
  zh: "`NODE`：Pod 没有自己的网络，直接使用节点的网络。"
- en: "The part of a high-level runtime that runs pods, as in containerd (internal/cri/server) and CRI-O. It knows pods, images and networks; each container it hands as a bundle to a low-level runtime. What it keeps is in memory: surviving its own restart is left out."
  zh: 高层运行时中负责运行 Pod 的部分，与 containerd（internal/cri/server）和 CRI-O 相同。它管理 Pod、镜像和网络，把每个容器做成 bundle 交给低层运行时。状态只保存在内存里，不处理运行时自身的重启。
- en: The sandbox is known from the first moment, so that a repeated call cannot make the pod another one.
  zh: 从一开始就记住沙箱，这样重复的调用不会为同一个 Pod 再建一个。
- en: The program gets SIGTERM and `timeout` ms to end by itself; then SIGKILL, which no program can ignore.
  zh: 先发 SIGTERM，给程序 `timeout` 毫秒自行结束；再发 SIGKILL，任何程序都无法忽略它。
- en: "Looked up only now: a call that was made twice must not remove it twice."
  zh: 到这里才查找：同一个调用执行两次时，不能删除两次。
- en: Fails if one of `others` has the same name. Each new attempt has another name, so this is a repeated call.
  zh: 如果 `others` 中已有同名的，就报错。每次新的尝试都有新名称，所以重名说明是重复的调用。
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
- en: Stage 6. What a low-level runtime needs to make a container. `netns` is the network namespace of the pod's sandbox.
  zh: 阶段 6：低层运行时创建容器所需的一切。`netns` 是 Pod 沙箱的网络命名空间。
- en: Stage 3. The layer that makes `upper` of `lower`, sorted by path.
  zh: 阶段 3：把 `lower` 变成 `upper` 的那一层，按路径排序。
- en: What the parts of an image reference may look like (distribution/reference, regexp.go). Given.
  zh: 镜像引用各部分允许的写法（distribution/reference 的 regexp.go）。本文件已给出。
- en: "The host of a registry, with its port if it has one: `quay.io`, `localhost:5000`, `[::1]:5000`."
  zh: 仓库的主机名，可以带端口：`quay.io`、`localhost:5000`、`[::1]:5000`。
- en: "`library/nginx`: lower-case words between slashes."
  zh: "`library/nginx`：用斜杠分隔的小写单词。"
- en: The longest path.
  zh: 路径的最大长度。
- en: SHA-256 is the only algorithm in use.
  zh: 目前只使用 SHA-256。
- en: An image on the node. Add what else you want to remember.
  zh: 节点上的一个镜像。还需要记住别的，可以自行添加。
- en: The names with a tag by which it was pulled.
  zh: 拉取时用过的、带标签的名称。
- en: The same names with the manifest's digest.
  zh: 同样的名称，但带的是清单的摘要。
- en: The images on a node.
  zh: 节点上的镜像。
- en: Stage 4. Fetches an image and returns its id.
  zh: 阶段 4：拉取镜像，返回它的 id。
- en: Stage 4. An image by its id or by any of its names.
  zh: 阶段 4：按 id 或任意一个名称查找镜像。
- en: Stage 4. Removes the image with all its names.
  zh: 阶段 4：删除镜像，连同它的所有名称。
- en: Stage 2. The file system that a layer makes of the one below it. `lower` must stay as it is.
  zh: 阶段 2：在 `lower` 之上应用一层，返回得到的文件系统。不要改动 `lower`。
- en: Stage 5. The policy of a container that has no `imagePullPolicy`.
  zh: 阶段 5：容器没有设置 `imagePullPolicy` 时的策略。
- en: Stage 5. Sees to it that an image is on the node before its container is created, and returns its id.
  zh: 阶段 5：在创建容器之前，确保镜像已在节点上，返回它的 id。
- en: Stage 1. Takes a reference apart and fills nothing in. Throws an RpcError with the code INVALID_ARGUMENT if it is not one.
  zh: 阶段 1：把镜像引用拆成各个部分，不补全任何内容。格式不对时抛出 RpcError，code 为 INVALID_ARGUMENT。
- en: "Stage 1. The full name behind what people type: `nginx` is `docker.io/library/nginx`."
  zh: 阶段 1：补全平时输入的简写：`nginx` 即 `docker.io/library/nginx`。
- en: "Stage 1. What a runtime asks the registry for: the full name with either a tag or a digest."
  zh: 阶段 1：运行时向仓库请求的名称：完整名称，加上标签或摘要，二者取一。
- en: The part of a high-level runtime that runs pods. The methods that only read are given.
  zh: 高层运行时中负责运行 Pod 的部分。只读的方法已给出。
- en: Stage 7. Gives a pod its sandbox, and returns the sandbox's id.
  zh: 阶段 7：为 Pod 创建沙箱，返回沙箱的 id。
- en: Stage 7. Ends everything in the sandbox by force, and gives its network back.
  zh: 阶段 7：强制结束沙箱里的一切，归还网络。
- en: Stage 7.
  zh: 阶段 7。
- en: Stage 7. Hands a bundle to the sandbox's low-level runtime, and returns the container's id.
  zh: 阶段 7：把 bundle 交给沙箱的低层运行时，返回容器的 id。
- en: Stage 7. SIGTERM, and SIGKILL after `timeout` ms.
  zh: 阶段 7：先发 SIGTERM，`timeout` 毫秒后发 SIGKILL。
- en: Stage 7. Also removes a running container.
  zh: 阶段 7：运行中的容器也要能删除。
