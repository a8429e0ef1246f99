import { RpcError } from "@reconcile/api";
import { wrapped, type Around } from "@/labs/world/wrapped";
import type { VolumeUser } from "../starter/volume_calls";
import { DirectDriver } from "./direct-driver";
import { StorageScene } from "./storage-scene";
import type { Builder } from "./student";

export const web: VolumeUser = { pod: "web", node: "n1" };
const worker: VolumeUser = { pod: "worker", node: "n1" };
export const moved: VolumeUser = { pod: "web", node: "n2" };

/** Where a pod finds the volume of the claim data. */
export const fileOf = (pod: string) => `/kubelet/pods/${pod}/volumes/pvc-data/mount/a.txt`;

/** What `DirectDriver.state` shows when these pods, all on one node, have the claim's volume. */
export function stateOf(users: readonly VolumeUser[] | undefined, claim = "data"): string[] {
  if (users === undefined) return [];
  const node = users[0]?.node;
  if (node === undefined) return [`disk pvc-${claim}`];
  return [
    `disk pvc-${claim} on ${node}`,
    `mount ${node}:/kubelet/plugins/pvc-${claim}/globalmount`,
    ...users.map(({ pod }) => `mount ${node}:/kubelet/pods/${pod}/volumes/pvc-${claim}/mount`),
  ];
}

export const callOf = (users: readonly VolumeUser[] | undefined, claim = "data") =>
  `reconcileVolume(${claim}, ${users ? `[${users.map(({ pod, node }) => `${pod}@${node}`).join(", ")}]` : "undefined"})`;

/** Disks that were detached while they were in use, as a line for each. */
const accidents = (scene: StorageScene) =>
  scene.play.cloud.accidents.map((disk) => `${disk} was still mounted`);

export function orderTests(lab: Builder): void {
  lab.test(
    "order.up",
    {
      en: "A pod gets its volume in four calls: create, attach, stage, publish",
      zh: "四个调用把卷交给 Pod：创建、挂接、暂存、发布",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web]);
      t.expect([...new Set(scene.play.calls)], {
        en: 'The pod web on n1 uses the claim "data". reconcileVolume should create, attach, stage and publish the volume, in that order',
        zh: "n1 上的 Pod web 使用 PVC data。reconcileVolume 应依次创建、挂接、暂存并发布这个卷",
      }).toEqual([
        "CreateVolume csi-controller: OK",
        "ControllerPublishVolume csi-controller: OK",
        "NodeStageVolume n1: OK",
        "NodePublishVolume n1: OK",
      ]);
    },
  );

  lab.test(
    "order.down",
    {
      en: "When the pod is gone, the volume is torn down in reverse order",
      zh: "Pod 结束之后，卷按相反的顺序回收",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web]);
      await scene.reach("data", []);
      t.expect([...accidents(scene), ...(await scene.left())], {
        en: "The pod is gone, but its claim remains. Only the disk should be left, attached to no node. It must be unmounted before it is detached, or data is lost",
        zh: "Pod 已结束，但 PVC 还在。应只剩下磁盘，且不挂接在任何节点上。分离之前必须先卸载，否则会丢数据",
      }).toEqual(["disk pvc-data 10 GiB"]);
    },
  );

  lab.test(
    "order.shared",
    {
      en: "When one of two pods on a node ends, the other keeps the volume",
      zh: "同一节点上的两个 Pod 有一个结束后，另一个仍能使用卷",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web, worker]);
      scene.node.write(fileOf("web"), "hello");
      await scene.reach("data", [worker]);
      t.expect([...accidents(scene), ...(await scene.left())], {
        en: "web and worker shared the volume, and then web ended. Only web's mount should be removed",
        zh: "web 和 worker 共用一个卷，之后 web 结束。应只移除 web 的挂载",
      }).toEqual([
        "disk pvc-data 10 GiB on n1",
        "mount n1:/kubelet/plugins/pvc-data/globalmount",
        "mount n1:/kubelet/pods/worker/volumes/pvc-data/mount",
      ]);
      t.expect(scene.node.read(fileOf("worker")) ?? "nothing", {
        en: "worker should still be able to read the file that web wrote",
        zh: "worker 应仍能读到 web 写入的文件",
      }).toBe("hello");
    },
  );

  lab.test(
    "order.move",
    {
      en: "A pod that moves to another node finds its files there",
      zh: "Pod 换到另一个节点，文件也跟着过去",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web]);
      scene.node.write(fileOf("web"), "hello");
      await scene.reach("data", [moved]);
      const file = scene.play.nodes.get("n2")!.read(fileOf("web")) ?? "nothing";
      t.expect([file, ...accidents(scene), ...(await scene.disks())], {
        en: "The pod web moved from n1 to n2, and should find its file there. A single-node disk has to be unmounted and detached from n1 first",
        zh: "Pod web 从 n1 换到了 n2，在那里应能读到原来的文件。单节点的磁盘要先从 n1 卸载并分离",
      }).toEqual(["hello", "pvc-data 10 GiB on n2"]);
    },
  );

  lab.test(
    "order.delete",
    {
      en: "When the claim is deleted, nothing is left",
      zh: "PVC 删除之后，什么也不剩",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web]);
      await scene.reach("data", undefined);
      t.expect([...accidents(scene), ...(await scene.left())], {
        en: "The pod and its claim were deleted together, so no disk, mount or directory should remain",
        zh: "Pod 和它的 PVC 同时被删除，不应留下任何磁盘、挂载或目录",
      }).toEqual([]);
    },
  );

  lab.test(
    "order.record",
    {
      en: "The record lists the pods that have the volume, and is deleted with the claim",
      zh: "记录里是正在使用卷的 Pod，PVC 删除时记录也删除",
    },
    async (t) => {
      const direct = new DirectDriver(t, undefined, "driver");
      const web1 = { pod: "web-1", node: "n1" };
      const web10 = { pod: "web-10", node: "n1" };
      const elsewhere = [{ ...web1, node: "n2" }, moved];
      const other = stateOf([web], "data-2");
      await direct.expectAfter(
        callOf([web], "data-2"),
        () => direct.reconcile("data-2", [web]),
        other,
      );
      for (const users of [
        undefined,
        [web1],
        [web10],
        [web1, web10],
        [web1, web10],
        [web1],
        [web, worker, web1],
        elsewhere,
        [],
        undefined,
        [web],
        undefined,
      ]) {
        await direct.expectAfter(callOf(users), () => direct.reconcile("data", users), [
          ...other,
          ...stateOf(users),
        ]);
        const sorted = (some?: readonly VolumeUser[]) =>
          some && [...new Set(some.map(({ pod, node }) => `${pod}@${node}`))].sort();
        t.expect(sorted(direct.records.get("data")), {
          en: `After ${callOf(users)}, the claim's record should list exactly the wanted pods, or be gone if the claim was deleted`,
          zh: `${callOf(users)} 之后，记录里应恰好是需要这个卷的 Pod；PVC 已删除时，记录也应删除`,
        }).toEqual(sorted(users));
      }
    },
  );

  lab.test(
    "order.undisturbed",
    {
      en: "A pod that keeps running never loses its volume",
      zh: "留下的 Pod 一刻也不会失去它的卷",
    },
    async (t) => {
      const direct = new DirectDriver(t, undefined, "driver");
      await direct.repeat(callOf([web, worker]), () => direct.reconcile("data", [web, worker]));
      const { n1 } = direct.nodes;
      const unmounted: string[] = [];
      const unmount = n1.unmount.bind(n1);
      n1.unmount = (path) => {
        unmounted.push(path);
        return unmount(path);
      };
      const users = [{ pod: "cron", node: "n1" }, worker];
      await direct.repeat(callOf(users), () => direct.reconcile("data", users));
      t.expect(unmounted, {
        en: "web ended, cron started, and worker kept running. Only web's path should have been unmounted",
        zh: "web 结束，cron 启动，worker 继续运行。应只卸载 web 的路径",
      }).toEqual(["/kubelet/pods/web/volumes/pvc-data/mount"]);
    },
  );

  lab.test(
    "order.error",
    { en: "The error of a failed call reaches the caller", zh: "调用失败时，错误要抛给调用方" },
    async (t) => {
      for (const [failing, users] of [
        ["controllerPublishVolume", [web]],
        ["nodeStageVolume", [web]],
        ["nodePublishVolume", [web]],
        ["nodeUnpublishVolume", undefined],
        ["nodeUnstageVolume", undefined],
        ["controllerUnpublishVolume", undefined],
        ["deleteVolume", undefined],
      ] as const) {
        const direct = new DirectDriver(t, undefined, "driver");
        if (!users) await direct.repeat(callOf([web]), () => direct.reconcile("data", [web]));
        const around: Around = async (call, _args, run) => {
          if (call === failing) throw new RpcError("UNAVAILABLE", "try again");
          return run();
        };
        const code = await direct.outcome(({ controller, node }) =>
          direct.reconcile("data", users, {
            controller: wrapped(controller, around),
            node: (name) => wrapped(node(name), around),
          }),
        );
        t.expect(code, {
          en: `The driver's ${failing} failed with UNAVAILABLE, so ${callOf(users)} should fail with that error`,
          zh: `驱动的 ${failing} 以 UNAVAILABLE 失败，${callOf(users)} 应抛出同一个错误`,
        }).toBe("UNAVAILABLE");
      }
    },
  );
}
