/** Finds the file that a link in a note means: by its path, by its URL on the site, or by its name. */
import { readdirSync, realpathSync } from "node:fs";
import path from "node:path";
import { unescape } from "node:querystring";
import type { Reference } from "@/lib/content/markdown/references";
import { imageFile } from "@/lib/content/mdx/image";
import type { Project } from "../mdx/project";
import { isIndexName, noteExtension, withoutOrderPrefix } from "../source/names";
import { foldersUpTo, isWithin } from "../source/paths";
import { foldName, type Repository } from "../source/repository";
import { kindOf, textAt } from "../source/settings";
import type { SitePage } from "../tools/pages";
import type { Note } from "./note";

export interface Target {
  /** A file or folder, with symbolic links resolved. */
  readonly file: string;
  /** Set if the link's path is wrong, and only its file name matches. */
  readonly isGuess?: true;
}

export const isWikilink = ({ kind }: Reference): boolean => kind === "wikilink" || kind === "embed";

/** A drive letter and `file:` are no schemes of external links. */
export const isExternal = (reference: Reference): boolean =>
  !isWikilink(reference) && /^(?:(?!file:)[a-z][a-z\d+.-]+:|\/\/)/i.test(reference.target);

/** A page's path or URL, without what site generators drop from file names or add to them. */
function routeOf(file: string): string {
  const names = foldName(file)
    .replace(noteExtension, "")
    .replace(/\.html?$/, "")
    .split(/[/\\]/)
    .filter(Boolean);
  if (isIndexName(names.at(-1) ?? "")) names.pop();
  return names.map((name) => `/${withoutOrderPrefix(name).replaceAll(" ", "-")}`).join("");
}

function urlsOf(page: SitePage): string[] {
  const stated = ["permalink", "slug"].flatMap((name) => textAt(page.fields, name) ?? []);
  return [...(page.site.urlsOf?.(page) ?? []), ...stated.filter((url) => url.startsWith("/"))];
}

export class Targets {
  readonly #repository: Repository;
  readonly #project: Project;
  /** The pages by the routes of their paths and of their URLs. */
  readonly #routes: ReadonlyMap<string, readonly { readonly page: SitePage }[]>;
  readonly #listings = new Map<string, readonly string[]>();

  constructor(repository: Repository, pages: readonly SitePage[], project: Project) {
    this.#repository = repository;
    this.#project = project;
    const routes = pages.flatMap((page) => {
      const slug = textAt(page.fields, "slug") ?? textAt(page.fields, "id");
      const folder = path.dirname(page.path.replace(/[/\\]_?index\.\w+$/, ""));
      const places = [
        page.file,
        page.path,
        ...(slug ? [path.join(folder, slug)] : []),
        ...urlsOf(page),
      ];
      return places.map((place) => ({ route: routeOf(place), page }));
    });
    this.#routes = Map.groupBy(routes, ({ route }) => route);
  }

  find(note: Note, reference: Reference): Target | undefined {
    const { target, start, end } = reference;
    if (target.startsWith("#")) return { file: realpathSync(note.file) };
    if (isExternal(reference)) return undefined;
    // Markdown takes some backslashes of a Windows path for escapes.
    const written = isWikilink(reference)
      ? [target]
      : [target, note.body.slice(start, end).replace(/^<|>$/g, "")];
    // Some editors percent-encode a name, and others write it as it is.
    const readings = [...written.map((each) => each.replace(/#.*/, "")), target].flatMap((each) => [
      unescape(each),
      each,
      unescape(each.replace(/\?[^/]*$/, "")),
    ]);
    const base = note.site.baseUrl?.replace(/\/?$/, "/") ?? "/";
    const names = [...new Set(readings)]
      .map((name) => name.replaceAll("\\", "/").replace(/^file:\/\/(\/(?=\w:))?/, ""))
      .flatMap((name) =>
        base !== "/" && name.startsWith(base) ? [name.slice(base.length - 1), name] : [name],
      );

    const first = <T>(find: (name: string) => T | undefined) => names.map(find).find(Boolean);
    const byPath = first((name) => this.#findByPath(note, name));
    // As in Obsidian, the end of a path is enough, and the nearest file wins.
    const byEnding = () => first((name) => this.#repository.endingWith(name, note.file)[0]);
    // A wikilink means a note, even if a folder has the same name.
    const found =
      (byPath && kindOf(byPath) === "file" ? byPath : undefined) ??
      (isWikilink(reference) ? byEnding() : undefined) ??
      first((name) => this.#findByRoute(note, name)) ??
      byPath ??
      (note.dialect === "obsidian" ? byEnding() : undefined);
    if (found) return { file: realpathSync(found) };
    const name = path.posix.basename(names[0] ?? "");
    const [only, other] = path.extname(name) ? this.#repository.endingWith(name, note.file) : [];
    // A guess must not publish a file that the author never linked to.
    const mayGuess = only && !other && (noteExtension.test(only) || imageFile.test(only));
    return mayGuess ? { file: realpathSync(only), isGuess: true } : undefined;
  }

  #findByPath({ file: from, path: place, site }: Note, name: string): string | undefined {
    const { root, imagesTop } = this.#repository;
    const [, prefix, rest = name] = /^(\/|@site\/)(.*)/.exec(name) ?? [];
    const roots = [
      ...site.pageFolders.map(({ folder }) => folder),
      root,
      ...foldersUpTo(imagesTop, path.dirname(from)),
    ];
    // A site serves a page as a folder. A translation uses its original's images.
    const bases = prefix
      ? roots.flatMap((each) => ["", "static", "public"].map((files) => path.join(each, files)))
      : [from, place].flatMap((each) => [path.dirname(each), each.replace(noteExtension, "")]);
    const places = [
      ...((prefix && site.filesAt?.(rest)) || []),
      ...bases.map((base) => path.join(base, rest)),
      ...(path.isAbsolute(name) ? [path.resolve(name)] : []),
      ...(/^[@~$]/.test(name) ? this.#project.placesOf(name, from) : []),
    ];
    // Obsidian and docsify also read a path from the top folder.
    if (!prefix && /^[^.].*\//.test(name)) places.push(path.join(root, name));
    for (const each of places) {
      for (const file of [
        ...["md", "mdx"].map((type) => each.replace(/(\.html?|[/\\])?$/, `.${type}`)),
        each,
      ]) {
        const found = this.#findOnDisk(file);
        if (found) return found;
      }
    }
    return undefined;
  }

  /** The file with this path, however its names are spelled. */
  #findOnDisk(file: string): string | undefined {
    const folder = path.dirname(file);
    const name = path.basename(file);
    if (folder === file || isWithin(file, this.#repository.root)) return file;
    const parent = this.#findOnDisk(folder);
    const names = parent ? this.#list(parent) : [];
    const match = names.includes(name)
      ? name
      : names.find((each) => foldName(each) === foldName(name));
    return parent && match && kindOf(parent, match) ? path.join(parent, match) : undefined;
  }

  #list(folder: string): readonly string[] {
    if (!this.#listings.has(folder)) {
      try {
        this.#listings.set(folder, readdirSync(folder));
      } catch {
        this.#listings.set(folder, []);
      }
    }
    return this.#listings.get(folder)!;
  }

  #findByRoute(note: Note, name: string): string | undefined {
    const uniqueFile = (found: readonly { readonly page: SitePage }[] = []) =>
      new Set(found.map(({ page }) => page.key)).size === 1 ? found[0]?.page.file : undefined;
    const findBelow = (bases: readonly string[], rest: string) =>
      bases
        .map((base) => uniqueFile(this.#routes.get(routeOf(path.join(base, rest)))))
        .find(Boolean);
    if (!name.startsWith("/")) {
      const notePaths = [note.file, note.path, ...urlsOf(note)];
      return findBelow(
        notePaths.flatMap((each) => [path.dirname(each), each.replace(noteExtension, "")]),
        name,
      );
    }
    const roots = [
      "/",
      ...note.site.pageFolders.map(({ folder }) => folder),
      this.#repository.root,
    ];
    const wanted = routeOf(name);
    const byEnding = () =>
      uniqueFile(
        [...this.#routes].flatMap(([route, pages]) => (route.endsWith(wanted) ? pages : [])),
      );
    // A site's URLs may begin with a folder or a language that its sources don't have.
    return (
      findBelow(roots, name) ??
      (wanted ? byEnding() : undefined) ??
      findBelow(roots, name.replace(/^\/[^/]+(?=\/.)/, ""))
    );
  }
}
