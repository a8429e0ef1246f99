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
      t.expect(
        { code: await stage(scene, id, "xfs"), mounts: await scene.mounts() },
        {
          en: "NodeStageVolume should succeed, and mount the disk at the staging path",
          zh: "NodeStageVolume 应当成功，并把磁盘挂载到暂存路径",
        },
      ).toEqual({ code: "OK", mounts: [staging] });
      const device = (await scene.node.findDevice(id)) ?? "";
      t.expect(await scene.node.getDiskFormat(device), {
        en: "The request has fsType xfs, so the disk should be formatted with that file system",
        zh: "请求的 fsType 是 xfs，磁盘应格式化为这种文件系统",
      }).toBe("xfs");
    },
  );

  lab.test(
    "stage.crash",
    {
      en: "A driver that crashed after formatting still mounts the disk",
      zh: "驱动格式化之后崩溃，重试时还要完成挂载",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      scene.play.crashAfter("n1", 1);
      await stage(scene, id);
      t.expect(
        { code: await stage(scene, id), mounts: await scene.mounts() },
        {
          en: "The driver crashed after formatting the disk, so Kubernetes called again. The second call should succeed and mount it",
          zh: "驱动格式化磁盘后崩溃，Kubernetes 于是再次调用。这次调用应当成功，并完成挂载",
        },
      ).toEqual({ code: "OK", mounts: [staging] });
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
        en: "A pod wrote a file, and the volume was then unstaged and staged again. The file should still be there. Never format a disk that already has a file system",
        zh: "Pod 写入文件后，卷被取消暂存，又重新暂存。文件应当还在。不要格式化已有文件系统的磁盘",
      }).toBe("42 orders");
    },
  );

  lab.test(
    "stage.repeat",
    {
      en: "Staging twice mounts the disk once",
      zh: "暂存两次，只挂载一次",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      t.expect(
        {
          first: await stage(scene, id),
          second: await stage(scene, id),
          mounts: await scene.mounts(),
        },
        {
          en: "NodeStageVolume was called twice. Both calls should succeed, with a single mount. Linux would stack a second mount on the first, and one unmount would not be enough",
          zh: "调用了两次 NodeStageVolume。两次都应成功，且只挂载一次。否则 Linux 会把第二次挂载叠在第一次上面，卸载一次就不够了",
        },
      ).toEqual({ first: "OK", second: "OK", mounts: [staging] });
    },
  );

  lab.test(
    "stage.refuses",
    {
      en: "Staging fails for a disk that is not attached, or is already staged with other options",
      zh: "磁盘未挂接，或已用其他选项暂存时，暂存失败",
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
          en: "A disk is staged as ext4. Each of these further calls with the same staging path should fail with the right code",
          zh: "一块磁盘已经以 ext4 暂存。下列使用同一暂存路径的调用都应失败，并返回正确的错误码",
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
      en: "Unstaging succeeds even if nothing is mounted",
      zh: "没有挂载时，NodeUnstageVolume 也算成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await stage(scene, id);
      t.expect(
        {
          first: await unstage(scene, id),
          second: await unstage(scene, id),
          mounts: await scene.mounts(),
        },
        {
          en: "NodeUnstageVolume was called twice. Both calls should succeed, and nothing should be mounted",
          zh: "调用了两次 NodeUnstageVolume。两次都应成功，且不再有任何挂载",
        },
      ).toEqual({ first: "OK", second: "OK", mounts: [] });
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
      for (const change of [{ stagingTargetPath: "" }, { volumeCapability: undefined }]) {
        t.expect(await direct.outcome(stageCall(change)), {
          en: `NodeStageVolume without ${Object.keys(change).join()} should fail with INVALID_ARGUMENT`,
          zh: `缺少 ${Object.keys(change).join()} 时，NodeStageVolume 应返回 INVALID_ARGUMENT`,
        }).toBe("INVALID_ARGUMENT");
      }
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
        en: "The request has no fsType, so the disk should be formatted as ext4",
        zh: "请求里没有 fsType，磁盘应格式化为 ext4",
      }).toBe("ext4");
      await direct.repeat("NodeUnstageVolume", unstageCall());
      await direct.outcome(stageCall({ volumeCapability: capabilityOf(undefined, "xfs") }));
      t.expect(await n1.getDiskFormat(device), {
        en: "The disk already has ext4, and the request asks for xfs. It should stay ext4, because formatting would delete its files",
        zh: "磁盘上已有 ext4，而请求要求 xfs。它应保持 ext4，因为重新格式化会删掉上面的文件",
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
        en: "The request has the mount flag noatime. The mount should have the options that mountOptions returns",
        zh: "请求的 mountFlags 为 noatime，挂载的选项应与 mountOptions 的返回值一致",
      }).toEqual(mountOptions(volumeCapability));
      for (const [flags, expected] of [
        [["noatime"], "OK"],
        [[], "ALREADY_EXISTS"],
        [["noatime", "sync"], "ALREADY_EXISTS"],
      ] as const) {
        t.expect(await direct.outcome(stageCall({ volumeCapability: withFlags(...flags) })), {
          en: `The volume is staged with the mountFlags [noatime]. NodeStageVolume with [${flags.join(", ")}] should succeed only if the options are identical`,
          zh: `卷已经以 mountFlags [noatime] 暂存。再以 [${flags.join(", ")}] 调用 NodeStageVolume，只有选项完全相同才应成功`,
        }).toBe(expected);
      }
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
      ]) {
        await direct.expectAfter(
          what,
          unstageCall("vol-2", "/staging/vol-1"),
          state.filter((line) => line !== "mount n1:/staging/vol-1"),
        );
      }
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
      en: "Errors on the node are passed on, and never cause data loss",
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
            en: "The file should still exist after the volume is unstaged and staged again. An error from getDiskFormat doesn't mean that the disk is blank",
            zh: "卷取消暂存又重新暂存之后，文件应当还在。getDiskFormat 出错，不代表磁盘是空白的",
          }).toBe("42 orders");
        },
        { perName: 2 },
      ),
  );
}
