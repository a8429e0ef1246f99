import type { AppendEntriesResponse, Json } from "@reconcile/api";
import { maybeCommit } from "./commit";
import type { Progress } from "./progress";
import type { Server } from "./server";
import { sendSnapshot } from "./snapshot";

/** Stage 8. Starts a command on its way to being committed. Stage 9 extends it. */
export function propose(server: Server, command: Json): void {
  throw new Error("not written yet: propose");
}

/**
 * Stage 9. Sends a follower the next entries, within the limits of its `Progress`. With
 * `evenEmpty`, it sends a message even if there are no entries, to deliver the commit index or to
 * probe the follower's log. Returns whether a message was sent.
 */
export function sendAppend(
  server: Server,
  to: string,
  options: { readonly evenEmpty: boolean },
): boolean {
  const progress = server.progress.get(to);
  if (progress === undefined || progress.isPaused) return false;
  const prevLogIndex = progress.nextIndex - 1;
  const prevLogTerm = server.log.term(prevLogIndex);
  // Given. The term is unknown only if a snapshot has replaced that entry.
  if (prevLogTerm === undefined) return sendSnapshot(server, to);
  throw new Error("not written yet: sendAppend");
}

/** Stage 10. Handles a follower's response from the current term. */
export function handleAppendEntriesResponse(
  server: Server,
  from: string,
  response: AppendEntriesResponse,
): void {
  const progress = server.progress.get(from);
  if (progress === undefined) return;
  if (!response.success) return rejected(server, from, progress, response);

  const { matchIndex = 0 } = response;
  // Stage 10: the lines below are only for an acknowledgment that shows progress.

  // Given. After progress, flow control lets the leader send more to this follower.
  if (progress.state === "replicate") progress.freeTo(matchIndex);
  else if (progress.state === "probe" || matchIndex + 1 >= server.log.firstIndex)
    progress.becomeReplicate();

  // Stage 10: what does this progress make possible?
  throw new Error("not written yet: handleAppendEntriesResponse");
}

/** Stage 11. Handles a rejection, which means that the follower lacks the entry at `prevLogIndex`. */
function rejected(
  server: Server,
  from: string,
  progress: Progress,
  { prevLogIndex, conflictIndex, conflictTerm = 0 }: AppendEntriesResponse,
): void {
  if (prevLogIndex === undefined || conflictIndex === undefined) return;
  throw new Error("not written yet: rejected");
}

/** Stage 12. Handles an acknowledgment without progress, such as the response to a heartbeat. */
function alive(server: Server, from: string, progress: Progress): void {
  // Given. A snapshot that has not been acknowledged by now counts as lost.
  if (progress.state === "snapshot") {
    progress.pendingSnapshot = 0;
    progress.becomeProbe();
  }
  throw new Error("not written yet: alive");
}
