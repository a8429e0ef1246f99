import { accountHeader } from "@/lib/contract/work";
import { expectedAccount, noteSessionValid } from "./page-owner";

/** What came of a request. `offline`: no answer at all; a failed fetch must never look like empty content. */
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
  /** It goes out although the page does, too. */
  readonly keepalive?: boolean;
  /** After so long, the server counts as out of reach. */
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
    if (response.status === 401 && (value as { code?: string }).code === "account-changed")
      noteSessionValid();
    return response.ok
      ? { kind: "ok", value: value as T }
      : { kind: "problem", status: response.status, body: value as Record<string, unknown> };
  } catch {
    // An answer that is not ours: a proxy's page, or one cut short.
    return response.ok
      ? { kind: "offline" }
      : { kind: "problem", status: response.status, body: {} };
  }
}

/** The body of an answer, or undefined where there is none to be had; what to make of that is the caller's. */
export async function getJson<T>(url: string): Promise<T | undefined> {
  const answer = await call<T>((...args) => fetch(...args), "GET", url);
  return answer.kind === "ok" ? answer.value : undefined;
}
