import * as z from "zod";
import { type Viewer, viewerOfRequest } from "@/lib/auth";
import { environment } from "@/lib/config";
import { isOwnOrigin } from "@/lib/config/site-address";
import { outageOf } from "@/lib/db/outage";
import { Problem } from "@/lib/i18n/problem";
import { TooLarge } from "@/lib/i18n/too-large";
import type { Incoming, Outgoing } from "@/lib/server/exchange";
import { requestId } from "@/lib/server/request-id";
import { serverReady } from "./startup";

/** Of JSON, where a character of source may take six. */
const usualMaxBytes = 1_300_000;

type Params = Readonly<Record<string, string | string[] | undefined>>;

/** A route as the framework calls it. Our own server calls `direct` (direct.ts), which does the same work. */
export interface Handler {
  (request: Request, context: { readonly params: Promise<Params> }): Promise<Response>;
  readonly direct: (request: Incoming, params: Params) => Promise<Outgoing>;
}

interface Asked<Body, Who> {
  readonly request: Incoming;
  readonly viewer: Who;
  readonly body: Body;
  /** A part of the path, such as the `[lab]` of `drafts/[lab]`. */
  readonly param: (name: string) => string;
}

/** A route that only reads, for somebody signed in. */
export function query(answer: (asked: Asked<undefined, Viewer>) => Promise<unknown>): Handler {
  return guarded(async (request, param) =>
    answer({
      request,
      viewer: await signedIn(request),
      body: undefined,
      param,
    }),
  );
}

/** A route that changes something, for somebody signed in. Refuses what another site's page may have sent. */
export function mutation<Schema extends z.ZodType>(
  schema: Schema,
  answer: (asked: Asked<z.infer<Schema>, Viewer>) => Promise<unknown>,
  maxBytes = usualMaxBytes,
): Handler {
  return guarded(async (request, param) => {
    checkSameSite(request);
    const viewer = await signedIn(request);
    return answer({
      request,
      viewer,
      body: schema.parse(await readJson(request, maxBytes)),
      param,
    });
  });
}

/** As {@link mutation}, for guests too. */
export function publicMutation<Schema extends z.ZodType>(
  schema: Schema,
  answer: (asked: Asked<z.infer<Schema>, Viewer | null>) => Promise<unknown>,
): Handler {
  return guarded(async (request, param) => {
    checkSameSite(request);
    return answer({
      request,
      viewer: await viewerOfRequest(request),
      body: schema.parse(await readJson(request, usualMaxBytes)),
      param,
    });
  });
}

/** Answers with JSON (or the Response that was made); a Problem becomes its status, code and words in both languages. */
export function guarded(
  answer: (request: Incoming, param: (name: string) => string) => Promise<unknown>,
): Handler {
  async function direct(request: Incoming, params: Params): Promise<Response | JsonResponse> {
    try {
      await serverReady();
      const result = await answer(request, (name) => paramOf(params, name));
      return result instanceof Response || result instanceof JsonResponse
        ? result
        : json(result ?? {}, 200);
    } catch (error) {
      return problemResponse(error, request);
    }
  }
  const handler = async (request: Request, { params }: { params: Promise<Params> }) => {
    const made = await direct(request, await params);
    return made instanceof Response ? made : new Response(made.body, made);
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

/** Logs the error. The answer carries the request's id, so a host can find the log line. */
function ourFailure(error: unknown, request: Incoming | undefined): Problem {
  const id = requestId(request?.headers.get("x-request-id"));
  const path = request && new URL(request.url).pathname;
  console.error("request failed", { requestId: id, method: request?.method, path }, error);
  return new Problem(outageOf(error) ?? "internal", { requestId: id });
}

async function signedIn(request: Incoming): Promise<Viewer> {
  const viewer = await viewerOfRequest(request);
  if (!viewer) throw new Problem("sign-in-required");
  return viewer;
}

function paramOf(params: Params, name: string): string {
  const value = params[name];
  if (typeof value !== "string" || value.includes("\0")) throw new Problem("not-found");
  return value;
}

/**
 * Cross-site requests are refused by what browsers say of themselves: Sec-Fetch-Site, or by plain http, where they leave it
 * out, Origin; a JSON content type besides, which a form cannot send. A program that sends neither header has no cookies of
 * anybody else to abuse.
 */
export function checkSameSite(request: Incoming, configured = environment().NEXTAUTH_URL): void {
  const { headers } = request;
  const site = headers.get("sec-fetch-site");
  const origin = headers.get("origin");
  if (site !== null && site !== "same-origin" && site !== "none") throw new Problem("cross-site");
  if (site === null && origin !== null && !isOwnOrigin(origin, headers, configured)) {
    tellHost(origin, headers, configured);
    throw new Problem("cross-site");
  }
  if (headers.get("content-type")?.split(";")[0]?.trim() !== "application/json")
    throw new Problem("bad-request", { expected: "application/json" });
}

const told = new Set<string>();

/** Whoever runs the site behind a proxy learns from the log why forms are refused: once for a page's address, and not without end. */
function tellHost(origin: string, headers: Headers, configured: string | undefined): void {
  if (told.has(origin) || told.size === 20) return;
  told.add(origin);
  const host = headers.get("host");
  const forwarded = headers.get("x-forwarded-host");
  // The framework fills in the second from the first.
  const came = `Host: ${host ?? "(none)"}, X-Forwarded-Host: ${forwarded === host ? "(none)" : (forwarded ?? "(none)")}`;
  console.warn(
    `Refused a request from a page at ${origin.slice(0, 200)}. It came with ${came}. NEXTAUTH_URL is ${configured ?? "not set"}. If people open this site at that address, set NEXTAUTH_URL to it.`,
  );
}

/** An escaped NUL somewhere in JSON. PostgreSQL cannot store it as text, and nobody types one. */
const escapedNul = /(?<!\\)(?:\\\\)*\\u0000/;

/** Reads at most so many bytes, whatever the length that was announced. */
export async function readBytes(request: Incoming, maxBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of (request.body ?? []) as AsyncIterable<Uint8Array>) {
    size += chunk.byteLength;
    if (size > maxBytes) throw new TooLarge("request", maxBytes);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

const utf8 = new TextDecoder("utf-8", { fatal: true });

export async function readJson(request: Incoming, maxBytes: number): Promise<unknown> {
  const bytes = await readBytes(request, maxBytes);
  try {
    const text = utf8.decode(bytes);
    if (!text.includes("\\u0000") || !escapedNul.test(text)) return JSON.parse(text);
  } catch {
    // Said below.
  }
  throw new Problem("bad-request", { expected: "JSON in UTF-8" });
}
