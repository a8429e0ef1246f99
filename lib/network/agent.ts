import type { Agent, ClientRequest } from "node:http";
import { isIP } from "node:net";
import { Duplex } from "node:stream";
import tls from "node:tls";
import { ProxyAgent } from "proxy-agent";
import { proxyFor } from "./proxy";
import { allowSlowHandshakes } from "./slow-handshakes";
import { TunnelRefused } from "./tunnel-refused";

type Options = Parameters<ProxyAgent["connect"]>[1];

interface Tunneling {
  connect(request: ClientRequest, options: Options): Promise<Duplex>;
}

/** Connects each request directly or through a proxy, as the proxy settings say for its URL. */
export class OutgoingAgent extends ProxyAgent {
  readonly #createSignal: () => AbortSignal;

  /** @param createSignal ends a connection. A request cannot do that while it waits for a tunnel */
  constructor(createSignal: () => AbortSignal) {
    super();
    this.#createSignal = createSignal;
  }

  override async connect(request: ClientRequest, options: Options): Promise<Agent> {
    allowSlowHandshakes();
    const scheme = options.secureEndpoint ? "https" : "http";
    const proxy = proxyFor(new URL(`${scheme}://${String(request.getHeader("host"))}`));
    if (!proxy) return options.secureEndpoint ? this.httpsAgent : this.httpAgent;
    const settings = { getProxyForUrl: () => proxy.href, signal: this.#createSignal() };
    const agent = await new ProxyAgent(settings).connect(request, options);
    if (!options.secureEndpoint) return agent;
    // The base class accepts a socket too, although ProxyAgent's type names only agents.
    return openTunnel(agent as unknown as Tunneling, request, options) as Promise<never>;
  }
}

/**
 * The library starts TLS directly on the tunnel's socket. Node refuses a socket that has unread
 * data, such as a server's handshake that arrived quickly, so TLS runs over a stream here.
 */
async function openTunnel(
  agent: Tunneling,
  request: ClientRequest,
  options: Options,
): Promise<Duplex> {
  // A SOCKS proxy has no status, and the library throws if it refuses.
  let status = 200;
  request.once("proxyConnect", ({ statusCode }: { statusCode: number }) => {
    status = statusCode;
  });
  const tunnel = await agent.connect(request, { ...options, secureEndpoint: false });
  if (status !== 200) {
    tunnel.destroy();
    throw new TunnelRefused(status);
  }
  const host = options.host ?? "";
  // @ts-expect-error Node documents such a pair, but its types allow only a pair of web streams.
  const socket = Duplex.from({ readable: tunnel, writable: tunnel });
  return tls.connect({ host, socket, ...(!isIP(host) && { servername: host }) });
}
