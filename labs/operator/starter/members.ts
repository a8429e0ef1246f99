import type { Api, EtcdCluster, Result, Seen } from "./cluster";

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
