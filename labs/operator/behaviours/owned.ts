import { Scene } from "./scene";
import type { Builder } from "./student";

/** Stage 1: what belongs to a cluster comes and goes with it. */
export function ownedTests(lab: Builder): void {
  lab.test(
    "owned.service",
    { en: "A new cluster gets its Service", zh: "新建的集群会得到自己的 Service" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "Services after kubectl apply of the EtcdCluster db",
          zh: "对 EtcdCluster db 执行 kubectl apply 之后的 Service",
        })
        .toEqual(["Service db"]);
    },
  );

  lab.test(
    "owned.goes",
    { en: "It goes when the cluster goes", zh: "集群删除后，Service 也随之删除" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.until(() => services(scene).length > 0);
      await scene.play.deleteAtOnce();
      await scene.until(() => scene.play.objects.length === 0, 30_000);
      scene
        .expect(services(scene), {
          en: "Services after kubectl delete etcdcluster db. The garbage collector deletes what the cluster owns, and finds it by the uid in metadata.ownerReferences",
          zh: "执行 kubectl delete etcdcluster db 之后的 Service。垃圾回收器会删除集群拥有的对象，依据是 metadata.ownerReferences 里的 uid",
        })
        .toEqual([]);
    },
  );

  lab.test(
    "owned.again",
    { en: "What is there is not created again", zh: "已经存在的，不再新建" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      t.expect(
        scene.play.errors.filter((error) => error.startsWith("services")),
        {
          en: "Errors about Services in the passes after the first one",
          zh: "第一轮之后的各轮中，与 Service 有关的错误",
        },
      ).toEqual([]);
    },
  );

  lab.test(
    "owned.gone",
    { en: "A cluster that is gone needs nothing", zh: "集群已经不在，就什么都不用做" },
    async (t) => {
      const scene = new Scene(t);
      await scene.play.create(1);
      await scene.rest();
      await scene.play.deleteAtOnce();
      await scene.until(() => scene.cluster === undefined, 30_000);
      scene.play.errors.splice(0);
      await scene.rest();
      t.expect(scene.play.errors, {
        en: "Errors after the cluster was deleted. reconcile is still called for it, since its Service goes, too",
        zh: "集群删除之后的错误。它的 Service 也会消失，所以 reconcile 仍会为它调用",
      }).toEqual([]);
    },
  );

  lab.test(
    "owned.read-fails",
    { en: "A failed read doesn't mean that the cluster is gone", zh: "读取失败不等于集群已经不在" },
    async (t) => {
      const scene = new Scene(t);
      scene.play.refuses = (request) => request === "get etcdclusters" && scene.sim.now < 400;
      await scene.play.create(1);
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "Services after api.clusters.get failed with a 503 at first. Only a NotFound error means that there is nothing to do; throw any other, so that the pass is repeated",
          zh: "api.clusters.get 起初以 503 失败，之后的 Service。只有 NotFound 才表示无事可做；其他错误要抛出去，这一轮才会重试",
        })
        .toEqual(["Service db"]);
    },
  );

  lab.test(
    "owned.service-lost",
    { en: "A deleted Service is created again", zh: "Service 被删除后会重新创建" },
    async (t) => {
      const scene = await Scene.of(t, 1);
      const end = scene.sim.now + 400;
      scene.play.refuses = (request) => request === "create services" && scene.sim.now < end;
      await scene.play.world.client.services().delete("db");
      await scene.rest();
      scene
        .expect(services(scene), {
          en: "Services after someone deleted the Service of a running cluster, and the first attempt to create it again failed with a 503",
          zh: "运行中的集群的 Service 被人删除，第一次重新创建又以 503 失败，之后的 Service",
        })
        .toEqual(["Service db"]);
    },
  );
}

const services = ({ play }: Scene) => play.objects.filter((object) => object.startsWith("Service"));
