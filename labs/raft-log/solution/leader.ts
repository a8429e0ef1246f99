import type { AppendEntriesResponse, Json } from "@reconcile/api";
import { maybeCommit } from "./commit";
import type { Progress } from "./progress";
import type { Server } from "./server";
import { sendSnapshot } from "./snapshot";

/**
 * Appends a command to the leader's log, and sends it to the followers (appendEntry and bcastAppend
 * in etcd's raft.go). The leader counts its own copy only once it is on disk.
 *
 * To save time, etcd sends the entry while it is still writing it. A simulated write takes no time,
 * so this version writes first.
 */
export function propose(server: Server, command: Json): void {
  const index = server.log.lastIndex + 1;
  server.log.append([{ index, term: server.hardState.currentTerm, command }]);
  server.log.sync();
  server.progress.get(server.name)?.maybeUpdate(index);
  // In a single-server cluster, the leader's own copy is already a majority.
  maybeCommit(server);
  // In a larger cluster, the entry needs copies on the followers.
  server.broadcastAppend();
}

/**
 * Sends a follower the entries from its `nextIndex` on, or the snapshot if they have been compacted
 * (maybeSendAppend in etcd's raft.go). Returns whether a message was sent.
 *
 * With `evenEmpty`, it sends a message even if there are no entries, to deliver the commit index or
 * to probe the follower's log.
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
  if (prevLogTerm === undefined) return sendSnapshot(server, to);
  const entries = progress.isFull
    ? []
    : server.log.slice(progress.nextIndex, prevLogIndex + server.replication.maxEntries);
  if (entries.length === 0 && !options.evenEmpty) return false;
  server.send(to, {
    type: "AppendEntries",
    term: server.hardState.currentTerm,
    leaderId: server.name,
    prevLogIndex,
    prevLogTerm,
    entries,
    leaderCommit: server.commitIndex,
  });
  progress.sent(entries.length, server.commitIndex);
  return true;
}

/**
 * Handles a follower's response to entries or to a heartbeat (the cases MsgAppResp and
 * MsgHeartbeatResp of stepLeader in etcd's raft.go).
 */
export function handleAppendEntriesResponse(
  server: Server,
  from: string,
  response: AppendEntriesResponse,
): void {
  const progress = server.progress.get(from);
  if (progress === undefined) return;
  if (!response.success) return rejected(server, from, progress, response);

  const { matchIndex = 0 } = response;
  const news = progress.maybeUpdate(matchIndex);
  // A response that does not raise `matchIndex` only shows that the follower is alive. The
  // exception is a probe: confirming the known `matchIndex` is enough to end it.
  if (!news && !(progress.state === "probe" && matchIndex === progress.matchIndex))
    return alive(server, from, progress);

  // In `replicate`, the response frees in-flight slots. Otherwise, switch to `replicate` if a probe
  // has succeeded, or if the follower no longer needs compacted entries.
  if (progress.state === "replicate") progress.freeTo(matchIndex);
  else if (progress.state === "probe" || matchIndex + 1 >= server.log.firstIndex)
    progress.becomeReplicate();
  // Send a new commit index to all followers. If it has not changed, this follower may still need
  // it for the entries that it has just received.
  if (maybeCommit(server)) server.broadcastAppend();
  else if (progress.canBumpCommit(server.commitIndex))
    sendAppend(server, from, { evenEmpty: true });
  // Keep sending until no entries are left, or flow control pauses this follower.
  while (sendAppend(server, from, { evenEmpty: false }));
}

/**
 * Handles a rejection, which means that the follower lacks the entry at `prevLogIndex`. The leader
 * searches its own log backward from the follower's hint, and probes again from there. Each
 * rejection can thus skip a whole term instead of a single entry.
 */
function rejected(
  server: Server,
  from: string,
  progress: Progress,
  { prevLogIndex, conflictIndex, conflictTerm = 0 }: AppendEntriesResponse,
): void {
  if (prevLogIndex === undefined || conflictIndex === undefined) return;
  const hint =
    conflictTerm > 0
      ? server.log.findConflictByTerm({ index: conflictIndex, term: conflictTerm }).index
      : conflictIndex;
  if (!progress.maybeDecrTo(prevLogIndex, hint)) return;
  if (progress.state === "replicate") progress.becomeProbe();
  sendAppend(server, from, { evenEmpty: true });
}

/**
 * Handles a response that reports no progress, such as the response to a heartbeat. The follower is
 * reachable, so if it is still behind, a message may have been lost. The leader ends the pause and
 * sends again.
 *
 * This also retries a lost snapshot. etcd learns of that loss from its transport (ReportSnapshot).
 */
function alive(server: Server, from: string, progress: Progress): void {
  progress.paused = false;
  if (progress.state === "snapshot") {
    progress.pendingSnapshot = 0;
    progress.becomeProbe();
  }
  if (progress.matchIndex < server.log.lastIndex || progress.state === "probe")
    sendAppend(server, from, { evenEmpty: true });
}
