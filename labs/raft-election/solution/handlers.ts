import type { AppendEntries, RequestVote, RequestVoteResponse } from "@reconcile/api";
import type { Raft } from "./raft";
import { isUpToDate } from "./up_to_date";

// The message handlers. `Raft.onMessage` has already compared terms, so no message here is from a
// later term.

/**
 * Handles RequestVote (Figure 2 of the Raft paper). A server has one vote per term, first come,
 * first served. A repeated request gets the same response.
 */
export function handleRequestVote(raft: Raft, from: string, request: RequestVote): void {
  const { currentTerm, votedFor } = raft.hardState;
  const voteGranted =
    request.term === currentTerm &&
    (votedFor === null || votedFor === request.candidateId) &&
    // Stage 3: a candidate whose log is behind could overwrite committed entries.
    isUpToDate({ lastTerm: request.lastLogTerm, lastIndex: request.lastLogIndex }, raft.log);
  if (voteGranted) {
    raft.hardState.save(currentTerm, request.candidateId);
    // Stage 7: the candidate may be about to win, so this server postpones its own election.
    raft.electionTimer.reset();
  }
  raft.send(from, { type: "RequestVoteResponse", term: currentTerm, voteGranted });
}

/**
 * Counts a vote, unless it is from an earlier election. A candidate that can no longer win becomes
 * a follower, as in etcd.
 */
export function handleRequestVoteResponse(
  raft: Raft,
  from: string,
  response: RequestVoteResponse,
): void {
  if (raft.role !== "candidate" || response.term !== raft.hardState.currentTerm) return;
  raft.votes.record(from, response.voteGranted);
  const result = raft.votes.result();
  if (result === "won") raft.becomeLeader();
  if (result === "lost") raft.becomeFollower(response.term, null);
}

/**
 * Handles a heartbeat. A sender from an earlier term is rejected and told the current term.
 * Otherwise this server follows it, even if it is a candidate.
 */
export function handleAppendEntries(raft: Raft, from: string, request: AppendEntries): void {
  const { currentTerm } = raft.hardState;
  if (request.term < currentTerm) {
    raft.send(from, { type: "AppendEntriesResponse", term: currentTerm, success: false });
    return;
  }
  raft.becomeFollower(request.term, request.leaderId);
  raft.electionTimer.reset();
  raft.send(from, { type: "AppendEntriesResponse", term: currentTerm, success: true });
}
