import type { CSIController, CSINodeService, VolumeCapability } from "@reconcile/api";

/** Kubernetes' connection to a driver: one controller service, and a node service on every node. */
export interface CSIDriverClient {
  readonly controller: CSIController;
  node(name: string): CSINodeService;
}

/** A pod that uses the volume, and the node that it runs on. */
export interface VolumeUser {
  readonly pod: string;
  readonly node: string;
}

/**
 * The state that survives a crash: the pods that might be using a claim's volume. A real cluster
 * keeps this in PersistentVolumes and VolumeAttachments. A record is durable once `write` returns.
 */
export interface VolumeRecords {
  /** Returns undefined if the claim has no record. */
  read(claim: string): readonly VolumeUser[] | undefined;
  write(claim: string, users: readonly VolumeUser[]): void;
  delete(claim: string): void;
}

/** ReadWriteOnce: one node at a time, and any number of pods there. */
const volumeCapability: VolumeCapability = {
  accessMode: { mode: "SINGLE_NODE_MULTI_WRITER" },
  mount: {},
};

/**
 * The eight driver calls for one claim's volume, with their requests filled in. Each is safe to
 * repeat. Given.
 */
export class VolumeCalls {
  readonly #driver: CSIDriverClient;
  /** The volume's name is derived from the claim, so CreateVolume is safe to repeat. */
  readonly #name: string;

  constructor(driver: CSIDriverClient, claim: string) {
    this.#driver = driver;
    this.#name = `pvc-${claim}`;
  }

  /** CreateVolume. Returns the volume's id. */
  async create(requiredBytes = 10 * 2 ** 30): Promise<string> {
    const capacityRange = { requiredBytes };
    const request = { name: this.#name, capacityRange, volumeCapabilities: [volumeCapability] };
    return (await this.#driver.controller.createVolume(request)).volume.volumeId;
  }

  /** DeleteVolume. */
  delete(volumeId: string): Promise<void> {
    return this.#driver.controller.deleteVolume({ volumeId });
  }

  /** ControllerPublishVolume. */
  attach(volumeId: string, nodeId: string): Promise<void> {
    const request = { volumeId, nodeId, volumeCapability, readonly: false };
    return this.#driver.controller.controllerPublishVolume(request);
  }

  /** ControllerUnpublishVolume. */
  detach(volumeId: string, nodeId: string): Promise<void> {
    return this.#driver.controller.controllerUnpublishVolume({ volumeId, nodeId });
  }

  /** NodeStageVolume. */
  stage(volumeId: string, node: string): Promise<void> {
    const request = { volumeId, stagingTargetPath: this.#stagingPath, volumeCapability };
    return this.#driver.node(node).nodeStageVolume(request);
  }

  /** NodeUnstageVolume. */
  unstage(volumeId: string, node: string): Promise<void> {
    const request = { volumeId, stagingTargetPath: this.#stagingPath };
    return this.#driver.node(node).nodeUnstageVolume(request);
  }

  /** NodePublishVolume. */
  publish(volumeId: string, { node, pod }: VolumeUser): Promise<void> {
    return this.#driver.node(node).nodePublishVolume({
      volumeId,
      stagingTargetPath: this.#stagingPath,
      targetPath: this.targetPath(pod),
      volumeCapability,
      readonly: false,
    });
  }

  /** NodeUnpublishVolume. */
  unpublish(volumeId: string, { node, pod }: VolumeUser): Promise<void> {
    const request = { volumeId, targetPath: this.targetPath(pod) };
    return this.#driver.node(node).nodeUnpublishVolume(request);
  }

  get #stagingPath(): string {
    return `/kubelet/plugins/${this.#name}/globalmount`;
  }

  targetPath(pod: string): string {
    return `/kubelet/pods/${pod}/volumes/${this.#name}/mount`;
  }
}
