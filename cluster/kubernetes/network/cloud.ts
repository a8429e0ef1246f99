import type { Clock, PersistentVolume } from "@reconcile/api";
import { SimulatedNode } from "@/labs/world/network/node";
import { GatewayProxies } from "./gateway-proxies";
import type { Files } from "@/cluster/shell/file-system";
import { DiskCloud } from "@/labs/world/storage/disk-cloud";

/** Where a machine's addresses are from: its own, and those of its pods. */
export const machineCIDR = "192.168.0.0/16";
export const clusterCIDR = "10.128.0.0/9";
export const routerAddress = "192.168.255.254";

/** The process in which the cloud answers, and its service. */
export const cloudProcess = "cloud";
export const cloudService = "cloud.v1.Disks";

/** Where the cluster's machines are: it has disks for them, and the router between them. */
export class Cloud {
  readonly disks: DiskCloud;
  readonly gateways = new GatewayProxies();
  readonly router = new SimulatedNode("router", 0, [`${routerAddress}/16`]);
  readonly #machineFiles = new Map<string, Files>();
  readonly #volumeFiles = new Map<string | undefined, Files>();

  constructor(clock: Clock) {
    this.disks = new DiskCloud(clock);
  }

  /** The files on a machine's own disk, which ssh and hostPath volumes reach. They survive a reboot. */
  machineFiles(machine: string): Files {
    const files = this.#machineFiles.get(machine) ?? new Map([["/root/", ""]]).set("/tmp/", "");
    this.#machineFiles.set(machine, files);
    return files;
  }

  /** The files of a volume that is on no node's own disk. Two volumes that name the same storage share them. */
  volumeFiles({ metadata, spec: { csi, nfs } = {} }: PersistentVolume): Files {
    const key = nfs
      ? `${nfs.server}:${nfs.path}`
      : csi
        ? `${csi.driver}^${csi.volumeHandle}`
        : metadata?.name;
    const files = this.#volumeFiles.get(key) ?? new Map<string, string>();
    this.#volumeFiles.set(key, files);
    return files;
  }
}
