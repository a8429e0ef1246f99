import { cookies, headers } from "next/headers";
import { cache } from "react";
import { environment } from "@/lib/config";
import { isHttps } from "@/lib/config/site-address";
import { database } from "@/lib/db";
import { outageOf } from "@/lib/db/outage";
import { cookieOf, sessionClaim } from "./session-cookie";
import { terminalClaim } from "./terminal-token";
import { type Viewer, viewerOfSession } from "./viewer";

/**
 * The user of the request's session, or null for a guest. Call it in pages, layouts and routes. The
 * result is cached for the request.
 */
export const getViewer: () => Promise<Viewer | null> = cache(async () => {
  const jar = await cookies();
  const claim = await sessionClaim(
    (name) => jar.get(name)?.value,
    isHttps(await headers(), environment().NEXTAUTH_URL),
  );
  return claim && viewerOfSession(database(), claim).catch(markOutage);
});

/**
 * Puts the kind of outage into the error's `digest`, because Next passes only that field to the
 * error page (app/[locale]/error.tsx).
 */
function markOutage(error: Error): never {
  const digest = outageOf(error);
  throw digest ? Object.assign(error, { digest }) : error;
}

/** Who sends this request, for routes. */
export async function viewerOfRequest(
  request: Pick<Request, "method" | "url" | "headers">,
): Promise<Viewer | null> {
  const https = isHttps(request.headers, environment().NEXTAUTH_URL);
  const claim = (await sessionClaim(cookieOf(request), https)) ?? (await terminalClaim(request));
  return claim && viewerOfSession(database(), claim);
}
