/** A Hugo site. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { hidingField, readFrontMatter, unpublishedBy } from "../source/front-matter";
import { languageNamed } from "../source/language-marks";
import { byCharacterCodes, noteExtension, stemOf } from "../source/names";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { matchesExpressions, prefixesOf } from "../source/patterns";
import {
  getSetting,
  entriesAt,
  firstFile,
  isOff,
  isOn,
  isSettings,
  kindOf,
  listAt,
  readSettings,
  textAt,
  textOfFile,
  textsAt,
  type Settings,
} from "../source/settings";
import { expandShortcodes, isEnabled } from "../text/shortcodes";
import { folderOutline, type FolderItem } from "./folder-outline";
import { excludedByFiles, matchesHugoGlob } from "./hugo-globs";
import type { PageFolder, Tool } from "./tool";

const namesOf = (stem: string) => ["toml", "yaml", "yml", "json"].map((type) => `${stem}.${type}`);

function markIn(folder: string): string | undefined {
  const hugoConfig = firstFile(
    folder,
    ["hugo", "config/_default/hugo", "config/_default/config"].flatMap(namesOf),
  );
  const genericConfig = hugoConfig ? undefined : firstFile(folder, namesOf("config"));
  const isHugos =
    genericConfig &&
    (kindOf(folder, "content") || /^\W*(?:baseURL|contentDir)\b/im.test(textOfFile(genericConfig)));
  return hugoConfig ?? (isHugos ? genericConfig : undefined);
}

function mergeSettings(a: unknown, b: unknown): unknown {
  if (!isSettings(a) || !isSettings(b)) return b ?? a;
  return Object.fromEntries(
    Object.keys({ ...a, ...b }).map((key) => [key, mergeSettings(a[key], b[key])]),
  );
}

/** Hugo builds for production, and reads `params.toml` as the key `params`. */
function configFiles(folder: string): { file: string; settings: unknown }[] {
  const inFolders = ["_default", "production"].flatMap((name) => {
    const config = path.join(folder, "config", name);
    const names = kindOf(config) === "folder" ? readdirSync(config).sort() : [];
    return names
      .filter((each) => /^\w+\.(?:toml|ya?ml|json)$/.test(each))
      .map((each) => path.join(config, each));
  });
  const mainFile = firstFile(folder, ["hugo", "config"].flatMap(namesOf));
  return [...(mainFile ? [mainFile] : []), ...inFolders].map((file) => {
    const key = path.parse(file).name;
    const settings = readSettings(file);
    const isRoot = /^(?:hugo|config)$/.test(key) || getSetting(settings, key) !== undefined;
    return { file, settings: isRoot || !settings ? settings : { [key]: settings } };
  });
}

/** The front matter by which Hugo does not build a page. `draft` is checked for every tool. */
function unbuiltBy(fields: unknown, config: unknown): string | undefined {
  const render = getSetting(fields, "build", "render") ?? getSetting(fields, "_build", "render");
  const timeOf = (name: string) => Date.parse(textAt(fields, name) ?? "");
  if (isOff(render) || render === "never" || render === "link") return `render: ${textAt(render)}`;
  const expiry = ["expiryDate", "unpublishDate"].find((name) => timeOf(name) < Date.now());
  if (expiry) return expiry;
  if (isOn(getSetting(config, "buildFuture"))) return undefined;
  return ["publishDate", "pubDate", "published", "date"]
    .filter((name) => timeOf(name))
    .slice(0, 1)
    .find((name) => timeOf(name) > Date.now());
}

/** The front matter that keeps a page or a section out of the menus. A theme's field may be in `params`. */
function unlistedBy(fields: unknown): string | undefined {
  const list = getSetting(fields, "build", "list") ?? getSetting(fields, "_build", "list");
  if (isOff(list) || list === "never") return `list: ${textAt(list)}`;
  const params = getSetting(fields, "params");
  const ofParams = isSettings(params) ? (hidingField(params) ?? unpublishedBy(params)) : undefined;
  return hidingField(fields) ?? ofParams;
}

/** A folder's `index.md` or `_index.md`, in the language of a page such as `clocks.zh.md`. */
function indexFor(page: string, folder: string, name: string): string | undefined {
  const language = path.extname(stemOf(page));
  return firstFile(folder, [`${name}${language}.md`, `${name}.md`]);
}

/** After the weight, Hugo sorts by date and by title. A course begins with the oldest page. */
function byDateAndTitle(a: FolderItem, b: FolderItem): number {
  const timeOf = ({ fields }: FolderItem) => Date.parse(textAt(fields, "date") ?? "");
  const titleOf = ({ fields, name }: FolderItem) =>
    (textAt(fields, "linkTitle") ?? textAt(fields, "title") ?? name).toLowerCase();
  return timeOf(a) - timeOf(b) || byCharacterCodes(titleOf(a), titleOf(b));
}

/** Whether a mount leaves out a file. A page's images stay, even if only pages are listed. */
function excludedFrom(mount: unknown): (name: string) => boolean {
  const globs = [
    ...textsAt(mount, "excludeFiles").map((glob) => `! ${glob}`),
    ...textsAt(mount, "includeFiles"),
    ...textsAt(mount, "files"),
  ];
  return excludedByFiles(globs, (name) => noteExtension.test(name));
}

/** Whether the settings select pages in a way that this file does not follow. */
function hasUnknownRule(settings: unknown): boolean {
  const hasOtherKey = (value: unknown, known: RegExp) =>
    entriesAt(value).some(([key]) => !known.test(key));
  const mountKey = /^(?:source|target|lang|files|includeFiles|excludeFiles|disableWatch)$/i;
  const targets = listAt(settings, "cascade").map(
    (each) => getSetting(each, "target") ?? getSetting(each, "_target"),
  );

  return (
    listAt(settings, "module", "mounts").some((mount) => hasOtherKey(mount, mountKey)) ||
    targets.some((target) => hasOtherKey(target, /^path$/i)) ||
    textsAt(settings, "disableKinds").some((kind) => /^(?:page|section)$/i.test(kind)) ||
    getSetting(settings, "renderSegments") !== undefined
  );
}

export const hugo: Tool = {
  title: "Hugo",
  dialect: "hugo",
  markIn,
  open(folder, repository) {
    const files = configFiles(folder);
    const settingsIn = (configs: typeof files) =>
      configs.map((each) => each.settings).reduce(mergeSettings, {});
    const config = settingsIn(files);
    const variables = settingsIn(files.filter(({ file }) => repository.ifPublic(file)));

    const languages = entriesAt(config, "languages");
    const defaultLanguage = textAt(config, "defaultContentLanguage") ?? "en";
    const contentOf = (settings: unknown) => textAt(settings, "contentDir");

    const content = path.join(
      folder,
      contentOf(getSetting(config, "languages", defaultLanguage)) ?? contentOf(config) ?? "content",
    );
    const mounts = listAt(config, "module", "mounts").flatMap((mount) => {
      const source = textAt(mount, "source");
      const target = textAt(mount, "target") ?? "";
      if (!source || !/^content(?:\/|$)/.test(target)) return [];
      return {
        folder: path.join(folder, source),
        mountedAt: path.join(content, target.slice("content".length)),
        language: textAt(mount, "lang"),
        isExcluded: excludedFrom(mount),
      };
    });
    const translations = languages.flatMap(([language, settings]): PageFolder[] => {
      const contentDir = contentOf(settings);
      return contentDir && language !== defaultLanguage
        ? [{ folder: path.join(folder, contentDir), mountedAt: content, language }]
        : [];
    });
    const pageFolders = [{ folder: content }, ...translations, ...mounts];

    const isIgnored = matchesExpressions(textsAt(config, "ignoreFiles"));

    const parametersFor = (mark: string | undefined) => {
      const [, languageSettings] =
        entriesAt(variables, "languages").find(
          ([code]) => languageNamed(code) === (mark ?? languageNamed(defaultLanguage)),
        ) ?? [];
      return mergeSettings(getSetting(variables, "params"), getSetting(languageSettings, "params"));
    };

    const homeOf = (file: string) =>
      pageFolders.findLast((each) => isWithin(each.folder, file))?.folder;

    /** The front matter of the sections around a page, and the cascades that apply to it. */
    function readInherited(file: string, home: string) {
      const sections = foldersUpTo(home, path.dirname(file)).map(
        (each) => readFrontMatter(textOfFile(indexFor(file, each, "_index"))).fields,
      );
      const name = pathFrom(home, file).replace(noteExtension, "");
      const paths = prefixesOf(name).flatMap((each) => [each, `/${each}`]);
      const cascades = [config, ...sections]
        .flatMap((each) => listAt(each, "cascade"))
        .filter((each) => {
          const target = textAt(each, "_target", "path") ?? textAt(each, "target", "path");
          return !target || paths.some(matchesHugoGlob(target));
        });
      return { sections, cascades };
    }

    function pageExcludedBy(file: string, fields: Settings, home: string): string | undefined {
      const above = foldersUpTo(home, path.dirname(file));
      const isIndex = /^_?index(?:\.[\w-]+)?$/.test(stemOf(file));
      // The other pages of a leaf bundle are its resources.
      const bundle = above
        .slice(isIndex ? 1 : 0, -1)
        .find((each) => indexFor(file, each, "index") && !indexFor(file, each, "_index"));
      if (bundle) return `${path.basename(bundle)}/index.md`;
      const { sections, cascades } = readInherited(file, home);
      // A page's own field overrides a cascade's.
      const isUnpublished = (cascade: unknown) =>
        isSettings(cascade) && unpublishedBy({ ...cascade, ...fields });
      if (cascades.some(isUnpublished) || cascades.some((each) => unbuiltBy(each, config)))
        return "cascade";
      const ofSection = sections.slice(0, -1).map(unpublishedBy).find(Boolean);
      if (ofSection) return `_index.md, ${ofSection}`;
      const isDisabled = [fields, ...sections].some((each) =>
        ["onlyWhen", "onlyWhenNot"].some((name) => {
          const modules = textsAt(each, name);
          return modules.length > 0 && isEnabled(name, modules, parametersFor(undefined)) === false;
        }),
      );
      return isDisabled ? "onlyWhen" : unbuiltBy(fields, config);
    }

    return {
      title: textAt(config, "title") ?? textAt(config, "languages", defaultLanguage, "title"),
      pageFolders,
      languages: languages.map(([code]) => code),
      disabledLanguages: [
        ...textsAt(config, "disableLanguages"),
        ...languages.flatMap(([code, each]) => (isOn(getSetting(each, "disabled")) ? code : [])),
      ],
      unreadable: files.flatMap(({ file, settings }) =>
        settings && !hasUnknownRule(settings) ? [] : file,
      ),
      excludedBy(file, fields) {
        if (isIgnored(`/${pathFrom(folder, file)}`) || isIgnored(pathFrom(folder, file)))
          return "ignoreFiles";
        if (
          mounts.some(
            (mount) =>
              isWithin(mount.folder, file) && mount.isExcluded(pathFrom(mount.folder, file)),
          )
        )
          return "module.mounts";
        const home = homeOf(file);
        return home && noteExtension.test(file) ? pageExcludedBy(file, fields, home) : undefined;
      },
      hiddenBy(file, fields) {
        const home = homeOf(file);
        if (!home) return undefined;
        const { sections, cascades } = readInherited(file, home);
        // The home page is often kept out of the menu, which does not hide the rest of the site.
        return [fields, ...sections.slice(0, -1), ...cascades].map(unlistedBy).find(Boolean);
      },
      outline: ({ pages }) => ({
        entries: folderOutline(content, pages, { indexNamesFolder: true, compare: byDateAndTitle }),
      }),
      urlsOf: ({ fields }) => [...textsAt(fields, "url"), ...textsAt(fields, "aliases")],
      baseUrl: textAt(config, "baseURL")?.replace(/^\w+:\/\/[^/]+/, ""),
      filesAt: (url) =>
        [...textsAt(config, "staticDir"), "static", "assets"].map((name) =>
          path.join(folder, name, url),
        ),
      expand: (text, template) =>
        expandShortcodes(text, template, {
          folder,
          content,
          parameters: parametersFor(template.page.mark),
        }),
    };
  },
};
