import { cookies, headers } from "next/headers";
import { cache } from "react";
import { environment } from "@/lib/config";
import { isHttps } from "@/lib/config/site-address";
import { database } from "@/lib/db";
import { cookieOf, sessionClaim } from "./session-cookie";
import { terminalClaim } from "./terminal-token";
import { type Viewer, viewerOfSession } from "./viewer";

/** Who is asking: the account of the request's session, or null for a guest. Once a request; call it in pages, layouts and routes. */
export const getViewer: () => Promise<Viewer | null> = cache(async () => {
  const jar = await cookies();
  const claim = await sessionClaim(
    (name) => jar.get(name)?.value,
    isHttps(await headers(), environment().NEXTAUTH_URL),
  );
  return claim && viewerOfSession(database(), claim);
});

/** Who sends this request, for routes. */
export async function viewerOfRequest(request: Pick<Request, "method" | "url" | "headers">): Promise<Viewer | null> {
  const https = isHttps(request.headers, environment().NEXTAUTH_URL);
  const claim = (await sessionClaim(cookieOf(request), https)) ?? (await terminalClaim(request));
  return claim && viewerOfSession(database(), claim);
}
