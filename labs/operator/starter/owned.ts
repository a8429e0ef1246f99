import { newControllerRef, type KubernetesObject } from "@reconcile/api";
import { etcdClusterKind, type EtcdCluster } from "./cluster";

/**
 * Returns the object with the cluster as its owner, so that deleting the cluster also deletes the
 * object.
 */
export function ownedBy<T extends KubernetesObject>(cluster: EtcdCluster, object: T): T {
  throw new Error("not written yet: ownedBy");
}
