import type { PersistentVolume, PersistentVolumeClaim, Pod } from "@reconcile/api";
import { claimNameOf } from "@/cluster/kubernetes/storage/volumes";
import { joined } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import { storageClassOf } from "@/labs/world/storage/storage-class";
import { describeAsYaml } from "./any-kind";
import { detailedConditionsOf, phaseText, stateFields, yamlBlock, type Describers } from "./fields";

export const storageDescribers: Describers = {
  async PersistentVolumeClaim(claim: PersistentVolumeClaim, call) {
    const { metadata, spec, status } = claim;
    const pods = await call.api.list<Pod>(`/api/v1/namespaces/${metadata?.namespace}/pods`);
    const users = pods.filter((pod) =>
      pod.spec?.volumes?.some((one) => claimNameOf(pod, one) === metadata?.name),
    );
    return {
      StorageClass: storageClassOf({ metadata, spec }),
      Status: phaseText(claim, call),
      Volume: spec?.volumeName,
      Finalizers: metadata?.finalizers,
      Requested: spec?.resources?.requests?.storage,
      Capacity: status?.capacity?.storage,
      "Access Modes": joined(spec?.accessModes),
      "Used By": users.map((pod) => pod.metadata?.name ?? ""),
      ...stateFields(call, { Conditions: detailedConditionsOf(claim) }),
    };
  },
  PersistentVolume(volume: PersistentVolume, call) {
    if (call.oldBehaviors.describeOmitsState) return describeAsYaml(volume);

    const { claimRef, ...spec } = volume.spec ?? {};
    return {
      Finalizers: volume.metadata?.finalizers ?? [],
      Status: phaseText(volume, call),
      Claim: claimRef && `${claimRef.namespace}/${claimRef.name}`,
      "Reclaim Policy": spec.persistentVolumeReclaimPolicy,
      Message: select(volume, ".status.message").join("") || undefined,
      Spec: yamlBlock(spec),
    };
  },
};
