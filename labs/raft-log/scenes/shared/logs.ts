import type { Item, Place, PlaceState } from "@/lib/contract/scene";
import { Simulation, type Capabilities } from "@/lib/sim";
import type {
  ClientRequest,
  ClientResponse,
  Json,
  RaftMessage,
  ReplicationConfig,
} from "@reconcile/api";
import { wordOf } from "../../observe";
import { KeyValue } from "../../solution/kv";
import { Server } from "../../solution/server";
import { Entries } from "../../starter/entries";

/** No timer runs out by itself: a scene decides who campaigns, and when. */
const never = 1_000_000;

export interface LogsOptions {
  /** The terms of the entries that each server starts with, by the server's name. */
  readonly logs: Readonly<Record<string, readonly number[]>>;
  /** The class of the servers. The default is the lab's reference. */
  readonly server?: typeof Server;
  /** The most entries that one message carries. */
  readonly maxEntries?: number;
}

/** Servers and one client, on a network where every message takes 1 ms. */
export class Logs {
  readonly sim = new Simulation({ seed: 1, network: { delay: 1 } });
  /** The messages that the servers have sent each other, oldest first. */
  readonly sent: { readonly from: string; readonly to: string; readonly message: RaftMessage }[] =
    [];
  readonly #names: readonly string[];
  readonly #responses: ClientResponse[] = [];
  #client: Capabilities["net"] | undefined;
  #sequence = 0;

  constructor({ logs, server = Server, maxEntries = 16 }: LogsOptions) {
    this.#names = Object.keys(logs);
    const config: ReplicationConfig = {
      servers: this.#names,
      electionTimeout: never,
      heartbeatInterval: never,
      maxEntries,
      maxInflight: 16,
      snapshotCount: never,
      catchUpEntries: 0,
    };
    const currentTerm = Math.max(0, ...Object.values(logs).flat());
    for (const [name, terms] of Object.entries(logs)) {
      this.sim.spawn(name, (capabilities) => {
        const { disk, net } = capabilities;
        if (disk.keys().length === 0) {
          new Entries(disk).append(terms.map((term, i) => ({ index: i + 1, term, command: null })));
          disk.write("hardState", { currentTerm, votedFor: null });
          disk.sync();
        }
        const send = (to: string, message: Json) => {
          if (to in logs) this.sent.push({ from: name, to, message: message as RaftMessage });
          net.send(to, message);
        };
        return new server({ ...capabilities, net: { ...net, send } }, config, new KeyValue());
      });
    }
    this.sim.spawn("client", ({ net }) => {
      this.#client = net;
      return {
        onMessage: (_from: string, message: Json) =>
          void this.#responses.push(message as ClientResponse),
      };
    });
    this.sim.advanceSync(0);
  }

  server(name: string): Server {
    return this.sim.process(name).component as Server;
  }

  /** Delivers the messages that are under way, but not the replies to them. */
  hop(): void {
    this.sim.advanceSync(1);
  }

  /** Delivers messages until none is left. */
  settle(): void {
    this.sim.advanceSync(50);
  }

  elect(name: string): void {
    this.server(name).campaign();
    this.settle();
  }

  /** Sends the client's next request to a server, and waits until it has arrived. */
  request(to: string, operation: ClientRequest["operation"]): void {
    this.#client?.send(to, { type: "ClientRequest", sequence: ++this.#sequence, operation });
    this.hop();
  }

  /** The response to the client's last request, if there is one. */
  get response(): ClientResponse | undefined {
    return this.#responses.find(({ sequence }) => sequence === this.#sequence);
  }

  /** The value of a key in this server's own state machine. */
  valueAt(name: string, key: string): string | undefined {
    const { values } = this.server(name).machine.snapshot() as { values: [string, string][] };
    return new Map(values).get(key);
  }

  /** The terms of a server's entries. */
  termsOf(name: string): number[] {
    return this.server(name)
      .log.slice(1)
      .map(({ term }) => term);
  }

  /** Each log's commands, without the leaders' empty entries. An entry is dashed until its server knows that it is committed. */
  commands(): Record<string, PlaceState> {
    return this.#places((server) =>
      server.log
        .slice(1)
        .filter(({ command }) => command !== null)
        .map(({ index, command }) => ({
          label: wordOf(command),
          tone: index > server.commitIndex ? "faded" : undefined,
        })),
    );
  }

  /** Each log's terms. The entries of the term `marked` stand out. */
  terms(marked: number): Record<string, PlaceState> {
    return this.#places((server) =>
      server.log.slice(1).map(({ index, term }) => ({
        id: `${index}.${term}`,
        label: `t${term}`,
        tone: term === marked ? "new" : undefined,
      })),
    );
  }

  /** What each server's log held when the server was last seen running. */
  readonly #lastItems = new Map<string, Item[]>();

  #places(itemsOf: (server: Server) => Item[]): Record<string, PlaceState> {
    const place = (name: string): PlaceState => {
      if (!this.sim.process(name).running) {
        return {
          items: this.#lastItems.get(name) ?? [],
          note: { en: "down", zh: "宕机" },
          tone: "faded",
        };
      }
      const server = this.server(name);
      const items = itemsOf(server);
      this.#lastItems.set(name, items);
      const term = server.hardState.currentTerm;
      return server.role === "leader"
        ? { items, note: { en: `leader, term ${term}`, zh: `Leader，任期 ${term}` }, tone: "new" }
        : { items, note: { en: `term ${term}`, zh: `任期 ${term}` } };
    };
    return Object.fromEntries(this.#names.map((name) => [name, place(name)]));
  }
}

/** A place for each server's log. */
export function logPlaces(names: readonly string[], slots: number): Record<string, Place> {
  return Object.fromEntries(names.map((name) => [name, { kind: "queue", label: name, slots }]));
}

/** The picture of a client and three logs. */
export const clientAndLogs = {
  layout: ["n2 n1 n3", ". client ."],
  phone: ["client client", "n1 n1", "n2 n3"],
  places: {
    client: { kind: "process", label: { en: "Client", zh: "客户端" } },
    ...logPlaces(["n1", "n2", "n3"], 2),
  },
  links: ["client - n1", "n1 - n2", "n1 - n3"],
} as const;

export const emptyLogs = { n1: [], n2: [], n3: [] };

export const put = (value: string): ClientRequest["operation"] => ({ op: "put", key: "x", value });
