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
      en: "After a write conflict, read again",
      zh: "别人抢先写入：重新观察",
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
          en: "Available, when updates of the status were refused with a conflict (409) for some seconds. A pass that hides the error is not repeated",
          zh: "有几秒钟，更新 status 一直因冲突（409）被拒绝，之后的 Available。如果把错误吞掉，这一轮就不会重试",
        })
        .toBe("True");
    },
  );

  lab.test(
    "faults.killed",
    {
      en: "Killed after each of its steps, it still gets there",
      zh: "每走一步就被杀掉一次，最终仍能完成",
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
      scene.expectSafe({ en: "after size 3 became 1", zh: "size 从 3 改为 1 之后" });
      await scene.until(() => scene.play.objects.length === 3, 20_000);
      scene
        .expect(scene.play.objects, {
          en: "Objects of the cluster after size 3 became 1, when the operator was killed after each step",
          zh: "size 从 3 改为 1，Operator 每走一步就被杀掉一次，之后集群的对象",
        })
        .toEqual(["Service db", "PersistentVolumeClaim db-0", "Pod db-0"]);
      await scene.play.delete();
      await scene.until(() => scene.cluster === undefined);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "Backups after the cluster was deleted",
          zh: "集群删除之后的备份数",
        })
        .toBe(1);
    },
  );

  lab.test(
    "faults.old-list",
    {
      en: "A claim that is missing in an old list is not lost",
      zh: "旧列表里没有的 PVC，不等于丢失",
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
        en: "Members that were removed because their claim was missing in a list from before it was created. Ask with get, which is never old, before you do anything irreversible",
        zh: "因为旧列表（早于 PVC 的创建）里没有 PVC 就被移除的成员。做无法撤销的事之前，先用 get 确认，它的结果总是最新的",
      }).toEqual([]);
      scene.play.refuses = (request) => request === "get persistentvolumeclaims";
      scene.play.operator.crash();
      scene.play.operator.restart();
      await scene.rest(1_000);
      t.expect(removed(), {
        en: "Members that were removed when their claim was missing in an old list and api.claims.get failed with a 503. Only a NotFound error says that the claim is gone",
        zh: "旧列表里没有 PVC，api.claims.get 又以 503 失败，此时被移除的成员。只有 NotFound 才说明 PVC 真的不在了",
      }).toEqual([]);
      scene.play.refuses = () => false;
      await scene.play.losePod("db-2");
      await scene.rest(1_000);
      t.expect(removed(), {
        en: "Members that were removed when their claim was missing in an old list and their pod was really lost. The claim still exists",
        zh: "旧列表里没有 PVC，Pod 又确实丢失了，此时被移除的成员。PVC 其实还在",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.old-pod",
    {
      en: "A pod in an old list may have a successor of the same name",
      zh: "旧列表里的 Pod，可能已有同名的继任者",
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
        en: "Pods of the new version that were replaced again, because an old list shows their predecessors. delete takes preconditions: { uid }",
        zh: "因为旧列表里还是它们的前任，已经是新版本却又被替换的 Pod。delete 可以带上 preconditions: { uid }",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.old-stuck-pod",
    {
      en: "A stuck pod in an old list may have been replaced already",
      zh: "旧列表里卡住的 Pod，可能早已被替换",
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
        en: "Healthy pods that were deleted because an old list shows their stuck predecessors. Every delete of a pod needs preconditions: { uid }",
        zh: "因为旧列表里还是卡住的前任，而被删除的健康 Pod。每次删除 Pod 都要带上 preconditions: { uid }",
      }).toEqual([]);
    },
  );

  lab.test(
    "faults.create",
    {
      en: "Whichever request fails, a new cluster comes up",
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
                en: "A new cluster of size 1. A pass that hides an error is not repeated",
                zh: "size 为 1 的新集群。如果把错误吞掉，这一轮就不会重试",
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
      en: "Whichever request fails, a member joins and leaves without an outage",
      zh: "无论哪个请求失败，成员的加入和离开都不中断服务",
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
                en: "The cluster after size went from 1 to 2 and back. A step may begin only when the one before it has succeeded",
                zh: "size 从 1 改为 2 又改回 1 之后的集群。上一步成功之后，才能开始下一步",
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
      en: "Whichever request fails, a deleted cluster is saved first",
      zh: "无论哪个请求失败，集群删除前都会备份",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const scene = await Scene.of(t, 1);
          scene.failThrough(calls, /^(get |memberList)/);
          await scene.play.delete();
          await expectSavedAndGone(scene, {
            en: "after a read failed once",
            zh: "一次读取失败之后",
          });
        },
        { perName: 1 },
      ),
  );

  lab.test(
    "faults.any",
    {
      en: "Crashes, cuts and slow networks: no data are lost",
      zh: "崩溃、断网、网络缓慢：数据都不会丢失",
    },
    (t) => randomFaults(t, 2),
  );
}
