import type { ContainerConfig, OCIBundle, UnpackedImage } from "@reconcile/api";

/**
 * Stage 6. Builds the bundle from which a low-level runtime creates a container. `netns` is the
 * network namespace of the pod's sandbox.
 */
export function bundleOf(image: UnpackedImage, config: ContainerConfig, netns: string): OCIBundle {
  throw new Error("not written yet: bundleOf");
}

/** Merges the image's environment variables with the pod's. The pod's values win. Given. */
function environment(ofImage: readonly string[], { envs = [] }: ContainerConfig): string[] {
  const values = new Map<string, string>();
  for (const variable of ofImage) {
    const equals = variable.indexOf("=");
    values.set(variable.slice(0, equals), variable.slice(equals + 1));
  }
  for (const { key, value } of envs) values.set(key, value);
  return [...values].map(([name, value]) => `${name}=${value}`);
}
