import type { Server } from "./server";
import { maybeSnapshot } from "./snapshot";

/**
 * Stage 4. Applies the entries that are committed but not applied yet. It is
 * called after every message if `commitIndex` is greater than `lastApplied`.
 * Until you write it, nothing is applied.
 */
export function applyCommitted(server: Server): void {}
