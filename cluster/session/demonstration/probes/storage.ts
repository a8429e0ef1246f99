import type { Mounter } from "@reconcile/api";
import type * as Attach from "@/labs/csi/solution/attach";
import type * as Publishing from "@/labs/csi/solution/publishing";
import type * as Staging from "@/labs/csi/solution/staging";
import type * as Volumes from "@/labs/csi/solution/volumes";
import { at } from "@/cluster/basics/printers/columns";
import { listStored, pods } from "../objects";
import { code, type Probes } from "../probe";
import { createForwarder, watchCalls, watchResults } from "../watch";

const claims = listStored(
  "PersistentVolumeClaim",
  "persistentvolumeclaims/default",
  at("Status", ".status.phase"),
  at("Capacity", ".status.capacity.storage"),
);

/** Gives one call its own mounter, which can be watched, and returns that. */
function forwardMounter(args: [mounter: Mounter, request: unknown]): Mounter {
  args[0] = createForwarder(args[0]);
  return args[0];
}

export const storage: Probes = {
  "csi/volumes.ts": {
    objects: [claims, pods],
    attach(file: typeof Volumes, { report }) {
      const provided = new Set<string>();
      watchResults(file, "createVolume", ({ volume }) => {
        const disk = code(volume.volumeId);
        const size = volume.capacityBytes / 2 ** 30;
        const first = {
          en: `Provided the disk ${disk}, with ${size} GiB.`,
          zh: `提供了 ${size} GiB 的磁盘 ${disk}。`,
        };
        const repeated = {
          en: `Returned ${disk} again for a repeated call.`,
          zh: `这是一次重复调用，再次返回了 ${disk}。`,
        };
        report({ call: "createVolume", ...(provided.has(disk) ? repeated : first) });
        provided.add(disk);
      });
      watchResults(file, "deleteVolume", (_, [, { volumeId }]) =>
        report({
          call: "deleteVolume",
          en: `Reported the disk ${code(volumeId)} as deleted.`,
          zh: `报告磁盘 ${code(volumeId)} 已删除。`,
        }),
      );
    },
  },
  "csi/attach.ts": {
    objects: [claims, pods],
    attach(file: typeof Attach, { report }) {
      watchCalls(file, "controllerPublishVolume", (args) => {
        args[0] = createForwarder(args[0]);
        watchResults(args[0], "attachDisk", (_, [id, node]) =>
          report({
            call: "controllerPublishVolume",
            en: `Attached ${code(id)} to ${code(node)}.`,
            zh: `把 ${code(id)} 挂接到了 ${code(node)}。`,
          }),
        );
      });
      watchCalls(file, "controllerUnpublishVolume", (args) => {
        args[0] = createForwarder(args[0]);
        watchResults(args[0], "detachDisk", (_, [id, node]) =>
          report({
            call: "controllerUnpublishVolume",
            en: `Detached ${code(id)} from ${code(node)}.`,
            zh: `把 ${code(id)} 从 ${code(node)} 分离。`,
          }),
        );
      });
    },
  },
  "csi/staging.ts": {
    objects: [claims, pods],
    attach(file: typeof Staging, { report, process }) {
      watchCalls(file, "nodeStageVolume", (args) => {
        const node = code(process());
        const volume = code(args[1].volumeId);
        const mounter = forwardMounter(args);
        watchResults(mounter, "format", (_, [, fsType]) =>
          report({
            call: "nodeStageVolume",
            en: `On ${node}, formatted ${volume} with ${code(fsType)}.`,
            zh: `在 ${node} 上把 ${volume} 格式化为 ${code(fsType)}。`,
          }),
        );
        watchResults(mounter, "mount", () =>
          report({
            call: "nodeStageVolume",
            en: `On ${node}, mounted ${volume} at its staging path.`,
            zh: `在 ${node} 上把 ${volume} 挂载到了暂存路径。`,
          }),
        );
      });
      watchCalls(file, "nodeUnstageVolume", (args) => {
        const node = code(process());
        const volume = code(args[1].volumeId);
        watchResults(forwardMounter(args), "unmount", () =>
          report({
            call: "nodeUnstageVolume",
            en: `On ${node}, unmounted ${volume} from its staging path.`,
            zh: `在 ${node} 上从暂存路径卸载了 ${volume}。`,
          }),
        );
      });
    },
  },
  "csi/publishing.ts": {
    objects: [claims, pods],
    attach(file: typeof Publishing, { report, process }) {
      watchCalls(file, "nodePublishVolume", (args) => {
        const node = code(process());
        const volume = code(args[1].volumeId);
        watchResults(forwardMounter(args), "mount", () =>
          report({
            call: "nodePublishVolume",
            en: `On ${node}, mounted ${volume} in the pod's directory.`,
            zh: `在 ${node} 上把 ${volume} 挂载到了 Pod 的目录。`,
          }),
        );
      });
      watchCalls(file, "nodeUnpublishVolume", (args) => {
        const node = code(process());
        const volume = code(args[1].volumeId);
        const mounter = forwardMounter(args);
        watchResults(mounter, "unmount", () =>
          report({
            call: "nodeUnpublishVolume",
            en: `On ${node}, unmounted ${volume} from the pod's directory.`,
            zh: `在 ${node} 上从 Pod 的目录卸载了 ${volume}。`,
          }),
        );
        watchResults(mounter, "removeDir", () =>
          report({
            call: "nodeUnpublishVolume",
            en: `On ${node}, removed the pod's directory for ${volume}.`,
            zh: `在 ${node} 上删除了 Pod 用来挂载 ${volume} 的目录。`,
          }),
        );
      });
    },
  },
};
