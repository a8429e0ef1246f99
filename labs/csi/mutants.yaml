always-ext4:
  killed-by: stage.mounts
  mistake:
    en: The requested fsType is ignored, so every disk is formatted as ext4.
    zh: 忽略了请求中的 fsType，所有磁盘都被格式化为 ext4。
  changes:
    - file: staging.ts
      from: await mounter.format(device, volumeCapability.mount?.fsType || "ext4");
      to: await mounter.format(device, "ext4");

always-formats:
  killed-by: stage.data
  mistake:
    en: The disk is formatted every time it is staged, which deletes its data.
    zh: 每次暂存都格式化磁盘，上面的数据会全部丢失。
  changes:
    - file: staging.ts
      from: |2
          if ((await mounter.getDiskFormat(device)) === undefined)
            await mounter.format(device, volumeCapability.mount?.fsType || "ext4");
      to: |2
          await mounter.format(device, volumeCapability.mount?.fsType || "ext4");

any-mount-will-do:
  killed-by: stage.refuses
  mistake:
    en: Any existing mount at the path is accepted, even if its options differ.
    zh: 路径上只要已有挂载就算成功，即使选项不同。
  changes:
    - file: staging.ts
      from: if (await isMounted(mounter, stagingTargetPath, options)) return;
      to: if ((await mounter.list()).some(({ path }) => path === stagingTargetPath)) return;

any-size:
  killed-by: refuse.size
  mistake:
    en: An existing disk with the name is returned even if its size does not fit the request.
    zh: 同名磁盘的大小不符合请求时，仍然返回了它。
  changes:
    - file: volumes.ts
      from: |2
            fits(request.capacityRange, disk.sizeBytes) &&
      to: ""

any-use:
  killed-by: refuse.use
  mistake:
    en: An existing disk with the name is returned even if it was created with other capabilities.
    zh: 同名磁盘创建时的能力与请求不同，仍然返回了它。
  changes:
    - file: volumes.ts
      from: |2
            isCreatedFor(disk, request) &&
      to: ""

attaches-again:
  killed-by: attach.repeat
  mistake:
    en: A disk that is already attached to the node is attached again, so a repeated call fails.
    zh: 磁盘已挂接到该节点时又挂接一次，重复调用因此失败。
  changes:
    - file: attach.ts
      from: if (here !== undefined) {
      to: if (here !== undefined && here.tags.capability !== tags.capability) {

binds-empty-folder:
  killed-by: publish.unstaged
  mistake:
    en: An unstaged volume is published, so the pod writes to an empty directory on the node's own disk.
    zh: 卷还没暂存就发布，Pod 的数据写进了节点自己磁盘上的空目录。
  changes:
    - file: publishing.ts
      from: |2
          if (!isBlock && !mounts.some(({ path }) => path === stagingTargetPath))
            throw new RpcError("FAILED_PRECONDITION", `${volumeId} is not staged`);
      to: ""

delete-gone-fails:
  killed-by: delete.repeat
  mistake:
    en: Deleting a disk that is already gone fails, so Kubernetes retries forever.
    zh: 删除已不存在的磁盘时报错，Kubernetes 会无休止地重试。
  changes:
    - file: volumes.ts
      from: if ((await cloud.getDisk(volumeId)) !== undefined) await cloud.deleteDisk(volumeId);
      to: await cloud.deleteDisk(volumeId);

delete-swallows:
  killed-by: create.any-failure
  mistake:
    en: An error from deleting the disk is swallowed, so the disk is never deleted.
    zh: 删除磁盘的错误被吞掉了，这块磁盘再也不会被删除。
  changes:
    - file: volumes.ts
      from: if ((await cloud.getDisk(volumeId)) !== undefined) await cloud.deleteDisk(volumeId);
      to: if ((await cloud.getDisk(volumeId)) !== undefined) await cloud.deleteDisk(volumeId).catch(() => {});

detach-gone-fails:
  killed-by: detach.repeat
  mistake:
    en: Detaching a disk that is already gone fails, so the cleanup never finishes.
    zh: 分离已不存在的磁盘时报错，清理永远无法完成。
  changes:
    - file: attach.ts
      from: |2
          for (const { node } of disk?.attachments ?? [])
      to: |2
          if (disk === undefined) throw new RpcError("NOT_FOUND", `no volume ${volumeId}`);
          for (const { node } of disk.attachments)

detaches-all:
  killed-by: detach.which
  mistake:
    en: The disk is detached from every node, including those that still use it.
    zh: 磁盘从所有节点分离了，包括仍在使用它的节点。
  changes:
    - file: attach.ts
      from: if (nodeId === "" || nodeId === node) await cloud.detachDisk(volumeId, node);
      to: await cloud.detachDisk(volumeId, node);

detaches-first:
  killed-by: order.down
  mistake:
    en: The disk is detached while it is still mounted, which loses unwritten data.
    zh: 磁盘还有挂载就被分离，尚未落盘的数据会丢失。
  changes:
    - file: volume_manager.ts
      from: |2
              await calls.unstage(id, node);
      to: ""
    - file: volume_manager.ts
      from: |2
              await calls.detach(id, node);
      to: |2
              await calls.detach(id, node);
              await calls.unstage(id, node);

exact-size:
  killed-by: refuse.size
  mistake:
    en: An existing disk is rejected because it is larger than the requested minimum.
    zh: 已有的磁盘只是大于请求的最小值，就被拒绝了。
  changes:
    - file: volumes.ts
      from: fits(request.capacityRange, disk.sizeBytes) &&
      to: disk.sizeBytes === diskSize(request.capacityRange) &&

fields-unchecked:
  killed-by: create.fields
  mistake:
    en: Required fields are not checked, so a disk is created for an incomplete request.
    zh: 没有检查必填字段，不完整的请求也创建了磁盘。
  changes:
    - file: volumes.ts
      from: const { name } = requireFields(request, "name", "volumeCapabilities");
      to: const { name } = requireFields(request, "name");

forgets-disk:
  killed-by: order.delete
  mistake:
    en: A deleted claim's record is removed, but its disk is never deleted.
    zh: PVC 删除后只删了记录，没有删除磁盘。
  changes:
    - file: volume_manager.ts
      from: |2
          await calls.delete(id);
      to: ""

formatted-is-done:
  killed-by: stage.crash
  mistake:
    en: A formatted disk is treated as already staged, so a retry never mounts it.
    zh: 把已格式化的磁盘当成已暂存，重试时不会再挂载。
  changes:
    - file: staging.ts
      from: |2
          if ((await mounter.getDiskFormat(device)) === undefined)
            await mounter.format(device, volumeCapability.mount?.fsType || "ext4");
      to: |2
          if ((await mounter.getDiskFormat(device)) !== undefined) return;
          await mounter.format(device, volumeCapability.mount?.fsType || "ext4");

full-is-unknown-node:
  killed-by: attach.full
  mistake:
    en: Every attach error is turned into ABORTED, which hides the real cause from Kubernetes.
    zh: 挂接时的所有错误都被转成了 ABORTED，Kubernetes 看不到真正的原因。
  changes:
    - file: attach.ts
      from: |2
          await pendingIfTaken(cloud.attachDisk(volumeId, nodeId, tags));
      to: |2
          await cloud.attachDisk(volumeId, nodeId, tags).catch(() => {
            throw new RpcError("ABORTED", "cannot be attached now");
          });

leaves-folder:
  killed-by: unpublish.repeat
  mistake:
    en: The target directory is not removed, so every pod leaves an empty one on the node.
    zh: 没有删除目标目录，每个 Pod 都会在节点上留下一个空目录。
  changes:
    - file: publishing.ts
      from: |2
          await mounter.removeDir(targetPath);
      to: ""

limit-ignored:
  killed-by: refuse.range
  mistake:
    en: The size is rounded up to whole GiB even if that exceeds the requested limit.
    zh: 大小向上取整到 GiB 后超出了请求的上限，却仍然创建。
  changes:
    - file: volumes.ts
      from: const sizeBytes = diskSize(request.capacityRange, source?.sizeBytes);
      to: "const sizeBytes = diskSize({ ...request.capacityRange, limitBytes: 0 }, source?.sizeBytes);"

many-nodes-only:
  killed-by: publish.second
  mistake:
    en: A second pod on the node is rejected, although the access mode allows it.
    zh: 访问模式允许共享，却拒绝了同一节点上的第二个 Pod。
  changes:
    - file: publishing.ts
      from: import { isShared, mountOptions, requireFields } from "./messages";
      to: import { isMultiNode as isShared, mountOptions, requireFields } from "./messages";

mount-options-subset:
  killed-by: publish.read-only
  mistake:
    en: An existing mount is accepted as long as it has all the requested options, even if it has extra ones.
    zh: 已有的挂载只要包含请求的选项就算一致，多出其他选项的挂载也被接受了。
  changes:
    - file: publishing.ts
      from: |2
          const options = ["bind", ...mountOptions(volumeCapability, readonly)];
      to: |2
          const options = ["bind", ...mountOptions(volumeCapability, readonly)];
          const mounted = (await mounter.list()).find(({ path }) => path === targetPath);
          if (mounted && options.every((option) => mounted.opts.includes(option))) return;

mounts-again:
  killed-by: stage.repeat
  mistake:
    en: A repeated call stacks a second mount on top of the first.
    zh: 重复调用时，又在原有的挂载上叠加了一次挂载。
  changes:
    - file: staging.ts
      from: |2
          if (await isMounted(mounter, stagingTargetPath, options)) return;
      to: ""

name-for-id:
  killed-by: create.makes
  mistake:
    en: The response has the volume's name instead of its id, so later calls cannot find the disk.
    zh: 响应里返回的是卷的名称而不是 id，之后的调用都找不到磁盘。
  changes:
    - file: volumes.ts
      from: "return { volume: toVolume(disk) };"
      to: "return { volume: { ...toVolume(disk), volumeId: name } };"

never-looks:
  killed-by: create.repeat
  mistake:
    en: CreateVolume does not look for an existing disk, so a repeated call fails.
    zh: CreateVolume 没有先查找已有的磁盘，重复调用会失败。
  changes:
    - file: volumes.ts
      from: const existing = (await cloud.listDisks()).find((disk) => disk.name === name);
      to: const existing = (await cloud.listDisks()).find((disk) => disk.id === name);

no-node-no-detach:
  killed-by: detach.which
  mistake:
    en: An empty nodeId detaches nothing, but it should detach the disk from all nodes.
    zh: nodeId 为空时没有做任何分离，而此时应把磁盘从所有节点分离。
  changes:
    - file: attach.ts
      from: if (nodeId === "" || nodeId === node) await cloud.detachDisk(volumeId, node);
      to: if (nodeId === node) await cloud.detachDisk(volumeId, node);

no-target-folder:
  killed-by: publish.binds
  mistake:
    en: The target directory is assumed to exist, although the driver has to create it.
    zh: 假定目标目录已经存在，而它应当由驱动创建。
  changes:
    - file: publishing.ts
      from: |2
          await mounter.makeDir(targetPath);
      to: ""

node-not-required:
  killed-by: attach.missing
  mistake:
    en: A request without a nodeId fails with NOT_FOUND instead of INVALID_ARGUMENT.
    zh: 请求缺少 nodeId 时返回了 NOT_FOUND，而不是 INVALID_ARGUMENT。
  changes:
    - file: attach.ts
      from: |2
            "nodeId",
      to: ""

only-first-attachment-checked:
  killed-by: attach.several
  mistake:
    en: Only the disk's first attachment is checked, so a repeated call for a second node is not recognized.
    zh: 只检查了 attachments 的第一项，识别不出针对第二个节点的重复调用。
  changes:
    - file: attach.ts
      from: |2
          const here = disk.attachments.find(({ node }) => node === nodeId);
          if (here !== undefined) {
      to: |2
          const [here] = disk.attachments;
          if (here !== undefined && here.node === nodeId) {

other-pod-by-path-prefix:
  killed-by: publish.paths
  mistake:
    en: Other pods' mounts are matched by path prefix, so publishing fails when a different volume has a similar staging path.
    zh: 按路径前缀查找其他 Pod 的挂载，另一个卷的暂存路径相近时，发布就会被误拒。
  changes:
    - file: publishing.ts
      from: const other = mounts.find((mount) => mount.device === source);
      to: const other = mounts.find((mount) => mount.device.startsWith(source));

race-is-final:
  killed-by: create.race
  mistake:
    en: The cloud's ALREADY_EXISTS is passed on, so Kubernetes gives up while another call is creating the disk.
    zh: 原样返回了云的 ALREADY_EXISTS，另一个调用还在创建磁盘，Kubernetes 就放弃了。
  changes:
    - file: volumes.ts
      from: const disk = await pendingIfTaken(cloud.createDisk(name, options));
      to: const disk = await cloud.createDisk(name, options);

read-only-ignored:
  killed-by: attach.differs
  mistake:
    en: readonly is not compared, so a read-only request is accepted for a writable attachment.
    zh: 没有比较 readonly，磁盘以可写方式挂接时，只读的请求也返回了成功。
  changes:
    - file: attach.ts
      from: if (here.tags.capability === tags.capability && here.tags.readonly === tags.readonly) return;
      to: if (here.tags.capability === tags.capability) return;

read-only-lost:
  killed-by: publish.repeat
  mistake:
    en: The readonly flag is dropped, so a read-only volume is mounted writable.
    zh: 丢掉了 readonly 标志，只读的卷被挂载成了可写。
  changes:
    - file: publishing.ts
      from: const options = ["bind", ...mountOptions(volumeCapability, readonly)];
      to: const options = ["bind", ...mountOptions(volumeCapability)];

records-last:
  killed-by: crash.forgotten
  mistake:
    en: The record is written only at the end, so after a crash the next run does not know what to undo.
    zh: 最后才写记录，中途崩溃后，下一次运行不知道要撤销什么。
  changes:
    - file: volume_manager.ts
      from: |2
          records.write(claim, [...leaving, ...users]);
      to: ""

records-wish-only:
  killed-by: crash.leaving
  mistake:
    en: Departing pods are removed from the record before their volume is unpublished, so a crash leaks their mounts.
    zh: 还没取消发布就把要离开的 Pod 从记录中去掉，一旦崩溃，它们的挂载就会残留。
  changes:
    - file: volume_manager.ts
      from: records.write(claim, [...leaving, ...users]);
      to: records.write(claim, users);

remembers-in-memory:
  killed-by: create.crash
  mistake:
    en: The driver keeps disk names in memory, so it cannot find a disk after a crash.
    zh: 驱动把磁盘名称保存在内存里，崩溃后就找不到磁盘了。
  changes:
    - file: volumes.ts
      from: |
        /**
      to: |
        const ids = new Map<string, string>();

        /**
    - file: volumes.ts
      from: const existing = (await cloud.listDisks()).find((disk) => disk.name === name);
      to: const existing = await cloud.getDisk(ids.get(name) ?? "");
    - file: volumes.ts
      from: |2
          const disk = await pendingIfTaken(cloud.createDisk(name, options));
      to: |2
          const disk = await pendingIfTaken(cloud.createDisk(name, options));
          ids.set(name, disk.id);

source-forgotten:
  killed-by: refuse.source
  mistake:
    en: The source is ignored, so an empty disk is created instead of a copy.
    zh: 忽略了复制来源，创建的是空白磁盘而不是副本。
  changes:
    - file: volumes.ts
      from: "const options = { ...diskOptions(request), sizeBytes, sourceId: source?.id };"
      to: const options = { ...diskOptions(request), sizeBytes };

source-looked-up-before-existing:
  killed-by: refuse.copy
  mistake:
    en: The source is looked up before the existing disk, so a repeated call fails once the source is deleted.
    zh: 先查找复制来源再查找已有的磁盘，来源删除后，重复调用就会失败。
  changes:
    - file: volumes.ts
      from: |2
          const { name } = requireFields(request, "name", "volumeCapabilities");
      to: |2
          const { name } = requireFields(request, "name", "volumeCapabilities");
          const source = await findSource(cloud, request.volumeContentSource);
    - file: volumes.ts
      from: |2
          const source = await findSource(cloud, request.volumeContentSource);
          const sizeBytes = diskSize(request.capacityRange, source?.sizeBytes);
      to: |2
          const sizeBytes = diskSize(request.capacityRange, source?.sizeBytes);

stages-first:
  killed-by: order.up
  mistake:
    en: The volume is staged before it is attached.
    zh: 磁盘还没挂接就开始暂存。
  changes:
    - file: volume_manager.ts
      from: |2
            await calls.attach(id, node);
      to: ""
    - file: volume_manager.ts
      from: |2
            await calls.stage(id, node);
      to: |2
            await calls.stage(id, node);
            await calls.attach(id, node);

steals:
  killed-by: attach.elsewhere
  mistake:
    en: The disk is forcibly detached from another node, although a pod there may still be writing to it.
    zh: 为了挂接而强行把磁盘从另一个节点分离，那里可能还有 Pod 在写入。
  changes:
    - file: attach.ts
      from: throw new RpcError("FAILED_PRECONDITION", `${volumeId} is still on ${elsewhere.node}`);
      to: await cloud.detachDisk(volumeId, elsewhere.node);

two-nodes:
  killed-by: attach.elsewhere
  mistake:
    en: A single-node disk is attached to two nodes, which can corrupt its file system.
    zh: 单节点的磁盘被挂接到了两个节点，文件系统可能损坏。
  changes:
    - file: attach.ts
      from: if (elsewhere !== undefined && !isMultiNode(volumeCapability))
      to: if (elsewhere?.node === nodeId && !isMultiNode(volumeCapability))

unmounted-is-done:
  killed-by: unpublish.crash
  mistake:
    en: A path that is already unmounted is treated as cleaned up, so its directory stays.
    zh: 路径已卸载就当作清理完毕，目录因此残留。
  changes:
    - file: publishing.ts
      from: |2
          const { targetPath } = requireFields(request, "volumeId", "targetPath");
      to: |2
          const { targetPath } = requireFields(request, "volumeId", "targetPath");
          if (!(await mounter.list()).some(({ path }) => path === targetPath)) return;

unstage-gone-fails:
  killed-by: unstage.repeat
  mistake:
    en: The path is unmounted without checking, so the call fails when nothing is mounted.
    zh: 不做检查就直接卸载，没有挂载时调用会失败。
  changes:
    - file: staging.ts
      from: await unmountAll(mounter, stagingTargetPath);
      to: await mounter.unmount(stagingTargetPath);

unstages-for-all:
  killed-by: order.shared
  mistake:
    en: The volume is unstaged when one pod ends, although other pods on the node still use it.
    zh: 一个 Pod 结束就取消暂存，而节点上还有其他 Pod 在使用这个卷。
  changes:
    - file: volume_manager.ts
      from: if (!nodes.has(node)) {
      to: "{"
