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
        en: "reconcileVolume for the claim data, which the pod web on n1 uses: the calls to the driver",
        zh: "PVC data 由 n1 上的 Pod web 使用。reconcileVolume 对驱动的调用",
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
      en: "When the pod is gone, its volume goes back the same way",
      zh: "Pod 结束之后，卷按相反的顺序撤回",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web]);
      await scene.reach("data", []);
      t.expect([...accidents(scene), ...(await scene.left())], {
        en: "The pod is gone, the claim is not. Only the disk may be left, on no node; and it must not be detached while it is mounted, since that costs data",
        zh: "Pod 已经结束，PVC 还在。应当只剩下磁盘，不在任何节点上；而且不能在还有挂载时分离磁盘，那会丢数据",
      }).toEqual(["disk pvc-data 10 GiB"]);
    },
  );

  lab.test(
    "order.shared",
    {
      en: "Of two pods on a node, the one that stays keeps the volume",
      zh: "同一节点上的两个 Pod，留下的那个继续使用卷",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.reach("data", [web, worker]);
      scene.node.write(fileOf("web"), "hello");
      await scene.reach("data", [worker]);
      t.expect([...accidents(scene), ...(await scene.left())], {
        en: "web and worker share the volume, then web ends. What is left",
        zh: "web 和 worker 共用一个卷，之后 web 结束。剩下的东西",
      }).toEqual([
        "disk pvc-data 10 GiB on n1",
        "mount n1:/kubelet/plugins/pvc-data/globalmount",
        "mount n1:/kubelet/pods/worker/volumes/pvc-data/mount",
      ]);
      t.expect(scene.node.read(fileOf("worker")) ?? "nothing", {
        en: "What worker reads in the file that web has written",
        zh: "worker 读到的、由 web 写入的文件内容",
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
        en: "The pod web moves from n1 to n2. What it reads there, and where the disk is. A disk for one node has to leave n1 first",
        zh: "Pod web 从 n1 换到 n2。它在那里读到的内容，以及磁盘所在的节点。单节点的磁盘要先离开 n1",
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
        en: "The pod and its claim are deleted at once. Disks, mounts and folders that are left",
        zh: "Pod 和它的 PVC 同时删除。剩下的磁盘、挂载和目录",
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
      const [web1, web10] = [
        { pod: "web-1", node: "n1" },
        { pod: "web-10", node: "n1" },
      ];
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
          en: `The record of the claim after ${callOf(users)}`,
          zh: `${callOf(users)} 之后这个 PVC 的记录`,
        }).toEqual(sorted(users));
      }
    },
  );

  lab.test(
    "order.undisturbed",
    { en: "A pod that stays never loses its volume", zh: "留下的 Pod 一刻也不会失去它的卷" },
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
        en: "What is unmounted when web ends, cron starts, and worker stays",
        zh: "web 结束、cron 启动、worker 不变时，被卸载的路径",
      }).toEqual(["/kubelet/pods/web/volumes/pvc-data/mount"]);
    },
  );
}
