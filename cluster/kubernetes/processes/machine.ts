import type {
  CSIController,
  Clock,
  ImageService,
  Random,
  Registry,
  ResourceList,
  RuntimeService,
} from "@reconcile/api";
import { Netfilter } from "@/labs/kube-proxy/solution/netfilter";
import { SimulatedNode } from "@/labs/world/network/node";
import { idMaker } from "@/labs/world/runtime/node-parts";
import { noOldBehaviors, type OldBehaviors } from "@/cluster/basics/old-behaviors";
import type { ImageUsage } from "@/lib/contract/mission";
import type { ContainerFilter } from "../node/endless-containers";
import { Kernel } from "../node/kernel/kernel";
import { amountsOf } from "../node/kubelet/cgroup-settings";
import type { Eviction } from "../node/kubelet/memory-pressure";
import type { VolumeFiles } from "../node/kubelet/pod-volumes";
import type { PodConnector } from "../node/pod-connector";
import { ShellRuntime } from "../node/shell-runtime";
import { routerAddress, type Cloud } from "../network/cloud";
import type { NodeParts, StorageParts } from "./parts";
import { withStagingFolder } from "@/labs/world/storage/staging-folder";
import { StorageNode } from "@/labs/world/storage/storage-node";
import { addressesOf } from "../node/addresses";
import { CNIPodNetwork } from "../network/pod-network";
import { targetPathOf } from "../storage/volumes";

export interface MachineOptions {
  readonly name: string;
  /** From 1; no two machines have the same. */
  readonly number: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly registry: Registry;
  readonly cloud: Cloud;
  readonly connector: PodConnector;
  readonly capacity: ResourceList | undefined;
  readonly usage: readonly ImageUsage[];
  readonly hasRealPorts?: boolean;
  /** Whether `Pulled` events say that an image is made up. */
  readonly hasPullNotices?: boolean;
  readonly mountsThroughDriver?: boolean;
  readonly isProvided?: ContainerFilter;
  readonly oldBehaviors?: OldBehaviors;
  /** The disks and mounts from before a reboot. */
  readonly storage?: StorageNode;
}

/**
 * A machine of the cluster: what outlives a crash of the kubelet on it, because it is the kernel's or another program's. The container runtime is put together here as
 * containerd is: images and pods above, CNI plugins beside, a low-level runtime below.
 */
export class Machine {
  readonly name: string;
  readonly number: number;
  readonly address: string;
  /** The range that the cloud routes to this machine: its pods' addresses. */
  readonly podCIDR: string;
  readonly network: SimulatedNode;
  /** What the kernel does with packets to Services. */
  readonly netfilter: Netfilter;
  readonly storage: StorageNode;
  readonly images: ImageService;
  readonly runtime: RuntimeService;
  readonly capacity: ResourceList | undefined;
  readonly kernel: Kernel;
  /** The memory and CPU that the programs of images use. */
  readonly usage: readonly ImageUsage[];
  readonly hasRealPorts: boolean;
  readonly hasPullNotices: boolean;
  readonly isProvided: ContainerFilter;
  readonly oldBehaviors: OldBehaviors;
  /** The reasons for the kubelet's evictions, by the pod's uid. */
  readonly evictions = new Map<string, Eviction>();
  /** The low-level runtime. */
  readonly shells: ShellRuntime;
  readonly volumeFiles: VolumeFiles;
  readonly connector: PodConnector;
  readonly clock: Clock;
  readonly random: Random;
  /** The driver for volumes, as far as it runs on each node. */
  readonly csi: ReturnType<StorageParts["csiNode"]>;
  /** The rest of the driver. It is set only with `mountsThroughDriver`. */
  readonly csiController: CSIController | undefined;

  constructor(
    {
      name,
      number,
      clock,
      random,
      registry,
      cloud,
      connector,
      capacity,
      usage,
      hasRealPorts = false,
      hasPullNotices = false,
      mountsThroughDriver = false,
      isProvided = () => false,
      oldBehaviors = noOldBehaviors,
      storage,
    }: MachineOptions,
    parts: NodeParts & StorageParts,
  ) {
    const { address, podCIDR } = addressesOf(number);
    this.name = name;
    this.number = number;
    this.address = address;
    this.podCIDR = podCIDR;

    this.network = new SimulatedNode(name, number, [`${this.address}/16`]);
    this.network.addRoute("0.0.0.0/0", routerAddress);
    this.netfilter = new Netfilter(parts.balancer(clock, random));

    this.storage = storage ?? new StorageNode(cloud.disks, name);
    this.csi = withStagingFolder(parts.csiNode(this.storage, name), this.storage);
    this.csiController = mountsThroughDriver ? parts.csiController(cloud.disks) : undefined;

    this.clock = clock;
    this.random = random;
    this.connector = connector;
    this.capacity = capacity;
    this.usage = usage;
    this.hasRealPorts = hasRealPorts;
    this.hasPullNotices = hasPullNotices;
    this.isProvided = isProvided;
    this.oldBehaviors = oldBehaviors;

    this.kernel = new Kernel(clock, amountsOf(capacity, Infinity));
    this.shells = new ShellRuntime(clock, this.kernel);
    this.volumeFiles = {
      pods: new Map(),
      host: cloud.machineFiles(name),
      remote: (volume, pod) =>
        mountsThroughDriver && volume.spec?.csi
          ? this.storage.resolve(targetPathOf(volume, pod))
          : { files: cloud.volumeFiles(volume), path: "" },
    };

    const images = parts.images(registry);
    this.images = images;
    this.runtime = parts.containerRuntime({
      clock,
      newId: idMaker(number),
      images,
      network: new CNIPodNetwork(this.network, this.podCIDR, parts),
      handlers: { "": this.shells },
    });
  }
}
