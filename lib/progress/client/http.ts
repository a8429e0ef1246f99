import { accountHeader } from "@/lib/contract/work";
import { currentSession, expectedAccount, noteSessionValid } from "./page-owner";
import { noteSessionRefused } from "./reader";

/**
 * The result of a request. `offline` means that no usable response arrived, so that callers never
 * mistake a failed request for empty content.
 */
export type Answer<T> =
  | { readonly kind: "ok"; readonly value: T }
  | { readonly kind: "offline" }
  | {
      readonly kind: "problem";
      readonly status: number;
      readonly body: Readonly<Record<string, unknown>>;
    };

export type Fetch = typeof fetch;

export interface CallOptions {
  readonly headers?: Readonly<Record<string, string>>;
  /** The browser completes the request even if the page closes. */
  readonly keepalive?: boolean;
  /** The request's timeout. After it, the result is `offline`. */
  readonly patienceMs?: number;
}

/**
 * Sends a request for the page's account. The server refuses it if another one has signed in since.
 * The response's shape is not checked, because it comes from the same application.
 */
export async function call<T>(
  fetcher: Fetch,
  method: "GET" | "PUT" | "POST" | "PATCH" | "DELETE",
  url: string,
  body?: unknown,
  { headers = {}, keepalive = false, patienceMs = 60_000 }: CallOptions = {},
): Promise<Answer<T>> {
  const account = expectedAccount();
  const session = currentSession();
  let response: Response;
  try {
    response = await fetcher(url, {
      method,
      keepalive,
      cache: "no-store",
      credentials: "same-origin",
      signal: AbortSignal.timeout(patienceMs),
      headers: {
        ...(body !== undefined && { "content-type": "application/json" }),
        ...(account && { [accountHeader]: account }),
        ...headers,
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
  } catch {
    return { kind: "offline" };
  }
  try {
    const value = (await response.json()) as unknown;
    const refusal = response.status === 401 && (value as { code?: string }).code;
    if (refusal === "account-changed") noteSessionValid();
    if (refusal === "sign-in-required") noteSessionRefused(session);
    return response.ok
      ? { kind: "ok", value: value as T }
      : { kind: "problem", status: response.status, body: value as Record<string, unknown> };
  } catch {
    // The body is not JSON: it is a proxy's page, or it was cut short.
    return response.ok
      ? { kind: "offline" }
      : { kind: "problem", status: response.status, body: {} };
  }
}

/** Returns the body of a GET request's response, or undefined if the request fails. */
export async function getJson<T>(url: string): Promise<T | undefined> {
  const answer = await call<T>((...args) => fetch(...args), "GET", url);
  return answer.kind === "ok" ? answer.value : undefined;
}
