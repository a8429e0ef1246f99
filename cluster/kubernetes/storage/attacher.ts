import { isConflict, isNotFound, type VolumeAttachment } from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { ControllerContext } from "@/cluster/basics/client/controller";
import { Sidecar, type Driver } from "./sidecar";
import { volumeCalls } from "./volumes";

const finalizer = "external-attacher/disks-csi-reconcile";

/** Lets the driver attach what a VolumeAttachment wants, and detach what is to be deleted: what external-attacher does. */
export class Attacher extends Sidecar {
  constructor(context: ControllerContext, client: ClusterClient, driver: Driver) {
    super(context, client, driver);
    this.objects.attachments.addEventHandler({
      onAdd: (attachment) => this.enqueue(attachment),
      onUpdate: (_old, attachment) => this.enqueue(attachment),
      onDelete: () => {},
    });
  }

  protected async reconcile(name: string): Promise<void> {
    const attachment = this.objects.attachments.getIndexer().getByKey(name);
    if (attachment?.spec.attacher !== this.driver.name) return;
    try {
      if (attachment.metadata?.deletionTimestamp !== undefined) await this.#detach(attachment);
      else if (!attachment.status?.attached) await this.#attach(attachment);
    } catch (error) {
      // The attachment is gone, or another one by now: then its event is on the way.
      if (!isNotFound(error) && !isConflict(error)) throw error;
    }
  }

  /** The finalizer comes first: without it, the attachment could disappear, and the volume stay attached. */
  async #attach(attachment: VolumeAttachment): Promise<void> {
    const client = this.client.volumeAttachments();
    const held = attachment.metadata?.finalizers?.includes(finalizer)
      ? attachment
      : await client.update({
          ...attachment,
          metadata: { ...attachment.metadata, finalizers: [finalizer] },
        });
    const handle = this.#handleOf(attachment);
    if (handle === undefined) throw new Error(`the volume of ${attachment.metadata?.name} is gone`);
    await volumeCalls({ controller: this.driver.service }).attach(handle, attachment.spec.nodeName);
    await client.updateStatus({ ...held, status: { attached: true } });
  }

  async #detach(attachment: VolumeAttachment): Promise<void> {
    if (!attachment.metadata?.finalizers?.includes(finalizer)) return;
    const handle = this.#handleOf(attachment);
    if (handle !== undefined) {
      await volumeCalls({ controller: this.driver.service }).detach(
        handle,
        attachment.spec.nodeName,
      );
    }
    await this.client
      .volumeAttachments()
      .update({ ...attachment, metadata: { ...attachment.metadata, finalizers: [] } });
  }

  #handleOf({ spec }: VolumeAttachment): string | undefined {
    const name = spec.source.persistentVolumeName ?? "";
    return this.objects.volumes.getIndexer().getByKey(name)?.spec?.csi?.volumeHandle;
  }
}
