import type {
  AsyncComponent,
  Capabilities,
  Etcd,
  HttpRequest,
  HttpResponse,
  Json,
  RaftMessage,
  RangeRequest,
  ReplicationConfig,
  WatchCreateRequest,
} from "@reconcile/api";
import { answer, maxRequestBytes, streamOf, tooLarge } from "@/labs/world/etcd/etcd-process";
import { leaderChanged, notLeader, statusPath } from "./member-protocol";
import { paths } from "@/labs/world/etcd/protocol";
import { HttpServer } from "@/labs/world/http/server";
import { RaftNode, type NodeStatus, type RaftPrograms } from "./raft-node";
import { ReadIndex, type ReadIndexMessage } from "./read-index";
import { operationOf, outcomeOf, StoreMachine, type ApplyResult } from "./store-machine";

/** The election timeout is etcd's. Heartbeats are five times rarer, so that an idle cluster is cheap to simulate, and snapshots ten times more frequent. */
export const defaultReplication: Omit<ReplicationConfig, "servers"> = {
  electionTimeout: 1_000,
  heartbeatInterval: 500,
  maxEntries: 64,
  maxInflight: 512,
  snapshotCount: 1_000,
  catchUpEntries: 500,
};

export interface MemberOptions {
  readonly programs: RaftPrograms;
  readonly config: ReplicationConfig;
  newStore(): Etcd;
  /** Called after each Raft message, with the store and the index of the last entry in it. */
  onProgress?(store: Etcd, appliedIndex: number): void;
}

/** A member of a replicated etcd. The leader serves reads and writes, and any member serves watches. */
export class EtcdMember implements AsyncComponent {
  readonly #machine: StoreMachine;
  readonly #node: RaftNode;
  readonly #reads: ReadIndex;
  readonly #http: HttpServer;
  readonly #onProgress: MemberOptions["onProgress"];
  /** Writes that are in the log and not yet applied. */
  readonly #writes = new Set<(outcome: ApplyResult) => void>();

  constructor(
    capabilities: Capabilities,
    { programs, config, newStore, onProgress }: MemberOptions,
  ) {
    this.#onProgress = onProgress;
    this.#machine = new StoreMachine(newStore);
    this.#node = new RaftNode(capabilities, {
      programs,
      config,
      machine: this.#machine,
      onHeartbeat: () => this.#reads.ask(),
      onStepDown: () => {
        this.#reads.abort();
        for (const finish of this.#writes) finish({ error: leaderChanged });
      },
    });
    const peers = config.servers.filter((name) => name !== capabilities.name);
    this.#reads = new ReadIndex(capabilities.net, this.#node, peers);
    this.#http = new HttpServer(capabilities, (request) => this.#serve(request));
  }

  get status(): NodeStatus {
    return this.#node.status;
  }

  start(): void {
    this.#node.start();
  }

  onTimer(name: string): void {
    this.#node.onTimer(name);
  }

  onMessage(from: string, json: Json): void {
    if (this.#http.onMessage(from, json)) return;
    const message = json as RaftMessage | ReadIndexMessage;
    if ("round" in message) this.#reads.onMessage(from, message);
    else {
      this.#node.onMessage(from, message);
      this.#onProgress?.(this.#machine.store, this.#node.appliedIndex);
    }
    this.#reads.advance();
  }

  async #serve({ url, body = "" }: HttpRequest): Promise<HttpResponse> {
    if (url === statusPath) return answer(200, this.status);
    if (body.length > maxRequestBytes) return answer(400, tooLarge);
    // A body that isn't JSON fails here, before it can get into the log.
    const request = JSON.parse(body) as unknown;
    if (url === paths.watch) {
      const watch = this.#machine.watch(request as WatchCreateRequest);
      return { status: 200, headers: {}, body: streamOf(watch) };
    }
    if (!this.#node.isLeader) return answer(503, notLeader);
    if (url === paths.txn || url === paths.compact) return responseOf(await this.#write(url, body));
    if (url !== paths.range) throw new Error(`etcd serves nothing at ${url}`);
    if (!(await this.#reads.confirm())) return answer(503, notLeader);
    return responseOf(outcomeOf(() => this.#machine.store.range(request as RangeRequest)));
  }

  #write(url: string, body: string): Promise<ApplyResult> {
    return new Promise((resolve) => {
      const finish = (outcome: ApplyResult) => {
        this.#writes.delete(finish);
        resolve(outcome);
      };
      this.#writes.add(finish);
      this.#node.propose(operationOf(url, body), (result) =>
        finish(JSON.parse(result) as ApplyResult),
      );
    });
  }
}

const responseOf = (outcome: ApplyResult): HttpResponse =>
  "error" in outcome ? answer(400, outcome.error) : answer(200, outcome.response);
