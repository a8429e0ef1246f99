/** The docs of a Docusaurus site. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { isHidingClass } from "../source/front-matter";
import { languageNamed } from "../source/language-marks";
import { byCharacterCodes, noteExtension, stemOf, titleFromName } from "../source/names";
import type { Page } from "../source/page";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { matchesGlobs } from "../source/patterns";
import { isPartlyUnreadable, readScriptData, scriptAt, unreadable } from "../source/script-data";
import {
  getSetting,
  entriesAt,
  kindOf,
  listAt,
  readHidingSettings,
  readSettings,
  textAt,
  textsAt,
} from "../source/settings";
import { expandCodeImports } from "../text/code-import";
import type { Edition } from "./edition";
import { categoryFileIn, folderOutline } from "./folder-outline";
import type { Entry, Tool } from "./tool";

const markIn = (folder: string) => scriptAt(path.join(folder, "docusaurus.config"));

/** A site may use the docs plugin several times. */
interface Docs {
  readonly id: string | undefined;
  readonly folder: string;
  readonly route: string;
  readonly sidebarsFile: string | undefined;
  readonly sidebars: unknown;
  readonly hasUnreadableOptions: boolean;
  /** Whether the site builds only released versions, and not this folder. */
  readonly isUnreleased: boolean;
  readonly isExcluded: (name: string) => boolean;
}

function docsOf(site: string, config: unknown, top: string): Docs[] {
  const optionsIn = (list: string, name: RegExp) =>
    listAt(config, list).flatMap((entry) => {
      const [used, options = {}] = [entry].flat();
      return name.test(textAt(used) ?? "") ? [options] : [];
    });
  const presets = optionsIn("presets", /classic/).map((preset) => getSetting(preset, "docs") ?? {});
  const docsInstances = [...presets, ...optionsIn("plugins", /content-docs$/)];
  return (docsInstances.length > 0 ? docsInstances : [{}]).filter(Boolean).map((options) => {
    const id = textAt(options, "id");
    const sidebarPath = textAt(options, "sidebarPath") ?? (id ? undefined : "sidebars");
    const sidebarsFile = sidebarPath && scriptAt(path.resolve(site, sidebarPath));
    const include = textsAt(options, "include");
    const exclude = textsAt(options, "exclude");
    const isIncluded = matchesGlobs(include);
    const isExcluded = matchesGlobs([...exclude, "**/_*"]);
    const versions = getSetting(options, "onlyIncludeVersions");
    return {
      id,
      isUnreleased:
        getSetting(options, "includeCurrentVersion") === false ||
        (Array.isArray(versions) && !isPartlyUnreadable(versions) && !versions.includes("current")),
      folder: path.resolve(site, textAt(options, "path") ?? "docs"),
      route: textAt(options, "routeBasePath") ?? "docs",
      hasUnreadableOptions:
        options === unreadable ||
        ["path", "sidebarPath", "include", "exclude"].some((key) =>
          isPartlyUnreadable(getSetting(options, key)),
        ),
      sidebarsFile,
      sidebars: sidebarsFile && readScriptData(sidebarsFile, top),
      isExcluded: (name) => isExcluded(name) || (include.length > 0 && !isIncluded(name)),
    };
  });
}

const withoutNumber = (name: string) => name.replace(/^\d+\s*[-_.]+\s*(?=[^-_.\s\d])/, "");

function idOf(docs: Docs, page: Pick<Page, "path" | "fields">): string {
  const folders = pathFrom(docs.folder, page.path).split("/").slice(0, -1).map(withoutNumber);
  return [...folders, textAt(page.fields, "id") ?? withoutNumber(stemOf(page.path))].join("/");
}

/** The items that a class hides in a sidebar, with all items below them. */
function listHiddenItems(item: unknown, isInHidden = false): unknown[] {
  if (typeof item !== "object" || item === null) return isInHidden ? [item] : [];
  const isHidden = isInHidden || isHidingClass(textAt(item, "className"));
  const inner = Object.entries(item)
    .filter(([key]) => !/^(?:type|label|className|dirName)$/.test(key))
    .flatMap(([, value]) => listHiddenItems(value, isHidden));
  return isHidden ? [item, ...inner] : inner;
}

/** Whether a sidebar's item is the page's id, or generates the items of a folder with the page. */
function namesPage(item: unknown, docs: Docs, page: Pick<Page, "path" | "fields">): boolean {
  const generated = textAt(item, "dirName");
  if (generated) return isWithin(path.join(docs.folder, generated), page.path);
  return item === idOf(docs, page);
}

/** The folder with a language's translations. Its labels are in a JSON file of the same name. */
function translationsOf(site: string, locale: string, { id }: Docs): string {
  const plugin = `docusaurus-plugin-content-docs${id && id !== "default" ? `-${id}` : ""}`;
  return path.join(site, "i18n", locale, plugin, "current");
}

/** @param labels the translations of the sidebars' labels */
function sidebarsIn(
  docs: Docs,
  edition: Edition,
  navbar: readonly unknown[],
  labels: unknown,
): Entry[] {
  const byId = new Map(edition.within(docs.folder).map((page) => [idOf(docs, page), page]));
  const pageOf = (id = "") =>
    byId.get(id.normalize()) ?? edition.findTranslated(docs.folder, id || undefined);
  const generated = (name: string) =>
    folderOutline(path.join(docs.folder, name), edition.pages, {
      indexNamesFolder: true,
      namesakeIsIndex: true,
      numbersArePositions: true,
      compare: (a, b) => byCharacterCodes(a.name, b.name),
    });

  function entriesOf(item: unknown): Entry[] {
    if (Array.isArray(item)) return item.flatMap(entriesOf);
    if (typeof item === "string") return [{ page: pageOf(item) }];
    const type = textAt(item, "type");
    const title = textAt(item, "label");
    if (isHidingClass(textAt(item, "className"))) return [];
    if (type === "link") return [{ title, link: textAt(item, "href") }];
    if (type === "autogenerated") return generated(textAt(item, "dirName") ?? ".");
    if (type === "doc" || type === "ref")
      return [{ title: edition.mark ? undefined : title, page: pageOf(textAt(item, "id")) }];
    if (type === "category") {
      const first = { page: pageOf(textAt(item, "link", "id")) };
      return [{ title, children: [first, ...entriesOf(getSetting(item, "items"))] }];
    }
    return type
      ? []
      : entriesAt(item).map(([title, items]) => ({ title, children: entriesOf(items) }));
  }

  const translations = entriesAt(labels).filter(([key]) => key.includes(".category."));
  const translateTitles = (entries: readonly Entry[]): Entry[] =>
    entries.map((entry) => {
      if (!entry.children) return entry;
      const [, label] =
        translations.find(([key]) => key.endsWith(`.category.${entry.title}`)) ?? [];
      return {
        ...entry,
        title: textAt(label, "message") ?? entry.title,
        children: translateTitles(entry.children),
      };
    });

  const sidebars = entriesAt(docs.sidebars).map(([name, items]) => {
    const tab = navbar.findIndex((each) => textAt(each, "sidebarId") === name);
    const title =
      textAt(navbar[tab], "label") ?? titleFromName(name.replace(/[-_]?sidebar$/i, "") || name);
    return { title, tab: tab < 0 ? navbar.length : tab, children: entriesOf(items) };
  });
  sidebars.sort((a, b) => a.tab - b.tab);
  return translateTitles(
    sidebars.length > 1 ? sidebars : (sidebars[0]?.children ?? generated(".")),
  );
}

export const docusaurus: Tool = {
  title: "Docusaurus",
  dialect: "docusaurus",
  markIn,
  open(folder, { top }) {
    const file = markIn(folder);
    const config = readScriptData(file, top);
    const docsInstances = docsOf(folder, config, top);
    const locales =
      kindOf(folder, "i18n") === "folder" ? readdirSync(path.join(folder, "i18n")).sort() : [];

    const navbar = listAt(config, "themeConfig", "navbar", "items").flatMap((item) => [
      item,
      ...listAt(item, "items"),
    ]);
    const pageFolders = docsInstances.flatMap((docs) => [
      { docs, folder: docs.folder },
      ...locales.map((locale) => ({
        docs,
        folder: translationsOf(folder, locale, docs),
        mountedAt: docs.folder,
        language: locale,
      })),
    ]);

    const statedLocales = getSetting(config, "i18n", "locales");
    const builtLocales =
      statedLocales && !isPartlyUnreadable(statedLocales) ? textsAt(statedLocales) : locales;
    const homeOf = (each: string) => pageFolders.findLast((pages) => isWithin(pages.folder, each));
    const statics = textsAt(config, "staticDirectories");

    return {
      title: textAt(config, "title"),
      pageFolders,
      disabledLanguages: locales.filter(
        (each) => !builtLocales.map(languageNamed).includes(languageNamed(each)),
      ),
      unreadable: [
        ...(file &&
        (config === unreadable || docsInstances.some((docs) => docs.hasUnreadableOptions))
          ? [file]
          : []),
        ...docsInstances.flatMap((docs) =>
          isPartlyUnreadable(docs.sidebars) ? docs.sidebarsFile! : [],
        ),
      ],
      excludedBy(each) {
        const home = homeOf(each);
        if (!home || !noteExtension.test(each)) return undefined;
        if (home.docs.isUnreleased) return "includeCurrentVersion, onlyIncludeVersions";
        return home.docs.isExcluded(pathFrom(home.folder, each)) ? "exclude, _*" : undefined;
      },
      hiddenBy(each, fields) {
        const home = homeOf(each);
        if (!home) return undefined;
        const { docs } = home;
        const original = path.join(docs.folder, path.relative(home.folder, each));
        const categories = foldersUpTo(docs.folder, path.dirname(original)).map(categoryFileIn);
        const isHidden =
          categories.some((file) => isHidingClass(textAt(readHidingSettings(file), "className"))) ||
          listHiddenItems(docs.sidebars).some((item) =>
            namesPage(item, docs, { path: original, fields }),
          );
        return isHidden ? "className" : undefined;
      },
      outline(edition) {
        const locale = locales.find((each) => languageNamed(each) === edition.mark);
        const groups = docsInstances.map((docs) => {
          const labels = locale && readSettings(`${translationsOf(folder, locale, docs)}.json`);
          const name = path.basename(docs.folder);
          return {
            name,
            title: titleFromName(name),
            children: sidebarsIn(docs, edition, navbar, labels),
          };
        });
        return {
          entries: [
            ...(groups.length === 1 ? groups[0]!.children : groups),
            ...navbar.map((item) => ({ link: textAt(item, "href") })),
          ],
          from: docsInstances.find(({ sidebars }) => entriesAt(sidebars).length > 0)?.sidebarsFile,
        };
      },
      urlsOf: (page) =>
        docsInstances
          .filter((docs) => isWithin(docs.folder, page.path))
          .map((docs) => {
            const id = idOf(docs, page);
            const slug = textAt(page.fields, "slug");
            const slugPath =
              slug && path.posix.join(slug.startsWith("/") ? "" : path.posix.dirname(id), slug);
            return path.posix.join(
              "/",
              docs.route,
              slugPath ?? id.replace(/(?<![^/])([^/]+)\/\1$/, "$1"),
            );
          }),
      baseUrl: textAt(config, "baseUrl"),
      filesAt: (url) =>
        (statics.length > 0 ? statics : ["static"]).map((name) => path.join(folder, name, url)),
      expand: (text, template) => expandCodeImports(text, template, folder),
    };
  },
};
