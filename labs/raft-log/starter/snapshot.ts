import type { InstallSnapshot, InstallSnapshotResponse } from "@reconcile/api";
import type { Server } from "./server";

/**
 * Stage 5. Restores the snapshot, if there is one, when the server starts. `server.snapshot` has
 * already been read from disk.
 */
export function recover(server: Server): void {}

/** Takes a snapshot if one is due, and compacts the log. Call it from `applyCommitted`. */
export function maybeSnapshot(server: Server): void {}

/** Sends a follower the snapshot instead of entries that were deleted. Returns whether a message was sent. */
export function sendSnapshot(server: Server, to: string): boolean {
  throw new Error("not written yet: sendSnapshot");
}

/** Handles a snapshot from the current leader. The response reports this server's commit index. */
export function handleInstallSnapshot(
  server: Server,
  request: InstallSnapshot,
): InstallSnapshotResponse {
  throw new Error("not written yet: handleInstallSnapshot");
}
