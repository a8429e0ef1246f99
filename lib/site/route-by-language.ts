import { NextResponse, type NextRequest } from "next/server";
import { isLocale, localeAmong, type Languages } from "@/lib/i18n/locales";
import { localeCookie, preferredLocale } from "@/lib/i18n/routing";

/**
 * Every page's path starts with its language. A path without one redirects to the language last
 * read, or else to the browser's. A language that the course lacks redirects to the course's.
 */
export function routeByLanguage(request: NextRequest, languages: Languages): NextResponse {
  const { nextUrl, headers, cookies } = request;
  const first = nextUrl.pathname.split("/")[1] ?? "";
  const named = first.toLowerCase();
  const hasLanguage = isLocale(named);
  const page = nextUrl.pathname.slice(hasLanguage ? first.length + 1 : 0).replace(/\/$/, "");

  const lastRead = cookies.get(localeCookie.name)?.value;
  const usual = languages.find((each) => each === lastRead) ?? preferredLocale(languages, headers);
  const locale = hasLanguage ? localeAmong(languages, named) : usual;

  const isRouted = first === locale;
  const response = isRouted
    ? NextResponse.next({ request })
    : NextResponse.redirect(new URL(`/${locale}${page}${nextUrl.search}`, request.url));
  if (!hasLanguage) response.headers.append("vary", "Accept-Language, Cookie");
  if (isRouted && languages.length > 1) {
    response.headers.set("link", listAlternates(request, languages, page));
  }

  // A prefetch does not mean that the visitor has read the page.
  const isVisit = (headers.get("sec-fetch-dest") ?? "document") === "document";
  if (isVisit && locale !== (lastRead ?? usual)) {
    response.cookies.set({ ...localeCookie, value: locale });
  }
  return response;
}

/** The `Link` header that tells search engines of the page's other languages. */
function listAlternates(
  { nextUrl, headers }: NextRequest,
  languages: Languages,
  page: string,
): string {
  const origin = new URL(nextUrl.origin);
  origin.port = "";
  origin.host = headers.get("x-forwarded-host") ?? headers.get("host") ?? nextUrl.host;
  origin.protocol = headers.get("x-forwarded-proto") ?? nextUrl.protocol;

  const link = (path: string, language: string): string =>
    `<${origin.origin}${path}>; rel="alternate"; hreflang="${language}"`;
  return [
    ...languages.map((locale) => link(`/${locale}${page}`, locale)),
    link(page || "/", "x-default"),
  ].join(", ");
}
