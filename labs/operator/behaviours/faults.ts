import { newConflict, optimisticLockErrorMsg } from "@reconcile/api";
import { expectSavedAndGone } from "./delete";
import { randomFaults } from "./random-faults";
import { membersUpTo, objectsOf, Scene } from "./scene";
import { outagesOf } from "./shrink";
import type { Builder } from "./student";
import { stuckOnBadVersion } from "./upgrade";

/** Stage 9: whatever fails, and whenever. */
export function faultsTests(lab: Builder): void {
  // The first test of a stage always records a trace, which triples its cost, so a short one comes first.
  lab.test(
    "faults.conflict",
    {
      en: "A write conflict is retried",
      zh: "写入冲突后会重试",
    },
    async (t) => {
      const scene = new Scene(t);
      const refusal = newConflict(
        { group: "operator.etcd.io", resource: "etcdclusters" },
        "db",
        optimisticLockErrorMsg,
      );
      scene.play.world.faults.next(
        { resource: "etcdclusters/status" },
        ...Array.from({ length: 10 }, () => refusal),
      );
      await scene.play.adopt(1);
      await scene.rest(10_000);
      scene
        .expect(scene.condition("Available"), {
          en: "Status updates failed with 409 Conflict for a few seconds. Available should still become True. If you swallow the error, the pass is not retried",
          zh: "更新 status 连续几秒返回 409 冲突，之后 Available 仍应变为 True。如果吞掉错误，这一轮就不会重试",
        })
        .toBe("True");
    },
  );

  lab.test(
    "faults.killed",
    {
      en: "The operator converges even if it is killed after every step",
      zh: "Operator 每执行一步就被杀掉，仍能收敛",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.play.crashAfterEach();
      await scene.play.create(3);
      await scene.reach(membersUpTo(3));
      scene.play.crashAfterEach();
      await scene.play.loseDisk("db-1");
      await scene.rest(2_000);
      await scene.reach(membersUpTo(3), { en: "a disk was lost", zh: "丢失一块磁盘" });
      await scene.play.change({ size: 1 });
      await scene.until(() => scene.play.etcd.members.length === 1);
      scene.expectSafe({ en: "after scaling from 3 to 1", zh: "size 从 3 改为 1 之后" });
      await scene.until(() => scene.play.objects.length === 3, 20_000);
      scene
        .expect(scene.play.objects, {
          en: "The cluster was scaled from 3 to 1, and the operator was killed after every step. Only the Service and db-0's claim and pod should remain",
          zh: "size 从 3 改为 1，Operator 每执行一步就被杀掉一次。最终应只剩 Service 以及 db-0 的 PVC 和 Pod",
        })
        .toEqual(["Service db", "PersistentVolumeClaim db-0", "Pod db-0"]);
      await scene.play.delete();
      await scene.until(() => scene.cluster === undefined);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "Deleting the cluster should produce exactly one backup",
          zh: "删除集群应恰好产生一份备份",
        })
        .toBe(1);
    },
  );

  lab.test(
    "faults.old-list",
    {
      en: "A claim missing from a stale list is not treated as lost",
      zh: "PVC 不在过期的列表里，不代表已丢失",
    },
    async (t) => {
      const scene = await Scene.of(t, 2);
      const { world, writes } = scene.play;
      const before = world.store.revision;
      await scene.play.change({ size: 3 });
      await scene.until(() => scene.play.etcd.members.join() === membersUpTo(3).join());
      const known = writes.length;
      scene.sim.note("The operator now reads from a cache that is some seconds old");
      world.server.holdAt(before);
      scene.play.operator.crash();
      scene.play.operator.restart();
      await scene.rest(5_000);
      const removed = () => writes.slice(known).filter((write) => write.startsWith("memberRemove"));
      t.expect(removed(), {
        en: "The cached list was stale and did not show a claim yet. No member should be removed. Confirm with get, which bypasses the cache, before you do anything irreversible. Removed members",
        zh: "缓存的列表已过期，还看不到某个 PVC，此时不应移除成员。执行不可逆的操作之前，先用 get 绕过缓存确认。被移除的成员",
      }).toEqual([]);
      scene.play.refuses = (request) => request === "get persistentvolumeclaims";
      scene.play.operator.crash();
      scene.play.operator.restart();
      await scene.rest(1_000);
      t.expect(removed(), {
        en: "A claim was missing from a stale list, and api.claims.get failed with a 503. No member should be removed, because only NotFound proves that the claim is gone. Removed members",
        zh: "过期的列表里缺少某个 PVC，api.claims.get 又返回 503。只有 NotFound 才说明 PVC 已不存在，所以不应移除成员。被移除的成员",
      }).toEqual([]);
      scene.play.refuses = () => false;
      await scene.play.losePod("db-2");
      await scene.rest(1_000);
      t.expect(removed(), {
        en: "A member lost its pod, and its claim was missing from a stale list. The claim still exists, so the member should stay. Removed members",
        zh: "某个成员的 Pod 丢失了，过期的列表里也没有它的 PVC。但 PVC 其实还在，不应移除该成员。被移除的成员",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.old-pod",
    {
      en: "A stale list does not cause an upgraded pod to be deleted",
      zh: "不会因列表过期而误删已升级的 Pod",
    },
    async (t) => {
      const scene = await Scene.of(t, 3);
      const { world, etcd } = scene.play;
      const before = world.store.revision;
      await scene.play.change({ version: "3.6.1" });
      await scene.until(() => etcd.starts.length === 6);
      scene.sim.note("The operator now reads from a cache that is some seconds old");
      world.server.holdAt(before);
      scene.play.operator.crash();
      scene.play.operator.restart();
      await scene.rest(5_000);
      world.server.holdAt(undefined);
      await scene.rest(5_000);
      t.expect(etcd.starts.slice(6), {
        en: "A stale list still showed pods with the old version. Their replacements should not be deleted. Pass preconditions: { uid } to delete. Pods replaced twice",
        zh: "过期的列表里仍是旧版本的 Pod，不应因此删除同名的新 Pod。请给 delete 传入 preconditions: { uid }。被重复替换的 Pod",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.old-stuck-pod",
    {
      en: "A stale list does not cause a stuck pod's replacement to be deleted",
      zh: "卡住的 Pod 被替换后，不会因列表过期而误删新 Pod",
    },
    async (t) => {
      const scene = await stuckOnBadVersion(t);
      const { world, operator } = scene.play;
      const before = world.store.revision;
      await scene.play.change({ version: "3.5.21" });
      await scene.reach(["db-0"]);
      const known = scene.writes("delete pods").length;
      scene.sim.note("The operator now reads from a cache that is some seconds old");
      world.server.holdAt(before);
      operator.crash();
      operator.restart();
      await scene.rest(1_000);
      t.expect(scene.writes("delete pods").slice(known), {
        en: "A stale list still showed a stuck pod. Its healthy replacement should not be deleted. Pass preconditions: { uid } whenever you delete a pod",
        zh: "过期的列表里仍是那个卡住的 Pod，不应因此删除同名的健康 Pod。每次删除 Pod 都要传入 preconditions: { uid }",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.create",
    {
      en: "A new cluster starts even if any one request fails",
      zh: "无论哪个请求失败，新集群都能启动",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = new Scene(t);
          scene.failThrough(calls, /^(create|update|patch) /);
          await scene.play.create(1);
          await scene.until(() => scene.condition("Available") === "True", 10_000);
          scene
            .expect(
              {
                objects: scene.play.objects,
                finalizers: scene.cluster?.metadata?.finalizers?.length,
                Available: scene.condition("Available"),
              },
              {
                en: "A new cluster of size 1 should be fully set up even though one request failed. If you swallow an error, the pass is not retried",
                zh: "即使有一个请求失败，size 为 1 的新集群也应完整建立。如果吞掉错误，这一轮就不会重试",
              },
            )
            .toEqual({ objects: objectsOf(["db-0"]), finalizers: 1, Available: "True" });
        },
        { perName: 1 },
      ),
  );

  lab.test(
    "faults.resize",
    {
      en: "Scaling causes no outage even if any one request fails",
      zh: "无论哪个请求失败，扩缩容都不中断服务",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = await Scene.of(t, 1);
          scene.failThrough(calls, /^(member(Add|Promote|Remove)|delete )/);
          await scene.play.change({ size: 2 });
          await scene.reach(membersUpTo(2));
          await scene.play.change({ size: 1 });
          await scene.until(() => scene.play.objects.length === 3, 10_000);
          scene
            .expect(
              {
                members: scene.play.etcd.members,
                objects: scene.play.objects,
                outages: outagesOf(scene),
                failedStarts: scene.play.etcd.refusals,
              },
              {
                en: "The cluster was scaled from 1 to 2 and back, and one request failed. Only db-0 should remain, with no outage. Start a step only after the previous one has succeeded",
                zh: "size 从 1 改为 2 再改回 1，其间有一个请求失败。最终应只剩 db-0，且服务不中断。上一步成功之后才能开始下一步",
              },
            )
            .toEqual({
              members: ["db-0"],
              objects: objectsOf(["db-0"]),
              outages: [],
              failedStarts: [],
            });
        },
        { perName: 1 },
      ),
  );

  lab.test(
    "faults.delete",
    {
      en: "A deleted cluster is backed up even if any one request fails",
      zh: "无论哪个请求失败，集群删除前都会备份",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = await Scene.of(t, 1);
          scene.failThrough(calls, /^(get |memberList)/);
          await scene.play.delete();
          await expectSavedAndGone(scene, {
            en: "even if a read fails once",
            zh: "即使有一次读取失败",
          });
        },
        { perName: 1 },
      ),
  );

  lab.test(
    "faults.any",
    {
      en: "No data is lost under crashes, partitions and slow networks",
      zh: "崩溃、网络分区和高延迟都不会导致数据丢失",
    },
    (t) => randomFaults(t, 2),
  );
}
