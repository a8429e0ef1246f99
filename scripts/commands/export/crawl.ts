import { fromRoot } from "@/lib/browser/site-url";
import { locales, type Languages } from "@/lib/i18n/locales";
import { fileOf, type RenderedFile, type RenderFile } from "./render-file";

export const iconFile = "icon.svg";

/** Where the crawl starts. Everything else is exported because a page refers to it. */
const startPaths = (languages: Languages) => [
  `/${iconFile}`,
  ...languages.map((locale) => `/${locale}`),
];
/** No page refers to these paths. They are exported if the site has them. */
const optionalPaths = (languages: Languages, publicUrl: string | undefined) => [
  ...languages.map((locale) => `/${locale}/labs`),
  ...(publicUrl ? ["/sitemap.xml", "/robots.txt"] : []),
];
const serverOnly = /^\/(api|[^/]+\/(sign-in|sign-up|settings|classes|admin))(\/|$)/;

/**
 * Renders the course's pages, and everything that they name through `siteUrl` or `publicUrl`.
 * Throws if a link would not work in the export.
 *
 * @param assets the files that the export gets without rendering
 */
export async function* crawl(
  renderFile: RenderFile,
  assets: ReadonlySet<string>,
  publicUrl: string | undefined,
  languages: Languages = locales,
): AsyncGenerator<RenderedFile> {
  const files = new Set([...assets, "index.html"]);
  const optional = optionalPaths(languages, publicUrl);
  /** Each path, and the page that first referred to it. The map grows during the loop. */
  const found = new Map<string, string | undefined>(
    [...startPaths(languages), ...optional].map((path) => [path, undefined]),
  );
  const linksByPage = new Map<string, RenderedFile["links"]>();

  for (const [path, referrer] of found) {
    if (files.has(fileOf(fromRoot(path))) || path.startsWith("/_")) continue;
    const name = referrer ? `${path}, which ${referrer} refers to,` : path;
    if (serverOnly.test(path))
      throw new Error(`${name} needs a server. Leave that link out if isStaticSite() is true.`);

    const rendered = await renderFile({ path, name, isOptional: optional.includes(path) });
    if (!rendered) continue;

    files.add(rendered.file);
    linksByPage.set(rendered.file, rendered.links);
    for (const other of rendered.paths) if (!found.has(other)) found.set(other, path);
    yield rendered;
  }

  for (const [page, links] of linksByPage) {
    for (const [url, file] of links) {
      if (!files.has(file))
        throw new Error(`${page} refers to ${url}, but the export has no ${file}.`);
    }
  }
}
