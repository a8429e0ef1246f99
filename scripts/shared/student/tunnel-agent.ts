import type { ClientRequest } from "node:http";
import { isIP } from "node:net";
import { Duplex } from "node:stream";
import tls from "node:tls";
import { ProxyAgent } from "proxy-agent";

type Options = Parameters<ProxyAgent["connect"]>[1];

interface Tunneling {
  connect(request: ClientRequest, options: Options): Promise<Duplex>;
}

/**
 * Sends https requests through a proxy. The library starts TLS directly on the tunnel's socket, and Node 24 refuses a socket that
 * already has unread data, which here is the server's handshake if it arrives quickly. So TLS runs over a stream instead.
 */
export class TunnelAgent extends ProxyAgent {
  override async connect(request: ClientRequest, options: Options): Promise<never> {
    const agent = (await super.connect(request, options)) as unknown as Tunneling;
    let refused = false;
    request.once("proxyConnect", ({ statusCode }: { statusCode: number }) => {
      refused = statusCode !== 200;
    });
    const tunnel = await agent.connect(request, { ...options, secureEndpoint: false });
    // The proxy's refusal becomes the request's response.
    if (refused) return tunnel as never;
    const host = options.host ?? "";
    const socket = Duplex.from({ readable: tunnel, writable: tunnel });
    // The base class accepts a socket too, although ProxyAgent's type names only agents.
    return tls.connect({ host, socket, ...(!isIP(host) && { servername: host }) }) as never;
  }
}
