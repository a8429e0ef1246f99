import { expect, it } from "vitest";
import { readEnvironment } from "@/lib/config/environment";
import { backupsWouldVanish } from "./backup-place";

const pod = "/var/lib/kubelet/pods/5d1c/volumes";
const mountinfo = `700 600 0:90 / / ro,relatime master:1 - overlay overlay rw,lowerdir=/a
701 700 8:1 /var/lib/containerd/io.containerd.grpc.v1.cri/containers/9f3a/volumes/77be /pod-data rw,relatime - ext4 /dev/sda1 rw
702 700 8:1 ${pod}/kubernetes.io~empty-dir/tmp /pod-tmp rw,relatime - ext4 /dev/sda1 rw
703 700 0:91 / /pod-memory rw,relatime - tmpfs tmpfs rw
704 700 0:92 / /pod\\040claim rw,relatime - nfs4 10.0.0.2:/export rw
705 702 8:16 / /pod-tmp/claim rw,relatime - ext4 /dev/sdb rw
`;
const site = {
  KUBERNETES_SERVICE_HOST: "10.96.0.1",
  DATA_DIR: "/pod-data",
  DATABASE_URL: "postgresql://db/reconcile",
};

it.each([
  ["the image's volume", {}, true],
  ["the image's volume, by name", { BACKUP_DIR: "/pod-data/backups" }, true],
  ["an emptyDir", { BACKUP_DIR: "/pod-tmp/claims" }, true],
  ["memory", { BACKUP_DIR: "/pod-memory" }, true],
  ["a folder without a volume", { BACKUP_DIR: "/pod-backups" }, true],
  [
    "an emptyDir, with SQLite on a claim",
    { DATABASE_URL: "file:/pod claim/a.db", BACKUP_DIR: "/pod-tmp" },
    true,
  ],
  ["a claim", { BACKUP_DIR: "/pod claim" }, false],
  ["a claim inside an emptyDir", { BACKUP_DIR: "/pod-tmp/claim/site" }, false],
  ["a data folder on a claim", { DATA_DIR: "/pod claim" }, false],
  ["the volume that SQLite is on", { DATABASE_URL: "" }, false],
  ["any folder outside Kubernetes", { KUBERNETES_SERVICE_HOST: "" }, false],
])("knows whether backups in %s vanish with the pod", (_place, settings, vanish) => {
  expect(backupsWouldVanish(readEnvironment({ ...site, ...settings }), mountinfo)).toBe(vanish);
});
