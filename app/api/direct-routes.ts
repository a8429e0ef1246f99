import * as exam from "@/app/api/classes/[id]/exams/[exam]/route";
import * as agenda from "@/app/api/classes/agenda/route";
import * as labAssignments from "@/app/api/classes/labs/[lab]/route";
import * as classwork from "@/app/api/classes/next/route";
import * as unread from "@/app/api/classes/unread/route";
import * as draft from "@/app/api/drafts/[lab]/route";
import * as items from "@/app/api/items/route";
import * as progress from "@/app/api/progress/route";
import * as submission from "@/app/api/submissions/[id]/route";
import * as events from "@/app/api/submissions/[id]/events/route";
import * as submissions from "@/app/api/submissions/route";
import * as viewer from "@/app/api/viewer/route";
import type { Exchange, Incoming, Outgoing } from "@/lib/server/exchange";
import type { Handler } from "@/lib/site/json-route";
import { applyRequestPolicy } from "@/lib/site/request-policy";

/**
 * The routes that open pages call all the time. The built server calls their handlers directly,
 * because Next's routing costs several times as much as the work itself. `next dev` reaches the same
 * handlers through proxy.ts. Both paths apply lib/site/request-policy.ts.
 */
const routes: readonly (readonly [path: string, handlers: Readonly<Record<string, Handler>>])[] = [
  ["/api/classes/[id]/exams/[exam]", { GET: exam.GET, PUT: exam.PUT }],
  ["/api/classes/agenda", { ...agenda }],
  ["/api/classes/labs/[lab]", { ...labAssignments }],
  ["/api/classes/next", { ...classwork }],
  ["/api/classes/unread", { ...unread }],
  ["/api/drafts/[lab]", { ...draft }],
  ["/api/items", { ...items }],
  ["/api/progress", { ...progress }],
  ["/api/submissions", { ...submissions }],
  ["/api/submissions/[id]", { ...submission }],
  ["/api/submissions/[id]/events", { ...events }],
  ["/api/viewer", { ...viewer }],
];

export const directPaths = routes.map(([path]) => path);

/** The handler for a request, or undefined if Next should route it. */
export function findDirectRoute(method: string, pathname: string): Exchange | undefined {
  if (!pathname.startsWith("/api/")) return undefined;
  for (const [path, handlers] of routes) {
    const params = match(path, pathname);
    const handler = Object.hasOwn(handlers, method) ? handlers[method] : undefined;
    if (params && handler) return (request) => respond(request, pathname, handler, params);
  }
  return undefined;
}

/** The path parameters, or undefined if the path does not match the pattern. */
function match(pattern: string, pathname: string): Record<string, string> | undefined {
  const names = pattern.split("/");
  const values = pathname.split("/");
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

async function respond(
  request: Incoming,
  pathname: string,
  handler: Handler,
  params: Record<string, string>,
): Promise<Outgoing> {
  const policy = await applyRequestPolicy(request, pathname);
  const { status, headers, body } = policy.refusal ?? (await handler.direct(request, params));
  return { status, headers: [...headers, ...policy.headers], body };
}
