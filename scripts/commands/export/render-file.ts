/** Renders one path of the site as a file of the export. */
import { randomBytes } from "node:crypto";
import { Parser } from "htmlparser2";
import { fromRoot } from "@/lib/browser/site-url";
import { authorsUrlAttribute } from "@/lib/contract/text-bundle";
import { locales } from "@/lib/i18n/locales";
import { placeholderOrigin, renderFailed } from "@/lib/server/page-cache/cached-response";
import { sharedRenderHeader } from "@/lib/server/page-cache/shared-render-header";
import type { Render } from "@/lib/server/render";
import { chunksNamedIn, relocatePage } from "./relocate";

export interface PathToRender {
  readonly path: string;
  /** The path in an error's words, which say who refers to it. */
  readonly name: string;
  readonly isOptional: boolean;
}

/** Plain data, because it is saved for the next export. */
export interface RenderedFile {
  readonly file: string;
  readonly content: Buffer;
  readonly isPage: boolean;
  /** The paths that it named while it was rendered. */
  readonly paths: readonly string[];
  /** The URLs in a page's markup, each with the file that it needs. */
  readonly links: readonly (readonly [url: string, file: string])[];
  /** The scripts and style sheets that a page names. */
  readonly chunks: readonly string[];
}

/** Resolves to null for an optional page that the site lacks. */
export type RenderFile = (wanted: PathToRender) => Promise<RenderedFile | null>;

const host = new URL(placeholderOrigin).host;

/**
 * One global serves a whole render, so the returned function must not be called again before it has finished.
 * @param nextFiles the files that Next's own URLs may name
 */
export function createFileRenderer(
  render: Render,
  nextFiles: ReadonlySet<string>,
  publicUrl: string | undefined,
): RenderFile {
  return async ({ path, name, isOptional }) => {
    const file = fileOf(fromRoot(path));
    const root = "../".repeat(file.split("/").length - 1) || "./";
    const named = new Set<string>();
    const onPath = (other: string) => named.add(other.replace(/[?#].*/s, ""));
    globalThis.reconcileStaticSite = { root, publicUrl, onPath };

    const nonce = randomBytes(16).toString("hex");
    const { status, headers, body } = await render(path, { host, [sharedRenderHeader]: nonce });
    if ((status === 404 || status === 307) && isOptional) return null;
    if (status !== 200) throw new Error(`${name} responded with status ${status}.`);

    const paths = [...named];
    const isHtml = headers["content-type"]?.startsWith("text/html") ?? false;
    if (file.endsWith("/index.html") && !isHtml)
      throw new Error(`${name} is not a page, so its path needs a file extension.`);
    if (!isHtml || !locales.some((locale) => file.startsWith(`${locale}/`)))
      return { file, content: body, isPage: false, paths, links: [], chunks: [] };

    const html = body.toString();
    if (renderFailed(html)) throw new Error(`${name} could not be rendered.`);
    const page = relocatePage({ url: fromRoot(path), html, headers, nonce }, root, nextFiles);
    const links = listUrls(page).map((url) => [url, findTarget(file, url)] as const);
    const chunks = chunksNamedIn(page);
    return { file, content: Buffer.from(page), isPage: true, paths, links, chunks };
  };
}

/** The file that a file server sends for a URL relative to the root. */
export function fileOf(url: string): string {
  return decodeURIComponent(url).replace(/(^|\/)$/, "$1index.html");
}

/** The URLs in a page's markup, except those of other hosts. The content check covers components' URLs. */
function listUrls(html: string): string[] {
  const urls = new Set<string>();
  new Parser({
    onopentag(_tag, attributes) {
      if (authorsUrlAttribute in attributes) return;
      for (const url of [attributes.href, attributes.src])
        if (url !== undefined && !/^([a-z][a-z\d+.-]*:|\/\/|#)/i.test(url)) urls.add(url);
    },
  }).end(html);
  return [...urls];
}

function findTarget(page: string, url: string): string {
  const base = `${placeholderOrigin}/export/`;
  const { origin, pathname } = new URL(url, base + page);
  if (!(origin + pathname).startsWith(base))
    throw new Error(`${page} refers to ${url}, which is outside the export. Use siteUrl() for it.`);
  return fileOf((origin + pathname).slice(base.length));
}
