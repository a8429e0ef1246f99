// Raft's messages and state, in the words of the paper's figures 2 and 13 (Ongaro and Ousterhout, "In Search of an
// Understandable Consensus Algorithm", extended version). etcd's raft says the same with one struct, raftpb.Message, whose
// type is MsgVote, MsgVoteResp, MsgApp, MsgHeartbeat, MsgAppResp, MsgHeartbeatResp, MsgSnap …
//
// Messages are type aliases, not interfaces, so that they are `Json` and can be handed to `net.send` as they are.
import type { Json, StepComponent } from "@/lib/sim/capabilities";

/** A number that rises with every election attempt: Raft's logical clock. Terms begin at 1; a new server is in term 0. */
export type Term = number;

/** A server's current role. etcd: StateFollower, StateCandidate, StateLeader. */
export type RaftRole = "follower" | "candidate" | "leader";

/** One log entry. The first has index 1. Index 0 with term 0 is the position before it. */
export type Entry = {
  readonly index: number;
  /** The term of the leader that appended it. */
  readonly term: Term;
  /**
   * The command for the state machine. `null` is the empty entry that a leader appends at the start
   * of its term.
   */
  readonly command: Json;
};

/**
 * The state that a server must persist before it responds, besides the log. etcd: raftpb.HardState.
 */
export type HardState = {
  /** The latest term that the server has seen. */
  readonly currentTerm: Term;
  /** The candidate that got its vote in that term, or null. */
  readonly votedFor: string | null;
};

/** A candidate asks for a vote. etcd: MsgVote. */
export type RequestVote = {
  readonly type: "RequestVote";
  /** The candidate's term. */
  readonly term: Term;
  readonly candidateId: string;
  /** Index and term of the last entry in the candidate's log; 0 and 0 if it is empty. */
  readonly lastLogIndex: number;
  readonly lastLogTerm: Term;
};

/** etcd: MsgVoteResp. */
export type RequestVoteResponse = {
  readonly type: "RequestVoteResponse";
  /** The responder's term, so that a stale candidate learns it. */
  readonly term: Term;
  readonly voteGranted: boolean;
};

/** A leader replicates entries; without entries it is a heartbeat. etcd: MsgApp and, without entries, MsgHeartbeat. */
export type AppendEntries = {
  readonly type: "AppendEntries";
  /** The leader's term. */
  readonly term: Term;
  readonly leaderId: string;
  /**
   * The index and term of the entry just before the new ones. Index 0 with term 0 matches every
   * log.
   */
  readonly prevLogIndex: number;
  readonly prevLogTerm: Term;
  readonly entries: readonly Entry[];
  /** The leader's commit index. */
  readonly leaderCommit: number;
};

/** etcd: MsgAppResp and MsgHeartbeatResp. */
export type AppendEntriesResponse = {
  readonly type: "AppendEntriesResponse";
  /** The responder's term, so that a stale leader learns it. */
  readonly term: Term;
  /** True if the server follows this leader, and has the entry that `prevLogIndex` and `prevLogTerm` name. */
  readonly success: boolean;
  /** On success: the follower's log matches the leader's up to this index. */
  readonly matchIndex?: number;
  /**
   * On failure: the `prevLogIndex` of the rejected request, so that the leader can detect a stale
   * response (etcd: Index).
   */
  readonly prevLogIndex?: number;
  /**
   * On failure: where the leader should continue searching for the last common entry (etcd:
   * RejectHint).
   */
  readonly conflictIndex?: number;
  /** The term of the entry at that index, if there is one (etcd: LogTerm). */
  readonly conflictTerm?: Term;
};

/** A leader sends a snapshot instead of entries that it has compacted. etcd: MsgSnap. */
export type InstallSnapshot = {
  readonly type: "InstallSnapshot";
  readonly term: Term;
  readonly leaderId: string;
  /** The last entry that the snapshot replaces. */
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: Term;
  readonly data: Json;
};

export type InstallSnapshotResponse = {
  readonly type: "InstallSnapshotResponse";
  readonly term: Term;
  /** The server matches the leader up to this index. */
  readonly matchIndex: number;
};

/** All messages between Raft servers, distinguished by `type`. */
export type RaftMessage =
  | RequestVote
  | RequestVoteResponse
  | AppendEntries
  | AppendEntriesResponse
  | InstallSnapshot
  | InstallSnapshotResponse;

/** The configuration that every server gets at startup. */
export interface RaftConfig {
  /** The names of all servers in the cluster, including this one. */
  readonly servers: readonly string[];
  /**
   * The minimum time without a leader, in ms, before a follower becomes a candidate. Each timeout
   * is drawn from [electionTimeout, 2 × electionTimeout). etcd: `--election-timeout`, 1000.
   */
  readonly electionTimeout: number;
  /** The time between a leader's heartbeats, in ms. etcd: `--heartbeat-interval`, 100. */
  readonly heartbeatInterval: number;
}

/** A server's current status. etcd: raft.BasicStatus (HardState and SoftState). */
export interface RaftStatus extends Readonly<HardState> {
  readonly role: RaftRole;
  /** The leader of the current term, as far as this server knows. A leader names itself. */
  readonly leaderId: string | null;
}

/** A server of a Raft cluster. */
export interface RaftServer extends StepComponent {
  onStart(): void;
  onMessage(from: string, message: Json): void;
  onTimer(name: string): void;
  /** Returns the current status, without side effects. */
  status(): RaftStatus;
}
