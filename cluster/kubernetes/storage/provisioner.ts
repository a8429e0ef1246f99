import {
  isAlreadyExists,
  isNotFound,
  metaNamespaceKeyFunc,
  parseQuantity,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import { Sidecar, type Driver } from "./sidecar";
import { provisionerAnnotation, volumeCalls } from "./volumes";

/** Makes a volume for each claim of its driver's classes, and deletes it when it is released: what external-provisioner does. Snapshots and topology are left out. */
export class Provisioner extends Sidecar {
  readonly #classes;

  constructor(context: ControllerContext, client: ClusterClient, driver: Driver) {
    super(context, client, driver);
    this.#classes = context.informers.for("storageclasses", () =>
      client.resource<StorageClass>("storage.k8s.io", "v1", "storageclasses", undefined),
    );
    for (const informer of [this.objects.claims, this.objects.volumes]) {
      informer.addEventHandler({
        onAdd: (object) => this.enqueue(object),
        onUpdate: (_old, object) => this.enqueue(object),
        onDelete: () => {},
      });
    }
    this.#classes.addEventHandler({
      // Claims may have been waiting for it.
      onAdd: () =>
        this.objects.claims
          .getIndexer()
          .list()
          .forEach((claim) => this.enqueue(claim)),
      onUpdate: () => {},
      onDelete: () => {},
    });
  }

  /** @param key of a claim, or of a volume, which lives in no namespace */
  protected async reconcile(key: string): Promise<void> {
    if (key.includes("/")) {
      const claim = this.objects.claims.getIndexer().getByKey(key);
      if (claim !== undefined && !claim.spec?.volumeName) await this.#provision(claim);
    } else {
      const volume = this.objects.volumes.getIndexer().getByKey(key);
      if (volume !== undefined) await this.#reclaim(volume);
    }
  }

  async #provision(claim: PersistentVolumeClaim): Promise<void> {
    const { metadata, spec } = claim;
    const storageClass = this.#classes.getIndexer().getByKey(storageClassOf(claim) ?? "");
    if (
      storageClass?.provisioner !== this.driver.name ||
      metadata?.annotations?.[provisionerAnnotation] !== this.driver.name ||
      metadata.deletionTimestamp !== undefined
    )
      return;
    const { name = "", namespace = "", uid = "" } = metadata;
    const { storage = "1Gi" } = spec?.resources?.requests ?? {};
    const calls = volumeCalls({ controller: this.driver.service }, uid);
    const volumeHandle = await calls.create(parseQuantity(storage).value());
    const volume: PersistentVolume = {
      metadata: { name: `pvc-${uid}` },
      spec: {
        capacity: { storage },
        accessModes: spec?.accessModes ?? ["ReadWriteOnce"],
        claimRef: { apiVersion: "v1", kind: "PersistentVolumeClaim", namespace, name, uid },
        persistentVolumeReclaimPolicy: storageClass.reclaimPolicy ?? "Delete",
        storageClassName: metaNamespaceKeyFunc(storageClass),
        csi: { driver: this.driver.name, volumeHandle },
      },
    };
    try {
      await this.client.volumes().create(volume);
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
  }

  /** The driver refuses as long as the volume is attached somewhere: it is tried again. */
  async #reclaim({ metadata, spec, status }: PersistentVolume): Promise<void> {
    if (spec?.csi?.driver !== this.driver.name || status?.phase !== "Released") return;
    if (spec.persistentVolumeReclaimPolicy !== "Delete") return;
    await volumeCalls({ controller: this.driver.service }).delete(spec.csi.volumeHandle);
    try {
      await this.client.volumes().delete(metadata?.name ?? "");
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}
