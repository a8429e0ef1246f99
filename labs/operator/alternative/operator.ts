import { look, nameOf, type Api, type EtcdCluster, type Result } from "./cluster";
import { newService } from "./manifests";
import { getIfExists, reconcileMembers } from "./members";
import { ownedBy } from "./owned";
import { hasQuorum, reportStatus, wasBootstrapped } from "./status";

const finalizer = "operator.etcd.io/backup";

export async function reconcile(api: Api, name: string): Promise<Result> {
  let cluster = await getIfExists(api.clusters, name);
  if (!cluster) return {};
  const deleting = cluster.metadata?.deletionTimestamp !== undefined;
  if (!cluster.metadata?.finalizers?.includes(finalizer)) {
    if (deleting) return {};
    cluster = await setFinalizer(api, cluster, true);
  }

  const seen = await look(api, cluster);
  await reportStatus(api, cluster, seen);

  if (deleting && (hasQuorum(seen) || !wasBootstrapped(cluster))) {
    if (hasQuorum(seen))
      await api.etcd.snapshotSave(`${nameOf(cluster)}-${cluster.metadata?.uid}.db`);
    // Writing the status may have changed the resourceVersion.
    await setFinalizer(api, await api.clusters.get(name), false);
    return {};
  }

  if (!seen.service) await api.services.create(ownedBy(cluster, newService(cluster)));
  return reconcileMembers(api, cluster, seen);
}

function setFinalizer(api: Api, cluster: EtcdCluster, present: boolean): Promise<EtcdCluster> {
  const finalizers = cluster.metadata?.finalizers?.filter((each) => each !== finalizer) ?? [];
  if (present) finalizers.push(finalizer);
  return api.clusters.update({ ...cluster, metadata: { ...cluster.metadata, finalizers } });
}
