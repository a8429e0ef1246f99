# Terms that <Term id="…"> explains; docs/authoring-lessons.md tells how to write them. In alphabetical order of ids.
terms:
  - id: actual-state
    term: { en: actual state, zh: 实际状态 }
    definition:
      en: "What is really there: the pods that exist, the containers that run. An object's status reports it."
      zh: 真实存在的情况：有哪些 Pod，哪些容器在运行。对象的 status 负责反映它。
  - id: admission
    term: { en: admission, zh: 准入 }
    definition:
      en: The step in which an API server completes and checks an object before it is stored, and may refuse it.
      zh: API Server 在写入之前的一步：补全、检查即将存储的内容，必要时拒绝。
  - id: admission-webhook
    term: { en: admission webhook, zh: 准入 webhook }
    definition:
      en: An external server that the API server calls over HTTPS, to change or check an object before it is stored.
      zh: API Server 通过 HTTPS 调用的外部服务器，用来修改或检查即将存储的对象。
  - id: allocatable
    term: { en: allocatable, zh: 可分配量 }
    definition:
      en: "What a node can give to pods, for each resource: its capacity minus what is reserved for the system and the kubelet."
      zh: 节点能够分配给 Pod 的各种资源的量，等于节点容量减去为系统和 kubelet 预留的部分。
  - id: api-initiated-eviction
    term: { en: API-initiated eviction, zh: API 发起的驱逐 }
    definition:
      en: A request that asks the API server to delete a pod, as kubectl drain sends. The server refuses it if that would violate a disruption budget.
      zh: 请求 API Server 删除某个 Pod，kubectl drain 发出的就是这种请求。如果删除会违反中断预算，API Server 会拒绝。
    explainedIn: capstone#lost-node
  - id: api-server
    term: { en: API server, zh: API Server }
    definition:
      en: The server that every client and component talks to. It checks each request, and is the only component that reads and writes etcd.
      zh: 所有客户端和组件都要访问的服务。它检查每个请求，也是唯一读写 etcd 的组件。
    explainedIn: apiserver-chain#chain
  - id: audit-stage
    term: { en: audit stage, zh: 审计阶段 }
    definition:
      en: The point at which an audit event is written while a request is processed, such as RequestReceived or ResponseComplete.
      zh: 请求过程中写下审计事件的时刻，例如 RequestReceived、ResponseComplete。
  - id: authentication
    term: { en: authentication, zh: 认证 }
    definition:
      en: Working out who sent a request, from a certificate or a token.
      zh: 根据证书或令牌，确定请求是谁发来的。
    explainedIn: access-control#authentication
  - id: authorization
    term: { en: authorization, zh: 授权 }
    definition:
      en: Deciding whether a user may perform a request. RBAC is the usual way.
      zh: 判断用户是否有权执行这个请求，通常由 RBAC 完成。
    explainedIn: access-control#authorizers
  - id: autoscaling
    term: { en: autoscaling, zh: 弹性伸缩 }
    definition:
      en: Adding and removing pods or nodes automatically as the load changes. For pods, a HorizontalPodAutoscaler (HPA) does this.
      zh: 随着负载变化，自动增减 Pod 或节点。增减 Pod 由 HorizontalPodAutoscaler（HPA）负责。
    explainedIn: autoscaling#loops
  - id: backoff
    term: { en: backoff, zh: 退避 }
    definition:
      en: Waiting longer after each failure before trying again.
      zh: 每失败一次，就等待更长的时间再重试。
    explainedIn: workqueue#rate-limiters
  - id: bookmark
    term: { en: bookmark, zh: 书签 }
    definition:
      en: A watch event that carries only a newer resource version, so that a client can resume from there.
      zh: 只携带较新资源版本的 watch 事件，客户端可以从这个版本恢复 watch。
    explainedIn: watch-cache#bookmarks
  - id: cel
    term: { en: CEL, zh: CEL }
    definition:
      en: "Common Expression Language: short expressions without loops or side effects, whose cost can be bounded before they run."
      zh: Common Expression Language：一种短小的表达式语言，没有循环和副作用，执行之前就能算出开销的上限。
  - id: cgroup
    term: { en: cgroup, zh: cgroup（控制组） }
    definition:
      en: A group of processes whose CPU and memory usage the Linux kernel counts and limits. It enforces a container's limits.
      zh: 一组进程，Linux 内核统计并限制它们的 CPU 和内存用量。容器的 limit 就是靠它执行的。
  - id: chart
    term: { en: chart, zh: chart }
    definition:
      en: A Helm package. It holds templates for Kubernetes objects and the default values to fill them in with.
      zh: Helm 的软件包，包含 Kubernetes 对象的模板，以及填充模板用的默认值。
  - id: cni
    term: { en: CNI, zh: CNI }
    definition:
      en: "The container network interface: the rules by which a container runtime calls the plugins that connect a container to the network."
      zh: 容器网络接口（container network interface），规定容器运行时怎样调用插件，把容器接入网络。
  - id: compaction
    term: { en: compaction, zh: 压缩 }
    definition:
      en: Discarding old revisions. Afterward, a watch can no longer start from them.
      zh: 丢弃旧的 revision。之后就不能再从这些 revision 开始 watch。
    explainedIn: etcd#compaction
  - id: configmap
    term: { en: ConfigMap, zh: ConfigMap }
    definition:
      en: An object that keeps settings in the cluster, apart from the image. A pod can receive them as environment variables or as files.
      zh: 把配置保存在集群里、与镜像分开的对象。Pod 可以通过环境变量或文件读取这些配置。
    explainedIn: kubectl-basics#configmap
  - id: container-runtime
    term: { en: container runtime, zh: 容器运行时 }
    definition:
      en: A program on each node that pulls images and starts, stops and removes containers, such as containerd.
      zh: 每个节点上负责拉取镜像，以及启动、停止、删除容器的程序，例如 containerd。
  - id: control-plane
    term: { en: control plane, zh: 控制平面 }
    definition:
      en: "The components that manage a cluster: etcd, the API server, the scheduler and the controller manager."
      zh: 管理集群的一组组件：etcd、API Server、调度器和 controller manager。
    explainedIn: high-availability#parts
  - id: controller
    term: { en: controller, zh: 控制器 }
    definition:
      en: A program that keeps comparing the actual state of some objects with their desired state, and acts on the difference.
      zh: 不断对比对象的实际状态与期望状态，并采取行动消除差异的程序。
    explainedIn: why-kubernetes#controller
  - id: cpu-throttling
    term: { en: CPU throttling, zh: CPU 限流 }
    definition:
      en: The kernel pauses a container that has used up its CPU limit, until the next period of 100 ms begins. The container gets slower, and is not killed.
      zh: 容器用完 CPU limit 允许的时间后，内核会暂停它，直到下一个 100 ms 的周期开始。容器只会变慢，不会被杀。
    explainedIn: cri#cgroups
  - id: cri
    term: { en: CRI, zh: CRI }
    definition:
      en: "Container Runtime Interface: the calls that the kubelet makes to a container runtime. Every runtime for Kubernetes implements them."
      zh: 容器运行时接口（Container Runtime Interface）：kubelet 对容器运行时发出的一组调用，Kubernetes 的运行时都要实现它们。
  - id: cron-job
    term: { en: CronJob, zh: CronJob }
    definition:
      en: An object that creates a Job at each time of a schedule.
      zh: 按时间表定期创建 Job 的对象。
    explainedIn: jobs#cron
  - id: csi
    term: { en: CSI, zh: CSI }
    definition:
      en: "Container Storage Interface: the calls that Kubernetes makes to a storage driver, from creating a volume to mounting it for a pod."
      zh: 容器存储接口（Container Storage Interface）：Kubernetes 对存储驱动发出的一组调用，从创建卷到为 Pod 挂载卷。
  - id: custom-resource
    term: { en: custom resource, zh: 自定义资源 }
    definition:
      en: An object of a kind that is not built into Kubernetes. A CustomResourceDefinition (CRD) adds the kind to the API server.
      zh: 不是 Kubernetes 内置类型的对象。它的类型由 CustomResourceDefinition（CRD）添加到 API Server。
  - id: cycle-state
    term: { en: CycleState, zh: CycleState }
    definition:
      en: Data that the scheduler's plugins keep while one pod is being scheduled. It is created for each attempt, and cloned to answer what-if questions.
      zh: 调度一个 Pod 期间，调度器插件保存的数据。每次调度都会新建，做假设时会克隆。
  - id: daemonset
    term: { en: DaemonSet, zh: DaemonSet }
    definition:
      en: A workload that runs one pod on each eligible node, such as a log collector or a network plugin.
      zh: 在每个符合条件的节点上各运行一个 Pod 的工作负载，常用于日志采集器和网络插件。
    explainedIn: statefulsets#daemonsets
  - id: deployment
    term: { en: Deployment, zh: Deployment }
    definition:
      en: An object that keeps a number of copies of a pod running, and replaces them when their template changes.
      zh: 让指定数量的 Pod 副本保持运行的对象。Pod 模板一变，它就用新 Pod 替换旧的。
    explainedIn: kubectl-basics#pod
  - id: desired-state
    term: { en: desired state, zh: 期望状态 }
    definition:
      en: What you have asked for, such as three pods of an application. It is stored in the object's spec.
      zh: 你想要的结果，例如某个应用有三个 Pod。它保存在对象的 spec 里。
  - id: digest
    term: { en: digest, zh: 摘要 }
    definition:
      en: A hash of some content, such as sha256:…. The same content always has the same digest, so an image named by its digest never changes.
      zh: 由内容算出的哈希值，例如 sha256:…。内容相同，摘要就相同，所以用摘要指定的镜像永远不变。
  - id: distributed-lock
    term: { en: distributed lock, zh: 分布式锁 }
    definition:
      en: A lock that processes on different machines share, kept in a store such as ZooKeeper or etcd.
      zh: 不同机器上的进程共用的锁，保存在 ZooKeeper、etcd 这类存储中。
    explainedIn: zookeeper#lock
  - id: dra
    term: { en: dynamic resource allocation, zh: 动态资源分配 }
    definition:
      en: The API through which pods ask for devices such as GPUs by their properties. The scheduler chooses the devices together with the node. It is abbreviated DRA.
      zh: 一套让 Pod 按属性申请 GPU 等设备的 API，由调度器把设备和节点一起选定。简称 DRA。
    explainedIn: gpus#claims
  - id: drain
    term: { en: drain, zh: 排空（drain） }
    definition:
      en: Emptying a node before maintenance. kubectl drain cordons the node, which keeps new pods off it, and then evicts its pods.
      zh: 在维护之前腾空节点。kubectl drain 先封锁（cordon）节点，不让新的 Pod 调度上去，再驱逐上面的 Pod。
    explainedIn: capstone#lost-node
  - id: endpoint
    term: { en: endpoint, zh: 端点 }
    definition:
      en: The IP address of one pod behind a Service. An EndpointSlice lists endpoints with their conditions and nodes, and the ports that they all serve.
      zh: Service 背后某个 Pod 的 IP 地址。EndpointSlice 里列出各个端点的状态和所在节点，以及它们共用的端口。
  - id: ensemble
    term: { en: ensemble, zh: ensemble（ZooKeeper 集群） }
    definition:
      en: The ZooKeeper servers that work together, usually three or five. They keep the same data, and need a majority for every change.
      zh: 共同工作的一组 ZooKeeper 服务器，通常是三台或五台。它们保存同样的数据，每次改动都需要多数派同意。
  - id: etcd
    term: { en: etcd, zh: etcd }
    definition:
      en: The key-value database that stores a cluster's objects. A write counts once a majority of its members has it on disk.
      zh: 保存集群中各种对象的键值数据库。多数成员写入磁盘后，一次写入才算成功。
    explainedIn: etcd
  - id: etcd-tombstone
    term: { en: tombstone (etcd), zh: 墓碑（etcd） }
    definition:
      en: A record in etcd that says that a key was deleted. It is kept so that watchers can learn of the deletion.
      zh: etcd 中表示某个 key 已删除的记录。保留它，watcher 才能得知这次删除。
  - id: event-handler
    term: { en: event handler, zh: 事件处理函数 }
    definition:
      en: A callback that an informer runs when an object has been added, updated or deleted. It should do very little and return at once.
      zh: 对象新增、更新或删除之后，Informer 调用的回调函数。它应当只做很少的事，立即返回。
  - id: expectations
    term: { en: expectations, zh: expectations（期望） }
    definition:
      en: A controller's record of the creations and deletions that it has requested and its cache does not show yet. While any are open, it creates and deletes no more.
      zh: 控制器对自己已经请求、但缓存里还看不到的创建和删除所做的记录。只要还有没等到的，它就不再创建或删除。
    explainedIn: ownership#expectations
  - id: fencing
    term: { en: fencing, zh: fencing（强制隔离） }
    definition:
      en: Making sure that an unreachable process can no longer act, for example by switching its machine off, before another one takes over its work.
      zh: 在别的进程接手之前，先确保失联的进程无法再做任何事，比如关掉它所在的机器。
    explainedIn: statefulsets#fencing
  - id: fencing-token
    term: { en: fencing token, zh: fencing token }
    definition:
      en: A number that a client gets together with a lock, higher than that of every earlier holder. The storage that the lock protects refuses requests with a lower number than it has seen.
      zh: 客户端得到锁时一并得到的数字，比之前所有持有者的都大。锁所保护的存储会拒绝比已见过的更小的数字。
  - id: field-manager
    term: { en: field manager, zh: 字段管理者 }
    definition:
      en: The name under which a client writes an object. The API server records which of the object's fields each manager owns.
      zh: 客户端写入对象时使用的名字。API Server 会记录每个管理者拥有对象的哪些字段。
  - id: finalizer
    term: { en: finalizer, zh: finalizer（终结器） }
    definition:
      en: A name in an object's metadata that delays its deletion until a controller has cleaned up and removed that name.
      zh: 写在对象 metadata 里的一个名字。控制器完成清理并把它移除之前，对象不会被真正删除。
    explainedIn: crd-operator#finalizers
  - id: gang-scheduling
    term: { en: gang scheduling, zh: 成组调度 }
    definition:
      en: Placing a group of pods only if enough of them fit at once, so that a job never holds resources while it waits for more.
      zh: 一组 Pod 只有在同时放得下足够多个时才被调度，这样作业就不会一边占着资源，一边等待更多资源。
    explainedIn: gpus#gangs
  - id: garbage-collector
    term: { en: garbage collector, zh: 垃圾回收器 }
    definition:
      en: The controller that deletes objects whose owners are all gone. It also carries out foreground and orphan deletion.
      zh: 负责删除属主已全部消失的对象的控制器。前台删除和孤立删除也由它完成。
    explainedIn: ownership#request
  - id: gated
    term: { en: gated, zh: 被门控 }
    definition:
      en: A pod is gated if a PreEnqueue plugin keeps it out of the scheduler's queue. It is not tried until the plugin agrees.
      zh: PreEnqueue 插件把 Pod 拦在调度队列之外，在插件同意之前，不会调度它。
  - id: gateway
    term: { en: Gateway, zh: Gateway }
    definition:
      en: An object of the Gateway API that asks a controller for a proxy. Its listeners name the ports and hostnames, and the namespaces whose routes may attach.
      zh: Gateway API 中的对象，请求控制器提供一个代理。它的监听器规定了端口、主机名，以及哪些命名空间的路由可以挂载。
    explainedIn: gateway-api#attach
  - id: generation
    term: { en: generation, zh: generation }
    definition:
      en: In etcd's index, the time from the creation of a key to its deletion. If the key is created again, a new generation begins.
      zh: 在 etcd 的索引里，一个 key 从创建到删除的整个过程。key 再次创建时，开始新的 generation。
  - id: gitops
    term: { en: GitOps, zh: GitOps }
    definition:
      en: A way to run a cluster, in which a controller keeps applying the manifests in a repository, so that a commit is how things change.
      zh: 一种运维集群的方式：由控制器不断 apply 仓库里的清单，一切变更都通过提交来完成。
  - id: graceful-shutdown
    term: { en: graceful shutdown, zh: 优雅终止 }
    definition:
      en: Giving a container time to finish its work between SIGTERM and SIGKILL.
      zh: 在 SIGTERM 和 SIGKILL 之间，给容器留出收尾的时间。
    explainedIn: kubelet#ending
  - id: handler-filter
    term: { en: filter (API server), zh: 过滤器（API Server） }
    definition:
      en: A wrapper around a request handler. It can do something before or after the handler, or answer in its place.
      zh: 包在请求处理器外面的一层，可以在处理器之前或之后做一些事，也可以代替它返回响应。
  - id: heap
    term: { en: heap, zh: 堆 }
    definition:
      en: A tree, stored in an array, whose smallest element is always at the top. Adding an element and removing the smallest are fast even in a large heap.
      zh: 用数组保存的树，最小的元素始终在堆顶。即使元素很多，加入元素和取出最小元素也很快。
  - id: heartbeat
    term: { en: heartbeat, zh: 心跳 }
    definition:
      en: A message that a component repeats to show that it is alive. A kubelet's heartbeats are the renewals of its Lease and its status reports.
      zh: 组件为表明自己还活着而反复发送的消息。kubelet 的心跳包括 Lease 续约和状态上报。
    explainedIn: node-health#heartbeat
  - id: helm-release
    term: { en: release, zh: release }
    definition:
      en: One named installation of a Helm chart. Each install, upgrade or rollback adds a revision to it.
      zh: Helm chart 的一个具名安装实例。每次安装、升级或回滚都会为它新增一个修订版本。
  - id: herd-effect
    term: { en: herd effect, zh: 惊群（羊群效应） }
    definition:
      en: Many clients wake up for a change that only one of them can use, and all ask the server at once.
      zh: 一次变化唤醒了大量客户端，其中只有一个用得上，它们却同时向服务器发出请求。
  - id: high-availability
    term: { en: high availability, zh: 高可用 }
    definition:
      en: Running several replicas of a component, so that it survives the loss of a machine.
      zh: 为组件运行多个副本，即使一台机器故障也能继续工作。
    explainedIn: high-availability#parts
  - id: httproute
    term: { en: HTTPRoute, zh: HTTPRoute }
    definition:
      en: An object of the Gateway API with rules that send matching HTTP requests to backends. It takes effect only if a Gateway that it names admits it.
      zh: Gateway API 中的对象，用规则把匹配的 HTTP 请求发往后端。只有被它引用的 Gateway 接纳之后才会生效。
    explainedIn: gateway-api#attach
  - id: idempotent
    term: { en: idempotent, zh: 幂等 }
    definition:
      en: An operation is idempotent if running it many times has the same result as running it once.
      zh: 执行多次与执行一次的结果相同，这样的操作就是幂等的。
  - id: image
    term: { en: image, zh: 镜像 }
    definition:
      en: A container's files and settings, packaged as layers and stored in a registry.
      zh: 容器的文件和配置，按层打包，存放在镜像仓库里。
    explainedIn: cri#layers
  - id: image-layer
    term: { en: layer, zh: 层 }
    definition:
      en: An archive with the files that one step of an image added or changed. A runtime stacks all layers of an image into one file system.
      zh: 一个归档，包含构建镜像的某一步新增或改动的文件。运行时把镜像的各层叠成一个文件系统。
  - id: indexer
    term: { en: indexer, zh: Indexer }
    definition:
      en: An informer's local store of the objects it watches, with indexes. Workers read from it instead of from the API server.
      zh: Informer 在本地维护的对象存储，带有索引。worker 从这里读取，不必访问 API Server。
  - id: informer
    term: { en: informer, zh: Informer }
    definition:
      en: The part of client-go that lists and watches one kind of object, keeps a local cache of them, and calls event handlers when they change.
      zh: client-go 中负责 list 和 watch 某一类对象的组件：它维护本地缓存，并在对象变化时调用事件处理函数。
    explainedIn: informer#parts
  - id: ingress
    term: { en: Ingress, zh: Ingress }
    definition:
      en: A built-in object with rules that send HTTP requests to Services by host and path. It does nothing until an ingress controller configures a proxy from it.
      zh: 内置对象，按主机名和路径把 HTTP 请求发往 Service。要有 Ingress 控制器据此配置代理，它才会起作用。
    explainedIn: gateway-api#ingress
  - id: job
    term: { en: Job, zh: Job }
    definition:
      en: An object that runs pods until a given number of them have succeeded, and replaces those that fail.
      zh: 不断运行 Pod、直到成功的数量达到要求的对象，失败的 Pod 会被替补。
    explainedIn: jobs#counter
  - id: json-patch
    term: { en: JSON Patch, zh: JSON Patch }
    definition:
      en: A list of steps (add, remove, replace, move, copy, test) that turn one JSON document into another; RFC 6902.
      zh: 把一份 JSON 文档变成另一份的一串操作（add、remove、replace、move、copy、test），见 RFC 6902。
  - id: key
    term: { en: key, zh: key }
    definition:
      en: "The name that a queue uses for an object: namespace/name, or just the name if the object has no namespace."
      zh: 队列用来指代对象的名字，即 namespace/name；不分命名空间的对象就只有 name。
  - id: kube-proxy
    term: { en: kube-proxy, zh: kube-proxy }
    definition:
      en: The program on every node that turns Services and their endpoints into rules for the node's kernel.
      zh: 运行在每个节点上的程序，把 Service 和它的端点变成节点内核里的规则。
  - id: kubelet
    term: { en: kubelet, zh: kubelet }
    definition:
      en: The agent on each node that runs the pods assigned to that node, and reports how they are doing.
      zh: 每个节点上的代理程序：运行分配到该节点的 Pod，并上报它们的状态。
    explainedIn: kubectl-apply#kubelet
  - id: label
    term: { en: label, zh: 标签 }
    definition:
      en: A key and a value on an object, such as app=web. Services and controllers find their pods by selecting labels.
      zh: 对象上的一个键值对，比如 app=web。Service 和控制器通过选择标签来找到自己的 Pod。
    explainedIn: kubectl-basics#service
  - id: leader-election
    term: { en: leader election, zh: 选主 }
    definition:
      en: Choosing which one of several replicas is active. Kubernetes components use a Lease object for this.
      zh: 从多个副本中选出一个来工作。Kubernetes 的组件通过 Lease 对象来完成。
    explainedIn: high-availability#election
  - id: learner
    term: { en: learner, zh: learner }
    definition:
      en: A member of a Raft cluster that receives the log but has no vote. It counts neither in elections nor for commits.
      zh: Raft 集群中只接收日志、没有投票权的成员，选举和提交都不计入它。
  - id: lease
    term: { en: lease, zh: 租约 }
    definition:
      en: A grant for a limited time that has to be renewed. When a lease in etcd expires, the keys that belong to it are deleted.
      zh: 一段有效期，要不断续约才能延长。在 etcd 里，租约到期时，绑定的 key 会被删除。
  - id: level-triggered
    term: { en: level-triggered, zh: 水平触发 }
    definition:
      en: Acting on the current state instead of on each change that led to it. Missed or repeated events then do no harm.
      zh: 依据当前状态行动，而不是依据导致它的每一次变化。这样一来，事件丢了或重复了都无妨。
  - id: linearizable
    term: { en: linearizable, zh: 线性一致 }
    definition:
      en: Results are linearizable if they look as if a single machine executed all operations one after the other, each at some moment between request and answer.
      zh: 结果看起来就像由一台机器逐个执行所有操作，每个操作都在请求与回复之间的某个时刻生效。
  - id: linux-namespace
    term: { en: Linux namespace, zh: Linux 命名空间 }
    definition:
      en: A kernel feature that gives processes their own view of one part of the system, such as process ids or the network. It is unrelated to Kubernetes namespaces.
      zh: 内核的一项功能，让进程对进程号、网络等系统的某一部分拥有独立的视图。它与 Kubernetes 的命名空间无关。
  - id: masquerade
    term: { en: masquerade, zh: 地址伪装 }
    definition:
      en: To replace the sender's address in a packet with the node's own, so that the answer comes back through this node.
      zh: 把包的来源地址换成节点自己的地址，让响应经过这个节点返回。
  - id: mirror-pod
    term: { en: mirror pod, zh: 镜像 Pod }
    definition:
      en: An object that the kubelet creates in the API to show a static pod. Deleting it does not affect the containers.
      zh: kubelet 在 API 里创建的对象，用来展示静态 Pod。删除它不影响容器。
  - id: namespace
    term: { en: namespace, zh: 命名空间 }
    definition:
      en: A named group of objects in a cluster. Two pods can have the same name if they are in different namespaces.
      zh: 集群中对象的分组。不同命名空间里的 Pod 可以重名。
    explainedIn: kubectl-basics#files
  - id: negative-caching
    term: { en: negative caching, zh: 否定缓存 }
    definition:
      en: Remembering that a DNS name or record does not exist. A name that is created meanwhile stays missing until the entry expires.
      zh: 把“某个 DNS 名字或记录不存在”也缓存下来。在条目过期之前，即使名字已经创建，也依然查不到。
    explainedIn: dns#cache
  - id: network-namespace
    term: { en: network namespace, zh: 网络命名空间 }
    definition:
      en: A separate network stack in the Linux kernel, with its own interfaces, addresses and routes. All containers of a pod share one.
      zh: Linux 内核里一套独立的网络栈，有自己的接口、地址和路由。同一个 Pod 的所有容器共用一个。
  - id: network-partition
    term: { en: network partition, zh: 网络分区 }
    definition:
      en: A failure in which some machines keep running but cannot reach the others.
      zh: 一部分机器仍在运行，却无法与其余机器通信的故障。
    explainedIn: raft-election#partitions
  - id: network-policy
    term: { en: NetworkPolicy, zh: NetworkPolicy（网络策略） }
    definition:
      en: An object that selects pods by their labels, and lists the connections that they may accept or open. The network plugin enforces it, if it can.
      zh: 一种对象，按标签选出一些 Pod，并列出它们可以接受或发起哪些连接。它由网络插件执行，前提是插件支持。
    explainedIn: network-policy#isolation
  - id: node
    term: { en: node, zh: 节点 }
    definition:
      en: A machine that runs pods.
      zh: 运行 Pod 的机器。
    explainedIn: kubectl-basics
  - id: node-lifecycle-controller
    term: { en: node lifecycle controller, zh: 节点生命周期控制器 }
    definition:
      en: The controller that watches the nodes' heartbeats, marks silent nodes as Unknown, and taints nodes according to their conditions.
      zh: 监听节点心跳的控制器：把失联的节点标记为 Unknown，并根据 condition 给节点打污点。
    explainedIn: node-health#silence
  - id: node-pressure-eviction
    term: { en: node-pressure eviction, zh: 节点压力驱逐 }
    definition:
      en: Ending a pod because its node runs short of memory, disk space or process ids. The kubelet does this on its own, without regard to disruption budgets.
      zh: 节点的内存、磁盘或进程号不足时，kubelet 自行结束某个 Pod，不考虑中断预算。
  - id: nominated-node
    term: { en: nominated node, zh: 提名节点 }
    definition:
      en: The node that the scheduler has in mind for a pod that is not bound yet, usually because preemption is making room there. It is in status.nominatedNodeName, and the pod may still end up elsewhere.
      zh: 调度器为尚未绑定的 Pod 预先选定的节点，通常是因为抢占正在那里腾出位置。它写在 status.nominatedNodeName 里，Pod 最终可能去了别处。
  - id: object-generation
    term: { en: metadata.generation, zh: metadata.generation }
    definition:
      en: A counter in an object, which the API server increases whenever the spec changes. A controller reports the last one that it has handled as observedGeneration.
      zh: 对象里的一个计数器，spec 每变化一次，API Server 就把它加 1。控制器用 observedGeneration 报告自己处理到了哪一次。
    explainedIn: gateway-api#status
  - id: oci
    term: { en: OCI, zh: OCI }
    definition:
      en: "Open Container Initiative: the organization that standardizes images, and how a single container is run."
      zh: 开放容器倡议（Open Container Initiative）：制定镜像标准，以及如何运行单个容器的标准的组织。
  - id: oci-bundle
    term: { en: bundle, zh: bundle }
    definition:
      en: A directory with a root file system and a config.json. A low-level runtime such as runc makes a container from it.
      zh: 一个目录，包含根文件系统和 config.json。runc 这样的低层运行时用它创建容器。
  - id: oom-kill
    term: { en: OOM kill, zh: OOM kill（内存不足被杀） }
    definition:
      en: The kernel kills a container's processes, because it has reached its memory limit or its node is out of memory. The container shows the reason OOMKilled and exit code 137.
      zh: 容器用到了内存 limit，或者节点内存耗尽时，内核杀掉容器里的进程。容器的退出原因是 OOMKilled，退出码是 137。
  - id: operator
    term: { en: operator, zh: Operator }
    definition:
      en: A controller for a custom resource. It knows how to run one particular application or system.
      zh: 管理自定义资源的控制器，懂得怎样运维某个特定的应用或系统。
  - id: optimistic-concurrency
    term: { en: optimistic concurrency, zh: 乐观并发控制 }
    definition:
      en: Objects are not locked while someone changes them. Instead, a write says which version it is based on, and is refused if that version is no longer current.
      zh: 修改之前不加锁。写入时注明依据的是哪个版本；如果它已不是当前版本，写入就被拒绝。
  - id: ordinal
    term: { en: ordinal, zh: 序号 }
    definition:
      en: The number of a StatefulSet's pod. The pod's name, DNS name and claims all follow from it.
      zh: StatefulSet 中 Pod 的编号。Pod 的名字、DNS 名称和 PVC 都由它推导出来。
    explainedIn: statefulsets#identity
  - id: overlayfs
    term: { en: overlayfs, zh: overlayfs }
    definition:
      en: A Linux file system that shows several directories as one. A node uses it to put a container's writable layer on top of the image's read-only layers.
      zh: 把多个目录叠成一个的 Linux 文件系统。节点用它把容器的可写层叠在镜像的只读层之上。
  - id: owner-reference
    term: { en: owner reference, zh: 属主引用 }
    definition:
      en: A link from an object to its owner. The garbage collector deletes the object once its owners are gone.
      zh: 从对象指向其属主的引用。属主都被删除后，垃圾回收器会删除这个对象。
    explainedIn: ownership#request
  - id: owners-file
    term: { en: OWNERS file, zh: OWNERS 文件 }
    definition:
      en: A file that lists who reviews and who can approve changes in a folder and everything below it.
      zh: 列出某个目录及其子目录由谁评审、由谁批准的文件。
  - id: pause-container
    term: { en: pause container, zh: pause 容器 }
    definition:
      en: An extra container in a pod whose process only sleeps. It holds the Linux namespaces that the pod's containers share.
      zh: Pod 里额外的一个容器，它的进程只是一直休眠，用来维持各个容器共用的 Linux 命名空间。
    explainedIn: cri#pods
  - id: persistent-volume-claim
    term: { en: PersistentVolumeClaim, zh: PersistentVolumeClaim（PVC） }
    definition:
      en: "A request for storage: how large it must be, and how it will be used. A pod names the claim, not the disk behind it."
      zh: 对存储的申请：需要多大，怎样使用。Pod 引用的是 PVC，而不是背后的磁盘。
  - id: pleg
    term: { en: PLEG, zh: PLEG }
    definition:
      en: "Pod lifecycle event generator: the part of the kubelet that lists the runtime's containers once a second, to find out which have started or ended."
      zh: Pod lifecycle event generator，kubelet 的一部分：每秒列出一次运行时里的容器，得知哪些启动了、哪些退出了。
  - id: pod
    term: { en: pod, zh: Pod }
    definition:
      en: The smallest unit that Kubernetes runs. It is one container, or a few that belong together, on one node and with one IP address.
      zh: Kubernetes 运行程序的最小单位，由一个或几个紧密相关的容器组成。它们在同一个节点上，共用一个 IP 地址。
    explainedIn: kubectl-basics#pod
  - id: pod-affinity
    term: { en: affinity, zh: 亲和性 }
    definition:
      en: A rule that attracts a pod to certain nodes or pods. Anti-affinity keeps it away from them.
      zh: 让 Pod 靠近某些节点或 Pod 的规则；反亲和性则让它远离。
    explainedIn: scheduler#affinity
  - id: pod-disruption-budget
    term: { en: PodDisruptionBudget, zh: PodDisruptionBudget（中断预算） }
    definition:
      en: Limits how many pods of an application may be missing because of planned actions. The eviction API always respects it; preemption only tries to.
      zh: 限制一个应用最多有几个 Pod 可以因计划内的操作而缺席。驱逐 API 严格遵守，抢占只是尽量遵守。
  - id: pod-isolation
    term: { en: isolated pod, zh: 被隔离的 Pod }
    definition:
      en: A pod that some NetworkPolicy selects, for ingress or for egress. In that direction, it has only the connections that a rule allows.
      zh: 在入站或出站方向上被某条 NetworkPolicy 选中的 Pod。在这个方向上，只有规则放行的连接才能通过。
    explainedIn: network-policy#isolation
  - id: pod-sandbox
    term: { en: pod sandbox, zh: Pod 沙箱 }
    definition:
      en: What all containers of a pod share, above all its network and IP address. It is created before the first container.
      zh: 同一个 Pod 的所有容器共享的环境，主要是网络和 IP 地址。它先于第一个容器创建。
  - id: precondition
    term: { en: precondition, zh: 前置条件 }
    definition:
      en: A UID or resource version that a write names. If the stored object has another one, the API server refuses the write with a conflict.
      zh: 写请求中指定的 UID 或资源版本。与已存储的对象不一致时，API Server 以冲突拒绝这次写入。
    explainedIn: ownership#precondition
  - id: preemption
    term: { en: preemption, zh: 抢占 }
    definition:
      en: Deleting pods with a lower priority to make room for a pod that fits nowhere.
      zh: 删除优先级更低的 Pod，为哪里都放不下的 Pod 腾出位置。
  - id: priority-class
    term: { en: PriorityClass, zh: PriorityClass（优先级类） }
    definition:
      en: An object that gives a priority a name and says whether its pods may preempt others. Pods name the class, and the number is copied when they are created.
      zh: 给优先级命名的对象，并规定这类 Pod 能否抢占其他 Pod。Pod 指定它的名称，数值在创建时复制到 Pod 上。
  - id: probe
    term: { en: probe, zh: 探针 }
    definition:
      en: A check that the kubelet runs regularly to find out whether a container has started, is alive, or is ready for traffic.
      zh: kubelet 定期执行的检查，用来判断容器是否已启动、是否存活、能否接收流量。
    explainedIn: kubelet#probes
  - id: prow
    term: { en: Prow, zh: Prow }
    definition:
      en: The Kubernetes project's CI system and GitHub bot. It reacts to comments, runs tests and merges pull requests.
      zh: Kubernetes 项目的 CI 系统兼 GitHub 机器人，负责响应评论命令、运行测试和合并 PR。
  - id: pull-policy
    term: { en: pull policy, zh: 拉取策略 }
    definition:
      en: "A container's setting that says when a node asks the registry for its image: always, only if it is missing, or never."
      zh: 容器的一项设置，决定节点何时向镜像仓库拉取镜像：总是、仅在缺少时，或者从不。
  - id: qos-class
    term: { en: QoS class, zh: 服务质量等级 }
    definition:
      en: Guaranteed, Burstable or BestEffort, depending on a pod's requests and limits.
      zh: 根据 Pod 的 request 和 limit 划分的等级：Guaranteed、Burstable 或 BestEffort。
    explainedIn: scheduler#qos
  - id: queueing-hint
    term: { en: queueing hint, zh: queueing hint }
    definition:
      en: A function of a scheduler plugin that says whether an event may help a pod that the plugin has refused.
      zh: 调度器插件的函数，判断某个事件对它拒绝过的 Pod 是否可能有帮助。
  - id: quorum
    term: { en: quorum, zh: 多数派（quorum） }
    definition:
      en: More than half of all servers in a cluster. Any two such groups have at least one server in common, so they cannot make different decisions.
      zh: 集群全体服务器中的过半数。任意两个多数派至少有一台共同的服务器，所以不会做出不同的决定。
  - id: raft-term
    term: { en: term, zh: 任期（term） }
    definition:
      en: The number of an election in Raft. It rises with every attempt and is part of every message. Each term has at most one leader.
      zh: Raft 中选举的编号。每次发起选举都加一，每条消息都带有它。一个任期至多有一个 Leader。
  - id: rate-limiter
    term: { en: rate limit, zh: 限流 }
    definition:
      en: A cap on how many requests are sent or accepted per second.
      zh: 限制每秒发送或接受的请求数量。
    explainedIn: client-objects#rate-limit
  - id: reconcile
    term: { en: reconcile, zh: 调和 }
    definition:
      en: To compare an object's actual state with its desired state, and take a step towards the desired one.
      zh: 对比对象的实际状态与期望状态，并向期望状态推进一步。
  - id: reference-grant
    term: { en: ReferenceGrant, zh: ReferenceGrant }
    definition:
      en: An object of the Gateway API with which a namespace lets routes or Gateways elsewhere refer to its Services or Secrets.
      zh: Gateway API 中的对象。命名空间用它允许别处的路由或 Gateway 引用自己的 Service 或 Secret。
    explainedIn: gateway-api#grants
  - id: replica
    term: { en: replica, zh: 副本 }
    definition:
      en: One of several identical pods or processes.
      zh: 若干个相同的 Pod 或进程中的一个。
    explainedIn: rolling-update#replica-sets
  - id: replica-set
    term: { en: ReplicaSet, zh: ReplicaSet }
    definition:
      en: An object that keeps a number of identical pods running. A Deployment creates one for each version of its pod template.
      zh: 让指定数量的相同 Pod 保持运行的对象。Deployment 为 Pod 模板的每个版本各创建一个。
    explainedIn: rolling-update#replica-sets
  - id: reprieve
    term: { en: reprieve, zh: 赦免 }
    definition:
      en: "In preemption: putting a pod back because the new pod fits next to it after all."
      zh: 抢占中，如果新 Pod 与某个 Pod 可以共存，就把后者放回，让它留下。
  - id: resource-claim
    term: { en: ResourceClaim, zh: ResourceClaim }
    definition:
      en: A request for devices. Its status records which devices were allocated, and which pods may use them.
      zh: 对设备的申请。它的 status 记录分配到了哪些设备，以及哪些 Pod 可以使用它们。
    explainedIn: gpus#claims
  - id: resource-limit
    term: { en: resource limit, zh: 资源上限（limit） }
    definition:
      en: The most CPU or memory that a container may use. At its CPU limit it is throttled, and beyond its memory limit it is killed.
      zh: 容器最多能用的 CPU 或内存。CPU 用到上限会被限流，内存超过上限会被杀死。
    explainedIn: cri#cgroups
  - id: resource-request
    term: { en: resource request, zh: 资源请求（request） }
    definition:
      en: The CPU or memory that is reserved for a container. The scheduler places pods by their requests, and not by what they really use.
      zh: 为容器预留的 CPU 或内存。调度器按 request 而不是实际用量来安排 Pod。
    explainedIn: scheduler#requests
  - id: resource-version
    term: { en: resource version, zh: 资源版本 }
    definition:
      en: A string that the API server adds to every object and list. It identifies a state of the server's data, and a watch can start from it.
      zh: API Server 附在每个对象和每次 list 上的字符串，指明整个存储的某个状态；watch 可以从它开始。
  - id: revision
    term: { en: revision, zh: revision }
    definition:
      en: The number of a change in etcd, counted over the whole store. Kubernetes shows the revision of an object's last write as its resourceVersion.
      zh: etcd 中一次改动的编号，整个存储统一编号。Kubernetes 把对象最后一次写入的 revision 显示为 resourceVersion。
  - id: role-binding
    term: { en: binding (RBAC), zh: 绑定（RBAC） }
    definition:
      en: An object that grants the rules of a role to users, groups or service accounts. Its kind and namespace decide where the rules apply.
      zh: 把某个角色的规则授予用户、组或 ServiceAccount 的对象。这些规则在哪里有效，由绑定的种类和命名空间决定。
  - id: rollback
    term: { en: rollback, zh: 回滚 }
    definition:
      en: Returning a Deployment or a Helm release to an earlier revision.
      zh: 把 Deployment 或 Helm release 恢复到之前的版本。
    explainedIn: helm#history
  - id: rolling-update
    term: { en: rolling update, zh: 滚动更新 }
    definition:
      en: Replacing a Deployment's pods a few at a time, so that the application stays available.
      zh: 分批替换 Deployment 的 Pod，更新期间应用始终可用。
    explainedIn: rolling-update#limits
  - id: runtime-class
    term: { en: RuntimeClass, zh: RuntimeClass }
    definition:
      en: An object that names one of the nodes' low-level runtimes, so that pods can choose it.
      zh: 为节点上的某种低层运行时命名的对象，Pod 可以通过它选择运行时。
  - id: scheduler
    term: { en: scheduler, zh: 调度器 }
    definition:
      en: The component that picks a node for each new pod.
      zh: 为每个新 Pod 选择节点的组件。
    explainedIn: scheduler#plugins
  - id: search-path
    term: { en: search path, zh: 搜索路径 }
    definition:
      en: The list of domains that a resolver appends to a short name, one after another, until it finds an address.
      zh: 解析器依次追加到短名字后面的一组域名，直到查到地址为止。
    explainedIn: dns#search
  - id: seat
    term: { en: seat, zh: 席位 }
    definition:
      en: Room for one ordinary request that an API server is carrying out. A request that is a lot of work takes several.
      zh: API Server 执行一个普通请求所占的位置。工作量大的请求要占好几个。
  - id: secret
    term: { en: Secret, zh: Secret }
    definition:
      en: An object for passwords, tokens and keys, which pods read as files or environment variables. Its values are encoded in base64, and by default are not encrypted.
      zh: 存放密码、令牌和密钥的对象，Pod 以文件或环境变量的形式读取。其中的值只经过 base64 编码，默认并不加密。
    explainedIn: kubectl-basics#configmap
  - id: server-side-apply
    term: { en: server-side apply, zh: 服务端应用 }
    definition:
      en: A request that lists the fields that a client has an opinion on. The API server merges them, reports conflicts with other owners, and removes the fields that have lost their last owner.
      zh: 一种请求，只列出客户端有要求的字段。API Server 负责合并、报告与其他所有者的冲突，并删除失去最后一个所有者的字段。
  - id: service
    term: { en: Service, zh: Service }
    definition:
      en: A fixed name and address for the pods that have certain labels. It passes each connection on to one that is ready.
      zh: 为带有特定标签的一组 Pod 提供固定的名字和地址，并把每个连接转给其中一个就绪的 Pod。
    explainedIn: kubectl-basics#service
  - id: service-account
    term: { en: service account, zh: ServiceAccount }
    definition:
      en: An identity for programs instead of people. It belongs to a namespace, and its user name is system:serviceaccount:<namespace>:<name>.
      zh: 给程序而不是给人用的身份，属于某个命名空间，用户名是 system:serviceaccount:<命名空间>:<名称>。
  - id: shim
    term: { en: shim, zh: shim }
    definition:
      en: A thin layer between two interfaces that do not match. It translates the calls of one into those of the other.
      zh: 垫在两个不匹配的接口之间的薄薄一层，把一方的调用转成另一方的调用。
  - id: shuffle-sharding
    term: { en: shuffle sharding, zh: 混洗分片 }
    definition:
      en: Giving each client a few queues, chosen by a hash, out of many. Two clients rarely get the same ones, so one that fills its queues hardly disturbs another.
      zh: 从很多队列中，按哈希给每个客户端选出几个。两个客户端很少选到同一组，所以一方塞满自己的队列，几乎不影响另一方。
  - id: sidecar
    term: { en: sidecar, zh: sidecar }
    definition:
      en: "A container that runs beside the main ones, for example to ship logs. It is written as an init container with `restartPolicy: Always`, starts before the others and ends after them."
      zh: "与主容器一起运行的辅助容器，例如收集日志。写成带 `restartPolicy: Always` 的 init 容器，比其他容器先启动、后结束。"
  - id: snapshot
    term: { en: snapshot, zh: 快照 }
    definition:
      en: A copy of a state machine's state, which replaces the log entries up to that point.
      zh: 状态机在某一时刻的完整状态，可以取代此前的日志条目。
    explainedIn: raft-log#snapshots
  - id: staging
    term: { en: staging, zh: 暂存 }
    definition:
      en: "Mounting a volume once on a node, in a place that no pod sees. Every pod on the node then gets its own mount of it."
      zh: 在节点上把卷挂载一次，位置对 Pod 不可见。之后，节点上的每个 Pod 再各自挂载它。
  - id: state-machine
    term: { en: state machine, zh: 状态机 }
    definition:
      en: Something that only commands can change, and always in the same way. The same commands in the same order lead to the same state everywhere.
      zh: 状态只能由命令改变，而且结果是确定的。同样的命令按同样的顺序执行，在哪里都得到同样的状态。
  - id: statefulset
    term: { en: StatefulSet, zh: StatefulSet }
    definition:
      en: A workload whose pods have numbered names and their own claims. It runs at most one pod for each name, even if that means running none.
      zh: 一种工作负载，它的 Pod 按序号命名，各有自己的 PVC。每个名字最多只运行一个 Pod，哪怕因此一个都没有。
    explainedIn: statefulsets#identity
  - id: static-pod
    term: { en: static pod, zh: 静态 Pod }
    definition:
      en: A pod whose manifest is a file on the node. The kubelet runs it without the API server.
      zh: 清单是节点上一个文件的 Pod，kubelet 不需要 API Server 就能运行它。
  - id: strategic-merge-patch
    term: { en: strategic merge patch, zh: 策略合并补丁 }
    definition:
      en: A patch format for built-in kinds that matches list items by a key, such as the name of a container, instead of replacing the whole list.
      zh: 内置资源支持的一种补丁格式。它按某个键（如容器名）对应列表元素，而不是替换整个列表。
  - id: sub-resource
    term: { en: subresource, zh: 子资源 }
    definition:
      en: A part of an object, or an action on it, that has its own path and its own permissions, such as status, scale or log.
      zh: 对象的一部分，或针对对象的一种操作，有自己的路径和权限，例如 status、scale、log。
  - id: taint
    term: { en: taint, zh: 污点 }
    definition:
      en: A mark on a node that keeps away the pods that do not tolerate it.
      zh: 节点上的一种标记，不能容忍它的 Pod 不会被调度上去。
    explainedIn: scheduler#node
  - id: token-bucket
    term: { en: token bucket, zh: 令牌桶 }
    definition:
      en: A rate limit. Each request takes a token. Saved tokens allow a short burst; after that, requests can only go as fast as new tokens arrive.
      zh: 一种限速方式：有积攒的令牌时允许突发通过，用完后只能按令牌产生的速度放行。
  - id: toleration
    term: { en: toleration, zh: 容忍 }
    definition:
      en: A field of a pod that lets it run on nodes with a matching taint.
      zh: Pod 上的一项设置，允许它运行在带有相应污点的节点上。
    explainedIn: scheduler#node
  - id: tombstone
    term: { en: tombstone, zh: 墓碑 }
    definition:
      en: A placeholder for an object whose deletion an informer missed. It holds the key and the last known state. In client-go it is called DeletedFinalStateUnknown.
      zh: Informer 漏掉某个对象的删除事件时，用来代替该对象的占位，包含对象的 key 和最后已知的状态。client-go 中称为 DeletedFinalStateUnknown。
  - id: topology-domain
    term: { en: topology domain, zh: 拓扑域 }
    definition:
      en: All nodes with the same value of a label, for example all nodes in one zone. A node without the label is in no domain.
      zh: 某个标签取值相同的所有节点，例如同一个可用区的节点。没有这个标签的节点不属于任何域。
  - id: transaction
    term: { en: transaction, zh: 事务 }
    definition:
      en: In etcd, comparisons and writes that are carried out as one atomic step.
      zh: 在 etcd 中，作为一个原子步骤执行的一组比较和写入。
    explainedIn: etcd#txn
  - id: ttl
    term: { en: TTL, zh: TTL（生存时间） }
    definition:
      en: Time to live. The number of seconds for which a DNS response may be reused without asking again.
      zh: 一个 DNS 响应可以直接复用、不必重新查询的秒数。
    explainedIn: dns#cache
  - id: veth
    term: { en: veth pair, zh: veth 对 }
    definition:
      en: A virtual cable in Linux. Its two ends are network interfaces, and each can be in a different network namespace.
      zh: Linux 里的虚拟线缆，两端各是一个网络接口，可以放在不同的网络命名空间里。
  - id: victim
    term: { en: victim, zh: 牺牲者 }
    definition:
      en: A pod that has to go so that a more important one fits.
      zh: 为了让更重要的 Pod 放得下，必须离开的 Pod。
  - id: volume
    term: { en: volume, zh: 存储卷 }
    definition:
      en: Storage that is mounted into a pod's containers.
      zh: 挂载到 Pod 的容器里的存储。
    explainedIn: csi#way
  - id: whiteout
    term: { en: whiteout, zh: whiteout }
    definition:
      en: An entry in an image's layer that hides a file of the layers below.
      zh: 镜像层里的一种条目，用来遮住下面各层的某个文件。
  - id: work-queue
    term: { en: work queue, zh: 工作队列 }
    definition:
      en: The queue between a controller's event handlers and its workers. It holds each key once, and retries failures with a delay.
      zh: 控制器的事件处理函数与 worker 之间的队列。同一个 key 只保留一份，失败后会延迟重试。
    explainedIn: workqueue#place
  - id: znode
    term: { en: znode, zh: znode }
    definition:
      en: A node of ZooKeeper's tree. It has a path, data, a version, and perhaps children.
      zh: ZooKeeper 树中的一个节点，有路径、数据和版本，还可以有子节点。
  - id: zone
    term: { en: zone, zh: 可用区 }
    definition:
      en: A group of nodes that are likely to fail together, because they share power and a network. The label topology.kubernetes.io/zone names it.
      zh: 共用电力和网络、因而容易同时出故障的一组节点，由标签 topology.kubernetes.io/zone 标明。
    explainedIn: node-health#zones
  - id: zxid
    term: { en: zxid, zh: zxid }
    definition:
      en: The number of a change in ZooKeeper. Later changes have higher numbers.
      zh: ZooKeeper 中一次改动的编号，越晚的改动编号越大。
