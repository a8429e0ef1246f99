// apimachinery pkg/apis/meta/v1/controller_ref.go.
import type { GroupVersionKind, KubernetesObject, OwnerReference } from "../kubernetes/meta";

/** The owner that manages the object; undefined if there is none. */
export function getControllerOf(object: KubernetesObject): OwnerReference | undefined {
  return object.metadata?.ownerReferences?.find((reference) => reference.controller === true);
}

/**
 * Whether the owner manages the object. This compares uids, so an owner recreated under the same
 * name does not match.
 */
export function isControlledBy(object: KubernetesObject, owner: KubernetesObject): boolean {
  const uid = getControllerOf(object)?.uid;
  return uid !== undefined && uid === owner.metadata?.uid;
}

/** Creates the owner reference that marks `owner`, of this kind, as an object's controller. */
export function newControllerRef(
  owner: KubernetesObject,
  { group, version, kind }: GroupVersionKind,
): OwnerReference {
  return {
    apiVersion: group === "" ? version : `${group}/${version}`,
    kind,
    name: owner.metadata?.name ?? "",
    uid: owner.metadata?.uid ?? "",
    blockOwnerDeletion: true,
    controller: true,
  };
}
