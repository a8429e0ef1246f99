import { Backoff, type Clock, type Container, type ImageService, type Pod } from "@reconcile/api";
import { defaultPullPolicy, withDefaultTag } from "./image_name";
import { StartError } from "./start_error";

/**
 * Makes sure that an image is on the node before a container is created from it
 * (pkg/kubelet/images/image_manager.go). Given. See how it uses `Backoff`: crashing containers are
 * handled in much the same way.
 */
export interface ImageManagerOptions {
  readonly clock: Clock;
  readonly images: ImageService;
  /** Records an event for the pod. */
  readonly record?: (pod: Pod, reason: string, message: string) => void;
  /** The initial and maximum delay after a failed pull, in ms. */
  readonly backOff?: { readonly initial: number; readonly max: number };
  /** The rate limit for pulls: the number per second, and the burst size. Unlimited if omitted. */
  readonly limit?: { readonly perSecond: number; readonly burst: number };
}

export class ImageManager {
  readonly #options: ImageManagerOptions;
  readonly #backoff: Backoff;
  #allowed: number;
  #allowedAt = 0;

  constructor(options: ImageManagerOptions) {
    const { clock, backOff = { initial: 10_000, max: 300_000 }, limit } = options;
    this.#options = options;
    this.#backoff = new Backoff({ clock, ...backOff });
    this.#allowed = limit?.burst ?? Infinity;
  }

  /**
   * Pulls the image if the container's pull policy requires it. Throws a StartError if the image is
   * not available.
   */
  async ensureImageExists(pod: Pod, container: Container): Promise<void> {
    const { clock, images, record = () => {} } = this.#options;
    const { image: name = "", imagePullPolicy = defaultPullPolicy(name) } = container;
    const fails = (event: string, reason: string, message: string): never => {
      record(pod, event, message);
      throw new StartError(reason, message);
    };

    const image =
      withDefaultTag(name) ??
      fails("InspectFailed", "InvalidImageName", `"${name}" is not the name of an image`);
    const present = await images
      .imageStatus({ image })
      .catch((error: unknown) =>
        fails(
          "InspectFailed",
          "ImageInspectError",
          `Failed to inspect image "${name}": ${text(error)}`,
        ),
      );
    if (present !== undefined && imagePullPolicy !== "Always")
      return record(pod, "Pulled", `Container image "${name}" already present on machine`);
    if (imagePullPolicy === "Never")
      return fails("ErrImageNeverPull", "ErrImageNeverPull", `Image "${name}" is not present`);

    const key = `${pod.metadata?.uid}_${name}`;
    if (this.#backoff.isInBackOffSinceUpdate(key, clock.now()))
      return fails("BackOff", "ImagePullBackOff", `Back-off pulling image "${name}"`);
    record(pod, "Pulling", `Pulling image "${name}"`);
    try {
      if (!this.#mayPull()) throw new Error("pull QPS exceeded");
      await images.pullImage({ image });
    } catch (error) {
      this.#backoff.next(key, clock.now());
      return fails("Failed", reasonOf(error), `Failed to pull image "${name}": ${text(error)}`);
    }
    record(pod, "Pulled", `Successfully pulled image "${name}"`);
    this.#backoff.gc();
  }

  #mayPull(): boolean {
    const { clock, limit } = this.#options;
    if (limit === undefined) return true;
    const grown = ((clock.now() - this.#allowedAt) / 1_000) * limit.perSecond;
    this.#allowed = Math.min(limit.burst, this.#allowed + grown);
    this.#allowedAt = clock.now();
    if (this.#allowed < 1) return false;
    this.#allowed--;
    return true;
  }
}

/**
 * Two kinds of failure have their own reason, which is the prefix of the runtime's error message.
 */
function reasonOf(error: unknown): string {
  const own = ["RegistryUnavailable", "SignatureValidationFailed"];
  return own.find((reason) => text(error).startsWith(reason)) ?? "ErrImagePull";
}

function text(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
