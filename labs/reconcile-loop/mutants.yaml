all-at-once:
  killed-by: bounded.creates
  mistake:
    en: There is no limit per pass, so one typo can create thousands of pods at once.
    zh: 每轮没有上限，打错一个数字就会一次创建几千个 Pod。
  changes:
    - file: controller.ts
      from: for (let i = 0; i < Math.min(plan.create, most); i++) await pods.create(newPod(web));
      to: for (let i = 0; i < plan.create; i++) await pods.create(newPod(web));

always-writes:
  killed-by: status.quiet
  mistake:
    en: The status is written on every pass, even when unchanged, which puts needless load on the API server.
    zh: status 没有变化也每轮写入，白白增加 API Server 的负担。
  changes:
    - file: controller.ts
      from: |2
          if (web.status?.replicas !== active.length)
            await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
      to: |2
          await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });

believes-events:
  killed-by: events.repeated
  mistake:
    en: A pod is created for every DELETED event, so a repeated event creates one too many.
    zh: 每收到一个 DELETED 事件就新建一个 Pod，事件重复时会多建。
  changes:
    - file: controller.ts
      from: |
        export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          await sync(api);
      to: |
        export async function onEvent(api: Api, event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          if (event?.type !== "DELETED") return sync(api);
          const web = await api.replicaSets.get("web");
          await api.pods.create(newPod(web));

believes-old-objects:
  killed-by: events.late
  mistake:
    en: The replica count is taken from the event, so a late event restores an outdated count.
    zh: 副本数取自事件，迟到的事件会让副本数退回旧值。
  changes:
    - file: controller.ts
      from: |
        export async function sync({ pods, replicaSets }: Api): Promise<void> {
          const web = await replicaSets.get("web").catch(undefinedIfGone);
      to: |
        export async function sync({ pods, replicaSets }: Api, changed?: ReplicaSet): Promise<void> {
          const web = changed ?? await replicaSets.get("web").catch(undefinedIfGone);
    - file: controller.ts
      from: |
        export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          await sync(api);
      to: |
        export async function onEvent(api: Api, event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          await sync(api, event?.object.kind === "ReplicaSet" ? (event.object as ReplicaSet) : undefined);

burst-takes-ready-pods-first:
  killed-by: bounded.deletes
  mistake:
    en: The limit of 10 takes pods from the wrong end of the list, so ready pods are deleted first.
    zh: 限制 10 个时从列表的错误一端截取，结果先删了已就绪的 Pod。
  changes:
    - file: controller.ts
      from: const extra = active.toReversed().slice(0, Math.min(plan.delete.length, most));
      to: const extra = active.slice(active.length - plan.delete.length).slice(0, most);

counts-all-pods:
  killed-by: drift.repairs
  mistake:
    en: Every pod in the namespace is counted, including those of other apps.
    zh: 统计了命名空间里的所有 Pod，把别的应用也算了进来。
  changes:
    - file: controller.ts
      from: 'const { items } = await pods.list({ labelSelector: "app=web" });'
      to: const { items } = await pods.list({});

creates-once:
  killed-by: drift.creates
  mistake:
    en: Only one pod is created, however many the plan asks for.
    zh: 不管计划要新建几个，都只建了一个 Pod。
  changes:
    - file: controller.ts
      from: for (let i = 0; i < Math.min(plan.create, most); i++) await pods.create(newPod(web));
      to: if (plan.create > 0) await pods.create(newPod(web));

deletes-all-at-once:
  killed-by: bounded.deletes
  mistake:
    en: Creations are limited per pass, but deletions are not.
    zh: 只限制了每轮新建的个数，没有限制删除的个数。
  changes:
    - file: controller.ts
      from: const extra = active.toReversed().slice(0, Math.min(plan.delete.length, most));
      to: const extra = active.toReversed().slice(0, plan.delete.length);

deletes-not-awaited:
  killed-by: drift.deletes
  mistake:
    en: Deletions are not awaited, so sync returns early and a failed deletion is not retried.
    zh: 没有 await 删除请求，sync 提前返回，删除失败也不会重试。
  changes:
    - file: controller.ts
      from: for (const pod of extra) await pods.delete(nameOf(pod));
      to: extra.forEach(async (pod) => await pods.delete(nameOf(pod)));

deletes-ready-pods:
  killed-by: scaling.broken-first
  mistake:
    en: Pods are deleted without regard to readiness, so a healthy pod can be deleted while a broken one stays.
    zh: 删除时不看是否就绪，可能删掉正常的 Pod，留下有问题的。
  changes:
    - file: controller.ts
      from: |2
          active.sort((a, b) => Number(isReady(b)) - Number(isReady(a)));
      to: ""

every-get-error-means-gone:
  killed-by: deletion.replica-set
  mistake:
    en: Every error from replicaSets.get is treated as NotFound, so a temporary failure is not retried.
    zh: replicaSets.get 的所有错误都被当成 NotFound，临时故障不会重试。
  changes:
    - file: controller.ts
      from: import { isNotFound, type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
      to: import { type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
    - file: controller.ts
      from: const web = await replicaSets.get("web").catch(undefinedIfGone);
      to: const web = await replicaSets.get("web").catch(() => undefined);
    - file: controller.ts
      from: |
        function undefinedIfGone(error: unknown): undefined {
          if (!isNotFound(error)) throw error;
        }
      to: ""

fails-for-ever:
  killed-by: deletion.replica-set
  mistake:
    en: A deleted ReplicaSet is treated as an error, so the controller retries forever.
    zh: 把 ReplicaSet 已删除当成错误，控制器会无限重试。
  changes:
    - file: controller.ts
      from: const web = await replicaSets.get("web").catch(undefinedIfGone);
      to: const web = await replicaSets.get("web");

ignores-scaling:
  killed-by: events.lost
  mistake:
    en: Only pod events trigger a pass, so `kubectl scale` has no effect until a pod changes.
    zh: 只响应 Pod 的事件，`kubectl scale` 要等某个 Pod 变化后才生效。
  changes:
    - file: controller.ts
      from: |
        export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          await sync(api);
      to: |
        export async function onEvent(api: Api, event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          if (event?.object.kind !== "ReplicaSet") await sync(api);

insists:
  killed-by: status.conflict
  mistake:
    en: After a conflict, the same stale object is sent again, so it is rejected every time.
    zh: 冲突后反复发送同一个旧版本的对象，每次都会被拒绝。
  changes:
    - file: controller.ts
      from: import { isNotFound, type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
      to: import { isConflict, isNotFound, type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
    - file: controller.ts
      from: |2
          if (web.status?.replicas !== active.length)
            await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
      to: |2
          while (web.status?.replicas !== active.length)
            try {
              await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
              return;
            } catch (error) {
              if (!isConflict(error)) throw error;
            }

negative:
  killed-by: missing.surplus
  mistake:
    en: With too many pods, the number to create is negative instead of 0.
    zh: Pod 过多时，要新建的个数成了负数，而不是 0。
  changes:
    - file: reconcile.ts
      from: "create: Math.max(missing, 0),"
      to: "create: missing,"

never-deletes:
  killed-by: missing.surplus
  mistake:
    en: Extra pods are never listed for deletion, so scaling down does nothing.
    zh: 没有列出多余的 Pod，缩容不起作用。
  changes:
    - file: reconcile.ts
      from: "delete: actual.slice(desired),"
      to: "delete: [] as string[],"

never-more-than-ten:
  killed-by: bounded.creates
  mistake:
    en: The limit applies to the total instead of to new pods, so there are never more than ten.
    zh: 限制的是 Pod 总数而不是新建的个数，Pod 永远不会超过十个。
  changes:
    - file: reconcile.ts
      from: const missing = desired - actual.length;
      to: const missing = Math.min(desired, 10) - actual.length;

no-status:
  killed-by: status.reports
  mistake:
    en: The status is never written, so `kubectl get` shows the wrong number of pods.
    zh: 从不写入 status，`kubectl get` 显示的个数不对。
  changes:
    - file: controller.ts
      from: |2
          if (web.status?.replicas !== active.length)
            await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
      to: ""

one-at-a-time:
  killed-by: missing.all
  mistake:
    en: The plan creates just one pod however many are missing, so fifty pods take fifty passes.
    zh: 不管缺几个，计划都只新建一个，五十个 Pod 就要五十轮。
  changes:
    - file: reconcile.ts
      from: "create: Math.max(missing, 0),"
      to: "create: missing > 0 ? 1 : 0,"

only-deletions:
  killed-by: events.lost
  mistake:
    en: Only deletion events trigger a pass, so a pod is never replaced if its deletion event is lost.
    zh: 只有删除事件才触发一轮，该事件一旦丢失，缺少的 Pod 就不会补上。
  changes:
    - file: controller.ts
      from: |
        export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          await sync(api);
      to: |
        export async function onEvent(api: Api, event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
          if (event?.type === "DELETED") await sync(api);

plan-half-done:
  killed-by: drift.deletes
  mistake:
    en: The plan's deletions are not carried out, so extra pods stay forever.
    zh: 没有执行计划中的删除，多余的 Pod 会一直留着。
  changes:
    - file: controller.ts
      from: |2
          for (const pod of extra) await pods.delete(nameOf(pod));
      to: ""

slice-minus-zero:
  killed-by: missing.enough
  mistake:
    en: When no pods are extra, `slice(-0)` returns the whole list, so every pod is deleted.
    zh: 没有多余的 Pod 时，`slice(-0)` 返回整个列表，所有 Pod 都会被删除。
  changes:
    - file: reconcile.ts
      from: "delete: actual.slice(desired),"
      to: "delete: missing > 0 ? [] : actual.slice(missing),"

status-counts-terminating:
  killed-by: status.reports
  mistake:
    en: status.replicas includes pods that are shutting down.
    zh: status.replicas 计入了正在终止的 Pod。
  changes:
    - file: controller.ts
      from: |2
          if (web.status?.replicas !== active.length)
            await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
      to: |2
          if (web.status?.replicas !== items.length)
            await replicaSets.updateStatus({ ...web, status: { replicas: items.length } });

status-not-awaited:
  killed-by: drift.deletes
  mistake:
    en: The write of the status is not awaited, so sync returns early and a conflict is not retried.
    zh: 没有 await 写入 status 的请求，sync 提前返回，遇到冲突也不会重试。
  changes:
    - file: controller.ts
      from: "await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });"
      to: "replicaSets.updateStatus({ ...web, status: { replicas: active.length } });"

sync-not-awaited:
  killed-by: events.deleted
  mistake:
    en: onEvent does not await sync, so passes overlap and their errors are lost.
    zh: onEvent 没有 await sync，多轮循环会同时进行，其中的错误也会丢失。
  changes:
    - file: controller.ts
      from: await sync(api);
      to: sync(api);

sync-starts-later:
  killed-by: events.deleted
  mistake:
    en: onEvent schedules sync for later and does not await it.
    zh: onEvent 只是安排 sync 稍后运行，没有 await 它。
  changes:
    - file: controller.ts
      from: |2
          await sync(api);
      to: |2
          void Promise.resolve(api)
            .then(async (same) => await same)
            .then(sync);

takes-from-the-list:
  killed-by: missing.surplus
  mistake:
    en: The extra names are cut out of `actual`, which changes the caller's list.
    zh: 直接从 `actual` 里切走多余的名字，改动了调用方的列表。
  changes:
    - file: reconcile.ts
      from: actual.slice(desired)
      to: actual.splice(desired)

waits-for-the-end:
  killed-by: deletion.pod
  mistake:
    en: Pods that are shutting down are counted, so a replacement starts up to 30 seconds late.
    zh: 正在终止的 Pod 也被计数，新 Pod 最多会晚 30 秒才创建。
  changes:
    - file: controller.ts
      from: const active = items.filter((pod) => pod.metadata?.deletionTimestamp === undefined);
      to: const active = items;

wrong-way:
  killed-by: missing.one
  mistake:
    en: The subtraction is reversed, so one missing pod gives -1.
    zh: 减法写反了，少一个 Pod 时得到 -1。
  changes:
    - file: reconcile.ts
      from: const missing = desired - actual.length;
      to: const missing = actual.length - desired;

zero-is-default:
  killed-by: drift.deletes
  mistake:
    en: "`||` is used instead of `??`, so 0 replicas counts as unset and one pod keeps running."
    zh: 把 `??` 写成了 `||`，副本数 0 被当成未设置，会留下一个 Pod。
  changes:
    - file: controller.ts
      from: const plan = reconcile(web.spec?.replicas ?? 1, active.map(nameOf));
      to: const plan = reconcile(web.spec?.replicas || 1, active.map(nameOf));
