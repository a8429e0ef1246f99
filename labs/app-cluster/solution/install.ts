import { AppError, type Cluster, type Manifest } from "./app";
import { apply } from "./apply";

/**
 * Stage 6. Whether a live object is ready for its dependents to start. Throws for a Job that has
 * failed.
 */
export function isReady(live: Manifest): boolean {
  if (live.kind === "Service" || live.kind === "ConfigMap") return true;
  if (live.kind === "Job") {
    const holds = (type: string) =>
      (live.status?.conditions ?? []).some((one) => one.type === type && one.status === "True");
    if (holds("Failed")) throw new AppError("job-failed", [live.metadata?.name ?? ""]);
    return holds("Complete");
  }
  const { metadata, spec, status } = live;
  if ((status?.observedGeneration ?? 0) < (metadata?.generation ?? 0)) return false;
  const counts = [status?.replicas, status?.updatedReplicas, status?.readyReplicas];
  return counts.every((count = 0) => count === (spec?.replicas ?? 1));
}

/** Stage 6. Applies one wave at a time, and gives each wave `timeoutMs` to become ready. */
export async function install(
  cluster: Cluster,
  waves: readonly (readonly Manifest[])[],
  timeoutMs: number,
): Promise<void> {
  for (const wave of waves) {
    for (const manifest of wave) await apply(cluster, manifest);
    await waitFor(cluster, wave, cluster.clock.now() + timeoutMs);
  }
}

async function waitFor(
  cluster: Cluster,
  wave: readonly Manifest[],
  deadline: number,
): Promise<void> {
  const nameOf = ({ metadata }: Manifest) => metadata?.name ?? "";
  const waiting = new Set(wave);
  for (;;) {
    for (const manifest of waiting)
      if (isReady(await cluster.client(manifest.kind).get(nameOf(manifest))))
        waiting.delete(manifest);
    if (waiting.size === 0) return;
    if (cluster.clock.now() >= deadline) throw new AppError("timeout", [...waiting].map(nameOf));
    await cluster.clock.sleep(1000);
  }
}
