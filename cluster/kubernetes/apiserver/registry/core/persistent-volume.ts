import { isDNS1123Subdomain } from "@reconcile/api";
import type { V1PersistentVolume, V1PersistentVolumeSpec } from "@kubernetes/client-node";
import { accessModesText, age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { select } from "@/cluster/basics/printers/jsonpath";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import { defineKind, noGeneration } from "../kind";
import { checkNodeSelector } from "../pod-spec/scheduling";
import {
  isSame,
  sortedMap,
  validator,
  type Field,
  type Model,
  type Sent,
} from "../validation/field";
import { hasNoBacksteps } from "../validation/formats";
import { canonicalize } from "../validation/quantities";
import {
  classAnnotationWarnings,
  checkAccessModes,
  checkStorageSize,
  volumeModes,
} from "../pod-spec/claim-spec";
import {
  checkCSIDriverName,
  checkHostPath,
  checkNFS,
  checkOneSource,
  requiring,
  type SourceChecks,
} from "../pod-spec/volume-sources";

type Volume = Model<V1PersistentVolume>;
type Spec = Sent<V1PersistentVolumeSpec>;

/** In upstream's order. */
const sources: SourceChecks<Spec> = {
  hostPath: checkHostPath,
  gcePersistentDisk: requiring("pdName"),
  awsElasticBlockStore: requiring("volumeID"),
  glusterfs: requiring("endpoints", "path"),
  flocker: requiring(),
  nfs: checkNFS,
  rbd: requiring("monitors", "image"),
  quobyte: requiring("registry", "volume"),
  cephfs: requiring("monitors"),
  iscsi: requiring("targetPortal", "iqn"),
  cinder: requiring("volumeID"),
  fc: requiring(),
  flexVolume: requiring("driver"),
  azureFile: requiring("secretName", "shareName"),
  vsphereVolume: requiring("volumePath"),
  photonPersistentDisk: requiring("pdID"),
  portworxVolume: requiring("volumeID"),
  azureDisk: requiring("diskName", "diskURI"),
  scaleIO: requiring("gateway", "system", "volumeName"),
  local: (source) => source.at("path").require() && source.at("path").check(hasNoBacksteps),
  storageos: requiring("volumeName"),
  csi(source) {
    checkCSIDriverName(source.at("driver"));
    source.at("volumeHandle").require();
  },
};

function checkSpec(spec: Field<Spec>): void {
  const { capacity = {}, local, nodeAffinity } = spec.value!;
  spec.at("accessModes").require();
  checkAccessModes(spec.at("accessModes"));
  spec.at("capacity").require();
  if (Object.keys(capacity).join() !== "storage")
    spec.at("capacity").notSupported(["storage"], sortedMap(spec.value!.capacity));
  for (const [name, text] of Object.entries(capacity))
    checkStorageSize(spec.at("capacity").key(name, text));
  spec.at("persistentVolumeReclaimPolicy").oneOf(["Delete", "Recycle", "Retain"]);
  if (nodeAffinity?.required) checkNodeSelector(spec.at("nodeAffinity").at("required"));
  else if (nodeAffinity)
    spec.at("nodeAffinity").at("required").required("must specify required node constraints");
  checkOneSource(spec, sources);
  if (local && !nodeAffinity)
    spec.at("nodeAffinity").required("Local volume requires node affinity");
  spec.at("storageClassName").checkUnlessEmpty(isDNS1123Subdomain);
  spec.at("volumeMode").oneOf(volumeModes);
}

export const persistentVolumes = defineKind<Volume>({
  kind: "PersistentVolume",
  resource: "persistentvolumes",
  namespaced: false,
  subresources: ["status"],
  shortNames: ["pv"],
  desiredState: noGeneration,
  applyDefaults(volume) {
    const spec = (volume.spec ??= {});
    spec.persistentVolumeReclaimPolicy ||= "Retain";
    spec.volumeMode ??= "Filesystem";
    if (spec.hostPath) spec.hostPath.type ??= "";
    canonicalize(spec.capacity);
  },
  prepareForCreate(volume) {
    volume.status = {
      phase: "Pending",
      lastPhaseTransitionTime: volume.metadata?.creationTimestamp,
    };
  },
  validate: validator<Volume>((volume) => checkSpec(volume.at("spec"))),
  validateUpdate: validator<Volume>((volume, { spec: old = {} }) => {
    const { spec = {} } = volume.value!;
    if ((Object.keys(sources) as (keyof Spec)[]).some((type) => !isSame(spec[type], old[type]))) {
      volume
        .child("spec.persistentvolumesource")
        .forbidden("spec.persistentvolumesource is immutable after creation");
    }
    volume.child("volumeMode", spec.volumeMode).immutable(old.volumeMode);
    if (old.nodeAffinity && !isSame(spec.nodeAffinity, old.nodeAffinity)) {
      volume
        .child("nodeAffinity")
        .invalid(
          "field is immutable, except for updating from beta label to GA",
          spec.nodeAffinity ?? null,
        );
    }
  }),
  warnings: ({ metadata, spec }, old) => [
    ...classAnnotationWarnings({ metadata }),
    ...(!old && spec?.persistentVolumeReclaimPolicy === "Recycle"
      ? [
          "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.",
        ]
      : []),
  ],
  columns: [
    name,
    at("Capacity", ".spec.capacity.storage"),
    computed<Volume>("Access Modes", ({ spec }) => accessModesText(spec?.accessModes)),
    at("Reclaim Policy", ".spec.persistentVolumeReclaimPolicy"),
    computed<Volume>("Status", ({ metadata, status }) =>
      metadata?.deletionTimestamp ? "Terminating" : (status?.phase ?? ""),
    ),
    computed("Claim", (volume) => select(volume, ".spec.claimRef['namespace','name']").join("/")),
    computed<Volume>("StorageClass", (volume) => storageClassOf(volume) ?? ""),
    at("VolumeAttributesClass", ".spec.volumeAttributesClassName", "<unset>"),
    at("Reason", ".status.reason", ""),
    age,
    ...wide(at("VolumeMode", ".spec.volumeMode")),
  ],
});
