# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The pagination fields of a list request.
  zh: 列表请求的分页参数。
- en: The `nextToken` from the previous page.
  zh: 上一页返回的 `nextToken`。
- en: The driver's controller service. It uses your functions from stages 1 to 3, and implements the remaining calls of a complete driver. It keeps no state in memory, so it can crash at any time. Given.
  zh: 驱动的 Controller 服务：使用你在阶段 1 到 3 写的函数，并实现了完整驱动所需的其他调用。它不在内存里保存状态，所以随时崩溃都没有关系。已给出。
- en: The token is the id of the page's last entry, so adding or removing entries between requests does not shift the next page.
  zh: 令牌就是这一页最后一项的 id，所以翻页期间的增删不会使下一页错位。
- en: no disk has such a size
  zh: 没有符合容量要求的磁盘
- en: no snapshot $1
  zh: 快照 $1 不存在
- en: no volume $1
  zh: 卷 $1 不存在
- en: startingToken comes from no list
  zh: startingToken 无效：它不是之前的列表请求返回的
- en: The driver's node service, which uses your functions from stages 4 and 5. It runs on every node and keeps no state in memory. Given.
  zh: 驱动的 Node 服务，使用你在阶段 4 和 5 写的函数。它在每个节点上运行，不在内存里保存状态。已给出。
- en: Grows the file system after ControllerExpandVolume has enlarged the disk.
  zh: 在 ControllerExpandVolume 扩容磁盘之后，扩展文件系统。
- en: Returns the volume's device. Throws if the volume is not mounted at this path.
  zh: 返回卷的设备。卷没有挂载在该路径上时抛出错误。
- en: $1 is not at $2
  zh: $1 没有挂载在 $2
- en: Stage 3. Attaches a volume to a node.
  zh: 阶段 3：把卷挂接到节点。
- en: The cloud stores string tags with an attachment. These describe the requested settings.
  zh: 云会随挂接保存一组字符串标签。下面的标签描述了请求的设置。
- en: Stage 3. Detaches a volume from a node, or from all nodes if `nodeId` is "".
  zh: 阶段 3：把卷从节点分离；`nodeId` 为空字符串时，从所有节点分离。
- en: no node $1
  zh: 节点 $1 不存在
- en: The driver's identity service, which reports the driver's name and capabilities. Given.
  zh: 驱动的 Identity 服务：报告驱动的名称和能力。已给出。
- en: Helpers for the fields of requests. Given.
  zh: 处理请求字段的辅助函数。已给出。
- en: The largest disk that the cloud offers.
  zh: 云提供的最大磁盘。
- en: Returns the request. Throws `INVALID_ARGUMENT` if any of the named fields is not set.
  zh: 原样返回请求。指定的字段有任何一个未设置，就抛出 `INVALID_ARGUMENT`。
- en: Returns the size for a new disk, or undefined if no size fits the range. Disk sizes are multiples of 1 GiB. `least` is the size of the source, if the disk is a copy.
  zh: 返回新磁盘的大小；没有合适的大小时返回 undefined。云只提供整 GiB 的磁盘。创建副本时，`least` 是来源的大小。
- en: Whether this size is within the range.
  zh: 这个大小是否在范围之内。
- en: Serializes a volume capability, so that it can be compared or stored in a tag.
  zh: 把卷的能力（capability）序列化成字符串，便于比较或存入标签。
- en: "Returns the options for `createDisk`: tags that record the request's capabilities and parameters, and settings such as `iops`."
  zh: 返回 `createDisk` 的选项：记录请求中能力和参数的标签，以及 `iops` 之类的设置。
- en: Whether the disk was created with the capabilities and parameters in this request. Does not compare size or source.
  zh: 判断磁盘创建时的能力和参数是否与这个请求一致。不比较大小和复制来源。
- en: Returns the settings that can change while a disk is in use. Throws `INVALID_ARGUMENT` for any other setting.
  zh: 返回磁盘使用期间可以修改的设置。遇到其他设置时抛出 `INVALID_ARGUMENT`。
- en: Returns the options for `mount`. The same request always gives the same options, so you can compare them with an existing mount's.
  zh: "`mount` 的选项。相同的请求总是得到相同的选项，可以拿来与已有的挂载比较。"
- en: Whether several nodes may use the volume at the same time.
  zh: 是否允许多个节点同时使用这个卷。
- en: Whether several pods on one node may use the volume at the same time.
  zh: 是否允许同一节点上的多个 Pod 同时使用这个卷。
- en: Converts a disk to the volume in a CSI response.
  zh: 把磁盘转换成 CSI 响应中的卷。
- en: Waits for a call to the cloud, and turns its `ALREADY_EXISTS` into `ABORTED`. If the caller has just checked for a duplicate, that error means that a concurrent call won the race.
  zh: 等待对云的调用，并把它的 `ALREADY_EXISTS` 换成 `ABORTED`。如果调用方刚检查过没有重复，这个错误就说明另一个并发的调用抢先了。
- en: $1 cannot be changed
  zh: $1 不允许修改
- en: another call for this volume is under way
  zh: 针对这个卷的另一个调用正在进行
- en: Whether the path is already mounted with these options. Throws `ALREADY_EXISTS` if it is mounted with others.
  zh: 这个路径是否已经用这些选项挂载。如果是用别的选项挂载的，抛出 `ALREADY_EXISTS`。
- en: Unmounts a path. Does nothing if nothing is mounted there.
  zh: 卸载一个路径。该路径上没有挂载时什么也不做。
- en: $1 is mounted for another use
  zh: $1 已用其他选项挂载
- en: Stage 5. Makes a staged volume available to one pod, at `targetPath`.
  zh: 阶段 5：把已暂存的卷挂载到 `targetPath`，供一个 Pod 使用。
- en: Stage 5. Unmounts `targetPath` and removes the directory.
  zh: 阶段 5：卸载 `targetPath`，并删除这个目录。
- en: stagingTargetPath is missing
  zh: 缺少 stagingTargetPath
- en: $1 is not on this node
  zh: $1 不在本节点上
- en: Snapshots and clones. Given. This is a finished part of the driver, which you can use as an example.
  zh: 快照与卷的克隆。已给出。这部分已经完整实现，可以当作范例。
- en: Returns the id of the snapshot or disk to copy from, or undefined for an empty volume.
  zh: 复制来源（快照或磁盘）的 id；空白卷返回 undefined。
- en: Returns the snapshot or disk to copy from, with its size. Throws `NOT_FOUND` if it does not exist.
  zh: 复制来源（快照或磁盘）及其大小。不存在时，以 `NOT_FOUND` 失败。
- en: Creates a snapshot. As with volumes, there is at most one for each name.
  zh: 创建快照。与卷一样，一个名称只对应一个快照。
- en: no source $1
  zh: 数据源 $1 不存在
- en: $1 is a snapshot of $2
  zh: $1 已经是 $2 的快照
- en: Stage 4. Mounts an attached volume once for the whole node.
  zh: 阶段 4：在节点上挂载已挂接的卷，整个节点只挂载一次。
- en: A raw block device needs no staging.
  zh: 裸块设备不需要暂存。
- en: Stage 4. Unmounts the staging path. Succeeds if nothing is mounted there.
  zh: 阶段 4：卸载暂存路径。没有挂载时也算成功。
- en: "Kubernetes' connection to a driver: one controller service, and a node service on every node."
  zh: Kubernetes 访问驱动的客户端：一个 Controller 服务，每个节点上还有一个 Node 服务。
- en: A pod that uses the volume, and the node that it runs on.
  zh: 使用这个卷的 Pod，以及它所在的节点。
- en: "The state that survives a crash: the pods that might be using a claim's volume. A real cluster keeps this in PersistentVolumes and VolumeAttachments. A record is durable once `write` returns."
  zh: 崩溃后仍会保留的记录：哪些 Pod 可能持有某个 PVC 的卷。真实集群把这些信息保存在 PersistentVolume 和 VolumeAttachment 里。`write` 返回后，记录就不会丢失。
- en: Returns undefined if the claim has no record.
  zh: 没有这个 PVC 的记录时返回 undefined。
- en: "ReadWriteOnce: one node at a time, and any number of pods there."
  zh: ReadWriteOnce：同一时间只能在一个节点上使用，该节点上的 Pod 数量不限。
- en: The eight driver calls for one claim's volume, with their requests filled in. Each is safe to repeat. Given.
  zh: 封装了操作某个 PVC 的卷所需的八个驱动调用，请求都已填好。每个调用都可以重复。已给出。
- en: The volume's name is derived from the claim, so CreateVolume is safe to repeat.
  zh: 卷名由 PVC 决定，始终不变，所以 CreateVolume 可以重复调用。
- en: CreateVolume. Returns the volume's id.
  zh: CreateVolume：返回卷的 id。
- en: DeleteVolume.
  zh: DeleteVolume。
- en: ControllerPublishVolume.
  zh: ControllerPublishVolume。
- en: ControllerUnpublishVolume.
  zh: ControllerUnpublishVolume。
- en: NodeStageVolume.
  zh: NodeStageVolume。
- en: NodeUnstageVolume.
  zh: NodeUnstageVolume。
- en: NodePublishVolume.
  zh: NodePublishVolume。
- en: NodeUnpublishVolume.
  zh: NodeUnpublishVolume。
- en: "Stage 6: makes a claim's volume available to the pods in `wanted`, and to no others. `wanted` is undefined if the claim was deleted. Stage 7: this must also work after an earlier run crashed between two calls."
  zh: 阶段 6：把 PVC 的卷交给 `wanted` 里的 Pod，并从其他 Pod 那里收回。PVC 已删除时，`wanted` 为 undefined。阶段 7：即使上一次运行在两个调用之间崩溃，也要做到这一点。
- en: Given. Whether two entries are the same pod on the same node.
  zh: 已给出。判断两项是否为同一节点上的同一个 Pod。
- en: Given. Returns the nodes of some pods, each once.
  zh: 已给出。返回一组 Pod 所在的节点，不含重复。
- en: "Stage 1: creates one disk for each name, even if the call is repeated. Stage 2: returns the right error for a request that cannot be fulfilled."
  zh: 阶段 1：创建磁盘，一个名称只对应一块，重复调用也一样。阶段 2：请求无法满足时，返回正确的错误。
- en: Stage 1. Deletes a volume. Succeeds if there is no such volume.
  zh: 阶段 1：删除卷。卷不存在时也算成功。
- en: Given. Whether a disk has the size, capabilities, parameters and source that a request asks for.
  zh: 已给出。判断磁盘的大小、能力、参数和来源是否都符合请求。
- en: "Creates one disk for each name, even if the call is repeated (spec.md, CreateVolume). All state is in the cloud: the disk's name, and tags that record its intended use."
  zh: 每个名字只创建一块磁盘，即使调用重复（spec.md，CreateVolume）。所有状态都保存在云端：磁盘的名字，以及记录其用途的标签。
- en: "Stage 2: an existing name may be used again only for a compatible request."
  zh: 阶段 2：名称已存在时，只接受与已有的卷兼容的请求。
- en: "Stage 2: only a new disk needs its source, which may be deleted before a retry."
  zh: 阶段 2：只有新磁盘才需要来源，而来源可能在重试之前就被删除。
- en: "Stage 2: the cloud offers only some sizes."
  zh: 阶段 2：云只提供特定大小的磁盘。
- en: The cloud refuses to delete an attached disk, with the code that CSI requires.
  zh: 云平台会拒绝删除仍然挂接着的磁盘，错误码正好符合 CSI 的要求。
- en: Attaches a disk to a node (spec.md, ControllerPublishVolume). The attachment's tags record the requested settings.
  zh: 把磁盘挂接到节点（spec.md，ControllerPublishVolume）。请求里的设置记录在这次挂接的标签里。
- en: Mounts an attached disk once for the whole node (spec.md, NodeStageVolume). A raw block device needs no staging.
  zh: 把已挂接的磁盘在整个节点上挂载一次（spec.md，NodeStageVolume）。裸块设备不需要暂存。
- en: Format only a blank disk. Formatting any other would destroy its data.
  zh: 只格式化空白磁盘，否则会毁掉里面的数据。
- en: Makes a staged volume available to one pod (spec.md, NodePublishVolume).
  zh: 把已暂存的存储卷提供给一个 Pod（spec.md，NodePublishVolume）。
- en: Linux would also bind-mount an unstaged, empty directory, and the pod would then write to the node's own disk.
  zh: Linux 对空目录也照样绑定挂载，那样 Pod 就会写到节点自己的磁盘上。
- en: An interrupted call may have removed the mount but not the directory, so each step checks whether it is needed.
  zh: 被中断的调用可能已经卸载，但还没删除目录，所以每一步都要自己判断是否还需要做。
- en: Makes a claim's volume available to the pods in `wanted`, and to no others. In a real cluster, external-provisioner, external-attacher and the kubelets share this job. The record lists every pod that may have the volume. It is written before the first call, so that a later run knows what to undo. Every call is safe to repeat, so this run can stop at any point.
  zh: 让 PVC 的存储卷只提供给 `wanted` 里的 Pod。在真实集群里，这项工作由 external-provisioner、external-attacher 和 kubelet 分担。记录里列出了所有可能持有该卷的 Pod。它在第一次调用之前就写好，这样之后再运行时就知道该撤销什么。每个调用都可以安全地重复，所以这次运行在任何位置中断都没关系。
- en: "Stage 7: without a record, no call was ever made."
  zh: 阶段 7：没有记录，说明从未发出过任何调用。
- en: "Stage 7: first record every pod that could still have the volume after a crash."
  zh: 阶段 7：崩溃后可能仍持有卷的 Pod，都要写进记录。
- en: This is needed even before a deletion, because a crash may have lost the response with the id.
  zh: 即使接下来要删除也需要这一步，因为带有 id 的响应可能在崩溃时丢失了。
- en: Calls `prepare` and mounts, unless an earlier call has mounted the path already.
  zh: 调用 `prepare` 并挂载，除非之前的调用已经挂载了这个路径。
- en: Works node by node. Before any call, it records every pod that may have the volume.
  zh: 逐个节点处理。发起任何调用之前，先记下所有可能持有该卷的 Pod。
- en: A deleted claim needs this call too, because repeating it is the only way to learn the id.
  zh: PVC 已删除时也需要这次调用，因为只有重复它才能得知 id。
