// The spec of a PersistentVolumeClaim, which ephemeral volumes and StatefulSets embed.
import { isDNS1123Subdomain } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import { classAnnotation, type Classified } from "@/labs/world/storage/storage-class";
import { checkLabelSelector } from "../validation/common";
import type { Field, Sent } from "../validation/field";
import { canonicalize, quantityOf } from "../validation/quantities";

export type ClaimSpec = Sent<k8s.V1PersistentVolumeClaimSpec>;

export const volumeModes = ["Block", "Filesystem"];
const accessModes = ["ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod"];

export function defaultClaimSpec(spec: ClaimSpec): void {
  spec.volumeMode ??= "Filesystem";
  spec.resources ??= {};
  canonicalize(spec.resources.requests);
  canonicalize(spec.resources.limits);
}

export function checkAccessModes(modes: Field<string[]>): void {
  const { value = [] } = modes;
  for (const mode of value) modes.with(mode).oneOf(accessModes);
  if (
    value.includes("ReadWriteOncePod") &&
    value.some((mode) => mode !== "ReadWriteOncePod" && accessModes.includes(mode))
  )
    modes.forbidden("may not use ReadWriteOncePod with other access modes");
}

export function checkStorageSize(size: Field<string>): void {
  if (!size.isSet) size.required();
  else if ((quantityOf(size.value)?.sign() ?? 0) <= 0) size.invalid("must be greater than zero");
}

function checkDataSource(source: Field<Sent<k8s.V1TypedLocalObjectReference>>): void {
  const { apiGroup, kind = "" } = source.value!;
  source.at("name").require();
  source.at("kind").require();
  if (!apiGroup && kind !== "PersistentVolumeClaim")
    source.invalid("must be 'PersistentVolumeClaim' when referencing the default apiGroup", kind);
  source.at("apiGroup").checkUnlessEmpty(isDNS1123Subdomain);
}

export function checkClaimSpec(spec: Field<ClaimSpec>): void {
  spec.at("accessModes").require("at least 1 access mode is required");
  checkLabelSelector(spec.at("selector"));
  checkAccessModes(spec.at("accessModes"));
  checkStorageSize(spec.at("resources").key("storage", spec.value?.resources?.requests?.storage));
  spec.at("storageClassName").checkUnlessEmpty(isDNS1123Subdomain);
  spec.at("volumeMode").oneOfIfSet(volumeModes);
  spec.at("dataSource").ifSet(checkDataSource);
  spec.at("dataSourceRef").ifSet(checkDataSource);
  spec.at("volumeAttributesClassName").checkUnlessEmpty(isDNS1123Subdomain);
}

/** For a claim or a PersistentVolume. */
export const classAnnotationWarnings = ({ metadata }: Classified): string[] =>
  metadata?.annotations?.[classAnnotation] === undefined
    ? []
    : [
        `metadata.annotations[${classAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`,
      ];
