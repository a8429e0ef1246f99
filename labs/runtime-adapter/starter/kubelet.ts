import type { ImageService, Pod, RuntimeService } from "@reconcile/api";
import { containerConfigOf, sandboxConfigOf } from "./pod_config";

/**
 * Stage 4. Runs a pod and returns the id of its sandbox. It uses only the CRI, so it works with any
 * runtime.
 */
export async function runPod(
  runtime: RuntimeService,
  images: ImageService,
  pod: Pod,
): Promise<string> {
  throw new Error("not written yet: runPod");
}

/**
 * Stage 4. Stops a pod. All of its containers share one grace period of `gracePeriod` ms. Removes
 * nothing.
 */
export async function killPod(
  runtime: RuntimeService,
  podSandboxId: string,
  gracePeriod: number,
): Promise<void> {
  throw new Error("not written yet: killPod");
}
