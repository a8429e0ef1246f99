import type { CreateVolumeRequest } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { DirectDriver } from "./direct-driver";
import { GiB, StorageScene, capabilityOf, requestOf } from "./storage-scene";
import type { Builder } from "./student";

export function refuseTests(lab: Builder): void {
  /** How CreateVolume ends for each of these requests, by what is said of it. */
  const outcomes = async (
    scene: StorageScene,
    requests: Readonly<Record<string, CreateVolumeRequest>>,
  ) => {
    const codes: Record<string, string> = {};
    for (const [what, request] of Object.entries(requests))
      codes[what] = await scene.outcome(`CreateVolume: ${what}`, ({ controller }) =>
        controller.createVolume(request),
      );
    return codes;
  };
  const sized = (requiredBytes: number, limitBytes?: number) =>
    requestOf("data", {
      capacityRange: limitBytes === undefined ? { requiredBytes } : { requiredBytes, limitBytes },
    });

  lab.test(
    "refuse.size",
    {
      en: "The name of a disk that does not fit the size is ALREADY_EXISTS",
      zh: "名称已有磁盘，但大小不符：ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.volume("data");
      t.expect(
        await outcomes(scene, {
          "at least 20 GiB": sized(20 * GiB),
          "at most 5 GiB": sized(1 * GiB, 5 * GiB),
          "at least 5 GiB": sized(5 * GiB),
        }),
        {
          en: "The disk data has 10 GiB. Then CreateVolume(data) with three other sizes",
          zh: "磁盘 data 有 10 GiB，再用三种大小调用 CreateVolume(data)",
        },
      ).toEqual({
        "at least 20 GiB": "ALREADY_EXISTS",
        "at most 5 GiB": "ALREADY_EXISTS",
        "at least 5 GiB": "OK",
      });
    },
  );

  lab.test(
    "refuse.use",
    {
      en: "The name of a disk that was created for another use is ALREADY_EXISTS",
      zh: "名称已有磁盘，但用途不同：ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.volume("data");
      const volumeCapabilities = [capabilityOf("MULTI_NODE_MULTI_WRITER")];
      t.expect(
        await outcomes(scene, { "for many nodes": requestOf("data", { volumeCapabilities }) }),
        {
          en: "The disk data was created for one node. Then CreateVolume(data) for many nodes",
          zh: "磁盘 data 是为单个节点创建的，再为多个节点调用 CreateVolume(data)",
        },
      ).toEqual({ "for many nodes": "ALREADY_EXISTS" });
    },
  );

  lab.test(
    "refuse.range",
    {
      en: "A size that no disk can have is OUT_OF_RANGE",
      zh: "没有磁盘能满足的大小：OUT_OF_RANGE",
    },
    async (t) => {
      const scene = new StorageScene(t);
      t.expect(
        [
          await outcomes(scene, {
            "exactly 1.5 GiB": sized(1.5 * GiB, 1.5 * GiB),
            "a million GiB": sized(1_000_000 * GiB),
          }),
          await scene.disks(),
        ],
        {
          en: "The cloud only has disks of whole GiB, up to 64 TiB. Answers, and the disks after them",
          zh: "云只提供整 GiB 的磁盘，最大 64 TiB。调用的结果，以及之后的磁盘",
        },
      ).toEqual([{ "exactly 1.5 GiB": "OUT_OF_RANGE", "a million GiB": "OUT_OF_RANGE" }, []]);
    },
  );

  lab.test(
    "refuse.source",
    {
      en: "A volume can begin as a copy; of what does not exist, it is NOT_FOUND",
      zh: "卷可以从副本开始；来源不存在时返回 NOT_FOUND",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const { volumeId } = await scene.volume("data");
      const copy = (name: string, id: string) =>
        requestOf(name, { volumeContentSource: { volume: { volumeId: id } } });
      const codes = await outcomes(scene, {
        "copy of a volume that does not exist": copy("copy", "vol-99"),
        "copy of data": copy("copy", volumeId),
        "the same again": copy("copy", volumeId),
        "a blank disk with the name of the copy": requestOf("copy"),
      });
      t.expect(codes, {
        en: "CreateVolume with a volumeContentSource",
        zh: "带 volumeContentSource 的 CreateVolume",
      }).toEqual({
        "copy of a volume that does not exist": "NOT_FOUND",
        "copy of data": "OK",
        "the same again": "OK",
        "a blank disk with the name of the copy": "ALREADY_EXISTS",
      });
      const sources = (await scene.play.cloud.listDisks()).map(
        ({ sourceId }) => sourceId ?? "blank",
      );
      t.expect(sources, {
        en: "What each of the disks was filled with",
        zh: "两块磁盘各自用什么填充",
      }).toEqual(["blank", volumeId]);
    },
  );

  lab.test(
    "refuse.in-use",
    {
      en: "A volume that is attached to a node is not deleted",
      zh: "仍挂接在节点上的卷不能删除",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const volumeId = await scene.attached();
      const code = await scene.outcome("DeleteVolume(data)", ({ controller }) =>
        controller.deleteVolume({ volumeId }),
      );
      t.expect([code, await scene.disks()], {
        en: "DeleteVolume of a disk that is attached to n1. Without an error, Kubernetes would forget the disk, and it would cost money forever",
        zh: "磁盘还挂接在 n1 上时调用 DeleteVolume。如果不报错，Kubernetes 就会忘掉这块磁盘，而它会一直计费",
      }).toEqual(["FAILED_PRECONDITION", ["data 10 GiB on n1"]]);
    },
  );

  lab.test(
    "refuse.copy",
    {
      en: "A copy is at least as large as its source, and outlives it",
      zh: "副本不小于来源，也不依赖来源继续存在",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      const volumeId = await direct.disk("data");
      const { id: snapshotId } = await direct.cloud.createSnapshot("nightly", volumeId);
      const small = {
        capacityRange: { requiredBytes: GiB },
        volumeContentSource: { snapshot: { snapshotId } },
      };
      const expectCode = async (request: CreateVolumeRequest, expected: string, what: Text) =>
        t
          .expect(await direct.outcome(({ controller }) => controller.createVolume(request)), what)
          .toBe(expected);
      await expectCode(
        requestOf("copy", { ...small, capacityRange: { limitBytes: 5 * GiB } }),
        "OUT_OF_RANGE",
        {
          en: "CreateVolume of at most 5 GiB, from a snapshot of 10 GiB",
          zh: "用 10 GiB 的快照创建最大 5 GiB 的卷",
        },
      );
      const create = async (what: string) => {
        let volume: unknown;
        await direct.repeat(
          what,
          async ({ controller }) =>
            ({ volume } = await controller.createVolume(requestOf("copy", small))),
        );
        t.expect(volume, {
          en: `The volume that ${what} returns. It asks for at least 1 GiB, from a snapshot of 10 GiB`,
          zh: `${what} 返回的卷。请求要求至少 1 GiB，来源是 10 GiB 的快照`,
        }).toEqual({
          volumeId: "vol-3",
          capacityBytes: 10 * GiB,
          contentSource: small.volumeContentSource,
        });
      };
      await create("CreateVolume(copy)");
      await expectCode(
        requestOf("copy", { volumeContentSource: { volume: { volumeId } } }),
        "ALREADY_EXISTS",
        {
          en: "CreateVolume(copy) from a volume, when the disk copy was made from a snapshot",
          zh: "磁盘 copy 来自快照，再以另一个卷为来源调用 CreateVolume(copy)",
        },
      );
      await direct.repeat("CreateVolume(blank)", ({ controller }) =>
        controller.createVolume(requestOf("blank")),
      );
      await expectCode(requestOf("blank", small), "ALREADY_EXISTS", {
        en: "CreateVolume(blank) from a snapshot, when the disk blank was created empty",
        zh: "磁盘 blank 是空白创建的，再以快照为来源调用 CreateVolume(blank)",
      });
      await direct.cloud.deleteSnapshot(snapshotId);
      await create("CreateVolume(copy, after the snapshot was deleted)");
    },
  );

  lab.test(
    "refuse.existing",
    {
      en: "An existing disk is compared with the range and the parameters",
      zh: "已有的磁盘要与大小范围和参数比较",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      await direct.repeat("CreateVolume(data)", ({ controller }) =>
        controller.createVolume(requestOf("data")),
      );
      const cases: [Partial<CreateVolumeRequest>, string][] = [
        [{ capacityRange: { requiredBytes: 10 * GiB, limitBytes: 10 * GiB } }, "OK"],
        [{ capacityRange: undefined }, "OK"],
        [{ capacityRange: { requiredBytes: 10 * GiB + 1 } }, "ALREADY_EXISTS"],
        [{ parameters: { type: "ssd" } }, "ALREADY_EXISTS"],
        [
          { volumeCapabilities: [capabilityOf(), capabilityOf("MULTI_NODE_MULTI_WRITER")] },
          "ALREADY_EXISTS",
        ],
      ];
      for (const [change, expected] of cases)
        t.expect(
          await direct.outcome(({ controller }) =>
            controller.createVolume(requestOf("data", change)),
          ),
          {
            en: `The disk data has 10 GiB (${10 * GiB} bytes), for one node, without parameters. CreateVolume(data) with ${JSON.stringify(change)}`,
            zh: `磁盘 data 有 10 GiB（${10 * GiB} 字节），供单个节点使用，没有参数。用 ${JSON.stringify(change)} 调用 CreateVolume(data)`,
          },
        ).toBe(expected);
    },
  );
}
