import type { Text } from "@/lib/contract/text";
import { objectsOf, Scene } from "./scene";
import type { Builder } from "./student";

const isGone = ({ cluster, play }: Scene) => cluster === undefined && play.objects.length === 0;

/** Waits until a deleted cluster is gone, and checks that it left exactly one backup. */
export async function expectSavedAndGone(scene: Scene, when: Text): Promise<void> {
  await scene.until(() => isGone(scene), 10_000);
  scene
    .expect(
      { backups: scene.play.etcd.backups.length, isGone: isGone(scene) },
      {
        en: `The cluster should be backed up exactly once and then deleted ${when.en}`,
        zh: `${when.zh}，集群应恰好备份一次，然后被删除`,
      },
    )
    .toEqual({ backups: 1, isGone: true });
}

/** Stage 8: a finalizer holds the cluster until its data are in the backup store. */
export function deleteTests(lab: Builder): void {
  lab.test(
    "delete.saves",
    { en: "The data is backed up before the cluster is deleted", zh: "删除集群之前先备份数据" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "kubectl delete etcdcluster db should produce one backup. Number of backup files",
          zh: "执行 kubectl delete etcdcluster db 应产生一份备份。备份文件数",
        })
        .toBe(1);
    },
  );

  lab.test(
    "delete.ends",
    {
      en: "After the backup, the cluster and its objects are deleted",
      zh: "备份完成后，集群及其对象都被删除",
    },
    async (t) => {
      const scene = await Scene.of(t, 2);
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(
          {
            finalizers: scene.cluster?.metadata?.finalizers ?? [],
            objects: scene.play.objects,
          },
          {
            en: "No finalizers or objects should remain 30 s after kubectl delete etcdcluster db",
            zh: "执行 kubectl delete etcdcluster db 30 秒后，不应再有 finalizer 和对象",
          },
        )
        .toEqual({ finalizers: [], objects: [] });
    },
  );

  lab.test(
    "delete.first",
    {
      en: "The finalizer is added before any object is created",
      zh: "先添加 finalizer，再创建对象",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.play.crashAt("create");
      await scene.play.create(1);
      while (scene.play.crashIsPending && scene.sim.now < 5_000) await scene.rest(10);
      const { finalizers = [] } = scene.cluster?.metadata ?? {};
      t.expect(finalizers.length === 0 ? "missing" : "there", {
        en: "The finalizer should already be set when the operator creates its first object. Otherwise the cluster could be deleted without a backup",
        zh: "Operator 创建第一个对象时，finalizer 应该已经加上，否则集群可能没有备份就被删除",
      }).toBe("there");
    },
  );

  lab.test(
    "delete.half-done",
    {
      en: "A crash after the backup does not create a second backup",
      zh: "备份后崩溃，不会产生第二份备份",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.crashAt("snapshotSave");
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "The operator was killed right after snapshotSave. Repeating the backup should overwrite the same file. Number of backup files",
          zh: "Operator 在 snapshotSave 之后立即被杀掉。重做备份时应覆盖同一个文件。备份文件数",
        })
        .toBe(1);
      scene
        .expect(isGone(scene), {
          en: "The restarted operator should finish deleting the cluster",
          zh: "Operator 重启后应完成集群的删除",
        })
        .toBe(true);
    },
  );

  lab.test(
    "delete.others",
    { en: "Other controllers' finalizers are not removed", zh: "不移除其他控制器的 finalizer" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const [own = "example.com/backup"] = scene.cluster?.metadata?.finalizers ?? [];
      const others = ["example.com/audit", `${own}-audit`, own.slice(0, -1)];
      for (const other of others) await scene.play.addFinalizer(other);
      await scene.play.delete();
      await scene.rest(5_000);
      scene
        .expect(scene.cluster?.metadata?.finalizers ?? [], {
          en: "The operator should remove only its own finalizer from the deleted cluster. Remaining finalizers",
          zh: "删除集群时，Operator 只应移除自己的 finalizer。剩余的 finalizer",
        })
        .toEqual(others);
      t.expect(scene.play.error, {
        en: "While only other controllers' finalizers block the deletion, reconcile should not throw",
        zh: "只剩其他控制器的 finalizer 阻止删除时，reconcile 不应抛出错误",
      }).toBe(undefined);
    },
  );

  lab.test(
    "delete.no-data",
    {
      en: "A cluster that never started can be deleted",
      zh: "从未启动过的集群也能删除",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.play.etcd.stuck.add("v3.66.1");
      await scene.play.create(1, "3.66.1");
      await scene.rest(3_000);
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(scene.cluster === undefined ? "gone" : "Terminating", {
          en: "The cluster's image does not exist, so etcd never started and there is nothing to back up. The cluster should be gone 30 s after it is deleted",
          zh: "镜像不存在，etcd 从未启动，没有数据需要备份。删除 30 秒后，集群应已消失",
        })
        .toBe("gone");
    },
  );

  lab.test(
    "delete.down",
    {
      en: "The data is backed up even if the member is down",
      zh: "成员不在线时，数据也要备份",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.losePod("db-0");
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(
          { backups: scene.play.etcd.backups.length, isGone: isGone(scene) },
          {
            en: "The only pod was lost just before the cluster was deleted, but its disk survived. The operator should restart the pod, take one backup and finish the deletion",
            zh: "删除集群之前，唯一的 Pod 刚好丢失，但磁盘还在。Operator 应重建 Pod，备份一次，再完成删除",
          },
        )
        .toEqual({ backups: 1, isGone: true });
    },
  );

  lab.test(
    "delete.backup-fails",
    {
      en: "The finalizer stays until the backup has succeeded",
      zh: "备份成功之前，finalizer 不能移除",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.refuses = (request) => request === "snapshotSave";
      await scene.play.delete();
      await scene.rest(2_000);
      t.expect(scene.play.objects, {
        en: "snapshotSave keeps failing, so the deleted cluster should keep all its objects. Await the backup and let its error propagate. Removing the finalizer deletes the only copy of the data",
        zh: "snapshotSave 一直失败，此时集群的对象都应保留。请 await 备份，并让错误向上抛出：一旦移除 finalizer，唯一的一份数据就会被删除",
      }).toEqual(objectsOf(["db-0"]));
      scene.play.refuses = () => false;
      await expectSavedAndGone(scene, {
        en: "after snapshotSave works again",
        zh: "snapshotSave 恢复正常之后",
      });
    },
  );

  lab.test(
    "delete.same-file",
    {
      en: "A backup that is retried later uses the same file name",
      zh: "隔了很久再重做备份，文件名也不变",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.refuses = (request) => /^(update|patch) etcdclusters/.test(request);
      await scene.play.delete();
      await scene.rest(1_000);
      await scene.play.change({ size: 2 });
      await scene.rest(1_000);
      scene.play.refuses = () => false;
      await expectSavedAndGone(scene, {
        en: "even if removing the finalizer fails for 2 s and the cluster is edited in the meantime. The file name must not depend on the time, resourceVersion or generation",
        zh: "即使移除 finalizer 连续失败 2 秒、其间集群又被修改（文件名不能依赖时间、resourceVersion 或 generation）",
      });
    },
  );

  lab.test(
    "delete.adds",
    {
      en: "Adding the finalizer preserves existing finalizers",
      zh: "添加 finalizer 时保留已有的 finalizer",
    },
    async (t) => {
      const scene = new Scene(t);
      const others = ["example.com/audit", "operator.etcd.io/backup-audit-log"];
      await scene.play.create(1, undefined, [...others]);
      await scene.rest();
      const finalizers = scene.cluster?.metadata?.finalizers ?? [];
      const kept = finalizers.filter((name) => others.includes(name));
      scene
        .expect(
          { others: kept, added: finalizers.length - kept.length },
          {
            en: "The cluster was created with two other controllers' finalizers. The operator should keep both and add one of its own",
            zh: "集群创建时已带有其他控制器的两个 finalizer。Operator 应保留它们，再添加一个自己的",
          },
        )
        .toEqual({ others, added: 1 });
    },
  );

  lab.test(
    "delete.unavailable",
    {
      en: "A cluster that has been unavailable for a while is still backed up",
      zh: "已经不可用一段时间的集群，同样要备份",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.refuses = (request) => request === "create pods";
      await scene.play.losePod("db-0");
      await scene.rest(600);
      await scene.play.delete();
      await scene.rest(600);
      scene.play.refuses = () => false;
      await expectSavedAndGone(scene, {
        en: "even if Available is False when the cluster is deleted and the pod cannot be recreated right away. The data is still on the disk",
        zh: "即使删除集群时 Available 为 False，且 Pod 暂时无法重建（数据还在磁盘上）",
      });
    },
  );
}
