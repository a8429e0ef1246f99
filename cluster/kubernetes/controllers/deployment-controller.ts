import {
  getControllerOf,
  isAlreadyExists,
  isControlledBy,
  labelSelectorAsSelector,
  type DeletedFinalStateUnknown,
  type Deployment,
  type KubernetesObject,
  type Pod,
  type ReplicaSet,
  type SharedIndexInformer,
} from "@reconcile/api";
import { deploymentKind, type syncDeployment } from "@/labs/rolling-update/solution/controller";
import { sizeOf } from "@/labs/rolling-update/solution/objects";
import { equalTemplates } from "@/labs/rolling-update/solution/templates";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import { claim } from "./controller-ref-manager";
import { ignoreNotFound, namespaceOf, watched } from "@/cluster/basics/objects/objects";
import { hasEnded } from "@/cluster/basics/objects/pod-state";

/** Connects `syncDeployment` of the rolling-update lab to the informers and the API server (pkg/controller/deployment). */
export class DeploymentController extends Controller {
  readonly #client: ClusterClient;
  readonly #record: RecordEvent;
  readonly #sync: typeof syncDeployment;
  readonly #deployments: SharedIndexInformer<Deployment>;
  readonly #sets: SharedIndexInformer<ReplicaSet>;
  readonly #pods: SharedIndexInformer<Pod>;

  constructor(context: ControllerContext, client: ClusterClient, sync: typeof syncDeployment) {
    super(context);
    this.#client = client;
    this.#record = context.parts.eventRecorder(client, context.clock, "deployment-controller");
    this.#sync = sync;
    this.#deployments = context.informers.for("deployments", () => client.deployments(""));
    this.#sets = context.informers.for("replicasets", () => client.replicaSets(""));
    this.#pods = context.informers.for("pods", () => client.pods(""));
    this.#deployments.addEventHandler({
      onAdd: (deployment) => this.enqueue(deployment),
      onUpdate: (_old, deployment) => this.enqueue(deployment),
      onDelete: () => {},
    });
    // Pods need no handler: when one ends, `terminatingReplicas` of its ReplicaSet changes.
    this.#sets.addEventHandler({
      onAdd: (set) => this.#enqueueOwner(set),
      onUpdate: (_old, set) => this.#enqueueOwner(set),
      onDelete: (set) => this.#enqueueOwner(set),
    });
  }

  protected async reconcile(key: string): Promise<void> {
    const deployment = this.#deployments.getIndexer().getByKey(key);
    if (deployment === undefined || deployment.metadata?.deletionTimestamp !== undefined) return;
    const selector = labelSelectorAsSelector(deployment.spec?.selector);
    const { informers } = this.context;
    const source = watched<Deployment>(informers, this.#client, "apps", "deployments");
    const replicaSets = await claim(
      { object: deployment, kind: deploymentKind, source },
      watched<ReplicaSet>(informers, this.#client, "apps", "replicasets"),
      ({ metadata }) => selector.matches(metadata?.labels),
    );
    const writes = this.#sync({
      deployment,
      replicaSets,
      livePods: (set) => ownedBy(this.#pods, set).filter((pod) => !hasEnded(pod)).length,
      now: this.context.clock.now(),
    });
    const sets = this.#client.replicaSets(namespaceOf(deployment));
    for (const set of writes.create) if (!(await this.#create(deployment, set))) return;
    for (const set of writes.update) {
      const sentAt = this.context.clock.now();
      await sets.update(set);
      const before = replicaSets.find(({ metadata }) => metadata?.uid === set.metadata?.uid);
      this.#recordScaling(deployment, set, sizeOf(before ?? set), sentAt);
    }
    for (const set of writes.remove)
      await sets.delete(set.metadata?.name ?? "").catch(ignoreNotFound);
    if (writes.deployment)
      await this.#client.deployments(namespaceOf(deployment)).updateStatus(writes.deployment);
    if (writes.requeueAfter !== undefined) this.queue.addAfter(key, writes.requeueAfter);
  }

  /** Returns false if the name is taken: either the cache is behind, or two hashes collide. */
  async #create(deployment: Deployment, set: ReplicaSet): Promise<boolean> {
    const sets = this.#client.replicaSets(namespaceOf(deployment));
    try {
      const sentAt = this.context.clock.now();
      this.#recordScaling(deployment, await sets.create(set), 0, sentAt);
      return true;
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
    const other = await sets.get(set.metadata?.name ?? "");
    if (
      !isControlledBy(other, deployment) ||
      !equalTemplates(other.spec?.template, set.spec?.template)
    ) {
      const collisionCount = (deployment.status?.collisionCount ?? 0) + 1;
      await this.#client
        .deployments(namespaceOf(deployment))
        .updateStatus({ ...deployment, status: { ...deployment.status, collisionCount } });
    }
    return false;
  }

  #recordScaling(deployment: Deployment, set: ReplicaSet, from: number, sentAt: number): void {
    const to = sizeOf(set);
    if (to === from) return;
    this.#record(
      deployment,
      "Normal",
      "ScalingReplicaSet",
      `Scaled ${to > from ? "up" : "down"} replica set ${set.metadata?.name} from ${from} to ${to}`,
      sentAt,
    );
  }

  #enqueueOwner(object: ReplicaSet | DeletedFinalStateUnknown<ReplicaSet>): void {
    const set = "key" in object ? object.obj : object;
    if (set === undefined) return;
    for (const deployment of this.#deployments.getIndexer().list())
      if (isControlledBy(set, deployment) || mayAdopt(deployment, set)) this.enqueue(deployment);
  }
}

function ownedBy<T extends KubernetesObject>(
  informer: SharedIndexInformer<T>,
  owner: KubernetesObject,
): T[] {
  return informer.getIndexer().byIndex("byOwner", owner.metadata?.uid ?? "");
}

function mayAdopt(deployment: Deployment, set: ReplicaSet): boolean {
  return (
    getControllerOf(set) === undefined &&
    set.metadata?.deletionTimestamp === undefined &&
    namespaceOf(set) === namespaceOf(deployment) &&
    labelSelectorAsSelector(deployment.spec?.selector).matches(set.metadata?.labels ?? {})
  );
}
