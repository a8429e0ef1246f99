all-at-once:
  killed-by: upgrade.all
  mistake:
    en: Replaces all pods at once, so etcd loses quorum.
    zh: 一次替换所有 Pod，导致 etcd 失去多数派。
  changes:
    - file: members.ts
      from: |2
          await remove(
            api.pods,
            old.find((pod) => byName(members, nameOf(pod))?.isLeader === false) ?? old[0],
          );
      to: |2
          old.sort((pod) => (byName(members, nameOf(pod))?.isLeader === false ? -1 : 1));
          for (const pod of old) await remove(api.pods, pod);

always-just-now:
  killed-by: status.since
  mistake:
    en: Updates lastTransitionTime on every call, so it no longer shows when the status changed.
    zh: 每次都更新 lastTransitionTime，看不出状态是何时变化的。
  changes:
    - file: status.ts
      from: old.status === condition.status
      to: old.status === condition.status && old.reason === condition.reason

any-error-means-claim-gone:
  killed-by: faults.old-list
  mistake:
    en: Treats any error from claims.get as NotFound, so a temporary API failure can remove a healthy member.
    zh: 把 claims.get 的任何错误都当成 NotFound，API 短暂故障就可能导致健康的成员被移除。
  changes:
    - file: members.ts
      from: import { isNotFound, type KubernetesObject, type ResourceInterface } from "@reconcile/api";
      to: import { type KubernetesObject, type ResourceInterface } from "@reconcile/api";
    - file: members.ts
      from: |2
          } catch (error) {
            if (!isNotFound(error)) throw error;
      to: |2
          } catch {

appends:
  killed-by: status.sets
  mistake:
    en: Appends conditions instead of replacing them, so Available appears as both True and False.
    zh: 只追加 condition 而不替换，导致 Available 同时为 True 和 False。
  changes:
    - file: status.ts
      from: |2
          const at = conditions.findIndex(({ type }) => type === condition.type);
      to: |2
          const at = conditions.findIndex(
            ({ type, status }) => type === condition.type && status === condition.status,
          );

believes-old-list:
  killed-by: faults.old-list
  mistake:
    en: Treats a claim that is missing from a stale list as lost, and removes a healthy member.
    zh: 过期的列表里没有 PVC，就认为它已丢失，从而移除了健康的成员。
  changes:
    - file: members.ts
      from: if (member.started && !claims.has(member.name) && (await isGone(api.claims, member.name))) {
      to: if (member.started && !claims.has(member.name)) {

both-or-none:
  killed-by: first.half-done
  mistake:
    en: Creates the pod only when it also creates the claim, so a crash between the two leaves the member without a pod.
    zh: 只在创建 PVC 时顺带创建 Pod，两步之间崩溃后，成员就一直没有 Pod。
  changes:
    - file: members.ts
      from: |2
          if (!claims.has(name)) await api.claims.create(ownedBy(cluster, newClaim(cluster, name)));
      to: |2
          if (claims.has(name)) return;
          await api.claims.create(ownedBy(cluster, newClaim(cluster, name)));

changes-read-status:
  killed-by: status.unavailable
  mistake:
    en: The conditions of the cluster that was read are changed in place, so the new status equals the old one and is never written.
    zh: 直接修改了读到的集群的 conditions，新旧 status 因此相等，始终不会写入。
  changes:
    - file: status.ts
      from: "[...(status.conditions ?? [])]"
      to: (status.conditions ?? []) as Condition[]

cleans-up-at-once:
  killed-by: shrink.half-done
  mistake:
    en: Deletes the pod and claim only in the pass that removes the member, so a crash in between leaves them behind.
    zh: 只在移除成员的那一轮删除 Pod 和 PVC，中途崩溃就会留下残余。
  changes:
    - file: members.ts
      from: |2
          // Stage 4: a pod or a claim without a member is left over.
          const left = [...pods.keys(), ...claims.keys()].find((name) => !byName(members, name));
          // Stage 4: the member has left etcd, so its pod and its claim can be deleted.
          if (left !== undefined) {
            await remove(api.pods, pods.get(left));
            await remove(api.claims, claims.get(left));
            return lookAgain;
          }

          for (const member of withDisksFirst(members, seen)) {
      to: |2
          for (const member of withDisksFirst(members, seen)) {
    - file: members.ts
      from: |2
            await api.etcd.memberRemove(last?.id ?? "");
      to: |2
            await api.etcd.memberRemove(last?.id ?? "");
            await remove(api.pods, pods.get(last?.name ?? ""));
            await remove(api.claims, claims.get(last?.name ?? ""));

creates-again:
  killed-by: owned.again
  mistake:
    en: Tries to create the Service in every pass, even though it already exists.
    zh: Service 已经存在，却每一轮都尝试创建。
  changes:
    - file: operator.ts
      from: if (seen.service === undefined) await api.services.create(ownedBy(cluster, newService(cluster)));
      to: await api.services.create(ownedBy(cluster, newService(cluster)));

deletes-by-name:
  killed-by: faults.old-pod
  mistake:
    en: Deletes pods by name alone, so it can delete a newer pod with the same name.
    zh: 只按名字删除 Pod，可能误删同名的新 Pod。
  changes:
    - file: members.ts
      from: "await client.delete(name, { preconditions: { uid } });"
      to: await client.delete(name);

does-not-wait:
  killed-by: grow.three
  mistake:
    en: Adds the next member while the previous one is still catching up.
    zh: 上一个成员还没追上数据，就添加下一个。
  changes:
    - file: members.ts
      from: |2
          if (!members.every(({ healthy }) => healthy)) return lookAgain;
      to: ""
    - file: members.ts
      from: |2
            await api.etcd.memberAddAsLearner(freeName(cluster, members));
            return lookAgain;
          }
      to: |2
            await api.etcd.memberAddAsLearner(freeName(cluster, members));
            return lookAgain;
          }
          if (!members.every(({ healthy }) => healthy)) return lookAgain;

each-its-own:
  killed-by: grow.joins
  mistake:
    en: Starts every member with the state "new", so each bootstraps its own database.
    zh: 所有成员都用 "new" 启动，结果各自新建了一个数据库。
  changes:
    - file: members.ts
      from: await start(api, cluster, seen, member.name, "existing");
      to: await start(api, cluster, seen, member.name, "new");

empty-disk-will-do:
  killed-by: lost.disk
  mistake:
    en: Restarts a member on an empty disk after its own disk is lost, so etcd refuses to start.
    zh: 给丢了磁盘的成员直接换上空磁盘，etcd 会拒绝启动。
  changes:
    - file: members.ts
      from: |2
            // Stage 6: a member that has run, and has no claim, has lost its disk.
            if (member.started && !claims.has(member.name) && (await isGone(api.claims, member.name))) {
              await api.etcd.memberRemove(member.id);
              return lookAgain;
            }
      to: ""

finalizer-add-replaces-others:
  killed-by: delete.adds
  mistake:
    en: Overwrites the finalizer list when adding its finalizer, so other controllers' finalizers are lost.
    zh: 添加 finalizer 时覆盖了整个列表，丢掉了其他控制器的 finalizer。
  changes:
    - file: operator.ts
      from: await setFinalizers(api, cluster, [...finalizers, finalizer]);
      to: await setFinalizers(api, cluster, [finalizer]);

finalizer-last:
  killed-by: delete.first
  mistake:
    en: Adds the finalizer last, so a cluster that is deleted early gets no backup.
    zh: 最后才添加 finalizer，集群如果很快被删除，就没有备份。
  changes:
    - file: operator.ts
      from: |2
          // Stage 8: the finalizer is added before anything is created.
          if (deletionTimestamp === undefined && !finalizers.includes(finalizer)) {
            await setFinalizers(api, cluster, [...finalizers, finalizer]);
            // The update causes a watch event, which triggers the next pass.
            return {};
          }

          const seen = await look(api, cluster);
      to: |2
          const seen = await look(api, cluster);
    - file: operator.ts
      from: |2
          if (seen.service === undefined) await api.services.create(ownedBy(cluster, newService(cluster)));
      to: |2
          if (seen.service === undefined) await api.services.create(ownedBy(cluster, newService(cluster)));
          if (!finalizers.includes(finalizer)) {
            await setFinalizers(api, cluster, [...finalizers, finalizer]);
            return {};
          }

first-generation:
  killed-by: status.generation
  mistake:
    en: Never updates observedGeneration, so users cannot tell whether a spec change was observed.
    zh: 从不更新 observedGeneration，用户无法判断 spec 的修改是否已被处理。
  changes:
    - file: status.ts
      from: const observedGeneration = metadata?.generation ?? 0;
      to: const observedGeneration = status.observedGeneration ?? metadata?.generation ?? 0;

first-is-new:
  killed-by: lost.first
  mistake:
    en: Always starts db-0 with the state "new", so it can bootstrap a second, empty database.
    zh: 总是用 "new" 启动 db-0，可能又新建一个空数据库。
  changes:
    - file: members.ts
      from: |2
            await start(api, cluster, seen, member.name, "existing");
      to: |2
            const isFirst = member.name === memberName(cluster, 0);
            await start(api, cluster, seen, member.name, isFirst ? "new" : "existing");

forgets-claims:
  killed-by: faults.killed
  mistake:
    en: Looks only for leftover pods, so a claim is left behind if the operator crashes after deleting the pod.
    zh: 只查找残留的 Pod，删除 Pod 后一旦崩溃，PVC 就没人清理。
  changes:
    - file: members.ts
      from: const left = [...pods.keys(), ...claims.keys()].find((name) => !byName(members, name));
      to: const left = [...pods.keys()].find((name) => !byName(members, name));

ignores-failed-backup:
  killed-by: delete.backup-fails
  mistake:
    en: Removes the finalizer even though the backup failed, so the only copy of the data is deleted.
    zh: 备份失败也移除 finalizer，唯一的一份数据随之被删除。
  changes:
    - file: operator.ts
      from: await api.etcd.snapshotSave(`${name}-${uid}`);
      to: await api.etcd.snapshotSave(`${name}-${uid}`).catch(() => {});

in-one-go:
  killed-by: grow.half-done
  mistake:
    en: Creates a new member's pod only in the pass that registers it, so a crash in between leaves it without a pod.
    zh: 只在注册新成员的那一轮创建 Pod，中途崩溃后就再也不会创建。
  changes:
    - file: members.ts
      from: await start(api, cluster, seen, member.name, "existing");
      to: if (member.started) await start(api, cluster, seen, member.name, "existing");
    - file: members.ts
      from: |2
            await api.etcd.memberAddAsLearner(freeName(cluster, members));
      to: |2
            const { name } = await api.etcd.memberAddAsLearner(freeName(cluster, members));
            await start(api, cluster, seen, name, "existing");

in-order:
  killed-by: upgrade.leader-last
  mistake:
    en: Replaces pods in name order instead of leaving the leader for last, which causes extra elections.
    zh: 按名字顺序替换 Pod，没有把 Leader 留到最后，造成多余的选举。
  changes:
    - file: members.ts
      from: old.find((pod) => byName(members, nameOf(pod))?.isLeader === false) ?? old[0],
      to: old[0],

joins-nobody:
  killed-by: first.runs
  mistake:
    en: Starts the first member with the state "existing", although there is no cluster to join.
    zh: 用 "existing" 启动第一个成员，但此时还没有集群可加入。
  changes:
    - file: members.ts
      from: else await start(api, cluster, seen, memberName(cluster, 0), "new");
      to: else await start(api, cluster, seen, memberName(cluster, 0), "existing");

keeps-disk:
  killed-by: shrink.back
  mistake:
    en: Keeps a removed member's disk, so a new member with the same name cannot start.
    zh: 没有删除已移除成员的磁盘，导致同名的新成员无法启动。
  changes:
    - file: members.ts
      from: const left = [...pods.keys(), ...claims.keys()].find((name) => !byName(members, name));
      to: const left = [...pods.keys()].find((name) => !byName(members, name));
    - file: members.ts
      from: |2
            await remove(api.claims, claims.get(left));
      to: ""

last-one-only:
  killed-by: shrink.broken-first
  mistake:
    en: Always removes the last member, even if the remaining members would have no quorum.
    zh: 总是移除最后一个成员，即使剩下的成员凑不够多数派。
  changes:
    - file: members.ts
      from: const last = members.findLast(({ healthy }) => !healthy) ?? members.at(-1);
      to: const last = members.at(-1);

learners-count-for-availability:
  killed-by: status.majority
  mistake:
    en: Counts learners as voting members, so a working cluster is reported as unavailable while a member joins.
    zh: 把 learner 算作有投票权的成员，新成员加入期间会误报集群不可用。
  changes:
    - file: status.ts
      from: const voters = members.filter(({ isLearner }) => !isLearner);
      to: const voters = members;

misses-cluster:
  killed-by: owned.gone
  mistake:
    en: Keeps throwing NotFound for a cluster that has been deleted.
    zh: 集群已被删除，却一直抛出 NotFound 错误。
  changes:
    - file: operator.ts
      from: |2
          const cluster = await api.clusters.get(name).catch((error: unknown) => {
            if (!isNotFound(error)) throw error;
            return undefined;
          });
          if (cluster === undefined) return {};
      to: |2
          const cluster = await api.clusters.get(name);

never-lets-go:
  killed-by: delete.ends
  mistake:
    en: Never removes its finalizer, so the cluster is stuck in Terminating.
    zh: 从不移除自己的 finalizer，集群一直卡在 Terminating。
  changes:
    - file: operator.ts
      from: finalizers.filter((other) => other !== finalizer),
      to: finalizers,

never-promotes:
  killed-by: grow.votes
  mistake:
    en: Never promotes learners, so new members do not count toward quorum.
    zh: 从不提升 learner，新成员无法计入多数派。
  changes:
    - file: members.ts
      from: |2
            await api.etcd.memberPromote(learner.id);
      to: ""

never-shrinks:
  killed-by: shrink.leaves
  mistake:
    en: Adds members but never removes them.
    zh: 只会增加成员，不会移除。
  changes:
    - file: members.ts
      from: |2
          // Stage 4: a member leaves etcd first, and a later pass deletes its pod and its claim.
          if (members.length > size) {
            const last = members.findLast(({ healthy }) => !healthy) ?? members.at(-1);
            await api.etcd.memberRemove(last?.id ?? "");
            return lookAgain;
          }
      to: ""

new-name-each-time:
  killed-by: delete.half-done
  mistake:
    en: Puts the time in the backup's file name, so a retry creates a second backup.
    zh: 备份文件名里带有时间，重试时会多出一份备份。
  changes:
    - file: operator.ts
      from: await api.etcd.snapshotSave(`${name}-${uid}`);
      to: await api.etcd.snapshotSave(`${name}-${uid}-${api.now()}`);

no-answer-no-data:
  killed-by: delete.down
  mistake:
    en: Assumes that an unresponsive etcd has no data, and skips the backup.
    zh: etcd 没有响应就认为没有数据，跳过了备份。
  changes:
    - file: operator.ts
      from: const hasData = seen.members !== undefined || (hasBegun(cluster) && seen.claims.size > 0);
      to: const hasData = seen.members !== undefined;

no-finalizer:
  killed-by: delete.saves
  mistake:
    en: Sets no finalizer, so the data is deleted before it can be backed up.
    zh: 没有设置 finalizer，数据还没备份就被删除了。
  changes:
    - file: operator.ts
      from: if (deletionTimestamp === undefined && !finalizers.includes(finalizer)) {
      to: if (deletionTimestamp !== undefined && !finalizers.includes(finalizer)) {

one-is-enough:
  killed-by: status.unavailable
  mistake:
    en: Reports the cluster as available as long as any member is up.
    zh: 只要有一个成员在线，就报告集群可用。
  changes:
    - file: status.ts
      from: const isAvailable = healthy > voters.length / 2;
      to: const isAvailable = healthy > 0;

owns-nothing:
  killed-by: owned.goes
  mistake:
    en: Creates objects without an owner reference, so they remain after the cluster is deleted.
    zh: 创建的对象没有 owner 引用，集群删除后它们仍然残留。
  changes:
    - file: owned.ts
      from: "return { ...object, metadata: { ...object.metadata, ownerReferences } };"
      to: return object;

plain-update:
  killed-by: status.available
  mistake:
    en: Writes the status with update, which ignores status changes, instead of updateStatus.
    zh: 用 update 而不是 updateStatus 写入 status，修改会被忽略。
  changes:
    - file: status.ts
      from: if (!deepEqual(status, cluster.status)) await api.clusters.updateStatus({ ...cluster, status });
      to: if (!deepEqual(status, cluster.status)) await api.clusters.update({ ...cluster, status });

pod-first:
  killed-by: shrink.order
  mistake:
    en: Deletes the pod before removing the member from etcd, so a two-member cluster loses quorum.
    zh: 先删除 Pod 再移除成员，两成员的集群会因此失去多数派。
  changes:
    - file: members.ts
      from: |2
            const last = members.findLast(({ healthy }) => !healthy) ?? members.at(-1);
      to: |2
            const last = members.findLast(({ healthy }) => !healthy) ?? members.at(-1);
            await remove(api.pods, pods.get(last?.name ?? ""));

starts-once:
  killed-by: first.pod-lost
  mistake:
    en: Starts the first member once, and does not replace its pod if the pod is lost.
    zh: 第一个成员只启动一次，Pod 丢失后不会重建。
  changes:
    - file: members.ts
      from: |2
          if (hasBegun(cluster))
            for (const name of seen.claims.keys()) await start(api, cluster, seen, name, "existing");
          else await start(api, cluster, seen, memberName(cluster, 0), "new");
      to: |2
          if (!hasBegun(cluster)) await start(api, cluster, seen, memberName(cluster, 0), "new");

starts-over:
  killed-by: lost.all
  mistake:
    en: Bootstraps an empty database after all data has been lost.
    zh: 数据全部丢失后，又新建了一个空数据库。
  changes:
    - file: members.ts
      from: if (hasBegun(cluster))
      to: if (hasBegun(cluster) && seen.claims.size > 0)

stuck:
  killed-by: upgrade.back
  mistake:
    en: Replaces pods only while all members are healthy, so a pod that cannot start is never replaced.
    zh: 只在所有成员都健康时替换 Pod，启动不了的 Pod 就永远换不掉。
  changes:
    - file: members.ts
      from: if (!isReady(pod) && !isUpToDate(cluster, pod)) {
      to: if (!isReady(pod) && !isUpToDate(cluster, pod) && members === undefined) {

swallows-conflicts:
  killed-by: faults.conflict
  mistake:
    en: Swallows errors from the status update, so the update is never retried.
    zh: 吞掉了更新 status 时的错误，更新不会重试。
  changes:
    - file: status.ts
      from: |2
          if (!deepEqual(status, cluster.status)) await api.clusters.updateStatus({ ...cluster, status });
      to: |2
          if (!deepEqual(status, cluster.status))
            await api.clusters.updateStatus({ ...cluster, status }).catch(() => undefined);

takes-all-off:
  killed-by: delete.others
  mistake:
    en: Removes other controllers' finalizers before their cleanup is done.
    zh: 把其他控制器的 finalizer 也移除了，而它们的清理还没完成。
  changes:
    - file: operator.ts
      from: finalizers.filter((other) => other !== finalizer),
      to: "[],"

takes-service-for-granted:
  killed-by: owned.service
  mistake:
    en: Never creates the Service, so clients cannot reach the members.
    zh: 没有创建 Service，客户端访问不到成员。
  changes:
    - file: operator.ts
      from: |2
          if (seen.service === undefined) await api.services.create(ownedBy(cluster, newService(cluster)));
      to: ""

waits-for-data:
  killed-by: delete.no-data
  mistake:
    en: Keeps trying to back up a cluster that never had any data, so the deletion never finishes.
    zh: 对从未有过数据的集群也坚持备份，删除永远无法完成。
  changes:
    - file: operator.ts
      from: const hasData = seen.members !== undefined || (hasBegun(cluster) && seen.claims.size > 0);
      to: const hasData = seen.members !== undefined || hasBegun(cluster) || seen.claims.size > 0;

writes-each-time:
  killed-by: status.quiet
  mistake:
    en: Writes the status in every pass, even if it has not changed.
    zh: status 没有变化，也每一轮都写入。
  changes:
    - file: status.ts
      from: if (!deepEqual(status, cluster.status)) await api.clusters.updateStatus({ ...cluster, status });
      to: if (!deepEqual(status, {})) await api.clusters.updateStatus({ ...cluster, status });
