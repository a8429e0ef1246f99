import { deepEqual, newControllerRef } from "@reconcile/api";
import type {
  ControllerRevision,
  OwnerReference,
  PersistentVolumeClaim,
  Pod,
  StatefulSetStatus,
} from "@reconcile/api";
import { ensureClaims } from "@/labs/statefulsets/solution/claims";
import { nextStep } from "@/labs/statefulsets/solution/controller";
import {
  claimName,
  isMemberOf,
  ordinalOf,
  withIdentity,
} from "@/labs/statefulsets/solution/identity";
import { ordinalsOf, revisionOf } from "@/labs/statefulsets/solution/objects";
import { revisionFor } from "@/labs/statefulsets/solution/updates";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import { messageOf } from "@/lib/contract/message-of";
import type { StatefulSet } from "../apiserver/registry/apps/stateful-set";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { ControllerHistory, revisionLabel, templateOf } from "./controller-history";
import {
  isTerminating,
  nameOf,
  namespaceOf,
  patchMetadata,
  uidOf,
  watched,
  withoutEmpty,
  type Watched,
} from "@/cluster/basics/objects/objects";
import { PodOwnerController } from "./pod-owner-controller";
import { availableIn, isReady, nextAvailableIn } from "@/cluster/basics/objects/pod-state";

const kind = { group: "apps", version: "v1", kind: "StatefulSet" };

/** `current` is the revision of the pods below the partition, `update` that of the template. */
interface Revisions {
  readonly current: ControllerRevision;
  readonly update: ControllerRevision;
}

/** Gives each ordinal of a StatefulSet its pod and its claims, and replaces the pods one at a time (pkg/controller/statefulset). */
export class StatefulSetController extends PodOwnerController<StatefulSet> {
  readonly #history: ControllerHistory;
  readonly #claims: Watched<PersistentVolumeClaim>;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context, client, kind);
    this.#claims = watched(context.informers, client, "", "persistentvolumeclaims");
    this.#history = new ControllerHistory(
      watched(context.informers, client, "apps", "controllerrevisions"),
      "controller.kubernetes.io/hash",
    );
  }

  protected override mayOwn(set: StatefulSet, pod: Pod): boolean {
    return isMemberOf(set, pod);
  }

  protected override describe(action: string, set: StatefulSet, pod: Pod, error?: string): string {
    return `${action} Pod ${nameOf(pod)} in StatefulSet ${nameOf(set)} ${outcome(error)}`;
  }

  protected async sync(set: StatefulSet, pods: Pod[], isCurrent: boolean): Promise<void> {
    if (isTerminating(set) || !isCurrent) return;
    const { latest: update, older } = await this.#history.record(this.asOwner(set));
    const current = older.find((one) => nameOf(one) === set.status?.currentRevision) ?? update;
    const now = this.context.clock.now();
    const { create, remove } = nextStep(
      set,
      pods,
      namesOf({ current, update }),
      (pod) => isRunningAndReady(pod) && availableIn(pod, set.spec?.minReadySeconds, now) === 0,
    );
    try {
      for (const pod of pods) await this.#applyRetentionPolicy(set, pod);
      for (const ordinal of [...create, ...this.#lackingClaims(set, pods)])
        await this.#ensureClaims(set, ordinal);
      await this.changePods(set, {
        create: create.map((ordinal) => this.#newPod(set, ordinal, { current, update })),
        remove,
      });
    } finally {
      await this.updateStatus(set, statusOf(set, pods, { current, update }, now));
    }
    this.syncAfter(set, nextAvailableIn(pods, set.spec?.minReadySeconds, now));
    const used = new Set([nameOf(current), ...pods.map(revisionOf)]);
    await this.#history.truncate(
      set,
      older.filter((one) => !used.has(nameOf(one))),
    );
  }

  #newPod(set: StatefulSet, ordinal: number, revisions: Revisions): Pod {
    const name = revisionFor(set, ordinal, namesOf(revisions));
    const revision = name === nameOf(revisions.update) ? revisions.update : revisions.current;
    const fromTemplate = this.podFrom(set, templateOf(revision));
    const { metadata, spec } = withIdentity(set, fromTemplate, ordinal);
    const { subdomain, volumes, ...rest } = spec ?? { containers: [] };
    return {
      metadata: { ...metadata, labels: { ...metadata?.labels, [revisionLabel]: nameOf(revision) } },
      spec: { ...rest, ...withoutEmpty({ subdomain, volumes }) },
    };
  }

  /** The wanted ordinals whose pod is pending, and has lost a claim since it was created. */
  #lackingClaims(set: StatefulSet, pods: readonly Pod[]): number[] {
    return pods
      .filter((pod) => pod.status?.phase === "Pending" && !this.#isCondemned(set, pod))
      .filter((pod) => this.#cachedClaims(set, pod).includes(undefined))
      .map((pod) => ordinalOf(pod));
  }

  #ensureClaims(set: StatefulSet, ordinal: number): Promise<void> {
    const client = this.#claims.clientFor(set);
    const get = async (name: string) => {
      const claim = await client.get(name);
      // The garbage collector is about to delete it, because a scale-down removed its pod.
      if (claim.metadata?.ownerReferences?.some(isPod))
        throw new Error(`pvc ${name} is being deleted`);
      return claim;
    };
    const create = async (claim: PersistentVolumeClaim) => {
      const { annotations, ...metadata } = claim.metadata ?? {};
      const optional = withoutEmpty({ annotations, ownerReferences: claimOwners(set) });
      const message = `create Claim ${nameOf(claim)} Pod ${nameOf(set)}-${ordinal} in StatefulSet ${nameOf(set)}`;
      try {
        const sentAt = this.context.clock.now();
        await client.create({ ...claim, metadata: { ...metadata, ...optional } });
        this.record(set, "Normal", "SuccessfulCreate", `${message} success`, sentAt);
      } catch (error) {
        this.record(set, "Warning", "FailedCreate", `${message} ${outcome(messageOf(error))}`);
        throw error;
      }
    };
    return ensureClaims({ get, create }, set, ordinal);
  }

  /** The pod's claim for each template, or undefined where the cache has none. */
  #cachedClaims(set: StatefulSet, pod: Pod): (PersistentVolumeClaim | undefined)[] {
    return (set.spec?.volumeClaimTemplates ?? []).map((template) => {
      const name = claimName(set, template, ordinalOf(pod));
      return this.#claims.informer.getIndexer().getByKey(`${namespaceOf(set)}/${name}`);
    });
  }

  /** Whether the pod's ordinal is no longer wanted. */
  #isCondemned(set: StatefulSet, pod: Pod): boolean {
    const { start, end } = ordinalsOf(set);
    const ordinal = ordinalOf(pod);
    return ordinal < start || ordinal >= end;
  }

  /** Claims are deleted by the garbage collector, together with the owner that they get here. */
  async #applyRetentionPolicy(set: StatefulSet, pod: Pod): Promise<void> {
    const condemned = this.#isCondemned(set, pod) ? pod : undefined;
    for (const claim of this.#cachedClaims(set, pod)) {
      if (claim === undefined) continue;
      const { ownerReferences: before = [] } = claim.metadata ?? {};
      const others = before.filter(({ uid }) => uid !== uidOf(set) && uid !== uidOf(pod));
      if (others.some(({ controller }) => controller)) continue;
      const ownerReferences = [...others, ...claimOwners(set, condemned)];
      if (!deepEqual(ownerReferences, before))
        await patchMetadata(this.#claims, claim, { ownerReferences });
    }
  }
}

const outcome = (error: string | undefined) =>
  error === undefined ? "successful" : `failed error: ${error}`;
const isPod = ({ kind }: OwnerReference) => kind === "Pod";
const isRunningAndReady = (pod: Pod) => pod.status?.phase === "Running" && isReady(pod);
const namesOf = ({ current, update }: Revisions) => ({
  current: nameOf(current),
  update: nameOf(update),
});

/** @param condemned the claim's pod, if a scale-down is removing it */
function claimOwners(set: StatefulSet, condemned?: Pod): OwnerReference[] {
  const { whenDeleted, whenScaled } = set.spec?.persistentVolumeClaimRetentionPolicy ?? {};
  if (condemned && whenScaled === "Delete")
    return [newControllerRef(condemned, { group: "", version: "v1", kind: "Pod" })];
  return whenDeleted === "Delete" ? [newControllerRef(set, kind)] : [];
}

function statusOf(
  set: StatefulSet,
  pods: readonly Pod[],
  { current, update }: Revisions,
  now: number,
): StatefulSetStatus {
  const countAt = (revision: ControllerRevision) =>
    pods.filter((pod) => !isTerminating(pod) && revisionOf(pod) === nameOf(revision)).length;
  const ready = pods.filter(isRunningAndReady);
  const isRolledOut =
    set.spec?.updateStrategy?.type !== "OnDelete" &&
    [pods.length, ready.length, countAt(update)].every((count) => count === set.spec?.replicas);
  const settled = isRolledOut ? update : current;
  return {
    observedGeneration: set.metadata?.generation,
    replicas: pods.length,
    ...withoutEmpty({
      readyReplicas: ready.length,
      currentReplicas: countAt(settled),
      updatedReplicas: countAt(update),
    }),
    currentRevision: nameOf(settled),
    updateRevision: nameOf(update),
    collisionCount: 0,
    availableReplicas: ready.filter((pod) => !availableIn(pod, set.spec?.minReadySeconds, now))
      .length,
  };
}
