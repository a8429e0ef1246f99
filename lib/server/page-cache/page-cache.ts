import type { IncomingMessage, ServerResponse } from "node:http";
import pLimit from "p-limit";
import { isHttps, nameSite } from "@/lib/config/site-address";
import { locales, type Locale } from "@/lib/i18n/locales";
import { chooseEncoding, type Encoding, varyByEncoding } from "../encoding";
import { sharedRenderHeader } from "./shared-render-header";
import type { RequestHandler } from "../http";
import {
  type CachedResponse,
  decompress,
  placeholderOrigin,
  readFile,
  recompress,
  renderPage,
} from "./cached-response";
import { pageCookies } from "./page-cookies";
import { ResponseCache } from "./response-cache";
import { renderer } from "../render";

/**
 * Course pages, which are the same for every visitor. The browser loads personal data afterwards.
 */
const pagePaths = new RegExp(
  `^/(${locales.join("|")})(?:/(?:about|course|glossary|practice-exam|review(?:/mission)?|(?:labs|missions)(?:/[a-z0-9-]+)?|tracks/[a-z0-9-]+(?:/summary)?|learn/[a-z0-9-]+(?:/present)?))?$`,
);
/**
 * Static files that are worth compressing. Their names change with their content. The hints for
 * known mistakes are left out, because `npm start` may rewrite them while the site runs.
 */
const filePaths =
  /^\/_(?:next\/static|reconcile)(?:\/[\w~-][\w.~-]*)+(?<!\.mistakes)\.(?:css|js|json|svg|txt|wasm)$/;

/** Enough for some four hundred lessons and labs in both languages, and their scripts. */
const maxBytes = 64_000_000;

/**
 * After a restart, a class asks for many uncached pages at once. Each render blocks the event loop
 * for a while, so saves and cached pages get their turn only if few renders run at the same time.
 */
export const concurrentRenders = 2;

/**
 * Wraps `site` with an in-memory cache of course pages, scripts and styles. Other requests pass
 * through. `configured` is the site's public URL, if it is set.
 */
export function withPageCache(
  site: RequestHandler,
  configured: string | undefined,
): RequestHandler {
  const cache = new ResponseCache<CachedResponse>(maxBytes);
  const render = renderer(site);
  const limit = pLimit(concurrentRenders);

  async function load(
    { path, locale, payload }: Cacheable,
    encoding: Encoding,
  ): Promise<CachedResponse> {
    const key = payload ? `${path} payload` : path;
    const wanted = encoding === "identity" ? "gzip" : encoding;
    const first = await cache.get(key, () =>
      locale ? limit(renderPage, render, path, payload, wanted) : readFile(render, path, wanted),
    );
    if (encoding === "identity" || encoding === first.encoding) return first;
    return cache.get(`${key} ${encoding}`, () => recompress(first, path, encoding));
  }

  return async (request, response) => {
    delete request.headers[sharedRenderHeader];
    const cacheable = parseCacheableRequest(request);
    if (!cacheable) return site(request, response);
    const { path, locale } = cacheable;
    const encoding = chooseEncoding(request.headers["accept-encoding"] as string | undefined);
    let cached;
    try {
      cached = await load(cacheable, encoding);
    } catch (error) {
      console.error(`${path} could not be rendered for the page cache:`, error);
    }
    // Errors are not cached. Let the site render its own error page for this request.
    if (cached?.status !== 200 && cached?.status !== 404) return site(request, response);
    if (locale) {
      const { origin, https } = findRequestOrigin(request, configured);
      if (cached.links) {
        response.setHeader(
          "link",
          cached.links.replaceAll(placeholderOrigin, () => origin),
        );
      }
      const cookies = await pageCookies(request, locale, https);
      if (cookies.length > 0) response.setHeader("set-cookie", cookies);
    }
    await send(request, response, cached, encoding);
  };
}

interface Cacheable {
  readonly path: string;
  /** A file has none. */
  readonly locale: Locale | undefined;
  /** Whether it is an RSC request for client-side navigation. */
  readonly payload: boolean;
}

function parseCacheableRequest({ method, url = "", headers }: IncomingMessage): Cacheable | null {
  if (method !== "GET" && method !== "HEAD") return null;
  const path = url.split("?", 1)[0] ?? "";
  const locale = pagePaths.exec(path)?.[1] as Locale | undefined;
  if (!locale)
    return filePaths.test(path) && !headers.range ? { path, locale, payload: false } : null;
  return headers["next-router-prefetch"] || headers["next-router-segment-prefetch"]
    ? null
    : { path, locale, payload: headers.rsc === "1" };
}

async function send(
  { method, headers: requestHeaders }: IncomingMessage,
  response: ServerResponse,
  cached: CachedResponse,
  encoding: Encoding,
): Promise<void> {
  const { status, headers, etag } = cached;
  for (const [name, value] of headers) response.setHeader(name, value);
  varyByEncoding(response);
  if (status === 200) response.setHeader("etag", etag);
  if (status === 200 && requestHeaders["if-none-match"]?.includes(etag)) {
    response.statusCode = 304;
    response.end();
    return;
  }
  response.statusCode = status;
  const body = encoding === "identity" ? await decompress(cached) : cached.body;
  if (encoding !== "identity") response.setHeader("content-encoding", encoding);
  response.setHeader("content-length", body.length);
  response.end(method === "HEAD" ? undefined : body);
}

function findRequestOrigin({ headers }: IncomingMessage, configured: string | undefined) {
  const requestHeaders = new Headers();
  for (const name of ["host", "x-forwarded-host", "x-forwarded-proto"])
    if (headers[name]) requestHeaders.set(name, String(headers[name]));
  if (!requestHeaders.has("x-forwarded-proto")) requestHeaders.set("x-forwarded-proto", "http");
  nameSite(requestHeaders, configured);
  const address = `${requestHeaders.get("x-forwarded-proto")}://${requestHeaders.get("x-forwarded-host") ?? requestHeaders.get("host")}`;
  return {
    origin: URL.canParse(address) ? new URL(address).origin : "",
    https: isHttps(requestHeaders, configured),
  };
}
