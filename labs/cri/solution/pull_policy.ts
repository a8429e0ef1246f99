import type { ImageService } from "@reconcile/api";
import { normalizeReference } from "./reference";

export type PullPolicy = "Always" | "IfNotPresent" | "Never";

/**
 * Returns the API server's default for a container that has no `imagePullPolicy`. The tag `latest`
 * is expected to move, so it is always pulled.
 */
export function defaultPullPolicy(image: string): PullPolicy {
  const { tag, digest } = normalizeReference(image);
  return tag === "latest" || (tag === "" && digest === "") ? "Always" : "IfNotPresent";
}

/** Makes sure that an image is on the node, and returns its id (kubelet, pkg/kubelet/images). */
export async function ensureImage(
  images: ImageService,
  image: string,
  policy: PullPolicy = defaultPullPolicy(image),
): Promise<string> {
  if (policy === "Always") return images.pullImage({ image });
  const present = await images.imageStatus({ image });
  if (present !== undefined) return present.id;
  if (policy === "Never")
    throw new Error(
      `ErrImageNeverPull: image "${image}" is not on the node, and must not be pulled`,
    );
  return images.pullImage({ image });
}
