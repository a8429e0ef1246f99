/** The model that every tool's adapter returns. All paths are absolute. */
import path from "node:path";
import type { Dialect } from "@/lib/content/schema/dialects";
import type { Page } from "../source/page";
import type { Repository } from "../source/repository";
import type { Settings } from "../source/settings";
import type { Expand } from "../text/template";
import type { Edition } from "./edition";

export interface Tool {
  /** The name that the output shows. */
  readonly title: string;
  /** The dialect of its lessons. */
  readonly dialect: Dialect;
  /** The file or folder that shows that this tool builds a site from `folder`. */
  readonly markIn: (folder: string) => string | undefined;
  /** Whether the notes belong to that site, for a tool whose settings do not tell. */
  readonly hasNotes?: (folder: string, notes: readonly string[]) => boolean;
  readonly open: (folder: string, repository: Repository) => Site;
}

export interface Site {
  readonly title?: string | undefined;
  /** The translations of the title, by the codes of their languages. */
  readonly titles?: Settings | undefined;
  readonly pageFolders: readonly PageFolder[];
  /** The codes of the languages that the settings declare. */
  readonly languages?: readonly string[];
  /** The codes of the languages whose pages the tool does not build. */
  readonly disabledLanguages?: readonly string[];
  /** The settings files that could not be read, or only in part. They may hide any page. */
  readonly unreadable?: readonly string[];
  /** The rule by which the tool does not publish a page or another file. */
  readonly excludedBy?: (file: string, fields: Settings) => string | undefined;
  /** The rule by which the tool publishes a page, but keeps it out of its navigation. */
  readonly hiddenBy?: (file: string, fields: Settings) => string | undefined;
  /** The setting that may keep a page or another file private, in a way that the import does not follow. */
  readonly mayBeHiddenBy?: (file: string, fields: Settings) => string | undefined;
  readonly outline: (edition: Edition) => Outline;
  /** A page's place among the pages, if that is not its file's. */
  readonly placeOf?: (file: string) => string;
  /** The paths of a page's URLs, if they don't follow from the path of its file. */
  readonly urlsOf?: (page: Page) => readonly string[];
  /** The ids that the tool gives to a page's headings, if they are not GitHub's. */
  readonly anchorsOf?: ((headings: readonly string[]) => readonly string[]) | undefined;
  /** The path that all of the site's URLs begin with. */
  readonly baseUrl?: string | undefined;
  /** The files that the tool may serve at a URL's path, which is given without its first slash. */
  readonly filesAt?: (url: string) => readonly string[];
  /** Expands includes and fills in variables. */
  readonly expand?: Expand;
  /** Whether the tool shows every line ending as a line break. */
  readonly keepsLineBreaks?: boolean;
}

export interface PageFolder {
  readonly folder: string;
  /** The folder in which the tool pretends that these pages are. */
  readonly mountedAt?: string | undefined;
  readonly language?: string | undefined;
}

export interface Outline {
  readonly entries: readonly Entry[];
  /** The file that states the order. Without one, the order comes from folders and front matter. */
  readonly from?: string | undefined;
  /** Whether the tool publishes only the pages in its outline. */
  readonly isExhaustive?: boolean;
}

/** A page, a group, or a group that begins with a page. */
export interface Entry {
  /** A group without a title takes that of its first page. */
  readonly title?: string | undefined;
  /** The name of the group's folder, from which a module's id is made. */
  readonly name?: string;
  readonly page?: Page | undefined;
  /** The target that the navigation states. Without a page, it may be another site or a file. */
  readonly link?: string | undefined;
  readonly children?: readonly Entry[] | undefined;
}

/** The setting or settings file of a site that may keep a page private. */
export function findSiteDoubt(site: Site, file: string, fields: Settings): string | undefined {
  const [unreadable] = site.unreadable ?? [];
  return site.mayBeHiddenBy?.(file, fields) ?? (unreadable && path.basename(unreadable));
}

export function pagesIn(entries: readonly Entry[]): Page[] {
  return entries.flatMap(({ page, children = [] }) => [
    ...(page ? [page] : []),
    ...pagesIn(children),
  ]);
}

/** The entries that lead to no page, but to another site or to a file such as a PDF. */
export function linksIn(entries: readonly Entry[]): Entry[] {
  const leadsAway = /^(?:[a-z][a-z\d+.-]+:|\/\/)|\.(?!mdx?$|html?$|markdown$)[a-z]{2,5}$/i;
  return entries.flatMap(({ title, page, link, children = [] }) => [
    ...(link && !page && leadsAway.test(link) ? [{ title, link }] : []),
    ...linksIn(children),
  ]);
}
