always-newest:
  killed-by: updates.revision
  mistake:
    en: Creates every pod from the newest template, so a deleted pod escapes the partition.
    zh: 总是用最新的模板创建 Pod，被删除的 Pod 因此绕过了 partition。
  changes:
    - file: updates.ts
      from: "return ordinal < firstToUpdate(set) ? revisions.current : revisions.update;"
      to: return revisions.update;

deletes-by-name:
  killed-by: fencing.same-name
  mistake:
    en: Force-deletes by name alone, and hits the running replacement.
    zh: 只凭名字强制删除，误删了正在运行的新 Pod。
  changes:
    - file: collector.ts
      from: "const options = { gracePeriodSeconds: 0, preconditions: { uid } };"
      to: "const options = { gracePeriodSeconds: 0 };"

deletes-terminating:
  killed-by: scaling.down
  mistake:
    en: Deletes a terminating pod again.
    zh: 再次删除已在终止中的 Pod。
  changes:
    - file: scaling.ts
      from: if (mayGo && !isTerminating(pod))
      to: if (mayGo)

does-not-wait:
  killed-by: scaling.waits
  mistake:
    en: Starts the next pod as soon as the previous one exists.
    zh: 前一个 Pod 刚创建出来，就启动了下一个。
  changes:
    - file: scaling.ts
      from: if (isOrdered(set) && !(pod && isHealthy(pod))) return step;
      to: if (isOrdered(set) && !pod) return step;

drops-owner:
  killed-by: identity.keeps-rest
  mistake:
    en: Drops the pod's owner and annotations.
    zh: 丢掉了 Pod 的属主和注解。
  changes:
    - file: identity.ts
      from: "metadata: { ...metadata, name, labels },"
      to: "metadata: { name, labels },"

duplicate-volume:
  killed-by: identity.volumes
  mistake:
    en: Keeps a volume of the pod template that has a claim template's name.
    zh: 保留了 Pod 模板里与 PVC 模板同名的卷。
  changes:
    - file: identity.ts
      from: (volume) => !claimed.some((one) => one.name === volume.name),
      to: (volume) => !claimed.some((one) => one === volume),

error-means-gone:
  killed-by: fencing.any-failure
  mistake:
    en: Takes any failed read of a node as proof that it was deleted.
    zh: 把读取节点时的任何失败都当成节点已被删除。
  changes:
    - file: collector.ts
      from: |2
              if (isNotFound(error)) return false;
              throw error;
      to: |2
              return false;

failed-round-forgets:
  killed-by: fencing.failed-round
  mistake:
    en: Records the missing nodes only after the deletions, so a round that fails overlooks a node's return.
    zh: 删除完 Pod 才记录缺失的节点，某一轮失败时，就漏掉了节点已经恢复这件事。
  changes:
    - file: collector.ts
      from: |2
            this.#missingSince = new Map(
      to: |2
            for (const pod of fenced) await this.#forceDelete(pod);
            this.#missingSince = new Map(
    - file: collector.ts
      from: |2
            for (const pod of fenced) await this.#forceDelete(pod);
            for (const [name, since] of this.#missingSince) {
      to: |2
            for (const [name, since] of this.#missingSince) {

first-number:
  killed-by: identity.ordinal
  mistake:
    en: Takes the first number in the name, which may be part of the StatefulSet's name.
    zh: 取了名字里的第一个数字，而它可能是 StatefulSet 名字的一部分。
  changes:
    - file: identity.ts
      from: return Number(/-(\d+)$/.exec(nameOf(pod))?.[1] ?? -1);
      to: return Number(/-(\d+)/.exec(nameOf(pod))?.[1] ?? -1);

graceful-again:
  killed-by: fencing.out-of-service
  mistake:
    en: Deletes gracefully, which waits for a kubelet that will never answer.
    zh: 使用优雅删除，等待一个永远不会回应的 kubelet。
  changes:
    - file: collector.ts
      from: "const options = { gracePeriodSeconds: 0, preconditions: { uid } };"
      to: "const options = { preconditions: { uid } };"

ignores-low-ordinals:
  killed-by: scaling.start
  mistake:
    en: Keeps the pods below the first wanted ordinal.
    zh: 没有删除序号小于起始值的 Pod。
  changes:
    - file: scaling.ts
      from: .filter((pod) => ordinalOf(pod) < start || ordinalOf(pod) >= end)
      to: .filter((pod) => ordinalOf(pod) >= end)

ignores-partition:
  killed-by: updates.partition
  mistake:
    en: Deletes pods below the partition, which come back outdated and are deleted again.
    zh: 删除了 partition 以下的 Pod，它们重建后仍然过时，于是被反复删除。
  changes:
    - file: updates.ts
      from: for (let ordinal = end - 1; ordinal >= firstToUpdate(set); ordinal--) {
      to: for (let ordinal = end - 1; ordinal >= start; ordinal--) {

keeps-succeeded:
  killed-by: scaling.ended
  mistake:
    en: Replaces only failed pods, so one that exited with 0 holds its ordinal forever.
    zh: 只替换失败的 Pod，以 0 退出的 Pod 会永远占着序号。
  changes:
    - file: scaling.ts
      from: else if (hasEnded(pod) && !isTerminating(pod)) step.remove.push(pod);
      to: else if (pod.status?.phase === "Failed" && !isTerminating(pod)) step.remove.push(pod);

labels-the-template:
  killed-by: identity.names
  mistake:
    en: withIdentity writes the pod's labels into the object that it was given.
    zh: withIdentity 把 Pod 的标签直接写进了传入的对象。
  changes:
    - file: identity.ts
      from: "{ ...metadata?.labels, [podIndexLabel]: String(ordinal), [podNameLabel]: name };"
      to: |2-
        metadata?.labels ?? {};
          labels[podIndexLabel] = String(ordinal);
          labels[podNameLabel] = name;

member-by-prefix:
  killed-by: identity.member
  mistake:
    en: Compares only the beginning of the name, so db claims the pods of db-backup.
    zh: 只比较名字的前缀，db 因此把 db-backup 的 Pod 也当成了自己的。
  changes:
    - file: identity.ts
      from: return nameOf(pod) === `${nameOf(set)}-${ordinalOf(pod)}`;
      to: return nameOf(pod).startsWith(`${nameOf(set)}-`) && ordinalOf(pod) >= 0;

never-forgets:
  killed-by: fencing.node-returns
  mistake:
    en: Remembers that a node was missing even after it has returned.
    zh: 节点恢复之后，仍然记着它之前缺失的时间。
  changes:
    - file: collector.ts
      from: "[...orphans.keys()].map((name) => [name, this.#missingSince.get(name) ?? now]),"
      to: "[...this.#missingSince.keys(), ...orphans.keys()].map((name) => [name, this.#missingSince.get(name) ?? now]),"

no-quarantine:
  killed-by: fencing.deleted-node
  mistake:
    en: Counts the quarantine from the collector's start, and not for each node.
    zh: 观察期从回收器启动时算起，而不是为每个节点分别计时。
  changes:
    - file: collector.ts
      from: if (now - since < quarantine || (await this.#exists(name))) continue;
      to: if (now < quarantine || (await this.#exists(name))) continue;

one-claim-for-all:
  killed-by: claims.reuses
  mistake:
    en: Assumes that all claims exist if the first one does.
    zh: 看到第一个 PVC 存在，就以为其余的也都存在。
  changes:
    - file: claims.ts
      from: |2
            if (isTerminating(existing)) throw new Error(`pvc ${name} is being deleted`);
      to: |2
            if (isTerminating(existing)) throw new Error(`pvc ${name} is being deleted`);
            return;

one-too-many:
  killed-by: scaling.up
  mistake:
    en: Creates one pod more than the spec asks for.
    zh: 比 spec 要求的多创建了一个 Pod。
  changes:
    - file: scaling.ts
      from: for (let ordinal = start; ordinal < end && step.create.length < maxBatchSize; ordinal++) {
      to: for (let ordinal = start; ordinal <= end && step.create.length < maxBatchSize; ordinal++) {

only-current-is-outdated:
  killed-by: updates.highest
  mistake:
    en: Overlooks the pods of an earlier update that never finished.
    zh: 漏掉了之前某次未完成的更新留下的 Pod。
  changes:
    - file: updates.ts
      from: if (revisionOf(pod) !== revisions.update) return pod;
      to: if (revisionOf(pod) === revisions.current) return pod;

only-first-claim:
  killed-by: claims.creates
  mistake:
    en: Stops after the first claim that it creates.
    zh: 创建完第一个 PVC 就返回了。
  changes:
    - file: claims.ts
      from: continue;
      to: return;

parallel-does-not-wait:
  killed-by: updates.parallel
  mistake:
    en: Continues a parallel update although the new pod is not available.
    zh: 新 Pod 还不可用，Parallel 更新却继续往下进行。
  changes:
    - file: updates.ts
      from: |2
            if (!isAvailable(pod)) return undefined;
      to: ""

parallel-one-by-one:
  killed-by: scaling.parallel
  mistake:
    en: Scales down one pod at a time, even with the policy Parallel.
    zh: 即使策略是 Parallel，缩容时也一次只删一个 Pod。
  changes:
    - file: scaling.ts
      from: if (isOrdered(set)) break;
      to: break;

replaces-terminating:
  killed-by: scaling.terminating
  mistake:
    en: Treats a terminating pod as gone, as a ReplicaSet does.
    zh: 像 ReplicaSet 那样，把正在终止的 Pod 当成已经消失。
  changes:
    - file: scaling.ts
      from: if (pod === undefined) step.create.push(ordinal);
      to: if (pod === undefined || isTerminating(pod)) step.create.push(ordinal);

silence-means-dead:
  killed-by: fencing.partition
  mistake:
    en: Treats an unreachable node as switched off, so a partition gives a disk two writers.
    zh: 把失联的节点当成已经关机，网络分区时同一块磁盘就有了两个写入者。
  changes:
    - file: collector.ts
      from: return !isReady && (spec?.taints ?? []).some(({ key }) => key === outOfServiceTaint);
      to: return !isReady && (spec?.taints ?? []).some(({ key }) => key === outOfServiceTaint || key.endsWith("/unreachable"));

sorts-as-text:
  killed-by: scaling.down
  mistake:
    en: Sorts ordinals as text, so db-9 is deleted before db-10.
    zh: 把序号当作字符串排序，db-9 会先于 db-10 被删除。
  changes:
    - file: scaling.ts
      from: .sort((a, b) => ordinalOf(b) - ordinalOf(a));
      to: ".sort((a, b) => (`${ordinalOf(b)}` > `${ordinalOf(a)}` ? 1 : -1));"

sorts-given-pods:
  killed-by: scaling.up
  mistake:
    en: scale sorts the cache's list of pods in place.
    zh: scale 直接对缓存的 Pod 列表排序。
  changes:
    - file: scaling.ts
      from: |2
        const condemned = pods
      to: |2
        const condemned = (pods as Pod[])
            .sort((a, b) => ordinalOf(b) - ordinalOf(a))

swallows-read-error:
  killed-by: claims.any-failure
  mistake:
    en: Skips a claim that it could not read, so the pod may be created without it.
    zh: 跳过了读取失败的 PVC，Pod 可能在没有它的情况下被创建。
  changes:
    - file: claims.ts
      from: if (!isNotFound(error)) throw error;
      to: if (!isNotFound(error)) continue;

taken-means-usable:
  killed-by: claims.name-taken
  mistake:
    en: Takes AlreadyExists for success, although the claim with that name may be terminating.
    zh: 把 AlreadyExists 当成了成功，而那个同名的 PVC 可能正在删除。
  changes:
    - file: claims.ts
      from: import { isNotFound, type PersistentVolumeClaim, type StatefulSet } from "@reconcile/api";
      to: import { isAlreadyExists, isNotFound, type PersistentVolumeClaim, type StatefulSet } from "@reconcile/api";
    - file: claims.ts
      from: |2
              await client.create({ metadata: { name, labels, annotations }, spec: template.spec });
      to: |2
              await client.create({ metadata: { name, labels, annotations }, spec: template.spec }).catch((failure) => {
                if (!isAlreadyExists(failure)) throw failure;
              });

template-labels-win:
  killed-by: claims.metadata
  mistake:
    en: Lets the template's labels override the selector's.
    zh: 让模板的标签覆盖了选择器的标签。
  changes:
    - file: claims.ts
      from: const labels = { ...template.metadata?.labels, ...set.spec?.selector.matchLabels };
      to: const labels = { ...set.spec?.selector.matchLabels, ...template.metadata?.labels };

trusts-the-cache:
  killed-by: fencing.stale-node
  mistake:
    en: Believes the cache that a node is gone.
    zh: 只凭缓存就认定节点已经不存在。
  changes:
    - file: collector.ts
      from: if (now - since < quarantine || (await this.#exists(name))) continue;
      to: if (now - since < quarantine) continue;

trusts-the-taint:
  killed-by: fencing.conditions
  mistake:
    en: Trusts the taint even while the node reports that it is ready.
    zh: 节点明明报告自己就绪，却仍然相信污点。
  changes:
    - file: collector.ts
      from: return !isReady && (spec?.taints ?? []).some(({ key }) => key === outOfServiceTaint);
      to: return (spec?.taints ?? []).some(({ key }) => key === outOfServiceTaint);

unhealthy-never-goes:
  killed-by: scaling.down-unhealthy
  mistake:
    en: Never deletes an unhealthy condemned pod, so scaling down cannot remove a broken member.
    zh: 从不删除不健康的多余 Pod，缩容因此无法去掉坏掉的成员。
  changes:
    - file: scaling.ts
      from: "!isOrdered(set) || isHealthy(pod) || condemned.every((one) => one === pod || isHealthy(one));"
      to: "!isOrdered(set) || isHealthy(pod) || condemned.every((one) => isHealthy(one));"

updates-while-degraded:
  killed-by: updates.waits
  mistake:
    en: Takes a member down while a lower one is already unhealthy.
    zh: 序号更小的成员已经不健康，却又停掉了一个成员。
  changes:
    - file: updates.ts
      from: if (isOrdered(set) && !(pods.length === end - start && pods.every(isSettled))) return undefined;
      to: if (isOrdered(set) && !(pods.length === end - start)) return undefined;

uses-terminating-claim:
  killed-by: claims.terminating
  mistake:
    en: Accepts a claim that is being deleted, with which the pod cannot start.
    zh: 接受了正在删除的 PVC，而 Pod 用它是启动不了的。
  changes:
    - file: claims.ts
      from: if (isTerminating(existing)) throw new Error(`pvc ${name} is being deleted`);
      to: if (isTerminating(existing)) continue;

wrong-subdomain:
  killed-by: identity.names
  mistake:
    en: Uses the StatefulSet's name as the subdomain, so the pod's DNS name does not resolve.
    zh: 把 StatefulSet 的名字当作 subdomain，Pod 的 DNS 名称因此无法解析。
  changes:
    - file: identity.ts
      from: "subdomain: set.spec?.serviceName,"
      to: "subdomain: nameOf(set),"
