import type {
  AppendEntries,
  AppendEntriesResponse,
  Capabilities,
  ClientRequest,
  ClientResponse,
  Entry,
  InstallSnapshot,
  Json,
  KeyValueCommand,
  RaftMessage,
  ReplicationConfig,
  Snapshot,
  StateMachine,
  Term,
} from "@reconcile/api";
import { applyCommitted } from "./apply";
import { handleAppendEntries } from "./follower";
import { handleAppendEntriesResponse, propose, sendAppend } from "./leader";
import { RaftLog } from "./log";
import { Progress } from "./progress";
import { Raft } from "./raft";
import { handleInstallSnapshot, recover } from "./snapshot";

/**
 * Given. A Raft server with a log. It inherits elections from `Raft` (the election lab). This file
 * only calls your functions at the right time; they make all the decisions about the log.
 */
export class Server extends Raft {
  override readonly log: RaftLog;
  readonly replication: ReplicationConfig;
  readonly machine: StateMachine;
  /** The index of the last entry known to be committed. */
  commitIndex = 0;
  /** The index of the last entry that the state machine has applied. */
  lastApplied = 0;
  /** On a leader, the replication progress of every server, including itself. */
  progress = new Map<string, Progress>();
  /** The newest snapshot, or null. */
  snapshot: Snapshot | null;
  /** The clients waiting for an entry to be applied, keyed by the entry's index. */
  readonly #waiting = new Map<
    number,
    { readonly client: string; readonly sequence: number; readonly term: Term }
  >();

  constructor(capabilities: Capabilities, replication: ReplicationConfig, machine: StateMachine) {
    const log = new RaftLog(capabilities.disk);
    super(capabilities, replication, log);
    this.log = log;
    this.replication = replication;
    this.machine = machine;
    this.snapshot = (capabilities.disk.read("snapshot") ?? null) as Snapshot | null;
  }

  override onStart(): void {
    recover(this);
    super.onStart();
  }

  override onTimer(name: string): void {
    super.onTimer(name);
    this.#afterwards();
  }

  override onMessage(from: string, json: Json): void {
    const message = json as RaftMessage | ClientRequest;
    if (message.type === "ClientRequest") this.#onRequest(from, message);
    else this.#onRaftMessage(from, message);
    this.#afterwards();
  }

  #afterwards(): void {
    if (this.commitIndex > this.lastApplied) applyCommitted(this);
  }

  #onRaftMessage(from: string, message: RaftMessage): void {
    if (message.type === "RequestVote" || message.type === "RequestVoteResponse")
      return super.onMessage(from, message);
    if (message.term > this.hardState.currentTerm) this.becomeFollower(message.term, null);
    switch (message.type) {
      case "AppendEntries":
        return this.send(
          from,
          this.#follows(message) ? handleAppendEntries(this, message) : this.#refusal(),
        );
      case "InstallSnapshot":
        return this.send(
          from,
          this.#follows(message) ? handleInstallSnapshot(this, message) : this.#refusal(),
        );
      case "AppendEntriesResponse":
        return this.#onAnswer(from, message);
      case "InstallSnapshotResponse":
        // The leader treats this like a successful AppendEntries response.
        return this.#onAnswer(from, {
          type: "AppendEntriesResponse",
          term: message.term,
          success: true,
          matchIndex: message.matchIndex,
        });
    }
  }

  /** Whether a message comes from the leader of the current term. If so, this server follows it. */
  #follows({ term, leaderId }: AppendEntries | InstallSnapshot): boolean {
    if (term < this.hardState.currentTerm) return false;
    this.becomeFollower(term, leaderId);
    this.electionTimer.reset();
    return true;
  }

  #refusal(): AppendEntriesResponse {
    return { type: "AppendEntriesResponse", term: this.hardState.currentTerm, success: false };
  }

  #onAnswer(from: string, response: AppendEntriesResponse): void {
    if (this.role === "leader" && response.term === this.hardState.currentTerm)
      handleAppendEntriesResponse(this, from, response);
  }

  #onRequest(client: string, { sequence, operation }: ClientRequest): void {
    if (this.role !== "leader")
      return this.#respond(client, {
        type: "ClientResponse",
        sequence,
        ok: false,
        leaderId: this.leaderId,
      });
    const command: KeyValueCommand = { client, sequence, operation };
    // Record the client first: in a single-server cluster, `propose` commits immediately.
    this.#waiting.set(this.log.lastIndex + 1, {
      client,
      sequence,
      term: this.hardState.currentTerm,
    });
    propose(this, command);
  }

  /**
   * Sends the result to the client waiting for this entry, if any. Call it after applying the
   * entry.
   */
  answer(entry: Entry, value: Json): void {
    const waiting = this.#waiting.get(entry.index);
    this.#waiting.delete(entry.index);
    // Another leader has overwritten the client's entry, so the client must retry.
    if (waiting === undefined || waiting.term !== entry.term) return;
    this.#respond(waiting.client, {
      type: "ClientResponse",
      sequence: waiting.sequence,
      ok: true,
      value: String(value),
    });
  }

  /** Replaces the snapshot on disk. The write is durable after the next `sync`. */
  saveSnapshot(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    this.capabilities.disk.write("snapshot", snapshot);
  }

  /**
   * A new leader probes each follower from the end of its own log, and appends an empty entry in
   * its term.
   */
  override becomeLeader(): void {
    this.role = "leader";
    this.leaderId = this.name;
    this.electionTimer.stop();
    this.capabilities.timers.set("heartbeat", this.replication.heartbeatInterval);
    this.progress = new Map();
    for (const name of this.replication.servers) {
      this.progress.set(name, new Progress(this.log.lastIndex + 1, this.replication.maxInflight));
    }
    propose(this, null);
  }

  /** The names of the other servers. */
  get others(): string[] {
    return this.replication.servers.filter((name) => name !== this.name);
  }

  /** Sends each follower its missing entries and the commit index. */
  broadcastAppend(): void {
    for (const name of this.others) sendAppend(this, name, { evenEmpty: true });
  }

  /**
   * A heartbeat is an empty AppendEntries at the follower's `matchIndex`, so it is always accepted
   * and its `leaderCommit` is safe to use. etcd uses a separate message, MsgHeartbeat, which
   * carries the smaller of matchIndex and commitIndex.
   */
  protected override sendHeartbeats(): void {
    this.capabilities.timers.set("heartbeat", this.replication.heartbeatInterval);
    for (const name of this.others) {
      const matchIndex = this.progress.get(name)?.matchIndex ?? 0;
      const term = this.log.term(matchIndex);
      this.send(name, {
        type: "AppendEntries",
        term: this.hardState.currentTerm,
        leaderId: this.name,
        prevLogIndex: term === undefined ? 0 : matchIndex,
        prevLogTerm: term ?? 0,
        entries: [],
        leaderCommit: this.commitIndex,
      });
    }
  }

  #respond(client: string, response: ClientResponse): void {
    this.capabilities.net.send(client, response);
  }
}
