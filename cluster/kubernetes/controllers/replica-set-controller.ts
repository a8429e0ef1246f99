import { getControllerOf } from "@reconcile/api";
import type { GroupVersionKind, Pod, ReplicaSet, ReplicaSetStatus } from "@reconcile/api";
import { reconcile } from "@/labs/reconcile-loop/solution/reconcile";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { deletionOrder } from "./deletion-order";
import { isTerminating, nameOf, uidOf } from "@/cluster/basics/objects/objects";
import { burst, PodOwnerController } from "./pod-owner-controller";
import { isActive } from "@/cluster/basics/objects/pod-state";
import { replicaSetStatus } from "./replica-set-status";

const replicaSetKind = { group: "apps", version: "v1", kind: "ReplicaSet" };

/** Keeps as many pods as each ReplicaSet asks for (pkg/controller/replicaset). */
export class ReplicaSetController extends PodOwnerController<ReplicaSet> {
  constructor(
    context: ControllerContext,
    client: ClusterClient,
    kind: GroupVersionKind = replicaSetKind,
    component?: string,
  ) {
    super(context, client, kind, component);
  }

  protected async sync(set: ReplicaSet, pods: Pod[], isCurrent: boolean): Promise<void> {
    if (isTerminating(set)) return;
    const failure = isCurrent
      ? await this.#scale(set, pods.filter(isActive)).catch((error: unknown) => error)
      : undefined;
    const { status, recheckAfter } = replicaSetStatus(set, pods, this.context.clock.now(), failure);
    this.syncAfter(set, recheckAfter);
    await this.updateStatus(set, this.stored(status));
    if (failure !== undefined) throw failure;
  }

  /** The status as the API server stores it. */
  protected stored(status: ReplicaSetStatus): ReplicaSetStatus {
    return status;
  }

  async #scale(set: ReplicaSet, active: readonly Pod[]): Promise<void> {
    const plan = reconcile(set.spec?.replicas ?? 1, active.map(nameOf));
    // The plan may name any pods, but Kubernetes has an order in which it deletes them.
    const extra = plan.delete.length;
    if (plan.create > 0) {
      await this.changePods(set, {
        create: Array<Pod>(Math.min(plan.create, burst)).fill(
          this.podFrom(set, set.spec?.template),
        ),
      });
    } else if (extra > 0) {
      await this.changePods(set, { remove: this.#inDeletionOrder(set, active).slice(0, extra) });
    }
  }

  /** Pods of the same Deployment count as related, so a rollout thins out crowded nodes first. */
  #inDeletionOrder(set: ReplicaSet, active: readonly Pod[]): Pod[] {
    const perNode = new Map<string | undefined, number>();
    const related = this.owners.informer
      .getIndexer()
      .byIndex("byOwner", getControllerOf(set)?.uid ?? "")
      .flatMap((one) => this.pods.informer.getIndexer().byIndex("byOwner", uidOf(one)));
    for (const { spec } of related.filter(isActive))
      perNode.set(spec?.nodeName, (perNode.get(spec?.nodeName) ?? 0) + 1);
    return [...active].sort(
      deletionOrder(this.context.clock.now(), ({ spec }) => perNode.get(spec?.nodeName) ?? 0),
    );
  }
}
