import createIntlMiddleware from "next-intl/middleware";
import { NextResponse, type NextRequest } from "next/server";
import { headScript, nameScript } from "@/app/[locale]/first-paint";
import { visitCookies } from "@/lib/site/visit-cookies";
import { contentSecurityPolicy, securityHeaders } from "@/lib/config/security-headers";
import { isHttps, nameSite } from "@/lib/config/site-address";
import { routing } from "@/lib/i18n/routing";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";

const routeByLanguage = createIntlMiddleware(routing);
const development = process.env.NODE_ENV === "development";

/** Routes that sign in and out: a cookie that is renewed on the way would undo that. */
const makesSessions = /^\/api\/(auth|account|lti)(\/|$)/;

/** Sends a visitor to a language, gives every page its policy, and renews sessions. API answers get the plain security headers only. */
export async function proxy(request: NextRequest): Promise<NextResponse> {
  const configured = process.env.NEXTAUTH_URL || undefined;
  nameSite(request.headers, configured);
  const { pathname } = request.nextUrl;
  const isApi = pathname.startsWith("/api/") || pathname === "/metrics";
  const sharedNonce = request.headers.get(sharedRenderHeader);
  const nonce = sharedNonce ?? btoa(crypto.randomUUID());
  const policy = contentSecurityPolicy(nonce, development, [headScript, nameScript]);
  // The framework reads the nonce from the request's policy and puts it on its own scripts.
  request.headers.set("content-security-policy", policy);

  const response = isApi ? NextResponse.next({ request }) : routeByLanguage(request);
  for (const [name, value] of Object.entries(securityHeaders)) response.headers.set(name, value);
  if (!isApi) response.headers.set("content-security-policy", policy);
  // What everybody gets has no cookies.
  if (sharedNonce !== null || makesSessions.test(pathname)) return response;
  const cookies = await visitCookies(
    (name) => request.cookies.get(name)?.value,
    isHttps(request.headers, configured),
  );
  for (const each of cookies) response.cookies.set(each);
  return response;
}

export const config = {
  // Not for files of the build and of the public folder, nor for the labs' sandbox, which brings its own policy.
  matcher: ["/((?!_next/|_reconcile/|sandbox(?:/|$)|.*\\.[a-z0-9]+$).*)"],
};
