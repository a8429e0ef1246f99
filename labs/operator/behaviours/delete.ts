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
        en: `Backups, and whether the deleted cluster is gone, ${when.en}`,
        zh: `${when.zh}，此时的备份数，以及被删除的集群是否已消失`,
      },
    )
    .toEqual({ backups: 1, isGone: true });
}

/** Stage 8: a finalizer holds the cluster until its data are in the backup store. */
export function deleteTests(lab: Builder): void {
  lab.test(
    "delete.saves",
    { en: "The data are saved before they are deleted", zh: "数据先备份，再删除" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "Files in the backup store after kubectl delete etcdcluster db",
          zh: "执行 kubectl delete etcdcluster db 之后，备份存储里的文件数",
        })
        .toBe(1);
    },
  );

  lab.test(
    "delete.ends",
    { en: "Then the cluster goes, with all that it has", zh: "然后集群连同它的一切都消失" },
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
            en: "What is left half a minute after kubectl delete etcdcluster db",
            zh: "执行 kubectl delete etcdcluster db 半分钟之后，剩下的东西",
          },
        )
        .toEqual({ finalizers: [], objects: [] });
    },
  );

  lab.test(
    "delete.first",
    {
      en: "The finalizer is there before anything else",
      zh: "先有 finalizer，再有其他对象",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.play.crashAt("create");
      await scene.play.create(1);
      while (scene.play.crashIsPending && scene.sim.now < 5_000) await scene.rest(10);
      const { finalizers = [] } = scene.cluster?.metadata ?? {};
      t.expect(finalizers.length === 0 ? "missing" : "there", {
        en: "The finalizer at the moment when the operator creates the first object. A cluster that is deleted before it has one goes without a backup",
        zh: "Operator 创建第一个对象时的 finalizer。如果在加上它之前集群就被删除，数据就没有备份",
      }).toBe("there");
    },
  );

  lab.test(
    "delete.half-done",
    {
      en: "Killed after the backup: there is still only one",
      zh: "备份完被杀掉：最终仍只有一份备份",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      scene.play.crashAt("snapshotSave");
      await scene.play.delete();
      await scene.until(() => isGone(scene), 30_000);
      scene
        .expect(scene.play.etcd.backups.length, {
          en: "Files in the backup store, when the operator was killed right after snapshotSave, and did it again",
          zh: "Operator 在 snapshotSave 之后立即被杀掉，重启后又做了一次，此时备份存储里的文件数",
        })
        .toBe(1);
      scene
        .expect(isGone(scene), { en: "Whether the cluster is gone", zh: "集群是否已消失" })
        .toBe(true);
    },
  );

  lab.test(
    "delete.others",
    { en: "Finalizers of others stay", zh: "别人的 finalizer 要保留" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const [own = "example.com/backup"] = scene.cluster?.metadata?.finalizers ?? [];
      const others = ["example.com/audit", `${own}-audit`, own.slice(0, -1)];
      for (const other of others) await scene.play.addFinalizer(other);
      await scene.play.delete();
      await scene.rest(5_000);
      scene
        .expect(scene.cluster?.metadata?.finalizers ?? [], {
          en: "Finalizers of the deleted cluster, once the operator has taken its own off",
          zh: "Operator 移除自己的 finalizer 之后，被删除的集群上剩下的 finalizer",
        })
        .toEqual(others);
      t.expect(scene.play.error, {
        en: "The error of the last pass, while only the finalizers of others hold up the deletion",
        zh: "只剩别人的 finalizer 拦着删除时，最近一轮的错误",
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
          en: "The cluster half a minute after its deletion. Its image does not exist, so there are no data to be saved, and no etcd that answers",
          zh: "删除半分钟之后的集群。它的镜像不存在，所以没有数据要备份，也没有 etcd 响应",
        })
        .toBe("gone");
    },
  );

  lab.test(
    "delete.down",
    {
      en: "Data of a member that is down are saved, too",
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
            en: "Backups, and whether the cluster is gone, when its only pod was lost just before it was deleted. The disk is still there",
            zh: "删除集群之前唯一的 Pod 刚好丢失（磁盘还在），此时的备份数，以及集群是否已消失",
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
        en: "Objects of a deleted cluster while snapshotSave keeps failing. Await the backup and let its error through: once the finalizer is removed, the disks are deleted with the only copy of the data",
        zh: "集群已被删除，而 snapshotSave 一直失败，此时集群的对象。要 await 备份，并让它的错误抛出去：finalizer 一旦移除，磁盘就会连同唯一的一份数据一起被删除",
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
      en: "A backup that is repeated much later has the same file name",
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
        en: "when removing the finalizer failed for 2 s, and the cluster was edited meanwhile. The file name must not depend on the time, resourceVersion or generation",
        zh: "移除 finalizer 连续失败了 2 秒，其间集群还被修改过（文件名不能取决于时间、resourceVersion 或 generation）",
      });
    },
  );

  lab.test(
    "delete.adds",
    { en: "Adding the finalizer keeps the ones that are there", zh: "添加 finalizer 时保留已有的" },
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
            en: "The finalizers of a cluster that was created with two finalizers of other controllers",
            zh: "集群创建时已带有其他控制器的两个 finalizer，之后它的 finalizer",
          },
        )
        .toEqual({ others, added: 1 });
    },
  );

  lab.test(
    "delete.unavailable",
    {
      en: "A cluster that has been unavailable for a while is saved too",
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
        en: "when Available was False at its deletion, and its pod could only be created later. The disk still has the data",
        zh: "删除时 Available 为 False，Pod 过了一会儿才能创建（数据还在磁盘上）",
      });
    },
  );
}
