import * as z from "zod";
import { type Viewer, viewerOfRequest } from "@/lib/auth";
import { environment } from "@/lib/config";
import { isOwnOrigin } from "@/lib/config/site-address";
import { accountHeader } from "@/lib/contract/work";
import { outageOf } from "@/lib/db/outage";
import { Problem } from "@/lib/i18n/problem";
import { TooLarge } from "@/lib/i18n/too-large";
import type { Incoming, Outgoing } from "@/lib/server/exchange";
import { requestId } from "@/lib/server/request-id";
import { readJson } from "./request-body";
import { serverReady } from "./startup";

/** The default body limit. In JSON, one character of source code can take six bytes. */
const defaultMaxBytes = 1_300_000;

type Params = Readonly<Record<string, string | string[] | undefined>>;

/**
 * A Next route handler. For the routes in app/api/direct-routes.ts, our server calls `direct`
 * instead.
 */
export interface Handler {
  (request: Request, context: { readonly params: Promise<Params> }): Promise<Response>;
  readonly direct: (request: Incoming, params: Params) => Promise<Outgoing>;
}

interface Asked<Body, Who> {
  readonly request: Incoming;
  readonly viewer: Who;
  readonly body: Body;
  /** A path parameter, such as the `[lab]` of `drafts/[lab]`. */
  readonly param: (name: string) => string;
}

/** A read-only route for signed-in users. */
export function query(answer: (asked: Asked<undefined, Viewer>) => Promise<unknown>): Handler {
  return guarded(async (request, param) =>
    answer({
      request,
      viewer: await requireViewer(request),
      body: undefined,
      param,
    }),
  );
}

/**
 * A route that changes data, for signed-in users. It refuses cross-site requests.
 * @param explainSize can replace the error for a body over `maxBytes` with a more useful one
 */
export function mutation<Schema extends z.ZodType>(
  schema: Schema,
  answer: (asked: Asked<z.infer<Schema>, Viewer>) => Promise<unknown>,
  maxBytes = defaultMaxBytes,
  explainSize?: (param: (name: string) => string) => Problem | undefined,
): Handler {
  return guarded(async (request, param) => {
    checkSameSite(request);
    const viewer = await requireViewer(request);
    const body = await readJson(request, maxBytes).catch((error: unknown) => {
      throw (error instanceof TooLarge && explainSize?.(param)) || error;
    });
    return answer({ request, viewer, body: schema.parse(body), param });
  });
}

/** Like {@link mutation}, but guests may call it too. */
export function publicMutation<Schema extends z.ZodType>(
  schema: Schema,
  answer: (asked: Asked<z.infer<Schema>, Viewer | null>) => Promise<unknown>,
): Handler {
  return guarded(async (request, param) => {
    checkSameSite(request);
    return answer({
      request,
      viewer: await viewerOf(request),
      body: schema.parse(await readJson(request, defaultMaxBytes)),
      param,
    });
  });
}

/**
 * Sends the handler's result as JSON, unless it is a Response. A thrown Problem becomes its status,
 * code and message in both languages. It refuses a page that was opened for another account.
 */
export function guarded(
  answer: (request: Incoming, param: (name: string) => string) => Promise<unknown>,
): Handler {
  async function direct(request: Incoming, params: Params): Promise<Response | JsonResponse> {
    try {
      await serverReady();
      await checkAccount(request);
      const result = await answer(request, (name) => paramOf(params, name));
      return result instanceof Response || result instanceof JsonResponse
        ? result
        : json(result ?? {}, 200);
    } catch (error) {
      return problemResponse(error, request);
    }
  }
  const handler = async (request: Request, { params }: { params: Promise<Params> }) => {
    const response = await direct(request, await params);
    return response instanceof Response ? response : new Response(response.body, response);
  };
  return Object.assign(handler, { direct });
}

class JsonResponse implements Outgoing {
  readonly status: number;
  readonly headers: [string, string][];
  readonly body: string;

  constructor(value: unknown, status: number, headers: Record<string, string>) {
    this.status = status;
    this.headers = Object.entries({
      "content-type": "application/json",
      "cache-control": "no-store",
      ...headers,
    });
    this.body = JSON.stringify(value);
  }
}

export function json(
  value: unknown,
  status: number,
  headers: Record<string, string> = {},
): JsonResponse {
  return new JsonResponse(value, status, headers);
}

export function problemResponse(error: unknown, request?: Incoming): JsonResponse {
  const problem =
    error instanceof Problem
      ? error
      : error instanceof z.ZodError
        ? new Problem("bad-request", {
            fields: error.issues.slice(0, 20).map((issue) => issue.path.join(".").slice(0, 200)),
          })
        : ourFailure(error, request);
  const { retryAfter } = problem.details;
  return json(
    { code: problem.code, message: problem.text, ...problem.details },
    problem.status,
    typeof retryAfter === "number" ? { "retry-after": String(retryAfter) } : {},
  );
}

/** Logs the error. The response carries the request's id, so a host can find the log line. */
function ourFailure(error: unknown, request: Incoming | undefined): Problem {
  const id = requestId(request?.headers.get("x-request-id"));
  const path = request && new URL(request.url).pathname;
  console.error("request failed", { requestId: id, method: request?.method, path }, error);
  return new Problem(outageOf(error) ?? "internal", { requestId: id });
}

/**
 * Tabs share their cookies, so an old page may send the session of somebody who has signed in
 * since. A client that names no account, such as a script, is not checked.
 */
async function checkAccount(request: Incoming): Promise<void> {
  const expected = request.headers.get(accountHeader);
  if (expected === null) return;
  const viewer = await viewerOf(request);
  if (viewer && viewer.id !== expected) throw new Problem("account-changed");
}

const viewers = new WeakMap<Incoming, Promise<Viewer | null>>();

/** Asks the database only once for each request. */
function viewerOf(request: Incoming): Promise<Viewer | null> {
  if (!viewers.has(request)) viewers.set(request, viewerOfRequest(request));
  return viewers.get(request)!;
}

async function requireViewer(request: Incoming): Promise<Viewer> {
  const viewer = await viewerOf(request);
  if (!viewer) throw new Problem("sign-in-required");
  return viewer;
}

function paramOf(params: Params, name: string): string {
  const value = params[name];
  if (typeof value !== "string" || value.includes("\0")) throw new Problem("not-found");
  return value;
}

/**
 * CSRF protection. It checks Sec-Fetch-Site, or Origin on plain HTTP, where browsers omit that
 * header. It also requires a JSON content type, which a form cannot send. A client that sends
 * neither header is not a browser, so it has nobody else's cookies.
 */
export function checkSameSite(request: Incoming, configured = environment().NEXTAUTH_URL): void {
  const { headers } = request;
  const site = headers.get("sec-fetch-site");
  const origin = headers.get("origin");
  if (site !== null && site !== "same-origin" && site !== "none") throw new Problem("cross-site");
  if (site === null && origin !== null && !isOwnOrigin(origin, headers, configured)) {
    logRefusedOrigin(origin, headers, configured);
    throw new Problem("cross-site");
  }
  if (headers.get("content-type")?.split(";")[0]?.trim() !== "application/json")
    throw new Problem("bad-request", { expected: "application/json" });
}

const loggedOrigins = new Set<string>();

/**
 * Logs why forms are refused, which usually means a misconfigured proxy. Once for each origin, up
 * to a limit.
 */
function logRefusedOrigin(origin: string, headers: Headers, configured: string | undefined): void {
  if (loggedOrigins.has(origin) || loggedOrigins.size === 20) return;
  loggedOrigins.add(origin);
  const host = headers.get("host");
  const forwarded = headers.get("x-forwarded-host");
  // Next copies Host into X-Forwarded-Host if that is missing.
  const hostHeaders = `Host: ${host ?? "(none)"}, X-Forwarded-Host: ${forwarded === host ? "(none)" : (forwarded ?? "(none)")}`;
  console.warn(
    `Refused a request from a page at ${origin.slice(0, 200)}. It came with ${hostHeaders}. NEXTAUTH_URL is ${configured ?? "not set"}. If people open this site at that address, set NEXTAUTH_URL to it.`,
  );
}
