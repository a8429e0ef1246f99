# What the comments that students read say in Chinese. `npm run generate` adds what is new, with an empty `zh`, and removes what is
# gone. A text may be of any length: it is broken into the lines that the English has.

- en: The garbage collector's loop. It puts each watch event into your graph, asks the graph which objects need work, and calls your functions for those.
  zh: 垃圾回收器的主循环。它把每个 watch 事件写进你的图，向图查询哪些对象需要处理，再为它们调用你的函数。
- en: The UIDs of the objects that the next call to `sweep` will process.
  zh: 下次调用 `sweep` 时要处理的对象的 UID。
- en: The UIDs that `sweep` has processed since the last `recheck`.
  zh: 上次 `recheck` 以来 `sweep` 处理过的 UID。
- en: Handles a watch event, and returns whether any object now needs work. `old` is the previous version in the cache.
  zh: 处理一个 watch 事件，返回是否有对象需要处理。`old` 是缓存里的上一个版本。
- en: After a relist, an object that was deleted and recreated under the same name arrives as an update. Treat that as a deletion of the old object too.
  zh: 重新 list 之后，被删除又以同名重建的对象会以更新的形式到达。这时还要当作旧对象被删除来处理。
- en: Queues the processed objects again if they still need work. An object may have been kept for an owner that the server had but no watch reported. No event would report that owner's deletion.
  zh: 把处理过、但仍需处理的对象重新入队。有的对象之所以被保留，是因为服务端有它的属主，而 watch 从未报告过这个属主。这样的属主被删除时，不会有任何事件。
- en: Works on each queued object once, and returns the errors. An object that failed stays queued. One for which `isReady` is false waits for the next `recheck`.
  zh: 把队列里的每个对象处理一次，返回遇到的错误。失败的对象留在队列里。`isReady` 为假的对象等待下一次 `recheck`。
- en: Returns the work that an object needs, according to the graph. If a stale graph misses some work, the event that updates the graph queues the object again.
  zh: 根据图判断一个对象需要怎样处理。即使图已过时而漏掉了什么，更新图的那个事件也会让对象重新入队。
- en: A controller's object, such as a ReplicaSet, as its cache has it.
  zh: 控制器的对象，比如 ReplicaSet，取自它的缓存。
- en: The owner's kind, for `newControllerRef`.
  zh: 属主的类型，供 `newControllerRef` 使用。
- en: Whether the owner's selector matches a candidate.
  zh: 属主的选择器是否匹配某个候选对象。
- en: Returns the candidates that the owner controls, after it has adopted the orphans that match and released its own that don't.
  zh: 收养匹配的孤儿，释放不再匹配的对象，然后返回属主控制的候选对象。
- en: Deletes an object that looks like garbage in the graph, if the server confirms that it is.
  zh: 对象在图里看着像垃圾，如果服务端也确认如此，就删除它。
- en: The longest time that a controller waits for its events, in ms.
  zh: 控制器等待事件的最长时间，单位 ms。
- en: Stage 5. A controller's writes that its cache does not show yet, by the key of their owner.
  zh: 阶段 5。控制器已经写入、但缓存里还看不到的变更，按属主的 key 记录。
- en: Replaces the key's expectations with a number of creations, and the UIDs of the deletions.
  zh: 用创建的数量和要删除的 UID 覆盖该 key 的期望。
- en: "Counts one creation as done: its event has come, or will never come."
  zh: 记一次创建已完成：它的事件已经到达，或者永远不会来。
- en: "Counts this UID's deletion as done: its event has come, or will never come."
  zh: 记该 UID 的删除已完成：它的事件已经到达，或者永远不会来。
- en: Whether the controller may act on its cache.
  zh: 控制器是否可以依据缓存行动。
- en: Drops the expectations of an owner that has been deleted.
  zh: 丢弃已删除属主的期望。
- en: Stage 6. Deletes and then creates pods, and keeps the expectations right.
  zh: 阶段 6。先删除、再创建 Pod，并让期望保持准确。
- en: Detaches the owner's dependents, and then lets its deletion finish.
  zh: 解除依赖对象对属主的引用，然后让属主的删除完成。
- en: Lets a foreground deletion finish, unless a dependent still blocks it.
  zh: 没有依赖对象阻塞时，让前台删除完成。
- en: The objects that the collector's watches have reported, and who owns whom.
  zh: 回收器的 watch 报告过的对象，以及它们之间的属主关系。
- en: Adds an object, or replaces the earlier version with the same UID.
  zh: 加入一个对象，或者替换同一 UID 的旧版本。
- en: Removes an object. Its dependents still name it, so `dependentsOf` still finds them.
  zh: 移除一个对象。它的依赖对象还引用着它，所以 `dependentsOf` 仍能找到它们。
- en: The objects that have a reference to this UID, whether or not the graph has the owner.
  zh: 引用了该 UID 的对象，无论图里有没有这个属主。
- en: The owner that one of the dependent's references points to, if the graph has it.
  zh: 依赖对象的某条引用所指向的属主，前提是图里有它。
- en: The fields to change. A list replaces the stored list as a whole.
  zh: 要修改的字段。列表会整个替换已存储的列表。
- en: "A precondition: the patch fails with a conflict if the stored object has another version."
  zh: 前置条件：已存储的对象版本不同时，patch 因冲突而失败。
- en: "Requests to the API server. They address an object by kind, namespace and name, never by UID. Each can fail: with NotFound if nothing has that name, or with any other error."
  zh: 发往 API Server 的请求。它们按类型、命名空间和名字定位对象，从不按 UID。每个请求都可能失败：名字不存在时是 NotFound，也可能是任何其他错误。
- en: Reads the object that has this object's name now.
  zh: 读取当前叫这个名字的对象。
- en: Reads the object that a reference names, in the dependent's namespace if its kind has namespaces.
  zh: 读取引用所指名的对象。该类型有命名空间的话，就在依赖对象的命名空间里查找。
- en: Changes the object's metadata, and returns the new version.
  zh: 修改对象的元数据，返回新版本。
- en: Requests a deletion. An object with finalizers only gets a `deletionTimestamp`.
  zh: 请求删除。带 finalizer 的对象只会得到一个 `deletionTimestamp`。
- en: The finalizer of an owner that is deleted with `--cascade=foreground`.
  zh: 以 `--cascade=foreground` 删除的属主所带的 finalizer。
- en: The finalizer of an owner that is deleted with `--cascade=orphan`.
  zh: 以 `--cascade=orphan` 删除的属主所带的 finalizer。
- en: The object's `resourceVersion`, which changes with every write.
  zh: 对象的 `resourceVersion`，每次写入都会改变。
- en: The object's namespace, or `""` for a cluster-scoped object such as a Node.
  zh: 对象的命名空间。节点这类集群级对象是 `""`。
- en: Whether the object's deletion has been requested.
  zh: 是否已经有人请求删除这个对象。
- en: Whether the object is being deleted in the foreground, and so waits for its dependents.
  zh: 对象是否正以前台方式删除，也就是在等待它的依赖对象。
- en: The policy that the object's finalizers ask for in advance, or else `Background`.
  zh: 对象的 finalizer 预先指定的策略，没有则为 `Background`。
- en: "For `catch`: turns NotFound into `undefined`, and throws any other error again."
  zh: 供 `catch` 使用：把 NotFound 变成 `undefined`，其他错误继续抛出。
- en: The pods that a controller has decided to create and to delete.
  zh: 控制器决定要创建和删除的 Pod。
- en: Requests to the API server. Each can fail.
  zh: 发往 API Server 的请求，每个都可能失败。
- en: Calls `send` for all items at once, and waits for all calls. Then it rejects if one has failed.
  zh: 同时对所有条目调用 `send`，并等待全部结束。只要有一个失败，就抛出异常。
- en: Like `sendAll`, but in batches of 1, 2, 4 and so on. After a batch with a failure, it skips the remaining items. A quota that refuses pods is therefore asked once, and not 500 times.
  zh: 与 `sendAll` 类似，但按 1、2、4……分批发送。某一批出现失败后，跳过剩余条目。这样配额拒绝 Pod 时只会被问一次，而不是 500 次。
- en: The objects that the collector's watches have reported, and who owns whom (graph_builder.go). Upstream adds a "virtual node" for an owner that it has not seen. Here the edges are kept apart from the objects, so that they can exist before their owner and after it.
  zh: 回收器的 watch 报告过的对象，以及它们之间的属主关系（graph_builder.go）。上游为尚未见到的属主添加一个“虚拟节点”。这里把边和对象分开保存，所以属主出现之前、消失之后，边都可以存在。
- en: Maps each owner's UID to its dependents, which are keyed by their own UIDs.
  zh: 从属主的 UID 到它的依赖对象的映射，依赖对象再按自己的 UID 索引。
- en: A reference has no namespace field, so the owner must be cluster-scoped or in the dependent's namespace.
  zh: 引用里没有命名空间字段，所以属主要么是集群级对象，要么与依赖对象在同一个命名空间。
- en: Checks with the server whether an object's owners still exist, because the graph may be stale (`attemptToDeleteItem` in garbagecollector.go). If no owner remains, it deletes the object. If some remain, it only removes the references to the others. Upstream also caches which owners are absent, to save requests.
  zh: 图可能已经过时，所以向服务端核实对象的属主是否还在（garbagecollector.go 的 `attemptToDeleteItem`）。属主一个不剩，就删除对象；还剩一些，就只移除指向其余属主的引用。上游还会缓存哪些属主已不存在，以节省请求。
- en: An owner is gone if the server returns NotFound, or an object with another UID. Any other error is thrown, because the owner may still exist.
  zh: 服务端返回 NotFound，或者返回的对象 UID 不同，才说明属主已消失。其他错误要继续抛出，因为属主可能还在。
- en: An owner in foreground deletion is waiting for this object to be deleted, so it is no reason to keep the object.
  zh: 正在前台删除的属主，等的就是这个对象被删除，所以不能因为它而保留对象。
- en: A foreground deletion has to wait for indirect dependents too. So if an owner is waiting and this object has dependents, delete it in the foreground as well.
  zh: 前台删除还要等待间接的依赖对象。所以，如果有属主在等待，而这个对象自己也有依赖对象，就同样以前台方式删除它。
- en: Delete only the version that was checked, because a newer one may have a new owner.
  zh: 只删除检查过的那个版本，因为更新的版本可能已经有了新属主。
- en: Stops the object from blocking its owners' deletion. If one of its dependents is already waiting, the references may form a cycle, whose members would wait for each other forever.
  zh: 让这个对象不再阻塞属主的删除。如果它的某个依赖对象已经在等待，引用就可能构成了环，环上的对象会永远互相等待。
- en: Detaches the owner's dependents, and then lets its deletion finish (`attemptToOrphanWorker` in garbagecollector.go).
  zh: 解除依赖对象对属主的引用，然后让属主的删除完成（garbagecollector.go 的 `attemptToOrphanWorker`）。
- en: Remove the finalizer last. Once the owner is gone, the collector would delete any dependent that still refers to it.
  zh: finalizer 必须最后移除。属主一旦消失，还引用着它的依赖对象就会被回收器删除。
- en: Lets a foreground deletion finish, unless a dependent still blocks it (`processDeletingDependentsItem` in garbagecollector.go). `collect` deletes the dependents.
  zh: 没有依赖对象阻塞时，让前台删除完成（garbagecollector.go 的 `processDeletingDependentsItem`）。依赖对象由 `collect` 删除。
- en: An owner that claims objects, such as a ReplicaSet. It comes from the cache, and may be stale.
  zh: 要认领对象的属主，例如 ReplicaSet。它取自缓存，可能已经过时。
- en: Adopts the orphans that match the owner's selector, and releases the owner's objects that no longer match (`ClaimObject` in controller_ref_manager.go). Returns the candidates that the owner then controls. A failed patch ends the call, whereas upstream continues and reports all errors at the end.
  zh: 收养符合属主选择器的孤儿，释放不再符合的对象（controller_ref_manager.go 的 `ClaimObject`），然后返回属主控制的候选对象。这里遇到 patch 失败就结束；上游则会继续处理，最后一并报告所有错误。
- en: "`claimed` are owned and match. `strays` are owned but no longer match. `orphans` match and have no controller."
  zh: "`claimed` 属于该属主且符合选择器；`strays` 属于该属主，但已不再符合；`orphans` 符合选择器，且没有控制者。"
- en: Read the owner from the server before adopting. It may just have been deleted with `--cascade=orphan`, and adopting its former dependents again would get them deleted too.
  zh: 收养之前，先从服务端读取属主。它可能刚被 `--cascade=orphan` 删除，这时再把原来的依赖对象收养回来，它们就会跟着被删掉。
- en: Tracks the creations and deletions that a controller has requested but not yet seen in its cache, for each owner's key (`UIDTrackingControllerExpectations` in controller_utils.go).
  zh: 按属主的 key，记录控制器已经请求、但缓存里还看不到的创建和删除（controller_utils.go 的 `UIDTrackingControllerExpectations`）。
- en: "Whether the controller may act on its cache: all expected events have arrived, or timed out."
  zh: 控制器是否可以依据缓存行动，即等待的事件都已到达，或者已经超时。
- en: Deletes and then creates pods, and records which events to expect (`manageReplicas` in replica_set.go).
  zh: 先删除、再创建 Pod，并记下要等待哪些事件（replica_set.go 的 `manageReplicas`）。
- en: Set the expectations before sending any request, because a pod's event can arrive before the response to its request.
  zh: 发送请求之前就要记下期望，因为 Pod 的事件可能比请求的响应先到。
- en: No event will come for the requests that failed or were skipped.
  zh: 失败或被跳过的请求不会有事件。
- en: "A node without an object is virtual: a reference names it, but no watch has reported it."
  zh: 没有对象的节点是虚拟节点：有引用指向它，但还没有 watch 报告过它。
- en: Nodes that point at each other, as in upstream's graph.
  zh: 节点之间互相指向，和上游的图一样。
- en: A virtual node is needed only while something names it.
  zh: 只有还被引用时，才需要保留虚拟节点。
- en: This version never reads the dependent. Each write carries the cached version, so the server refuses it if the cache is stale, and the collector tries again later.
  zh: 这个版本从不读取依赖对象。每次写入都带上缓存里的版本，缓存过时的话服务端会拒绝，回收器稍后再试。
- en: Detaches all dependents at once. Each is read first, so a stale cache causes no conflict.
  zh: 同时解除所有依赖对象的引用。每个都先读取一次，所以缓存过时也不会造成冲突。
- en: Reads an object and patches that version, unless the object is gone or has been replaced.
  zh: 读取对象并 patch 该版本，除非对象已消失或已被替换。
- en: Decides for each candidate by itself, and for all at once. The adoptions share one read of the owner.
  zh: 对每个候选对象单独判断，并且同时进行。所有收养共用对属主的同一次读取。
- en: "Each awaited event is an entry in a list: a UID for a deletion, and `null` for a creation."
  zh: 每个等待中的事件是列表里的一项：删除用 UID 表示，创建用 `null` 表示。
- en: Expectations expire once more than `timeout` has passed.
  zh: 超过 `timeout` 之后，期望才会过期。
