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
        en: "After CreateVolume(data, at least 10 GiB): the disks in the cloud",
        zh: "CreateVolume(data，至少 10 GiB) 之后，云上的磁盘",
      }).toEqual(["data 10 GiB"]);
      const [disk] = await scene.play.cloud.listDisks();
      t.expect(volume, {
        en: "The volume in the answer. Every later call names it by this id",
        zh: "响应里的卷。之后的每个调用都用这个 id 指明它",
      }).toEqual({ volumeId: disk?.id ?? "", capacityBytes: 10 * GiB });
    },
  );

  lab.test(
    "create.fields",
    {
      en: "A request that lacks a required field is INVALID_ARGUMENT",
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
          en: "Answers to three requests that lack a required field. A missing field arrives as an empty string or list",
          zh: "三个缺少必填字段的请求得到的结果。缺少的字段传过来是空字符串或空列表",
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
      en: "The same name twice is one disk, with one id",
      zh: "同一个名称调用两次，只有一块磁盘、一个 id",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const ids = [await scene.volume("data"), await scene.volume("data")].map(
        ({ volumeId }) => volumeId,
      );
      t.expect([await scene.disks(), ids[0] === ids[1] ? "same id" : `ids ${ids.join(", ")}`], {
        en: "CreateVolume(data) is called twice. Kubernetes repeats a call whose answer it has not seen. Disks, and what the two answers say",
        zh: "CreateVolume(data) 调用两次：Kubernetes 没收到响应，就会再调用一次。云上的磁盘，以及两次响应里的 id",
      }).toEqual([["data 10 GiB"], "same id"]);
    },
  );

  lab.test(
    "create.crash",
    {
      en: "A driver that crashed before it could answer finds the disk again",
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
      t.expect([await create(), await scene.disks()], {
        en: "The cloud has created the disk, and at this moment the driver crashes. Kubernetes gets no answer and calls again: the answer, and the disks. Only the cloud still knows of the first call",
        zh: "云刚创建好磁盘，驱动就崩溃了。Kubernetes 没有收到响应，于是再调用一次：这次的结果，以及云上的磁盘。第一次调用的事，只有云还记得",
      }).toEqual(["OK", ["data 10 GiB"]]);
    },
  );

  lab.test(
    "create.race",
    {
      en: "Of two calls at the same time, one may be told to wait: ABORTED",
      zh: "两个调用同时到达时，可以让其中一个稍后再来：ABORTED",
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
          en: "Both calls find no disk yet, both create one, and the cloud refuses the second because the name is taken. Answers other than OK and ABORTED: after any of those, Kubernetes believes that nothing is under way",
          zh: "两个调用都没有找到磁盘，都去创建；名称已被占用，云拒绝了后一个。OK 和 ABORTED 以外的结果：收到这样的结果，Kubernetes 会以为没有操作正在进行",
        },
      ).toEqual([]);
      t.expect(codes, {
        en: "The results of the two calls. At least one must succeed",
        zh: "两个调用的结果，至少要有一个成功",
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
      t.expect([await remove(), await remove(), await scene.disks()], {
        en: "DeleteVolume twice, and the disks that are left",
        zh: "DeleteVolume 调用两次的结果，以及剩下的磁盘",
      }).toEqual(["OK", "OK", []]);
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
      for (const name of [...names, "data-100", "vol-1", "data-5"])
        await direct.repeat(`CreateVolume(${name})`, async ({ controller }) =>
          ids.push((await controller.createVolume(requestOf(name))).volume.volumeId),
        );
      t.expect(ids.slice(9), {
        en: "The disks data-10 down to data-2 exist as vol-1 to vol-9. The ids that CreateVolume returns for data-1, data-100, a disk named vol-1, and data-5 again",
        zh: "磁盘 data-10 到 data-2 已经存在，id 依次是 vol-1 到 vol-9。再为 data-1、data-100、名为 vol-1 的磁盘和 data-5 调用 CreateVolume，返回的 id",
      }).toEqual(["vol-10", "vol-11", "vol-12", "vol-6"]);
      const left = [...names.slice(1), "data-100", "vol-1"].map((name) => `disk ${name}`);
      for (const what of [
        "DeleteVolume(vol-1)",
        "DeleteVolume(vol-1), repeated while vol-10 exists",
      ])
        await direct.expectAfter(
          what,
          ({ controller }) => controller.deleteVolume({ volumeId: "vol-1" }),
          left,
        );
    },
  );

  lab.test(
    "create.options",
    { en: "The disk gets the size and the options of the request", zh: "磁盘的大小和选项来自请求" },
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
            en: `The disk's size, the size in the response and the disk's settings, for the capacityRange ${JSON.stringify(capacityRange)} and 3000 iops`,
            zh: `capacityRange 为 ${JSON.stringify(capacityRange)}、iops 为 3000 时，磁盘的大小、响应里的大小和磁盘的设置`,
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
      en: "An error of the cloud is passed on, and the call can be repeated",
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
