# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The adapter that the kubelet calls. It combines your functions from stages 1 to 3. It keeps no state in memory, because only Docker's state survives a kubelet restart.
  zh: 供 kubelet 调用的适配器：把你在阶段 1 到 3 写的函数组合起来。它不在内存里保存状态，因为 kubelet 重启之后，只有 Docker 里的状态还在。
- en: Stage 2. Creates a container in a sandbox, and does not start it. Returns the container's id.
  zh: 阶段 2：在沙箱里创建容器，不启动。返回容器的 id。
- en: Stage 2. Maps Docker's seven container states to the CRI's four.
  zh: 阶段 2：把 Docker 的七种容器状态映射为 CRI 的四种。
- en: Stage 2. Returns a container's CRI status.
  zh: 阶段 2：返回容器的 CRI 状态。
- en: Stage 2. Lists the pods' containers that match the filter, including exited ones.
  zh: 阶段 2：列出符合过滤条件的 Pod 容器，包括已经退出的。
- en: Stores CRI objects in Docker, using only container names and labels. The naming scheme is the one that dockershim used.
  zh: 把 CRI 对象保存到 Docker 里。Docker 只提供名称和标签，这里的命名与 dockershim 一致。
- en: The image of the pause container, whose only job is to hold a pod's network.
  zh: pause 容器的镜像。这个容器只负责持有 Pod 的网络。
- en: The label that distinguishes pause containers from a pod's own containers.
  zh: 区分 pause 容器和 Pod 自己的容器的标签。
- en: The label that holds the id of a container's sandbox.
  zh: 保存容器所属沙箱 id 的标签。
- en: "`k8s_POD_web_default_<uid>_0`"
  zh: "`k8s_POD_web_default_<uid>_0`"
- en: "`k8s_app_web_default_<uid>_0`"
  zh: "`k8s_app_web_default_<uid>_0`"
- en: Merges labels and annotations, because Docker has only labels.
  zh: 把标签和注解合在一起，因为 Docker 只有标签。
- en: Converts a pause container to a CRI sandbox.
  zh: 把 pause 容器转换成 CRI 的沙箱。
- en: Converts a Docker container to a CRI container.
  zh: 把 Docker 容器转换成 CRI 的容器。
- en: "The CRI image service, implemented on Docker. Use it as an example: note how each method translates Docker's errors into the results that the CRI expects."
  zh: 用 Docker 实现的 CRI 镜像服务，是一个完整的适配器范例。注意每个方法怎样把 Docker 的错误变成 CRI 要求的结果。
- en: Docker removes one image name (tag) at a time, and keeps an image that still has other names. The CRI expects the image itself to be removed, so remove every name.
  zh: Docker 每次只删除一个名称，还有别的名称时镜像就会保留。CRI 要求删除镜像本身，所以要删除全部名称。
- en: The image was already removed along with one of its other names.
  zh: 删除前面的名称时，镜像已经一并删除了。
- en: Returns undefined if the image is not on the node.
  zh: 节点上没有该镜像时返回 undefined。
- en: Stage 3. DockerShim passes every call through this function. Turn Docker's errors into the ones that the kubelet understands.
  zh: 阶段 3：DockerShim 的每次调用都要经过这个函数。请把 Docker 的错误转成 kubelet 能理解的错误。
- en: Stage 3. Stops a container. Succeeds if it has already stopped or does not exist.
  zh: 阶段 3：停止容器。已经停止或不存在时，不报错。
- en: Stage 3. Removes a container, even a running one.
  zh: 阶段 3：删除容器，运行中的也能删除。
- en: Stage 3. Stops everything in the sandbox.
  zh: 阶段 3：停止沙箱里的所有容器。
- en: Stage 3. Removes everything in the sandbox.
  zh: 阶段 3：删除沙箱里的所有容器。
- en: Stage 4. Runs a pod and returns the id of its sandbox. It uses only the CRI, so it works with any runtime.
  zh: 阶段 4：运行一个 Pod，返回沙箱的 id。只使用 CRI，所以背后可以是任何一种运行时。
- en: Stage 4. Stops a pod. All of its containers share one grace period of `gracePeriod` ms. Removes nothing.
  zh: 阶段 4：停止一个 Pod。所有容器同时开始停止，宽限期为 `gracePeriod` 毫秒。不删除任何东西。
- en: The APIs that an agent on a node can connect to.
  zh: 节点上的 agent 可以连接的 API。
- en: Stage 5. Returns the pods that can reach Docker's socket, as `namespace/name`. They must be migrated before the shim is removed.
  zh: 阶段 5：返回能访问 Docker 套接字的 Pod，格式为 `namespace/name`。移除 shim 之前，它们都要先迁移。
- en: Stage 5. A monitoring agent that reports each running pod container as `namespace/pod/container`. It works only on nodes with dockershim. Make it work on every node.
  zh: 阶段 5：监控 agent 上报的内容，即 Pod 里每个运行中的容器，写成 `namespace/pod/container`。它在有 dockershim 的节点上工作正常，请让它在所有节点上都能工作。
- en: Given. Builds the pod and container configs that the kubelet passes to a runtime.
  zh: 已给出：生成 kubelet 传给运行时的 Pod 配置和容器配置。
- en: Labels that the kubelet puts on every container.
  zh: kubelet 给每个容器打上的标签。
- en: The annotation that holds a container's restart count.
  zh: 保存容器重启次数的注解。
- en: "@param attempt how many sandboxes the pod had before"
  zh: "@param attempt Pod 之前有过几个沙箱"
- en: "@param attempt how many containers of this name the pod had before"
  zh: "@param attempt Pod 之前有过几个同名的容器"
- en: Stage 1. Creates a pod's sandbox, which is a running pause container. Returns the container's id.
  zh: 阶段 1：为 Pod 准备沙箱，即一个运行中的 pause 容器。返回容器的 id。
- en: Stage 1. A sandbox is ready while its pause container is running.
  zh: 阶段 1：pause 容器运行时，沙箱就绪。
- en: Stage 1. Returns a sandbox's CRI status, including its IP address.
  zh: 阶段 1：返回沙箱的 CRI 状态，包括 IP 地址。
- en: Given, as an example for listContainers in stage 2.
  zh: 已给出，供阶段 2 的 listContainers 参考。
- en: A pod's sandbox is a pause container (dockershim, docker_sandbox.go). Its image is on the node already; CNI and checkpoints are left out.
  zh: Pod 的沙箱就是一个 pause 容器（dockershim，docker_sandbox.go）。它的镜像已经在节点上；CNI 和检查点没有实现。
- en: A container of a pod shares the network of its sandbox (dockershim, docker_container.go).
  zh: Pod 里的容器共用沙箱的网络（dockershim，docker_container.go）。
- en: Translates a Docker call's errors into CRI codes. A 409 usually means that the name is taken. Other conflicts, such as starting a container in a stopped sandbox, get the same code, because the kubelet handles them in the same way.
  zh: 调用 Docker，并把错误转换成 CRI 的错误码。冲突通常表示名字已被占用；其他少见的冲突，比如在已结束的沙箱里启动容器，也用同一个错误码，kubelet 对它们一视同仁。
- en: Docker has no concept of a pod, so this stops each container itself. The sandbox container stops last, because it holds the network.
  zh: Docker 不知道这些容器是一起的，所以要分别停止，持有网络的那个最后停。
- en: Ignores a 404, because in the CRI, stopping or removing something that is already gone succeeds. Other errors are rethrown, so that the kubelet retries.
  zh: 在 CRI 里，停止或删除不存在的东西不算错误。其他失败都算，kubelet 会重试。
- en: Runs a pod in the same order as the kubelet (pkg/kubelet/kuberuntime, SyncPod). It starts the sandbox. Then, for each container, it pulls the image if it is missing (`IfNotPresent`), creates the container, and starts it.
  zh: 按 kubelet 的顺序运行一个 Pod（pkg/kubelet/kuberuntime，SyncPod）：先是沙箱，再为每个容器准备镜像、创建、启动。镜像按 `IfNotPresent` 策略拉取。
- en: Stops a pod's containers, and then its sandbox (killPodWithSyncResult). The containers stop in parallel, because they share one grace period.
  zh: 终止一个 Pod（killPodWithSyncResult）：宽限期属于整个 Pod，所以同时停止所有容器，然后停止沙箱。
- en: The sockets that an agent on a node can connect to.
  zh: 节点上可供代理程序连接的套接字。
- en: "`/var/run` is a link to `/run`."
  zh: "`/var/run` 是指向 `/run` 的链接。"
- en: Returns the pods that have a hostPath volume with Docker's socket, or with a directory that contains it.
  zh: 返回存储卷里包含 Docker 套接字的 Pod，挂载了它的上级目录也算。
- en: Returns `namespace/pod/container` for each running container. It uses only the CRI, so it works with any runtime.
  zh: 以 `namespace/pod/container` 的形式返回每个正在运行的容器。它只使用 CRI，所以适用于任何运行时。
