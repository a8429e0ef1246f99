/** VitePress and VuePress, whose sidebars and includes are nearly the same. */
import path from "node:path";
import { readFrontMatter } from "../source/front-matter";
import { withoutMark } from "../source/language-marks";
import { isIndexName, noteExtension, stemOf, titleFromName } from "../source/names";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { matchesGlobs } from "../source/patterns";
import { isPartlyUnreadable, readScriptData, scriptAt, unreadable } from "../source/script-data";
import {
  getSetting,
  entriesAt,
  firstFile,
  isOff,
  isOn,
  isSettings,
  listAt,
  textAt,
  textOfFile,
  textsAt,
} from "../source/settings";
import {
  codeBlock,
  languageOfFile,
  lineRange,
  region,
  replaceDirectives,
  type Expand,
} from "../text/template";
import type { Edition } from "./edition";
import { folderOutline } from "./folder-outline";
import { linksIn, pagesIn, type Entry, type Tool } from "./tool";

function markIn(folder: string): string | undefined {
  const names = [".vitepress/config", ".vuepress/config", "vuepress.config"];
  return (
    names.map((name) => scriptAt(path.join(folder, name))).find(Boolean) ??
    firstFile(folder, [".vuepress/config.yml", ".vuepress/config.toml"])
  );
}

/** The theme's settings for the whole site, and for each language. */
function themesIn(config: unknown): unknown[] {
  const withLocales = (settings: unknown) => [
    settings,
    ...entriesAt(settings, "locales").map(([, each]) => each),
  ];
  return withLocales(config).flatMap((each) =>
    [getSetting(each, "themeConfig"), getSetting(each, "theme")].flatMap(withLocales),
  );
}

const linkOf = (item: unknown) => textAt(item, "link") ?? textAt(item, "path");
const titleOf = (item: unknown) =>
  (textAt(item, "text") ?? textAt(item, "title"))?.replace(/<[^>]*>/g, "");
const itemsOf = (item: unknown) => getSetting(item, "items") ?? getSetting(item, "children");
const flattenItems = (item: unknown): unknown[] => [
  item,
  ...listAt(itemsOf(item)).flatMap(flattenItems),
];

function themeOutline(
  theme: unknown,
  source: string,
  edition: Edition,
  fileOf: (link: string) => string,
): Entry[] {
  const joinLink = (prefix: string, link: string) =>
    link.startsWith("/") ? link : path.posix.join(prefix, link);

  function pageOf(prefix: string, link: string | undefined) {
    if (link === undefined || /^\w+:/.test(link)) return undefined;
    // VitePress puts a group's base even before a link that begins with a slash.
    const links = [path.posix.join(prefix, link), joinLink(prefix, link)];
    return (
      links.map((each) => edition.find(source, fileOf(each))).find(Boolean) ??
      edition.pages.find(({ fields }) => textAt(fields, "permalink") === link)
    );
  }

  function entriesOf(items: unknown, outer: string): Entry[] {
    // The theme Hope makes these items from a folder.
    if (items === "structure") {
      const folder = path.join(source, outer);
      const pages = edition.pages.filter(({ file }) => isWithin(folder, file));
      return folderOutline(withoutMark(source, folder).path, pages, { indexNamesFolder: true });
    }
    return listAt(items).flatMap((item): Entry[] => {
      if (typeof item === "string") return [{ page: pageOf(outer, item) }];
      if (Array.isArray(item))
        return [{ page: pageOf(outer, textAt(item[0])), title: textAt(item[1]) }];
      const prefix = joinLink(outer, textAt(item, "base") ?? textAt(item, "prefix") ?? ".");
      const page = pageOf(prefix, linkOf(item)) ?? pageOf(outer, linkOf(item));
      const title = titleOf(item);
      const inner = itemsOf(item);
      const children = inner === undefined ? [] : entriesOf(inner, prefix);
      if (children.length === 0) return [{ title, page, link: linkOf(item) }];
      return title ? [{ title, page, children }] : [...(page ? [{ page }] : []), ...children];
    });
  }

  const sidebar = getSetting(theme, "sidebar");
  const nav = listAt(getSetting(theme, "nav") ?? getSetting(theme, "navbar"));
  const tabs = nav.flatMap(flattenItems);
  const sections = entriesAt(sidebar).map(([key, items]) => {
    const prefix = path.posix.join("/", key);
    const tab = tabs.findIndex((each) =>
      (linkOf(each) ?? textAt(each))?.replace(/^\/?/, "/").startsWith(prefix),
    );
    const children = entriesOf(items, prefix);
    const title = titleOf(tabs[tab]) ?? titleFromName(path.posix.basename(prefix));
    const rank = prefix === "/" ? -1 : tab < 0 ? tabs.length : tab;
    const isBare =
      prefix === "/" ||
      (children.length === 1 && children[0]?.children) ||
      entriesAt(sidebar).length === 1;
    return { rank, entries: isBare ? children : [{ title, children }] };
  });
  const entries = isSettings(sidebar)
    ? sections.sort((a, b) => a.rank - b.rank).flatMap((section) => section.entries)
    : entriesOf(sidebar, "/");
  const listed = new Set(pagesIn(entries));
  if (listed.size === 0) return [];

  // The navigation bar may lead to more pages. The site's front page goes first.
  const inBar = entriesOf(nav, "/");
  const others = pagesIn(inBar).filter((page) => !listed.has(page));
  const isFront = ({ path: file }: { path: string }) =>
    /^(?:readme|index)\.\w+$/i.test(pathFrom(source, file));

  return [
    ...others.filter(isFront).map((page) => ({ page })),
    ...entries,
    ...others.filter((page) => !isFront(page)).map((page) => ({ page })),
    ...linksIn(inBar),
  ];
}

const regionMarker = /#(?<end>end)?region\b\s*(?<name>[\w-]*)/;
const directive = new RegExp(
  [
    // <!-- @include: page.md#section{from,to} -->
    /<!--\s*@include:\s*(?<page>[^#{\n]+?)(?:#(?<section>[\w-]+))?(?:\{(?<from>\d*)[,-](?<to>\d*)\})?\s*-->/,
    // <<< snippet.ts#part {1,2 language} [title]
    /(?<=^[ \t>]*)<<< *(?<snippet>[^\s#{[]+)(?:#(?<part>[\w-]+))? *(?:\{[\d,-]* *(?<language>[a-z]\w*)?[^}\n]*\})? *(?:\[(?<title>.*)\])?[ \t]*$/,
    // @[code{first-last} type](file)
    /(?<=^[ \t>]*)@\[code(?:\{(?<first>\d*)-(?<last>\d*)\})? *(?<type>\w+)?[^\]\n]*\]\((?<code>.+)\)/,
    // {{ $frontmatter.field }}
    /\{\{\s*\$(?:page\.)?frontmatter\.(?<field>[\w.]+)\s*\}\}/,
    // :src="withBase('url')"
    /(?<=\s):(?<attribute>src|href)="\$?withBase\('(?<url>[^'\n]+)'\)"/,
  ]
    .map(({ source }) => source)
    .join("|"),
  "gm",
);

function expandIn(source: string): Expand {
  const expand: Expand = (text, template) =>
    replaceDirectives(text, directive, ({ written, groups, isInCode }) => {
      const { page, snippet, code, field, attribute, url } = groups;
      if (isInCode && !page) return undefined;
      if (attribute) return `${attribute}="${url}"`;
      if (field) return textAt(template.page.fields, ...field.split("."));
      const name = page ?? snippet ?? code ?? "";
      const folders = name.startsWith("@") ? [source, path.dirname(source)] : [template.folder];
      const files = folders.map((folder) => path.join(folder, name.replace(/^@/, "")));
      const part = groups.section ?? groups.part;
      const first = groups.from ?? groups.first;
      const last = groups.to ?? groups.last;
      const select = part
        ? region(part, regionMarker)
        : first === undefined
          ? undefined
          : lineRange(first, last);
      const included = template.include(written, files, {
        ...(select && { select }),
        expand: page ? expand : undefined,
      });
      return page
        ? included
        : codeBlock(included, groups.language ?? groups.type ?? languageOfFile(name), groups.title);
    });
  return expand;
}

/** A plugin of VuePress reads `H~2~O` and `x^2^`, if the settings have `sub: true` and `sup: true`. */
function convertSubAndSup(text: string, settings: string): string {
  return replaceDirectives(
    text,
    /(?<=\w)(?<sign>[~^])(?<inner>[\w+-]+)\k<sign>/g,
    ({ groups, isInCode }) => {
      const tag = groups.sign === "~" ? "sub" : "sup";
      return isInCode || !settings.includes(`${tag}: true`)
        ? undefined
        : `<${tag}>${groups.inner}</${tag}>`;
    },
  );
}

/** Turns a URL back into the path of its file, by VitePress' `rewrites`. */
function unrewrite(rewrites: readonly [string, unknown][], link: string): string {
  const name = link
    .replace(/^\//, "")
    .replace(/(?:^|\/)$/, "$&index")
    .replace(/(?:\.md|\.html)?$/, ".md");
  for (const [from, to] of rewrites) {
    const parameter = /:(\w+)(?:\*|\(\.\*\))?/g;
    const names = [...String(to).matchAll(parameter)].map(([, each]) => each);
    const pattern = String(to)
      .split(/:\w+(?:\*|\(\.\*\))?/)
      .map((part) => part.replace(/\W/g, "\\$&"))
      .join("(.+?)");
    const values = new RegExp(`^${pattern}$`).exec(name);
    if (values)
      return from.replace(parameter, (_all, each: string) => values[names.indexOf(each) + 1] ?? "");
  }
  return link;
}

/** The theme Hope asks for a password on the whole site, or on the URLs that begin with some paths. */
function isEncrypted(theme: unknown, name: string): boolean {
  const url = `/${name.replace(noteExtension, ".html")}`;
  const prefixes = entriesAt(theme, "encrypt", "config").map(([prefix]) => prefix);
  return (
    isOn(getSetting(theme, "encrypt", "global")) || prefixes.some((each) => url.startsWith(each))
  );
}

export const vitepress: Tool = {
  title: "VitePress/VuePress",
  dialect: "vitepress",
  markIn,
  open(folder, { top }) {
    const file = markIn(folder);
    const config = readScriptData(file, top);
    const source = path.join(folder, textAt(config, "srcDir") ?? ".");
    const settings =
      textOfFile(file) + textOfFile(scriptAt(path.join(folder, ".vuepress", "theme")));
    const themes = themesIn(config);

    const rewrites = entriesAt(config, "rewrites").filter(([, to]) => typeof to === "string");
    const patterns = [...textsAt(config, "patterns"), ...textsAt(config, "pagePatterns")];
    const isExcluded = matchesGlobs([
      ...textsAt(config, "srcExclude"),
      ...patterns.filter((each) => each.startsWith("!")).map((each) => each.slice(1)),
    ]);
    const wanted = patterns.filter((each) => !each.startsWith("!"));
    const isWanted = matchesGlobs(wanted.length > 0 ? wanted : ["**"]);

    const isUnreadable = [config, ...themes].some(
      (each) =>
        each === unreadable ||
        ["sidebar", "srcExclude", "patterns", "pagePatterns"].some((key) =>
          isPartlyUnreadable(getSetting(each, key)),
        ),
    );

    return {
      title: textAt(config, "title") ?? textAt(entriesAt(config, "locales")[0]?.[1], "title"),
      pageFolders: [{ folder: source }],
      languages: entriesAt(config, "locales").map(([key]) => key.replaceAll("/", "")),
      unreadable: file && isUnreadable ? [file] : [],
      excludedBy(each) {
        if (!noteExtension.test(each) || !isWithin(source, each)) return undefined;
        const name = pathFrom(source, each);
        if (isExcluded(name) || !isWanted(name)) return "srcExclude, patterns";
        return themes.some((theme) => isEncrypted(theme, name)) ? "encrypt" : undefined;
      },
      // The theme Hope leaves these pages and folders out of the sidebars that it generates.
      hiddenBy(each, fields) {
        if (isOff(getSetting(fields, "index")) && !isIndexName(stemOf(each))) return "index: false";
        const readmes = foldersUpTo(source, path.dirname(each)).map(
          (above) => readFrontMatter(textOfFile(path.join(above, "README.md"))).fields,
        );
        return readmes.some((readme) => isOff(getSetting(readme, "dir", "index")))
          ? "dir.index: false"
          : undefined;
      },
      outline(edition) {
        // The language's own sidebar goes first. Another one may link to a few of its pages.
        const outlineBy = (fileOf: (link: string) => string) =>
          themes
            .map((theme) => themeOutline(theme, source, edition, fileOf))
            .sort((a, b) => pagesIn(b).length - pagesIn(a).length)
            .flat();
        const entries = [(link: string) => link, (link: string) => unrewrite(rewrites, link)]
          .map(outlineBy)
          .reduce((best, each) => (pagesIn(each).length > pagesIn(best).length ? each : best));
        if (entries.length > 0) return { from: file, entries };
        const pages = edition.pages.filter(
          ({ fields }) => !isOn(getSetting(fields, "home")) && textAt(fields, "layout") !== "home",
        );
        return { entries: folderOutline(source, pages, { indexNamesFolder: true }) };
      },
      baseUrl: textAt(config, "base"),
      filesAt: (url) => [
        path.join(source, "public", url),
        path.join(folder, ".vuepress", "public", url),
      ],
      expand: (text, template) => convertSubAndSup(expandIn(source)(text, template), settings),
    };
  },
};
