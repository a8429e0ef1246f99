import type { NodePublishVolumeRequest, VolumeAccessMode } from "@reconcile/api";
import type { StorageNode } from "@/labs/world/storage/storage-node";
import { mountOptions } from "../starter/messages";
import type { CSIDriverClient } from "../starter/volume_calls";
import { DirectDriver } from "./direct-driver";
import { StorageScene, capabilityOf, staging } from "./storage-scene";
import type { Builder } from "./student";

interface Publish {
  readonly readonly?: boolean;
  readonly mode?: VolumeAccessMode;
  readonly stagingTargetPath?: string;
}

const pathOf = (pod: string) => `/pods/${pod}/data`;

const publish = (
  scene: StorageScene,
  volumeId: string,
  pod: string,
  { readonly = false, mode, stagingTargetPath = staging }: Publish = {},
) =>
  scene.outcome(`NodePublishVolume(${volumeId}, ${pod})`, (driver) =>
    driver.node("n1").nodePublishVolume({
      volumeId,
      stagingTargetPath,
      targetPath: pathOf(pod),
      volumeCapability: capabilityOf(mode),
      readonly,
    }),
  );

const unpublish = (scene: StorageScene, volumeId: string, pod: string) =>
  scene.outcome(`NodeUnpublishVolume(${volumeId}, ${pod})`, (driver) =>
    driver.node("n1").nodeUnpublishVolume({ volumeId, targetPath: pathOf(pod) }),
  );

/** A disk that is attached and staged, without the student's driver. */
async function staged(scene: StorageScene): Promise<string> {
  const id = await scene.attached();
  await mountDisk(scene.node, id);
  scene.sim.process("n1").observe();
  return id;
}

/** NodePublishVolume of vol-1 on n1 for the pod web, unless `change` says otherwise. */
const publishCall =
  (change: Partial<NodePublishVolumeRequest> = {}) =>
  (driver: CSIDriverClient) =>
    driver.node("n1").nodePublishVolume({
      volumeId: "vol-1",
      stagingTargetPath: staging,
      targetPath: pathOf("web"),
      volumeCapability: capabilityOf(),
      readonly: false,
      ...change,
    });

const unpublishCall =
  (volumeId = "vol-1", targetPath = pathOf("web")) =>
  (driver: CSIDriverClient) =>
    driver.node("n1").nodeUnpublishVolume({ volumeId, targetPath });

/** Mounts a disk that is attached to the node, without the student's driver. */
async function mountDisk(node: StorageNode, id: string, path = staging): Promise<void> {
  const device = (await node.findDevice(id)) ?? "";
  await node.format(device, "ext4");
  await node.makeDir(path);
  await node.mount(device, path, []);
}

export function publishTests(lab: Builder): void {
  lab.test(
    "publish.binds",
    {
      en: "What the pod writes is on the volume",
      zh: "Pod 写入的内容保存在卷上",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      const code = await publish(scene, id, "web");
      scene.node.write(`${pathOf("web")}/a.txt`, "hello");
      t.expect([code, scene.node.read(`${staging}/a.txt`) ?? "nothing"], {
        en: "NodePublishVolume, then the pod writes hello to a.txt. The answer, and what a.txt on the staged volume says",
        zh: "调用 NodePublishVolume 之后，Pod 把 hello 写进 a.txt。调用的结果，以及暂存的卷上 a.txt 的内容",
      }).toEqual(["OK", "hello"]);
    },
  );

  lab.test(
    "publish.unstaged",
    {
      en: "A volume that is not staged is FAILED_PRECONDITION",
      zh: "卷还没有暂存：FAILED_PRECONDITION",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await scene.node.makeDir(staging);
      t.expect(
        {
          "nothing is mounted at the staging path": await publish(scene, id, "web"),
          "no staging path given": await publish(scene, id, "web", { stagingTargetPath: "" }),
        },
        {
          en: "The disk is attached, but not staged. Linux would bind the empty folder without complaint, and the pod would write to the node's own disk",
          zh: "磁盘已挂接，但没有暂存。Linux 会毫无怨言地绑定那个空目录，Pod 的数据就写到了节点自己的磁盘上",
        },
      ).toEqual({
        "nothing is mounted at the staging path": "FAILED_PRECONDITION",
        "no staging path given": "FAILED_PRECONDITION",
      });
    },
  );

  lab.test(
    "publish.repeat",
    {
      en: "Published twice is mounted once; read-only instead is ALREADY_EXISTS",
      zh: "发布两次只挂载一次；改为只读则是 ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      t.expect(
        [
          await publish(scene, id, "web"),
          await publish(scene, id, "web"),
          await publish(scene, id, "web", { readonly: true }),
          await scene.mounts(),
        ],
        {
          en: "NodePublishVolume for the pod web: twice, and then read-only at the same path; and all mounts",
          zh: "为 Pod web 调用 NodePublishVolume：先两次，再在同一路径以只读方式调用一次；以及所有挂载",
        },
      ).toEqual(["OK", "OK", "ALREADY_EXISTS", [staging, pathOf("web")]]);
    },
  );

  lab.test(
    "publish.second",
    {
      en: "A second pod on the node gets the volume only if the access mode allows it",
      zh: "节点上的第二个 Pod 能否使用这个卷，由访问模式决定",
    },
    async (t) => {
      const codes = {
        SINGLE_NODE_SINGLE_WRITER: "FAILED_PRECONDITION",
        SINGLE_NODE_MULTI_WRITER: "OK",
        MULTI_NODE_MULTI_WRITER: "OK",
      } as const;
      for (const mode of Object.keys(codes) as (keyof typeof codes)[]) {
        const scene = new StorageScene(t);
        const id = await staged(scene);
        await publish(scene, id, "web", { mode });
        t.expect<string>(await publish(scene, id, "worker", { mode }), {
          en: `The pod web has the volume, and NodePublishVolume is called for the pod worker. Access mode ${mode}`,
          zh: `Pod web 正在使用这个卷，再为 Pod worker 调用 NodePublishVolume。访问模式是 ${mode}`,
        }).toBe(codes[mode]);
      }
    },
  );

  lab.test(
    "unpublish.repeat",
    {
      en: "NodeUnpublishVolume leaves neither mount nor folder, and can be repeated",
      zh: "NodeUnpublishVolume 不留下挂载和目录，也可以重复调用",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      await publish(scene, id, "web");
      t.expect(
        [
          await unpublish(scene, id, "web"),
          await unpublish(scene, id, "web"),
          scene.node.exists(pathOf("web")) ? "the folder is there" : "the folder is gone",
          await scene.mounts(),
        ],
        {
          en: "NodeUnpublishVolume twice; what has become of the pod's folder; and the mounts that are left",
          zh: "NodeUnpublishVolume 调用两次的结果；Pod 的目录是否还在；以及剩下的挂载",
        },
      ).toEqual(["OK", "OK", "the folder is gone", [staging]]);
    },
  );

  lab.test(
    "unpublish.crash",
    {
      en: "A driver that crashed after unmounting still has to remove the folder",
      zh: "驱动卸载之后崩溃，重试时还要删除目录",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      await publish(scene, id, "web");
      scene.play.crashAfter("n1", 1);
      await unpublish(scene, id, "web");
      t.expect([await unpublish(scene, id, "web"), scene.node.exists(pathOf("web"))], {
        en: "The driver unmounts and crashes. Kubernetes calls again: the answer, and whether the folder is still there",
        zh: "驱动卸载后崩溃，Kubernetes 再调用一次：这次的结果，以及目录是否还在",
      }).toEqual(["OK", false]);
    },
  );

  lab.test(
    "publish.fields",
    {
      en: "A request that lacks a required field is INVALID_ARGUMENT",
      zh: "缺少必填字段的请求，返回 INVALID_ARGUMENT",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await mountDisk(direct.nodes.n1, await direct.disk("data", "n1"));
      for (const change of [{ volumeId: "" }, { targetPath: "" }, { volumeCapability: undefined }])
        t.expect(await direct.outcome(publishCall(change)), {
          en: `NodePublishVolume without ${Object.keys(change).join()}`,
          zh: `缺少 ${Object.keys(change).join()} 的 NodePublishVolume`,
        }).toBe("INVALID_ARGUMENT");
      await direct.repeat("NodePublishVolume", publishCall());
      t.expect(await direct.outcome(publishCall({ stagingTargetPath: "" })), {
        en: "NodePublishVolume without stagingTargetPath, for a pod that has the volume already",
        zh: "Pod 已经有这个卷，再调用一次缺少 stagingTargetPath 的 NodePublishVolume",
      }).toBe("FAILED_PRECONDITION");
    },
  );

  lab.test(
    "publish.read-only",
    {
      en: "A read-only mount has its own options, and isn't a writable one",
      zh: "只读挂载有自己的选项，不能当作可写挂载",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await mountDisk(direct.nodes.n1, await direct.disk("data", "n1"));
      for (const what of ["NodePublishVolume(readonly)", "NodePublishVolume(readonly, repeated)"])
        await direct.repeat(what, publishCall({ readonly: true }));
      t.expect((await direct.nodes.n1.list()).slice(1), {
        en: "The pod's mount after a read-only NodePublishVolume",
        zh: "以只读方式调用 NodePublishVolume 之后，Pod 的挂载",
      }).toEqual([
        {
          device: staging,
          path: pathOf("web"),
          opts: ["bind", ...mountOptions(capabilityOf(), true)],
        },
      ]);
      t.expect(await direct.outcome(publishCall()), {
        en: "A writable NodePublishVolume at a path that is mounted read-only. The mount has all requested options, but also ro",
        zh: "路径已经以只读方式挂载，再以可写方式调用 NodePublishVolume。请求的选项它都有，但还多了 ro",
      }).toBe("ALREADY_EXISTS");
      await direct.expectAfter("NodePublishVolume(readonly)", publishCall({ readonly: true }), [
        "disk data on n1",
        `mount n1:${staging}`,
        `mount n1:${pathOf("web")}`,
      ]);
      t.expect(
        await direct.outcome(publishCall({ readonly: true, targetPath: pathOf("worker") })),
        {
          en: "A read-only NodePublishVolume for a second pod, with the access mode SINGLE_NODE_WRITER",
          zh: "访问模式为 SINGLE_NODE_WRITER，以只读方式为第二个 Pod 调用 NodePublishVolume",
        },
      ).toBe("FAILED_PRECONDITION");
      t.expect(direct.nodes.n1.emptyFolders, {
        en: "Empty folders after that refusal. Check first, and create the directory last",
        zh: "这次拒绝之后留下的空目录。应当先检查，最后再创建目录",
      }).toEqual([]);
    },
  );

  lab.test(
    "publish.paths",
    {
      en: "Volumes and pods at similar paths don't affect each other",
      zh: "路径相近的卷和 Pod 互不影响",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      const state: string[] = [];
      for (const name of ["10", "1", "100"]) {
        const [stagingTargetPath, targetPath] = [`/staging/vol-${name}`, `/pods/web/vol-${name}`];
        const volumeId = await direct.disk(name, "n1");
        const call = publishCall({ volumeId, stagingTargetPath, targetPath });
        t.expect(await direct.outcome(call), {
          en: `NodePublishVolume while nothing is mounted at ${stagingTargetPath}. Other volumes on the node: ${state.join(", ") || "none"}`,
          zh: `${stagingTargetPath} 上还没有挂载时调用 NodePublishVolume。节点上的其他卷：${state.join("、") || "无"}`,
        }).toBe("FAILED_PRECONDITION");
        await mountDisk(direct.nodes.n1, volumeId, stagingTargetPath);
        state.push(`disk ${name} on n1`, `mount n1:${stagingTargetPath}`, `mount n1:${targetPath}`);
        await direct.expectAfter(
          `NodePublishVolume(${stagingTargetPath}, ${targetPath})`,
          call,
          state,
        );
      }
      await direct.expectAfter(
        "NodeUnpublishVolume(/pods/web/vol-1)",
        unpublishCall("vol-2", "/pods/web/vol-1"),
        state.filter((line) => line !== "mount n1:/pods/web/vol-1"),
      );
    },
  );

  lab.test(
    "publish.any-failure",
    {
      en: "An error on the node is passed on, and publishing can be repeated",
      zh: "节点上的错误要原样返回，发布可以重试",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls);
          await mountDisk(direct.nodes.n1, await direct.disk("data", "n1"));
          const before = await direct.state();
          await direct.expectAfter("NodePublishVolume", publishCall(), [
            ...before,
            `mount n1:${pathOf("web")}`,
          ]);
          await direct.expectAfter("NodeUnpublishVolume", unpublishCall(), before);
        },
        { lostResponses: /makeDir/ },
      ),
  );
}
