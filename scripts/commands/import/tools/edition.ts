import path from "node:path";
import { unescape } from "node:querystring";
import { isIndexName, noteExtension, stemOf } from "../source/names";
import type { Page } from "../source/page";
import { isWithin } from "../source/paths";
import { foldName } from "../source/repository";

/** A site's pages in one language. */
export class Edition {
  /** The language that the pages' paths state. The site's main language often has none. */
  readonly mark: string | undefined;
  readonly pages: readonly Page[];
  readonly #byFile: ReadonlyMap<string, Page>;
  readonly #byPath: ReadonlyMap<string, Page>;

  constructor(pages: readonly Page[]) {
    this.mark = pages[0]?.mark;
    this.pages = pages;
    this.#byFile = byKeys(pages, (page) => page.file);
    this.#byPath = byKeys(pages, (page) => page.path);
  }

  /** The page that a link in the navigation names. The link may be a URL, or lack the extension. */
  find(folder: string, link: string | undefined): Page | undefined {
    return lookUp(this.#byFile, folder, link);
  }

  /** Also finds this language's version of the page that the link names. */
  findTranslated(folder: string, link: string | undefined): Page | undefined {
    return this.find(folder, link) ?? lookUp(this.#byPath, folder, link);
  }

  within(folder: string): Page[] {
    return this.pages.filter((page) => isWithin(folder, page.path));
  }
}

/** A page is known by its path, with or without the extension. An index page also stands for its folder. */
function byKeys(pages: readonly Page[], pathOf: (page: Page) => string): Map<string, Page> {
  const indexes = pages.filter((page) => isIndexName(stemOf(pathOf(page))));
  return new Map([
    ...indexes.map((page) => [foldName(path.dirname(pathOf(page))), page] as const),
    ...pages.map((page) => [foldName(pathOf(page).replace(noteExtension, "")), page] as const),
    ...pages.map((page) => [pathOf(page), page] as const),
  ]);
}

function lookUp(pages: ReadonlyMap<string, Page>, folder: string, link: string | undefined) {
  if (link === undefined || /^(?:[a-z][a-z\d+.-]+:|\/\/|#)/i.test(link)) return undefined;
  return [link, unescape(link.replace(/[#?].*/, ""))]
    .map((name) => path.join(folder, name.replaceAll("\\", "/")).replace(/[/\\]$/, ""))
    .flatMap((file) => [file, foldName(file.replace(noteExtension, "").replace(/\.html?$/, ""))])
    .flatMap((key) => [key, key.replace(/[/\\]index$/, "")])
    .map((key) => pages.get(key))
    .find(Boolean);
}
