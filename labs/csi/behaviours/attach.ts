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
        en: `ControllerPublishVolume(${call}) returned the wrong code. The cloud has the disk vol-1 and the nodes n1, n2 and n10. Earlier successful calls: ${before}`,
        zh: `ControllerPublishVolume(${call}) 的返回码不正确。云上有磁盘 vol-1 和节点 n1、n2、n10。此前成功的调用：${before}`,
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
        {
          first: await publish(scene, id, "n1"),
          second: await publish(scene, id, "n1"),
          disks: await scene.disks(),
        },
        {
          en: "ControllerPublishVolume was called twice for n1. Both calls should succeed, and the disk should be attached once",
          zh: "对 n1 调用了两次 ControllerPublishVolume。两次都应成功，磁盘只挂接一次",
        },
      ).toEqual({ first: "OK", second: "OK", disks: ["data 10 GiB on n1"] });
    },
  );

  lab.test(
    "attach.missing",
    {
      en: "Attaching an unknown volume, or to an unknown node, fails with NOT_FOUND",
      zh: "卷或节点不存在时，挂接返回 NOT_FOUND",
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
        {
          en: "ControllerPublishVolume should fail with NOT_FOUND for an unknown volume or node, and with INVALID_ARGUMENT if no node is given",
          zh: "卷或节点不存在时，ControllerPublishVolume 应返回 NOT_FOUND；没有指定节点时应返回 INVALID_ARGUMENT",
        },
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
      en: "Attaching to the same node with different settings fails with ALREADY_EXISTS",
      zh: "用不同的设置再次挂接到同一节点，返回 ALREADY_EXISTS",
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
          en: "The disk is attached to n1 as a writable, single-node volume. Attaching it to n1 again with other settings should fail with ALREADY_EXISTS",
          zh: "磁盘已以单节点读写的方式挂接在 n1 上。用其他设置再次挂接到 n1，应返回 ALREADY_EXISTS",
        },
      ).toEqual({ "read-only": "ALREADY_EXISTS", "for many nodes": "ALREADY_EXISTS" });
    },
  );

  lab.test(
    "attach.elsewhere",
    {
      en: "Attaching a single-node volume to a second node fails with FAILED_PRECONDITION",
      zh: "把单节点的卷挂接到第二个节点，返回 FAILED_PRECONDITION",
    },
    async (t) => {
      for (const mode of ["SINGLE_NODE_WRITER", "MULTI_NODE_MULTI_WRITER"] as const) {
        const scene = new StorageScene(t);
        const id = await diskOf(scene);
        await publish(scene, id, "n1", { mode });
        const isSingle = mode === "SINGLE_NODE_WRITER";
        t.expect(
          { code: await publish(scene, id, "n2", { mode }), disks: await scene.disks() },
          {
            en: `The disk is attached to n1, and the access mode is ${mode}. Attaching it to n2 as well should succeed only for a multi-node mode`,
            zh: `磁盘已挂接在 n1 上，访问模式是 ${mode}。只有多节点模式下，再挂接到 n2 才应成功`,
          },
        ).toEqual(
          isSingle
            ? { code: "FAILED_PRECONDITION", disks: ["data 10 GiB on n1"] }
            : { code: "OK", disks: ["data 10 GiB on n1 on n2"] },
        );
      }
    },
  );

  lab.test(
    "attach.full",
    {
      en: "Attaching to a full node fails with RESOURCE_EXHAUSTED",
      zh: "节点已挂满磁盘时，挂接返回 RESOURCE_EXHAUSTED",
    },
    async (t) => {
      const scene = new StorageScene(t, { disksPerNode: 1 });
      await scene.attached("other");
      const id = await diskOf(scene);
      t.expect(await publish(scene, id, "n1"), {
        en: "n1 has room for one disk, and already has one. The cloud rejects a second with RESOURCE_EXHAUSTED, and the driver should pass that code on",
        zh: "n1 最多挂一块磁盘，且已挂满。云会以 RESOURCE_EXHAUSTED 拒绝第二块，驱动应原样返回这个错误码",
      }).toBe("RESOURCE_EXHAUSTED");
    },
  );

  lab.test(
    "detach.repeat",
    {
      en: "Detaching succeeds even if there is nothing to detach",
      zh: "磁盘本来就没有挂接时，ControllerUnpublishVolume 也算成功",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      t.expect(
        {
          first: await unpublish(scene, id, "n1"),
          second: await unpublish(scene, id, "n1"),
          "unknown volume": await unpublish(scene, "vol-99", "n1"),
          disks: await scene.disks(),
        },
        {
          en: "ControllerUnpublishVolume should detach the disk, and also succeed when it is repeated or the volume does not exist",
          zh: "ControllerUnpublishVolume 应分离磁盘；重复调用或卷不存在时，也应成功",
        },
      ).toEqual({ first: "OK", second: "OK", "unknown volume": "OK", disks: ["data 10 GiB"] });
    },
  );

  lab.test(
    "detach.which",
    {
      en: "Detaching applies to the given node, or to all nodes if nodeId is empty",
      zh: "指定了节点就只从该节点分离，没有指定就从所有节点分离",
    },
    async (t) => {
      const scene = new StorageScene(t);
      const id = await scene.attached();
      await scene.play.cloud.attachDisk(id, "n2");
      await unpublish(scene, id, "n2");
      const first = await scene.disks();
      await scene.play.cloud.attachDisk(id, "n2");
      await unpublish(scene, id, "");
      t.expect(
        { "nodeId n2": first, "empty nodeId": await scene.disks() },
        {
          en: 'The disk is attached to n1 and n2. With nodeId "n2", ControllerUnpublishVolume should detach it only from n2. With an empty nodeId, it should detach it from both',
          zh: '磁盘挂接在 n1 和 n2 上。nodeId 为 "n2" 时，ControllerUnpublishVolume 应只从 n2 分离；nodeId 为空时，应从两个节点分离',
        },
      ).toEqual({ "nodeId n2": ["data 10 GiB on n1"], "empty nodeId": ["data 10 GiB"] });
    },
  );

  lab.test(
    "attach.check-order",
    {
      en: "When several attach errors apply, the one listed first in the instructions wins",
      zh: "挂接请求同时符合多种错误时，返回实验说明中靠前的那一种",
    },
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
      en: "Each attachment of a multi-node volume has its own settings",
      zh: "多节点卷在每个节点上的挂接都有各自的设置",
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
      for (const nodeId of ["n2", "n100", "n1", "n1"]) {
        await direct.expectAfter(
          `ControllerUnpublishVolume(data, ${nodeId})`,
          ({ controller }) => controller.controllerUnpublishVolume({ volumeId, nodeId }),
          [nodeId === "n1" ? "disk data on n10" : "disk data on n10 on n1", "disk other on n1"],
        );
      }
    },
  );

  lab.test(
    "attach.any-failure",
    {
      en: "Cloud errors are passed on, and attaching and detaching can be retried",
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
