import type {
  Capabilities,
  HttpRequest,
  Json,
  PeerCertificate,
  RoundTripper,
  Timer,
} from "@reconcile/api";
import { defaultRequestTimeout } from "@/labs/handler-chain/solution/chain";
import { ConnectionError, HttpClient } from "@/labs/world/http/client";
import { asJson, frameFor } from "@/labs/world/http/frames";
import { messageOf } from "@/lib/contract/message-of";

const server = "apiserver";
const pings = { readIdleTimeout: 3_000, pingTimeout: 1_500 };

/**
 * A process that sends plain HTTP requests to the API server.
 * @param timeout how long a read may take, and how long the server may be silent during a write, in ms
 */
export function httpUser(capabilities: Capabilities, timeout: number) {
  const reads = new HttpClient(capabilities, server, { timeout, ...pings });
  const writes = new WriteClient(capabilities, timeout);
  return {
    start() {},
    onMessage(from: string, message: Json): void {
      reads.onMessage(from, message);
      writes.onMessage(from, message);
    },
    as:
      (peer: PeerCertificate): RoundTripper =>
      (request) =>
        (request.method === "GET" ? reads : writes).roundTrip({ ...request, peer }),
  };
}

/** Waits for a write's response for as long as the server answers pings. A write that a client gives up on would still take effect. */
class WriteClient {
  readonly #capabilities: Capabilities;
  readonly #maxSilenceMs: number;
  readonly #http: HttpClient;
  /** The next ping or deadline of each request that has no response yet, by its id. */
  readonly #timers = new Map<number, Timer>();
  /** The ids of the requests whose server has stopped answering. */
  readonly #unanswered = new Set<number>();
  #lastId = 0;

  constructor(capabilities: Capabilities, maxSilenceMs: number) {
    this.#capabilities = capabilities;
    this.#maxSilenceMs = maxSilenceMs;
    const { clock, random, net } = capabilities;
    const send: typeof net.send = (to, message) => {
      const frame = frameFor("server", message);
      if (frame?.http === "request") this.#lastId = frame.id;
      net.send(to, message);
    };
    // The server's own timeout ends a request first.
    const timeout = defaultRequestTimeout + maxSilenceMs;
    this.#http = new HttpClient({ clock, random, net: { ...net, send } }, server, {
      timeout,
      ...pings,
    });
  }

  roundTrip(request: HttpRequest): ReturnType<RoundTripper> {
    const response = this.#http.roundTrip(request);
    const id = this.#lastId;
    this.#pingLater(id);
    return response.then(
      (result) => {
        this.#stopPinging(id);
        return result;
      },
      (error: unknown) => {
        this.#stopPinging(id);
        const cause = this.#unanswered.delete(id)
          ? `no answer from ${server} within ${this.#maxSilenceMs} ms`
          : messageOf(error);
        throw new ConnectionError(`${cause}. If the request arrived, it may have taken effect`);
      },
    );
  }

  onMessage(from: string, message: Json): void {
    const frame = frameFor("client", message);
    if (frame?.http === "pong" && this.#timers.has(frame.id)) this.#pingLater(frame.id);
    else this.#http.onMessage(from, message);
  }

  #pingLater(id: number): void {
    const { clock, net } = this.#capabilities;
    const giveUp = () => {
      this.#unanswered.add(id);
      this.#http.onMessage(server, asJson({ http: "reset", id }));
    };
    const ping = () => {
      net.send(server, asJson({ http: "ping", id }));
      this.#timers.set(id, clock.setTimer(pings.pingTimeout, giveUp));
    };
    this.#stopPinging(id);
    this.#timers.set(id, clock.setTimer(this.#maxSilenceMs - pings.pingTimeout, ping));
  }

  #stopPinging(id: number): void {
    this.#timers.get(id)?.stop();
    this.#timers.delete(id);
  }
}
