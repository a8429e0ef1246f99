import type { ImageService } from "@reconcile/api";
import { normalizeReference } from "./reference";

export type PullPolicy = "Always" | "IfNotPresent" | "Never";

/** Stage 5. Returns the default policy for a container that has no `imagePullPolicy`. */
export function defaultPullPolicy(image: string): PullPolicy {
  throw new Error("not written yet: defaultPullPolicy");
}

/** Stage 5. Makes sure that an image is on the node, and returns its id. */
export async function ensureImage(
  images: ImageService,
  image: string,
  policy: PullPolicy = defaultPullPolicy(image),
): Promise<string> {
  throw new Error("not written yet: ensureImage");
}
