import { viewerOfRequest } from "@/lib/auth/current-viewer";
import { environment } from "@/lib/config";
import { browserLocale, courseLocale } from "@/lib/content/languages";
import { outageOf } from "@/lib/db/outage";
import { locales } from "@/lib/i18n/locales";
import { Problem } from "@/lib/i18n/problem";
import type { Incoming } from "@/lib/server/exchange";

const locale = `(${locales.join("|")})`;
/** Paths open to guests: the sign-in pages, and routes that do their own authentication. */
const openPaths = [
  new RegExp(`^/${locale}/(sign-in|sign-up|forgot-password|reset-password)$`),
  /^\/api\/(auth|account|lti)(\/|$)/,
  /^\/(api\/(viewer|healthz|readyz)|metrics|icon\.svg)$/,
  /^\/_next\/static\//,
];

/** With REQUIRE_SIGN_IN, the response that sends a guest to the sign-in page. Undefined if the request may pass. */
export async function refuseGuest(
  request: Pick<Incoming, "method" | "url" | "headers">,
): Promise<Response | undefined> {
  if (environment().REQUIRE_SIGN_IN !== "1") return undefined;
  const { pathname, search } = new URL(request.url);
  // A path with an encoded slash or backslash is never open.
  const isOpen = openPaths.some((pattern) => pattern.test(pathname)) && !/%2f|%5c/i.test(pathname);
  const problem = isOpen ? undefined : await findProblem(request);
  if (!problem) return undefined;

  const { code, text, status } = problem;
  const headers = { "cache-control": "no-store" };
  if (/^\/(api\/|_|sandbox)/.test(pathname))
    return Response.json({ code, message: text }, { status, headers });
  if (code !== "sign-in-required") {
    return new Response(`${text.en}\n\n${text.zh}\n`, {
      status,
      headers: { ...headers, "content-type": "text/plain; charset=utf-8" },
    });
  }
  const inPath = new RegExp(`^/${locale}(/|$)`).exec(pathname)?.[1];
  const language = await (inPath ? courseLocale(inPath) : browserLocale(request));
  const location = `/${language}/sign-in?next=${encodeURIComponent(pathname + search)}`;
  return new Response(null, { status: 307, headers: { ...headers, location } });
}

/** Without the database, no session can be checked, so nobody may pass. */
async function findProblem(
  request: Pick<Incoming, "method" | "url" | "headers">,
): Promise<Problem | undefined> {
  try {
    return (await viewerOfRequest(request)) ? undefined : new Problem("sign-in-required");
  } catch (error) {
    const outage = outageOf(error);
    if (!outage) throw error;
    console.error("A session could not be checked.", error);
    return new Problem(outage);
  }
}
