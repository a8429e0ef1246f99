import type { AppendEntries, AppendEntriesResponse } from "@reconcile/api";
import type { Server } from "./server";

/**
 * Stage 2. Handles an AppendEntries from the current leader and returns the response. The caller
 * has already compared the terms and reset the election timer. Stages 3 and 4 extend it.
 */
export function handleAppendEntries(server: Server, request: AppendEntries): AppendEntriesResponse {
  const {
    log,
    hardState: { currentTerm: term },
  } = server;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  // Given. The message starts among the committed entries. Those always match the leader's, and a
  // snapshot may have replaced them, so the leader is told to continue after them.
  if (prevLogIndex < server.commitIndex) {
    return { type: "AppendEntriesResponse", term, success: true, matchIndex: server.commitIndex };
  }
  throw new Error("not written yet: handleAppendEntries");
}
