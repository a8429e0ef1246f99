import type {
  Capabilities,
  CreateMode,
  Json,
  KeeperErrorCode,
  KeeperState,
  Stat,
  WatchedEvent,
  ZooKeeper,
  ZooKeeperWatcher,
} from "@reconcile/api";
import type { Call, ClientMessage, Content, SeenWatch, ServerMessage } from "./protocol";
import type * as solution from "./solution";

export const sessionTimeout = 6000;

interface Pending {
  readonly call: Call;
  readonly watcher: ZooKeeperWatcher | undefined;
  /** How often it was sent. The server may have carried it out as often. */
  sent: number;
  readonly resolve: (answer: Answer) => void;
  readonly reject: (error: Error) => void;
}

interface Answer {
  readonly value: Json;
  readonly stat: Stat | undefined;
}

interface Watch extends SeenWatch {
  readonly watchers: Set<ZooKeeperWatcher>;
}

/** ZooKeeper's client library (ClientCnxn.java), with the retries that Curator adds to it. It lives in a process, and speaks to the process `zookeeper`. */
export class ZooKeeperClient implements ZooKeeper {
  sessionId = 0;
  state: KeeperState = "Disconnected";
  readonly #cap: Pick<Capabilities, "clock" | "net">;
  readonly #exceptions: Pick<typeof solution.keeper_exception, "KeeperException">;
  readonly #listeners: ((state: KeeperState) => void)[] = [];
  readonly #pending = new Map<number, Pending>();
  readonly #watches = new Map<string, Watch>();
  #timeout = sessionTimeout;
  #connection: number;
  /** Messages on this connection so far. */
  #sent = 0;
  #received = 0;
  #lastId = 0;
  #heardAt = 0;
  #sentAt = 0;

  constructor(
    cap: Pick<Capabilities, "clock" | "net">,
    exceptions: Pick<typeof solution.keeper_exception, "KeeperException">,
  ) {
    this.#cap = cap;
    this.#exceptions = exceptions;
    // Above all numbers that an earlier life of the process has used: there is at most one connection a millisecond.
    this.#connection = Math.ceil(cap.clock.now());
  }

  /** Asks for a session, and keeps it alive from then on. */
  start(): void {
    this.#pulse();
  }

  onStateChange(listener: (state: KeeperState) => void): void {
    this.#listeners.push(listener);
  }

  async create(path: string, data: string, mode: CreateMode): Promise<string> {
    return (await this.#call({ call: "create", path, data, mode })).value as string;
  }

  async delete(path: string, version = -1): Promise<void> {
    await this.#call({ call: "delete", path, version });
  }

  async setData(path: string, data: string, version = -1): Promise<Stat> {
    return (await this.#call({ call: "setData", path, data, version })).stat!;
  }

  async exists(path: string, watcher?: ZooKeeperWatcher): Promise<Stat | undefined> {
    return (await this.#call({ call: "exists", path }, watcher)).stat;
  }

  async getData(path: string, watcher?: ZooKeeperWatcher): Promise<{ data: string; stat: Stat }> {
    const { value, stat } = await this.#call({ call: "getData", path }, watcher);
    return { data: value as string, stat: stat! };
  }

  async getChildren(path: string, watcher?: ZooKeeperWatcher): Promise<string[]> {
    return (await this.#call({ call: "getChildren", path }, watcher)).value as string[];
  }

  onMessage(json: Json): void {
    const message = json as ServerMessage;
    // What comes from an earlier connection was lost with it.
    if (message.connection !== this.#connection || this.state === "Expired") return;
    if (message.kind === "expired") return this.#expire();
    const isBroken = message.kind === "closed" || message.place > this.#received + 1;
    if (isBroken) {
      this.#disconnect();
      return this.#connect();
    }
    if (message.place <= this.#received) return;
    this.#received += 1;
    this.#heardAt = this.#cap.clock.now();
    switch (message.kind) {
      case "connected":
        this.sessionId = message.session;
        this.#timeout = message.timeout;
        this.#become("SyncConnected");
        for (const id of this.#pending.keys()) this.#sendCall(id);
        return;
      case "event":
        return this.#fire(message);
      case "result":
      case "error":
        return this.#settle(message);
    }
  }

  #call(
    call: Pick<Call, "call" | "path"> & Partial<Call>,
    watcher?: ZooKeeperWatcher,
  ): Promise<Answer> {
    if (this.state === "Expired") return Promise.reject(this.#error("SessionExpired"));
    const id = ++this.#lastId;
    const all = {
      data: "",
      mode: "PERSISTENT",
      version: -1,
      watch: watcher !== undefined,
    } as const;
    return new Promise((resolve, reject) => {
      this.#pending.set(id, { call: { ...all, ...call }, watcher, sent: 0, resolve, reject });
      if (this.state === "SyncConnected") this.#sendCall(id);
    });
  }

  #sendCall(id: number): void {
    const pending = this.#pending.get(id)!;
    const { sessionId: session } = this;
    this.#send({ kind: "call", session, id, ...pending.call });
    pending.sent += 1;
  }

  #settle(message: Extract<ServerMessage, { kind: "result" | "error" }>): void {
    const pending = this.#pending.get(message.id);
    if (pending === undefined) return;
    this.#pending.delete(message.id);
    const { call, watcher, sent } = pending;
    if (message.kind === "error") {
      // The first try deleted it, and its answer was lost.
      if (call.call === "delete" && message.code === "NoNode" && sent > 1)
        return pending.resolve({ value: null, stat: undefined });
      return pending.reject(this.#error(message.code, message.path));
    }
    if (watcher !== undefined) {
      const list = call.call === "getChildren";
      const key = `${call.path} ${String(list)}`;
      const watchers = (this.#watches.get(key)?.watchers ?? new Set()).add(watcher);
      this.#watches.set(key, { path: call.path, list, seen: message.stat, watchers });
    }
    pending.resolve({ value: message.value, stat: message.stat ?? undefined });
  }

  #fire({ type, path }: WatchedEvent): void {
    const lists =
      type === "NodeDeleted" ? [true, false] : type === "NodeChildrenChanged" ? [true] : [false];
    const watchers = new Set<ZooKeeperWatcher>();
    for (const list of lists) {
      const key = `${path} ${String(list)}`;
      for (const watcher of this.#watches.get(key)?.watchers ?? []) watchers.add(watcher);
      this.#watches.delete(key);
    }
    for (const watcher of watchers) watcher({ type, path });
  }

  /** Looks at the connection again and again: it may have broken without a word. */
  #pulse(): void {
    if (this.state === "Expired") return;
    const now = this.#cap.clock.now();
    if (this.state === "SyncConnected" && now - this.#heardAt >= (this.#timeout * 2) / 3)
      this.#disconnect();
    if (this.state === "Disconnected") this.#connect();
    else if (now - this.#sentAt >= this.#timeout / 3)
      this.#send({ kind: "ping", session: this.sessionId });
    this.#cap.clock.setTimer(this.#timeout / 6, () => this.#pulse());
  }

  #connect(): void {
    this.#connection += 1;
    this.#sent = 0;
    this.#received = 0;
    const watches = [...this.#watches.values()].map(({ path, list, seen }) => ({
      path,
      list,
      seen,
    }));
    const { sessionId: session } = this;
    this.#send({ kind: "connect", session, timeout: this.#timeout, watches });
  }

  #disconnect(): void {
    for (const [id, { call, sent, reject }] of [...this.#pending]) {
      if (sent > 0 && (call.call === "create" || call.call === "setData")) {
        this.#pending.delete(id);
        reject(this.#error("ConnectionLoss", call.path));
      }
    }
    this.#become("Disconnected");
  }

  #expire(): void {
    this.#become("Expired");
    for (const { reject } of this.#pending.values()) reject(this.#error("SessionExpired"));
    this.#pending.clear();
    const watchers = new Set([...this.#watches.values()].flatMap((watch) => [...watch.watchers]));
    for (const watcher of watchers) watcher({ type: "None", path: "" });
  }

  #become(state: KeeperState): void {
    if (state === this.state) return;
    this.state = state;
    for (const listener of this.#listeners) listener(state);
  }

  #send(message: Content<ClientMessage>): void {
    this.#sentAt = this.#cap.clock.now();
    const place = ++this.#sent;
    const whole = { ...message, connection: this.#connection, place } as ClientMessage;
    this.#cap.net.send("zookeeper", whole);
  }

  #error(code: KeeperErrorCode, path?: string): Error {
    return new this.#exceptions.KeeperException(code, path);
  }
}
