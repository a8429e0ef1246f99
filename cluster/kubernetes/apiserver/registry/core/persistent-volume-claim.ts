import type { V1PersistentVolumeClaim } from "@kubernetes/client-node";
import { accessModesText, age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { classAnnotation, storageClassOf } from "@/labs/world/storage/storage-class";
import { defineKind, noGeneration } from "../kind";
import { fractionalBytesWarnings } from "../pod-spec/warnings";
import { isSame, validator, type Field, type Model } from "../validation/field";
import { quantityOf } from "../validation/quantities";
import { checkClaimSpec, classAnnotationWarnings, defaultClaimSpec } from "../pod-spec/claim-spec";

type Claim = Model<V1PersistentVolumeClaim>;

function checkUpdate(claim: Field<Claim>, { metadata, spec: old = {}, status }: Claim): void {
  const spec = claim.at("spec");
  const { value: now = {} } = spec;
  const storage = now.resources?.requests?.storage;
  const oldAnnotation = metadata?.annotations?.[classAnnotation];
  const annotation = claim.value?.metadata?.annotations?.[classAnnotation];
  // The class may move from the annotation to the field.
  const movesClass =
    old.storageClassName === undefined &&
    oldAnnotation !== undefined &&
    now.storageClassName === oldAnnotation &&
    (annotation ?? oldAnnotation) === oldAnnotation;
  if (!movesClass) {
    claim
      .child(`metadata.annotations.${classAnnotation}`, annotation ?? "")
      .immutable(oldAnnotation ?? "");
  }
  const allowed = {
    ...old,
    // Binding sets the volume, and a default class can be assigned later.
    volumeName: old.volumeName || now.volumeName,
    storageClassName:
      old.storageClassName ??
      (oldAnnotation === undefined || movesClass ? now.storageClassName : undefined),
    ...(status?.phase === "Bound" && {
      resources: { ...old.resources, requests: { ...old.resources?.requests, storage } },
      volumeAttributesClassName: now.volumeAttributesClassName,
    }),
  };
  if (!isSame(now, allowed)) {
    spec.forbidden(
      "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims",
    );
  }
  const [size, before, capacity] = [
    storage ?? "0",
    old.resources?.requests?.storage,
    status?.capacity?.storage ?? "0",
  ].map(quantityOf);
  if (size && before && capacity && size.cmp(before) < 0 && size.cmp(capacity) <= 0) {
    spec
      .child("resources.requests.storage")
      .forbidden("field can not be less than status.capacity");
  }
  claim.child("volumeMode", now.volumeMode).immutable(old.volumeMode);
}

export const persistentVolumeClaims = defineKind<Claim>({
  kind: "PersistentVolumeClaim",
  resource: "persistentvolumeclaims",
  subresources: ["status"],
  shortNames: ["pvc"],
  desiredState: noGeneration,
  applyDefaults: (claim) => defaultClaimSpec((claim.spec ??= {})),
  prepareForCreate(claim) {
    claim.status = { phase: "Pending" };
  },
  validate: validator<Claim>((claim) => checkClaimSpec(claim.at("spec"))),
  validateUpdate: validator(checkUpdate),
  warnings: ({ metadata, spec, status }, old) => [
    ...classAnnotationWarnings({ metadata }),
    ...(status?.phase === "Bound" && !isSame(spec?.resources, old?.spec?.resources)
      ? [
          "spec.resources.requests[storage]: volume expansion is not simulated; the capacity stays as it is",
        ]
      : fractionalBytesWarnings(
          spec?.resources?.requests?.storage,
          "spec.resources.requests[storage]",
        )),
  ],
  columns: [
    name,
    computed<Claim>("Status", ({ metadata, status }) =>
      metadata?.deletionTimestamp ? "Terminating" : (status?.phase ?? ""),
    ),
    at("Volume", ".spec.volumeName", ""),
    computed<Claim>("Capacity", ({ spec, status }) =>
      spec?.volumeName ? (status?.capacity?.storage ?? "0") : "",
    ),
    computed<Claim>("Access Modes", ({ status }) => accessModesText(status?.accessModes)),
    computed<Claim>("StorageClass", (claim) => storageClassOf(claim) ?? ""),
    at("VolumeAttributesClass", ".spec.volumeAttributesClassName", "<unset>"),
    age,
    ...wide(at("VolumeMode", ".spec.volumeMode")),
  ],
});
