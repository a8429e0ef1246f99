import * as draft from "@/app/api/drafts/[lab]/route";
import * as progress from "@/app/api/progress/route";
import * as submission from "@/app/api/submissions/[id]/route";
import * as events from "@/app/api/submissions/[id]/events/route";
import * as submissions from "@/app/api/submissions/route";
import * as viewer from "@/app/api/viewer/route";
import { cookieOf } from "@/lib/auth/session-cookie";
import { environment } from "@/lib/config";
import { securityHeaders } from "@/lib/config/security-headers";
import { isHttps, nameSite } from "@/lib/config/site-address";
import type { Exchange, Incoming, Outgoing } from "@/lib/server/exchange";
import { NextResponse } from "next/server";
import type { Handler } from "@/lib/site/json-route";
import { visitCookies } from "@/lib/site/visit-cookies";

/**
 * What open pages ask for all the time. Our server answers it with the routes' own functions: the framework's way to them costs
 * several times as much as the answer. `next dev` finds the same routes by their place in app/api.
 */
const routes: readonly (readonly [path: string, handlers: Readonly<Record<string, Handler>>])[] = [
  ["/api/drafts/[lab]", { ...draft }],
  ["/api/progress", { ...progress }],
  ["/api/submissions", { ...submissions }],
  ["/api/submissions/[id]", { ...submission }],
  ["/api/submissions/[id]/events", { ...events }],
  ["/api/viewer", { ...viewer }],
];

export const directPaths = routes.map(([path]) => path);

/** Answers a request, or leaves it to the framework. */
export function findDirectRoute(method: string, pathname: string): Exchange | undefined {
  if (!pathname.startsWith("/api/")) return undefined;
  for (const [path, handlers] of routes) {
    const params = match(path, pathname);
    const handler = Object.hasOwn(handlers, method) ? handlers[method] : undefined;
    if (params && handler) return (request) => answer(request, handler, params);
  }
  return undefined;
}

/** The parts of an address that a pattern names, or undefined where it is another's. */
function match(pattern: string, pathname: string): Record<string, string> | undefined {
  const [names, values] = [pattern.split("/"), pathname.split("/")];
  if (names.length !== values.length) return undefined;
  const params: Record<string, string> = {};
  for (const [index, name] of names.entries()) {
    const value = values[index] ?? "";
    if (!name.startsWith("[")) {
      if (name !== value) return undefined;
    } else if (/^[\w-]+$/.test(value)) params[name.slice(1, -1)] = value;
    else return undefined;
  }
  return params;
}

/** What proxy.ts does for the framework's routes. */
async function answer(
  request: Incoming,
  handler: Handler,
  params: Record<string, string>,
): Promise<Outgoing> {
  const { NEXTAUTH_URL: configured } = environment();
  nameSite(request.headers, configured);
  const { status, headers, body } = await handler.direct(request, params);
  const cookies = await visitCookies(cookieOf(request), isHttps(request.headers, configured));
  return {
    status,
    headers: [...headers, ...Object.entries(securityHeaders), ...cookieHeaders(cookies)],
    body,
  };
}

function cookieHeaders(cookies: Awaited<ReturnType<typeof visitCookies>>) {
  if (cookies.length === 0) return [];
  const written = new NextResponse();
  for (const each of cookies) written.cookies.set(each);
  return written.headers.getSetCookie().map((cookie) => ["set-cookie", cookie] as const);
}
