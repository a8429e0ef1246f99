import { Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 2: one member, whose data outlive its pod. */
export function firstTests(lab: Builder): void {
  lab.test(
    "first.runs",
    { en: "The first member bootstraps the database", zh: "第一个成员初始化数据库" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.until(() => scene.play.etcd.read() === "the data", 20_000);
      scene
        .expect(scene.play.objects, {
          en: "A cluster of size 1 should have a Service, a claim and a pod",
          zh: "size 为 1 的集群应有一个 Service、一个 PVC 和一个 Pod",
        })
        .toEqual(["Service db", "PersistentVolumeClaim db-0", "Pod db-0"]);
      t.expect(scene.play.etcd.refusals, {
        en: "etcd should start without errors",
        zh: "etcd 应正常启动，没有报错",
      }).toEqual([]);
      scene.expectSafe({ en: "after the first member has started", zh: "第一个成员启动之后" });
    },
  );

  lab.test(
    "first.half-done",
    {
      en: "After a crash between creating the claim and the pod, the pod is still created",
      zh: "创建 PVC 后崩溃，重启后会补建 Pod",
    },
    async (t) => {
      const scene = new Scene(t);
      scene.play.crashAt("create persistentvolumeclaims");
      await scene.play.create(1);
      await scene.until(() => scene.play.etcd.read() === "the data", 20_000);
      scene
        .expect(scene.play.objects, {
          en: "The operator was killed right after it created the claim db-0. After restarting, it should create the missing pod",
          zh: "Operator 刚创建完 PVC db-0 就被杀掉。重启后，它应补建缺少的 Pod",
        })
        .toEqual(["Service db", "PersistentVolumeClaim db-0", "Pod db-0"]);
    },
  );

  lab.test(
    "first.pod-lost",
    {
      en: "A lost pod is replaced without losing data",
      zh: "Pod 丢失后会补上新的，数据还在",
    },
    async (t) => {
      const scene = await Scene.of(t, 1);
      await scene.play.losePod("db-0");
      await scene.until(() => scene.play.etcd.read() !== "no answer", 20_000);
      scene.expectSafe({ en: "after the pod db-0 was lost", zh: "Pod db-0 丢失之后" });
    },
  );
}
