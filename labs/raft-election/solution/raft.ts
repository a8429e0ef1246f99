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
 * The election part of a Raft server (sections 5.1, 5.2 and 5.4.1 of the Raft paper), with the
 * names from etcd's raft.go. It omits PreVote, CheckQuorum, leadership transfer and membership
 * changes.
 *
 * Where the paper and etcd differ, this follows the paper. A message that only raises the term does
 * not reset a follower's timer (etcd resets it). A vote request from an earlier term gets a
 * response (etcd drops it).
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
    // Stage 6: the next heartbeat is due.
    if (name === "heartbeat") this.sendHeartbeats();
  }

  onMessage(from: string, json: Json): void {
    const message = json as RaftMessage;
    if (message.term > this.hardState.currentTerm) this.becomeFollower(message.term, null);
    switch (message.type) {
      case "RequestVote":
        return handleRequestVote(this, from, message);
      case "RequestVoteResponse":
        return handleRequestVoteResponse(this, from, message);
      case "AppendEntries":
        return handleAppendEntries(this, from, message);
    }
  }

  /**
   * Becomes a follower in `term`, which is the current term or a later one. `leaderId` is null if
   * the leader is unknown. A new term clears the vote.
   */
  becomeFollower(term: Term, leaderId: string | null): void {
    if (term > this.hardState.currentTerm) this.hardState.save(term, null);
    // Stage 8: a leader's election timer is stopped, so a leader that steps down has to restart it.
    // In the other roles, the timer is already running.
    if (this.role === "leader") {
      this.capabilities.timers.cancel("heartbeat");
      this.electionTimer.reset();
    }
    this.role = "follower";
    this.leaderId = leaderId;
  }

  /**
   * Starts an election: increments the term, votes for itself, resets the timer in case nobody
   * wins, and requests the other servers' votes.
   */
  campaign(): void {
    this.role = "candidate";
    this.leaderId = null;
    this.hardState.save(this.hardState.currentTerm + 1, this.name);
    this.electionTimer.reset();
    // Stage 5: each election has its own tally, so that earlier votes do not count.
    this.votes = new Votes(this.config.servers);
    // Stage 5: the server's own vote counts like any other.
    this.votes.record(this.name, true);
    // Stage 5: in a single-server cluster, that vote is already a majority.
    if (this.votes.result() === "won") return this.becomeLeader();
    const { lastIndex, lastTerm } = this.log;
    this.#broadcast({
      type: "RequestVote",
      term: this.hardState.currentTerm,
      candidateId: this.name,
      lastLogIndex: lastIndex,
      lastLogTerm: lastTerm,
    });
  }

  becomeLeader(): void {
    this.role = "leader";
    this.leaderId = this.name;
    // Stage 6: a leader must not start an election against itself.
    this.electionTimer.stop();
    // Stage 6: the first heartbeat goes out now, before another server's timer fires.
    this.sendHeartbeats();
  }

  send(to: string, message: RaftMessage): void {
    this.capabilities.net.send(to, message);
  }

  protected sendHeartbeats(): void {
    this.capabilities.timers.set("heartbeat", this.config.heartbeatInterval);
    this.#broadcast({
      type: "AppendEntries",
      term: this.hardState.currentTerm,
      leaderId: this.name,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
    });
  }

  #broadcast(message: RaftMessage): void {
    for (const server of this.config.servers) if (server !== this.name) this.send(server, message);
  }
}
