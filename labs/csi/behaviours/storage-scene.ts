import {
  RpcError,
  type CSIVolume,
  type CreateVolumeRequest,
  type VolumeAccessMode,
  type VolumeCapability,
} from "@reconcile/api";
import type { Simulation } from "@/lib/sim";
import type { DiskCloudOptions } from "@/labs/world/storage/disk-cloud";
import type { StorageNode } from "@/labs/world/storage/storage-node";
import { StoragePlay } from "../play";
import type { CSIDriverClient, VolumeUser } from "../starter/volume_calls";
import type { Context } from "./student";

export const GiB = 2 ** 30;
export const staging = "/staging";

interface SceneOptions extends DiskCloudOptions {
  readonly seed?: number;
}

/** The student's driver between Kubernetes and a cloud. */
export class StorageScene {
  readonly sim: Simulation;
  readonly play: StoragePlay;
  readonly #t: Context;

  constructor(t: Context, { seed = t.seed, ...options }: SceneOptions = {}) {
    this.#t = t;
    this.sim = t.sim({ seed });
    this.play = new StoragePlay(this.sim, () => t.afresh(), options);
  }

  get node(): StorageNode {
    return this.play.nodes.get("n1")!;
  }

  /** How a call ends: `OK`, or the code of its error. `what` is shown in the trace. */
  async outcome(
    what: string,
    call: (driver: CSIDriverClient) => Promise<unknown>,
  ): Promise<string> {
    this.sim.note(what);
    const settled = await this.sim.settle((async () => call(this.play.driver))(), {
      maxEvents: 20_000,
    });
    if (this.play.mistake !== undefined) throw this.play.mistake;
    if (settled.kind === "resolved") return "OK";
    if (settled.kind !== "rejected") return "never answered";
    if (!(settled.error instanceof RpcError)) throw settled.error;
    return settled.error.code;
  }

  /** A call that has to succeed. */
  async call<T>(what: string, call: (driver: CSIDriverClient) => Promise<T>): Promise<T> {
    let value: T | undefined;
    const code = await this.outcome(what, async (driver) => {
      value = await call(driver);
    });
    if (code === "OK") return value as T;
    return this.#t.fail({
      en: `${what} should have succeeded, but returned ${code}`,
      zh: `${what} 此时应当成功，结果却是 ${code}`,
    });
  }

  /** Creates a volume through the student's driver. */
  async volume(name: string, request: Partial<CreateVolumeRequest> = {}): Promise<CSIVolume> {
    const whole = requestOf(name, request);
    const answer = await this.call(`CreateVolume(${name})`, ({ controller }) =>
      controller.createVolume(whole),
    );
    // A student may not have written the answer yet.
    return (
      (answer as { volume?: CSIVolume } | undefined)?.volume ?? { volumeId: "", capacityBytes: 0 }
    );
  }

  /** A disk that the test's own hand has attached to a node, without the student's driver. */
  async attached(name = "data", node = "n1"): Promise<string> {
    const { id } = await this.play.cloud.createDisk(name, { sizeBytes: 10 * GiB });
    await this.play.cloud.attachDisk(id, node);
    this.sim.process("cloud").observe();
    return id;
  }

  /** All disks in the cloud, such as `data 10 GiB on n1`. */
  async disks(): Promise<string[]> {
    return (await this.play.cloud.listDisks()).map(({ name, sizeBytes, attachments }) => {
      const where = attachments.map(({ node }) => ` on ${node}`).join("");
      return `${name} ${sizeBytes / GiB} GiB${where}`;
    });
  }

  /** Paths at which something is mounted on a node. */
  async mounts(node = "n1"): Promise<string[]> {
    return (await this.play.nodes.get(node)!.list()).map(({ path }) => path);
  }

  /** Lets Kubernetes bring the claim's volume to these pods, until it is done. */
  async reach(claim: string, users: readonly VolumeUser[] | undefined): Promise<void> {
    this.want(claim, users);
    await this.settled();
  }

  want(claim: string, users: readonly VolumeUser[] | undefined): void {
    const pods = users?.map(({ pod, node }) => `${pod} on ${node}`).join(", ");
    this.sim.note(pods === undefined ? `${claim} is deleted` : `${claim} for: ${pods || "no pod"}`);
    this.play.want(claim, users);
  }

  /** Until all that is wanted has been done. Fails if that takes too long. */
  async settled(): Promise<void> {
    await this.tried();
    if (this.play.isFulfilled) return;
    const refused = this.play.calls.findLast((call) => !call.endsWith(": OK")) ?? "–";
    this.#t.fail({
      en: `reconcileVolume was retried for 10 s and never succeeded. The last call that failed was ${refused}`,
      zh: `10 秒内反复调用 reconcileVolume，始终没有成功。最后一次被拒绝的调用：${refused}`,
    });
  }

  /** The same, without a failure: a test may have more to say about what is wrong. */
  async tried(): Promise<void> {
    const end = this.sim.now + 10_000;
    await this.sim.run({
      until: () => this.play.mistake !== undefined || this.play.isFulfilled || this.sim.now > end,
      maxEvents: 50_000,
    });
    if (this.play.mistake !== undefined) throw this.play.mistake;
  }

  /** All that is left anywhere: disks, mounts and folders of pods. */
  async left(): Promise<string[]> {
    const left = (await this.disks()).map((disk) => `disk ${disk}`);
    for (const [name, node] of this.play.nodes) {
      left.push(...(await this.mounts(name)).map((path) => `mount ${name}:${path}`));
      left.push(...node.emptyFolders.map((path) => `folder ${name}:${path}`));
    }
    return left;
  }
}

export function capabilityOf(
  mode: VolumeAccessMode = "SINGLE_NODE_WRITER",
  fsType?: string,
): VolumeCapability {
  return { accessMode: { mode }, mount: fsType === undefined ? {} : { fsType } };
}

/** CreateVolume's message: 10 GiB for one node, unless told otherwise. */
export function requestOf(
  name: string,
  request: Partial<CreateVolumeRequest> = {},
): CreateVolumeRequest {
  return {
    name,
    capacityRange: { requiredBytes: 10 * GiB },
    volumeCapabilities: [capabilityOf()],
    ...request,
  };
}
