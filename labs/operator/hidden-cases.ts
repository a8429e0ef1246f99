import type { Condition, KubernetesObject } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { conditionOf, reported } from "./behaviours/reported";
import { membersUpTo, objectsOf, Scene } from "./behaviours/scene";
import type { Builder } from "./behaviours/student";
import { versions } from "./behaviours/upgrade";

/**
 * The visible rules of each stage, with other names and numbers. The cluster is still called `db`,
 * because the instructions name its members.
 */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "owned",
    { en: "ownedBy refers to another cluster", zh: "ownedBy 能引用另一个集群" },
    (t, same) => {
      const cluster = {
        metadata: { name: "ledger", uid: "u-731" },
        spec: { size: 7, version: "3.4.37" },
      };
      const { metadata } = t.student.owned.ownedBy(cluster, {
        metadata: { name: "ledger-4" },
      } as KubernetesObject);
      same(metadata?.name, "ledger-4");
      same(
        metadata?.ownerReferences?.map(({ name, uid, controller }) => [name, uid, controller]),
        [["ledger", "u-731", true]],
      );
    },
  );

  hiddenCase(
    lab,
    "first",
    {
      en: "The first member of a cluster starts with another version",
      zh: "换一个版本，集群的第一个成员同样能启动",
    },
    async (t, same) => {
      const scene = new Scene(t);
      await scene.play.create(1, "3.4.37");
      await scene.until(() => scene.play.etcd.read() === "the data", 20_000);
      same([versions(scene), scene.play.etcd.read()], [["db-0 v3.4.37"], "the data"]);
    },
  );

  hiddenCase(
    lab,
    "grow",
    { en: "A larger cluster gains a member", zh: "更大的集群同样能增加成员" },
    async (t) => {
      const scene = await Scene.of(t, 3);
      await scene.play.change({ size: 4 });
      await scene.reach(membersUpTo(4));
    },
  );

  hiddenCase(
    lab,
    "shrink",
    {
      en: "A cluster with other members loses its last one",
      zh: "成员不同的集群缩容时，同样移除最后一个成员",
    },
    async (t, same) => {
      const scene = await Scene.of(t, 4, [0, 3, 5, 8]);
      await scene.play.change({ size: 3 });
      await scene.until(() => scene.play.objects.length === 7, 20_000);
      const staying = ["db-0", "db-3", "db-5"];
      same([scene.play.etcd.members, scene.play.objects], [staying, objectsOf(staying)]);
    },
  );

  hiddenCase(
    lab,
    "status",
    {
      en: "The status reports other members and conditions",
      zh: "status 能反映其他成员和 condition",
    },
    async (t, same) => {
      const now = "2026-07-14T09:30:00Z";
      for (const [last, available] of [
        ["healthy", "True"],
        ["healthy learner", "False"],
      ] as const) {
        const status = await reported(t, ["down", "healthy", "down", "healthy", last], {
          generation: 12,
          now,
        });
        const condition = conditionOf(status, "Available");
        same(
          [
            status?.memberCount,
            status?.observedGeneration,
            condition?.status,
            condition?.lastTransitionTime,
          ],
          [5, 12, available, now],
        );
      }

      const degraded: Condition = {
        type: "Degraded",
        status: "True",
        reason: "SlowDisk",
        message: "",
        lastTransitionTime: now,
      };
      const conditions = [{ ...degraded }];
      t.student.status.setStatusCondition(conditions, {
        ...degraded,
        reason: "NoSpace",
        lastTransitionTime: "2026-07-15T00:00:00Z",
      });
      same(conditions, [{ ...degraded, reason: "NoSpace" }]);
    },
  );

  hiddenCase(
    lab,
    "lost",
    {
      en: "Another member that loses its disk is replaced",
      zh: "另一个成员丢失磁盘后，同样会被替换",
    },
    async (t, same) => {
      const scene = await Scene.of(t, 4);
      await scene.play.loseDisk("db-3");
      await scene.rest(2_000);
      await scene.reach(membersUpTo(4));
      same(
        [scene.writes("memberRemove").slice(0, 1), scene.play.etcd.accidents],
        [["memberRemove m4"], []],
      );
    },
  );

  hiddenCase(
    lab,
    "upgrade",
    { en: "Other members are upgraded to another version", zh: "其他成员同样能升级到另一个版本" },
    async (t, same) => {
      const scene = await Scene.of(t, 3, [0, 4, 7]);
      await scene.play.change({ version: "3.7.2" });
      const wanted = ["db-0", "db-4", "db-7"].map((name) => `${name} v3.7.2`);
      await scene.until(() => versions(scene).join() === wanted.join());
      same([versions(scene), scene.play.etcd.outages], [wanted, []]);
    },
  );

  hiddenCase(
    lab,
    "delete",
    {
      en: "Another cluster is backed up, and keeps another finalizer",
      zh: "另一个集群同样先备份，并保留别人的 finalizer",
    },
    async (t, same) => {
      const scene = await Scene.of(t, 1);
      await scene.play.addFinalizer("billing.example/invoice");
      await scene.play.delete();
      await scene.until(() => scene.cluster?.metadata?.finalizers?.length === 1, 10_000);
      same(
        [scene.cluster?.metadata?.finalizers, scene.play.etcd.backups.length],
        [["billing.example/invoice"], 1],
      );
    },
  );
}
