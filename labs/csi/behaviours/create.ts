import { rpcCodeOf } from "@reconcile/api";
import { DirectDriver } from "./direct-driver";
import { GiB, StorageScene, requestOf } from "./storage-scene";
import type { Builder } from "./student";

export function createTests(lab: Builder): void {
  lab.test(
    "create.makes",
    {
      en: "CreateVolume creates a disk and returns its id",
      zh: "CreateVolume 创建磁盘，返回它的 id",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const volume = await scene.volume("data");
      t.expect(await scene.disks(), {
        en: 'CreateVolume was called for a volume named "data" of at least 10 GiB. The cloud should now have exactly one disk, with that name and size',
        zh: "CreateVolume 请求了名为 data、至少 10 GiB 的卷，云上应恰好有这一块磁盘",
      }).toEqual(["data 10 GiB"]);
      const [disk] = await scene.play.cloud.listDisks();
      t.expect(volume, {
        en: "The response should contain the disk's id and size. All later calls refer to the volume by that id",
        zh: "响应中应包含磁盘的 id 和大小，之后的每个调用都用这个 id 指代卷",
      }).toEqual({ volumeId: disk?.id ?? "", capacityBytes: 10 * GiB });
    },
  );

  lab.test(
    "create.fields",
    {
      en: "A request without a required field fails with INVALID_ARGUMENT",
      zh: "缺少必填字段的请求，返回 INVALID_ARGUMENT",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const outcome = (what: string, request = requestOf("data")) =>
        scene.outcome(what, ({ controller }) => controller.createVolume(request));
      t.expect(
        {
          "without name": await outcome("CreateVolume without name", requestOf("")),
          "without volumeCapabilities": await outcome(
            "CreateVolume without capabilities",
            requestOf("data", { volumeCapabilities: [] }),
          ),
          "DeleteVolume without volumeId": await scene.outcome(
            "DeleteVolume without id",
            ({ controller }) => controller.deleteVolume({ volumeId: "" }),
          ),
        },
        {
          en: "Each of these requests lacks a required field, and should fail with INVALID_ARGUMENT. A missing field arrives as an empty string or list",
          zh: "这几个请求都缺少必填字段，应返回 INVALID_ARGUMENT。缺少的字段传过来是空字符串或空列表",
        },
      ).toEqual({
        "without name": "INVALID_ARGUMENT",
        "without volumeCapabilities": "INVALID_ARGUMENT",
        "DeleteVolume without volumeId": "INVALID_ARGUMENT",
      });
    },
  );

  lab.test(
    "create.repeat",
    {
      en: "Two calls with the same name return the same disk",
      zh: "用同一个名称调用两次，得到同一块磁盘",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const ids = [await scene.volume("data"), await scene.volume("data")].map(
        ({ volumeId }) => volumeId,
      );
      t.expect(
        {
          disks: await scene.disks(),
          responses: ids[0] === ids[1] ? "same id" : `ids ${ids.join(", ")}`,
        },
        {
          en: "CreateVolume was called twice with the same name, as happens when a response is lost. There should be one disk, and both responses should have its id",
          zh: "用同一个名称调用了两次 CreateVolume（响应丢失时就会这样）。应只有一块磁盘，两次响应的 id 也应相同",
        },
      ).toEqual({ disks: ["data 10 GiB"], responses: "same id" });
    },
  );

  lab.test(
    "create.crash",
    {
      en: "A driver that crashed before responding finds the disk again",
      zh: "驱动在响应之前崩溃，重启后仍能找到那块磁盘",
    },
    async (t) => {
      const scene = new StorageScene(t);
      scene.play.crashAfter("csi-controller", 1);
      const create = () =>
        scene.outcome("CreateVolume(data)", ({ controller }) =>
          controller.createVolume(requestOf("data")),
        );
      await create();
      t.expect(
        { code: await create(), disks: await scene.disks() },
        {
          en: "The driver crashed right after the cloud created the disk, so Kubernetes called again. The second call should find that disk in the cloud and succeed",
          zh: "云刚创建好磁盘，驱动就崩溃了，Kubernetes 于是再次调用。这次调用应在云上找到那块磁盘，并返回成功",
        },
      ).toEqual({ code: "OK", disks: ["data 10 GiB"] });
    },
  );

  lab.test(
    "create.race",
    {
      en: "When two calls race, the loser fails with ABORTED",
      zh: "两个调用并发时，落后的一个返回 ABORTED",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const codes: string[] = [];
      await scene.call("CreateVolume(data), twice at the same time", async ({ controller }) => {
        const create = async () => {
          try {
            await controller.createVolume(requestOf("data"));
            codes.push("OK");
          } catch (error) {
            codes.push(rpcCodeOf(error));
          }
        };
        await Promise.all([create(), create()]);
      });
      t.expect(
        codes.filter((code) => code !== "OK" && code !== "ABORTED"),
        {
          en: "Two concurrent calls both tried to create the disk, and the cloud rejected the second. Each should return OK or ABORTED, so that Kubernetes does not give up while the disk is being created. A call returned a different code",
          zh: "两个并发的调用都去创建磁盘，云拒绝了后一个。它们应返回 OK 或 ABORTED，以免磁盘还在创建，Kubernetes 就放弃了。有调用返回了其他错误码",
        },
      ).toEqual([]);
      t.expect(codes, {
        en: "At least one of the two concurrent calls should succeed",
        zh: "两个并发的调用中，至少要有一个成功",
      }).toContain("OK");
    },
  );

  lab.test(
    "delete.repeat",
    {
      en: "Deleting a volume that is gone succeeds",
      zh: "删除已经不在的卷，也算成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const { volumeId } = await scene.volume("data");
      const remove = () =>
        scene.outcome("DeleteVolume(data)", ({ controller }) =>
          controller.deleteVolume({ volumeId }),
        );
      t.expect(
        { first: await remove(), second: await remove(), disks: await scene.disks() },
        {
          en: "DeleteVolume was called twice. Both calls should succeed, and the disk should be gone",
          zh: "调用了两次 DeleteVolume。两次都应成功，磁盘应已删除",
        },
      ).toEqual({ first: "OK", second: "OK", disks: [] });
    },
  );

  lab.test(
    "create.names",
    {
      en: "Disks with similar names or ids are different disks",
      zh: "名称或 id 相近的磁盘是不同的磁盘",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      const names = Array.from({ length: 10 }, (_, i) => `data-${10 - i}`);
      const ids: string[] = [];
      for (const name of [...names, "data-100", "vol-1", "data-5"]) {
        await direct.repeat(`CreateVolume(${name})`, async ({ controller }) =>
          ids.push((await controller.createVolume(requestOf(name))).volume.volumeId),
        );
      }
      t.expect(ids.slice(9), {
        en: "Nine disks exist: data-10 (id vol-1), data-9 (vol-2), and so on down to data-2 (vol-9). CreateVolume was then called with the names data-1, data-100, vol-1 and data-5, in that order. The first three should get new disks, and the last should get the existing one. The returned ids are wrong",
        zh: "磁盘 data-10 到 data-2 已存在，id 依次是 vol-1 到 vol-9。随后依次用名称 data-1、data-100、vol-1 和 data-5 调用 CreateVolume。前三次应新建磁盘，最后一次应返回已有的磁盘。返回的 id 不正确",
      }).toEqual(["vol-10", "vol-11", "vol-12", "vol-6"]);
      const left = [...names.slice(1), "data-100", "vol-1"].map((name) => `disk ${name}`);
      for (const what of [
        "DeleteVolume(vol-1)",
        "DeleteVolume(vol-1), repeated while vol-10 exists",
      ]) {
        await direct.expectAfter(
          what,
          ({ controller }) => controller.deleteVolume({ volumeId: "vol-1" }),
          left,
        );
      }
    },
  );

  lab.test(
    "create.options",
    { en: "The disk gets the requested size and options", zh: "磁盘的大小和选项来自请求" },
    async (t) => {
      for (const [capacityRange, gib] of [
        [{ requiredBytes: 1.5 * GiB, limitBytes: 8 * GiB }, 2],
        [undefined, 1],
      ] as const) {
        const direct = new DirectDriver(t);
        const request = requestOf("data", { capacityRange, mutableParameters: { iops: "3000" } });
        let capacityBytes = 0;
        await direct.repeat(
          "CreateVolume(data)",
          async ({ controller }) =>
            ({ capacityBytes } = (await controller.createVolume(request)).volume),
        );
        const [disk] = await direct.cloud.listDisks();
        t.expect(
          { sizeBytes: disk?.sizeBytes, capacityBytes, performance: disk?.performance },
          {
            en: `The request has the capacityRange ${JSON.stringify(capacityRange)} and 3000 iops. The disk's size, the size in the response or the disk's settings are wrong`,
            zh: `请求的 capacityRange 为 ${JSON.stringify(capacityRange)}，iops 为 3000。磁盘的大小、响应里的大小或磁盘的设置不正确`,
          },
        ).toEqual({
          sizeBytes: gib * GiB,
          capacityBytes: gib * GiB,
          performance: { iops: "3000" },
        });
      }
    },
  );

  lab.test(
    "create.any-failure",
    {
      en: "Cloud errors are passed on, and creating and deleting can be retried",
      zh: "云的错误要原样返回，调用可以重试",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls);
          await direct.expectAfter(
            "CreateVolume(data)",
            ({ controller }) => controller.createVolume(requestOf("data")),
            ["disk data"],
          );
          await direct.expectAfter(
            "DeleteVolume(data)",
            ({ controller }) => controller.deleteVolume({ volumeId: "vol-1" }),
            [],
          );
        },
        { lostResponses: /createDisk|deleteDisk/ },
      ),
  );
}
