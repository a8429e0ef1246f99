import type {
  Capabilities,
  HttpRequest,
  HttpResponse,
  Json,
  RaftStatus,
  WatchChan,
  WatchCreateRequest,
  WatchResponse,
} from "@reconcile/api";
import { HttpClient } from "@/labs/world/http/client";
import { etcdTimeouts, type EtcdClient } from "@/labs/world/etcd/etcd-client";
import { RemoteEtcd } from "@/labs/world/etcd/etcd-connection";
import { statusPath } from "./member-protocol";
import { paths } from "@/labs/world/etcd/protocol";

/** How long a search for the leader waits for the members' responses, in ms. */
const searchTime = 50;
/** A request that is this old is not sent again, in ms. It outlasts a timeout and an election. */
const retryTime = 4_000;
/** Watches are rarely pinged, because a failed request or a new term reveals sooner that they may be dead. */
const timeouts = { ...etcdTimeouts, readIdleTimeout: 10_000 };

/** Sends each request to the leader of a replicated etcd, and looks for the new leader when a request fails. */
class LeaderConnection {
  readonly members: ReadonlyMap<string, HttpClient>;
  readonly #clock: Capabilities["clock"];
  readonly #onDisruption: () => void;
  #leader: HttpClient;
  #term = 0;
  #search: Promise<boolean> | undefined;

  /** @param onDisruption called when a request got no response, and when a new term has a leader */
  constructor(capabilities: Capabilities, members: readonly string[], onDisruption: () => void) {
    this.#clock = capabilities.clock;
    this.#onDisruption = onDisruption;
    this.members = new Map(
      members.map((name) => [name, new HttpClient(capabilities, name, timeouts)]),
    );
    this.#leader = this.members.get(members[0]!)!;
    void this.findLeader();
  }

  /** A write is sent again only if a member has refused it. After a timeout, nobody knows whether it took effect. */
  async roundTrip(request: HttpRequest): Promise<HttpResponse> {
    const deadline = this.#clock.now() + retryTime;
    const mayRetry = async () => (await this.findLeader()) && this.#clock.now() < deadline;
    if (this.#search) await this.#search;
    for (;;) {
      try {
        const response = await this.#leader.roundTrip(request);
        if (response.status !== 503 || !(await mayRetry())) return response;
      } catch (error) {
        if (request.url !== paths.watch) this.#onDisruption();
        if (!(await mayRetry()) || request.url !== paths.range) throw error;
      }
    }
  }

  /** Asks all members who leads. Resolves to whether any of them responded. */
  findLeader(): Promise<boolean> {
    return (this.#search ??= this.#askMembers().finally(() => (this.#search = undefined)));
  }

  async #askMembers(): Promise<boolean> {
    let isReachable = false;
    for (const member of this.members.values()) {
      member.roundTrip({ method: "POST", url: statusPath, headers: {} }).then(
        ({ body }) => {
          isReachable = true;
          this.#consider(member, JSON.parse(body as string) as RaftStatus);
        },
        () => {},
      );
    }
    await this.#clock.sleep(searchTime);
    return isReachable;
  }

  /** A leader that has been replaced without knowing it has an older term. */
  #consider(member: HttpClient, { role, currentTerm }: RaftStatus): void {
    if (role !== "leader" || currentTerm <= this.#term) return;
    const isFirst = this.#term === 0 && member === this.#leader;
    this.#term = currentTerm;
    this.#leader = member;
    if (!isFirst) this.#onDisruption();
  }
}

/** A client of a replicated etcd. Requests follow the leader, and so do watches, without losing or repeating an event. */
export class FailoverClient extends RemoteEtcd implements EtcdClient {
  readonly #connection: LeaderConnection;
  readonly #streams: Set<WatchChan>;

  constructor(capabilities: Capabilities, members: readonly string[]) {
    const streams = new Set<WatchChan>();
    // A stream may have lost events, or lead to an old leader that gets no more. Each watch resumes by itself.
    const connection = new LeaderConnection(capabilities, members, () => {
      for (const stream of streams) stream.cancel();
    });
    super((request) => connection.roundTrip(request));
    this.#connection = connection;
    this.#streams = streams;
  }

  onMessage(from: string, message: Json): boolean {
    return this.#connection.members.get(from)?.onMessage(from, message) ?? false;
  }

  /** Ends when no member can be reached, or when it loses its member before it knows a revision to resume from. */
  override watch(request: WatchCreateRequest): WatchChan {
    let { startRevision = 0 } = request;
    let isOver = false;
    const open = () => {
      const opened = super.watch({ ...request, startRevision });
      this.#streams.add(opened);
      return opened;
    };
    let stream = open();
    const close = () => {
      stream.cancel();
      this.#streams.delete(stream);
    };
    const cancel = () => {
      isOver = true;
      close();
    };
    const next = async (): Promise<WatchResponse | undefined> => {
      while (!isOver) {
        const response = await stream.next();
        if (response && !response.canceled) {
          const last = response.events.at(-1);
          if (last) startRevision = last.kv.modRevision + 1;
          return response;
        }
        close();
        const mayResume = !isOver && startRevision > 0 && !response?.compactRevision;
        const resumes = mayResume && (await this.#connection.findLeader());
        if (isOver) break;
        if (!resumes) {
          isOver = true;
          return response ?? connectionLost;
        }
        stream = open();
      }
      return undefined;
    };
    return {
      next,
      cancel,
      async *[Symbol.asyncIterator]() {
        for (let response = await next(); response; response = await next()) yield response;
      },
    };
  }
}

const connectionLost: WatchResponse = {
  header: { revision: 0 },
  events: [],
  canceled: true,
  compactRevision: 0,
};
