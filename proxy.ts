import createIntlMiddleware from "next-intl/middleware";
import { NextResponse, type NextRequest } from "next/server";
import { headScript, nameScript } from "@/app/[locale]/first-paint";
import { oldBrowserScript } from "@/lib/browser/supported-browsers";
import { contentSecurityPolicy } from "@/lib/config/security-headers";
import { getLanguages } from "@/lib/content/languages";
import { isLocale, type Languages } from "@/lib/i18n/locales";
import { routingFor } from "@/lib/i18n/routing";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";
import { applyRequestPolicy } from "@/lib/site/request-policy";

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

/** A page in a language that the course lacks redirects to the same page in the course's language. */
function routeByLanguage(request: NextRequest, languages: Languages): NextResponse {
  const [, first = "", ...rest] = request.nextUrl.pathname.split("/");
  if (isLocale(first) && !languages.includes(first)) {
    const url = request.nextUrl.clone();
    url.pathname = ["", languages[0], ...rest].join("/");
    return NextResponse.redirect(url);
  }
  const response = createIntlMiddleware(routingFor(languages))(request);
  // A path without a language redirects to the one last read, or else to the browser's.
  if (!isLocale(first)) response.headers.append("vary", "Accept-Language, Cookie");
  return response;
}

export const config = {
  // Not for files of the build and of the public folder, nor for the labs' sandbox, which brings its own policy.
  matcher: ["/((?!_next/|_reconcile/|sandbox(?:/|$)|.*\\.[a-z0-9]+$).*)"],
};
