import type { NodeStageVolumeRequest } from "@reconcile/api";
import { mountOptions } from "../starter/messages";
import type { CSIDriverClient } from "../starter/volume_calls";
import { DirectDriver } from "./direct-driver";
import { StorageScene, capabilityOf, staging } from "./storage-scene";
import type { Builder } from "./student";

const stage = (scene: StorageScene, volumeId: string, fsType?: string) =>
  scene.outcome(`NodeStageVolume(${volumeId})`, (driver) =>
    driver.node("n1").nodeStageVolume({
      volumeId,
      stagingTargetPath: staging,
      volumeCapability: capabilityOf("SINGLE_NODE_WRITER", fsType),
    }),
  );

const unstage = (scene: StorageScene, volumeId: string) =>
  scene.outcome(`NodeUnstageVolume(${volumeId})`, (driver) =>
    driver.node("n1").nodeUnstageVolume({ volumeId, stagingTargetPath: staging }),
  );

/** NodeStageVolume of vol-1 on n1, unless `change` says otherwise. */
const stageCall =
  (change: Partial<NodeStageVolumeRequest> = {}) =>
  (driver: CSIDriverClient) =>
    driver.node("n1").nodeStageVolume({
      volumeId: "vol-1",
      stagingTargetPath: staging,
      volumeCapability: capabilityOf(),
      ...change,
    });

const unstageCall =
  (volumeId = "vol-1", stagingTargetPath = staging) =>
  (driver: CSIDriverClient) =>
    driver.node("n1").nodeUnstageVolume({ volumeId, stagingTargetPath });

export function stageTests(lab: Builder): void {
  lab.test(
    "stage.mounts",
    {
      en: "NodeStageVolume formats a new disk and mounts it at the staging path",
      zh: "NodeStageVolume 格式化新磁盘，挂载到暂存路径",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      t.expect([await stage(scene, id, "xfs"), await scene.mounts()], {
        en: "The answer, and the paths on n1 at which something is mounted",
        zh: "调用的结果，以及 n1 上有挂载的路径",
      }).toEqual(["OK", [staging]]);
      const device = (await scene.node.findDevice(id)) ?? "";
      t.expect(await scene.node.getDiskFormat(device), {
        en: "Its file system. The request says fsType: xfs",
        zh: "磁盘上的文件系统。请求里写着 fsType: xfs",
      }).toBe("xfs");
    },
  );

  lab.test(
    "stage.crash",
    {
      en: "A driver that crashed after formatting still has to mount",
      zh: "驱动格式化之后崩溃，重试时还要完成挂载",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      scene.play.crashAfter("n1", 1);
      await stage(scene, id);
      t.expect([await stage(scene, id), await scene.mounts()], {
        en: "The driver formats the disk and crashes. Kubernetes calls again: the answer, and what is mounted",
        zh: "驱动格式化磁盘后崩溃，Kubernetes 再调用一次：这次的结果，以及有挂载的路径",
      }).toEqual(["OK", [staging]]);
    },
  );

  lab.test(
    "stage.data",
    {
      en: "A disk that has been used before keeps its files",
      zh: "用过的磁盘，文件必须保留",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await stage(scene, id);
      scene.node.write(`${staging}/orders.db`, "42 orders");
      await unstage(scene, id);
      await stage(scene, id);
      t.expect(scene.node.read(`${staging}/orders.db`) ?? "the file is gone", {
        en: "A pod has written a file. Then the volume is unstaged and staged again, as when the pod restarts on this node. What is in the file now",
        zh: "Pod 写了一个文件，之后卷被取消暂存，又重新暂存（Pod 重启时就是这样）。此时文件的内容",
      }).toBe("42 orders");
    },
  );

  lab.test(
    "stage.repeat",
    {
      en: "Staged twice is mounted once",
      zh: "暂存两次，只挂载一次",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      t.expect([await stage(scene, id), await stage(scene, id), await scene.mounts()], {
        en: "NodeStageVolume twice. Linux would put a second mount on top of the first, and one unmount would then not be enough",
        zh: "NodeStageVolume 调用两次。Linux 会把第二次挂载叠在第一次上面，之后卸载一次就不够了",
      }).toEqual(["OK", "OK", [staging]]);
    },
  );

  lab.test(
    "stage.refuses",
    {
      en: "Not attached is NOT_FOUND; staged for another use is ALREADY_EXISTS",
      zh: "没有挂接：NOT_FOUND；已暂存但用途不同：ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await stage(scene, id);
      t.expect(
        {
          "a disk that is not on n1": await stage(scene, "vol-99"),
          "the same disk as xfs": await stage(scene, id, "xfs"),
          "no volumeId": await stage(scene, ""),
        },
        {
          en: "A disk is staged as ext4. Then three more calls with the same staging path",
          zh: "一块磁盘已经以 ext4 暂存，再用同一个暂存路径调用三次",
        },
      ).toEqual({
        "a disk that is not on n1": "NOT_FOUND",
        "the same disk as xfs": "ALREADY_EXISTS",
        "no volumeId": "INVALID_ARGUMENT",
      });
    },
  );

  lab.test(
    "unstage.repeat",
    {
      en: "Unstaging succeeds also when nothing is mounted",
      zh: "没有挂载时，NodeUnstageVolume 也算成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await stage(scene, id);
      t.expect([await unstage(scene, id), await unstage(scene, id), await scene.mounts()], {
        en: "NodeUnstageVolume twice, and what is mounted then",
        zh: "NodeUnstageVolume 调用两次的结果，以及此时有挂载的路径",
      }).toEqual(["OK", "OK", []]);
    },
  );

  lab.test(
    "stage.fields",
    {
      en: "All three fields of NodeStageVolume are required",
      zh: "NodeStageVolume 的三个字段都是必填的",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await direct.disk("data", "n1");
      for (const change of [{ stagingTargetPath: "" }, { volumeCapability: undefined }])
        t.expect(await direct.outcome(stageCall(change)), {
          en: `NodeStageVolume without ${Object.keys(change).join()}`,
          zh: `缺少 ${Object.keys(change).join()} 的 NodeStageVolume`,
        }).toBe("INVALID_ARGUMENT");
    },
  );

  lab.test(
    "stage.file-system",
    {
      en: "The default is ext4, and an existing file system of any type is kept",
      zh: "默认使用 ext4；已有的文件系统无论什么类型都要保留",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      const { n1 } = direct.nodes;
      const device = (await n1.findDevice(await direct.disk("data", "n1"))) ?? "";
      await direct.repeat("NodeStageVolume", stageCall());
      t.expect(await n1.getDiskFormat(device), {
        en: "The file system after a request without fsType",
        zh: "请求里没有 fsType 时，得到的文件系统",
      }).toBe("ext4");
      await direct.repeat("NodeUnstageVolume", unstageCall());
      await direct.outcome(stageCall({ volumeCapability: capabilityOf(undefined, "xfs") }));
      t.expect(await n1.getDiskFormat(device), {
        en: "The file system of an ext4 disk after NodeStageVolume with fsType xfs. Formatting it would delete its files",
        zh: "磁盘上已有 ext4，再以 fsType xfs 调用 NodeStageVolume 之后的文件系统。重新格式化会删掉上面的文件",
      }).toBe("ext4");
    },
  );

  lab.test(
    "stage.options",
    {
      en: "A mount matches only if it has exactly the same options",
      zh: "选项完全相同，才算同一个挂载",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await direct.disk("data", "n1");
      const withFlags = (...mountFlags: string[]) => ({ ...capabilityOf(), mount: { mountFlags } });
      const volumeCapability = withFlags("noatime");
      await direct.repeat("NodeStageVolume", stageCall({ volumeCapability }));
      t.expect((await direct.nodes.n1.list())[0]?.opts, {
        en: "The options of the mount, for the mountFlags noatime",
        zh: "mountFlags 为 noatime 时，挂载的选项",
      }).toEqual(mountOptions(volumeCapability));
      for (const [flags, expected] of [
        [["noatime"], "OK"],
        [[], "ALREADY_EXISTS"],
        [["noatime", "sync"], "ALREADY_EXISTS"],
      ] as const)
        t.expect(await direct.outcome(stageCall({ volumeCapability: withFlags(...flags) })), {
          en: `The volume is staged with the mountFlags [noatime]. NodeStageVolume with [${flags.join(", ")}]`,
          zh: `卷已经以 mountFlags [noatime] 暂存，再以 [${flags.join(", ")}] 调用 NodeStageVolume`,
        }).toBe(expected);
    },
  );

  lab.test(
    "stage.paths",
    { en: "Volumes at similar paths don't affect each other", zh: "路径相近的卷互不影响" },
    async (t) => {
      const direct = new DirectDriver(t);
      const paths = ["/staging/vol-10", "/staging/vol-1", "/staging/vol-100"];
      const state: string[] = [];
      for (const [i, stagingTargetPath] of paths.entries()) {
        const volumeId = await direct.disk(`d${i}`, "n1");
        state.push(`disk d${i} on n1`, `mount n1:${stagingTargetPath}`);
        for (const what of [
          `NodeStageVolume(${stagingTargetPath})`,
          `NodeStageVolume(${stagingTargetPath}, repeated)`,
        ])
          await direct.expectAfter(what, stageCall({ volumeId, stagingTargetPath }), state);
      }
      for (const what of [
        "NodeUnstageVolume(/staging/vol-1)",
        "NodeUnstageVolume(/staging/vol-1, repeated)",
      ])
        await direct.expectAfter(
          what,
          unstageCall("vol-2", "/staging/vol-1"),
          state.filter((line) => line !== "mount n1:/staging/vol-1"),
        );
      await direct.cloud.detachDisk("vol-2", "n1");
      await direct.repeat(
        "NodeUnstageVolume(/staging/vol-1, after the disk was detached)",
        unstageCall("vol-2", "/staging/vol-1"),
      );
    },
  );

  lab.test(
    "stage.any-failure",
    {
      en: "An error on the node is passed on, and never costs a file",
      zh: "节点上的错误要原样返回，也绝不能因此丢文件",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls);
          const { n1 } = direct.nodes;
          await direct.disk("data", "n1");
          const mounted = ["disk data on n1", `mount n1:${staging}`];
          await direct.expectAfter("NodeStageVolume", stageCall(), mounted);
          n1.write(`${staging}/orders.db`, "42 orders");
          await direct.expectAfter("NodeUnstageVolume", unstageCall(), ["disk data on n1"]);
          await direct.expectAfter("NodeStageVolume", stageCall(), mounted);
          t.expect(n1.read(`${staging}/orders.db`) ?? "the file is gone", {
            en: "A file on the volume, after it was unstaged and staged again. An error from getDiskFormat doesn't mean that the disk is blank",
            zh: "卷取消暂存又重新暂存之后，上面的文件。getDiskFormat 出错，不代表磁盘是空白的",
          }).toBe("42 orders");
        },
        { perName: 2 },
      ),
  );
}
