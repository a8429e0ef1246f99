import { randomBytes } from "node:crypto";
import { Parser } from "htmlparser2";
import { fromRoot } from "@/lib/browser/site-url";
import { authorsUrlAttribute } from "@/lib/contract/text-bundle";
import { locales, type Languages } from "@/lib/i18n/locales";
import { placeholderOrigin, renderFailed } from "@/lib/server/page-cache/cached-response";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";
import type { Render } from "@/lib/server/render";
import { relocatePage } from "./relocate";

export interface Saved {
  readonly file: string;
  readonly content: string | Buffer;
  readonly isPage: boolean;
  /** The paths that it named while it was rendered. */
  readonly paths: readonly string[];
}

/** Where the crawl starts. Everything else is exported because a page refers to it. */
const startPaths = (languages: Languages) => [
  "/icon.svg",
  ...languages.map((locale) => `/${locale}`),
];
/** No page refers to these paths. They are exported if the site has them. */
const optionalPaths = (languages: Languages, publicUrl: string | undefined) => [
  ...languages.map((locale) => `/${locale}/labs`),
  ...(publicUrl ? ["/sitemap.xml", "/robots.txt"] : []),
];
const serverOnly = /^\/(api|[^/]+\/(sign-in|sign-up|settings|classes|admin))(\/|$)/;

const host = new URL(placeholderOrigin).host;

/**
 * Renders the course's pages, and everything that they name through `siteUrl` or `publicUrl`.
 * Throws if a link would not work in the export.
 *
 * @param assets the files that the export already has
 */
export async function* crawl(
  render: Render,
  assets: ReadonlySet<string>,
  publicUrl: string | undefined,
  languages: Languages = locales,
): AsyncGenerator<Saved> {
  const files = new Set(assets);
  const optional = optionalPaths(languages, publicUrl);
  /** Each path, and the page that first referred to it. The map grows during the loop. */
  const found = new Map<string, string | undefined>(
    [...startPaths(languages), ...optional].map((path) => [path, undefined]),
  );
  const links = new Map<string, string[]>();
  for (const [path, referrer] of found) {
    const file = fileOf(fromRoot(path));
    if (files.has(file) || path === "/" || path.startsWith("/_")) continue;
    const name = referrer ? `${path}, which ${referrer} refers to,` : path;
    if (serverOnly.test(path))
      throw new Error(`${name} needs a server. Leave that link out if isStaticSite() is true.`);

    const root = "../".repeat(file.split("/").length - 1) || "./";
    const paths: string[] = [];
    const onPath = (other: string) => {
      const pathname = other.replace(/[?#].*/s, "");
      paths.push(pathname);
      if (!found.has(pathname)) found.set(pathname, path);
    };
    // One global serves the whole render, so pages are rendered one at a time.
    globalThis.reconcileStaticSite = { root, publicUrl, onPath };
    const nonce = randomBytes(16).toString("hex");
    const { status, headers, body } = await render(path, { host, [sharedRenderHeader]: nonce });
    // An optional page that the site lacks responds with 404, or with a redirect.
    if ((status === 404 || status === 307) && optional.includes(path)) continue;
    if (status !== 200) throw new Error(`${name} responded with status ${status}.`);

    const isHtml = headers["content-type"]?.startsWith("text/html") ?? false;
    if (file.endsWith("/index.html") && !isHtml)
      throw new Error(`${name} is not a page, so its path needs a file extension.`);
    files.add(file);
    if (!isHtml || !locales.some((locale) => file.startsWith(`${locale}/`))) {
      yield { file, content: body, isPage: false, paths };
      continue;
    }
    if (renderFailed(body.toString())) throw new Error(`${name} could not be rendered.`);
    const page = { url: fromRoot(path), html: body.toString(), headers, nonce };
    const content = relocatePage(page, root, files);
    links.set(file, linksIn(content));
    yield { file, content, isPage: true, paths };
  }
  for (const [page, urls] of links) for (const url of urls) checkLink(page, url, files);
}

/** The file that a file server sends for a URL relative to the root. */
function fileOf(url: string): string {
  return decodeURIComponent(url).replace(/(^|\/)$/, "$1index.html");
}

/** The URLs in a page's markup, except those of other hosts. The content check covers components' URLs. */
function linksIn(html: string): string[] {
  const urls: string[] = [];
  new Parser({
    onopentag(_tag, attributes) {
      if (authorsUrlAttribute in attributes) return;
      for (const url of [attributes.href, attributes.src])
        if (url !== undefined && !/^([a-z][a-z\d+.-]*:|\/\/|#)/i.test(url)) urls.push(url);
    },
  }).end(html);
  return urls;
}

function checkLink(page: string, url: string, files: ReadonlySet<string>): void {
  const base = `${placeholderOrigin}/export/`;
  const { origin, pathname } = new URL(url, base + page);
  if (!(origin + pathname).startsWith(base))
    throw new Error(`${page} refers to ${url}, which is outside the export. Use siteUrl() for it.`);
  const file = fileOf((origin + pathname).slice(base.length));
  if (file !== "index.html" && !files.has(file))
    throw new Error(`${page} refers to ${url}, but the export has no ${file}.`);
}
