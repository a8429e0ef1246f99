import { isNotFound } from "@reconcile/api";
import { nameOf, type Api, type EtcdCluster, type Result, type Seen } from "./cluster";
import { isReady, isUpToDate, memberName, newClaim, newPod } from "./manifests";
import { ownedBy } from "./owned";

/**
 * Moves the membership one step closer to the desired state. Later passes take the remaining steps.
 */
export async function reconcileMembers(
  api: Api,
  cluster: EtcdCluster,
  seen: Seen,
): Promise<Result> {
  // Stage 2: the first member.
  return {};
}
