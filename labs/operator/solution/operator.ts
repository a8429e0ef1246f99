import { isNotFound } from "@reconcile/api";
import { look, type Api, type EtcdCluster, type Result, type Seen } from "./cluster";
import { newService } from "./manifests";
import { reconcileMembers, startMembers } from "./members";
import { ownedBy } from "./owned";
import { hasBegun, reportStatus } from "./status";

/** The API server does not remove the cluster until the operator has removed this finalizer. */
const finalizer = "operator.etcd.io/backup";

/**
 * Runs one reconcile pass (etcd-operator's internal/controller/etcdcluster_controller.go). This
 * version manages pods directly instead of through a StatefulSet, and takes a final backup.
 */
export async function reconcile(api: Api, name: string): Promise<Result> {
  const cluster = await api.clusters.get(name).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
    return undefined;
  });
  if (cluster === undefined) return {};
  // Stage 8: the finalizer decides what kind of pass this is.
  const { deletionTimestamp, finalizers = [] } = cluster.metadata ?? {};
  // Stage 8: the finalizer is added before anything is created.
  if (deletionTimestamp === undefined && !finalizers.includes(finalizer)) {
    await setFinalizers(api, cluster, [...finalizers, finalizer]);
    // The update causes a watch event, which triggers the next pass.
    return {};
  }

  const seen = await look(api, cluster);
  // Stage 8: a cluster that is being deleted only needs its backup.
  if (deletionTimestamp !== undefined) return finalize(api, cluster, seen);

  if (seen.service === undefined) await api.services.create(ownedBy(cluster, newService(cluster)));
  // Stage 5: the status comes first, because the next call may throw.
  await reportStatus(api, cluster, seen);
  return reconcileMembers(api, cluster, seen);
}

/** Saves the data before the garbage collector deletes the disks. */
async function finalize(api: Api, cluster: EtcdCluster, seen: Seen): Promise<Result> {
  const { name = "", uid = "", finalizers = [] } = cluster.metadata ?? {};
  if (!finalizers.includes(finalizer)) return {};
  const hasData = seen.members !== undefined || (hasBegun(cluster) && seen.claims.size > 0);
  if (hasData) {
    if (seen.members === undefined) return startMembers(api, cluster, seen);
    // The file's name is always the same, so a retry does not create a second backup.
    await api.etcd.snapshotSave(`${name}-${uid}`);
  }
  await setFinalizers(
    api,
    cluster,
    finalizers.filter((other) => other !== finalizer),
  );
  return {};
}

async function setFinalizers(api: Api, cluster: EtcdCluster, finalizers: string[]): Promise<void> {
  await api.clusters.update({ ...cluster, metadata: { ...cluster.metadata, finalizers } });
}
