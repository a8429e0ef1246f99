import { stringifySetCookie } from "cookie";
import { cookieOf, renewedSession, sessionClaim } from "@/lib/auth/session-cookie";
import { viewerOfRequest } from "@/lib/auth/current-viewer";
import { renewSharedComputer } from "@/lib/config/shared-computer";
import { isHttps, nameSite } from "@/lib/config/site-address";
import { refuseOutdatedCommands } from "./outdated-commands";
import { readerCookie, readerCookieName } from "@/lib/server/reader-cookie";
import { refuseGuest } from "./sign-in-gate";

type Header = readonly [name: string, value: string];

export interface PolicyDecision {
  /** To be appended to the response. */
  readonly headers: readonly Header[];
  /** If set, the route must not run. */
  readonly refusal?: Response | undefined;
}

/** These routes sign users in and out. Renewing the session cookie on the way would undo that. */
const managesSessions = /^\/api\/(auth|account|lti)(\/|$)/;
/** These paths renew the cookie of a shared computer, as every new or renewed session does. */
const renewsSharedComputer = /^\/(api\/viewer|[^/]+\/sign-(in|up))$/;

/**
 * The rules for every request, applied before its route runs. Put a new site-wide guard here, not
 * in proxy.ts: the built server skips the proxy for the routes in app/api/direct-routes.ts.
 */
export async function applyRequestPolicy(
  request: Pick<Request, "method" | "url" | "headers">,
  pathname: string,
  { forPageCache = false } = {},
): Promise<PolicyDecision> {
  const configured = process.env.NEXTAUTH_URL || undefined;
  nameSite(request.headers, configured);
  const cookies: Header[] = managesSessions.test(pathname)
    ? []
    : await sessionCookies(request, isHttps(request.headers, configured));
  if (cookies.length > 0 || renewsSharedComputer.test(pathname))
    for (const value of renewSharedComputer(cookieOf(request))) cookies.push(["set-cookie", value]);
  // The page cache renders without a session, and checks each visitor itself (lib/server/serve.ts).
  const refusal = forPageCache
    ? undefined
    : (refuseOutdatedCommands(request, pathname) ?? (await refuseGuest(request)));
  return { headers: cookies, refusal };
}

/** Renews the session, and updates the cookie that tells the page's scripts about it. Usually empty. */
async function sessionCookies(
  request: Pick<Request, "method" | "url" | "headers">,
  https: boolean,
): Promise<Header[]> {
  const cookie = cookieOf(request);
  const due = await renewedSession(cookie, https);
  // A renewed token would outlast the record that its session has ended.
  const session = due && (await viewerOfRequest(request).catch(() => null)) && due;
  const reader = readerCookie(
    // The two cookies expire together, so a renewal sets both.
    (name) => (session && name === readerCookieName ? undefined : cookie(name)),
    https,
    await sessionClaim(cookie, https),
  );
  return [session, reader]
    .filter((each) => each !== null)
    .map((each) => ["set-cookie", stringifySetCookie(each)]);
}
