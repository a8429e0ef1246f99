import { AppError, type Cluster, type Manifest } from "./app";
import { apply } from "./apply";

/**
 * Stage 6. Whether a live object is ready for its dependents to start. Throws for a Job that has
 * failed.
 */
export function isReady(live: Manifest): boolean {
  throw new Error("not written yet: isReady");
}

/** Stage 6. Applies one wave at a time, and gives each wave `timeoutMs` to become ready. */
export async function install(
  cluster: Cluster,
  waves: readonly (readonly Manifest[])[],
  timeoutMs: number,
): Promise<void> {
  throw new Error("not written yet: install");
}
