import type {
  Capabilities,
  Json,
  RaftConfig,
  RaftMessage,
  RaftRole,
  RaftServer,
  RaftStatus,
  Term,
} from "@reconcile/api";
import { ElectionTimer } from "./election_timer";
import { handleAppendEntries, handleRequestVote, handleRequestVoteResponse } from "./handlers";
import { HardStateStore } from "./hard_state";
import { RaftLog } from "./log";
import type { LastEntry } from "./up_to_date";
import { Votes } from "./votes";

/**
 * A Raft server. The simulation calls the methods whose names start with "on". Each runs to
 * completion, and the only thing that can interrupt it is a crash.
 */
export class Raft implements RaftServer {
  readonly name: string;
  readonly hardState: HardStateStore;
  readonly log: LastEntry;
  readonly electionTimer: ElectionTimer;
  role: RaftRole = "follower";
  leaderId: string | null = null;
  votes: Votes;
  protected readonly capabilities: Capabilities;
  protected readonly config: RaftConfig;

  constructor(
    capabilities: Capabilities,
    config: RaftConfig,
    log: LastEntry = new RaftLog(capabilities.disk),
  ) {
    this.name = capabilities.name;
    this.capabilities = capabilities;
    this.config = config;
    this.hardState = new HardStateStore(capabilities.disk);
    this.log = log;
    this.electionTimer = new ElectionTimer(
      capabilities.timers,
      capabilities.random,
      config.electionTimeout,
    );
    this.votes = new Votes(config.servers);
  }

  status(): RaftStatus {
    const { currentTerm, votedFor } = this.hardState;
    return { role: this.role, currentTerm, votedFor, leaderId: this.leaderId };
  }

  onStart(): void {
    this.electionTimer.reset();
  }

  onTimer(name: string): void {
    if (name === "election") this.campaign();
    // Stage 6: any other timer that you set also arrives here.
  }

  onMessage(from: string, json: Json): void {
    const message = json as RaftMessage;
    // Stage 1: what does every server do with a message from a later term,
    // whatever its type?
    switch (message.type) {
      case "RequestVote":
        return handleRequestVote(this, from, message);
      case "RequestVoteResponse":
        return handleRequestVoteResponse(this, from, message);
      case "AppendEntries":
        return handleAppendEntries(this, from, message);
      // For an election, only the term of an AppendEntriesResponse matters.
    }
  }

  /**
   * Stage 1. Becomes a follower in `term`, which is the current term or a later one. `leaderId` is
   * null if the leader is not known yet. Stage 8 adds what a leader must do when it steps down.
   */
  becomeFollower(term: Term, leaderId: string | null): void {
    throw new Error("not written yet: Raft.becomeFollower");
  }

  /** Stage 4. Starts an election. Stage 5 extends it. */
  campaign(): void {
    throw new Error("not written yet: Raft.campaign");
  }

  /** Stage 5. Takes over as leader after winning an election. Stage 6 adds the heartbeats. */
  becomeLeader(): void {
    throw new Error("not written yet: Raft.becomeLeader");
  }

  send(to: string, message: RaftMessage): void {
    this.capabilities.net.send(to, message);
  }

  /** Sends a message to all other servers. */
  #broadcast(message: RaftMessage): void {
    for (const server of this.config.servers) if (server !== this.name) this.send(server, message);
  }
}
