import {
  RpcError,
  type CSIController,
  type CSIVolume,
  type CapacityRange,
  type CloudDisk,
  type CloudDisks,
  type ControllerPublishVolumeRequest,
  type ControllerUnpublishVolumeRequest,
  type CreateVolumeRequest,
  type CreateVolumeResponse,
  type DeleteVolumeRequest,
  type VolumeCapability,
} from "@reconcile/api";
import { controllerPublishVolume, controllerUnpublishVolume } from "./attach";
import { diskSize, performanceOf, requireFields, supports, toVolume } from "./messages";
import { createSnapshot, deleteSnapshot, listSnapshots, type CSISnapshot } from "./snapshots";
import { createVolume, deleteVolume } from "./volumes";

const capabilities = [
  "CREATE_DELETE_VOLUME",
  "PUBLISH_UNPUBLISH_VOLUME",
  "PUBLISH_READONLY",
  "LIST_VOLUMES",
  "LIST_VOLUMES_PUBLISHED_NODES",
  "GET_VOLUME",
  "GET_CAPACITY",
  "CREATE_DELETE_SNAPSHOT",
  "LIST_SNAPSHOTS",
  "GET_SNAPSHOT",
  "CLONE_VOLUME",
  "EXPAND_VOLUME",
  "MODIFY_VOLUME",
  "SINGLE_NODE_MULTI_WRITER",
];

/** The pagination fields of a list request. */
interface Page {
  readonly maxEntries?: number;
  /** The `nextToken` from the previous page. */
  readonly startingToken?: string;
}

/**
 * The driver's controller service. It uses your functions from stages 1 to 3, and implements the
 * remaining calls of a complete driver. It keeps no state in memory, so it can crash at any time.
 * Given.
 */
export class ControllerServer implements CSIController {
  readonly #cloud: CloudDisks;

  constructor(cloud: CloudDisks) {
    this.#cloud = cloud;
  }

  createVolume(request: CreateVolumeRequest): Promise<CreateVolumeResponse> {
    return createVolume(this.#cloud, request);
  }

  deleteVolume(request: DeleteVolumeRequest): Promise<void> {
    return deleteVolume(this.#cloud, request);
  }

  controllerPublishVolume(request: ControllerPublishVolumeRequest): Promise<void> {
    return controllerPublishVolume(this.#cloud, request);
  }

  controllerUnpublishVolume(request: ControllerUnpublishVolumeRequest): Promise<void> {
    return controllerUnpublishVolume(this.#cloud, request);
  }

  async controllerGetCapabilities() {
    return { capabilities: capabilities.map((type) => ({ rpc: { type } })) };
  }

  async validateVolumeCapabilities(request: {
    readonly volumeId: string;
    readonly volumeCapabilities: readonly VolumeCapability[];
  }) {
    const { volumeId, volumeCapabilities } = requireFields(
      request,
      "volumeId",
      "volumeCapabilities",
    );
    const { tags } = await this.#disk(volumeId);
    return supports(tags, volumeCapabilities)
      ? { confirmed: { volumeCapabilities } }
      : { message: `${volumeId} was not created for this` };
  }

  async listVolumes(page: Page = {}) {
    return pageOf(
      (await this.#cloud.listDisks()).map(withNodes),
      ({ volume }) => volume.volumeId,
      page,
    );
  }

  async controllerGetVolume(request: { readonly volumeId: string }) {
    const { volumeId } = requireFields(request, "volumeId");
    return withNodes(await this.#disk(volumeId));
  }

  async getCapacity() {
    return { availableCapacity: await this.#cloud.freeBytes() };
  }

  async controllerExpandVolume(request: {
    readonly volumeId: string;
    readonly capacityRange?: CapacityRange;
  }) {
    const { volumeId, capacityRange } = requireFields(request, "volumeId", "capacityRange");
    const disk = await this.#disk(volumeId);
    const size = diskSize(capacityRange);
    if (size === undefined) throw new RpcError("OUT_OF_RANGE", "no disk has such a size");
    await this.#cloud.resizeDisk(volumeId, size);
    return { capacityBytes: Math.max(size, disk.sizeBytes), nodeExpansionRequired: true };
  }

  async controllerModifyVolume(request: {
    readonly volumeId: string;
    readonly mutableParameters?: Readonly<Record<string, string>>;
  }) {
    const { volumeId, mutableParameters } = requireFields(request, "volumeId", "mutableParameters");
    await this.#disk(volumeId);
    await this.#cloud.setPerformance(volumeId, performanceOf(mutableParameters));
    return {};
  }

  createSnapshot(request: { readonly name: string; readonly sourceVolumeId: string }) {
    return createSnapshot(this.#cloud, request);
  }

  deleteSnapshot(request: { readonly snapshotId: string }) {
    return deleteSnapshot(this.#cloud, request);
  }

  async getSnapshot(request: { readonly snapshotId: string }) {
    const { snapshotId } = requireFields(request, "snapshotId");
    const [entry] = (await this.listSnapshots({ snapshotId })).entries;
    if (entry === undefined) throw new RpcError("NOT_FOUND", `no snapshot ${snapshotId}`);
    return entry;
  }

  async listSnapshots(
    request: Page & { readonly snapshotId?: string; readonly sourceVolumeId?: string } = {},
  ) {
    const { snapshotId, sourceVolumeId } = request;
    const matching = (await listSnapshots(this.#cloud)).filter(
      (snapshot) =>
        (snapshotId || snapshot.snapshotId) === snapshot.snapshotId &&
        (sourceVolumeId || snapshot.sourceVolumeId) === snapshot.sourceVolumeId,
    );
    const entries = matching.map((snapshot: CSISnapshot) => ({ snapshot }));
    return pageOf(entries, ({ snapshot }) => snapshot.snapshotId, request);
  }

  async #disk(id: string): Promise<CloudDisk> {
    const disk = await this.#cloud.getDisk(id);
    if (disk === undefined) throw new RpcError("NOT_FOUND", `no volume ${id}`);
    return disk;
  }
}

function withNodes(disk: CloudDisk): {
  readonly volume: CSIVolume;
  readonly status: { readonly publishedNodeIds: readonly string[] };
} {
  const publishedNodeIds = disk.attachments.map(({ node }) => node);
  return { volume: toVolume(disk), status: { publishedNodeIds } };
}

/**
 * The token is the id of the page's last entry, so adding or removing entries between requests does
 * not shift the next page.
 */
function pageOf<T>(
  all: readonly T[],
  idOf: (entry: T) => string,
  { maxEntries, startingToken }: Page,
) {
  if (startingToken && !/^[a-z]+-\d+$/.test(startingToken))
    throw new RpcError("ABORTED", "startingToken comes from no list");
  const number = (id: string) => Number(id.split("-")[1]);
  const left = startingToken
    ? all.filter((entry) => number(idOf(entry)) > number(startingToken))
    : all;
  const entries = maxEntries ? left.slice(0, maxEntries) : left;
  const last = entries.at(-1);
  const nextToken = last !== undefined && entries.length < left.length ? idOf(last) : "";
  return { entries, nextToken };
}
