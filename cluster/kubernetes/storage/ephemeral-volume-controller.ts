import { isAlreadyExists, type PersistentVolumeClaim, type Pod, type Volume } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { onChange } from "@/cluster/basics/client/on-change";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";
import {
  isTerminating,
  nameOf,
  namespaceOf,
  uidOf,
  watched,
  type Watched,
} from "@/cluster/basics/objects/objects";
import { messageOf } from "@/lib/contract/message-of";
import { checkOwner, claimNameOf } from "./volumes";

/** Creates the claim for each generic ephemeral volume of a pod. The pod owns it, so both are deleted together (pkg/controller/volume/ephemeral). */
export class EphemeralVolumeController extends Controller {
  readonly #pods: Watched<Pod>;
  readonly #claims: Watched<PersistentVolumeClaim>;
  readonly #record: RecordEvent;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#pods = watched(context.informers, client, "", "pods");
    this.#claims = watched(context.informers, client, "", "persistentvolumeclaims");
    this.#record = context.parts.eventRecorder(client, context.clock, "ephemeral_volume");
    const consider = (pod: Pod) => {
      if (pod.spec?.volumes?.some(({ ephemeral }) => ephemeral)) this.enqueue(pod);
    };
    onChange(this.#pods.informer, consider);
    onChange(this.#claims.informer, (claim, _old, isDeleted) => {
      const key = `${namespaceOf(claim)}/${nameOf(claim)}`;
      if (isDeleted) this.#pods.informer.getIndexer().byIndex("byClaim", key).forEach(consider);
    });
  }

  protected async reconcile(key: string): Promise<void> {
    const pod = this.#pods.informer.getIndexer().getByKey(key);
    if (!pod || isTerminating(pod)) return;
    for (const volume of pod.spec?.volumes ?? []) {
      await this.#ensureClaim(pod, volume).catch((error: unknown) => {
        const message = `ephemeral volume ${volume.name}: ${messageOf(error)}`;
        if (!isAlreadyExists(error)) this.#record(pod, "Warning", "FailedBinding", message);
        throw error;
      });
    }
  }

  async #ensureClaim(pod: Pod, volume: Volume): Promise<void> {
    const template = volume.ephemeral?.volumeClaimTemplate;
    if (!template) return;
    const name = claimNameOf(pod, volume);
    const found = this.#claims.informer.getIndexer().getByKey(`${namespaceOf(pod)}/${name}`);
    if (found) return checkOwner(pod, volume, found);
    const { labels, annotations } = template.metadata ?? {};
    const owner = { apiVersion: "v1", kind: "Pod", name: nameOf(pod), uid: uidOf(pod) };
    const ownerReferences = [{ ...owner, controller: true, blockOwnerDeletion: true }];
    await this.#claims
      .clientFor(pod)
      .create({ metadata: { name, labels, annotations, ownerReferences }, spec: template.spec });
  }
}
