import { Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 1: what belongs to a cluster comes and goes with it. */
export function ownedTests(lab: Builder): void {
  lab.test(
    "owned.service",
    { en: "A new cluster gets a Service", zh: "为新集群创建 Service" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "Applying the EtcdCluster db should create its Service",
          zh: "创建 EtcdCluster db 之后，应有对应的 Service",
        })
        .toEqual(["Service db"]);
    },
  );

  lab.test(
    "owned.goes",
    { en: "Deleting the cluster deletes its Service", zh: "集群删除后，Service 也随之删除" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.until(() => services(scene).length > 0);
      await scene.play.deleteAtOnce();
      await scene.until(() => scene.play.objects.length === 0, 30_000);
      scene
        .expect(services(scene), {
          en: "kubectl delete etcdcluster db should also delete the Service. The garbage collector finds dependents by the uid in metadata.ownerReferences. Remaining Services",
          zh: "执行 kubectl delete etcdcluster db 后，Service 也应被删除。垃圾回收器根据 metadata.ownerReferences 里的 uid 查找从属对象。剩余的 Service",
        })
        .toEqual([]);
    },
  );

  lab.test(
    "owned.again",
    { en: "An existing Service is not created again", zh: "不重复创建已有的 Service" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      t.expect(
        scene.play.errors.filter((error) => error.startsWith("services")),
        {
          en: "The Service already exists, so later passes should not try to create it. Errors",
          zh: "Service 已经存在，后续各轮不应再创建。出现的错误",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "owned.gone",
    { en: "Reconciling a deleted cluster does nothing", zh: "集群已删除时，reconcile 什么都不做" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      await scene.play.deleteAtOnce();
      await scene.until(() => scene.cluster === undefined, 30_000);
      scene.play.errors.splice(0);
      await scene.rest();
      t.expect(scene.play.errors, {
        en: "reconcile is still called after the cluster is deleted, and it should not throw. Errors",
        zh: "集群删除后，reconcile 仍会被调用，此时不应抛出错误。出现的错误",
      }).toEqual([]);
    },
  );

  lab.test(
    "owned.read-fails",
    { en: "A failed read doesn't mean that the cluster is gone", zh: "读取失败不等于集群已被删除" },
    async (t) => {
      const scene = new Scene(t);
      scene.play.refuses = (request) => request === "get etcdclusters" && scene.sim.now < 400;
      await scene.play.create(1);
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "api.clusters.get failed with a 503 at first, but the Service should still be created. Ignore only NotFound, and rethrow other errors so that the pass is retried",
          zh: "api.clusters.get 起初返回 503，但 Service 最终仍应创建。只能忽略 NotFound，其他错误要抛出，这一轮才会重试",
        })
        .toEqual(["Service db"]);
    },
  );

  lab.test(
    "owned.service-lost",
    { en: "A deleted Service is recreated", zh: "Service 被删除后会重新创建" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const end = scene.sim.now + 400;
      scene.play.refuses = (request) => request === "create services" && scene.sim.now < end;
      await scene.play.world.client.services().delete("db");
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "Someone deleted the Service, and the first attempt to recreate it failed with a 503. The operator should try again",
          zh: "Service 被人删除，第一次重建又返回 503。Operator 应继续重试",
        })
        .toEqual(["Service db"]);
    },
  );
}

const services = ({ play }: Scene) => play.objects.filter((object) => object.startsWith("Service"));
