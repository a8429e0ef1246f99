/**
 * The URLs of the site's pages and files. A server always has them at the root of its host. A static
 * site (docs/static-site.md) may be in any folder, so its URLs are relative to the current page.
 * These functions work in server components and in the browser.
 */

export interface StaticSite {
  /** The relative URL of the site's root from the current page, such as "../../". */
  readonly root: string;
  /** While exporting: the site's public URL with a trailing slash, if it is known. */
  readonly publicUrl?: string | undefined;
  /** While exporting: receives every path that a page refers to, so that it is exported too. */
  readonly onPath?: (path: string) => void;
}

declare global {
  /** Set by the exporter while it renders a page, and by the first script of each exported page. */
  var reconcileStaticSite: StaticSite | undefined;
}

/** Whether there is no server: no accounts, no submissions and nothing under /api. */
export function isStaticSite(): boolean {
  return globalThis.reconcileStaticSite !== undefined;
}

/**
 * The URL for a path such as `/en/learn/raft#terms` or `/_reconcile/x.json`. Any other URL is
 * returned unchanged. The result depends on the page, so do not keep it in a module-level constant.
 */
export function siteUrl(path: string): string {
  const url = relativeUrl(path);
  if (url !== path) globalThis.reconcileStaticSite?.onPath?.(path);
  return url;
}

/** Like {@link siteUrl}, for a path that may not exist. The export does not follow it. */
export function relativeUrl(path: string): string {
  const site = globalThis.reconcileStaticSite;
  return site && /^\/(?!\/)/.test(path) ? site.root + fromRoot(path) : path;
}

/** A path's URL relative to the root of a static site, where each page is a folder with an index.html. */
export function fromRoot(path: string): string {
  const [, pathname = "", rest = ""] = /^\/([^?#]*)(.*)$/s.exec(path) ?? [];
  // A page's last segment has no dot. Paths that start with "_" are assets.
  const isPage = !pathname.startsWith("_") && /(^|\/)[^./]+$/.test(pathname);
  return `${pathname}${isPage ? "/" : ""}${rest}`;
}

/** The reverse of {@link siteUrl}: turns `location.pathname` into a path such as `/en/learn/raft`. */
export function pagePath(pathname: string): string {
  const base = basePath();
  if (base === undefined) return pathname;
  return `/${pathname.slice(base.length).replace(/\/?(index\.html)?$/, "")}`;
}

/**
 * The name for a localStorage key, database or channel that holds a student's work. Browsers share
 * these within a host, which may have several courses in different folders.
 */
export function storageName(name: string): string {
  const folder = storageFolder(basePath() ?? "/");
  return folder === "/" ? name : `${folder}:${name}`;
}

/**
 * Links may spell one folder in several ways, such as /~ines/ and /%7Eines/. Earlier releases stored
 * work under the URL's spelling, so a spelling that already has work in this browser stays in use.
 */
function storageFolder(base: string): string {
  if (base === "/") return base;
  const canonical = canonicalizePath(base);
  try {
    const foldersWithWork = Object.keys(localStorage)
      .flatMap((key) => /^(\/.*?\/):reconcile/.exec(key)?.[1] ?? [])
      .filter((folder) => canonicalizePath(folder) === canonical);
    return (
      [base, canonical, ...foldersWithWork.sort()].find((folder) =>
        foldersWithWork.includes(folder),
      ) ?? canonical
    );
  } catch {
    return canonical;
  }
}

/** A path without repeated slashes, and with only the percent-encoding that `encodeURI` would add. */
function canonicalizePath(path: string): string {
  const single = path.replace(/\/+/g, "/");
  try {
    return encodeURI(decodeURIComponent(single).normalize());
  } catch {
    return single;
  }
}

/** The folder of a static site, such as "/course/". Only a browser knows it. */
function basePath(): string | undefined {
  const site = globalThis.reconcileStaticSite;
  return site && typeof location !== "undefined"
    ? new URL(site.root, location.href).pathname
    : undefined;
}
