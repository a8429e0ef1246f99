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
    for (const [what, request] of Object.entries(requests)) {
      codes[what] = await scene.outcome(`CreateVolume: ${what}`, ({ controller }) =>
        controller.createVolume(request),
      );
    }
    return codes;
  };
  const sized = (requiredBytes: number, limitBytes?: number) =>
    requestOf("data", {
      capacityRange: limitBytes === undefined ? { requiredBytes } : { requiredBytes, limitBytes },
    });

  lab.test(
    "refuse.size",
    {
      en: "Reusing a name with an incompatible size fails with ALREADY_EXISTS",
      zh: "已有同名磁盘但大小不符时，返回 ALREADY_EXISTS",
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
          en: 'The disk "data" is 10 GiB. CreateVolume with the same name should succeed only if 10 GiB is within the requested range',
          zh: "磁盘 data 有 10 GiB。用同一个名称再次调用 CreateVolume，只有 10 GiB 在请求的范围内才应成功",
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
      en: "Reusing a name with different capabilities fails with ALREADY_EXISTS",
      zh: "已有同名磁盘但能力不同时，返回 ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      await scene.volume("data");
      const volumeCapabilities = [capabilityOf("MULTI_NODE_MULTI_WRITER")];
      t.expect(
        await outcomes(scene, { "for many nodes": requestOf("data", { volumeCapabilities }) }),
        {
          en: 'The disk "data" was created for a single node. A CreateVolume call that reuses the name for a multi-node volume should fail',
          zh: "磁盘 data 是为单个节点创建的。用同一个名称请求多节点的卷，CreateVolume 应报错",
        },
      ).toEqual({ "for many nodes": "ALREADY_EXISTS" });
    },
  );

  lab.test(
    "refuse.range",
    {
      en: "An impossible size fails with OUT_OF_RANGE",
      zh: "大小无法满足时，返回 OUT_OF_RANGE",
    },
    async (t) => {
      const scene = new StorageScene(t);
      t.expect(
        {
          codes: await outcomes(scene, {
            "exactly 1.5 GiB": sized(1.5 * GiB, 1.5 * GiB),
            "a million GiB": sized(1_000_000 * GiB),
          }),
          disks: await scene.disks(),
        },
        {
          en: "Disk sizes are multiples of 1 GiB, up to 64 TiB. Both requests should fail with OUT_OF_RANGE, and create no disk",
          zh: "云只提供整 GiB 的磁盘，最大 64 TiB。两个请求都应返回 OUT_OF_RANGE，且不创建磁盘",
        },
      ).toEqual({
        codes: { "exactly 1.5 GiB": "OUT_OF_RANGE", "a million GiB": "OUT_OF_RANGE" },
        disks: [],
      });
    },
  );

  lab.test(
    "refuse.source",
    {
      en: "CreateVolume copies the requested source, or fails with NOT_FOUND if it does not exist",
      zh: "可以从快照或已有的卷复制出新卷；来源不存在时返回 NOT_FOUND",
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
        en: "CreateVolume with a volumeContentSource should copy an existing source, fail with NOT_FOUND for a missing one, and reject the same name with a different source",
        zh: "CreateVolume 带有 volumeContentSource 时，来源存在就应复制，不存在应返回 NOT_FOUND；名称相同而来源不同的请求应被拒绝",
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
        en: "The original disk should be blank, and the copy should have been created from it. The disks have the wrong sources",
        zh: "原磁盘应是空白的，副本应从它复制而来。各磁盘的来源",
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
      t.expect(
        { code, disks: await scene.disks() },
        {
          en: "The disk is attached to n1, so DeleteVolume should fail and keep it. If the call reported success, Kubernetes would forget a disk that still costs money",
          zh: "磁盘还挂接在 n1 上，DeleteVolume 应报错并保留它。如果报告成功，Kubernetes 就会忘掉这块仍在计费的磁盘",
        },
      ).toEqual({ code: "FAILED_PRECONDITION", disks: ["data 10 GiB on n1"] });
    },
  );

  lab.test(
    "refuse.copy",
    {
      en: "A copy is at least as large as its source, and a retry succeeds after the source is deleted",
      zh: "副本不小于来源；来源删除后，重复调用仍然成功",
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
          en: "CreateVolume should fail when the source is a 10 GiB snapshot and the request allows at most 5 GiB",
          zh: "CreateVolume 要求用 10 GiB 的快照创建最大 5 GiB 的卷，应当报错",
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
          en: `${what} asks for at least 1 GiB from a 10 GiB snapshot, so it should return the 10 GiB copy`,
          zh: `${what} 要求至少 1 GiB，来源是 10 GiB 的快照，所以应返回 10 GiB 的副本`,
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
          en: 'The disk "copy" was created from a snapshot. CreateVolume with the same name and a different source should fail',
          zh: "磁盘 copy 来自快照。用同一个名称、不同的来源调用 CreateVolume，应当报错",
        },
      );

      await direct.repeat("CreateVolume(blank)", ({ controller }) =>
        controller.createVolume(requestOf("blank")),
      );
      await expectCode(requestOf("blank", small), "ALREADY_EXISTS", {
        en: 'The disk "blank" was created empty. CreateVolume with the same name and a snapshot as its source should fail',
        zh: "磁盘 blank 创建时是空白盘。用同一个名称、以快照为来源调用 CreateVolume，应当报错",
      });

      await direct.cloud.deleteSnapshot(snapshotId);
      await create("CreateVolume(copy, after the snapshot was deleted)");
    },
  );

  lab.test(
    "refuse.existing",
    {
      en: "An existing disk must match the requested range and parameters",
      zh: "已有的磁盘必须符合请求的大小范围和参数",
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
      for (const [change, expected] of cases) {
        t.expect(
          await direct.outcome(({ controller }) =>
            controller.createVolume(requestOf("data", change)),
          ),
          {
            en: `The disk "data" is 10 GiB (${10 * GiB} bytes), and was created for a single node with no parameters. CreateVolume with the same name and ${JSON.stringify(change)} returned the wrong code`,
            zh: `磁盘 data 有 10 GiB（${10 * GiB} 字节），供单个节点使用，没有参数。用同一个名称和 ${JSON.stringify(change)} 调用 CreateVolume，返回码不正确`,
          },
        ).toBe(expected);
      }
    },
  );
}
