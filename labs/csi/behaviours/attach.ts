import type { ControllerPublishVolumeRequest, VolumeAccessMode } from "@reconcile/api";
import { DirectDriver } from "./direct-driver";
import { StorageScene, capabilityOf } from "./storage-scene";
import type { Builder, Context } from "./student";

interface Publish {
  readonly readonly?: boolean;
  readonly mode?: VolumeAccessMode;
}

const publish = (
  scene: StorageScene,
  volumeId: string,
  nodeId: string,
  { readonly = false, mode }: Publish = {},
) =>
  scene.outcome(`ControllerPublishVolume(${volumeId}, ${nodeId})`, ({ controller }) =>
    controller.controllerPublishVolume({
      volumeId,
      nodeId,
      volumeCapability: capabilityOf(mode),
      readonly,
    }),
  );

const unpublish = (scene: StorageScene, volumeId: string, nodeId: string) =>
  scene.outcome(`ControllerUnpublishVolume(${volumeId}, ${nodeId})`, ({ controller }) =>
    controller.controllerUnpublishVolume({ volumeId, nodeId }),
  );

/** A disk for each test, made without the student's driver. */
const diskOf = async (scene: StorageScene) =>
  (await scene.play.cloud.createDisk("data", { sizeBytes: 10 * 2 ** 30 })).id;

/** ControllerPublishVolume of vol-1 for n1, for one node and writable, unless `change` says otherwise. */
const attachRequest = (change: Partial<ControllerPublishVolumeRequest> = {}) => ({
  volumeId: "vol-1",
  nodeId: "n1",
  volumeCapability: capabilityOf(),
  readonly: false,
  ...change,
});

/** Makes these calls one after another, for one new disk. */
async function expectCodes(
  t: Context,
  steps: readonly [change: Partial<ControllerPublishVolumeRequest>, code: string][],
): Promise<void> {
  const direct = new DirectDriver(t);
  direct.cloud.addNode("n10", { uses: () => false });
  await direct.disk("data");
  const attached: string[] = [];
  for (const [change, expected] of steps) {
    const request = attachRequest(change);
    const call = JSON.stringify(request);
    const before = attached.join(", ") || "-";
    t.expect(
      await direct.outcome(({ controller }) => controller.controllerPublishVolume(request)),
      {
        en: `ControllerPublishVolume(${call}). The cloud has the disk vol-1 and the nodes n1, n2 and n10. Calls that succeeded before: ${before}`,
        zh: `ControllerPublishVolume(${call}) 的结果。云上有磁盘 vol-1 和节点 n1、n2、n10。此前成功的调用：${before}`,
      },
    ).toBe(expected);
    if (expected === "OK") attached.push(call);
  }
}

export function attachTests(lab: Builder): void {
  lab.test(
    "attach.repeat",
    {
      en: "ControllerPublishVolume attaches the disk, and succeeds again when repeated",
      zh: "ControllerPublishVolume 挂接磁盘，重复调用仍然成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await diskOf(scene);
      t.expect(
        [await publish(scene, id, "n1"), await publish(scene, id, "n1"), await scene.disks()],
        {
          en: "The same call twice, and where the disk is",
          zh: "同一个调用两次的结果，以及磁盘所在的节点",
        },
      ).toEqual(["OK", "OK", ["data 10 GiB on n1"]]);
    },
  );

  lab.test(
    "attach.missing",
    {
      en: "A volume or node that does not exist is NOT_FOUND",
      zh: "卷或节点不存在：NOT_FOUND",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await diskOf(scene);
      t.expect(
        {
          "no such volume": await publish(scene, "vol-99", "n1"),
          "no such node": await publish(scene, id, "n99"),
          "no node given": await publish(scene, id, ""),
        },
        { en: "Three calls that name nothing real", zh: "三个指向不明的调用" },
      ).toEqual({
        "no such volume": "NOT_FOUND",
        "no such node": "NOT_FOUND",
        "no node given": "INVALID_ARGUMENT",
      });
    },
  );

  lab.test(
    "attach.differs",
    {
      en: "Attached to this node for another use is ALREADY_EXISTS",
      zh: "已挂接到该节点，但用途不同：ALREADY_EXISTS",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await diskOf(scene);
      await publish(scene, id, "n1");
      t.expect(
        {
          "read-only": await publish(scene, id, "n1", { readonly: true }),
          "for many nodes": await publish(scene, id, "n1", { mode: "MULTI_NODE_MULTI_WRITER" }),
        },
        {
          en: "The disk is on n1 for reading and writing, by one node. Two more calls for n1",
          zh: "磁盘以单节点读写的方式挂接在 n1 上，再对 n1 调用两次",
        },
      ).toEqual({ "read-only": "ALREADY_EXISTS", "for many nodes": "ALREADY_EXISTS" });
    },
  );

  lab.test(
    "attach.elsewhere",
    {
      en: "A single-node volume that is still on another node is FAILED_PRECONDITION",
      zh: "单节点的卷还在另一个节点上：FAILED_PRECONDITION",
    },
    async (t) => {
      for (const mode of ["SINGLE_NODE_WRITER", "MULTI_NODE_MULTI_WRITER"] as const) {
        const scene = new StorageScene(t);
        const id = await diskOf(scene);
        await publish(scene, id, "n1", { mode });
        const isSingle = mode === "SINGLE_NODE_WRITER";
        t.expect([await publish(scene, id, "n2", { mode }), await scene.disks()], {
          en: `The disk is on n1, and is now to be attached to n2 as well. Access mode ${mode}`,
          zh: `磁盘在 n1 上，现在还要挂接到 n2。访问模式是 ${mode}`,
        }).toEqual(
          isSingle
            ? ["FAILED_PRECONDITION", ["data 10 GiB on n1"]]
            : ["OK", ["data 10 GiB on n1 on n2"]],
        );
      }
    },
  );

  lab.test(
    "attach.full",
    {
      en: "A node that can take no more disks is RESOURCE_EXHAUSTED",
      zh: "节点已经挂满磁盘：RESOURCE_EXHAUSTED",
    },
    async (t) => {
      const scene = new StorageScene(t, { disksPerNode: 1 });
      await scene.attached("other");
      const id = await diskOf(scene);
      t.expect(await publish(scene, id, "n1"), {
        en: "n1 can have one disk, and has one. The cloud refuses a second one with this code, and Kubernetes has to see it",
        zh: "n1 最多挂一块磁盘，已经挂满。云用这个 code 拒绝第二块，Kubernetes 需要看到它",
      }).toBe("RESOURCE_EXHAUSTED");
    },
  );

  lab.test(
    "detach.repeat",
    {
      en: "Detaching succeeds also when there is nothing to detach",
      zh: "磁盘本来就没有挂接时，ControllerUnpublishVolume 也算成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      t.expect(
        [
          await unpublish(scene, id, "n1"),
          await unpublish(scene, id, "n1"),
          await unpublish(scene, "vol-99", "n1"),
          await scene.disks(),
        ],
        {
          en: "ControllerUnpublishVolume twice, then for a volume that does not exist; and the disks",
          zh: "ControllerUnpublishVolume 调用两次，再对不存在的卷调用一次；以及磁盘所在的节点",
        },
      ).toEqual(["OK", "OK", "OK", ["data 10 GiB"]]);
    },
  );

  lab.test(
    "detach.which",
    {
      en: "A disk is detached from the node that is named, or from all if none is",
      zh: "指定了节点就只从它分离，没有指定就从所有节点分离",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await scene.play.cloud.attachDisk(id, "n2");
      await unpublish(scene, id, "n2");
      const first = await scene.disks();
      await scene.play.cloud.attachDisk(id, "n2");
      await unpublish(scene, id, "");
      t.expect([first, await scene.disks()], {
        en: 'A disk is on n1 and n2. Where it is after ControllerUnpublishVolume with nodeId "n2"; and, attached to both again, with nodeId ""',
        zh: '磁盘在 n1 和 n2 上。nodeId 为 "n2" 时调用之后它在哪里；重新挂接到两个节点，nodeId 为 "" 时调用之后又在哪里',
      }).toEqual([["data 10 GiB on n1"], ["data 10 GiB"]]);
    },
  );

  lab.test(
    "attach.check-order",
    { en: "The situations are checked in the order of the table", zh: "按表格的顺序检查各种情况" },
    (t) =>
      expectCodes(t, [
        [{ volumeId: "" }, "INVALID_ARGUMENT"],
        [{ volumeId: "vol-99", volumeCapability: undefined }, "INVALID_ARGUMENT"],
        [{ nodeId: "n10", readonly: true }, "OK"],
        [{ nodeId: "n10", readonly: true }, "OK"],
        [{ nodeId: "n10" }, "ALREADY_EXISTS"],
        [
          { nodeId: "n10", readonly: true, volumeCapability: capabilityOf(undefined, "xfs") },
          "ALREADY_EXISTS",
        ],
        [{ nodeId: "n100" }, "NOT_FOUND"],
        [{ nodeId: "n" }, "NOT_FOUND"],
        [{ nodeId: "n1", readonly: true }, "FAILED_PRECONDITION"],
        [{ volumeCapability: capabilityOf("SINGLE_NODE_MULTI_WRITER") }, "FAILED_PRECONDITION"],
      ]),
  );

  lab.test(
    "attach.several",
    {
      en: "Each attachment of a multi-node volume has its own use",
      zh: "多节点的卷，每次挂接都有各自的用途",
    },
    (t) => {
      const volumeCapability = capabilityOf("MULTI_NODE_MULTI_WRITER");
      return expectCodes(t, [
        [{ volumeCapability }, "OK"],
        [{ volumeCapability, nodeId: "n10", readonly: true }, "OK"],
        [{ volumeCapability, nodeId: "n10", readonly: true }, "OK"],
        [{ volumeCapability }, "OK"],
        [{ volumeCapability, nodeId: "n10" }, "ALREADY_EXISTS"],
        [{ nodeId: "n10", readonly: true }, "ALREADY_EXISTS"],
        [{ volumeCapability: capabilityOf("MULTI_NODE_READER_ONLY"), nodeId: "n2" }, "OK"],
      ]);
    },
  );

  lab.test(
    "detach.others",
    { en: "Detaching from one node leaves all others alone", zh: "从一个节点分离，不影响其他节点" },
    async (t) => {
      const direct = new DirectDriver(t);
      direct.cloud.addNode("n10", { uses: () => false });
      const volumeId = await direct.disk("data", "n10", "n1");
      await direct.disk("other", "n1");
      for (const nodeId of ["n2", "n100", "n1", "n1"])
        await direct.expectAfter(
          `ControllerUnpublishVolume(data, ${nodeId})`,
          ({ controller }) => controller.controllerUnpublishVolume({ volumeId, nodeId }),
          [nodeId === "n1" ? "disk data on n10" : "disk data on n10 on n1", "disk other on n1"],
        );
    },
  );

  lab.test(
    "attach.any-failure",
    {
      en: "An error of the cloud is passed on, and attaching or detaching can be repeated",
      zh: "云的错误要原样返回，挂接和分离都可以重试",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls);
          const volumeId = await direct.disk("data");
          await direct.expectAfter(
            "ControllerPublishVolume(data, n1)",
            ({ controller }) => controller.controllerPublishVolume(attachRequest()),
            ["disk data on n1"],
          );
          await direct.cloud.attachDisk(volumeId, "n2");
          await direct.expectAfter(
            'ControllerUnpublishVolume(data, "")',
            ({ controller }) => controller.controllerUnpublishVolume({ volumeId, nodeId: "" }),
            ["disk data"],
          );
        },
        { lostResponses: /tachDisk/ },
      ),
  );
}
