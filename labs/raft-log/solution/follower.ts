import type { AppendEntries, AppendEntriesResponse } from "@reconcile/api";
import type { Server } from "./server";

/**
 * Handles an AppendEntries from the current leader, and returns the response (handleAppendEntries
 * in etcd's raft.go). A heartbeat has no entries, but goes through the same steps.
 */
export function handleAppendEntries(server: Server, request: AppendEntries): AppendEntriesResponse {
  const {
    log,
    hardState: { currentTerm: term },
  } = server;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  // The message starts inside the committed part of the log. That part matches every later leader's
  // log, and may already be compacted. So skip the check, and tell the leader to continue after the
  // commit index.
  if (prevLogIndex < server.commitIndex) {
    return { type: "AppendEntriesResponse", term, success: true, matchIndex: server.commitIndex };
  }
  const matchIndex = log.maybeAppend({ index: prevLogIndex, term: prevLogTerm }, entries);
  if (matchIndex === undefined) {
    // Stage 4: this log lacks the entry before the new ones, so the rejection tells the leader the
    // last position where the two logs could still match.
    const hint = log.findConflictByTerm({
      index: Math.min(prevLogIndex, log.lastIndex),
      term: prevLogTerm,
    });
    return {
      type: "AppendEntriesResponse",
      term,
      success: false,
      prevLogIndex,
      conflictIndex: hint.index,
      conflictTerm: hint.term,
    };
  }
  if (entries.length > 0) log.sync();
  // Stage 3: commit only up to the last entry of this message. Any entries after it have not been
  // checked, and may be left over from an earlier leader.
  server.commitIndex = Math.max(server.commitIndex, Math.min(leaderCommit, matchIndex));
  return { type: "AppendEntriesResponse", term, success: true, matchIndex };
}
