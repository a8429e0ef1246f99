import {
  getControllerOf,
  isControlledBy,
  newControllerRef,
  type KubernetesObject,
  type Pod,
  type SharedIndexInformer,
} from "@reconcile/api";
import type { ResourceClaim } from "@/labs/gpus/solution/resources";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { onChange } from "@/cluster/basics/client/on-change";
import { messageOf } from "@/lib/contract/message-of";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import {
  deleteObject,
  ignoreNotFound,
  isTerminating,
  nameOf,
  namespaceOf,
  uidOf,
  watched,
  type Watched,
} from "@/cluster/basics/objects/objects";
import {
  claimFinalizer,
  claimNameOf,
  claimStatusesOf,
  deallocated,
  deviceResource,
  isReservedFor,
  patchClaim,
  podClaimsOf,
  reservationsWith,
  type PodClaim,
} from "./pod-claims";
import { hasEnded } from "@/cluster/basics/objects/pod-state";

interface ClaimTemplate extends KubernetesObject {
  readonly spec: Pick<ResourceClaim, "metadata" | "spec">;
}

const podClaimAnnotation = "resource.kubernetes.io/pod-claim-name";

/** A terminating pod on a node may still be using its devices. */
const isDone = (pod: Pod): boolean => hasEnded(pod) || (isTerminating(pod) && !pod.spec?.nodeName);

/** Creates pods' claims from templates, and releases the devices of pods that are done (pkg/controller/resourceclaim). */
class ResourceClaimController extends Controller {
  readonly #client: ClusterClient;
  readonly #pods: Watched<Pod>;
  readonly #claims: Watched<ResourceClaim>;
  readonly #templates: SharedIndexInformer<ClaimTemplate>;
  readonly #record: RecordEvent;

  constructor(context: ControllerContext, client: ClusterClient, pods: Watched<Pod>) {
    super(context);
    const { informers, parts, clock } = context;
    const running = <T extends KubernetesObject>(resource: string) =>
      informers.running(resource, () =>
        deviceResource<KubernetesObject>(client, resource),
      ) as unknown as SharedIndexInformer<T>;
    this.#client = client;
    this.#pods = pods;
    this.#claims = {
      informer: running("resourceclaims"),
      clientFor: (object) => deviceResource(client, "resourceclaims", namespaceOf(object)),
    };
    this.#templates = running("resourceclaimtemplates");
    this.#record = parts.eventRecorder(client, clock, "resource_claim");
    const enqueuePodsNear = (object: KubernetesObject) => {
      for (const pod of pods.informer.getIndexer().list())
        if (namespaceOf(pod) === namespaceOf(object) && !pod.spec?.nodeName) this.enqueuePod(pod);
    };
    onChange(this.#templates, enqueuePodsNear);
    onChange(this.#claims.informer, (claim, _old, isDeleted) => {
      if (isDeleted) enqueuePodsNear(claim);
      else this.queue.add(`claim ${namespaceOf(claim)}/${nameOf(claim)}`);
    });
  }

  enqueuePod(pod: Pod): void {
    for (const podClaim of podClaimsOf(pod)) {
      const name = claimNameOf(pod, podClaim);
      this.queue.add(`pod ${namespaceOf(pod)}/${nameOf(pod)}`);
      if (name) this.queue.add(`claim ${namespaceOf(pod)}/${name}`);
    }
  }

  protected async reconcile(item: string): Promise<void> {
    if (!this.#claims.informer.hasSynced() || !this.#templates.hasSynced())
      return this.queue.addAfter(item, 100);
    const [kind, key = ""] = item.split(" ");
    const pod = kind === "pod" && this.#pods.informer.getIndexer().getByKey(key);
    const claim = kind === "claim" && this.#claims.informer.getIndexer().getByKey(key);
    if (pod && !isTerminating(pod) && !hasEnded(pod)) await this.#syncPod(pod);
    if (claim) await this.#syncClaim(claim);
  }

  async #syncPod(pod: Pod): Promise<void> {
    const created: PodClaim[] = [];
    for (const podClaim of podClaimsOf(pod)) {
      const key = `${namespaceOf(pod)}/${claimNameOf(pod, podClaim)}`;
      const claim = this.#claims.informer.getIndexer().getByKey(key);
      if (!claim && podClaim.resourceClaimTemplateName) {
        created.push({
          name: podClaim.name,
          resourceClaimName: await this.#ensureClaim(pod, podClaim),
        });
      }
      // A pod that names its node skips the scheduler, so nobody else reserves its claims.
      if (pod.spec?.nodeName && claim?.status?.allocation && !isReservedFor(claim, pod)) {
        await patchClaim(this.#client, claim, {
          status: { reservedFor: reservationsWith(claim, pod) },
        });
      }
    }
    if (created.length === 0) return;
    const kept = claimStatusesOf(pod).filter(
      ({ name }) => !created.some((one) => one.name === name),
    );
    const change = {
      metadata: { uid: uidOf(pod) },
      status: { resourceClaimStatuses: [...kept, ...created] },
    };
    await this.#pods
      .clientFor(pod)
      .patch(nameOf(pod), "application/merge-patch+json", change, {}, "status")
      .catch(ignoreNotFound);
  }

  /** Returns the claim's name. The cache may lack a claim that was just created, so this asks the API server. */
  async #ensureClaim(pod: Pod, { name, resourceClaimTemplateName }: PodClaim): Promise<string> {
    const claims = this.#claims.clientFor(pod);
    try {
      const existing = (await claims.list({})).items.find(
        (one) =>
          isControlledBy(one, pod) && one.metadata?.annotations?.[podClaimAnnotation] === name,
      );
      if (existing) return nameOf(existing);
      const template = this.#templates
        .getIndexer()
        .getByKey(`${namespaceOf(pod)}/${resourceClaimTemplateName}`);
      if (!template) {
        throw new Error(
          `resource claim template "${resourceClaimTemplateName}": resourceclaimtemplate.resource.k8s.io "${resourceClaimTemplateName}" not found`,
        );
      }
      const metadata = {
        generateName: `${nameOf(pod)}-${name}-`,
        labels: template.spec.metadata?.labels,
        annotations: { ...template.spec.metadata?.annotations, [podClaimAnnotation]: name },
        ownerReferences: [newControllerRef(pod, { group: "", version: "v1", kind: "Pod" })],
      };
      return nameOf(await claims.create({ metadata, spec: template.spec.spec }));
    } catch (error) {
      const message = `PodResourceClaim ${name}: ${messageOf(error)}`;
      this.#record(pod, "Warning", "FailedResourceClaimCreation", message);
      throw error;
    }
  }

  /** The pod with this name and UID. Only the API server can tell that it doesn't exist. */
  async #findPod(
    claim: ResourceClaim,
    { name, uid }: { name: string; uid: string },
  ): Promise<Pod | undefined> {
    const cached = this.#pods.informer.getIndexer().getByKey(`${namespaceOf(claim)}/${name}`);
    if (cached && uidOf(cached) === uid) return cached;
    const pod = await this.#pods.clientFor(claim).get(name).catch(ignoreNotFound);
    return pod && uidOf(pod) === uid ? pod : undefined;
  }

  async #syncClaim(claim: ResourceClaim): Promise<void> {
    const before = claim.status?.reservedFor ?? [];
    const reservedFor: typeof before = [];
    for (const consumer of before) {
      const isPod = consumer.resource === "pods" && !consumer.apiGroup;
      const pod = isPod && (await this.#findPod(claim, consumer));
      if (!isPod || (pod && !isDone(pod))) reservedFor.push(consumer);
    }
    const hasShrunk = reservedFor.length < before.length;
    const { finalizers = [] } = claim.metadata ?? {};
    if (
      reservedFor.length === 0 &&
      finalizers.includes(claimFinalizer) &&
      (hasShrunk || isTerminating(claim))
    ) {
      const released = await patchClaim(this.#client, claim, { status: deallocated });
      const others = finalizers.filter((one) => one !== claimFinalizer);
      await patchClaim(this.#client, released, { finalizers: others }).catch(ignoreNotFound);
    } else if (hasShrunk) await patchClaim(this.#client, claim, { status: { reservedFor } });
    const owner = getControllerOf(claim);
    if (reservedFor.length > 0 || owner?.kind !== "Pod" || isTerminating(claim)) return;
    // The garbage collector deletes the claim of a pod that no longer exists.
    const pod = await this.#findPod(claim, owner);
    if (pod && isDone(pod)) await deleteObject(this.#claims, claim);
  }
}

/** Starts the controller when the first claim, or the first pod with one, is seen. Other clusters pay for no watches. */
export class ResourceClaimStarter {
  constructor(context: ControllerContext, client: ClusterClient) {
    const pods = watched<Pod>(context.informers, client, "", "pods");
    let controller: ResourceClaimController | undefined;
    let isStarting = false;
    const started = (): ResourceClaimController => {
      isStarting = true;
      if (!controller) {
        controller = new ResourceClaimController(
          context,
          client.for(ResourceClaimController),
          pods,
        );
        void controller.run();
      }
      return controller;
    };
    onChange(pods.informer, (pod) => {
      if (podClaimsOf(pod).length > 0) started().enqueuePod(pod);
    });
    // After a restart, a claim's pods may all be gone. The garbage collector's watch then finds the claim.
    context.informers.whenRunning("resourceclaims", (informer) => {
      if (!isStarting) onChange(informer, started);
    });
  }

  async run(): Promise<void> {}
}
