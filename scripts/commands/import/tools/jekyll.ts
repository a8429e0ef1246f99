/** A Jekyll site, also as GitHub Pages builds it. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { imageFile } from "@/lib/content/mdx/image";
import { hidingField, readFrontMatter, unpublishedBy } from "../source/front-matter";
import { byNaturalOrder, stemOf, titleFromName } from "../source/names";
import type { Page } from "../source/page";
import { isWithin, pathFrom } from "../source/paths";
import { matchesGlobs } from "../source/patterns";
import {
  getSetting,
  entriesAt,
  firstFile,
  isOn,
  kindOf,
  listAt,
  numberAt,
  readSettings,
  textAt,
  textOfFile,
  textsAt,
} from "../source/settings";
import { expandLiquid } from "../text/liquid";
import type { Edition } from "./edition";
import type { FolderItem } from "./folder-outline";
import { outlineByIndex } from "./link-list";
import { housekeepingIn, listsIn } from "./plain";
import { pagesIn, type Entry, type Tool } from "./tool";

/** Jupyter Book and Hexo also have a `_config.yml`. */
function markIn(folder: string): string | undefined {
  const isOther = kindOf(folder, "_toc.yml") ?? kindOf(folder, "source", "_posts");
  return isOther ? undefined : firstFile(folder, ["_config.yml", "_config.yaml"]);
}

const datedName = /^(\d{4})-(\d\d?)-(\d\d?)-/;

function timeOf(fields: unknown, name: string): number {
  return Date.parse(textAt(fields, "date") ?? datedName.exec(name)?.slice(1).join("-") ?? "");
}

/** The theme Just the Docs nests pages by `parent`, which is another page's title. */
function byParents(pages: readonly Page[]): Entry[] {
  const titleOf = ({ fields }: Page) => textAt(fields, "title");
  const parentOf = (page: Page) => {
    const [title, above] = ["parent", "grand_parent"].map((key) => textAt(page.fields, key));
    const named = pages.filter((each) => title && each !== page && titleOf(each) === title);
    const distance = (each: Page) => pathFrom(path.dirname(page.path), each.path).split("/").length;
    const nearest = named.sort((a, b) => distance(a) - distance(b));
    return nearest.find((each) => above && textAt(each.fields, "parent") === above) ?? nearest[0];
  };
  const children = Map.groupBy(pages, parentOf);
  const rankOf = ({ fields }: Page) => numberAt(fields, "nav_order") ?? Infinity;
  const nameOf = (page: Page) => textAt(page.fields, "nav_order") ?? titleOf(page) ?? page.path;
  const entriesBelow = (parent?: Page): Entry[] | undefined =>
    children
      .get(parent)
      ?.sort((a, b) => rankOf(a) - rankOf(b) || byNaturalOrder(nameOf(a), nameOf(b)))
      .map((page) => ({ page, children: entriesBelow(page) }));
  return entriesBelow() ?? [];
}

/** Themes differ in their keys, so any mapping with a URL is a page, and any list in it has its children. */
function navigationIn(data: unknown, find: (url: string) => Page | undefined): Entry[] {
  if (Array.isArray(data)) return data.flatMap((item) => navigationIn(item, find));
  if (typeof data === "string") return [{ page: find(data) }];
  const firstTextOf = (...keys: string[]) => keys.map((key) => textAt(data, key)).find(Boolean);
  const title = firstTextOf("title", "name", "text", "page", "label");
  const url = firstTextOf("url", "link", "path", "href");
  const children = entriesAt(data).flatMap(([, value]) =>
    typeof value === "object" ? navigationIn(value, find) : [],
  );
  const page = url === undefined ? undefined : find(url);
  if (pagesIn(children).length === 0) return [{ title, page, link: url }];
  return title ? [{ title, page, children }] : children;
}

export const jekyll: Tool = {
  title: "Jekyll",
  dialect: "jekyll",
  markIn,
  open(folder, repository) {
    const file = markIn(folder);
    const config = readSettings(file);
    const source = path.join(folder, textAt(config, "source") ?? ".");

    const dataFolder = path.join(source, "_data");
    const dataFiles = (kindOf(dataFolder) === "folder" ? readdirSync(dataFolder).sort() : [])
      .filter((name) => /\.(?:ya?ml|json)$/.test(name))
      .flatMap((name) => repository.ifPublic(path.join(dataFolder, name)) ?? []);
    const data = Object.fromEntries(
      dataFiles.map((each) => [path.parse(each).name, readSettings(each)]),
    );
    const variables = Object.fromEntries(entriesAt(readSettings(repository.ifPublic(file))));

    const isExcluded = matchesGlobs([...textsAt(config, "exclude"), "vendor"]);
    const isIncluded = matchesGlobs(textsAt(config, "include"));

    const collectionOf = (each: string) => /(?:^|\/)_([^/]+)\//.exec(pathFrom(source, each))?.[1];
    /** A page's front matter, with the site's `defaults` for its path and collection. */
    const withDefaults = (each: string, fields: object) =>
      Object.assign(
        {},
        ...listAt(config, "defaults")
          .filter((rule) => {
            const [scope, type] = ["path", "type"].map((key) => textAt(rule, "scope", key));
            const hasType = !type || type === (collectionOf(each) ?? "pages");
            return hasType && (!scope || matchesGlobs([scope])(pathFrom(source, each)));
          })
          .map((rule) => getSetting(rule, "values")),
        fields,
      ) as Record<string, unknown>;

    const findHidingField = (each: string, fields: object): string | undefined =>
      hidingField(withDefaults(each, fields)) ??
      hidingField(getSetting(config, "just_the_docs", "collections", collectionOf(each) ?? ""));
    const notes = repository
      .listAllNotes()
      .filter((each) => isWithin(source, each))
      .map((each) => ({ file: each, fields: readFrontMatter(textOfFile(each)).fields }));
    const notesByTitle = Map.groupBy(notes, ({ fields }) => textAt(fields, "title"));

    /** Just the Docs lists a page only below its parent. @param seen the titles of the pages below it */
    function hasHiddenParent(each: string, fields: object, seen: readonly string[] = []): boolean {
      const title = textAt(withDefaults(each, fields), "parent");
      const parents = title && !seen.includes(title) && notesByTitle.get(title);
      if (!parents) return false;
      return parents.every(
        (parent) =>
          findHidingField(parent.file, parent.fields) ??
          unpublishedBy(withDefaults(parent.file, parent.fields)) ??
          hasHiddenParent(parent.file, parent.fields, [...seen, title]),
      );
    }

    function urlsOf(page: Page): string[] {
      const fields = withDefaults(page.file, page.fields);
      const collection = collectionOf(page.file);
      const inSite = pathFrom(source, page.path).replace(/\.\w+$/, "");
      const [dated = "", year, month, day] = datedName.exec(stemOf(page.path)) ?? [];
      const name = textAt(fields, "slug") ?? stemOf(page.path).slice(dated.length);
      const categories = [...textsAt(fields, "categories"), ...textsAt(fields, "category")]
        .join("/")
        .replaceAll(" ", "/");

      const values = {
        collection,
        categories,
        year,
        month,
        day,
        name,
        title: name,
        slug: name,
        path: inSite.replace(/^.*?_[^/]+\//, ""),
      };

      const defaultPermalink =
        collection === "posts" ? "/:categories/:year/:month/:day/:title" : "/:collection/:path";
      const patterns = [
        textAt(fields, "permalink"),
        collection && textAt(config, "collections", collection, "permalink"),
        collection === "posts" && textAt(config, "permalink"),
        collection && defaultPermalink,
      ];

      return [...patterns, ...textsAt(fields, "redirect_from")].flatMap((pattern) =>
        pattern
          ? pattern.replace(/:([a-z_]+)/g, (_all, key: string) => textAt(values, key) ?? "")
          : [],
      );
    }

    function findNavigation(edition: Edition) {
      const plainUrl = (url: string) =>
        path.posix.join("/", url.replace(/(?:\.html)?(?:#.*)?$/, ""), "/");
      const byUrl = new Map(
        edition.pages.flatMap((page) => urlsOf(page).map((url) => [plainUrl(url), page] as const)),
      );
      const find = (url: string) => byUrl.get(plainUrl(url)) ?? edition.find(source, url);
      return dataFiles
        .filter((each) => /nav|toc|menu|sidebar|docs/i.test(path.basename(each)))
        .map((from) => ({ from, entries: navigationIn(readSettings(from), find) }))
        .find(({ entries }) => new Set(pagesIn(entries)).size * 2 > edition.pages.length);
    }

    /** A collection's settings may order its pages. Otherwise their dates do. */
    function arrange(each: string, items: readonly FolderItem[]): Entry {
      const [, name] = /^_(.+)/.exec(path.basename(each)) ?? [];
      const settings = name && getSetting(config, "collections", name);
      const order = textsAt(settings, "order");
      const key = textAt(settings, "sort_by");
      const rankOf = (item: FolderItem) =>
        order.includes(item.name) ? order.indexOf(item.name) : order.length;
      const valueOf = ({ fields }: FolderItem) => (key && textAt(fields, key)) ?? "";
      // Positions that repeat order only the pages of one day.
      const positions = items.flatMap(({ position }) => position ?? []);
      const areByDay = new Set(positions).size < positions.length;
      const dayOf = (item: FolderItem) => timeOf(item.fields, item.name) || 0;
      return {
        title: name && titleFromName(name),
        children: items.toSorted(
          (a, b) =>
            rankOf(a) - rankOf(b) ||
            byNaturalOrder(valueOf(a), valueOf(b)) ||
            (areByDay ? dayOf(a) - dayOf(b) : 0),
        ),
      };
    }

    function compare(a: FolderItem, b: FolderItem): number {
      // Dated pages come first, then undated pages, then folders.
      const timeOrLast = ({ fields, name, page }: FolderItem) =>
        page ? timeOf(fields, name) || 1e15 : 2e15;
      return timeOrLast(a) - timeOrLast(b) || byNaturalOrder(a.name, b.name);
    }

    return {
      title: textAt(config, "title"),
      pageFolders: [{ folder: source }],
      unreadable: config || !file ? [] : [file],
      excludedBy(each, fields) {
        const name = pathFrom(source, each);
        const collection = collectionOf(each);
        if (!isWithin(source, each)) return undefined;
        const ofDefaults = unpublishedBy(withDefaults(each, fields));
        if (ofDefaults) return `defaults, ${ofDefaults}`;
        if (isIncluded(name)) return undefined;
        // Jekyll skips names that begin with # or ~, and those in a collection that begin with _.
        if (/(?:^|\/)[#~]|(?:^|\/)_[^/]+\/(?:.*\/)?_(?!posts\/)/.test(name)) return "_*, #*, ~*";
        if (isExcluded(name)) return "exclude";
        if (
          collection &&
          collection !== "posts" &&
          !isOn(getSetting(config, "collections", collection, "output"))
        )
          return `_${collection}`;
        const isFuture = collection && timeOf(fields, path.basename(each)) > Date.now();
        return isFuture && !isOn(getSetting(config, "future"))
          ? "future"
          : housekeepingIn(source, each);
      },
      hiddenBy: (each, fields) =>
        findHidingField(each, fields) ?? (hasHiddenParent(each, fields) ? "parent" : undefined),
      outline(edition) {
        const { pages } = edition;
        if (
          pages.some(({ fields }) => textAt(fields, "parent")) ||
          (pages.every(({ file: each }) => !collectionOf(each)) &&
            pages.some(({ fields }) => textAt(fields, "nav_order")))
        )
          return { entries: byParents(pages) };
        return (
          findNavigation(edition) ??
          outlineByIndex(source, edition, listsIn(source, edition), { compare, arrange })
        );
      },
      urlsOf,
      baseUrl: textAt(config, "baseurl"),
      // A collection's other files are served without the underscore.
      filesAt: (url) => [path.join(source, url), path.join(source, `_${url}`)],
      expand(text, template) {
        const page = withDefaults(template.page.file, template.page.fields);
        const layouts = ["html", "md"].map((type) => `${textAt(page, "layout")}.${type}`);
        const layout = textOfFile(firstFile(path.join(source, "_layouts"), layouts));
        // A layout often embeds the video that the front matter names.
        const videos = [
          ...layout.matchAll(
            /<(?:iframe|video|source)\s[^<>]*src="(https:[^"]*\{\{\s*page\.([\w.]+)[^"]*)"/g,
          ),
        ]
          .filter(([, , field = ""]) => textAt(page, ...field.split(".")))
          .map(([, url]) => `<${url}>\n\n`);

        // Without the site's own address, links to its pages lead to the lessons.
        const site = { ...variables, data, url: "", baseurl: "" };

        return expandLiquid(videos.join("") + text, template, {
          variables: { site, page },
          filesFor: (name, tag) => [
            path.join(tag === "include" ? path.join(source, "_includes") : template.folder, name),
          ],
          tag(name, rest, written) {
            const target = rest.trim();
            if (name === "link") return `/${target.replace(/^\//, "")}`;
            if (name === "post_url") return `/_posts/${target.replace(/^\//, "")}.md`;
            // The reader turns a site's own include for figures into an image.
            const isFigure =
              /^\S*(?:fig|img|image)/.test(target) &&
              target.split(/["'\s]/).some((part) => imageFile.test(part));
            return name === "include" && isFigure ? written : undefined;
          },
        });
      },
    };
  },
};
