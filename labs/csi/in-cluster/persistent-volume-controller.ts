import { isNotFound, type PersistentVolume, type PersistentVolumeClaim } from "@reconcile/api";
import type { ClusterClient } from "@/labs/world/client/cluster-client";
import { claimOf, isBound, volumeInformers } from "./volumes";
import { Controller, type ControllerContext } from "@/labs/world/controllers/controller";

/**
 * Brings claims and the volumes that were made for them together, and releases volumes whose claim is gone: pkg/controller/volume/persistentvolume, without the search
 * among volumes that were made for nobody.
 */
export class PersistentVolumeController extends Controller {
  readonly #client: ClusterClient;
  readonly #objects: ReturnType<typeof volumeInformers>;

  constructor(context: ControllerContext, client: ClusterClient) {
    super(context);
    this.#client = client;
    this.#objects = volumeInformers(context.informers, client);
    const ofClaim = (key: string) => {
      for (const volume of this.#objects.volumes.getIndexer().list())
        if (claimOf(volume) === key) this.enqueue(volume);
    };
    this.#objects.claims.addEventHandler({
      onAdd: ({ metadata }) => ofClaim(`${metadata?.namespace}/${metadata?.name}`),
      onUpdate: () => {},
      onDelete: (gone) =>
        ofClaim("key" in gone ? gone.key : `${gone.metadata?.namespace}/${gone.metadata?.name}`),
    });
    this.#objects.volumes.addEventHandler({
      onAdd: (volume) => this.enqueue(volume),
      onUpdate: (_old, volume) => this.enqueue(volume),
      onDelete: () => {},
    });
  }

  protected async reconcile(name: string): Promise<void> {
    const volume = this.#objects.volumes.getIndexer().getByKey(name);
    if (volume?.spec?.claimRef === undefined || volume.status?.phase === "Released") return;
    // Asked for anew: what the cache does not have yet must not cost somebody's data.
    const claim = await this.#claimOf(volume);
    if (claim?.metadata?.uid !== volume.spec.claimRef.uid)
      return void (await this.#setPhase(volume, "Released"));
    if (volume.status?.phase !== "Bound") await this.#setPhase(volume, "Bound");
    if (isBound(volume, claim!)) return;
    const { capacity, accessModes } = volume.spec;
    await this.#client.claims(claim!.metadata?.namespace ?? "").update({
      ...claim,
      spec: { ...claim!.spec, volumeName: name },
      status: {
        phase: "Bound",
        ...(capacity && { capacity }),
        ...(accessModes && { accessModes }),
      },
    });
  }

  async #claimOf({ spec }: PersistentVolume): Promise<PersistentVolumeClaim | undefined> {
    const { namespace = "", name = "" } = spec?.claimRef ?? {};
    try {
      return await this.#client.claims(namespace).get(name);
    } catch (error) {
      if (isNotFound(error)) return undefined;
      throw error;
    }
  }

  #setPhase(volume: PersistentVolume, phase: "Bound" | "Released"): Promise<PersistentVolume> {
    return this.#client.volumes().update({ ...volume, status: { ...volume.status, phase } });
  }
}
