import {
  deepEqual,
  isAlreadyExists,
  isNotFound,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type SharedIndexInformer,
  type VolumeAttachment,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { changeNodeStatus } from "@/cluster/basics/client/node-status";
import {
  attachedName,
  attachmentName,
  claimOf,
  claimsOf,
  isTerminated,
  volumeInformers,
} from "./volumes";
import { Controller, type ControllerContext } from "@/cluster/basics/client/controller";

/** A volume is torn off a node that does not answer, mounted or not, after so many ms (`maxWaitForUnmountDuration`). */
const maxWaitForUnmount = 6 * 60_000;

/** How often it is looked whether that is over, in ms. */
const lookAgain = 10_000;

/**
 * Has each volume attached to the node of the pod that uses it, and to no other: pkg/controller/volume/attachdetach, for volumes that one node has at a time. It only
 * writes down what is wanted, in VolumeAttachments; the driver's attacher does it.
 */
export class AttachDetachController extends Controller {
  readonly #client: ClusterClient;
  readonly #record: RecordEvent;
  readonly #pods: SharedIndexInformer<Pod>;
  readonly #nodes: SharedIndexInformer<Node>;
  readonly #objects: ReturnType<typeof volumeInformers>;
  /** Since when attachments have not been wanted any more, by name. */
  readonly #unwanted = new Map<string, number>();

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#client = client;
    this.#record = context.parts.eventRecorder(client, context.clock, "attachdetach-controller");
    this.#objects = volumeInformers(context.informers, client);
    this.#pods = context.informers.for("pods", () => client.pods(""));
    this.#nodes = context.informers.for("nodes", () => client.nodes());

    this.#objects.volumes.addEventHandler({
      onAdd: (volume) => this.enqueue(volume),
      onUpdate: () => {},
      onDelete: () => {},
    });

    const ofAttachment = ({ spec }: VolumeAttachment) =>
      this.queue.add(spec.source.persistentVolumeName ?? "");
    this.#objects.attachments.addEventHandler({
      onAdd: ofAttachment,
      onUpdate: (_old, attachment) => ofAttachment(attachment),
      onDelete: (gone) => {
        const attachment = "key" in gone ? gone.obj : gone;
        if (attachment !== undefined) ofAttachment(attachment);
      },
    });

    const ofNode = ({ metadata }: Node) => {
      for (const attachment of this.#objects.attachments.getIndexer().list())
        if (attachment.spec.nodeName === metadata?.name) ofAttachment(attachment);
    };

    this.#nodes.addEventHandler({
      onAdd: ofNode,
      onUpdate: (old, node) => {
        if (!deepEqual(old.status?.volumesInUse, node.status?.volumesInUse)) ofNode(node);
      },
      onDelete: () => {},
    });

    const ofClaim = (claim: PersistentVolumeClaim | undefined) => {
      if (claim?.spec?.volumeName) this.queue.add(claim.spec.volumeName);
    };
    // A pod's event can arrive before the cache knows which volume its claim has.
    this.#objects.claims.addEventHandler({
      onAdd: ofClaim,
      onUpdate: (_old, claim) => ofClaim(claim),
      onDelete: () => {},
    });

    const ofPod = (pod: Pod) => {
      for (const key of claimsOf(pod)) ofClaim(this.#objects.claims.getIndexer().getByKey(key));
    };
    this.#pods.addEventHandler({
      onAdd: ofPod,
      onUpdate: (old, pod) => {
        if (old.spec?.nodeName !== pod.spec?.nodeName || isTerminated(pod)) ofPod(pod);
      },
      onDelete: (gone) => {
        const pod = "key" in gone ? gone.obj : gone;
        if (pod !== undefined) ofPod(pod);
      },
    });
  }

  protected async reconcile(name: string): Promise<void> {
    const volume = this.#objects.volumes.getIndexer().getByKey(name);
    const attachments = this.#objects.attachments
      .getIndexer()
      .list()
      .filter(({ spec }) => spec.source.persistentVolumeName === name);
    const pods = volume?.spec?.csi === undefined ? [] : this.#podsOf(volume);
    const wanted = pods.map(({ spec }) => spec?.nodeName);
    for (const attachment of attachments) {
      if (attachment.metadata?.deletionTimestamp !== undefined) continue;
      if (wanted.includes(attachment.spec.nodeName)) await this.#keep(attachment, volume!);
      else await this.#detach(attachment, volume);
    }
    // Whoever has it gives it back first.
    const [node] = wanted;
    if (attachments.length === 0 && node !== undefined) await this.#attach(volume!, node);
    else if (node !== undefined) this.#reportMultiAttach(volume!, attachments);
  }

  /** Tells the pods on other nodes why they don't get the volume. */
  #reportMultiAttach(volume: PersistentVolume, attachments: readonly VolumeAttachment[]): void {
    const isAttachedFor = (pod: Pod) =>
      attachments.some(({ spec }) => spec.nodeName === pod.spec?.nodeName);
    const pods = this.#podsOf(volume);
    const users = pods.filter(isAttachedFor).map(({ metadata }) => metadata?.name);
    const reason =
      users.length > 0
        ? `Volume is already used by pod(s) ${users.join(", ")}`
        : "Volume is already exclusively attached to one node and can't be attached to another";
    const message = `Multi-Attach error for volume "${volume.metadata?.name}" ${reason}`;
    for (const pod of pods)
      if (!isAttachedFor(pod)) this.#record(pod, "Warning", "FailedAttachVolume", message);
  }

  /** The scheduled pods that use the volume. */
  #podsOf(volume: PersistentVolume): Pod[] {
    return this.#pods
      .getIndexer()
      .byIndex("byClaim", claimOf(volume))
      .filter((pod) => pod.spec?.nodeName && !isTerminated(pod));
  }

  async #attach(volume: PersistentVolume, nodeName: string): Promise<void> {
    try {
      await this.#client.volumeAttachments().create({
        metadata: { name: attachmentName(volume, nodeName) },
        spec: {
          attacher: volume.spec?.csi?.driver ?? "",
          nodeName,
          source: { persistentVolumeName: volume.metadata?.name ?? "" },
        },
      });
    } catch (error) {
      if (!isAlreadyExists(error)) throw error;
    }
  }

  /** Says in the node's status that the volume is there: the kubelet mounts nothing before. */
  async #keep({ metadata, spec, status }: VolumeAttachment, volume: PersistentVolume) {
    this.#unwanted.delete(metadata?.name ?? "");
    const name = attachedName(volume);
    const known = this.#nodes.getIndexer().getByKey(spec.nodeName)?.status?.volumesAttached ?? [];
    if (!status?.attached || known.some((one) => one.name === name)) return;
    await changeNodeStatus(this.#client, spec.nodeName, ({ volumesAttached = [] }) =>
      volumesAttached.some((one) => one.name === name)
        ? undefined
        : { volumesAttached: [...volumesAttached, { name, devicePath: "" }] },
    );
  }

  /** Not while the node has it mounted, unless the node has been silent for too long. */
  async #detach({ metadata, spec }: VolumeAttachment, volume: PersistentVolume | undefined) {
    const { name = "" } = metadata ?? {};
    const since = this.#unwanted.get(name) ?? this.context.clock.now();
    this.#unwanted.set(name, since);
    if (volume !== undefined && !(await this.#isFree(spec.nodeName, attachedName(volume), since)))
      return this.queue.addAfter(volume.metadata?.name ?? "", lookAgain);
    await this.#client.volumeAttachments().delete(name);
    this.#unwanted.delete(name);
  }

  /** Takes the volume off the node's list of those it may mount, if it is not in use there. Both stand in one object, so that nobody mounts it in between. */
  async #isFree(nodeName: string, name: string, since: number): Promise<boolean> {
    const isOverdue = this.context.clock.now() - since > maxWaitForUnmount;
    let isFree = true;
    try {
      await changeNodeStatus(this.#client, nodeName, (status, { spec }) => {
        const { volumesInUse = [], volumesAttached = [], conditions = [] } = status;
        const isReady = conditions.some((one) => one.type === "Ready" && one.status === "True");
        const isOut = spec?.taints?.some(({ key }) => key === "node.kubernetes.io/out-of-service");
        isFree = !volumesInUse.includes(name) || (isOverdue && !isReady) || isOut === true;
        return isFree && volumesAttached.some((one) => one.name === name)
          ? { volumesAttached: volumesAttached.filter((one) => one.name !== name) }
          : undefined;
      });
      return isFree;
    } catch (error) {
      if (isNotFound(error)) return isOverdue;
      throw error;
    }
  }
}
