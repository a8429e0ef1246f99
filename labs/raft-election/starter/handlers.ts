import type { AppendEntries, RequestVote, RequestVoteResponse } from "@reconcile/api";
import type { Raft } from "./raft";
import { isUpToDate } from "./up_to_date";

// The message handlers. Raft.onMessage sees each message first.

/** Stage 1. Always sends a RequestVoteResponse. Stages 3 and 7 each add a rule. */
export function handleRequestVote(raft: Raft, from: string, request: RequestVote): void {
  throw new Error("not written yet: handleRequestVote");
}

/** Stage 5. Handles a response to one of this server's vote requests. */
export function handleRequestVoteResponse(
  raft: Raft,
  from: string,
  response: RequestVoteResponse,
): void {
  throw new Error("not written yet: handleRequestVoteResponse");
}

/** Stage 7. Always sends an AppendEntriesResponse. */
export function handleAppendEntries(raft: Raft, from: string, request: AppendEntries): void {
  throw new Error("not written yet: handleAppendEntries");
}
