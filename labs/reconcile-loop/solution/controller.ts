import { isNotFound, type Pod, type ReplicaSet, type WatchEvent } from "@reconcile/api";
import { isReady, nameOf, newPod, type Api } from "./cluster";
import { reconcile } from "./reconcile";

/** The most pods that one pass creates or deletes. Kubernetes' BurstReplicas is 500. */
const most = 10;

/**
 * One pass of the loop: observe, compare, act. It follows pkg/controller/replicaset, but has no
 * cache. Its reads are never stale, so it need not remember which pods it has just created.
 */
export async function sync({ pods, replicaSets }: Api): Promise<void> {
  const web = await replicaSets.get("web").catch(undefinedIfGone);
  if (web === undefined) return;
  const { items } = await pods.list({ labelSelector: "app=web" });
  const active = items.filter((pod) => pod.metadata?.deletionTimestamp === undefined);
  active.sort((a, b) => Number(isReady(b)) - Number(isReady(a)));

  const plan = reconcile(web.spec?.replicas ?? 1, active.map(nameOf));

  for (let i = 0; i < Math.min(plan.create, most); i++) await pods.create(newPod(web));
  // The plan may name any pods, so use only their number. Delete that many from the end of the
  // list, because the pods that are not ready are sorted last.
  const extra = active.toReversed().slice(0, Math.min(plan.delete.length, most));
  for (const pod of extra) await pods.delete(nameOf(pod));
  if (web.status?.replicas !== active.length)
    await replicaSets.updateStatus({ ...web, status: { replicas: active.length } });
}

function undefinedIfGone(error: unknown): undefined {
  if (!isNotFound(error)) throw error;
}

/** Every event gets the same handling: ignore its contents, and sync from the current state. */
export async function onEvent(api: Api, _event?: WatchEvent<Pod | ReplicaSet>): Promise<void> {
  await sync(api);
}
