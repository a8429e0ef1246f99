import type { ContainerConfig, OCIBundle, UnpackedImage } from "@reconcile/api";

/**
 * Stage 6. Builds the bundle from which a low-level runtime creates a container. `netns` is the
 * network namespace of the pod's sandbox.
 */
export function bundleOf(image: UnpackedImage, config: ContainerConfig, netns: string): OCIBundle {
  throw new Error("not written yet: bundleOf");
}
