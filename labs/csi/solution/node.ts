import {
  RpcError,
  type CSINodeService,
  type Mounter,
  type NodePublishVolumeRequest,
  type NodeStageVolumeRequest,
  type NodeUnpublishVolumeRequest,
  type NodeUnstageVolumeRequest,
} from "@reconcile/api";
import { requireFields } from "./messages";
import { nodePublishVolume, nodeUnpublishVolume } from "./publishing";
import { nodeStageVolume, nodeUnstageVolume } from "./staging";

const capabilities = [
  "STAGE_UNSTAGE_VOLUME",
  "GET_VOLUME_STATS",
  "EXPAND_VOLUME",
  "SINGLE_NODE_MULTI_WRITER",
];

/**
 * The driver's node service, which uses your functions from stages 4 and 5. It runs on every node
 * and keeps no state in memory. Given.
 */
export class NodeServer implements CSINodeService {
  readonly #mounter: Mounter;
  readonly #nodeId: string;
  readonly #maxVolumesPerNode: number;

  constructor(mounter: Mounter, nodeId: string, maxVolumesPerNode = 24) {
    this.#mounter = mounter;
    this.#nodeId = nodeId;
    this.#maxVolumesPerNode = maxVolumesPerNode;
  }

  nodeStageVolume(request: NodeStageVolumeRequest): Promise<void> {
    return nodeStageVolume(this.#mounter, request);
  }

  nodeUnstageVolume(request: NodeUnstageVolumeRequest): Promise<void> {
    return nodeUnstageVolume(this.#mounter, request);
  }

  nodePublishVolume(request: NodePublishVolumeRequest): Promise<void> {
    return nodePublishVolume(this.#mounter, request);
  }

  nodeUnpublishVolume(request: NodeUnpublishVolumeRequest): Promise<void> {
    return nodeUnpublishVolume(this.#mounter, request);
  }

  async nodeGetCapabilities() {
    return { capabilities: capabilities.map((type) => ({ rpc: { type } })) };
  }

  async nodeGetInfo() {
    return { nodeId: this.#nodeId, maxVolumesPerNode: this.#maxVolumesPerNode };
  }

  async nodeGetVolumeStats(request: { readonly volumeId: string; readonly volumePath: string }) {
    await this.#mountedDevice(request);
    const { totalBytes, usedBytes } = await this.#mounter.usage(request.volumePath);
    const available = totalBytes - usedBytes;
    return { usage: [{ unit: "BYTES", total: totalBytes, used: usedBytes, available }] };
  }

  /** Grows the file system after ControllerExpandVolume has enlarged the disk. */
  async nodeExpandVolume(request: { readonly volumeId: string; readonly volumePath: string }) {
    await this.#mounter.resize(await this.#mountedDevice(request));
    return { capacityBytes: (await this.#mounter.usage(request.volumePath)).totalBytes };
  }

  /** Returns the volume's device. Throws if the volume is not mounted at this path. */
  async #mountedDevice(request: { readonly volumeId: string; readonly volumePath: string }) {
    const { volumeId, volumePath } = requireFields(request, "volumeId", "volumePath");
    const device = await this.#mounter.findDevice(volumeId);
    const mounts = await this.#mounter.list();
    const isOfVolume = (source: string): boolean =>
      source === device ||
      mounts.some((mount) => mount.path === source && isOfVolume(mount.device));
    if (
      device === undefined ||
      !mounts.some(({ path }) => path === volumePath) ||
      !isOfVolume(volumePath)
    )
      throw new RpcError("NOT_FOUND", `${volumeId} is not at ${volumePath}`);
    return device;
  }
}
