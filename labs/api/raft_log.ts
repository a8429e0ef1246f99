// What the servers of the replicated-log lab have besides the messages of ./raft: a state machine, snapshots, clients.
import type { Json } from "@/lib/sim/capabilities";
import type { Entry, RaftConfig, Term } from "./raft";

/**
 * The replicated state, which changes only by applying commands in order. Servers that apply the
 * same commands in the same order have the same state.
 */
export interface StateMachine {
  /**
   * Applies one committed entry, and returns the result for the client that sent its command. A
   * leader's empty entry changes nothing.
   */
  apply(entry: Entry): Json;
  /** Returns the whole state as data. */
  snapshot(): Json;
  /** Replaces the whole state with a result of `snapshot`, from this server or another. */
  restore(data: Json): void;
}

/**
 * The state after applying an entry. It replaces that entry and all earlier ones. etcd:
 * raftpb.Snapshot.
 */
export type Snapshot = {
  /** Index and term of the last entry whose effect is in `data`. */
  readonly lastIncludedIndex: number;
  readonly lastIncludedTerm: Term;
  readonly data: Json;
};

/** The replication settings that every server gets at startup. */
export interface ReplicationConfig extends RaftConfig {
  /**
   * The maximum number of entries per message. The rest follow in later messages. etcd:
   * MaxSizePerMsg, in bytes (1 MiB).
   */
  readonly maxEntries: number;
  /**
   * The maximum number of unacknowledged messages with entries per follower. etcd: MaxInflightMsgs, 512.
   */
  readonly maxInflight: number;
  /**
   * A snapshot is taken when this many entries have been applied since the last one. etcd:
   * `--snapshot-count`, 10,000.
   */
  readonly snapshotCount: number;
  /**
   * This many entries before a snapshot stay in the log, for followers that are slightly behind.
   * etcd: SnapshotCatchUpEntries, 5,000.
   */
  readonly catchUpEntries: number;
}

/**
 * An operation on the key-value store. A key that was never written has the empty string as its
 * value.
 */
export type KeyValueOperation =
  | { readonly op: "get"; readonly key: string }
  | { readonly op: "put" | "append"; readonly key: string; readonly value: string };

/** The command of an entry: an operation, and who asked for it. */
export type KeyValueCommand = {
  readonly client: string;
  /**
   * Numbers the client's operations. A client that gets no response retries the operation with the
   * same number.
   */
  readonly sequence: number;
  readonly operation: KeyValueOperation;
};

/** A client's request to any server. A client has only one operation in flight at a time. */
export type ClientRequest = {
  readonly type: "ClientRequest";
  readonly sequence: number;
  readonly operation: KeyValueOperation;
};

export type ClientResponse =
  /** The operation was applied. `value` is the key's value after a `get`, and empty otherwise. */
  | {
      readonly type: "ClientResponse";
      readonly sequence: number;
      readonly ok: true;
      readonly value: string;
    }
  /** This server is not the leader, but may know which server is. */
  | {
      readonly type: "ClientResponse";
      readonly sequence: number;
      readonly ok: false;
      readonly leaderId: string | null;
    };
