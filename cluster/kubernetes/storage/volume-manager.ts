import {
  type CSINodeService,
  RpcError,
  isNotFound,
  type Clock,
  type Disk,
  type Log,
  type PersistentVolume,
  type Pod,
  type RuntimeService,
} from "@reconcile/api";
import { podUidLabel } from "@/labs/kubelet/solution/pod_config";
import { wrapped } from "@/labs/world/wrapped";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { changeNodeStatus } from "@/cluster/basics/client/node-status";
import type { NodeServer } from "@/labs/csi/solution/node";
import type { VolumeUser } from "@/labs/csi/solution/volume_calls";
import type { VolumeReconciler } from "./volume-reconciler";
import { attachedName, claimsOf, isBound, isTerminated, volumeCalls } from "./volumes";

/** So long a pod's start waits for a volume to be attached, and so often is looked, in ms. Later, the kubelet tries the whole pod again. */
const attachTimeout = 2_000;
const attachPeriod = 250;

/** How often it is looked for volumes that nobody needs any more, in ms. */
const cleanupPeriod = 1_000;

/** What the kubelet writes down before it mounts a volume for a pod, so that it finds it after a crash. */
interface MountRecord {
  readonly pod: string;
  /** The claim's uid. */
  readonly claim: string;
  readonly handle: string;
  /** As in the node's status. */
  readonly name: string;
}

export interface VolumeManagerOptions {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Pick<Log, "warn">;
  readonly client: ClusterClient;
  readonly nodeName: string;
  readonly runtime: RuntimeService;
  readonly driver: CSINodeService & Pick<NodeServer, "nodeGetInfo">;
  /** If it is set, it decides which calls the driver gets. */
  readonly reconcile?: VolumeReconciler | undefined;
  /** The pod of that uid, as the API server has it. */
  readonly podOf: (uid: string) => Pod | undefined;
  /** Hears which volume is behind each claim of a pod that is starting. */
  readonly onMount: (pod: Pod, claimName: string, volume: PersistentVolume) => void;
}

/** Mounts the volumes of the node's pods before they start, and takes them away when they have ended: pkg/kubelet/volumemanager, for volumes of CSI drivers. */
export class VolumeManager {
  readonly #options: VolumeManagerOptions;
  /** Pods whose sandbox is being made. */
  readonly #starting = new Set<string>();
  /** The name of the volume that is being unmounted. */
  #unmounting: string | undefined;

  constructor(options: VolumeManagerOptions) {
    this.#options = options;
  }

  /** The runtime as the kubelet gets it: a pod has its volumes before it has a sandbox (upstream's SyncPod waits for them at the same place). */
  get runtime(): RuntimeService {
    return wrapped(this.#options.runtime, async (call, args, run) => {
      if (call !== "runPodSandbox") return run();
      const { uid } = (args as Parameters<RuntimeService["runPodSandbox"]>)[0].metadata;
      this.#starting.add(uid);
      try {
        await this.#mountAll(uid);
        return await run();
      } finally {
        this.#starting.delete(uid);
      }
    });
  }

  /** Unmounts what is left of pods that have ended, for ever. */
  async run(): Promise<never> {
    const { clock, log } = this.#options;
    for (;;) {
      await clock.sleep(cleanupPeriod);
      for (const record of this.#records()) {
        try {
          if (!(await this.#isOver(record.pod))) continue;
          this.#unmounting = record.name;
          await this.#unmount(record);
        } catch (error) {
          log.warn(`${record.name}: ${(error as Error).message}`);
        } finally {
          this.#unmounting = undefined;
        }
      }
    }
  }

  async #mountAll(uid: string): Promise<void> {
    const pod = this.#options.podOf(uid);
    if (!pod) return;
    for (const key of claimsOf(pod)) {
      const [namespace = "", name = ""] = key.split("/");
      const volume = await this.#volumeOf(namespace, name);
      await this.#mount(uid, volume);
      this.#options.onMount(pod, name, volume);
    }
  }

  async #volumeOf(namespace: string, claimName: string): Promise<PersistentVolume> {
    const { client } = this.#options;
    try {
      const claim = await client.claims(namespace).get(claimName);
      const volume = await client.volumes().get(claim.spec?.volumeName ?? "");
      if (isBound(volume, claim)) return volume;
    } catch (error) {
      if (!isNotFound(error)) throw unavailable((error as Error).message);
    }
    throw unavailable(`persistentvolumeclaim "${claimName}" is not bound`);
  }

  async #mount(pod: string, volume: PersistentVolume): Promise<void> {
    // A path on the host or an NFS share needs no driver.
    if (volume.spec?.csi === undefined) return;
    const record: MountRecord = {
      pod,
      claim: volume.spec.claimRef?.uid ?? "",
      handle: volume.spec.csi.volumeHandle,
      name: attachedName(volume),
    };
    // One operation per volume, as upstream: a slow unmount would otherwise delete the new mount's record.
    if (this.#unmounting === record.name) throw unavailable(`${record.name} is being unmounted`);
    const { disk, nodeName, reconcile } = this.#options;
    disk.write(keyOf(record), record as never);
    disk.sync();
    await this.#waitUntilAttached(record.name);
    if (reconcile) return reconcile(record.claim, this.#usersOf(record.name));
    const calls = volumeCalls({ node: () => this.#options.driver }, record.claim);
    await calls.stage(record.handle, nodeName);
    await calls.publish(record.handle, { pod, node: nodeName });
  }

  /** From the moment in which the node's status says that the volume is in use, nobody detaches it; so only what it says then counts. */
  async #waitUntilAttached(name: string): Promise<void> {
    const { clock, client, nodeName } = this.#options;
    const deadline = clock.now() + attachTimeout;
    for (;;) {
      try {
        const { status } = await changeNodeStatus(client, nodeName, ({ volumesInUse = [] }) =>
          volumesInUse.includes(name) ? undefined : { volumesInUse: [...volumesInUse, name] },
        );
        if (status?.volumesAttached?.some((attached) => attached.name === name)) return;
      } catch (error) {
        throw unavailable((error as Error).message);
      }
      if (clock.now() >= deadline) throw unavailable(`${name} is not attached yet`);
      await clock.sleep(attachPeriod);
    }
  }

  /** Nothing of the pod runs here, and nothing of it will. */
  async #isOver(uid: string): Promise<boolean> {
    const pod = this.#options.podOf(uid);
    if (pod !== undefined && pod.metadata?.deletionTimestamp === undefined && !isTerminated(pod))
      return false;
    const labelSelector = { [podUidLabel]: uid };
    const sandboxes = await this.#options.runtime.listPodSandbox({
      state: "SANDBOX_READY",
      labelSelector,
    });
    return sandboxes.length === 0 && !this.#starting.has(uid);
  }

  async #unmount(record: MountRecord): Promise<void> {
    const { disk, client, nodeName, reconcile } = this.#options;
    const { pod, claim, handle, name } = record;
    const calls = volumeCalls({ node: () => this.#options.driver }, claim);
    const listOthers = () => this.#usersOf(name).filter((user) => user.pod !== pod);
    const isShared = () => listOthers().length > 0;
    if (reconcile) await reconcile(claim, listOthers());
    else await calls.unpublish(handle, { pod, node: nodeName });
    if (!isShared()) {
      if (!reconcile) await calls.unstage(handle, nodeName);
      await changeNodeStatus(client, nodeName, ({ volumesInUse = [] }) =>
        volumesInUse.includes(name) && !isShared()
          ? { volumesInUse: volumesInUse.filter((one) => one !== name) }
          : undefined,
      );
    }
    disk.delete(keyOf(record));
    disk.sync();
  }

  /** Returns the pods that have a record for this volume. */
  #usersOf(name: string): VolumeUser[] {
    const records = this.#records().filter((record) => record.name === name);
    return records.map(({ pod }) => ({ pod, node: this.#options.nodeName }));
  }

  #records(): MountRecord[] {
    const { disk } = this.#options;
    return disk
      .keys()
      .filter((key) => key.startsWith(prefix))
      .map((key) => disk.read(key) as unknown as MountRecord);
  }
}

const prefix = "volumes/";

function keyOf({ pod, name }: MountRecord): string {
  return `${prefix}${pod}/${name}`;
}

/** The kubelet tries the pod again when a service of its node is not available. */
function unavailable(message: string): RpcError {
  return new RpcError("UNAVAILABLE", message);
}
