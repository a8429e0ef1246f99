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
      en: "A pod's writes are stored on the volume",
      zh: "Pod 写入的内容保存在卷上",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      const code = await publish(scene, id, "web");
      scene.node.write(`${pathOf("web")}/a.txt`, "hello");
      t.expect(
        { code, "a.txt": scene.node.read(`${staging}/a.txt`) ?? "nothing" },
        {
          en: 'After NodePublishVolume, the pod wrote "hello" to a.txt. That file should appear on the staged volume',
          zh: "NodePublishVolume 之后，Pod 把 hello 写进了 a.txt。暂存的卷上应能看到这个文件",
        },
      ).toEqual({ code: "OK", "a.txt": "hello" });
    },
  );

  lab.test(
    "publish.unstaged",
    {
      en: "Publishing a volume that is not staged fails with FAILED_PRECONDITION",
      zh: "发布尚未暂存的卷，返回 FAILED_PRECONDITION",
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
          en: "The disk is attached but not staged, so NodePublishVolume should fail. Linux would bind the empty directory without an error, and the pod would write to the node's own disk",
          zh: "磁盘已挂接但未暂存，NodePublishVolume 应报错。否则 Linux 会照常绑定那个空目录，Pod 的数据就写到了节点自己的磁盘上",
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
      en: "Publishing twice mounts once, and publishing with other options fails with ALREADY_EXISTS",
      zh: "发布两次只挂载一次；改用其他选项则返回 ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      t.expect(
        {
          first: await publish(scene, id, "web"),
          second: await publish(scene, id, "web"),
          "read-only": await publish(scene, id, "web", { readonly: true }),
          mounts: await scene.mounts(),
        },
        {
          en: "NodePublishVolume was called twice for the pod web, and then once more as read-only. Only the last call should fail, and the pod should have one mount",
          zh: "为 Pod web 调用了两次 NodePublishVolume，随后又以只读方式调用一次。应只有最后一次报错，且该 Pod 只有一个挂载",
        },
      ).toEqual({
        first: "OK",
        second: "OK",
        "read-only": "ALREADY_EXISTS",
        mounts: [staging, pathOf("web")],
      });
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
          en: `The pod web has the volume, and the access mode is ${mode}. Publishing it for a second pod should succeed only if that mode allows sharing`,
          zh: `Pod web 正在使用这个卷，访问模式是 ${mode}。只有该模式允许共享时，为第二个 Pod 发布才应成功`,
        }).toBe(codes[mode]);
      }
    },
  );

  lab.test(
    "unpublish.repeat",
    {
      en: "NodeUnpublishVolume removes the mount and the directory, and can be repeated",
      zh: "NodeUnpublishVolume 不留下挂载和目录，也可以重复调用",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      await publish(scene, id, "web");
      t.expect(
        {
          first: await unpublish(scene, id, "web"),
          second: await unpublish(scene, id, "web"),
          directory: scene.node.exists(pathOf("web")) ? "still there" : "removed",
          mounts: await scene.mounts(),
        },
        {
          en: "NodeUnpublishVolume was called twice. Both calls should succeed, the pod's directory should be gone, and only the staging mount should remain",
          zh: "调用了两次 NodeUnpublishVolume。两次都应成功，Pod 的目录应已删除，只剩暂存路径上的挂载",
        },
      ).toEqual({ first: "OK", second: "OK", directory: "removed", mounts: [staging] });
    },
  );

  lab.test(
    "unpublish.crash",
    {
      en: "A driver that crashed after unmounting still removes the directory",
      zh: "驱动卸载之后崩溃，重试时还要删除目录",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await staged(scene);
      await publish(scene, id, "web");
      scene.play.crashAfter("n1", 1);
      await unpublish(scene, id, "web");
      t.expect(
        {
          code: await unpublish(scene, id, "web"),
          directoryExists: scene.node.exists(pathOf("web")),
        },
        {
          en: "The driver crashed after unmounting, so Kubernetes called again. The second call should succeed and remove the directory",
          zh: "驱动卸载后崩溃，Kubernetes 于是再次调用。这次调用应当成功，并删除目录",
        },
      ).toEqual({ code: "OK", directoryExists: false });
    },
  );

  lab.test(
    "publish.fields",
    {
      en: "A request without a required field fails with INVALID_ARGUMENT",
      zh: "缺少必填字段的请求，返回 INVALID_ARGUMENT",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await mountDisk(direct.nodes.n1, await direct.disk("data", "n1"));
      for (const change of [
        { volumeId: "" },
        { targetPath: "" },
        { volumeCapability: undefined },
      ]) {
        t.expect(await direct.outcome(publishCall(change)), {
          en: `NodePublishVolume without ${Object.keys(change).join()} should fail with INVALID_ARGUMENT`,
          zh: `缺少 ${Object.keys(change).join()} 时，NodePublishVolume 应返回 INVALID_ARGUMENT`,
        }).toBe("INVALID_ARGUMENT");
      }
      await direct.repeat("NodePublishVolume", publishCall());
      t.expect(await direct.outcome(publishCall({ stagingTargetPath: "" })), {
        en: "NodePublishVolume without stagingTargetPath should fail with FAILED_PRECONDITION, even if the pod already has the volume",
        zh: "缺少 stagingTargetPath 时，即使 Pod 已经有这个卷，NodePublishVolume 也应返回 FAILED_PRECONDITION",
      }).toBe("FAILED_PRECONDITION");
    },
  );

  lab.test(
    "publish.read-only",
    {
      en: "A read-only request is mounted read-only, and a writable request for the same path fails",
      zh: "只读挂载有自己的选项，不能当作可写挂载",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await mountDisk(direct.nodes.n1, await direct.disk("data", "n1"));
      for (const what of ["NodePublishVolume(readonly)", "NodePublishVolume(readonly, repeated)"])
        await direct.repeat(what, publishCall({ readonly: true }));
      t.expect((await direct.nodes.n1.list()).slice(1), {
        en: "A read-only NodePublishVolume should bind the staging path with read-only options",
        zh: "以只读方式调用 NodePublishVolume 时，应使用只读选项绑定暂存路径",
      }).toEqual([
        {
          device: staging,
          path: pathOf("web"),
          opts: ["bind", ...mountOptions(capabilityOf(), true)],
        },
      ]);
      t.expect(await direct.outcome(publishCall()), {
        en: 'The path is mounted read-only, so a writable NodePublishVolume should fail. The options must match exactly, and the existing mount has the extra option "ro"',
        zh: "该路径已以只读方式挂载，再以可写方式调用 NodePublishVolume 应报错。已有的挂载虽然包含请求的全部选项，但还多了 ro",
      }).toBe("ALREADY_EXISTS");
      await direct.expectAfter("NodePublishVolume(readonly)", publishCall({ readonly: true }), [
        "disk data on n1",
        `mount n1:${staging}`,
        `mount n1:${pathOf("web")}`,
      ]);
      t.expect(
        await direct.outcome(publishCall({ readonly: true, targetPath: pathOf("worker") })),
        {
          en: "With the access mode SINGLE_NODE_WRITER, a second pod should be rejected even if it asks for read-only access",
          zh: "访问模式为 SINGLE_NODE_WRITER 时，即使第二个 Pod 只要求只读，也应拒绝",
        },
      ).toBe("FAILED_PRECONDITION");
      t.expect(direct.nodes.n1.emptyFolders, {
        en: "The rejected call should leave no empty directory behind. Do all the checks before you create it",
        zh: "被拒绝的调用不应留下空目录。请先做完所有检查，再创建目录",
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
        const stagingTargetPath = `/staging/vol-${name}`;
        const targetPath = `/pods/web/vol-${name}`;
        const volumeId = await direct.disk(name, "n1");
        const call = publishCall({ volumeId, stagingTargetPath, targetPath });
        t.expect(await direct.outcome(call), {
          en: `Nothing is mounted at ${stagingTargetPath}, so NodePublishVolume should fail. Other volumes on the node: ${state.join(", ") || "none"}`,
          zh: `${stagingTargetPath} 上没有挂载，NodePublishVolume 应报错。节点上的其他卷：${state.join("、") || "无"}`,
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
      en: "Errors on the node are passed on, and publishing can be retried",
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
