import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import { text } from "node:stream/consumers";
import { ProxyAgent } from "proxy-agent";
import type { Text } from "@/lib/contract/text";
import { TunnelAgent } from "./tunnel-agent";
import { message, Refusal } from "./messages";
import { proxyFor, type Variables } from "./proxy";

export interface Reply {
  readonly status: number;
  readonly location: string | undefined;
  readonly body: string;
  /** The proxy that the request went through, without its password. */
  readonly proxy: string | undefined;
}

type Advice = Parameters<typeof message>[0] & `advice${string}`;

/** How long the other side may be silent. A firewall that drops packets never answers. */
const patienceMs = 30_000;

/** Sends a request, with POST if there is a body. Throws a {@link Refusal} that says what to do if no response arrives. */
export async function send(
  url: URL,
  headers: Readonly<Record<string, string>>,
  body?: string,
  env: Variables = process.env,
): Promise<Reply> {
  const via = proxyFor(url, env);
  const proxy = via && `${via.protocol}//${via.host}`;
  const stop = new AbortController();
  const { signal } = stop;
  // The signal also ends a connection to the proxy that the request does not own yet.
  const options = { getProxyForUrl: () => via?.href ?? "", signal };
  const secure = url.protocol === "https:";
  const agent = via && secure ? new TunnelAgent(options) : new ProxyAgent(options);
  const request = (secure ? https : http).request(url, {
    method: body === undefined ? "GET" : "POST",
    headers,
    agent,
    signal,
  });
  const timer = setTimeout(() => stop.abort(), patienceMs);
  // An error after the response has begun reaches us through the response.
  request.on("error", () => undefined).end(body);
  try {
    const [response] = (await once(request, "response", { signal })) as [IncomingMessage];
    const received = text(
      response.setEncoding("utf8").map((chunk: string) => (timer.refresh(), chunk)),
    );
    const {
      statusCode: status = 0,
      headers: { location },
    } = response;
    return { status, location, proxy, body: await received };
  } catch (error) {
    const { code, message: said } = error as NodeJS.ErrnoException;
    const reason = signal.aborted ? "ETIMEDOUT" : (code ?? said);
    throw unreachable(url.origin, reason, adviceFor(reason, proxy), proxy);
  } finally {
    clearTimeout(timer);
    agent.destroy();
  }
}

function adviceFor(reason: string, proxy: string | undefined): Advice {
  if (/CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/.test(reason)) return "adviceClock";
  if (reason === "ERR_TLS_CERT_ALTNAME_INVALID") return "adviceCertificateName";
  if (/CERT|UNABLE_TO_VERIFY/.test(reason)) return "adviceCertificate";
  if (/EPROTO|WRONG_VERSION_NUMBER/.test(reason)) return "adviceNoTls";
  if (proxy) return "adviceProxy";
  if (/ENOTFOUND|EAI_/.test(reason)) return "adviceName";
  return reason === "ECONNREFUSED" ? "adviceRefused" : "adviceNetwork";
}

export function unreachable(site: string, reason: string, advice: Advice, proxy = ""): Refusal {
  const parts: Text[] = [
    message("unreachable", { site, reason }),
    message(advice, { proxy, host: new URL(site).hostname }),
  ];
  const joined = (lang: keyof Text) => parts.map((part) => part[lang]).join("\n");
  return new Refusal({ en: joined("en"), zh: joined("zh") });
}
