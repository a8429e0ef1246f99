import { deepEqual, metaNamespaceKeyFunc } from "@reconcile/api";
import type {
  KubernetesObject,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeStatus,
  Pod,
  StorageClass,
} from "@reconcile/api";
import { defaultClassOf } from "../apiserver/admission/storage";
import { timestamp } from "@/labs/world/apiserver/timestamp";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { onChange } from "@/cluster/basics/client/on-change";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import {
  deleteObject,
  ignoreNotFound,
  isTerminating,
  nameOf,
  namespaceOf,
  patchMetadata,
  uidOf,
  watched,
  type Watched,
} from "@/cluster/basics/objects/objects";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import { bestVolume, isReservedFor, mismatchOf } from "./volume-match";
import { claimOf, claimsOf, provisionerAnnotation } from "./volumes";

const bindCompleted = "pv.kubernetes.io/bind-completed";
/** Set where the controller chose the other side, and not a user. */
const boundByController = "pv.kubernetes.io/bound-by-controller";

/**
 * Binds each claim to a volume or asks a provisioner for one, and reclaims the volumes whose claim is gone (pkg/controller/volume/persistentvolume).
 * Upstream's scheduler binds the claims that wait for their first consumer. Ours only picks the node, so they are bound here afterwards.
 */
export class PersistentVolumeController extends Controller {
  readonly #record: RecordEvent;
  readonly #claims: Watched<PersistentVolumeClaim>;
  readonly #volumes: Watched<PersistentVolume>;
  readonly #classes: Watched<StorageClass>;
  readonly #pods: Watched<Pod>;
  readonly #nodes: Watched<Node>;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    const { informers, parts, clock } = context;
    this.#record = parts.eventRecorder(client, clock, "persistentvolume-controller");
    this.#claims = watched(informers, client, "", "persistentvolumeclaims");
    this.#volumes = watched(informers, client, "", "persistentvolumes");
    this.#classes = watched(informers, client, "storage.k8s.io", "storageclasses");
    this.#pods = watched(informers, client, "", "pods");
    this.#nodes = watched(informers, client, "", "nodes");
    const retryPendingClaims = () => {
      for (const claim of this.#claims.informer.getIndexer().list())
        if (claim.status?.phase !== "Bound") this.enqueue(claim);
    };
    onChange(this.#claims.informer, (claim) => {
      this.enqueue(claim);
      for (const volume of this.#volumes.informer.getIndexer().list())
        if (claimOf(volume) === metaNamespaceKeyFunc(claim)) this.enqueue(volume);
    });
    onChange(this.#volumes.informer, (volume, old) => {
      this.enqueue(volume);
      if (old?.spec?.claimRef) this.queue.add(claimOf(old));
      retryPendingClaims();
    });
    onChange(this.#classes.informer, retryPendingClaims);
    onChange(this.#pods.informer, (pod, old) => {
      if (pod.spec?.nodeName !== old?.spec?.nodeName)
        for (const key of claimsOf(pod)) this.queue.add(key);
    });
  }

  /** @param key of a claim, or of a volume, which has no namespace */
  protected async reconcile(key: string): Promise<void> {
    const volume = this.#volumes.informer.getIndexer().getByKey(key);
    if (volume) return this.#syncVolume(volume);
    const claim = this.#claims.informer.getIndexer().getByKey(key);
    if (claim === undefined || isTerminating(claim)) return;
    await (claim.spec?.volumeName
      ? this.#syncNamed(claim, claim.spec.volumeName)
      : this.#findVolume(claim));
  }

  async #syncNamed(claim: PersistentVolumeClaim, name: string): Promise<void> {
    // Not from the cache: a claim must not be declared lost because the cache is behind.
    const volume = await this.#volumes.clientFor({}).get(name).catch(ignoreNotFound);
    const wasBound = claim.metadata?.annotations?.[bindCompleted] !== undefined;
    const isTaken = volume?.spec?.claimRef !== undefined && !isReservedFor(volume, claim);
    if (volume && !isTaken) {
      const mismatch = wasBound || volume.spec?.claimRef ? undefined : mismatchOf(volume, claim);
      if (mismatch === undefined) return this.#bind(volume, claim);
      this.#record(
        claim,
        "Warning",
        "VolumeMismatch",
        `Cannot bind to requested volume "${name}": ${mismatch}`,
      );
    } else if (wasBound && claim.status?.phase !== "Lost") {
      await this.#claims.clientFor(claim).updateStatus({ ...claim, status: { phase: "Lost" } });
      this.#record(
        claim,
        "Warning",
        "ClaimLost",
        "Bound claim has lost its PersistentVolume. Data on the volume is lost!",
      );
    } else if (!wasBound && isTaken) {
      this.#record(
        claim,
        "Warning",
        "FailedBinding",
        `volume "${name}" already bound to a different claim.`,
      );
    }
  }

  async #findVolume(claim: PersistentVolumeClaim): Promise<void> {
    const volumes = this.#volumes.informer.getIndexer().list();
    const reserved = volumes.find((one) => isReservedFor(one, claim) && !mismatchOf(one, claim));
    if (reserved) return this.#bind(reserved, claim);
    const classes = this.#classes.informer.getIndexer();
    const className = storageClassOf(claim);
    const storageClass = classes.getByKey(className ?? "");
    const isDelayed = storageClass?.volumeBindingMode === "WaitForFirstConsumer";
    const node = isDelayed ? this.#nodeOf(claim) : undefined;
    if (isDelayed && node === undefined) {
      return this.#record(
        claim,
        "Normal",
        "WaitForFirstConsumer",
        "waiting for first consumer to be created before binding",
      );
    }
    const best = bestVolume(volumes, claim, node);
    if (best) return this.#bind(best, claim);
    if (storageClass) return this.#requestVolume(claim, storageClass.provisioner);
    if (className) {
      return this.#record(
        claim,
        "Warning",
        "ProvisioningFailed",
        `storageclass.storage.k8s.io "${className}" not found`,
      );
    }
    const storageClassName = className ?? defaultClassOf(classes.list());
    if (storageClassName) {
      await this.#claims
        .clientFor(claim)
        .update({ ...claim, spec: { ...claim.spec, storageClassName } });
    } else {
      this.#record(
        claim,
        "Normal",
        "FailedBinding",
        "no persistent volumes available for this claim and no storage class is set",
      );
    }
  }

  #nodeOf(claim: PersistentVolumeClaim): Node | undefined {
    const pods = this.#pods.informer.getIndexer().byIndex("byClaim", metaNamespaceKeyFunc(claim));
    const name =
      claim.metadata?.annotations?.["volume.kubernetes.io/selected-node"] ??
      pods.find(({ spec }) => spec?.nodeName)?.spec?.nodeName;
    return this.#nodes.informer.getIndexer().getByKey(name ?? "");
  }

  async #requestVolume(claim: PersistentVolumeClaim, provisioner: string): Promise<void> {
    if (provisioner === "kubernetes.io/no-provisioner") {
      return this.#record(
        claim,
        "Warning",
        "ProvisioningFailed",
        `no volume plugin matched name: ${provisioner}`,
      );
    }
    if (claim.metadata?.annotations?.[provisionerAnnotation] === provisioner) return;
    const sentAt = this.context.clock.now();
    await patchMetadata(this.#claims, claim, {
      annotations: { [provisionerAnnotation]: provisioner },
    });
    const message = `Waiting for a volume to be created either by the external provisioner '${provisioner}' or manually by the system administrator.`;
    this.#record(claim, "Normal", "ExternalProvisioning", message, sentAt);
  }

  /** The volume comes first: if two claims race for it, one of them gets a conflict. Every step can be repeated after a crash. */
  async #bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Promise<void> {
    const { capacity, accessModes, claimRef } = volume.spec ?? {};
    if (claimRef?.uid !== uidOf(claim)) {
      const names = { namespace: namespaceOf(claim), name: nameOf(claim), uid: uidOf(claim) };
      volume = await this.#volumes.clientFor(volume).update({
        ...annotated(volume, claimRef ? [] : [boundByController]),
        spec: {
          ...volume.spec,
          claimRef: { kind: "PersistentVolumeClaim", ...names, apiVersion: "v1" },
        },
      });
    }
    await this.#setPhase(volume, { phase: "Bound" });
    const claims = this.#claims.clientFor(claim);
    const wasNamed = Boolean(claim.spec?.volumeName);
    if (!wasNamed || !claim.metadata?.annotations?.[bindCompleted]) {
      claim = await claims.update({
        ...annotated(claim, wasNamed ? [bindCompleted] : [bindCompleted, boundByController]),
        spec: { ...claim.spec, volumeName: nameOf(volume) },
      });
    }
    const status = { ...claim.status, phase: "Bound" as const, accessModes, capacity };
    if (!deepEqual(status, claim.status)) await claims.updateStatus({ ...claim, status });
  }

  async #syncVolume(volume: PersistentVolume): Promise<void> {
    const { namespace, name = "", uid } = volume.spec?.claimRef ?? {};
    if (!uid) return this.#setPhase(volume, { phase: "Available" });
    // Not from the cache: what it doesn't have yet must not cost somebody's data.
    const claim = await this.#claims
      .clientFor({ metadata: { namespace } })
      .get(name)
      .catch(ignoreNotFound);
    if (claim?.metadata?.uid !== uid) return this.#reclaim(volume);
    const { volumeName } = claim.spec ?? {};
    if (!volumeName || volumeName === nameOf(volume)) return;
    // The claim got another volume first.
    await (volume.metadata?.annotations?.[boundByController]
      ? this.#unbind(volume)
      : this.#reclaim(volume));
  }

  /** A CSI driver's provisioner deletes its own released volumes. */
  async #reclaim(volume: PersistentVolume): Promise<void> {
    const {
      persistentVolumeReclaimPolicy: policy = "Retain",
      csi,
      hostPath,
      nfs,
    } = volume.spec ?? {};
    if (volume.status?.phase !== "Released" && volume.status?.phase !== "Failed")
      return this.#setPhase(volume, { phase: "Released" });
    if (policy === "Retain" || (policy === "Delete" && csi)) return;
    if (policy === "Recycle" && (hostPath || nfs)) return this.#unbind(volume);
    if (policy === "Delete" && /^\/tmp\/./.test(hostPath?.path ?? ""))
      return deleteObject(this.#volumes, volume);
    const message =
      policy === "Recycle"
        ? "No recycler plugin found for the volume!"
        : hostPath
          ? `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`
          : `error getting deleter volume plugin for volume "${nameOf(volume)}": no deletable volume plugin matched`;
    await this.#setPhase(volume, { phase: "Failed", message });
  }

  async #unbind(volume: PersistentVolume): Promise<void> {
    await this.#volumes.clientFor(volume).patch(nameOf(volume), "application/merge-patch+json", {
      metadata: {
        resourceVersion: volume.metadata?.resourceVersion,
        annotations: { [boundByController]: null },
      },
      spec: { claimRef: null },
    });
  }

  async #setPhase(volume: PersistentVolume, status: PersistentVolumeStatus): Promise<void> {
    if (volume.status?.phase === status.phase) return;
    const lastPhaseTransitionTime = timestamp(this.context.clock.now());
    await this.#volumes
      .clientFor(volume)
      .updateStatus({ ...volume, status: { ...status, lastPhaseTransitionTime } });
  }
}

function annotated<T extends KubernetesObject>(object: T, keys: readonly string[]): T {
  if (keys.length === 0) return object;
  const annotations = {
    ...object.metadata?.annotations,
    ...Object.fromEntries(keys.map((key) => [key, "yes"])),
  };
  return { ...object, metadata: { ...object.metadata, annotations } };
}
