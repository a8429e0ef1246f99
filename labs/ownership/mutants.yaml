adoption-drops-owners:
  killed-by: adoption.adopts
  mistake:
    en: Adoption replaces all references, so the pod loses its other owners.
    zh: 收养时替换了全部引用，Pod 的其他属主丢失。
  changes:
    - file: claim.ts
      from: const ownerReferences = [newControllerRef(owner, kind), ...otherOwners(orphan)];
      to: const ownerReferences = [newControllerRef(owner, kind)];

adopts-for-cached-owner:
  killed-by: adoption.stale-owner
  mistake:
    en: The owner is not read from the server, so a deleted ReplicaSet takes its orphans back, and they are collected.
    zh: 没有向服务端读取属主，已删除的 ReplicaSet 把孤儿收养回去，它们随即被回收。
  changes:
    - file: claim.ts
      from: const live = await api.get(owner);
      to: const live = owner;

adopts-in-place:
  killed-by: adoption.adopts
  mistake:
    en: The new reference is pushed into the cached pod's list.
    zh: 把新的属主引用直接加进了缓存中 Pod 的列表。
  changes:
    - file: claim.ts
      from: const ownerReferences = [newControllerRef(owner, kind), ...otherOwners(orphan)];
      to: |2-
        const ownerReferences = (orphan.metadata!.ownerReferences ??= []);
            ownerReferences.push(newControllerRef(owner, kind));

always-background:
  killed-by: background.policy
  mistake:
    en: Garbage is always deleted in the background, which discards an orphan finalizer that was set in advance.
    zh: 总是以后台方式删除垃圾，预先设置的 orphan finalizer 因此被丢弃。
  changes:
    - file: collect.ts
      from: 'propagationPolicy: below.length > 0 ? "Foreground" : policyOf(object),'
      to: 'propagationPolicy: below.length > 0 ? "Foreground" : "Background",'

any-reference-blocks:
  killed-by: policies.blocking
  mistake:
    en: A dependent's blocking reference to another owner also blocks this one.
    zh: 依赖对象指向其他属主的阻塞引用，也阻塞了当前属主。
  changes:
    - file: finalizers.ts
      from: .some(({ uid, blockOwnerDeletion }) => uid === uidOf(owner) && blockOwnerDeletion);
      to: .some(({ uid, blockOwnerDeletion }) => blockOwnerDeletion);

clears-all-finalizers:
  killed-by: policies.other-finalizers
  mistake:
    en: All finalizers are removed, so other controllers never get to clean up.
    zh: 移除了所有 finalizer，其他控制器没有机会做清理。
  changes:
    - file: finalizers.ts
      from: const finalizers = finalizersOf(owner).filter((one) => one !== finalizer);
      to: const finalizers = finalizersOf(owner).filter(() => false);

controller-by-name:
  killed-by: adoption.own
  mistake:
    en: The controller is compared by name, so a new ReplicaSet counts the pods of its deleted predecessor.
    zh: 按名字比较控制者，新的 ReplicaSet 把已删除的前任的 Pod 算成了自己的。
  changes:
    - file: claim.ts
      from: "if (controller?.uid === uid) (matches(candidate) ? claimed : strays).push(candidate);"
      to: "if (controller && controller.name === owner.metadata?.name) (matches(candidate) ? claimed : strays).push(candidate);"

counts-deletions:
  killed-by: expectations.deletions
  mistake:
    en: Any deletion event counts, so a pod that is reported twice stands in for another.
    zh: 任何删除事件都算数，被报告两次的 Pod 顶替了另一个 Pod。
  changes:
    - file: expectations.ts
      from: |2
            this.#byKey.get(key)?.deletions.delete(uid);
      to: |2
            const deletions = this.#byKey.get(key)?.deletions;
            deletions?.delete([...deletions][0] ?? uid);

cycle-waits-forever:
  killed-by: policies.cycle
  mistake:
    en: Cycles are not broken, so two objects that own each other stay terminating forever.
    zh: 没有打破循环，互为属主的两个对象永远停在删除中。
  changes:
    - file: collect.ts
      from: |2
          if (below.some(isWaiting)) object = await unblockOwners(object, api);
      to: ""

deletes-again:
  killed-by: background.other-object
  mistake:
    en: An object that is already terminating is deleted again, which can change the policy that its user chose.
    zh: 对已在删除中的对象再次发出删除，可能改掉用户选定的策略。
  changes:
    - file: collect.ts
      from: if (uidOf(object) !== uidOf(cached) || isTerminating(object)) return;
      to: if (uidOf(object) !== uidOf(cached)) return;

edges-go-with-owner:
  killed-by: graph.any-order
  mistake:
    en: Deleting an owner also drops the list of its dependents, just when the collector needs it.
    zh: 删除属主时连它的依赖对象列表也丢掉了，而回收器此时正需要它。
  changes:
    - file: graph.ts
      from: |2
            this.#objects.delete(uid);
      to: |2
            this.#objects.delete(uid);
            this.#dependents.delete(uid);

empties-references:
  killed-by: graph.changes
  mistake:
    en: To remove an object's edges, the graph empties the cached object's list of references.
    zh: 为了删除一个对象的边，图清空了缓存对象的属主引用列表。
  changes:
    - file: graph.ts
      from: |2-
        for (const reference of referencesOf(object)) {
              const dependents = this.#dependents.get(reference.uid);
      to: |2-
        for (const reference of object.metadata?.ownerReferences?.splice(0) ?? []) {
              const dependents = this.#dependents.get(reference.uid);

error-means-gone:
  killed-by: background.any-failure
  mistake:
    en: Any failed read counts as a missing owner, so an overloaded API server makes the collector delete live objects.
    zh: 任何读取失败都被当成属主不存在，API Server 一过载，回收器就会删除在用的对象。
  changes:
    - file: collect.ts
      from: const owner = await api.getOwner(object, reference).catch(ignoreNotFound);
      to: const owner = await api.getOwner(object, reference).catch(() => undefined);

exactly-zero:
  killed-by: expectations.creations
  mistake:
    en: One creation more than expected makes the count negative, and the controller waits for five minutes.
    zh: 比期望多一次创建，计数就成了负数，控制器要空等五分钟。
  changes:
    - file: expectations.ts
      from: return expected.creations <= 0 && expected.deletions.size === 0;
      to: return expected.creations === 0 && expected.deletions.size === 0;

expects-afterward:
  killed-by: expectations.early-event
  mistake:
    en: The expectations are set after the requests, so the controller waits for events that have already come.
    zh: 发完请求才设置期望，控制器等待的是早已到达的事件。
  changes:
    - file: expectations.ts
      from: |2
          // Set the expectations before sending any request, because a pod's event can arrive before the
          // response to its request.
          expectations.expect(key, create.length, remove.map(uidOf));
      to: ""
    - file: expectations.ts
      from: |2
          } finally {
      to: |2
          } finally {
            expectations.expect(key, create.length, remove.map(uidOf));

finalizers-by-name:
  killed-by: policies.replaced-owner
  mistake:
    en: The finalizers are patched without a precondition, which can hit a new object with the same name.
    zh: patch finalizer 时没有前置条件，可能改到同名的新对象。
  changes:
    - file: finalizers.ts
      from: "await api.patch(owner, { resourceVersion: versionOf(owner), finalizers });"
      to: await api.patch(owner, { finalizers });

first-owner-only:
  killed-by: graph.dependents
  mistake:
    en: Only an object's first reference becomes an edge, so its other owners don't know it.
    zh: 只有对象的第一条引用成了边，其他属主都查不到它。
  changes:
    - file: graph.ts
      from: |2
            this.#objects.set(uid, object);
            for (const reference of referencesOf(object)) {
      to: |2
            this.#objects.set(uid, object);
            for (const reference of referencesOf(object).slice(0, 1)) {

foreground-for-all:
  killed-by: background.sequences
  mistake:
    en: Garbage with dependents is always deleted in the foreground, although no owner waits for it.
    zh: 有依赖对象的垃圾一律以前台方式删除，哪怕没有属主在等它。
  changes:
    - file: collect.ts
      from: "const below = isAwaited ? graph.dependentsOf(uidOf(object)) : [];"
      to: const below = graph.dependentsOf(uidOf(object));

foreground-one-level:
  killed-by: policies.deep
  mistake:
    en: The foreground policy is not passed on, so a Deployment waits for its ReplicaSets but not for their pods.
    zh: 前台策略没有向下传递，Deployment 只等 ReplicaSet，不等它们的 Pod。
  changes:
    - file: collect.ts
      from: 'propagationPolicy: below.length > 0 ? "Foreground" : policyOf(object),'
      to: "propagationPolicy: policyOf(object),"

ignores-failed-orphaning:
  killed-by: policies.orphan-stale
  mistake:
    en: A failed patch is ignored and the finalizer is removed anyway, so the dependent still names an owner that is gone.
    zh: 忽略了失败的 patch，照样移除 finalizer，依赖对象于是还引用着已消失的属主。
  changes:
    - file: finalizers.ts
      from: .catch(ignoreNotFound);
      to: .catch(() => undefined);

never-expires:
  killed-by: expectations.timeout
  mistake:
    en: Expectations never expire, so one missed event stops the ReplicaSet for good.
    zh: 期望永不过期，漏掉一个事件，ReplicaSet 就永远停摆。
  changes:
    - file: expectations.ts
      from: |2
            if (this.#clock.now() - expected.since > timeout) return true;
      to: ""

never-releases:
  killed-by: adoption.releases
  mistake:
    en: A pod that no longer matches keeps its controller, so it is deleted with the ReplicaSet and nobody else can adopt it.
    zh: 不再匹配的 Pod 仍保留着控制者，别人无法收养它，它还会随 ReplicaSet 一起被删除。
  changes:
    - file: claim.ts
      from: "if (controller?.uid === uid) (matches(candidate) ? claimed : strays).push(candidate);"
      to: "if (controller?.uid === uid) (matches(candidate) ? claimed : ([] as T[])).push(candidate);"

no-cluster-scoped-owners:
  killed-by: graph.namespaces
  mistake:
    en: An owner must have the dependent's namespace, so a Node can own no pod.
    zh: 要求属主与依赖对象的命名空间相同，于是节点不能成为 Pod 的属主。
  changes:
    - file: graph.ts
      from: 'return ["", namespaceOf(dependent)].includes(namespaceOf(owner)) ? owner : undefined;'
      to: "return [namespaceOf(dependent)].includes(namespaceOf(owner)) ? owner : undefined;"

no-owner-is-garbage:
  killed-by: background.stale-references
  mistake:
    en: An object without references passes as one whose owners are all gone, so a released pod is deleted.
    zh: 没有引用的对象被当成了属主全部消失，被释放的 Pod 因此遭到删除。
  changes:
    - file: collect.ts
      from: if (kept.length === referencesOf(object).length) return;
      to: if (kept.length > 0 && kept.length === referencesOf(object).length) return;

no-version-after-unblocking:
  killed-by: policies.collect-sequences
  mistake:
    en: Drops the version precondition after unblocking the references, so it deletes an object that has just been adopted.
    zh: 解除引用的阻塞之后不再带版本前置条件，刚被收养的对象因此被删除。
  changes:
    - file: collect.ts
      from: |2
          if (below.some(isWaiting)) object = await unblockOwners(object, api);
      to: |2
          if (below.some(isWaiting)) {
            await unblockOwners(object, api);
            const preconditions = { uid: uidOf(object) };
            return api.delete(object, { propagationPolicy: "Foreground", preconditions });
          }

old-edges-stay:
  killed-by: graph.changes
  mistake:
    en: An update adds the new edges and keeps the old ones, so a former owner still waits for the object.
    zh: 更新时加上了新的边，却没有去掉旧的，原来的属主还会等待这个对象。
  changes:
    - file: graph.ts
      from: |2
            this.delete(uid);
      to: ""

one-owner-gone-is-enough:
  killed-by: background.shared
  mistake:
    en: An object is deleted as soon as one of its owners is gone.
    zh: 只要有一个属主消失，对象就被删除。
  changes:
    - file: collect.ts
      from: if (kept.length > 0) {
      to: if (kept.length > referencesOf(object).length) {

orphans-blindly:
  killed-by: policies.orphan-stale
  mistake:
    en: A dependent is patched without a precondition, so it loses an owner that the cache doesn't show yet.
    zh: patch 依赖对象时没有前置条件，缓存里还看不到的属主因此丢失。
  changes:
    - file: finalizers.ts
      from: ".patch(dependent, { resourceVersion: versionOf(dependent), ownerReferences })"
      to: .patch(dependent, { ownerReferences })

orphans-in-place:
  killed-by: policies.orphan
  mistake:
    en: The reference is also removed from the cached dependent, which other controllers share.
    zh: 把引用也从缓存的依赖对象里删掉了，而这个对象与其他控制器共享。
  changes:
    - file: finalizers.ts
      from: const ownerReferences = referencesOf(dependent).filter(({ uid }) => uid !== uidOf(owner));
      to: |2-
        const ownerReferences = referencesOf(dependent).filter(({ uid }) => uid !== uidOf(owner));
            dependent.metadata!.ownerReferences = ownerReferences;

orphans-keep-references:
  killed-by: policies.orphan
  mistake:
    en: The dependents keep their references, so they are collected as soon as the owner is gone.
    zh: 依赖对象仍保留着引用，属主一消失，它们就被回收了。
  changes:
    - file: finalizers.ts
      from: const ownerReferences = referencesOf(dependent).filter(({ uid }) => uid !== uidOf(owner));
      to: const ownerReferences = referencesOf(dependent).filter(({ uid }) => uid !== uidOf(dependent));

owner-by-name:
  killed-by: background.same-name
  mistake:
    en: Any object with the owner's name counts as the owner, so garbage stays forever once the name is reused.
    zh: 只要同名就算属主，名字一旦被重用，垃圾就永远留着。
  changes:
    - file: collect.ts
      from: if (owner === undefined || uidOf(owner) !== reference.uid) continue;
      to: if (owner === undefined) continue;

policy-from-cache:
  killed-by: background.stale-policy
  mistake:
    en: The policy comes from the cached version, so an orphan finalizer that was just added is discarded.
    zh: 删除策略取自缓存里的版本，刚加上的 orphan finalizer 因此被丢弃。
  changes:
    - file: collect.ts
      from: 'propagationPolicy: below.length > 0 ? "Foreground" : policyOf(object),'
      to: 'propagationPolicy: below.length > 0 ? "Foreground" : policyOf(cached),'

prunes-blindly:
  killed-by: background.adopted-meanwhile
  mistake:
    en: The patch has no precondition, so it overwrites a reference that was added after the read.
    zh: patch 没有前置条件，会覆盖读取之后新加的引用。
  changes:
    - file: collect.ts
      from: "await api.patch(object, { resourceVersion: versionOf(object), ownerReferences: kept });"
      to: "await api.patch(object, { ownerReferences: kept });"

releases-while-terminating:
  killed-by: adoption.terminating
  mistake:
    en: A terminating owner still releases pods, which then escape its cascading deletion.
    zh: 正在删除的属主还在释放 Pod，这些 Pod 因此逃过了级联删除。
  changes:
    - file: claim.ts
      from: |2
          if (isTerminating(owner)) return claimed;

          const otherOwners = (object: T) => referencesOf(object).filter((one) => one.uid !== uid);
      to: |2
          const otherOwners = (object: T) => referencesOf(object).filter((one) => one.uid !== uid);
    - file: claim.ts
      from: if (orphans.length === 0) return claimed;
      to: if (orphans.length === 0 || isTerminating(owner)) return claimed;

scans-everything:
  killed-by: graph.no-scan
  mistake:
    en: Each call of dependentsOf searches the whole cluster.
    zh: 每次调用 dependentsOf 都遍历整个集群。
  changes:
    - file: graph.ts
      from: return [...(this.#dependents.get(uid)?.values() ?? [])];
      to: return [...this.#objects.values()].filter((one) => referencesOf(one).some((r) => r.uid === uid));

skips-conflicts:
  killed-by: adoption.conflict
  mistake:
    en: A conflict is taken to mean that another controller has adopted the pod, although any update causes one. The count is then too low.
    zh: 把冲突当成 Pod 已被别的控制器收养，其实任何更新都会造成冲突，于是漏算了 Pod。
  changes:
    - file: claim.ts
      from: import { getControllerOf, newControllerRef } from "@reconcile/api";
      to: import { getControllerOf, isConflict, newControllerRef } from "@reconcile/api";
    - file: claim.ts
      from: |2
              .patch(orphan, { resourceVersion: versionOf(orphan), ownerReferences })
              .catch(ignoreNotFound);
      to: |2
              .patch(orphan, { resourceVersion: versionOf(orphan), ownerReferences })
              .catch((error: unknown) => (isConflict(error) ? undefined : ignoreNotFound(error)));

steals-pods:
  killed-by: adoption.stale-pod
  mistake:
    en: The adoption has no precondition, so it takes a pod that another controller has just adopted.
    zh: 收养没有前置条件，会抢走别的控制器刚收养的 Pod。
  changes:
    - file: claim.ts
      from: ".patch(orphan, { resourceVersion: versionOf(orphan), ownerReferences })"
      to: .patch(orphan, { ownerReferences })

swallows-failed-adoption:
  killed-by: adoption.any-failure
  mistake:
    en: A failed adoption is skipped, so the controller counts too few pods and creates another.
    zh: 跳过了失败的收养，控制器少数了 Pod，于是又创建一个。
  changes:
    - file: claim.ts
      from: |2
              .patch(orphan, { resourceVersion: versionOf(orphan), ownerReferences })
              .catch(ignoreNotFound);
      to: |2
              .patch(orphan, { resourceVersion: versionOf(orphan), ownerReferences })
              .catch(() => undefined);

terminating-does-not-block:
  killed-by: policies.foreground
  mistake:
    en: A terminating dependent no longer blocks, so the owner is gone while its pods still run.
    zh: 正在删除的依赖对象不再阻塞，Pod 还在运行，属主就消失了。
  changes:
    - file: finalizers.ts
      from: |2
            .dependentsOf(uidOf(owner))
      to: |2
            .dependentsOf(uidOf(owner))
            .filter((one) => !one.metadata?.deletionTimestamp)

terminating-owner-is-gone:
  killed-by: background.shared
  mistake:
    en: A terminating owner counts as gone, so its operator loses the dependents that it needs for its cleanup.
    zh: 正在删除的属主被当成已消失，它的 Operator 清理时要用的依赖对象因此没了。
  changes:
    - file: collect.ts
      from: if (owner === undefined || uidOf(owner) !== reference.uid) continue;
      to: if (owner === undefined || (isTerminating(owner) && !isWaiting(owner)) || uidOf(owner) !== reference.uid) continue;

trusts-the-graph:
  killed-by: background.unseen-owner
  mistake:
    en: An owner that the graph lacks is taken to be gone, so a pod that arrives before its ReplicaSet is deleted.
    zh: 图里没有的属主被当成已消失，于是比 ReplicaSet 先到的 Pod 被删掉了。
  changes:
    - file: collect.ts
      from: const owner = await api.getOwner(object, reference).catch(ignoreNotFound);
      to: const owner = graph.ownerOf(object, reference);

uid-is-enough:
  killed-by: graph.owner
  mistake:
    en: A reference with the right UID is accepted although it names another object, which the server would not find.
    zh: 只要 UID 正确就接受引用，哪怕它写的是另一个名字，而服务端按这个名字是找不到的。
  changes:
    - file: graph.ts
      from: if (owner?.kind !== reference.kind || owner.metadata?.name !== reference.name) return undefined;
      to: if (owner?.kind !== reference.kind) return undefined;

uid-precondition-only:
  killed-by: background.adopted-meanwhile
  mistake:
    en: The deletion checks only the UID, so it also hits an object that has just been given a new owner.
    zh: 删除只检查 UID，刚有了新属主的对象也会被删掉。
  changes:
    - file: collect.ts
      from: "preconditions: { uid: uidOf(object), resourceVersion: versionOf(object) },"
      to: "preconditions: { uid: uidOf(object) },"

waits-for-missing-pod:
  killed-by: expectations.failed-deletion
  mistake:
    en: A pod that was already gone stays expected, although its event will never come again.
    zh: 早已消失的 Pod 仍在期望之中，而它的事件不会再来了。
  changes:
    - file: expectations.ts
      from: |2
                expectations.deletionObserved(key, uidOf(pod));
      to: ""

waits-for-refused-pods:
  killed-by: expectations.failed-creation
  mistake:
    en: Failed and skipped creations stay expected, so one refused pod stops the ReplicaSet for five minutes.
    zh: 失败和被跳过的创建仍在期望之中，一个 Pod 被拒绝，ReplicaSet 就停摆五分钟。
  changes:
    - file: expectations.ts
      from: |2
            await slowStart(create, async (pod) => {
      to: |2
            await slowStart(create, async (pod) => {
              created = create.length;
    - file: expectations.ts
      from: |2
              created++;
      to: ""
