import { text } from "node:stream/consumers";
import type { Text } from "@/lib/contract/text";
import { decodeBody, sendRequest } from "@/lib/network/client";
import { describeProxy } from "@/lib/network/proxy";
import { TunnelRefused } from "@/lib/network/tunnel-refused";
import { message, Refusal } from "./messages";

export interface Reply {
  readonly status: number;
  readonly location: string | undefined;
  readonly body: string;
  readonly isPlainText: boolean;
  /** The proxy that the request went through, without its password. */
  readonly proxy: string | undefined;
}

type Advice = Parameters<typeof message>[0] & `advice${string}`;

/** How long the other side may be silent. A firewall that drops packets never answers. */
const idleTimeoutMs = 30_000;

/** Sends a request, with POST if there is a body, or PUT if that has a precondition. Throws a {@link Refusal} that says what to do if no response arrives. */
export async function send(
  url: URL,
  headers: Readonly<Record<string, string>>,
  body?: string,
  patienceMs = idleTimeoutMs,
): Promise<Reply> {
  const proxy = describeProxy(url);
  const stop = new AbortController();
  const { signal } = stop;
  const method = body === undefined ? "GET" : "if-match" in headers ? "PUT" : "POST";
  const timer = setTimeout(() => stop.abort(), patienceMs);
  try {
    const response = await sendRequest(url, { method, headers, body, signal });
    const received = text(decodeBody(response).map((chunk: Buffer) => (timer.refresh(), chunk)));
    const {
      statusCode: status = 0,
      headers: { location },
    } = response;
    const isPlainText = response.headers["content-type"]?.startsWith("text/plain") ?? false;
    return { status, location, proxy, isPlainText, body: await received };
  } catch (error) {
    if (error instanceof TunnelRefused) {
      const advice = error.status === 407 ? "adviceProxyPassword" : "adviceProxy";
      throw createUnreachableError(url.origin, `HTTP ${error.status}`, advice, proxy);
    }
    const { code, message: errorMessage } = error as NodeJS.ErrnoException;
    const reason = signal.aborted ? "ETIMEDOUT" : (code ?? errorMessage);
    throw createUnreachableError(url.origin, reason, adviceFor(reason, proxy), proxy);
  } finally {
    clearTimeout(timer);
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

export function createUnreachableError(
  site: string,
  reason: string,
  advice: Advice,
  proxy = "",
): Refusal {
  const parts: Text[] = [
    message("unreachable", { site, reason }),
    message(advice, { proxy, host: new URL(site).hostname }),
  ];
  const joined = (lang: keyof Text) => parts.map((part) => part[lang]).join("\n");
  return new Refusal({ en: joined("en"), zh: joined("zh") });
}
