/** A Hugo site. */
import { readdirSync } from "node:fs";
import path from "node:path";
import { readFrontMatter, unpublishedBy } from "../source/front-matter";
import { languageNamed } from "../source/language-marks";
import { byCharacterCodes, noteExtension, stemOf } from "../source/names";
import { foldersUpTo, isWithin, pathFrom } from "../source/paths";
import { matchesExpressions, mayMatchExpressions } from "../source/patterns";
import {
  getSetting,
  entriesAt,
  firstFile,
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
import {
  findDateField,
  mayCascadeHide,
  mayMountHide,
  targetOf,
  unbuiltBy,
  unlistedBy,
} from "./hugo-hiding";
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

/** Whether the settings select pages in a way that could hide any of them. */
function hasUnknownRule(settings: unknown): boolean {
  return (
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
        settings: mount,
      };
    });
    const translations = languages.flatMap(([language, settings]): PageFolder[] => {
      const contentDir = contentOf(settings);
      return contentDir && language !== defaultLanguage
        ? [{ folder: path.join(folder, contentDir), mountedAt: content, language }]
        : [];
    });
    const pageFolders: PageFolder[] = [{ folder: content }, ...translations, ...mounts];

    const isIgnored = matchesExpressions(textsAt(config, "ignoreFiles"));
    const mayBeIgnored = mayMatchExpressions(textsAt(config, "ignoreFiles"));

    const parametersFor = (mark: string | undefined) => {
      const [, languageSettings] =
        entriesAt(variables, "languages").find(
          ([code]) => languageNamed(code) === (mark ?? languageNamed(defaultLanguage)),
        ) ?? [];
      return mergeSettings(getSetting(variables, "params"), getSetting(languageSettings, "params"));
    };

    const homeOf = (file: string) =>
      pageFolders.findLast((each) => isWithin(each.folder, file))?.folder;

    const readSections = (file: string, home: string) =>
      foldersUpTo(home, path.dirname(file)).map(
        (each) => readFrontMatter(textOfFile(indexFor(file, each, "_index"))).fields,
      );
    const cascadesIn = (owners: readonly unknown[]) =>
      owners.flatMap((each) => listAt(each, "cascade"));

    /** The front matter of the sections around a page, and the cascades that surely apply to it. */
    function readInherited(file: string, home: string) {
      const sections = readSections(file, home);
      const cascades = cascadesIn([config, ...sections]).filter((each) => !targetOf(each));
      return { sections, cascades };
    }

    /** The name of a setting that may hide a page or another file. */
    function findDoubt(file: string, fields: Settings): string | undefined {
      const name = pathFrom(folder, file);
      if ([name, `/${name}`, file.replaceAll(path.sep, "/")].some(mayBeIgnored))
        return "ignoreFiles";
      const ownMounts = mounts.filter((mount) => isWithin(mount.folder, file));
      if (ownMounts.some((mount) => mayMountHide(mount.settings, pathFrom(mount.folder, file))))
        return "module.mounts";

      const homes = pageFolders.filter((each) => isWithin(each.folder, file));
      if (homes.length === 0 || !noteExtension.test(file)) return undefined;
      // Any mount of content replaces the usual folder.
      if (mounts.length > 0 && ownMounts.length === 0) return "module.mounts";

      const places = homes.map((each) =>
        path.join(each.mountedAt ?? each.folder, path.relative(each.folder, file)),
      );
      const sections = [
        ...homes.flatMap((each) => readSections(file, each.folder)),
        ...places.flatMap((place) => readSections(place, content)),
      ];
      const paths = [
        ...places.map((place) => pathFrom(content, place)),
        ...textsAt(fields, "path"),
      ];
      const owners = [config, ...languages.map(([, settings]) => settings), ...sections];
      // A page's own field overrides a cascade's.
      const mayHide = (cascade: unknown) =>
        isSettings(cascade) &&
        mayCascadeHide({ ...cascade, draft: fields.draft ?? cascade.draft }, paths, config);
      return cascadesIn(owners).some(mayHide) ? "cascade" : findDateField(file, fields, config);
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
      mayBeHiddenBy(file, fields) {
        const setting = findDoubt(file, fields);
        return setting && `${path.basename(markIn(folder) ?? "hugo.toml")}, ${setting}`;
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
