import type { Pod } from "@reconcile/api";
import type { DNSResponse, Question } from "@/labs/dns/starter/messages";
import type { DNSAnswer, Resolver } from "./dns";

/** Where an HTTP request goes. */
export interface Target {
  readonly host: string;
  readonly port: number;
  /** With it, the request is one UDP packet instead. */
  readonly datagram?: { readonly source: string; readonly payload: string };
  readonly path: string;
  /** The Host header. */
  readonly virtualHost: string;
  /** Only a Gateway's proxy and the API server read the following. The names of headers are in lower case. */
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly method?: string | undefined;
  readonly query?: string | undefined;
  readonly isTLS?: boolean;
}

/** The request's Authorization header, without which the API server is not called. */
export const credentialsOf = ({ headers }: Target): string | undefined =>
  headers?.["authorization"];

export type LookupFailure = "unknown-host" | "dns-timeout";
/** `api-server`: the connection reached the API server, but without a token, or for a write or a stream, which is not simulated. `closed`: a forwarded port accepted it, but could not pass it on. */
export type Failure = LookupFailure | "refused" | "timeout" | "api-server" | "closed";

/** One end of a connection. It has no pod if it is a node, a pod on the host's network, or outside the cluster. */
export interface Peer {
  readonly ip: string;
  readonly pod?: Pod | undefined;
}

/** After a Service's address was replaced with an endpoint's. */
export interface Connection {
  readonly from: Peer;
  readonly to: Peer;
  readonly protocol: "TCP" | "UDP";
  readonly port: number;
}

/** Where a request was stopped. */
export type Obstacle =
  | { readonly at: "resolver" | "name" }
  /** The name is an alias, and its target has no address. */
  | { readonly at: "alias"; readonly alias: string }
  /** A query did not get to a name server. */
  | { readonly at: "dns-route"; readonly server: string; readonly obstacle: Obstacle | undefined }
  /** The CoreDNS pod with this uid dropped a query, answered SERVFAIL, or denied a name that exists. */
  | {
      readonly at: "dns-server";
      readonly uid: string;
      readonly problem: "overloaded" | "failed" | "denied";
    }
  | { readonly at: "Ingress" | "Egress"; readonly connection: Connection }
  /** BGP has not given the node `from` a route to the pods on the node `to`. */
  | { readonly at: "route"; readonly from: string; readonly to: string }
  /** kube-proxy's rules have no endpoint for this address. */
  | { readonly at: "rules"; readonly ip: string }
  | {
      readonly at: "endpoint";
      /** The address that was called, and the endpoint that the rules chose for it. */
      readonly ip: string;
      readonly endpoint: { readonly ip: string; readonly port: number };
      readonly pod: Pod | undefined;
    };

/** The slowest query of a lookup that succeeded late. Times are in ms. */
export interface LookupDelay {
  readonly total: number;
  readonly queries: number;
  readonly name: string;
  readonly took: number;
  readonly hasFailed: boolean;
  readonly obstacle: Obstacle;
}

/** A request's way through a Gateway. The Gateway and the route are given as `namespace/name`. */
export interface Passage {
  readonly gateway: string;
  readonly route: string | undefined;
  readonly backend: { readonly namespace: string; readonly name: string } | undefined;
}

export type Reply =
  | { readonly failure: Failure; readonly obstacle?: Obstacle | undefined }
  | {
      readonly failure?: undefined;
      readonly status: number;
      readonly body: string;
      /** The target of a redirect. */
      readonly location?: string;
      readonly via?: Passage;
      /** Set for an error that the ingress controller itself responds with. */
      readonly isFromIngress?: true;
      /** For a proxy's 502 or 504: where its own request was stopped. */
      readonly upstream?: Obstacle | undefined;
      readonly delay?: LookupDelay | undefined;
    };

/** A request, its sender and its reply. */
export interface RequestOutcome {
  readonly target: Target;
  readonly namespace: string;
  /** The uid of the pod that sent it. Undefined for the terminal. */
  readonly from: string | undefined;
  readonly reply: Reply;
}

export const timedOut: Reply = { failure: "timeout" };
export const refused: Reply = { failure: "refused" };

/** A proxy's response to its client, given the reply of its backend. */
export function relayed(reply: Reply): Exclude<Reply, { failure: Failure }> {
  if (!reply.failure) return reply;
  return reply.failure === "timeout"
    ? { status: 504, body: "504 Gateway Timeout", upstream: reply.obstacle }
    : { status: 502, body: "502 Bad Gateway", upstream: reply.obstacle };
}

/** The reason why a lookup found nothing. `refused`: nothing listens at the name server's address. */
export interface LookupError {
  readonly error: "NXDOMAIN" | "SERVFAIL" | "timeout" | "refused";
}

/** A pod's resolver. Its times are in ms. */
export interface DNSClient {
  /** Follows the search path. `server` replaces the pod's name servers. */
  lookUp(
    name: string,
    options: { server?: string | undefined; patience?: number | undefined; withIPv6?: boolean },
  ): Promise<DNSAnswer | LookupError>;
  query(
    server: string,
    question: Question,
    timeout: number,
  ): Promise<DNSResponse | "timeout" | "refused">;
}

/** The network as one pod sees it. A timeout may be reported early; the caller waits out the rest. */
export interface NetworkClient {
  readonly address: string;
  readonly resolver: Resolver;
  /** The answer of the zone itself, without CoreDNS pods. */
  resolve(name: string): DNSAnswer | LookupFailure;
  readonly dns?: DNSClient;
  /** The address that the pod's `hostAliases` give a name. Programs use it without asking DNS. */
  fixedAddress?(name: string): string | undefined;
  /** @param patience the longest wait for the host's address, in ms */
  request(target: Target, patience?: number): Promise<Reply>;
  /** Call after a failure. Says if the cause is that the internet isn't simulated. */
  noticeFor?(host: string): string | undefined;
}

/** Accepts `web`, `web:8080/path` and `https://web`. */
export function parseUrl(url: string, hostHeader?: string): Target | undefined {
  const [, scheme, name, port, path = "/", query] =
    /^(?:(https?):\/\/)?([\w.-]+)(?::(\d{1,5}))?(\/[^?#]*)?(?:\?([^#]*))?(?:#.*)?$/.exec(url) ?? [];
  if (name === undefined) return undefined;
  const host = name.toLowerCase();
  return {
    host,
    port: Number(port ?? (scheme === "https" ? 443 : 80)),
    path,
    virtualHost: hostHeader?.toLowerCase() ?? host,
    ...(query && { query }),
    ...(scheme === "https" && { isTLS: true }),
  };
}
