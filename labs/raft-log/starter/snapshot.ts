import type { InstallSnapshot, InstallSnapshotResponse } from "@reconcile/api";
import type { Server } from "./server";

/**
 * Stage 15. Restores the snapshot, if there is one, when the server starts. `server.snapshot` has
 * already been read from disk.
 */
export function recover(server: Server): void {
  // Until you write this, the server starts with an empty state machine.
}

/** Stage 15. Takes a snapshot if one is due, and compacts the log. `applyCommitted` calls it. */
export function maybeSnapshot(server: Server): void {
  // Until you write this, the log keeps all its entries.
}

/**
 * Stage 16. Sends a follower the snapshot instead of entries that were deleted. Returns whether a
 * message was sent.
 */
export function sendSnapshot(server: Server, to: string): boolean {
  throw new Error("not written yet: sendSnapshot");
}

/**
 * Stage 16. Handles a snapshot from the current leader. The response reports this server's commit
 * index.
 */
export function handleInstallSnapshot(
  server: Server,
  request: InstallSnapshot,
): InstallSnapshotResponse {
  throw new Error("not written yet: handleInstallSnapshot");
}
