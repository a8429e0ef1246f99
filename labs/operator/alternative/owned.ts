import { deepCopy, newControllerRef, type KubernetesObject } from "@reconcile/api";
import { etcdClusterKind, type EtcdCluster } from "./cluster";

export function ownedBy<T extends KubernetesObject>(cluster: EtcdCluster, object: T): T {
  const copy = deepCopy(object);
  const metadata = (copy.metadata ??= {});
  const owner = newControllerRef(cluster, etcdClusterKind);
  const others = metadata.ownerReferences?.filter(({ uid }) => uid !== owner.uid) ?? [];
  metadata.ownerReferences = [...others, owner];
  return copy;
}
