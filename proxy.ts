import { NextResponse, type NextRequest } from "next/server";
import { headScript, nameScript } from "@/app/[locale]/first-paint";
import { oldBrowserScript } from "@/lib/browser/supported-browsers";
import { contentSecurityPolicy } from "@/lib/config/security-headers";
import { getLanguages } from "@/lib/content/languages";
import type { Languages } from "@/lib/i18n/locales";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";
import { applyRequestPolicy } from "@/lib/site/request-policy";
import { routeByLanguage } from "@/lib/site/route-by-language";

const development = process.env.NODE_ENV === "development";

/** Applies the request policy. For pages it also picks a language and sets the content security policy. */
export async function proxy(request: NextRequest): Promise<NextResponse> {
  const { pathname } = request.nextUrl;
  // Only the built server has a page cache, and removes this header from outside requests.
  const forPageCache = !development && request.headers.has(sharedRenderHeader);
  const { headers, refusal } = await applyRequestPolicy(request, pathname, { forPageCache });
  const isApi = pathname.startsWith("/api/") || pathname === "/metrics";
  const route = async () =>
    isApi ? NextResponse.next({ request }) : routePage(request, await getLanguages());
  const response = refusal ? asProxyResponse(refusal, request) : await route();
  for (const [name, value] of headers) response.headers.append(name, value);
  return response;
}

/** Next accepts only absolute redirects from a proxy. */
function asProxyResponse(refusal: Response, request: NextRequest): NextResponse {
  const location = refusal.headers.get("location");
  if (location) refusal.headers.set("location", new URL(location, request.url).href);
  return new NextResponse(refusal.body, refusal);
}

function routePage(request: NextRequest, languages: Languages): NextResponse {
  const nonce = request.headers.get(sharedRenderHeader) ?? btoa(crypto.randomUUID());
  const policy = contentSecurityPolicy(nonce, development, [
    headScript,
    nameScript,
    oldBrowserScript,
  ]);
  // Next reads the nonce from the request's policy and puts it on its own scripts.
  request.headers.set("content-security-policy", policy);
  const response = routeByLanguage(request, languages);
  response.headers.set("content-security-policy", policy);
  return response;
}

export const config = {
  // Not for files of the build and of the public folder, nor for the labs' sandbox, which brings its own policy.
  matcher: ["/((?!_next/|_reconcile/|sandbox(?:/|$)|.*\\.[a-z0-9]+$).*)"],
};
