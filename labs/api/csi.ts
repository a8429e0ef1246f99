// The container storage interface (container-storage-interface/spec, version 1.12): the calls by which Kubernetes uses a storage system. Messages and
// fields have the specification's names in TypeScript's spelling. As in protobuf, a text that was not set is "", and a list that was not set is empty.

/** Who may use a volume at the same time. */
export type VolumeAccessMode =
  | "SINGLE_NODE_WRITER"
  | "SINGLE_NODE_READER_ONLY"
  | "MULTI_NODE_READER_ONLY"
  | "MULTI_NODE_SINGLE_WRITER"
  | "MULTI_NODE_MULTI_WRITER"
  | "SINGLE_NODE_SINGLE_WRITER"
  | "SINGLE_NODE_MULTI_WRITER";

/** How a volume is to be used: by whom, and as a file system (`mount`) or as a bare device (`block`). */
export interface VolumeCapability {
  readonly accessMode: { readonly mode: VolumeAccessMode };
  readonly mount?: { readonly fsType?: string; readonly mountFlags?: readonly string[] };
  readonly block?: Readonly<Record<string, never>>;
}

/**
 * A size in bytes, between `requiredBytes` and `limitBytes`. A bound that is absent or 0 is
 * ignored.
 */
export interface CapacityRange {
  readonly requiredBytes?: number;
  readonly limitBytes?: number;
}

/** The source of a new volume's initial data. */
export interface VolumeContentSource {
  readonly snapshot?: { readonly snapshotId: string };
  readonly volume?: { readonly volumeId: string };
}

/** A volume as the driver describes it (the specification's `Volume`). */
export interface CSIVolume {
  readonly volumeId: string;
  readonly capacityBytes: number;
  readonly contentSource?: VolumeContentSource;
}

export interface CreateVolumeRequest {
  /** Chosen by Kubernetes, and the same in each retry. The driver responds with its own id. */
  readonly name: string;
  readonly capacityRange?: CapacityRange;
  readonly volumeCapabilities: readonly VolumeCapability[];
  readonly volumeContentSource?: VolumeContentSource;
  readonly parameters?: Readonly<Record<string, string>>;
  readonly mutableParameters?: Readonly<Record<string, string>>;
}

export interface CreateVolumeResponse {
  readonly volume: CSIVolume;
}

export interface DeleteVolumeRequest {
  readonly volumeId: string;
}

export interface ControllerPublishVolumeRequest {
  readonly volumeId: string;
  readonly nodeId: string;
  readonly volumeCapability?: VolumeCapability;
  readonly readonly: boolean;
}

export interface ControllerUnpublishVolumeRequest {
  readonly volumeId: string;
  /** "" means every node. */
  readonly nodeId: string;
}

export interface NodeStageVolumeRequest {
  readonly volumeId: string;
  /** An existing directory on the node, one per volume. */
  readonly stagingTargetPath: string;
  readonly volumeCapability?: VolumeCapability;
}

export interface NodeUnstageVolumeRequest {
  readonly volumeId: string;
  readonly stagingTargetPath: string;
}

export interface NodePublishVolumeRequest {
  readonly volumeId: string;
  readonly stagingTargetPath: string;
  /** Where the pod expects the volume; one for each pod. The driver creates it. */
  readonly targetPath: string;
  readonly volumeCapability?: VolumeCapability;
  readonly readonly: boolean;
}

export interface NodeUnpublishVolumeRequest {
  readonly volumeId: string;
  readonly targetPath: string;
}

/** The part of a CSI driver that runs once in the cluster and talks to the storage system. */
export interface CSIController {
  createVolume(request: CreateVolumeRequest): Promise<CreateVolumeResponse>;
  deleteVolume(request: DeleteVolumeRequest): Promise<void>;
  /** Attaches the volume to a node. */
  controllerPublishVolume(request: ControllerPublishVolumeRequest): Promise<void>;
  /** Detaches it. */
  controllerUnpublishVolume(request: ControllerUnpublishVolumeRequest): Promise<void>;
}

/** The part of a CSI driver that runs on every node and mounts what is attached there. */
export interface CSINodeService {
  /** Prepares the volume on the node, once for all pods. */
  nodeStageVolume(request: NodeStageVolumeRequest): Promise<void>;
  nodeUnstageVolume(request: NodeUnstageVolumeRequest): Promise<void>;
  /** Gives the staged volume to one pod. */
  nodePublishVolume(request: NodePublishVolumeRequest): Promise<void>;
  nodeUnpublishVolume(request: NodeUnpublishVolumeRequest): Promise<void>;
}

/** A cloud disk. */
export interface CloudDisk {
  readonly id: string;
  readonly name: string;
  readonly sizeBytes: number;
  /** The disk or snapshot that it was made from. */
  readonly sourceId?: string;
  /** Set when the disk is created. The cloud stores them but does not interpret them. */
  readonly tags: Readonly<Record<string, string>>;
  /** Settings such as `iops`, which can change at any time. */
  readonly performance: Readonly<Record<string, string>>;
  readonly attachments: readonly CloudAttachment[];
}

export interface CloudAttachment {
  readonly node: string;
  /** Set when the disk is attached. */
  readonly tags: Readonly<Record<string, string>>;
}

export interface CloudSnapshot {
  readonly id: string;
  readonly name: string;
  readonly diskId: string;
  readonly sizeBytes: number;
  /** In ms. */
  readonly createdAt: number;
}

/**
 * The cloud's disk API. Its errors are RpcErrors. The calls are not idempotent, so check the
 * current state before you change it.
 */
export interface CloudDisks {
  listDisks(): Promise<CloudDisk[]>;
  /** Undefined if there is no such disk. */
  getDisk(id: string): Promise<CloudDisk | undefined>;
  /** Fails with `ALREADY_EXISTS` if a disk has this name. */
  createDisk(
    name: string,
    options: {
      readonly sizeBytes: number;
      readonly sourceId?: string | undefined;
      readonly tags?: Readonly<Record<string, string>>;
      readonly performance?: Readonly<Record<string, string>>;
    },
  ): Promise<CloudDisk>;
  /** Fails with `NOT_FOUND` if there is no such disk, with `FAILED_PRECONDITION` while it is attached. */
  deleteDisk(id: string): Promise<void>;
  /** Makes a disk larger, never smaller. Its file system does not grow with it. */
  resizeDisk(id: string, sizeBytes: number): Promise<void>;
  setPerformance(id: string, performance: Readonly<Record<string, string>>): Promise<void>;
  /** The space left for new disks. */
  freeBytes(): Promise<number>;
  listNodes(): Promise<string[]>;
  /** Fails with `ALREADY_EXISTS` if the disk is attached to this node, with `RESOURCE_EXHAUSTED` if the node has as many disks as it can have. */
  attachDisk(id: string, node: string, tags?: Readonly<Record<string, string>>): Promise<void>;
  /** Fails with `NOT_FOUND` if the disk is not attached to this node. Does not check whether it is mounted there. */
  detachDisk(id: string, node: string): Promise<void>;
  listSnapshots(): Promise<CloudSnapshot[]>;
  /** Fails with `ALREADY_EXISTS` if a snapshot has this name. */
  createSnapshot(name: string, diskId: string): Promise<CloudSnapshot>;
  deleteSnapshot(id: string): Promise<void>;
}

/** An entry in a node's mount table (k8s.io/mount-utils). */
export interface MountPoint {
  /** The source: a device, or a directory for a bind mount. */
  readonly device: string;
  readonly path: string;
  readonly opts: readonly string[];
}

/** Linux mounts on one node. The mount table survives a restart of the driver. */
export interface Mounter {
  /** The device of a volume that is attached to this node, such as `/dev/disk/by-id/vol-1`; undefined if it is not attached. */
  findDevice(volumeId: string): Promise<string | undefined>;
  /** The file system on a device, such as `ext4`; undefined if the device is blank. */
  getDiskFormat(device: string): Promise<string | undefined>;
  /** Creates a new, empty file system. All data on the device is lost. */
  format(device: string, fsType: string): Promise<void>;
  /** Grows the file system to the size of its device. */
  resize(device: string): Promise<void>;
  /** The size of the file system at a path, and how much of it is used. */
  usage(path: string): Promise<{ readonly totalBytes: number; readonly usedBytes: number }>;
  /** All mounts, the oldest first. */
  list(): Promise<MountPoint[]>;
  /**
   * Mounts a device, or with the option `bind` another folder. A second mount at the same path covers the first, which stays mounted. Options that begin with `x-` are
   * kept in the table and have no other effect.
   */
  mount(device: string, path: string, opts: readonly string[]): Promise<void>;
  /** Removes the latest mount at `path`. Fails if there is none. */
  unmount(path: string): Promise<void>;
  /** Creates a folder, unless it exists. */
  makeDir(path: string): Promise<void>;
  /** Removes a folder, if it exists. Fails while something is mounted there. */
  removeDir(path: string): Promise<void>;
}
