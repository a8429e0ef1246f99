import type { CreateVolumeRequest } from "@reconcile/api";
import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { DirectDriver } from "./behaviours/direct-driver";
import { callOf, stateOf } from "./behaviours/order";
import { GiB, capabilityOf, requestOf } from "./behaviours/storage-scene";
import type { Builder, Context } from "./behaviours/student";

const sized = (gib: number) => ({ capacityRange: { requiredBytes: gib * GiB } });

/** A driver whose cloud has some disks, so that the next id is one that no visible test uses. */
async function busyDriver(t: Context): Promise<DirectDriver> {
  const direct = new DirectDriver(t);
  const ids: string[] = [];
  for (let i = 0; i < 6; i++) ids.push(await direct.disk(`old-${i}`));
  for (const id of ids) await direct.cloud.deleteDisk(id);
  return direct;
}

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "create",
    {
      en: "Volumes with other names and sizes are created once, and deleted",
      zh: "其他名字和大小的卷只创建一次，并且能删除",
    },
    async (t, same) => {
      const direct = await busyDriver(t);
      for (const [name, gib] of [
        ["ledger", 37],
        ["scratch", 3],
        ["ledger", 37],
      ] as const) {
        await direct.repeat(`CreateVolume(${name})`, ({ controller }) =>
          controller.createVolume(requestOf(name, sized(gib))),
        );
      }
      const disks = await direct.cloud.listDisks();
      same(
        disks.map(({ name, sizeBytes }) => `${name} ${sizeBytes / GiB} GiB`),
        ["ledger 37 GiB", "scratch 3 GiB"],
      );
      await direct.expectAfter(
        "DeleteVolume",
        ({ controller }) => controller.deleteVolume({ volumeId: disks[0]?.id ?? "" }),
        ["disk scratch"],
      );
    },
  );

  hiddenCase(
    lab,
    "refuse",
    {
      en: "createVolume accepts and rejects other requests correctly",
      zh: "createVolume 能正确接受或拒绝其他请求",
    },
    async (t, same) => {
      const direct = await busyDriver(t);
      const create = (name: string, request: Partial<CreateVolumeRequest>) =>
        direct.outcome(({ controller }) => controller.createVolume(requestOf(name, request)));
      const copyOf = (volumeId: string) => ({
        ...sized(37),
        volumeContentSource: { volume: { volumeId } },
      });

      await create("ledger", sized(37));
      const [{ id = "" } = {}] = await direct.cloud.listDisks();

      same(
        {
          smaller: await create("ledger", sized(31)),
          larger: await create("ledger", sized(38)),
          noSource: await create("backup", copyOf("vol-404")),
          copy: await create("backup", copyOf(id)),
          blank: await create("backup", sized(37)),
        },
        {
          smaller: "OK",
          larger: "ALREADY_EXISTS",
          noSource: "NOT_FOUND",
          copy: "OK",
          blank: "ALREADY_EXISTS",
        },
      );
    },
  );

  hiddenCase(
    lab,
    "attach",
    {
      en: "Another disk is attached to other nodes, and detached",
      zh: "另一块磁盘能挂接到其他节点，也能卸下",
    },
    async (t, same) => {
      const direct = await busyDriver(t);
      for (const node of ["east", "west"]) direct.cloud.addNode(node, { uses: () => false });
      const volumeId = await direct.disk("ledger");

      const attach = (nodeId: string, readonly = false) =>
        direct.outcome(({ controller }) =>
          controller.controllerPublishVolume({
            volumeId,
            nodeId,
            volumeCapability: capabilityOf(),
            readonly,
          }),
        );
      same(
        [
          await attach("north"),
          await attach("east"),
          await attach("east"),
          await attach("east", true),
          await attach("west"),
        ],
        ["NOT_FOUND", "OK", "OK", "ALREADY_EXISTS", "FAILED_PRECONDITION"],
      );

      await direct.expectAfter(
        "ControllerUnpublishVolume",
        ({ controller }) => controller.controllerUnpublishVolume({ volumeId, nodeId: "east" }),
        ["disk ledger"],
      );
    },
  );

  hiddenCase(
    lab,
    "stage",
    {
      en: "Another disk is staged at another path, and unstaged",
      zh: "另一块磁盘能暂存到其他路径，也能取消暂存",
    },
    async (t, same) => {
      const direct = await busyDriver(t);
      const volumeId = await direct.disk("ledger", "n2");
      const request = {
        volumeId,
        stagingTargetPath: "/mnt/ledger",
        volumeCapability: capabilityOf("SINGLE_NODE_WRITER", "btrfs"),
      };
      await direct.expectAfter(
        "NodeStageVolume",
        ({ node }) => node("n2").nodeStageVolume(request),
        ["disk ledger on n2", "mount n2:/mnt/ledger"],
      );
      const { n2 } = direct.nodes;
      same(await n2.getDiskFormat((await n2.findDevice(volumeId)) ?? ""), "btrfs");
      await direct.repeat("NodeUnstageVolume", ({ node }) => node("n2").nodeUnstageVolume(request));
      same(await n2.list(), []);
    },
  );

  hiddenCase(
    lab,
    "order",
    {
      en: "reconcileVolume follows the pods of another claim",
      zh: "reconcileVolume 能跟随另一个 PVC 的 Pod 变化",
    },
    async (t) => {
      const direct = new DirectDriver(t);
      const cart = { pod: "cart", node: "n2" };
      const mail = { pod: "mail", node: "n2" };
      const wiki = { pod: "wiki", node: "n1" };
      for (const users of [[cart, mail], [mail], [wiki], undefined]) {
        await direct.expectAfter(
          callOf(users, "ledger"),
          () => direct.reconcile("ledger", users),
          stateOf(users, "ledger"),
        );
      }
    },
  );
}
