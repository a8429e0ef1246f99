import { isDNS1123Label, isDNS1123Subdomain } from "@reconcile/api";
import type * as k8s from "@kubernetes/client-node";
import { checkClaimSpec } from "./claim-spec";
import {
  checkCSIDriverName,
  checkHostPath,
  checkNFS,
  checkOneSource,
  requiring,
  type SourceChecks,
} from "./volume-sources";
import type { Field, Sent } from "../validation/field";
import { hasNoBacksteps, isDescendingPath } from "../validation/formats";
import { checkAnnotations, checkLabels } from "../validation/object-meta";
import { quantityOf } from "../validation/quantities";
import { checkFieldRef, checkResourceFieldRef, volumeFields } from "./env";
import type { Container, Volume } from "./types";

const checkMode = (mode: Field<number>) =>
  mode.between(0, 0o777, "must be a number between 0 and 0777 (octal), both inclusive");

function checkFilePath(path: Field<string>): void {
  if (!path.require()) return;
  path.check(isDescendingPath);
  if (/^\.\.(?!\/)/.test(path.value!)) path.invalid("must not start with '..'");
}

function checkKeyToPath(item: Field<Sent<k8s.V1KeyToPath>>): void {
  item.at("key").require();
  checkFilePath(item.at("path"));
  checkMode(item.at("mode"));
}

function checkDownwardFile(file: Field<Sent<k8s.V1DownwardAPIVolumeFile>>): void {
  const { fieldRef, resourceFieldRef } = file.value!;
  checkFilePath(file.at("path"));
  if (fieldRef) checkFieldRef(file.at("fieldRef"), volumeFields);
  if (fieldRef && resourceFieldRef)
    file.invalid("fieldRef and resourceFieldRef can not be specified simultaneously", "resource");
  else if (resourceFieldRef) checkResourceFieldRef(file.at("resourceFieldRef"), true);
  else if (!fieldRef) file.required("one of fieldRef and resourceFieldRef is required");
  checkMode(file.at("mode"));
}

function checkProjected(projected: Field<Sent<k8s.V1ProjectedVolumeSource>>): void {
  checkMode(projected.at("defaultMode"));
  const paths = new Set<string>();
  const claim = (path: string | undefined, shown = path) => {
    if (!path) return;
    if (paths.has(path)) projected.invalid("conflicting duplicate paths", shown);
    paths.add(path);
  };
  for (const source of projected.at("sources").items()) {
    for (const files of [source.at("secret"), source.at("configMap")].filter((one) => one.isSet)) {
      files.at("name").require();
      for (const item of files.at("items").items()) {
        checkKeyToPath(item);
        claim(item.value?.path, files.value!.name ?? "");
      }
    }
    for (const file of source.value?.downwardAPI?.items ?? []) {
      checkDownwardFile(source.child("downwardAPI", file));
      claim(file.path);
    }
    source.at("serviceAccountToken").ifSet((token) => {
      token
        .at("expirationSeconds")
        .between(600, Infinity, "may not specify a duration less than 10 minutes");
      checkFilePath(projected.child("path", token.value!.path));
    });
    if (Object.values(source.value ?? {}).filter(Boolean).length > 1)
      source.forbidden("may not specify more than 1 volume type per source");
  }
}

/** In upstream's order, which decides which of two sources is reported. */
const sources: SourceChecks<Volume> = {
  emptyDir(source) {
    if ((quantityOf(source.value!.sizeLimit)?.sign() ?? 0) < 0)
      source.at("sizeLimit").forbidden("SizeLimit field must be a valid resource quantity");
  },
  hostPath: checkHostPath,
  gitRepo: requiring("repository"),
  gcePersistentDisk: requiring("pdName"),
  awsElasticBlockStore: requiring("volumeID"),
  secret(source) {
    source.at("secretName").require();
    checkMode(source.at("defaultMode"));
    source.at("items").items().forEach(checkKeyToPath);
  },
  nfs: checkNFS,
  iscsi: requiring("targetPortal", "iqn"),
  glusterfs: requiring("endpoints", "path"),
  flocker: requiring(),
  persistentVolumeClaim: requiring("claimName"),
  rbd: requiring("monitors", "image"),
  cinder: requiring("volumeID"),
  cephfs: requiring("monitors"),
  quobyte: requiring("registry", "volume"),
  downwardAPI(source) {
    checkMode(source.at("defaultMode"));
    for (const file of source.value!.items ?? []) checkDownwardFile(source.with(file));
  },
  fc: requiring(),
  flexVolume: requiring("driver"),
  configMap(source) {
    source.at("name").require();
    checkMode(source.at("defaultMode"));
    source.at("items").items().forEach(checkKeyToPath);
  },
  azureFile: requiring("secretName", "shareName"),
  vsphereVolume: requiring("volumePath"),
  photonPersistentDisk: requiring("pdID"),
  portworxVolume: requiring("volumeID"),
  azureDisk: requiring("diskName", "diskURI"),
  storageos: requiring("volumeName"),
  projected: checkProjected,
  scaleIO: requiring("gateway", "system", "volumeName"),
  csi(source) {
    checkCSIDriverName(source.at("driver"));
    source
      .at("nodePublishSecretRef")
      .ifSet((ref) => ref.at("name").require() && ref.at("name").check(isDNS1123Subdomain));
  },
  ephemeral(source) {
    const template = source.at("volumeClaimTemplate");
    if (!template.isSet) return template.required();
    checkAnnotations(template.at("metadata").at("annotations"));
    checkLabels(template.at("metadata").at("labels"));
    checkClaimSpec(template.at("spec"));
  },
  image: (source) => source.at("pullPolicy").oneOf(["Always", "IfNotPresent", "Never"]),
};

/** @returns the valid volumes by name: a mount of any other is "not found" */
export function checkVolumes(volumes: Field<Volume[]>): Map<string | undefined, Volume> {
  const valid = new Map<string | undefined, Volume>();
  for (const volume of volumes.items()) {
    const isValid = volume.passes(() => {
      checkOneSource(volume, sources);
      const name = volume.at("name");
      if (name.require()) name.check(isDNS1123Label);
      if (valid.has(name.value)) name.duplicate();
    });
    if (isValid) valid.set(volume.value!.name, volume.value!);
  }
  return valid;
}

export function checkMounts(
  container: Field<Container>,
  volumes: ReadonlyMap<string | undefined, Volume>,
): void {
  const mounts = container.at("volumeMounts");
  const paths = new Set<string | undefined>();
  for (const mount of mounts.items()) {
    const { name, mountPath, subPath, subPathExpr, mountPropagation, recursiveReadOnly, readOnly } =
      mount.value ?? {};
    mount.at("name").require();
    if (!volumes.has(name)) mount.at("name").notFound();
    mount.at("mountPath").require();
    if (paths.has(mountPath)) mount.at("mountPath").invalid("must be unique");
    paths.add(mountPath);
    // Upstream reports the rest without the mount's index.
    const unindexed = mounts.with(mount.value);
    unindexed.at("subPath").checkUnlessEmpty(isDescendingPath);
    if (subPath && subPathExpr)
      mount.at("subPathExpr").invalid("subPathExpr and subPath are mutually exclusive");
    unindexed.at("subPathExpr").checkUnlessEmpty(isDescendingPath);
    unindexed.at("mountPropagation").oneOfIfSet(["Bidirectional", "HostToContainer", "None"]);
    if (mountPropagation === "Bidirectional" && !container.value!.securityContext?.privileged) {
      unindexed
        .at("mountPropagation")
        .forbidden("Bidirectional mount propagation is available only to privileged containers");
    }
    unindexed.at("recursiveReadOnly").oneOfIfSet(["Disabled", "Enabled", "IfPossible"]);
    if ((recursiveReadOnly === "Enabled" || recursiveReadOnly === "IfPossible") && !readOnly)
      unindexed.at("recursiveReadOnly").forbidden("may only be specified when readOnly is true");
  }
  const names = new Set<string | undefined>();
  const devicePaths = new Set<string | undefined>();
  for (const device of container.at("volumeDevices").items()) {
    const path = device.at("devicePath");
    const name = device.at("name");
    const volume = volumes.get(name.value);
    name.require();
    if (names.has(name.value)) name.invalid("must be unique");
    if (!volume) {
      name.notFound();
    } else if (!volume.persistentVolumeClaim && !volume.ephemeral) {
      name.invalid(
        "can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode",
      );
    }
    path.require();
    if (devicePaths.has(path.value)) path.invalid("must be unique");
    if (hasNoBacksteps(path.value ?? "").length > 0)
      path.invalid("can not contain backsteps ('..')");
    names.add(name.value);
    devicePaths.add(path.value);
  }
}
