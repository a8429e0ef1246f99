import { isNotFound } from "@reconcile/api";
import { look, type Api, type Result } from "./cluster";
import { newService } from "./manifests";
import { reconcileMembers } from "./members";
import { ownedBy } from "./owned";
import { reportStatus } from "./status";

/**
 * Runs one pass for the named EtcdCluster. Called whenever the cluster or an object it owns
 * changes, and retried if it throws.
 */
export async function reconcile(api: Api, name: string): Promise<Result> {
  const cluster = await api.clusters.get(name);
  const seen = await look(api, cluster);

  // Stage 1: the Service.

  return reconcileMembers(api, cluster, seen);
}
