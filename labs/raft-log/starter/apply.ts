import type { Server } from "./server";
import { maybeSnapshot } from "./snapshot";

/**
 * Stage 13. Applies the entries that are committed but not applied yet. It is
 * called after every message if `commitIndex` is greater than `lastApplied`.
 * Until you write it, nothing is applied.
 */
export function applyCommitted(server: Server): void {
  // Stage 13: apply the entries here.

  // Given. Keep this call last. It does nothing until you add snapshots.
  maybeSnapshot(server);
}
