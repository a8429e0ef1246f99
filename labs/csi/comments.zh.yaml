# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: A part of a list.
  zh: 列表的一页。
- en: The `nextToken` of the page before.
  zh: 上一页返回的 `nextToken`。
- en: "The driver's controller service: your functions of stages 1 to 3, and the other calls that a complete driver answers. It keeps nothing in memory: after a crash, only the cloud still knows what was done. Given."
  zh: 驱动的 Controller 服务：由你在阶段 1 到 3 写的函数，加上一个完整驱动的其他调用组成。它不在内存里保存状态：崩溃之后，做过什么只有云还知道。已给出。
- en: The token is the id of a page's last entry, so changes between two pages do not shift the next one.
  zh: 令牌就是这一页最后一项的 id，所以翻页期间的增删不会使下一页错位。
- en: no disk has such a size
  zh: 没有符合容量要求的磁盘
- en: no snapshot $1
  zh: 快照 $1 不存在
- en: no volume $1
  zh: 卷 $1 不存在
- en: startingToken comes from no list
  zh: startingToken 无效：它不是之前的列表请求返回的
- en: The driver's node service, with your functions of stages 4 and 5. It runs on every node and keeps nothing in memory. Given.
  zh: 驱动的 Node 服务，使用你在阶段 4 和 5 写的函数。它在每个节点上运行，不在内存里保存状态。已给出。
- en: ControllerExpandVolume has enlarged the disk. Now its file system grows, too.
  zh: ControllerExpandVolume 已经扩大了磁盘，现在轮到文件系统。
- en: The volume's device, if it is mounted at this path.
  zh: 卷的设备；前提是它挂载在这个路径上。
- en: $1 is not at $2
  zh: $1 没有挂载在 $2
- en: Stage 3. Attaches a volume to a node.
  zh: 阶段 3：把卷挂接到节点。
- en: Stage 3. Detaches it from that node, or from all nodes if `nodeId` is "".
  zh: 阶段 3：从该节点分离；`nodeId` 为空字符串时，从所有节点分离。
- en: "The driver's identity service: who it is, and which other services it has. Given."
  zh: 驱动的 Identity 服务：说明自己是谁，还提供哪些服务。已给出。
- en: Helpers for the fields of requests. Given.
  zh: 处理请求字段的辅助函数。已给出。
- en: The largest disk that the cloud offers.
  zh: 云提供的最大磁盘。
- en: The request itself. Fails with `INVALID_ARGUMENT` if one of the named fields was not set.
  zh: 返回请求本身。只要有一个指定的字段没有设置，就以 `INVALID_ARGUMENT` 失败。
- en: The size for a new disk, or undefined if no disk fits the range. The cloud offers whole GiB only. `least` is the size of the source that the disk is copied from.
  zh: 新磁盘的大小；没有磁盘能满足范围时返回 undefined。云只提供整 GiB 的磁盘。`least` 是复制来源的大小。
- en: Whether this size is within the range.
  zh: 这个大小是否在范围之内。
- en: A capability as text, to be compared or kept in a tag.
  zh: 把能力写成文本，便于比较，或保存在标签里。
- en: "Options for `createDisk`: tags that record what the disk is for, and settings such as `iops`."
  zh: "`createDisk` 的选项：用标签记录磁盘的用途，以及 `iops` 之类的设置。"
- en: Whether the disk was created for the use that this request asks for. Does not compare size and source.
  zh: 磁盘当初的用途是否与这个请求一致。不比较大小和复制来源。
- en: Settings that can change while a disk is in use. Any other one is an `INVALID_ARGUMENT`.
  zh: 磁盘使用期间可以修改的设置，其他设置都是 `INVALID_ARGUMENT`。
- en: Options for `mount`. The same request always gives the same options, so you can compare them with those of a mount that exists.
  zh: "`mount` 的选项。相同的请求总是得到相同的选项，可以拿来与已有的挂载比较。"
- en: Whether several nodes may use the volume at the same time.
  zh: 是否允许多个节点同时使用这个卷。
- en: Whether several pods of one node may use the volume at the same time.
  zh: 是否允许同一节点上的多个 Pod 同时使用这个卷。
- en: A disk in the form of CSI's answers.
  zh: 把磁盘转成 CSI 响应里的形式。
- en: $1 is missing
  zh: $1 不能为空
- en: $1 cannot be changed
  zh: $1 不允许修改
- en: Stage 5. Shows a staged volume to one pod, at `targetPath`.
  zh: 阶段 5：让一个 Pod 在 `targetPath` 看到已暂存的卷。
- en: Stage 5. Leaves nothing at `targetPath`, not even the folder.
  zh: 阶段 5：`targetPath` 上什么也不留，目录也要删除。
- en: "Snapshots and copies. Given: a finished part of the driver that you can use as an example."
  zh: 快照与副本。已给出，是驱动中一个完整的部分，可以当作范例。
- en: The id of the snapshot or disk to copy from; undefined for an empty volume.
  zh: 复制来源（快照或磁盘）的 id；空白卷返回 undefined。
- en: The snapshot or disk to copy from, with its size. Fails with `NOT_FOUND` if it does not exist.
  zh: 复制来源（快照或磁盘）及其大小。不存在时，以 `NOT_FOUND` 失败。
- en: One snapshot for each name, as with volumes.
  zh: 与卷一样，一个名称对应一个快照。
- en: no source $1
  zh: 数据源 $1 不存在
- en: $1 is a snapshot of $2
  zh: $1 已经是 $2 的快照
- en: Stage 4. Mounts an attached volume once for the whole node.
  zh: 阶段 4：在节点上挂载已挂接的卷，整个节点只挂载一次。
- en: Stage 4. No error if nothing is mounted there.
  zh: 阶段 4：那里没有挂载时，不报错。
- en: "How Kubernetes reaches a driver: one controller, and a node service on every node."
  zh: Kubernetes 访问驱动的途径：一个 Controller 服务，每个节点上还有一个 Node 服务。
- en: A pod that uses the volume, and the node that it runs on.
  zh: 使用这个卷的 Pod，以及它所在的节点。
- en: "What Kubernetes still knows after a crash: which pods may have a claim's volume. In a cluster, these are PersistentVolumes and VolumeAttachments. Once `write` returns, the record is safe."
  zh: Kubernetes 崩溃之后仍然知道的事：哪些 Pod 可能拿到了 PVC 的卷。在真实集群里，这些信息保存在 PersistentVolume 和 VolumeAttachment 里。`write` 一返回，记录就不会丢失。
- en: Undefined if there is no record of the claim.
  zh: 没有这个 PVC 的记录时返回 undefined。
- en: "ReadWriteOnce: one node at a time, and any number of pods there."
  zh: ReadWriteOnce：同一时间只能在一个节点上使用，该节点上的 Pod 数量不限。
- en: The eight calls for the volume of one claim, with their requests filled in. Each can be repeated. Given.
  zh: 一个 PVC 的卷用到的八个调用，请求都已填好。每个调用都可以重复。已给出。
- en: Always the same for a claim, so CreateVolume can be repeated.
  zh: 同一个 PVC 的名称始终不变，所以 CreateVolume 可以重复调用。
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
- en: "Stage 6: gives the volume of a claim to the pods in `wanted`, and takes it from all others. `wanted` is undefined if the claim was deleted. Stage 7: also when an earlier run was cut off between two calls."
  zh: 阶段 6：把 PVC 的卷交给 `wanted` 里的 Pod，并从其他 Pod 那里收回。PVC 已删除时，`wanted` 为 undefined。阶段 7：即使上一次运行在两个调用之间中断，也要做到。
- en: "Stage 1: one disk for each name, even if the call is repeated. Stage 2: the right error for requests that cannot be fulfilled."
  zh: 阶段 1：一个名称只对应一块磁盘，重复调用也一样。阶段 2：无法满足的请求，返回正确的错误。
- en: Stage 1. No error if there is no such volume.
  zh: 阶段 1：没有这个卷时，不报错。
