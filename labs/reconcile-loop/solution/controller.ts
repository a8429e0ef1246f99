import { isNotFound, type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
import { isReady, nameOf, newPod, type Api } from "./cluster";
import { reconcile } from "./reconcile";

/** Stage 7. The most pods that one pass creates or deletes. Kubernetes' BurstReplicas is 500. */
const most = 10;

/**
 * One pass of the loop: observe, compare, act. It follows pkg/controller/replicaset, but has no
 * cache. Its reads are never stale, so it need not remember which pods it has just created.
 */
export async function sync({ pods, replicaSets }: Api): Promise<void> {
  const web = await replicaSets.get("web").catch(undefinedIfGone);
  // Stage 5: the garbage collector deletes the pods of a deleted ReplicaSet.
  if (web === undefined) return;
  const { items } = await pods.list({ labelSelector: "app=web" });
  // Stage 5: a pod that is shutting down does not count.
  const active = items.filter((pod) => pod.metadata?.deletionTimestamp === undefined);
  // Stage 4: the pods that are not ready go last.
  active.sort((a, b) => Number(isReady(b)) - Number(isReady(a)));

  const plan = reconcile(web.spec?.replicas ?? 1, active.map(nameOf));

  for (let i = 0; i < Math.min(plan.create, most); i++) await pods.create(newPod(web));
  // Stages 4 and 7: the plan may name any pods, so use only their number. Delete that many from the
  // end of the list, because the pods that are not ready are sorted last.
  const extra = active.toReversed().slice(0, Math.min(plan.delete.length, most));
  for (const pod of extra) await pods.delete(nameOf(pod));
  // Stage 6: write the status only if it has changed.
  if (web.status?.replicas !== active.length)
    await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
}

/** Stage 5. Lets every error except NotFound propagate. */
function undefinedIfGone(error: unknown): undefined {
  if (!isNotFound(error)) throw error;
}

/** Stage 3. Every event gets the same handling: ignore it, and sync from the current state. */
export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
  await sync(api);
}
